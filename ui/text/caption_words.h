// SPDX-License-Identifier: GPL-3.0-or-later
// A caption in the language of the moment.
#pragma once

#include "engine/core/base/my_ids.h"
#include "engine/teaching/badges/caption.h"

#include <QString>

namespace zab {

/// Plain text: a path in it is a user's.
QString captionText(const Caption& caption, const MyIds& ids);

}  // namespace zab
