// SPDX-License-Identifier: GPL-3.0-or-later
// Settings and states that differ from the usual ones. Whoever clicks such a thing is asking about that.
#include "engine/simulator/verdicts/write_speed.h"
#include "engine/teaching/explain/questions.h"

#include <algorithm>

namespace zab::why {
namespace {

Facts slowLinkOf(const Explainer& q, ServerId s) {
    const ServerId leader = q.workingLeader;
    const SimTime latency = leader && leader != s ? q.world.line(leader, s).latency : SimTime();
    if (latency <= q.world.scenario().network.latency || !q.linked(leader, s)) return {};
    const Event* command = q.lastCommand<SetLink>([latency](const SetLink& set) { return set.latency == latency; });
    return fact(command, SlowLink, leader, s, latency);
}

/// Whether the slow voters hold up the writes.
bool holdsUpWrites(const Explainer& q, const CommitDelay& delay) {
    return !q.isQuorumFor(q.workingLeader, q.teamOf(q.workingLeader) - delay.slow);
}

Facts effectOnWrites(const Explainer& q, const CommitDelay& delay) {
    return holdsUpWrites(q, delay) ? fact(QuorumIsSlow, delay.total)
                                   : Facts(nullptr, exceptOverSlowLinks(clauseOf(QuorumIsFast), delay.slow, q));
}

}  // namespace

Answers aboutOddities(const Explainer& q, ServerId s) {
    if (!q.up.has(s)) return {};
    const Host& host = q.world.host(s);

    const bool isSlower = std::max(q.fsyncTime(s), host.dataDir.fsync) > q.world.scenario().disk.fsync;
    Facts facts = (q.hasFullDisk(s) || isSlower ? q.diskTrouble(only(s)) : Facts()) + slowLinkOf(q, s);
    if (const CommitDelay delay = q.workingLeader ? q.commitDelay() : CommitDelay();
        !facts.empty() && delay.slow.has(s))
        facts += effectOnWrites(q, delay);
    if (q.replica(s).disk().log.lies()) facts += fact(DiskLies, only(s));
    if (host.clock.percent != Host::Clock().percent) facts += fact(ClockRuns, s, host.clock.percent);
    return facts.empty() ? Answers() : q.answer(clauseOf(WhatIsUnusual, s), facts);
}

Answers aboutSpeed(const Explainer& q) {
    if (!q.workingLeader) return {};
    const CommitDelay delay = q.commitDelay();
    Facts causes = q.diskTrouble(delay.slow);
    delay.slow.forEach([&](ServerId s) { causes += slowLinkOf(q, s); });
    if (causes.empty()) return {};
    return q.answer(clauseOf(holdsUpWrites(q, delay) ? WhySlowWrites : WhyNoSlowWrites),
                    causes.first(2) + effectOnWrites(q, delay));
}

Answers aboutSessionTimeout(const Explainer& q, ClientId c) {
    const Event* connected = q.last(K::ClientConnected, c);
    const Event* attempt = connected ? q.last(K::ClientConnecting, c, connected) : nullptr;
    if (!attempt) return {};
    const SimTime asked = fields::Connected{{*attempt}}.timeout(), granted = fields::Connected{{*connected}}.timeout();
    if (asked == granted) return {};
    return q.answer(clauseOf(WhyTimeout, c, granted),
                    fact(connected, asked < granted ? TimeoutRaised : TimeoutCut, c, asked, granted));
}

Answers aboutQueuedEvent(const Explainer& q, ClientId c) {
    const EventThread& thread = q.client(c).events();
    const bool holdsNotification = std::ranges::any_of(
        thread.waiting(), [](const WaitingEvent& one) { return !one.reply && one.event.type != WatchEventType::None; });
    if (!holdsNotification || thread.idle() || q.isFrozen(c)) return {};
    const Event* running = q.trace.newest({{K::CallbackStarted, K::ReplyCallbackStarted}, c});
    return q.answer(clauseOf(WhyNotCalled, c), fact(q.last(K::ClientEventQueued, c), EventIsQueued, c) +
                                                   fact(running, CallbackIsRunning, c, thread.until() - q.world.now()));
}

}  // namespace zab::why
