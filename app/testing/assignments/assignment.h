// SPDX-License-Identifier: GPL-3.0-or-later
// An assignment is a folder with a manifest, a task page, starter code, and a grader. See docs/assignments.md.
#pragma once

#include <QCoreApplication>
#include <QJsonObject>

#include <optional>

namespace zab {

/// start(), copyTo(), and unpackGrader() return one sentence on why they failed, or an empty string on success.
class Assignment {
    Q_DECLARE_TR_FUNCTIONS(Assignment)
public:
    static QStringList builtInNames();
    /// A built-in name wins over a folder of that name, which is usually a student's.
    static std::optional<Assignment> open(const QString& nameOrFolder, QString& problem);
    /// What start() has noted in a student's folder: a built-in name, an absolute path, or nothing.
    /// The student can change it.
    static QString startedIn(const QString& folder);

    QString name() const;
    QString title(const QString& language) const;
    /// The name of the file that a student hands in.
    QString solutionFile() const { return m_manifest[u"file"].toString(); }
    /// Returns the name of the Java file to hand in, or an empty string if the assignment is only for Python.
    QString javaFile() const { return m_manifest[u"javaFile"].toString(); }
    bool isBuiltIn() const { return m_folder.startsWith(u':'); }

    /// Writes task.md and the starter code. It writes nothing if that would replace a file.
    QString start(const QString& folder, const QString& language, bool inJava) const;
    /// Writes all of its files and the graders' modules, as the start of a new assignment. It replaces no file.
    QString copyTo(const QString& folder) const;
    /// Puts the shared code, and the grader if it is built in, into the empty folder `scratch`.
    QString unpackGrader(const QString& scratch, QString& grader) const;

private:
    QString fileIn(const QString& language, const QString& name) const;

    QString m_folder;
    QJsonObject m_manifest;
};

}  // namespace zab
