// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/details/plain_narrator.h"

#include "engine/simulator/lab/detail.h"
#include "engine/simulator/lab/log_entry.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/clauses.h"
#include "engine/simulator/world/command.h"
#include "engine/teaching/questions/evidence.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/words/details/answer_words.h"
#include "ui/words/details/plain_clauses.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/verdict_words.h"

namespace zab {
namespace {

std::optional<Detail> detailOfOperand(const Operand& operand, std::int64_t value) {
    if (operand.name.ends_with("poch")) return Detail::Epochs;
    if (operand.name.ends_with("ound")) return Detail::Rounds;
    const auto op = static_cast<OpCode>(value);
    switch (operand.type) {
        case OperandType::Zxid: return Detail::Zxids;
        case OperandType::ServerState: return Detail::States;
        case OperandType::Phase: return Detail::Phases;
        case OperandType::SyncMode: return Detail::Sync;
        case OperandType::Watch: return Detail::Calls;
        case OperandType::Error: return value != 0 ? std::optional(Detail::Calls) : std::nullopt;
        case OperandType::Op:
            return op == OpCode::GetData || op == OpCode::SetData || isGetChildren(op) ? std::optional(Detail::Calls)
                                                                                       : std::nullopt;
        default: return std::nullopt;
    }
}

/// Returns the detail that the event is about, whatever its operands are.
std::optional<Detail> detailOfTopic(const Event& event) {
    const RuleGroup group = ruleInfo(event.rule).group;
    if (group == RuleGroup::Discovery || group == RuleGroup::Synchronization) return Detail::Sync;
    const bool isCallback = event.kind == EventKind::CallbackStarted || event.kind == EventKind::CallbackEnded;
    return isCallback ? std::optional(Detail::Threads) : std::nullopt;
}

}  // namespace

QString PlainNarrator::name(ActorId actor) const { return actorText(actor, m_trace); }

bool PlainNarrator::fits(const Event& event) const {
    const auto isHidden = [this](std::optional<Detail> detail) {
        // The queue of a client's threads names its events.
        return detail && !m_details.has(*detail) && !(detail == Detail::Calls && m_details.has(Detail::Threads));
    };
    const std::span<const Operand> operands =
        event.rule == RuleId::None ? operandsOf(event) : ruleInfo(event.rule).operands;
    for (std::size_t i = 0; i < operands.size(); ++i)
        if (!operands[i].name.empty() && isHidden(detailOfOperand(operands[i], fields::all(event).at(i)))) return false;
    return !isHidden(detailOfTopic(event));
}

QString PlainNarrator::wordsOf(const Clause& clause) const {
    const auto rewording = [this](ClauseId id) {
        return usualWordingFits(id, m_details) ? nullptr : plainWordingOf(id);
    };
    const auto canBeTold = [this](ClauseId id) { return usualWordingFits(id, m_details) || plainWordingOf(id); };
    if (!canBeTold(clause.id)) return {};
    Clause told = clause;
    for (Clause* part = &told; !part->tail.empty(); part = part->tail.data()) {
        if (canBeTold(part->tail.front().id)) continue;
        part->tail.clear();
        break;
    }
    return clauseText(told, m_trace.myIds(), {}, rewording);
}

// Without zxids, a write goes by its path, as it does in the picture.
QString PlainNarrator::ofWrite(const Event& event) const {
    QString path;
    for (const ServerView& server : m_view.servers)
        if (const LogCell* entry = entryAt(server.log, fields::Write{event}.zxid())) path = spokenPath(entry->path);
    if (path.isEmpty()) return {};
    const QString who = name(event.actor);
    switch (event.kind) {
        case EventKind::ProposalMade: return tr("%1 proposed the write to %2.").arg(who, path);
        case EventKind::FsyncDone: return tr("%1 saved the write to %2 on its disk.").arg(who, path);
        case EventKind::TxnApplied: return tr("%1 applied the write to %2.").arg(who, path);
        case EventKind::LogAppended: return tr("%1 began to save the write to %2.").arg(who, path);
        default: break;
    }
    if (event.rule == RuleId::AckQuorumCommits)
        return tr("%1 committed the write to %2, because a quorum had acknowledged it.").arg(who, path);
    if (event.rule != RuleId::AckBelowQuorum) return {};
    const fields::Acks acks{{event}};
    return tr("%1 counted the ACKs for %2: %3 so far, %4 needed.")
        .arg(who, path, QString::number(acks.count()), QString::number(acks.needed()));
}

QString PlainNarrator::ofReply(const Event& event) const {
    const QString who = name(event.actor), path = spokenPath(m_trace.text(event.text));
    switch (fields::Call{event}.error()) {
        case ErrorCode::Ok: return tr("%1 got its reply.").arg(who);
        case ErrorCode::NodeExists: return tr("%1 was refused, because %2 already existed.").arg(who, path);
        case ErrorCode::NoNode: return tr("%1 was told that a znode in that path did not exist.").arg(who);
        case ErrorCode::ConnectionLoss: return tr("%1 lost its connection, and got no reply.").arg(who);
        default: return tr("%1's request failed.").arg(who);
    }
}

QString PlainNarrator::ofEvent(const Event& event) const {
    const QString who = name(event.actor), path = spokenPath(m_trace.text(event.text));
    const auto server = [&](std::size_t operand) {
        return operandText(fields::all(event).at(operand), OperandType::Server, m_trace.myIds());
    };
    if (event.rule == RuleId::VoteHigherIdWins)
        return tr("%1 preferred %2 to %3. Their data was the same, so the larger id won.")
            .arg(who, server(0), server(1));
    if (event.rule == RuleId::VoteHigherEpochWins || event.rule == RuleId::VoteNewerZxidWins)
        return tr("%1 preferred %2 to %3, because %2 had the newer history.").arg(who, server(0), server(1));
    if (event.rule == RuleId::ReadLocal) return tr("%1 replied from its own tree.").arg(who);
    switch (event.kind) {
        case EventKind::ProposalMade:
        case EventKind::LogAppended:
        case EventKind::FsyncDone:
        case EventKind::AckCounted:
        case EventKind::Committed:
        case EventKind::TxnApplied: return ofWrite(event);
        case EventKind::SyncPlanned:
            if (fields::Sync{event}.mode() != SyncMode::Trunc)
                return tr("%1 brought %2 up to date.").arg(who, name(event.peer));
            return tr("%1 told %2 to drop the writes that %1 did not have.").arg(who, name(event.peer));
        case EventKind::LeaderEstablished: return tr("%1 became the leader.").arg(who);
        case EventKind::ClientReply: return ofReply(event);
        case EventKind::WatchFired:
            return tr("A watch on %2 fired, so %1 notified %3.").arg(who, path, name(event.peer));
        case EventKind::ClientWatchEvent:
        case EventKind::CallbackStarted:
        case EventKind::CallbackEnded:
            return fields::Watch{event}.type() == WatchEventType::None
                       ? QString()
                       : tr("%1's watch told it of the change.").arg(who);
        default: return {};
    }
}

QStringList PlainNarrator::story(const Evidence& evidence) const {
    const std::vector<EventId>& events = evidence.story;
    QStringList sentences = Narrator(m_trace).story(events);
    if (m_details.isEverything()) return sentences;
    auto id = events.begin();
    for (QString& sentence : sentences) {
        const Event& event = *m_trace.find(*id++);
        if (event.kind == EventKind::Command) {
            for (const EventId one : actionsFrom(event.id, m_trace))
                sentence.replace(Narrator(m_trace).deeds({one}), action(*m_trace.find(one)));
        } else if (!fits(event)) {
            const QString plain = ofEvent(event);
            if (plain.isEmpty() && event.id == evidence.event) continue;  // A hard word is better than no reason.
            sentence = plain;
            // At the end of a story, this would answer the next question.
            if (event.rule == RuleId::WatchTriggered && id != events.end())
                sentence = paragraphText({sentence, tr("That used the watch up.")});
        }
    }
    return sentences;
}

QString PlainNarrator::reason(const Fact& fact) const {
    const Event* event = m_trace.find(fact.event);
    if (!event || !quotesItsEvent(fact.clause.id)) return wordsOf(fact.clause);
    return fits(*event) ? AnswerWords::of(fact, m_trace) : ofEvent(*event);
}

QStringList PlainNarrator::reasons(const std::vector<Fact>& facts) const {
    QStringList sentences;
    for (const Fact& fact : facts) sentences << reason(fact);
    sentences.removeAll(QString());
    sentences.removeDuplicates();
    if (sentences.isEmpty() && !facts.empty()) sentences << AnswerWords::of(facts.front(), m_trace);
    return sentences;
}

QString PlainNarrator::action(const Event& command) const {
    if (const auto* disk = std::get_if<SetFsync>(m_trace.command(command)); disk && disk->server)
        return tr("Saving a write on %1 now takes %2.").arg(name(disk->server), durationText(disk->latency));
    // A znode is called ephemeral only once the picture has the sessions that give the word its meaning.
    const auto* call = std::get_if<ClientCall>(m_trace.command(command));
    if (call && call->request.mode() == CreateMode::Ephemeral && !m_details.has(Detail::Sessions)) {
        const Command plain =
            ClientCall{call->client, createRequest(call->request.path(), CreateMode::Persistent, call->request.data())};
        return commandSentence(&plain, m_trace.myIds());
    }
    return Narrator(m_trace).deeds({command.id});
}

// A hard word is better than no result, so the first clause is always told.
QString PlainNarrator::result(const Event& command, const std::vector<Clause>& verdict) const {
    QStringList sentences{action(command)};
    for (const Clause& clause : verdict) {
        QString words = wordsOf(clause);
        if (words.isEmpty() && &clause == verdict.data()) words = clauseText(clause, m_trace.myIds());
        if (!words.isEmpty() && !sentences.contains(words)) sentences << words;
    }
    return paragraphText(sentences);
}

}  // namespace zab
