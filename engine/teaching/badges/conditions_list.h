// SPDX-License-Identifier: GPL-3.0-or-later
// ZAB_CONDITION(condition, name, what is given, milliseconds that it has to last)
// The most instructive conditions come first: contradictions, then standstill, waiting, catching up, and a healthy
// ensemble. A consequence comes before its cause if the cluster view shows the cause. Each condition has a run with its
// name in tests/engine/teaching/badges/runs.

// What must not happen
ZAB_CONDITION(propertyViolated, "property-violated", Anything, 0)
ZAB_CONDITION(votersDiffer, "voters-differ", Anything, 300)
ZAB_CONDITION(ruleOff, "rule-off", OneList, 0)

// Who leads
ZAB_CONDITION(twoLeadOneQuorum, "two-lead-one-quorum", Leader, 300)
ZAB_CONDITION(frozenReplaced, "frozen-replaced", Leader, 300)
ZAB_CONDITION(twoLeadNoQuorum, "two-lead-no-quorum", OneList, 300)
ZAB_CONDITION(aloneWithAWrite, "alone-with-a-write", OneList, 500)
ZAB_CONDITION(alone, "alone", OneList, 500)
ZAB_CONDITION(frozenFollowed, "frozen-followed", NoCrown, 300)
ZAB_CONDITION(goneUnnoticed, "gone-unnoticed", NoCrown, 500)

// Nobody leads, and why
ZAB_CONDITION(noLeaderNoEnd, "no-leader-no-end", NobodyElected, 1000)
ZAB_CONDITION(nothingRuns, "nothing-runs", NobodyElected, 300)
ZAB_CONDITION(tooFewWork, "too-few-work", NobodyElected, 500)
ZAB_CONDITION(noSideIsEnough, "no-side-is-enough", NobodyElected, 500)
ZAB_CONDITION(electedOutOfReach, "elected-out-of-reach", NobodyElected, 300)

// An election goes on
ZAB_CONDITION(electedWaits, "elected-waits", NoCrown, 500)
ZAB_CONDITION(electionSilent, "election-silent", Election, 500)

// Locks of clients
ZAB_CONDITION(lockTwoHolders, "lock-two-holders", Leader, 300)
ZAB_CONDITION(lockDeadHolder, "lock-dead-holder", Leader, 300)
ZAB_CONDITION(lockSleepingHolder, "lock-sleeping-holder", Leader, 300)
ZAB_CONDITION(lockUnsureHolder, "lock-unsure-holder", Anything, 200)

// Writes
ZAB_CONDITION(fullDiskMatters, "full-disk-matters", Anything, 300)
ZAB_CONDITION(slowDiskMatters, "slow-disk-matters", Leader, 500)
ZAB_CONDITION(writeWaits, "write-waits", Leader, 500)
ZAB_CONDITION(doneWithoutAnswer, "done-without-answer", Leader, 500)
ZAB_CONDITION(noAnswer, "no-answer", Anything, 500)
ZAB_CONDITION(writeLeftBehind, "write-left-behind", Leader, 500)

// Old data, different answers
ZAB_CONDITION(clientAhead, "client-ahead", Leader, 100)
ZAB_CONDITION(registriesDiffer, "registries-differ", Leader, 2000)
ZAB_CONDITION(eurekaNamesTheDead, "eureka-names-the-dead", Leader, 2000)
ZAB_CONDITION(watchLate, "watch-late", Leader, 300)
ZAB_CONDITION(oldReads, "old-reads", Leader, 300)

// A server that does not take part
ZAB_CONDITION(refusesToStart, "refuses-to-start", Anything, 300)
ZAB_CONDITION(gaveUp, "gave-up", Anything, 300)
ZAB_CONDITION(catchUpSnap, "catch-up-snap", Leader, 500)
ZAB_CONDITION(catchUpTrunc, "catch-up-trunc", Leader, 500)
ZAB_CONDITION(catchUpDiff, "catch-up-diff", Leader, 500)
ZAB_CONDITION(linkToLeaderCut, "link-to-leader-cut", Leader, 500)
ZAB_CONDITION(hearsTooFew, "hears-too-few", Leader, 500)
ZAB_CONDITION(cutOffUnnoticed, "cut-off-unnoticed", Leader, 500)
ZAB_CONDITION(refusesClients, "refuses-clients", Leader, 300)
ZAB_CONDITION(clientFindsNobody, "client-finds-nobody", Leader, 500)
ZAB_CONDITION(cutOff, "cut-off", Leader, 300)
ZAB_CONDITION(notJoined, "not-joined", Leader, 500)
ZAB_CONDITION(electionOpen, "election-open", Election, 500)

// Sessions and callbacks
ZAB_CONDITION(sessionOverUntold, "session-over-untold", Leader, 300)
ZAB_CONDITION(deadClientStands, "dead-client-stands", Leader, 300)
ZAB_CONDITION(clientFrozen, "client-frozen", Leader, 300)
ZAB_CONDITION(clientCut, "client-cut", Leader, 300)
ZAB_CONDITION(clientDelayed, "client-delayed", Leader, 300)
ZAB_CONDITION(callbackBlocks, "callback-blocks", Leader, 500)

// The others go on
ZAB_CONDITION(slowDiskHarmless, "slow-disk-harmless", Leader, 500)
ZAB_CONDITION(diskLies, "disk-lies", Leader, 500)
ZAB_CONDITION(oneMoreFailure, "one-more-failure", Leader, 1000)
ZAB_CONDITION(oneDown, "one-down", Leader, 500)
ZAB_CONDITION(cutHarmless, "cut-harmless", Leader, 500)
ZAB_CONDITION(badDiskIdle, "bad-disk-idle", Rest, 1000)
ZAB_CONDITION(badLinkIdle, "bad-link-idle", Rest, 1000)
ZAB_CONDITION(allEqual, "all-equal", Rest, 1000)
