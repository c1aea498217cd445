// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/sequence/history_rows.h"

#include "ui/views/kit/room.h"

#include <map>

namespace zab {
namespace {

/// These are the heights of a lane: with one line of text, with room to spare, at most, and without a label.
constexpr double kLowLane = 1.6, kRoomyLane = 3.3, kHighestLane = 4.6, kThinLane = 0.3;

struct ClientStack {
    struct Lane {
        EventId busyUntil = kNoEvent;
        bool needsLabel = false;
    };
    std::vector<Lane> lanes = {{.needsLabel = true}};
    bool isInConflict = false;
    EventId newest = kNoEvent;
    std::size_t firstLane = HistoryRows::kNoLane;

    std::size_t take(EventId from, EventId to) {
        auto lane = std::ranges::find_if(lanes, [from](const Lane& one) { return one.busyUntil < from; });
        if (lane == lanes.end()) lane = lanes.insert(lane, Lane());
        lane->busyUntil = to;
        newest = from;
        return static_cast<std::size_t>(lane - lanes.begin());
    }
    double leastHeight() const {
        const auto labeled = static_cast<double>(std::ranges::count(lanes, true, &Lane::needsLabel));
        return labeled * kLowLane + (static_cast<double>(lanes.size()) - labeled) * kThinLane;
    }
};
using ClientStacks = std::map<ClientId, ClientStack>;

/// The lanes in `rows` count from the top of each client's row so far.
ClientStacks stackCalls(const HistoryContent& content, HistoryRows& rows) {
    const CallHistory& history = content.history;
    ClientStacks stacks;
    const auto notifyBefore = [&](EventId event) {
        for (std::size_t i = rows.ofNotifications.size(); i < history.notifications.size(); ++i) {
            const HistoryNotification& one = history.notifications[i];
            if (one.event > event) return;
            rows.ofNotifications.push_back(stacks[one.client].take(one.event, one.event));
        }
    };
    for (std::size_t i = 0; i < history.calls.size(); ++i) {
        const HistoryCall& call = history.calls[i];
        notifyBefore(call.sent);
        rows.ofCalls.push_back(HistoryRows::kNoLane);
        if (call.isOfEnsemble()) continue;
        ClientStack& stack = stacks[call.client];
        rows.ofCalls.back() = stack.take(call.sent, call.ended == kNoEvent ? INT64_MAX : call.ended);
        if (content.isInConflict(i)) stack.isInConflict = stack.lanes[rows.ofCalls.back()].needsLabel = true;
    }
    notifyBefore(INT64_MAX);
    return stacks;
}

/// A client without a call gets a row only if there is room to spare, so that the user can make its first call there.
std::vector<ClientId> clientsWithRows(const ViewInput& in, ClientStacks& stacks, double height, int& hidden) {
    std::vector<ClientId> clients;
    for (const auto& [client, stack] : stacks) clients.push_back(client);
    std::ranges::sort(clients, std::greater(), [&](ClientId client) { return stacks[client].newest; });
    for (const ClientView& client : in.cluster.clients) {
        const bool isNamed = needOf(in, ActorId(client.id)) == Need::Subject;
        if (!stacks.contains(client.id) && (isNamed || (client.connected && !in.options.isFile)))
            clients.push_back(client.id);
    }
    const auto isNeeded = [&](ClientId client) {
        return stacks[client].isInConflict || needOf(in, ActorId(client)) == Need::Subject;
    };
    std::ranges::stable_partition(clients, isNeeded);
    std::ranges::stable_partition(clients, [&stacks](ClientId client) { return stacks[client].isInConflict; });
    std::vector<ClientId> shown;
    double least = 0, lanes = 0;
    for (const ClientId client : clients) {
        const ClientStack& stack = stacks[client];
        const double more = lanes + static_cast<double>(stack.lanes.size());
        const bool isIdle = stack.newest == kNoEvent && !isNeeded(client);
        if (isIdle ? more * kRoomyLane > height
                   : least + stack.leastHeight() > height && !shown.empty() && !stack.isInConflict) {
            hidden += stack.newest == kNoEvent ? 0 : 1;
            continue;
        }
        shown.push_back(client);
        least += stack.leastHeight();
        lanes = more;
    }
    std::ranges::sort(shown);
    return shown;
}

}  // namespace

HistoryRows historyRowsOf(const ViewInput& in, const HistoryContent& content, double height) {
    HistoryRows rows;
    ClientStacks stacks = stackCalls(content, rows);
    const std::vector<ClientId> clients = clientsWithRows(in, stacks, height, rows.hiddenClients);
    double lanes = 0, labeled = 0;
    for (const ClientId client : clients)
        for (const ClientStack::Lane& lane : stacks[client].lanes) {
            lanes += 1;
            labeled += lane.needsLabel ? 1 : 0;
        }
    rows.laneHeight =
        std::clamp(height / std::max(lanes, 1.0), std::min(kLowLane, height / std::max(labeled, 1.0)), kHighestLane);
    // The newest calls are in no particular lane, so as many lanes as possible keep their labels.
    double spare = height - labeled * rows.laneHeight - (lanes - labeled) * kThinLane, top = 0;
    const double thin = spare < 0 ? std::max(0.0, kThinLane + spare / std::max(1.0, lanes - labeled)) : kThinLane;
    for (const ClientId client : clients) {
        stacks[client].firstLane = rows.lanes.size();
        for (const ClientStack::Lane& lane : stacks[client].lanes) {
            const bool isHigh = lane.needsLabel || spare > rows.laneHeight - kThinLane - 0.01;
            if (isHigh && !lane.needsLabel) spare -= rows.laneHeight - kThinLane;
            rows.lanes.push_back({client, top, isHigh ? rows.laneHeight : thin});
            top += rows.lanes.back().height;
        }
    }
    const auto place = [&stacks](std::size_t& lane, ClientId client) {
        const std::size_t first = stacks[client].firstLane;
        lane = first == HistoryRows::kNoLane ? first : first + lane;
    };
    for (std::size_t i = 0; i < rows.ofCalls.size(); ++i) place(rows.ofCalls[i], content.history.calls[i].client);
    for (std::size_t i = 0; i < rows.ofNotifications.size(); ++i)
        place(rows.ofNotifications[i], content.history.notifications[i].client);
    return rows;
}

}  // namespace zab
