// SPDX-License-Identifier: GPL-3.0-or-later
// Badges of writes, and of the disks and links that they wait for.
#include "engine/teaching/badges/conditions.h"

namespace zab::badges {
namespace {

bool hasSlowDisk(const ServerView& s) { return s.fsyncLatency >= kSlowDisk; }

/// The leader's team, as far as a slow disk is still busy with a record up to `zxid`.
ServerSet slowlyWriting(const BadgeInput& f, Zxid zxid) {
    return f.those(f.team, [&](const ServerView& s) {
        const Replica& r = f.replica(s.id);
        const auto unsynced = static_cast<std::int64_t>(r.disk().log.unsynced());
        if (!hasSlowDisk(s) || !r.fsyncing()) return false;
        return unsynced > 0 ? s.lastLogged.value - unsynced < zxid.value
                            : !r.syncQueue().empty() && r.syncQueue().front()->zxid <= zxid;
    });
}

/// Those of `among` with any one of whom `have` is a quorum.
ServerSet completing(const BadgeInput& f, ServerSet have, ServerSet among) {
    return f.those(among - have, [&](const ServerView& s) { return !f.lacksQuorum(have + s.id); });
}

}  // namespace

Said fullDiskMatters(const BadgeInput& f) {
    const auto isStuck = [&](const ServerView& s) {
        return (s.dataDirFull || s.dataLogDirFull) && (!s.serving || f.replica(s.id).disk().log.refused());
    };
    return tellOfFirst(FullDiskMatters, f.those(f.up, isStuck));
}

Said slowDiskMatters(const BadgeInput& f) {
    if (f.leader->outstanding.empty()) return {};
    const ProposalView& oldest = f.leader->outstanding.front();
    const ServerSet slow = slowlyWriting(f, oldest.zxid) - setOf(oldest.acks);
    const ServerSet quick = f.team + setOf(oldest.acks) - slow;
    if (!f.lacksQuorum(quick)) return {};
    const ServerSet enough = completing(f, quick, slow);
    return any(enough) ? tell(SlowDiskMatters, enough) : tell(SlowDisksMatter, slow);
}

// Every write waits for ACKs. It is a condition only when that takes longer than on a healthy network.
Said writeWaits(const BadgeInput& f) {
    const SimTime usual = msec(20) + (f.world.traffic().isOn ? f.world.traffic().delay * 3 : SimTime());
    if (f.leader->outstanding.empty()) return {};
    const SimTime now = f.world.host(f.leader->id).clock.at(f.view.now);
    if (now - f.leading(f.leader->id)->outstanding.front().since < usual) return {};
    const ProposalView& oldest = f.leader->outstanding.front();
    const ServerSet acks = setOf(oldest.acks);
    if (!f.lacksQuorum(acks) || f.config->standalone()) return {};
    const ServerSet enough = completing(f, acks, f.team);
    return any(enough) ? tell(WriteWaits, enough) : tell(WriteCounts, acks.count(), oldest.needed);
}

Said writeLeftBehind(const BadgeInput& f) {
    const auto hasIt = [&](const ServerView& s) { return f.planFor(s.id) == SyncMode::None && f.hasSurplus(s); };
    return tellOfFirst(WriteLeftBehind, f.those(f.all - f.joined, hasIt), f.leader->id);
}

/// Every healthy write leaves the followers behind for a moment. That is no standing condition.
bool isAboutToCatchUp(const BadgeInput& f, const ServerView& server) {
    return std::ranges::any_of(f.view.packets, [&](const PacketView& p) {
        return (p.type == MessageType::Commit || p.type == MessageType::Inform) && p.to == ActorId(server.id) &&
               !p.held &&
               p.due - f.view.now < msec(100) + (f.world.traffic().isOn ? f.world.traffic().delay : SimTime());
    });
}

Said oldReads(const BadgeInput& f) {
    const auto isOld = [&](const ServerView& s) { return s.sessions > 0 && f.lacksData(s) && !isAboutToCatchUp(f, s); };
    return tellOfFirst(OldReads, f.those(f.serving, isOld));
}

Said slowDiskHarmless(const BadgeInput& f) {
    return tellOfFirst(SlowDiskHarmless, slowlyWriting(f, f.leader->lastCommitted));
}

Said diskLies(const BadgeInput& f) {
    return tellOfFirst(DiskLied,
                       f.those(f.up, [&](const ServerView& s) { return f.replica(s.id).disk().log.claimed() > 0; }));
}

Said badDiskIdle(const BadgeInput& f) {
    if (Said said = tellOfFirst(FullDiskIdle,
                                f.those(f.all, [](const ServerView& s) { return s.dataDirFull || s.dataLogDirFull; })))
        return said;
    return tellOfAll(SlowDiskIdle, f.those(f.all, hasSlowDisk));
}

Said badLinkIdle(const BadgeInput& f) {
    for (const LinkView& link : f.view.links) {
        if (link.slow) return tell(SlowLinkIdle, link.a, link.b);
        if (link.lossPpm > f.lab.scenario().network.lossPpm) return tell(LossyLinkIdle, link.a, link.b);
    }
    return {};
}

}  // namespace zab::badges
