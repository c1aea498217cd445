// SPDX-License-Identifier: GPL-3.0-or-later
// A whole run in a few lines: its leaders, faults, requests and violations.
#pragma once

#include "engine/simulator/trace/trace.h"

#include <QStringList>

#include <map>
#include <optional>
#include <set>

namespace zab {

/// Its memory grows with the number of clients, not with the run.
class RunSummary {
public:
    explicit RunSummary(const Trace& trace) : m_trace(trace) {}

    /// Every event, in order. Only a request that `passes` the filter counts.
    void take(const Event& e, bool passes);
    /// Leaders, faults and violations are those of the whole ensemble.
    QStringList lines(SimTime end) const;

private:
    struct Requests {
        std::int64_t sent = 0, failed = 0;
    };
    void followLeaders(const Event& e);
    bool hasLeader() const;
    QStringList requestLines() const;

    const Trace& m_trace;
    std::set<ActorId> m_leading, m_frozen;
    SimTime m_counted, m_withoutLeader;  ///< the time without a leader up to `m_counted`
    std::optional<SimTime> m_firstLeader;
    QStringList m_leaders;  ///< the first ones
    std::int64_t m_elections = 0;
    std::map<EventKind, std::int64_t> m_faults;
    std::map<ClientId, Requests> m_requests;
    std::map<std::string, SimTime> m_violations;  ///< when each property was first violated
};

}  // namespace zab
