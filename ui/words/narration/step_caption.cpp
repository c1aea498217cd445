// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/narration/step_caption.h"

#include "engine/core/base/one_of.h"
#include "engine/real_ensemble/observed/observed_events.h"
#include "engine/runtime/host/batch.h"
#include "engine/simulator/lab/step_topics.h"
#include "engine/simulator/verdicts/clauses.h"
#include "engine/simulator/world/command_traits.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/narration/topic_words.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/verdict_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace zab {
namespace {

constexpr EventId kNarrated = 20000;

QString countdownCaption(const ClusterView& view, const StepSubject& step) {
    const QString who = actorsText(step.actors, view.myIds);
    const Countdown* running = countdownIn(view, step.actors.front());
    if (!running)
        return sentenceWith(QCoreApplication::translate("StepText", "A timeout started running for %1."), {who});
    const QString peer = actorText(running->peer, view.myIds);
    if (const ClientView* client = clientIn(view, running->owner);
        client && !client->connected && running->kind == Countdown::Kind::GivesUpOnServer)
        return sentenceWith(
            QCoreApplication::translate("StepText", "%1 tried to connect to %2, which does not answer."), {who, peer});
    switch (running->kind) {
        case Countdown::Kind::StepsDown:
        case Countdown::Kind::StopsWaiting:
            return sentenceWith(
                QCoreApplication::translate(
                    "StepText", "%1 cannot hear from a quorum, but will keep waiting until a timeout runs out."),
                {who});
        case Countdown::Kind::SessionExpires:
            return sentenceWith(
                QCoreApplication::translate(
                    "StepText",
                    "%2 no longer hears from %1, but a session lasts for its timeout, rounded up to the leader's next tick."),
                {who, peer});
        default:
            return sentenceWith(
                QCoreApplication::translate(
                    "StepText", "%1 stopped hearing from %2, but will keep waiting until a timeout runs out."),
                {who, peer});
    }
}

QString subjectCaption(const Trace& trace, const ClusterView& view, const StepSubject& step) {
    const Verdict* verdict = step.verdict == kNoEvent ? nullptr : trace.verdictAt(step.verdict);
    if (!verdict)
        return step.topic == StepTopic::Countdown ? countdownCaption(view, step) : Narrator(trace).stepSentence(step);
    QString told = verdictText(*verdict, trace.myIds());
    // An action can settle an earlier one's outcome, which must not pass for its own.
    const bool isOfOthers = !verdict->actions.empty() && std::ranges::count(verdict->actions, step.event) == 0;
    if (step.topic != StepTopic::Action || !isOfOthers || verdict->step != step.end) return told;
    return paragraphText({told, Narrator(trace).stepSentence(step)});
}

/// A lesson does not stop at a healed link, so the election that follows would seem to have no cause.
QString withUntoldHealing(const QString& caption, const Event& said, const StepSubject& step, const Trace& trace) {
    const Event* action = step.isOfElection ? trace.lastMoment(EventKind::Command, step.event) : nullptr;
    const Command* command = action && action->id > said.id ? trace.command(*action) : nullptr;
    if (!command || !isOneOf<HealAll, HealLink>(*command)) return caption;
    return paragraphText({Narrator(trace).sentence(*action, Voice::Headline), caption});
}

/// A lesson's caption describes a state, and may no longer hold after a fault or a repair.
bool isOutdated(const Event& said, const Trace& trace, const Progress& progress) {
    const auto isFaultOrRepair = [&](const Event& e) {
        const Command* command = trace.command(e);
        return command && traitsOf(*command, progress.branch.script->scenario).isFaultOrRepair();
    };
    return said.kind == EventKind::Say &&
           trace.newest({{EventKind::Command}, {}, trace.size(), said.id}, isFaultOrRepair);
}

QString observedCaption(const Trace& trace, StepSize size) {
    const Event* step = real::lastStepOf(trace, size);
    return step ? timeText(step->time, trace) + QStringLiteral("  ") + narrate(*step, trace) : QString();
}

QString captionOfText(const Event& text, const Narrator& narrator) {
    const QString words = narrator.sentence(text, Voice::Log);
    return text.kind == EventKind::Ask ? withoutSteps(words) : words;
}

}  // namespace

Narration narrationOf(const Trace& trace) {
    const EventId first = std::max(trace.firstShown(), trace.size() - kNarrated);
    const Event* said = trace.lastMoment(EventKind::Say, trace.size());
    const Event* asked = trace.lastMoment(EventKind::Ask, trace.size());
    Narration n;
    if (asked && (!said || said->id < asked->id)) n.question = said = asked;
    EventId end = trace.size();
    while (end > first && isNoise(trace.at(end - 1))) --end;
    if (said && said->id + 1 == end) n.text = said;
    return n;
}

QString withoutSteps(const QString& question) { return question.left(question.indexOf(u"\n1. ")); }

QStringList stepsOfQuestion(const QString& question) {
    return question.mid(withoutSteps(question).size()).split(u'\n', Qt::SkipEmptyParts);
}

QString wordsOfMoment(const Trace& trace, const ClusterView& view) {
    const Event* text = trace.newest({{EventKind::Say, EventKind::Ask}});
    if (text && text->id > std::max(view.subject.event, view.subject.verdict))
        return withoutSteps(QString::fromStdString(trace.text(text->text)));
    return subjectCaption(trace, view, view.subject);
}

QString resultInsteadOfStep(const Progress& progress, const MyIds& ids) {
    if (progress.shownResult)
        if (QString chosen = chosenAnswer(*progress.shownResult, ids); !chosen.isEmpty()) return chosen;
    return progress.result.empty() ? QString() : verdictText({.clauses = progress.result}, ids);
}

const Event* focusOf(const ClusterView& view, const Trace& trace, ViewKind kind) {
    if (trace.observedSince()) {
        const Event* step = view.playing ? nullptr : real::lastStepOf(trace, stepSizeOf(kind));
        return step && step->time == trace.at(trace.size() - 1).time ? step : nullptr;
    }
    return !view.subject.isOver && trace.has(view.subject.event) ? &trace.at(view.subject.event) : nullptr;
}

QString stepCaptionOf(const Trace& trace, const ClusterView& view, const Progress& progress, StepSize size) {
    if (trace.observedSince()) return observedCaption(trace, size);
    const Narration n = narrationOf(trace);
    const bool isChosen = progress.shownResult && progress.shownResult->hasChosenAnswer();
    const Event* latest = n.text || isChosen || progress.playing || isTracked(size) ? nullptr : latestEventOf(trace);
    return latest ? Narrator(trace).sentence(*latest, Voice::Headline) : headlineOf(n, trace, view, progress);
}

QString headlineOf(const Narration& n, const Trace& trace, const ClusterView& view, const Progress& progress) {
    if (trace.observedSince()) return observedCaption(trace, StepSize::Normal);
    const Narrator narrator(trace);
    const StepSubject& step = progress.told ? *progress.told : view.subject;
    const bool inLesson = progress.branch.tells;
    // A comparison takes the lesson along, also past questions that nobody has seen: their answers are not told.
    const bool isPassed = n.text && progress.comparison && !progress.asks && n.text->time < view.now;
    if (n.text && !isPassed && (inLesson || (n.text->id + 1 == trace.size() && !progress.comparison)))
        return captionOfText(*n.text, narrator);
    if (QString result = resultInsteadOfStep(progress, trace.myIds()); !result.isEmpty()) return result;
    if (trace.size() == 0) return QCoreApplication::translate("Lesson", progress.title.c_str());
    const Event* said = trace.lastMoment(EventKind::Say, trace.size());
    if (n.question) said = n.question;
    const bool isOfHistory = trace.beginning().hides(std::max(step.event, step.verdict));
    if (said && progress.keepsCaption && isOutdated(*said, trace, progress)) return {};
    if (said && (progress.keepsCaption || isOfHistory)) return captionOfText(*said, narrator);
    const bool isNews = !said || std::max(step.event, step.verdict) > said->id;
    // The lesson has summed up the steps since the last one, so only a verdict is as new as the picture.
    const Verdict* verdict = trace.lastVerdict(trace.size());
    if (!isNews && progress.comparison && verdict && verdict->event > step.event)
        return verdictText(*verdict, trace.myIds());
    if (isNews && said && inLesson && !progress.comparison)
        return withUntoldHealing(subjectCaption(trace, view, step), *said, step, trace);
    if (isNews || progress.comparison) return subjectCaption(trace, view, step);
    if (said && inLesson && progress.playing) return captionOfText(*said, narrator);
    if (progress.asking) return lessonText(progress.asking->question->text);
    if (inLesson && n.question) return narrator.sentence(*n.question, Voice::Log);
    // The run has stopped between two steps, where the lesson's last caption may no longer hold.
    if (const Event* latest = inLesson ? latestEventOf(trace) : nullptr)
        return narrator.sentence(*latest, Voice::Headline);
    if (inLesson) return {};
    return subjectCaption(trace, view, step);  // from before the last text of the lesson that this branch has left
}

ConditionBadge badgeOf(const Progress& progress, bool isAsked) {
    if (progress.branch.tells && !progress.comparison) return {};
    const bool isHealthy = progress.badge && progress.badge->clause.id == ClauseId::AllEqual;
    return {true, isAsked || isHealthy ? std::nullopt : progress.badge};
}

}  // namespace zab
