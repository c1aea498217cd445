// SPDX-License-Identifier: GPL-3.0-or-later
// The color and the words for each kind of reply. Green keeps consistency, orange gives it up, and red is no reply.
#pragma once

#include "engine/simulator/check/lookup_record.h"
#include "engine/simulator/lookup/consumer.h"
#include "ui/views/kit/canvas.h"

namespace zab {

struct CapLook {
    QString title, shortTitle;  ///< of one reply

    const char* icon;
    Ink ink, onInk, textInk;
};

CapLook capLookOf(LookupKind kind, Registry registry);
/// Returns the look of one segment of a score bar. Its title describes many replies rather than one.
CapLook capLookOf(LookupGrade grade);

}  // namespace zab
