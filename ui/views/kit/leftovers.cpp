// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/leftovers.h"

#include "engine/simulator/lab/client_handle.h"
#include "engine/simulator/trace/aside.h"
#include "engine/simulator/trace/event_fields.h"

namespace zab {
namespace {

// TCP keeps retrying such a packet long after a partition has healed, but nobody will act on it.
void dropPacketsOfEndedConnections(ClusterView& cluster, const Trace& trace) {
    using enum EventKind;
    const EventId start = cluster.experiment.first;
    std::map<ActorId, const Event*> ends;
    const auto hasMovedOn = [&](ActorId actor, EventId since) {
        const auto [end, isNew] = ends.try_emplace(actor);
        if (isNew) end->second = trace.newest({{StateChanged, ClientDisconnected, ClientConnecting}, actor, start});
        return end->second && end->second->id > since;
    };
    std::erase_if(cluster.packets, [&](const PacketView& packet) {
        return packet.event < start && (hasMovedOn(packet.from, packet.event) || hasMovedOn(packet.to, packet.event));
    });
}

// A client without a live handle has nothing left to show once its session is over.
void markEndedClients(ClusterView& cluster, const Trace& trace) {
    for (ClientView& client : cluster.clients) {
        if (isHandleAlive(client) || cluster.experiment.participants.has(client.id)) continue;
        const auto knowsSession = [&client](const ServerView& s) {
            return isRunning(s) && s.tree.sessionTimeout(client.lastSession);
        };
        const Event* expiry = trace.newest(
            {.kinds = {EventKind::ClientSessionExpired}, .actor = client.id, .from = cluster.experiment.first});
        client.isLeftOver = !expiry && std::ranges::none_of(cluster.servers, knowsSession);
    }
}

void dropEarlierReplies(ClusterView& cluster, const Trace& trace) {
    const ExperimentOutline& experiment = cluster.experiment;
    const auto isToCall = [](const Event& e) { return fields::Call{e}.xid() > 0; };
    for (ClientView& client : cluster.clients) {
        if (client.loading || cluster.traffic.has(client.id)) continue;
        const Event* reply =
            experiment.participants.has(client.id)
                ? trace.newest({.kinds = {EventKind::ClientReply}, .actor = client.id, .from = experiment.first},
                               isToCall)
                : nullptr;
        // The recipe of an old lock makes calls of its own whenever its client reconnects.
        if (reply && (trace.text(reply->text).empty() || experiment.participants.has(trace.text(reply->text))))
            continue;
        client.answer = client.newest = client.read = {};
    }
}

bool hasEndedBefore(EventId start, const RecipePartView& part, const RecipeView& recipe) {
    const bool isOver = part.state == RecipeState::Lost || part.state == RecipeState::Done;
    return isOver && part.reason < start && !findBy(recipe.znodes, part.znode, &RecipeZnodeView::path);
}

const Event* openingAsideOf(const Trace& trace) {
    constexpr std::size_t kLongestSetUp = 5000;  // This search runs for each frame.
    const auto& moments = trace.moments();
    for (std::size_t i = moments.first(); i < std::min(moments.end(), kLongestSetUp); ++i)
        if (const Event& e = moments[i]; isLessonText(e.kind)) return e.id < trace.size() && isAside(e) ? &e : nullptr;
    return nullptr;
}

}  // namespace

bool isNarrated(const Trace& trace) {
    const Event* text = trace.newest({{EventKind::Say, EventKind::Ask}});
    return text && (text->kind == EventKind::Ask || trace.newest({{EventKind::Say, EventKind::Ask}, {}, text->id}));
}

bool hasCaptionWith(const Trace& trace, std::string_view words) {
    return trace.newest({{EventKind::Say}},
                        [&](const Event& e) { return trace.text(e.text).find(words) != words.npos; });
}

bool hasEarlierExperiments(const ClusterView& cluster, const Trace& trace) {
    const std::size_t before = trace.actionsBefore(cluster.experiment.first);
    return before > 0 && trace.actions()[before - 1].experiment != kNoEvent && !isNarrated(trace);
}

ClusterView withoutLeftovers(ClusterView cluster, const Trace& trace) {
    const EventId start = cluster.experiment.first;
    dropPacketsOfEndedConnections(cluster, trace);
    dropEarlierReplies(cluster, trace);
    markEndedClients(cluster, trace);
    const Event* fired = trace.newest({.kinds = {EventKind::WatchFired}, .from = start});
    for (RecipeView& recipe : cluster.recipes) {
        if (!fired) recipe.wake = {};
        std::erase_if(recipe.parts, [&](const RecipePartView& part) { return hasEndedBefore(start, part, recipe); });
    }
    return cluster;
}

std::optional<ClusterView> withoutEndedSetUp(const ClusterView& cluster, const Trace& trace) {
    const Event* opening = cluster.recipes.empty() ? nullptr : openingAsideOf(trace);
    std::optional<ClusterView> tidied;
    for (std::size_t i = 0; opening && i < cluster.recipes.size(); ++i) {
        const RecipeView& recipe = cluster.recipes[i];
        const auto hasEnded = [&](const RecipePartView& part) { return hasEndedBefore(opening->id, part, recipe); };
        const bool hasOldWake =
            !recipe.wake.path.empty() && !trace.newest({.kinds = {EventKind::WatchFired}, .from = opening->id});
        if (!hasOldWake && std::ranges::none_of(recipe.parts, hasEnded)) continue;
        if (!tidied) tidied = cluster;
        if (hasOldWake) tidied->recipes[i].wake = {};
        std::erase_if(tidied->recipes[i].parts, hasEnded);
    }
    return tidied;
}

bool changesHands(const Event& e, bool isLine) {
    return e.kind == EventKind::RecipeLost ||
           (isLine && e.kind == EventKind::RecipeAcquired && !fields::Acquired{e}.isAgain());
}

std::set<std::string> leftOverRecipes(const ViewInput& in) {
    std::set<std::string> paths;
    for (const RecipeView& recipe : in.cluster.recipes)
        if (isLeftOver(in, recipe.path)) paths.insert(recipe.path);
    return paths;
}

bool isLeftOver(const ViewInput& in, std::string_view path) {
    const ExperimentOutline& experiment = in.cluster.experiment;
    if (!in.hasEarlierExperiments || in.cluster.traffic.isOn || experiment.participants.has(path)) return false;
    return std::ranges::none_of(in.cluster.recipes, [&](const RecipeView& recipe) {
        return path.starts_with(recipe.path) && std::ranges::any_of(recipe.parts, [&](const RecipePartView& part) {
                   const Event* reason = part.reason >= experiment.first ? in.trace.find(part.reason) : nullptr;
                   return reason && changesHands(*reason, isChain(recipe.kind));
               });
    });
}

}  // namespace zab
