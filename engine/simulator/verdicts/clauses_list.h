// SPDX-License-Identifier: GPL-3.0-or-later
// ZAB_CLAUSE(id, (types of its values), sentence, the same where its first list or number is one)
// Up to three of these make a caption, so each stands alone. The present tense must be true at the verdict's step.
// Each has a check in tests/engine/simulator/verdicts.
// clang-format off

// Replies
ZAB_CLAUSE(Created, (Actor, Path, Actor, Text), QT_TRANSLATE_NOOP("Verdict", "%1 created %2 with the value “%4” through %3."))
ZAB_CLAUSE(CreatedEmpty, (Actor, Path, Actor, Text), QT_TRANSLATE_NOOP("Verdict", "%1 created %2 through %3."))
ZAB_CLAUSE(Wrote, (Actor, Path, Actor, Text), QT_TRANSLATE_NOOP("Verdict", "%1 wrote “%4” to %2 through %3."))
ZAB_CLAUSE(Deleted, (Actor, Path, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 deleted %2 through %3."))
ZAB_CLAUSE(Read, (Actor, Path, Actor, Text), QT_TRANSLATE_NOOP("Verdict", "%1 read %2 from %3: “%4”."))
ZAB_CLAUSE(ReadEmpty, (Actor, Path, Actor, Text), QT_TRANSLATE_NOOP("Verdict", "%1 read %2 from %3: no data."))
ZAB_CLAUSE(ReadChildren, (Actor, Path, Actor, Number), QT_TRANSLATE_NOOP("Verdict", "%1 listed %2 on %3. Children: %4."))
ZAB_CLAUSE(Synced, (Actor, Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1's sync returned: %2 has caught up with %3."))
ZAB_CLAUSE(SyncedAtLeader, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1's sync returned. %2 is LEADING, so it asked no other server."))
ZAB_CLAUSE(Succeeded, (Actor, Text), QT_TRANSLATE_NOOP("Verdict", "%1's %2 request succeeded."))
ZAB_CLAUSE(Stale, (Actor, Zxid), QT_TRANSLATE_NOOP("Verdict", "That is stale: %1 replied from its own tree, which lacked write %2."))
ZAB_CLAUSE(ReadOldValue, (Actor, Path, Text, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 read an old value of %2, “%3”, because %4 lacked the latest write."))
ZAB_CLAUSE(NoParent, (Actor, Path, Actor, Error), QT_TRANSLATE_NOOP("Verdict", "%1 got %4, because the parent of %2 did not exist."))
ZAB_CLAUSE(NoZnode, (Actor, Path, Actor, Error), QT_TRANSLATE_NOOP("Verdict", "%1 got %4, because %2 did not exist on %3."))
ZAB_CLAUSE(ZnodeExists, (Actor, Path, Actor, Error), QT_TRANSLATE_NOOP("Verdict", "%1 got %4, because %2 already existed."))
ZAB_CLAUSE(HasChildren, (Actor, Path, Actor, Error), QT_TRANSLATE_NOOP("Verdict", "%1 got %4, because %2 still had children."))
ZAB_CLAUSE(EphemeralParent, (Actor, Path, Actor, Error), QT_TRANSLATE_NOOP("Verdict", "%1 got %4, because the parent of %2 is ephemeral."))
ZAB_CLAUSE(OtherVersion, (Actor, Path, Actor, Error), QT_TRANSLATE_NOOP("Verdict", "%1 got %4, because %2 did not have the expected version."))
ZAB_CLAUSE(Rejected, (Actor, Text, Error), QT_TRANSLATE_NOOP("Verdict", "%1's %2 request was rejected (%3)."))
ZAB_CLAUSE(NeverSent, (Actor, Error), QT_TRANSLATE_NOOP("Verdict", "%1 had no connection, so its request was never sent (%2)."))
ZAB_CLAUSE(NoReply, (Actor, Error), QT_TRANSLATE_NOOP("Verdict", "%1 lost its connection before a reply arrived (%2)."))
ZAB_CLAUSE(Abandoned, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 stopped in the middle of its request."))

// Watches
ZAB_CLAUSE(WatchesData, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 set a watch for the next change to %2."))
ZAB_CLAUSE(WatchesCreation, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 set a watch for the creation of %2."))
ZAB_CLAUSE(WatchesChildren, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 set a watch on the children of %2."))
ZAB_CLAUSE(Notified, (Actor, Text, Text), QT_TRANSLATE_NOOP("Verdict", "%1's watch fired: %2."))
ZAB_CLAUSE(NotifiedTwice, (Actor, Text, Text), QT_TRANSLATE_NOOP("Verdict", "%1's watches fired: %2 and %3."))
ZAB_CLAUSE(ManyNotified, (Number), QT_TRANSLATE_NOOP("Verdict", "The watches of %1 clients fired."))
ZAB_CLAUSE(WatchSpent, (Actor, Zxid), QT_TRANSLATE_NOOP("Verdict", "%1 was not notified: its watch fired at write %2, and a watch fires only once."))
ZAB_CLAUSE(WatchEnded, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 was not notified, because its watch had ended with its session."))
ZAB_CLAUSE(ChildWatchStays, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1's child watch on %2 did not fire: no child was created or deleted."))
ZAB_CLAUSE(DataWatchStays, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1's data watch on %2 did not fire: it ignores that znode's children."))

// What became of a write
ZAB_CLAUSE(CommittedBy, (Zxid, Servers), QT_TRANSLATE_NOOP("Verdict", "Write %1 was committed with ACKs from %2."))
ZAB_CLAUSE(CommittedUntold, (Zxid, Actor), QT_TRANSLATE_NOOP("Verdict", "Write %1 was committed, but %2 got no reply."))
ZAB_CLAUSE(Survived, (Zxid, Actor), QT_TRANSLATE_NOOP("Verdict", "Write %1 survived, because %2 had it and won the election."))
ZAB_CLAUSE(SurvivedCommitted, (Zxid, Actor), QT_TRANSLATE_NOOP("Verdict", "Write %1 survived: it was already committed, and %2 had it."))
ZAB_CLAUSE(Lost, (Zxid, Actor), QT_TRANSLATE_NOOP("Verdict", "Write %1 was lost, because %2 won the election without it."))
ZAB_CLAUSE(Undecided, (Zxid), QT_TRANSLATE_NOOP("Verdict", "Write %1 is undecided: it survives only if the next leader has it."))
ZAB_CLAUSE(FailedUntold, (Actor, Error), QT_TRANSLATE_NOOP("Verdict", "%1 got no reply. Its write had failed anyway (%2)."))
ZAB_CLAUSE(NotProposed, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 got no reply, and no leader has proposed its write."))

// What a request waits for
ZAB_CLAUSE(LacksAcks, (Zxid, Number, Number), QT_TRANSLATE_NOOP("Verdict", "Write %1 is stuck: it has %2 ACKs and needs %3."),
           QT_TRANSLATE_NOOP("Verdict", "Write %1 is stuck: it has %2 ACK and needs %3."))
ZAB_CLAUSE(SessionLacksAcks, (Actor, Number, Number), QT_TRANSLATE_NOOP("Verdict", "%1 cannot connect yet: a new session is a write (ACKs: %2 so far, %3 needed)."))
ZAB_CLAUSE(BehindWrite, (Actor, Zxid), QT_TRANSLATE_NOOP("Verdict", "%1's sync is stuck behind write %2, which cannot reach a quorum."))
ZAB_CLAUSE(LeaderCutOff, (Actor, Actor, Actor, Text), QT_TRANSLATE_NOOP("Verdict", "%1's %4 request is stuck: %2 cannot reach its leader, %3."))
ZAB_CLAUSE(LeaderFrozen, (Actor, Actor, Actor, Text), QT_TRANSLATE_NOOP("Verdict", "%1's %4 request is stuck: %2's leader, %3, is frozen."))
ZAB_CLAUSE(SessionNeedsLeader, (Actor, Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 cannot connect yet: a session needs the leader, and %2 gets no reply from %3."))
ZAB_CLAUSE(ServerCutOff, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is stuck, because it cannot reach %2."))
ZAB_CLAUSE(ServerFrozen, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is stuck: its server, %2, is frozen."))
ZAB_CLAUSE(NoServer, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 cannot connect: it reaches no server that has a leader."))
ZAB_CLAUSE(ClientFrozen, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is frozen, so its request waits until it thaws."))

// Sessions
ZAB_CLAUSE(Connected, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is connected to %2."))
ZAB_CLAUSE(ConnectedElsewhere, (Actor, Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is connected to %2 instead of %3."))
ZAB_CLAUSE(KeptSession, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 kept its session and is connected to %2."))
ZAB_CLAUSE(LearnedOfExpiry, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 now knows that its session is over."))
ZAB_CLAUSE(NoSession, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 has no session to lose."))
ZAB_CLAUSE(Expired, (Actor, Number), QT_TRANSLATE_NOOP("Verdict", "%1's session expired. It had no ephemeral znodes."))
ZAB_CLAUSE(ExpiredWithZnode, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1's session expired, so %2 was deleted."))
ZAB_CLAUSE(ExpiredWithChild, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1's session expired, so its znode under %2 was deleted."))
ZAB_CLAUSE(ExpiredWithMany, (Actor, Number), QT_TRANSLATE_NOOP("Verdict", "%1's session expired, so its %2 ephemeral znodes were deleted."))
ZAB_CLAUSE(TrafficStopped, (Number, Number), QT_TRANSLATE_NOOP("Verdict", "The traffic has stopped. Sessions closed: %1 of %2."))
ZAB_CLAUSE(TrafficResumed, (), QT_TRANSLATE_NOOP("Verdict", "The traffic has started again."))
ZAB_CLAUSE(Closed, (Actor, Number), QT_TRANSLATE_NOOP("Verdict", "%1 closed its session. Ephemeral znodes deleted: %2."))
ZAB_CLAUSE(SessionGone, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1's session has already ended."))
ZAB_CLAUSE(CannotExpire, (Actor), QT_TRANSLATE_NOOP("Verdict", "Ending %1's session is a write, so it needs a leader with a quorum."))

// Recipes and lookups
ZAB_CLAUSE(Holds, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 holds the lock on %2."))
ZAB_CLAUSE(Elected, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 won the election for %2."))
ZAB_CLAUSE(WaitsBehind, (Actor, Path, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is in line for %2 and watches %3's znode."))
ZAB_CLAUSE(Waits, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 is waiting for a change at %2."))
ZAB_CLAUSE(PassedBarrier, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 passed the barrier %2."))
ZAB_CLAUSE(TakesPart, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 now takes part in %2."))
ZAB_CLAUSE(Released, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 released the lock on %2."))
ZAB_CLAUSE(Finished, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 is done with %2."))
ZAB_CLAUSE(LostPlace, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 lost its place at %2."))
ZAB_CLAUSE(PassedOn, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 holds %2 now."))
ZAB_CLAUSE(StillBelieves, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 still thinks that it holds %2."))
ZAB_CLAUSE(TokenAccepted, (Actor, Zxid), QT_TRANSLATE_NOOP("Verdict", "The resource accepted %1's write: it has seen no token newer than %2."))
ZAB_CLAUSE(TokenRejected, (Actor, Zxid, Zxid), QT_TRANSLATE_NOOP("Verdict", "The resource rejected %1's write, because token %2 is older than %3."))
ZAB_CLAUSE(TokenUnchecked, (Actor), QT_TRANSLATE_NOOP("Verdict", "The resource accepted %1's write without checking its token."))
ZAB_CLAUSE(NoToken, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 wrote nothing, because it does not think that it holds %2."))
ZAB_CLAUSE(Found, (Actor, Text), QT_TRANSLATE_NOOP("Verdict", "%1 found a working instance through %2."))
ZAB_CLAUSE(NotFound, (Actor, Text), QT_TRANSLATE_NOOP("Verdict", "%1 found no working instance through %2."))

// Who leads
ZAB_CLAUSE(FirstLeader, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is the leader, and the ensemble is serving clients."))
ZAB_CLAUSE(TookOver, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 took over from %2."))
ZAB_CLAUSE(ElectedAgain, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 was elected again."))
ZAB_CLAUSE(StoppedSafely, (Time), QT_TRANSLATE_NOOP("Verdict", "Writes stopped for %1, and no committed write was lost."))
ZAB_CLAUSE(StoppedInSlowMotion, (Time), QT_TRANSLATE_NOOP("Verdict", "Writes stopped for %1 on this slowed network, and no committed write was lost."))
ZAB_CLAUSE(Stopped, (Time), QT_TRANSLATE_NOOP("Verdict", "Writes stopped for %1."))
ZAB_CLAUSE(LostCommitted, (Zxid), QT_TRANSLATE_NOOP("Verdict", "Write %1 was lost, even though it had been committed."))
ZAB_CLAUSE(KeepsQuorum, (Actor, Number, Number), QT_TRANSLATE_NOOP("Verdict", "%1 still has a quorum (voters: %2 working, %3 needed)."))
ZAB_CLAUSE(NoElection, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 remains the leader, because it never lost its quorum."))
ZAB_CLAUSE(BackInTime, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 was back with its quorum before a timeout ran out, so it remains the leader."))
ZAB_CLAUSE(NothingRuns, (), QT_TRANSLATE_NOOP("Verdict", "No server is running, so clients get no replies."))
ZAB_CLAUSE(TooFewRun, (Number, Number), QT_TRANSLATE_NOOP("Verdict", "No leader can be elected: only %1 voters are working, and a quorum needs %2."),
           QT_TRANSLATE_NOOP("Verdict", "No leader can be elected: only %1 voter is working, and a quorum needs %2."))
ZAB_CLAUSE(TooFewLinked, (Number, Number), QT_TRANSLATE_NOOP("Verdict", "No leader can be elected: the largest side has %1 voters, and a quorum needs %2."),
           QT_TRANSLATE_NOOP("Verdict", "No leader can be elected: the largest side has %1 voter, and a quorum needs %2."))
ZAB_CLAUSE(WinnerCutOff, (Actor), QT_TRANSLATE_NOOP("Verdict", "The election keeps failing: the votes go to %1, but %1 cannot reach a quorum."))
ZAB_CLAUSE(StillNoLeader, (Time), QT_TRANSLATE_NOOP("Verdict", "After %1, there is still no leader with a quorum."))

// Servers that left or returned
ZAB_CLAUSE(Down, (Servers), QT_TRANSLATE_NOOP("Verdict", "%1 are down."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is down."))
ZAB_CLAUSE(Frozen, (Servers), QT_TRANSLATE_NOOP("Verdict", "%1 are frozen."),
           QT_TRANSLATE_NOOP("Verdict", "%1 is frozen."))
ZAB_CLAUSE(RefusedToStart, (Servers), QT_TRANSLATE_NOOP("Verdict", "%1 refused to start."))
ZAB_CLAUSE(Exited, (Servers), QT_TRANSLATE_NOOP("Verdict", "%1 shut down after an error."))
ZAB_CLAUSE(DiskFull, (Servers), QT_TRANSLATE_NOOP("Verdict", "%1 cannot serve clients with a full disk."))
ZAB_CLAUSE(CutOff, (Servers, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 cannot reach %2, so they serve no clients."),
           QT_TRANSLATE_NOOP("Verdict", "%1 cannot reach %2, so it serves no clients."))
ZAB_CLAUSE(NotJoined, (Servers, Actor), QT_TRANSLATE_NOOP("Verdict", "%1 could not join %2."))
ZAB_CLAUSE(Resumed, (Servers, Actor, Zxid), QT_TRANSLATE_NOOP("Verdict", "%1 were back before a timeout ran out, and still follow %2."),
           QT_TRANSLATE_NOOP("Verdict", "%1 was back before a timeout ran out, and still follows %2."))
ZAB_CLAUSE(Rejoined, (Servers, Actor, Zxid), QT_TRANSLATE_NOOP("Verdict", "%1 synchronized with %2 and serve clients again."),
           QT_TRANSLATE_NOOP("Verdict", "%1 synchronized with %2 and serves clients again."))
ZAB_CLAUSE(RejoinedByDiff, (Servers, Actor, Zxid), QT_TRANSLATE_NOOP("Verdict", "%1 joined %2 and got the missing writes in a DIFF."))
ZAB_CLAUSE(RejoinedBySnap, (Servers, Actor, Zxid), QT_TRANSLATE_NOOP("Verdict", "%1 joined %2 and got a full snapshot."))
ZAB_CLAUSE(RejoinedEmpty, (Servers, Actor, Zxid), QT_TRANSLATE_NOOP("Verdict", "%1 joined %2 without any write to build on, and got a full snapshot."))
ZAB_CLAUSE(Discarded, (Servers, Actor, Zxid), QT_TRANSLATE_NOOP("Verdict", "%1 joined %2 and discarded all uncommitted writes, starting with %3."))

// Disks and settings
ZAB_CLAUSE(Fsync, (Servers, Setting), QT_TRANSLATE_NOOP("Verdict", "An fsync on %1 now takes %2."))
ZAB_CLAUSE(FullUnnoticed, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1's disk is full. The server finds out when it next writes there."))
ZAB_CLAUSE(DiskReplaced, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1's files have changed. That matters when the server next starts."))
ZAB_CLAUSE(DiskLies, (Servers), QT_TRANSLATE_NOOP("Verdict", "An fsync on %1 no longer stores anything. That matters only after a crash."))
ZAB_CLAUSE(StillOpen, (Time, Actor), QT_TRANSLATE_NOOP("Verdict", "After %1, %2 is still waiting."))

// What became of the things at stake
ZAB_CLAUSE(ZnodeStays, (Path), QT_TRANSLATE_NOOP("Verdict", "%1 is still there."))
ZAB_CLAUSE(ValueStays, (Path, Text), QT_TRANSLATE_NOOP("Verdict", "%1 still has the value “%2”."))
ZAB_CLAUSE(ValueIsNow, (Path, Text), QT_TRANSLATE_NOOP("Verdict", "%1 now has the value “%2”."))
ZAB_CLAUSE(ValueWentBack, (Path, Text), QT_TRANSLATE_NOOP("Verdict", "%1 went back to an older value, “%2”."))
ZAB_CLAUSE(ZnodeExistsNow, (Path), QT_TRANSLATE_NOOP("Verdict", "%1 exists now."))
ZAB_CLAUSE(ZnodeDeleted, (Path), QT_TRANSLATE_NOOP("Verdict", "%1 has been deleted."))
ZAB_CLAUSE(ZnodeLost, (Path), QT_TRANSLATE_NOOP("Verdict", "%1 is gone, although nobody deleted it."))
ZAB_CLAUSE(ZnodeIsBack, (Path), QT_TRANSLATE_NOOP("Verdict", "%1 is back, although it had been deleted."))
ZAB_CLAUSE(SessionSurvived, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1's session survived: the new leader restarted its timeout, and %1 reconnected."))
ZAB_CLAUSE(SessionLost, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1's session was lost with the servers' data."))
ZAB_CLAUSE(HasNewSession, (Actor), QT_TRANSLATE_NOOP("Verdict", "%1 is connected again, with a new session."))
ZAB_CLAUSE(WatchSurvived, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1's watch on %2 is still set."))
ZAB_CLAUSE(WatchLost, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1's watch on %2 ended with its session."))
ZAB_CLAUSE(KeptTurn, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 still holds %2."))
ZAB_CLAUSE(NobodyHolds, (Path), QT_TRANSLATE_NOOP("Verdict", "Nobody holds %1 now."))
ZAB_CLAUSE(GaveUpTurn, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 has given up %2, because it was disconnected for its whole session timeout."))
ZAB_CLAUSE(BackWithoutTurn, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 is back, but it has lost %2."))
ZAB_CLAUSE(LineIsStuck, (Path), QT_TRANSLATE_NOOP("Verdict", "Nobody can get %1 until there is a leader again."))
ZAB_CLAUSE(SlowerByDisk, (Time), QT_TRANSLATE_NOOP("Verdict", "Writes now take %1 longer to commit, because every quorum includes a slow disk."))
ZAB_CLAUSE(SlowerByLink, (Time), QT_TRANSLATE_NOOP("Verdict", "Writes now take %1 longer to commit, because every quorum needs a slow link."))
ZAB_CLAUSE(NoSlower, (), QT_TRANSLATE_NOOP("Verdict", "Writes are no slower, because the leader waits only for the fastest quorum."))
ZAB_CLAUSE(WriteWasSlow, (Actor, Time), QT_TRANSLATE_NOOP("Verdict", "%1's write took %2, because every quorum includes a slow disk."))
ZAB_CLAUSE(Faster, (Time), QT_TRANSLATE_NOOP("Verdict", "Writes now commit %1 sooner."))
ZAB_CLAUSE(ServeAgain, (Servers), QT_TRANSLATE_NOOP("Verdict", "%1 serve clients again."),
           QT_TRANSLATE_NOOP("Verdict", "%1 serves clients again."))
ZAB_CLAUSE(CreatedFirst, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1 created %2, because its request reached the leader first."))
ZAB_CLAUSE(WonRace, (Actor, Path), QT_TRANSLATE_NOOP("Verdict", "%1's write to %2 succeeded, because it reached the leader first."))
ZAB_CLAUSE(WroteLast, (Actor, Path, Text), QT_TRANSLATE_NOOP("Verdict", "%2 ends up with %1's value, “%3”, because that request reached the leader last."))
ZAB_CLAUSE(RefusedAhead, (Actor, Actor, Zxid, Zxid), QT_TRANSLATE_NOOP("Verdict", "%2 refused %1, because %1 has seen zxid %3 and %2 is only at %4."))
ZAB_CLAUSE(OldLeaderFollows, (Actor, Actor), QT_TRANSLATE_NOOP("Verdict", "%1, the old leader, now follows %2."))
ZAB_CLAUSE(StoppedWithoutQuorum, (Time), QT_TRANSLATE_NOOP("Verdict", "Writes stopped for %1, mostly for lack of a quorum."))

#include "engine/simulator/verdicts/badges_list.h"
#include "engine/simulator/verdicts/reasons_list.h"
// The questions come last, so that everything before them is a fact.
#include "engine/simulator/verdicts/questions_list.h"
