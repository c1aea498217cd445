// SPDX-License-Identifier: GPL-3.0-or-later
// Where each part of the class window goes.
#pragma once

#include "engine/script/language/cue.h"

#include <QRect>

#include <array>

namespace zab {

/// A part that is not shown has no size.
struct ClassParts {
    QSize window;
    int textPixels = 14;
    bool keepsRoomForQuestion = false;  ///< In a lesson, neither a question nor a message may move the picture.
    bool compares = false, hasPicture = true;
    int options = 0;
    int goalHeight = 0, messageHeight = 0, headingHeight = 0;
    int captionHeight = 0;  ///< The caption needs this height at the smallest size that the last row can read.
    int sideWidth = 0, bottomHeight = 0;
};

struct ClassLayout {
    /// Without a comparison, only the first branch has a picture, and it has neither a heading nor a caption.
    struct Branch {
        QRect heading, picture, caption;
    };
    std::array<Branch, 2> branches;
    std::array<QRect, Option::kMost> options;
    QRect goal, side, bottom, message, heading, caption, clock;
};

/// Returns the width of the goal and of a message.
int classTextWidth(QSize window, int textPixels);
/// The caption is narrower, because the clock is beside it.
int classCaptionWidth(QSize window, int textPixels);
ClassLayout classLayoutFor(const ClassParts& parts);

}  // namespace zab
