// SPDX-License-Identifier: GPL-3.0-or-later
// The bugs that the trace of a run shows by itself, even if the program checks nothing.
#pragma once

#include <QCoreApplication>

#include <optional>
#include <string>
#include <tuple>
#include <vector>

namespace zab {

struct TrialResult;

struct SweepText {
    Q_DECLARE_TR_FUNCTIONS(Sweep)
};

/// Runs that one fix would probably cure have equal causes. A cause is never displayed.
struct BugCause {
    enum class Kind : std::uint8_t {
        NoFault,  ///< The program fails even without a fault.
        BusyLoop,
        MissingZnode,
        Orphan,
        LostZnode,
        LostWatch,
        NoSession,
        IgnoredError,
        NoCreate,
        Exception,
        OutOfTurn,
        Exit,
        Herd,
        CallbackException,
        // These only explain a run that has failed anyway.
        BadRetry,
        NoRetry,
        UnnoticedWrite,
        Hang,
        Unknown,
    };
    Kind kind = Kind::NoFault;
    QString subject{};
    QString check{};  ///< the gist of the program's own FAIL: line

    friend bool operator==(const BugCause&, const BugCause&) = default;
    friend bool operator<(const BugCause& a, const BugCause& b) {
        return std::tie(a.kind, a.subject, a.check) < std::tie(b.kind, b.subject, b.check);
    }
};

struct TraceFinding {
    using Kind = BugCause::Kind;
    Kind kind;
    QString clause;  ///< ends a sentence such as "Fails when its first create of /a is lost: "
    QString subject{};
    QString advice{};

    BugCause cause() const { return {kind, subject}; }
    /// Whether the program could still repair this, if it were given more time.
    bool mayPass() const {
        return kind == Kind::MissingZnode || kind == Kind::Orphan || kind == Kind::LostZnode ||
               kind == Kind::LostWatch || kind == Kind::NoSession || kind == Kind::IgnoredError ||
               kind == Kind::NoCreate;
    }
};

/// The cause that also explains this one if a sweep finds both. An expiry starts with a disconnect, so a service that
/// exits at a disconnect does so at an expiry too.
std::optional<BugCause> broaderCauseOf(const BugCause& cause);

/// What the program did about the fault, in a run that is known to have failed. Less evidence is enough here than for
/// findingsOf(), which accuses a program that seems to work.
std::optional<TraceFinding> explanationOf(const TrialResult& failed, const TrialResult& baseline);

/// The most specific ones come first. `baseline` is the run without faults; it counts only if a fault has hit `run`.
std::vector<TraceFinding> findingsOf(const TrialResult& run, const TrialResult& baseline, bool isService);

}  // namespace zab
