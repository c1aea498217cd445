// SPDX-License-Identifier: GPL-3.0-or-later
// The views' second source: it plays what was seen in a real ensemble. While it is open it answers the window's
// requests in the engine's place, and the simulator waits where it was. Opening any run closes it.
#pragma once

#include "engine/real_ensemble/observed/observed_run.h"
#include "engine/runtime/host/request.h"

#include <QTimer>

namespace zab {

class LabClient;
class TraceFeed;

class ObservedPlayer : public QObject {
    Q_OBJECT
public:
    ObservedPlayer(LabClient& client, TraceFeed& feed, QObject* parent);
    ~ObservedPlayer() override;

    /// Shows the moment `startAt`, or else the newest one.
    void open(real::ObservedInput input, const QString& title, std::optional<real::WallTime> startAt = {});
    /// Adds newer observations. It follows them unless the user has paused or stepped back.
    void grow(std::vector<real::Observation> observations);
    /// No more observations will come.
    void endGrowth();
    [[nodiscard]] bool grows() const { return m_grows; }
    void seek(real::WallTime time);
    /// Call it when the language has changed.
    void retranslate();

    /// nullptr while the simulator is shown.
    [[nodiscard]] const real::ObservedRun* run() const { return m_run ? &*m_run : nullptr; }
    /// What the simulator showed before; it has no script if nothing was open.
    [[nodiscard]] const BranchInfo& leftBranch() const { return m_left; }

signals:
    void opened(const QString& title);
    /// Another run is being opened, real or simulated.
    void closed();
    /// The user has asked for something that only the simulator can do.
    void refused();

private:
    bool take(const EngineRequest& request);
    bool navigate(const EngineRequest& request);
    void close();
    void goTo(EventId position, std::optional<SimTime> now = {});
    void play();
    void playOn();
    void publish();

    LabClient& m_client;
    TraceFeed& m_feed;
    std::optional<real::ObservedRun> m_run;
    std::shared_ptr<const Script> m_script;
    std::vector<BranchInfo> m_branches;  ///< of the simulator, so that its unsaved work still counts
    BranchInfo m_left;
    EventId m_position = 0, m_published = 0;
    SimTime m_now;
    Pacing m_pacing;
    bool m_grows = false, m_follows = false;
    QTimer m_playing, m_soon{this};
};

}  // namespace zab
