// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/plot_feed.h"

#include "engine/simulator/lab/plot_history.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/sliced_job.h"

namespace zab {

constexpr std::int64_t kGrainsOfPlot = 1000, kMostPlotSamples = 20'000;

PlotFeed::PlotFeed(LabClient& client, const TraceFeed& feed, std::function<void()> onChange)
    : m_client(client), m_feed(feed), m_onChange(std::move(onChange)) {
    QObject::connect(&feed, &TraceFeed::runEnded, &m_job, [this] { forgetAfter(usec(-1)); });
    QObject::connect(&feed, &TraceFeed::viewChanged, &m_job, [&] { take(*feed.view(), feed.progress().branch); });
}

void PlotFeed::forgetAfter(SimTime time) {
    std::erase_if(m_samples, [time](const PlotSample& sample) { return sample.time > time; });
    m_refinedFrom = kNever;
    m_request.reset();
    m_job.cancel();
}

void PlotFeed::take(const ClusterView& view, const BranchInfo& branch) {
    // After an action in the past, the run shares only what came before it with the one that was sampled.
    const Trace& trace = m_feed.trace();
    const EventId shared = std::min(trace.size(), m_latestTrace.size()) - 1;
    const bool goesOtherWay =
        trace.has(shared) && m_latestTrace.has(shared) && trace.at(shared) != m_latestTrace.at(shared);
    if (std::exchange(m_branch, branch.id) != branch.id || std::max(branch.end, view.now) < m_latestView->now ||
        goesOtherWay)
        forgetAfter(std::min(m_now, view.now));
    m_now = view.now;
    if (!view.playing || m_samples.empty()) m_playsSince = m_now;
    if (const SimTime last = m_samples.empty() ? m_now : m_samples.back().time; last <= m_now) {
        if (!view.playing && m_now - last > sec(1)) m_samples.push_back({last + usec(1), -1, -1, {}, {}});
        replace(m_now, kNever, {view.sample});
        m_latestView = m_feed.view();
        m_latestTrace = m_feed.trace();
    }
    m_onChange();
}

std::vector<PlotSample> PlotFeed::samples(SimTime from, SimTime to, SimTime grain) const {
    std::vector<PlotSample> merged;
    auto sample = std::ranges::upper_bound(m_samples, from, {}, &PlotSample::time);
    for (sample -= sample == m_samples.begin() ? 0 : 1; sample != m_samples.end() && sample->time <= to; ++sample)
        addPlotSample(merged, *sample, sample + 1 == m_samples.end() ? kNever : sample[1].time, grain);
    return merged;
}

void PlotFeed::replace(SimTime from, SimTime to, const std::vector<PlotSample>& with) {
    const auto at = [this](SimTime time) { return std::ranges::lower_bound(m_samples, time, {}, &PlotSample::time); };
    m_samples.insert(m_samples.erase(at(from), at(to)), with.begin(), with.end());
    if (std::ssize(m_samples) <= kMostPlotSamples) return;
    m_samples = samples({}, kNever, usec(1 + m_samples.back().time.us / kGrainsOfPlot));
    m_refinedFrom = kNever;
}

void PlotFeed::refine(SimTime from, SimTime to) {
    if (m_request || m_feed.waits() || !m_feed.progress().can.takesCommands || m_feed.progress().broken) return;
    const SimTime grain = usec(1 + (to - from).us / kGrainsOfPlot), end = m_latestView->now;
    const bool goesOn = m_refinedFrom <= from && m_grain <= grain * 2;
    // Play brings a sample with each frame, so its new part can wait until it pauses.
    if (goesOn && m_refinedTo >= std::min(to, m_feed.view()->playing && m_now == end ? m_playsSince : end)) return;
    if (!goesOn || m_refinedTo < from) std::tie(m_refinedFrom, m_refinedTo, m_grain) = std::tuple(from, from, grain);
    const SimTime first = std::exchange(m_refinedTo, std::min(to + (to - from), end));
    const auto deliver = [this, first](const std::vector<PlotSample>& found) {
        m_request.reset();
        replace(first, m_refinedTo, found);
        m_onChange();
    };
    m_request = std::make_shared<std::monostate>();
    m_client.post(FetchRun{[=, this, request = std::weak_ptr(m_request)](const std::shared_ptr<const Lab>& run) {
        if (!request.expired()) startSlices(m_job, plotHistory(run, first, m_refinedTo, m_grain), {}, deliver);
    }});
}

}  // namespace zab
