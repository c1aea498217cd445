// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the controls of a crowded row from overlapping.
#pragma once

class QBoxLayout;
class QWidget;

namespace zab {

/// `part` is somewhere inside `row`, in a box layout. While the row is too narrow for all of its controls, `part` gets
/// a row of its own at the end of `column`.
void foldWhenCrowded(QWidget& part, QWidget& row, QBoxLayout& column);

/// Turns each row inside `content` that needs more than `width` into a column, and back into a row once it fits.
void stackWideRows(QWidget& content, int width);

}  // namespace zab
