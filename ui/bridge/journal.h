// SPDX-License-Identifier: GPL-3.0-or-later
// What is not saved yet, kept in a folder of the program's own, so that the next start finds it if this one does not
// end well.
#pragma once

#include "engine/runs/document/document.h"

#include <QDateTime>
#include <QString>

#include <functional>

namespace zab {

namespace files {
class FileLock;
}

/// Each program has files of its own there, and a lock that says that it still runs. The whole document is written
/// again and renamed: so there is always a whole one. It is not synced: that would stall the engine, and is needless
/// against the end of a program.
class Journal {
public:
    /// What a program has left that runs no more. Nobody else is offered it while this lives.
    struct Orphan {
        Document document;  ///< a lesson in the making is its last future
        QString path;       ///< of the file that it belongs to; may be empty
        QDateTime knownAt;  ///< see Documents::knownAt
        QString stem;
        std::shared_ptr<files::FileLock> lock;

        QDateTime writtenAt() const;
        void discard() const;
    };

    /// Makes the folder.
    explicit Journal(const QString& folder);
    /// Takes its files away.
    ~Journal();
    Journal(const Journal&) = delete;
    Journal& operator=(const Journal&) = delete;

    /// False while the folder cannot be written, or has no room.
    bool works() const;
    /// For KeepJournal, of the document of that file (empty: it has none): for any thread, and harmless when the
    /// journal is gone. Earlier writers write no more, so that no document is ever found with the file of another.
    std::function<void(const std::string&)> writerFor(const QString& path, const QDateTime& knownAt);
    /// Empty: there is none.
    void setDraft(const std::string& lesson);
    /// Stores Document::view in a file of its own, so that a change of view does not rewrite a large document.
    void setView(const std::string& view);

    /// The newest first. Those in which nothing was done or played are taken away.
    /// One in which nothing has happened is removed, unless `hasPlace` says that its user is somewhere in a course.
    std::vector<Orphan> orphans(const std::string& draftName, bool (*hasPlace)(const Document&) = nullptr) const;

private:
    struct Files;
    std::shared_ptr<Files> m_files;
    QString m_folder;
    std::string m_writtenView;
};

}  // namespace zab
