// SPDX-License-Identifier: GPL-3.0-or-later
// The colors of a server that do not come from its role: as a candidate, crashed, and frozen.
#pragma once

#include "engine/core/base/types.h"

#include <QColor>

namespace zab {

/// Each server has its own. Text in the color of Ink::Surface is readable on it.
QColor candidateColor(ServerId candidate, bool isDark);

struct StoppedColors {
    QColor fill, edge, stripes;
};
StoppedColors crashedColors(bool isDark);
StoppedColors frozenColors(bool isDark);

}  // namespace zab
