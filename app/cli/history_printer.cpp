// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/history_printer.h"

#include "app/cli/common/zab_options.h"
#include "ui/words/details/answer_words.h"
#include "ui/words/narration/history_words.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>
#include <QJsonArray>

#include <map>

namespace zab {
namespace {

QJsonArray jsonOfNames(const std::vector<std::string>& names) {
    QJsonArray list;
    for (const std::string& name : names) list << fromStd(name);
    return list;
}

QJsonArray jsonOfIndexes(const std::vector<std::size_t>& indexes) {
    QJsonArray list;
    for (const std::size_t index : indexes) list << static_cast<qint64>(index);
    return list;
}

QJsonValue jsonOfZxid(Zxid zxid) { return zxid == Zxid() ? QJsonValue() : fromStd(toString(zxid)); }

QJsonObject jsonOfResult(const ZnodeOp& op) {
    QJsonObject out{{"error", fromStd(errorName(op.result.error))}};
    if (op.result.error != ErrorCode::Ok) return out;
    if (op.op == OpCode::GetData) out["value"] = fromStd(op.result.value);
    if (op.op == OpCode::Create) out["path"] = fromStd(op.result.value);
    if (op.op == OpCode::GetChildren) out["children"] = jsonOfNames(op.result.children);
    if (op.result.version != -1) out["version"] = op.result.version;
    return out;
}

QJsonObject jsonOfOp(const ZnodeOp& op, bool hasReply) {
    QJsonObject out{{"op", fromStd(opName(op.op))}, {"path", fromStd(op.path)}};
    if (op.op == OpCode::Create || op.op == OpCode::SetData) out["value"] = fromStd(op.value);
    if (op.version != -1) out["expectedVersion"] = op.version;
    if (op.isEphemeral) out["ephemeral"] = true;
    if (op.isSequential) out["sequential"] = true;
    if (op.watches) out["watch"] = true;
    if (hasReply) out["reply"] = jsonOfResult(op);
    return out;
}

QJsonObject jsonOfCall(const HistoryCall& call, const MyIds& ids) {
    constexpr std::array kOutcomes{"known", "open", "unknown", "notJudged"};
    const bool isKnown = call.outcome == HistoryCall::Outcome::Known, hasEnded = call.ended != kNoEvent;
    const bool hasParts = call.ops.size() != 1 || call.ops.front().op != call.op;
    QJsonObject out = hasParts ? QJsonObject{{"op", fromStd(opName(call.op))}} : jsonOfOp(call.ops.front(), isKnown);
    QJsonArray parts;
    for (const ZnodeOp& op : call.ops) parts << jsonOfOp(op, isKnown);
    if (hasParts) out["parts"] = parts;
    if (!out.contains("reply") && (isKnown || call.error != ErrorCode::Ok))
        out["reply"] = QJsonObject{{"error", fromStd(errorName(call.error))}};
    out["client"] = call.client ? fromStd(ids.name(call.client)) : QJsonValue();
    out["session"] = QStringLiteral("0x%1").arg(static_cast<quint64>(call.session.value), 0, 16);
    out["outcome"] = kOutcomes.at(static_cast<std::size_t>(call.outcome));
    out["startEvent"] = qint64{call.sent};
    out["startUs"] = qint64{call.sentAt.us};
    out["endEvent"] = hasEnded ? qint64{call.ended} : QJsonValue();
    out["endUs"] = hasEnded ? qint64{call.endedAt.us} : QJsonValue();
    out["server"] = isKnown ? fromStd(ids.name(call.server)) : QJsonValue();
    out["zxid"] = jsonOfZxid(call.zxid);
    out["saw"] = jsonOfZxid(call.saw);
    out["missed"] = jsonOfZxid(call.missed);
    out["text"] = historyLineWords(call);
    return out;
}

QJsonObject jsonOfStart(const StartingZnode& znode) {
    QJsonObject out{{"path", fromStd(znode.path)},
                    {"value", fromStd(znode.value)},
                    {"ephemeral", znode.isEphemeral},
                    {"childCount", znode.childCount}};
    if (znode.version != -1) out["version"] = znode.version;
    if (znode.nextNumber != -1) out["nextNumber"] = znode.nextNumber;
    if (znode.children) out["children"] = jsonOfNames(*znode.children);
    return out;
}

void addVerdict(QJsonObject& out, const HistoryVerdict& verdict, const CallHistory& history, const Trace& trace) {
    using enum HistoryVerdict::Kind;
    constexpr std::array kCauses{"serverBehind",    "syncAtOldLeader", "syncTooEarly", "readsMayLag",
                                 "uncommittedRead", "fault",           "unknown"};
    if (verdict.kind != NotChecked) out["linearizable"] = verdict.kind == Linearizable;
    if (verdict.kind == NotLinearizable) out["cause"] = kCauses.at(static_cast<std::size_t>(verdict.cause));
    out["order"] = jsonOfIndexes(verdict.order);
    out["conflict"] = jsonOfIndexes(verdict.conflict);
    out["text"] = paragraphText(historyVerdictSentences(verdict, history, trace));
}

}  // namespace

QString historyText(const Batch& still) {
    constexpr int kTimeColumns = 14;
    const CallHistory history = callHistoryOf(still.trace, still.view->question.first);
    if (history.calls.empty()) return QCoreApplication::translate("zab", "No client has made a call yet.") + '\n';
    const bool isHidden = hasOpenQuestion(still.progress);
    const HistoryVerdict verdict = isHidden ? HistoryVerdict() : verdictOn(history, still.trace, still.view->variants);
    std::map<EventId, QString> lines;
    const auto timeOf = [&still](SimTime time) { return timeText(time, still.trace).rightJustified(kTimeColumns); };
    for (std::size_t i = 0; i < history.calls.size(); ++i) {
        const HistoryCall& call = history.calls[i];
        const QString end = call.ended == kNoEvent ? QString(kTimeColumns, u' ') : timeOf(call.endedAt);
        const QChar mark = std::ranges::count(verdict.conflict, i) > 0 ? u'*' : u' ';
        lines[call.sent] += mark + timeOf(call.sentAt) + end + "  " + printable(historyLineWords(call)) + '\n';
    }
    for (const HistoryNotification& one : history.notifications)
        lines[one.event] += ' ' + timeOf(one.time) + QString(kTimeColumns + 2, u' ') +
                            printable(QCoreApplication::translate("zab", "%1 is notified that %2")
                                          .arg(actorText(one.client), historyNotificationWords(one))) +
                            '\n';
    QString text = printable(historyStartWords(history));
    if (!text.isEmpty()) text += '\n';
    for (const auto& [event, line] : lines) text += line;
    if (isHidden) return text + '\n' + AnswerWords::openQuestionNote() + '\n';
    for (const QString& sentence : historyVerdictSentences(verdict, history, still.trace))
        text += '\n' + printable(sentence);
    return text + '\n';
}

QJsonObject historyJson(const Batch& still) {
    const CallHistory history = callHistoryOf(still.trace, still.view->question.first);
    QJsonArray start, calls, notifications;
    for (const StartingZnode& znode : history.start) start << jsonOfStart(znode);
    for (const HistoryCall& call : history.calls) {
        QJsonObject one = jsonOfCall(call, still.trace.myIds());
        one["id"] = calls.size();
        calls << one;
    }
    for (const HistoryNotification& one : history.notifications)
        notifications << QJsonObject{{"client", actorText(one.client)},
                                     {"type", fromStd(watchEventName(one.type))},
                                     {"path", fromStd(one.path)},
                                     {"event", qint64{one.event}},
                                     {"timeUs", qint64{one.time.us}}};
    QJsonObject out{{"step", qint64{still.view->step}},
                    {"timeUs", qint64{still.view->now.us}},
                    {"hasOpenQuestion", hasOpenQuestion(still.progress)},
                    {"start", start},
                    {"calls", calls},
                    {"notifications", notifications},
                    {"linearizable", QJsonValue()},
                    {"order", QJsonArray()},
                    {"conflict", QJsonArray()},
                    {"cause", QJsonValue()},
                    {"text", QString()}};
    if (!hasOpenQuestion(still.progress))
        addVerdict(out, verdictOn(history, still.trace, still.view->variants), history, still.trace);
    return out;
}

}  // namespace zab
