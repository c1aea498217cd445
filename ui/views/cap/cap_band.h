// SPDX-License-Identifier: GPL-3.0-or-later
// One side of the partition: its servers of both registries, its providers, and its consumers with their answers.
#pragma once

#include "ui/views/cap/cap_layout.h"
#include "ui/views/kit/parts.h"

namespace zab {

struct CapDrawn {
    std::size_t servers = 0, clients = 0;
};
CapDrawn drawCapBand(Canvas& canvas, const ViewInput& in, const CapBand& band);
/// Says whether Eureka is in self-preservation on these servers, such as "self-preservation: off".
QString selfPreservationWord(const CapView& cap, const std::vector<const ServerView*>& servers);

}  // namespace zab
