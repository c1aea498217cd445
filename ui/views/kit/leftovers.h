// SPDX-License-Identifier: GPL-3.0-or-later
// What earlier experiments have left behind. It is gone from all views if it is over, and dimmed if it still exists.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

/// Whether the run has had a question, or more than the one caption that a custom ensemble begins with.
bool isNarrated(const Trace& trace);
/// Whether a caption so far has these words in it, which makes them a topic of the run.
bool hasCaptionWith(const Trace& trace, std::string_view words);

/// False in the first experiment, and in a lesson, whose captions may speak of anything that has happened in it.
bool hasEarlierExperiments(const ClusterView& cluster, const Trace& trace);

/// Returns the cluster without what earlier experiments left: their replies, their finished or lost places in recipes,
/// and the packets on connections that ended during them. Clients whose sessions are over get ClientView::isLeftOver.
ClusterView withoutLeftovers(ClusterView cluster, const Trace& trace);

/// A lesson that opens with an aside does not show its set-up. This returns the cluster without the places in recipes
/// that ended there, or nothing if it has none.
std::optional<ClusterView> withoutEndedSetUp(const ClusterView& cluster, const Trace& trace);

/// Whether the event makes a client lose its part in a recipe or, if `isLine` is set, reach the front of the line.
bool changesHands(const Event& e, bool isLine);

/// Whether the znode is not among the experiment's participants, and no lock on it has changed hands in this
/// experiment. It is always false without earlier experiments, and under traffic.
bool isLeftOver(const ViewInput& in, std::string_view path);
/// The paths of the recipes that are left over.
std::set<std::string> leftOverRecipes(const ViewInput& in);

}  // namespace zab
