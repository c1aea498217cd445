// SPDX-License-Identifier: GPL-3.0-or-later
// Runs an ensemble for real clients, without a window. Simulated time follows the wall clock.
#pragma once

#include "engine/runs/document/document.h"
#include "engine/runtime/serve/data_dir.h"
#include "engine/runtime/serve/gateway.h"
#include "engine/script/player/script_player.h"
#include "engine/zookeeper/zab/quorum.h"

#include <QElapsedTimer>
#include <QTimer>

namespace zab {

struct ServingOptions {
    Script script;  ///< All servers start before the script plays, unless its first command starts servers itself.
    GatewayOptions gateway;
    bool skipsWaits = false;  ///< Packets, disks, and an election's final wait take no wall-clock time.
    bool forceSync = true;
    bool trustsEmptySnapshot = false;  ///< snapshot.trust.empty
    QString record;                    ///< the file that gets all commands; empty: none
    /// Sees every event, right after its step. Without it, no events are made after the end of the script.
    std::function<void(const Event&, const Trace&)> observer;
    /// Recording stops at these limits, so that ZabLab can still open the record.
    std::int64_t mostRecordBytes = Document::kMostBytes, mostRecordCommands = 2'000'000;
};

/// Memory does not grow with the run, because no trace or command is kept after the script ends.
class Serving : public QObject {
    Q_OBJECT
public:
    explicit Serving(ServingOptions options);
    ~Serving() override;

    /// Returns why the ensemble cannot start, or an empty phrase on success.
    Phrase start();
    /// Executes a user's command immediately. Returns why it was refused, or an empty phrase on success. If `warning`
    /// is given, it receives any warning instead of warns().
    Phrase execute(const Command& command, Phrase* warning = nullptr);
    /// Returns why a command would be refused if all ran in order, or an empty phrase. O(servers + clients).
    Phrase wouldRefuse(const std::vector<Command>& commands) const;
    const World& world() const { return m_lab->world(); }
    ServerId leader() const { return world().leader(); }
    GatewayState gateway() const { return m_gateway.state(); }
    /// Returns an empty phrase if `expect` holds now, and otherwise the actual state. `expect` must not need a trace.
    Phrase check(const Expect& expect) const;
    /// Brings the run and its record up to the present, so that the record replays all that has happened.
    void recordMoment();
    std::int64_t steps() const { return m_lab->step(); }
    /// Closes the record and the data files. Returns why they are incomplete, or an empty phrase on success.
    Phrase finish();
    /// Returns the line of the first `expect` or `run until` goal that the script has not reached, or 0.
    int uncheckedLine() const;

signals:
    /// Emitted once, when a leader serves and the other servers have had time to join.
    void serves(const QString& connectString);
    /// Emitted after each turn, because the world may have changed. A receiver must not execute commands.
    void advanced();
    /// A line of the script has failed. The ensemble keeps serving.
    void complains(const zab::Phrase& what);
    /// Reports a problem that does not stop the ensemble, such as a lost port or a damaged file.
    void warns(const zab::Phrase& what);
    /// The ensemble cannot continue, for example because a file cannot be written or an internal check has failed.
    void fails(const zab::Phrase& why);

private:
    void pump();
    void catchUp();
    /// Returns false if the turn ended before everything that is due had run.
    bool settle();
    bool step(SimTime limit);
    bool playsScript() const { return m_player && !m_waitsForLeader; }
    bool skipsNext();
    bool isServing() const;
    /// Returns whether `servers` form a quorum in the membership that any one of them has on its disk.
    bool isQuorumOfAny(ServerSet servers) const;
    void startServers();
    Phrase refusalOf(ServerId server) const;
    void checkRefusals();
    Phrase beginRecord(const Scenario& scenario);
    Phrase record(const std::string& lines);
    void recordCommands(const std::vector<std::string>& lines);
    void endRecord();
    void keepFiles();
    void tellObserver();
    void warn(const Phrase& what);
    void fail(Phrase why);
    SimTime wallTime() const { return usec(m_clock.nsecsElapsed() / 1000) + m_ahead; }

    ServingOptions m_options;
    std::unique_ptr<Lab> m_lab;
    std::unique_ptr<ScriptPlayer> m_player;  ///< The player is released when the script ends.
    std::unique_ptr<DataDir> m_dataDir;
    Gateway m_gateway;
    files::AppendFile m_record;
    std::int64_t m_recordedCommands = 0;
    EventId m_observed = 0;
    QElapsedTimer m_clock;
    SimTime m_ahead;  ///< Skipped waits have put simulated time this far ahead of the wall clock.
    QTimer m_timer, m_recordTimer;
    SimTime m_timerDue;  ///< on the real clock
    Phrase m_failure;
    Phrase* m_warning = nullptr;  ///< This receives the warning of the command that is being executed.
    ServerSet m_refusers;         ///< the servers that were reported as staying down
    bool m_hasServed = false, m_waitsForLeader = false, m_isPumpDue = false;
};

}  // namespace zab
