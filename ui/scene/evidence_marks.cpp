// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/scene/evidence_marks.h"

#include "ui/scene/difference_marks.h"
#include "ui/scene/stage_words.h"

#include <algorithm>

namespace zab {

void markEvidence(std::vector<ShapeGroup>& groups, const std::vector<Evidence::Spot>& spots, const StageLayout& layout,
                  const ShapeBuilder& draw) {
    for (const Evidence::Spot& spot : spots) {
        const auto isDetail = [&](const ShapeGroup& g) {
            const HitTarget& t = g.target;
            return ActorId(t.server) == spot.actor && ((t.kind == HitKind::LogCell && t.zxid == spot.zxid) ||
                                                       (t.kind == HitKind::Value && t.path == spot.path));
        };
        const auto isWhole = [&](const ShapeGroup& g) {
            if (g.target.kind == HitKind::Client) return ActorId(g.target.client) == spot.actor;
            return g.target.kind == HitKind::Server && ActorId(g.target.server) == spot.actor &&
                   g.bounds == layout.card(g.target.server)->card;
        };
        auto marked = std::ranges::find_if(groups, isDetail);
        const bool whole = marked == groups.end();
        if (whole) marked = std::ranges::find_if(groups, isWhole);
        if (marked == groups.end()) continue;
        markWithRing(*marked, marked->bounds, whole ? 8 : 3,
                     whole                                   ? 7
                     : marked->target.kind == HitKind::Value ? 1
                                                             : 2.5,
                     draw);  // rows and cells have close neighbours
        if (draw.words()) marked->state += QStringLiteral("; ") + StageText::tr("it has decided the question");
    }
}

}  // namespace zab
