// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/playback/question_calls.h"

#include "engine/core/base/one_of.h"
#include "engine/simulator/trace/trace.h"
#include "engine/simulator/verdicts/replies.h"
#include "engine/simulator/world/command.h"
#include "engine/simulator/world/command_traits.h"

namespace zab {
namespace {

std::size_t firstActionOf(const OwnQuestion& question, const Trace& trace) {
    return trace.actions().partitionPoint([&](const ActionMark& one) { return one.step < question.start.step; });
}

/// Unlike Trace::find(), this also finds an action that was undone and may come again.
const Command* commandOfAction(const ActionMark& action, const Trace& trace) {
    const auto& moments = trace.moments();
    const std::size_t place = moments.partitionPoint([&action](const Event& e) { return e.id < action.event; });
    return place < moments.end() && moments[place].id == action.event ? trace.command(moments[place]) : nullptr;
}

}  // namespace

EventId firstEventOf(const OwnQuestion& question, const Trace& trace) {
    const std::size_t first = firstActionOf(question, trace);
    return first < trace.actions().end() ? std::min(trace.actions()[first].event, trace.size()) : trace.size();
}

bool isAboutOrderOfCalls(const OwnQuestion& question, const Trace& trace, const Scenario& scenario) {
    constexpr std::size_t kMostActions = 200;
    int calls = 0;
    ClientId writer;
    bool hasRead = false, readsOthersWrite = false;
    const std::size_t first = firstActionOf(question, trace),
                      end = std::min(trace.actions().end(), first + kMostActions);
    for (std::size_t i = first; i < end && trace.actions()[i].step < question.end; ++i) {
        const Command* command = commandOfAction(trace.actions()[i], trace);
        if (!command) continue;
        // The other views show what a crash or a recipe does.
        const bool isOfProcess = traitsOf(*command, scenario).part == CommandTraits::Part::Process;
        if (isOfProcess || isOneOf<StartRecipe, LeaveRecipe, ClientLoad, ExpireSession, CloseClient>(*command))
            return false;
        const auto* call = std::get_if<ClientCall>(command);
        if (!call) continue;
        ++calls;
        if (isWrite(call->request.op())) writer = call->client;
        if (!readsZnode(call->request.op())) continue;
        hasRead = true;
        readsOthersWrite = readsOthersWrite || (writer && writer != call->client && !call->request.watch());
    }
    return readsOthersWrite || (writer && hasRead && calls >= 3);
}

}  // namespace zab
