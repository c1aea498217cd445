// SPDX-License-Identifier: GPL-3.0-or-later
// "Questions people ask": a searchable list, the answer, and the way to the moment of a run that shows it.
#pragma once

#include "ui/features/course/faq.h"
#include "ui/widgets/shell/workbench.h"

#include <QWidget>

class QAction;
class QComboBox;
class QLineEdit;
class QPushButton;
class QTextBrowser;
class QTreeWidget;

namespace zab {

class Documents;

/// A window of its own, which keeps its search and its question while it is closed. Enter opens the run at the answer,
/// Shift+Enter at its question.
class FaqPage : public QWidget {
    Q_OBJECT

public:
    /// Becomes a child of `window`. The parts are made when the page is first opened.
    FaqPage(const Workbench& bench, Documents& documents, QWidget& window);

    /// With `entry`, one of faqEntries(), at that question; else as it was left.
    void open(const FaqEntry* entry = nullptr);
    /// The question whose answer is shown; nullptr if there is none.
    const FaqEntry* chosen() const { return m_chosen; }

protected:
    void keyPressEvent(QKeyEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void build();
    void connectParts();
    /// Texts, colours and letters, for the present language and theme.
    void dress();
    /// Lists what the search and the topic leave, at `wanted` if that is among it, else at the first.
    void fill(const FaqEntry* wanted);
    void choose(const FaqEntry* entry);
    /// At that text, from 1; 0 does nothing.
    void openRun(int text);

    Workbench m_bench;
    Documents& m_documents;
    QWidget& m_window;
    QLineEdit* m_search = nullptr;
    QComboBox* m_topics = nullptr;
    QTreeWidget* m_list = nullptr;
    QTextBrowser* m_answer = nullptr;
    QPushButton *m_show = nullptr, *m_predict = nullptr;
    const FaqEntry* m_chosen = nullptr;
    FaqPlace m_place;             ///< in the run of the chosen question
    bool m_sizedForRoom = false;  ///< its size was chosen for the projector
};

}  // namespace zab
