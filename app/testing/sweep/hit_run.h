// SPDX-License-Identifier: GPL-3.0-or-later
// Pairs a run that a fault has hit with the run without faults. Declares the bug finders and their shared queries.
#pragma once

#include "app/testing/sweep/trial.h"

#include <QCoreApplication>

#include <algorithm>
#include <span>

namespace zab {

inline constexpr const char *kAfterExpiry = "expiry ", *kAfterBreak = "break ";

struct HitRun {
    Q_DECLARE_TR_FUNCTIONS(Sweep)
public:
    using Kind = BugCause::Kind;

    const TrialResult& run;
    const RunLog& log;
    const FaultHit& hit;
    const TrialResult& baseline;
    bool serves = false;     ///< The service still runs, so it should hold what it held without the fault.
    bool hasFailed = false;  ///< The run has failed, so a finding needs only to explain the bug, not prove it.

    /// nullptr if the request that the fault was aimed at got its reply.
    const ProgramCall* interruptedCall() const;
    bool hasHadTimeToRecover() const;
    /// Names how the client saw the fault (expiry, error, or broken connection), for use in BugCause::subject.
    QString faultSort() const;
    QString adviceOnFault() const;
    static QString adviceOnExpiry();

    /// The first call from that index on that the same client sends, in that session or in one that replaces it.
    template <class Predicate>
    const ProgramCall* laterCall(SessionId session, std::size_t from, Predicate isIt) const {
        const std::span<const ProgramCall> later = std::span(log.calls()).subspan(std::min(from, log.calls().size()));
        const auto found = std::ranges::find_if(later, [&](const ProgramCall& call) {
            return (call.session == session || (session == hit.session && mayReplaceSession(call.session))) &&
                   isIt(call);
        });
        return found == later.end() ? nullptr : &*found;
    }
    /// Asks about the client that was hit.
    template <class Predicate>
    bool sendsLater(Predicate isIt) const {
        return laterCall(hit.session, hit.call + 1, isIt) != nullptr;
    }
    bool mayReplaceSession(SessionId other) const;
};

bool deletesUnder(std::string_view parent, const RunLog& log);
bool isLike(const ProgramCall& call, OpCode op, const std::string& pattern);

// What the program did about the interrupted request.
std::optional<TraceFinding> findOrphan(const HitRun& r);
std::optional<TraceFinding> findUnreleasedZnode(const HitRun& r);
std::optional<TraceFinding> findIgnoredError(const HitRun& r);
/// Finds a wrong or missing retry in a run that has failed.
std::optional<TraceFinding> findMishandledRequest(const HitRun& r);

// What the program has lost, and has not got back.
std::optional<TraceFinding> findExpiredZnode(const HitRun& r);
std::optional<TraceFinding> findLackingZnode(const HitRun& r);
std::optional<TraceFinding> findLostWatch(const HitRun& r);
std::optional<TraceFinding> findNoSession(const HitRun& r);

QString lostWatchClause(const std::string& path);

}  // namespace zab
