// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/narration/narrator.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/questions/evidence.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"

#include <algorithm>

namespace zab {
namespace {

/// A client may never learn of the session that it has asked for, so only the write that opens it tells whose it is.
ClientId askerOfSession(SessionId session, const Trace& trace, EventId before) {
    const auto opensIt = [session](const Event& e) {
        return fields::Proposal{{e}}.session() == session && fields::Proposal{{e}}.xid() == 0;
    };
    const Trace::Search search{{EventKind::ProposalMade}, {}, before};
    ClientId asker;
    trace.newest(search, [&](const Event& proposed) {
        for (const EventId id : opensIt(proposed) ? trace.causes(proposed.id) : std::vector<EventId>())
            if (const Event& e = trace.at(id); e.message == MessageType::ClientConnect && e.actor.isClient())
                asker = e.actor.client();
        return static_cast<bool>(asker);
    });
    return session ? asker : ClientId();
}

}  // namespace

QString Narrator::sentence(const Event& event, Voice voice) const {
    if (voice == Voice::Log && m_trace.readAt(event.id))
        return paragraphText(QStringList(narrate(event, m_trace)) + readDetails(event));
    if (voice == Voice::Log || m_trace.observedSince()) return narrate(event, m_trace);
    const QString own = voice == Voice::Handout ? handout(event) : QString();
    return own.isEmpty() ? headline(event, namingAt(event.id, false)) : own;
}

Naming Narrator::namingAt(EventId event, bool isShort) const {
    // The result may outlive this narrator, which is often a temporary.
    const auto clientOf = [&trace = m_trace, event](SessionId session) {
        const auto isIt = [session](const Event& e) { return session && fields::Session{e}.session() == session; };
        if (const Event* opened = trace.newest({{EventKind::ClientConnected}, {}, event + 1}, isIt))
            return actorText(opened->actor, trace);
        if (const ClientId asker = askerOfSession(session, trace, event)) return actorText(asker, trace);
        return operandText(session.value, OperandType::Session);
    };
    return {clientOf, isShort};
}

Narrator::SessionAge Narrator::ageOfSession(const Event& event) const {
    const SessionId session = fields::Session{event}.session();
    const auto isIt = [session](const Event& one) { return fields::Session{one}.session() == session; };
    const Event* opened = m_trace.newest({{EventKind::ClientConnected}, {}, event.id}, isIt);
    if (!opened) return askerOfSession(session, m_trace, event.id) ? SessionAge::Unknown : SessionAge::Present;
    const bool hasAnother = !isIt(*m_trace.newest({{EventKind::ClientConnected}, opened->actor, event.id}));
    return hasAnother ? SessionAge::Old : SessionAge::Present;
}

QString Narrator::deeds(const std::vector<EventId>& commands) const {
    constexpr auto kMostTold = static_cast<qsizetype>(kMostActionsTold);
    QStringList sentences;
    std::vector<ServerId> crashed;
    for (const EventId id : commands) {
        const Event& deed = *m_trace.find(id);
        const auto* crash = std::get_if<CrashServer>(m_trace.command(deed));
        if (crash && !crash->keepUnsynced) crashed.push_back(crash->server);
        else crashed.clear();
        if (crashed.size() > 1) sentences.last() = crashSentence(crashed, m_trace.myIds());
        else sentences << narrate(deed, m_trace, {.isShort = true});
    }
    if (sentences.size() > kMostTold)
        sentences = sentences.mid(0, kMostTold / 2) + QStringList(QStringLiteral("…")) +
                    sentences.mid(sentences.size() - kMostTold / 2);
    return paragraphText(sentences);
}

QStringList Narrator::story(const std::vector<EventId>& events) const {
    QStringList sentences;
    EventId toldUpTo = kNoEvent;
    for (const EventId id : events) {
        const Event* e = m_trace.find(id);
        if (!e) break;
        const Event *deed = m_trace.lastMoment(EventKind::Command, id),
                    *asked = m_trace.lastMoment(EventKind::Ask, events.back());
        const bool isAfterGap = deed && asked && deed->id > std::max(asked->id, toldUpTo);
        const bool isCommand = e->kind == EventKind::Command;
        const std::vector<EventId> told = isCommand ? actionsFrom(id, m_trace) : std::vector{id};
        toldUpTo = isCommand ? told.back() : std::max(toldUpTo, id);
        sentences << (isAfterGap ? QStringLiteral("… ") : QString()) +
                         (isCommand ? deeds(told) : inStory(*e, id != events.back()));
    }
    return sentences;
}

}  // namespace zab
