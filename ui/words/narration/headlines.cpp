// SPDX-License-Identifier: GPL-3.0-or-later
// The voice Headline: an event in the words of a first lecture, alone or as a link in a story.
#include "engine/simulator/lab/cap_view.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/narration/rule_words.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/fault_words.h"
#include "ui/words/text/verdict_words.h"

#include <QCoreApplication>

namespace zab {
namespace {

struct HeadlineText {
    Q_DECLARE_TR_FUNCTIONS(Headline)

public:
    static QString ofServer(const Event& e, const QString& path, const Naming& naming, const MyIds& ids);
    static QString ofLookup(const Event& e, const QString& text, const MyIds& ids);
    static QString ofCall(const Event& e, const QString& path, const MyIds& ids);
    static QString ofClient(const Event& e, const QString& path, const MyIds& ids);
};

template <class Code>
QString codeText(Code code, OperandType type) {
    return operandText(static_cast<std::int64_t>(code), type);
}

QString writtenZxid(const Event& e) { return operandText(fields::Write{e}.zxid().value, OperandType::Zxid); }

QString watchTypeOf(const Event& e) { return codeText(fields::Watch{e}.type(), OperandType::Watch); }

QString pathOfEvent(const Event& e, const Trace& trace, const Naming& naming) {
    return naming.isShort ? spokenPath(trace.text(e.text)) : withoutRecipeId(trace.text(e.text));
}

QString HeadlineText::ofServer(const Event& e, const QString& path, const Naming& naming, const MyIds& ids) {
    const QString who = actorText(e.actor, ids);
    const auto elected = [&](ServerId leader) {
        return e.actor == ActorId(leader) ? tr("%1 won the election.").arg(who)
                                          : tr("%1 chose %2 as its leader.").arg(who, actorText(leader, ids));
    };
    switch (e.kind) {
        case EventKind::StateChanged:
            if (fields::State{e}.state() == ServerState::Looking)
                return tr("%1 started looking for a leader.").arg(who);
            return elected(fields::State{e}.state() == ServerState::Leading ? e.actor.server()
                                                                            : fields::State{e}.leader());
        case EventKind::RoundJumped:
            return tr("%1 jumped to election round %2.").arg(who).arg(fields::NewRound{e}.round());
        case EventKind::VoteChanged:
            return tr("%1 changed its vote to %2.").arg(who, actorText(fields::Vote{e}.candidate(), ids));
        case EventKind::LeaderElected: return elected(fields::Vote{e}.candidate());
        case EventKind::SyncPlanned:
            return tr("%1 started synchronizing %2 using %3.")
                .arg(who, actorText(e.peer, ids), codeText(fields::Sync{e}.mode(), OperandType::SyncMode));
        case EventKind::LeaderEstablished:
            return tr("%1 became the leader of epoch %2.").arg(who).arg(fields::Established{e}.epoch());
        case EventKind::QuorumLost: return tr("%1 lost its quorum and stepped down.").arg(who);
        case EventKind::ProposalMade: return tr("%1 proposed write %2.").arg(who, writtenZxid(e));
        case EventKind::Committed: return tr("%1 committed write %2.").arg(who, writtenZxid(e));
        case EventKind::SessionExpired:
            return tr("%1 had not heard from %2 in time, so it proposed to expire the session, which required a quorum.")
                .arg(who, naming.session(fields::Session{e}.session()));
        case EventKind::SessionClosed:
            return tr("%1 applied the end of %2's session.").arg(who, naming.session(fields::Session{e}.session()));
        case EventKind::TxnApplied: return tr("%1 applied write %2.").arg(who, writtenZxid(e));
        case EventKind::WatchFired:
            return tr("A watch fired, and %1 sent %2 to %3.")
                .arg(who, (watchTypeOf(e) + QLatin1Char(' ') + spokenPath(path.toStdString())).trimmed(),
                     actorText(e.peer, ids));
        default: return {};
    }
}

QString HeadlineText::ofLookup(const Event& e, const QString& text, const MyIds& ids) {
    const QStringList words = text.split(QLatin1Char(' '));  // the path, then the instances
    const bool isOfEureka = e.kind == EventKind::LookupDone
                                ? static_cast<Registry>(fields::Lookup{e}.registry()) == Registry::Eureka
                                : e.rule == RuleId::LookupFromClientCache;
    const QString who = actorText(e.actor, ids),
                  registry = isOfEureka ? QStringLiteral("Eureka") : QStringLiteral("ZooKeeper");
    if (e.kind == EventKind::LookupDone && !fields::Lookup{e}.hasFound() && fields::Lookup{e}.failedCalls() == 0)
        return tr("%1 got no instance from %2, so it called nobody.").arg(who, registry);
    if (e.kind == EventKind::LookupDone)
        return (fields::Lookup{e}.hasFound() ? tr("%1 reached one of the instances that %2 listed.")
                                             : tr("%1 could not reach any of the instances that %2 listed."))
            .arg(who, registry);
    if (e.rule != RuleId::LookupFromServer)
        return tr("%1 used its cached %2 list for %3: %4.")
            .arg(who, registry, words.front(), words.size() > 1 ? listText(words.mid(1)) : tr("no instances"));
    return words.size() > 1
               ? tr("%2 sent %1 the instances of %3: %4.").arg(who, registry, words.front(), listText(words.mid(1)))
               : tr("%2 told %1 that %3 has no instances.").arg(who, registry, words.front());
}

QString HeadlineText::ofCall(const Event& e, const QString& path, const MyIds& ids) {
    const OpCode op = fields::Call{e}.op();
    const bool isReply = e.kind == EventKind::ClientReply;
    const ErrorCode error = isReply ? fields::Call{e}.error() : ErrorCode::Ok;
    const bool isOfMany = op == OpCode::Multi || op == OpCode::MultiRead;
    const bool hasFailedPart =
        error != ErrorCode::Ok && error != ErrorCode::ConnectionLoss;  // then the path is that part's
    const bool namesPath = !path.isEmpty() && (!isOfMany || hasFailedPart);
    const QString who = actorText(e.actor, ids), outcome = codeText(error, OperandType::Error),
                  call = codeText(op, OperandType::Op) + (namesPath ? QLatin1Char(' ') + path : QString());
    if (!isReply) return tr("%1 called %2.").arg(who, call);
    if (error == ErrorCode::ConnectionLoss) return tr("%1 got CONNECTIONLOSS instead of a reply to %2.").arg(who, call);
    if (op == OpCode::MultiRead && (error == ErrorCode::NoNode || error == ErrorCode::NoAuth))
        return tr("%1's multiRead returned, but reading %2 failed with %3.").arg(who, path, outcome);
    if (error == ErrorCode::Ok && op == OpCode::Sync) return tr("%1's sync returned.").arg(who);
    if (error == ErrorCode::Ok && op == OpCode::GetData)
        return tr("%1 read %2 from %3.").arg(who, path, actorText(e.peer, ids));
    return tr("%1 got the reply to %2: %3.").arg(who, call, outcome);
}

QString HeadlineText::ofClient(const Event& e, const QString& path, const MyIds& ids) {
    const QString who = actorText(e.actor, ids);
    switch (e.kind) {
        case EventKind::ClientConnected: return tr("%1 connected to %2.").arg(who, actorText(e.peer, ids));
        case EventKind::ClientRefused: return tr("%1 could not connect to %2.").arg(who, actorText(e.peer, ids));
        case EventKind::ClientSessionExpired: return tr("%1 learned that its session had expired.").arg(who);
        case EventKind::ClientWatchEvent:
            return tr("%1 got a watch notification: %2.")
                .arg(who, (watchTypeOf(e) + QLatin1Char(' ') + spokenPath(path.toStdString())).trimmed());
        case EventKind::RecipeAcquired:
            if (!fields::Acquired{e}.isAgain() || e.rule == RuleId::LockSafeAgain) return {};
            return tr("%1 confirmed that it still holds %2.").arg(who, path);
        case EventKind::ClientDisconnected: return tr("%1 lost its connection to %2.").arg(who, actorText(e.peer, ids));
        case EventKind::RecipeCreated: return tr("%1 created a znode under %2.").arg(who, path);
        case EventKind::RecipeWaits:
            return e.rule == RuleId::None ? tr("%1 is waiting for its turn at %2.").arg(who, path) : QString();
        case EventKind::RecipeLearned: return tr("%1 updated its copy of %2.").arg(who, path);
        case EventKind::CallbackEnded: return tr("%1's watcher returned.").arg(who);
        case EventKind::ClientClaims: return tr("%1 says that it holds %2.").arg(who, path);
        case EventKind::ClientYields: return tr("%1 says that it no longer holds %2.").arg(who, path);
        case EventKind::LookupAnswered:
        case EventKind::LookupDone: return ofLookup(e, path, ids);
        case EventKind::ClientRequest:
        case EventKind::ClientReply: return ofCall(e, path, ids);
        default: return {};
    }
}

/// The newest word on the client's place at that path was that its turn had come.
bool wasHolder(const Event& e, const Trace& trace) {
    const Event* last = trace.newest({{EventKind::RecipeAcquired, EventKind::RecipeCreated}, e.actor, e.id},
                                     [&e](const Event& one) { return one.text == e.text; });
    return last && last->kind == EventKind::RecipeAcquired;
}

}  // namespace

QString Narrator::ownSentence(const Event& event, const Naming& naming) const {
    if (event.kind == EventKind::Command) return commandSentence(event, m_trace);
    if (const auto property =
            event.kind == EventKind::Violation ? propertyByName(m_trace.text(event.text)) : std::nullopt)
        return paragraphText({HeadlineText::tr("A guarantee is violated."), violationText(*property)});
    if (QString ofFault = faultSentence(event, m_trace, naming); !ofFault.isEmpty()) return ofFault;
    const QString path = pathOfEvent(event, m_trace, naming);
    if (event.rule == RuleId::LockUnsafe && wasHolder(event, m_trace))
        return HeadlineText::tr("%1 cannot tell whether it still holds the lock on %2.")
            .arg(actorText(event.actor, m_trace), path);
    const bool endsSession = event.kind == EventKind::SessionExpired || event.kind == EventKind::SessionClosed;
    if (const SessionAge age = endsSession ? ageOfSession(event) : SessionAge::Present; age != SessionAge::Present) {
        QString pattern = HeadlineText::tr("%1 had heard nothing in %2's old session, so it decided to expire that.");
        if (event.kind == EventKind::SessionClosed)
            pattern = HeadlineText::tr("%1 applied the end of %2's old session.");
        else if (age == SessionAge::Unknown)
            pattern = HeadlineText::tr("%1 decided to expire a session that %2 had asked for, but never learned of.");
        return pattern.arg(actorText(event.actor, m_trace), naming.session(fields::Session{event}.session()));
    }
    QString own = event.actor.isServer() ? HeadlineText::ofServer(event, path, naming, m_trace.myIds())
                                         : HeadlineText::ofClient(event, path, m_trace.myIds());
    return own.isEmpty() && event.rule != RuleId::None ? ruleWords(event, m_trace, naming) : std::move(own);
}

// What has no sentence of its own is a packet, a timer or the like. Only the smallest steps stop there, to read the
// log.
QString Narrator::headline(const Event& event, const Naming& naming) const {
    const QString own = ownSentence(event, naming);
    return own.isEmpty() ? narrate(event, m_trace, naming) : own;
}

/// `goesOn`: what an event leaves behind is told only where it explains a later one. At the end it would answer the
/// next question.
QString Narrator::inStory(const Event& event, bool goesOn) const {
    const Naming naming = namingAt(event.id, true);
    const QString who = actorText(event.actor, m_trace);
    const RuleId rule = event.rule;
    if (QString ofFault = faultSentence(event, m_trace, naming); !ofFault.isEmpty()) return ofFault;
    if (event.kind == EventKind::TxnApplied)  // a refused write is among it
        return HeadlineText::tr("%1 applied its log up to %2.").arg(who, writtenZxid(event));
    if (event.kind == EventKind::ClientConnected && !goesOn) return headline(event, naming);
    if (event.kind == EventKind::ClientConnected)
        return HeadlineText::tr("%1 connected to %2. Its session will expire after %3 of silence.")
            .arg(who, actorText(event.peer, m_trace), durationText(fields::Connected{{event}}.timeout()));
    if (rule == RuleId::WatchTriggered)
        return (goesOn ? HeadlineText::tr("%1 sent %2 a notification: %3. The watch was then removed.")
                       : HeadlineText::tr("%1 sent %2 a notification: %3."))
            .arg(who, naming.session(fields::Session{event}.session()), watchTypeOf(event));
    if (event.kind == EventKind::SessionExpired)
        return HeadlineText::
            tr("%1 did not hear from %2 within the session timeout, so it expired the session. The session's ephemeral znodes will be deleted.")
                .arg(who, naming.session(fields::Session{event}.session()));
    const QStringList named = pathOfEvent(event, m_trace, naming).split(QLatin1Char(' ')).mid(1);
    if (rule == RuleId::LookupFromServer && !named.isEmpty())
        return HeadlineText::tr("ZooKeeper sent %1 this list: %2.").arg(who, listText(named));
    if (rule == RuleId::LookupFromClientCache && !named.isEmpty())
        return HeadlineText::tr("%1 used its cached Eureka list: %2.").arg(who, listText(named));
    return rule == RuleId::None ? headline(event, naming) : ruleWords(event, m_trace, naming);
}

}  // namespace zab
