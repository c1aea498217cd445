// SPDX-License-Identifier: GPL-3.0-or-later
// The dialog in which the lecturer types a question for the class.
#pragma once

#include "engine/runs/document/outline.h"

#include <QDialog>

class QButtonGroup;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QRadioButton;

namespace zab {

class QuestionDialog : public QDialog {
    Q_OBJECT
public:
    /// With `offersResult`, the question may also be about the result that is on the screen.
    QuestionDialog(const QString& question, const StopDetails& details, bool offersResult, QWidget* parent);

    /// An empty question removes the old one.
    std::string question() const;
    StopDetails details() const;
    bool isAboutResult() const;
    void chooseResult();
    /// Adds a button that closes the dialog, and takes the earlier question off the wall.
    void offerToDismiss(QAction& dismiss);

    void accept() override;

private:
    QLayout* makeOptions(const StopDetails& details);
    /// Returns why the question cannot be asked like this, or an empty string.
    QString problem() const;

    QLineEdit* m_question;
    QRadioButton* m_aboutResult;
    std::vector<QLineEdit*> m_options;
    QButtonGroup* m_right;
    QPlainTextEdit* m_note;
    QLabel* m_problem;
};

}  // namespace zab
