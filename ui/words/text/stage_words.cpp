// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/stage_words.h"

#include "engine/simulator/lab/view_voting.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/markup.h"
#include "ui/words/text/quorum_words.h"
#include "ui/words/text/standalone.h"

#include <QStringList>

#include <algorithm>
#include <charconv>

namespace zab {

namespace {

/// Words of the protocol and numbers, put together without a string for each of them: they are made by hundreds a frame.
class Word {
public:
    Word& operator<<(std::string_view text) {
        m_size += text.copy(m_text + m_size, sizeof m_text - m_size);
        return *this;
    }
    Word& operator<<(std::int64_t number) {
        m_size = static_cast<std::size_t>(std::to_chars(m_text + m_size, m_text + sizeof m_text, number).ptr - m_text);
        return *this;
    }
    Word& operator<<(Zxid zxid) { return zxid.value < 0 ? *this << std::string_view(toString(zxid)) : *this << std::int64_t{zxid.epoch()} << "." << std::int64_t{zxid.counter()}; }
    operator QString() const { return QString::fromLatin1(m_text, static_cast<qsizetype>(m_size)); }

private:
    char m_text[96];
    std::size_t m_size = 0;
};

QString latin(std::string_view text) {
    return QString::fromLatin1(text.data(), static_cast<qsizetype>(text.size()));
}

bool carriesZxid(MessageType type) {
    switch (type) {
        case MessageType::Proposal:
        case MessageType::Ack:
        case MessageType::Commit:
        case MessageType::CommitAndActivate:
        case MessageType::InformAndActivate:
        case MessageType::Inform:
        case MessageType::Trunc:
        case MessageType::Diff:
        case MessageType::Snap: return true;
        default: return false;
    }
}

/// Of protocol words only; all others are words of a language (packetWord).
const char* shortName(MessageType type) {
    switch (type) {
        case MessageType::FollowerInfo: return "FINFO";
        case MessageType::ObserverInfo: return "OINFO";
        case MessageType::LeaderInfo: return "LINFO";
        case MessageType::AckEpoch: return "ACKEP";
        case MessageType::NewLeader: return "NEWL";
        case MessageType::UpToDate: return "UPTO";
        case MessageType::Proposal: return "P";
        case MessageType::Ack: return "A";
        case MessageType::Commit:   // "C" would read as a client.
        case MessageType::CommitAndActivate: return "COM";
        case MessageType::InformAndActivate:
        case MessageType::Inform: return "I";
        case MessageType::Request: return "REQ";
        case MessageType::Revalidate: return "REVAL";
        default: return nullptr;
    }
}

}  // namespace

namespace {

QString leaderWord(const ClusterView& view) {
    QStringList crowns;
    for (const ServerView& server : view.servers)   // in one epoch there are two only where a rule is broken
        if (server.id == view.leader || (view.leader && (server.life == ServerLife::Up || server.life == ServerLife::Frozen) && server.state == ServerState::Leading && server.serving && server.epochCandidate == view.epoch)) crowns << serverWord(server.id, view.myIds);
    if (view.leader) return StageText::tr("leader %1").arg(crowns.join(QLatin1String(" + ")));
    for (const ServerView& server : view.servers) {
        if (!(server.life == ServerLife::Up || server.life == ServerLife::Frozen) || server.state != ServerState::Leading) continue;
        const QString why = server.life == ServerLife::Frozen ? StageText::tr("%1 elected, but frozen")
                            : server.resigning                ? StageText::tr("%1 is stepping down")
                            : server.standsAtDisk             ? StageText::tr("%1 elected, waiting for its disk")
                                                              : StageText::tr("%1 elected, waiting for a quorum");
        crowns << why.arg(serverWord(server.id, view.myIds));
    }
    return crowns.isEmpty() ? StageText::tr("no leader") : crowns.join(QStringLiteral(" · "));
}

}  // namespace

QString headlineText(const ClusterView& view) {
    QStringList parts;
    if (view.leader) {
        parts << StageText::tr("epoch %1").arg(view.epoch);
    } else {
        Round least = -1, most = -1;
        for (const ServerView& server : view.servers)
            if ((server.life == ServerLife::Up || server.life == ServerLife::Frozen) && server.state == ServerState::Looking) {
                least = least < 0 ? server.round : std::min(least, server.round);
                most = std::max(most, server.round);
            }
        if (most >= 0) parts << (least == most ? StageText::tr("round %1").arg(most) : StageText::tr("rounds %1 to %2").arg(least).arg(most));
        else if (view.epoch > 0) parts << StageText::tr("epoch %1").arg(view.epoch);
    }
    const auto isOfOtherList = [&view](const ServerView& s) { return s.life == ServerLife::Up && s.votes() && s.voters > 0 && s.voters != view.voters; };
    if (std::ranges::any_of(view.servers, isOfOtherList)) parts << StageText::tr("lists differ");
    else if (const auto terms = view.servers.empty() ? std::nullopt : quorumWordsOf(view, view.servers.front())) parts << StageText::tr("a quorum %1", "such as: needs 2 of 3 groups").arg(terms->needs);
    else if (view.voters > 0) parts << StageText::tr("quorum = %1 of %2").arg(view.needed).arg(view.voters);
    parts << leaderWord(view);
    return parts.join(QStringLiteral(" · "));
}

QString powerButtonName(const QString& server, bool isRunning) {
    return (isRunning ? StageText::tr("Crash %1") : StageText::tr("Restart %1")).arg(server);
}

QString zxidWord(Zxid zxid) { return Word() << zxid; }
QString serverWord(ServerId id, const MyIds& ids) { return id ? QString(Word() << "S" << ids.of(id)) : QStringLiteral("–"); }
QString shortIdWord(ServerId id, const MyIds& ids) {
    const QString whole = QString::number(ids.of(id));
    return whole.size() <= 3 ? whole : QChar(0x2019) + whole.right(2);
}
QString clientWord(ClientId id) { return Word() << "C" << std::int64_t{id.value}; }

QString durationWord(SimTime t) {
    if (t.us < 1000) return StageText::tr("%1 µs").arg(t.us);
    if (t.us < 1000000) return StageText::tr("%1 ms").arg(static_cast<double>(t.us) / 1000, 0, 'g', 3);
    return StageText::tr("%1 s").arg(static_cast<double>(t.us) / 1e6, 0, 'f', 2);
}

QString clientsWord(int sessions) {
    return StageText::tr("%n clients", nullptr, sessions);
}

QStringList queueWords(const ServerView& server) {
    const PipelineView& p = server.pipeline;
    QStringList words;
    if (!server.serving) return words;
    if (p.prepare.size > 0 || (p.prepareTime.us > 0 && server.state == ServerState::Leading)) words << StageText::tr("%1 to check").arg(p.prepare.size);
    if (p.final.size > 0 || p.finalTime.us > 0) words << StageText::tr("%1 to apply").arg(p.final.size);
    if (p.throttled > 0) words << StageText::tr("throttled: %1", "so many clients").arg(p.throttled);
    return words;
}

QString doubtedWord(const QString& word) { return StageText::tr("%1?", "a word that is only inferred").arg(word); }

QString stateWord(const ServerView& server) {
    if (server.known.state == Certainty::Unknown) return StageText::tr("UNKNOWN");
    if (server.known.state == Certainty::Inferred) {
        ServerView taken = server;
        taken.known.state = Certainty::Logged;
        return doubtedWord(stateWord(taken));
    }
    if (server.life == ServerLife::Up && !server.known.hasRole) return StageText::tr("NOT SERVING");
    switch (server.life) {
        case ServerLife::Down: return server.member ? StageText::tr("DOWN") : StageText::tr("OFF", "a stopped server that is not a member");
        case ServerLife::Frozen: return StageText::tr("FROZEN");
        case ServerLife::Refused: return StageText::tr("REFUSED");
        case ServerLife::Exited: return StageText::tr("EXITED");
        case ServerLife::Up: break;
    }
    return isStandalone(server) ? QStringLiteral("STANDALONE") : latin(stateName(server.state));
}

QString phaseWord(const ServerView& server) {
    const QString phase = latin(phaseName(server.phase));
    if (server.standsAtDisk) return phase + QStringLiteral(" · ") + StageText::tr("disk", "it waits for that");
    if (server.phase != Phase::Synchronization || server.sync == SyncMode::None) return phase;
    return phase + QStringLiteral(" · ") + latin(syncName(server.sync));
}

QString epochWord(const ServerView& server) {
    if (server.acceptedEpoch == server.currentEpoch) return StageText::tr("epoch %1").arg(server.currentEpoch);
    return StageText::tr("accepted %1 · current %2").arg(server.acceptedEpoch).arg(server.currentEpoch);
}

QString diskWord(const ServerView& server) {
    if (server.diskLast.counter() == 0 && server.diskSnapshot.counter() > 0) return StageText::tr("snapshot %1").arg(zxidWord(server.diskSnapshot));
    if (server.diskLast.counter() == 0) return StageText::tr("nothing logged");
    if (server.diskFirst == server.diskLast) return zxidWord(server.diskLast);
    return zxidWord(server.diskFirst) + QStringLiteral(" – ") + zxidWord(server.diskLast);
}

QString logLookWord(LogLook look) {
    switch (look) {
        case LogLook::Queued: return StageText::tr("waiting for disk");
        case LogLook::Appended: return StageText::tr("appended, not yet synced");
        case LogLook::Fsynced: return StageText::tr("on disk");
        case LogLook::Committed: return StageText::tr("committed");
        case LogLook::Applied: return StageText::tr("applied");
    }
    return {};
}

QString obstacleWord(const ClusterView& view, const ServerView& server) {
    if (view.isReal() || server.life != ServerLife::Up || server.serving || server.resigning) return {};
    if (server.dataDirFull) return StageText::tr("disk full");
    const bool looks = server.state == ServerState::Looking;
    ServerIds free;
    for (const ServerView& s : view.servers)
        if (s.life == ServerLife::Up && s.votes() && !s.serving) free.push_back(s.id);
    if (looks && isQuorumFor(view, server, free)) return {};   // they are enough to elect another leader
    const auto leader = std::ranges::find(view.servers, looks ? view.leader : server.leader, &ServerView::id);
    if (leader == view.servers.end() || leader->id == server.id) return {};
    const auto reaches = [&](ServerId other) {
        const auto ends = std::minmax(server.id, other);
        return std::ranges::none_of(view.links, [&](const LinkView& l) { return l.a == ends.first && l.b == ends.second && (l.cutAB || l.cutBA); });
    };
    const QString name = serverWord(leader->id, view.myIds);
    if (leader->life == ServerLife::Frozen) return StageText::tr("%1 is frozen").arg(name);
    if (leader->life != ServerLife::Up) return StageText::tr("%1 is down").arg(name);
    if (!reaches(leader->id)) return StageText::tr("cut off from %1").arg(name);
    if (leader->id != view.leader) return {};
    if (!server.knowsLeader) return StageText::tr("%1 not in zoo.cfg").arg(name);
    if (server.acceptedEpoch > view.epoch) return StageText::tr("promised epoch %1").arg(server.acceptedEpoch);
        if (!looks) return {};
    ServerIds heard;   // it joins on the word of a quorum (§2.4)
    for (const ServerView& s : view.servers)
        if (s.id != server.id && s.votes() && s.life == ServerLife::Up && reaches(s.id)) heard.push_back(s.id);
    if (isQuorumFor(view, server, heard) || server.group != 0) return {};   // with groups, a count does not tell
    return StageText::tr("can reach %1, needs %2").arg(heard.size()).arg(server.needed);
}

QString holdingWord(const std::string& path, const std::string& data) {
    constexpr qsizetype kLetters = 24;
    if (data.empty()) return QString::fromStdString(path);
    const QString value = cutShort(QString::fromStdString(data.substr(0, 5 * kLetters)).simplified(), kLetters + 1);
    return QString::fromStdString(path) + QStringLiteral(" = ") + value;
}

QString refusalWord(RuleId rule) {
    switch (rule) {
        case RuleId::SnapshotRefused:
        case RuleId::EpochRefused:
        case RuleId::SyncThreadEnds: return StageText::tr("disk full");
        case RuleId::StartNotInList: return StageText::tr("not in zoo.cfg");
        case RuleId::StartObserversAlone: return StageText::tr("only one voter");
        case RuleId::StartEmptyLogFile: return StageText::tr("empty log file");
        case RuleId::StartLogWithoutSnapshot: return StageText::tr("no snapshot");
        case RuleId::StartDamagedRecord: return StageText::tr("damaged log");
        case RuleId::StartCurrentEpochBehind: return StageText::tr("epoch too old");
        case RuleId::StartAcceptedEpochBehind: return StageText::tr("epochs disagree");
        case RuleId::FollowerCommitMismatch: return StageText::tr("wrong COMMIT");
        case RuleId::TruncFailed: return StageText::tr("TRUNC failed");
        default: return {};
    }
}

QString packetWord(const PacketView& packet, const MyIds& ids) {
    if (packet.type == MessageType::Notification) {
        const QString vote = StageText::tr("vote %1").arg(serverWord(packet.voteLeader, ids));
        return packet.stale ? StageText::tr("%1 · stale round %2").arg(vote).arg(packet.voteRound) : vote;
    }
    switch (packet.type) {
        case MessageType::Connect: return StageText::tr("open");
        case MessageType::Disconnect: return StageText::tr("close");
        case MessageType::ClientConnect: return StageText::tr("connect");
        case MessageType::ClientConnected: return StageText::tr("welcome");
        case MessageType::ClientRequest: return StageText::tr("request");
        case MessageType::ClientReply: return StageText::tr("reply");
        case MessageType::ClientPing: return StageText::tr("ping");
        case MessageType::ClientWatchEvent: return StageText::tr("watch");
        default: break;
    }
    if (packet.type >= MessageType::EurekaRegister) return messageText(packet.type);   // no words of ZooKeeper
    Word word;
    word << messageName(packet.type);
    if (carriesZxid(packet.type)) word << " " << packet.zxid;
    return word;
}

QString packetShortWord(const PacketView& packet, const MyIds& ids) {
    if (packet.type == MessageType::Notification) return StageText::tr("v %1", "short for vote").arg(serverWord(packet.voteLeader, ids));
    const char* name = shortName(packet.type);
    if (!name) return packetWord(packet, ids);
    const QString word = QString::fromLatin1(name);
    return carriesZxid(packet.type) && (word.size() == 1 || word == u"COM") ? word + QLatin1Char(' ') + zxidWord(packet.zxid) : word;
}

namespace {

QString named(const QString& what, const PacketView& packet, const MyIds& ids) {
    const auto word = [&ids](ActorId who) { return who.isServer() ? serverWord(who.server(), ids) : clientWord(who.client()); };
    return StageText::tr("%1 from %2 to %3").arg(what, word(packet.from), word(packet.to));
}

}  // namespace

QString packetName(const PacketView& packet, const MyIds& ids) { return named(packetWord(packet, ids), packet, ids); }

QString packetState(const PacketView& packet, SimTime now, const MyIds& ids) {
    QStringList lines;
    if (packet.held) lines << StageText::tr("Held: the link is cut.");
    else if (packet.departs > now) lines << StageText::tr("Queued; leaves in %1.").arg(durationWord(packet.departs - now));
    else lines << StageText::tr("In flight; arrives in %1.").arg(durationWord({std::max<std::int64_t>(0, packet.due.us - now.us)}));
    if (packet.type == MessageType::Notification) lines << StageText::tr("Vote for %1 in round %2.").arg(serverWord(packet.voteLeader, ids)).arg(packet.voteRound);
    if (packet.stale) lines << StageText::tr("The receiver is in a later round and will not count this vote.");
    return lines.join(QLatin1Char('\n'));
}

QString serverStateSentence(const ServerView& server, const MyIds& ids) {
    QStringList parts{stateWord(server)};
    if (server.life == ServerLife::Frozen) parts << latin(stateName(server.state));
    if (server.observer) parts << StageText::tr("observer");
    if (!server.member) parts << StageText::tr("nonmember");
    if (server.life == ServerLife::Up || server.life == ServerLife::Frozen) {
        parts << phaseWord(server) << epochWord(server) << StageText::tr("zxid %1").arg(zxidWord(server.lastProcessed));
        if (server.state == ServerState::Looking && server.votes()) {
            parts << StageText::tr("round %1").arg(server.round) << StageText::tr("votes for %1").arg(serverWord(server.vote.leader, ids))
                  << (server.group != 0 ? StageText::tr("votes: %1 so far").arg(server.tally) : StageText::tr("votes: %1 so far, %2 needed").arg(server.tally).arg(server.needed));
        } else if (server.state != ServerState::Looking) {
            if (server.leader && server.leader != server.id) parts << StageText::tr("follows %1").arg(serverWord(server.leader, ids));
            parts << clientsWord(server.sessions) << queueWords(server);
        }
    } else {
        parts << StageText::tr("on disk: %1").arg(diskWord(server));
    }
    if (server.slowDisk.us > 0) parts << StageText::tr("slow disk: an fsync takes %1").arg(durationWord(server.slowDisk));
    return listText(parts);
}

QString linkStateSentence(const LinkView& link, const MyIds& ids) {
    QStringList parts;
    if (link.cutAB && link.cutBA) parts << StageText::tr("cut");
    else if (link.cutAB) parts << StageText::tr("cut from %1 to %2").arg(serverWord(link.a, ids), serverWord(link.b, ids));
    else if (link.cutBA) parts << StageText::tr("cut from %1 to %2").arg(serverWord(link.b, ids), serverWord(link.a, ids));
    if (link.connected) parts << StageText::tr("connected");
    parts << (link.slow ? StageText::tr("slow, %1").arg(durationWord(link.latency)) : StageText::tr("latency %1").arg(durationWord(link.latency)));
    if (link.jitter.us > 0) parts << StageText::tr("jitter %1").arg(durationWord(link.jitter));
    if (link.lossPpm > 0) parts << StageText::tr("%1% loss").arg(static_cast<double>(link.lossPpm) / 10000, 0, 'g', 3);
    if (link.duplicatePpm > 0) parts << StageText::tr("%1% duplicates").arg(static_cast<double>(link.duplicatePpm) / 10000, 0, 'g', 3);
    return listText(parts);
}

QString clientCutWord(const ClientView& client, const MyIds& ids) {
    if (client.cut) return StageText::tr("cut off from the network");
    QStringList servers;
    for (const ServerId s : client.cutFrom) servers << serverWord(s, ids);
    return servers.isEmpty() ? QString() : StageText::tr("cut off from %1", "%1 is a list of servers").arg(listText(servers));
}

QString clientStateSentence(const ClientView& client, const MyIds& ids) {
    QStringList parts;
    if (!client.address.empty()) parts << StageText::tr("real client at %1").arg(QString::fromStdString(client.address));
    if (!client.alive) parts << (client.closes ? StageText::tr("closed") : StageText::tr("crashed"));
    else if (client.expired) parts << StageText::tr("session expired");
    else if (client.state == ClientState::AuthFailed) parts << StageText::tr("auth failed");
    else if (client.connected) parts << StageText::tr("connected to %1").arg(serverWord(client.server, ids));
    else if (client.server && !isRealClient(client.id)) parts << StageText::tr("connecting to %1").arg(serverWord(client.server, ids));
    else parts << StageText::tr("not connected");
    if (client.frozen) parts.prepend(StageText::tr("frozen"));
    if (const QString cut = clientCutWord(client, ids); !cut.isEmpty()) parts << cut;
    if (client.at) parts << StageText::tr("on %1's side of any partition").arg(serverWord(client.at, ids));
    parts << StageText::tr("has seen %1").arg(zxidWord(client.lastZxid));
    if (client.outstanding > 0) parts << StageText::tr("pending replies: %1").arg(client.outstanding);
    if (!client.lastCall.empty()) parts << QString::fromStdString(client.lastCall);
    if (!client.lastReply.empty() && client.outstanding == 0) parts << QString::fromStdString(client.lastReply);
    return listText(parts);
}

}  // namespace zab
