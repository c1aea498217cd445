// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/details/plain_narrator.h"

#include "engine/core/base/one_of.h"
#include "engine/simulator/lab/detail.h"
#include "engine/simulator/lab/log_entry.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/clauses.h"
#include "engine/simulator/world/command.h"
#include "engine/teaching/questions/evidence.h"
#include "ui/words/details/answer_words.h"
#include "ui/words/glossary/glossary.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/verdict_words.h"

#include <QRegularExpression>

#include <algorithm>

namespace zab {
namespace {

/// Each of these terms of the glossary comes with a detail of the picture.
constexpr std::pair<std::string_view, Detail> kDetailOfTerm[] = {
    {"zxid", Detail::Zxids},          {"epoch", Detail::Epochs},
    {"round", Detail::Rounds},        {"synchronization", Detail::Sync},
    {"diff", Detail::Sync},           {"trunc", Detail::Sync},
    {"snap", Detail::Sync},           {"snapshot", Detail::Sync},
    {"looking", Detail::States},      {"leading", Detail::States},
    {"following", Detail::States},    {"voter", Detail::States},
    {"event", Detail::Calls},         {"connectionloss", Detail::Calls},
    {"watcher", Detail::Threads},     {"callback", Detail::Threads},
    {"eventthread", Detail::Threads}, {"sendthread", Detail::Threads},
    {"token", Detail::Tokens},
};

bool isServingClients(const ServerView& server) { return server.life == ServerLife::Up && server.serving; }

}  // namespace

QString PlainNarrator::name(ActorId actor) const { return actorText(actor, m_trace); }

QString PlainNarrator::staysLeader(ActorId leader) const {
    return tr("%1 still has a quorum, and remains the leader.").arg(name(leader));
}

QString PlainNarrator::savingTakes(const std::vector<ActorId>& servers, SimTime time) const {
    return tr("Saving a write on %1 now takes %2.").arg(actorsText(servers, m_trace.myIds()), durationText(time));
}

bool PlainNarrator::fits(const QString& sentence) const {
    static const QRegularExpression zxid(QStringLiteral(R"((?<![\d.])\d+\.\d+(?!\.?\d|\s?(m?s\b|秒|毫秒)))"));
    if (!m_details.has(Detail::Zxids) && sentence.contains(zxid)) return false;
    static const QRegularExpression call(QStringLiteral(R"(\b([gs]etData|getChildren|fsync))"));
    if (!m_details.has(Detail::Calls) && sentence.contains(call)) return false;
    for (const TermUse& use : termsIn(sentence)) {
        if (use.term == termNamed("leader") && m_view.servers.size() == 1) return false;
        if (use.term == termNamed("event") && m_details.has(Detail::Threads)) continue;  // Their queue names events.
        for (const auto& [term, detail] : kDetailOfTerm)
            if (term == use.term->id && !m_details.has(detail)) return false;
    }
    return true;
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
        const bool hasErrorCode = event.kind == EventKind::ClientReply && fields::Call{event}.error() != ErrorCode::Ok;
        if (event.kind == EventKind::Command) {
            for (const EventId one : actionsFrom(event.id, m_trace))
                sentence.replace(Narrator(m_trace).deeds({one}), action(*m_trace.find(one)));
        } else if (!fits(sentence) || (hasErrorCode && !m_details.has(Detail::Calls))) {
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
    if (QString usual = AnswerWords::of(fact, m_trace); fits(usual)) return usual;
    const std::vector<Clause::Value>& values = fact.clause.values;
    if (fact.clause.id == ClauseId::KeepsQuorum) return staysLeader(std::get<ActorId>(values.at(0)));
    if (fact.clause.id == ClauseId::Fsync) {
        std::vector<ActorId> slow;
        for (const ServerView& server : m_view.servers)
            if (std::get<ServerSet>(values.at(0)).has(server.id)) slow.emplace_back(server.id);
        return savingTakes(slow, std::get<SimTime>(values.at(1)));
    }
    const Event* event = m_trace.find(fact.event);
    return event ? ofEvent(*event) : QString();
}

QString PlainNarrator::action(const Event& command) const {
    if (const auto* disk = std::get_if<SetFsync>(m_trace.command(command)); disk && disk->server)
        return savingTakes({disk->server}, disk->latency);
    // A znode is called ephemeral only once the picture has the sessions that give the word its meaning.
    const auto* call = std::get_if<ClientCall>(m_trace.command(command));
    if (call && call->request.mode() == CreateMode::Ephemeral && !m_details.has(Detail::Sessions)) {
        const Command plain =
            ClientCall{call->client, createRequest(call->request.path(), CreateMode::Persistent, call->request.data())};
        return commandSentence(&plain, m_trace.myIds());
    }
    return Narrator(m_trace).deeds({command.id});
}

QString PlainNarrator::serversAfter(const Event& command) const {
    if (std::ranges::none_of(m_view.servers, isServingClients)) {
        const auto isUp = [](const ServerView& server) { return server.life == ServerLife::Up; };
        if (std::ranges::none_of(m_view.servers, isUp)) return tr("No ZooKeeper server is running.");
        if (std::ranges::none_of(m_view.servers, &ServerView::reachesQuorum))
            return tr("Without a quorum, ZooKeeper serves no client.");
        return tr("There is no leader yet.");
    }
    if (m_view.servers.size() == 1 || !m_view.leader || !m_details.has(Detail::Roles)) return {};
    if (m_trace.newest({.kinds = {EventKind::LeaderEstablished}, .from = command.id}))
        return tr("A quorum has elected %1 as the leader.").arg(name(m_view.leader));
    const bool isAboutServers = isOneOf<CrashServer, StartServers, FreezeServer, CutLink, HealLink, Partition, HealAll>(
        *m_trace.command(command));
    if (!isAboutServers || !serverIn(m_view, m_view.leader)->canCommit) return {};
    return staysLeader(m_view.leader);
}

// The sentences are in the order of their importance.
QStringList PlainNarrator::clientsAfter(const Event& command) const {
    const auto since = [&](EventKind kind, ActorId actor, const std::function<bool(const Event&)>& isWanted = {}) {
        return m_trace.newest({.kinds = {kind}, .actor = actor, .from = command.id}, isWanted);
    };
    QStringList sentences, notified, connections;
    if (const auto* call = std::get_if<ClientCall>(m_trace.command(command))) {
        const Event* reply = since(EventKind::ClientReply, call->client);
        sentences << (reply ? ofReply(*reply) : tr("%1 has no reply yet.").arg(name(call->client)));
    }
    for (const ClientView& client : m_view.clients) {
        const QString who = name(client.id);
        const auto isOwn = [&client](const Event& e) { return fields::Session{e}.session() == client.lastSession; };
        const auto isChange = [](const Event& e) { return fields::Watch{e}.type() != WatchEventType::None; };
        if (since(EventKind::SessionExpired, {}, isOwn)) sentences << tr("%1's session has expired.").arg(who);
        if (const Event* news = since(EventKind::ClientWatchEvent, client.id, isChange)) notified << ofEvent(*news);
        if (client.connected && since(EventKind::ClientConnected, client.id))
            connections << tr("%1 is now connected to %2.").arg(who, name(client.server));
        else if (client.alive && !client.connected && since(EventKind::ClientDisconnected, client.id))
            connections << tr("%1 has lost its connection.").arg(who);
    }
    for (const RecipeView& recipe : m_view.recipes) {
        const auto isHere = [&](const Event& e) {
            return m_trace.text(e.text) == recipe.path && !fields::Acquired{e}.isAgain();
        };
        for (const RecipePartView& part : recipe.parts)
            if (recipe.kind == RecipeKind::Lock && part.state == RecipeState::Holding &&
                since(EventKind::RecipeAcquired, part.client, isHere))
                sentences << tr("%1 now holds the lock.").arg(name(part.client));
    }
    // To name one of several clients would suggest that the others were spared.
    return sentences + notified + (connections.size() == 1 ? connections : QStringList());
}

QString PlainNarrator::result(const Event& command) const {
    constexpr qsizetype kMostSentences = 3;
    QStringList sentences = QStringList{action(command), serversAfter(command)} + clientsAfter(command);
    sentences.removeAll(QString());
    return paragraphText(sentences.mid(0, kMostSentences));
}

}  // namespace zab
