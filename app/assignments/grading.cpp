// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/assignments/grading.h"

#include "engine/files/files.h"

#include <QDir>
#include <QProcess>
#include <QStandardPaths>

#include <algorithm>

namespace zab {
namespace {

/// Nothing if `program` is no Python with kazoo. The result skips launchers such as pyenv's, which are slow to start.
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

/// Without hidden entries, and without what Python and the ZIP files of macOS leave behind.
QFileInfoList handedInEntries(const QString& folder, QDir::Filters filters) {
    QFileInfoList entries = QDir(folder).entryInfoList(filters | QDir::NoDotAndDotDot, QDir::Name | QDir::IgnoreCase);
    entries.removeIf([](const QFileInfo& entry) {
        const QString name = entry.fileName();
        return name.startsWith(u'.') || name == u"__MACOSX" || name == u"__pycache__";
    });
    return entries;
}

/// The one nearest to the top. An unpacked archive often adds a level or two.
QString solutionBelow(const QString& top, const QString& solutionFile) {
    constexpr int kLevels = 4;
    QStringList folders{top};
    for (int level = 0; level < kLevels; ++level)
        for (const QString& folder : std::exchange(folders, {})) {
            for (const QFileInfo& file : handedInEntries(folder, QDir::Files))
                if (file.fileName().compare(solutionFile, Qt::CaseInsensitive) == 0) return file.filePath();
            for (const QFileInfo& below : handedInEntries(folder, QDir::Dirs | QDir::NoSymLinks))
                folders << below.filePath();
        }
    return {};
}

}  // namespace

QString findPythonWithKazoo(const QString& wanted, QString& problem) {
    for (const QString& program : wanted.isEmpty() ? pythonsOnPath() : QStringList{wanted})
        if (QString path = interpreterWithKazoo(program); !path.isEmpty()) return path;
    problem = wanted.isEmpty() ? AssignmentGrader::tr(
                                     "Grading needs Python 3.8 or later with kazoo 2.8 or later: run 'pip install "
                                     "kazoo', or choose a Python with --python.")
                               : AssignmentGrader::tr(
                                     "'%1' is not Python 3.8 or later with kazoo 2.8 or later: run '%1 -m pip "
                                     "install kazoo', or choose another Python.")
                                     .arg(wanted);
    return {};
}

Submission submissionAt(const QString& path, const QString& solutionFile) {
    const QFileInfo entry(path);
    if (entry.isDir()) return {QDir(entry.absoluteFilePath()).dirName(), solutionBelow(path, solutionFile)};
    if (entry.isFile() && entry.suffix() == u"py") return {entry.completeBaseName(), path};
    return {entry.fileName(), {}};
}

std::vector<Submission> submissionsIn(const QString& folder, const QString& solutionFile, const QStringList& ignored) {
    std::vector<Submission> submissions;
    for (const QFileInfo& entry : handedInEntries(folder, QDir::Files | QDir::Dirs)) {
        const auto isEntry = [&entry](const QString& path) {
            return files::isSameFile(path.toStdString(), entry.filePath().toStdString());
        };
        if (std::ranges::none_of(ignored, isEntry)) submissions.push_back(submissionAt(entry.filePath(), solutionFile));
    }
    return submissions;
}

int Grade::runs() const {
    return static_cast<int>(std::ssize(sweep.cases) -
                            std::ranges::count(sweep.cases, SweepCase::Verdict::NotPlaced, &SweepCase::verdict));
}

int Grade::passedRuns() const {
    return static_cast<int>(std::ranges::count(sweep.cases, SweepCase::Verdict::Passed, &SweepCase::verdict));
}

QString AssignmentGrader::prepare(const Assignment& assignment, const QString& python, const QString& language,
                                  SweepOptions options) {
    if (!m_scratch.isValid()) return tr("Cannot create a temporary folder in '%1'.").arg(QDir::tempPath());
    QString grader;
    if (QString why = assignment.unpackGrader(m_scratch.path(), grader); !why.isEmpty()) return why;
    m_options = std::move(options);
    // A grader's story breaks the connections of waiting clients itself.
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
    if (submission.file.isEmpty()) return {.submission = submission};
    SweepOptions options = m_options;
    options.outFolder = recordFolder;
    options.environment.insert(QStringLiteral("ZAB_SOLUTION"), QFileInfo(submission.file).absoluteFilePath());
    Grade grade{submission, Grade::Verdict::Passed, runSweep(options, progress)};
    SweepResult& sweep = grade.sweep;
    if (sweep.problem.isEmpty() && sweep.failures.empty() && grade.runs() < 2)
        sweep.problem = tr("No fault could be tried, so the solution was not graded.");
    if (!sweep.problem.isEmpty()) grade.verdict = Grade::Verdict::NotGraded;
    else if (!sweep.failures.empty()) grade.verdict = Grade::Verdict::Failed;
    else if (sweep.skipped > 0 || options.only) grade.verdict = Grade::Verdict::Sampled;
    return grade;
}

}  // namespace zab
