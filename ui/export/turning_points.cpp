// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/export/turning_points.h"

#include "engine/lab/milestone.h"

#include <algorithm>

namespace zab {
namespace {

/// The last two deeds before an outcome: what has broken the ensemble, and what has mended it.
void weighCauses(std::vector<TurningPoint>& points) {
    using enum TurningPoint::Weight;
    int wanted = 2;
    for (auto p = points.rbegin(); p != points.rend() && p->weight != Outcome && wanted > 0; ++p)
        if (p->weight == Deed) p->weight = Outcome, --wanted;
}

bool isDeed(const Event& e, const Trace& trace) { return e.kind == EventKind::Command && !trace.text(e.text).starts_with('C'); }

}  // namespace

const Event& firstOfDeed(const Event& last, const Trace& trace, EventId told) {
    const Event* first = &last;
    while (isDeed(*first, trace)) {
        const Event* before = trace.lastMoment(EventKind::Command, first->id);
        if (!before || before->id <= told || before->time != last.time || !isDeed(*before, trace)) break;
        first = before;
    }
    return *first;
}

std::vector<TurningPoint> turningPointsOf(const Trace& trace, EventId first) {
    using enum TurningPoint::Weight;
    std::vector<TurningPoint> points;
    for (std::size_t i = trace.moments().first(); i < trace.moments().end() && trace.moments()[i].id < trace.size(); ++i) {
        const Event& e = trace.moments()[i];
        if (e.id < first) continue;
        if (isDeed(e, trace) && !points.empty() && points.back().weight == Deed && trace.find(points.back().event)->time == e.time) points.pop_back();
        if (e.kind == EventKind::Command) points.push_back({e.id, isDeed(e, trace) ? Deed : Call});
        if (e.kind != EventKind::LeaderEstablished && e.kind != EventKind::QuorumLost && e.kind != EventKind::Violation) continue;
        weighCauses(points);
        points.push_back({e.id, Outcome});
    }
    for (EventId id = std::max(first, trace.firstKept()); id < trace.size(); ++id)
        if (const Event& e = trace.at(id); e.kind == EventKind::ClientReply && e.args[3] != 0 && isMilestone(trace, id)) points.push_back({id, FailedCall});
    std::ranges::sort(points, {}, &TurningPoint::event);
    return points;
}

void thin(std::vector<TurningPoint>& points, std::size_t most) {
    while (points.size() > most) {
        const TurningPoint::Weight lightest = std::ranges::min(points, {}, &TurningPoint::weight).weight;
        const auto there = static_cast<std::size_t>(std::ranges::count(points, lightest, &TurningPoint::weight));
        const std::size_t going = lightest == TurningPoint::Weight::Call ? there : std::min(there, points.size() - most), from = (there - going) / 2;
        std::vector<TurningPoint> kept;
        std::size_t seen = 0;
        for (const TurningPoint& point : points) {
            if (point.weight != lightest || seen < from || seen >= from + going) kept.push_back(point);
            seen += point.weight == lightest ? 1 : 0;
        }
        points = std::move(kept);
    }
}

}  // namespace zab
