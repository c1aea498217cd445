// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/authoring/lesson_recorder_editor.h"

#include "engine/simulator/lab/detail.h"

#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>

#include <algorithm>

namespace zab {
namespace {

/// Skips unchanged text, so that the cursor does not jump while the user types.
void showInField(QLineEdit& field, const std::string& text) {
    if (field.text() == QString::fromStdString(text)) return;
    field.setText(QString::fromStdString(text));
    field.setCursorPosition(0);
}

void nameField(QLineEdit& field, const QString& placeholder, const QString& name) {
    field.setPlaceholderText(placeholder);
    field.setAccessibleName(name);
    field.setToolTip(name);
}

}  // namespace

LessonEntryEditor::LessonEntryEditor(LessonDraft& draft)
    : m_draft(draft),
      m_text(new QPlainTextEdit),
      m_question(new QWidget),
      m_aboutLabel(new QLabel),
      m_about(new QComboBox),
      m_add(new QPushButton),
      m_details(new QPushButton),
      m_expert(new QCheckBox),
      m_hint(new QLineEdit),
      m_note(new QLineEdit) {
    auto *column = new QVBoxLayout(this), *question = new QVBoxLayout(m_question);
    auto *about = new QHBoxLayout, *more = new QHBoxLayout;
    for (QBoxLayout* box : {column, question}) box->setContentsMargins({}), box->setSpacing(4);
    column->addWidget(m_text);
    column->addWidget(m_question);
    question->addLayout(about);
    m_about->setObjectName(QStringLiteral("about"));
    about->addWidget(m_aboutLabel);
    about->addWidget(m_about, 1);
    for (std::size_t i = 0; i < m_rows.size(); ++i) makeRow(i, *question);
    question->addLayout(more);
    more->addWidget(m_add);
    more->addStretch();
    more->addWidget(m_expert);
    question->addWidget(m_hint);
    auto* last = new QHBoxLayout;
    last->addWidget(m_note, 1);
    last->addWidget(m_details);
    column->addLayout(last);
    m_details->setObjectName(QStringLiteral("lessonDetails"));
    m_details->setMenu(new QMenu(m_details));
    connect(m_details->menu(), &QMenu::aboutToShow, this, &LessonEntryEditor::fillDetailsMenu);
    column->addStretch();
    m_text->setObjectName(QStringLiteral("text"));
    m_hint->setObjectName(QStringLiteral("hint"));
    m_note->setObjectName(QStringLiteral("note"));
    m_add->setObjectName(QStringLiteral("addOption"));
    m_text->setTabChangesFocus(true);
    m_text->installEventFilter(this);
    m_about->installEventFilter(this);
    m_about->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_about->setFocusPolicy(Qt::StrongFocus);
    m_aboutLabel->setBuddy(m_about);

    connect(m_text, &QPlainTextEdit::textChanged, this, [this] {
        m_shownText = m_text->toPlainText().toStdString();
        edit([this](recording::Entry& e) { e.text = m_shownText; });
    });
    connect(m_hint, &QLineEdit::textEdited, this,
            [this](const QString& text) { edit([&](recording::Entry& e) { e.hint = text.toStdString(); }); });
    connect(m_note, &QLineEdit::textEdited, this,
            [this](const QString& text) { edit([&](recording::Entry& e) { e.note = text.toStdString(); }); });
    connect(m_about, &QComboBox::activated, this, [this](int row) {
        if (const QVariant key = m_about->itemData(row); key.isValid())
            m_draft.askAbout(m_id, key.toString().toStdString());
    });
    connect(m_add, &QPushButton::clicked, this, &LessonEntryEditor::addOption);
    connect(m_expert, &QCheckBox::toggled, this, &LessonEntryEditor::refresh);
    connect(&draft, &LessonDraft::changed, this, &LessonEntryEditor::refresh);
    retranslate();
}

void LessonEntryEditor::makeRow(std::size_t i, QVBoxLayout& column) {
    const OptionRow& row = m_rows[i] = {new QWidget,   new QLabel,    new QLineEdit,
                                        new QLineEdit, new QLineEdit, new QPushButton(QString(QChar(0x00d7)))};
    auto* grid = new QGridLayout(row.whole);
    grid->setContentsMargins({});
    grid->setSpacing(3);
    grid->addWidget(row.mark, 0, 0);
    grid->addWidget(row.text, 0, 1);
    grid->addWidget(row.belief, 0, 2);
    grid->addWidget(row.remove, 0, 3);
    grid->addWidget(row.holds, 1, 1, 1, 2);
    column.addWidget(row.whole);
    row.mark->setObjectName(QStringLiteral("mark"));
    row.remove->setObjectName(QStringLiteral("removeOption"));
    const auto bind = [this, i](QLineEdit* field, const char* name, std::string recording::Choice::* part) {
        field->setObjectName(QLatin1String(name) + QString::number(i + 1));
        connect(field, &QLineEdit::textEdited, this, [this, i, part](const QString& text) {
            edit([&](recording::Entry& e) { e.choices.at(i).*part = text.toStdString(); });
        });
    };
    bind(row.text, "option", &recording::Choice::text);
    bind(row.belief, "belief", &recording::Choice::belief);
    bind(row.holds, "holds", &recording::Choice::holds);
    connect(row.remove, &QPushButton::clicked, this, [this, i] {
        edit([i](recording::Entry& e) { e.choices.erase(e.choices.begin() + static_cast<std::ptrdiff_t>(i)); });
    });
}

void LessonEntryEditor::edit(const std::function<void(recording::Entry&)>& how) {
    const LessonDraft::Item* item = m_draft.find(m_id);
    if (!item) return;
    recording::Entry entry = item->entry;
    how(entry);
    m_draft.change(m_id, std::move(entry));
}

/// One custom option can do without a condition, because it is right whenever no other option is.
void LessonEntryEditor::addOption() {
    std::size_t row = 0;
    edit([&](recording::Entry& e) {
        const bool needsCondition =
            e.choices.empty() || std::ranges::count(e.choices, "otherwise", &recording::Choice::holds) > 0;
        if (needsCondition) m_expert->setChecked(true);
        row = e.choices.size();
        e.choices.push_back({{}, needsCondition ? "" : "otherwise"});
    });
    m_rows.at(row).text->setFocus();
}

// The menu names each detail by its keyword in a `details` line, which the manual explains.
void LessonEntryEditor::fillDetailsMenu() {
    QMenu& menu = *m_details->menu();
    menu.clear();
    const LessonDraft::Item* item = m_draft.find(m_id);
    if (!item) return;
    const std::optional<EnumSet<Detail>> chosen = item->entry.details;
    const auto add = [&](const QString& label, bool isChecked, std::optional<EnumSet<Detail>> afterClick) {
        QAction* action = menu.addAction(
            label, this, [this, afterClick] { edit([afterClick](recording::Entry& e) { e.details = afterClick; }); });
        action->setCheckable(true);
        action->setChecked(isChecked);
    };
    add(tr("Show only the details that the lesson names"), chosen.has_value(),
        chosen ? std::nullopt : std::optional(EnumSet<Detail>()));
    menu.addSeparator();
    for (int i = 0; i < static_cast<int>(Detail::Count_); ++i) {
        const auto detail = static_cast<Detail>(i);
        EnumSet<Detail> one;
        one.add(detail);
        add(QString::fromUtf8(detailName(detail)), chosen && chosen->has(detail),
            EnumSet<Detail>{chosen.value_or(EnumSet<Detail>()).bits ^ one.bits});
    }
}

void LessonEntryEditor::setItem(int id) {
    if (std::exchange(m_id, id) == id) return;
    const QSignalBlocker silent(m_text);
    m_text->clear();  // This also clears the undo history, so Ctrl+Z cannot restore another item's text.
    m_shownText.clear();
    refresh();
}

void LessonEntryEditor::beginTyping() {
    m_text->setFocus();
    m_text->selectAll();
}

void LessonEntryEditor::refresh() {
    const LessonDraft::Item* item = m_draft.find(m_id);
    setVisible(item != nullptr);
    if (!item) return;
    const recording::Entry& entry = item->entry;
    if (entry.text != m_shownText) {
        const QSignalBlocker silent(m_text);
        m_shownText = entry.text;
        m_text->setPlainText(QString::fromStdString(entry.text));
        if (m_text->hasFocus()) m_text->selectAll();
    }
    const bool asks = entry.kind == Say::Kind::Question;
    m_text->setPlaceholderText(asks                              ? tr("Your question for the class")
                               : entry.kind == Say::Kind::Reveal ? tr("The answer and the reason, in one sentence")
                                                                 : tr("The caption that the class sees at this point"));
    m_text->setAccessibleName(m_text->placeholderText());
    m_text->setFixedHeight((asks ? 2 : 3) * m_text->fontMetrics().lineSpacing() + 16);
    m_question->setVisible(asks);
    showInField(*m_hint, entry.hint);
    showInField(*m_note, entry.note);
    refreshAbout(*item);
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        const OptionRow& row = m_rows[i];
        row.whole->setVisible(i < entry.choices.size());
        if (i >= entry.choices.size()) continue;
        row.mark->setText(item->verdict.right == i ? QString(QChar(0x2713)) : QString::number(i + 1));
        row.mark->setFixedWidth(row.mark->fontMetrics().height());
        showInField(*row.text, entry.choices[i].text);
        showInField(*row.belief, entry.choices[i].belief);
        showInField(*row.holds, entry.choices[i].holds);
        row.holds->setVisible(m_expert->isChecked());
        row.belief->setPlaceholderText(item->verdict.right == i ? tr("Correct in this run")
                                                                : tr("Misconception behind this option"));
    }
    m_add->setEnabled(entry.choices.size() < Option::kMost);
}

void LessonEntryEditor::refreshAbout(const LessonDraft::Item& item) {
    QList<std::pair<QString, QVariant>> rows;
    qsizetype current = -1;
    for (const recording::QuestionTopic& outcome : item.verdict.outcomes) {
        if (outcome.key == item.about.key) current = rows.size();
        const QString question = QString::fromStdString(outcome.question);
        rows.append(
            {outcome.changes ? question : tr("%1 (no change)").arg(question), QString::fromStdString(outcome.key)});
    }
    if (item.entry.choices.empty()) current = rows.size();
    rows.append({tr("Open-ended question (no options)"), QStringLiteral("-")});
    if (current < 0) current = rows.size(), rows.append({tr("The options below"), QVariant()});
    bool isSame = rows.size() == m_about->count();
    for (int i = 0; isSame && i < rows.size(); ++i)
        isSame = rows[i] == std::pair(m_about->itemText(i), m_about->itemData(i));
    if (!isSame) m_about->clear();  // an open list stays as it is
    for (int i = 0; !isSame && i < rows.size(); ++i) m_about->addItem(rows[i].first, rows[i].second);
    if (m_about->currentIndex() != current) m_about->setCurrentIndex(static_cast<int>(current));
}

void LessonEntryEditor::retranslate() {
    m_aboutLabel->setText(tr("About"));
    m_about->setAccessibleName(tr("What the question is about"));
    m_add->setText(tr("Add option"));
    m_details->setText(tr("Details"));
    m_details->setToolTip(tr("The details that the picture shows from here on"));
    m_expert->setText(tr("Conditions (advanced)"));
    nameField(*m_hint, tr("Hint for students studying alone"), tr("Hint for students studying alone"));
    nameField(*m_note, tr("Private note (only you can see it)"), tr("Private note (only you can see it)"));
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        nameField(*m_rows[i].text, tr("Option %1").arg(i + 1), tr("Option %1").arg(i + 1));
        nameField(*m_rows[i].belief, {},
                  tr("The misconception behind option %1. The class sees it when the answer is revealed").arg(i + 1));
        nameField(*m_rows[i].holds, tr("Correct if… (e.g., leader S1, no znode /a, otherwise)"),
                  tr("The condition that makes option %1 correct, in 'expect' syntax").arg(i + 1));
        m_rows[i].remove->setAccessibleName(tr("Remove option %1").arg(i + 1));
        m_rows[i].remove->setToolTip(m_rows[i].remove->accessibleName());
    }
    refresh();
}

void LessonEntryEditor::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    QWidget::changeEvent(event);
}

/// Enter finishes the text, and Shift+Enter adds a line. The topic box ignores the wheel, so that scrolling past it
/// does not replace the options.
bool LessonEntryEditor::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_about && event->type() == QEvent::Wheel) {
        event->ignore();
        return true;
    }
    const auto* key = watched == m_text && event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event) : nullptr;
    if (!key || (key->key() != Qt::Key_Return && key->key() != Qt::Key_Enter) ||
        key->modifiers().testFlag(Qt::ShiftModifier))
        return false;
    focusNextChild();
    return true;
}

QComboBox* makeExcerptList(LessonDraft& draft) {
    auto* list = new QComboBox;
    list->setObjectName(QStringLiteral("excerpt"));
    list->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    list->hide();
    QObject::connect(list, &QComboBox::activated, &draft, [&draft](int row) { draft.chooseExcerpt(row - 1); });
    QObject::connect(&draft, &LessonDraft::changed, list, [&draft, list] {
        QStringList titles{LessonDraft::tr("All experiments")}, listed;
        for (const LessonDraft::Excerpt& excerpt : draft.excerpts()) titles << excerpt.title;
        for (int i = 0; i < list->count(); ++i) listed << list->itemText(i);
        if (titles != listed) {
            list->clear();
            list->addItems(titles);
        }
        list->setAccessibleName(LessonDraft::tr("The experiments that the lesson shows"));
        list->setCurrentIndex(draft.chosenExcerpt() + 1);
        list->setVisible(draft.excerpts().size() > 1 || draft.chosenExcerpt() >= 0);
    });
    return list;
}

}  // namespace zab
