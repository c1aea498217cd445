// SPDX-License-Identifier: GPL-3.0-or-later
// The times in which one server served no clients although the ensemble had a leader.
#include "ui/words/incidents/summary_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace zab::real {
namespace {

constexpr WallTime kWorthTellingMs = 2000;

struct Absence {
    MyId server = kNoServer;
    WallTime from = 0, to = 0;
    Evidence evidence;
    bool isLowerBound = false;
    bool isFirstSearch = false;  ///< The log shows no earlier service, so only the search for the leader is known.
};

/// It begins where `first`, the interval after the last one that served, begins, or with the freeze that led to it.
Absence absenceFrom(const Incident& incident, MyId server, const Interval& first) {
    constexpr WallTime kWakingMs = 2000, kExactMs = 1000;
    Absence absence{server, first.latestFrom.value_or(first.from), 0, first.evidence};
    absence.isLowerBound = absence.from - first.earliestFrom.value_or(absence.from) > kExactMs;
    auto pause = std::ranges::upper_bound(incident.paused, first.from, {}, &Pause::from);
    for (std::size_t i = 0; i < incident.servers.size() && pause != incident.paused.begin(); ++i)
        if ((--pause)->server == server && pause->to >= first.from - kWakingMs)
            return {server, pause->from, 0, pause->evidence, pause->isLowerBound};
    return absence;
}

WallTime timeWithALeader(const Incident& incident, const Absence& absence) {
    WallTime time = absence.to - absence.from;
    auto outage = std::ranges::lower_bound(incident.withoutLeader, absence.from, {}, &LeaderlessPeriod::to);
    for (; outage != incident.withoutLeader.end() && outage->from < absence.to; ++outage)
        time -= std::min(outage->to, absence.to) - std::max(outage->stalledFrom.value_or(outage->from), absence.from);
    return time;
}

/// A long search or a long wait for the first sign of service may only be a gap in the log.
bool mayHideService(const Interval& interval) {
    const WallTime idle = interval.servesFrom.value_or(interval.to) - interval.from;
    return interval.role == Role::Unknown || (interval.role != Role::Down && idle > kLongestTrustedSearchMs);
}

/// A server that joins a running ensemble finds its leader at once, unless something is wrong.
void addFirstSearch(const Incident& incident, const ServerHistory& server, std::vector<Absence>& all) {
    const auto joined = std::ranges::find_if(server.intervals, [](const Interval& one) {
        return one.role == Role::Following || one.role == Role::Observing;
    });
    if (joined == server.intervals.begin() || joined == server.intervals.end()) return;
    const Interval& search = *std::prev(joined);
    const bool hasServed =
        std::any_of(server.intervals.begin(), joined, [](const Interval& one) { return one.servesFrom; });
    if (hasServed || search.role != Role::Looking || search.to - search.from < kWorthTellingMs) return;
    const auto leadsThroughout = [&search](const Election& election) {
        const bool hasBegun = election.beganEarlier || election.established;
        return hasBegun && election.established.value_or(election.decided) <= search.from &&
               election.ended >= search.to;
    };
    if (std::ranges::none_of(incident.elections, leadsThroughout)) return;
    const Evidence evidence{Certainty::Inferred, bothOf(search.evidence, joined->evidence).lines};
    all.push_back(
        {.server = server.id, .from = search.from, .to = search.to, .evidence = evidence, .isFirstSearch = true});
}

void addAbsences(const Incident& incident, const ServerHistory& server, std::vector<Absence>& all) {
    addFirstSearch(incident, server, all);
    const Interval* served = nullptr;
    for (const Interval& interval : server.intervals) {
        if (mayHideService(interval)) served = nullptr;
        if (!interval.servesFrom) continue;
        if (served && served + 1 != &interval) {
            Absence absence = absenceFrom(incident, server.id, *(served + 1));
            absence.to = *interval.servesFrom;
            absence.evidence = {Certainty::Inferred, bothOf(absence.evidence, interval.serves).lines};
            if (timeWithALeader(incident, absence) >= kWorthTellingMs) all.push_back(std::move(absence));
        }
        served = &interval;
    }
}

}  // namespace

std::vector<SummaryLine> longestAbsences(const Incident& incident) {
    constexpr std::size_t kMostTold = 2;
    std::vector<Absence> all;
    for (const ServerHistory& server : incident.servers)
        if (server.hasLog) addAbsences(incident, server, all);
    std::ranges::stable_sort(all, std::greater(), [](const Absence& one) { return one.to - one.from; });
    std::vector<SummaryLine> findings;
    for (const Absence& one : std::span(all).first(std::min(all.size(), kMostTold))) {
        const char* sentence =
            one.isFirstSearch
                ? QT_TRANSLATE_NOOP("Incident",
                                    "%1 spent %2 looking for a leader, until %3, although one already existed.")
                : QT_TRANSLATE_NOOP("Incident", "%1 served no clients for %2, until %3.");
        const QString text =
            filledText(sentence, {serversText(incident, {one.server}),
                                  roughSpanText(one.to - one.from, one.isLowerBound), momentText(incident, one.to)});
        findings.push_back({text, one.evidence, one.from});
    }
    if (all.size() > kMostTold)
        findings.push_back(detailFinding(moreCasesText(std::ssize(all) - std::ssize(findings)), Certainty::Inferred));
    return findings;
}

}  // namespace zab::real
