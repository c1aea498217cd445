// SPDX-License-Identifier: GPL-3.0-or-later
// Badges of who leads, why nobody does, and how far an election has come.
#include "engine/teaching/badges/conditions.h"

#include <algorithm>

namespace zab::badges {
namespace {

ServerSet lonelyCrowns(const BadgeInput& f) {
    return f.those(f.crowns, [&](const ServerView& s) { return f.isAlone(s); });
}

ServerSet frozenCrowns(const BadgeInput& f) {
    return f.those(f.frozen, [](const ServerView& s) { return s.serving && s.state == ServerState::Leading; });
}

/// Names the first of `leaders` that some of `among` follow, and these.
Said tellFollowed(const BadgeInput& f, ClauseId id, ServerSet leaders, ServerSet among) {
    const ServerId first = firstOf(f.those(among, [&](const ServerView& s) { return leaders.has(s.leader); }));
    if (!first) return {};
    const ServerId l = f.server(first).leader;
    return tell(id, l, f.those(among, [&](const ServerView& s) { return s.leader == l; }));
}

bool anyFinalizes(const BadgeInput& f, ServerSet among) {
    return any(f.those(among, [](const ServerView& s) { return s.finalizing; }));
}

}  // namespace

Said twoLeadOneQuorum(const BadgeInput& f) {
    const int crowns = f.crowns.count();
    if (crowns < 2 || lonelyCrowns(f) + f.leader->id != f.crowns) return {};
    return crowns == 2 ? tell(TwoLeadOneQuorum, f.leader->id) : tell(ManyLeadOneQuorum, f.leader->id, crowns);
}

Said frozenReplaced(const BadgeInput& f) { return tellOfFirst(FrozenReplaced, frozenCrowns(f), f.leader->id); }

Said twoLeadNoQuorum(const BadgeInput& f) {
    const int crowns = f.crowns.count();
    if (crowns < 2 || lonelyCrowns(f) != f.crowns) return {};
    return crowns == 2 ? tell(TwoLeadNoQuorum) : tell(ManyLeadNoQuorum, crowns);
}

Said aloneWithAWrite(const BadgeInput& f) {
    if (f.crowns.count() != 1 || f.server(firstOf(f.crowns)).outstanding.empty()) return {};
    return tellOfFirst(AloneWithWrite, lonelyCrowns(f));
}

Said alone(const BadgeInput& f) {
    if (f.crowns.count() != 1) return {};
    return tellOfFirst(Alone, lonelyCrowns(f));
}

Said frozenFollowed(const BadgeInput& f) { return tellFollowed(f, FrozenFollowed, frozenCrowns(f), f.serving); }

Said goneUnnoticed(const BadgeInput& f) {
    if (Said said = tellFollowed(f, GoneUnnoticed, f.all - f.up - f.frozen, f.serving)) return said;
    return tellFollowed(f, DeposedUnnoticed, f.up - f.elected, f.serving);
}

Said nothingRuns(const BadgeInput& f) {
    if (any(f.up)) return {};
    return tell(NothingRuns);
}

Said tooFewWork(const BadgeInput& f) {
    if (!any(f.up) || !f.lacksQuorum(f.up)) return {};
    const int working = votersOf(*f.config, f.up).count();
    if (hierarchical(*f.config) || working == 0) return tell(NoQuorumWorks);
    const bool hasObserver = any(serversWith(f.up, [&f](ServerId s) { return f.replica(s).isObserver(); }));
    return tell(hasObserver ? TooFewVotersWork : TooFewWork, working, f.voters, quorumSize(*f.config));
}

Said noSideIsEnough(const BadgeInput& f) {
    if (f.lacksQuorum(f.up) || f.canGather()) return {};
    return hierarchical(*f.config) ? tell(NoSideIsQuorum) : tell(NoSideIsEnough, quorumSize(*f.config), f.voters);
}

Said electedOutOfReach(const BadgeInput& f) {
    const ServerSet willing = f.those(
        f.up, [](const ServerView& s) { return s.state == ServerState::Following && s.phase == Phase::Discovery; });
    if (Said said = tellFollowed(f, WantedIsDown, f.all - f.up - f.frozen, willing)) return said;
    if (Said said = tellFollowed(f, WantedIsFrozen, f.frozen, willing)) return said;
    return tellFollowed(f, WantedIsCutOff, f.up,
                        f.those(willing, [&](const ServerView& s) { return !f.linked(s.id, s.leader); }));
}

Said electedWaits(const BadgeInput& f) {
    return tellOfFirst(ElectedWaits, f.those(f.elected, [&](const ServerView& s) {
        return f.lacksQuorum(f.followersOf(s.id) + s.id);
    }));
}

Said electionSilent(const BadgeInput& f) {
    if (!any(f.looking) || anyFinalizes(f, f.looking)) return {};
    const SimTime soon = f.view.now + msec(500);
    bool stirs = std::ranges::any_of(f.view.packets, [&](const PacketView& p) {
        return p.type == MessageType::Notification && !p.held && p.departs <= soon;
    });
    const World& world = f.lab.world();
    world.pending().forEach([&](const PendingInput& in) {
        stirs = stirs || (in.kind == InputKind::Timer && in.timer == TimerKind::Notification && in.due <= soon &&
                          !world.isVoid(in));
    });
    if (stirs) return {};
    return tell(ElectionSilent);
}

Said electionOpen(const BadgeInput& f) { return tellOfAll(ElectionOpen, f.looking); }

}  // namespace zab::badges
