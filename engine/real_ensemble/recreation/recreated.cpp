// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses the part of an incident to recreate, maps its times to the simulator's, and runs the stages.
#include "engine/real_ensemble/recreation/recreation_plan.h"

#include "engine/zookeeper/zab/variants.h"

#include <algorithm>
#include <set>

namespace zab::real {
namespace recreation {
namespace {

constexpr std::size_t kMostIncidentEvents = 120;

/// The times of all that can become a fault or a leader.
std::vector<WallTime> incidentEventsOf(const Plan& plan) {
    std::vector<WallTime> times;
    for (const ServerHistory& server : plan.incident.servers)
        for (const Interval& interval : server.intervals)
            if (interval.role == Role::Starting || interval.role == Role::Down) times.push_back(interval.from);
    for (const Election& election : plan.incident.elections) times.insert(times.end(), 4, election.decided);
    for (const Pause& pause : plan.incident.paused) times.push_back(pause.from);
    for (const LostContact& lost : plan.incident.lostContacts)
        if (lost.isTimeout) times.push_back(lost.at);
    for (const SlowFsync& slow : plan.incident.slowFsyncs)
        if (slow.ms >= plan.tickMs) times.push_back(slow.at);
    std::ranges::sort(times);
    return times;
}

/// If the incident is too large to recreate, this chooses the worst outage and a short time before it.
void chooseTimes(Plan& plan) {
    const Incident& incident = plan.incident;
    plan.from = incident.begin;
    plan.to = incident.end;
    const std::vector<WallTime> times = incidentEventsOf(plan);
    if (times.size() <= kMostIncidentEvents) return;
    plan.isExcerpt = true;
    if (const LeaderlessPeriod* worst = incident.worstOutage()) {
        const auto before = static_cast<std::size_t>(std::ranges::lower_bound(times, worst->from) - times.begin());
        plan.from = std::max(plan.from, worst->from - 2 * plan.quietMs());
        if (before > kMostIncidentEvents / 2) plan.from = std::max(plan.from, times[before - kMostIncidentEvents / 2]);
        for (const Election& election : incident.elections)
            if (election.established && *election.established < worst->from)
                plan.from = std::max(plan.from, *election.established + 1);
        plan.to = std::min(plan.to, worst->to + plan.quietMs());
    }
    const auto first = static_cast<std::size_t>(std::ranges::lower_bound(times, plan.from) - times.begin());
    if (first + kMostIncidentEvents < times.size()) plan.to = std::min(plan.to, times[first + kMostIncidentEvents] - 1);
}

/// Adds the leader that was elected before the recreated part begins, if the first outage names one.
void addLeaderFromBefore(Plan& plan) {
    for (const LeaderlessPeriod& period : plan.incident.withoutLeader) {
        if (!plan.covers(period.from) || period.before == kNoServer || plan.termAt(period.from)) continue;
        plan.terms.insert(plan.terms.begin(), {period.before, std::nullopt, plan.from, period.from});
        plan.beginsWithLeader = true;
        return;
    }
}

void findTerms(Plan& plan) {
    for (const Election& election : plan.incident.elections) {
        if (!election.established && !election.beganEarlier) continue;
        const bool isFirst = election.beganEarlier && &election == &plan.incident.elections.front();
        const WallTime from = isFirst ? plan.incident.begin - 1 : election.established.value_or(election.decided);
        if (from > plan.to) continue;
        Term term{election.leader, election.epoch, from, std::max(from, election.ended), &election};
        if (from < plan.from) plan.terms.clear();
        if (!plan.terms.empty()) plan.terms.back().to = std::min(plan.terms.back().to, from);
        plan.terms.push_back(term);
    }
    for (Term& term : plan.terms)
        for (const LeaderlessPeriod& period : plan.incident.withoutLeader)
            if (period.before == term.leader && period.from >= term.from) term.to = std::min(term.to, period.from);
    if (!plan.terms.empty() && plan.terms.front().to < plan.from) plan.terms.erase(plan.terms.begin());
    plan.beginsWithLeader = !plan.terms.empty() && plan.terms.front().from < plan.from;
    if (!plan.beginsWithLeader) addLeaderFromBefore(plan);
    if (!plan.beginsWithLeader) return;
    Term& first = plan.terms.front();
    first.from = plan.from;
    if (!first.epoch && plan.terms.size() > 1 && plan.terms[1].epoch > 1) first.epoch = *plan.terms[1].epoch - 1;
}

RecreatedRun::Problem problemOf(const Incident& incident) {
    using Problem = RecreatedRun::Problem;
    if (std::ranges::none_of(incident.servers, &ServerHistory::hasLog)) return Problem::NoLogs;
    if (std::ssize(incident.servers) > kMaxServers) return Problem::TooManyServers;
    if (std::ranges::count(incident.servers, false, &ServerHistory::isObserver) < 2) return Problem::TooFewServers;
    return Problem::None;
}

/// If the logs begin in the middle of an election, what decided it is unknown. The script then begins after it.
Plan planWithFaults(const Incident& incident) {
    Plan plan = choosePart(incident, incident.begin);
    planFaults(plan);
    if (plan.beginsWithLeader || plan.steps.empty() || plan.steps.front().kind != Kind::Led) return plan;
    Plan later = choosePart(incident, plan.steps.front().at + 1);
    planFaults(later);
    return later;
}

std::string commonRelease(const Incident& incident) {
    std::set<std::string> releases;
    for (const ServerHistory& server : incident.servers)
        if (!server.release.empty()) releases.insert(server.release);
    const std::optional<Release> release = releases.size() == 1 ? releaseByName(*releases.begin()) : std::nullopt;
    return release && !defectsOf(*release).empty() ? toString(*release) : "";
}

void writeSetup(const Plan& plan, RecreatedRun& run) {
    constexpr std::int64_t kDefaultSnapCount = 100'000;
    std::vector<MyId> all, observers;
    for (const ServerHistory& server : plan.incident.servers) {
        all.push_back(server.id);
        if (server.isObserver) observers.push_back(server.id);
    }
    run.setup = {"servers" + serverWords(all)};
    if (!observers.empty()) run.setup.push_back("observers" + serverWords(observers));
    run.setup.push_back("tick " + std::to_string(plan.tickMs) + "ms");
    run.setup.push_back("init-limit " + std::to_string(plan.initLimit));
    run.setup.push_back("sync-limit " + std::to_string(plan.syncLimit));
    if (!run.release.empty()) run.setup.push_back("as in " + run.release);
    const std::int64_t snapCount = plan.incident.stored ? plan.incident.stored->snapCount : 0;
    if (snapCount >= 2 && snapCount < kDefaultSnapCount / 2) {
        run.snapCount = snapCount;
        run.setup.push_back("set snapCount " + std::to_string(snapCount));
    }
    for (std::string& line : initialDisks(plan)) run.setup.push_back(std::move(line));
}

Slices<RecreatedRun> playAsIn(const Plan& plan, const TimeMap& times, const std::string& release) {
    RecreatedRun run;
    run.release = release;
    writeSetup(plan, run);
    const PlayedHistory outcome = co_await play(plan, times, run);
    if (run.problem == RecreatedRun::Problem::None) run.comparison = compare(plan, times, outcome);
    co_return run;
}

/// A release's bugs distract from the incident, so they are in the script only if they matter and fit the logs.
Slices<RecreatedRun> playWithBugsIfNeeded(const Plan& plan, const TimeMap& times) {
    const std::string noRelease;
    RecreatedRun plain = co_await playAsIn(plan, times, noRelease);
    plain.release = commonRelease(plan.incident);
    if (plain.release.empty() || plain.problem != RecreatedRun::Problem::None) co_return plain;
    RecreatedRun buggy = co_await playAsIn(plan, times, plain.release);
    if (buggy.problem != RecreatedRun::Problem::None ||
        buggy.comparison.differences.size() > plain.comparison.differences.size()) {
        plain.bugs = RecreatedRun::Bugs::FitWorse;
    } else if (!turnOutAlike(plain.comparison, buggy.comparison)) {
        buggy.bugs = RecreatedRun::Bugs::Needed;
        co_return buggy;
    }
    co_return plain;
}

}  // namespace

std::string serverWords(const std::vector<MyId>& servers) {
    std::string words;
    for (const MyId server : servers) words += " S" + std::to_string(server);
    return words;
}

const Term* Plan::termAt(WallTime at) const {
    const Term* found = nullptr;
    for (const Term& term : terms)
        if (term.from <= at) found = &term;
    return found;
}

void Plan::sortSteps() {
    std::erase_if(steps, [this](const Step& step) { return step.at > to; });
    for (Step& step : steps) step.at = std::max(step.at, from);
    std::ranges::stable_sort(steps, {}, &Step::at);
}

Plan choosePart(const Incident& incident, WallTime notBefore) {
    Plan plan{incident};
    // The settings are limited to values that the .lab language accepts and the simulator can play.
    if (incident.tickTimeMs > 0) plan.tickMs = std::clamp<std::int64_t>(incident.tickTimeMs, 10, 600'000);
    if (incident.initLimit > 0) plan.initLimit = std::min<std::int64_t>(incident.initLimit, 100'000);
    if (incident.syncLimit > 0) plan.syncLimit = std::min<std::int64_t>(incident.syncLimit, 100'000);
    chooseTimes(plan);
    plan.from = std::max(plan.from, notBefore);
    plan.to = std::max(plan.to, plan.from);
    findTerms(plan);
    return plan;
}

TimeMap::TimeMap(const Plan& plan) {
    constexpr std::int64_t kPreludeMs = 2000;
    std::set<WallTime> marks{plan.from, plan.to};
    for (const Step& step : plan.steps) marks.insert(step.at);
    for (const Term& term : plan.terms) marks.insert(std::min(term.to, plan.to));
    // With no server running, the script begins with the first start.
    WallTime before = plan.running.empty() && !plan.steps.empty() ? plan.steps.front().at : plan.from;
    std::int64_t time = plan.running.empty() ? 0 : kPreludeMs;
    for (const WallTime mark : marks) {
        if (mark < before) continue;
        m_shortens = m_shortens || mark - before > plan.quietMs();
        m_marks[mark] = time += std::min(mark - before, plan.quietMs());
        before = mark;
    }
}

std::int64_t TimeMap::operator()(WallTime at) const {
    const auto next = m_marks.lower_bound(at);
    if (next == m_marks.end()) return m_marks.rbegin()->second;
    if (next == m_marks.begin()) return next->second;
    return std::min(next->second, std::prev(next)->second + (at - std::prev(next)->first));
}

}  // namespace recreation

Slices<RecreatedRun> recreateRun(const Incident& incident) {
    using namespace recreation;
    RecreatedRun run;
    run.problem = problemOf(incident);
    if (run.problem != RecreatedRun::Problem::None) co_return run;
    Plan plan = planWithFaults(incident);
    planLoad(plan);
    if (plan.steps.empty()) {
        run.problem = RecreatedRun::Problem::NothingHappens;
        co_return run;
    }
    const TimeMap times(plan);
    run = co_await playWithBugsIfNeeded(plan, times);
    if (run.problem != RecreatedRun::Problem::None) co_return run;
    run.from = plan.from;
    run.to = plan.to;
    run.isExcerpt = plan.isExcerpt;
    run.hasFewerSessions = plan.hasFewerSessions;
    run.shortenedTo = times.shortens() ? plan.quietMs() : 0;
    run.assumesTicks = incident.tickTimeMs == 0 || incident.initLimit == 0 || incident.syncLimit == 0;
    co_return run;
}

}  // namespace zab::real
