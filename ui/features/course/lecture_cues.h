// SPDX-License-Identifier: GPL-3.0-or-later
// What a lecturer wants to know of the script at the present text.
#pragma once

#include "engine/runtime/host/batch.h"

#include <QStringList>

namespace zab {

/// In the language of the moment; empty where there is none.
struct LectureCues {
    QStringList notes;
    QString next, afterNext;
};

/// O(statements of the script).
LectureCues lectureCuesAt(const Progress& progress);

}  // namespace zab
