// SPDX-License-Identifier: GPL-3.0-or-later
// Shows a real ensemble. The window's thread owns its observations and words them; the engine plays a copy, which is
// replaced as they grow. Opening any other run closes it.
#pragma once

#include "engine/real_ensemble/observed/observed_run.h"
#include "engine/runs/document/branch_info.h"

#include <QTimer>

namespace zab {

class LabClient;
class TraceFeed;

class ObservedClient : public QObject {
    Q_OBJECT
public:
    ObservedClient(LabClient& client, TraceFeed& feed, QObject* parent);

    /// Shows the moment `startAt`, or else the newest one.
    void open(real::ObservedInput input, const QString& title, std::optional<real::WallTime> startAt = {});
    /// Adds newer observations. It follows them unless the user has paused or stepped back.
    void grow(std::vector<real::Observation> observations);
    /// No more observations will come.
    void endGrowth();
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

private:
    void close();
    void update();

    LabClient& m_client;
    TraceFeed& m_feed;
    std::optional<real::ObservedRun> m_run;
    BranchInfo m_left;
    bool m_grows = false;
    QTimer m_soon{this};
};

}  // namespace zab
