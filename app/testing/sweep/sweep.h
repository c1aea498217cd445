// SPDX-License-Identifier: GPL-3.0-or-later
// The sweep: runs a client program once without faults, and then once for each of its requests and each kind of fault.
#pragma once

#include "app/testing/sweep/setup_file.h"
#include "engine/runtime/serve/served_scenario.h"
#include "engine/simulator/world/request_fault.h"

#include <QProcessEnvironment>
#include <QStringList>

#include <chrono>
#include <functional>
#include <optional>
#include <vector>

namespace zab {

struct SweepOptions {
    QStringList command;  ///< the program and its arguments
    /// Each run adds ZK_HOSTS, ZAB_CONTROL (the URL of the control port), ZAB_RECORD (the record so far), ZAB (this
    /// program), and ZAB_FAULT (the statement; empty in the first run).
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    Scenario scenario = servedScenario();
    /// Only `kind` and `error` count. Those that follow a reply are tried where a request sets a watch, and the
    /// expiry also where it leaves the owner of an ephemeral znode idle.
    std::vector<RequestFault> kinds = {{.kind = FaultKind::LoseRequest},     {.kind = FaultKind::LoseReply},
                                       {.kind = FaultKind::ExpireSession},   {.kind = FaultKind::CrashAfterCommit},
                                       {.kind = FaultKind::DisconnectAfter}, {.kind = FaultKind::ExpireAfter}};
    std::optional<RequestFault> only;  ///< the only fault to try after the first run
    /// If runs have failed, a last one without faults checks that the program still works, and each cause is tried
    /// again.
    bool confirms = true;
    bool looksForRace = false;  ///< See SweepResult::hasRace.
    /// For a command that injects its own faults, this sentence reports a failure of the first run. %1 is the reason.
    QString ownFaultsFailure{};
    /// Looks for findings in the trace of each run, and for what keeps the first run from ending.
    bool readsTrace = false;
    std::function<void(const QString&)> notice{};  ///< gets advice while the first run continues
    /// The program does not exit. A run ends when it has done nothing new for `settleTime`, and findings fail it.
    bool isService = false;
    std::chrono::milliseconds settleTime = std::chrono::seconds(3);
    std::vector<SetupCommand> setup{};
    int clientPort = 0;  ///< S1 gets this port and the others follow; 0 picks any. Fixed ports allow one run at a time.
    int jobs = 1;
    std::optional<std::chrono::milliseconds> timeout;  ///< for each run; by default, it follows from the first run
    std::chrono::milliseconds mostTime = std::chrono::minutes(10);  ///< no run starts after it
    std::int64_t mostRuns = 100'000;
    std::uint64_t seed = 1;
    QString outFolder = QStringLiteral("zab-test");  ///< is created when the first record is written
};

/// One run of the program with one fault, or the first run.
struct SweepCase {
    enum class Status : std::uint8_t { Passed, Failed, Hung, NotPlaced };
    std::optional<RequestFault> fault;
    Status verdict = Status::Passed;
    double seconds = 0;
    int failure = -1;               ///< its place in SweepResult::failures
    QString sentence{};             ///< why it failed, or its warning
    int warning = -1;               ///< its place in SweepResult::warnings
    bool endsBeforeExpiry = false;  ///< Such a run does not show how the program handles a session expiry.
};

/// The failed runs that have one cause. The fields describe the first of them.
struct SweepFailure {
    std::optional<RequestFault> fault;  ///< none: the program fails without any fault
    QString sentence;                   ///< "Fails when the reply to its second create of /a is lost: ..."
    /// The program's own explanation: what follows "FAIL:" in the first such line of its output. May be empty.
    QString reason;
    QString output;           ///< the end of its standard output and standard error
    QString record;           ///< the path of a document that opens at the decisive step
    QString outputFile{};     ///< beside the record
    bool isSporadic = false;  ///< the same fault did not make it fail a second time
    QString advice{};
};

struct SweepResult {
    QString problem{};               ///< why the sweep could not run or finish, as one sentence; empty if it did
    std::vector<SweepCase> cases{};  ///< in the order of the plan, whatever the number of jobs
    std::vector<SweepFailure> failures{};
    std::vector<SweepFailure> warnings{};      ///< the findings in runs that have passed
    bool hasSettled = false;                   ///< the first run was that of a service, which ZabLab ended
    int renewedWatches = 0;                    ///< The service renewed this many watches that ZabLab fired.
    std::int64_t requests = 0;                 ///< This many requests of the first run can get a fault.
    bool hasSentAnything = false;              ///< The first run sent a request, even one that gets no faults.
    std::int64_t skipped = 0;                  ///< the faults for which the budget did not suffice
    std::vector<RequestFault> firstSkipped{};  ///< at most 1,000 of them, because naming one takes O(requests)

    bool failsWithoutFault() const { return !failures.empty() && !failures.front().fault; }
    bool hasRace = false;  ///< Before its fault, some run had other writes than the first run, or another order.
    QString inCallback{};  ///< the first exception in a callback that kazoo has logged in any run
};

struct SweepProgress {
    std::int64_t done = 0, planned = 0, failed = 0;
};

/// Runs an event loop until the sweep ends. Call platform::deferSignals() first: Ctrl+C then ends all runs in order,
/// and shows in `problem`. The sentences are in the current language.
SweepResult runSweep(const SweepOptions& options, const std::function<void(const SweepProgress&)>& progress = {});

}  // namespace zab
