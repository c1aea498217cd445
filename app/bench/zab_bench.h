// SPDX-License-Identifier: GPL-3.0-or-later
// The measurements of "zab bench".
#pragma once

#include "engine/core/base/types.h"

#include <QJsonObject>

namespace zab {

/// Each measurement takes `seconds` of processor time.
QJsonObject benchEngine(double seconds);

struct UiBench {
    QJsonObject figures;
    bool isSameState = false;  ///< every seek reached the state that the run had there before
    QString problem;           ///< if not empty, the figures are incomplete
};

/// Measures UI latency in a run that has `events` events.
UiBench benchUi(EventId events);

}  // namespace zab
