// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zab/effects.h"

#include <utility>

namespace zab {

void Effects::send(ActorId to, ConnectionId connection, Message&& m) {
    auto& s = std::get<Send>(m_list.emplace_back(std::in_place_type<Send>));
    s.to = to;
    s.connection = connection;
    s.message = std::move(m);
}

void Effects::timer(TimerKind kind, SimTime at, SimTime spread) { m_list.push_back(SetTimer{kind, at, spread}); }

void Effects::fsync(std::size_t records, Zxid last) { m_list.push_back(StartFsync{records, last}); }

void Effects::snapshot(Zxid name) { m_list.push_back(StartSnapshot{name}); }

void Effects::writeFile() { m_list.push_back(WriteFile{}); }

void Effects::hand(Output&& output) { m_list.emplace_back(std::move(output)); }

void Effects::exit(bool refused, RuleId rule, std::array<std::int64_t, 6> operands) { m_list.push_back(Exit{refused, rule, operands}); }

void Effects::note(EventKind kind, std::array<std::int64_t, 6> args, ActorId peer, RuleId rule) {
    auto& note = std::get<Note>(m_list.emplace_back(std::in_place_type<Note>));  // built in place: the hottest call of a step
    note.event.kind = kind;
    note.event.actor = m_self;
    note.event.peer = peer;
    note.event.rule = rule;
    note.event.args = args;
    note.fromInput = m_fromInput;
    m_fromInput = false;
}

void Effects::noteText(EventKind kind, std::string text, std::array<std::int64_t, 6> args, ActorId peer) {
    note(kind, args, peer);
    std::get<Note>(m_list.back()).text = std::move(text);
}

void Effects::text(std::string t) { std::get<Note>(m_list.back()).text = std::move(t); }

}  // namespace zab
