// SPDX-License-Identifier: GPL-3.0-or-later
// A moment as a line that can be sent in a chat: "zab1:" and letters, digits, '-' and '_'.
#pragma once

#include "engine/runs/document/moment.h"

#include <QString>

namespace zab {

/// All lessons, scenarios, questions, exhibits and challenges of the program. They are read at the first call, from any
/// thread.
std::span<const ShippedScript> shippedScripts();

/// A longer one is neither made nor read: such a run is for a file.
constexpr qsizetype kLongestMoment = 100'000;

/// Empty if it would be too long.
QString momentText(const SharedMoment& moment);

/// There is the beginning of one somewhere in it.
bool hasMoment(const QString& text);

/// The first one in `text`, also if a mail program has broken it into lines; else a sentence why there is none.
std::variant<SharedMoment, Phrase> readMoment(const QString& text);

}  // namespace zab
