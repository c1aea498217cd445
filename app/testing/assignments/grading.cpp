// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/assignments/grading.h"

#include "app/testing/sweep/diagnosis.h"
#include "engine/core/platform/child_process.h"
#include "engine/core/platform/signals.h"

#include <QCoreApplication>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QStandardPaths>

#include <algorithm>

namespace zab {
namespace {

/// Returns the interpreter's own path, which bypasses slow launchers such as pyenv's. The result is empty unless
/// `program` is a recent enough Python with kazoo.
QString interpreterWithKazoo(const QString& program) {
    constexpr int kPatienceMs = 60'000;
    const QString check = QStringLiteral(
        "import sys; del sys.path[0]; import kazoo.client, kazoo.version as v; "
        "assert sys.version_info >= (3, 8) and [int(n) for n in v.__version__.split('.')[:2]] >= [2, 8]; "
        "sys.stdout.buffer.write(sys.executable.encode())");
    QProcess python;
    python.setStandardInputFile(QProcess::nullDevice());
    python.start(program, {QStringLiteral("-c"), check});
    const bool hasKazoo = python.waitForFinished(kPatienceMs) && python.exitCode() == 0;
    const QString path = hasKazoo ? QString::fromUtf8(python.readAllStandardOutput()) : QString();
    return QFileInfo(path).isFile() ? path : QString();
}

QStringList pythonsOnPath() {
    QStringList found;
    for (const QString& folder : qEnvironmentVariable("PATH").split(QDir::listSeparator(), Qt::SkipEmptyParts))
        for (const char* name : {"python3", "python", "py"})
            found << QStandardPaths::findExecutable(QLatin1String(name), {folder});
    found.removeAll(QString());
    found.removeDuplicates();
    return found;
}

/// A grader gives a reason whenever it fails a solution. A run that ends without one says nothing about the student.
void noteMissingVerdicts(SweepResult& sweep) {
    for (int i = 0; i < std::ssize(sweep.failures); ++i) {
        SweepFailure& failure = sweep.failures[static_cast<std::size_t>(i)];
        if (!failure.reason.isEmpty()) continue;
        const bool hasHung = std::ranges::any_of(sweep.cases, [i](const SweepCase& one) {
            return one.failure == i && one.verdict == SweepCase::Status::Hung;
        });
        const QString error = lastWordsOf(failure.output);
        if (hasHung) failure.sentence = AssignmentGrader::tr("The grader did not finish in time.");
        else if (error.isEmpty()) failure.sentence = AssignmentGrader::tr("The grader stopped without a message.");
        else failure.sentence = AssignmentGrader::tr("The grader stopped with: %1").arg(error);
        if (sweep.problem.isEmpty())
            sweep.problem = AssignmentGrader::tr("The grader gave no verdict, so the solution was not graded.");
    }
}

/// `command` is valid only if both `failure` and `problem` are empty.
struct JavaBuild {
    QString command{};  ///< starts one contender; a JSON array
    QString failure{};  ///< the compiler's first error, as one sentence
    QString output{};   ///< all that the compiler says about the failure
    QString problem{};  ///< why it could not be compiled, which is not the student's fault
};

/// Compiles a Java solution, once for all of its runs. Python does the work, in zab_java_build.py.
/// `scratch` has the shared code, and `file` is that of a Submission. Ctrl+C ends it, together with the compiler.
JavaBuild buildJava(const QString& python, const QString& scratch, const QString& file,
                    const QProcessEnvironment& environment) {
    constexpr int kSignalLookMs = 100;
    platform::ProcessTree tree;
    QProcess& process = tree.process();
    process.setProcessEnvironment(environment);
    process.setStandardInputFile(QProcess::nullDevice());
    tree.start(python, {QDir(scratch).filePath(QStringLiteral("zab_java_build.py")), file});
    while (process.state() != QProcess::NotRunning && !platform::isInterrupted())
        process.waitForFinished(kSignalLookMs);
    const QJsonObject reply = QJsonDocument::fromJson(process.readAllStandardOutput()).object();
    if (reply.isEmpty()) {
        const QString error = lastWordsOf(QString::fromUtf8(process.readAllStandardError()));
        return {.problem = QCoreApplication::translate("Assignment", "The grader stopped with: %1")
                               .arg(error.isEmpty() ? process.errorString() : error)};
    }
    return {QString::fromUtf8(QJsonDocument(reply[u"command"].toArray()).toJson(QJsonDocument::Compact)),
            reply[u"failure"].toString(), reply[u"output"].toString(), reply[u"problem"].toString()};
}

/// A compile error is reported as a failure of the basic test.
SweepResult compileFailure(const JavaBuild& build) {
    SweepResult result;
    SweepCase& only = result.cases.emplace_back();
    only.verdict = SweepCase::Status::Failed;
    only.failure = 0;
    SweepFailure& failure = result.failures.emplace_back();
    failure.sentence = failure.reason = only.sentence = build.failure;
    failure.output = build.output;
    return result;
}

}  // namespace

QString findPythonWithKazoo(const QString& wanted, QString& problem) {
    for (const QString& program : wanted.isEmpty() ? pythonsOnPath() : QStringList{wanted})
        if (QString path = interpreterWithKazoo(program); !path.isEmpty()) return path;
    // Debian's own Python refuses "pip install" (PEP 668).
    const QString advice = AssignmentGrader::tr(
        "run 'sudo apt install python3-kazoo' on Debian and Ubuntu, or 'pip install kazoo' in a virtual environment, or choose a Python with --python");
    problem =
        wanted.isEmpty()
            ? AssignmentGrader::tr("Grading needs Python 3.8 or later with kazoo 2.8 or later: %1.").arg(advice)
            : AssignmentGrader::tr("'%1' is not Python 3.8 or later with kazoo 2.8 or later: %2.").arg(wanted, advice);
    return {};
}

int Grade::runs() const {
    return static_cast<int>(std::ssize(sweep.cases) -
                            std::ranges::count(sweep.cases, SweepCase::Status::NotPlaced, &SweepCase::verdict));
}

int Grade::passedRuns() const {
    return static_cast<int>(std::ranges::count(sweep.cases, SweepCase::Status::Passed, &SweepCase::verdict));
}

QString AssignmentGrader::prepare(const Assignment& assignment, const QString& python, const QString& language,
                                  SweepOptions options) {
    if (!m_scratch.isValid()) return tr("Cannot create a temporary folder in '%1'.").arg(QDir::tempPath());
    QString grader;
    if (QString why = assignment.unpackGrader(m_scratch.path(), grader); !why.isEmpty()) return why;
    m_options = std::move(options);
    m_search = {python, m_scratch.path(), assignment.solutionFile(), assignment.javaFile(), m_options.outFolder};
    // The grader's own scenario already breaks the connections of waiting clients.
    std::erase_if(m_options.kinds, [](const RequestFault& one) { return followsReply(one.kind); });
    m_options.confirms = false;
    // "Without any fault" would be untrue: a grader's own story has crashes and expired sessions.
    m_options.ownFaultsFailure = tr("Fails the basic test: %1.");
    m_options.command = QStringList{python, grader};
    QProcessEnvironment& environment = m_options.environment;
    QStringList modules{QDir::toNativeSeparators(m_scratch.path()), environment.value(QStringLiteral("PYTHONPATH"))};
    modules.removeAll(QString());  // an empty entry would stand for the current folder, which may be a student's
    environment.insert(QStringLiteral("PYTHONPATH"), modules.join(QDir::listSeparator()));
    environment.insert(QStringLiteral("PYTHONUTF8"), QStringLiteral("1"));
    environment.insert(QStringLiteral("ZAB_LANGUAGE"), language);
    return {};
}

Grade AssignmentGrader::grade(const Submission& submission, const QString& recordFolder,
                              const std::function<void(const SweepProgress&)>& progress) const {
    if (submission.file.isEmpty())
        return {submission,
                submission.isMissing ? Grade::Status::Missing : Grade::Status::NotGraded,
                {.problem = submission.problem}};
    SweepOptions options = m_options;
    options.outFolder = recordFolder;
    options.environment.insert(QStringLiteral("ZAB_SOLUTION"), QFileInfo(submission.file).absoluteFilePath());
    if (submission.file.endsWith(QLatin1String(".java"))) {
        const JavaBuild build = buildJava(m_search.python, m_search.scratch, submission.file, options.environment);
        if (!build.problem.isEmpty()) return {submission, Grade::Status::NotGraded, {.problem = build.problem}};
        if (!build.failure.isEmpty()) return {submission, Grade::Status::Failed, compileFailure(build)};
        options.environment.insert(QStringLiteral("ZAB_JAVA"), build.command);
    }
    Grade grade{submission, Grade::Status::Passed, runSweep(options, progress)};
    SweepResult& sweep = grade.sweep;
    noteMissingVerdicts(sweep);
    if (sweep.problem.isEmpty() && sweep.failures.empty() && grade.runs() < 2)
        sweep.problem = tr("No fault could be tried, so the solution was not graded.");
    if (!sweep.problem.isEmpty()) grade.verdict = Grade::Status::NotGraded;
    else if (!sweep.failures.empty()) grade.verdict = Grade::Status::Failed;
    else if (sweep.skipped > 0 || options.only) grade.verdict = Grade::Status::Sampled;
    return grade;
}

}  // namespace zab
