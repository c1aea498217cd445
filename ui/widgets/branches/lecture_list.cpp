// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/branches/lecture_list.h"

#include "engine/core/base/find.h"
#include "ui/features/course/lecture_course.h"
#include "ui/widgets/branches/stop_picker.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/playback/lecture_lead.h"
#include "ui/widgets/playback/undo_actions.h"
#include "ui/widgets/results/result_chooser.h"
#include "ui/widgets/shell/shell.h"

#include <QEvent>
#include <QGridLayout>
#include <QInputDialog>
#include <QListWidget>
#include <QMenu>
#include <QMouseEvent>

#include <algorithm>

namespace zab {
namespace {

QString shortTitleOf(const LectureStop& stop) {
    constexpr qsizetype kLongest = 60;
    const QString text = titleOf(stop);
    return text.size() > kLongest ? text.left(kLongest) + QChar(0x2026) : text;
}

}  // namespace

LectureList::LectureList(Shell& shell) : m_shell(shell), m_list(new QListWidget), m_edit(new FrameButton) {
    addActions();
    m_list->setWordWrap(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_list->setLayoutMode(QListView::Batched);
    m_list->setFocusPolicy(Qt::TabFocus);  // A click must not take the stepping keys away from the run.
    m_list->setContextMenuPolicy(Qt::CustomContextMenu);
    QMenu& menu = shell.actions.menu("lecture.edits");
    m_edit->setObjectName(QStringLiteral("editLecture"));
    m_edit->setMenu(&menu);
    auto* buttons = new QVBoxLayout;
    buttons->setSpacing(2);
    for (const char* id : {"lecture.add", "lecture.earlier", "lecture.later"})
        buttons->addWidget(new FrameButton(shell.actions.action(id)));
    buttons->addWidget(m_edit);
    buttons->addStretch();
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->addWidget(m_list, 1);
    row->addLayout(buttons);
    for (FrameButton* button : findChildren<FrameButton*>()) {
        button->setProperty("plain", true);
        button->setSizePolicy(QSizePolicy::Minimum, QSizePolicy::Fixed);
    }
    // A phone has room only for the menu, below the list.
    connect(&shell.mode, &WindowMode::changed, this, [this, row] {
        const bool isSmall = m_shell.mode.layout().isSmall;
        row->setDirection(isSmall ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
        for (FrameButton* button : findChildren<FrameButton*>()) button->setVisible(!isSmall || button == m_edit);
    });

    m_list->viewport()->installEventFilter(this);
    connect(m_list, &QListWidget::activated, this, [&shell](const QModelIndex& index) {
        shell.part<LectureLead>().goTo(static_cast<std::size_t>(index.row()));
    });
    connect(m_list, &QListWidget::itemSelectionChanged, &shell.actions, &Actions::refresh);
    connect(m_list, &QWidget::customContextMenuRequested, this,
            [this, &menu](QPoint place) { menu.popup(m_list->viewport()->mapToGlobal(place)); });
    connect(&shell, &Shell::refreshed, this, &LectureList::follow);
    // The list would show the class every question in advance.
    connect(&shell.mode, &WindowMode::changed, this, [this, presented = false]() mutable {
        const bool presents = m_shell.mode.layout().isPresenting();
        if (!std::exchange(presented, presents) && presents && !m_rows.empty()) m_shell.hide("future");
    });
    hide();
}

// A right click leaves the wall alone, because the highlight would follow it while the menu is open.
bool LectureList::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (event->type() == QEvent::MouseMove) return static_cast<const QMouseEvent&>(*event).buttons() != Qt::NoButton;
    if (event->type() == QEvent::MouseButtonRelease) drop(static_cast<const QMouseEvent&>(*event));
    if (event->type() != QEvent::MouseButtonPress) return false;
    const auto& press = static_cast<const QMouseEvent&>(*event);
    const int row = m_list->indexAt(press.position().toPoint()).row();
    if (row < 0) return false;
    m_list->setCurrentRow(row);
    m_pressed = press.button() == Qt::LeftButton ? row : -1;
    return true;
}

// A click goes to its stop, and a drag moves that.
void LectureList::drop(const QMouseEvent& release) {
    const int from = std::exchange(m_pressed, -1), to = m_list->indexAt(release.position().toPoint()).row();
    if (from < 0 || to < 0 || from >= m_list->count()) return;
    if (from == to) m_shell.part<LectureLead>().goTo(static_cast<std::size_t>(to));
    else move(static_cast<std::size_t>(from), static_cast<std::size_t>(to));
}

void LectureList::addActions() {
    Actions& actions = m_shell.actions;
    actions.add({.id = "lecture.show",
                 .label = QT_TRANSLATE_NOOP("Shell", "Show the outline"),
                 .menu = {"lecture", 1},
                 .isEnabled = [this] { return !m_rows.empty(); }},
                [this] { m_shell.show("future"); });
    actions.add(
        {.id = "lecture.add",
         .label = QT_TRANSLATE_NOOP("Shell", "Add lessons or claims…"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Puts built-in lessons, or claims of the study note, into your lecture"),
         .menu = {"lecture", 11}},
        [this] { addBuiltIns(); });
    actions.addMenu({"lecture.edits", QT_TRANSLATE_NOOP("Shell", "Edit, move, or delete"), unlisted("lecture", 20)});
    const auto add = [&actions](const char* id, Text label, int rank, Predicate isEnabled, std::function<void()> run) {
        actions.add(
            {.id = id, .label = std::move(label), .menu = {"lecture.edits", rank}, .isEnabled = std::move(isEnabled)},
            std::move(run));
    };
    const auto hasStop = [this] { return current() != nullptr; };
    const auto row = [this] { return currentRow().value_or(0); };
    add("lecture.reword", QT_TRANSLATE_NOOP("Shell", "Edit text, options, or note…"), 1, hasStop, [this] { edit(); });
    add("lecture.remove", QT_TRANSLATE_NOOP("Shell", "Remove from the lecture"), 2, hasStop, [this] { remove(); });
    add(
        "lecture.earlier", QT_TRANSLATE_NOOP("Shell", "Move up"), 11, [=] { return hasStop() && row() > 0; },
        [=, this] { move(row(), row() - 1); });
    add(
        "lecture.later", QT_TRANSLATE_NOOP("Shell", "Move down"), 12,
        [=, this] { return hasStop() && row() + 1 < m_rows.size(); }, [=, this] { move(row(), row() + 1); });
    add(
        "lecture.delete", QT_TRANSLATE_NOOP("Shell", "Delete this example"), 21,
        [this] { return current() && current()->ensemble > BranchInfo::kLesson; }, [this] { deleteExample(); });
}

// --- The rows --------------------------------------------------------------------------------------------------------

void LectureList::follow() {
    if (m_shell.isOpening() || (m_shell.bench.feed.waits() && !m_shell.progress().playing)) return;
    const auto highlight = [this](const LectureStop& wanted) {
        const auto row = std::ranges::find_if(m_rows, [&](const LectureStop& one) { return one.isSameStop(wanted); });
        m_list->setCurrentRow(row == m_rows.end() ? -1 : static_cast<int>(row - m_rows.begin()));
    };
    if (m_rows != m_shell.progress().outline) {
        const int row = m_list->selectedItems().isEmpty() ? -1 : m_list->currentRow();
        m_list->clear();
        const LectureOutline before = std::exchange(m_rows, m_shell.progress().outline);
        showRows();
        if (row >= 0) highlight(before.at(static_cast<std::size_t>(row)));
        if (m_list->selectedItems().isEmpty()) m_reached.reset();
        m_shell.actions.refresh();
    }
    // The highlight follows the wall when that changes, and otherwise stays where the user has put it.
    const LectureStop* shown = m_shell.part<LectureLead>().shownStop();
    if (m_edit->menu()->isVisible() || (shown ? m_reached && m_reached->isSameStop(*shown) : !m_reached)) return;
    m_reached = shown ? std::optional(*shown) : std::nullopt;
    if (shown) highlight(*shown);
    else m_list->clearSelection();
}

void LectureList::showRows() {
    setVisible(!m_rows.empty());
    m_edit->setText(m_edit->menu()->title());
    m_list->setAccessibleName(tr("Your lecture"));
    m_list->clear();
    std::map<int, std::size_t> examples;
    for (const LectureStop& stop : m_rows)
        if (stop.builtIn.empty()) examples[stop.ensemble];
    for (std::size_t number = 0; auto& [ensemble, own] : examples) own = ++number;
    QStringList rows;
    for (const LectureStop& stop : m_rows) {
        QStringList parts{QStringLiteral("%1. %2").arg(QString::number(rows.size() + 1), titleOf(stop))};
        if (stop.builtIn.empty() && examples.size() > 1) parts << tr("example %1").arg(examples.at(stop.ensemble));
        if (!stop.details.options.empty()) parts << tr("%1 options").arg(stop.details.options.size());
        if (!stop.details.note.empty()) parts << tr("note");
        rows << parts.join(QStringLiteral("  ·  "));
    }
    m_list->addItems(rows);
}

void LectureList::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) {
        const int highlighted = m_list->row(m_list->selectedItems().value(0));
        showRows();
        m_list->setCurrentRow(highlighted);
    }
    QWidget::changeEvent(event);
}

std::optional<std::size_t> LectureList::currentRow() const {
    const QListWidgetItem* item = m_list->selectedItems().value(0);
    if (m_shell.isShown("future") && item) return static_cast<std::size_t>(m_list->row(item));
    return m_shell.part<LectureLead>().shownIndex();
}

// The actions ask before the rows have followed a batch.
const LectureStop* LectureList::current() const {
    const std::optional<std::size_t> row = currentRow();
    const LectureOutline& outline = m_shell.progress().outline;
    const bool isThere = row && *row < std::min(m_rows.size(), outline.size()) && outline[*row] == m_rows[*row];
    return isThere && !m_shell.isOpening() ? &m_rows[*row] : nullptr;
}

const BranchInfo& LectureList::runOf(const LectureStop& stop) const {
    const BranchInfo* run = findBy(m_shell.progress().branches, stop.run, &BranchInfo::id);
    ZAB_CHECK(run != nullptr);
    return *run;
}

// --- Edits -----------------------------------------------------------------------------------------------------------

void LectureList::store(const LectureOutline& edited) {
    const auto storing = [&client = m_shell.bench.client](const LectureOutline& outline) {
        return [&client, outline] { client.post(SetOutline{outline}); };
    };
    EditHistory::Edit edit{storing(m_shell.progress().outline), storing(edited), m_shell.progress().branch, true};
    edit.redo();
    m_shell.part<EditHistory>().note(std::move(edit));
}

void LectureList::addBuiltIns() {
    auto* picker = new StopPicker(m_shell.progress().outline, &m_shell.window);
    setRoomFont(*picker, m_shell.bench.appearance.theme(), m_shell.window);
    picker->resize(m_shell.window.size() * 2 / 3);
    connect(picker, &QDialog::accepted, this, [this, picker] {
        LectureOutline outline = m_shell.progress().outline;
        std::ranges::copy(picker->chosen(), std::back_inserter(outline));
        store(outline);
        m_shell.mode.set(&WindowState::isHome, false);
        m_shell.show("future");
    });
    picker->open();
}

void LectureList::edit() {
    const LectureStop stop = *current();
    if (stop.builtIn.empty()) return m_shell.part<ResultChooser>().reword(runOf(stop), stop);
    auto* dialog = new QInputDialog(&m_shell.window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(shortTitleOf(stop));
    dialog->setOption(QInputDialog::UsePlainTextEditForTextInput);
    dialog->setLabelText(tr("Note for your presenter view:"));
    dialog->setTextValue(QString::fromStdString(stop.details.note));
    connect(dialog, &QInputDialog::textValueSelected, this, [this, stop](const QString& note) {
        LectureOutline outline = m_shell.progress().outline;
        for (LectureStop& one : outline)
            if (one.isSameStop(stop)) one.details.note = note.trimmed().toStdString();
        if (outline != m_shell.progress().outline) store(outline);
    });
    dialog->open();
}

void LectureList::move(std::size_t from, std::size_t to) {
    LectureOutline outline = m_rows;
    outline.erase(outline.begin() + static_cast<std::ptrdiff_t>(from));
    outline.insert(outline.begin() + static_cast<std::ptrdiff_t>(to), m_rows.at(from));
    store(outline);
    // A hint would push the buttons away from under the pointer.
    m_shell.messages.announce(tr("“%1” is now number %2.").arg(shortTitleOf(outline[to]), QString::number(to + 1)));
}

void LectureList::remove() {
    const LectureStop stop = *current();
    if (stop.builtIn.empty()) {
        m_shell.part<ResultChooser>().store(BranchInfo(runOf(stop)), {{}, stop.question.at, stop.question.isTitle});
    } else {
        LectureOutline outline = m_rows;
        outline.erase(outline.begin() + (current() - m_rows.data()));
        store(outline);
    }
    sayEdited(tr("“%1” was removed.").arg(shortTitleOf(stop)));
}

void LectureList::deleteExample() {
    const LectureStop stop = *current();
    const auto isOfAnother = [&stop](const LectureStop& one) {
        return one.builtIn.empty() && one.ensemble != stop.ensemble;
    };
    const auto own = m_rows.begin() + (current() - m_rows.data());
    const auto later = std::find_if(own, m_rows.end(), isOfAnother);
    const auto earlier = std::find_if(std::reverse_iterator(own), m_rows.rend(), isOfAnother);
    BranchInfo next = m_shell.progress().branches.front();
    if (later != m_rows.end()) next = runOf(*later);
    else if (earlier != m_rows.rend()) next = runOf(*earlier);
    const auto remove = [this, next, ensemble = stop.ensemble] {
        m_shell.documents.show(next);
        m_shell.bench.client.post(RemoveEnsemble{ensemble});
    };
    // Undo returns to the branch that was shown, but cannot find it by itself while its example is deleted.
    const BranchInfo& shown = m_shell.progress().branch;
    const bool isShown = ensembleOf(shown, m_shell.progress().branches).id == stop.ensemble;
    const auto restore = [this, shown, isShown, ensemble = stop.ensemble, outline = m_rows] {
        m_shell.bench.client.post(RestoreEnsemble{ensemble});
        m_shell.bench.client.post(SetOutline{outline});
        if (isShown) m_shell.documents.show(shown);
    };
    remove();
    m_shell.part<EditHistory>().note({restore, remove, next, true});
    sayEdited(tr("The example with “%1” was deleted.").arg(shortTitleOf(stop)));
}

void LectureList::sayEdited(const QString& text) {
    QAction& undo = m_shell.actions.action("undo");
    m_shell.messages.post({"deleted",
                           text,
                           UserMessage::Level::Hint,
                           UserMessage::Until::NextRequest,
                           {{QCoreApplication::translate("Shell", "Undo"), [&undo] { undo.trigger(); }}}});
}

}  // namespace zab
