// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/journal.h"

#include "engine/core/files/files.h"
#include "ui/words/text/text_ids.h"

#include <QDir>
#include <QMutex>
#include <QUuid>

#include <algorithm>
#include <atomic>
#include <map>
#include <set>
#include <tuple>

namespace zab {
namespace {

constexpr const char *kRunEnding = ".lab", *kDraftEnding = ".draft", *kViewEnding = ".view";

std::shared_ptr<files::FileLock> lockOfJournal(const QString& stem) {
    auto lock = std::make_shared<files::FileLock>();
    return lock->acquire(stem.toStdString() + ".lock") ? nullptr : lock;
}

QByteArray readJournalFile(const QString& stem, const char* ending) {
    QFile file(stem + QLatin1String(ending));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

// A journal that cannot be removed is offered once more, which loses nothing.
void removeJournal(const QString& stem) {
    for (const char* ending : {kRunEnding, kDraftEnding, kViewEnding})
        std::ignore = files::removeFile(stem.toStdString() + ending);
    const QFileInfo place(stem);
    std::ignore = files::removeTemporaryFiles(place.path().toStdString(), place.fileName().toStdString());
}

void addDraft(Document& document, const std::string& text, const std::string& name) {
    auto parsed = parseScript(text, {});
    if (!std::holds_alternative<Script>(parsed)) return;
    BranchInfo& info = document.futures.emplace_back(SavedFuture{BranchInfo(), text}).info;
    info.id = static_cast<int>(document.futures.size()) - 1;
    info.script = std::make_shared<const Script>(std::get<Script>(std::move(parsed)));
    if (info.script->title.empty()) info.name = name;
    info.kept = info.wasLesson = true;
    document.shown = info.id;  // among the branches nobody looks for it
    document.beside = BranchInfo::kNone;
    document.view.clear();
}

}  // namespace

struct Journal::Files {
    QString stem;
    std::shared_ptr<files::FileLock> lock;  ///< null: nothing is written
    QMutex mutex;
    std::map<std::string_view, std::string> written;
    int writers = 0;
    std::set<std::string_view> failed;  ///< endings of the files whose last write has failed
    std::atomic<bool> isWhole = true;   ///< `failed` is empty: for the window, which must not wait for the mutex

    /// `writer`: which one it is; 0 for the program itself.
    void write(const char* ending, const std::string& text, int writer = 0) {
        const QMutexLocker guard(&mutex);
        if (!lock || (writer != 0 && writer != writers) || (written[ending] == text && !failed.contains(ending)))
            return;
        const std::error_code error =
            files::writeFile(stem.toStdString() + ending, text, {.syncs = false, .isPrivate = true});
        if (!error) written[ending] = text, failed.erase(ending);
        else failed.insert(ending);
        isWhole = failed.empty();
    }
};

Journal::Journal(const QString& folder) : m_files(std::make_shared<Files>()), m_folder(folder) {
    m_files->stem = QDir(folder).filePath(QUuid::createUuid().toString(QUuid::Id128));
    if (!files::makeFolder(QDir(folder).path().toStdString())) m_files->lock = lockOfJournal(m_files->stem);
}

Journal::~Journal() {
    const QMutexLocker guard(&m_files->mutex);
    removeJournal(m_files->stem);
    m_files->lock.reset();
}

bool Journal::works() const { return m_files->lock && m_files->isWhole; }

std::function<void(const std::string&)> Journal::writerFor(const QString& path, const QDateTime& knownAt) {
    const QMutexLocker guard(&m_files->mutex);
    const std::string head = "# " + path.toUtf8().toPercentEncoding("/").toStdString() + " " +
                             std::to_string(knownAt.toMSecsSinceEpoch()) + "\n";
    return [files = m_files, head, writer = ++m_files->writers](const std::string& text) {
        files->write(kRunEnding, head + text, writer);
    };
}

void Journal::setDraft(const std::string& lesson) { m_files->write(kDraftEnding, lesson); }

// A view that cannot be written loses no work, so it does not count for works().
void Journal::setView(const std::string& view) {
    if (!m_files->lock || view == m_writtenView) return;
    const std::error_code error = files::writeFile(m_files->stem.toStdString() + kViewEnding, view, {.syncs = false});
    if (!error) m_writtenView = view;
}

QDateTime Journal::Orphan::writtenAt() const { return QFileInfo(stem + QLatin1String(kRunEnding)).lastModified(); }

void Journal::Orphan::discard() const { removeJournal(stem); }

std::vector<Journal::Orphan> Journal::orphans(const std::string& draftName, bool (*hasPlace)(const Document&)) const {
    std::vector<Orphan> found;
    for (const QFileInfo& info : QDir(m_folder).entryInfoList({QStringLiteral("*.lab")}, QDir::Files, QDir::Time)) {
        const QString stem = info.dir().filePath(info.completeBaseName());
        std::shared_ptr<files::FileLock> lock = stem == m_files->stem ? nullptr : lockOfJournal(stem);
        if (!lock) continue;
        const QByteArray text = readJournalFile(stem, kRunEnding), head = text.left(text.indexOf('\n') + 1);
        const QByteArrayList file = head.mid(2).chopped(head.size() > 2 ? 1 : 0).split(' ');
        const QString path = QString::fromUtf8(QByteArray::fromPercentEncoding(file.front()));
        auto parsed = parseDocument(TextIds::shipped().withCurrentWording(text.mid(head.size()).toStdString()),
                                    QFileInfo(path).fileName().toStdString());
        auto* document = std::get_if<Document>(&parsed);
        if (!document) continue;  // perhaps a later release can read it
        document->view = readJournalFile(stem, kViewEnding).toStdString();
        addDraft(*document, readJournalFile(stem, kDraftEnding).toStdString(), draftName);
        const auto isWorth = [](const SavedFuture& future) { return future.info.hasWork() || future.played.step > 0; };
        if (!document->outline.empty() || (hasPlace && hasPlace(*document)) ||
            std::ranges::any_of(document->futures, isWorth))
            found.push_back({std::move(*document), path, QDateTime::fromMSecsSinceEpoch(file.value(1).toLongLong()),
                             stem, std::move(lock)});
        else removeJournal(stem);
    }
    return found;
}

}  // namespace zab
