// SPDX-License-Identifier: GPL-3.0-or-later
// Finds what a picture is about, once for each picture.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

/// The names are read from the caption's own words, so a lesson that a lecturer has written needs no markup.
ViewSubject subjectOf(const ViewInput& in, ViewKind kind);

}  // namespace zab
