// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the students and their solutions in folders and archives. Python does the work, in zab_submissions.py: it has
// the unpackers, and it sees the file names that are not UTF-8, which QDir leaves out.
#pragma once

#include <QStringList>

#include <vector>

namespace zab {

struct Submission {
    QString student;
    QString file;            ///< what the grader loads, which may be a temporary copy; empty if there is a problem
    QString origin;          ///< where the user finds that file, which may be in an archive
    QStringList otherFiles;  ///< Only the first few other files are listed.
    QString problem;         ///< why there is nothing to grade, as one sentence
    bool isMissing = false;  ///< The submission is readable, but has no code or only a helper module.
    QString classFolder;     ///< the folder or archive whose entries are the submissions
    QString copy;            ///< a temporary folder that has only this submission
};

struct SubmissionSearch {
    QString python;
    QString scratch;   ///< has the Python modules
    QString copies;    ///< gets a folder for each submission
    QString encoding;  ///< of the names and the code that are not UTF-8; empty if the user has named none
    QString solutionFile;
    QString javaFile;  ///< empty if the assignment takes no Java
    QString ignored;   ///< a folder that is no submission
};

enum class HandedInBy : std::uint8_t { Student, Class };

/// Returns the submissions sorted by student, including those with a wrong file. If none is found, `problem` says why.
std::vector<Submission> findSubmissions(const SubmissionSearch& search, const QString& path, HandedInBy who,
                                        QString& problem);

}  // namespace zab
