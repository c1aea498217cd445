// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/view_table.h"

#include "engine/core/base/kind_table.h"
#include "engine/core/base/one_of.h"
#include "engine/simulator/lab/milestone.h"
#include "engine/simulator/lab/step_ends.h"

namespace zab {
namespace {

bool commandSetsWatch(const Command& command) {
    const auto* call = std::get_if<ClientCall>(&command);
    return call && (call->request.watch() || call->request.op() == OpCode::AddWatch);
}

struct ViewRow {
    ViewKind kind;
    std::string_view name;
    bool (*stopsAt)(const Event&, const Trace&) = nullptr;  ///< by default, steps end at the key moments
    bool (*shows)(const Command&) = nullptr;                ///< the commands after which Auto switches to this view
};

constexpr ViewRow kViewRows[] = {
    {ViewKind::Overview, "overview", nullptr,
     isOneOf<StartServers, CrashServer, Partition, HealAll, DisconnectSession, RefuseConnections>},
    {ViewKind::Election, "election", stopsElectionView},
    {ViewKind::Writes, "writes", stopsWritesView,
     [](const Command& c) { return isOneOf<ClientCall, ClientLoad>(c) && !commandSetsWatch(c); }},
    {ViewKind::Logs, "logs", stopsLogsView},
    {ViewKind::Tree, "tree", stopsTreeView,
     [](const Command& c) { return isOneOf<ExpireSession>(c) || commandSetsWatch(c); }},
    {ViewKind::Locks, "locks", stopsLocksView, isOneOf<StartRecipe, LeaveRecipe, UseResource, ClaimLock>},
    {ViewKind::Cap, "cap"},
    {ViewKind::All, "all", nullptr, isOneOf<SetTraffic>},
};
static_assert(hasRowForEachKind(kViewRows));

constexpr int kFirstViewStep = static_cast<int>(StepSize::Milestone);
static_assert(static_cast<int>(StepSize::OfLocks) == kFirstViewStep + static_cast<int>(ViewKind::Locks),
              "Add new views at the end of ViewKind.");

}  // namespace

std::string_view viewName(ViewKind kind) { return kViewRows[static_cast<int>(kind)].name; }

std::optional<ViewKind> viewNamed(std::string_view name) {
    for (const ViewRow& row : kViewRows)
        if (row.name == name) return row.kind;
    return std::nullopt;
}

StepSize stepSizeOf(ViewKind view) {
    const int row = static_cast<int>(view);
    return kViewRows[row].stopsAt ? static_cast<StepSize>(kFirstViewStep + row) : StepSize::Milestone;
}

bool stopsStepOfView(StepSize size, const Event& e, const Trace& trace) {
    const ViewRow& row = kViewRows[static_cast<int>(size) - kFirstViewStep];
    return row.stopsAt ? row.stopsAt(e, trace) : isMilestone(trace, e.id);
}

std::optional<ViewKind> viewOfCommand(const Command& command) {
    for (const ViewRow& row : kViewRows)
        if (row.shows && row.shows(command)) return row.kind;
    return std::nullopt;
}

}  // namespace zab
