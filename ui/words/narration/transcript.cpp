// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/narration/transcript.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/command.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>

#include <utility>

namespace zab {

TranscriptEntry entryOf(const Event& e, const Trace& trace, const QStringList& below) {
    const QString sentence = Narrator(trace).sentence(e, Voice::Log);
    if (sentence.isEmpty()) return {e.time, {}};
    if (!isLessonText(e.kind)) return {e.time, {sentence}};
    return {e.time, sentence.split(QLatin1Char('\n')) + below, true};
}

QString inColumns(const TranscriptEntry& entry, const Trace& trace) {
    if (entry.lines.isEmpty()) return {};
    const QString margin = timeText(entry.time, trace).rightJustified(16) + QStringLiteral("  ");
    const QString lines = entry.lines.join(QLatin1Char('\n') + QString(margin.size(), QLatin1Char(' ')));
    return (entry.isOfLesson ? QStringLiteral("\n") : QString()) + margin + lines + QLatin1Char('\n');
}

Transcript::Transcript(const Trace& trace, const Interest& interest, Length length, Print print)
    : m_trace(trace),
      m_length(length),
      m_print(std::move(print)),
      m_filter(interest, trace),
      m_summary(trace),
      m_finder(trace, m_calls) {}

void Transcript::take(const Event& e, const QStringList& below) {
    if (isNoise(e)) return;
    const bool passes = m_filter.passes(e);
    m_summary.take(e, passes);
    const bool findsMoments = m_length == Length::Automatic || m_length == Length::KeyMoments;
    const std::optional<KeyMoment::Weight> weight = findsMoments ? m_finder.weigh(e) : std::nullopt;
    if (!passes) {
        if (weight >= KeyMoment::Weight::UserAction)
            endFolds();  // what follows a fault is no repeat of what came before
        return;
    }
    if (++m_matches > kMostLines && m_length == Length::Automatic) settle(Length::KeyMoments);
    if (findsMoments) takeKeyMoment(e, weight, below);
    if (m_length == Length::Everything) m_print(entryOf(e, m_trace, below));
    if (m_length == Length::Automatic) m_heldEvents.push_back(entryOf(e, m_trace, below));
}

void Transcript::finish() {
    if (m_length == Length::Automatic) settle(Length::Everything);
    if (m_length == Length::KeyMoments) endFolds();
}

void Transcript::settle(Length length) {
    m_length = length;
    for (const TranscriptEntry& entry : length == Length::Everything ? m_heldEvents : m_heldMoments) m_print(entry);
    m_heldEvents = {};
    m_heldMoments = {};
}

Transcript::Likeness Transcript::likenessOf(const Event& e) const {
    const auto number = [](auto code) { return static_cast<std::int64_t>(code); };
    const fields::Call call{e};
    switch (e.kind) {
        case EventKind::ClientRequest: return {e.kind, e.rule, e.actor, number(call.op()), 0};
        case EventKind::ClientReply: return {e.kind, e.rule, e.actor, number(call.op()), number(call.error())};
        case EventKind::StateChanged: return {e.kind, e.rule, e.actor, number(fields::State{e}.state()), 0};
        case EventKind::VoteChanged: return {e.kind, e.rule, e.actor, fields::Vote{e}.candidate().value, 0};
        case EventKind::ClientWatchEvent: return {e.kind, e.rule, e.actor, number(fields::Watch{{e}}.type()), 0};
        case EventKind::LookupAnswered: return {e.kind, e.rule, e.actor, e.text, 0};
        case EventKind::LookupDone:
            return {e.kind, e.rule, e.actor, fields::Lookup{e}.registry(), number(fields::Lookup{e}.hasFound())};
        case EventKind::Command: {
            const Command* command = m_trace.command(e);
            const auto* made = std::get_if<ClientCall>(command);
            if (made) return {e.kind, e.rule, made->client, -1, number(made->request.op())};
            return {e.kind, e.rule, e.actor, command ? number(command->index()) : 0, e.text};
        }
        default: return {e.kind, e.rule, e.actor, 0, 0};
    }
}

void Transcript::takeKeyMoment(const Event& e, std::optional<KeyMoment::Weight> weight, const QStringList& below) {
    constexpr std::size_t kMostByActor = 40, kMostFolds = 200;
    if (isLessonText(e.kind) || weight >= KeyMoment::Weight::UserAction) {
        endFolds();
        return tellKeyMoment(isLessonText(e.kind)
                                 ? entryOf(e, m_trace, below)
                                 : TranscriptEntry{e.time, {Narrator(m_trace).sentence(e, Voice::Handout)}});
    }
    Likeness likeness = likenessOf(e);
    if (m_folds.size() >= kMostByActor && !m_foldOf.contains(likeness))
        std::get<ActorId>(likeness) = {};                                       // of a crowd, the first ones are named
    if (const auto known = m_foldOf.find(likeness); known != m_foldOf.end()) {  // a repeat counts, key moment or not
        ++m_folds[known->second].repeats;
        m_folds[known->second].last = e.time;
    } else if (weight) {
        if (m_folds.size() == kMostFolds) endFolds();
        m_foldOf[likeness] = m_folds.size();
        m_folds.push_back({{e.time, {Narrator(m_trace).sentence(e, Voice::Handout)}}});
    }
}

void Transcript::endFolds() {
    for (Fold& fold : std::exchange(m_folds, {})) {
        QString& sentence = fold.first.lines.front();
        if (fold.repeats > 0)
            sentence = filled(fold.last == fold.first.time
                                  ? QCoreApplication::translate("Summary", "%1 (%2 more like this)")
                                  : QCoreApplication::translate("Summary", "%1 (%2 more like this, until %3)"),
                              {sentence, QString::number(fold.repeats), timeText(fold.last, m_trace)});
        tellKeyMoment(std::move(fold.first));
    }
    m_foldOf.clear();
}

void Transcript::tellKeyMoment(TranscriptEntry entry) {
    if (m_length == Length::Automatic) m_heldMoments.push_back(std::move(entry));
    else m_print(entry);
}

}  // namespace zab
