// SPDX-License-Identifier: GPL-3.0-or-later
// The wordings of clauses for a picture that leaves details out. Each says a part of what the usual wording says, with
// the same places, so the audit of the clause holds for it too.

ZAB_PLAIN(SyncedAtLeader,
          QT_TRANSLATE_NOOP("Verdict",
                            "%1's sync returned from %2, which was the leader and so asked no other server."))
ZAB_PLAIN(Stale,
          QT_TRANSLATE_NOOP("Verdict", "%1's reply was out of date, because its own tree lacked the latest write."))
ZAB_PLAIN(NoParent, QT_TRANSLATE_NOOP("Verdict", "%1's request was rejected, because the parent of %2 did not exist."))
ZAB_PLAIN(NoZnode, QT_TRANSLATE_NOOP("Verdict", "%1 was told that %2 did not exist on %3."))
ZAB_PLAIN(ZnodeExists, QT_TRANSLATE_NOOP("Verdict", "%1 was refused, because %2 already existed."))
ZAB_PLAIN(HasChildren,
          QT_TRANSLATE_NOOP("Verdict", "%1's request was rejected, because there were still znodes below %2."))
ZAB_PLAIN(EphemeralParent,
          QT_TRANSLATE_NOOP("Verdict", "%1's request was rejected, because the parent of %2 is ephemeral."))
ZAB_PLAIN(Rejected, QT_TRANSLATE_NOOP("Verdict", "%1's request was rejected."))
ZAB_PLAIN(NeverSent, QT_TRANSLATE_NOOP("Verdict", "%1 had no connection, so its request was never sent."))
ZAB_PLAIN(NoReply, QT_TRANSLATE_NOOP("Verdict", "%1 lost its connection before a reply arrived."))
ZAB_PLAIN(LeftInDoubt,
          QT_TRANSLATE_NOOP("Verdict",
                            "%1 lost its connection, so it does not know whether its write to %2 took effect."))
ZAB_PLAIN(Notified, QT_TRANSLATE_NOOP("Verdict", "%1's watch told it of the change."))
ZAB_PLAIN(NotifiedTwice, QT_TRANSLATE_NOOP("Verdict", "%1's watches told it of the change."))
ZAB_PLAIN(WatchSpent, QT_TRANSLATE_NOOP("Verdict", "%1 was not notified again, because a watch fires only once."))
ZAB_PLAIN(WatchFiredAt, QT_TRANSLATE_NOOP("Verdict", "A write to %2 fired %1's watch."))
ZAB_PLAIN(NotSetAgain, QT_TRANSLATE_NOOP("Verdict", "%1 had not set it again when %2 changed."))
ZAB_PLAIN(CommittedBy, QT_TRANSLATE_NOOP("Verdict", "The write is final, because a quorum has saved it: %2."))
ZAB_PLAIN(HadQuorum,
          QT_TRANSLATE_NOOP("Verdict", "The write was final once %1 had saved it: %3 of %4 servers are a quorum."))
ZAB_PLAIN(CommittedUntold, QT_TRANSLATE_NOOP("Verdict", "The write is final, but %2 got no reply."))
ZAB_PLAIN(Survived, QT_TRANSLATE_NOOP("Verdict", "The write survived, because %2 had it and won the election."))
ZAB_PLAIN(SurvivedCommitted, QT_TRANSLATE_NOOP("Verdict", "The write survived: it was already final, and %2 had it."))
ZAB_PLAIN(Lost, QT_TRANSLATE_NOOP("Verdict", "The write was lost, because %2 won the election without it."))
ZAB_PLAIN(LostInCrash, QT_TRANSLATE_NOOP("Verdict", "The write was lost in a crash before any disk had it."))
ZAB_PLAIN(Undecided,
          QT_TRANSLATE_NOOP("Verdict", "The write is undecided: it survives only if the next leader has it."))
ZAB_PLAIN(LacksAcks,
          QT_TRANSLATE_NOOP("Verdict",
                            "The write is stuck, because too few servers have saved it (%2 so far, %3 needed)."))
ZAB_PLAIN(KeepsQuorum, QT_TRANSLATE_NOOP("Verdict", "%1 still has a quorum, and remains the leader."))
ZAB_PLAIN(TooFewRun,
          QT_TRANSLATE_NOOP("Verdict",
                            "No leader can be elected, because too few servers are working (only %1, with %2 needed)."))
ZAB_PLAIN(TooFewLinked,
          QT_TRANSLATE_NOOP(
              "Verdict",
              "No leader can be elected, because too few servers can reach each other (at most %1, %2 needed)."))
ZAB_PLAIN(SteppedDown, QT_TRANSLATE_NOOP("Verdict", "%1 stepped down as the leader, because it had lost its quorum."))
ZAB_PLAIN(LeadsTooFew, QT_TRANSLATE_NOOP("Verdict", "%1 lacks a quorum, so it cannot finish any new writes for now."))
ZAB_PLAIN(InTouchWithOnly,
          QT_TRANSLATE_NOOP("Verdict", "%2 can reach no server but %1 (votes: %3 possible, %4 needed)."))
ZAB_PLAIN(InTouchWithNobody, QT_TRANSLATE_NOOP("Verdict", "%1 can reach no other server, and a leader needs %2 votes."))
ZAB_PLAIN(StoppedSafely, QT_TRANSLATE_NOOP("Verdict", "Writes stopped for %1, but no successful write was lost."))
ZAB_PLAIN(Rejoined, QT_TRANSLATE_NOOP("Verdict", "%1 joined the leader, %2."))
ZAB_PLAIN(RejoinedByDiff, QT_TRANSLATE_NOOP("Verdict", "%1 joined %2 and got the missing writes."))
ZAB_PLAIN(RejoinedBySnap, QT_TRANSLATE_NOOP("Verdict", "%1 joined %2 and got a copy of all its znodes."))
ZAB_PLAIN(RejoinedEmpty,
          QT_TRANSLATE_NOOP("Verdict", "%1 joined %2 with nothing saved, and got a copy of all its znodes."))
ZAB_PLAIN(Discarded, QT_TRANSLATE_NOOP("Verdict", "%1 joined %2 and dropped the writes that %2 did not have."))
ZAB_PLAIN(Resumed,
          QT_TRANSLATE_NOOP("Verdict", "%1 came back before a timeout ran out, and still had %2 as the leader."))
ZAB_PLAIN(RefusedAhead, QT_TRANSLATE_NOOP("Verdict", "%2 refused %1, because %1 had seen newer data than %2 had."))
ZAB_PLAIN(Fsync, QT_TRANSLATE_NOOP("Verdict", "Saving a write on %1 now takes %2."))
ZAB_PLAIN(QuorumFsync,
          QT_TRANSLATE_NOOP("Verdict", "Saving a write on %1 now takes %2, and the fastest quorum of disks needs %3."))
ZAB_PLAIN(StillLogging, QT_TRANSLATE_NOOP("Verdict", "%1 must save it on disk first."))
ZAB_PLAIN(KeepsOnDisk,
          QT_TRANSLATE_NOOP("Verdict", "%1 still has its data on disk, but nothing restarts it automatically."))
ZAB_PLAIN(WonByEpoch,
          QT_TRANSLATE_NOOP(
              "Verdict", "Of the servers that took part in the election, %1 had the newest history, newer than %2's."))
ZAB_PLAIN(WonByZxid,
          QT_TRANSLATE_NOOP(
              "Verdict", "Of the servers that took part in the election, %1 had the newest history, newer than %2's."))
ZAB_PLAIN(WonById, QT_TRANSLATE_NOOP("Verdict", "%2 were equally up to date, so %1 won by its higher number."))
ZAB_PLAIN(AboveByEpoch,
          QT_TRANSLATE_NOOP("Verdict", "In the election, %1 ranked above %2 because its history was newer."))
ZAB_PLAIN(AboveByZxid,
          QT_TRANSLATE_NOOP("Verdict", "In the election, %1 ranked above %2 because its history was newer."))
ZAB_PLAIN(AboveById,
          QT_TRANSLATE_NOOP("Verdict", "In the election, %1 and %2 had the same history, so the higher number won."))
ZAB_PLAIN(BeganEpoch, QT_TRANSLATE_NOOP("Verdict", "%1 became the leader."))
ZAB_PLAIN(ReadLocally, QT_TRANSLATE_NOOP("Verdict", "%1 replied from its own tree, without asking any other server."))
ZAB_PLAIN(ReadLackedWrite,
          QT_TRANSLATE_NOOP("Verdict", "%1 replied from its own tree, which lacked a newer committed write."))
ZAB_PLAIN(CommitCameLater,
          QT_TRANSLATE_NOOP("Verdict",
                            "A newer write was committed before %1 had applied it, and reads do not wait for that."))
ZAB_PLAIN(CommitInFlight, QT_TRANSLATE_NOOP("Verdict", "%1 has not heard yet that the write is committed."))
ZAB_PLAIN(LacksWrite, QT_TRANSLATE_NOOP("Verdict", "%1's tree lacks a write that changed %2."))
ZAB_PLAIN(RepliedAfterApply, QT_TRANSLATE_NOOP("Verdict", "%1 replied after it had applied the write itself."))
ZAB_PLAIN(CreatedEarlier, QT_TRANSLATE_NOOP("Verdict", "%1 had created %2 earlier."))
ZAB_PLAIN(WhyStillLeads, QT_TRANSLATE_NOOP("Verdict", "Why does %1 still think that it is the leader?"))
ZAB_PLAIN(WhyLooking, QT_TRANSLATE_NOOP("Verdict", "Why does %1 have no leader?"))
ZAB_PLAIN(WhyError, QT_TRANSLATE_NOOP("Verdict", "Why did %1's request fail?"))
ZAB_PLAIN(WhyCommitted, QT_TRANSLATE_NOOP("Verdict", "Why is this write committed?"))
ZAB_PLAIN(WhyNotCommitted, QT_TRANSLATE_NOOP("Verdict", "Why isn't this write committed?"))
ZAB_PLAIN(WhyLost, QT_TRANSLATE_NOOP("Verdict", "Why was this write lost?"))
ZAB_PLAIN(WhyBehind, QT_TRANSLATE_NOOP("Verdict", "Why does %1's tree lack a write?"))
ZAB_PLAIN(BecauseLargerId, QT_TRANSLATE_NOOP("Verdict", "%2, winning a tie with %1 by its higher number."))
ZAB_PLAIN(NoServer,
          QT_TRANSLATE_NOOP("Verdict", "%1 cannot connect, because no server within its reach is serving clients."))
ZAB_PLAIN(CannotExpire,
          QT_TRANSLATE_NOOP("Verdict", "Ending %1's session is a write, so it has to wait until writes are possible."))
ZAB_PLAIN(Succeeded, QT_TRANSLATE_NOOP("Verdict", "%1's request succeeded."))
ZAB_PLAIN(WhySucceeded, QT_TRANSLATE_NOOP("Verdict", "Why did %1's request succeed?"))
ZAB_PLAIN(WhyLate, QT_TRANSLATE_NOOP("Verdict", "Why did %1's request take %3?"))
ZAB_PLAIN(ReadWaited,
          QT_TRANSLATE_NOOP(
              "Verdict", "The read waited %3 behind %1's own request, because a session's requests keep their order."))
ZAB_PLAIN(NotHeard,
          QT_TRANSLATE_NOOP("Verdict",
                            "%2 heard nothing from %1 for the session timeout of %3, so it expired the session."))
