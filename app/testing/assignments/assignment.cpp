// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/assignments/assignment.h"

#include "engine/core/files/files.h"
#include "ui/features/files/lab_file.h"

#include <QDir>
#include <QJsonDocument>
#include <QRegularExpression>

#include <array>
#include <map>

namespace zab {
namespace {

constexpr const char* kBuiltInAssignments = ":/assignments";
/// zab_grading.py and all that it imports.
constexpr std::array kGradingModules{"zab_grading.py",  "zab_clients.py", "zab_contender.py",       "zab_messages.py",
                                     "zab_verdicts.py", "zab_relay.py",   "zab_python_contender.py"};
constexpr const char* kStartedNote = ".zab-assignment";

/// The files to write into one folder. The first problem ends the work.
class NewFiles {
    Q_DECLARE_TR_FUNCTIONS(Assignment)
public:
    void add(const QString& name, const QByteArray& bytes) { m_files.emplace(name, bytes); }

    void copy(const QString& name, const QString& source) {
        QFile file(source);
        if (file.open(QIODevice::ReadOnly)) add(name, file.readAll());
        else m_problem = tr("Cannot read '%1'.").arg(QDir::toNativeSeparators(source));
    }

    void addShared(const QString& name) { copy(name, QDir(kBuiltInAssignments).filePath(name)); }

    QString writeTo(const QDir& folder) const {
        if (!m_problem.isEmpty()) return m_problem;
        const auto shown = [&folder](const QString& name) { return QDir::toNativeSeparators(folder.filePath(name)); };
        for (const auto& [name, bytes] : m_files)
            if (const QFileInfo old(folder, name); old.exists() || old.isSymLink())
                return tr("'%1' already exists, so nothing was written. Choose another folder.").arg(shown(name));
        for (const auto& [name, bytes] : m_files) {
            std::error_code error = files::makeFolder(folder.absolutePath().toStdString());
            if (!error)
                error = files::writeFile(folder.filePath(name).toStdString(), bytes.toStdString(), {.syncs = false});
            if (error) return tr("Cannot write '%1': %2.").arg(shown(name), QString::fromLocal8Bit(error.message()));
        }
        return {};
    }

private:
    std::map<QString, QByteArray> m_files;
    QString m_problem;
};

/// Returns why the file is not JSON, or nothing.
QString readManifest(QFile& file, QJsonObject& manifest) {
    const QString path = QDir::toNativeSeparators(file.fileName());
    QString problem;
    const QByteArray json =
        QByteArray::fromStdString(readTextFile(file.fileName(), std::nullopt, problem).value_or(""));
    if (!problem.isEmpty()) return problem;
    QJsonParseError error{};
    manifest = QJsonDocument::fromJson(json, &error).object();
    if (error.error == QJsonParseError::NoError) return {};
    const QString before = QString::fromUtf8(json.left(error.offset > 0 ? error.offset - 1 : 0));
    return Assignment::tr("'%1' is not valid JSON near line %2, column %3: %4.")
        .arg(path, QString::number(before.count(u'\n') + 1), QString::number(before.size() - before.lastIndexOf(u'\n')),
             error.errorString());
}

}  // namespace

QStringList Assignment::builtInNames() { return QDir(kBuiltInAssignments).entryList(QDir::Dirs, QDir::Name); }

std::optional<Assignment> Assignment::open(const QString& nameOrFolder, QString& problem) {
    const auto refuse = [&problem](const QString& sentence) { return problem = sentence, std::nullopt; };
    const QDir folder(builtInNames().contains(nameOrFolder) ? QDir(kBuiltInAssignments).filePath(nameOrFolder)
                                                            : QDir::cleanPath(QDir(nameOrFolder).absolutePath()));
    QFile manifest(folder.filePath(QStringLiteral("assignment.json")));
    if (!manifest.open(QIODevice::ReadOnly))
        return refuse(tr("'%1' is neither a built-in assignment (%2) nor a folder with an assignment.json.")
                          .arg(nameOrFolder, builtInNames().join(QLatin1String(", "))));
    Assignment assignment;
    assignment.m_folder = folder.path();
    if (const QString why = readManifest(manifest, assignment.m_manifest); !why.isEmpty()) return refuse(why);
    static const QRegularExpression plainName(QStringLiteral(R"(\A\w[\w-]*\.py\z)"),
                                              QRegularExpression::UseUnicodePropertiesOption);
    const auto refuseKey = [&](const char* key, const char* example) {
        return refuse(
            tr("In '%1', the key \"%2\" must have a value such as \"%3\".")
                .arg(QDir::toNativeSeparators(manifest.fileName()), QLatin1String(key), QLatin1String(example)));
    };
    if (assignment.title({}).isEmpty()) return refuseKey("title", "A barrier");
    if (!plainName.match(assignment.solutionFile()).hasMatch()) return refuseKey("file", "barrier.py");
    QStringList needed{"task.md", "starter.py", "grader.py"};
    if (assignment.m_manifest.contains(u"javaFile")) {
        static const QRegularExpression className(QStringLiteral(R"(\A[A-Z]\w*\.java\z)"));
        if (!className.match(assignment.javaFile()).hasMatch()) return refuseKey("javaFile", "Barrier.java");
        needed << QStringLiteral("starter.java");
    }
    for (const QString& name : needed)
        if (!QFileInfo(folder, name).isFile())
            return refuse(tr("The assignment '%1' has no %2.").arg(nameOrFolder, name));
    return assignment;
}

QString Assignment::startedIn(const QString& folder) {
    constexpr qint64 kLongestNote = 8192;
    QFile note(QDir(folder).filePath(kStartedNote));
    if (!QFileInfo(note).isFile() || !note.open(QIODevice::ReadOnly | QIODevice::Text)) return {};
    const QStringList places = QString::fromUtf8(note.read(kLongestNote)).trimmed().split(u'\n');
    if (places.size() == 1) return places.first();
    const QDir nearby(QDir::cleanPath(QDir(folder).absoluteFilePath(places.first())));
    return nearby.exists(QStringLiteral("assignment.json")) ? nearby.path() : places.last();
}

QString Assignment::name() const { return QDir(m_folder).dirName(); }

QString Assignment::title(const QString& language) const {
    // The title is printed, and a terminal would obey a control character.
    static const QRegularExpression control(QStringLiteral("\\p{Cc}"));
    return m_manifest["title." + language]
        .toString(m_manifest[u"title"].toString())
        .replace(control, QStringLiteral(" "));
}

/// "task.zh_CN.md" for "task.md", if the assignment has that translation.
QString Assignment::fileIn(const QString& language, const QString& name) const {
    const QDir folder(m_folder);
    const QString translated = QString(name).insert(name.lastIndexOf(u'.'), u'.' + language);
    return folder.filePath(folder.exists(translated) ? translated : name);
}

QString Assignment::start(const QString& folder, const QString& language, bool inJava) const {
    if (inJava && javaFile().isEmpty()) return tr("The assignment '%1' is only for Python.").arg(name());
    const QString task = QStringLiteral("task.md"), javaTask = QStringLiteral("task.java.md");
    NewFiles files;
    files.copy(task, fileIn(language, inJava && QDir(m_folder).exists(javaTask) ? javaTask : task));
    if (inJava) files.copy(javaFile(), fileIn(language, QStringLiteral("starter.java")));
    else files.copy(solutionFile(), fileIn(language, QStringLiteral("starter.py")));
    // The relative path holds if both folders move together, and the absolute one if only the student's moves.
    const QString places = isBuiltIn() ? name() : QString(QDir(folder).relativeFilePath(m_folder) + u'\n' + m_folder);
    files.add(kStartedNote, places.toUtf8() + '\n');
    return files.writeTo(folder);
}

QString Assignment::copyTo(const QString& folder) const {
    NewFiles files;
    for (const QFileInfo& file : QDir(m_folder).entryInfoList(QDir::Files))
        files.copy(file.fileName(), file.filePath());
    for (const char* module : kGradingModules) files.addShared(module);
    return files.writeTo(folder);
}

QString Assignment::unpackGrader(const QString& scratch, QString& grader) const {
    const QString name = QStringLiteral("grader.py");
    NewFiles files;
    for (const QString& shared : QDir(kBuiltInAssignments).entryList(QDir::Files)) files.addShared(shared);
    if (isBuiltIn()) files.copy(name, QDir(m_folder).filePath(name));
    grader = QDir(isBuiltIn() ? scratch : m_folder).filePath(name);
    return files.writeTo(scratch);
}

}  // namespace zab
