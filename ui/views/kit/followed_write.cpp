// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/followed_write.h"

#include "engine/simulator/lab/followed_version.h"
#include "engine/simulator/lab/log_entry.h"
#include "engine/zookeeper/client/recipes/recipe_options.h"
#include "engine/zookeeper/client/traffic_job.h"
#include "ui/views/kit/acks.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/kit/plain_words.h"
#include "ui/words/text/stage_words.h"

#include <ranges>

namespace zab {
namespace {

bool isPathOfTraffic(std::string_view path) {
    return path.empty() || path == TrafficJob::kConfig || path.starts_with(TrafficJob::kWorkers) ||
           path.starts_with(kTrafficLock);
}

bool isUnderWay(const ViewInput& in, const ServerView& leader, Zxid zxid) {
    const auto bringsCommit = [&](const PacketView& packet) {
        const bool isCommit = packet.type == MessageType::Commit || packet.type == MessageType::Inform;
        const ServerView* receiver = isCommit && packet.zxid == zxid ? in.server(packet.to.server()) : nullptr;
        return receiver && !packet.held && receiver->serving;
    };
    return zxid > leader.lastCommitted || std::ranges::any_of(in.cluster.packets, bringsCommit);
}

Zxid selectedWriteOf(const ViewInput& in) {
    const HitTarget& selected = in.options.selected;
    if (selected.kind != HitKind::Packet) return selected.zxid;
    const PacketView* packet = findBy(in.cluster.packets, selected.sequence, &PacketView::sequence);
    return packet && carriesWrite(*packet) ? packet->zxid : Zxid();
}

const LogCell* followedEntryOf(const ViewInput& in) {
    const ServerView* leader = shownLeader(in);
    return leader ? entryAt(leader->log, in.subject.followed) : nullptr;
}

}  // namespace

Zxid followedWriteOf(const ViewInput& in) {
    const ServerView* leader = in.cluster.traffic.isOn ? shownLeader(in) : nullptr;
    if (!leader || !leader->serving) return {};
    // A pause or a recovery must not take away the write that the class has followed, so only a small step names one.
    const bool stepNamesOne = in.subject.event && in.cluster.subject.isDetail;
    const Zxid ofStep = stepNamesOne ? focusedZxid(in, in.subject.event->actor.server()) : Zxid();
    for (const Zxid named : {selectedWriteOf(in), ofStep})
        if (entryAt(leader->log, named)) return named;
    const auto isOwn = [&in](const LogCell& entry) {
        return !isPathOfTraffic(entry.path) ||
               (entry.path != TrafficJob::kConfig && std::ranges::count(in.options.paths, entry.path) > 0);
    };
    auto ofEpoch = leader->log | std::views::filter([leader](const LogCell& entry) {
                       return entry.zxid.epoch() == leader->currentEpoch;
                   });
    for (const LogCell& entry : ofEpoch)
        if (isOwn(entry) && isUnderWay(in, *leader, entry.zxid)) return entry.zxid;
    // A write that a fault has left open stays the subject, also after it has left the end of the log.
    const Zxid oldestOpen = leader->outstanding.empty() ? Zxid() : leader->outstanding.front().zxid;
    if (oldestOpen != Zxid() && !entryAt(leader->log, oldestOpen)) return oldestOpen;
    Zxid followed;
    for (const LogCell& entry : ofEpoch) {
        if (!isFollowedInTraffic(entry.zxid, entry.path, entry.value)) continue;
        // A server that catches up gets old COMMITs, and those must not lead back to an earlier write.
        if (followed != Zxid() && entry.zxid > leader->lastCommitted && isUnderWay(in, *leader, followed)) break;
        followed = entry.zxid;
    }
    if (followed != Zxid()) return followed;
    // Between two open writes, the last one stays, or the columns would be laid out anew for a moment.
    return oldestOpen != Zxid() || ofEpoch.empty() ? oldestOpen : ofEpoch.back().zxid;
}

QString followedWriteName(const ViewInput& in) {
    const LogCell* entry = followedEntryOf(in);
    const bool isVersion =
        entry && entry->path == TrafficJob::kConfig && entry->value.size() <= 6 && entry->value.starts_with('v');
    return isVersion ? QString::fromStdString(entry->value) : zxidWord(in.subject.followed);
}

bool isRequestToFollow(const PacketView& packet) {
    const bool isRequest = packet.type == MessageType::ClientRequest || packet.type == MessageType::Request;
    return isRequest && isFollowedVersion(packet.data);
}

bool carriesWrite(const PacketView& packet) {
    const bool isOfBroadcast = packet.type == MessageType::Proposal || packet.type == MessageType::Ack ||
                               packet.type == MessageType::Commit || packet.type == MessageType::Inform;
    return isOfBroadcast && packet.zxid.counter() > 0;
}

bool isOfFollowedWrite(const ViewInput& in, const PacketView& packet) {
    return carriesWrite(packet) && packet.zxid == in.subject.followed;
}

bool isOfOtherWrite(const ViewInput& in, const PacketView& packet) {
    if (!in.cluster.traffic.isOn || !in.cluster.leader) return false;
    if (packet.type != MessageType::Request) return carriesWrite(packet) && packet.zxid != in.subject.followed;
    const Event* call = callCarriedBy(in, packet);
    return !call || (in.cluster.traffic.has(call->actor.client()) && !isRequestToFollow(packet));
}

bool isOfOtherCall(const ViewInput& in, const PacketView& packet) {
    const ClientId client = (packet.from.isClient() ? packet.from : packet.to).client();
    if (in.subject.followed == Zxid() || !in.cluster.traffic.has(client) || packet.held) return false;
    if (packet.type == MessageType::ClientRequest) return !isRequestToFollow(packet);
    return packet.type == MessageType::ClientReply && packet.zxid != in.subject.followed;
}

}  // namespace zab
