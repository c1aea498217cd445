// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/view_kind.h"

#include "engine/core/base/kind_table.h"
#include "engine/simulator/lab/step.h"

namespace zab {
namespace {

struct ViewRow {
    ViewKind kind;
    std::string_view name;
    StepSize realSteps = StepSize::Milestone;
};

constexpr ViewRow kViewRows[] = {
    {ViewKind::Overview, "overview"},
    {ViewKind::Election, "election", StepSize::OfElection},
    {ViewKind::Writes, "writes", StepSize::OfWrites},
    {ViewKind::Logs, "logs", StepSize::OfLogs},
    {ViewKind::Tree, "tree", StepSize::OfTree},
    {ViewKind::Locks, "locks", StepSize::OfLocks},
    {ViewKind::Cap, "cap"},
    {ViewKind::All, "all"},
};
static_assert(hasRowForEachKind(kViewRows));

}  // namespace

std::string_view viewName(ViewKind kind) { return kViewRows[static_cast<int>(kind)].name; }

std::optional<ViewKind> viewNamed(std::string_view name) {
    for (const ViewRow& row : kViewRows)
        if (row.name == name) return row.kind;
    return std::nullopt;
}

StepSize stepSizeOf(ViewKind view) { return kViewRows[static_cast<int>(view)].realSteps; }

}  // namespace zab
