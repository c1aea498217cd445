// SPDX-License-Identifier: GPL-3.0-or-later
// The part of phrases_list.h from which the lab makes questions: for each kind what is asked, the hint, options,
// beliefs and reasons. With its places filled a question has at most 115 characters, an option 42, any other text 125;
// what is longer is not asked.

ZAB_PHRASE(quizTwo, 2, QT_TRANSLATE_NOOP("Engine", "%1 and %2"))
ZAB_PHRASE(quizThree, 3, QT_TRANSLATE_NOOP("Engine", "%1, %2, and %3"))
ZAB_PHRASE(quizFour, 4, QT_TRANSLATE_NOOP("Engine", "%1, %2, %3, and %4"))
ZAB_PHRASE(quizChain, 3, QT_TRANSLATE_NOOP("Engine", "%1, %2, %3"))
ZAB_PHRASE(quizYes, 0, QT_TRANSLATE_NOOP("Engine", "Yes"))
ZAB_PHRASE(quizNo, 0, QT_TRANSLATE_NOOP("Engine", "No"))
ZAB_PHRASE(quizConnectsFirst, 3, QT_TRANSLATE_NOOP("Engine", "%1 connects to %2. %3"))
ZAB_PHRASE(
    quizNeedsLeader, 0,
    QT_TRANSLATE_NOOP(
        "Engine",
        "There is no clear question to ask here. Start or thaw servers, heal links, or step forward, then try again."))
ZAB_PHRASE(
    quizNeedsCalm, 0,
    QT_TRANSLATE_NOOP(
        "Engine",
        "There is no clear question to ask here. Stop the load, heal any cut links, or step forward, then try again."))
ZAB_PHRASE(quizAskElection, 0, QT_TRANSLATE_NOOP("Engine", "An election is in progress. Which server will be elected?"))
ZAB_PHRASE(quizAskStart, 1, QT_TRANSLATE_NOOP("Engine", "We start %1. Which server will be elected?"))
ZAB_PHRASE(quizAskLeaderCrash, 1,
           QT_TRANSLATE_NOOP("Engine", "Next, the leader %1 crashes. Which server will be elected?"))
ZAB_PHRASE(quizHintVotes, 0,
           QT_TRANSLATE_NOOP(
               "Engine",
               "Which voters can reach each other? Are there enough of them? Compare their epochs and last zxids."))
ZAB_PHRASE(quizNoServer, 0, QT_TRANSLATE_NOOP("Engine", "None of them"))
ZAB_PHRASE(quizBeliefLargestId, 0, QT_TRANSLATE_NOOP("Engine", "The largest id always wins."))
ZAB_PHRASE(quizBeliefLongestLog, 0, QT_TRANSLATE_NOOP("Engine", "The longest log wins."))
ZAB_PHRASE(quizBeliefNewestRound, 0, QT_TRANSLATE_NOOP("Engine", "The server in the latest election round wins."))
ZAB_PHRASE(quizBeliefMostVotes, 0, QT_TRANSLATE_NOOP("Engine", "The server with the most votes now will win."))
ZAB_PHRASE(quizBeliefFirstInList, 0, QT_TRANSLATE_NOOP("Engine", "The first server in the list becomes the leader."))
ZAB_PHRASE(quizBeliefAnybodyLeads, 0,
           QT_TRANSLATE_NOOP("Engine", "An observer or a server with weight 0 can be the leader."))
ZAB_PHRASE(quizBeliefOrderHolds, 0,
           QT_TRANSLATE_NOOP("Engine", "The newest history wins, even with that rule disabled."))
ZAB_PHRASE(quizBeliefLiving, 0, QT_TRANSLATE_NOOP("Engine", "A majority of the remaining servers is enough."))
ZAB_PHRASE(quizBeliefNeedsAll, 0, QT_TRANSLATE_NOOP("Engine", "An ensemble needs all its servers."))
ZAB_PHRASE(quizBeliefWaitsForLeader, 0, QT_TRANSLATE_NOOP("Engine", "The others wait until their leader comes back."))
ZAB_PHRASE(quizBeliefPartitionStops, 0, QT_TRANSLATE_NOOP("Engine", "Any partition stops the whole ensemble."))
ZAB_PHRASE(quizBeliefTie, 0, QT_TRANSLATE_NOOP("Engine", "Each server votes for itself, so nobody gets a majority."))
ZAB_PHRASE(quizWinsByEpoch, 4,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 outranks %2: epoch %3 is higher than epoch %4, and epochs are compared first."))
ZAB_PHRASE(quizWinsByZxid, 4,
           QT_TRANSLATE_NOOP("Engine", "%1 outranks %2: the epochs are equal, and zxid %3 is newer than zxid %4."))
ZAB_PHRASE(quizWinsById, 4,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 outranks %2 because its id is larger. They are tied on epoch %3 and zxid %4."))
ZAB_PHRASE(quizWinsWithoutOrder, 2,
           QT_TRANSLATE_NOOP("Engine", "%1 outranks %2 on id alone: the rule that compares histories is disabled."))
ZAB_PHRASE(quizCutOffFirst, 3, QT_TRANSLATE_NOOP("Engine", "%2 cannot reach %1. %3"))
ZAB_PHRASE(quizQuorumLeft, 4,
           QT_TRANSLATE_NOOP("Engine", "%1 has a quorum. Its side has %2 of %3 voters and needs %4."))
ZAB_PHRASE(quizNoQuorumLeft, 3,
           QT_TRANSLATE_NOOP(
               "Engine",
               "At most %1 of %2 voters can reach each other, but a quorum is %3. Unavailable voters still count."))
ZAB_PHRASE(quizGroupsLeft, 1,
           QT_TRANSLATE_NOOP("Engine", "The voters on %1's side have enough weight in enough groups to form a quorum."))
ZAB_PHRASE(quizNoGroupsLeft, 0,
           QT_TRANSLATE_NOOP(
               "Engine",
               "No server can gather enough weight in enough groups. Voters that are down or unreachable still count."))
ZAB_PHRASE(quizAskCrashes, 2, QT_TRANSLATE_NOOP("Engine", "We crash %1. Will there be a leader %2 s later?"))
ZAB_PHRASE(
    quizHintQuorum, 0,
    QT_TRANSLATE_NOOP("Engine",
                      "Count the voters that can still reach each other. A quorum is more than half of which total?"))
ZAB_PHRASE(quizAskPartition, 2,
           QT_TRANSLATE_NOOP("Engine", "A partition cuts %1 off from the others. Who will be the leader %2 s later?"))
ZAB_PHRASE(quizLeadsAsBefore, 1, QT_TRANSLATE_NOOP("Engine", "%1, as before"))
ZAB_PHRASE(quizOtherSideLeads, 0, QT_TRANSLATE_NOOP("Engine", "A server on the other side"))
ZAB_PHRASE(quizBothSidesLead, 0, QT_TRANSLATE_NOOP("Engine", "One server on each side"))
ZAB_PHRASE(quizNobody, 0, QT_TRANSLATE_NOOP("Engine", "Nobody"))
ZAB_PHRASE(quizBeliefLeadsUntilCrash, 0, QT_TRANSLATE_NOOP("Engine", "A leader stays the leader until it crashes."))
ZAB_PHRASE(quizBeliefLosersElect, 0,
           QT_TRANSLATE_NOOP("Engine", "Servers that lose their leader elect a new one, and the old one steps down."))
ZAB_PHRASE(quizBeliefEachSide, 0, QT_TRANSLATE_NOOP("Engine", "Each side needs only a majority of its own servers."))
ZAB_PHRASE(quizStepsDown, 2, QT_TRANSLATE_NOOP("Engine", "%1 steps down. %2"))
ZAB_PHRASE(quizNeverStepsDown, 2,
           QT_TRANSLATE_NOOP(
               "Engine",
               "The other side elects %1, but %2 also remains a leader: the rule that makes it step down is disabled."))
ZAB_PHRASE(
    quizHalfIsEnough, 2,
    QT_TRANSLATE_NOOP("Engine",
                      "%1 and %2 are both leaders: with the majority rule disabled, half of the voters form a quorum."))
ZAB_PHRASE(quizAskNewcomer, 2,
           QT_TRANSLATE_NOOP("Engine", "%1 starts. It has a larger id than the leader, %2. What happens?"))
ZAB_PHRASE(quizHintNewcomer, 0,
           QT_TRANSLATE_NOOP("Engine", "How do the others reply when they receive the newcomer's vote?"))
ZAB_PHRASE(quizTakesOver, 2, QT_TRANSLATE_NOOP("Engine", "%1 takes over from %2"))
ZAB_PHRASE(quizJustFollows, 2, QT_TRANSLATE_NOOP("Engine", "%1 simply follows %2"))
ZAB_PHRASE(quizElectedAgain, 1, QT_TRANSLATE_NOOP("Engine", "Everyone votes again, and %1 is reelected"))
ZAB_PHRASE(quizBeliefNewElection, 0, QT_TRANSLATE_NOOP("Engine", "Starting a server always triggers a new election."))
ZAB_PHRASE(
    quizJoins, 2,
    QT_TRANSLATE_NOOP(
        "Engine",
        "%1 learns that a quorum is already following %2, so it joins them. Ids matter only during an election."))
ZAB_PHRASE(quizAskOpenProposal, 2,
           QT_TRANSLATE_NOOP("Engine", "The leader %2 crashes now, before %1 is committed. What happens to %1?"))
ZAB_PHRASE(quizHintOpenProposal, 0,
           QT_TRANSLATE_NOOP(
               "Engine", "Which servers have the proposal, or are about to get it? Will one of them win the election?"))
ZAB_PHRASE(quizIsKept, 0, QT_TRANSLATE_NOOP("Engine", "The next leader commits it"))
ZAB_PHRASE(quizIsDropped, 0, QT_TRANSLATE_NOOP("Engine", "It is permanently discarded"))
ZAB_PHRASE(quizBeliefAlwaysKept, 0, QT_TRANSLATE_NOOP("Engine", "Anything a leader proposes is always kept."))
ZAB_PHRASE(quizBeliefAlwaysLost, 0, QT_TRANSLATE_NOOP("Engine", "A write not committed before a crash is always lost."))
ZAB_PHRASE(quizNewLeaderHasIt, 2,
           QT_TRANSLATE_NOOP("Engine", "The new leader %1 has %2 in its log, and a new leader commits its whole log."))
ZAB_PHRASE(quizNewLeaderLacksIt, 2,
           QT_TRANSLATE_NOOP("Engine", "The new leader %1 does not have %2, and the leader's log defines the history."))
ZAB_PHRASE(quizAskNextZxid, 3,
           QT_TRANSLATE_NOOP(
               "Engine", "The leader %1 crashes after %2. Later, %3 opens a session (a write). What is the next zxid?"))
ZAB_PHRASE(quizHintNextZxid, 0,
           QT_TRANSLATE_NOOP("Engine", "A zxid has two parts. What happens to each when the leader changes?"))
ZAB_PHRASE(quizBeliefCountsOn, 0, QT_TRANSLATE_NOOP("Engine", "A new leader continues the old leader's numbering."))
ZAB_PHRASE(quizBeliefCounterStays, 0, QT_TRANSLATE_NOOP("Engine", "The epoch changes, but the counter keeps going."))
ZAB_PHRASE(quizBeliefCounterZero, 0, QT_TRANSLATE_NOOP("Engine", "The first write of an epoch has counter 0."))
ZAB_PHRASE(quizBeliefEpochPlusOne, 0, QT_TRANSLATE_NOOP("Engine", "The epoch always increases by exactly one."))
ZAB_PHRASE(quizNewEpoch, 2,
           QT_TRANSLATE_NOOP(
               "Engine", "The new leader %1 starts a new epoch, %2, and the first write of an epoch has counter 1."))
ZAB_PHRASE(quizAskWrite, 3,
           QT_TRANSLATE_NOOP("Engine", "%1, connected to %2, now creates %3. Will it get an OK within 1 s?"))
ZAB_PHRASE(quizAskSlowDisks, 3,
           QT_TRANSLATE_NOOP("Engine", "An fsync now takes 2 s on %1. %2 creates %3. Will it get an OK within 1 s?"))
ZAB_PHRASE(
    quizHintAcks, 0,
    QT_TRANSLATE_NOOP("Engine",
                      "Which voters can get the write to disk and tell the leader in time? Are there enough of them?"))
ZAB_PHRASE(quizBeliefAllAck, 0, QT_TRANSLATE_NOOP("Engine", "Every voter must acknowledge a write."))
ZAB_PHRASE(quizBeliefLeadersDisk, 0, QT_TRANSLATE_NOOP("Engine", "A write always waits for the leader's disk."))
ZAB_PHRASE(quizBeliefLeaderIsEnough, 0, QT_TRANSLATE_NOOP("Engine", "A write is done as soon as the leader has it."))
ZAB_PHRASE(quizBeliefOwnServerWrites, 0,
           QT_TRANSLATE_NOOP("Engine", "A client's server can complete a write on its own."))
ZAB_PHRASE(
    quizCommittedBy, 3,
    QT_TRANSLATE_NOOP(
        "Engine",
        "%1 is committed with ACKs from %2 of %3 voters. That is a quorum, so the leader does not wait for the rest."))
ZAB_PHRASE(
    quizAcksMissing, 3,
    QT_TRANSLATE_NOOP(
        "Engine",
        "ACKs for %1: %2 so far, %3 needed. Without a quorum, the write is not committed, and the client gets no OK."))
ZAB_PHRASE(quizAcksWaitForDisks, 3,
           QT_TRANSLATE_NOOP(
               "Engine",
               "ACKs for %1: %2 so far, %3 needed. A server acknowledges a write only after its fsync finishes."))
ZAB_PHRASE(quizCannotForward, 2,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 must forward every write to the leader %2, but the link between them is cut."))
ZAB_PHRASE(quizAskApplied, 2,
           QT_TRANSLATE_NOOP(
               "Engine", "%1 creates %2. At the moment the leader commits it, which servers have it in their tree?"))
ZAB_PHRASE(quizHintApplied, 0, QT_TRANSLATE_NOOP("Engine", "How does a follower learn that a proposal is committed?"))
ZAB_PHRASE(quizOnlyLeaders, 0, QT_TRANSLATE_NOOP("Engine", "Only the leader"))
ZAB_PHRASE(quizThoseOfQuorum, 0, QT_TRANSLATE_NOOP("Engine", "A quorum of servers"))
ZAB_PHRASE(quizAllTrees, 0, QT_TRANSLATE_NOOP("Engine", "All running servers"))
ZAB_PHRASE(quizBeliefAckIsApplied, 0,
           QT_TRANSLATE_NOOP("Engine", "A server that has sent its ACK has applied the write."))
ZAB_PHRASE(quizBeliefAppliedEverywhere, 0,
           QT_TRANSLATE_NOOP("Engine", "A committed write has been applied on all servers."))
ZAB_PHRASE(
    quizCommitTravels, 2,
    QT_TRANSLATE_NOOP(
        "Engine",
        "Here, %1 applies %2 immediately (a real leader may take a moment). The others wait until they learn of the commit."))
ZAB_PHRASE(quizAskSyncAfterStart, 2,
           QT_TRANSLATE_NOOP("Engine", "%1 starts. How does the leader %2 bring %1 up to date?"))
ZAB_PHRASE(quizAskSyncAfterHeal, 2,
           QT_TRANSLATE_NOOP("Engine", "%1's links are healed. How does the leader %2 bring %1 up to date?"))
ZAB_PHRASE(quizHintSync, 0,
           QT_TRANSLATE_NOOP("Engine", "Where does that server's log end? Is its last entry in the leader's log?"))
ZAB_PHRASE(quizByDiff, 0, QT_TRANSLATE_NOOP("Engine", "DIFF: it gets only what it missed"))
ZAB_PHRASE(quizByTrunc, 0, QT_TRANSLATE_NOOP("Engine", "TRUNC: its log is truncated first"))
ZAB_PHRASE(quizBySnap, 0, QT_TRANSLATE_NOOP("Engine", "SNAP: it gets the whole tree"))
ZAB_PHRASE(quizBeliefAlwaysDiff, 0,
           QT_TRANSLATE_NOOP("Engine", "The leader can always pick up where a server left off."))
ZAB_PHRASE(quizBeliefAlwaysTrunc, 0, QT_TRANSLATE_NOOP("Engine", "A returning server always has its log truncated."))
ZAB_PHRASE(quizBeliefAlwaysSnap, 0, QT_TRANSLATE_NOOP("Engine", "A returning server always gets the whole tree."))
ZAB_PHRASE(quizSyncEqual, 2,
           QT_TRANSLATE_NOOP("Engine",
                             "%1's log ends at %2, and it has not missed any commits, so an empty DIFF is enough."))
ZAB_PHRASE(quizSyncDiff, 3,
           QT_TRANSLATE_NOOP(
               "Engine",
               "%1's log ends at %2, and the leader can continue from there, so a DIFF sends the rest, up to %3."))
ZAB_PHRASE(quizSyncTrunc, 3,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 has %2, which the leader has not committed, so TRUNC cuts %1's log back to %3."))
ZAB_PHRASE(quizSyncAcrossEpochs, 2,
           QT_TRANSLATE_NOOP(
               "Engine",
               "%1 has %2, but the leader lacks it and has entries from a later epoch, so SNAP sends the whole tree."))
ZAB_PHRASE(
    quizSyncSnap, 2,
    QT_TRANSLATE_NOOP(
        "Engine",
        "%1's log ends at %2, and the leader cannot fill the gap from its own log, so SNAP sends the whole tree."))
ZAB_PHRASE(quizAskRead, 3, QT_TRANSLATE_NOOP("Engine", "%1, connected to %2, now reads %3. What does %1 get?"))
ZAB_PHRASE(quizAskReadAfterCut, 4,
           QT_TRANSLATE_NOOP("Engine", "We cut off %1. %2 creates %3, then %4 reads it from %1. What does %4 get?"))
ZAB_PHRASE(quizAskSyncedRead, 4,
           QT_TRANSLATE_NOOP(
               "Engine", "We cut off %1. %2 creates %3, then %4 calls sync and reads it from %1. What does %4 get?"))
ZAB_PHRASE(quizHintRead, 0,
           QT_TRANSLATE_NOOP("Engine",
                             "Which of these requests can a server handle on its own, and which need the leader?"))
ZAB_PHRASE(quizGetsData, 1, QT_TRANSLATE_NOOP("Engine", "The value %1"))
ZAB_PHRASE(quizGetsEmptyData, 0, QT_TRANSLATE_NOOP("Engine", "The znode, with empty data"))
ZAB_PHRASE(quizGetsNoNode, 0, QT_TRANSLATE_NOOP("Engine", "NONODE: there is no such znode"))
ZAB_PHRASE(quizGetsNoReply, 0, QT_TRANSLATE_NOOP("Engine", "No reply within 1 s"))
ZAB_PHRASE(quizBeliefFresh, 0, QT_TRANSLATE_NOOP("Engine", "Reads are always fresh."))
ZAB_PHRASE(quizBeliefReadAsksLeader, 0,
           QT_TRANSLATE_NOOP("Engine", "A server asks the leader before it answers a read."))
ZAB_PHRASE(quizBeliefSyncIsLocal, 0, QT_TRANSLATE_NOOP("Engine", "A server handles sync on its own, like a read."))
ZAB_PHRASE(quizReadsOwnTree, 2,
           QT_TRANSLATE_NOOP("Engine", "%1 serves reads from its own tree and has not applied %2 yet."))
ZAB_PHRASE(quizSyncWaits, 1,
           QT_TRANSLATE_NOOP(
               "Engine",
               "The sync request must go to the leader, which %1 cannot reach. The read is queued behind the sync."))
ZAB_PHRASE(quizOwns, 2, QT_TRANSLATE_NOOP("Engine", "%1 owns the ephemeral znode %2"))
ZAB_PHRASE(quizOwnsOne, 1, QT_TRANSLATE_NOOP("Engine", "%1 owns an ephemeral znode"))
ZAB_PHRASE(quizThatZnode, 0, QT_TRANSLATE_NOOP("Engine", "the znode"))
ZAB_PHRASE(quizCreatesEphemeral, 2, QT_TRANSLATE_NOOP("Engine", "%1 creates ephemeral znode %2"))
ZAB_PHRASE(quizAskAfterCrash, 4,
           QT_TRANSLATE_NOOP("Engine", "%1 and crashes (session timeout %2 s). Is %3 there %4 s later?"))
ZAB_PHRASE(quizAskAfterClose, 4,
           QT_TRANSLATE_NOOP("Engine", "%1 and calls close (session timeout %2 s). Is %3 there %4 s later?"))
ZAB_PHRASE(quizHintSession, 0,
           QT_TRANSLATE_NOOP("Engine", "An ephemeral znode belongs to a session. Who ends a session, and when?"))
ZAB_PHRASE(quizBeliefVanishes, 0,
           QT_TRANSLATE_NOOP("Engine", "An ephemeral znode vanishes as soon as its client is gone."))
ZAB_PHRASE(quizBeliefWaitsForTimeout, 0,
           QT_TRANSLATE_NOOP("Engine", "An ephemeral znode always stays until the session times out."))
ZAB_PHRASE(quizBeliefOnlyOwnerDeletes, 0, QT_TRANSLATE_NOOP("Engine", "A znode stays until a client deletes it."))
ZAB_PHRASE(
    quizSessionLives, 2,
    QT_TRANSLATE_NOOP("Engine",
                      "A crash ends %1's connection, not its session. The leader waits for the %2 s session timeout."))
ZAB_PHRASE(quizSessionClosed, 1,
           QT_TRANSLATE_NOOP(
               "Engine", "Calling close ends %1's session immediately. The same write deletes its ephemeral znodes."))
ZAB_PHRASE(
    quizSessionExpired, 2,
    QT_TRANSLATE_NOOP(
        "Engine",
        "The leader has not heard from %1 for %2 s, so it commits a write that ends the session and deletes the znode."))
ZAB_PHRASE(quizAskWatch, 3,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 has set a watch on %2. %3 updates %2 twice. How many times is the watcher called?"))
ZAB_PHRASE(quizAskPersistentWatch, 3,
           QT_TRANSLATE_NOOP(
               "Engine", "%1 has a persistent watch on %2. %3 updates %2 twice. How many times does the watch fire?"))
ZAB_PHRASE(quizAskNewWatch, 2,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 creates %2, watches it, and updates it twice. How many times is the watcher called?"))
ZAB_PHRASE(quizAskNewPersistentWatch, 2,
           QT_TRANSLATE_NOOP(
               "Engine", "%1 creates %2, adds a persistent watch, and sets it twice. How often does the watch fire?"))
ZAB_PHRASE(quizHintWatch, 0, QT_TRANSLATE_NOOP("Engine", "What happens to this kind of watch after it fires?"))
ZAB_PHRASE(quizNever, 0, QT_TRANSLATE_NOOP("Engine", "Never"))
ZAB_PHRASE(quizOnce, 0, QT_TRANSLATE_NOOP("Engine", "Once"))
ZAB_PHRASE(quizTwice, 0, QT_TRANSLATE_NOOP("Engine", "Twice"))
ZAB_PHRASE(quizBeliefOwnChanges, 0, QT_TRANSLATE_NOOP("Engine", "A client is not notified of its own changes."))
ZAB_PHRASE(quizBeliefEveryWatchOnce, 0, QT_TRANSLATE_NOOP("Engine", "Every kind of watch fires only once."))
ZAB_PHRASE(quizBeliefEveryChange, 0, QT_TRANSLATE_NOOP("Engine", "A watch delivers every change."))
ZAB_PHRASE(
    quizWatchIsUsedUp, 1,
    QT_TRANSLATE_NOOP(
        "Engine",
        "The first change uses up the watch. %1 has not set a new one, so it is not notified of the second change."))
ZAB_PHRASE(quizWatchStays, 1,
           QT_TRANSLATE_NOOP("Engine",
                             "A persistent watch stays in place after it fires, so %1 is notified of both changes."))
ZAB_PHRASE(quizAskRelease, 2, QT_TRANSLATE_NOOP("Engine", "%1 releases the lock on %2. Which client gets it?"))
ZAB_PHRASE(quizAskHolderCrash, 3,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 crashes while holding the lock on %2 (session timeout %3 s). Who holds it 2 s later?"))
ZAB_PHRASE(quizHintLock, 0,
           QT_TRANSLATE_NOOP(
               "Engine",
               "Look at the znodes under the lock. Which has the lowest sequence number, and when is it deleted?"))
ZAB_PHRASE(quizNoClient, 0, QT_TRANSLATE_NOOP("Engine", "None of the waiting clients"))
// "Nobody" is for servers, and its translations say that there is no leader.
ZAB_PHRASE(quizNoClientAtAll, 0, QT_TRANSLATE_NOOP("Engine", "No client"))
ZAB_PHRASE(quizBeliefLockIsFreed, 0, QT_TRANSLATE_NOOP("Engine", "A lock is free as soon as its holder crashes."))
ZAB_PHRASE(quizBeliefRace, 0, QT_TRANSLATE_NOOP("Engine", "Clients race, and one connected to the leader wins."))
ZAB_PHRASE(quizBeliefLastAsker, 0, QT_TRANSLATE_NOOP("Engine", "The client that asked last is served first."))
ZAB_PHRASE(quizBeliefLowestClient, 0, QT_TRANSLATE_NOOP("Engine", "The client with the lowest id goes first."))
ZAB_PHRASE(quizBeliefAskAgain, 0, QT_TRANSLATE_NOOP("Engine", "A waiting client must ask again to get the lock."))
ZAB_PHRASE(
    quizLowestNumber, 2,
    QT_TRANSLATE_NOOP(
        "Engine",
        "%1's znode now has the lowest sequence number, %2. The lock is granted in order, not to the fastest client."))
ZAB_PHRASE(quizHoldersZnodeStays, 1,
           QT_TRANSLATE_NOOP("Engine", "%1's znode is still first in line: it stays until the session expires."))
ZAB_PHRASE(quizAskHerd, 3,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 releases the lock on %2 while %3 clients are waiting. How many of them wake up?"))
ZAB_PHRASE(quizHintHerd, 0, QT_TRANSLATE_NOOP("Engine", "Which znode does each waiting client watch?"))
ZAB_PHRASE(quizNoneWakes, 0, QT_TRANSLATE_NOOP("Engine", "None"))
ZAB_PHRASE(quizOneWakes, 0, QT_TRANSLATE_NOOP("Engine", "One"))
ZAB_PHRASE(quizAllWake, 0, QT_TRANSLATE_NOOP("Engine", "All of them"))
ZAB_PHRASE(quizBeliefPolling, 0, QT_TRANSLATE_NOOP("Engine", "Waiting clients are not notified, so they keep polling."))
ZAB_PHRASE(quizBeliefOnlyNext, 0,
           QT_TRANSLATE_NOOP("Engine", "ZooKeeper knows who is next and wakes only that client."))
ZAB_PHRASE(quizBeliefHerd, 0, QT_TRANSLATE_NOOP("Engine", "Releasing a lock wakes every waiting client."))
ZAB_PHRASE(quizOneWatches, 2,
           QT_TRANSLATE_NOOP("Engine", "Only %1 watches %2's znode. Each client watches only the one ahead of it."))
ZAB_PHRASE(
    quizAllWatch, 1,
    QT_TRANSLATE_NOOP(
        "Engine",
        "With this naive lock, every waiting client watches %1's znode. They all wake up, but only one gets the lock."))
