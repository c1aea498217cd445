// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/view_kind.h"

#include "engine/core/base/kind_table.h"
#include "engine/simulator/lab/step.h"

namespace zab {
namespace {

struct ViewRow {
    std::string_view name;
    ViewKind kind;
    StepSize realSteps = StepSize::Normal;
};

constexpr ViewRow kViewRows[] = {
    {"overview", ViewKind::Overview},
    {"election", ViewKind::Election, StepSize::OfElection},
    {"writes", ViewKind::Writes, StepSize::OfWrites},
    {"logs", ViewKind::Logs, StepSize::OfLogs},
    {"tree", ViewKind::Tree, StepSize::OfTree},
    {"locks", ViewKind::Locks, StepSize::OfLocks},
    {"cap", ViewKind::Cap},
    {"all", ViewKind::All},
    {"sequence", ViewKind::Sequence},
    {"history", ViewKind::History},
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
