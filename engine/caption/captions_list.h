// SPDX-License-Identifier: GPL-3.0-or-later
// ZAB_CAPTION(id, sentence, the same where its first list or number is one)
// Read from the last row in two seconds: at most 60 characters, in the words of a first lecture. Say what is, not what
// will be; only a violation is told as past. A server that thinks that it leads is not "the leader". No zxid, no time,
// no number that runs while one reads.

// What has been violated, in the order of Property
ZAB_CAPTION(Leadership1, QT_TRANSLATE_NOOP("Caption", "Two servers have led the same epoch at once."))
ZAB_CAPTION(Leadership2, QT_TRANSLATE_NOOP("Caption", "One epoch has had two leaders."))
ZAB_CAPTION(PrefixConsistency, QT_TRANSLATE_NOOP("Caption", "The histories of two servers have diverged."))
ZAB_CAPTION(Integrity, QT_TRANSLATE_NOOP("Caption", "A server has applied a write that nobody made."))
ZAB_CAPTION(Agreement, QT_TRANSLATE_NOOP("Caption", "Two servers have each applied a write that the other lacked."))
ZAB_CAPTION(TotalOrder, QT_TRANSLATE_NOOP("Caption", "Two servers have disagreed about what came before a write."))
ZAB_CAPTION(LocalPrimaryOrder, QT_TRANSLATE_NOOP("Caption", "A server has skipped a write, or swapped two."))
ZAB_CAPTION(GlobalPrimaryOrder, QT_TRANSLATE_NOOP("Caption", "An old leader's write has come after a new leader's."))
ZAB_CAPTION(PrimaryIntegrity, QT_TRANSLATE_NOOP("Caption", "A leader has begun without some older writes."))
ZAB_CAPTION(ProcessConsistency, QT_TRANSLATE_NOOP("Caption", "A follower's history differed from its leader's."))
ZAB_CAPTION(MonotonicRead, QT_TRANSLATE_NOOP("Caption", "A new leader did not continue where the old one stopped."))
ZAB_CAPTION(LeaderLogCompleteness, QT_TRANSLATE_NOOP("Caption", "A leader lacked a write that was already done."))
ZAB_CAPTION(CommittedLogDurability, QT_TRANSLATE_NOOP("Caption", "A server has had to forget a write that was done."))
ZAB_CAPTION(LockOneHolder, QT_TRANSLATE_NOOP("Caption", "Two clients held the same lock at once."))
ZAB_CAPTION(FencingTokensAscend, QT_TRANSLATE_NOOP("Caption", "A later lock holder got a smaller token."))
ZAB_CAPTION(FencedResource, QT_TRANSLATE_NOOP("Caption", "A write from a former lock holder was accepted."))
ZAB_CAPTION(LinearizableWrites, QT_TRANSLATE_NOOP("Caption", "A write took effect before its call or after its reply."))
ZAB_CAPTION(SessionOrder, QT_TRANSLATE_NOOP("Caption", "A client got its replies in the wrong order."))
ZAB_CAPTION(SessionMonotonicReads, QT_TRANSLATE_NOOP("Caption", "A client has seen older data after newer data."))
ZAB_CAPTION(WatchBeforeRead, QT_TRANSLATE_NOOP("Caption", "A client saw a change before its watch fired."))
ZAB_CAPTION(OneShotWatch, QT_TRANSLATE_NOOP("Caption", "A one-time watch fired twice."))
ZAB_CAPTION(SessionsEndByCommit, QT_TRANSLATE_NOOP("Caption", "A session ended without the leader closing it."))
ZAB_CAPTION(SameHistorySameTree,
            QT_TRANSLATE_NOOP("Caption", "The same writes have left two servers with different data."))
ZAB_CAPTION(LeaderElected, QT_TRANSLATE_NOOP("Caption", "Enough servers were healthy, but none became leader."))
ZAB_CAPTION(Progress, QT_TRANSLATE_NOOP("Caption", "Enough servers were healthy, but a write was not done."))
ZAB_CAPTION(TreesConverge, QT_TRANSLATE_NOOP("Caption", "Enough servers were healthy, but their data still differed."))

// A rule is switched off, and that matters now, in the order of Seal
ZAB_CAPTION(HalfLeads, QT_TRANSLATE_NOOP("Caption", "%1 leads with %2 of %3. Half should not be enough."))
ZAB_CAPTION(VotesForOlder, QT_TRANSLATE_NOOP("Caption", "%1 has newer data than %2, yet votes for %2."))
ZAB_CAPTION(CountedOldVote, QT_TRANSLATE_NOOP("Caption", "%1 has counted a vote from an earlier round."))
ZAB_CAPTION(AckedUnwritten, QT_TRANSLATE_NOOP("Caption", "%1 has acknowledged a write that is not on its disk."))
ZAB_CAPTION(ForgotPromise, QT_TRANSLATE_NOOP("Caption", "%1 has forgotten which epoch it promised."))
ZAB_CAPTION(ServesUnsynced, QT_TRANSLATE_NOOP("Caption", "%1 answers clients, though it was not brought up to date."))
ZAB_CAPTION(KeepsSurplus, QT_TRANSLATE_NOOP("Caption", "%1 keeps a write that its leader does not have."))
ZAB_CAPTION(LaterWriteDone, QT_TRANSLATE_NOOP("Caption", "A later write is done while an earlier one still waits."))
ZAB_CAPTION(PacketOvertook, QT_TRANSLATE_NOOP("Caption", "A later packet has overtaken an earlier one."))
ZAB_CAPTION(NotToldOfWrite, QT_TRANSLATE_NOOP("Caption", "%1 was not told of a write."))
ZAB_CAPTION(LeadsTooEarly, QT_TRANSLATE_NOOP("Caption", "%1 answers clients before a quorum has confirmed its data."))
ZAB_CAPTION(DoesNotStepDown, QT_TRANSLATE_NOOP("Caption", "%1 has no quorum and does not step down."))
ZAB_CAPTION(ReadsBehind, QT_TRANSLATE_NOOP("Caption", "%1 reads at %2, though %1 has seen newer data."))
ZAB_CAPTION(EndedSessionAlone,
            QT_TRANSLATE_NOOP("Caption", "%1 has ended a session that is still alive at the leader."))
ZAB_CAPTION(ShowsUncommitted, QT_TRANSLATE_NOOP("Caption", "%1 shows a write that is not done yet."))

// Who leads
ZAB_CAPTION(VotersDiffer, QT_TRANSLATE_NOOP("Caption", "%1 and %2 disagree about which servers vote."))
ZAB_CAPTION(TwoLeadOneQuorum, QT_TRANSLATE_NOOP("Caption", "Two servers think that they lead. Only %1 has a quorum."))
ZAB_CAPTION(ManyLeadOneQuorum, QT_TRANSLATE_NOOP("Caption", "%2 servers think that they lead. Only %1 has a quorum."))
ZAB_CAPTION(FrozenReplaced, QT_TRANSLATE_NOOP("Caption", "%1 is frozen and does not know that %2 leads."))
ZAB_CAPTION(TwoLeadNoQuorum, QT_TRANSLATE_NOOP("Caption", "Two servers think that they lead. Neither has a quorum."))
ZAB_CAPTION(ManyLeadNoQuorum, QT_TRANSLATE_NOOP("Caption", "%1 servers think that they lead. None has a quorum."))
ZAB_CAPTION(AloneWithWrite, QT_TRANSLATE_NOOP("Caption", "%1 thinks that it leads, but its write has no quorum."))
ZAB_CAPTION(Alone, QT_TRANSLATE_NOOP("Caption", "%1 thinks that it leads, but it has no quorum."))
ZAB_CAPTION(FrozenFollowed, QT_TRANSLATE_NOOP("Caption", "%1 is frozen. %2 still follow it."),
            QT_TRANSLATE_NOOP("Caption", "%1 is frozen. %2 still follows it."))
ZAB_CAPTION(GoneUnnoticed, QT_TRANSLATE_NOOP("Caption", "%1 is down. %2 have not noticed yet."),
            QT_TRANSLATE_NOOP("Caption", "%1 is down. %2 has not noticed yet."))
ZAB_CAPTION(DeposedUnnoticed, QT_TRANSLATE_NOOP("Caption", "%1 no longer leads. %2 have not noticed yet."),
            QT_TRANSLATE_NOOP("Caption", "%1 no longer leads. %2 has not noticed yet."))

// Nobody leads
ZAB_CAPTION(NoLeaderNoEnd, QT_TRANSLATE_NOOP("Caption", "%1 has crashed, but without a leader its session cannot end."))
ZAB_CAPTION(NothingRuns, QT_TRANSLATE_NOOP("Caption", "No server is working. Clients get no answer."))
ZAB_CAPTION(TooFewWork, QT_TRANSLATE_NOOP("Caption", "Only %1 of %2 are working. A leader needs %3."),
            QT_TRANSLATE_NOOP("Caption", "Only %1 of %2 is working. A leader needs %3."))
ZAB_CAPTION(NoQuorumWorks, QT_TRANSLATE_NOOP("Caption", "Too few servers are working. A leader needs a quorum."))
ZAB_CAPTION(NoSideIsEnough, QT_TRANSLATE_NOOP("Caption", "The network is partitioned: no side has %1 of %2."))
ZAB_CAPTION(NoSideIsQuorum, QT_TRANSLATE_NOOP("Caption", "The network is partitioned: no side has a quorum."))
ZAB_CAPTION(WantedIsDown, QT_TRANSLATE_NOOP("Caption", "%2 want to follow %1, but %1 is down."),
            QT_TRANSLATE_NOOP("Caption", "%2 wants to follow %1, but %1 is down."))
ZAB_CAPTION(WantedIsFrozen, QT_TRANSLATE_NOOP("Caption", "%2 want to follow %1, but %1 is frozen."),
            QT_TRANSLATE_NOOP("Caption", "%2 wants to follow %1, but %1 is frozen."))
ZAB_CAPTION(WantedIsCutOff, QT_TRANSLATE_NOOP("Caption", "%2 want to follow %1, but cannot reach it."),
            QT_TRANSLATE_NOOP("Caption", "%2 wants to follow %1, but cannot reach it."))
ZAB_CAPTION(ElectedWaits, QT_TRANSLATE_NOOP("Caption", "%1 was elected, but too few servers follow it."))
ZAB_CAPTION(ElectedAsks, QT_TRANSLATE_NOOP("Caption", "%1 was elected. First a quorum has to accept its new epoch."))
ZAB_CAPTION(ElectedPrepares, QT_TRANSLATE_NOOP("Caption", "%1 was elected. First it brings the others up to date."))
ZAB_CAPTION(ElectionLastWait,
            QT_TRANSLATE_NOOP("Caption", "A quorum votes for %1 and waits a moment for a better vote."))
ZAB_CAPTION(ElectionAhead, QT_TRANSLATE_NOOP("Caption", "%1 is ahead in the election: %2 of %3 vote for it."))
ZAB_CAPTION(ElectionSilent, QT_TRANSLATE_NOOP("Caption", "No vote is on its way. Servers wait before they ask again."))
ZAB_CAPTION(ElectionOpen, QT_TRANSLATE_NOOP("Caption", "%1 are looking for a leader."),
            QT_TRANSLATE_NOOP("Caption", "%1 is looking for a leader."))

// Locks and elections of clients
ZAB_CAPTION(LockTwoHolders, QT_TRANSLATE_NOOP("Caption", "%1 and %2 think that they have the lock. Only %2 has it."))
ZAB_CAPTION(JobTwoHolders, QT_TRANSLATE_NOOP("Caption", "%1 and %2 think that they lead the clients. Only %2 does."))
ZAB_CAPTION(LockDeadHolder, QT_TRANSLATE_NOOP("Caption", "%1 has crashed and still has the lock."))
ZAB_CAPTION(JobDeadHolder, QT_TRANSLATE_NOOP("Caption", "%1 has crashed and is still the clients' leader."))
ZAB_CAPTION(LockFrozenHolder, QT_TRANSLATE_NOOP("Caption", "%1 has the lock and is frozen. %2 has to wait."))
ZAB_CAPTION(JobFrozenHolder, QT_TRANSLATE_NOOP("Caption", "%1 leads the clients and is frozen. %2 has to wait."))
ZAB_CAPTION(LockUnsureHolder, QT_TRANSLATE_NOOP("Caption", "%1 does not know whether it still has the lock."))
ZAB_CAPTION(JobUnsureHolder, QT_TRANSLATE_NOOP("Caption", "%1 does not know whether it still leads the clients."))

// Writes
ZAB_CAPTION(FullDiskMatters, QT_TRANSLATE_NOOP("Caption", "%1 cannot write: its disk is full."))
ZAB_CAPTION(SlowDiskMatters, QT_TRANSLATE_NOOP("Caption", "A write waits for the slow disk of %1."))
ZAB_CAPTION(SlowDisksMatter, QT_TRANSLATE_NOOP("Caption", "A write waits, because %1 have slow disks."))
ZAB_CAPTION(WriteWaits, QT_TRANSLATE_NOOP("Caption", "A write waits for an ACK from %1."))
ZAB_CAPTION(WriteCounts, QT_TRANSLATE_NOOP("Caption", "A write waits for ACKs: %1 so far, %2 needed."))
ZAB_CAPTION(DoneWithoutAnswer, QT_TRANSLATE_NOOP("Caption", "%1 got no answer, but its write was done."))
ZAB_CAPTION(NoAnswer, QT_TRANSLATE_NOOP("Caption", "%1 does not know whether its write was done."))
ZAB_CAPTION(WriteLeftBehind, QT_TRANSLATE_NOOP("Caption", "%1 has a write that the leader %2 does not have."))

// Old data, different answers
ZAB_CAPTION(ClientAhead, QT_TRANSLATE_NOOP("Caption", "%2 refuses %1: the client has seen newer data."))
ZAB_CAPTION(RegistriesDiffer, QT_TRANSLATE_NOOP("Caption", "%1 gets an answer from Eureka, none from ZooKeeper."))
ZAB_CAPTION(EurekaNamesGone, QT_TRANSLATE_NOOP("Caption", "Eureka still lists %1, which is gone."))
ZAB_CAPTION(WatchLate, QT_TRANSLATE_NOOP("Caption", "%2 has changed. %1 watches it and has not heard yet."))
ZAB_CAPTION(OldReads, QT_TRANSLATE_NOOP("Caption", "%1 still answers clients, but its data is old."))

// A server that does not take part
ZAB_CAPTION(RefusesDamaged, QT_TRANSLATE_NOOP("Caption", "%1 does not start: a record on its disk is damaged."))
ZAB_CAPTION(RefusesIncomplete, QT_TRANSLATE_NOOP("Caption", "%1 does not start: part of its data is missing."))
ZAB_CAPTION(RefusesEpochs, QT_TRANSLATE_NOOP("Caption", "%1 does not start: its disk contradicts itself."))
ZAB_CAPTION(RefusesZooCfg, QT_TRANSLATE_NOOP("Caption", "%1 does not start: its zoo.cfg is not valid."))
ZAB_CAPTION(GaveUpFull, QT_TRANSLATE_NOOP("Caption", "%1 has shut itself down. Its disk is full."))
ZAB_CAPTION(GaveUp, QT_TRANSLATE_NOOP("Caption", "%1 has shut itself down after an error."))
ZAB_CAPTION(CatchUpSnap, QT_TRANSLATE_NOOP("Caption", "%1 gets a copy of everything from %2."))
ZAB_CAPTION(CatchUpTrunc, QT_TRANSLATE_NOOP("Caption", "%1 has to forget a write that %2 does not have."))
ZAB_CAPTION(CatchUpDiff, QT_TRANSLATE_NOOP("Caption", "%1 gets the writes that it has missed."))
ZAB_CAPTION(LinkToLeaderCut, QT_TRANSLATE_NOOP("Caption", "%1 cannot join: its link to the leader %2 is cut."))
ZAB_CAPTION(HearsTooFew, QT_TRANSLATE_NOOP("Caption", "%1 cannot join: it hears too few of the others."))
ZAB_CAPTION(CutOffUnnoticed, QT_TRANSLATE_NOOP("Caption", "%1 are cut off from %2 and have not noticed."),
            QT_TRANSLATE_NOOP("Caption", "%1 is cut off from the leader %2 and has not noticed."))
ZAB_CAPTION(ClientFindsNobody, QT_TRANSLATE_NOOP("Caption", "%1 finds no server that answers."))
ZAB_CAPTION(CutOff, QT_TRANSLATE_NOOP("Caption", "%1 are cut off. The others go on without them."),
            QT_TRANSLATE_NOOP("Caption", "%1 is cut off. The others go on without it."))
ZAB_CAPTION(CutOffFromQuorum, QT_TRANSLATE_NOOP("Caption", "%1 are cut off. A quorum goes on without them."),
            QT_TRANSLATE_NOOP("Caption", "%1 is cut off. A quorum goes on without it."))
ZAB_CAPTION(NotJoined, QT_TRANSLATE_NOOP("Caption", "%2 leads. %1 do not serve under it yet."),
            QT_TRANSLATE_NOOP("Caption", "%2 leads. %1 does not serve under it yet."))

// Sessions and callbacks
ZAB_CAPTION(SessionOverUntold, QT_TRANSLATE_NOOP("Caption", "The session of %1 has ended. %1 does not know yet."))
ZAB_CAPTION(DeadClientZnode, QT_TRANSLATE_NOOP("Caption", "%1 has crashed, but its znode %2 is still there."))
ZAB_CAPTION(DeadClientSession, QT_TRANSLATE_NOOP("Caption", "%1 has crashed, but its session still lives."))
ZAB_CAPTION(ClientFrozen, QT_TRANSLATE_NOOP("Caption", "%1 is frozen, but its session still lives."))
ZAB_CAPTION(ClientCut, QT_TRANSLATE_NOOP("Caption", "%1 is cut off, but its session still lives."))
ZAB_CAPTION(ClientLinkCut, QT_TRANSLATE_NOOP("Caption", "%1 is cut off from its server %2 and has not noticed."))
ZAB_CAPTION(CallbackBlocks, QT_TRANSLATE_NOOP("Caption", "One callback keeps %1 busy. %2 more events wait."),
            QT_TRANSLATE_NOOP("Caption", "One callback keeps %1 busy. %2 more event waits."))

// The others go on
ZAB_CAPTION(SlowDiskHarmless, QT_TRANSLATE_NOOP("Caption", "The write is done, though it is not on %1's disk yet."))
ZAB_CAPTION(DiskLies, QT_TRANSLATE_NOOP("Caption", "The disk of %1 has reported a write that it has not stored."))
ZAB_CAPTION(OneMoreFailure, QT_TRANSLATE_NOOP("Caption", "%1 of %2 work. One more failure, and nobody can lead."),
            QT_TRANSLATE_NOOP("Caption", "%1 of %2 is working. If it fails, nobody can lead."))
ZAB_CAPTION(OneDown, QT_TRANSLATE_NOOP("Caption", "%1 are down. The others go on without them."),
            QT_TRANSLATE_NOOP("Caption", "%1 is down. The others go on without it."))
ZAB_CAPTION(OneFrozen, QT_TRANSLATE_NOOP("Caption", "%1 are frozen. The others go on without them."),
            QT_TRANSLATE_NOOP("Caption", "%1 is frozen. The others go on without it."))
ZAB_CAPTION(SomeAway, QT_TRANSLATE_NOOP("Caption", "%1 are not working. The others go on without them."))
ZAB_CAPTION(CutHarmless, QT_TRANSLATE_NOOP("Caption", "The link %1-%2 is cut, but both reach the leader %3."))
ZAB_CAPTION(FullDiskIdle, QT_TRANSLATE_NOOP("Caption", "The disk of %1 is full, but no write waits for it now."))
ZAB_CAPTION(SlowDiskIdle, QT_TRANSLATE_NOOP("Caption", "%1 have slow disks, but no write waits now."),
            QT_TRANSLATE_NOOP("Caption", "%1 has a slow disk, but no write waits now."))
ZAB_CAPTION(SlowLinkIdle, QT_TRANSLATE_NOOP("Caption", "The link %1-%2 is slow, but no write waits now."))
ZAB_CAPTION(LossyLinkIdle, QT_TRANSLATE_NOOP("Caption", "The link %1-%2 loses packets, but no write waits now."))
ZAB_CAPTION(AllEqual, QT_TRANSLATE_NOOP("Caption", "All %1 servers have the same data. %2 leads."))
ZAB_CAPTION(OnlyServer, QT_TRANSLATE_NOOP("Caption", "%1 is the only server. If it fails, nobody answers."))
