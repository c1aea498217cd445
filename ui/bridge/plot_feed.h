// SPDX-License-Identifier: GPL-3.0-or-later
// The samples of the plots for the whole run, in bounded memory. A job replays what was skipped or is zoomed into.
#pragma once

#include "engine/runtime/host/job.h"
#include "ui/bridge/trace_feed.h"

namespace zab {

class PlotFeed {
public:
    PlotFeed(LabClient& client, const TraceFeed& feed, std::function<void()> onChange);

    /// The latest point that this branch has been shown at. Going back keeps it.
    const ClusterView& latestView() const { return *m_latestView; }
    const Trace& latestTrace() const { return m_latestTrace; }
    /// What is known of that range, as addPlotSample() merges it. Where nothing is known, the numbers are negative.
    std::vector<PlotSample> samples(SimTime from, SimTime to, SimTime grain) const;
    /// Starts to replay that range, unless it is known in enough detail or another one is being replayed.
    void refine(SimTime from, SimTime to);
    bool isRefining() const { return m_request != nullptr; }

private:
    void forgetAfter(SimTime time);
    void take(const ClusterView& view, const BranchInfo& branch);
    void replace(SimTime from, SimTime to, const std::vector<PlotSample>& with);

    LabClient& m_client;
    const TraceFeed& m_feed;
    std::function<void()> m_onChange;
    std::vector<PlotSample> m_samples;  ///< by time
    std::shared_ptr<const ClusterView> m_latestView = m_feed.view();
    Trace m_latestTrace;
    int m_branch = 0;
    SimTime m_now, m_playsSince, m_refinedFrom = kNever, m_refinedTo, m_grain;
    std::shared_ptr<std::monostate> m_request;  ///< An answer counts only as long as this lives.
    Job m_job;
};

}  // namespace zab
