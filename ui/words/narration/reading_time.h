// SPDX-License-Identifier: GPL-3.0-or-later
// How long a caption has to stay. Play, the videos and the stated length of each hour all ask here.
#pragma once

#include <QString>

namespace zab {

/// Returns the milliseconds that a class needs for this text, in English or in Chinese.
int readingTimeMs(const QString& text);

}  // namespace zab
