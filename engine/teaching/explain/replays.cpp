// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/replays.h"

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/world/command_traits.h"

#include <algorithm>

namespace zab::why {
namespace {

constexpr std::int64_t kLongestReplay = 40'000, kMostReplayedSteps = 600'000;

/// The first step of the newest experiment with a fault or a change of leader.
std::int64_t startOfLatestFaults(const Trace& trace) {
    const Event* term = trace.lastMoment(EventKind::LeaderEstablished, trace.size());
    for (std::size_t i = trace.actionsBefore(trace.size()); i-- > 0;) {
        const ActionMark& action = trace.actions()[i];
        if (action.role == CommandRole::Fault || (term && action.experiment != kNoEvent && action.event < term->id))
            return trace.actions()[trace.actionsBefore(action.experiment)].step;
    }
    return 0;
}

Command withoutRunningServers(Command command, const World& world) {
    if (auto* start = std::get_if<StartServers>(&command)) {
        const Reach reach(world);
        std::erase_if(start->servers, [&reach](ServerId s) { return reach.runs(s); });
    }
    return command;
}

}  // namespace

Replays::Replays(const Lab& run, std::int64_t firstStep, Outcome outcome)
    : m_run(run), m_outcome(std::move(outcome)), m_stepsLeft(kMostReplayedSteps) {
    if (!run.trace().keeps()) return;
    const std::vector<LoggedCommand>& all = run.commands();
    m_commands.assign(
        std::ranges::lower_bound(all, std::max(firstStep, run.step() - kLongestReplay), {}, &LoggedCommand::step),
        std::ranges::lower_bound(all, run.step(), {}, &LoggedCommand::step));
    const Event* event = nullptr;
    // A fault that an earlier experiment has made and repaired is no part of the answer. A challenge counts as one.
    const std::int64_t present = run.goal() ? 0 : startOfLatestFaults(run.trace());
    std::map<CommandTraits::Part, ServerSet> repaired;
    for (std::size_t i = m_commands.size(); i-- > 0 && m_faults.size() < kMostFaults;) {
        const Command& command = m_commands[i].command;
        if (command.isOfRealClient()) break;  // nobody can tell what a program outside would have done
        const CommandTraits traits = traitsOf(command, run.scenario());
        if (traits.role == CommandRole::Repair && m_commands[i].step < present)
            repaired[traits.part] = repaired[traits.part] + traits.servers;
        const bool isOver = any(traits.servers) && !any(traits.servers - repaired[traits.part]) &&
                            traits.kind != CommandTraits::Kind::Files;
        if (traits.disturbs() && !isOver) {
            event = run.trace().newest({{EventKind::Command}, {}, event ? event->id : run.trace().size()},
                                       [&](const Event& e) {
                                           const Command* logged = run.trace().command(e);
                                           return logged && *logged == command;
                                       });
            if (!event) break;
            m_faults.insert(m_faults.begin(), {command, event->id, event->time, i});
        }
        if (traits.kind == CommandTraits::Kind::Packet) break;
    }
}

Slices<bool> Replays::prepare() {
    constexpr std::size_t kSeedsNeeded = 3;
    constexpr std::uint64_t kMostSeeds = 5;
    if (m_faults.empty()) co_return false;
    Lab start = m_run;
    start.seek(m_commands[m_faults.front().index].step);
    start.forgetFuture();
    start.stopTrackingSteps();
    for (std::uint64_t seed = 1; seed <= kMostSeeds && m_variants.size() < kSeedsNeeded; ++seed) {
        Variant variant{seed};
        const Slices<bool> replay = play(start, 0, {}, seed, &variant);
        if (co_await replay) m_variants.push_back(std::move(variant));
    }
    co_return m_variants.size() == kSeedsNeeded;
}

Slices<Replays::Persistence> Replays::persistsWithout(FaultSet omitted) {
    ZAB_CHECK(omitted.any());
    std::size_t first = 0;
    while (!omitted[first]) ++first;
    bool hasStayed = false, hasChanged = false;
    for (const Variant& variant : m_variants) {
        const Slices<bool> replay = play(variant.before.at(first), first, omitted, variant.seed, nullptr);
        if (co_await replay) hasStayed = true;
        else hasChanged = true;
        if (hasStayed && hasChanged) co_return Persistence::ByLuck;
    }
    co_return hasStayed ? Persistence::Always : Persistence::Never;
}

Slices<bool> Replays::play(Lab lab, std::size_t firstFault, FaultSet omitted, std::uint64_t seed, Variant* recorded) {
    std::size_t fault = firstFault;
    for (std::size_t i = m_faults[firstFault].index; i < m_commands.size(); ++i) {
        const LoggedCommand& logged = m_commands[i];
        const bool followsAtOnce = i == m_faults[firstFault].index || m_commands[i - 1].step + 1 == logged.step;
        const Slices<> wait = runTo(lab, logged.time);
        if (!followsAtOnce) co_await wait;
        lab.advanceTo(logged.time);
        if (fault < m_faults.size() && m_faults[fault].index == i) {
            if (recorded) recorded->before.emplace(fault, lab);
            // The delays start afresh at each fault, so that leaving one out shifts as few of them as possible.
            lab.reseed(seed * kMostFaults + fault);
            if (omitted[fault++]) continue;
        }
        lab.execute(withoutRunningServers(logged.command, lab.world()), logged.line);  // a needless repair is refused
    }
    // With other delays, the outcome may come a little later, or only at the leader's next tick.
    for (const SimTime grace : {SimTime(), msec(20), msec(300), m_run.world().config().tickTime}) {
        const Slices<> wait = runTo(lab, m_run.world().now() + grace);
        co_await wait;
        if (m_outcome(lab)) co_return true;
    }
    co_return false;
}

Slices<> Replays::runTo(Lab& lab, SimTime time) {
    constexpr std::int64_t kStepsPerSlice = 1024;
    while (!isExhausted() && lab.stepInput(time))
        if (--m_stepsLeft % kStepsPerSlice == 0) co_yield {};
    lab.advanceTo(time);
}

}  // namespace zab::why
