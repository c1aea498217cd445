// SPDX-License-Identifier: GPL-3.0-or-later
// The same run with one thing changed, beside the one that is shown.
#pragma once

#include "ui/widgets/shell/workbench.h"

#include <QObject>

class QAction;
class QMenu;

namespace zab {

struct Variation;

/// Appends its entries to a menu, which owns it.
class VariationMenu : public QObject {
    Q_OBJECT

public:
    VariationMenu(const Workbench& bench, QMenu& menu);
    void retranslate();

private:
    QAction* add(QMenu& menu, const QString& text, const Variation& variation);
    void takeAnotherSeed();

    Workbench m_bench;
    QAction *m_later = nullptr, *m_noFsync = nullptr, *m_allRules = nullptr, *m_seed = nullptr;
    QMenu *m_rules = nullptr, *m_releases = nullptr, *m_servers = nullptr;
};

}  // namespace zab
