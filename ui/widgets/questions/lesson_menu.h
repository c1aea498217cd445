// SPDX-License-Identifier: GPL-3.0-or-later
// The lessons in their order, and the keys that change between them, also where there is no menu bar.
#pragma once

#include <QMenu>

#include <vector>

namespace zab {

class Documents;

class LessonMenu : public QMenu {
    Q_OBJECT

public:
    LessonMenu(Documents& documents, QWidget& window);

    /// To the next lesson and to the previous one. They stand in another menu: a small screen has room for the lessons only.
    QList<QAction*> steps() const { return {m_next, m_previous}; }
    void retranslate();
    /// The keys for the next and the previous one go through these numbers, as long as one of them is open. None: through all.
    void setOrder(std::vector<int> numbers);

private:
    void onOpened(const QString& name);
    /// As in the name of its file; the introduction has 0.
    int numberOf(int index) const;

    /// Of the lesson so many places from the last one; -1 if there is none.
    int neighbour(int places) const;

    Documents& m_documents;
    std::vector<int> m_order;
    QList<QAction*> m_lessons;
    QAction *m_next, *m_previous;
    int m_last = -1;  ///< the lesson that was open last: a scenario in between does not lose the place
};

}  // namespace zab
