// SPDX-License-Identifier: GPL-3.0-or-later
// Grades solutions: runs an assignment's grader under the sweep.
#pragma once

#include "app/assignments/assignment.h"
#include "app/sweep/sweep.h"

#include <QTemporaryDir>

namespace zab {

/// The path of the first Python that has kazoo: `wanted`, or if that is empty, one on the PATH.
/// Empty if there is none; `problem` then says what to do.
QString findPythonWithKazoo(const QString& wanted, QString& problem);

struct Submission {
    QString student;  ///< the name of its folder, or of its file without ".py"
    QString file;     ///< empty if the solution is missing
};

/// `path` is a Python file, or a folder that has `solutionFile` in it or in one of its subfolders.
Submission submissionAt(const QString& path, const QString& solutionFile);
/// One for each file and folder in `folder`, sorted by name, so that a student who hands in a wrong file gets a row.
std::vector<Submission> submissionsIn(const QString& folder, const QString& solutionFile, const QStringList& ignored);

struct Grade {
    enum class Verdict : std::uint8_t {
        Passed,
        Sampled,  ///< it passed each run, but the budget did not suffice for all faults
        Failed,
        Missing,    ///< there is no solution file
        NotGraded,  ///< see SweepResult::problem
    };
    Submission submission;
    Verdict verdict = Verdict::Missing;
    SweepResult sweep{};

    /// The first run, and those whose fault found its request.
    int runs() const;
    int passedRuns() const;
};

class AssignmentGrader {
    Q_DECLARE_TR_FUNCTIONS(Assignment)
public:
    /// `options` has the budget and the number of jobs. Returns why it cannot grade, or nothing.
    QString prepare(const Assignment& assignment, const QString& python, const QString& language, SweepOptions options);
    Grade grade(const Submission& submission, const QString& recordFolder,
                const std::function<void(const SweepProgress&)>& progress = {}) const;

private:
    QTemporaryDir m_scratch;
    SweepOptions m_options;
};

}  // namespace zab
