// SPDX-License-Identifier: GPL-3.0-or-later
// A whole run in a few lines: its leaders, faults, requests and violations.
#pragma once

#include "engine/simulator/facts/commit_history.h"
#include "engine/simulator/trace/trace.h"

#include <QStringList>

#include <map>
#include <optional>

namespace zab {

/// Its memory grows with the number of clients, not with the run.
class RunSummary {
public:
    explicit RunSummary(const Trace& trace) : m_trace(trace) {}

    /// Every event, in order. Only a request that `passes` the filter counts.
    void take(const Event& e, bool passes);
    /// Leaders, faults and violations are those of the whole ensemble.
    QStringList lines(SimTime end, const CommitHistory& commits) const;

private:
    struct Requests {
        std::int64_t sent = 0, failed = 0;
    };
    void addLeader(const Event& e);
    void countFault(const Event& e);
    QStringList faultList() const;
    QStringList requestLines() const;

    const Trace& m_trace;
    std::optional<SimTime> m_firstLeader;
    QStringList m_leaders;  ///< the first ones
    std::int64_t m_elections = 0;
    std::map<EventKind, std::int64_t> m_faults;
    /// These faults have no event of their own, and are counted by label. The empty label counts those that do not fit.
    std::map<QString, std::int64_t> m_faultActions;
    std::optional<std::pair<SimTime, QString>> m_lastFaultAction;  ///< An event at its time is counted in its place.
    std::map<ClientId, Requests> m_requests;
    std::map<std::string, SimTime> m_violations;  ///< when each property was first violated
};

}  // namespace zab
