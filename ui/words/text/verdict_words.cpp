// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/verdict_words.h"

#include "engine/simulator/verdicts/clauses.h"
#include "ui/words/text/caption_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/recipe_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace zab {
namespace {

struct VerdictText {
    Q_DECLARE_TR_FUNCTIONS(VerdictText)
};

struct ClauseSentence {
    const char* usual;
    const char* ofOne = nullptr;
};

constexpr ClauseSentence kClauseSentences[] = {
#define ZAB_CLAUSE(id, ...) {__VA_ARGS__},
#include "engine/simulator/verdicts/clauses_list.h"
#undef ZAB_CLAUSE
};

struct ClauseValueText {
    const MyIds& ids;
    ClauseId id;

    QString operator()(ActorId actor) const { return actorText(actor, ids); }
    QString operator()(ServerSet servers) const { return serverListText({servers.bits()}, ids); }
    QString operator()(int number) const { return QString::number(number); }
    QString operator()(ErrorCode error) const { return QString::fromUtf8(errorName(error)); }
    QString operator()(SimTime time) const {
        if (id >= ClauseId::WillLead && time < msec(1)) return VerdictText::tr("less than 1 ms");
        const bool isExact = id == ClauseId::QuorumFsync || id == ClauseId::Fsync || time < msec(1);
        // A timeout reads "10 s". An outage reads as in its chart, and so do the times in a forecast.
        const bool isTimeout = id >= ClauseId::Decided && (id < ClauseId::WillLead || id >= ClauseId::KeepsLeading);
        const bool isWhole = isTimeout && time.us % sec(1).us == 0;
        return isExact || isWhole ? durationText(time) : outageText(time);
    }
    QString operator()(MessageType type) const { return messageText(type); }
    QString operator()(Zxid zxid) const {
        const bool isToken = id == ClauseId::TokenAccepted || id == ClauseId::TokenRejected;
        return isToken ? tokenWord(zxid) : operandText(zxid.value, OperandType::Zxid);
    }
    QString operator()(const std::string& text) const {
        constexpr std::size_t kMostLetters = 40;
        const QString whole =
            text.starts_with('/') && id >= ClauseId::Decided ? spokenPath(text) : QString::fromStdString(text);
        std::u32string letters = QString(whole).replace(u'\n', u' ').toStdU32String();
        if (letters.size() > kMostLetters) letters = letters.substr(0, kMostLetters) + U'…';
        return QString::fromStdU32String(letters);
    }
};

bool isClauseOfOne(const Clause& clause) {
    for (const Clause::Value& value : clause.values) {
        if (const auto* servers = std::get_if<ServerSet>(&value)) return servers->count() == 1;
        if (const auto* number = std::get_if<int>(&value)) return *number == 1;
    }
    return false;
}

}  // namespace

QString clauseText(const Clause& clause, const MyIds& ids, const QString& quoted) {
    const ClauseSentence& forms = kClauseSentences[static_cast<std::size_t>(clause.id)];
    QStringList names;
    for (const Clause::Value& value : clause.values) names << std::visit(ClauseValueText{ids, clause.id}, value);
    const char* form = forms.ofOne && isClauseOfOne(clause) ? forms.ofOne : forms.usual;
    return sentenceWith(QCoreApplication::translate("Verdict", form), names << quoted);
}

QString verdictText(const Verdict& verdict, const MyIds& ids) {
    QStringList sentences;
    for (const Clause& clause : verdict.clauses) sentences << clauseText(clause, ids);
    return paragraphText(sentences);
}

QString countdownText(const Countdown& countdown, SimTime now, const MyIds& ids) {
    // Rounded up, so that it never shows 0 while there is time left.
    const std::int64_t tenths = (std::max(countdown.deadline - now, SimTime()).us + 99'999) / 100'000;
    const QString left =
        tenths < 10 ? QString::number(static_cast<double>(tenths) / 10) : QString::number((tenths + 9) / 10);
    const QString peer = QString::fromStdString(ids.name(countdown.peer));
    switch (countdown.kind) {
        case Countdown::Kind::GivesUpOnLeader:
        case Countdown::Kind::GivesUpOnServer: return VerdictText::tr("gives up on %1 in %2 s").arg(peer, left);
        case Countdown::Kind::StepsDown: return VerdictText::tr("steps down in %1 s").arg(left);
        case Countdown::Kind::StopsWaiting: return VerdictText::tr("stops waiting in %1 s").arg(left);
        case Countdown::Kind::SessionExpires: return VerdictText::tr("session expires in %1 s").arg(left);
    }
    return {};
}

}  // namespace zab
