// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/authoring/lesson_recorder.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/features/files/whole_file.h"
#include "ui/views/views.h"
#include "ui/widgets/authoring/lesson_recorder_editor.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/controls/row_folding.h"
#include "ui/widgets/controls/save_dialog.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QFileInfo>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMessageBox>
#include <QPushButton>
#include <QRegularExpression>
#include <QScreen>
#include <QScrollArea>
#include <QShortcut>

#include <algorithm>

namespace zab {
namespace {

/// What a row of the list stands for.
enum RecorderRole : std::uint16_t {
    RecordedItem = Qt::UserRole,  ///< the id of an item; 0 for an action
    RecordedAction,               ///< This is the action's index in the recorded run.
    RecordedSteps,
};

QPushButton* recorderButton(const char* name) {
    auto* button = new QPushButton;
    button->setObjectName(QLatin1String(name));
    return button;
}

void showInLabel(QLabel& label, const QString& text, const QColor& color) {
    label.setText(text);
    label.setVisible(!text.isEmpty());
    if (const QString sheet = QStringLiteral("color: %1").arg(color.name()); sheet != label.styleSheet())
        label.setStyleSheet(sheet);
}

QString recorderClock(SimTime time) {
    return QStringLiteral("%1 s").arg(static_cast<double>(time.us) / 1e6, 0, 'f', 3);
}

QKeySequence addingKey(Say::Kind kind) {
    return kind == Say::Kind::Reveal ? QKeySequence(Qt::SHIFT | Qt::Key_F9)
                                     : QKeySequence(kind == Say::Kind::Question ? Qt::Key_F9 : Qt::Key_F8);
}

bool needsAttention(const LessonDraft::Item& item) { return !item.verdict.problem.empty(); }

}  // namespace

LessonRecorder::LessonRecorder(const Workbench& bench, Documents& documents, WindowMode& mode, QWidget& window)
    : QWidget(&window, Qt::Tool),
      m_bench(bench),
      m_window(window),
      m_draft(bench, documents, mode),
      m_title(new QLineEdit),
      m_list(new QListWidget),
      m_editor(new LessonEntryEditor(m_draft)),
      m_scroll(scrollingArea()),
      m_away(wrappingLabel("away")),
      m_verdict(wrappingLabel("verdict")),
      m_status(wrappingLabel("status")),
      m_back(recorderButton("back")),
      m_move(recorderButton("move")),
      m_delete(recorderButton("delete")),
      m_undo(recorderButton("undo")),
      m_anew(recorderButton("anew")),
      m_try(recorderButton("try")),
      m_save(recorderButton("save")) {
    makeParts();
    connectParts();
    applyTheme();
    retranslate();
}

void LessonRecorder::makeParts() {
    m_add = {recorderButton("sentence"), recorderButton("question"), recorderButton("answer")};
    m_title->setObjectName(QStringLiteral("title"));
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setUniformItemSizes(true);
    m_list->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_scroll->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    auto* page = new QWidget;
    (new QVBoxLayout(page))->addWidget(m_editor);
    page->layout()->setContentsMargins({});
    m_scroll->setWidget(page);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 8, 8, 8);
    column->setSpacing(5);
    const auto addRow = [column](std::initializer_list<QWidget*> parts) {
        auto* row = new QHBoxLayout;
        column->addLayout(row);
        for (QWidget* part : parts)
            part ? row->addWidget(part, qobject_cast<QLabel*>(part) ? 1 : 0) : row->addStretch();
    };
    addRow({m_title, m_anew});
    column->addWidget(makeExcerptList(m_draft));
    addRow({m_add[0], m_add[1], m_add[2]});
    addRow({m_away, m_back});
    column->addWidget(m_list, 1);
    column->addWidget(m_scroll, 1);
    column->addWidget(m_verdict);
    column->addWidget(m_status);
    addRow({m_move, m_delete, m_undo, nullptr, m_try, m_save});
    m_status->hide();
}

void LessonRecorder::connectParts() {
    connect(&m_draft, &LessonDraft::changed, this, &LessonRecorder::refresh);
    connect(&m_draft, &LessonDraft::failed, this, [this](const QString& sentence) { tell(sentence, true); });
    connect(&m_draft, &LessonDraft::saved, this, [this](const QString& path) {
        m_path = path;
        const auto marked = std::ranges::count_if(m_draft.items(), needsAttention);
        const QString name = canWriteOver(path) ? QFileInfo(path).fileName() : shownPath(path);
        tell(marked == 0
                 ? tr("Saved as %1. Your students can open it with Ctrl+O.").arg(name)
                 : filled(tr("Saved as %1. Some captions still need fixing and are flagged in the list (%2 in total)."),
                          {name, QString::number(marked)}),
             marked > 0);
    });
    connect(&m_bench.feed, &TraceFeed::batchArrived, this, &LessonRecorder::refreshStage);
    connect(&m_bench.appearance, &Appearance::themeChanged, this, &LessonRecorder::applyTheme);
    connect(m_title, &QLineEdit::textEdited, this,
            [this](const QString& text) { m_draft.setTitle(text.toStdString()); });
    connect(m_list, &QListWidget::currentItemChanged, this,
            [this](const QListWidgetItem* row) { select(row ? row->data(RecordedItem).toInt() : 0); });
    connect(m_list, &QListWidget::itemClicked, this, &LessonRecorder::goToRow);
    connect(m_list, &QListWidget::itemActivated, this, &LessonRecorder::goToRow);
    for (const Say::Kind kind : {Say::Kind::Sentence, Say::Kind::Question, Say::Kind::Reveal}) {
        QPushButton* add = m_add.at(static_cast<std::size_t>(kind));
        connect(add, &QPushButton::clicked, this, [this, kind] { addHere(kind); });
        auto* key = new QShortcut(addingKey(kind), add);
        key->setContext(Qt::ApplicationShortcut);  // the moment is chosen in the main window
        connect(key, &QShortcut::activated, add, &QPushButton::click);
    }
    connect(m_back, &QPushButton::clicked, &m_draft, &LessonDraft::comeBack);
    connect(m_move, &QPushButton::clicked, this, &LessonRecorder::moveHere);
    connect(m_delete, &QPushButton::clicked, this, [this] { m_draft.remove(m_selected); });
    connect(m_undo, &QPushButton::clicked, this, [this] { select(m_draft.undo()); });
    connect(m_anew, &QPushButton::clicked, this, &LessonRecorder::askToStartAnew);
    connect(m_save, &QPushButton::clicked, this, &LessonRecorder::saveByDialog);
    connect(m_try, &QPushButton::clicked, this, [this] {
        m_draft.tryOut();
        m_window.activateWindow();  // The lesson's keys work only in the main window.
    });
}

void LessonRecorder::begin() {
    if (!hasUnsavedWork() && m_draft.shown() == LessonDraft::Shown::AnotherRun) askToStartAnew();
    comeForward();
}

void LessonRecorder::comeForward() {
    if (!std::exchange(m_isPlaced, true)) {
        placeBeside();
        installEventFilter(this);
        m_window.installEventFilter(this);
    }
    show();
    raise();
    activateWindow();
    if (!focusWidget()) m_title->setFocus();
}

/// Places the recorder beside the main window, or over its right edge if the screen is too narrow.
void LessonRecorder::placeBeside() {
    const QRect screen = m_window.screen()->availableGeometry(), frame = m_window.frameGeometry();
    const int line = fontMetrics().height(), caption = m_window.geometry().top() - frame.top();
    const int wide = std::max(minimumSizeHint().width(), 25 * line);
    const bool fitsRight = frame.right() + wide < screen.right();
    const bool fitsLeft = frame.left() - wide > screen.left();
    const int left =
        fitsRight ? frame.right() + 1 : (fitsLeft ? frame.left() : std::min(frame.right(), screen.right())) - wide - 2;
    const int top = std::max(screen.top(), frame.top()) + (fitsRight || fitsLeft ? 0 : caption);
    resize(wide, std::min(frame.bottom(), screen.bottom()) - top - caption - line / 2);
    move(left, top);
}

/// While the recorder covers the right edge of the main window, that window's content moves aside. Otherwise the user
/// could not click a server under the recorder.
void LessonRecorder::makeRoom() {
    const QRect mine = frameGeometry(), its = m_window.geometry();
    const bool liesOnEdge =
        isVisible() && mine.intersects(its) && !mine.contains(its) && mine.right() + mine.width() / 4 > its.right();
    const int spare = its.width() / 2;
    m_window.setContentsMargins(0, 0, liesOnEdge ? std::clamp(its.right() + 1 - mine.left(), 0, std::max(0, spare)) : 0,
                                0);
}

bool LessonRecorder::eventFilter(QObject*, QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::Close || type == QEvent::Move || type == QEvent::Resize || type == QEvent::Show ||
        type == QEvent::Hide)
        QTimer::singleShot(0, this, &LessonRecorder::makeRoom);
    return false;
}

/// A suggested caption describes one point in the run, so moving the item replaces the suggestion, unless the user has
/// edited it.
void LessonRecorder::moveHere() {
    const int id = m_selected;
    m_draft.moveHere(id);
    const LessonDraft::Item* item = m_draft.find(id);
    if (!item || !m_offered.contains(id) || m_offered.value(id) != item->entry.text) return;
    recording::Entry entry = item->entry;
    entry.text = m_offered[id] = m_draft.suggestedText();
    m_draft.change(id, std::move(entry));
}

void LessonRecorder::addHere(Say::Kind kind) {
    m_bench.client.pause();
    const std::string offered = kind == Say::Kind::Question ? std::string() : m_draft.suggestedText();
    const int id = m_draft.add(kind, offered);
    if (!offered.empty()) m_offered.insert(id, offered);
    select(id);
    activateWindow();
    m_editor->beginTyping();
}

void LessonRecorder::select(int id) {
    m_selected = id;
    m_editor->setItem(id);
    for (int i = 0; id != 0 && i < m_list->count(); ++i)
        if (m_list->item(i)->data(RecordedItem).toInt() == id && m_list->currentRow() != i) m_list->setCurrentRow(i);
    refreshVerdict();
}

void LessonRecorder::goToRow(const QListWidgetItem* row) {
    if (row == m_here || !m_draft.recordedRun()) return;
    const LessonDraft::Item* item = m_draft.find(row->data(RecordedItem).toInt());
    m_draft.goTo(item ? item->entry.at : m_draft.recordedRun()->deeds.at(row->data(RecordedAction).toUInt()).at);
}

void LessonRecorder::askToStartAnew() {
    const auto startAnew = [this] {
        m_path.clear();
        m_draft.startAnew();
    };
    if (!hasUnsavedWork()) return startAnew();
    auto* box = new QMessageBox(QMessageBox::Warning, windowTitle(),
                                tr("This lesson has unsaved changes. Discard them and start a new lesson?"),
                                QMessageBox::Discard | QMessageBox::Cancel, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setDefaultButton(QMessageBox::Cancel);
    box->button(QMessageBox::Discard)->setText(tr("Discard lesson"));
    connect(box->button(QMessageBox::Discard), &QAbstractButton::clicked, this, startAnew);
    box->open();
}

void LessonRecorder::saveByDialog() {
    static const QRegularExpression noPartOfName(QStringLiteral("[^\\p{L}\\p{N}]+"));
    constexpr qsizetype kLongestName = 60;
    comeForward();
    const QString name =
        m_title->text().toLower().left(kLongestName).split(noPartOfName, Qt::SkipEmptyParts).join(QLatin1Char('-'));
    const QString proposal =
        !m_path.isEmpty() ? m_path : (name.isEmpty() ? QStringLiteral("lesson") : name) + QStringLiteral(".lab");
    askWhereToSave(*this, tr("Save lesson as"), proposal, QStringLiteral("lab"),
                   [this](const QString& path) { m_draft.save(path); });
}

void LessonRecorder::tell(const QString& sentence, bool isProblem) {
    showInLabel(*m_status, sentence, m_bench.appearance.theme().color(isProblem ? Ink::DownText : Ink::Text));
}

void LessonRecorder::refresh() {
    if (const QString title = QString::fromStdString(m_draft.title()); title != m_title->text())
        m_title->setText(title), m_title->setCursorPosition(0);
    if (m_draft.recordedRun() && !m_draft.isSettled()) m_status->hide();  // The status is out of date.
    setWindowModified(hasUnsavedWork());
    for (QWidget* part : std::initializer_list<QWidget*>{m_try, m_save})
        part->setEnabled(m_draft.recordedRun() != nullptr);
    m_undo->setVisible(m_draft.canUndo());
    refreshRows();
    refreshStage();
    refreshVerdict();
}

/// Rows are used again, so that the list stays where it is scrolled to.
void LessonRecorder::refreshRows() {
    const QSignalBlocker silent(m_list);
    const Theme& theme = m_bench.appearance.theme();
    if (std::exchange(m_worded, m_draft.recordedRun()) != m_draft.recordedRun()) m_actionWords.clear();
    for (auto i = static_cast<std::size_t>(m_actionWords.size()); m_worded && i < m_worded->deeds.size(); ++i) {
        const std::string line = formatCommand(m_worded->deeds[i].command, m_worded->scenario.ensemble.myIds);
        const QString sentence = commandSentence(&m_worded->deeds[i].command, m_worded->scenario.ensemble.myIds);
        m_actionWords << (sentence.isEmpty() ? QString::fromStdString(line) : sentence);
    }
    delete std::exchange(m_here, nullptr);
    int rows = 0;
    recording::Moment last;
    const auto addRow = [&](const recording::Moment& at, const QString& words, Ink ink, int id, qsizetype deed) {
        QListWidgetItem* row = rows < m_list->count() ? m_list->item(rows) : new QListWidgetItem(m_list);
        if (at.steps != last.steps || at.time > last.time)
            last = at;  // The listed times must not decrease, even between two steps.
        row->setText(QStringLiteral("%1   %2").arg(recorderClock(last.time), words.simplified()));
        row->setForeground(theme.color(ink));
        row->setData(RecordedItem, id);
        row->setData(RecordedAction, deed);
        row->setData(RecordedSteps, static_cast<qlonglong>(at.steps));
        if (id != 0 && id == m_selected) m_list->setCurrentRow(rows);
        else if (m_list->currentRow() == rows && (id != 0 || m_selected != 0)) m_list->setCurrentRow(-1);
        ++rows;
    };
    qsizetype deed = 0;
    const auto addActionsBefore = [&](std::int64_t steps) {
        for (; deed < m_actionWords.size() && m_worded->deeds[static_cast<std::size_t>(deed)].at.steps < steps; ++deed)
            if (const recording::Moment& at = m_worded->deeds[static_cast<std::size_t>(deed)].at;
                at.steps >= m_worded->hiddenSteps && m_worded->passes(at))
                addRow(at, m_actionWords[deed], Ink::TextSoft, 0, deed);
    };
    for (const LessonDraft::Item& item : m_draft.items()) {
        addActionsBefore(item.entry.at.steps);
        const QString form = item.entry.kind == Say::Kind::Question ? tr("Question: %1")
                             : item.entry.kind == Say::Kind::Reveal ? tr("Answer: %1")
                                                                    : tr("Caption: %1");
        QString words = form.arg(QString::fromStdString(item.entry.text));
        if (item.entry.view) words.prepend(viewTitle(*item.entry.view) + QStringLiteral(" · "));
        addRow(item.entry.at, needsAttention(item) ? QStringLiteral("\u26a0 ") + words : words,
               needsAttention(item) ? Ink::DownText : Ink::Text, item.id, 0);
    }
    addActionsBefore(INT64_MAX);
    while (m_list->count() > rows) delete m_list->item(rows);
}

void LessonRecorder::refreshStage() {
    if (!isVisible()) return;
    using enum LessonDraft::Shown;
    const LessonDraft::Shown shown = m_draft.shown();
    const auto& run = m_draft.recordedRun();
    QString away;
    if (shown == Trial) away = tr("You are previewing the lesson. Press Page Down to continue.");
    else if (shown == AnotherRun) away = tr("You are viewing a run that is not part of this lesson.");
    else if (run && run->opening && !run->passes(m_draft.present()))
        away = tr("This point is outside the chosen experiment. Click a row to go back.");
    showInLabel(*m_away, away, m_bench.appearance.theme().color(Ink::Accent));
    m_back->setVisible(shown != ItsRun);
    m_anew->setEnabled(shown != Trial);
    const bool isHere = run && away.isEmpty();
    for (QPushButton* add : m_add) add->setEnabled(isHere);
    m_move->setEnabled(isHere && m_draft.find(m_selected));
    const QSignalBlocker silent(m_list);
    if (!isHere) return delete std::exchange(m_here, nullptr);
    const recording::Moment now = m_draft.present();
    int before = 0;  // A caption at this moment goes above the marker, and an action below it.
    for (int i = 0; i < m_list->count(); ++i)
        if (const QListWidgetItem* row = m_list->item(i);
            row != m_here &&
            row->data(RecordedSteps).toLongLong() < now.steps + (row->data(RecordedItem).toInt() != 0 ? 1 : 0))
            ++before;
    if (!m_here || m_list->row(m_here) != before) {
        const bool hasMoved = std::exchange(m_hereSteps, now.steps) != now.steps;
        delete m_here;
        m_here = new QListWidgetItem;
        m_here->setFlags(Qt::NoItemFlags);
        m_here->setForeground(m_bench.appearance.theme().color(Ink::Accent));
        m_list->insertItem(before, m_here);
        if (hasMoved) m_list->scrollToItem(m_here);
    }
    m_here->setText(QStringLiteral("%1   \u25b6 %2").arg(recorderClock(now.time), tr("You are here")));
}

void LessonRecorder::refreshVerdict() {
    const std::vector<LessonDraft::Item>& items = m_draft.items();
    const LessonDraft::Item* item = m_draft.find(m_selected);
    m_delete->setEnabled(item != nullptr);
    m_move->setEnabled(item && m_add[0]->isEnabled());
    // The editor needs more room for a question. With no item selected, the list takes all the room.
    const int share = !item ? 0 : item->entry.kind == Say::Kind::Question ? 4 : 1;
    m_scroll->setVisible(share > 0);
    auto* column = static_cast<QVBoxLayout*>(m_list->parentWidget()->layout());
    if (column->stretch(column->indexOf(m_scroll)) != share)
        QTimer::singleShot(0, m_list, [this] { m_list->scrollTo(m_list->currentIndex()); });
    column->setStretchFactor(m_list, 2);
    column->setStretchFactor(m_scroll, share);
    if (item && item->entry.kind == Say::Kind::Reveal &&
        !needsAttention(*item))  // what the run says is known from now on
        for (const LessonDraft::Item *earlier = items.data(), *answer = item; earlier != answer; ++earlier)
            if (earlier->entry.kind == Say::Kind::Question && m_draft.recordedRun() &&
                m_draft.recordedRun()->passes(earlier->entry.at))
                item = earlier;
    const Theme& theme = m_bench.appearance.theme();
    const QString before = m_verdict->text();
    if (!item)
        showInLabel(
            *m_verdict,
            tr("Drag the timeline cursor, step through the run, or click a row. Then add a caption at that point."),
            theme.color(Ink::TextSoft));
    else if (needsAttention(*item))
        showInLabel(*m_verdict, engineSentence(m_bench.feed.myIds().in(item->verdict.problem)),
                    theme.color(Ink::DownText));
    else if (const auto right = item->verdict.right)
        showInLabel(*m_verdict,
                    tr("In this run, the answer is “%1”. Different network delays do not change it.")
                        .arg(QString::fromStdString(item->entry.choices.at(*right).text)),
                    theme.color(Ink::Text));
    else m_verdict->hide();
    if (isVisible() && m_verdict->text() != before) emit said(m_verdict->text());
}

void LessonRecorder::applyTheme() {
    const Theme& theme = m_bench.appearance.theme();
    setRoomFont(
        *this, theme, m_window,
        QStringLiteral(
            "QListWidget, QPlainTextEdit { border: 1px solid %1; border-radius: 7px; } QPlainTextEdit { background: %2; selection-background-color: %3; selection-color: %4; }"
            "QPlainTextEdit:focus { border-color: %3; } QPushButton#removeOption { padding: 4px 7px; } QPushButton#save:enabled { background: %5; color: %6; }")
            .arg(theme.color(Ink::Border).name(), theme.color(Ink::Raised).name(), theme.color(Ink::Accent).name(),
                 theme.color(Ink::OnAccent).name(), theme.color(Ink::Text).name(), theme.color(Ink::Surface).name()));
    refresh();
}

void LessonRecorder::retranslate() {
    const auto name = [](QPushButton* button, const QString& text, const QString& tip, const QKeySequence& key = {}) {
        button->setText(text);
        button->setToolTip(key.isEmpty() ? tip
                                         : QStringLiteral("%1 (%2)").arg(tip, key.toString(QKeySequence::NativeText)));
    };
    setWindowTitle(tr("Create a lesson") + QStringLiteral("[*]"));
    m_title->setPlaceholderText(tr("Lesson title"));
    m_title->setAccessibleName(m_title->placeholderText());
    m_list->setAccessibleName(tr("Lesson captions and actions. Press Enter to go to the selected one"));
    name(m_add[0], tr("Add caption"), tr("Adds a caption that the class sees at the current point in the run"),
         addingKey(Say::Kind::Sentence));
    name(m_add[1], tr("Add question"), tr("The lesson stops here, and the class predicts what happens next"),
         addingKey(Say::Kind::Question));
    name(m_add[2], tr("Add answer"), tr("The lesson reveals the correct option here"), addingKey(Say::Kind::Reveal));
    name(m_back, tr("Back to my run"), tr("Returns to where you left off in this lesson's run"));
    name(m_move, tr("Move here"), tr("Moves the selected caption to the current point in the run"));
    name(m_delete, tr("Delete"), tr("Deletes the selected caption"));
    name(m_undo, tr("Undo delete"), tr("Restores the most recently deleted caption or options"));
    name(m_anew, tr("New lesson"), tr("Starts a new lesson from the current run"));
    name(m_try, tr("Preview"), tr("Plays the lesson as your class will see it. Your run is kept"));
    name(m_save, tr("Save…"), tr("Saves the lesson to a file"));
    m_actionWords.clear();
    refresh();
}

/// The main window's shortcuts also reach its tool windows. The recorder blocks the plain keys, except for a clicker's
/// keys and the function keys, and applies Ctrl+S and Ctrl+Z to the lesson instead of the run.
bool LessonRecorder::event(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    if (event->type() == QEvent::Show || event->type() == QEvent::Hide)
        m_draft.setFollowing(event->type() == QEvent::Show);
    if (event->type() == QEvent::Show) refreshStage();
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress) return QWidget::event(event);
    const auto* key = static_cast<QKeyEvent*>(event);
    const bool saves = key->matches(QKeySequence::Save), undoes = key->matches(QKeySequence::Undo),
               isPlain = !key->modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier);
    if (event->type() == QEvent::ShortcutOverride) {
        event->setAccepted(saves || undoes ||
                           (isPlain && key->key() != Qt::Key_PageDown && key->key() != Qt::Key_PageUp &&
                            (key->key() < Qt::Key_F1 || key->key() > Qt::Key_F12)));
        return event->isAccepted();
    }
    if (saves && m_save->isEnabled()) saveByDialog();
    else if (undoes) select(m_draft.undo());
    else if (key->key() == Qt::Key_Escape) m_window.activateWindow();
    else return QWidget::event(event);
    return true;
}

}  // namespace zab
