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
    bool isPale = false;  ///< the milder kind of its color
};

CapLook capLookOf(LookupKind kind, Registry registry);
/// The look of a part of a bar, whose title stands for many replies.
CapLook capLookOf(LookupGrade grade);

}  // namespace zab
