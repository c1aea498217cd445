// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/narration/history_words.h"

#include "engine/simulator/trace/trace.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"

#include <QCoreApplication>

namespace zab {
namespace {

struct HistoryText {
    Q_DECLARE_TR_FUNCTIONS(HistoryText)
};

/// The zeros of a sequence number tell a reader nothing.
QString historyPathWord(const std::string& path) {
    constexpr qsizetype kDigits = 10;
    const QString spoken = spokenPath(path);
    bool isNumber = false;
    const uint number = spoken.right(kDigits).toUInt(&isNumber);
    return isNumber && spoken.size() >= kDigits ? spoken.chopped(kDigits) + QString::number(number) : spoken;
}

QString historyValueWord(const std::string& value) {
    constexpr qsizetype kLongest = 18, kEnd = 6;
    QString text = QString::fromStdString(value).simplified();
    if (text.size() > kLongest) text = text.left(kLongest - kEnd - 1) + u'…' + text.right(kEnd);
    return text.isEmpty() || text.contains(u' ') ? u'“' + text + u'”' : text;
}

QString historyListWords(const std::vector<std::string>& names) {
    constexpr std::size_t kMostNamed = 5;
    QStringList words;
    for (const std::string& name : std::span(names).first(std::min(names.size(), kMostNamed)))
        words << historyPathWord('/' + name).mid(1);
    if (names.size() > kMostNamed) words << QStringLiteral("+%1").arg(names.size() - kMostNamed);
    return u'[' + words.join(u", ") + u']';
}

QString withVersion(const QString& words, std::int32_t version) {
    return version == -1 ? words : QStringLiteral("%1 (v%2)").arg(words, QString::number(version));
}

QString verbOfOp(OpCode op) {
    switch (op) {
        case OpCode::GetData: return QStringLiteral("get");
        case OpCode::SetData: return QStringLiteral("set");
        case OpCode::GetChildren: return QStringLiteral("children");
        case OpCode::CloseSession: return QStringLiteral("close");
        default: return QString::fromUtf8(opName(op));
    }
}

QString wordsOfOp(const ZnodeOp& op, bool hasPath) {
    QStringList words{verbOfOp(op.op)};
    if (hasPath && op.op != OpCode::Sync && !op.path.empty())
        words << historyPathWord(op.path) + (op.isSequential ? QStringLiteral("#") : QString());
    if (op.op == OpCode::SetData || !op.value.empty()) words << historyValueWord(op.value);
    if (op.watches) words << QStringLiteral("watch");
    const QString call = words.join(u' ');
    return op.version == -1 ? call : HistoryText::tr("%1 if v%2").arg(call, QString::number(op.version));
}

QString resultWordsOf(const ZnodeOp& op) {
    const OpResult& result = op.result;
    if (op.op == OpCode::Exists && result.error == ErrorCode::NoNode) return HistoryText::tr("no");
    if (result.error != ErrorCode::Ok) return QString::fromUtf8(errorName(result.error));
    if (op.op == OpCode::GetChildren) return historyListWords(result.children);
    if (op.isSequential) return historyPathWord(result.value).section(u'/', -1);
    if (op.op == OpCode::GetData) return withVersion(historyValueWord(result.value), result.version);
    return withVersion(op.op == OpCode::Exists ? HistoryText::tr("yes") : QStringLiteral("OK"), result.version);
}

QString effectWordsOf(const ZnodeOp& op, bool hasPath) {
    const QString path = historyPathWord(op.path);
    if (op.op == OpCode::Delete) return hasPath ? HistoryText::tr("%1 deleted").arg(path) : HistoryText::tr("deleted");
    if (op.op == OpCode::Create && op.value.empty())
        return hasPath ? HistoryText::tr("%1 created").arg(path) : HistoryText::tr("created");
    return hasPath ? path + " = " + historyValueWord(op.value) : historyValueWord(op.value);
}

QString partsWords(const std::vector<ZnodeOp>& ops, const std::function<QString(const ZnodeOp&)>& wordsOf) {
    constexpr std::size_t kMostNamed = 4;
    QStringList words;
    for (const ZnodeOp& op : std::span(ops).first(std::min(ops.size(), kMostNamed))) words << wordsOf(op);
    if (ops.size() > kMostNamed) words << QStringLiteral("+%1").arg(ops.size() - kMostNamed);
    return words.join(u" | ");
}

QString effectsWords(const std::vector<ZnodeOp>& ops, bool hasPath) {
    return partsWords(ops, [hasPath](const ZnodeOp& op) { return effectWordsOf(op, hasPath); });
}

QString withCauseOfEnsemble(const QString& effects, OpCode op) {
    if (op == OpCode::CloseSession) return HistoryText::tr("session ends: %1").arg(effects);
    return op == OpCode::DeleteContainer ? HistoryText::tr("cleanup: %1").arg(effects) : effects;
}

QString conflictSentence(const HistoryVerdict& verdict, const CallHistory& history) {
    if (verdict.staleRead && verdict.witness) {
        const HistoryCall &read = history.calls[*verdict.staleRead], &witness = history.calls[*verdict.witness];
        const auto unquoted = [](QString words) { return words.remove(u'“').remove(u'”'); };
        return filled(
            witness.isWrite() && witness.error == ErrorCode::Ok
                ? HistoryText::tr("Not linearizable: %1's “%2” had ended before %4's “%5” began, and %4 got “%6”.")
                : HistoryText::tr(
                      "Not linearizable: %1's “%2” had returned “%3” before %4's “%5” began, and %4 got “%6”."),
            {clientWord(witness.client), unquoted(historyCallWords(witness)), unquoted(historyReplyWords(witness)),
             clientWord(read.client), unquoted(historyCallWords(read)), unquoted(historyReplyWords(read))});
    }
    constexpr std::size_t kMostNamed = 4;
    QStringList lines;
    for (const std::size_t call : verdict.conflict) lines << historyLineWords(history.calls[call]);
    if (verdict.conflict.size() > kMostNamed)
        return HistoryText::tr("Not linearizable: no order of the calls explains these %1 replies together.")
            .arg(lines.size());
    return (lines.size() == 1 ? HistoryText::tr("Not linearizable: no order of the calls explains this reply: %1.")
                              : HistoryText::tr("Not linearizable: no order of the calls explains all of these: %1."))
        .arg(lines.join(u"; "));
}

QString faultSentence(const HistoryVerdict& verdict, const Trace& trace) {
    constexpr qsizetype kMostNamed = 3;
    QStringList causes, bugs;
    if (const Event* harm = trace.find(verdict.lostData); harm && trace.command(*harm))
        causes << HistoryText::tr("a disk has lost data (%1)").arg(commandWords(*trace.command(*harm), trace.myIds()));
    for (int i = 0; i < static_cast<int>(Seal::Count_); ++i)
        if (const auto seal = static_cast<Seal>(i); !verdict.variants.holds(seal))
            causes << HistoryText::tr("the rule %1 is disabled").arg(QString::fromUtf8(sealInfo(seal).id));
    for (int i = 0; i < static_cast<int>(Defect::Count_); ++i)
        if (const auto bug = static_cast<Defect>(i); verdict.variants.has(bug))
            bugs << QString::fromStdString(toString(bug));
    if (bugs.size() > kMostNamed && verdict.variants.release)
        causes << HistoryText::tr("the servers have the bugs of ZooKeeper %1")
                      .arg(QString::fromStdString(toString(*verdict.variants.release)));
    else if (!bugs.isEmpty()) causes << HistoryText::tr("the servers have the bug %1").arg(listText(bugs));
    return HistoryText::tr("That breaks ZooKeeper's promises, but in this run, %1.").arg(listText(causes));
}

QString causeSentence(const HistoryVerdict& verdict, const CallHistory& history, const Trace& trace) {
    using enum HistoryVerdict::Cause;
    const HistoryCall read = verdict.staleRead ? history.calls[*verdict.staleRead] : HistoryCall();
    const QStringList names{clientWord(read.client), serverWord(read.server, trace.myIds()), zxidWord(read.missed)};
    switch (verdict.cause) {
        case ServerBehind:
            return filled(
                HistoryText::tr("ZooKeeper allows that: %2 had not applied write %3 yet, and %1's session saw "
                                "nothing older than it had seen before."),
                names);
        case SyncAtOldLeader:
            return filled(
                HistoryText::tr("ZooKeeper allows that: a sync asks no quorum, and %2 did not know that a new "
                                "leader had committed %3. %1's session still never went back in time."),
                names);
        case SyncTooEarly:
            return filled(
                HistoryText::tr("ZooKeeper allows that: %1 sent its sync before write %3 was committed, so %2 "
                                "did not wait for it. %1's session still never went back in time."),
                names);
        case ReadsMayLag:
            return HistoryText::tr(
                "ZooKeeper allows that: reads may lag behind the writes, and no session went back in time.");
        case UncommittedRead:
            return HistoryText::tr("A read-only server has shown a write from its log that no leader had committed.");
        case Fault: return faultSentence(verdict, trace);
        case Unknown: break;
    }
    return {};
}

using ToldCall = std::pair<ClientId, QString>;

/// A notification is told before the first call of its client whose reply came after it.
std::vector<ToldCall> toldCallsOf(const CallHistory& history) {
    std::vector<ToldCall> told;
    std::vector<HistoryNotification> untold = history.notifications;
    for (const HistoryCall& call : history.calls) {
        if (call.isOfEnsemble() || call.sent < history.asked) continue;
        const auto cameFirst = [&](const HistoryNotification& one) {
            return one.client == call.client && history.asked <= one.event && one.event < call.ended;
        };
        if (std::erase_if(untold, cameFirst) > 0) told.emplace_back(call.client, HistoryText::tr("is notified"));
        told.emplace_back(call.client, historyBriefWords(call));
    }
    return told;
}

}  // namespace

QString historyCallWords(const HistoryCall& call, bool hasPath) {
    QString parts = partsWords(call.ops, [hasPath](const ZnodeOp& op) { return wordsOfOp(op, hasPath); });
    if (call.ops.size() == 1 && call.ops.front().op == call.op) return parts;
    return call.ops.empty() ? verbOfOp(call.op) : verbOfOp(call.op) + ": " + parts;
}

QString historyReplyWords(const HistoryCall& call) {
    QString error = QString::fromUtf8(errorName(call.error));
    switch (call.outcome) {
        case HistoryCall::Outcome::Open: return HistoryText::tr("no reply yet");
        case HistoryCall::Outcome::Unknown:
            return call.isWrite() ? HistoryText::tr("outcome unknown") : HistoryText::tr("no reply");
        case HistoryCall::Outcome::NotJudged:
            return call.ended == kNoEvent ? HistoryText::tr("not judged")
                                          : HistoryText::tr("%1, not judged").arg(error);
        case HistoryCall::Outcome::Known: break;
    }
    if (call.op == OpCode::CloseSession || (call.isWrite() && call.error != ErrorCode::Ok)) return error;
    const auto saysMore = [](const ZnodeOp& op) { return resultWordsOf(op) != u"OK"; };
    return std::ranges::any_of(call.ops, saysMore) ? partsWords(call.ops, resultWordsOf) : error;
}

QString historyBriefWords(const HistoryCall& call, bool hasPath) {
    const QString reply = historyReplyWords(call);
    return historyCallWords(call, hasPath) + (call.isWrite() && reply == u"OK" ? QString() : " → " + reply);
}

QString historyReplyFrom(const HistoryCall& call, const MyIds& ids) {
    return filled(HistoryText::tr("%1 from %2"), {historyReplyWords(call), serverWord(call.server, ids)});
}

QString historyLineWords(const HistoryCall& call) {
    if (call.isOfEnsemble()) return "ZooKeeper: " + withCauseOfEnsemble(effectsWords(call.ops, true), call.op);
    return clientWord(call.client) + u' ' + historyCallWords(call) + " → " + historyReplyWords(call);
}

QString historyCommitWords(const HistoryCommit& commit, const CallHistory& history, bool hasPath) {
    const auto isOwn = [&commit](const HistoryCall& call) { return call.isOfEnsemble() && call.zxid == commit.zxid; };
    const auto own = std::ranges::find_if(history.calls, isOwn);
    const QString words =
        withCauseOfEnsemble(effectsWords(commit.ops, hasPath), own == history.calls.end() ? OpCode::None : own->op);
    return commit.isLost ? HistoryText::tr("%1, lost").arg(words) : words;
}

QString historyNotificationWords(const HistoryNotification& notification) {
    const QString path = historyPathWord(notification.path);
    switch (notification.type) {
        case WatchEventType::NodeCreated: return HistoryText::tr("%1 was created").arg(path);
        case WatchEventType::NodeDeleted: return HistoryText::tr("%1 was deleted").arg(path);
        case WatchEventType::NodeChildrenChanged: return HistoryText::tr("the children of %1 changed").arg(path);
        default: return HistoryText::tr("%1 changed").arg(path);
    }
}

QString historyStartWords(const CallHistory& history) {
    QStringList facts;
    for (const StartingZnode& znode : history.start) {
        const QString path = historyPathWord(znode.path);
        QString fact =
            znode.value.empty() ? HistoryText::tr("%1 exists").arg(path) : path + " = " + historyValueWord(znode.value);
        if (znode.children) fact = HistoryText::tr("%1 has %2").arg(path, historyListWords(*znode.children));
        if (znode.nextNumber >= 0) fact = HistoryText::tr("%1, next #%2").arg(fact, QString::number(znode.nextNumber));
        if (znode.path != "/" || znode.children || znode.nextNumber >= 0) facts << withVersion(fact, znode.version);
    }
    return facts.isEmpty() ? QString() : HistoryText::tr("At the start: %1").arg(facts.join(u"; "));
}

QStringList historyVerdictSentences(const HistoryVerdict& verdict, const CallHistory& history, const Trace& trace) {
    if (verdict.kind == HistoryVerdict::Kind::Linearizable)
        return {HistoryText::tr("Linearizable: one order of the calls explains every reply.")};
    if (verdict.kind == HistoryVerdict::Kind::NotChecked)
        return {history.isWhole && history.hasStart
                    ? HistoryText::tr("Not checked: these calls have too many possible orders.")
                    : HistoryText::tr("Not checked: the verdict would need calls or values that lie too far back.")};
    QStringList sentences{conflictSentence(verdict, history), causeSentence(verdict, history, trace)};
    sentences.removeAll(QString());
    return sentences;
}

QString historyAnswer(const CallHistory& history, qsizetype mostBytes) {
    constexpr std::size_t kMostNotified = 2;
    QStringList sentences;
    for (const HistoryNotification& one : history.notifications)
        if (one.event >= history.asked && std::cmp_less(sentences.size(), kMostNotified))
            sentences << filled(HistoryText::tr("%1 was notified that %2."),
                                {clientWord(one.client), historyNotificationWords(one)});
    std::vector<ToldCall> told = toldCallsOf(history);
    if (told.empty()) return {};
    const auto textOf = [&](bool isAll) {
        QStringList lines;
        ClientId last;
        for (const auto& [client, words] : told) {
            if (std::exchange(last, client) == client) lines.last() += ", " + words;
            else lines << clientWord(client) + u' ' + words;
        }
        const QString pattern =
            isAll ? HistoryText::tr("The calls, as sent: %1.") : HistoryText::tr("The last calls: %1.");
        return paragraphText(sentences + QStringList(pattern.arg(lines.join(u"; "))));
    };
    QString text = textOf(true);
    while (text.toUtf8().size() > mostBytes && told.size() > 2) {
        told.erase(told.begin());
        text = textOf(false);
    }
    return text;
}

}  // namespace zab
