// SPDX-License-Identifier: GPL-3.0-or-later
// The past of a run, condensed by subject, so that a script's expectations together read each event only once.
#pragma once

#include "engine/core/base/event.h"

#include <map>
#include <span>
#include <string>
#include <variant>
#include <vector>

namespace zab {
class Lab;
}

namespace zab::script {

/// Belongs to one lab, and starts over when that lab has gone back.
class EventIndex {
public:
    /// A rule for its decisions, a zxid for its ACKs, a path or a connection state for its notifications and callbacks,
    /// or EventKind::SyncPlanned.
    using Subject = std::variant<RuleId, std::int64_t, std::string, EventKind>;
    /// Events of which an expectation needs only the number, or only the last.
    struct Group {
        Event last;
        std::int64_t count = 0;
    };

    /// Reads the events since the last call. The result may include events about similar paths.
    std::span<const Group> about(Subject subject, const Lab& lab);

private:
    void add(const Event& e, const Lab& lab);

    std::map<Subject, std::vector<Group>> m_groups;
    EventId m_next = 0;
    std::uint64_t m_run = 0;
};

}  // namespace zab::script
