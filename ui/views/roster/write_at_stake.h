// SPDX-License-Identifier: GPL-3.0-or-later
// A view without logs still shows who has the write that the moment is about: its log entry is on each server's card.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// Returns the writes that the caption names, or else the experiment's newest, unless the view has drawn their entries.
std::vector<Zxid> undrawnWritesAtStake(const Canvas& canvas, const ViewInput& in);

struct WriteAtStake {
    const LogCell* entry = nullptr;
    QRectF cell;
};
/// Places the server's entries at the right end of `line`. All but one have to keep to that `share` of its width.
std::vector<WriteAtStake> placeWritesAtStake(const Canvas& canvas, const ServerView& server,
                                             const std::vector<Zxid>& writes, const QRectF& line, double share);
void drawWriteAtStake(Canvas& canvas, const ViewInput& in, const ServerView& server, const WriteAtStake& write);

}  // namespace zab
