// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/branches/lecture_list.h"

#include "engine/core/base/find.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/playback/question_walk.h"
#include "ui/widgets/playback/undo_actions.h"
#include "ui/widgets/results/result_chooser.h"
#include "ui/widgets/shell/shell.h"

#include <QBoxLayout>
#include <QEvent>
#include <QListWidget>
#include <QMenu>
#include <QMouseEvent>

#include <algorithm>

namespace zab {
namespace {

QString shortTextOf(const StoredQuestion& question) {
    constexpr qsizetype kLongest = 60;
    const QString text = QString::fromStdString(question.text).simplified();
    return text.size() > kLongest ? text.left(kLongest) + QChar(0x2026) : text;
}

}  // namespace

LectureList::LectureList(Shell& shell) : m_shell(shell), m_list(new QListWidget), m_edit(new FrameButton) {
    addActions();
    m_list->setWordWrap(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_list->setFocusPolicy(Qt::TabFocus);  // A click must not take the stepping keys away from the run.
    m_list->setContextMenuPolicy(Qt::CustomContextMenu);
    QMenu& menu = shell.actions.menu("lecture");
    m_edit->setObjectName(QStringLiteral("editLecture"));
    m_edit->setMenu(&menu);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->addWidget(m_list, 1);
    row->addWidget(m_edit, 0, Qt::AlignTop);

    m_list->viewport()->installEventFilter(this);
    connect(m_list, &QListWidget::itemActivated, this, &LectureList::goToRow);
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

void LectureList::goToRow(const QListWidgetItem* item) {
    const Row chosen = m_rows.at(item->data(Qt::UserRole).toUInt());
    m_shell.part<QuestionWalk>().goTo(runOf(chosen), chosen.question.step());
}

// A heading stands for the first question of its example. A right click leaves the wall alone, because the highlight
// would follow it while the menu is open.
bool LectureList::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (event->type() != QEvent::MouseButtonPress) return false;
    const auto& press = static_cast<const QMouseEvent&>(*event);
    const QListWidgetItem* item = m_list->itemAt(press.position().toPoint());
    if (!item) return false;
    m_list->setCurrentRow(m_list->row(item) + (item->data(Qt::UserRole).isValid() ? 0 : 1));
    if (press.button() == Qt::LeftButton) goToRow(m_list->currentItem());
    return true;
}

void LectureList::addActions() {
    const auto add = [this](const char* id, Text label, int rank, Predicate isEnabled, std::function<void()> run) {
        m_shell.actions.add(
            {.id = id, .label = std::move(label), .menu = {"lecture", rank}, .isEnabled = std::move(isEnabled)},
            std::move(run));
    };
    const auto hasQuestion = [this] { return current() != nullptr; };
    const auto isExample = [this] { return current() && ensembleIdOf(runOf(*current())) != BranchInfo::kLesson; };
    m_shell.actions.addMenu({"lecture", QT_TRANSLATE_NOOP("Shell", "Edit your lecture"), {"result", 12}});
    add("lecture.reword", QT_TRANSLATE_NOOP("Shell", "Reword this question…"), 1, hasQuestion,
        [this] { m_shell.part<ResultChooser>().reword(runOf(*current()), current()->question); });
    add("lecture.remove", QT_TRANSLATE_NOOP("Shell", "Remove this question"), 2, hasQuestion, [this] {
        const Row row = *current();
        m_shell.part<ResultChooser>().store(BranchInfo(runOf(row)), {{}, row.question.at, row.question.isTitle});
        sayDeleted(tr("The question “%1” was removed.").arg(shortTextOf(row.question)));
    });
    add(
        "lecture.earlier", QT_TRANSLATE_NOOP("Shell", "Move this example up"), 11,
        [=, this] { return isExample() && neighbor(-1); }, [this] { moveExample(-1); });
    add(
        "lecture.later", QT_TRANSLATE_NOOP("Shell", "Move this example down"), 12,
        [=, this] { return isExample() && neighbor(1); }, [this] { moveExample(1); });
    add("lecture.delete", QT_TRANSLATE_NOOP("Shell", "Delete this example"), 21, isExample,
        [this] { deleteExample(); });
}

void LectureList::follow() {
    if (m_shell.isOpening()) return;
    std::vector<Row> rows;
    for (const BranchInfo* run : m_shell.part<QuestionWalk>().examples())
        for (StoredQuestion& question : storedQuestionsOf(*run)) rows.push_back({run->id, std::move(question)});
    if (rows != m_rows) {
        m_list->clear();
        m_rows = std::move(rows);
        m_reached.reset();
        showRows();
        m_shell.actions.refresh();
    }
    // The highlight follows the wall when that changes, and otherwise stays where the user has put it.
    if (m_shell.bench.feed.waits() || m_edit->menu()->isVisible()) return;
    const Row* row = reached();
    const std::optional<Row> now = row ? std::optional(*row) : std::nullopt;
    if (std::exchange(m_reached, now) == now) return;
    for (int i = 0; i < m_list->count(); ++i)
        if (const QVariant index = m_list->item(i)->data(Qt::UserRole);
            index.isValid() && &m_rows.at(index.toUInt()) == row)
            m_list->setCurrentRow(i);
    if (!row) m_list->clearSelection();
}

void LectureList::showRows() {
    setVisible(!m_rows.empty());
    m_edit->setText(tr("Edit, move, or delete"));
    m_list->setAccessibleName(tr("Your questions"));
    m_list->clear();
    int examples = 0;
    for (uint i = 0; i < m_rows.size(); ++i) {
        if (i == 0 || m_rows[i].run != m_rows[i - 1].run) {
            auto* heading = new QListWidgetItem(tr("Example %1").arg(++examples), m_list);
            heading->setFlags(Qt::NoItemFlags);
        }
        const QString text = QString::fromStdString(m_rows[i].question.text).simplified();
        auto* item = new QListWidgetItem(QStringLiteral("%1. %2").arg(QString::number(i + 1), text), m_list);
        item->setData(Qt::UserRole, i);
    }
}

void LectureList::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) {
        const int highlighted = m_list->row(m_list->selectedItems().value(0));
        showRows();
        m_list->setCurrentRow(highlighted);
    }
    QWidget::changeEvent(event);
}

const LectureList::Row* LectureList::current() const {
    const QListWidgetItem* item = m_list->selectedItems().value(0);
    const Row* row = m_list->isVisible() && item ? &m_rows.at(item->data(Qt::UserRole).toUInt()) : reached();
    // The actions ask before the rows have followed a batch.
    const bool isThere = row && !m_shell.isOpening() && findBy(m_shell.progress().branches, row->run, &BranchInfo::id);
    return isThere ? row : nullptr;
}

const LectureList::Row* LectureList::reached() const {
    const Progress& progress = m_shell.progress();
    if (m_rows.empty() || m_shell.isOpening()) return nullptr;
    const int run = preparedRunOf(progress.branch, progress.branches).id;
    const OwnQuestion* shown = m_shell.part<QuestionWalk>().shown();
    std::int64_t step = m_shell.bench.feed.view()->step;
    if (shown) step = shown->titled ? shown->titled->step - 1 : shown->start.step;
    const Row* found = nullptr;
    for (const Row& row : m_rows)
        if (row.run == run && (!found || row.question.step() <= step)) found = &row;
    return found;
}

const BranchInfo& LectureList::runOf(const Row& row) const {
    const BranchInfo* run = findBy(m_shell.progress().branches, row.run, &BranchInfo::id);
    ZAB_CHECK(run != nullptr);
    return *run;
}

const BranchInfo* LectureList::neighbor(int distance) const {
    const std::vector<const BranchInfo*> examples = m_shell.part<QuestionWalk>().examples();
    const auto own = std::ranges::find(examples, current()->run, &BranchInfo::id);
    const std::ptrdiff_t place = own - examples.begin() + distance;
    return own != examples.end() && place >= 0 && place < std::ssize(examples) ? *(examples.begin() + place) : nullptr;
}

int LectureList::ensembleIdOf(const BranchInfo& run) const { return ensembleOf(run, m_shell.progress().branches).id; }

void LectureList::moveExample(int distance) {
    const SwapEnsembles request{ensembleIdOf(runOf(*current())), ensembleIdOf(*neighbor(distance))};
    const auto swap = [this, request] { m_shell.bench.client.post(request); };
    swap();
    m_shell.part<EditHistory>().note({swap, swap, m_shell.progress().branch, true});
}

void LectureList::deleteExample() {
    const BranchInfo run = runOf(*current());
    const BranchInfo* beside = neighbor(1) ? neighbor(1) : neighbor(-1);
    const BranchInfo next = beside ? *beside : m_shell.progress().branches.front();
    const int ensemble = ensembleIdOf(run);
    const auto remove = [this, next, ensemble] {
        m_shell.documents.show(next);
        m_shell.bench.client.post(RemoveEnsemble{ensemble});
    };
    const auto restore = [this, run, ensemble] {
        m_shell.bench.client.post(RestoreEnsemble{ensemble});
        m_shell.documents.show(run);
    };
    remove();
    m_shell.part<EditHistory>().note({restore, remove, next, true});
    sayDeleted(tr("The example with “%1” was deleted.").arg(shortTextOf(storedQuestionsOf(run).front())));
}

void LectureList::sayDeleted(const QString& text) {
    QAction& undo = m_shell.actions.action("undo");
    m_shell.messages.post({"deleted",
                           text,
                           UserMessage::Level::Hint,
                           UserMessage::Until::NextRequest,
                           {{QCoreApplication::translate("Shell", "Undo"), [&undo] { undo.trigger(); }}}});
}

}  // namespace zab
