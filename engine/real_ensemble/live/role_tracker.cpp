// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/live/role_tracker.h"

#include <QCoreApplication>

#include <algorithm>
#include <utility>

namespace zab::real::live {
namespace {

std::optional<ServerState> stateOfMode(const QString& mode) {
    if (mode == QLatin1String("leader") || mode == QLatin1String("standalone")) return ServerState::Leading;
    if (mode == QLatin1String("follower")) return ServerState::Following;
    if (mode == QLatin1String("observer")) return ServerState::Observing;
    if (mode == QLatin1String("read-only")) return ServerState::Looking;
    return std::nullopt;
}

}  // namespace

QString notWhitelistedSentence(FourLetterWord word, const QString& hosts) {
    const QString sentence =
        word == FourLetterWord::Srvr
            ? QCoreApplication::translate("Live", "srvr is not whitelisted on %1, so roles and zxids are unknown.")
        : word == FourLetterWord::Conf
            ? QCoreApplication::translate("Live", "conf is not whitelisted on %1, so server ids are not confirmed.")
            : QCoreApplication::translate("Live",
                                          "mntr is not whitelisted on %1, so synced followers are not counted.");
    return sentence.arg(hosts);
}

std::vector<Observation> RoleTracker::take(std::size_t host, const WordReply& reply) {
    bool& forbids = m_hosts[host].forbids.at(static_cast<std::size_t>(reply.word));
    if (reply.outcome == WordReply::Status::Answered) forbids = false;
    if (reply.outcome == WordReply::Status::NotWhitelisted && !std::exchange(forbids, true))
        add(host, Observed::Note, reply.cite({""}), notWhitelistedSentence(reply.word, reply.host));
    if (reply.word == FourLetterWord::Srvr) takeStatus(host, reply);
    if (reply.word == FourLetterWord::Mntr) takeMetrics(host, reply);
    return std::exchange(m_found, {});
}

std::vector<Observation> RoleTracker::loseSight() {
    for (std::size_t host = 0; host < m_hosts.size(); ++host)
        if (std::exchange(m_hosts[host].sight, Sight::None) != Sight::None)
            add(host, Observed::OutOfSight, {},
                QCoreApplication::translate("Live", "ZabLab was not running for a while, so it saw nothing."));
    return std::exchange(m_found, {});
}

bool RoleTracker::anyMayHaveQuorum(std::size_t except) const {
    for (std::size_t host = 0; host < m_hosts.size(); ++host)
        if (host != except && mayHaveQuorum(host)) return true;
    return false;
}

bool RoleTracker::isReachable(std::size_t host) const {
    return mayHaveQuorum(host) || isReadOnly(host) || m_hosts[host].sight == Sight::NotServing;
}

const RoleTracker::Known* RoleTracker::learnerWithoutLeader() const {
    const Known* learner = nullptr;
    for (std::size_t host = 0; host < m_hosts.size(); ++host) {
        if (leads(host)) return nullptr;
        if (serves(host) && !learner) learner = &m_hosts[host];
    }
    return learner;
}

/// Hosts reply at different times, so an ordinary election can look like a hidden leader until all have replied again.
bool RoleTracker::mayHideLeader() const {
    constexpr int kSteadyReplies = 2;
    const auto isSteady = [](const Known& known) {
        return known.steadyReplies >= kSteadyReplies ||
               (known.sight != Sight::Serving && known.sight != Sight::NotServing);
    };
    return m_hiddenLeader ||
           (learnerWithoutLeader() && std::ranges::count(m_hosts, Sight::NotServing, &Known::sight) > 0 &&
            std::ranges::all_of(m_hosts, isSteady));
}

std::optional<std::size_t> RoleTracker::onlyPossibleLeader() const {
    const auto couldLead = [](const Known& known) {
        return known.sight != Sight::Serving && known.sight != Sight::ReadOnly && known.sight != Sight::Down;
    };
    const auto found = std::ranges::find_if(m_hosts, couldLead);
    if (std::ranges::count_if(m_hosts, couldLead) != 1 || found->sight != Sight::NotServing) return std::nullopt;
    return static_cast<std::size_t>(found - m_hosts.begin());
}

/// A learner serves only while it has a leader. If all hosts but one are ruled out, the remaining host must lead.
std::vector<Observation> RoleTracker::inferLeader(bool seesAllVoters) {
    const Known* learner = learnerWithoutLeader();
    const std::optional<std::size_t> host = learner && seesAllVoters ? onlyPossibleLeader() : std::nullopt;
    if (m_hiddenLeader && m_hiddenLeader != host) {
        const Known& former = m_hosts[*m_hiddenLeader];
        if (former.sight == Sight::NotServing) add(*m_hiddenLeader, Observed::NotServing, former.roleLines);
        m_hiddenLeader.reset();
    }
    if (learner && host && !m_hiddenLeader && mayHideLeader()) {
        m_hiddenLeader = host;
        std::vector<LineRef> lines = m_hosts[*host].roleLines;
        std::ranges::copy(learner->roleLines, std::back_inserter(lines));
        Observation& o = add(*host, Observed::Role, std::move(lines));
        o.state = ServerState::Leading, o.peer = o.server, o.evidence.certainty = Certainty::Inferred;
    }
    return std::exchange(m_found, {});
}

void RoleTracker::takeStatus(std::size_t host, const WordReply& reply) {
    Known& known = m_hosts[host];
    ++known.steadyReplies;
    known.isSilent = reply.isSilent;
    known.hasReplied = known.hasReplied || reply.isFromServer();
    const auto lose = [&](Sight sight, const QString& why) {
        if (see(host, sight, reply)) add(host, Observed::OutOfSight, reply.cite({""}), why);
    };
    switch (reply.outcome) {
        case WordReply::Status::Refused:
            if (see(host, Sight::Down, reply)) add(host, Observed::Down, reply.cite({""}));
            return;
        case WordReply::Status::NotServing:
            known.roleLines = reply.cite({""});
            if (see(host, Sight::NotServing, reply)) add(host, Observed::NotServing, known.roleLines);
            return;
        case WordReply::Status::Unreachable:
            return lose(Sight::Unreachable, QCoreApplication::translate("Live", "%1 does not reply.").arg(reply.host));
        case WordReply::Status::NotWhitelisted:
            return lose(Sight::Secretive, notWhitelistedSentence(reply.word, reply.host));
        case WordReply::Status::Answered: break;
    }
    bool hasZxid = false;
    const Zxid zxid{static_cast<std::int64_t>(reply.value("Zxid:").toULongLong(&hasZxid, 16))};
    const std::optional<ServerState> state = stateOfMode(reply.value("Mode:"));
    if (!state || !hasZxid)
        return lose(Sight::Foreign,
                    QCoreApplication::translate("Live", "%1 does not reply like a ZooKeeper server.").arg(reply.host));
    if (*state != ServerState::Looking) {
        takeRole(host, *state, zxid, reply);
    } else if (see(host, Sight::ReadOnly, reply)) {
        add(host, Observed::Role, reply.cite({"Mode:"})).state = ServerState::Looking;
        add(host, Observed::Note, reply.cite({"Mode:"}),
            QCoreApplication::translate("Live", "%1 has no quorum, and serves only read-only clients.")
                .arg(reply.host));
    }
    takePosition(host, zxid, reply);
}

/// A learner does not name its leader. But an epoch has one leader, and a zxid names its epoch. Until the first
/// transaction of a new epoch, a learner still shows an older zxid, and its leader can only be inferred.
void RoleTracker::takeRole(std::size_t host, ServerState state, Zxid zxid, const WordReply& reply) {
    const bool isNew = see(host, Sight::Serving, reply);
    Known& known = m_hosts[host];
    MyId leader = state == ServerState::Leading ? static_cast<MyId>(host) : kNoServer;
    Epoch epoch = zxid.epoch();
    for (std::size_t other = 0; other < m_hosts.size() && state != ServerState::Leading; ++other)
        if (other != host && leads(other) && m_hosts[other].epoch >= epoch)
            leader = static_cast<MyId>(other), epoch = m_hosts[other].epoch;
    const Certainty certainty = epoch == zxid.epoch() ? Certainty::Logged : Certainty::Inferred;
    const bool hasSameRole = !isNew && state == known.state;
    if (hasSameRole && leader == kNoServer && epoch <= known.epoch) return;  // its leader is merely out of sight
    const bool hasSameLeader = hasSameRole && leader == known.leader && epoch == known.epoch;
    if (hasSameLeader && certainty == known.certainty) return;
    known.state = state, known.leader = leader, known.epoch = epoch, known.certainty = certainty;
    known.zxid.reset();  // a new role begins without a position
    known.roleLines = reply.cite({"Mode:", "Zxid:"});
    std::vector<LineRef> lines = known.roleLines;
    if (leader != kNoServer && state != ServerState::Leading)
        std::ranges::copy(m_hosts[static_cast<std::size_t>(leader)].roleLines, std::back_inserter(lines));
    for (const Observed what : {Observed::Role, Observed::Serving}) {
        Observation& o = add(host, what, lines);
        o.state = state, o.peer = leader, o.epoch = epoch, o.evidence.certainty = certainty;
        if (what == Observed::Serving && leader == kNoServer) o.evidence.certainty = Certainty::Inferred;
    }
}

void RoleTracker::takePosition(std::size_t host, Zxid zxid, const WordReply& reply) {
    Known& known = m_hosts[host];
    // The server's count includes the connection that sent the four-letter word.
    const std::int64_t clients = std::max(0, reply.value("Connections:").toInt()) - 1;
    if (known.zxid == zxid && known.clients == clients) return;
    known.zxid = zxid, known.clients = clients;
    Observation& o =
        add(host, Observed::Position, reply.cite({"Zxid:", "Connections:", "Outstanding:", "Node count:"}));
    o.zxid = zxid, o.number = clients;
}

void RoleTracker::takeMetrics(std::size_t host, const WordReply& reply) {
    bool isTold = false;
    // The Prometheus provider writes "2.0".
    const int synced = reply.value("zk_synced_followers ").section('.', 0, 0).toInt(&isTold);
    if (!isTold || !leads(host) || std::exchange(m_hosts[host].syncedFollowers, synced) == synced) return;
    add(host, Observed::Note, reply.cite({"zk_synced_followers ", "zk_synced_observers ", "zk_pending_syncs "}),
        QCoreApplication::translate("Live", "The leader at %1 has %n synced followers.", nullptr, synced)
            .arg(reply.host));
}

bool RoleTracker::see(std::size_t host, Sight sight, const WordReply& reply) {
    Known& known = m_hosts[host];
    const Sight before = std::exchange(known.sight, sight);
    if (before == sight) return false;
    known.zxid.reset(), known.syncedFollowers.reset();
    for (Known& each : m_hosts) each.steadyReplies = 0;
    if (before == Sight::Down && isReachable(host)) add(host, Observed::Started, reply.cite({""}));
    return true;
}

Observation& RoleTracker::add(std::size_t host, Observed what, std::vector<LineRef> lines, const QString& text) {
    Observation& o = m_found.emplace_back();
    o.what = what, o.server = static_cast<MyId>(host), o.text = text.toStdString();
    o.evidence = {Certainty::Logged, std::move(lines)};
    return o;
}

}  // namespace zab::real::live
