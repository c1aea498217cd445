// SPDX-License-Identifier: GPL-3.0-or-later
// What can be done with two futures side by side. All of it is disabled while there is only one.
#pragma once

#include "ui/widgets/shell/workbench.h"

#include <QObject>

#include <array>

class QAction;
class QMenu;

namespace zab {

class TwinActions : public QObject {
    Q_OBJECT

public:
    /// The keys work all over `window`.
    TwinActions(const Workbench& bench, QWidget& window);
    void addTo(QMenu& menu) const;

    QAction *toDifference, *toParting, *allDifferences, *swap;
    std::array<QAction*, 2> only;  ///< A, B
    QMenu* alignments;             ///< in the order of Alignment

private:
    QList<QAction*> all() const { return {toDifference, toParting, allDifferences, swap, only[0], only[1]}; }
    void showState();
    void retranslate();

    Workbench m_bench;
};

}  // namespace zab
