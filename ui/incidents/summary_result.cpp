// SPDX-License-Identifier: GPL-3.0-or-later
// The section "Result": how long there was no leader, and what was lost, expired or refused.
#include "ui/incidents/summary_words.h"
#include "ui/text/real_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace zab::real {
namespace {

constexpr std::size_t kMostResultsOfAKind = 3;

Finding outageFinding(const Incident& incident, const LeaderlessPeriod& outage) {
    const WallTime length = outage.to - outage.from;
    const Evidence evidence = bothOf(outage.begin, outage.end);
    const char* sentence =
        outage.after == kNoServer ? QT_TRANSLATE_NOOP("Incident", "No leader from %2 until the logs end, %1 later.")
        : outage.before == kNoServer
            ? QT_TRANSLATE_NOOP("Incident", "No leader for about %1, from %2 to %3. Then %5 led.")
            : QT_TRANSLATE_NOOP("Incident", "No leader for about %1, from %2 to %3. %4 led before, and %5 after.");
    QString text =
        filledText(sentence, {spanText(length), momentText(incident, outage.from), momentText(incident, outage.to),
                              serverText(outage.before), serverText(outage.after)});
    if (outage.earliestFrom > 0 && outage.latestFrom - outage.earliestFrom > std::max<WallTime>(length / 10, 100)) {
        text += ' ' + QCoreApplication::translate("Incident", "The logs allow anything from %1 to %2.")
                          .arg(spanText(outage.to - outage.latestFrom), spanText(outage.to - outage.earliestFrom));
    }
    return {text,
            {std::min(evidence.certainty, Certainty::Inferred), evidence.lines},
            outage.from,
            "questions/leader-fails"};
}

Finding noOutageFinding(const Incident& incident) {
    const auto served = std::ranges::find_if(incident.elections, [](auto& e) { return e.established.has_value(); });
    if (served == incident.elections.end())
        return {
            QCoreApplication::translate("Incident", "The input does not tell how long there was a leader, or none."),
            {}};
    const WallTime from = served->established.value_or(0);
    return {
        QCoreApplication::translate("Incident", "The logs show no time without a leader after %1 began to serve at %2.")
            .arg(serverText(served->leader), momentText(incident, from)),
        {Certainty::Inferred, served->establishedEvidence.lines},
        from,
        "lessons/01-first-election"};
}

void addOutages(const Incident& incident, std::vector<Finding>& findings) {
    std::vector<const LeaderlessPeriod*> worst;
    WallTime total = 0;
    for (const LeaderlessPeriod& outage : incident.withoutLeader) {
        worst.push_back(&outage);
        total += outage.to - outage.from;
    }
    std::ranges::stable_sort(worst, std::greater(), [](auto* outage) { return outage->to - outage->from; });
    if (worst.empty()) findings.push_back(noOutageFinding(incident));
    if (worst.size() > 1) {
        Finding all = outageFinding(incident, *worst.front());
        all.text = QCoreApplication::translate("Incident", "%1 outages, about %2 without a leader in all. The longest:")
                       .arg(QString::number(worst.size()), spanText(total));
        all.evidence.certainty = Certainty::Inferred;
        findings.push_back(all);
    }
    for (std::size_t i = 0; i < std::min(worst.size(), kMostResultsOfAKind); ++i) {
        findings.push_back(outageFinding(incident, *worst[i]));
        findings.back().isDetail = worst.size() > 1;
        if (worst.size() > 1) findings.back().lesson.clear();
    }
}

void addConsequences(const Incident& incident, const Diagnosis& found, std::vector<Finding>& findings) {
    if (found.clues.empty()) return;
    if (found.stalledFrom && *found.stalledFrom + 1000 < found.from) {
        const QString text = QCoreApplication::translate(
            "Incident", "Writes stalled for longer: about %1, from %2, when the disks of a quorum began to hang.");
        findings.push_back({text.arg(spanText(found.to - *found.stalledFrom), momentText(incident, *found.stalledFrom)),
                            {Certainty::Inferred, found.clues.front().evidence.lines},
                            found.stalledFrom,
                            "lessons/05-majority-of-disks"});
    }
    if (found.cause == Cause::DataLost) {
        const QString text = QCoreApplication::translate(
            "Incident", "Committed writes were probably lost: at %1, the ensemble went back to an earlier epoch.");
        const Evidence epochs = bothOf(found.clues.front().evidence, found.clues.back().evidence);
        findings.insert(findings.begin(), {text.arg(momentText(incident, found.from)),
                                           {Certainty::Inferred, epochs.lines},
                                           found.from,
                                           "scenarios/disk-restored"});
    }
}

Finding droppedFinding(const NeverCommitted& dropped) {
    const char* sentence =
        dropped.from == dropped.to
            ? QT_TRANSLATE_NOOP("Incident",
                                "The ensemble dropped transaction %2, which %1 had logged but no quorum had committed.")
            : QT_TRANSLATE_NOOP(
                  "Incident",
                  "The ensemble dropped transactions %2 to %3, which %1 had logged but no quorum had committed.");
    QString text =
        filledText(sentence, {serverText(dropped.server), hexText(dropped.from.value), hexText(dropped.to.value)});
    if (dropped.stillOnDisk.value_or(false)) {
        text += ' ' + QCoreApplication::translate("Incident", "A copy remains in the transaction log of %1.")
                          .arg(serverText(dropped.server));
    }
    return {text, dropped.evidence, {}, "lessons/09-no-answer"};
}

Finding refusedFinding(const Incident& incident, const RefusedClient& client) {
    const char* sentence = QT_TRANSLATE_NOOP(
        "Incident",
        "%1 refused client %2 from %3 to %4 (attempts: %5). It had seen zxid %6, and is refused until a server gets that far or the client opens a new session.");
    std::vector<MyId> servers;
    addServers(servers, client.by);
    return {filledText(sentence,
                       {serversText(servers), inputText(client.address), momentText(incident, client.from),
                        momentText(incident, client.to), QString::number(client.times), hexText(client.seen.value)}),
            client.evidence, client.from, "scenarios/client-ahead-refused"};
}

void addExpiries(const Incident& incident, std::vector<Finding>& findings) {
    Finding expired{{}, {Certainty::Logged}, {}, "lessons/13-sessions"};
    std::size_t count = 0;
    for (const SessionHistory& session : incident.sessions) {
        if (session.why != SessionEnd::Expired) continue;
        if (count++ < kMostResultsOfAKind) expired.evidence = bothOf(expired.evidence, session.endEvidence);
        if (!expired.at) expired.at = session.end;
    }
    expired.text = QCoreApplication::translate(
                       "Incident", "Expired sessions: %1. An expired session loses its ephemeral znodes and locks.")
                       .arg(count);
    if (count > 0) findings.push_back(expired);
    if (!incident.voidExpiries.empty()) {
        const VoidExpiry& first = incident.voidExpiries.front();
        const QString text = QCoreApplication::translate(
            "Incident",
            "\"Expiring session\" lines that had no effect: %1. A former leader wrote them after it had lost its quorum.");
        findings.push_back({text.arg(incident.voidExpiries.size()),
                            {Certainty::Inferred, bothOf(first.evidence, incident.voidExpiries.back().evidence).lines},
                            first.at,
                            "scenarios/frozen-leader"});
    }
    if (count > 0 || incident.counts.zooKeeper == 0) return;
    findings.push_back(
        {incident.neverCommitted.empty()
             ? QCoreApplication::translate("Incident", "The input shows no expired session and no dropped proposal.")
             : QCoreApplication::translate("Incident", "The input shows no expired session."),
         {Certainty::Inferred}});
}

void addStored(const StoredHistory& stored, std::vector<Finding>& findings) {
    if (stored.epochs.empty()) return;
    std::int64_t count = 0;
    for (const EpochTransactions& epoch : stored.epochs)
        for (const auto& kind : epoch.kinds) count += kind.second;
    Evidence evidence{Certainty::Inferred};  // a transaction log does not mark what was committed
    if (!stored.transactions.empty()) evidence.lines = {stored.transactions.back().file};
    findings.push_back(
        {QCoreApplication::translate("Incident", "Committed transactions in the data directories: %1, up to zxid %2.")
             .arg(QString::number(count), hexText(stored.epochs.back().last.value)),
         evidence,
         {},
         "lessons/04-zxid"});
}

}  // namespace

SummarySection resultSection(const Incident& incident, const std::vector<Diagnosis>& causes) {
    SummarySection section{QCoreApplication::translate("Incident", "Result"), {}};
    std::vector<Finding>& findings = section.findings;
    const auto addRest = [&](std::size_t all, const QString& text) {
        if (all <= kMostResultsOfAKind) return;
        findings.push_back({text.arg(all - kMostResultsOfAKind), {Certainty::Inferred}, {}, {}, true});
    };
    addOutages(incident, findings);
    for (const Diagnosis& found : causes) addConsequences(incident, found, findings);
    for (std::size_t i = 0; i < std::min(incident.neverCommitted.size(), kMostResultsOfAKind); ++i)
        findings.push_back(droppedFinding(incident.neverCommitted[i]));
    addRest(incident.neverCommitted.size(), QCoreApplication::translate("Incident", "More cases like this: %1."));
    for (std::size_t i = 0; i < std::min(incident.refused.size(), kMostResultsOfAKind); ++i)
        findings.push_back(refusedFinding(incident, incident.refused[i]));
    addRest(incident.refused.size(), QCoreApplication::translate("Incident", "More cases like this: %1."));
    addExpiries(incident, findings);
    if (incident.stored) addStored(*incident.stored, findings);
    return section;
}

}  // namespace zab::real
