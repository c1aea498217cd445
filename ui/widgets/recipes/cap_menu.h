// SPDX-License-Identifier: GPL-3.0-or-later
// The menu of the CAP view: its providers and consumers, how often they look up, and new runs of other sizes.
#pragma once

#include "ui/widgets/recipes/cap_setup.h"

#include <QCoreApplication>

class QMenu;

namespace zab {

class Shell;

struct CapMenu {
    Q_DECLARE_TR_FUNCTIONS(zab::CapMenu)
};

void fillCapMenu(QMenu& menu, Shell& shell);
/// Opens it, and plays it until both registries know every instance.
void openCapRun(Shell& shell, const CapSetup& setup);

}  // namespace zab
