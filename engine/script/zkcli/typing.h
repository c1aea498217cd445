// SPDX-License-Identifier: GPL-3.0-or-later
// A run's requests as zkCli commands: how to type one, what it has printed, and what a mistyped line may have meant.
#pragma once

#include "engine/script/language/script.h"
#include "engine/script/zkcli/invocation.h"
#include "engine/script/zkcli/output.h"
#include "engine/simulator/trace/trace.h"

namespace zab::zkcli {

/// Whether the script invites the user to type a request. O(statements).
bool invitesTyping(const Script& script);
/// Returns the line that gives this command, or an empty one if zkCli has none. See typistOf().
std::string lineOf(const Command& command);
/// Whether the invocation sends just the command's request, in whichever form it was written.
bool means(const Invocation& invocation, const Command& command);
/// Whether the two lines differ by no more than a flag or a few letters.
bool isSlipOf(std::string_view typed, std::string_view wanted);
/// Returns the zkCli command for a line with a misspelled name, with a name from the client API, or with words from a
/// picture or the .lab language. The result is empty if there is nothing to suggest.
std::string suggestionFor(std::string_view line);

struct Notification {
    ClientId client;
    std::string text;
};
/// Returns what the clients' watchers have printed from that event on, up to a screenful.
std::vector<Notification> notificationsSince(EventId first, const Trace& trace);

struct Transcript {
    ClientId client;  ///< It is 0 if the run has had no command that zkCli could give.
    std::string line;
    Output reply;
    std::vector<Notification> notifications;
};
/// Returns the run's newest such command, with what it has printed so far. That does not depend on who gave the
/// command, or on how the run got to this point.
Transcript lastTranscript(const Trace& trace, const ClusterView& view);

}  // namespace zab::zkcli
