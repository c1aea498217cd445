// SPDX-License-Identifier: GPL-3.0-or-later
// What all commands have in common; private to their files.
#pragma once

#include "engine/core/base/phrases.h"
#include "engine/simulator/world/world.h"

namespace zab {

class CommandFrame {
public:
    CommandFrame(World& w, std::string_view line, Trace& trace, const Command* given) : m_w(w), m_line(line), m_trace(trace), m_given(given) {}

protected:
    Phrase unknown(ServerId s) const { return m_w.config().has(s) ? Phrase() : say::noSuchServer(s, m_w.config().serverCount()); }
    void begin() {
        Event e;
        e.kind = EventKind::Command;
        if (!m_line.empty()) e.text = m_trace.addText(m_line);
        if (e.text >= 0 && !m_trace.command(e)) m_trace.addCommand(e.text, std::make_shared<const Command>(*m_given));
        m_command = m_w.log(m_trace, e, kNoEvent);
    }
    EventId note(EventKind kind, ActorId actor, std::array<std::int64_t, 6> args, ActorId peer = {}) {
        Event e;
        e.kind = kind;
        e.actor = actor;
        e.peer = peer;
        e.args = args;
        return m_w.log(m_trace, e, m_command);
    }
    /// Everything that waited for somebody who stood still is due now, in this order.
    void dueNow(std::vector<PendingInput> arrived) {
        m_w.m_frontRank -= static_cast<std::int64_t>(arrived.size());
        std::int64_t rank = m_w.m_frontRank;
        for (PendingInput& in : arrived) {
            in.due = m_w.m_now;
            in.rank = rank++;
            m_w.push(std::move(in));
        }
    }

    World& m_w;
    std::string_view m_line;
    Trace& m_trace;
    const Command* m_given;   ///< what m_line spells
    EventId m_command = kNoEvent;
};

}  // namespace zab
