// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/badges/badge_picker.h"

#include "engine/teaching/badges/conditions.h"

#include <iterator>
#include <utility>

namespace zab {
namespace {

/// The badge is about simulated clients, and none of them takes part in the present experiment.
bool isAboutBystanders(const Badge& badge, const Participants& participants) {
    bool namesClient = false;
    for (const Clause::Value& value : badge.clause.values) {
        const auto* actor = std::get_if<ActorId>(&value);
        if (!actor || !actor->isClient()) continue;
        if (participants.has(actor->client()) || isRealClient(actor->client())) return false;
        namesClient = true;
    }
    return namesClient;
}

}  // namespace

std::optional<Badge> BadgePicker::update(const Lab& lab, const ClusterView& view, bool playing, std::int64_t wallUs) {
    constexpr std::int64_t kSceneWallUs = 1'000'000;  // in slow motion a state of 2 ms is a scene
    if (std::exchange(m_run, lab.run()) != lab.run()) m_held.assign(std::size(badges::kConditions), {});
    const badges::BadgeInput facts(lab, view);
    std::optional<Badge> shown;
    for (std::size_t i = 0; i < m_held.size(); ++i) {
        const badges::Condition& condition = badges::kConditions[i];
        Held& held = m_held[i];
        if (badges::Said said = condition.of(facts); said != held.badge)
            held = {std::move(said), view.now, wallUs, false};
        held.isDue = held.isDue || !playing || view.now - held.since >= condition.after ||
                     wallUs - held.sinceWallUs >= kSceneWallUs;
        if (held.isDue && !shown && held.badge && !isAboutBystanders(*held.badge, view.experiment.participants))
            shown = held.badge;
    }
    return shown;
}

}  // namespace zab
