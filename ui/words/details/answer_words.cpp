// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/details/answer_words.h"

#include "engine/simulator/verdicts/clauses.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/narration/rule_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/verdict_words.h"

namespace zab {

bool quotesItsEvent(ClauseId id) {
    return id == ClauseId::Decided || id == ClauseId::Acted || id == ClauseId::Followed || id == ClauseId::Happened;
}

QString AnswerWords::of(const Clause& clause, const Trace& trace) { return clauseText(clause, trace.myIds()); }

QString AnswerWords::of(const Fact& fact, const Trace& trace) {
    const Event* e = trace.find(fact.event);
    const ClauseId id = fact.clause.id;
    if (!e || !quotesItsEvent(id)) return of(fact.clause, trace);
    if (id == ClauseId::Happened && trace.readAt(e->id)) return Narrator(trace).read(*e);
    const Naming naming = Narrator(trace).namingAt(e->id, true);
    const QString quoted =
        id == ClauseId::Decided ? ruleWords(*e, trace, naming) : Narrator(trace).sentence(*e, Voice::Headline);
    return clauseText(fact.clause, trace.myIds(), quoted);
}

QString AnswerWords::nameOf(const Subject& subject, const Trace& trace) {
    if (subject.kind == Subject::Kind::Write) return tr("Write %1").arg(QString::fromStdString(toString(subject.zxid)));
    if (!subject.path.empty()) return spokenPath(subject.path);
    return subject.actor.isClient() ? actorText(subject.actor, trace) : tr("Servers");
}

QString AnswerWords::bystandersLine(const std::vector<ChangeLine>& changes, const Trace& trace) {
    QStringList names;
    for (const ChangeLine& line : changes) {
        if (line.rank != Rank::Bystander) continue;
        const QString name = nameOf(line.subject, trace);
        const bool isWatch = line.clause.id == ClauseId::WatchSurvived || line.clause.id == ClauseId::WatchIsOpen;
        if (!line.subject.path.empty()) names << name;
        else names << (isWatch ? tr("%1's watch") : tr("%1's session")).arg(name);
    }
    names.removeDuplicates();
    return names.isEmpty() ? QString() : tr("Also still there: %1.").arg(listText(names));
}

QString AnswerWords::storyHeading(const Subject& subject, const Trace& trace) {
    if (subject.kind == Subject::Kind::Write)
        return tr("What happened to write %1").arg(QString::fromStdString(toString(subject.zxid)));
    return tr("What happened to %1")
        .arg(subject.kind == Subject::Kind::Znode ? spokenPath(subject.path) : actorText(subject.actor, trace));
}

QString AnswerWords::timeOf(const StoryLine& line) {
    const SimTime span = usec(std::abs(line.after.us));
    if (span < msec(1)) return QStringLiteral("0 ms");
    return (line.after.us < 0 ? u'−' : u'+') + outageText(span);
}

QString AnswerWords::of(const StoryLine& line, const Trace& trace) {
    QString sentence = of(line.fact, trace);
    if (line.leftOut > 0)
        sentence = filled(tr("(Events left out before this one: %2) %1"), {sentence, QString::number(line.leftOut)});
    return line.repeats == 0 ? sentence
                             : filled(tr("%1 (%2 more like this)"), {sentence, QString::number(line.repeats)});
}

int lessonBehind(const Answer& answer) {
    using enum ClauseId;
    for (const Fact& fact : answer.facts) {
        const ClauseId id = fact.clause.id;
        if (id == Fsync) return 5;
        if (id == TooFewRun) return 7;
        if (id == Undecided) return 9;
        if (id == PartitionedFrom && answer.goal.kind == Goal::Kind::Commit) return 10;
    }
    switch (usualWordingOf(answer.question.id)) {
        case WhyNotLeader: return 1;
        case WhyLeads:
        case WhyFollows:
        case WhyVoted:
        case WhyVotedForItself: return 2;
        case WhyCommitted: return 8;
        case WhyBehind: return 6;
        case WhyLost: return 9;
        case WhyError: return answer.question.values.back() == Clause::Value(ErrorCode::ConnectionLoss) ? 9 : 0;
        case WhyStillLeads:
        case WhyStillFollows: return 10;
        case WhyOldRead:
        case WhyOldValue: return 11;
        case WhySessionLives:
        case WhyToldOfExpiry:
        case WhySessionEnded:
        case WhyStillThere: return 13;
        case WhyNotified:
        case WhyValueUnseen:
        case WhyNotNotified: return 14;
        case WhyHolds:
        case WhyNotItsTurn: return 16;
        case WhyStillBelieves: return 17;
        case WhyLookup: return 18;
        default: return 0;
    }
}

}  // namespace zab
