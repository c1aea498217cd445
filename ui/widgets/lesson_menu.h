// SPDX-License-Identifier: GPL-3.0-or-later
// The lessons in their order, and the keys that change between them, also where there is no menu bar.
#pragma once

#include <QMenu>

namespace zab {

class Documents;

class LessonMenu : public QMenu {
    Q_OBJECT

public:
    LessonMenu(Documents& documents, QWidget& window);

    void retranslate();

private:
    void onOpened(const QString& name);
    /// As in the name of its file; the introduction has 0.
    int numberOf(int index) const;

    Documents& m_documents;
    QList<QAction*> m_lessons;
    QAction *m_next, *m_previous;
    int m_last = -1;  ///< the lesson that was open last: a scenario in between does not lose the place
};

}  // namespace zab
