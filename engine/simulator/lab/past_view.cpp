// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/past_view.h"

#include "engine/simulator/lab/log_view.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/trace/trace.h"
#include "engine/simulator/world/world.h"

namespace zab {
namespace {

/// Where the history of the first leader after that epoch ended; nothing if there has been none.
std::optional<Zxid> historyAfter(Epoch epoch, const Trace& trace) {
    std::optional<Zxid> end;
    const Event* e = trace.lastMoment(EventKind::LeaderEstablished, trace.size());
    for (; e && fields::Established{*e}.epoch() > epoch; e = trace.lastMoment(EventKind::LeaderEstablished, e->id))
        end = fields::Established{*e}.lastZxid();
    return end;
}

bool isVoidBySnap(Zxid zxid, const ServerView& server, const World& world, const Trace& trace) {
    const bool snapped = server.sync == SyncMode::Snap && zxid.epoch() < server.acceptedEpoch;
    if (!snapped && server.diskSnapshot.epoch() <= zxid.epoch()) return false;
    if (const auto end = historyAfter(zxid.epoch(), trace); end && end->epoch() <= zxid.epoch()) return *end < zxid;
    if (!snapped) return false;
    // No leader of this run has ended that epoch: the log of the sender tells, if it reaches back so far.
    return passesOver(world.host(server.leader).server.replica().disk().log, zxid);
}

}  // namespace

void showPast(ClusterView& view, const World& world, const Trace& trace) {
    for (ServerView& server : view.servers)
        for (LogCell& cell : server.log) cell.voided = isVoidBySnap(cell.zxid, server, world, trace);
}

}  // namespace zab
