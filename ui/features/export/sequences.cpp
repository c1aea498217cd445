// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/export/sequences.h"

#include "engine/core/base/event_traits.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/kind_texts.h"

#include <map>
#include <set>

namespace zab {
namespace {

/// Writes each character that could mean something to Mermaid as a numeric code.
QString asMermaidText(const QString& text) {
    constexpr qsizetype kLine = 48;
    QString out;
    qsizetype filled = 0;
    for (const QChar c : text.simplified().left(400)) {
        const bool isWide = c.unicode() >= 0x2e80;
        if (filled > kLine && (c == QLatin1Char(' ') || (isWide && c.isLetter())))
            out += QLatin1String("<br/>"), filled = 0;
        filled += isWide ? 2 : 1;
        const bool isPlain = c.unicode() >= 0xa0 || c.isLetterOrNumber() || QStringView(u" .,/?!'=").contains(c);
        out += isPlain ? QString(c) : QStringLiteral("#%1;").arg(int{c.unicode()});
    }
    return out;
}

/// kNoEvent if it has left memory.
EventId sendingOf(const Event& arrival, const Trace& trace) {
    EventId id = arrival.cause;
    while (trace.has(id) && trace.at(id).kind == EventKind::PacketRetransmitted) id = trace.at(id).cause;
    return trace.has(id) && trace.at(id).kind == EventKind::PacketSent ? id : kNoEvent;
}

/// "PROPOSAL 1.2", without whom it goes to.
QString packetWords(const Event& e, const Trace& trace) {
    const EventId sent = sendingOf(e, trace);
    return sent == kNoEvent ? messageText(e.message) : packetText(trace.at(sent), trace.myIds());
}

/// Servers first, each kind by its numbers.
struct InStageOrder {
    bool operator()(ActorId a, ActorId b) const {
        return std::pair(a.isClient(), std::abs(a.value)) < std::pair(b.isClient(), std::abs(b.value));
    }
};

}  // namespace

QByteArray mermaidOf(const Trace& trace, EventId first, bool& isAll) {
    constexpr qsizetype kMostLetters = 45'000;  // of Mermaid's 50,000
    constexpr qsizetype kLettersAround = 8;
    const QString noteOver = QStringLiteral("Note over ");
    std::set<ActorId, InStageOrder> actors;
    std::vector<std::pair<QString, QString>> lines;  // where and what; nowhere: a note over all actors
    qsizetype letters = 0;
    EventId id = std::max(first, trace.firstKept());
    for (; id < trace.size() && std::ssize(lines) < kMostMermaidLines && letters < kMostLetters; ++id) {
        const Event& e = trace.at(id);
        const bool arrives = e.kind == EventKind::PacketDelivered,
                   isMessage = (arrives || e.kind == EventKind::PacketLost) && e.peer != ActorId();
        const bool isOfAll = isLessonText(e.kind) || e.kind == EventKind::Command || e.kind == EventKind::Violation;
        if (isNoise(e) || !(isMessage || isOfAll || hasTrait(e.kind, trait::Note))) continue;
        if (!isOfAll) actors.insert({e.actor, isMessage ? e.peer : e.actor});
        if (isMessage)
            lines.emplace_back(actorText(arrives ? e.peer : e.actor, trace) + QLatin1String(arrives ? "->>" : "--x") +
                                   actorText(arrives ? e.actor : e.peer, trace),
                               asMermaidText(packetWords(e, trace)));
        else
            lines.emplace_back(isOfAll ? QString() : noteOver + actorText(e.actor, trace),
                               asMermaidText(Narrator(trace).sentence(e, Voice::Headline)));
        letters += (isOfAll ? noteOver : lines.back().first).size() + lines.back().second.size() + kLettersAround;
    }
    isAll = id >= trace.size() && first >= trace.firstKept();
    if (actors.empty()) actors.insert(ServerId{1});
    QString out = QStringLiteral("sequenceDiagram\n");
    for (const ActorId actor : actors) out += QStringLiteral("    participant %1\n").arg(actorText(actor, trace));
    const QString overAll =
        noteOver + actorText(*actors.begin(), trace) + QLatin1Char(',') + actorText(*actors.rbegin(), trace);
    for (const auto& [where, what] : lines)
        out += QStringLiteral("    %1: %2\n").arg(where.isEmpty() ? overAll : where, what);
    return out.toUtf8();
}

QByteArray shivizOf(const Trace& trace, EventId first) {
    using Clock = std::map<ActorId, std::int64_t, InStageOrder>;
    std::map<ActorId, Clock> clocks;
    std::map<EventId, Clock> onTheirWay;
    QByteArray out = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n";
    for (EventId id = std::max(first, trace.firstKept()); id < trace.size(); ++id) {
        const Event& e = trace.at(id);
        const bool sends = e.kind == EventKind::PacketSent, arrives = e.kind == EventKind::PacketDelivered;
        if (e.actor == ActorId() || isNoise(e) || !(sends || arrives || importance(e) >= kProtocolStep)) continue;
        Clock& clock = clocks[e.actor];
        ++clock[e.actor];
        if (const auto sent = arrives ? onTheirWay.find(sendingOf(e, trace)) : onTheirWay.end();
            sent != onTheirWay.end()) {
            for (const auto& [actor, count] : sent->second) clock[actor] = std::max(clock[actor], count);
            onTheirWay.erase(sent);
        }
        if (sends) onTheirWay[id] = clock;
        QStringList counts;
        for (const auto& [actor, count] : clock)
            counts << QStringLiteral("\"%1\":%2").arg(actorText(actor, trace)).arg(count);
        // ShiViz is a web page: markup characters are replaced by their full-width forms.
        QString words = QStringLiteral("%1 %2").arg(timeText(e.time, trace), describe(e, trace)).simplified();
        for (QChar& c : words)
            if (QStringView(u"<>&{}").contains(c)) c = QChar(c.unicode() + 0xfee0);
            else if (c.category() == QChar::Other_Control) c = QChar::ReplacementCharacter;
        out += QStringLiteral("%1 {%2}\n%3\n")
                   .arg(actorText(e.actor, trace), counts.join(QLatin1Char(',')), words)
                   .toUtf8();
    }
    return out;
}

}  // namespace zab
