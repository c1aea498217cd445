// SPDX-License-Identifier: GPL-3.0-or-later
// The voice Handout: key moments as sentences for a reader, who may have no picture beside them.
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/replies.h"
#include "ui/words/narration/key_moments.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>

#include <utility>

namespace zab {
namespace {

constexpr EventId kReadForHandout = 20'000;  ///< events before a moment, for its sentence

struct KeyMomentText {
    Q_DECLARE_TR_FUNCTIONS(Export)
};

QString sentenceOfGap(const KeyMoment& gap) {
    if (gap.leftOut == 0)
        return KeyMomentText::tr(
            "… This run is very long, so only commands and server events are listed up to this point.");
    if (gap.errors == 0) return KeyMomentText::tr("… Key moments omitted here: %1.").arg(gap.leftOut);
    return KeyMomentText::tr("… Key moments omitted here: %1. Errors among them: %2.").arg(gap.leftOut).arg(gap.errors);
}

QString opTextOf(const Event& call) {
    return operandText(static_cast<std::int64_t>(fields::Call{call}.op()), OperandType::Op);
}

/// Empty where nothing was read.
QString sentenceOfRead(const Event& e, const AnswerView& answer, const Trace& trace) {
    const QString value = QString::fromStdString(answer.value).replace(QLatin1Char('\n'), QChar(0x21b5)) +
                          (answer.isCut ? QStringLiteral("…") : QString()),
                  path = QString::fromStdString(trace.text(e.text));
    const QString op = e.kind == EventKind::RecipeLearned ? QString() : opTextOf(e);
    const QStringList words{actorText(e.actor, trace), path, actorText(e.peer, trace), value,
                            answer.op == OpCode::MultiRead ? op : (op + QLatin1Char(' ') + path).trimmed()};
    if (e.kind == EventKind::RecipeLearned) return filled(KeyMomentText::tr("%1 saw a change at %2: “%4”."), words);
    if (answer.error != ErrorCode::Ok && value.isEmpty()) return {};
    switch (answer.op) {
        case OpCode::GetData:
            return filled(value.isEmpty() ? KeyMomentText::tr("%1 read %2 from %3: no data.")
                                          : KeyMomentText::tr("%1 read %2 from %3: “%4”."),
                          words);
        case OpCode::GetChildren:
        case OpCode::GetChildren2:
            return filled(value.isEmpty()
                              ? KeyMomentText::tr("%1 asked %3 for the children of %2 and got an empty list.")
                              : KeyMomentText::tr("%1 asked %3 for the children of %2 and got this list: %4."),
                          words);
        case OpCode::Exists: return filled(KeyMomentText::tr("%3 told %1 that %2 exists."), words);
        case OpCode::GetEphemerals: return filled(KeyMomentText::tr("%1 got the reply to %5: [%4]."), words);
        default: return value.isEmpty() ? QString() : filled(KeyMomentText::tr("%1 got the reply to %5: %4."), words);
    }
}

/// What a proposal or a commit is of: "create /a". Empty if its request lies too far back.
QString subjectOfWrite(const Event& write, const Trace& trace) {
    const Event* proposal = nullptr;
    for (EventId id = write.id; id > write.id - kReadForHandout && trace.has(id); --id) {
        const Event& e = trace.at(id);
        if (e.actor != write.actor) continue;
        if (e.kind == EventKind::ProposalMade && fields::Write{e}.zxid() == fields::Write{write}.zxid()) proposal = &e;
        if (!proposal) continue;
        const fields::Proposal proposed{{*proposal}};
        if (proposed.xid() == 0) return proposed.session() ? KeyMomentText::tr("session opened or closed") : QString();
        const fields::Call call{e};
        if (e.kind == EventKind::RequestReceived && call.session() == proposed.session() &&
            call.xid() == proposed.xid())
            return (opTextOf(e) + QLatin1Char(' ') + spokenPath(trace.text(e.text))).trimmed();
    }
    return {};
}

/// A server that fails again and again would fill pages with the same few sentences. Each then stands once.
std::vector<ToldLine> withLoopsFolded(std::vector<ToldLine> lines, const Trace& trace) {
    constexpr int kMostRepeats = 8;
    std::map<QString, std::pair<int, SimTime>> counts;
    for (const ToldLine& line : lines) counts[line.sentence] = {counts[line.sentence].first + 1, line.time};
    std::vector<ToldLine> folded;
    for (ToldLine& line : lines) {
        auto& [count, last] = counts[line.sentence];
        if (count == 0) continue;
        if (count > kMostRepeats)
            line.sentence =
                filled(QCoreApplication::translate("Summary", "%1 (%2 more like this, until %3)"),
                       {line.sentence, QString::number(std::exchange(count, 0) - 1), timeText(last, trace)});
        folded.push_back(std::move(line));
    }
    return folded;
}

}  // namespace

QString Narrator::handout(const Event& event) const {
    if (event.kind != EventKind::ProposalMade && event.kind != EventKind::Committed) return {};
    const QString subject = subjectOfWrite(event, m_trace);
    if (subject.isEmpty()) return {};
    return filled(
        event.kind == EventKind::Committed ? KeyMomentText::tr("%1 committed write %2: %3.")
                                           : KeyMomentText::tr("%1 proposed write %2: %3."),
        {actorText(event.actor, m_trace), operandText(fields::Write{event}.zxid().value, OperandType::Zxid), subject});
}

QStringList Narrator::readDetails(const Event& reply) const {
    const ReadRecord* record = m_trace.readAt(reply.id);
    ZAB_CHECK(record);
    const fields::Call call{reply};
    const QString server = actorText(reply.peer, m_trace);
    QStringList sentences{sentenceOfRead(reply, {call.op(), {}, call.error(), record->value, record->isCut}, m_trace)};
    if (const Zxid missed = record->freshness.missed; missed != Zxid())
        sentences << KeyMomentText::tr("That was stale, because %1 lacked the committed write %2.")
                         .arg(server, operandText(missed.value, OperandType::Zxid));
    if (record->freshness.isFresh) sentences << KeyMomentText::tr("That was up to date when %1 replied.").arg(server);
    const Event* sent = sendingOf(m_trace, reply);
    const ReadWait wait = sent ? waitOfRead(*sent, m_trace) : ReadWait();
    if (wait.behind)
        sentences << KeyMomentText::tr("The read had waited %1 behind %2's own %3 request.")
                         .arg(outageText(wait.length), actorText(reply.actor, m_trace), opTextOf(*wait.behind));
    else if (wait.length >= msec(1))
        sentences << KeyMomentText::tr("The read had waited %1 for %2 to finish earlier requests.")
                         .arg(outageText(wait.length), server);
    sentences.removeAll(QString());
    return sentences;
}

QString Narrator::read(const Event& reply) const {
    const ReadRecord* record = m_trace.readAt(reply.id);
    if (!record) return {};
    QStringList sentences = readDetails(reply);
    if (fields::Call{reply}.error() != ErrorCode::Ok && record->value.empty())
        sentences.prepend(sentence(reply, Voice::Headline));
    return paragraphText(sentences);
}

QString Narrator::momentSentence(const KeyMoment& moment) const {
    if (moment.weight == KeyMoment::Weight::Gap) return sentenceOfGap(moment);
    if (moment.events.size() > 1) return deeds(moment.events);
    const Event& e = *m_trace.find(moment.events.front());
    const bool hasAnswer = moment.answer.op != OpCode::None || !moment.answer.value.empty();
    const QString read = hasAnswer ? sentenceOfRead(e, moment.answer, m_trace) : QString();
    return read.isEmpty() ? sentence(e, Voice::Handout) : read;
}

std::vector<ToldLine> Narrator::lines(std::span<const KeyMoment> moments) const {
    std::vector<ToldLine> told;
    std::vector<ToldLine> sinceCommand;
    const auto fold = [&] {
        std::ranges::move(withLoopsFolded(std::exchange(sinceCommand, {}), m_trace), std::back_inserter(told));
    };
    QString last;
    int times = 0;
    for (const KeyMoment& moment : moments) {
        const QString text = momentSentence(moment);
        const Event& event = *m_trace.find(moment.events.back());
        times = std::exchange(last, text) == text && sinceCommand.back().time == event.time ? times + 1 : 1;
        if (times > 1) {
            sinceCommand.back().sentence = filled(KeyMomentText::tr("%1 (%2 times)"), {text, QString::number(times)});
            continue;
        }
        // What the user repeats is no loop.
        if (event.kind == EventKind::Command) fold();
        sinceCommand.push_back({event.time, text});
    }
    fold();
    return told;
}

}  // namespace zab
