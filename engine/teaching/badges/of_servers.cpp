// SPDX-License-Identifier: GPL-3.0-or-later
// Badges of a server that does not take part, and of the others that go on.
#include "engine/teaching/badges/conditions.h"

namespace zab::badges {
namespace {

std::optional<ClauseId> refusalOf(const ServerView& s) {
    if (s.life != ServerLife::Refused) return {};
    switch (s.refusal) {
        case RuleId::StartDamagedRecord: return RefusesDamaged;
        case RuleId::StartLogWithoutSnapshot:
        case RuleId::StartEmptyLogFile: return RefusesIncomplete;
        case RuleId::StartCurrentEpochBehind:
        case RuleId::StartAcceptedEpochBehind: return RefusesEpochs;
        case RuleId::StartNotInList:
        case RuleId::StartObserversAlone: return RefusesZooCfg;
        default: return {};
    }
}

/// The files of a server that has refused to start were replaced since: the reason may be gone.
bool wasRepaired(const BadgeInput& f, ServerId s) {
    using enum EventKind;
    const Event* e =
        f.trace.newest({{ServerRefused, DiskWiped, DiskRestored, ZooCfgChanged}, s, INT64_MAX, f.oldestInSight()});
    return !e || e->kind != ServerRefused;
}

bool hasEndedOfFullDisk(const ServerView& s) {
    constexpr std::array kRules{RuleId::SyncThreadEnds, RuleId::EpochRefused, RuleId::SnapshotRefused};
    return (s.dataDirFull || s.dataLogDirFull) && std::ranges::count(kRules, s.refusal) > 0;
}

ServerSet catchingUp(const BadgeInput& f, SyncMode mode) {
    const ServerId l = f.leader->id;
    return f.those(f.linkedWith(l, f.up),
                   [&](const ServerView& s) { return s.phase == Phase::Synchronization && f.planFor(s.id) == mode; });
}

}  // namespace

Said refusesToStart(const BadgeInput& f) {
    for (const ServerView& s : f.view.servers)
        if (const auto id = refusalOf(s); id && !wasRepaired(f, s.id)) return tell(*id, s.id);
    return {};
}

Said gaveUp(const BadgeInput& f) {
    for (const ServerView& s : f.view.servers)
        if (s.life == ServerLife::Exited || s.life == ServerLife::Refused)
            return tell(hasEndedOfFullDisk(s) ? GaveUpFull : GaveUp, s.id);
    return {};
}

Said catchUpSnap(const BadgeInput& f) { return tellOfFirst(CatchUpSnap, catchingUp(f, SyncMode::Snap), f.leader->id); }
Said catchUpTrunc(const BadgeInput& f) {
    return tellOfFirst(CatchUpTrunc, catchingUp(f, SyncMode::Trunc), f.leader->id);
}

Said catchUpDiff(const BadgeInput& f) {
    if (!f.config->variants.holds(Seal::SyncBeforeServe)) return {};
    const auto missed = [&](const ServerView& s) { return f.lacksData(s); };
    return tellOfFirst(CatchUpDiff, f.those(catchingUp(f, SyncMode::Diff), missed));
}

Said linkToLeaderCut(const BadgeInput& f) {
    const ServerId l = f.leader->id;
    const auto isBarred = [&](const ServerView& s) {
        const bool wants = f.looking.has(s.id) || (s.leader == l && s.phase == Phase::Discovery);
        return wants && !f.linked(s.id, l) && any(f.linkedWith(s.id, f.team));
    };
    return tellOfFirst(LinkToLeaderCut, f.those(f.up, isBarred), l);
}

Said hearsTooFew(const BadgeInput& f) {
    const auto hearsFew = [&](const ServerView& s) {
        return !s.finalizing && f.lacksQuorum(f.linkedWith(s.id, f.team));
    };
    return tellOfFirst(HearsTooFew, f.those(f.linkedWith(f.leader->id, f.looking), hearsFew));
}

Said cutOffUnnoticed(const BadgeInput& f) {
    return tellOfAll(CutOffUnnoticed,
                     f.those(f.serving - f.joined, [&](const ServerView& s) { return s.leader == f.leader->id; }),
                     f.leader->id);
}

Said cutOff(const BadgeInput& f) {
    const ServerSet apart =
        f.those(f.up - f.serving, [&](const ServerView& s) { return !any(f.linkedWith(s.id, f.team)); });
    return tellOfAll(apart + f.joined == f.all ? CutOffFromRest : CutOffFromQuorum, apart);
}

Said notJoined(const BadgeInput& f) {
    return tellOfAll(NotServingYet,
                     f.those(f.up, [&](const ServerView& s) { return !s.serving || s.leader != f.leader->id; }),
                     f.leader->id);
}

Said oneMoreFailure(const BadgeInput& f) {
    const ServerSet working = votersOf(*f.config, f.up);
    const auto isSpare = [&](const ServerView& s) { return !f.lacksQuorum(working - (ServerSet() + s.id)); };
    if (f.voters.count() < 2 || any(f.those(working, isSpare))) return {};
    return tell(OneMoreFailure, working.count(), f.voters);
}

Said oneDown(const BadgeInput& f) {
    if (f.joined != f.up) return {};
    const ServerSet away = f.all - f.up;
    if (!any(f.frozen)) return tellOfAll(OneDown, away);
    return tellOfAll(away == f.frozen ? OneFrozen : SomeAway, away);
}

Said cutHarmless(const BadgeInput& f) {
    for (const LinkView& link : f.view.links)
        if ((link.cutAB || link.cutBA) && f.joined.has(link.a) && f.joined.has(link.b))
            return tell(CutHarmless, link.a, link.b, f.leader->id);
    return {};
}

Said allEqual(const BadgeInput& f) {
    return f.all.count() == 1 ? tell(OnlyServer, f.leader->id) : tell(AllEqual, f.all.count(), f.leader->id);
}

}  // namespace zab::badges
