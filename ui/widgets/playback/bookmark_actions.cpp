// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/bookmark_actions.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/text/event_text.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/notice_bar.h"
#include "ui/widgets/controls/room_font.h"

#include <QInputDialog>
#include <QMenu>

namespace zab {

BookmarkActions::BookmarkActions(const Workbench& bench, QWidget& window)
    : QObject(&window), mark(new QAction(this)), note(new QAction(this)), next(new QAction(this)), previous(new QAction(this)), menu(new QMenu(&window)), bar(new NoticeBar(bench.appearance, QStringLiteral("note"))), m_bench(bench), m_window(window) {
    mark->setShortcut(Qt::Key_M);
    note->setShortcut(QKeySequence(Qt::SHIFT | Qt::Key_M));
    next->setShortcut(Qt::Key_J);
    previous->setShortcut(QKeySequence(Qt::SHIFT | Qt::Key_J));
    mark->setAutoRepeat(false);
    window.addActions({mark, note, next, previous});
    connect(mark, &QAction::triggered, this, &BookmarkActions::toggleMark);
    connect(note, &QAction::triggered, this, &BookmarkActions::askForNote);
    connect(next, &QAction::triggered, this, [this] { goToNeighbour(true); });
    connect(previous, &QAction::triggered, this, [this] { goToNeighbour(false); });
    connect(menu, &QMenu::aboutToShow, this, &BookmarkActions::listMarks);
    connect(&bench.feed, &TraceFeed::batchArrived, this, &BookmarkActions::showState);
    connect(&bench.appearance, &Appearance::languageChanged, this, &BookmarkActions::retranslate);
    retranslate();
    listMarks();
}

const std::vector<Bookmark>& BookmarkActions::all() const { return m_bench.feed.progress().branch.bookmarks; }

RunPlace BookmarkActions::here() const { return {m_bench.feed.view()->step, m_bench.feed.view()->now}; }

const Bookmark* BookmarkActions::present() const {
    const auto found = std::ranges::find_if(all(), [this](const Bookmark& each) { return each.at.step == here().step; });
    return found == all().end() ? nullptr : &*found;
}

/// One key never takes a note away.
void BookmarkActions::toggleMark() {
    const bool isBehind = m_bench.feed.waits();  // the picture, behind the keys that were pressed
    const Bookmark* there = isBehind ? nullptr : present();
    if (there && !there->note.empty()) return askForNote();
    if (there) m_bench.client.post(DropBookmark{there->at.step});
    else if (isBehind) m_bench.client.post(MarkHere{});
    else m_bench.client.post(SetBookmark{{here(), {}}});
    emit said(there ? tr("The mark is removed.") : tr("This moment is marked. Shift+M adds a note, J goes from mark to mark."));
}

void BookmarkActions::askForNote() {
    const RunPlace at = present() ? present()->at : here();
    if (m_bench.feed.progress().playing) m_bench.client.ask(SeekToPlace{at});
    auto* dialog = new QInputDialog(&m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Note on this moment"));
    dialog->setLabelText(tr("Everybody who comes to %1 in this run reads:").arg(timeText(at.time)));
    dialog->setTextValue(present() ? QString::fromStdString(present()->note) : QString());
    connect(dialog, &QInputDialog::textValueSelected, this, [this, at](const QString& text) { m_bench.client.post(SetBookmark{{at, text.trimmed().toStdString()}}); });
    setRoomFont(*dialog, m_bench.appearance.theme(), m_window);
    dialog->open();
    dialog->resize(m_window.width() / 2, dialog->height());
}

void BookmarkActions::goToNeighbour(bool forward) {
    if (all().empty()) return emit said(tr("This run has no marks yet. M sets one."));
    const std::int64_t step = here().step;
    const auto after = std::ranges::find_if(all(), [&](const Bookmark& each) { return each.at.step > step - (forward ? 0 : 1); });
    const auto number = (after - all().begin() + (forward ? 0 : std::ssize(all()) - 1)) % std::ssize(all());
    m_bench.client.ask(SeekToPlace{all()[static_cast<std::size_t>(number)].at});
    emit said(tr("Mark %1 of %2").arg(number + 1).arg(all().size()));
}

void BookmarkActions::listMarks() {
    menu->clear();
    menu->addActions({mark, note, next, previous});
    menu->addSeparator();
    int number = 0;
    for (const Bookmark& each : all()) {
        const QString words = QString::fromStdString(each.note).simplified().left(60).replace(QLatin1Char('&'), QLatin1String("&&"));
        menu->addAction(QStringLiteral("%1 · %2  %3").arg(++number).arg(timeText(each.at.time), words), this, [this, at = each.at] { m_bench.client.ask(SeekToPlace{at}); });
    }
}

void BookmarkActions::showState() {
    constexpr qsizetype kLongestShown = 600;
    const Bookmark* there = present();
    mark->setText(there && there->note.empty() ? tr("Remove this mark") : tr("Mark this moment"));
    const QString words = there && !there->note.empty() ? tr("Note: %1").arg(QString::fromStdString(there->note).simplified().left(kLongestShown)) : QString();
    if (words == bar->text()) return;
    if (words.isEmpty()) return bar->hide();
    bar->say(words);
    emit said(words);
}

void BookmarkActions::retranslate() {
    menu->setTitle(tr("Marks and notes"));
    note->setText(tr("Note on this moment…"));
    next->setText(tr("Next mark"));
    previous->setText(tr("Previous mark"));
    showState();
}

}  // namespace zab
