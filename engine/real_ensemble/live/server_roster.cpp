// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/live/server_roster.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace zab::real::live {

ServerRoster::ServerRoster(std::vector<HostAddress> addresses)
    : m_addresses(std::move(addresses)), m_told(m_addresses.size()), m_naming(naming()) {}

bool ServerRoster::take(std::size_t host, const WordReply& reply) {
    if (reply.outcome != WordReply::Status::Answered) return false;
    Told& told = m_told[host];
    if (reply.word == FourLetterWord::Srvr) told.isObserver = reply.value("Mode:") == QLatin1String("observer");
    if (reply.word == FourLetterWord::Srvr) told.isStandalone = reply.value("Mode:") == QLatin1String("standalone");
    if (told.isStandalone && told.id == kNoServer) told.id = 0, told.lines = reply.cite({"Mode:"});
    bool hasId = false;
    if (const MyId id = reply.value("serverId=").toLongLong(&hasId); hasId && id >= 0) {
        told.id = id, told.lines = reply.cite({"serverId="});
        return takeMembers(reply);
    }
    return rename();
}

/// Parses lines such as "server.2=zk2:2888:3888:participant;0.0.0.0:2181".
bool ServerRoster::takeMembers(const WordReply& reply) {
    constexpr std::size_t kMostMembers = 255;
    static const QRegularExpression form(
        QStringLiteral(R"(^(server\.(\d{1,18})=)(?:\[(.*?)\]|([^:]*)):[^;]*(?:;(?:\[?(.*?)\]?:)?(\d+))?$)"));
    std::map<MyId, Member> members;
    for (const QString& line : reply.lines) {
        const QRegularExpressionMatch match = form.match(line);
        if (!match.hasMatch() || members.size() == kMostMembers) continue;
        members[match.captured(2).toLongLong()] = {
            match.captured(3) + match.captured(4), match.captured(5), match.captured(6).toUShort(),
            line.contains(QLatin1String(":observer")), reply.cite({match.captured(1).toLatin1().constData()})};
    }
    if (!members.empty()) m_members = std::move(members);
    return rename();
}

/// kNoServer unless exactly one member has that address.
MyId ServerRoster::memberAt(const HostAddress& address) const {
    std::vector<MyId> found;
    for (const auto& [id, member] : m_members)
        if ((member.host == address.name || member.clientHost == address.name) &&
            (member.clientPort == 0 || member.clientPort == address.port))
            found.push_back(id);
    return found.size() == 1 ? found.front() : kNoServer;
}

ServerRoster::Naming ServerRoster::naming() const {
    const std::size_t count = m_addresses.size();
    Naming n{std::vector(count, kNoServer), std::vector(count, Certainty::Unknown), {}};
    const auto isFree = [&n](MyId id) { return id != kNoServer && std::ranges::count(n.ids, id) == 0; };
    const auto give = [&](std::size_t host, MyId id, Certainty certainty) {
        if (n.ids[host] == kNoServer && isFree(id)) n.ids[host] = id, n.certainties[host] = certainty;
    };
    for (std::size_t host = 0; host < count; ++host) {
        const Told& told = m_told[host];
        // Two hosts that report the same id are one server, except that every standalone server reports id 0.
        if (told.id != kNoServer && (!told.isStandalone || isFree(told.id)))
            n.ids[host] = told.id, n.certainties[host] = Certainty::Logged;
    }
    for (std::size_t host = 0; host < count; ++host) give(host, memberAt(m_addresses[host]), Certainty::Inferred);
    for (std::size_t host = 0; host < count; ++host) {
        for (const auto& [id, member] : m_members) give(host, id, Certainty::Unknown);
        for (MyId id = 1; n.ids[host] == kNoServer; ++id) give(host, id, Certainty::Unknown);
    }
    for (const auto& [id, member] : m_members) n.observes[id] = member.isObserver;
    for (std::size_t host = 0; host < count; ++host) n.observes[n.ids[host]] |= m_told[host].isObserver;
    const bool isAlone = count == 1 && m_told.front().isStandalone;
    n.knowsVoters = isAlone || (!m_members.empty() && n.observes.size() == m_members.size() &&
                                std::ranges::count(n.certainties, Certainty::Unknown) == 0);
    return n;
}

std::vector<ObservedServer> ServerRoster::servers() const {
    std::vector<ObservedServer> servers;
    for (const auto& [id, isObserver] : m_naming.observes) {
        servers.push_back({id, isObserver});
        const auto host = static_cast<std::size_t>(std::ranges::find(m_naming.ids, id) - m_naming.ids.begin());
        if (host == m_addresses.size()) continue;
        servers.back().hasId = m_naming.certainties[host] != Certainty::Unknown;
        servers.back().host = m_addresses[host].text().toStdString();
    }
    return servers;
}

std::vector<Observation> ServerRoster::introductions() const {
    std::vector<Observation> all;
    const auto add = [&all](Observed what, MyId id, const QString& text, Evidence evidence) {
        Observation& o = all.emplace_back();
        o.what = what, o.server = id, o.text = text.toStdString(), o.evidence = std::move(evidence);
    };
    for (std::size_t host = 0; host < m_addresses.size(); ++host) {
        const MyId id = m_naming.ids[host];
        Evidence evidence{m_naming.certainties[host], m_told[host].lines};
        if (evidence.certainty == Certainty::Inferred) evidence.lines = m_members.at(id).lines;
        const QString text = evidence.certainty == Certainty::Unknown
                                 ? QCoreApplication::translate("Live", "%1 is shown as S%2, which may not be its id.")
                                 : QCoreApplication::translate("Live", "%1 is S%2.");
        add(Observed::Note, id, text.arg(m_addresses[host].text(), QString::number(id)), std::move(evidence));
    }
    // A host that was numbered by its position in the list may be any of the members.
    const Certainty ofOthers = hasGuessed() ? Certainty::Inferred : Certainty::Logged;
    for (const auto& [id, member] : m_members)
        if (std::ranges::count(m_naming.ids, id) == 0)
            add(Observed::OutOfSight, id,
                QCoreApplication::translate("Live", "S%1 is not one of the given hosts, so it is not contacted.")
                    .arg(id),
                {ofOthers, member.lines});
    return all;
}

bool ServerRoster::hasHostForEachVoter() const {
    return !m_members.empty() && std::ranges::all_of(m_members, [this](const auto& item) {
        return item.second.isObserver || std::ranges::count(m_naming.ids, item.first) > 0;
    });
}

bool ServerRoster::hasGuessed() const { return std::ranges::count(m_naming.certainties, Certainty::Unknown) > 0; }

QStringList ServerRoster::warnings() const {
    QStringList all, numbered;
    for (std::size_t host = 0; host < m_addresses.size(); ++host) {
        const MyId id = m_naming.ids[host];
        if (m_naming.certainties[host] == Certainty::Unknown) numbered << 'S' + QString::number(id);
        const auto first = static_cast<std::size_t>(std::ranges::find(m_naming.ids, id) - m_naming.ids.begin());
        if (first == host) continue;
        all << QCoreApplication::translate("Live", "%1 and %2 both have the id %3, so they are shown as one server.")
                   .arg(m_addresses[first].text(), m_addresses[host].text(), QString::number(id));
    }
    if (numbered.isEmpty()) return all;
    return all << QCoreApplication::translate("Live", "Numbered by ZabLab, because the real ids are unknown: %1.")
                      .arg(numbered.join(QLatin1String(", ")));
}

}  // namespace zab::real::live
