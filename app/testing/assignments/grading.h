// SPDX-License-Identifier: GPL-3.0-or-later
// Grades solutions: runs an assignment's grader under the sweep.
#pragma once

#include "app/testing/assignments/assignment.h"
#include "app/testing/assignments/sandbox.h"
#include "app/testing/assignments/submissions.h"
#include "app/testing/sweep/sweep.h"

#include <QTemporaryDir>

namespace zab {

/// The path of the first Python that has kazoo: `wanted`, or if that is empty, one on the PATH.
/// Empty if there is none; `problem` then says what to do.
QString findPythonWithKazoo(const QString& wanted, QString& problem);

/// ZabLab starts "zab assignment sweep-in-sandbox GRADER built-in|own" by itself, and reads its reportOf().
inline constexpr const char* kSweepAction = "sweep-in-sandbox";

struct Grade {
    enum class Status {
        Passed,
        Sampled,  ///< it passed each run, but the budget did not suffice for all faults
        Failed,
        Missing,    ///< there is no solution file
        NotGraded,  ///< see SweepResult::problem
    };
    Submission submission;
    Status verdict = Status::Missing;
    SweepResult sweep{};

    /// Counts the first run and each run in which the fault was injected.
    int runs() const;
    int passedRuns() const;
    /// Says that another grading may give another verdict. It is empty if nothing points to that.
    QString timingNote() const;
};

/// Runs a grader with every fault. `options` has the environment, the budget and the number of jobs.
SweepResult sweepGrader(SweepOptions options, const QString& python, const QString& grader, bool isBuiltIn,
                        const std::function<void(const SweepProgress&)>& progress = {});

class AssignmentGrader {
    Q_DECLARE_TR_FUNCTIONS(Assignment)
public:
    /// `options` has the budget and the number of jobs. Returns why it cannot grade, or nothing.
    QString prepare(const Assignment& assignment, const QString& python, const QString& language,
                    const QString& encoding, SweepOptions options);
    /// From now on, each submission is graded by another zab in a sandbox, which gets the options `words`, and cannot
    /// see the paths `hidden`. Returns why that is impossible, or nothing.
    QString useSandbox(const QStringList& words, const QStringList& hidden);
    /// Calls findSubmissions(). The temporary copies of the files last as long as this object.
    std::vector<Submission> submissionsAt(const QString& path, HandedInBy who, QString& problem) const {
        return findSubmissions(m_search, path, who, problem);
    }
    Grade grade(const Submission& submission, const QString& recordFolder,
                const std::function<void(const SweepProgress&)>& progress = {}) const;

private:
    SweepResult sweepInSandbox(const SweepOptions& options, const Submission& submission,
                               const QStringList& java) const;

    QTemporaryDir m_scratch, m_copies;
    QString m_grader;
    bool m_isBuiltIn = true;
    std::optional<Sandbox> m_sandbox;
    QStringList m_sandboxWords;
    SweepOptions m_options;
    SubmissionSearch m_search;
};

}  // namespace zab
