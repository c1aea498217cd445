// SPDX-License-Identifier: GPL-3.0-or-later
// The ongoing conditions that engine/teaching/badges shows. They continue clauses_list.h. A badge must be readable from
// the back of a room in two seconds: at most 60 characters, in the words of a first lecture. It describes the
// present, or what led to it, and never the future. A server that only thinks that it leads is not "the leader". A
// badge has no zxid and no running time.
// clang-format off

// What has been violated, in the order of Property
ZAB_CLAUSE(ViolatesLeadership1, (), QT_TRANSLATE_NOOP("Verdict", "One epoch had two leaders at the same time."))
ZAB_CLAUSE(ViolatesLeadership2, (), QT_TRANSLATE_NOOP("Verdict", "One epoch had two leaders."))
ZAB_CLAUSE(ViolatesPrefixConsistency, (), QT_TRANSLATE_NOOP("Verdict", "Two servers' histories diverged."))
ZAB_CLAUSE(ViolatesIntegrity, (), QT_TRANSLATE_NOOP("Verdict", "A server applied a write that no leader proposed."))
ZAB_CLAUSE(ViolatesAgreement, (), QT_TRANSLATE_NOOP("Verdict", "Two servers each applied a write that the other lacked."))
ZAB_CLAUSE(ViolatesTotalOrder, (), QT_TRANSLATE_NOOP("Verdict", "Two servers disagreed about what came before a write."))
ZAB_CLAUSE(ViolatesLocalPrimaryOrder, (), QT_TRANSLATE_NOOP("Verdict", "A server skipped a write or applied two out of order."))
ZAB_CLAUSE(ViolatesGlobalPrimaryOrder, (), QT_TRANSLATE_NOOP("Verdict", "An old leader's write came after a new leader's."))
ZAB_CLAUSE(ViolatesPrimaryIntegrity, (), QT_TRANSLATE_NOOP("Verdict", "A leader began serving while missing earlier writes."))
ZAB_CLAUSE(ViolatesProcessConsistency, (), QT_TRANSLATE_NOOP("Verdict", "A follower's history differed from its leader's."))
ZAB_CLAUSE(ViolatesMonotonicRead, (), QT_TRANSLATE_NOOP("Verdict", "A new leader did not pick up where the old one left off."))
ZAB_CLAUSE(ViolatesLeaderLogCompleteness, (), QT_TRANSLATE_NOOP("Verdict", "A leader was missing a committed write."))
ZAB_CLAUSE(ViolatesCommittedLogDurability, (), QT_TRANSLATE_NOOP("Verdict", "A server had to discard a committed write."))
ZAB_CLAUSE(ViolatesLockOneHolder, (), QT_TRANSLATE_NOOP("Verdict", "Two clients both thought that they held the same lock."))
ZAB_CLAUSE(ViolatesFencingTokensAscend, (), QT_TRANSLATE_NOOP("Verdict", "A later lock holder got a smaller fencing token."))
ZAB_CLAUSE(ViolatesFencedResource, (), QT_TRANSLATE_NOOP("Verdict", "A write from a former lock holder was accepted."))
ZAB_CLAUSE(ViolatesLinearizableWrites, (), QT_TRANSLATE_NOOP("Verdict", "A write took effect before its request or after its reply."))
ZAB_CLAUSE(ViolatesSessionOrder, (), QT_TRANSLATE_NOOP("Verdict", "A client got its replies in the wrong order."))
ZAB_CLAUSE(ViolatesSessionMonotonicReads, (), QT_TRANSLATE_NOOP("Verdict", "A client saw older data after newer data."))
ZAB_CLAUSE(ViolatesWatchBeforeRead, (), QT_TRANSLATE_NOOP("Verdict", "A client saw a change before being notified of it."))
ZAB_CLAUSE(ViolatesOneShotWatch, (), QT_TRANSLATE_NOOP("Verdict", "A one-shot watch fired twice."))
ZAB_CLAUSE(ViolatesSessionsEndByCommit, (), QT_TRANSLATE_NOOP("Verdict", "A session ended without the leader closing it."))
ZAB_CLAUSE(ViolatesSameHistorySameTree, (), QT_TRANSLATE_NOOP("Verdict", "The same writes left two servers with different data."))
ZAB_CLAUSE(ViolatesLeaderElected, (), QT_TRANSLATE_NOOP("Verdict", "A quorum was healthy, but no leader was elected."))
ZAB_CLAUSE(ViolatesProgress, (), QT_TRANSLATE_NOOP("Verdict", "A quorum was healthy, but a write was not committed."))
ZAB_CLAUSE(ViolatesTreesConverge, (), QT_TRANSLATE_NOOP("Verdict", "A quorum was healthy, but its data never converged."))

// A disabled rule has just changed a decision, in the order of Seal
ZAB_CLAUSE(HalfWasQuorum, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 treated half of the voters as a quorum."))
ZAB_CLAUSE(ComparedOnlyIds, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 compared two votes only by their ids."))
ZAB_CLAUSE(CountedOldVote, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 counted a vote from an earlier round."))
ZAB_CLAUSE(AckedUnwritten, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 acknowledged a write before it was on disk."))
ZAB_CLAUSE(ForgotPromise, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 forgot which epoch it promised."))
ZAB_CLAUSE(SkippedSync, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 let a learner serve without synchronizing."))
ZAB_CLAUSE(SkippedTrunc, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 let a learner keep a write that %1 lacks."))
ZAB_CLAUSE(CommittedOutOfOrder, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 committed a write before an earlier one."))
ZAB_CLAUSE(PacketOvertook, (), QT_TRANSLATE_NOOP("Verdict", "A later packet overtook an earlier one."))
ZAB_CLAUSE(WithheldWrite, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 did not send a write to a joining learner."))
ZAB_CLAUSE(LeadsTooEarly, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 began serving before a quorum had synchronized."))
ZAB_CLAUSE(DoesNotStepDown, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 lost its quorum but did not step down."))
ZAB_CLAUSE(AcceptedClientAhead, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 accepted a client that had seen newer data."))
ZAB_CLAUSE(EndedSessionAlone, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 ended a session without asking the leader."))
ZAB_CLAUSE(ShowsUncommitted, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 applied a write before it was committed."))

// Who leads
ZAB_CLAUSE(VotersDiffer, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 and %2 disagree about which servers are voters."))
ZAB_CLAUSE(TwoLeadOneQuorum, (Actor), QT_TRANSLATE_NOOP("Verdict", "Two servers claim to be the leader. Only %1 has a quorum."))
ZAB_CLAUSE(ManyLeadOneQuorum, (Actor, Number), QT_TRANSLATE_NOOP("Verdict", "%2 servers claim to be the leader. Only %1 has a quorum."))
ZAB_CLAUSE(FrozenReplaced, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is frozen and does not know that %2 is the leader."))
ZAB_CLAUSE(TwoLeadNoQuorum, (), QT_TRANSLATE_NOOP("Verdict", "Two servers claim to be the leader. Neither has a quorum."))
ZAB_CLAUSE(ManyLeadNoQuorum, (Number), QT_TRANSLATE_NOOP("Verdict", "%1 servers claim to be the leader. None has a quorum."))
ZAB_CLAUSE(AloneWithWrite, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 thinks it is the leader but cannot commit its write."))
ZAB_CLAUSE(Alone, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 thinks it is the leader, but it has no quorum."))
ZAB_CLAUSE(FrozenFollowed, (Actor, Servers), QT_TRANSLATE_NOOP("Verdict", "%1 is frozen. %2 are still following it."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is frozen. %2 is still following it."))
ZAB_CLAUSE(GoneUnnoticed, (Actor, Servers), QT_TRANSLATE_NOOP("Verdict", "%1 is down. %2 have not noticed yet."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is down. %2 has not noticed yet."))
ZAB_CLAUSE(DeposedUnnoticed, (Actor, Servers), QT_TRANSLATE_NOOP("Verdict", "%1 is no longer the leader. %2 have not noticed."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is no longer the leader. %2 has not noticed yet."))

// Nobody leads
ZAB_CLAUSE(NoLeaderNoEnd, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 crashed. Without a leader, its session cannot expire."))
ZAB_CLAUSE(TooFewWork, (Number, Voters, Number), QT_TRANSLATE_NOOP("Verdict", "Only %1 of %2 are available. A quorum needs %3."),
           QT_TRANSLATE_NOOP("Verdict", "Only %1 of %2 is available. A quorum needs %3."))
ZAB_CLAUSE(TooFewVotersWork, (Number, Voters, Number), QT_TRANSLATE_NOOP("Verdict", "%1 of %2 up, %3 needed. Observers do not count."))
ZAB_CLAUSE(NoQuorumWorks, (), QT_TRANSLATE_NOOP("Verdict", "Too few servers are available to form a quorum."))
ZAB_CLAUSE(NoSideIsEnough, (Number, Voters), QT_TRANSLATE_NOOP("Verdict", "No side of the partition has the required %1 of %2."))
ZAB_CLAUSE(NoSideIsQuorum, (), QT_TRANSLATE_NOOP("Verdict", "The network is partitioned: no side has a quorum."))
ZAB_CLAUSE(WantedIsDown, (Actor, Servers), QT_TRANSLATE_NOOP("Verdict", "%2 want to follow %1, but %1 is down."),
           QT_TRANSLATE_NOOP("Verdict", "%2 wants to follow %1, but %1 is down."))
ZAB_CLAUSE(WantedIsFrozen, (Actor, Servers), QT_TRANSLATE_NOOP("Verdict", "%2 want to follow %1, but %1 is frozen."),
           QT_TRANSLATE_NOOP("Verdict", "%2 wants to follow %1, but %1 is frozen."))
ZAB_CLAUSE(WantedIsCutOff, (Actor, Servers), QT_TRANSLATE_NOOP("Verdict", "%2 want to follow %1 but cannot reach it."),
           QT_TRANSLATE_NOOP("Verdict", "%2 wants to follow %1 but cannot reach it."))
ZAB_CLAUSE(ElectedWaits, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 was elected but does not have enough followers."))
ZAB_CLAUSE(ElectionSilent, (), QT_TRANSLATE_NOOP("Verdict", "No votes are in flight. The servers are waiting to retry."))
ZAB_CLAUSE(ElectionOpen, (Servers), QT_TRANSLATE_NOOP("Verdict", "%1 are looking for a leader."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is looking for a leader."))

// Locks and elections of clients
ZAB_CLAUSE(LockTwoHolders, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 and %2 both think they hold the lock, but only %2 does."))
ZAB_CLAUSE(JobTwoHolders, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 and %2 both think they are elected, but only %2 is."))
ZAB_CLAUSE(LockDeadHolder, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 crashed but still holds the lock."))
ZAB_CLAUSE(JobDeadHolder, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 crashed but is still the elected client."))
ZAB_CLAUSE(DeadWaiterIsFirst, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 crashed while waiting, and its znode blocks the line."))
ZAB_CLAUSE(LockFrozenHolder, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is frozen while holding the lock. %2 has to wait."))
ZAB_CLAUSE(JobFrozenHolder, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1, the elected client, is frozen. %2 has to wait."))
ZAB_CLAUSE(LockUnsureHolder, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 does not know whether it still holds the lock."))
ZAB_CLAUSE(JobUnsureHolder, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 does not know whether it is still the elected client."))

// Writes
ZAB_CLAUSE(FullDiskMatters, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 cannot write: its disk is full."))
ZAB_CLAUSE(SlowDiskMatters, (AnyOf), QT_TRANSLATE_NOOP("Verdict", "A write is waiting for %1's slow disk."))
ZAB_CLAUSE(SlowDisksMatter, (Servers), QT_TRANSLATE_NOOP("Verdict", "A write is waiting because %1 have slow disks."))
ZAB_CLAUSE(WriteWaits, (AnyOf), QT_TRANSLATE_NOOP("Verdict", "A write is waiting for an ACK from %1."))
ZAB_CLAUSE(WriteCounts, (Number, Number), QT_TRANSLATE_NOOP("Verdict", "A write is waiting for ACKs: %1 so far, %2 needed."))
ZAB_CLAUSE(DoneWithoutAnswer, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 got no reply, but its write went through."))
ZAB_CLAUSE(NoAnswer, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 does not know whether its write went through."))
ZAB_CLAUSE(WriteLeftBehind, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "The leader, %2, does not have the end of %1's log."))

// Old data, different answers
ZAB_CLAUSE(ClientAhead, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%2 is rejecting %1 because %1 has seen newer data."))
ZAB_CLAUSE(RegistriesDiffer, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is getting replies from Eureka but not from ZooKeeper."))
ZAB_CLAUSE(EurekaNamesGone, (Text), QT_TRANSLATE_NOOP("Verdict", "Eureka still lists %1, which is gone."))
ZAB_CLAUSE(WatchLate, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%2 changed, but %1's watch notification has not arrived."))
ZAB_CLAUSE(OldReads, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is still serving clients, but its data is stale."))

// A server that does not take part
ZAB_CLAUSE(RefusesDamaged, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 cannot start: one of its log entries is corrupt."))
ZAB_CLAUSE(RefusesIncomplete, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 cannot start: some of its data is missing."))
ZAB_CLAUSE(RefusesEpochs, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 cannot start: the data on its disk is inconsistent."))
ZAB_CLAUSE(RefusesZooCfg, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 cannot start: its zoo.cfg is invalid."))
ZAB_CLAUSE(GaveUpFull, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 shut down because its disk is full."))
ZAB_CLAUSE(GaveUp, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 shut down after an error."))
ZAB_CLAUSE(CatchUpSnap, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is receiving a full snapshot from %2."))
ZAB_CLAUSE(CatchUpTrunc, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 has to discard the writes that %2 does not have."))
ZAB_CLAUSE(CatchUpDiff, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is catching up on the writes it missed."))
ZAB_CLAUSE(LinkToLeaderCut, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 cannot join: its link to the leader, %2, is cut."))
ZAB_CLAUSE(HearsTooFew, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 cannot join: it cannot reach enough servers."))
ZAB_CLAUSE(CutOffUnnoticed, (Servers, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 are cut off from %2 and have not noticed."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is cut off from the leader, %2, and has not noticed."))
ZAB_CLAUSE(RefusesClients, (Servers), QT_TRANSLATE_NOOP("Verdict", "%1 are refusing new client connections."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is refusing new client connections."))
ZAB_CLAUSE(ClientFindsNobody, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 cannot find a server that responds."))
ZAB_CLAUSE(CutOffFromRest, (Servers), QT_TRANSLATE_NOOP("Verdict", "%1 are cut off. The rest keep running."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is cut off. The rest keep running."))
ZAB_CLAUSE(CutOffFromQuorum, (Servers), QT_TRANSLATE_NOOP("Verdict", "%1 are cut off. A quorum remains."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is cut off. A quorum remains."))
ZAB_CLAUSE(NotServingYet, (Servers, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 are not serving yet. %2 is the leader."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is not serving clients yet. %2 is the leader."))

// Sessions and callbacks
ZAB_CLAUSE(SessionOverUntold, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 does not know yet that its session has ended."))
ZAB_CLAUSE(DeadClientZnode, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 crashed, but its znode %2 is still there."))
ZAB_CLAUSE(DeadClientSession, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 crashed, but its session is still alive."))
ZAB_CLAUSE(FrozenButAlive, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is frozen, but its session is still alive."))
ZAB_CLAUSE(CutButAlive, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is cut off, but its session is still alive."))
ZAB_CLAUSE(ClientLinkCut, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is cut off from its server, %2, and has not noticed."))
ZAB_CLAUSE(ClientDelayed, (Actor, Number), QT_TRANSLATE_NOOP("Verdict", "Every packet to or from %1 is delayed by %2 ms."))
ZAB_CLAUSE(CallbackBlocks, (Actor, Number), QT_TRANSLATE_NOOP("Verdict", "%1 is busy in a callback. %2 more events are waiting."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is busy in a callback. %2 more event is waiting."))

// The others go on
ZAB_CLAUSE(SlowDiskHarmless, (Actor), QT_TRANSLATE_NOOP("Verdict", "A committed write is not on %1's disk yet."))
ZAB_CLAUSE(DiskLied, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1's disk confirmed a write that it did not store."))
ZAB_CLAUSE(OneMoreFailure, (Number, Voters), QT_TRANSLATE_NOOP("Verdict", "%1 of %2 are up. One more failure means no quorum."),
           QT_TRANSLATE_NOOP("Verdict", "%1 of %2 is up. One more failure means no quorum."))
ZAB_CLAUSE(OneDown, (Servers), QT_TRANSLATE_NOOP("Verdict", "%1 are down. The rest keep running."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is down. The rest keep running."))
ZAB_CLAUSE(OneFrozen, (Servers), QT_TRANSLATE_NOOP("Verdict", "%1 are frozen. The rest keep running."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is frozen. The rest keep running."))
ZAB_CLAUSE(SomeAway, (Servers), QT_TRANSLATE_NOOP("Verdict", "%1 are unavailable. The rest keep running."))
ZAB_CLAUSE(CutHarmless, (Actor, Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "Link %1-%2 is cut, but both ends can reach the leader, %3."))
ZAB_CLAUSE(FullDiskIdle, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1's disk is full, but no write is waiting for it."))
ZAB_CLAUSE(SlowDiskIdle, (Servers), QT_TRANSLATE_NOOP("Verdict", "%1 have slow disks, but no write is waiting."),
           QT_TRANSLATE_NOOP("Verdict", "%1 has a slow disk, but no write is waiting."))
ZAB_CLAUSE(SlowLinkIdle, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "Link %1-%2 is slow, but no write is waiting."))
ZAB_CLAUSE(LossyLinkIdle, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "Link %1-%2 is dropping packets, but no write is waiting."))
ZAB_CLAUSE(AllEqual, (Number, Actor), QT_TRANSLATE_NOOP("Verdict", "All %1 servers have the same data. %2 is the leader."))
ZAB_CLAUSE(OnlyServer, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is the only server, so it is a single point of failure."))
