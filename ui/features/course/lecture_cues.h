// SPDX-License-Identifier: GPL-3.0-or-later
// The lecturer's notes for the current caption, and the caption that comes next.
#pragma once

#include "engine/runtime/host/batch.h"

#include <QStringList>

namespace zab {

/// The cues are in the current language. A field is empty if the script has no such cue.
struct LectureCues {
    QStringList notes;
    QString next;
};

/// O(statements of the script).
LectureCues lectureCuesAt(const Progress& progress);

}  // namespace zab
