// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps controls from overlapping in a crowded row, and from widening the window.
#pragma once

#include <Qt>

class QBoxLayout;
class QLabel;
class QScrollArea;
class QWidget;

namespace zab {

/// `part` is somewhere inside `row`, in a box layout. While the row is too narrow for all of its controls, `part` gets
/// a row of its own at the end of `column`.
void foldWhenCrowded(QWidget& part, QWidget& row, QBoxLayout& column);

/// Turns each row inside `content` that needs more than `width` into a column, and back into a row once it fits.
void stackWideRows(QWidget& content, int width);

/// Makes a label that wraps at whatever width it is given, so that a long path does not widen the window.
QLabel* wrappingLabel(const char* name = "", Qt::TextFormat format = Qt::PlainText);

/// Makes a frameless area that gives its content all of its room, and scrolls if that is not enough. Tab skips it.
QScrollArea* scrollingArea(QWidget* content = nullptr);

}  // namespace zab
