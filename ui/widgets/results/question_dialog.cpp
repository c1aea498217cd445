// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/results/question_dialog.h"

#include "engine/runs/document/result_choices.h"

#include <QAction>
#include <QButtonGroup>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QVBoxLayout>

#include <set>

namespace zab {

QuestionDialog::QuestionDialog(const QString& question, const StopDetails& details, bool offersResult, QWidget* parent)
    : QDialog(parent),
      m_question(new QLineEdit(question)),
      m_aboutResult(new QRadioButton(tr("The answer is the result on the screen"))),
      m_right(new QButtonGroup(this)),
      m_note(new QPlainTextEdit(QString::fromStdString(details.note))),
      m_problem(new QLabel) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Your question"));
    auto* column = new QVBoxLayout(this);
    const auto addField = [column](const QString& words, QWidget* field) {
        auto* label = new QLabel(words);
        label->setBuddy(field);
        column->addWidget(label);
        column->addWidget(field);
    };
    addField(tr("The class reads this question above the caption:"), m_question);
    auto* aboutNext = new QRadioButton(tr("The answer is what happens next"));
    aboutNext->setChecked(true);
    for (QRadioButton* choice : {aboutNext, m_aboutResult}) {
        column->addWidget(choice);
        choice->setVisible(offersResult);
    }
    column->addWidget(new QLabel(tr("For a vote, type two to four options:")));
    column->addLayout(makeOptions(details));
    addField(tr("Note for your presenter view:"), m_note);
    m_note->setTabChangesFocus(true);
    m_note->setFixedHeight(4 * parent->fontMetrics().lineSpacing());
    m_problem->setObjectName(QStringLiteral("problem"));
    m_problem->setWordWrap(true);
    column->addWidget(m_problem);
    m_problem->hide();
    column->addStretch();

    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    buttons->button(QDialogButtonBox::Ok)->setDefault(true);
    connect(m_question, &QLineEdit::textChanged, this, [this, buttons](const QString& text) {
        m_problem->setText(problem());
        m_problem->setVisible(text.size() > kLongestOwnText);
        buttons->button(QDialogButtonBox::Ok)->setEnabled(text.size() <= kLongestOwnText);
    });
    m_question->selectAll();
}

QLayout* QuestionDialog::makeOptions(const StopDetails& details) {
    auto* grid = new QGridLayout;
    for (std::size_t i = 0; i < StopDetails::kMostOptions; ++i) {
        const int row = static_cast<int>(i);
        QLineEdit* option = m_options.emplace_back(new QLineEdit);
        if (i < details.options.size()) option->setText(QString::fromStdString(details.options[i]));
        option->setPlaceholderText(tr("Option %1").arg(i + 1));
        option->setAccessibleName(option->placeholderText());
        auto* isRight = new QRadioButton(tr("Correct"));
        isRight->setAccessibleName(tr("Option %1 is correct").arg(i + 1));
        isRight->setChecked(i < details.options.size() && i == details.right);
        m_right->addButton(isRight, row);
        grid->addWidget(option, row, 0);
        grid->addWidget(isRight, row, 1);
    }
    return grid;
}

StopDetails QuestionDialog::details() const {
    StopDetails details{.note = m_note->toPlainText().trimmed().toStdString()};
    for (int row = 0; const QLineEdit* option : m_options) {
        const bool isRight = row++ == m_right->checkedId();
        if (option->text().trimmed().isEmpty()) continue;
        if (isRight) details.right = details.options.size();
        details.options.push_back(option->text().simplified().toStdString());
    }
    return details;
}

QString QuestionDialog::problem() const {
    if (m_question->text().size() > kLongestOwnText)
        return tr("A question can have up to %1 characters.").arg(kLongestOwnText);
    const std::vector<std::string> options = details().options;
    if (question().empty() && details() != StopDetails() && !m_question->isModified()) return tr("Type the question.");
    if (options.empty() || question().empty()) return {};
    if (options.size() < StopDetails::kLeastOptions) return tr("A vote needs at least two options.");
    if (std::set(options.begin(), options.end()).size() < options.size()) return tr("Two options are the same.");
    const auto isTooLong = [](const QLineEdit* one) { return one->text().size() > StopDetails::kLongestOption; };
    if (std::ranges::any_of(m_options, isTooLong))
        return tr("An option can have up to %1 characters.").arg(StopDetails::kLongestOption);
    const int right = m_right->checkedId();
    const bool isMarked = right >= 0 && !m_options.at(static_cast<std::size_t>(right))->text().trimmed().isEmpty();
    return isMarked ? QString() : tr("Mark the option that is correct.");
}

void QuestionDialog::accept() {
    m_problem->setText(problem());
    if (m_problem->text().isEmpty()) QDialog::accept();
    else m_problem->show();
}

std::string QuestionDialog::question() const { return m_question->text().simplified().toStdString(); }

bool QuestionDialog::isAboutResult() const { return m_aboutResult->isChecked(); }

void QuestionDialog::offerToDismiss(QAction& dismiss) {
    QPushButton* button = findChild<QDialogButtonBox*>()->addButton(dismiss.text(), QDialogButtonBox::RejectRole);
    button->setToolTip(dismiss.toolTip());
    connect(button, &QPushButton::clicked, &dismiss, &QAction::trigger);
}

void QuestionDialog::chooseResult() { m_aboutResult->setChecked(true); }

}  // namespace zab
