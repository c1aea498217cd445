// SPDX-License-Identifier: GPL-3.0-or-later
// ZAB_CLAUSE(id, sentence, the same where its first list or number is one)
// Up to three of these make a caption, so each stands alone. The present tense must be true at the verdict's step.
// Each has a check in tests/engine/simulator/verdicts.

// Replies
ZAB_CLAUSE(Created, QT_TRANSLATE_NOOP("Verdict", "%1 created %2 with the value “%4” through %3."))
ZAB_CLAUSE(CreatedEmpty, QT_TRANSLATE_NOOP("Verdict", "%1 created %2 through %3."))
ZAB_CLAUSE(Wrote, QT_TRANSLATE_NOOP("Verdict", "%1 wrote “%4” to %2 through %3."))
ZAB_CLAUSE(Deleted, QT_TRANSLATE_NOOP("Verdict", "%1 deleted %2 through %3."))
ZAB_CLAUSE(Read, QT_TRANSLATE_NOOP("Verdict", "%1 read %2 from %3: “%4”."))
ZAB_CLAUSE(ReadEmpty, QT_TRANSLATE_NOOP("Verdict", "%1 read %2 from %3: no data."))
ZAB_CLAUSE(ReadChildren, QT_TRANSLATE_NOOP("Verdict", "%1 listed %2 on %3. Children: %4."))
ZAB_CLAUSE(Synced, QT_TRANSLATE_NOOP("Verdict", "%1's sync returned: %2 has caught up with %3."))
ZAB_CLAUSE(SyncedAtLeader,
           QT_TRANSLATE_NOOP("Verdict", "%1's sync returned. %2 is LEADING, so it asked no other server."))
ZAB_CLAUSE(Succeeded, QT_TRANSLATE_NOOP("Verdict", "%1's %2 request succeeded."))
ZAB_CLAUSE(Stale, QT_TRANSLATE_NOOP("Verdict", "That is stale: %1 replied from its own tree, which lacked write %2."))
ZAB_CLAUSE(NoParent, QT_TRANSLATE_NOOP("Verdict", "%3 told %1 that the parent of %2 does not exist (%4)."))
ZAB_CLAUSE(NoZnode, QT_TRANSLATE_NOOP("Verdict", "%3 told %1 that %2 does not exist (%4)."))
ZAB_CLAUSE(ZnodeExists, QT_TRANSLATE_NOOP("Verdict", "%3 told %1 that %2 already exists (%4)."))
ZAB_CLAUSE(HasChildren,
           QT_TRANSLATE_NOOP("Verdict", "%3 told %1 that %2 cannot be deleted while it has children (%4)."))
ZAB_CLAUSE(EphemeralParent,
           QT_TRANSLATE_NOOP("Verdict", "%3 told %1 that %2 cannot be a child of an ephemeral znode (%4)."))
ZAB_CLAUSE(OtherVersion, QT_TRANSLATE_NOOP("Verdict", "%3 told %1 that %2 has a different version (%4)."))
ZAB_CLAUSE(Rejected, QT_TRANSLATE_NOOP("Verdict", "%1's %2 request was rejected (%3)."))
ZAB_CLAUSE(NeverSent, QT_TRANSLATE_NOOP("Verdict", "%1 had no connection, so its request was never sent (%2)."))
ZAB_CLAUSE(NoReply, QT_TRANSLATE_NOOP("Verdict", "%1 lost its connection before a reply arrived (%2)."))
ZAB_CLAUSE(Abandoned, QT_TRANSLATE_NOOP("Verdict", "%1 stopped in the middle of its request."))

// Watches
ZAB_CLAUSE(WatchesData, QT_TRANSLATE_NOOP("Verdict", "%1 set a watch for the next change to %2."))
ZAB_CLAUSE(WatchesCreation, QT_TRANSLATE_NOOP("Verdict", "%1 set a watch for the creation of %2."))
ZAB_CLAUSE(WatchesChildren, QT_TRANSLATE_NOOP("Verdict", "%1 set a watch on the children of %2."))
ZAB_CLAUSE(Notified, QT_TRANSLATE_NOOP("Verdict", "%1's watch fired: %2."))
ZAB_CLAUSE(NotifiedTwice, QT_TRANSLATE_NOOP("Verdict", "%1's watches fired: %2 and %3."))
ZAB_CLAUSE(ManyNotified, QT_TRANSLATE_NOOP("Verdict", "The watches of %1 clients fired."))
ZAB_CLAUSE(WatchSpent,
           QT_TRANSLATE_NOOP("Verdict",
                             "%1 was not notified: its watch fired at write %2, and a watch fires only once."))
ZAB_CLAUSE(ChildWatchStays,
           QT_TRANSLATE_NOOP("Verdict", "%1's child watch on %2 did not fire: no child was created or deleted."))
ZAB_CLAUSE(DataWatchStays,
           QT_TRANSLATE_NOOP("Verdict", "%1's data watch on %2 did not fire: it ignores that znode's children."))

// What became of a write
ZAB_CLAUSE(CommittedBy, QT_TRANSLATE_NOOP("Verdict", "Write %1 was committed with ACKs from %2."))
ZAB_CLAUSE(CommittedUntold, QT_TRANSLATE_NOOP("Verdict", "Write %1 was committed, but %2 got no reply."))
ZAB_CLAUSE(Survived, QT_TRANSLATE_NOOP("Verdict", "Write %1 survived, because %2 had it and won the election."))
ZAB_CLAUSE(SurvivedCommitted,
           QT_TRANSLATE_NOOP("Verdict", "Write %1 survived: it was already committed, and %2 had it."))
ZAB_CLAUSE(Lost, QT_TRANSLATE_NOOP("Verdict", "Write %1 was lost, because %2 won the election without it."))
ZAB_CLAUSE(Undecided,
           QT_TRANSLATE_NOOP("Verdict", "Write %1 is undecided: it survives only if the next leader has it."))
ZAB_CLAUSE(FailedUntold, QT_TRANSLATE_NOOP("Verdict", "%1 got no reply. Its write had failed anyway (%2)."))
ZAB_CLAUSE(NotProposed, QT_TRANSLATE_NOOP("Verdict", "%1 got no reply, and no leader has proposed its write."))

// What a request waits for
ZAB_CLAUSE(LacksAcks, QT_TRANSLATE_NOOP("Verdict", "Write %1 is stuck: it has %2 ACKs and needs %3."),
           QT_TRANSLATE_NOOP("Verdict", "Write %1 is stuck: it has %2 ACK and needs %3."))
ZAB_CLAUSE(SessionLacksAcks,
           QT_TRANSLATE_NOOP("Verdict",
                             "%1 cannot connect yet: a new session is a write (ACKs: %2 so far, %3 needed)."))
ZAB_CLAUSE(BehindWrite,
           QT_TRANSLATE_NOOP("Verdict", "%1's sync is stuck behind write %2, which cannot reach a quorum."))
ZAB_CLAUSE(LeaderCutOff, QT_TRANSLATE_NOOP("Verdict", "%1's %4 request is stuck: %2 cannot reach its leader, %3."))
ZAB_CLAUSE(LeaderFrozen, QT_TRANSLATE_NOOP("Verdict", "%1's %4 request is stuck: %2's leader, %3, is frozen."))
ZAB_CLAUSE(SessionNeedsLeader,
           QT_TRANSLATE_NOOP("Verdict",
                             "%1 cannot connect yet: a session needs the leader, and %2 gets no reply from %3."))
ZAB_CLAUSE(ServerCutOff, QT_TRANSLATE_NOOP("Verdict", "%1 is stuck: it cannot reach its server, %2."))
ZAB_CLAUSE(ServerFrozen, QT_TRANSLATE_NOOP("Verdict", "%1 is stuck: its server, %2, is frozen."))
ZAB_CLAUSE(NoServer, QT_TRANSLATE_NOOP("Verdict", "%1 cannot connect: it reaches no server that has a leader."))
ZAB_CLAUSE(ClientFrozen, QT_TRANSLATE_NOOP("Verdict", "%1 is frozen, so its request waits until it thaws."))

// Sessions
ZAB_CLAUSE(Connected, QT_TRANSLATE_NOOP("Verdict", "%1 is connected to %2."))
ZAB_CLAUSE(ConnectedElsewhere, QT_TRANSLATE_NOOP("Verdict", "%1 is connected to %2 instead of %3."))
ZAB_CLAUSE(KeptSession, QT_TRANSLATE_NOOP("Verdict", "%1 kept its session and is connected to %2."))
ZAB_CLAUSE(LearnedOfExpiry, QT_TRANSLATE_NOOP("Verdict", "%1 now knows that its session is over."))
ZAB_CLAUSE(NoSession, QT_TRANSLATE_NOOP("Verdict", "%1 has no session to lose."))
ZAB_CLAUSE(Expired, QT_TRANSLATE_NOOP("Verdict", "%1's session expired. It had no ephemeral znodes."))
ZAB_CLAUSE(ExpiredWithZnode, QT_TRANSLATE_NOOP("Verdict", "%1's session expired, so %2 was deleted."))
ZAB_CLAUSE(ExpiredWithChild, QT_TRANSLATE_NOOP("Verdict", "%1's session expired, so its znode under %2 was deleted."))
ZAB_CLAUSE(ExpiredWithMany,
           QT_TRANSLATE_NOOP("Verdict", "%1's session expired, so its %2 ephemeral znodes were deleted."))
ZAB_CLAUSE(TrafficStopped, QT_TRANSLATE_NOOP("Verdict", "The traffic has stopped. Sessions closed: %1 of %2."))
ZAB_CLAUSE(TrafficResumed, QT_TRANSLATE_NOOP("Verdict", "The traffic has started again."))
ZAB_CLAUSE(Closed, QT_TRANSLATE_NOOP("Verdict", "%1 closed its session. Ephemeral znodes deleted: %2."))
ZAB_CLAUSE(SessionGone, QT_TRANSLATE_NOOP("Verdict", "%1's session has already ended."))
ZAB_CLAUSE(CannotExpire,
           QT_TRANSLATE_NOOP("Verdict", "%1's session can be closed only when a leader has a quorum to commit that."))

// Recipes and lookups
ZAB_CLAUSE(Holds, QT_TRANSLATE_NOOP("Verdict", "%1 holds the lock %2."))
ZAB_CLAUSE(Elected, QT_TRANSLATE_NOOP("Verdict", "%1 won the election at %2."))
ZAB_CLAUSE(WaitsBehind, QT_TRANSLATE_NOOP("Verdict", "%1 is in line for %2 and watches %3's znode."))
ZAB_CLAUSE(Waits, QT_TRANSLATE_NOOP("Verdict", "%1 is waiting for a change at %2."))
ZAB_CLAUSE(PassedBarrier, QT_TRANSLATE_NOOP("Verdict", "%1 passed the barrier %2."))
ZAB_CLAUSE(TakesPart, QT_TRANSLATE_NOOP("Verdict", "%1 now takes part in %2."))
ZAB_CLAUSE(Released, QT_TRANSLATE_NOOP("Verdict", "%1 released the lock %2."))
ZAB_CLAUSE(Finished, QT_TRANSLATE_NOOP("Verdict", "%1 is done with %2."))
ZAB_CLAUSE(LostPlace, QT_TRANSLATE_NOOP("Verdict", "%1 lost its place at %2."))
ZAB_CLAUSE(PassedOn, QT_TRANSLATE_NOOP("Verdict", "%1 was next in line and got %2."))
ZAB_CLAUSE(StillBelieves, QT_TRANSLATE_NOOP("Verdict", "%1 still thinks that it holds %2."))
ZAB_CLAUSE(TokenAccepted,
           QT_TRANSLATE_NOOP("Verdict", "The resource accepted %1's write: it has seen no token newer than %2."))
ZAB_CLAUSE(TokenRejected, QT_TRANSLATE_NOOP("Verdict", "The resource rejected %1's write: token %2 is older than %3."))
ZAB_CLAUSE(TokenUnchecked, QT_TRANSLATE_NOOP("Verdict", "The resource accepted %1's write without checking its token."))
ZAB_CLAUSE(NoToken, QT_TRANSLATE_NOOP("Verdict", "%1 wrote nothing, because it does not think that it holds %2."))
ZAB_CLAUSE(Found, QT_TRANSLATE_NOOP("Verdict", "%1 found a working instance through %2."))
ZAB_CLAUSE(NotFound, QT_TRANSLATE_NOOP("Verdict", "%1 found no working instance through %2."))

// Who leads
ZAB_CLAUSE(FirstLeader, QT_TRANSLATE_NOOP("Verdict", "%1 is the leader, and the ensemble is serving clients."))
ZAB_CLAUSE(TookOver, QT_TRANSLATE_NOOP("Verdict", "%1 took over from %2."))
ZAB_CLAUSE(ElectedAgain, QT_TRANSLATE_NOOP("Verdict", "%1 was elected again."))
ZAB_CLAUSE(StoppedSafely, QT_TRANSLATE_NOOP("Verdict", "Writes stopped for %1, and no committed write was lost."))
ZAB_CLAUSE(StoppedInSlowMotion,
           QT_TRANSLATE_NOOP("Verdict",
                             "Writes stopped for %1 on this slowed network, and no committed write was lost."))
ZAB_CLAUSE(Stopped, QT_TRANSLATE_NOOP("Verdict", "Writes stopped for %1."))
ZAB_CLAUSE(LostCommitted, QT_TRANSLATE_NOOP("Verdict", "Write %1 was lost, even though it had been committed."))
ZAB_CLAUSE(KeepsQuorum, QT_TRANSLATE_NOOP("Verdict", "%1 still has a quorum (voters: %2 working, %3 needed)."))
ZAB_CLAUSE(NoElection, QT_TRANSLATE_NOOP("Verdict", "%1 remains the leader, because it never lost its quorum."))
ZAB_CLAUSE(BackInTime,
           QT_TRANSLATE_NOOP("Verdict",
                             "%1 was back with its quorum before a timeout ran out, so it remains the leader."))
ZAB_CLAUSE(NothingRuns, QT_TRANSLATE_NOOP("Verdict", "No server is running, so clients get no replies."))
ZAB_CLAUSE(TooFewRun,
           QT_TRANSLATE_NOOP("Verdict", "No leader can be elected: only %1 voters are running, and a quorum needs %2."),
           QT_TRANSLATE_NOOP("Verdict", "No leader can be elected: only %1 voter is running, and a quorum needs %2."))
ZAB_CLAUSE(TooFewLinked,
           QT_TRANSLATE_NOOP("Verdict",
                             "No leader can be elected: the largest side has %1 voters, and a quorum needs %2."),
           QT_TRANSLATE_NOOP("Verdict",
                             "No leader can be elected: the largest side has %1 voter, and a quorum needs %2."))
ZAB_CLAUSE(WinnerCutOff,
           QT_TRANSLATE_NOOP("Verdict",
                             "The election keeps failing: the votes go to %1, but %1 cannot reach a quorum."))
ZAB_CLAUSE(StillNoLeader, QT_TRANSLATE_NOOP("Verdict", "After %1, there is still no leader with a quorum."))

// Servers that left or returned
ZAB_CLAUSE(Down, QT_TRANSLATE_NOOP("Verdict", "%1 are down."), QT_TRANSLATE_NOOP("Verdict", "%1 is down."))
ZAB_CLAUSE(Frozen, QT_TRANSLATE_NOOP("Verdict", "%1 are frozen."), QT_TRANSLATE_NOOP("Verdict", "%1 is frozen."))
ZAB_CLAUSE(RefusedToStart, QT_TRANSLATE_NOOP("Verdict", "%1 refused to start."))
ZAB_CLAUSE(Exited, QT_TRANSLATE_NOOP("Verdict", "%1 shut down after an error."))
ZAB_CLAUSE(DiskFull, QT_TRANSLATE_NOOP("Verdict", "%1 cannot serve clients with a full disk."))
ZAB_CLAUSE(CutOff, QT_TRANSLATE_NOOP("Verdict", "%1 cannot reach %2 and serve no clients."),
           QT_TRANSLATE_NOOP("Verdict", "%1 cannot reach %2 and serves no clients."))
ZAB_CLAUSE(NotJoined, QT_TRANSLATE_NOOP("Verdict", "%1 could not join %2."))
ZAB_CLAUSE(Resumed, QT_TRANSLATE_NOOP("Verdict", "%1 were back before a timeout ran out, and still follow %2."),
           QT_TRANSLATE_NOOP("Verdict", "%1 was back before a timeout ran out, and still follows %2."))
ZAB_CLAUSE(Rejoined, QT_TRANSLATE_NOOP("Verdict", "%1 synchronized with %2 and serve clients again."),
           QT_TRANSLATE_NOOP("Verdict", "%1 synchronized with %2 and serves clients again."))
ZAB_CLAUSE(RejoinedByDiff, QT_TRANSLATE_NOOP("Verdict", "%1 joined %2 and got the missing writes in a DIFF."))
ZAB_CLAUSE(RejoinedBySnap, QT_TRANSLATE_NOOP("Verdict", "%1 joined %2 and got a full snapshot."))
ZAB_CLAUSE(RejoinedEmpty,
           QT_TRANSLATE_NOOP("Verdict", "%1 joined %2 without any write to build on, and got a full snapshot."))
ZAB_CLAUSE(Discarded,
           QT_TRANSLATE_NOOP("Verdict", "%1 joined %2 and discarded all uncommitted writes, starting with %3."))

// Disks and settings
ZAB_CLAUSE(QuorumFsync,
           QT_TRANSLATE_NOOP("Verdict",
                             "An fsync on %1 now takes %2. A write waits only for the fastest quorum of disks: %3."))
ZAB_CLAUSE(Fsync, QT_TRANSLATE_NOOP("Verdict", "An fsync on %1 now takes %2."))
ZAB_CLAUSE(FullUnnoticed,
           QT_TRANSLATE_NOOP("Verdict", "%1's disk is full. The server finds out when it next writes there."))
ZAB_CLAUSE(DiskReplaced,
           QT_TRANSLATE_NOOP("Verdict", "%1's files have changed. That matters when the server next starts."))
ZAB_CLAUSE(DiskLies,
           QT_TRANSLATE_NOOP("Verdict", "An fsync on %1 no longer stores anything. That matters only after a crash."))
ZAB_CLAUSE(StillOpen, QT_TRANSLATE_NOOP("Verdict", "After %1, %2 is still waiting."))

#include "engine/simulator/verdicts/reasons_list.h"
// The questions come last, so that everything before them is a fact.
#include "engine/simulator/verdicts/questions_list.h"
