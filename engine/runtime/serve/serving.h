// SPDX-License-Identifier: GPL-3.0-or-later
// An ensemble for real clients, without a window: the lab's clock follows that on the wall.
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
    Script script;  ///< its scenario, and what happens by itself; all servers start first unless it begins by starting
                    ///< some
    GatewayOptions gateway;
    bool skipsWaits = false;  ///< packets, disks and the wait at the end of an election take no time on the wall
    bool forceSync = true;
    bool trustsEmptySnapshot = false;  ///< snapshot.trust.empty
    QString record;                    ///< the file that gets all commands; empty: none
    /// Sees every event, right after its step. Without it, no events are made after the end of the script.
    std::function<void(const Event&, const Trace&)> observer;
    /// The record ends before it has more than ZabLab can open again.
    std::int64_t mostRecordBytes = Document::kMostBytes, mostRecordCommands = 2'000'000;
};

/// Its memory does not grow with the run: behind the end of the script it keeps no trace, and no command.
class Serving : public QObject {
    Q_OBJECT
public:
    explicit Serving(ServingOptions options);
    ~Serving() override;

    /// Empty, or why it cannot begin.
    Phrase start();
    /// A command of a person, at once. Empty, or why not. A warning that comes up meanwhile goes into `warning`, if
    /// given, and not to warns().
    Phrase execute(const Command& command, Phrase* warning = nullptr);
    /// Why one of these commands would not be carried out behind the others; empty if all would. O(servers + clients).
    Phrase wouldRefuse(const std::vector<Command>& commands) const;
    const World& world() const { return m_lab->world(); }
    ServerId leader() const { return world().leader(); }
    GatewayState gateway() const { return m_gateway.state(); }
    /// Empty if it holds now, or else what is there instead. Only for conditions that need no trace.
    Phrase check(const Expect& expect) const;
    /// Brings the run and its record up to the present, so that the record replays all that has happened.
    void recordMoment();
    std::int64_t steps() const { return m_lab->step(); }
    /// Ends the record and the files. Empty, or why they are not whole.
    Phrase finish();
    /// The line of the first expectation, or goal of a `run until`, that its script has not come to; 0: none.
    int uncheckedLine() const;

signals:
    /// Once: a leader serves, and so does everybody who can.
    void serves(const QString& connectString);
    /// At the end of each turn, in which the world may have changed. A receiver only looks, and gives no command.
    void advanced();
    /// A line of the script has failed; it goes on.
    void complains(const zab::Phrase& what);
    /// A port is lost, or files are doubtful; it goes on.
    void warns(const zab::Phrase& what);
    /// It cannot go on: a file cannot be written, or the engine has broken a promise.
    void fails(const zab::Phrase& why);

private:
    void pump();
    void catchUp();
    void settle();
    bool step(SimTime limit);
    bool playsScript() const { return m_player && !m_waitsForLeader; }
    bool skipsNext();
    bool isServing() const;
    /// By the membership that any of these servers has on its disk.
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
    std::unique_ptr<ScriptPlayer> m_player;  ///< until its end
    std::unique_ptr<DataDir> m_dataDir;
    Gateway m_gateway;
    files::AppendFile m_record;
    std::int64_t m_recordedCommands = 0;
    EventId m_observed = 0;
    QElapsedTimer m_clock;
    SimTime m_ahead;  ///< the waits that were skipped
    QTimer m_timer, m_recordTimer;
    SimTime m_timerDue;  ///< on the real clock
    Phrase m_failure;
    Phrase* m_warning = nullptr;  ///< of the command that is being executed
    ServerSet m_refusers;         ///< the servers that were reported as staying down
    bool m_hasServed = false, m_waitsForLeader = false, m_isPumpDue = false;
};

}  // namespace zab
