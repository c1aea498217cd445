// SPDX-License-Identifier: GPL-3.0-or-later
// Recreates an incident in the simulator, and says where the simulated run turns out differently.
#pragma once

#include "engine/core/base/slices.h"
#include "engine/real_ensemble/incident/incident.h"

#include <QStringList>

namespace zab::real {

struct Recreation {
    QString script;           ///< a whole .lab file with the same faults; empty if there is nothing to recreate
    QStringList differences;  ///< one sentence each; the script ends with them too
    QString verdict;          ///< the first few differences, or what was compared if there are none
    int captionOfFault = 0;   ///< the number of the caption of the first fault, from 1
    QString problem;          ///< why there is no script
};

/// Plays the script to compare it, so it can take a few seconds.
Recreation recreate(const Incident& incident);
Slices<Recreation> recreateInSlices(const Incident& incident);

}  // namespace zab::real
