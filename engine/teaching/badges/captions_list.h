// SPDX-License-Identifier: GPL-3.0-or-later
// ZAB_CAPTION(id, sentence, the same where its first list or number is one)
// Read from the last row in two seconds: at most 60 characters, in the words of a first lecture. Say what is, not what
// will be; only a violation is told as past. A server that thinks that it leads is not "the leader". No zxid, no time,
// no number that runs while one reads.

// What has been violated, in the order of Property
ZAB_CAPTION(Leadership1, QT_TRANSLATE_NOOP("Caption", "One epoch had two leaders at the same time."))
ZAB_CAPTION(Leadership2, QT_TRANSLATE_NOOP("Caption", "One epoch had two leaders."))
ZAB_CAPTION(PrefixConsistency, QT_TRANSLATE_NOOP("Caption", "Two servers' histories diverged."))
ZAB_CAPTION(Integrity, QT_TRANSLATE_NOOP("Caption", "A server applied a write that no leader proposed."))
ZAB_CAPTION(Agreement, QT_TRANSLATE_NOOP("Caption", "Two servers each applied a write that the other lacked."))
ZAB_CAPTION(TotalOrder, QT_TRANSLATE_NOOP("Caption", "Two servers disagreed about what came before a write."))
ZAB_CAPTION(LocalPrimaryOrder, QT_TRANSLATE_NOOP("Caption", "A server skipped a write or applied two out of order."))
ZAB_CAPTION(GlobalPrimaryOrder, QT_TRANSLATE_NOOP("Caption", "An old leader's write came after a new leader's."))
ZAB_CAPTION(PrimaryIntegrity, QT_TRANSLATE_NOOP("Caption", "A leader began serving while missing earlier writes."))
ZAB_CAPTION(ProcessConsistency, QT_TRANSLATE_NOOP("Caption", "A follower's history differed from its leader's."))
ZAB_CAPTION(MonotonicRead, QT_TRANSLATE_NOOP("Caption", "A new leader did not pick up where the old one left off."))
ZAB_CAPTION(LeaderLogCompleteness, QT_TRANSLATE_NOOP("Caption", "A leader was missing a committed write."))
ZAB_CAPTION(CommittedLogDurability, QT_TRANSLATE_NOOP("Caption", "A server had to discard a committed write."))
ZAB_CAPTION(LockOneHolder, QT_TRANSLATE_NOOP("Caption", "Two clients held the same lock at once."))
ZAB_CAPTION(FencingTokensAscend, QT_TRANSLATE_NOOP("Caption", "A later lock holder got a smaller fencing token."))
ZAB_CAPTION(FencedResource, QT_TRANSLATE_NOOP("Caption", "A write from a former lock holder was accepted."))
ZAB_CAPTION(LinearizableWrites,
            QT_TRANSLATE_NOOP("Caption", "A write took effect before its request or after its reply."))
ZAB_CAPTION(SessionOrder, QT_TRANSLATE_NOOP("Caption", "A client got its replies in the wrong order."))
ZAB_CAPTION(SessionMonotonicReads, QT_TRANSLATE_NOOP("Caption", "A client saw older data after newer data."))
ZAB_CAPTION(WatchBeforeRead, QT_TRANSLATE_NOOP("Caption", "A client saw a change before being notified of it."))
ZAB_CAPTION(OneShotWatch, QT_TRANSLATE_NOOP("Caption", "A one-shot watch fired twice."))
ZAB_CAPTION(SessionsEndByCommit, QT_TRANSLATE_NOOP("Caption", "A session ended without the leader closing it."))
ZAB_CAPTION(SameHistorySameTree, QT_TRANSLATE_NOOP("Caption", "The same writes left two servers with different data."))
ZAB_CAPTION(LeaderElected, QT_TRANSLATE_NOOP("Caption", "A quorum was healthy, but no leader was elected."))
ZAB_CAPTION(Progress, QT_TRANSLATE_NOOP("Caption", "A quorum was healthy, but a write was not committed."))
ZAB_CAPTION(TreesConverge, QT_TRANSLATE_NOOP("Caption", "A quorum was healthy, but its data never converged."))

// A rule is switched off, and that matters now, in the order of Seal
ZAB_CAPTION(HalfLeads, QT_TRANSLATE_NOOP("Caption", "%1 is the leader, but %2 of %3 is not a majority."))
ZAB_CAPTION(VotesForOlder, QT_TRANSLATE_NOOP("Caption", "%1 is voting for %2, even though %2 has older data."))
ZAB_CAPTION(CountedOldVote, QT_TRANSLATE_NOOP("Caption", "%1 counted a vote from an earlier round."))
ZAB_CAPTION(AckedUnwritten, QT_TRANSLATE_NOOP("Caption", "%1 acknowledged a write that is not on its disk."))
ZAB_CAPTION(ForgotPromise, QT_TRANSLATE_NOOP("Caption", "%1 forgot which epoch it promised."))
ZAB_CAPTION(ServesUnsynced, QT_TRANSLATE_NOOP("Caption", "%1 is serving clients without synchronizing first."))
ZAB_CAPTION(KeepsSurplus, QT_TRANSLATE_NOOP("Caption", "%1 kept a write that its leader does not have."))
ZAB_CAPTION(LaterWriteDone, QT_TRANSLATE_NOOP("Caption", "A write was committed before an earlier one."))
ZAB_CAPTION(PacketOvertook, QT_TRANSLATE_NOOP("Caption", "A later packet overtook an earlier one."))
ZAB_CAPTION(NotToldOfWrite, QT_TRANSLATE_NOOP("Caption", "%1 was never told about a write."))
ZAB_CAPTION(LeadsTooEarly, QT_TRANSLATE_NOOP("Caption", "%1 is serving clients before a quorum has synchronized."))
ZAB_CAPTION(DoesNotStepDown, QT_TRANSLATE_NOOP("Caption", "%1 has lost its quorum but is not stepping down."))
ZAB_CAPTION(ReadsBehind, QT_TRANSLATE_NOOP("Caption", "%1 is reading from %2 but has already seen newer data."))
ZAB_CAPTION(EndedSessionAlone, QT_TRANSLATE_NOOP("Caption", "%1 ended a session that is still alive on the leader."))
ZAB_CAPTION(ShowsUncommitted, QT_TRANSLATE_NOOP("Caption", "%1 is exposing a write that is not committed yet."))

// Who leads
ZAB_CAPTION(VotersDiffer, QT_TRANSLATE_NOOP("Caption", "%1 and %2 disagree about which servers are voters."))
ZAB_CAPTION(TwoLeadOneQuorum, QT_TRANSLATE_NOOP("Caption", "Two servers claim to be the leader. Only %1 has a quorum."))
ZAB_CAPTION(ManyLeadOneQuorum, QT_TRANSLATE_NOOP("Caption", "%2 servers claim to be the leader. Only %1 has a quorum."))
ZAB_CAPTION(FrozenReplaced, QT_TRANSLATE_NOOP("Caption", "%1 is frozen and does not know that %2 is the leader."))
ZAB_CAPTION(TwoLeadNoQuorum, QT_TRANSLATE_NOOP("Caption", "Two servers claim to be the leader. Neither has a quorum."))
ZAB_CAPTION(ManyLeadNoQuorum, QT_TRANSLATE_NOOP("Caption", "%1 servers claim to be the leader. None has a quorum."))
ZAB_CAPTION(AloneWithWrite, QT_TRANSLATE_NOOP("Caption", "%1 thinks it is the leader but cannot commit its write."))
ZAB_CAPTION(Alone, QT_TRANSLATE_NOOP("Caption", "%1 thinks it is the leader, but it has no quorum."))
ZAB_CAPTION(FrozenFollowed, QT_TRANSLATE_NOOP("Caption", "%1 is frozen. %2 are still following it."),
            QT_TRANSLATE_NOOP("Caption", "%1 is frozen. %2 is still following it."))
ZAB_CAPTION(GoneUnnoticed, QT_TRANSLATE_NOOP("Caption", "%1 is down. %2 have not noticed yet."),
            QT_TRANSLATE_NOOP("Caption", "%1 is down. %2 has not noticed yet."))
ZAB_CAPTION(DeposedUnnoticed, QT_TRANSLATE_NOOP("Caption", "%1 is no longer the leader. %2 have not noticed."),
            QT_TRANSLATE_NOOP("Caption", "%1 is no longer the leader. %2 has not noticed yet."))

// Nobody leads
ZAB_CAPTION(NoLeaderNoEnd, QT_TRANSLATE_NOOP("Caption", "%1 crashed. Without a leader, its session cannot expire."))
ZAB_CAPTION(NothingRuns, QT_TRANSLATE_NOOP("Caption", "No server is available. Clients are getting no replies."))
ZAB_CAPTION(TooFewWork, QT_TRANSLATE_NOOP("Caption", "Only %1 of %2 are available. A quorum needs %3."),
            QT_TRANSLATE_NOOP("Caption", "Only %1 of %2 is available. A quorum needs %3."))
ZAB_CAPTION(NoQuorumWorks, QT_TRANSLATE_NOOP("Caption", "Too few servers are available to form a quorum."))
ZAB_CAPTION(NoSideIsEnough, QT_TRANSLATE_NOOP("Caption", "No side of the partition has the required %1 of %2."))
ZAB_CAPTION(NoSideIsQuorum, QT_TRANSLATE_NOOP("Caption", "The network is partitioned: no side has a quorum."))
ZAB_CAPTION(WantedIsDown, QT_TRANSLATE_NOOP("Caption", "%2 want to follow %1, but %1 is down."),
            QT_TRANSLATE_NOOP("Caption", "%2 wants to follow %1, but %1 is down."))
ZAB_CAPTION(WantedIsFrozen, QT_TRANSLATE_NOOP("Caption", "%2 want to follow %1, but %1 is frozen."),
            QT_TRANSLATE_NOOP("Caption", "%2 wants to follow %1, but %1 is frozen."))
ZAB_CAPTION(WantedIsCutOff, QT_TRANSLATE_NOOP("Caption", "%2 want to follow %1 but cannot reach it."),
            QT_TRANSLATE_NOOP("Caption", "%2 wants to follow %1 but cannot reach it."))
ZAB_CAPTION(ElectedWaits, QT_TRANSLATE_NOOP("Caption", "%1 was elected but does not have enough followers."))
ZAB_CAPTION(ElectionSilent, QT_TRANSLATE_NOOP("Caption", "No votes are in flight. The servers are waiting to retry."))
ZAB_CAPTION(ElectionOpen, QT_TRANSLATE_NOOP("Caption", "%1 are looking for a leader."),
            QT_TRANSLATE_NOOP("Caption", "%1 is looking for a leader."))

// Locks and elections of clients
ZAB_CAPTION(LockTwoHolders, QT_TRANSLATE_NOOP("Caption", "%1 and %2 both think they hold the lock. Only %2 does."))
ZAB_CAPTION(JobTwoHolders, QT_TRANSLATE_NOOP("Caption", "%1 and %2 both think they won the election. Only %2 did."))
ZAB_CAPTION(LockDeadHolder, QT_TRANSLATE_NOOP("Caption", "%1 crashed but still holds the lock."))
ZAB_CAPTION(JobDeadHolder, QT_TRANSLATE_NOOP("Caption", "%1 crashed but is still the elected client."))
ZAB_CAPTION(LockFrozenHolder, QT_TRANSLATE_NOOP("Caption", "%1 is frozen while holding the lock. %2 has to wait."))
ZAB_CAPTION(JobFrozenHolder, QT_TRANSLATE_NOOP("Caption", "%1, the elected client, is frozen. %2 has to wait."))
ZAB_CAPTION(LockUnsureHolder, QT_TRANSLATE_NOOP("Caption", "%1 does not know whether it still holds the lock."))
ZAB_CAPTION(JobUnsureHolder, QT_TRANSLATE_NOOP("Caption", "%1 does not know whether it is still the elected client."))

// Writes
ZAB_CAPTION(FullDiskMatters, QT_TRANSLATE_NOOP("Caption", "%1 cannot write: its disk is full."))
ZAB_CAPTION(SlowDiskMatters, QT_TRANSLATE_NOOP("Caption", "A write is waiting for %1's slow disk."))
ZAB_CAPTION(SlowDisksMatter, QT_TRANSLATE_NOOP("Caption", "A write is waiting because %1 have slow disks."))
ZAB_CAPTION(WriteWaits, QT_TRANSLATE_NOOP("Caption", "A write is waiting for an ACK from %1."))
ZAB_CAPTION(WriteCounts, QT_TRANSLATE_NOOP("Caption", "A write is waiting for ACKs: %1 so far, %2 needed."))
ZAB_CAPTION(DoneWithoutAnswer, QT_TRANSLATE_NOOP("Caption", "%1 got no reply, but its write went through."))
ZAB_CAPTION(NoAnswer, QT_TRANSLATE_NOOP("Caption", "%1 does not know whether its write went through."))
ZAB_CAPTION(WriteLeftBehind, QT_TRANSLATE_NOOP("Caption", "%1 has a write that the leader, %2, does not have."))

// Old data, different answers
ZAB_CAPTION(ClientAhead, QT_TRANSLATE_NOOP("Caption", "%2 is rejecting %1 because %1 has seen newer data."))
ZAB_CAPTION(RegistriesDiffer, QT_TRANSLATE_NOOP("Caption", "%1 is getting replies from Eureka but not from ZooKeeper."))
ZAB_CAPTION(EurekaNamesGone, QT_TRANSLATE_NOOP("Caption", "Eureka still lists %1, which is gone."))
ZAB_CAPTION(WatchLate, QT_TRANSLATE_NOOP("Caption", "%2 changed, but %1's watch notification has not arrived."))
ZAB_CAPTION(OldReads, QT_TRANSLATE_NOOP("Caption", "%1 is still serving clients, but its data is stale."))

// A server that does not take part
ZAB_CAPTION(RefusesDamaged, QT_TRANSLATE_NOOP("Caption", "%1 cannot start: one of its log entries is corrupt."))
ZAB_CAPTION(RefusesIncomplete, QT_TRANSLATE_NOOP("Caption", "%1 cannot start: some of its data is missing."))
ZAB_CAPTION(RefusesEpochs, QT_TRANSLATE_NOOP("Caption", "%1 cannot start: the data on its disk is inconsistent."))
ZAB_CAPTION(RefusesZooCfg, QT_TRANSLATE_NOOP("Caption", "%1 cannot start: its zoo.cfg is invalid."))
ZAB_CAPTION(GaveUpFull, QT_TRANSLATE_NOOP("Caption", "%1 shut down because its disk is full."))
ZAB_CAPTION(GaveUp, QT_TRANSLATE_NOOP("Caption", "%1 shut down after an error."))
ZAB_CAPTION(CatchUpSnap, QT_TRANSLATE_NOOP("Caption", "%1 is receiving a full snapshot from %2."))
ZAB_CAPTION(CatchUpTrunc, QT_TRANSLATE_NOOP("Caption", "%1 has to discard a write that %2 does not have."))
ZAB_CAPTION(CatchUpDiff, QT_TRANSLATE_NOOP("Caption", "%1 is catching up on the writes it missed."))
ZAB_CAPTION(LinkToLeaderCut, QT_TRANSLATE_NOOP("Caption", "%1 cannot join: its link to the leader, %2, is cut."))
ZAB_CAPTION(HearsTooFew, QT_TRANSLATE_NOOP("Caption", "%1 cannot join: it cannot reach enough servers."))
ZAB_CAPTION(CutOffUnnoticed, QT_TRANSLATE_NOOP("Caption", "%1 are cut off from %2 and have not noticed."),
            QT_TRANSLATE_NOOP("Caption", "%1 is cut off from the leader, %2, and has not noticed."))
ZAB_CAPTION(RefusesClients, QT_TRANSLATE_NOOP("Caption", "%1 are refusing new client connections."),
            QT_TRANSLATE_NOOP("Caption", "%1 is refusing new client connections."))
ZAB_CAPTION(ClientFindsNobody, QT_TRANSLATE_NOOP("Caption", "%1 cannot find a server that responds."))
ZAB_CAPTION(CutOff, QT_TRANSLATE_NOOP("Caption", "%1 are cut off. The rest keep running."),
            QT_TRANSLATE_NOOP("Caption", "%1 is cut off. The rest keep running."))
ZAB_CAPTION(CutOffFromQuorum, QT_TRANSLATE_NOOP("Caption", "%1 are cut off. A quorum remains."),
            QT_TRANSLATE_NOOP("Caption", "%1 is cut off. A quorum remains."))
ZAB_CAPTION(NotJoined, QT_TRANSLATE_NOOP("Caption", "%1 are not serving yet. %2 is the leader."),
            QT_TRANSLATE_NOOP("Caption", "%1 is not serving clients yet. %2 is the leader."))

// Sessions and callbacks
ZAB_CAPTION(SessionOverUntold, QT_TRANSLATE_NOOP("Caption", "%1 does not know yet that its session has ended."))
ZAB_CAPTION(DeadClientZnode, QT_TRANSLATE_NOOP("Caption", "%1 crashed, but its znode %2 is still there."))
ZAB_CAPTION(DeadClientSession, QT_TRANSLATE_NOOP("Caption", "%1 crashed, but its session is still alive."))
ZAB_CAPTION(ClientFrozen, QT_TRANSLATE_NOOP("Caption", "%1 is frozen, but its session is still alive."))
ZAB_CAPTION(ClientCut, QT_TRANSLATE_NOOP("Caption", "%1 is cut off, but its session is still alive."))
ZAB_CAPTION(ClientLinkCut, QT_TRANSLATE_NOOP("Caption", "%1 is cut off from its server, %2, and has not noticed."))
ZAB_CAPTION(ClientDelayed, QT_TRANSLATE_NOOP("Caption", "Every packet to or from %1 is delayed by %2 ms."))
ZAB_CAPTION(CallbackBlocks, QT_TRANSLATE_NOOP("Caption", "%1 is busy in a callback. %2 more events are waiting."),
            QT_TRANSLATE_NOOP("Caption", "%1 is busy in a callback. %2 more event is waiting."))

// The others go on
ZAB_CAPTION(SlowDiskHarmless, QT_TRANSLATE_NOOP("Caption", "The write is committed but is not on %1's disk yet."))
ZAB_CAPTION(DiskLies, QT_TRANSLATE_NOOP("Caption", "%1's disk confirmed a write that it did not store."))
ZAB_CAPTION(OneMoreFailure, QT_TRANSLATE_NOOP("Caption", "%1 of %2 are up. One more failure means no quorum."),
            QT_TRANSLATE_NOOP("Caption", "%1 of %2 is up. One more failure means no quorum."))
ZAB_CAPTION(OneDown, QT_TRANSLATE_NOOP("Caption", "%1 are down. The rest keep running."),
            QT_TRANSLATE_NOOP("Caption", "%1 is down. The rest keep running."))
ZAB_CAPTION(OneFrozen, QT_TRANSLATE_NOOP("Caption", "%1 are frozen. The rest keep running."),
            QT_TRANSLATE_NOOP("Caption", "%1 is frozen. The rest keep running."))
ZAB_CAPTION(SomeAway, QT_TRANSLATE_NOOP("Caption", "%1 are unavailable. The rest keep running."))
ZAB_CAPTION(CutHarmless, QT_TRANSLATE_NOOP("Caption", "Link %1-%2 is cut, but both ends can reach the leader, %3."))
ZAB_CAPTION(FullDiskIdle, QT_TRANSLATE_NOOP("Caption", "%1's disk is full, but no write is waiting for it."))
ZAB_CAPTION(SlowDiskIdle, QT_TRANSLATE_NOOP("Caption", "%1 have slow disks, but no write is waiting."),
            QT_TRANSLATE_NOOP("Caption", "%1 has a slow disk, but no write is waiting."))
ZAB_CAPTION(SlowLinkIdle, QT_TRANSLATE_NOOP("Caption", "Link %1-%2 is slow, but no write is waiting."))
ZAB_CAPTION(LossyLinkIdle, QT_TRANSLATE_NOOP("Caption", "Link %1-%2 is dropping packets, but no write is waiting."))
ZAB_CAPTION(AllEqual, QT_TRANSLATE_NOOP("Caption", "All %1 servers have the same data. %2 is the leader."))
ZAB_CAPTION(OnlyServer, QT_TRANSLATE_NOOP("Caption", "%1 is the only server, so it is a single point of failure."))
