// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/ranks.h"

#include <algorithm>

namespace zab {

Rank rankOf(ClauseId id) {
    using enum ClauseId;
    // clang-format off
    static const std::vector<std::pair<Rank, std::vector<ClauseId>>> table{
        {Rank::Loss, {ZnodeLost, ZnodeIsBack, ValueWentBack, LostCommitted}},
        {Rank::Conflict, {LockTwoHolders, JobTwoHolders, CreatedFirst, WonRace, WroteLast, BothHold}},
        {Rank::Failure, {CommittedUntold, Survived, SurvivedCommitted, Lost, Undecided, FailedUntold, NotProposed,
                         LeftInDoubt, NeverSent, NoReply, NoParent, NoZnode, ZnodeExists, HasChildren, EphemeralParent,
                         OtherVersion, Rejected, ReadOldValue, WatchSpent, WatchEnded, TokenRejected, WriteWasSlow,
                         WriteTook, SyncAskedNobody, GotNoList, NotificationLost, MissedElement,
                         PersistentWatchMissed, CallbackWaits, CallbackWaited, OnReconnecting}},
        {Rank::Handover, {Released, PassedOn, NobodyHolds, GaveUpTurn, BackWithoutTurn, BecameVoters, BecameObservers,
                          WereRemoved, BarrierBroke, JoinedAgain}},
        {Rank::Ending, {ExpiredWithZnode, ExpiredWithChild, ExpiredWithMany, Closed, StoppedLogging, BecauseCleanedUp}},
        {Rank::Effect, {Stale, ConnectedElsewhere, Notified, NotifiedTwice, ManyNotified, ChildWatchStays,
                        DataWatchStays, WatchLost, Holds, Elected, LookedAgain, StillBelieves, LockUnsureHolder,
                        JobUnsureHolder, BelongsToOldSession, LearnedOfExpiry, SessionLost, GotList, GotOldList,
                        TookOver, ElectedAgain, OldLeaderFollows, NothingRuns, TooFewRun, TooFewLinked, CutOff,
                        CutOffUnnoticed, NotJoined, Discarded, Exited, RefusedToStart, RejoinedByDiff, RejoinedBySnap,
                        RejoinedEmpty, SlowerByDisk, SlowerByLink,  Alone, DiskFull, CutOffReadOnly, NotMembers,
                        ReconfigNeedsQuorum, ReconfigIsOff, WriteWasQuick, HoldsUntilExpiry, ZnodeIsGone,
                        PassedBarrier, Finished, OrphanIsFirst, CountsOwnVoters, MembershipIsInvalid}},
        {Rank::Survival, {KeptTurn, ZnodeStays, ValueStays, WatchSurvived, DeadClientZnode}},
        {Rank::Reason, {CommittedBy, NotHeard, HeardNothing, StartedAtOnce}},
        {Rank::Session, {KeptSession, SessionSurvived}},
        {Rank::Obvious, {Down, Frozen, ServeAgain, Faster, NoSlower, QuorumFsync, Connected}},
        {Rank::Listed, {WatchSpentOnReturn}},
    };
    // clang-format on
    id = usualWordingOf(id);
    const auto row =
        std::ranges::find_if(table, [id](const auto& one) { return std::ranges::count(one.second, id) > 0; });
    return row == table.end() ? Rank::Detail : row->first;
}

bool isPassing(ClauseId id) {
    using enum ClauseId;
    // clang-format off
    constexpr std::array kIds{
        Connected, ConnectedElsewhere, KeptSession, HasNewSession, LearnedOfExpiry, NoSession, SessionGone, StillOpen,
        Holds, WaitsBehind, Waits, TakesPart, Finished, PassedOn, NoToken, TrafficStopped, TrafficResumed, FirstLeader,
        KeepsQuorum, NoElection, BackInTime, NothingRuns, TooFewRun, TooFewLinked, WinnerCutOff, StillNoLeader, Down,
        Frozen, DiskFull, CutOff, CutOffUnnoticed, NotServingYet, NotJoined, Resumed, Rejoined, OldLeaderFollows,
        DiskReplaced, TookOver, ElectedAgain, CutOffReadOnly, GotList, GotOldList, GotNoList, OnlyForVotes, NotMembers,
        HoldsUntilExpiry, OrphanIsFirst};
    // clang-format on
    return std::ranges::count(kIds, usualWordingOf(id)) > 0 || isAboutSetting(id);
}

static_assert(
    std::variant_size_v<AnyCommand> == 52,
    "Give the clauses of the new command a topic in result_topics.cpp, list those of a setting below, and then update this count.");

bool isAboutSetting(ClauseId id) {
    using enum ClauseId;
    // clang-format off
    constexpr std::array kIds{
        Fsync, QuorumFsync, SlowDataDir, FullUnnoticed, DisksAreFull, DisksHaveRoom, DiskLies, DisksAreHonest, ClockRuns,
        ClockIsNormal, RefusesClients, AcceptsClients, PreparesSlowly, AppliesSlowly, CallbacksAreSlow, WorksAtFullSpeed,
        LinksAreSlow, LinksLosePackets, LinksRepeatPackets, LinksAreNormal, PacketsAreDelayed, FaultIsArmed};
    // clang-format on
    return std::ranges::count(kIds, id) > 0;
}

bool outlastsItsRequest(ClauseId id) {
    using enum ClauseId;
    constexpr std::array kIds{Lost,      Survived,  SurvivedCommitted, CommittedUntold,
                              Undecided, LacksAcks, RefusedAhead,      NoServer};
    return std::ranges::count(kIds, usualWordingOf(id)) > 0 || (WritesLost <= id && id <= WritesCommittedUntold);
}

bool isUneventful(ClauseId id) {
    using enum ClauseId;
    // clang-format off
    constexpr std::array kIds{
        Connected, HasNewSession, Created, CreatedEmpty, Wrote, Deleted, Read, ReadEmpty, ReadChildren, SawZnode, Synced,
        Succeeded, CommittedBy, WatchesData, WatchesCreation, WatchesChildren, Holds, Elected, TakesPart, Rejoined,
        RejoinedByDiff, Resumed, OldLeaderFollows, NoElection, KeepsQuorum, ServeAgain, NotMembers, Faster, Down, Frozen,
        WaitsBehind, NotMemberYet};
    // clang-format on
    return std::ranges::count(kIds, id) > 0 || isAboutSetting(id);
}

bool isAboutOutage(ClauseId id) {
    using enum ClauseId;
    id = usualWordingOf(id);
    return id == Stopped || id == StoppedSafely || id == StoppedInSlowMotion || id == StoppedWithoutQuorum;
}

bool isLateNotification(const Clause& clause) {
    using enum ClauseId;
    return clause.id == CallbackWaits || clause.id == CallbackWaited ||
           std::ranges::count(clause.tail, OnReconnecting, &Clause::id) > 0;
}

bool isAboutSpeed(ClauseId id) {
    using enum ClauseId;
    return id == SlowerByDisk || id == SlowerByLink || id == NoSlower || id == Faster || id == QuorumIsSlow;
}

}  // namespace zab
