// SPDX-License-Identifier: GPL-3.0-or-later
// The menu of the CAP view: its providers and consumers, and how often they look up.
#pragma once

#include <QCoreApplication>

class QMenu;

namespace zab {

class Shell;
struct Workbench;

struct CapMenu {
    Q_DECLARE_TR_FUNCTIONS(zab::CapMenu)
};

void fillCapMenu(QMenu& menu, Shell& shell);
/// Starts Eureka in the run, and gives it a provider and a consumer at each end, unless it has some.
void addEureka(const Workbench& bench);

}  // namespace zab
