// SPDX-License-Identifier: GPL-3.0-or-later
// Encodes a small PNG, because 300 phones may fetch it over one wireless network.
#pragma once

#include <QByteArray>
#include <QImage>

namespace zab {

/// The PNG has at most 1280 pixels a side, and uses the picture's 256 most frequent colors. Other pixels get the
/// nearest color. It is empty for a null picture. O(pixels).
QByteArray smallPng(const QImage& picture);

}  // namespace zab
