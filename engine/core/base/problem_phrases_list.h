// SPDX-License-Identifier: GPL-3.0-or-later
// The part of phrases_list.h from which problems are made, by skill. A text uses only the terms that the two hours have
// introduced at the first stop with that skill.

ZAB_PHRASE(skillQuorum, 0, QT_TRANSLATE_NOOP("Engine", "Quorum"))
ZAB_PHRASE(skillCommit, 0, QT_TRANSLATE_NOOP("Engine", "Commit"))
ZAB_PHRASE(skillZxid, 0, QT_TRANSLATE_NOOP("Engine", "Zxids"))
ZAB_PHRASE(skillElection, 0, QT_TRANSLATE_NOOP("Engine", "Election"))
ZAB_PHRASE(skillRead, 0, QT_TRANSLATE_NOOP("Engine", "Reads"))
ZAB_PHRASE(skillWatch, 0, QT_TRANSLATE_NOOP("Engine", "Watches"))
ZAB_PHRASE(skillLock, 0, QT_TRANSLATE_NOOP("Engine", "Locks"))
ZAB_PHRASE(skillCatchingUp, 0, QT_TRANSLATE_NOOP("Engine", "Catching up"))
ZAB_PHRASE(skillVote, 0, QT_TRANSLATE_NOOP("Engine", "Votes"))
ZAB_PHRASE(skillSurvival, 0, QT_TRANSLATE_NOOP("Engine", "Surviving writes"))
ZAB_PHRASE(skillSession, 0, QT_TRANSLATE_NOOP("Engine", "Sessions"))
ZAB_PHRASE(problemTitle, 2, QT_TRANSLATE_NOOP("Engine", "Your turn: %1 (no. %2)"))
ZAB_PHRASE(problemAskCrashes, 2, QT_TRANSLATE_NOOP("Engine", "We crash %1. Can clients still write through %2?"))
ZAB_PHRASE(problemAskSplit, 2,
           QT_TRANSLATE_NOOP("Engine", "The network cuts %1 off from the rest. Can clients still write through %2?"))
ZAB_PHRASE(problemAskCrashesAndSplit, 3,
           QT_TRANSLATE_NOOP("Engine",
                             "We crash %1. The network cuts %2 off from the rest. Can clients still write through %3?"))
ZAB_PHRASE(problemHintQuorum, 0,
           QT_TRANSLATE_NOOP("Engine", "How many servers does a quorum need? How many can that server reach?"))
ZAB_PHRASE(problemGoesOn, 4,
           QT_TRANSLATE_NOOP(
               "Engine", "Writes continue. Counting itself, %1 reaches %2 of the %3 servers, and a quorum needs %4."))
ZAB_PHRASE(
    problemStops, 4,
    QT_TRANSLATE_NOOP(
        "Engine",
        "Writes through %1 stop. Counting itself, %1 reaches %2 of the %3 servers. A quorum needs %4, even if some have crashed."))
ZAB_PHRASE(
    problemGoesOnByVotes, 4,
    QT_TRANSLATE_NOOP(
        "Engine",
        "Writes continue. Counting itself, %1 reaches %2 of the %3 servers that vote. A quorum needs %4, and observers don't count."))
ZAB_PHRASE(
    problemStopsByVotes, 4,
    QT_TRANSLATE_NOOP(
        "Engine",
        "Writes through %1 stop. Counting itself, it reaches %2 of the %3 servers that vote. A quorum needs %4, and observers don't count."))
ZAB_PHRASE(problemSideIsShort, 2,
           QT_TRANSLATE_NOOP("Engine", "A write needs %1 servers, but only %2 can count toward it."))
ZAB_PHRASE(problemSideIsEnough, 3,
           QT_TRANSLATE_NOOP("Engine", "%1 are %2 of the %3 servers that count, so no other server is needed."))
ZAB_PHRASE(
    problemSideElects, 3,
    QT_TRANSLATE_NOOP("Engine",
                      "The old leader is not needed. %1 are %2 of the %3 servers that count, so they elect a new one."))
ZAB_PHRASE(problemBeliefLeaderNeeded, 0, QT_TRANSLATE_NOOP("Engine", "Writes end for good when the leader is lost."))
ZAB_PHRASE(problemBeliefObserversCount, 0, QT_TRANSLATE_NOOP("Engine", "Observers count toward a quorum."))
ZAB_PHRASE(problemAskAllStart, 0,
           QT_TRANSLATE_NOOP("Engine", "We start all servers together. Pick the one that will lead."))
ZAB_PHRASE(problemAskSomeStart, 1,
           QT_TRANSLATE_NOOP("Engine", "We start %1 together, and leave the rest off. Pick the server that will lead."))
ZAB_PHRASE(problemAskOneStarts, 1,
           QT_TRANSLATE_NOOP("Engine", "We start %1, and leave the rest off. Pick the server that will lead."))
ZAB_PHRASE(problemHintElection, 0,
           QT_TRANSLATE_NOOP(
               "Engine",
               "Are enough servers running? If so, compare their last zxids: first the epoch, then the counter."))
ZAB_PHRASE(problemWinsByZxid, 2,
           QT_TRANSLATE_NOOP(
               "Engine",
               "%1 leads. Of the running servers, it had the newest last zxid, %2. The id would only break a tie."))
ZAB_PHRASE(problemWinsByEpoch, 4,
           QT_TRANSLATE_NOOP(
               "Engine", "%1 leads, with %2. %3's log was no shorter, but it ended at %4, and the epoch counts first."))
ZAB_PHRASE(problemWinsTie, 3,
           QT_TRANSLATE_NOOP(
               "Engine",
               "%1 leads. Of the running servers, %2 had the newest last zxid, %3. The largest id breaks the tie."))
ZAB_PHRASE(problemLosesByCounter, 4, QT_TRANSLATE_NOOP("Engine", "%1 had only %2, and %3 had %4."))
ZAB_PHRASE(problemLosesByEpoch, 5,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 had only %2, and %3 had %4. Epoch %5 outranks any counter of an older epoch."))
ZAB_PHRASE(problemLosesById, 3, QT_TRANSLATE_NOOP("Engine", "%1 and %2 both had %3, and then the larger id wins: %2."))
ZAB_PHRASE(problemStaysOff, 1, QT_TRANSLATE_NOOP("Engine", "%1 stays off, and only a running server can be elected."))
ZAB_PHRASE(problemLacksVotes, 3, QT_TRANSLATE_NOOP("Engine", "%1 would need %2 votes, and it can get only %3."))
ZAB_PHRASE(problemStartersElect, 3,
           QT_TRANSLATE_NOOP("Engine", "%1 of the %2 servers run, which is a quorum. They elect %3."))
ZAB_PHRASE(problemTooFew, 3,
           QT_TRANSLATE_NOOP("Engine", "Nobody leads. A quorum needs %1 of the %2 servers, and we started only %3."))
ZAB_PHRASE(problemBeliefOffLeads, 0, QT_TRANSLATE_NOOP("Engine", "A server that is off can be elected."))
ZAB_PHRASE(
    problemAskVote, 4,
    QT_TRANSLATE_NOOP(
        "Engine",
        "%1 is in round %2, and votes for itself. %3's vote for itself, from round %4, arrives. Whom does %1 vote for right after that?"))
ZAB_PHRASE(problemHintVote, 0,
           QT_TRANSLATE_NOOP("Engine",
                             "Are both votes from the same round? If so, compare the epoch, then the zxid, then myid."))
ZAB_PHRASE(
    problemIgnoresRound, 3,
    QT_TRANSLATE_NOOP(
        "Engine",
        "%1 keeps its vote, and ignores one from round %3. But it tells the sender about round %2, where the better vote then wins."))
ZAB_PHRASE(
    problemVotesByEpoch, 4,
    QT_TRANSLATE_NOOP(
        "Engine",
        "%1 votes for %2. Both votes are from one round, and epoch %3 is newer than epoch %4, whatever the ids are."))
ZAB_PHRASE(
    problemVotesByZxid, 4,
    QT_TRANSLATE_NOOP(
        "Engine",
        "%1 votes for %2. The rounds and the epochs are equal, and zxid %3 is newer than zxid %4, whatever the ids are."))
ZAB_PHRASE(problemVotesById, 2,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 votes for %2. The rounds, the epochs and the zxids are equal, so the larger id wins."))
ZAB_PHRASE(
    problemRoundIsOver, 4,
    QT_TRANSLATE_NOOP("Engine",
                      "%1's vote is from round %2, and %3 is already in round %4, so the two are not even compared."))
ZAB_PHRASE(problemBeliefOldRound, 0, QT_TRANSLATE_NOOP("Engine", "A vote from an older round counts."))
ZAB_PHRASE(problemBeliefIdFirst, 0, QT_TRANSLATE_NOOP("Engine", "Votes are compared by id first."))
ZAB_PHRASE(problemAskCommit, 0,
           QT_TRANSLATE_NOOP(
               "Engine",
               "The disks have different speeds. C1 creates /a. Pick the server whose ACK completes the quorum."))
ZAB_PHRASE(problemHintCommit, 0,
           QT_TRANSLATE_NOOP("Engine",
                             "Sort the five disks by speed, including the leader's. How many of them make a quorum?"))
ZAB_PHRASE(
    problemThirdAck, 3,
    QT_TRANSLATE_NOOP(
        "Engine",
        "%1's ACK is the third, after %2's and %3's, and 3 of 5 are a quorum. Even the leader counts only after its disk is done."))
ZAB_PHRASE(problemAckIsEarly, 4,
           QT_TRANSLATE_NOOP(
               "Engine", "%1's disk takes %2 ms, so its ACK is one of the first two. The third is %3's, after %4 ms."))
ZAB_PHRASE(problemAckIsLate, 4,
           QT_TRANSLATE_NOOP("Engine",
                             "%1's disk takes %2 ms, and nobody waits for it. The third ACK is %3's, after %4 ms."))
ZAB_PHRASE(problemBeliefAllAck, 0, QT_TRANSLATE_NOOP("Engine", "Every server must acknowledge a write."))
ZAB_PHRASE(problemBeliefLeaderAtOnce, 0,
           QT_TRANSLATE_NOOP("Engine", "The leader counts itself before its disk is done."))
ZAB_PHRASE(problemAskAfterFollower, 1,
           QT_TRANSLATE_NOOP("Engine", "%1 crashes. A little later, C1 writes. Which zxid does that write get?"))
ZAB_PHRASE(problemAskAfterLeader, 1,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 crashes. Once there is a leader, C1 writes. Which zxid does that write get?"))
ZAB_PHRASE(
    problemAskAfterTwoLeaders, 1,
    QT_TRANSLATE_NOOP(
        "Engine",
        "%1 crashes, and so does the next leader. Once a third leader takes over, C1 writes. Which zxid does the write get?"))
ZAB_PHRASE(
    problemHintZxid, 0,
    QT_TRANSLATE_NOOP("Engine",
                      "How many new leaders are there before the write? What does each do to the two parts of a zxid?"))
ZAB_PHRASE(problemSameEpoch, 1,
           QT_TRANSLATE_NOOP(
               "Engine", "It gets %1. Only a follower crashed, so the epoch stays, and the counter goes up by one."))
ZAB_PHRASE(problemNewEpoch, 2,
           QT_TRANSLATE_NOOP("Engine",
                             "It gets %1. The new leader begins epoch %2, and the counter starts again at 1."))
ZAB_PHRASE(
    problemTwoEpochs, 1,
    QT_TRANSLATE_NOOP(
        "Engine",
        "It gets %1. Each new leader begins an epoch, even one that never writes, and the counter starts again at 1."))
ZAB_PHRASE(problemEpochIsOver, 3,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 belongs to epoch %2, which ends when its leader crashes. The write is in epoch %3."))
ZAB_PHRASE(problemEpochIsAhead, 3,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 needs epoch %2, but only a new leader begins an epoch. The write is in epoch %3."))
ZAB_PHRASE(problemCounterRestarts, 2,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 has the right epoch, but it keeps the old counter. Epoch %2 counts from 1 again."))
ZAB_PHRASE(problemBeliefCrashIsEpoch, 0, QT_TRANSLATE_NOOP("Engine", "Every crash begins a new epoch."))
ZAB_PHRASE(problemBeliefEmptyEpoch, 0, QT_TRANSLATE_NOOP("Engine", "An epoch without a write does not count."))
ZAB_PHRASE(problemAskPrinted, 0,
           QT_TRANSLATE_NOOP("Engine",
                             "C1 writes once more. How will ZooKeeper print the zxid of that write, in hexadecimal?"))
ZAB_PHRASE(problemHintPrinted, 0,
           QT_TRANSLATE_NOOP(
               "Engine", "The counter takes the last eight digits. In hexadecimal, 10 is a, 15 is f, and 16 is 10."))
ZAB_PHRASE(problemIsPrinted, 4,
           QT_TRANSLATE_NOOP(
               "Engine", "%1 is printed as %2: the epoch, %3, and then the counter, %4, as eight hexadecimal digits."))
ZAB_PHRASE(problemIsDecimal, 3,
           QT_TRANSLATE_NOOP("Engine", "%1 has the counter, %2, in decimal. In hexadecimal, that is %3."))
ZAB_PHRASE(problemIsUnpadded, 3,
           QT_TRANSLATE_NOOP("Engine", "%1 is too short. The counter, %2, always takes eight digits: %3."))
ZAB_PHRASE(problemIsSwapped, 3,
           QT_TRANSLATE_NOOP("Engine", "%1 begins with the counter, %2. The epoch, %3, comes first."))
ZAB_PHRASE(problemBeliefDecimal, 0, QT_TRANSLATE_NOOP("Engine", "The counter is printed in decimal."))
ZAB_PHRASE(problemBeliefNoPadding, 0, QT_TRANSLATE_NOOP("Engine", "The counter takes only the digits that it needs."))
ZAB_PHRASE(problemBeliefCounterFirst, 0, QT_TRANSLATE_NOOP("Engine", "The counter comes before the epoch."))
ZAB_PHRASE(problemAskKept, 2,
           QT_TRANSLATE_NOOP(
               "Engine",
               "%1 (the leader) and %2 crash, and nothing in flight arrives. Pick the last write that will be kept."))
ZAB_PHRASE(problemHintKept, 0,
           QT_TRANSLATE_NOOP(
               "Engine", "Which of the remaining servers wins the election? What does a new leader do with its log?"))
ZAB_PHRASE(
    problemIsKept, 2,
    QT_TRANSLATE_NOOP(
        "Engine",
        "%1 is the last write that is kept. %2 has the newest log that is left, so it leads, and commits that whole log."))
ZAB_PHRASE(problemMoreIsKept, 3,
           QT_TRANSLATE_NOOP(
               "Engine",
               "%1 is kept, but it is not the last. %2 survives with %3, and a new leader commits all that it has."))
ZAB_PHRASE(problemIsLost, 3,
           QT_TRANSLATE_NOOP(
               "Engine", "Only the servers that crash have %1. The newest log that is left is %2's, which ends at %3."))
ZAB_PHRASE(
    problemAskCatchingUp, 2,
    QT_TRANSLATE_NOOP(
        "Engine",
        "%1 starts. The leader, %2, is set to resend only its last 500 writes. How does it bring %1 up to date?"))
ZAB_PHRASE(problemHintCatchingUp, 0,
           QT_TRANSLATE_NOOP(
               "Engine",
               "Is it too far behind? Is its last entry in the leader's committed log? Does that have a later epoch?"))
ZAB_PHRASE(problemGetsDiff, 3,
           QT_TRANSLATE_NOOP(
               "Engine",
               "%1's log ended at %2, and the leader can continue from there, so a DIFF sends the rest, up to %3."))
ZAB_PHRASE(
    problemTruncates, 3,
    QT_TRANSLATE_NOOP(
        "Engine",
        "The leader's log lacks %1's %2, and has no writes of a later epoch. So TRUNC cuts %1's log back to %3."))
ZAB_PHRASE(problemSnapAcrossEpochs, 2,
           QT_TRANSLATE_NOOP(
               "Engine",
               "%1 had %2, but the leader lacks it and has entries from a later epoch, so SNAP sends the whole tree."))
ZAB_PHRASE(
    problemSnapOfFar, 3,
    QT_TRANSLATE_NOOP(
        "Engine",
        "%1's log ended at %2, and the leader is at %3. That is too far for a DIFF, so SNAP sends the whole tree."))
ZAB_PHRASE(problemDiffOnlyAdds, 2,
           QT_TRANSLATE_NOOP("Engine",
                             "A DIFF can only add writes. %1's %2 is not in the leader's log, so it has to go."))
ZAB_PHRASE(problemNothingToCut, 2,
           QT_TRANSLATE_NOOP("Engine", "%1's last write, %2, is in the leader's log too, so there is nothing to cut."))
ZAB_PHRASE(problemLacksFew, 2,
           QT_TRANSLATE_NOOP(
               "Engine", "%1 has missed %2 writes, and the leader can resend 500. It need not send the whole tree."))
ZAB_PHRASE(problemLacksTooMany, 2,
           QT_TRANSLATE_NOOP("Engine", "%1 has missed %2 writes, and the leader can resend only 500."))
ZAB_PHRASE(
    problemCutIsEnough, 3,
    QT_TRANSLATE_NOOP("Engine",
                      "%1's %2 and the leader's last write, %3, are from one epoch, so it is enough to cut the log."))
ZAB_PHRASE(problemCutCrossesEpochs, 3,
           QT_TRANSLATE_NOOP("Engine",
                             "%1's %2 has to go, but the leader has writes of epoch %3. So it sends SNAP instead."))
ZAB_PHRASE(problemBeliefBehindIsSnap, 0, QT_TRANSLATE_NOOP("Engine", "A server that has missed writes needs a SNAP."))
ZAB_PHRASE(problemBeliefAlwaysTrunc, 0,
           QT_TRANSLATE_NOOP(
               "Engine",
               "A server with extra writes always gets a TRUNC. Many books say so, but that changed in ZooKeeper 3.5."))
ZAB_PHRASE(problemBeliefSnapIsFar, 0, QT_TRANSLATE_NOOP("Engine", "SNAP is only for servers that are far behind."))
ZAB_PHRASE(problemAskRead, 1,
           QT_TRANSLATE_NOOP("Engine",
                             "The price has changed twice. Right now, C2 reads /price from %1. What does it get?"))
ZAB_PHRASE(problemAskSyncedRead, 1,
           QT_TRANSLATE_NOOP(
               "Engine",
               "The price has changed twice. Right now, C2 sends %1 a sync, and then reads /price. What does it get?"))
ZAB_PHRASE(
    problemAskReadBesideSync, 1,
    QT_TRANSLATE_NOOP(
        "Engine",
        "The price has changed twice. Right now, C3 sends %1 a sync, and C2 reads /price there. What does C2 get?"))
ZAB_PHRASE(problemHintRead, 0,
           QT_TRANSLATE_NOOP("Engine",
                             "Which server replies, and what is in its tree? Does anything make this read wait?"))
ZAB_PHRASE(problemPrice, 1, QT_TRANSLATE_NOOP("Engine", "A price of %1"))
ZAB_PHRASE(problemReadsStale, 2,
           QT_TRANSLATE_NOOP(
               "Engine", "C2 gets %1. %2 replies from its own tree, without asking the leader, so the read is stale."))
ZAB_PHRASE(problemReadsFresh, 2,
           QT_TRANSLATE_NOOP("Engine",
                             "C2 gets %1. %2 replies from its own tree, which happens to have the latest write."))
ZAB_PHRASE(problemReadsAfterSync, 2,
           QT_TRANSLATE_NOOP(
               "Engine",
               "C2 gets %1. Its read waits for its own sync, which returns once %2 has caught up with the leader."))
ZAB_PHRASE(problemReadsBesideSync, 2,
           QT_TRANSLATE_NOOP(
               "Engine",
               "C2 gets %1. A sync holds back only its own client, so %2 replies to C2 at once, from its own tree."))
ZAB_PHRASE(problemPriceIsOnItsWay, 3,
           QT_TRANSLATE_NOOP("Engine", "The price of %1 has not reached %2 yet, whose tree still has %3."))
ZAB_PHRASE(problemOthersSyncWaits, 3,
           QT_TRANSLATE_NOOP("Engine", "The price of %1 has not reached %2 yet. Only C3 waits for it, so C2 gets %3."))
ZAB_PHRASE(problemPriceIsReplaced, 3, QT_TRANSLATE_NOOP("Engine", "%1 is an earlier price. %2's tree already has %3."))
ZAB_PHRASE(problemSyncWaitsFor, 3,
           QT_TRANSLATE_NOOP(
               "Engine", "The price of %1 is older than the leader's %3, and C2's sync waits until %2 has caught up."))
ZAB_PHRASE(problemBeliefSyncForAll, 0, QT_TRANSLATE_NOOP("Engine", "One sync makes reads fresh for every client."))
ZAB_PHRASE(
    problemAskAfterCrash, 2,
    QT_TRANSLATE_NOOP(
        "Engine",
        "C1's session timeout is %1 s. C1 crashes, and stays down. Is its ephemeral /job still there %2 s later?"))
ZAB_PHRASE(
    problemAskAfterServerCrash, 3,
    QT_TRANSLATE_NOOP(
        "Engine",
        "C1 knows all servers, and uses %3, which crashes. Its session timeout is %1 s. Is its ephemeral /job there %2 s later?"))
ZAB_PHRASE(problemAskAfterClose, 2,
           QT_TRANSLATE_NOOP(
               "Engine",
               "C1's session timeout is %1 s. C1 closes its session. Is its ephemeral /job still there %2 s later?"))
ZAB_PHRASE(
    problemSessionMoves, 1,
    QT_TRANSLATE_NOOP("Engine",
                      "/job stays. C1 moved to another server within its timeout of %1 s, so its session never ended."))
ZAB_PHRASE(problemSilenceIsShorter, 2,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 s is less than the timeout of %2 s, so the session still lives, and /job with it."))
ZAB_PHRASE(problemSilenceIsLonger, 2,
           QT_TRANSLATE_NOOP("Engine",
                             "%1 s is more than the timeout of %2 s, so the session expires, and /job goes with it."))
ZAB_PHRASE(problemSessionIsShared, 2,
           QT_TRANSLATE_NOOP("Engine",
                             "All servers know the session, not only %1. C1 reconnects long before its %2 s are up."))
ZAB_PHRASE(problemCloseIsAtOnce, 2,
           QT_TRANSLATE_NOOP(
               "Engine", "A close does not wait for the timeout of %1 s. /job is gone long before %2 s have passed."))
ZAB_PHRASE(problemBeliefConnection, 0,
           QT_TRANSLATE_NOOP("Engine", "An ephemeral znode is deleted when the connection closes."))
ZAB_PHRASE(problemAskWatch, 0,
           QT_TRANSLATE_NOOP("Engine", "These steps happen one after the other. How many times is C2 notified?"))
ZAB_PHRASE(problemWithStep, 3, QT_TRANSLATE_NOOP("Engine", "%1\n%2. %3"))
ZAB_PHRASE(problemMoveSet, 0, QT_TRANSLATE_NOOP("Engine", "C1 changes /a"))
ZAB_PHRASE(problemMoveWatch, 0, QT_TRANSLATE_NOOP("Engine", "C2 watches /a"))
ZAB_PHRASE(problemMoveRead, 0, QT_TRANSLATE_NOOP("Engine", "C2 only reads /a"))
ZAB_PHRASE(problemHintWatch, 0,
           QT_TRANSLATE_NOOP("Engine", "Go through the steps. At each change, is a watch still set?"))
ZAB_PHRASE(problemThreeTimes, 0, QT_TRANSLATE_NOOP("Engine", "Three times"))
ZAB_PHRASE(problemFourTimes, 0, QT_TRANSLATE_NOOP("Engine", "Four times"))
ZAB_PHRASE(
    problemNotified, 2,
    QT_TRANSLATE_NOOP(
        "Engine",
        "Notifications: %1. A watch reports only the next change after it was set. Changes without a watch: %2."))
ZAB_PHRASE(problemFindsNoWatch, 3,
           QT_TRANSLATE_NOOP("Engine", "The change in step %1 finds no watch. C2 hears of %2 of the %3 changes."))
ZAB_PHRASE(problemFiresWatch, 3,
           QT_TRANSLATE_NOOP(
               "Engine",
               "C2 sets a watch in step %1, and the change in step %2 fires it. That is notification number %3."))
ZAB_PHRASE(problemAskWakesAtRelease, 1,
           QT_TRANSLATE_NOOP("Engine", "%1 releases the lock. Pick the client that wakes up."))
ZAB_PHRASE(problemAskWakesAtExpiry, 1,
           QT_TRANSLATE_NOOP("Engine", "%1 crashes, and its session expires. Pick the client that wakes up."))
ZAB_PHRASE(problemWakes, 2,
           QT_TRANSLATE_NOOP("Engine", "%1 wakes up. It watches only the znode ahead of its own, and that was %2's."))
ZAB_PHRASE(problemNobodyWakes, 1,
           QT_TRANSLATE_NOOP("Engine",
                             "Nobody wakes up. %1's znode was the last in line, so no client was watching it."))
ZAB_PHRASE(problemLeaverSleeps, 1,
           QT_TRANSLATE_NOOP("Engine", "%1 is the client that leaves, so it is not waiting for anything."))
ZAB_PHRASE(problemFirstWatchesNothing, 1,
           QT_TRANSLATE_NOOP("Engine", "%1's znode has the lowest number, so %1 watches nothing."))
ZAB_PHRASE(problemWatchesOther, 3,
           QT_TRANSLATE_NOOP("Engine", "%1 watches only %2's znode, which stays. The znode that goes is %3's."))
ZAB_PHRASE(problemIsRightBehind, 2,
           QT_TRANSLATE_NOOP("Engine", "%1 is right behind %2, so it watches the znode that goes."))
ZAB_PHRASE(problemAskHolder, 0,
           QT_TRANSLATE_NOOP("Engine", "A moment later, all is quiet again. Pick the client that holds the lock then."))
ZAB_PHRASE(problemTakesLock, 1,
           QT_TRANSLATE_NOOP(
               "Engine", "%1 holds the lock. It looked at the line again, and its znode now has the lowest number."))
ZAB_PHRASE(problemKeepsLock, 1,
           QT_TRANSLATE_NOOP(
               "Engine",
               "%1 still holds the lock, because its znode still has the lowest number. Only that number decides."))
ZAB_PHRASE(problemHigherNumber, 4,
           QT_TRANSLATE_NOOP("Engine", "%1's znode has the number %2, and %3's has %4, which is lower."))
ZAB_PHRASE(problemLeftTheLine, 1, QT_TRANSLATE_NOOP("Engine", "%1's znode is gone, so %1 is no longer in line."))
ZAB_PHRASE(problemLowestHolds, 1,
           QT_TRANSLATE_NOOP("Engine", "%1's znode has the lowest number, and that alone gives %1 the lock."))
ZAB_PHRASE(problemBeliefWokenIsNext, 0,
           QT_TRANSLATE_NOOP("Engine", "A client that wakes up is next, with no need to recheck."))
