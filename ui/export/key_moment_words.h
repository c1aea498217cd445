// SPDX-License-Identifier: GPL-3.0-or-later
// Key moments as sentences for a reader, who may have no picture beside them.
#pragma once

#include "ui/export/key_moments.h"

#include <QString>

#include <span>

namespace zab {

struct ToldLine {
    SimTime time;
    QString sentence;
};

/// In the present language; the same sentence many times at one instant is one line. `trace` is one in which all have
/// happened.
std::vector<ToldLine> linesOf(std::span<const KeyMoment> moments, const Trace& trace);

}  // namespace zab
