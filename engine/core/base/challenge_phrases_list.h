// SPDX-License-Identifier: GPL-3.0-or-later
// The phrases of challenges. They continue phrases_list.h.

// The lines of a challenge
ZAB_PHRASE(challengeLineNeedsGoal, 0, QT_TRANSLATE_NOOP("Engine", "this line must come after a 'goal' line"))
ZAB_PHRASE(onlyChallengeLinesAfterGoal, 0,
           QT_TRANSLATE_NOOP("Engine",
                             "the setup ends at the 'goal' line: move this line above it, or start it with 'solution'"))
ZAB_PHRASE(challengeIsNoLesson, 0,
           QT_TRANSLATE_NOOP("Engine", "a challenge cannot have captions, questions, details, or branches"))
ZAB_PHRASE(goalNeedsAllow, 0,
           QT_TRANSLATE_NOOP("Engine",
                             "a challenge needs a line that lists the allowed actions, such as 'allow crash start'"))
ZAB_PHRASE(goalIsAbsence, 0, QT_TRANSLATE_NOOP("Engine", "a goal cannot be that something never happens"))
ZAB_PHRASE(solutionIsMove, 0,
           QT_TRANSLATE_NOOP("Engine", "'solution' must be followed by a command, 'run', or 'expect'"))
ZAB_PHRASE(ruleIsOffAlready, 0, QT_TRANSLATE_NOOP("Engine", "the setup already disables this rule"))
ZAB_PHRASE(aChallengeText, 0, QT_TRANSLATE_NOOP("Engine", "a sentence"))

// The allowed actions, as items of a list
ZAB_PHRASE(mayCrash, 0, QT_TRANSLATE_NOOP("Engine", "crash servers"))
ZAB_PHRASE(mayStart, 0, QT_TRANSLATE_NOOP("Engine", "start servers"))
ZAB_PHRASE(mayFreeze, 0, QT_TRANSLATE_NOOP("Engine", "freeze and thaw servers"))
ZAB_PHRASE(mayCut, 0, QT_TRANSLATE_NOOP("Engine", "cut and heal links"))
ZAB_PHRASE(maySlowLinks, 0, QT_TRANSLATE_NOOP("Engine", "slow down links"))
ZAB_PHRASE(maySlowDisks, 0, QT_TRANSLATE_NOOP("Engine", "slow down disks"))
ZAB_PHRASE(mayDrop, 0, QT_TRANSLATE_NOOP("Engine", "drop or delay packets"))
ZAB_PHRASE(mayWipe, 0, QT_TRANSLATE_NOOP("Engine", "change a server's files"))
ZAB_PHRASE(mayWrite, 0, QT_TRANSLATE_NOOP("Engine", "write"))
ZAB_PHRASE(mayRead, 0, QT_TRANSLATE_NOOP("Engine", "read"))
ZAB_PHRASE(mayWatch, 0, QT_TRANSLATE_NOOP("Engine", "set watches"))
ZAB_PHRASE(mayLock, 0, QT_TRANSLATE_NOOP("Engine", "request and release locks"))
ZAB_PHRASE(mayConnect, 0, QT_TRANSLATE_NOOP("Engine", "move clients to other servers"))
ZAB_PHRASE(mayCrashClients, 0, QT_TRANSLATE_NOOP("Engine", "crash clients"))
ZAB_PHRASE(mayFreezeClients, 0, QT_TRANSLATE_NOOP("Engine", "freeze and thaw clients"))
ZAB_PHRASE(mayExpire, 0, QT_TRANSLATE_NOOP("Engine", "end sessions"))
ZAB_PHRASE(listGoesOn, 2, QT_TRANSLATE_NOOP("Engine", "%1, %2"))

// Playing
ZAB_PHRASE(moveIsNotAllowed, 1, QT_TRANSLATE_NOOP("Engine", "This challenge does not allow that. Allowed: %1."))
ZAB_PHRASE(noMovesLeft, 1, QT_TRANSLATE_NOOP("Engine", "That is over the limit. Moves allowed: %1."))
ZAB_PHRASE(beforeChallenge, 0,
           QT_TRANSLATE_NOOP("Engine", "This point is before the start of the challenge. Click Start over."))
ZAB_PHRASE(setupIsTooLong, 1, QT_TRANSLATE_NOOP("Engine", "the setup of a challenge can have at most %1 steps"))

// What a run has, or lacks
ZAB_PHRASE(leadersAre, 1, QT_TRANSLATE_NOOP("Engine", "servers that are LEADING: %1"))
ZAB_PHRASE(holdersAre, 2, QT_TRANSLATE_NOOP("Engine", "clients that think they hold %1: %2"))
ZAB_PHRASE(reachesQuorum, 1, QT_TRANSLATE_NOOP("Engine", "%1 can reach a quorum"))
ZAB_PHRASE(nobodyReachesQuorum, 0, QT_TRANSLATE_NOOP("Engine", "no server can reach a quorum"))
ZAB_PHRASE(hasNotHappened, 0, QT_TRANSLATE_NOOP("Engine", "no client has run into that anomaly"))
ZAB_PHRASE(noDeadInstance, 0, QT_TRANSLATE_NOOP("Engine", "the last list had no instance that has stopped"))
ZAB_PHRASE(skippedWrite, 5,
           QT_TRANSLATE_NOOP("Engine", "%1 read %2 at zxid %3 and then at %4, so it never saw the value of write %5."))
ZAB_PHRASE(loggedWriteIsLost, 2, QT_TRANSLATE_NOOP("Engine", "Write %1 was on %2's disk."))
ZAB_PHRASE(acknowledgedWriteIsLost, 3,
           QT_TRANSLATE_NOOP("Engine", "%1 got an OK for write %2. Servers that had it on disk at that point: %3."))
ZAB_PHRASE(readWentBack, 5, QT_TRANSLATE_NOOP("Engine", "%1 read %2 with write %3 on %4, and later without it on %5."))

// zab check
ZAB_PHRASE(lacksTitle, 0,
           QT_TRANSLATE_NOOP("Engine", "a challenge needs a 'title' line, by which share codes are matched to it"))
ZAB_PHRASE(codeKeepsRule, 0,
           QT_TRANSLATE_NOOP("Engine", "this run still has the rule that makes the challenge impossible"))
ZAB_PHRASE(goalNeedsNoMove, 0, QT_TRANSLATE_NOOP("Engine", "the goal is reached without any move"))
ZAB_PHRASE(lacksSolution, 0,
           QT_TRANSLATE_NOOP("Engine",
                             "there is no 'solution' line, so it was not checked that the goal can be reached"))
ZAB_PHRASE(solutionMissesGoal, 1, QT_TRANSLATE_NOOP("Engine", "the solution does not reach the goal: %1"))
ZAB_PHRASE(goalHeldTooBriefly, 0, QT_TRANSLATE_NOOP("Engine", "its condition does not hold long enough"))
ZAB_PHRASE(isNotImpossible, 0, QT_TRANSLATE_NOOP("Engine", "the solution reaches the goal even with this rule enabled"))
ZAB_PHRASE(runIsTooLongToCheck, 1, QT_TRANSLATE_NOOP("Engine", "not checked, because the run has more than %1 steps"))
ZAB_PHRASE(codeOfNoChallenge, 0,
           QT_TRANSLATE_NOOP("Engine", "this is not a run of any challenge that is being checked"))
ZAB_PHRASE(codeHasOtherSetup, 0, QT_TRANSLATE_NOOP("Engine", "its setup differs from that of the challenge"))
ZAB_PHRASE(codeMissesGoal, 1, QT_TRANSLATE_NOOP("Engine", "the goal is not reached: %1"))
