// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/fault_words.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/request_fault.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>

#include <optional>

namespace zab {
namespace {

struct FaultText {
    Q_DECLARE_TR_FUNCTIONS(Fault)
};

std::optional<FaultKind> injectedKindOf(const Event& e) {
    if (e.kind != EventKind::FaultInjected) return {};
    const std::int64_t kind = fields::Injected{{e}}.fault();
    const bool isKnown = kind >= 0 && kind <= static_cast<std::int64_t>(FaultKind::ExpireAfter);
    return isKnown ? std::optional(static_cast<FaultKind>(kind)) : std::nullopt;
}

QString injectedErrorOf(const Event& e) {
    return operandText(static_cast<std::int64_t>(fields::Call{e}.error()), OperandType::Error);
}

/// What the lost reply would have told the client. Empty for a read, which the client can simply repeat.
QString untoldOutcomeOf(const Event& e, const MyIds& ids) {
    const fields::Call call{e};
    const QString who = actorText(e.actor, ids);
    if (!isWrite(call.op())) return {};
    if (call.error() != ErrorCode::Ok)
        return FaultText::tr("The request failed with %2, but %1 did not know it.").arg(who, injectedErrorOf(e));
    if (isCreate(call.op())) return FaultText::tr("The znode was created, but %1 did not know it.").arg(who);
    if (call.op() == OpCode::Delete) return FaultText::tr("The znode was deleted, but %1 did not know it.").arg(who);
    return FaultText::tr("The request succeeded, but %1 did not know it.").arg(who);
}

QString sentenceOfHit(const Event& e, FaultKind kind, const QString& path, const MyIds& ids) {
    const QString who = actorText(e.actor, ids),
                  op = operandText(static_cast<std::int64_t>(opFamily(fields::Call{e}.op())), OperandType::Op);
    const QString request = path.isEmpty() ? FaultText::tr("%1's %2 request").arg(who, op)
                                           : FaultText::tr("%1's %2 of %3").arg(who, op, path);
    const QStringList words{request, who, actorText(e.peer, ids), injectedErrorOf(e)};
    const auto withOutcome = [&](const QString& pattern) {
        const QString first = filled(pattern, words), outcome = untoldOutcomeOf(e, ids);
        return outcome.isEmpty() ? first : paragraphText({first, outcome});
    };
    switch (kind) {
        case FaultKind::LoseRequest:
            return filled(FaultText::tr("%1 was lost before it reached %3, and the connection broke."), words);
        case FaultKind::LoseReply: return withOutcome(FaultText::tr("The reply to %1 was lost."));
        case FaultKind::FailWithError:
            return filled(FaultText::tr("An injected fault made %1 fail with %4. No data changed."), words);
        case FaultKind::CrashBeforeCommit:
            return filled(isWrite(fields::Call{e}.op()) ? FaultText::tr("The leader crashed before it could commit %1.")
                                                        : FaultText::tr("The leader crashed just as %1 reached %3."),
                          words);
        case FaultKind::CrashAfterCommit:
            return withOutcome(FaultText::tr("The leader crashed, and the reply to %1 was lost."));
        case FaultKind::ExpireSession:
            return filled(FaultText::tr("%1 was lost. The session was set to expire before %2 could reconnect."),
                          words);
        case FaultKind::DisconnectAfter:
            return filled(FaultText::tr("The reply to %1 arrived, and then the connection broke."), words);
        case FaultKind::ExpireAfter:
            return filled(
                FaultText::tr(
                    "The reply to %1 arrived, and then the connection broke. The session was set to expire before %2 could reconnect."),
                words);
    }
    return {};
}

bool isExpiryOnCommand(const Event& e, const Trace& trace) {
    const Event* cause = e.kind == EventKind::SessionExpired ? trace.find(e.cause) : nullptr;
    return cause && cause->rule == RuleId::SessionExpiresOnCommand;
}

}  // namespace

QString faultSentence(const Event& event, const Trace& trace, const Naming& naming) {
    const auto path = [&] {
        const QString whole = QString::fromStdString(trace.text(event.text));
        return naming.isShort ? shortNames(whole) : whole;
    };
    if (const std::optional<FaultKind> kind = injectedKindOf(event))
        return sentenceOfHit(event, *kind, path(), trace.myIds());
    if (event.kind == EventKind::ClientClaims && event.peer.isClient())
        return FaultText::tr("%1 says that it holds %2, but so does %3.")
            .arg(actorText(event.actor, trace), path(), actorText(event.peer, trace));
    if (event.kind == EventKind::ClientStands && !event.peer.isServer())
        return QCoreApplication::translate("Command", "%1 is no longer next to any server.")
            .arg(actorText(event.actor, trace));
    if (!isExpiryOnCommand(event, trace)) return {};
    const SessionId session = fields::Session{event}.session();
    return FaultText::tr("An injected fault made %1 expire the session of %2.")
        .arg(actorText(event.actor, trace),
             naming.session ? naming.session(session) : operandText(session.value, OperandType::Session));
}

QString faultLabel(const Event& event) {
    const std::optional<FaultKind> kind = injectedKindOf(event);
    if (!kind) return {};
    switch (*kind) {
        case FaultKind::LoseRequest:
        case FaultKind::ExpireSession: return FaultText::tr("request lost");
        case FaultKind::LoseReply:
        case FaultKind::CrashAfterCommit: return FaultText::tr("reply lost");
        case FaultKind::FailWithError: return FaultText::tr("request fails");
        case FaultKind::CrashBeforeCommit: return FaultText::tr("leader crashes");
        case FaultKind::DisconnectAfter:
        case FaultKind::ExpireAfter: return FaultText::tr("connection breaks");
    }
    return {};
}

Event shownEvent(Event event, const Trace& trace) {
    const bool isLoss = event.kind == EventKind::QuorumLost;
    if (!isLoss && event.rule != RuleId::QuorumLostStepsDown) return event;
    const Event* term = trace.newest({{EventKind::LeaderEstablished}, event.actor, event.id});
    const auto handsOver = [](const Event& e) { return e.rule == RuleId::LeaderHandsOver; };
    if (!trace.newest({{EventKind::Decided}, event.actor, event.id, term ? term->id : 0}, handsOver)) return event;
    const Event* loss = isLoss ? &event : trace.newest({{EventKind::QuorumLost}, event.actor, event.id});
    if (!loss) return event;
    const fields::Tally tally{*loss};
    if (isLoss) event.args = {tally.candidate().value, tally.votes() - 1, tally.needed()};
    else event.args = {tally.votes() - 1, tally.needed()};
    return event;
}

}  // namespace zab
