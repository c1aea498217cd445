// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/badges/captioner.h"

#include "engine/teaching/badges/situations.h"

#include <iterator>
#include <utility>

namespace zab {

std::optional<Caption> Captioner::update(const Lab& lab, const ClusterView& view, bool playing, std::int64_t wallUs) {
    constexpr std::int64_t kSceneWallUs = 1'000'000;  // in slow motion a state of 2 ms is a scene
    if (std::exchange(m_run, lab.run()) != lab.run()) m_held.assign(std::size(caption::kSituations), {});
    const caption::Facts facts(lab, view);
    std::optional<Caption> shown;
    for (std::size_t i = 0; i < m_held.size(); ++i) {
        const caption::Situation& situation = caption::kSituations[i];
        Held& held = m_held[i];
        if (caption::Said said = situation.of(facts); said != held.caption)
            held = {std::move(said), view.now, wallUs, false};
        held.isDue = held.isDue || !playing || view.now - held.since >= situation.after ||
                     wallUs - held.sinceWallUs >= kSceneWallUs;
        if (held.isDue && !shown) shown = held.caption;
    }
    return shown;
}

}  // namespace zab
