// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/verdict_words.h"

#include "engine/simulator/verdicts/clauses.h"
#include "engine/simulator/verdicts/quorum_terms.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>
#include <QRegularExpression>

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
#define ZAB_CLAUSE(id, types, ...) {__VA_ARGS__},
#include "engine/simulator/verdicts/clauses_list.h"
#undef ZAB_CLAUSE
};

constexpr std::size_t kMostNamedInSentence = 4, kMostNamedInBadge = 3;

QString serversText(ServerSet servers, ValueType type, const MyIds& ids, std::size_t mostNamed) {
    if (type == ValueType::Voters) {
        const bool areAll = servers.count() >= ids.count();
        return (areAll ? VerdictText::tr("%1 servers") : VerdictText::tr("%1 voters")).arg(servers.count());
    }
    std::vector<ActorId> actors;
    servers.forEach([&actors](ServerId s) { actors.emplace_back(s); });
    if (type == ValueType::Servers || actors.size() == 1) return actorsText(actors, ids, mostNamed);
    if (actors.size() > kMostNamedInBadge) return VerdictText::tr("one of %1 servers").arg(actors.size());
    QStringList names;
    for (const ActorId actor : actors) names << actorText(actor, ids);
    return filled(names.size() == 2 ? VerdictText::tr("%1 or %2") : VerdictText::tr("%1, %2, or %3"), names);
}

/// Of a long path, both ends tell more than the middle.
QString usersText(const std::string& text, ValueType type) {
    constexpr std::size_t kMostLetters = 40, kEnd = 15;
    QString whole = type == ValueType::Path ? spokenPath(text) : QString::fromStdString(text);
    std::u32string letters = whole.replace(u'\n', u' ').toStdU32String();
    if (letters.size() <= kMostLetters) return whole;
    if (type == ValueType::Path) letters.replace(kEnd, letters.size() - 2 * kEnd, 1, U'…');
    else letters = letters.substr(0, kMostLetters) + U'…';
    return QString::fromStdU32String(letters);
}

QString valueText(const Clause::Value& value, ValueType type, const MyIds& ids, std::size_t mostNamed) {
    switch (type) {
        case ValueType::Actor: return actorText(std::get<ActorId>(value), ids);
        case ValueType::Servers:
        case ValueType::AnyOf:
        case ValueType::Voters: return serversText(std::get<ServerSet>(value), type, ids, mostNamed);
        case ValueType::Zxid: return operandText(std::get<Zxid>(value).value, OperandType::Zxid);
        case ValueType::Time: return outageText(std::get<SimTime>(value));
        case ValueType::Setting: return durationText(std::get<SimTime>(value));
        case ValueType::Number: return QString::number(std::get<int>(value));
        case ValueType::Error: return QString::fromUtf8(errorName(std::get<ErrorCode>(value)));
        case ValueType::Path:
        case ValueType::Text: return usersText(std::get<std::string>(value), type);
        case ValueType::Message: return messageText(std::get<MessageType>(value));
    }
    return {};
}

bool isClauseOfOne(const Clause& clause) {
    for (const Clause::Value& value : clause.values) {
        if (const auto* servers = std::get_if<ServerSet>(&value)) return servers->count() == 1;
        if (const auto* number = std::get_if<int>(&value)) return *number == 1;
    }
    return false;
}

/// "The link" loses its capital, and a name such as "S1" or "ZooKeeper" keeps it.
QString inMidSentence(QString sentence) {
    static const QRegularExpression plainWord(QStringLiteral("^(?!Eureka)[A-Z][a-z]* "));
    if (sentence.contains(plainWord)) sentence[0] = sentence[0].toLower();
    return sentence;
}

QString filledClause(const Clause& clause, const MyIds& ids, const QString& quoted, std::size_t mostNamed,
                     const Rewording& rewording = {}, const Clause* continues = nullptr) {
    ZAB_CHECK(isWellFormed(clause));
    const ClauseSentence& forms = kClauseSentences[static_cast<std::size_t>(clause.id)];
    QStringList names;
    for (std::size_t i = 0; i < clause.values.size(); ++i)
        names << valueText(clause.values[i], valueTypesOf(clause.id)[i], ids, mostNamed);
    const char* form = forms.ofOne && isClauseOfOne(clause) ? forms.ofOne : forms.usual;
    // Only a standalone server writes in epoch 0.
    if (clause.id == ClauseId::CommittedBy && std::get<Zxid>(clause.values.front()).epoch() == 0)
        form = QT_TRANSLATE_NOOP("Verdict", "Write %1 was committed once %2 had it on disk.");
    if (clause.id == ClauseId::BecauseLargerId && continues && continues->id == ClauseId::BecauseNewer)
        form = QT_TRANSLATE_NOOP("Verdict", "%2, and with a larger id than %1, which had the same history.");
    if (clause.id == ClauseId::TooFewRun && std::get<int>(clause.values.front()) == 0)
        form = QT_TRANSLATE_NOOP("Verdict", "No leader can be elected: no voter is working, and a quorum needs %2.");
    if (clause.id == ClauseId::HasGroups && names.front().isEmpty())
        form = QT_TRANSLATE_NOOP("Verdict",
                                 "%4 (no group has a majority by weight; a quorum needs that in %2 of the %3 groups).");
    if (clause.id == ClauseId::HasGroups && !names.front().isEmpty() && !names.front().contains(u','))
        form = QT_TRANSLATE_NOOP("Verdict",
                                 "%4 (a majority by weight in group %1; a quorum needs that in %2 of the %3 groups).");
    if (const char* other = rewording ? rewording(clause.id) : nullptr) form = other;
    if (hasQuorumTerms(clause)) form = uncountedSentenceOf(clause.id);
    const QString pattern = QCoreApplication::translate("Verdict", form);
    const bool quotesInMiddle = continues && !pattern.startsWith(u'%' + QString::number(names.size() + 1));
    QString sentence = sentenceWith(pattern, names << (quotesInMiddle ? inMidSentence(quoted) : quoted));
    // A tail quotes the sentence without its period, which is one character in every language.
    return clause.tail.empty()
               ? sentence
               : filledClause(clause.tail.front(), ids, sentence.chopped(1), mostNamed, rewording, &clause);
}

}  // namespace

QString actorsText(const std::vector<ActorId>& actors, const MyIds& ids, std::size_t mostNamed) {
    const bool areServers = !actors.empty() && std::ranges::all_of(actors, &ActorId::isServer);
    if (areServers && std::ssize(actors) == ids.count() && ids.count() > 2) {
        if (ids.count() == 3) return VerdictText::tr("all three servers");
        if (ids.count() == 4) return VerdictText::tr("all four servers");
        if (ids.count() == 5) return VerdictText::tr("all five servers");
        return VerdictText::tr("all %1 servers").arg(ids.count());
    }
    if (actors.size() > mostNamed)
        return (areServers ? VerdictText::tr("%1 servers") : VerdictText::tr("%1 clients")).arg(actors.size());
    QStringList names;
    for (const ActorId actor : actors) names << actorText(actor, ids);
    return namesText(std::move(names));
}

QString namesText(QStringList names) {
    if (names.size() < 2) return names.value(0);
    const QString last = names.takeLast();
    return (names.size() == 1 ? VerdictText::tr("%1 and %2") : VerdictText::tr("%1, and %2"))
        .arg(listText(names), last);
}

QString sentenceWith(QString sentence, QStringList names) {
    static const QRegularExpression place(QStringLiteral("( ?)%(\\d)( ?)"));
    static const QRegularExpression han(QStringLiteral("\\p{Han}"));
    const auto isHan = [](const QString& text, qsizetype at) {
        return at >= 0 && at < text.size() && text[at].script() == QChar::Script_Han;
    };
    for (auto at = place.match(sentence); at.hasMatch(); at = place.match(sentence, at.capturedEnd(2) - 1)) {
        const qsizetype index = at.captured(2).toInt() - 1;
        if (index < 0 || index >= names.size() || names[index].isEmpty()) continue;
        QString& name = names[index];
        const bool startsSentence = at.capturedStart() == 0 || sentence[at.capturedStart() - 1] == u'.';
        // A Chinese sentence starts with "leader" or "epoch" as it is.
        const bool isChinese = name.contains(han) || sentence.contains(han);
        if (startsSentence && !isChinese && name.contains(u' ')) name[0] = name[0].toUpper();
        // Chinese has a space beside "S1", but none beside a name that is a Chinese word there.
        if (at.capturedLength(3) > 0 && isHan(name, name.size() - 1) && isHan(sentence, at.capturedEnd()))
            sentence.remove(at.capturedStart(3), 1);
        if (at.capturedLength(1) > 0 && isHan(name, 0) && isHan(sentence, at.capturedStart() - 1))
            sentence.remove(at.capturedStart(), 1);
    }
    return filled(sentence, names);
}

QString clauseText(const Clause& clause, const MyIds& ids, const QString& quoted, const Rewording& rewording) {
    return filledClause(clause, ids, quoted, kMostNamedInSentence, rewording);
}

QString verdictText(const Verdict& verdict, const MyIds& ids) {
    QStringList sentences;
    for (const Clause& clause : verdict.clauses) sentences << clauseText(clause, ids);
    return paragraphText(sentences);
}

QString violationText(Property property) { return clauseText(clauseOf(violationOf(property)), {}); }

QString badgeText(const Badge& badge, const MyIds& ids) {
    QString text = filledClause(badge.clause, ids, {}, kMostNamedInBadge);
    if (badge.ruleOff.empty()) return text;
    return VerdictText::tr("%1 Rule disabled: %2").arg(text, QString::fromStdString(badge.ruleOff));
}

QString secondsLeftText(const Countdown& countdown, SimTime now) {
    const std::int64_t tenths = (std::max(countdown.deadline - now, SimTime()).us + 99'999) / 100'000;
    return tenths < 50 ? QString::number(static_cast<double>(tenths) / 10) : QString::number((tenths + 9) / 10);
}

QString countdownText(const Countdown& countdown, SimTime now, const MyIds& ids) {
    const QString left = secondsLeftText(countdown, now);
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
