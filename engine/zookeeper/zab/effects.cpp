// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/zab/effects.h"

#include <utility>

namespace zab {

void Effects::send(ActorId to, ConnectionId connection, Message&& m) {
    m_list.emplace_back(std::in_place_type<Send>, to, connection, std::move(m));
}

void Effects::timer(TimerKind kind, SimTime at, SimTime spread) { m_list.push_back(SetTimer{kind, at, spread}); }

void Effects::fsync(std::size_t records, Zxid last) { m_list.push_back(StartFsync{records, last}); }

void Effects::snapshot(Zxid name) { m_list.push_back(StartSnapshot{name}); }

void Effects::writeFile() { m_list.push_back(WriteFile{}); }

void Effects::hand(Output&& output) { m_list.emplace_back(std::move(output)); }

void Effects::exit(bool refused, RuleId rule, std::array<std::int64_t, 6> operands) {
    m_list.push_back(Exit{refused, rule, operands});
}

void Effects::note(EventKind kind, const std::array<std::int64_t, 6>& args, ActorId peer, RuleId rule) {
    m_list.emplace_back(std::in_place_type<Note>, kind, m_self, peer, rule, args, std::exchange(m_fromInput, false));
}

void Effects::noteText(EventKind kind, std::string_view text, const std::array<std::int64_t, 6>& args, ActorId peer) {
    m_list.emplace_back(std::in_place_type<Note>, kind, m_self, peer, RuleId::None, args,
                        std::exchange(m_fromInput, false), text);
}

void Effects::text(std::string t) { std::get<Note>(m_list.back()).text = std::move(t); }

}  // namespace zab
