// SPDX-License-Identifier: GPL-3.0-or-later
// How long a session still lasts.
#pragma once

#include "ui/views/kit/view_input.h"

#include <optional>

namespace zab {

/// Returns the time left according to the leader's session tracker, or nothing if there is no leader or it has closed
/// the session.
std::optional<SimTime> timeLeftOf(const ViewInput& in, SessionId session);
/// Whether a lesson's question is waiting for an answer, which a countdown or a legend could give away.
bool isQuestionOpen(const ViewInput& in);
/// Formats a running countdown, such as "2.5 s" or "0.3 s". Unlike durationText(), it always uses seconds, so that the
/// number does not jump to 999 as the time runs out.
QString countdownWord(SimTime time);

}  // namespace zab
