// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/zab/membership.h"

#include "engine/core/base/split.h"

namespace zab {
namespace {

std::string_view withoutBlanks(std::string_view text) {
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    return first == std::string_view::npos ? std::string_view()
                                           : text.substr(first, text.find_last_not_of(" \t\r\n") + 1 - first);
}

/// 0: it is none.
int portIn(std::string_view text) {
    const std::int64_t port = wholeNumber(text).value_or(0);
    return port > 0 && port <= UINT16_MAX ? static_cast<int>(port) : 0;
}

/// Parses the text after the '=' (QuorumPeer.QuorumServer).
std::optional<MemberLine> memberLineOf(std::string_view text) {
    const std::vector<std::string_view> halves = splitAt(';', text), parts = splitAt(':', halves.front());
    if (halves.size() > 2 || parts.size() < 3 || parts.size() > 4 ||
        text.find_first_of("\n=") != std::string_view::npos)
        return std::nullopt;
    const std::string role = lowered(parts.size() == 4 ? parts[3] : "participant");
    MemberLine line{std::string(parts[0]), portIn(parts[1]), portIn(parts[2]), role == "observer", {}};
    if (line.quorumPort == 0 || line.electionPort == 0 || line.quorumPort == line.electionPort ||
        (!line.observer && role != "participant"))
        return std::nullopt;
    if (halves.size() == 1) return line;
    const std::vector<std::string_view> client = splitAt(':', halves.back());
    if (client.size() > 2 || portIn(client.back()) == 0) return std::nullopt;
    line.forClients = client.size() == 1 ? "0.0.0.0:" + std::string(client.back()) : std::string(halves.back());
    return line;
}

bool sharePort(const MemberLine& a, const MemberLine& b) {
    const auto isOfB = [&b](int port) { return port == b.quorumPort || port == b.electionPort; };
    return a.host == b.host && (isOfB(a.quorumPort) || isOfB(a.electionPort));
}

}  // namespace

std::string Membership::text() const {
    std::string text;
    for (const auto& [id, line] : members) {
        text.append("server.")
            .append(std::to_string(id))
            .append("=")
            .append(line.host)
            .append(":")
            .append(std::to_string(line.quorumPort))
            .append(":")
            .append(std::to_string(line.electionPort));
        text.append(line.observer ? ":observer" : ":participant")
            .append(line.forClients.empty() ? "" : ";")
            .append(line.forClients)
            .append("\n");
    }
    return text + "version=" + hexText(version.value);
}

EnsembleConfig Membership::in(EnsembleConfig config) const {
    for (MemberConfig& m : config.members) {
        const std::int64_t id = config.myIds.of(m.id);
        m.listed = members.contains(id);
        m.observer = m.listed && !isVoter(id);
    }
    return config;
}

bool Membership::read(std::string_view text) {
    const std::size_t equals = text.find('=');
    const std::string_view key = withoutBlanks(text.substr(0, equals));
    const std::optional<std::int64_t> id = wholeNumber(key.substr(key.rfind('.') + 1));
    const std::optional<MemberLine> line =
        equals == std::string_view::npos ? std::nullopt : memberLineOf(withoutBlanks(text.substr(equals + 1)));
    if (!id || !line || std::ranges::any_of(members, [&](const auto& other) {
            return other.first != *id && sharePort(*line, other.second);
        }))
        return false;
    members[*id] = *line;
    return true;
}

MemberLine Membership::usualLine(const EnsembleConfig& config, ServerId server, bool observer) {
    const int before = server.value - 1;
    return {"127.0.0.1", 2888 + before, 3888 + before, observer,
            config.clientPort != 0 ? "127.0.0.1:" + std::to_string(config.clientPort + before) : std::string()};
}

Membership Membership::of(const EnsembleConfig& config) {
    Membership list;
    for (const MemberConfig& m : config.members)
        if (m.listed) list.members[config.myIds.of(m.id)] = usualLine(config, m.id, m.observer);
    return list;
}

std::optional<Membership> Membership::fromText(std::string_view text) {
    Membership list;
    for (const std::string_view line : splitAt('\n', text)) {
        if (line.starts_with("version="))
            list.version = {wholeNumber(withoutBlanks(line.substr(line.find('=') + 1)), 16).value_or(0)};
        else if (!withoutBlanks(line).empty() && !list.read(line)) return std::nullopt;
    }
    return list;
}

}  // namespace zab
