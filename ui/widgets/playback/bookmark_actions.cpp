// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/bookmark_actions.h"

#include "engine/runs/document/bookmark_texts.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/playback/undo_actions.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/experiment_words.h"

#include <QInputDialog>

#include <algorithm>

namespace zab {
namespace {

QString privateNoteIn(const Bookmark* bookmark) {
    return bookmark ? QString::fromStdString(textsOf(*bookmark).note.value_or(std::string())) : QString();
}

}  // namespace

BookmarkActions::BookmarkActions(Shell& shell) : QObject(&shell), m_shell(shell) {
    Actions& actions = shell.actions;
    actions.addMenu(
        {"bookmarks", QT_TRANSLATE_NOOP("Shell", "Bookmarks"), unlisted("simulate", 42), [this] { return entries(); }});
    const auto label = [this] {
        return present() && present()->note.empty() ? tr("Remove bookmark") : tr("Add bookmark");
    };
    actions.add({.id = "bookmark.toggle", .label = label, .keys = "M", .menu = {"simulate", 40}}, [this] { toggle(); });
    actions.add({.id = "bookmark.note",
                 .label = QT_TRANSLATE_NOOP("Shell", "Add note…"),
                 .keys = "Shift+M",
                 .menu = {"simulate", 41}},
                [this] { askForNote(); });
    actions.add({.id = "bookmark.next",
                 .label = QT_TRANSLATE_NOOP("Shell", "Next bookmark"),
                 .keys = "J",
                 .menu = {"bookmarks"}},
                [this] { goToNeighbor(true); });
    actions.add({.id = "bookmark.previous",
                 .label = QT_TRANSLATE_NOOP("Shell", "Previous bookmark"),
                 .keys = "Shift+J",
                 .menu = {"bookmarks"}},
                [this] { goToNeighbor(false); });
    connect(&shell, &Shell::refreshed, this, &BookmarkActions::showNote);
}

const std::vector<Bookmark>& BookmarkActions::all() const { return m_shell.progress().branch.bookmarks; }

RunPlace BookmarkActions::here() const { return {m_shell.bench.feed.view()->step, m_shell.bench.feed.view()->now}; }

const Bookmark* BookmarkActions::present() const {
    const auto found =
        std::ranges::find_if(all(), [this](const Bookmark& each) { return each.at.step == here().step; });
    return found == all().end() ? nullptr : &*found;
}

// A single key never deletes a note.
void BookmarkActions::toggle() {
    LabClient& client = m_shell.bench.client;
    const bool isViewBehind = m_shell.bench.feed.waits();  // earlier keys are still being handled
    const Bookmark* there = isViewBehind ? nullptr : present();
    if (there && !there->note.empty()) return askForNote();
    if (there) client.post(DropBookmark{there->at.step});
    else if (isViewBehind) client.post(MarkHere{});
    else client.post(SetBookmark{{here(), {}}});
    m_shell.messages.confirm(there
                                 ? tr("Bookmark removed.")
                                 : tr("Bookmark added. Press Shift+M to add a note, or J to go to the next bookmark."));
}

void BookmarkActions::askForNote() {
    const RunPlace at = present() ? present()->at : here();
    if (m_shell.progress().playing) m_shell.bench.client.ask(SeekToPlace{at});
    auto* dialog = new QInputDialog(&m_shell.window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Note"));
    dialog->setLabelText(tr("Show this note at %1:").arg(timeText(at.time, m_shell.bench.feed.trace())));
    dialog->setTextValue(privateNoteIn(present()));
    connect(dialog, &QInputDialog::textValueSelected, this, [this, at](const QString& text) {
        const auto store = [this, at](const std::optional<std::string>& note) {
            const BookmarkTexts texts{note, textsAt(at.step, all()).question};
            if (texts.isEmpty()) m_shell.bench.client.post(DropBookmark{at.step});
            else m_shell.bench.client.post(SetBookmark{bookmarkWith(at, texts)});
        };
        const std::optional<std::string> before = textsAt(at.step, all()).note, edited = text.trimmed().toStdString();
        store(edited);
        if (edited != before)
            m_shell.part<EditHistory>().note(
                {[store, before] { store(before); }, [store, edited] { store(edited); }, m_shell.progress().branch});
    });
    setRoomFont(*dialog, m_shell.bench.appearance.theme(), m_shell.window);
    dialog->open();
    dialog->resize(m_shell.window.width() / 2, dialog->height());
}

void BookmarkActions::goToNeighbor(bool forward) {
    if (all().empty()) return m_shell.messages.confirm(tr("This run has no bookmarks yet. Press M to add one."));
    const std::int64_t step = here().step;
    const auto after =
        std::ranges::find_if(all(), [&](const Bookmark& each) { return each.at.step > step - (forward ? 0 : 1); });
    const auto number = (after - all().begin() + (forward ? 0 : std::ssize(all()) - 1)) % std::ssize(all());
    m_shell.bench.client.ask(SeekToPlace{all()[static_cast<std::size_t>(number)].at});
    m_shell.messages.confirm(tr("Bookmark %1 of %2").arg(number + 1).arg(all().size()));
}

std::vector<MenuEntry> BookmarkActions::entries() const {
    std::vector<MenuEntry> list;
    for (const Bookmark& each : all()) {
        const QString note = bookmarkWords(each).simplified().left(60);
        list.push_back({QStringLiteral("%1 · %2  %3")
                            .arg(list.size() + 1)
                            .arg(timeText(each.at.time, m_shell.bench.feed.trace()), note),
                        [this, at = each.at] { m_shell.bench.client.ask(SeekToPlace{at}); }});
    }
    return list;
}

void BookmarkActions::showNote() {
    constexpr qsizetype kLongestShown = 600;
    const QString note = privateNoteIn(present()).simplified().left(kLongestShown);
    m_shell.messages.post({"note", note.isEmpty() ? QString() : tr("Note: %1").arg(note)});
}

}  // namespace zab
