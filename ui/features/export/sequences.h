// SPDX-License-Identifier: GPL-3.0-or-later
// Exports the messages of a range for other programs to draw. Pings and timers are left out, and user text is never
// treated as markup.
#pragma once

#include "ui/features/export/exported_run.h"

namespace zab {

/// Mermaid refuses a diagram with more.
constexpr int kMostMermaidLines = 450;

/// A sequence diagram of the events from `first` on: each message where it arrives or is lost, with the texts, actions
/// and leaders as notes. `isAll` becomes false if the diagram ends before the trace does.
QByteArray mermaidOf(const Trace& trace, EventId first, bool& isAll);

/// A log with vector clocks, whose first line is the expression by which ShiViz reads it.
QByteArray shivizOf(const Trace& trace, EventId first);

}  // namespace zab
