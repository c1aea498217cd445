// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/results/question_dialog.h"

#include "engine/runs/document/result_choices.h"

#include <QAction>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QVBoxLayout>

namespace zab {

QuestionDialog::QuestionDialog(const QString& question, bool offersResult, QWidget* parent)
    : QDialog(parent),
      m_question(new QLineEdit(question)),
      m_aboutResult(new QRadioButton(tr("The answer is the result on the screen"))) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Your question"));
    auto* label = new QLabel(tr("The class reads this question above the caption:"));
    label->setBuddy(m_question);
    auto* aboutNext = new QRadioButton(tr("The answer is what happens next"));
    aboutNext->setChecked(true);
    auto* problem = new QLabel(tr("A question can have up to %1 characters.").arg(kLongestOwnText));
    problem->setObjectName(QStringLiteral("problem"));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    auto* column = new QVBoxLayout(this);
    for (QWidget* row : std::initializer_list<QWidget*>{label, m_question, aboutNext, m_aboutResult, problem, buttons})
        column->addWidget(row);
    aboutNext->setVisible(offersResult);
    m_aboutResult->setVisible(offersResult);
    problem->hide();

    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    buttons->button(QDialogButtonBox::Ok)->setDefault(true);
    connect(m_question, &QLineEdit::textChanged, this, [problem, buttons](const QString& text) {
        problem->setVisible(text.size() > kLongestOwnText);
        buttons->button(QDialogButtonBox::Ok)->setEnabled(text.size() <= kLongestOwnText);
    });
    m_question->selectAll();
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
