// SPDX-License-Identifier: GPL-3.0-or-later
// ZAB_SITUATION(condition, name, what is given, milliseconds that it has to last)
// The most instructive situations come first: contradictions, then standstill, waiting, catching up, and a healthy
// ensemble. A consequence comes before its cause if the cluster view shows the cause. Each situation has a run with its
// name in tests/engine/teaching/badges/runs.

// What must not happen
ZAB_SITUATION(propertyViolated, "property-violated", Anything, 0)
ZAB_SITUATION(votersDiffer, "voters-differ", Anything, 300)
ZAB_SITUATION(ruleOff, "rule-off", OneList, 0)

// Who leads
ZAB_SITUATION(twoLeadOneQuorum, "two-lead-one-quorum", Leader, 300)
ZAB_SITUATION(frozenReplaced, "frozen-replaced", Leader, 300)
ZAB_SITUATION(twoLeadNoQuorum, "two-lead-no-quorum", OneList, 300)
ZAB_SITUATION(aloneWithAWrite, "alone-with-a-write", OneList, 500)
ZAB_SITUATION(alone, "alone", OneList, 500)
ZAB_SITUATION(frozenFollowed, "frozen-followed", NoCrown, 300)
ZAB_SITUATION(goneUnnoticed, "gone-unnoticed", NoCrown, 500)

// Nobody leads, and why
ZAB_SITUATION(noLeaderNoEnd, "no-leader-no-end", NobodyElected, 1000)
ZAB_SITUATION(nothingRuns, "nothing-runs", NobodyElected, 300)
ZAB_SITUATION(tooFewWork, "too-few-work", NobodyElected, 500)
ZAB_SITUATION(noSideIsEnough, "no-side-is-enough", NobodyElected, 500)
ZAB_SITUATION(electedOutOfReach, "elected-out-of-reach", NobodyElected, 300)

// An election goes on
ZAB_SITUATION(electedWaits, "elected-waits", NoCrown, 500)
ZAB_SITUATION(electionSilent, "election-silent", Election, 500)

// Locks of clients
ZAB_SITUATION(lockTwoHolders, "lock-two-holders", Leader, 300)
ZAB_SITUATION(lockDeadHolder, "lock-dead-holder", Leader, 300)
ZAB_SITUATION(lockSleepingHolder, "lock-sleeping-holder", Leader, 300)
ZAB_SITUATION(lockUnsureHolder, "lock-unsure-holder", Anything, 200)

// Writes
ZAB_SITUATION(fullDiskMatters, "full-disk-matters", Anything, 300)
ZAB_SITUATION(slowDiskMatters, "slow-disk-matters", Leader, 500)
ZAB_SITUATION(writeWaits, "write-waits", Leader, 500)
ZAB_SITUATION(doneWithoutAnswer, "done-without-answer", Leader, 500)
ZAB_SITUATION(noAnswer, "no-answer", Anything, 500)
ZAB_SITUATION(writeLeftBehind, "write-left-behind", Leader, 500)

// Old data, different answers
ZAB_SITUATION(clientAhead, "client-ahead", Leader, 100)
ZAB_SITUATION(registriesDiffer, "registries-differ", Leader, 2000)
ZAB_SITUATION(eurekaNamesTheDead, "eureka-names-the-dead", Leader, 2000)
ZAB_SITUATION(watchLate, "watch-late", Leader, 300)
ZAB_SITUATION(oldReads, "old-reads", Leader, 300)

// A server that does not take part
ZAB_SITUATION(refusesToStart, "refuses-to-start", Anything, 300)
ZAB_SITUATION(gaveUp, "gave-up", Anything, 300)
ZAB_SITUATION(catchUpSnap, "catch-up-snap", Leader, 500)
ZAB_SITUATION(catchUpTrunc, "catch-up-trunc", Leader, 500)
ZAB_SITUATION(catchUpDiff, "catch-up-diff", Leader, 500)
ZAB_SITUATION(linkToLeaderCut, "link-to-leader-cut", Leader, 500)
ZAB_SITUATION(hearsTooFew, "hears-too-few", Leader, 500)
ZAB_SITUATION(cutOffUnnoticed, "cut-off-unnoticed", Leader, 500)
ZAB_SITUATION(refusesClients, "refuses-clients", Leader, 300)
ZAB_SITUATION(clientFindsNobody, "client-finds-nobody", Leader, 500)
ZAB_SITUATION(cutOff, "cut-off", Leader, 300)
ZAB_SITUATION(notJoined, "not-joined", Leader, 500)
ZAB_SITUATION(electionOpen, "election-open", Election, 500)

// Sessions and callbacks
ZAB_SITUATION(sessionOverUntold, "session-over-untold", Leader, 300)
ZAB_SITUATION(deadClientStands, "dead-client-stands", Leader, 300)
ZAB_SITUATION(clientFrozen, "client-frozen", Leader, 300)
ZAB_SITUATION(clientCut, "client-cut", Leader, 300)
ZAB_SITUATION(clientDelayed, "client-delayed", Leader, 300)
ZAB_SITUATION(callbackBlocks, "callback-blocks", Leader, 500)

// The others go on
ZAB_SITUATION(slowDiskHarmless, "slow-disk-harmless", Leader, 500)
ZAB_SITUATION(diskLies, "disk-lies", Leader, 500)
ZAB_SITUATION(oneMoreFailure, "one-more-failure", Leader, 1000)
ZAB_SITUATION(oneDown, "one-down", Leader, 500)
ZAB_SITUATION(cutHarmless, "cut-harmless", Leader, 500)
ZAB_SITUATION(badDiskIdle, "bad-disk-idle", Rest, 1000)
ZAB_SITUATION(badLinkIdle, "bad-link-idle", Rest, 1000)
ZAB_SITUATION(allEqual, "all-equal", Rest, 1000)
