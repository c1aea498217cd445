// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/result_topics.h"

#include "engine/simulator/verdicts/clauses.h"

#include <algorithm>

namespace zab {
namespace {

struct ResultTopicRow {
    ResultTopic topic;
    std::string_view name;
    std::vector<ClauseId> lines;
};

const std::vector<ResultTopicRow>& resultTopicRows() {
    using enum ClauseId;
    // clang-format off
    static const std::vector<ResultTopicRow> rows{
        {ResultTopic::Servers, "servers", {
            HadNewerLog, VoteCameEarly, VoteCameLate, BusyInElection, SnapTooOld, SnapAcrossEpochs, SnapWithoutBase,
            FirstLeader, TookOver, ElectedAgain, KeepsQuorum, NoElection, BackInTime, NothingRuns, TooFewRun,
            TooFewLinked, WinnerCutOff, StillNoLeader, Down, Frozen, RefusedToStart, Exited, DiskFull, CutOff,
            NotJoined, Resumed, Rejoined, RejoinedByDiff, RejoinedBySnap, RejoinedEmpty, Discarded, BecameVoters,
            BecameObservers, WereRemoved, NotMembers, RestartedAfterRemoval, StartedAtOnce, Fsync, FullUnnoticed,
            DiskReplaced, DiskLies, ServeAgain, OldLeaderFollows, StoppedLogging, CutOffReadOnly, QuorumFsync,
            ClockIsNormal, AcceptsClients, PreparesSlowly, AppliesSlowly, WorksAtFullSpeed, LinksAreSlow,
            LinksLosePackets, LinksRepeatPackets, LinksAreNormal, DisksAreHonest, DisksHaveRoom, CountsOwnVoters,
            NobodyHasQuorum, FrozenReplaced, Alone, CutOffUnnoticed, RefusesClients, NotServingYet, CutFrom,
            DisksAreFull, SlowDataDir, ClockRuns, HeardNothing, OnlyForVotes,
            BacklogIsDone, StillLeads, WonByEpoch, WonByZxid, WonById}},
        {ResultTopic::Requests, "requests", {
            Created, CreatedEmpty, Wrote, Deleted, Read, ReadEmpty, ReadChildren, Synced, SyncedAtLeader, Succeeded,
            Stale, ReadOldValue, NoParent, NoZnode, ZnodeExists, HasChildren, EphemeralParent, OtherVersion,
            Rejected, NeverSent, NoReply, Abandoned, CommittedBy, CommittedUntold, Survived, SurvivedCommitted,
            Lost, Undecided, FailedUntold, NotProposed, LacksAcks, BehindWrite, LeaderCutOff, LeaderFrozen,
            ServerCutOff, ServerFrozen, ClientFrozen, TrafficStopped, TrafficResumed, StoppedSafely,
            StoppedInSlowMotion, Stopped, StoppedWithoutQuorum, ReconfigNeedsQuorum, StillOpen, SlowerByDisk,
            SlowerByLink, NoSlower, WriteWasSlow, WriteTook, WriteWasQuick, Faster, CreatedFirst, WonRace,
            WroteLast, SawZnode, LeftInDoubt, SyncAskedNobody, TooLarge, PacketsAreDelayed, FaultIsArmed, IsWaiting,
            CreatedUntold, QuorumIsSlow, ReadLocally, ErrorInjected, MultiFailed, VersionOvertaken, VersionWas,
            OutlivedOwner, MakesNoParents, KeepsChildren, EphemeralIsLeaf, NeedsPermission, QuotaIsHard,
            Undeletable, MembershipIsInvalid, TtlIsOff, ReconfigIsOff, ReconfigIsOpen, StartThemFirst,
            CountsChildren, RequestQueued, AwaitedResend, WritesLost, WritesSurvived, WritesSurvivedCommitted,
            WritesUndecided, WritesCommittedUntold, CaughtUpForSession}},
        {ResultTopic::Data, "data", {
            LostCommitted, ZnodeStays, ValueStays, ValueIsNow, ValueWentBack, ZnodeExistsNow, ZnodeDeleted,
            ZnodeLost, ZnodeIsBack, DeadClientZnode, IsContainer, ContainerUnused, HasTtl, BelongsTo,
            BelongsToOldSession,
            ZnodeIsMissing, ZnodeCannotChange}},
        {ResultTopic::Sessions, "sessions", {
            SessionLacksAcks, SessionNeedsLeader, NoServer, Connected, ConnectedElsewhere, KeptSession,
            LearnedOfExpiry, NoSession, Expired, ExpiredWithZnode, ExpiredWithChild, ExpiredWithMany, Closed,
            SessionGone, CannotExpire, SessionSurvived, SessionLost, HasNewSession, RefusedAhead, AllRefuse,
            IsConnecting, SessionOverUntold, DeadClientSession, FrozenButAlive, CutButAlive, ClientHasCrashed,
            ClientIsFrozen, ServesReadOnly, NotHeard, TimeoutRaised, TimeoutCut,
            SessionIsAlive, OldSessionIsAlive, CuratorGaveUp, NoSessionCanExpire, StaysAway}},
        {ResultTopic::Watches, "watches", {
            WatchesData, WatchesCreation, WatchesChildren, Notified, NotifiedTwice, ManyNotified, WatchSpent,
            WatchEnded, ChildWatchStays, DataWatchStays, WatchSurvived, WatchLost, NotificationLost,
            CallbacksAreSlow, PersistentWatchMissed, WatchWasNotSet,
            WatchSpentOnReturn, CallbackWaits, CallbackWaited, WatchIsOpen, WatchLate}},
        {ResultTopic::Locks, "locks", {
            Holds, Elected, WaitsBehind, Waits, Released, LostPlace, PassedOn, StillBelieves,
            TokenAccepted, TokenRejected, TokenUnchecked, NoToken, KeptTurn, BothHold, HoldsUntilExpiry,
            NobodyHolds, GaveUpTurn, BackWithoutTurn, LineIsStuck, LookedAgain, OrphanIsFirst, LockTwoHolders,
            JobTwoHolders, LockUnsureHolder, JobUnsureHolder,
            KeptPlace}},
        {ResultTopic::Recipes, "recipes", {
            WaitsAtBarrier, WaitsForElement,
            PassedBarrier, TakesPart, Finished, BarrierBroke, JoinedAgain, MissedElement, ZnodeIsGone}},
        {ResultTopic::Registries, "registries", {
            Found, NotFound, GotList, GotOldList, GotNoList}},
    };
    // clang-format on
    return rows;
}

}  // namespace

std::string_view nameOf(ResultTopic topic) {
    const auto row = std::ranges::find(resultTopicRows(), topic, &ResultTopicRow::topic);
    ZAB_CHECK(row != resultTopicRows().end());
    return row->name;
}

std::optional<ResultTopic> topicOfLine(ClauseId id) {
    for (const ClauseId wording : {id, usualWordingOf(id)})
        for (const ResultTopicRow& row : resultTopicRows())
            if (std::ranges::count(row.lines, wording) > 0) return row.topic;
    return {};
}

}  // namespace zab
