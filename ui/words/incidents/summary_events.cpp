// SPDX-License-Identifier: GPL-3.0-or-later
// The section "What happened": a sentence for each happening, and which ones to tell if there are too many.
#include "ui/words/incidents/summary_words.h"
#include "ui/words/text/real_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

namespace zab::real {
namespace {

struct EventWords {
    IncidentEventKind what;
    int rank;  ///< 0 is left out last
    const char* lesson;
    /// %1 the servers, %2 the peer, %3 a duration, %4 the text, %5 the count, %6 the epoch, %7 a zxid,
    /// %8 the duration with "about" or "at least"
    const char* text;
    const char* withoutPeer = nullptr;
    const char* withNumber = nullptr;  ///< replaces `text` if the event's `number` is above 0
};

constexpr EventWords kEventWords[] = {
    {IncidentEventKind::Started, 1, "scenarios/start-one-by-one", QT_TRANSLATE_NOOP("Incident", "%1 started."), nullptr,
     QT_TRANSLATE_NOOP("Incident", "%1 started again.")},
    {IncidentEventKind::WentDown, 0, "", QT_TRANSLATE_NOOP("Incident", "%1 went down."), nullptr,
     QT_TRANSLATE_NOOP("Incident", "%1 went down at some point in the next %3.")},
    {IncidentEventKind::WasDown, 1, "",
     QT_TRANSLATE_NOOP("Incident", "Connections to %1 were refused, as if no server ran there.")},
    {IncidentEventKind::Froze, 0, "", QT_TRANSLATE_NOOP("Incident", "%1 was frozen for %8.")},
    {IncidentEventKind::Thawed, 1, "",
     QT_TRANSLATE_NOOP("Incident", "%1 continued after a silence, in its old role and without a restart.")},
    {IncidentEventKind::TimedOutOnLeader, 0, "questions/leader-fails",
     QT_TRANSLATE_NOOP("Incident", "%1 timed out waiting for the leader, %2."),
     QT_TRANSLATE_NOOP("Incident", "%1 timed out waiting for the leader.")},
    {IncidentEventKind::LostLeader, 1, "", QT_TRANSLATE_NOOP("Incident", "%1 lost the connection to the leader, %2."),
     QT_TRANSLATE_NOOP("Incident", "%1 lost the connection to the leader.")},
    {IncidentEventKind::StoppedFollowing, 0, "",
     QT_TRANSLATE_NOOP("Incident", "%1 stopped following the leader, with this exception: \"%4\".")},
    {IncidentEventKind::LeaderTimedOut, 0, "",
     QT_TRANSLATE_NOOP("Incident", "%2, as leader, dropped %1 after a timeout.")},
    {IncidentEventKind::LeaderLost, 2, "", QT_TRANSLATE_NOOP("Incident", "%2, as leader, lost the connection to %1.")},
    {IncidentEventKind::SteppedDown, 0, "", QT_TRANSLATE_NOOP("Incident", "%1 stepped down: \"%4\".")},
    {IncidentEventKind::Looked, 2, "lessons/01-first-election",
     QT_TRANSLATE_NOOP("Incident", "%1 looked for a leader.")},
    {IncidentEventKind::Followed, 2, "", QT_TRANSLATE_NOOP("Incident", "%1 accepted %2 as the leader."),
     QT_TRANSLATE_NOOP("Incident", "%1 accepted a leader.")},
    {IncidentEventKind::FailedToJoin, 2, "",
     QT_TRANSLATE_NOOP("Incident", "%1 accepted %2 as the leader, but failed to join it."),
     QT_TRANSLATE_NOOP("Incident", "%1 accepted a leader, but failed to join it.")},
    {IncidentEventKind::FailedToLead, 1, "",
     QT_TRANSLATE_NOOP("Incident", "%1 won an election, but never began to serve.")},
    {IncidentEventKind::GaveUpLeading, 2, "", QT_TRANSLATE_NOOP("Incident", "%1 gave up its attempt to lead.")},
    {IncidentEventKind::Elected, 0, "lessons/02-newest-history", QT_TRANSLATE_NOOP("Incident", "%1 won an election.")},
    {IncidentEventKind::Established, 0, "lessons/02-newest-history",
     QT_TRANSLATE_NOOP("Incident", "%1 began to serve as the leader of epoch %6.")},
    {IncidentEventKind::WasLeading, 1, "", QT_TRANSLATE_NOOP("Incident", "%1 was already the leader."), nullptr,
     QT_TRANSLATE_NOOP("Incident", "%1 acted as the leader.")},
    {IncidentEventKind::GotDiff, 3, "scenarios/short-absence-diff",
     QT_TRANSLATE_NOOP("Incident", "%1 synchronized with %2 by DIFF (only missing transactions, if any)."), nullptr,
     QT_TRANSLATE_NOOP("Incident", "%1 began to synchronize with %2 by DIFF (only missing transactions, if any).")},
    {IncidentEventKind::GotSnap, 2, "scenarios/far-behind-snapshot",
     QT_TRANSLATE_NOOP("Incident", "%1 synchronized with %2 by SNAP (a copy of the whole tree)."), nullptr,
     QT_TRANSLATE_NOOP("Incident", "%1 began to synchronize with %2 by SNAP (a copy of the whole tree).")},
    {IncidentEventKind::GotTrunc, 0, "scenarios/old-leader-truncated",
     QT_TRANSLATE_NOOP("Incident", "%1 synchronized with %2 by TRUNC (dropping transactions that %2 did not have)."),
     nullptr,
     QT_TRANSLATE_NOOP("Incident",
                       "%1 began to synchronize with %2 by TRUNC (dropping transactions that %2 did not have).")},
    {IncidentEventKind::SlowFsync, 0, "lessons/05-majority-of-disks",
     QT_TRANSLATE_NOOP("Incident", "%1 began an fsync of the transaction log that took %3.")},
    {IncidentEventKind::Trouble, 0, "", QT_TRANSLATE_NOOP("Incident", "%1 reported an error: \"%4\".")},
    {IncidentEventKind::Expired, 1, "lessons/13-sessions",
     QT_TRANSLATE_NOOP("Incident", "Session %4 expired (timeout: %3).")},
    {IncidentEventKind::VoidExpiry, 1, "scenarios/frozen-leader",
     QT_TRANSLATE_N_NOOP("Incident", "%1 tried to expire %n sessions, but no longer had a quorum.")},
    {IncidentEventKind::Refused, 0, "scenarios/client-ahead-refused",
     QT_TRANSLATE_NOOP("Incident", "%1 began to refuse client %4, which had seen a newer zxid, %7.")},
};

const EventWords& eventWordsOf(IncidentEventKind what) {
    return *std::ranges::find(kEventWords, what, &EventWords::what);
}

/// Where the table's sentence would claim too much, or say too little.
const char* eventTextOf(const IncidentEvent& one) {
    const EventWords& words = eventWordsOf(one.what);
    if (one.peer == kNoServer && words.withoutPeer) return words.withoutPeer;
    if (one.number > 0 && words.withNumber) return words.withNumber;
    if (one.what == IncidentEventKind::Established && one.epoch == 0)
        return QT_TRANSLATE_NOOP("Incident", "%1 began to serve as the leader.");
    if (one.what == IncidentEventKind::Established && one.number >= 2000)
        return QT_TRANSLATE_NOOP("Incident", "%1 began to serve as the leader of epoch %6, %3 after its election.");
    if (one.what == IncidentEventKind::SteppedDown && one.text.empty())
        return QT_TRANSLATE_NOOP("Incident", "%1 stepped down.");
    if (one.what == IncidentEventKind::Expired && one.count > 1 && one.peer != kNoServer)
        return QT_TRANSLATE_NOOP("Incident", "%5 sessions on %2 expired.");
    if (one.what == IncidentEventKind::Expired && one.count > 1)
        return QT_TRANSLATE_NOOP("Incident", "%5 sessions expired.");
    if (one.what == IncidentEventKind::Expired && one.number == 0)
        return QT_TRANSLATE_NOOP("Incident", "Session %4 expired.");
    if (one.what == IncidentEventKind::SlowFsync && one.count > 1)
        return QT_TRANSLATE_NOOP("Incident", "%1 began fsyncs of the transaction log that took up to %3.");
    return words.text;
}

/// Those around the gravest causes, and of each kind only a few.
std::vector<const IncidentEvent*> worthTelling(const std::vector<IncidentEvent>& all,
                                               const std::vector<Diagnosis>& causes) {
    constexpr std::size_t kMostEvents = 20, kCausesInFocus = 3;
    constexpr int kMostOfAKind = 3;
    constexpr WallTime kAroundMs = 30'000;
    struct Candidate {
        std::size_t focus;
        int rank;
        WallTime distance;
        const IncidentEvent* incidentEvent;
    };
    std::vector<Candidate> candidates;
    for (const IncidentEvent& one : all) {
        Candidate candidate{kCausesInFocus, eventWordsOf(one.what).rank, 0, &one};
        for (std::size_t i = std::min(causes.size(), kCausesInFocus); i-- > 0;) {
            const WallTime distance = std::min(std::abs(one.at - causes[i].from), std::abs(one.at - causes[i].to));
            if (distance <= kAroundMs) candidate.focus = i, candidate.distance = distance;
        }
        candidates.push_back(candidate);
    }
    std::ranges::stable_sort(candidates, {}, [](auto& c) { return std::tuple(c.focus, c.rank, c.distance); });
    std::map<std::pair<std::size_t, IncidentEventKind>, int> told;
    std::vector<const IncidentEvent*> chosen;
    for (const Candidate& one : candidates) {
        const bool isWanted = (one.focus < kCausesInFocus || (one.rank <= 1 && chosen.size() < kMostEvents / 2)) &&
                              ++told[{one.focus, one.incidentEvent->what}] <= kMostOfAKind;
        if (chosen.size() < kMostEvents && (isWanted || all.size() <= kMostEvents)) chosen.push_back(one.incidentEvent);
    }
    std::ranges::sort(chosen);
    return chosen;
}

}  // namespace

SummaryLine findingOf(const Incident& incident, const IncidentEvent& one) {
    const QString text =
        filledText(eventTextOf(one),
                   {serversText(incident, one.servers), serversText(incident, {one.peer}), spanText(one.number),
                    inputText(one.text), QString::number(one.count), QString::number(one.epoch), hexText(one.number),
                    roughSpanText(one.number, one.isLowerBound)},
                   one.what == IncidentEventKind::VoidExpiry ? pluralCount(one.count) : -1);
    const char* lesson = one.problem ? one.problem->lesson : eventWordsOf(one.what).lesson;
    if (one.crossesEpochs) lesson = "scenarios/old-leader-snapshot";
    return {momentText(incident, one.at) + ' ' + text, one.evidence, one.at, lesson};
}

SummarySection eventSection(const Incident& incident, const std::vector<IncidentEvent>& incidentEvents,
                            const std::vector<Diagnosis>& causes) {
    SummarySection section{QCoreApplication::translate("Incident", "What happened"), {}};
    std::vector<MyId> observers;
    for (const ServerHistory& server : incident.servers)
        if (server.isObserver) observers.push_back(server.id);
    const std::vector<const IncidentEvent*> told = worthTelling(incidentEvents, causes);
    if (const auto one = std::ranges::find(incident.servers, true, &ServerHistory::isObserver); !observers.empty()) {
        const char* sentence =
            QT_TRANSLATE_NOOP("Incident", "Observers, which do not vote or count toward a quorum: %1.");
        const auto role = std::ranges::find(one->intervals, Role::Observing, &Interval::role);
        section.findings.push_back({filledText(sentence, {serversText(incident, observers)}),
                                    role == one->intervals.end() ? Evidence{Certainty::Inferred} : role->evidence,
                                    {},
                                    "scenarios/observer"});
    }
    for (const IncidentEvent* one : told) section.findings.push_back(findingOf(incident, *one));
    if (const std::size_t rest = incidentEvents.size() - told.size(); rest > 0) {
        const QString text = QCoreApplication::translate("Incident", "The timeline and --json have %n more events.",
                                                         nullptr, pluralCount(qint64(rest)));
        section.findings.push_back({text, {Certainty::Inferred}});
    }
    return section;
}

}  // namespace zab::real
