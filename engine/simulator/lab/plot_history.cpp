// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/plot_history.h"

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/trace/event_fields.h"

#include <algorithm>

namespace zab {
namespace {

Zxid newestOnDisk(const Replica& replica) {
    const SnapshotFile* snapshot = replica.disk().newestValidSnapshot();
    return std::max(replica.disk().log.last(), snapshot ? snapshot->name : Zxid());
}

/// The median time from proposal to commit over the last commits in sight.
SimTime commitLatency(const Trace& trace) {
    constexpr EventId kWindow =
        60000;  // Under load, tens of thousands of events lie between a proposal and its commit.
    constexpr std::size_t kCommits = 31;
    if (!trace.keeps()) return {};
    std::vector<std::pair<Zxid, SimTime>> commits;
    std::vector<std::int64_t> latencies;
    const EventId oldest = std::max(trace.firstKept(), trace.size() - kWindow + 1);
    for (EventId id = trace.size() - 1; id >= oldest && latencies.size() < kCommits; --id) {
        const Event& e = trace.at(id);
        if (e.kind == EventKind::Committed && commits.size() < kCommits)
            commits.emplace_back(fields::Write{e}.zxid(), e.time);
        if (e.kind != EventKind::ProposalMade) continue;
        for (const auto& [zxid, time] : commits)
            if (zxid == fields::Write{e}.zxid()) latencies.push_back((time - e.time).us);
    }
    if (latencies.empty()) return {};
    std::ranges::sort(latencies);
    return usec(latencies[latencies.size() / 2]);
}

/// All of a sample but its latency, which takes much longer to find.
PlotSample plotCountsOf(const World& world) {
    const Reach reach(world);
    PlotSample sample;
    sample.time = world.now();
    const auto count = [&](const PendingInput& in) {  // as the views draw the FIFO queues
        if (in.kind != InputKind::Packet || !in.from.isServer() || !in.to.isServer()) return;
        const MessageType type = messageType(in.message);
        if (type < MessageType::FollowerInfo || type >= MessageType::Connect || type == MessageType::Ping) return;
        if (reach.replica(in.from.server()).state() == ServerState::Leading) ++sample.queuedPackets;
    };
    world.pending().forEach([&](const PendingInput& in) {
        if (!world.isVoid(in)) count(in);
    });
    Zxid newest;
    reach.all.forEach([&](ServerId s) {
        newest = std::max(newest, reach.replica(s).lastCommitted());
        reach.all.forEach([&](ServerId peer) { std::ranges::for_each(world.line(s, peer).held, count); });
    });
    if (const ServerId leader = reach.presumedLeader(); leader && reach.leading(leader))
        sample.outstandingProposals = static_cast<std::int64_t>(reach.leading(leader)->outstanding.size());
    reach.all.forEach([&](ServerId s) {
        // A server that does not serve would start from its disk.
        const Replica& replica = reach.replica(s);
        const Zxid held = replica.serving() ? reach.server(s).applied() : newestOnDisk(replica);
        const std::int64_t lag = held.epoch() == newest.epoch() ? newest.value - held.value : newest.counter();
        sample.lag.push_back(held > newest ? 0 : lag);
    });
    return sample;
}

}  // namespace

PlotSample plotSampleOf(const World& world, const Trace& trace) {
    PlotSample sample = plotCountsOf(world);
    sample.commitLatency = commitLatency(trace);
    return sample;
}

void addPlotSample(std::vector<PlotSample>& samples, const PlotSample& sample, SimTime until, SimTime grain) {
    const bool isInLastGrain = !samples.empty() && sample.time.us / grain.us == samples.back().time.us / grain.us;
    if (!isInLastGrain || until - sample.time >= grain) return samples.push_back(sample);
    PlotSample& peak = samples.back();
    peak.queuedPackets = std::max(peak.queuedPackets, sample.queuedPackets);
    peak.outstandingProposals = std::max(peak.outstandingProposals, sample.outstandingProposals);
    peak.commitLatency = std::max(peak.commitLatency, sample.commitLatency);
    peak.lag.resize(std::max(peak.lag.size(), sample.lag.size()), -1);
    for (std::size_t s = 0; s < sample.lag.size(); ++s) peak.lag[s] = std::max(peak.lag[s], sample.lag[s]);
}

Slices<std::vector<PlotSample>> plotHistory(std::shared_ptr<const Lab> run, SimTime from, SimTime to, SimTime grain) {
    constexpr std::int64_t kStepsOfSlice = 1024, kEventsForLatency = 100'000, kInputsOfStep = 256;
    Lab past = *std::exchange(run, nullptr);
    past.seek(Instant{from, Instant::kAll}, std::numeric_limits<std::int64_t>::max());
    past.keepNewest(kEventsForLatency);
    std::vector<PlotSample> samples;
    do {
        if (past.step() % kStepsOfSlice == 0) co_yield {};
        const SimTime time = std::max(from, past.world().now()), until = past.nextDue();
        // A sample looks at every pending input, so some short steps are left out when there are very many.
        const std::int64_t stride = 1 + static_cast<std::int64_t>(past.world().pending().size()) / kInputsOfStep;
        if (until <= time || (past.step() % stride != 0 && until - time < grain && !samples.empty())) continue;
        PlotSample sample = plotCountsOf(past.world());
        sample.time = time;
        addPlotSample(samples, sample, until, grain);
        if (samples.back().time == time) samples.back().commitLatency = commitLatency(past.trace());
    } while (past.stepInput(to - usec(1)));
    co_return samples;
}

}  // namespace zab
