// SPDX-License-Identifier: GPL-3.0-or-later
// zab assignment grade: a report for a student, or a table for a lecturer.
#include "app/cli/common/zab_encoding.h"
#include "app/cli/common/zab_options.h"
#include "app/cli/zab_assignment.h"
#include "app/testing/assignments/grade_table.h"
#include "app/testing/assignments/sweep_report.h"
#include "engine/core/platform/console.h"
#include "engine/core/platform/process.h"
#include "engine/core/platform/signals.h"
#include "engine/script/language/fault_lines.h"
#include "ui/features/files/whole_file.h"

#include <QDir>
#include <QElapsedTimer>
#include <QRegularExpression>
#include <QSet>

namespace zab {
namespace {

class GradeCommand {
    Q_DECLARE_TR_FUNCTIONS(zab)
public:
    explicit GradeCommand(const AssignmentOptions& options) : m_options(options) {}

    int gradeSolutions() {
        int code = kAllGood;
        bool isIncomplete = false;
        for (const QString& path : m_options.operands.isEmpty() ? QStringList{"."} : m_options.operands) {
            if (m_options.operands.size() > 1) line(path + u':');
            const int one = gradeSolution(path);
            if (one == kIncomplete) isIncomplete = true;
            else code = std::max(code, one);
        }
        return code == kAllGood && isIncomplete ? kIncomplete : code;
    }

    int gradeClass() {
        const QString& folder = m_options.operands.first();
        if (!QFileInfo::exists(folder)) return badInput(tr("'%1' does not exist.").arg(folder));
        // An existing table may hold grades that the lecturer has typed in.
        if (QFileInfo::exists(m_options.csvFile))
            return badInput(tr("'%1' already exists. Choose another name, or delete it first.").arg(m_options.csvFile));
        const std::optional<Assignment> assignment = Assignment::open(m_options.assignment, m_problem);
        AssignmentGrader grader;
        if (!assignment || !prepare(grader, *assignment)) return badInput(m_problem);
        if (m_options.usesSandbox)
            m_problem = grader.useSandbox(m_options.sweepWords + QStringList{"--lang", m_options.language},
                                          {folder, m_options.csvFile, m_options.sweep.outFolder});
        if (!m_problem.isEmpty()) return badInput(m_problem);
        const std::vector<Submission> submissions = grader.submissionsAt(folder, HandedInBy::Class, m_problem);
        platform::endIfInterrupted();
        if (submissions.empty()) return badInput(m_problem);
        std::vector<Grade> grades;
        grades.reserve(submissions.size());
        for (const Submission& submission : submissions)
            grades.push_back(
                {submission, Grade::Status::NotGraded, {.problem = tr("Grading has not reached this submission.")}});
        // The table is written before the first grade and after each, so an error or Ctrl+C loses no work.
        if (!save(grades)) return badInput(m_problem);
        line(tr("Each file or folder in '%1' is one submission. Submissions: %2.")
                 .arg(submissions.front().classFolder, QString::number(submissions.size())));
        for (std::size_t i = 0; i < grades.size(); ++i) {
            const Grade& grade = grades[i] = grader.grade(submissions[i], recordFolderOf(submissions[i]));
            platform::endIfInterrupted();
            line(QStringLiteral("%1/%2 %3: %4")
                     .arg(QString::number(i + 1), QString::number(grades.size()), grade.submission.student,
                          verdictWord(grade.verdict)));
            if (!grade.sweep.problem.isEmpty()) {
                line("  " + grade.sweep.problem);
                for (const SweepFailure& failure : grade.sweep.failures) line("  " + failure.sentence);
            }
            if (const QString note = grade.timingNote(); !note.isEmpty()) line("  " + note);
            if (!save(grades)) return badInput(m_problem);
        }
        line(tr("The grades are in %1.").arg(m_options.csvFile));
        return reportUnfinished(grades);
    }

private:
    static void line(const QString& text) { platform::ConsoleStream(stdout) << printable(text) << '\n'; }

    static int reportUnfinished(const std::vector<Grade>& grades) {
        const auto notGraded = std::ranges::count(grades, Grade::Status::NotGraded, &Grade::verdict);
        const auto sampled = std::ranges::count(grades, Grade::Status::Sampled, &Grade::verdict);
        if (notGraded + sampled > 0)
            platform::ConsoleStream(stderr)
                << tr("Not every submission has a final result. Not graded: %1. Incomplete: %2.")
                       .arg(notGraded)
                       .arg(sampled)
                << '\n';
        // A table's exit code says whether the work is done, not who passed.
        return notGraded + sampled > 0 ? kIncomplete : kAllGood;
    }

    bool prepare(AssignmentGrader& grader, const Assignment& assignment) {
        if (m_python.isEmpty()) m_python = findPythonWithKazoo(m_options.python, m_problem);
        if (!m_python.isEmpty())
            m_problem = grader.prepare(assignment, m_python, m_options.language, inputEncoding(), m_options.sweep);
        return m_problem.isEmpty();
    }

    bool save(const std::vector<Grade>& grades) {
        const QString why = writeWholeFile(m_options.csvFile, gradeTable(grades, printable));
        if (!why.isEmpty()) m_problem = tr("Cannot write '%1': %2.").arg(m_options.csvFile, why);
        return why.isEmpty();
    }

    QString recordFolderOf(const Submission& submission) {
        // A name from an archive need not be a valid file name.
        constexpr qsizetype kLongestName = 80;
        static const QRegularExpression invalid(QStringLiteral(R"([\p{C}/\\:*?\x22<>|]|[. ]\z)"));
        const QString base = QString(submission.student).replace(invalid, QStringLiteral("_")).left(kLongestName);
        QString name = base;
        for (int i = 2; m_recordFolders.contains(name.toLower()); ++i) name = base + u'-' + QString::number(i);
        m_recordFolders << name.toLower();
        return QDir(m_options.sweep.outFolder).filePath(name);
    }

    /// A submission may name a built-in assignment, but not a folder: it would bring its own grader.
    std::optional<Assignment> assignmentFor(const QFileInfo& path) {
        if (!m_options.assignment.isEmpty()) return Assignment::open(m_options.assignment, m_problem);
        const QString started = Assignment::startedIn(path.isDir() ? path.filePath() : path.path());
        if (Assignment::builtInNames().contains(started) || (m_options.operands.isEmpty() && !started.isEmpty()))
            return Assignment::open(started, m_problem);
        m_problem =
            tr("Which assignment is this? Run the command without a path in the folder that 'zab assignment "
               "start' made, or add --assignment NAME.");
        return std::nullopt;
    }

    int gradeSolution(const QString& path) {
        if (!QFileInfo::exists(path)) return badInput(tr("'%1' does not exist.").arg(path));
        const std::optional<Assignment> assignment = assignmentFor(QFileInfo(path));
        if (!assignment) return badInput(m_problem);
        AssignmentGrader grader;
        if (!prepare(grader, *assignment)) return badInput(m_problem);
        const std::vector<Submission> found = grader.submissionsAt(path, HandedInBy::Student, m_problem);
        platform::endIfInterrupted();
        if (found.empty()) return badInput(m_problem);
        const Submission& submission = found.front();
        if (submission.file.isEmpty()) return badInput(submission.problem);
        if (const QFileInfo origin(submission.origin); origin.fileName() != assignment->solutionFile() &&
                                                       origin.fileName() != assignment->javaFile() &&
                                                       origin != QFileInfo(path))
            line(tr("Grading %1.").arg(submission.origin));
        QElapsedTimer sinceProgress;
        sinceProgress.start();
        const auto showProgress = [&sinceProgress](const SweepProgress& progress) {
            if (!sinceProgress.hasExpired(3000)) return;
            sinceProgress.start();
            platform::ConsoleStream(stderr) << tr("Faults tried: %1 of %2. Failures: %3.")
                                                   .arg(progress.done)
                                                   .arg(progress.planned)
                                                   .arg(progress.failed)
                                            << '\n';
        };
        const QString records = m_options.operands.size() > 1 ? recordFolderOf(submission) : m_options.sweep.outFolder;
        const Grade grade = grader.grade(submission, records, showProgress);
        platform::endIfInterrupted();
        for (const SweepFailure& failure : grade.sweep.failures) printFailure(failure, path);
        if (const QString note = grade.timingNote(); !note.isEmpty()) line(note);
        return printVerdict(grade);
    }

    void printFailure(const SweepFailure& failure, const QString& path) const {
        constexpr qsizetype kMostLines = 20, kMostColumns = 200;
        line(failure.sentence);
        if (failure.isSporadic)
            line("  " + tr("The same fault did not make it fail a second time, so timing matters too."));
        if (!failure.fault || failure.reason.isEmpty() || m_options.sweep.only) {
            QStringList lines = QString(failure.output).remove(u'\r').split(u'\n', Qt::SkipEmptyParts);
            lines.removeIf([](const QString& one) { return one.startsWith(QLatin1String("FAIL: ")); });
            for (const QString& one : lines.mid(std::max<qsizetype>(0, lines.size() - kMostLines)))
                line("  | " + one.left(kMostColumns).replace(u'\t', QLatin1String("    ")));
        }
        if (!failure.record.isEmpty())
            line("  " + tr("Watch it: %1").arg(platform::commandLine({"zablab", failure.record})));
        if (failure.fault && !m_options.sweep.only) {
            QStringList words{"zab", "assignment", "grade"};
            if (!m_options.operands.isEmpty()) words << path;
            words << m_options.repeatWords << "--only" << QString::fromStdString(script::faultText(*failure.fault));
            line("  " + tr("Repeat it: %1").arg(platform::commandLine(words)));
        }
        line({});
    }

    static int printVerdict(const Grade& grade) {
        if (grade.verdict == Grade::Status::NotGraded) return badInput(grade.sweep.problem);
        if (grade.verdict == Grade::Status::Passed)
            line(tr("Passed. The solution passes the basic test, also with each of %1 faults.").arg(grade.runs() - 1));
        else if (grade.verdict == Grade::Status::Sampled)
            line(tr("Incomplete. No run failed, but not every fault was tried. Leave out --only, or raise --budget."));
        else if (grade.runs() == 1) line(tr("Not passed. Fix this first, and the grader will go on to try faults."));
        else
            line(
                tr("Not passed. Runs that failed: %1 of %2.").arg(grade.runs() - grade.passedRuns()).arg(grade.runs()));
        if (grade.verdict == Grade::Status::Sampled) return kIncomplete;
        return grade.verdict == Grade::Status::Failed ? kExpectationFailed : kAllGood;
    }

    const AssignmentOptions& m_options;
    QString m_python, m_problem;
    QSet<QString> m_recordFolders;
};

}  // namespace

int gradeAssignment(const AssignmentOptions& options) {
    platform::raiseDescriptorLimit();
    platform::deferSignals();
    GradeCommand command(options);
    return options.csvFile.isEmpty() ? command.gradeSolutions() : command.gradeClass();
}

int sweepForSandbox(const AssignmentOptions& options) {
    platform::raiseDescriptorLimit();
    platform::deferSignals();
    const bool isBuiltIn = options.operands.value(1) == u"built-in";
    platform::print(
        stdout,
        reportOf(sweepGrader(options.sweep, options.python, options.operands.value(0), isBuiltIn)).toStdString());
    return kAllGood;
}

}  // namespace zab
