// SPDX-License-Identifier: GPL-3.0-or-later
// Measures what the class window adds to a frame.
#pragma once

#include <QJsonObject>

namespace zab {

class Appearance;

/// Times whole frames of the All view under traffic: of one window at 1920x1080, and of a laptop at 1366x768 together
/// with a class window at 1920x1080.
QJsonObject benchClassroom(Appearance& look, int frames);

}  // namespace zab
