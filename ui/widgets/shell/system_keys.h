// SPDX-License-Identifier: GPL-3.0-or-later
// The keys of an action on each operating system.
#pragma once

#include "ui/widgets/shell/action_spec.h"

#include <QKeySequence>
#include <QOperatingSystemVersion>

namespace zab {

/// Qt's Ctrl is the Command key on macOS. Where macOS keeps the combination for itself, as with Cmd+H, the action
/// gets the Control key instead. Other systems get the keys as they are written.
QList<QKeySequence> keysOnSystem(const ActionSpec& spec, QOperatingSystemVersion::OSType system);

}  // namespace zab
