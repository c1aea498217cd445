// SPDX-License-Identifier: GPL-3.0-or-later
// The editor shows the fields of one item of a recorded lesson. Every keystroke updates the draft, so there is nothing
// to confirm.
#pragma once

#include "ui/widgets/authoring/lesson_recorder_draft.h"

#include <QWidget>

#include <array>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QVBoxLayout;

namespace zab {

/// Makes the list that limits the lesson to one experiment. It hides itself while there is nothing to choose.
QComboBox* makeExcerptList(LessonDraft& draft);

class LessonEntryEditor : public QWidget {
    Q_OBJECT

public:
    explicit LessonEntryEditor(LessonDraft& draft);

    /// Shows the draft's item with this id. An unknown id leaves the editor empty.
    void setItem(int id);
    /// What is typed next replaces the text.
    void beginTyping();

protected:
    void changeEvent(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct OptionRow {
        QWidget* whole = nullptr;
        QLabel* mark = nullptr;
        QLineEdit *text = nullptr, *belief = nullptr, *holds = nullptr;
        QPushButton* remove = nullptr;
    };
    void makeRow(std::size_t i, QVBoxLayout& column);
    void edit(const std::function<void(recording::Entry&)>& how);
    void addOption();
    void fillDetailsMenu();
    void refresh();
    void refreshAbout(const LessonDraft::Item& item);
    void retranslate();

    LessonDraft& m_draft;
    int m_id = 0;
    QPlainTextEdit* m_text;
    QWidget* m_question;
    QLabel* m_aboutLabel;
    QComboBox* m_about;
    std::array<OptionRow, Option::kMost> m_rows;
    QPushButton *m_add, *m_details;
    QCheckBox* m_expert;
    QLineEdit *m_hint, *m_note;
    std::string m_shownText;  ///< A copy is kept because the field may alter the text that it is given.
};

}  // namespace zab
