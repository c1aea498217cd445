// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/ping_pulse.h"

#include "ui/views/kit/ways.h"

#include <map>

namespace zab {

std::vector<PingPulse> pingPulsesOf(const ViewInput& in) {
    if (!in.cluster.playing || (in.isPlain() && in.options.hidePings)) return {};
    const auto isQuiet = [&in](const PacketView& packet) {
        return packet.held || (isPing(packet) && in.options.hidePings);
    };
    if (!std::ranges::all_of(in.cluster.packets, isQuiet)) return {};
    constexpr SimTime kAfterglow = msec(990);
    std::map<const LinkView*, SimTime> ages;
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        if (in.cluster.now - e.time >= kAfterglow) break;
        if (e.kind == EventKind::PacketDelivered && e.message == MessageType::Ping)
            ages.try_emplace(linkBetween(in.cluster, e.actor.server(), e.peer.server()), in.cluster.now - e.time);
    }
    const auto isUp = [&in](ServerId server) { return in.server(server) && in.server(server)->life == ServerLife::Up; };
    std::vector<PingPulse> pulses;
    for (const auto& [link, age] : ages) {
        if (!link || !link->connected || link->cutAB || link->cutBA || !isUp(link->a) || !isUp(link->b)) continue;
        PingPulse pulse{link->a, link->b, static_cast<double>(age.us) / static_cast<double>(kAfterglow.us)};
        if (in.server(link->b)->state == ServerState::Leading) std::swap(pulse.leader, pulse.learner);
        pulses.push_back(pulse);
    }
    return pulses;
}

QPointF placeOfPing(const PingPulse& pulse, const QPolygonF& out, const QPolygonF& back) {
    const bool isBack = pulse.progress >= 0.5;
    const QPolygonF& way = isBack ? back : out;
    return pointAlong(way, lengthOf(way) * (2 * pulse.progress - (isBack ? 1 : 0)));
}

void drawPingPulse(Canvas& canvas, const PingPulse& pulse, QPointF center) {
    canvas.begin(keyOf("ping", pulse.leader.value, pulse.learner.value));
    canvas.circle(center, 0.3, {canvas.color(Ink::FollowingText), {}, {}});
}

}  // namespace zab
