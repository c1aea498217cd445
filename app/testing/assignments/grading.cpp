// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/assignments/grading.h"

#include "app/testing/assignments/sweep_report.h"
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
    QStringList command{};  ///< starts one contender
    QString failure{};      ///< the compiler's first error, as one sentence
    QString output{};       ///< all that the compiler says about the failure
    QString problem{};      ///< why it could not be compiled, which is not the student's fault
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
    return {reply[u"command"].toVariant().toStringList(), reply[u"failure"].toString(), reply[u"output"].toString(),
            reply[u"problem"].toString()};
}

/// Returns the JDK and the jars of a contender's command.
QStringList pathsOfJava(const QStringList& command) {
    if (command.isEmpty()) return {};
    const QString java = QFileInfo(command.first()).canonicalFilePath();
    QStringList paths{command.first(), QDir::cleanPath(java + "/../..")};
    for (const QString& jar : command.value(command.indexOf(u"-cp") + 1).split(QDir::listSeparator()))
        if (jar.endsWith(u".jar")) paths << jar;
    return paths;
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

QString Grade::timingNote() const {
    if (!sweep.hasRace && std::ranges::none_of(sweep.failures, &SweepFailure::isSporadic)) return {};
    return AssignmentGrader::tr(
        "This result depends on timing, because the clients did not act in the same order in every run. The grader "
        "can fix that order with before_request.");
}

SweepResult sweepGrader(SweepOptions options, const QString& python, const QString& grader, bool isBuiltIn,
                        const std::function<void(const SweepProgress&)>& progress) {
    // The grader's own scenario already breaks the connections of waiting clients.
    std::erase_if(options.kinds, [](const RequestFault& one) { return followsReply(one.kind); });
    // The built-in graders make their races happen every time.
    options.confirms = options.looksForRace = !isBuiltIn;
    // "Without any fault" would be untrue: a grader's own story has crashes and expired sessions.
    options.ownFaultsFailure = AssignmentGrader::tr("Fails the basic test: %1.");
    options.command = QStringList{python, grader};
    SweepResult sweep = runSweep(options, progress);
    noteMissingVerdicts(sweep);
    return sweep;
}

QString AssignmentGrader::prepare(const Assignment& assignment, const QString& python, const QString& language,
                                  const QString& encoding, SweepOptions options) {
    if (!m_scratch.isValid() || !m_copies.isValid())
        return tr("Cannot create a temporary folder in '%1'.").arg(QDir::tempPath());
    if (QString why = assignment.unpackGrader(m_scratch.path(), m_grader); !why.isEmpty()) return why;
    m_isBuiltIn = assignment.isBuiltIn();
    m_options = std::move(options);
    m_search = {python,
                m_scratch.path(),
                m_copies.path(),
                encoding,
                assignment.solutionFile(),
                assignment.javaFile(),
                m_options.outFolder};
    QProcessEnvironment& environment = m_options.environment;
    QStringList modules{QDir::toNativeSeparators(m_scratch.path()), environment.value(QStringLiteral("PYTHONPATH"))};
    modules.removeAll(QString());  // an empty entry would stand for the current folder, which may be a student's
    environment.insert(QStringLiteral("PYTHONPATH"), modules.join(QDir::listSeparator()));
    environment.insert(QStringLiteral("PYTHONUTF8"), QStringLiteral("1"));
    environment.insert(QStringLiteral("ZAB_LANGUAGE"), language);
    return {};
}

QString AssignmentGrader::useSandbox(const QStringList& words, const QStringList& hidden) {
    m_sandboxWords = words;
    Sandbox& sandbox = m_sandbox.emplace();
    sandbox.showForReading({m_scratch.path(), QFileInfo(m_grader).path()});
    sandbox.hide(hidden + QStringList{m_copies.path()});
    return sandbox.prepare(m_search.python, m_options.environment);
}

// The ensemble runs inside too, so that the sandbox needs no network.
SweepResult AssignmentGrader::sweepInSandbox(const SweepOptions& options, const Submission& submission,
                                             const QStringList& java) const {
    const QTemporaryDir records(m_copies.filePath(QStringLiteral("records")));
    Sandbox sandbox = *m_sandbox;
    sandbox.showForReading(pathsOfJava(java));
    QStringList command{QCoreApplication::applicationFilePath(), "assignment", kSweepAction, m_grader};
    command << (m_isBuiltIn ? "built-in" : "own") << m_sandboxWords << "--python" << m_search.python << "--out"
            << records.path();
    // A solution may stop the zab in there. The last runs begin just before the budget ends.
    const Sandbox::Result result = sandbox.run(command, {submission.copy, records.path()}, options.environment,
                                               options.mostTime + std::chrono::minutes(15));
    if (!result.error.isEmpty()) return {.problem = tr("The grader stopped with: %1").arg(result.error)};
    return sweepFromReport(result.output, records.path(), options.outFolder);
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
    JavaBuild build;
    if (submission.file.endsWith(QLatin1String(".java"))) {
        build = buildJava(m_search.python, m_search.scratch, submission.file, options.environment);
        if (!build.problem.isEmpty()) return {submission, Grade::Status::NotGraded, {.problem = build.problem}};
        if (!build.failure.isEmpty()) return {submission, Grade::Status::Failed, compileFailure(build)};
        options.environment.insert(
            QStringLiteral("ZAB_JAVA"),
            QJsonDocument(QJsonArray::fromStringList(build.command)).toJson(QJsonDocument::Compact));
    }
    Grade grade{submission, Grade::Status::Passed,
                m_sandbox ? sweepInSandbox(options, submission, build.command)
                          : sweepGrader(options, m_search.python, m_grader, m_isBuiltIn, progress)};
    SweepResult& sweep = grade.sweep;
    if (sweep.problem.isEmpty() && sweep.failures.empty() && grade.runs() < 2)
        sweep.problem = tr("No fault could be tried, so the solution was not graded.");
    if (!sweep.problem.isEmpty()) grade.verdict = Grade::Status::NotGraded;
    else if (!sweep.failures.empty()) grade.verdict = Grade::Status::Failed;
    else if (sweep.skipped > 0 || options.only) grade.verdict = Grade::Status::Sampled;
    return grade;
}

}  // namespace zab
