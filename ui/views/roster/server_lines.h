// SPDX-License-Identifier: GPL-3.0-or-later
// What a server's card says below its name: a countdown, its trouble, its values, or else how far it is.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

/// `listsDiffer` is voterListsDiffer().
void drawServerWithLines(Canvas& canvas, const ViewInput& in, const ServerRow& row, bool listsDiffer);

/// The followed znodes that its card has no line for.
std::vector<std::string> valuesLeftOff(const ViewInput& in, const ServerRow& row);
/// What the server's tree has at `path`, as a thing of its own. Returns its width.
double drawHeldValue(Canvas& canvas, const ViewInput& in, const ServerView& server, const std::string& path,
                     const QRectF& line);

}  // namespace zab
