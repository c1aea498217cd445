// SPDX-License-Identifier: GPL-3.0-or-later
// The difference of two branches in words.
#pragma once

#include "engine/core/base/types.h"

#include <QString>

#include <vector>

namespace zab {

enum class Aspect : std::uint8_t;
struct Differences;

/// "leader", "S4", "S5". Plain text: it may hold a znode's data.
struct DifferenceWords {
    QString subject, a, b;
    ActorId actor;  ///< whom it is about, of several the first; none: the ensemble
};

/// The most important first; empty exactly when the branches are equal. What several servers or clients have alike is
/// said once.
std::vector<DifferenceWords> differenceWords(const Differences& differences);
/// All that differs of one server or client, a line each, for tooltips and screen readers; empty if nothing does.
QString differenceLines(const Differences& differences, ActorId actor);

/// Whether a class would notice a difference of this kind, as opposed to one in a detail such as a field of a card.
bool isMajorAspect(Aspect aspect);

}  // namespace zab
