// SPDX-License-Identifier: GPL-3.0-or-later
// A picture in few bytes, for 300 phones fetch it through one wireless network.
#pragma once

#include <QByteArray>
#include <QImage>

namespace zab {

/// At most 1280 pixels a side, in the 256 colours that it has most of: surfaces keep theirs, edges get the nearest.
/// Empty for a null picture. O(pixels).
QByteArray smallPng(const QImage& picture);

}  // namespace zab
