// SPDX-License-Identifier: GPL-3.0-or-later
// The facts from which engine/teaching/explain composes its answers. They continue clauses_list.h.
// The present tense is true at the explained step, and the past tense at the fact's own event.
// Each has a check in tests/engine/teaching/explain.

// Any event
ZAB_CLAUSE(Decided, QT_TRANSLATE_NOOP("Verdict", "%1: %2"))
ZAB_CLAUSE(Acted, QT_TRANSLATE_NOOP("Verdict", "The action behind it: %1"))
ZAB_CLAUSE(Followed, QT_TRANSLATE_NOOP("Verdict", "It followed from this event: %1"))
ZAB_CLAUSE(Forgotten,
           QT_TRANSLATE_NOOP("Verdict", "The deciding events are no longer in memory. Go back in the run to see them."))
ZAB_CLAUSE(Unexplained, QT_TRANSLATE_NOOP("Verdict", "ZabLab cannot trace this to a single decision."))

// Who cannot reach whom now
ZAB_CLAUSE(HaveCrashed, QT_TRANSLATE_NOOP("Verdict", "%1 have crashed."),
           QT_TRANSLATE_NOOP("Verdict", "%1 has crashed."))
ZAB_CLAUSE(ClientHasCrashed, QT_TRANSLATE_NOOP("Verdict", "%1 has crashed."))
ZAB_CLAUSE(ClientIsFrozen, QT_TRANSLATE_NOOP("Verdict", "%1 is frozen."))
ZAB_CLAUSE(PartitionedFrom, QT_TRANSLATE_NOOP("Verdict", "The partition separates %2 from %1."))
ZAB_CLAUSE(CutFrom, QT_TRANSLATE_NOOP("Verdict", "%2's links to %1 are cut."),
           QT_TRANSLATE_NOOP("Verdict", "%2's link to %1 is cut."))
ZAB_CLAUSE(CutOneWay, QT_TRANSLATE_NOOP("Verdict", "The link is cut in one direction: nothing gets from %1 to %2."))
ZAB_CLAUSE(SlowLink, QT_TRANSLATE_NOOP("Verdict", "A message between %1 and %2 takes %3."))
ZAB_CLAUSE(Retransmits,
           QT_TRANSLATE_NOOP(
               "Verdict", "The link between %1 and %2 is not cut, but TCP resends their delayed packets only in %3."))
ZAB_CLAUSE(CloseCannotArrive,
           QT_TRANSLATE_NOOP("Verdict", "The link is also cut, so %1 has not seen its connection to %2 close."))
ZAB_CLAUSE(CloseInFlight, QT_TRANSLATE_NOOP("Verdict", "%1 has not seen its connection to %2 close yet."))
ZAB_CLAUSE(DisksAreFull, QT_TRANSLATE_NOOP("Verdict", "The disks of %1 are full."),
           QT_TRANSLATE_NOOP("Verdict", "%1's disk is full."))
ZAB_CLAUSE(SlowDataDir, QT_TRANSLATE_NOOP("Verdict", "Writing an epoch or a snapshot takes %2 on %1."))

// Faults before an event
ZAB_CLAUSE(Crashed, QT_TRANSLATE_NOOP("Verdict", "%1 crashed."))
ZAB_CLAUSE(ClientCrashed, QT_TRANSLATE_NOOP("Verdict", "%1 crashed."))
ZAB_CLAUSE(WereFrozen, QT_TRANSLATE_NOOP("Verdict", "%1 were frozen."), QT_TRANSLATE_NOOP("Verdict", "%1 was frozen."))
ZAB_CLAUSE(ClientWasFrozen, QT_TRANSLATE_NOOP("Verdict", "%1 was frozen."))
ZAB_CLAUSE(WerePartitioned, QT_TRANSLATE_NOOP("Verdict", "A partition separated %2 from %1."))
ZAB_CLAUSE(WereCut, QT_TRANSLATE_NOOP("Verdict", "%2's links to %1 were cut."),
           QT_TRANSLATE_NOOP("Verdict", "%2's link to %1 was cut."))
ZAB_CLAUSE(PacketWasDropped,
           QT_TRANSLATE_NOOP("Verdict", "A packet from %1 to %2 was dropped, which broke their connection."))

// What a timer waits for
ZAB_CLAUSE(WaitsForLeader,
           QT_TRANSLATE_NOOP("Verdict",
                             "%1 cannot tell a lost leader from a slow one, so it waits %2 more before it gives up."))
ZAB_CLAUSE(StepsDownIn, QT_TRANSLATE_NOOP("Verdict", "%1 keeps its role until syncLimit runs out, in %2."))
ZAB_CLAUSE(StopsWaitingIn, QT_TRANSLATE_NOOP("Verdict", "%1 keeps waiting until initLimit runs out, in %2."))
ZAB_CLAUSE(WaitsForServer,
           QT_TRANSLATE_NOOP("Verdict", "%1 gives up on its server only when its own timeout runs out, in %2."))
ZAB_CLAUSE(SessionLeft,
           QT_TRANSLATE_NOOP("Verdict", "%1's session has %2 left, and its ephemeral znodes stay until then."))
ZAB_CLAUSE(HasNotNoticed, QT_TRANSLATE_NOOP("Verdict", "%1 has not noticed yet."))

// Servers
ZAB_CLAUSE(KeepsOnDisk,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "Its log and its epoch are still on disk (last zxid: %2), but nothing restarts %1 automatically."))
ZAB_CLAUSE(NeverStarted, QT_TRANSLATE_NOOP("Verdict", "%1 has not been started yet."))
ZAB_CLAUSE(FrozenMeans,
           QT_TRANSLATE_NOOP("Verdict", "As in a long GC pause, %1 keeps its connections open but handles nothing."))
ZAB_CLAUSE(Started, QT_TRANSLATE_NOOP("Verdict", "%1 started, and every server begins by looking for a leader."))
ZAB_CLAUSE(Restarted,
           QT_TRANSLATE_NOOP("Verdict",
                             "%1 came back after being down, and every server begins by looking for a leader."))
ZAB_CLAUSE(LostItsLeader, QT_TRANSLATE_NOOP("Verdict", "%1's connection to its leader, %2, closed."))
ZAB_CLAUSE(Wiped, QT_TRANSLATE_NOOP("Verdict", "%1 lost the data on its disk."))
ZAB_CLAUSE(HeardNothing, QT_TRANSLATE_NOOP("Verdict", "%1 heard nothing from its leader, %2, for %3 and gave up."))
ZAB_CLAUSE(
    SteppedDown,
    QT_TRANSLATE_NOOP("Verdict",
                      "%1 stepped down as the leader, because it had lost its quorum (voters: %2 left, %3 needed)."))
ZAB_CLAUSE(IsObserver,
           QT_TRANSLATE_NOOP("Verdict", "%1 is an observer: it does not vote, sends no ACKs, and cannot be elected."))
ZAB_CLAUSE(WaitsForDisk, QT_TRANSLATE_NOOP("Verdict", "%1 is waiting for its disk."))
ZAB_CLAUSE(KeepsFailing,
           QT_TRANSLATE_NOOP("Verdict", "%1 has had to start over at least %2 times without getting to serve clients."))

// What a quorum lacks
ZAB_CLAUSE(InTouchWithOnly,
           QT_TRANSLATE_NOOP("Verdict",
                             "%2 is in touch with only %1, which is no quorum (voters: %3 reachable, %4 needed)."))
ZAB_CLAUSE(InTouchWithNobody,
           QT_TRANSLATE_NOOP("Verdict", "%1 is in touch with no other voter, and a quorum needs %2."))
ZAB_CLAUSE(LeadsTooFew,
           QT_TRANSLATE_NOOP(
               "Verdict", "%1 lacks a quorum (voters: %2 working, %3 needed), so it can commit no new write for now."))
ZAB_CLAUSE(NotLooking, QT_TRANSLATE_NOOP("Verdict", "%1 are not LOOKING, so they cast no new votes yet."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is not LOOKING, so it casts no new vote yet."))
ZAB_CLAUSE(NeedsLeadersWord,
           QT_TRANSLATE_NOOP("Verdict", "%1 can join only when messages pass both ways between it and the leader, %2."))
ZAB_CLAUSE(NeedsQuorumsWord,
           QT_TRANSLATE_NOOP("Verdict", "%1 can join only after a quorum has told it that %2 is the leader."))
ZAB_CLAUSE(VotesSoFar, QT_TRANSLATE_NOOP("Verdict", "%1 is counting votes for %2: %3 so far, %4 needed."))
ZAB_CLAUSE(OwnVotesSoFar, QT_TRANSLATE_NOOP("Verdict", "%1 is counting votes for itself: %3 so far, %4 needed."))
ZAB_CLAUSE(
    FinalWait,
    QT_TRANSLATE_NOOP("Verdict",
                      "%1 has counted a quorum of votes for %2, and is waiting briefly in case a better vote arrives."))
ZAB_CLAUSE(OwnFinalWait,
           QT_TRANSLATE_NOOP("Verdict",
                             "%1 has a quorum of votes, and is waiting briefly in case a better vote arrives."))
ZAB_CLAUSE(AwaitsEpochs,
           QT_TRANSLATE_NOOP("Verdict",
                             "%1 won the election, but must first learn the epochs of a quorum: %2 so far, %3 needed."))
ZAB_CLAUSE(AwaitsEpochAcks,
           QT_TRANSLATE_NOOP(
               "Verdict", "%1 won the election, but a quorum must first accept its new epoch: %2 so far, %3 needed."))
ZAB_CLAUSE(AwaitsHistoryAcks,
           QT_TRANSLATE_NOOP("Verdict",
                             "%1 won the election, but a quorum must first store its history: %2 so far, %3 needed."))
ZAB_CLAUSE(MustSynchronize,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "%1 has chosen %2, but may serve clients only after it has that leader's history and gets UPTODATE."))
ZAB_CLAUSE(IsNotLeading, QT_TRANSLATE_NOOP("Verdict", "%1 is not LEADING."))

// Elections
ZAB_CLAUSE(
    WonByEpoch,
    QT_TRANSLATE_NOOP("Verdict",
                      "Of the servers that took part in the election, %1 had the highest epoch: %3 against %2's %4."))
ZAB_CLAUSE(WonByZxid,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "Of the servers that took part in the election, %1 had the newest history: zxid %3 against %2's %4."))
ZAB_CLAUSE(WonById,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "In the election, %2 tied for the newest history (zxid %3), and %1 has the largest id among them."))
ZAB_CLAUSE(AboveByEpoch,
           QT_TRANSLATE_NOOP("Verdict",
                             "In the election, %1 ranked above %2 because its epoch was higher: %3 against %4."))
ZAB_CLAUSE(AboveByZxid,
           QT_TRANSLATE_NOOP("Verdict",
                             "In the election, %1 ranked above %2 because its zxid was newer: %3 against %4."))
ZAB_CLAUSE(
    AboveById,
    QT_TRANSLATE_NOOP("Verdict",
                      "In the election, %1 and %2 had the same epoch and zxid (%3), so the larger id ranked higher."))
ZAB_CLAUSE(OnlyIdsCount,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "%1 ranked above %2 only by its larger id, because the rule that compares histories is disabled."))
ZAB_CLAUSE(JoinedLeader,
           QT_TRANSLATE_NOOP("Verdict", "A quorum was already following %2, so %1 joined without a new election."))
ZAB_CLAUSE(LeaderStays, QT_TRANSLATE_NOOP("Verdict", "No larger id displaces a leader that has a quorum."))
ZAB_CLAUSE(StartsWithOwnVote,
           QT_TRANSLATE_NOOP("Verdict",
                             "Every voter starts a round by voting for itself, and %1 had seen no better vote."))
ZAB_CLAUSE(ReportsLeader,
           QT_TRANSLATE_NOOP("Verdict",
                             "%1 was no longer LOOKING, so it only reported the leader that it had chosen, %2."))
ZAB_CLAUSE(VoteInFlight, QT_TRANSLATE_NOOP("Verdict", "A vote from %2 to %1 is still in flight."))
ZAB_CLAUSE(StoppedCounting, QT_TRANSLATE_NOOP("Verdict", "%1 stopped recording votes once it had a quorum."))

// Synchronization
ZAB_CLAUSE(SyncedEqual, QT_TRANSLATE_NOOP("Verdict", "%1 and %2 were both at zxid %3, so there was nothing to send."))
ZAB_CLAUSE(SyncedNothingNew, QT_TRANSLATE_NOOP("Verdict", "%1 already had %2's last write, %3, so the DIFF was empty."))
ZAB_CLAUSE(
    SyncedByDiff,
    QT_TRANSLATE_NOOP("Verdict",
                      "%1's last write was %3, which %2 had too, so only the writes after it were needed, up to %4."))
ZAB_CLAUSE(SyncedByTrunc,
           QT_TRANSLATE_NOOP("Verdict",
                             "%1's last write was %3, which is not in %2's history, so %1 had to go back to %4."))
ZAB_CLAUSE(
    SnapAcrossEpochs,
    QT_TRANSLATE_NOOP(
        "Verdict",
        "%1's last write, %3, is not in %2's history, and TRUNC is not used when the leader's next write (%4) is in another epoch."))
ZAB_CLAUSE(
    SnapTooOld,
    QT_TRANSLATE_NOOP(
        "Verdict",
        "%1 was at zxid %3, but the writes that %2 kept in memory started at %4, and its log on disk could not be used for the gap."))
ZAB_CLAUSE(SnapWithoutBase,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "%1 was at zxid %3, and %2 had no run of writes that continues from there, so it sent its whole tree."))

// Writes
ZAB_CLAUSE(WriteIs, QT_TRANSLATE_NOOP("Verdict", "Write %1 is %2's %3 request for %4."))
ZAB_CLAUSE(WriteOpens, QT_TRANSLATE_NOOP("Verdict", "Write %1 opens %2's session."))
ZAB_CLAUSE(WriteCloses,
           QT_TRANSLATE_NOOP("Verdict", "Write %1 ends %2's session, and deletes any ephemeral znodes that it owned."))
ZAB_CLAUSE(WriteFails,
           QT_TRANSLATE_NOOP("Verdict", "Write %1 records that a request from %2 failed (%3), so it changes nothing."))
ZAB_CLAUSE(HadQuorum,
           QT_TRANSLATE_NOOP("Verdict",
                             "Write %2 was committed once %1 had acknowledged it: %3 of %4 voters are a quorum."))
ZAB_CLAUSE(AdoptsHistory,
           QT_TRANSLATE_NOOP("Verdict", "A new leader commits everything in its log, even if the old leader had not."))
ZAB_CLAUSE(HasAcks, QT_TRANSLATE_NOOP("Verdict", "Write %2 needs %3 ACKs, and has them only from %1."))
ZAB_CLAUSE(HasNoAcks, QT_TRANSLATE_NOOP("Verdict", "Write %1 has no ACK yet, not even the leader's own (needed: %2)."))
ZAB_CLAUSE(WaitsForOlder,
           QT_TRANSLATE_NOOP("Verdict", "Write %1 has enough ACKs, but writes commit in order, and %2 is still open."))
ZAB_CLAUSE(NotFollowing, QT_TRANSLATE_NOOP("Verdict", "%1 are not following %2."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is not following %2."))
ZAB_CLAUSE(ProposalInFlight, QT_TRANSLATE_NOOP("Verdict", "PROPOSAL %2 has not reached %1 yet."))
ZAB_CLAUSE(StillLogging,
           QT_TRANSLATE_NOOP("Verdict", "%1 may acknowledge it only after the fsync, which has not finished."))
ZAB_CLAUSE(AckInFlight, QT_TRANSLATE_NOOP("Verdict", "The ACKs from %1 are in flight."),
           QT_TRANSLATE_NOOP("Verdict", "The ACK from %1 is in flight."))
ZAB_CLAUSE(AckNotNeeded,
           QT_TRANSLATE_NOOP("Verdict", "Write %1 had a quorum without %2, and a leader never waits for the rest."))
ZAB_CLAUSE(NeverCommitted, QT_TRANSLATE_NOOP("Verdict", "%2 never committed write %1."))
ZAB_CLAUSE(LoggedBy, QT_TRANSLATE_NOOP("Verdict", "%1 have it on disk."),
           QT_TRANSLATE_NOOP("Verdict", "%1 has it on disk."))
ZAB_CLAUSE(LoggedByNobody, QT_TRANSLATE_NOOP("Verdict", "No server has write %1 on disk."))
ZAB_CLAUSE(StillHolds, QT_TRANSLATE_NOOP("Verdict", "%1 keep it until they next synchronize with a leader."),
           QT_TRANSLATE_NOOP("Verdict", "%1 keeps it until it next synchronizes with a leader."))
ZAB_CLAUSE(OutOfService, QT_TRANSLATE_NOOP("Verdict", "%1 is not serving under a leader, so it gets no new writes."))
ZAB_CLAUSE(InOldEpoch, QT_TRANSLATE_NOOP("Verdict", "%1 has not joined the new leader, %2."))
ZAB_CLAUSE(CommitInFlight,
           QT_TRANSLATE_NOOP("Verdict", "The leader's word that write %2 is committed has not reached %1 yet."))
ZAB_CLAUSE(NotAppliedYet,
           QT_TRANSLATE_NOOP("Verdict", "%1 knows that write %2 is committed, but is still working through its queue."))

// Znodes and watches
ZAB_CLAUSE(BuiltIn,
           QT_TRANSLATE_NOOP("Verdict", "No write has changed the data of %1, which ZooKeeper creates itself."))
ZAB_CLAUSE(LastApplied, QT_TRANSLATE_NOOP("Verdict", "Write %3 is the last change to %2 that %1 has applied."))
ZAB_CLAUSE(LoadedUncommitted,
           QT_TRANSLATE_NOOP("Verdict", "%1 loaded write %2 from its own log, but that write is not committed."))
ZAB_CLAUSE(LacksWrite, QT_TRANSLATE_NOOP("Verdict", "%1 has not applied write %3, which changed %2."))
ZAB_CLAUSE(IsPersistent, QT_TRANSLATE_NOOP("Verdict", "%1 is persistent, so it stays until a client deletes it."))
ZAB_CLAUSE(IsContainer,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "%1 is a container, which ZooKeeper deletes some time after its last child is gone (children now: %2)."))
ZAB_CLAUSE(BelongsTo, QT_TRANSLATE_NOOP("Verdict", "%1 is ephemeral, and lasts as long as %2's session."))
ZAB_CLAUSE(BelongsToOldSession,
           QT_TRANSLATE_NOOP("Verdict",
                             "%1 belongs to an earlier session of %2, and stays until that session expires."))
ZAB_CLAUSE(DeletedBy, QT_TRANSLATE_NOOP("Verdict", "Write %2 deleted %1."))
ZAB_CLAUSE(NeverCreated, QT_TRANSLATE_NOOP("Verdict", "No committed write has created %1."))
ZAB_CLAUSE(CreateFailed, QT_TRANSLATE_NOOP("Verdict", "%1's request to create it ended with %2."))
ZAB_CLAUSE(WatchFiredAt, QT_TRANSLATE_NOOP("Verdict", "Write %3 fired %1's watch on %2 (%4)."))
ZAB_CLAUSE(
    WatchIsSpent,
    QT_TRANSLATE_NOOP("Verdict",
                      "The notification carries no data, and %1 must set the watch again to hear of the next change."))
ZAB_CLAUSE(NotSetAgain, QT_TRANSLATE_NOOP("Verdict", "%1 had not set it again when write %3 changed %2."))
ZAB_CLAUSE(NoWatch,
           QT_TRANSLATE_NOOP("Verdict", "%1 has no watch on %2, and ZooKeeper notifies only clients that have one."))
ZAB_CLAUSE(WatchesDataOnly,
           QT_TRANSLATE_NOOP("Verdict",
                             "%1's data watch fires when %2 is created, set or deleted, but not for its children."))
ZAB_CLAUSE(WatchesChildrenOnly,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "%1's child watch fires when %2 gains or loses a child, or is deleted, but not when data changes."))
ZAB_CLAUSE(WatchStillSet,
           QT_TRANSLATE_NOOP("Verdict", "No such change has happened on %1 since the watch was set there."))
ZAB_CLAUSE(NotificationInFlight,
           QT_TRANSLATE_NOOP("Verdict", "%2 has sent the notification, but %1 has not received it yet."))
ZAB_CLAUSE(WatchNeedsConnection,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "A watch lives on a connection, so %1 hears nothing until it reconnects and sets the watch again."))

// Connections and sessions
ZAB_CLAUSE(NeverConnected, QT_TRANSLATE_NOOP("Verdict", "%1 has not tried to connect yet."))
ZAB_CLAUSE(AnyServerWillDo,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "A client may use any server: each one replies to reads itself, and passes writes to the leader."))
ZAB_CLAUSE(PickedFromList, QT_TRANSLATE_NOOP("Verdict", "%2 was next in %1's shuffled list of servers."))
ZAB_CLAUSE(ToldToConnect, QT_TRANSLATE_NOOP("Verdict", "%1 was told to connect to %2."))
ZAB_CLAUSE(ServesReadOnly,
           QT_TRANSLATE_NOOP("Verdict",
                             "%2 has no leader, so it serves %1 read-only: reads may be out of date, and writes fail."))
ZAB_CLAUSE(TookSessionAlong,
           QT_TRANSLATE_NOOP("Verdict", "%1 took its session to %2, because a session belongs to the whole ensemble."))
ZAB_CLAUSE(StaysUntilSilent,
           QT_TRANSLATE_NOOP(
               "Verdict", "A client leaves its server only when the connection closes or stays silent for too long."))
ZAB_CLAUSE(ClientGaveUp, QT_TRANSLATE_NOOP("Verdict", "%1 heard nothing from %2 for %3, so it dropped the connection."))
ZAB_CLAUSE(
    SilentBehindRequest,
    QT_TRANSLATE_NOOP("Verdict",
                      "%2 could not finish %1's request, and pings wait behind it, so %1 gave up after %3 of silence."))
ZAB_CLAUSE(ClosedItsClients,
           QT_TRANSLATE_NOOP("Verdict",
                             "%2 closed %1's connection, because a server without a working leader serves no clients."))
ZAB_CLAUSE(ConnectionEnded, QT_TRANSLATE_NOOP("Verdict", "%1's connection to %2 closed."))
ZAB_CLAUSE(TriesNext, QT_TRANSLATE_NOOP("Verdict", "%1 tries the next server on its list, %2, in %3."))
ZAB_CLAUSE(AwaitsConnection, QT_TRANSLATE_NOOP("Verdict", "%1 has asked %2 for a connection, and has no reply yet."))
ZAB_CLAUSE(NobodyServes, QT_TRANSLATE_NOOP("Verdict", "No server accepts new connections until there is a leader."))
ZAB_CLAUSE(KeepsPinging,
           QT_TRANSLATE_NOOP("Verdict", "Each request or ping from %1 restarts its session timeout of %2."))
ZAB_CLAUSE(NeedsFullTimeout, QT_TRANSLATE_NOOP("Verdict", "%1's session expires only after %2 without any contact."))
ZAB_CLAUSE(LeaderCannotTell,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "The leader cannot tell a lost client from a slow one, so it waits for %1's session timeout of %2."))
ZAB_CLAUSE(TimeoutRestarted,
           QT_TRANSLATE_NOOP("Verdict", "%1 gave every session a full timeout again when it became the leader."))
ZAB_CLAUSE(
    NotHeard,
    QT_TRANSLATE_NOOP("Verdict",
                      "The leader, %2, heard nothing of %1 for its session timeout of %3, so it expired the session."))
ZAB_CLAUSE(ExpiryNotCommitted,
           QT_TRANSLATE_NOOP(
               "Verdict", "%2 has decided to end %1's session, but that is a write too, and it is not committed yet."))
ZAB_CLAUSE(ExpiryIsOpen,
           QT_TRANSLATE_NOOP("Verdict", "That decision has not been committed, so %1's session is still in the tree."))
ZAB_CLAUSE(DoesNotKnow,
           QT_TRANSLATE_NOOP("Verdict", "%1 does not know yet, because no server has been able to tell it."))
ZAB_CLAUSE(ClosedItself, QT_TRANSLATE_NOOP("Verdict", "%1 closed its own session."))

// Requests
ZAB_CLAUSE(RequestQueued,
           QT_TRANSLATE_NOOP("Verdict", "%1 keeps the request in its outgoing queue until it is connected."))
ZAB_CLAUSE(RequestInFlight, QT_TRANSLATE_NOOP("Verdict", "%1's request has not reached %2 yet."))
ZAB_CLAUSE(ReplyInFlight, QT_TRANSLATE_NOOP("Verdict", "%2 has replied, but the reply has not reached %1 yet."))
ZAB_CLAUSE(AwaitsLeader,
           QT_TRANSLATE_NOOP("Verdict", "%1 has passed the request to the leader, %2, and must wait for the outcome."))
ZAB_CLAUSE(StillWorking, QT_TRANSLATE_NOOP("Verdict", "%1 has received the request, and has not finished it yet."))
ZAB_CLAUSE(OutcomeUnknown, QT_TRANSLATE_NOOP("Verdict", "%1 does not tell the client whether its request took effect."))
ZAB_CLAUSE(CheckedByLeader,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "The leader checks each write against the newest data, including writes that are not committed yet."))
ZAB_CLAUSE(RepliedAfterApply, QT_TRANSLATE_NOOP("Verdict", "%1 replied after it had applied write %2 itself."))
ZAB_CLAUSE(ReadLocally,
           QT_TRANSLATE_NOOP("Verdict", "%1 replied from its own tree, at zxid %2, without asking any other server."))
ZAB_CLAUSE(ReadLackedWrite,
           QT_TRANSLATE_NOOP("Verdict", "%1 replied from its own tree, which lacked the committed write %2."))
ZAB_CLAUSE(CommitCameLater,
           QT_TRANSLATE_NOOP("Verdict",
                             "Write %2 was committed a moment before %1 heard of it, and reads do not wait for that."))
ZAB_CLAUSE(ChangedSince, QT_TRANSLATE_NOOP("Verdict", "Write %2 has changed %1 since then."))

// Locks and lookups
ZAB_CLAUSE(FirstInLine,
           QT_TRANSLATE_NOOP("Verdict", "%1's znode has the lowest sequence number under %2, which is %3."))
ZAB_CLAUSE(BehindInLine, QT_TRANSLATE_NOOP("Verdict", "%1's sequence number is %2, but %3 has a lower one, %4."))
ZAB_CLAUSE(BehindSeveral,
           QT_TRANSLATE_NOOP("Verdict",
                             "%1's sequence number is %2, so %3 znodes are ahead of it, and the first is %4's."))
ZAB_CLAUSE(
    WatchesPredecessor,
    QT_TRANSLATE_NOOP(
        "Verdict",
        "%1 watches only the znode that it has to wait for, number %2, so that a release does not wake every waiter."))
ZAB_CLAUSE(HasNotLeft, QT_TRANSLATE_NOOP("Verdict", "%1 has not given up its place at %2."))
ZAB_CLAUSE(FirstButUntold,
           QT_TRANSLATE_NOOP("Verdict", "No znode is in %1's way at %2, but %1 has not found that out yet."))
ZAB_CLAUSE(NotInLineYet, QT_TRANSLATE_NOOP("Verdict", "%1 does not know of a znode of its own under %2 yet."))
ZAB_CLAUSE(NeverInLine,
           QT_TRANSLATE_NOOP("Verdict", "%1 gave up at %2 without ever learning of a place in line there."))
ZAB_CLAUSE(ZnodeIsGone, QT_TRANSLATE_NOOP("Verdict", "%1's znode under %2 has been deleted."))
ZAB_CLAUSE(ProviderIsGone, QT_TRANSLATE_NOOP("Verdict", "The list named %2, although its provider, %1, had stopped."))
ZAB_CLAUSE(ListedUntilExpiry,
           QT_TRANSLATE_NOOP("Verdict",
                             "ZooKeeper keeps a crashed provider's ephemeral znode until its session expires."))
ZAB_CLAUSE(
    EurekaHasNoLeader,
    QT_TRANSLATE_NOOP(
        "Verdict",
        "Eureka has no leader and needs no quorum: each server replies from its own list, and copies changes to its peers."))
ZAB_CLAUSE(HoldsLeases,
           QT_TRANSLATE_NOOP("Verdict",
                             "Each instance stays on %1's list as long as its lease is renewed (leases now: %2)."))
ZAB_CLAUSE(EurekaIsDown, QT_TRANSLATE_NOOP("Verdict", "Eureka is not running on %1."))
ZAB_CLAUSE(LeaseLeft, QT_TRANSLATE_NOOP("Verdict", "Eureka on %1 keeps the lease of %2 for at least %3 more."))
ZAB_CLAUSE(SelfPreserving, QT_TRANSLATE_NOOP("Verdict", "Eureka on %1 is in self-preservation, so it evicts nothing."))

// Links and messages
ZAB_CLAUSE(CarriesWrites,
           QT_TRANSLATE_NOOP("Verdict", "%1 leads %2, so this link carries the writes and the pings between them."))
ZAB_CLAUSE(FollowsOverIt,
           QT_TRANSLATE_NOOP("Verdict", "%1 has chosen %2 as its leader, and expects to hear from it over this link."))
ZAB_CLAUSE(
    OnlyForVotes,
    QT_TRANSLATE_NOOP(
        "Verdict",
        "Neither %1 nor %2 follows the other, so ZooKeeper needs this link only for elections and for joining a leader."))
ZAB_CLAUSE(CutIsSilent,
           QT_TRANSLATE_NOOP("Verdict", "A cut gives neither side an error: packets wait, and TCP keeps retrying."))
ZAB_CLAUSE(ReportsEpoch,
           QT_TRANSLATE_NOOP("Verdict",
                             "A server that joins a leader first reports the newest epoch that it has accepted."))
ZAB_CLAUSE(AnnouncesEpoch,
           QT_TRANSLATE_NOOP("Verdict",
                             "The leader announces its epoch, so that the learner refuses older leaders from now on."))
ZAB_CLAUSE(
    AcceptsEpoch,
    QT_TRANSLATE_NOOP(
        "Verdict",
        "The learner replies to the leader's epoch with its last zxid, so that the leader can see what it lacks."))
ZAB_CLAUSE(EndsHistory,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "NEWLEADER marks the end of the leader's history, which the learner must store before it acknowledges."))
ZAB_CLAUSE(ConfirmsHistory,
           QT_TRANSLATE_NOOP("Verdict", "This ACK replies to the leader's history, not to a single write."))
ZAB_CLAUSE(AllowsServing,
           QT_TRANSLATE_NOOP("Verdict",
                             "A quorum has the leader's history, so UPTODATE lets this learner serve clients."))
ZAB_CLAUSE(ForwardsRequest,
           QT_TRANSLATE_NOOP("Verdict", "Only the leader orders writes and syncs, so other servers forward them."))
ZAB_CLAUSE(
    Proposes,
    QT_TRANSLATE_NOOP("Verdict",
                      "The leader sends each write to every follower, because a quorum must log it before it counts."))
ZAB_CLAUSE(Acknowledges, QT_TRANSLATE_NOOP("Verdict", "A follower acknowledges a proposal once it is on disk."))
ZAB_CLAUSE(Commits,
           QT_TRANSLATE_NOOP("Verdict", "The write is committed, so the leader tells its learners to apply it."))
ZAB_CLAUSE(
    PingsLearner,
    QT_TRANSLATE_NOOP(
        "Verdict",
        "The leader pings each learner twice per tick, and the reply lists the sessions that were active there."))
ZAB_CLAUSE(Revalidates,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "Only the leader knows whether a session is still alive, so a learner asks when a client reconnects."))
ZAB_CLAUSE(EndsSync,
           QT_TRANSLATE_NOOP("Verdict", "This reply to a sync follows all earlier COMMITs in the same queue."))
ZAB_CLAUSE(ClosesConnection,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "The connection was closed or refused at the sender's end, and TCP reports that to the other end."))
ZAB_CLAUSE(
    OpensSession,
    QT_TRANSLATE_NOOP(
        "Verdict",
        "The client asks to open or resume a session, and the server replies with its id and timeout, or says that it has expired."))
ZAB_CLAUSE(CarriesCall,
           QT_TRANSLATE_NOOP(
               "Verdict", "A client sends all requests over one connection, and gets the replies in the same order."))
ZAB_CLAUSE(IsRequest, QT_TRANSLATE_NOOP("Verdict", "This is %1's %2 request for %3."))
ZAB_CLAUSE(IsReply, QT_TRANSLATE_NOOP("Verdict", "This is the reply to %1's %2 request for %3."))
ZAB_CLAUSE(
    KeepsSessionAlive,
    QT_TRANSLATE_NOOP(
        "Verdict",
        "An idle client pings its server to keep its session alive, and the reply shows that the server is still there."))
ZAB_CLAUSE(Notifies,
           QT_TRANSLATE_NOOP("Verdict",
                             "A watch has fired, so the server sends the type of change and the path, but no data."))
ZAB_CLAUSE(TalksToEureka,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "Eureka uses plain HTTP requests to register, renew, fetch and copy instances, without any quorum."))
ZAB_CLAUSE(CallsInstance,
           QT_TRANSLATE_NOOP(
               "Verdict",
               "The client calls an instance that its lookup returned, and the instance replies if it is running."))
