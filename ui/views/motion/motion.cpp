// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/motion/motion.h"

#include "ui/views/kit/ways.h"

#include <algorithm>

namespace zab {
namespace {

/// A remark on a lane would be in the way of the messages that pass it, so it is not there meanwhile.
void clearWayOfMessages(StageScene& frame) {
    for (ShapeGroup& thing : frame.things) {
        if (!thing.givesWay) continue;
        const QRectF area = thing.extent();
        const auto passes = [&area](const ShapeGroup& one) {
            return isMessageThing(one) && (one.bounds & area).height() > one.bounds.height() / 2;
        };
        if (std::ranges::any_of(frame.things, passes)) thing.shapes.clear();
    }
}

bool hasWordsAt(const ShapeGroup& thing, QPointF place) {
    const bool isCard = thing.target.kind == HitKind::Server || thing.target.kind == HitKind::Client;
    if (isCard && thing.bounds.contains(place)) return true;
    const auto isThere = [place](const Shape& one) { return one.kind == ShapeKind::Label && one.rect.contains(place); };
    const bool travels = isMessageThing(thing) || (thing.key.isEmpty() && !thing.route.isEmpty());
    return !travels && thing.opacity == 1 && std::ranges::any_of(thing.shapes, isThere);
}

/// In a crowded picture, a link may lead behind somebody's card or other words, and so do its messages.
void passBehindCards(StageScene& frame) {
    const double em = 16 * frame.scale;
    for (auto message = frame.things.begin(); message != frame.things.end(); ++message) {
        if (!isMessageThing(*message) || message->route.isEmpty()) continue;
        const QPointF place = message->bounds.center();
        const auto card = std::find_if(frame.things.begin(), message,
                                       [place](const ShapeGroup& thing) { return hasWordsAt(thing, place); });
        if (card == message) continue;
        const double passed = distanceAlong(message->route, place);
        const bool isOnLink = QLineF(pointAlong(message->route, passed), place).length() < em / 2 && passed > 0 &&
                              passed < lengthOf(message->route);
        if (isOnLink) std::rotate(card, message, std::next(message));
    }
}

}  // namespace

StageOptions optionsInsideStep(const StageOptions& earlier, const StageOptions& later) {
    StageOptions inside = later;
    inside.words = false;
    inside.isInsideStep = true;
    inside.stories = earlier.stories;
    inside.reasons = earlier.reasons;
    inside.evidence.clear();
    inside.highlights.clear();
    inside.result.clear();
    inside.invited.reset();
    const std::optional<Badge>&before = earlier.badge.condition, &after = later.badge.condition;
    const bool badgeLasts = before && after && before->clause == after->clause;
    inside.badge.condition = badgeLasts ? before : std::nullopt;
    return inside;
}

Motion::Motion(Still from, Still to, const Movement& movement, const SceneBuilder& build, bool changesView)
    : m_from(std::move(from)),
      m_to(std::move(to)),
      m_movement(movement),
      m_isBack(m_to.view().step < m_from.view().step) {
    const Still &earlier = m_isBack ? m_to : m_from, &later = m_isBack ? m_from : m_to;
    const std::int64_t first = earlier.view().step, last = later.view().step;
    if (movement.isStep && first < last) {
        m_inside.emplace_back(earlier.point(), build(earlier.point()));
        for (const Keyframe& keyframe : movement.keyframes)
            if (keyframe.view->step > first && keyframe.view->step < last)
                m_inside.emplace_back(keyframe, build(keyframe));
        if (!later.view().playing) m_inside.emplace_back(later.point(), build(later.point()));
    }
    if (changesView) m_rearranged = first == last ? m_to : Still(m_from.point(), build(m_from.point()));
    plan();
}

void Motion::retarget(Still to) {
    if (m_rearranged && m_rearranged->view().step == to.view().step) m_rearranged = to;
    m_to = std::move(to);
    plan();
}

void Motion::plan() {
    constexpr EventId kLongestTraced = 4000;
    const Still& from = m_rearranged ? *m_rearranged : m_from;
    m_stills = m_inside;
    m_stills.insert(m_stills.begin(), m_isBack ? m_to : from);
    m_stills.push_back(m_isBack ? from : m_to);
    const Trace& trace = m_stills.back().point().trace;
    const EventId first = m_stills.front().events();
    const bool isTraced = first >= trace.firstKept() && first <= trace.size() && trace.size() - first <= kLongestTraced;
    // After a longer stretch of the run, the things simply glide to their new places.
    const Trace untold;
    const Trace& told = isTraced ? trace : untold;
    m_handovers = m_movement.isStep ? Handovers(m_stills, told) : Handovers();
    m_journeys = Journeys(m_stills, told, m_handovers, m_movement.isStep);
    m_changes = Changes(m_stills, told, m_journeys, m_handovers);

    m_schedule = Schedule(m_stills.size());
    m_handovers.askForTime(m_schedule);
    m_journeys.askForTime(m_schedule);
    m_changes.askForTime(m_schedule);
    if (m_movement.isStep) keepEventsApart();
    m_schedule.settle();
    if (m_rearranged) {
        m_viewChange = Changes(m_from, *m_rearranged);
        m_viewSchedule = Schedule(2);
        m_viewChange.askForTime(m_viewSchedule);
        m_viewSchedule.settle();
        m_viewChangeMs = m_viewSchedule.msOf(m_viewSchedule.end());
    }

    m_arrivalMs = 0;
    for (std::size_t i = 0; i < m_stills.size() && m_movement.isStep && !m_isBack; ++i)
        m_arrivalMs = std::max(m_arrivalMs, m_viewChangeMs + m_schedule.msOf(i) + m_handovers.msUntilTold(i));
    if (m_arrivalMs > 0) ++m_arrivalMs;  // Rounding must not let the words come a frame before their picture.
    const double neededMs = m_viewChangeMs + m_schedule.msOf(m_schedule.end());
    m_speed = m_movement.speed * std::max(1.0, neededMs / longestMotionMs(m_movement.keyframes.size()));
    m_holdMs = std::max(0.0, m_movement.unreadMs - m_arrivalMs / m_speed);
}

// Time in the run takes time on the screen, within limits. What this view does not show takes none.
void Motion::keepEventsApart() {
    constexpr double kUsualHopMs = 400, kLongestWaitMs = 130, kClearGapMs = 55, kAllGapsMs = 400;
    const Traffic& traffic = m_stills.back().view().traffic;
    const SimTime usualHop = traffic.isOn ? std::max(traffic.delay, msec(2)) : msec(2);
    std::vector<std::size_t> seen{0};
    for (std::size_t i = 1; i < m_stills.size(); ++i)
        if (m_stills[i].events() > m_stills[i - 1].events() && (m_changes.isSeenAt(i) || m_journeys.hasEventAt(i)))
            seen.push_back(i);
    const double leastMs = std::min(kClearGapMs, kAllGapsMs / static_cast<double>(seen.size()));
    for (std::size_t i = 1; i < seen.size(); ++i) {
        const SimTime gap = m_stills[seen[i]].view().now - m_stills[seen[i - 1]].view().now;
        const double ms = kUsualHopMs * static_cast<double>(gap.us) / static_cast<double>(usualHop.us);
        m_schedule.require(seen[i - 1], seen[i], std::clamp(ms, i > 1 ? leastMs : 0, kLongestWaitMs));
    }
}

StageScene Motion::momentAt(double ms) const {
    StageScene frame{m_to.scene().size, m_to.scene().scale, {}};
    frame.things.reserve(m_to.scene().things.size() + 16);
    if (ms < m_viewChangeMs) {
        m_viewChange.addTo(frame, m_viewSchedule, ms);
        return frame;
    }
    ms -= m_viewChangeMs;
    if (m_isBack) ms = m_schedule.msOf(m_schedule.end()) - ms;
    m_changes.addTo(frame, m_schedule, ms, m_handovers.awaitedAt(m_schedule, ms));
    m_journeys.addTo(frame, m_schedule, ms);
    m_handovers.addTo(frame, m_schedule, ms);
    clearWayOfMessages(frame);
    passBehindCards(frame);
    return frame;
}

StageScene Motion::frameAt(double ms) const {
    if (ms >= durationMs()) return m_to.scene();
    return ms <= m_holdMs ? m_from.scene() : momentAt((ms - m_holdMs) * m_speed);
}

}  // namespace zab
