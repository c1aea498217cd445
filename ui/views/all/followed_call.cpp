// SPDX-License-Identifier: GPL-3.0-or-later
// The client's side of the followed write: its request, its zxid and its reply.
#include "engine/simulator/lab/log_entry.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/client/traffic_job.h"
#include "ui/views/all/all_parts.h"
#include "ui/views/kit/followed_write.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

struct FollowedCall {
    ClientId client;
    QString write, progress;
};

/// The next write to be followed has no zxid while its request travels.
std::optional<FollowedCall> callOnItsWay(const ViewInput& in) {
    for (const PacketView& packet : in.cluster.packets) {
        const Event* call = isRequestToFollow(packet) && !packet.held ? callCarriedBy(in, packet) : nullptr;
        if (call && in.cluster.traffic.has(call->actor.client()))
            return FollowedCall{call->actor.client(), holdingWord(TrafficJob::kConfig, packet.data),
                                (packet.from.isClient() ? ViewText::tr("sent to %1") : ViewText::tr("forwarded to %1"))
                                    .arg(serverWord(packet.to.server(), in.cluster.myIds))};
    }
    return std::nullopt;
}

std::optional<FollowedCall> followedCallOf(const ViewInput& in) {
    const ServerView* leader = shownLeader(in);
    const LogCell* entry = leader ? entryAt(leader->log, in.subject.followed) : nullptr;
    if (!entry) return std::nullopt;
    const QString zxid = zxidWord(entry->zxid);
    FollowedCall call{{},
                      followedWriteName(in) == zxid ? writeWord(*entry) : holdingWord(entry->path, entry->value),
                      ViewText::tr("zxid %1").arg(zxid)};
    const Event* made = in.trace.newest({.kinds = {EventKind::ProposalMade}, .from = in.oldestEvent()},
                                        [entry](const Event& e) { return fields::Write{e}.zxid() == entry->zxid; });
    const ClientView* client = made ? ownerOfSession(in.cluster, fields::Proposal{*made}.session()) : nullptr;
    if (!client) return call;
    call.client = client->id;
    const Event* reply =
        in.trace.newest({.kinds = {EventKind::ClientReply}, .actor = client->id, .from = made->id},
                        [made](const Event& e) { return fields::Call{e}.xid() == fields::Proposal{*made}.xid(); });
    if (!reply) return call;
    call.progress = joinedByDot(call.progress, shownErrorWord(in, fields::Call{*reply}.error()));
    return in.isPassing() ? callOnItsWay(in).value_or(call) : call;
}

}  // namespace

void drawFollowedCall(Canvas& canvas, const ViewInput& in, const Roster& roster, bool areRowsFree) {
    const std::optional<FollowedCall> call = followedCallOf(in);
    if (!call) return;
    const bool isInRow = areRowsFree && roster.below.height() >= 2;
    const Type type{isInRow ? TextSize::Large : TextSize::Body, FontRole::Strong, Qt::AlignHCenter};
    const QString asked =
        call->client ? ViewText::tr("%1: %2").arg(clientWord(call->client), call->write) : call->write;
    const QString words = joinedByDot(asked, call->progress);
    QRectF label = isInRow ? lineOf(roster.below, 0.1, 1.9) : lineOf(roster.heading, 0, 1.4).adjusted(6, 0, 0, 0);
    label.setWidth(std::min(label.width(), canvas.widthOf(words, type) + 1.2));
    if (isInRow && call->client && roster.hasRow(call->client))
        label.moveTop(std::min(roster.yOf(call->client), roster.below.bottom() - 0.95) - 0.95);
    if (!isInRow && !canvas.isBlank(label)) return;
    canvas.begin(keyOf("followed write"), {}, label);
    canvas.describe(words);
    canvas.box(label, {canvas.color(Ink::Highlight), {}, canvas.color(Ink::Text)}, Edge::Thin, 0.4);
    canvas.userText(label, words, type);
}

}  // namespace zab
