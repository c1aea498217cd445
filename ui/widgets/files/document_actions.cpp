// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/files/document_actions.h"

#include "engine/core/platform/browser.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/share_code.h"
#include "ui/bridge/trace_feed.h"
#include "ui/features/files/whole_file.h"
#include "ui/models/lens/view_state.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/save_dialog.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/questions/study_path.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/words/text/branch_words.h"
#include "ui/words/text/event_text.h"

#include <QAbstractButton>
#include <QFileDialog>
#include <QMessageBox>
#include <QTimer>

namespace zab {
namespace {

/// The first branch of a document may be a lesson that the user has left since.
QString titleOfShown(const Document& document) {
    const BranchInfo& shown = document.futures.at(static_cast<std::size_t>(document.shown)).info;
    const bool hasTitle = shown.script && !shown.script->title.empty();
    return hasTitle ? QCoreApplication::translate("Lesson", shown.script->title.c_str()) : branchName(shown);
}

bool hasVotesOnClaims(const Document& document) { return !parseView(document.view, 0).votes.empty(); }

/// A document does not say which file its lesson came from, but the course knows its lessons by that.
void nameShippedLesson(Document& document) {
    std::shared_ptr<const Script>& lesson = document.futures.front().info.script;
    for (const ShippedScript& shipped : shippedScripts())
        if (shipped.script->title == lesson->title && isSameScript(*shipped.script, *lesson)) {
            auto named = std::make_shared<Script>(*lesson);
            named->file = shipped.script->file;
            lesson = named;
            return;
        }
}

}  // namespace

DocumentActions::DocumentActions(Shell& shell)
    : QObject(&shell), m_shell(shell), m_bench(shell.bench), m_documents(shell.documents), m_window(shell.window) {
    Actions& actions = shell.actions;
    actions.add({.id = "file.new",
                 .label = QT_TRANSLATE_NOOP("Shell", "New document"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Closes the lesson and all branches"),
                 .menu = {"file", 10}},
                [this] { m_documents.startAnew(); });
    actions.add(
        {.id = "file.open", .label = QT_TRANSLATE_NOOP("Shell", "Open…"), .keys = "Ctrl+O", .menu = {"file", 11}},
        [this] { openByDialog(); });
    const MenuPlace recent = platform::kIsBrowser ? MenuPlace() : MenuPlace{"file", 12};
    actions.addMenu({"file.recent", QT_TRANSLATE_NOOP("Shell", "Open recent"), recent, [this] {
                         std::vector<MenuEntry> entries;
                         for (const QString& path : m_documents.recentFiles())
                             entries.push_back({QFileInfo(path).fileName(), [this, path] { m_documents.open(path); }});
                         if (entries.empty()) entries.push_back({tr("No recent files")});
                         return entries;
                     }});
    actions.add(
        {.id = "file.save",
         .label = QT_TRANSLATE_NOOP("Shell", "Save"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Saves the lesson with all branches, bookmarks, and votes in one .lab file"),
         .keys = "Ctrl+S",
         .menu = {"file", 20},
         .needsSimulator = true},
        [this] { saveThen(false, {}); });
    connect(&m_documents, &Documents::saveWanted, this, [this] { saveThen(false, {}); });
    actions.add({.id = "file.saveAs",
                 .label = QT_TRANSLATE_NOOP("Shell", "Save as…"),
                 .keys = "Ctrl+Shift+S",
                 .menu = {"file", 21},
                 .needsSimulator = true},
                [this] { saveThen(true, {}); });
    connect(&m_bench.appearance, &Appearance::languageChanged, this, &DocumentActions::offerOrphan);
    m_documents.setGuard([this](const std::function<void()>& then) { askToSave(then); });
}

void DocumentActions::openByDialog() {
    if constexpr (platform::kIsBrowser) return void(platform::page::call("chooseFiles"));
    auto* dialog = new QFileDialog(&m_window, tr("Open a file"), QFileInfo(m_documents.recentFiles().value(0)).path());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setNameFilters({tr("All supported files (*.lab *.cfg *.log *.log.* *.out *.gz *.zabwatch *.zabprogress)"),
                            tr("ZabLab files (*.lab)"), tr("ZooKeeper configuration (*.cfg *.properties)"),
                            tr("ZooKeeper logs (*.log *.log.* *.out *.txt *.json *.gz)"),
                            tr("Saved watches (*.zabwatch)"), tr("All files (*)")});
    dialog->setFileMode(QFileDialog::ExistingFiles);
    connect(dialog, &QFileDialog::filesSelected, this,
            [this](const QStringList& paths) { m_documents.openAll(paths); });
    dialog->open();
}

void DocumentActions::saveThen(bool asksForName, const std::function<void()>& then) {
    const QString path = m_documents.path();
    if (!asksForName && !path.isEmpty() && canWriteOver(path))
        return m_documents.hasChangedOnDisk() ? askToWriteOver(then) : m_documents.save(path, then);
    const QString name = tr("lecture-%1").arg(QDate::currentDate().toString(Qt::ISODate)) + QLatin1String(".lab");
    const QString proposal =
        path.isEmpty() ? QDir(QFileInfo(m_documents.recentFiles().value(0)).path()).absoluteFilePath(name) : path;
    askWhereToSave(m_window, tr("Save the lesson with its branches, notes, and votes"), proposal, QStringLiteral("lab"),
                   [this, then](const QString& chosen) { m_documents.save(chosen, then); });
}

void DocumentActions::askToWriteOver(const std::function<void()>& then) {
    const QString question = tr("Another program has changed %1. If you replace the file, those changes will be lost.")
                                 .arg(QFileInfo(m_documents.path()).fileName());
    auto* box = new QMessageBox(QMessageBox::Warning, QStringLiteral("ZabLab"), question,
                                QMessageBox::Save | QMessageBox::Yes | QMessageBox::Cancel, &m_window);
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->button(QMessageBox::Save)->setText(tr("Save as…"));
    box->button(QMessageBox::Yes)->setText(tr("Replace"));
    box->setDefaultButton(QMessageBox::Save);
    const auto answered = [this, then](int answer) {
        if (answer == QMessageBox::Save) saveThen(true, then);
        if (answer == QMessageBox::Yes) m_documents.save(m_documents.path(), then);
    };
    connect(box, &QDialog::finished, this, answered, Qt::QueuedConnection);
    box->open();
}

void DocumentActions::askToSave(const std::function<void()>& then) {
    const QString name = QFileInfo(m_documents.path()).fileName();
    const QString question = name.isEmpty()
                                 ? tr("Your runs, notes, and votes have not been saved. Do you want to save them?")
                                 : tr("Save changes to %1?").arg(name);
    askWhetherToSave(m_window, question, tr("Do&n't save"), [this, then] { saveThen(false, then); }, then);
}

void DocumentActions::keepJournal(const QString& folder) {
    m_journal = std::make_unique<Journal>(folder);
    m_bench.client.post(KeepJournal{m_journal->writerFor(m_documents.path(), m_documents.knownAt())});
    connect(&m_documents, &Documents::stateChanged, this,
            [this, file = std::pair(m_documents.path(), m_documents.knownAt())]() mutable {
                const std::pair now(m_documents.path(), m_documents.knownAt());
                if (std::exchange(file, now) == now) return;
                QTimer::singleShot(0, this, [this, write = m_journal->writerFor(now.first, now.second)] {
                    m_bench.client.post(KeepJournal{write});
                });  // The delay queues this request after the one that opens the document.
            });
    const auto hasPlace = [](const Document& document) {
        return !parseView(document.view, 0).courses.empty() || hasVotesOnClaims(document);
    };
    m_orphans = m_journal->orphans(tr("Your lesson draft").toStdString(), hasPlace);
    offerOrphan();
    connect(&m_bench.feed, &TraceFeed::batchArrived, this, [this, folder] { watchJournal(folder); });
    watchJournal(folder);
    keepViewInJournal();
}

// The view can change with every frame, so it is written only a few times a second. The votes in it do not wait.
void DocumentActions::keepViewInJournal() {
    constexpr int kRestMs = 300;
    auto* timer = new QTimer(this);
    timer->setSingleShot(true);
    const auto write = [this] {
        ViewState view = m_shell.viewState();
        view.courses = m_shell.part<CourseLead>().text();
        view.votes = m_documents.claimVotes();
        if (!m_shell.showsReal()) m_journal->setView(formatView(view));
    };
    timer->callOnTimeout(this, write);
    connect(&m_documents, &Documents::stateChanged, this, [this, write, votes = std::string()]() mutable {
        if (std::exchange(votes, m_documents.claimVotes()) != m_documents.claimVotes()) write();
    });
    const auto writeSoon = [timer] {
        if (!timer->isActive()) timer->start(kRestMs);
    };
    connect(&m_shell, &Shell::refreshed, timer, writeSoon);
    connect(&m_shell.part<TwinStages>().stage(), &StageView::frameChanged, timer, writeSoon);
}

// Closing a tab is no crash, so a run in which the user only watched is not worth an offer.
bool DocumentActions::resumeJournal(const QString& name, bool onlyIfWorked) {
    const auto isOwn = [&name](const Journal::Orphan& orphan) { return QFileInfo(orphan.stem).fileName() == name; };
    std::erase_if(m_orphans, [&](const Journal::Orphan& orphan) {
        const auto hasWork = [](const SavedFuture& branch) { return branch.info.hasWork(); };
        const bool isWorked = !orphan.document.outline.empty() || hasVotesOnClaims(orphan.document) ||
                              std::ranges::any_of(orphan.document.futures, hasWork);
        if ((isOwn(orphan) && !onlyIfWorked) || isWorked) return false;
        orphan.discard();
        return true;
    });
    std::stable_partition(m_orphans.begin(), m_orphans.end(), isOwn);
    const bool resumes = !m_orphans.empty() && isOwn(m_orphans.front());
    resumes ? recover() : offerOrphan();
    return resumes;
}

void DocumentActions::watchJournal(const QString& folder) {
    const bool fails = !m_journal->works() && m_orphans.empty();  // The warning must not hide a recovery offer.
    if (!std::exchange(m_journalFails, fails) && fails)
        m_shell.messages.post(
            {"journal",
             tr("Cannot write to the folder %1. If ZabLab quits unexpectedly, unsaved changes will be lost.")
                 .arg(QDir::toNativeSeparators(folder)),
             UserMessage::Level::Problem});
}

void DocumentActions::noteDraft(const std::string& lesson) {
    if (m_journal) m_journal->setDraft(lesson);
}

void DocumentActions::offerOrphan() {
    if (m_orphans.empty()) return m_shell.messages.withdraw("recovery");
    const Journal::Orphan& orphan = m_orphans.front();
    const QString name = orphan.path.isEmpty() ? titleOfShown(orphan.document) : QFileInfo(orphan.path).fileName();
    const QString when = QLocale().toString(orphan.writtenAt(), QStringLiteral("yyyy-MM-dd HH:mm"));
    const auto discard = [this] {
        m_orphans.front().discard();
        m_orphans.erase(m_orphans.begin());
        offerOrphan();
    };
    const auto bringBack = [this] { m_documents.isModified() ? askToSave([this] { recover(); }) : recover(); };
    const QString offer = platform::kIsBrowser
                              ? tr("A tab with unsaved work was closed (%1). You can recover “%2” as you left it.")
                              : tr("ZabLab quit unexpectedly (%1). You can recover “%2” as you left it.");
    m_shell.messages.post({.owner = "recovery",
                           .text = filled(offer, {when, name.left(100)}),
                           .level = UserMessage::Level::Problem,
                           .offers = {{tr("Recover"), bringBack}, {tr("Discard"), discard}},
                           .takesFocus = true});
}

void DocumentActions::recover() {
    if (m_orphans.empty()) return;
    Journal::Orphan orphan = std::move(m_orphans.front());
    m_orphans.erase(m_orphans.begin());
    nameShippedLesson(orphan.document);
    const std::string courses = parseView(orphan.document.view, 0).courses;
    m_documents.recover(std::exchange(orphan.document, {}), orphan.path, orphan.knownAt);
    m_shell.part<CourseLead>().restore(courses);
    m_shell.part<StudyPath>().rejoinIfAtStop();
    const auto discard = [this, orphan](const QByteArray&) {
        if (m_journal->works()) orphan.discard();
    };
    QTimer::singleShot(0, this, [this, discard] {
        m_documents.fetchText(discard);
    });  // By then, the current journal has the document, unless the disk is full.
    offerOrphan();
}

}  // namespace zab
