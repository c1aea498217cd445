// SPDX-License-Identifier: GPL-3.0-or-later
// The bars, marks and lines of the clients' history.
#pragma once

#include "ui/views/sequence/history_layout.h"

namespace zab {

void drawHistoryFigure(Canvas& canvas, const ViewInput& in, const HistoryContent& content, const HistoryLayout& layout);

}  // namespace zab
