// SPDX-License-Identifier: GPL-3.0-or-later
// The dialog in which the lecturer types a question for the class.
#pragma once

#include <QDialog>

class QLineEdit;
class QRadioButton;

namespace zab {

class QuestionDialog : public QDialog {
    Q_OBJECT
public:
    /// With `offersResult`, the question may also be about the result that is on the screen.
    QuestionDialog(const QString& question, bool offersResult, QWidget* parent);

    /// An empty question removes the old one.
    std::string question() const;
    bool isAboutResult() const;
    void chooseResult();
    /// Adds a button that closes the dialog, and takes the earlier question off the wall.
    void offerToDismiss(QAction& dismiss);

private:
    QLineEdit* m_question;
    QRadioButton* m_aboutResult;
};

}  // namespace zab
