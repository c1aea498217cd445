// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/ping_pulse.h"

#include <map>

namespace zab {

std::vector<PingPulse> pingPulsesOf(const ViewInput& in) {
    if (in.isPlain() && in.options.hidePings) return {};
    const auto isQuiet = [&in](const PacketView& packet) {
        return packet.held || (isPing(packet) && in.options.hidePings);
    };
    if (!std::ranges::all_of(in.cluster.packets, isQuiet)) return {};
    constexpr SimTime kAfterglow = msec(800);
    std::map<const LinkView*, SimTime> ages;
    for (EventId id = in.trace.size() - 1; id >= in.oldestEvent(); --id) {
        const Event& e = in.trace.at(id);
        if (in.cluster.now - e.time >= kAfterglow) break;
        if (e.kind == EventKind::PacketDelivered && e.message == MessageType::Ping)
            ages.try_emplace(linkBetween(in.cluster, e.actor.server(), e.peer.server()), in.cluster.now - e.time);
    }
    const auto isUp = [&in](ServerId server) { return in.server(server) && in.server(server)->life == ServerLife::Up; };
    std::vector<PingPulse> pulses;
    for (const auto& [link, age] : ages)
        if (link && link->connected && !link->cutAB && !link->cutBA && isUp(link->a) && isUp(link->b))
            pulses.push_back({link->a, link->b, static_cast<double>(age.us) / static_cast<double>(kAfterglow.us)});
    return pulses;
}

void drawPingPulse(Canvas& canvas, const PingPulse& pulse, QPointF center) {
    const QColor color = mixed(canvas.color(Ink::FollowingText), canvas.color(Ink::LineStrong), pulse.faded);
    canvas.begin(keyOf("ping", pulse.a.value, pulse.b.value));
    canvas.circle(center, 0.4 - 0.25 * pulse.faded, {color, {}, {}});
}

}  // namespace zab
