// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/class_layout.h"

#include <algorithm>

namespace zab {
namespace {

int classMargin(int em) { return em * 3 / 4; }
int classClockWidth(int em) { return em * 5; }

/// Four options side by side would need smaller text on a 4:3 projector.
bool stacksOptions(const ClassParts& parts) { return parts.window.width() < 64 * parts.textPixels; }

/// Options that are side by side are narrow, so they need room for two lines of large text.
int heightOfOptionRow(const ClassParts& parts) { return parts.textPixels * (stacksOptions(parts) ? 14 : 18) / 5; }

int heightOfOptions(const ClassParts& parts, int options) {
    if (options == 0) return 0;
    const int rows = stacksOptions(parts) && options > 2 ? 2 : 1;
    return rows * heightOfOptionRow(parts);
}

/// Takes a strip off the bottom of `area`.
QRect takeBottom(QRect& area, int height) {
    area.setBottom(area.bottom() - height);
    return {area.left(), area.bottom() + 1, area.width(), height};
}

QRect takeTop(QRect& area, int height) {
    area.setTop(area.top() + height);
    return {area.left(), area.top() - height, area.width(), height};
}

void placeOptions(const ClassParts& parts, const QRect& area, ClassLayout& layout) {
    const int gap = parts.textPixels / 4, height = heightOfOptionRow(parts);
    const int columns = area.height() > height ? (parts.options + 1) / 2 : parts.options;
    for (int i = 0; i < parts.options; ++i) {
        const int width = (area.width() + gap) / columns;
        layout.options.at(static_cast<std::size_t>(i)) = {
            area.left() + i % columns * width, area.top() + i / columns * height + gap, width - gap, height - gap};
    }
}

void placeWords(const ClassParts& parts, QRect& rest, ClassLayout& layout) {
    const int em = parts.textPixels, margin = classMargin(em);
    const int twoLargeLines = em * 17 / 5, threeLines = em * 22 / 5, messageLine = em * 3 / 2;
    const int options = heightOfOptions(parts, parts.options);
    int usual = parts.compares ? twoLargeLines : threeLines;
    if (parts.keepsRoomForQuestion) usual = twoLargeLines + heightOfOptions(parts, 4) + messageLine;
    const int needed = parts.messageHeight + parts.captionHeight + options;
    takeBottom(rest, em / 3);
    QRect words =
        takeBottom(rest, std::min(std::max(usual, needed), rest.height() / 2)).adjusted(margin, 0, -margin, 0);
    placeOptions(parts, takeBottom(words, options), layout);
    layout.message = takeTop(words, std::min(parts.messageHeight, words.height() / 2));
    layout.caption = words.adjusted(0, 0, -classClockWidth(em), 0);
    layout.clock = words.adjusted(layout.caption.width(), 0, 0, 0);
    layout.heading = takeBottom(rest, std::min(parts.headingHeight, rest.height() / 2)).adjusted(margin, 0, -margin, 0);
}

void placeBranches(const ClassParts& parts, const QRect& area, ClassLayout& layout) {
    const int em = parts.textPixels, margin = classMargin(em);
    if (!parts.compares) {
        layout.branches[0].picture = area;
        return;
    }
    QRect half(area.topLeft(), QSize((area.width() - margin) / 2, area.height()));
    for (ClassLayout::Branch& branch : layout.branches) {
        branch.picture = half;
        branch.heading = takeTop(branch.picture, em * 9 / 5);
        branch.caption = takeBottom(branch.picture, em * 4).adjusted(margin, 0, 0, 0);
        half.moveRight(area.right());
    }
}

}  // namespace

int classTextWidth(QSize window, int textPixels) { return window.width() - 2 * classMargin(textPixels); }

int classCaptionWidth(QSize window, int textPixels) {
    return classTextWidth(window, textPixels) - classClockWidth(textPixels);
}

ClassLayout classLayoutFor(const ClassParts& parts) {
    ClassLayout layout;
    QRect rest({}, parts.window);
    if (!parts.hasPicture) {
        layout.side = rest;
        return layout;
    }
    const int margin = classMargin(parts.textPixels);
    layout.goal = takeTop(rest, std::min(parts.goalHeight, rest.height() / 4)).adjusted(margin, 0, -margin, 0);
    placeWords(parts, rest, layout);
    const int sideWidth = std::min(parts.sideWidth, rest.width() / 2);
    layout.side = rest.adjusted(rest.width() - sideWidth, 0, 0, 0);
    rest.setWidth(rest.width() - sideWidth);
    layout.bottom = takeBottom(rest, std::min(parts.bottomHeight, rest.height() / 2));
    placeBranches(parts, rest, layout);
    return layout;
}

}  // namespace zab
