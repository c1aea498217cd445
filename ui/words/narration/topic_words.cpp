// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/narration/topic_words.h"

#include "engine/runs/document/result_choices.h"
#include "ui/words/narration/history_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/verdict_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace zab {
namespace {

struct TopicText {
    Q_DECLARE_TR_FUNCTIONS(Topic)
};

/// Returns the sentence for several clients or znodes with this fate, which are %1. It is empty for a fate that each
/// has in its own way.
QString sharedFateOf(const Clause& line) {
    using enum ClauseId;
    switch (line.id) {
        case SessionSurvived:
            return TopicText::tr(
                "The sessions of %1 survived: the new leader restarted their timeouts, and the clients reconnected.");
        case KeptSession: return TopicText::tr("%1 kept their sessions.");
        case HasNewSession: return TopicText::tr("%1 are connected again, with new sessions.");
        case Expired: return TopicText::tr("The sessions of %1 expired without any ephemeral znodes.");
        case ExpiredWithZnode:
        case ExpiredWithChild:
        case ExpiredWithMany:
            return TopicText::tr("The sessions of %1 expired, so their ephemeral znodes were deleted.");
        case OldExpiredWithZnode:
        case OldExpiredWithChild:
        case OldExpiredWithMany:
            return TopicText::tr("The old sessions of %1 expired, so their ephemeral znodes were deleted.");
        case SessionLost: return TopicText::tr("The sessions of %1 were lost with the servers' data.");
        case SessionOverUntold: return TopicText::tr("%1 do not know yet that their sessions have ended.");
        case LearnedOfExpiry: return TopicText::tr("%1 now know that their sessions are over.");
        case NoServer: return TopicText::tr("%1 cannot connect: they reach no server that has a leader.");
        case WatchSurvived: return TopicText::tr("%1 still have their watches on %2.");
        case WatchLost: return TopicText::tr("The watches of %1 on %2 did not outlast their sessions.");
        case ZnodeStays:
        case ValueStays: return TopicText::tr("%1 are still there.");
        case ZnodeLost: return TopicText::tr("%1 are gone, although nobody deleted them.");
        case SessionIsAlive: return TopicText::tr("The sessions of %1 are still alive.");
        case OldSessionIsAlive: return TopicText::tr("The servers have not ended the old sessions of %1 yet.");
        case CuratorGaveUp:
            return TopicText::tr(
                "The library of %1, Curator, gave up their sessions by itself, after a whole timeout without a connection.");
        case ZnodeCannotChange:
            return TopicText::tr("%1 cannot be changed or deleted until a leader has a quorum again.");
        case WatchIsOpen: return TopicText::tr("%1 have not been notified about %2 so far.");
        case KeptPlace: return TopicText::tr("%1 still have their znodes under %2.");
        default: return {};
    }
}

struct Fate {
    QString pattern, path;  ///< The path fills %2 of the pattern.
    std::vector<Clause> lines = {};

    QString sentence(const MyIds& ids) const {
        if (lines.size() == 1) return clauseText(lines.front(), ids);
        std::vector<ActorId> clients;
        QStringList paths;
        for (const Clause& line : lines) {
            if (const auto* client = std::get_if<ActorId>(&line.values.front())) clients.push_back(*client);
            else paths << spokenPath(std::get<std::string>(line.values.front()));
        }
        std::ranges::sort(clients, {}, &ActorId::client);
        paths.sort();
        return sentenceWith(pattern, {clients.empty() ? namesText(paths) : actorsText(clients, ids), path});
    }

    bool has(const Clause::Value& owner) const {
        return std::ranges::any_of(lines, [&owner](const Clause& line) { return line.values.front() == owner; });
    }
};

QStringList sentencesOfLines(const std::vector<ChangeLine>& lines, const MyIds& ids) {
    std::vector<Fate> fates;
    for (const ChangeLine& line : lines) {
        Fate own{sharedFateOf(line.clause), {}, {line.clause}};
        if (own.pattern.contains(u"%2")) own.path = spokenPath(std::get<std::string>(line.clause.values.at(1)));
        const auto same = std::ranges::find_if(fates, [&](const Fate& one) {
            return !own.pattern.isEmpty() && one.pattern == own.pattern && one.path == own.path &&
                   !one.has(line.clause.values.front());
        });
        if (same == fates.end()) fates.push_back(std::move(own));
        else same->lines.push_back(line.clause);
    }
    QStringList sentences;
    for (const Fate& fate : fates) sentences << fate.sentence(ids);
    return sentences;
}

}  // namespace

QString topicTitle(ResultTopic topic) {
    switch (topic) {
        case ResultTopic::Servers: return TopicText::tr("Servers");
        case ResultTopic::Requests: return TopicText::tr("Requests");
        case ResultTopic::Data: return TopicText::tr("Data");
        case ResultTopic::Sessions: return TopicText::tr("Sessions");
        case ResultTopic::Watches: return TopicText::tr("Watches");
        case ResultTopic::Locks: return TopicText::tr("Locks");
        case ResultTopic::Recipes: return TopicText::tr("Recipes");
        case ResultTopic::Registries: return TopicText::tr("Registries");
    }
    return {};
}

QString topicAnswer(const std::vector<ChangeLine>& lines, const MyIds& ids) {
    constexpr qsizetype kLeastSentences = 2;
    QStringList sentences = sentencesOfLines(lines, ids);
    while (sentences.size() > kLeastSentences && paragraphText(sentences).toUtf8().size() > kBytesOfCaption)
        sentences.removeLast();
    return paragraphText(sentences);
}

QString chosenAnswer(const ShownResult& result, const MyIds& ids) {
    if (result.choice.hasOwnAnswer()) return QString::fromStdString(shownOwnText(result.choice.answer)).simplified();
    if (result.calls && result.chosen.empty()) return historyAnswer(*result.calls, kBytesOfCaption);
    return topicAnswer(result.chosen, ids);
}

QStringList otherAnswers(const ShownResult& result, const QString& caption, const MyIds& ids) {
    QStringList paragraphs;
    const auto isTold = [&caption](const QString& sentence) { return caption.contains(sentence); };
    for (const ResultTopic topic : result.topics()) {
        // The figure has the requests and the notifications in their order, and these lines go by rank.
        if (result.calls && (topic == ResultTopic::Requests || topic == ResultTopic::Watches)) continue;
        std::vector<ChangeLine> lines = result.linesOf(topic);
        std::erase_if(lines, [&](const ChangeLine& line) { return isTold(clauseText(line.clause, ids)); });
        QStringList sentences = sentencesOfLines(lines, ids);
        sentences.removeIf(isTold);
        if (!sentences.isEmpty())
            paragraphs << filled(TopicText::tr("%1: %2"), {topicTitle(topic), paragraphText(sentences)});
    }
    return paragraphs;
}

}  // namespace zab
