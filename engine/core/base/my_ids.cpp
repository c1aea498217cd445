// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/base/my_ids.h"

#include "engine/core/base/split.h"

#include <algorithm>
#include <utility>

namespace zab {
namespace {

/// The length of the string, the path or the word at the start of `text`; 1 for a separator.
std::size_t labPieceLength(std::string_view text) {
    if (text.front() != '"') {
        const std::size_t end = text.find_first_of(text.front() == '/' ? " \n\"" : " \n\"-=|");
        return std::clamp<std::size_t>(end, 1, text.size());
    }
    std::size_t at = 1;
    while (at < text.size() && text[at] != '"') at += text[at] == '\\' ? 2 : 1;
    return std::min(at + 1, text.size());
}

}  // namespace

MyIds::MyIds(std::vector<std::int64_t> ids) : m_ids(std::move(ids)) {
    std::ranges::sort(m_ids);
    if (!m_ids.empty() && m_ids.front() == 1 && m_ids.back() == std::ssize(m_ids)) m_ids.clear();
}

std::int64_t MyIds::of(ServerId server) const {
    const bool isListed = server.value >= 1 && server.value <= std::ssize(m_ids);
    return isListed ? m_ids[static_cast<std::size_t>(server.value - 1)] : server.value;
}

ServerId MyIds::find(std::int64_t id) const {
    if (areRanks()) return id >= 1 && id <= kMaxServers ? ServerId{static_cast<std::int32_t>(id)} : ServerId();
    const auto found = std::ranges::find(m_ids, id);
    return found == m_ids.end() ? ServerId() : ServerId{static_cast<std::int32_t>(found - m_ids.begin() + 1)};
}

std::string MyIds::name(ActorId actor) const {
    return actor.isServer() ? "S" + std::to_string(of(actor.server())) : toString(actor);
}

std::optional<std::int64_t> MyIds::idIn(std::string_view name) {
    return name.starts_with('S') ? wholeNumber(name.substr(1)) : std::nullopt;
}

ServerId MyIds::named(std::string_view name) const {
    const std::optional<std::int64_t> id = idIn(name);
    return id ? find(*id) : ServerId();
}

std::string MyIds::inLines(std::string lines) const {
    if (areRanks()) return lines;
    std::string renamed;
    for (std::string_view rest = lines; !rest.empty();) {
        const std::string_view piece = rest.substr(0, labPieceLength(rest));
        const ServerId server = MyIds().named(piece);
        renamed += server ? name(server) : std::string(piece);
        rest.remove_prefix(piece.size());
    }
    return renamed;
}

Phrase MyIds::in(Phrase phrase) const {
    if (std::exchange(phrase.hasRanks, false)) phrase.text = inLines(std::move(phrase.text));
    for (Phrase& part : phrase.parts) part = in(std::move(part));
    return phrase;
}

MyIds MyIds::counted(int servers) const {
    MyIds same = *this;
    same.m_count = servers;
    return same;
}

MyIds MyIds::without(ServerId server) const {
    std::vector<std::int64_t> ids = m_ids;
    std::erase(ids, of(server));
    return MyIds(std::move(ids));
}

MyIds MyIds::resized(int count) const {
    if (areRanks() || m_ids.back() > INT64_MAX - kMaxServers) return {};
    std::vector<std::int64_t> ids = m_ids;
    while (std::ssize(ids) < count) ids.push_back(ids.back() < 0 ? 0 : ids.back() + 1);
    ids.resize(static_cast<std::size_t>(count));
    return MyIds(std::move(ids));
}

}  // namespace zab
