// SPDX-License-Identifier: GPL-3.0-or-later
// Which faults a sweep tries, and in which order. A fault names its request by operation, path pattern, and count,
// not by client or position, so that it finds its place when the processes of a program interleave differently.
#pragma once

#include "app/testing/sweep/run_log.h"

#include <QString>

#include <deque>

namespace zab {

/// The path with a * for each part that is likely to change between runs: UUIDs, hashes, and long numbers.
std::string withoutRandomParts(const std::string& path);
/// Returns withoutRandomParts() as text for a report.
QString shownZnode(const std::string& path);
QString shownOp(OpCode op);
/// Masks all numbers too, so that the paths which one line of a program uses compare equal.
QString sortOfPath(const std::string& path);

/// False for the reads of /zookeeper/config, which Curator sends on its own.
bool getsFaults(const ProgramCall& call);

class FaultPlan {
public:
    /// One kind of fault at one request of the run without faults. They sort in the order of that run.
    struct Site {
        std::size_t call = 0, kind = 0;
        auto operator<=>(const Site&) const = default;
    };

    /// The first request of each sort comes first, then the second of each, and then the rest in random order. A sweep
    /// that runs out of budget has therefore seen as many different requests as it could.
    FaultPlan(const std::vector<ProgramCall>& calls, std::vector<RequestFault> kinds, std::uint64_t seed);

    std::int64_t remaining() const { return std::ssize(m_sites); }
    Site take();
    void putBack(Site site) { m_sites.push_front(site); }
    /// O(requests).
    RequestFault faultAt(Site site) const;
    /// Compares with another run without a fault. A name that this run has replaced by another one is random.
    void learnRandomNames(const std::vector<ProgramCall>& otherRun);

private:
    std::string patternOf(const std::string& path) const;

    const std::vector<ProgramCall>& m_calls;
    std::vector<RequestFault> m_kinds;
    std::deque<Site> m_sites;
    std::map<std::string, std::string, std::less<>> m_randomNames;  ///< each with its pattern
};

}  // namespace zab
