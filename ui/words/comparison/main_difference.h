// SPDX-License-Identifier: GPL-3.0-or-later
// The main difference between two branches up to the present instant, in one sentence.
#pragma once

#include <QString>

namespace zab {

struct Differences;

/// By weight: a property that only one has violated, how long writes have stopped, the leader, a lock, a session, a
/// reply, a server that is down; else the first of differenceWords(). Empty if nothing differs.
QString mainDifferenceOf(const Differences& differences);

}  // namespace zab
