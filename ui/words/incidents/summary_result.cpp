// SPDX-License-Identifier: GPL-3.0-or-later
// The section "Result": how long there was no leader, and what was lost, expired or refused.
#include "ui/words/incidents/summary_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/real_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace zab::real {
namespace {

constexpr std::size_t kMostResultsOfAKind = 3;

/// The shortest and the longest that the logs allow.
std::pair<WallTime, WallTime> boundsOf(const LeaderlessPeriod& outage) {
    if (outage.earliestFrom == 0) return {outage.to - outage.from, outage.to - outage.from};
    return {outage.isUpperBound ? 0 : outage.to - outage.latestFrom, outage.to - outage.earliestFrom};
}

bool isVague(std::pair<WallTime, WallTime> bounds) {
    return bounds.second - bounds.first > std::max<WallTime>(bounds.second / 5, 200);
}

/// "about 10.6 s", or "2.0 s to 6.2 s".
QString lengthText(WallTime likely, std::pair<WallTime, WallTime> bounds) {
    if (!isVague(bounds)) return roughSpanText(likely, false);
    if (bounds.first <= 0) return QCoreApplication::translate("Incident", "at most %1").arg(spanText(bounds.second));
    return QCoreApplication::translate("Incident", "between %1 and %2")
        .arg(spanText(bounds.first), spanText(bounds.second));
}

/// %1 the length, %2 the beginning, %3 the end, %4 the servers that alone are known to have had no leader.
const char* outageSentence(const LeaderlessPeriod& outage) {
    if (outage.begin.certainty == Certainty::Unknown)
        return QT_TRANSLATE_NOOP("Incident", "The logs show no leader from %2 to %3, but they may just be incomplete.");
    if (outage.onlyFor.empty()) {
        if (outage.isOpen)
            return QT_TRANSLATE_NOOP("Incident", "No leader for %1, and still none when the logs end at %3.");
        if (hasVagueBeginning(outage))
            return QT_TRANSLATE_NOOP("Incident", "No leader for %1, until %3. No line marks the beginning.");
        if (outage.isUpperBound)
            return QT_TRANSLATE_NOOP("Incident", "No leader for %1 between %2 and %3. The logs do not show how long.");
        return QT_TRANSLATE_NOOP("Incident", "No leader for %1, from %2 to %3.");
    }
    if (outage.isOpen)
        return QT_TRANSLATE_NOOP("Incident", "%4 had no working leader from %2 until the logs end at %3.");
    if (hasVagueBeginning(outage)) return QT_TRANSLATE_NOOP("Incident", "%4 had no working leader for %1, until %3.");
    if (outage.isUpperBound)
        return QT_TRANSLATE_NOOP("Incident",
                                 "%4 had no working leader for %1 between %2 and %3. The logs do not show how long.");
    return QT_TRANSLATE_NOOP("Incident", "%4 had no working leader for %1, from %2 to %3.");
}

SummaryLine outageFinding(const Incident& incident, const LeaderlessPeriod& outage) {
    QStringList sentences{
        filledText(outageSentence(outage),
                   {lengthText(outage.to - outage.from, boundsOf(outage)), momentText(incident, outage.from),
                    momentText(incident, outage.to), serversText(incident, outage.onlyFor)})};
    if (!outage.onlyFor.empty() && outage.begin.certainty != Certainty::Unknown)
        sentences << QCoreApplication::translate("Incident", "It is unknown whether the other servers had one.");
    if (outage.before != kNoServer && outage.before == outage.after && !outage.isUpperBound) {
        sentences << filledText(QT_TRANSLATE_NOOP("Incident", "%1 was reelected."),
                                {serversText(incident, {outage.after})});
    } else if (outage.before != kNoServer && outage.after != kNoServer && outage.before != outage.after) {
        sentences << filledText(QT_TRANSLATE_NOOP("Incident", "%1 led before, and %2 after."),
                                {serversText(incident, {outage.before}), serversText(incident, {outage.after})});
    }
    Evidence evidence = bothOf(outage.begin, outage.end);
    if (outage.begin.certainty != Certainty::Unknown)
        evidence.certainty = std::min(evidence.certainty, Certainty::Inferred);
    return {paragraphText(sentences), evidence, outage.from,
            outage.before == kNoServer || !outage.isShown() ? "" : "questions/leader-fails"};
}

SummaryLine noOutageFinding(const Incident& incident) {
    if (incident.servers.size() == 1 && incident.servers.front().isStandalone) {
        return {QCoreApplication::translate("Incident", "This server ran without an ensemble, so there is no leader."),
                {Certainty::Inferred, incident.servers.front().identity.lines},
                {},
                "scenarios/single-server"};
    }
    const auto served = std::ranges::find_if(incident.elections, [](auto& e) { return e.established.has_value(); });
    if (served == incident.elections.end())
        return {
            QCoreApplication::translate("Incident", "The input does not tell how long there was a leader, or none."),
            {}};
    const WallTime from = served->established.value_or(0);
    return {filledText(
                QT_TRANSLATE_NOOP("Incident", "The logs show no time without a leader after %2, when %1 was leading."),
                {serversText(incident, {served->leader}), momentText(incident, from)}),
            {Certainty::Inferred, served->establishedEvidence.lines},
            from,
            "lessons/01-first-election"};
}

void addOutages(const Incident& incident, std::vector<SummaryLine>& findings) {
    std::vector<const LeaderlessPeriod*> worst;
    WallTime total = 0;
    std::size_t known = 0;
    std::pair<WallTime, WallTime> bounds;
    for (const LeaderlessPeriod& outage : incident.withoutLeader) {
        worst.push_back(&outage);
        if (!outage.isOfEnsemble()) continue;
        ++known;
        total += outage.to - outage.from;
        bounds = {bounds.first + boundsOf(outage).first, bounds.second + boundsOf(outage).second};
    }
    std::ranges::stable_sort(worst, std::greater(), &LeaderlessPeriod::gravity);
    if (worst.empty()) findings.push_back(noOutageFinding(incident));
    if (known > 1) {
        SummaryLine all = outageFinding(incident, *worst.front());
        all.text = QCoreApplication::translate("Incident", "%1 outages, with no leader for %2 in all.")
                       .arg(QString::number(known), lengthText(total, bounds));
        all.evidence.certainty = Certainty::Inferred;
        findings.push_back(all);
    }
    for (std::size_t i = 0; i < std::min(worst.size(), kMostResultsOfAKind); ++i) {
        findings.push_back(outageFinding(incident, *worst[i]));
        findings.back().isDetail = known > 1 && i < known;
        if (known > 1) findings.back().lesson.clear();
    }
}

void addMissingVoters(const Incident& incident, std::vector<SummaryLine>& findings) {
    std::vector<MyId> missing;
    for (const ServerHistory& server : incident.servers)
        if (!server.hasLog && !server.isObserver) missing.push_back(server.id);
    if (missing.empty() || incident.counts.zooKeeper == 0) return;
    const QString text =
        QCoreApplication::translate("Incident", "Without the log of %1, the times and the cause may be far off.");
    findings.push_back(detailFinding(text.arg(serversText(incident, missing))));
}

void addConsequences(const Incident& incident, const Diagnosis& found, std::vector<SummaryLine>& findings) {
    if (found.clues.empty()) return;
    if (found.stalledFrom && *found.stalledFrom + 1000 < found.from) {
        const QString text = QCoreApplication::translate(
            "Incident", "Writes stalled for longer: about %1, from %2, when the disks of a quorum began to hang.");
        findings.push_back({text.arg(spanText(found.to - *found.stalledFrom), momentText(incident, *found.stalledFrom)),
                            {Certainty::Inferred, found.clues.front().evidence.lines},
                            found.stalledFrom,
                            "lessons/05-majority-of-disks"});
    } else if (const auto stalled = found.outage ? found.outage->stalledFrom : std::nullopt;
               stalled && *stalled + 1000 < found.from && found.outage->isOfEnsemble()) {
        const QString text = QCoreApplication::translate(
            "Incident", "Writes stalled for longer: about %1, from %2, when the leader last heard from a quorum.");
        findings.push_back({text.arg(spanText(found.to - *stalled), momentText(incident, *stalled)),
                            found.outage->stall, stalled, "lessons/10-two-crowns"});
    }
    if (found.cause == Cause::DataLost) {
        const QString text = QCoreApplication::translate(
            "Incident",
            "Committed writes and open sessions were lost: at %1, a leader served an epoch that had been used before.");
        Evidence epochs{Certainty::Inferred};
        for (const IncidentEvent& clue : found.clues)
            if (!clue.evidence.lines.empty()) epochs.lines.push_back(clue.evidence.lines.front());
        findings.insert(findings.begin(),
                        {text.arg(momentText(incident, found.from)), epochs, found.from, "scenarios/disk-restored"});
    }
}

SummaryLine droppedFinding(const Incident& incident, const NeverCommitted& dropped) {
    const char* sentence =
        dropped.from == dropped.to
            ? QT_TRANSLATE_NOOP(
                  "Incident", "The ensemble dropped transaction %2, which %1 had logged but which was never committed.")
            : QT_TRANSLATE_NOOP(
                  "Incident",
                  "The ensemble dropped transactions %2 to %3, which %1 had logged but which were never committed.");
    QString text = filledText(
        sentence, {serversText(incident, {dropped.server}), hexText(dropped.from.value), hexText(dropped.to.value)});
    if (dropped.stillOnDisk.value_or(false)) {
        text = paragraphText(
            {text, filledText(QT_TRANSLATE_NOOP("Incident", "A copy remains in the transaction log of %1."),
                              {serversText(incident, {dropped.server})})});
    }
    return {text, dropped.evidence, dropped.droppedAt, "lessons/09-no-answer"};
}

SummaryLine refusedFinding(const Incident& incident, const RefusedClient& client) {
    const char* sentence = QT_TRANSLATE_N_NOOP(
        "Incident",
        "%1 refused client %2 %n times from %3 to %4. It had seen zxid %5, and is refused until a server gets that far or the client opens a new session.");
    std::vector<MyId> servers;
    addServers(servers, client.by);
    return {filledText(sentence,
                       {serversText(incident, servers), inputText(client.address), momentText(incident, client.from),
                        momentText(incident, client.to), hexText(client.seen.value)},
                       pluralCount(client.times)),
            client.evidence, client.from, "scenarios/client-ahead-refused"};
}

/// Only the leader logs an expiry, and only at level INFO. So it takes whole logs to say that there was none.
bool wouldShowLosses(const Incident& incident) {
    const auto hasLog = [](auto& server) { return server.hasLog || server.isObserver; };
    const auto isLogged = [](auto& one) { return one.establishedEvidence.certainty == Certainty::Logged; };
    return incident.counts.droppedFacts == 0 && incident.servers.size() > 1 &&
           std::ranges::all_of(incident.servers, hasLog) && std::ranges::any_of(incident.elections, isLogged) &&
           std::ranges::all_of(incident.withoutLeader, &LeaderlessPeriod::isOfEnsemble);
}

void addExpiries(const Incident& incident, bool isDataLost, std::vector<SummaryLine>& findings) {
    SummaryLine expired{{}, {Certainty::Logged}, {}, "lessons/13-sessions"};
    std::size_t count = 0;
    for (const SessionHistory& session : incident.sessions) {
        if (session.why != SessionEnd::Expired) continue;
        if (count++ < kMostResultsOfAKind) expired.evidence = bothOf(expired.evidence, session.endEvidence);
        if (!expired.at) expired.at = session.end;
    }
    expired.text = QCoreApplication::translate(
        "Incident", "%n sessions expired. An expired session loses its ephemeral znodes and locks.", nullptr,
        pluralCount(qint64(count)));
    if (count > 0) findings.push_back(expired);
    if (!incident.voidExpiries.empty()) {
        const VoidExpiry& first = incident.voidExpiries.front();
        const QString text = QCoreApplication::translate(
            "Incident",
            "A former leader wrote %n \"Expiring session\" lines after it had lost its quorum. They had no effect.",
            nullptr, pluralCount(qint64(incident.voidExpiries.size())));
        findings.push_back({text,
                            {Certainty::Inferred, bothOf(first.evidence, incident.voidExpiries.back().evidence).lines},
                            first.at,
                            "scenarios/frozen-leader"});
    }
    if (count > 0 || isDataLost || !wouldShowLosses(incident)) return;
    findings.push_back(
        {incident.neverCommitted.empty()
             ? QCoreApplication::translate("Incident", "The input shows no expired session and no dropped transaction.")
             : QCoreApplication::translate("Incident", "The input shows no expired session."),
         {Certainty::Inferred}});
}

void addStored(const StoredHistory& stored, std::vector<SummaryLine>& findings) {
    if (stored.epochs.empty()) return;
    std::int64_t count = 0, undecided = 0;
    for (const EpochTransactions& epoch : stored.epochs) {
        for (const auto& kind : epoch.kinds) count += kind.second;
        undecided += epoch.undecided;
    }
    Evidence evidence{Certainty::Inferred};  // a transaction log does not mark what was committed
    if (!stored.transactions.empty()) evidence.lines = {stored.transactions.back().file};
    const QString text = QCoreApplication::translate(
        "Incident", "The data directories hold %n transactions, up to zxid %1.", nullptr, pluralCount(count));
    findings.push_back({text.arg(hexText(stored.epochs.back().last.value)), evidence, {}, "lessons/04-zxid"});
    if (undecided == 0) return;
    const QString doubt =
        QCoreApplication::translate("Incident", "For %1 of them, nothing shows whether a quorum committed them.");
    findings.push_back(detailFinding(doubt.arg(undecided)));
}

}  // namespace

bool hasVagueBeginning(const LeaderlessPeriod& outage) {
    return outage.earliestFrom > 0 && isVague({outage.to - outage.latestFrom, outage.to - outage.earliestFrom});
}

SummarySection resultSection(const Incident& incident, const std::vector<Diagnosis>& causes) {
    SummarySection section{QCoreApplication::translate("Incident", "Result"), {}};
    std::vector<SummaryLine>& findings = section.findings;
    const auto addRest = [&](std::size_t all) {
        if (all <= kMostResultsOfAKind) return;
        findings.push_back(detailFinding(moreCasesText(std::int64_t(all - kMostResultsOfAKind)), Certainty::Inferred));
    };
    addOutages(incident, findings);
    addMissingVoters(incident, findings);
    if (incident.counts.droppedFacts > 0) {
        const QString text = QCoreApplication::translate(
            "Incident",
            "%n events were left out to save memory. Counts and times may be wrong, so try a shorter period.", nullptr,
            pluralCount(incident.counts.droppedFacts));
        findings.push_back({text, {}});
    }
    for (const Diagnosis& found : causes) addConsequences(incident, found, findings);
    for (SummaryLine& absence : longestAbsences(incident)) findings.push_back(std::move(absence));
    for (std::size_t i = 0; i < std::min(incident.neverCommitted.size(), kMostResultsOfAKind); ++i)
        findings.push_back(droppedFinding(incident, incident.neverCommitted[i]));
    addRest(incident.neverCommitted.size());
    for (std::size_t i = 0; i < std::min(incident.refused.size(), kMostResultsOfAKind); ++i)
        findings.push_back(refusedFinding(incident, incident.refused[i]));
    addRest(incident.refused.size());
    addExpiries(incident, std::ranges::count(causes, Cause::DataLost, &Diagnosis::cause) > 0, findings);
    if (incident.stored) addStored(*incident.stored, findings);
    return section;
}

}  // namespace zab::real
