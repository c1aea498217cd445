// SPDX-License-Identifier: GPL-3.0-or-later
// A known problem in words: its cause, the next step, and the record that shows it.
#include "ui/words/incidents/summary_words.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>

namespace zab::real {
namespace {

QString problemSentences(const Incident& incident, const Diagnosis& cause) {
    const FoundProblem& found = *cause.problem;
    const char* sentence = found.isPersistent ? found.known->persistentCause : found.known->cause;
    QStringList sentences{
        filledText(sentence, {cause.servers.empty() ? QCoreApplication::translate("Incident", "the server")
                                                    : serversText(incident, {cause.servers.front()})})};
    if (!found.peers.empty())
        sentences << QCoreApplication::translate("Incident", "The lines are about %1.")
                         .arg(serversText(incident, found.peers));
    std::vector<MyId> others;
    addServers(others, found.servers);
    if (!cause.servers.empty()) std::erase(others, cause.servers.front());
    if (!others.empty())
        sentences
            << QCoreApplication::translate("Incident", "The same happened on %1.").arg(serversText(incident, others));
    if (cause.outage && cause.outage->isOfEnsemble()) {
        sentences << QCoreApplication::translate("Incident", "That left the ensemble without a leader at %1.")
                         .arg(momentText(incident, cause.from));
    }
    if (cause.hasPassed)
        sentences << QCoreApplication::translate("Incident", "A later line shows service again, so this may be over.");
    return paragraphText(sentences);
}

QString recordQuote(const FoundProblem& found) {
    constexpr qsizetype kLongestPart = 300;
    QStringList parts{inputText(found.quotes.front(), kLongestPart)};
    if (found.quotes.size() > 1) parts << inputText(found.quotes.back(), kLongestPart);
    QStringList sentences{'"' + parts.join(QStringLiteral(" … ")) + '"'};
    if (found.times > 1)
        sentences << QCoreApplication::translate("Incident", "Log entries of this kind: %1.").arg(found.times);
    return sentences.join(' ');
}

}  // namespace

std::vector<SummaryLine> problemFindings(const Incident& incident, const Diagnosis& cause) {
    const FoundProblem& found = *cause.problem;
    const KnownProblem& known = *found.known;
    QStringList next{QCoreApplication::translate("Incident", "Next step: %1").arg(filledText(known.nextStep, {}))};
    if (!known.setting.empty())
        next << QCoreApplication::translate("Incident", "Setting: %1.")
                    .arg(QString::fromStdString(std::string(known.setting)));
    std::vector<SummaryLine> findings{
        {problemSentences(incident, cause), inferredFrom(found.evidence), found.from, known.lesson},
        detailFinding(paragraphText(next), Certainty::Inferred)};
    if (!found.quotes.empty()) findings.push_back({recordQuote(found), found.evidence, found.from, {}, true, true});
    return findings;
}

}  // namespace zab::real
