// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/motion/journeys.h"

#include "engine/simulator/trace/event_fields.h"
#include "ui/drawing/scene/keys.h"
#include "ui/views/kit/ways.h"

#include <algorithm>

namespace zab {
namespace {

/// A whole hop takes these three. The approach is the same for all, so messages also leave their lanes in order.
constexpr double kExitMs = 170, kRouteMs = 500, kApproachMs = 210;
constexpr double kLeastMsPerEm = 8, kLeastGapPixels = 6;
constexpr double kShortestHopMs = 620, kShortestLegMs = 140, kMessageFadeMs = 220, kReplaceMs = 130, kFallMs = 650;

const PacketView* packetOfThing(const ShapeGroup& message, const Still& still) {
    return findBy(still.view().packets, message.target.sequence, &PacketView::sequence);
}

bool isHeldIn(const ShapeGroup& message, const Still& still) {
    const PacketView* packet = packetOfThing(message, still);
    return packet && packet->held;
}

double passedOfRoute(const ShapeGroup& message) {
    return message.route.isEmpty() ? 0 : distanceAlong(message.route, bodyOf(message).center());
}

/// A cut link or a delay can put a message farther back than it was, and it must not be seen flying there.
bool isPutBack(const ShapeGroup& before, const ShapeGroup& after, double em) {
    return !after.route.isEmpty() &&
           passedOfRoute(after) < distanceAlong(after.route, bodyOf(before).center()) - 0.4 * em;
}

/// The same holds when the picture is rearranged around a message.
bool hasOtherRoute(const ShapeGroup& before, const ShapeGroup& after, double em) {
    const auto isFar = [em](QPointF a, QPointF b) { return (a - b).manhattanLength() > 3 * em; };
    if (before.route.isEmpty() || after.route.isEmpty()) return before.route.isEmpty() != after.route.isEmpty();
    const QPointF place = bodyOf(before).center();
    const auto offRouteOf = [place](const ShapeGroup& one) {
        return QLineF(place, pointAlong(one.route, distanceAlong(one.route, place))).length();
    };
    return offRouteOf(after) > offRouteOf(before) + em || isFar(before.route.first(), after.route.first()) ||
           isFar(before.route.last(), after.route.last());
}

/// A cell that gets a longer label would swell over the cells behind it, and so would a tick that gets one at all.
bool growsInQueue(const ShapeGroup& before, const ShapeGroup& after, double em) {
    const double from = bodyOf(before).width(), to = bodyOf(after).width();
    return after.queue != 0 && (to > from + em || (from < em) != (to < em));
}

/// A cell that fades in at its last place would stand still while the others move, so it starts a little before it.
ShapeGroup withRunUp(ShapeGroup message, double em) {
    if (message.queue == 0 || message.route.isEmpty()) return message;
    const QPolygonF route = message.route;
    const double passed = passedOfRoute(message);
    message.translate(pointAlong(route, std::max(0.0, passed - 0.15 * em)) - pointAlong(route, passed));
    message.route = route;
    return message;
}

/// A request must not set out from a place that its client has yet to reach.
bool movesFar(ClientId client, const Still& before, const Still& after) {
    const HitTarget card{.kind = HitKind::Client, .client = client};
    const ShapeGroup *from = before.scene().find(card), *to = after.scene().find(card);
    return from && to && (from->bounds.topLeft() - to->bounds.topLeft()).manhattanLength() > 3 * after.em();
}

/// Messages with the same lane keep their order. A vote has none, because each is drawn at a distance of its own.
QString laneOfMessage(const ShapeGroup& message, const Still& still) {
    // A step that is too long to be traced still keeps its messages in order.
    const Trace& trace = still.point().trace;
    const Event* sent = trace.has(message.target.event) ? &trace.at(message.target.event) : nullptr;
    if (!sent || sent->message == MessageType::Notification || message.route.isEmpty()) return {};
    // A view may have two routes between the same two, such as a wire and the curve of a notification.
    return keyOf("from", sent->actor.value, sent->peer.value) + keyOf(" by", message.queue, message.route.size()) +
           keys::paneOf(message.key);
}

/// Returns the message where it will be at `time`, if no later still shows it.
ShapeGroup movedOnTo(SimTime time, ShapeGroup message, const Still& still) {
    const PacketView* packet = packetOfThing(message, still);
    const SimTime now = still.view().now;
    if (!packet || packet->held || packet->due <= now || message.route.isEmpty()) return message;
    const double share =
        std::min(1.0, static_cast<double>((time - now).us) / static_cast<double>((packet->due - now).us));
    const QPolygonF route = message.route;
    const double passed = passedOfRoute(message),
                 rest = std::max(0.0, lengthOf(route) - passed - message.bounds.height());
    message.translate(pointAlong(route, passed + rest * share) - pointAlong(route, passed));
    message.route = route;
    return message;
}

}  // namespace

Journeys::Journeys(std::span<const Still> stills, const Trace& trace, const Handovers& handovers, bool isStep) {
    Input in{stills, trace, handovers, isStep};
    const bool isTraced = stills.front().events() >= trace.firstKept();
    for (EventId id = stills.front().events(); isTraced && id < trace.size(); ++id)
        if (const Event& e = trace.at(id); e.kind == EventKind::PacketDelivered || e.kind == EventKind::PacketLost)
            in.ends.try_emplace(static_cast<std::uint64_t>(fields::Packet{e}.number()), &e);
    const double em = stills.back().em();
    std::map<std::tuple<EventId, std::uint64_t, QString>, std::vector<Sighting>> sightings;
    for (std::size_t i = 0; i < stills.size(); ++i)
        for (const ShapeGroup& thing : stills[i].scene().things) {
            if (!isMessageThing(thing)) continue;
            m_keys.insert(thing.key);
            std::vector<Sighting>& own =
                sightings[{thing.target.event, thing.target.sequence, keys::paneOf(thing.key)}];
            const bool isLast = i + 1 == stills.size();
            // Only the last picture binds a message to a look, so one that ends sooner keeps the look that it has.
            if (!own.empty() && growsInQueue(*own.back().atLast, thing, em) && !stills.back().find(thing.key)) {
                own.back().last = i;
                continue;
            }
            if (!own.empty() &&
                (hasOtherRoute(*own.back().atLast, thing, em) || growsInQueue(*own.back().atLast, thing, em) ||
                 (isLast && isPutBack(*own.back().atFirst, thing, em)))) {
                own.back().isReplaced = true;
            }
            if (own.empty() || own.back().isReplaced) own.push_back({i, i, &thing, nullptr, own.empty()});
            own.back().last = i;
            own.back().atLast = &thing;
        }
    for (const auto& [identity, own] : sightings)
        for (const Sighting& seen : own) add(seen, in);
}

// A watch is gone once it has fired, so the origin may be only in the still before.
FlightEnd Journeys::originOf(const Sighting& seen, const Event& sent, const Input& in) {
    const Anchors origins = originsOfMessage(sent, in.trace);
    const FlightEnd present = endOfMessage(*seen.atLast, origins, in.stills[seen.first], false);
    const FlightEnd gone = endOfMessage(*seen.atLast, origins, in.stills[seen.first - 1], false);
    if (present.kind == FlightEnd::Kind::Same || gone.kind != FlightEnd::Kind::Same) return present;
    m_continued.emplace(seen.first, gone.thing->key);
    return gone;
}

Journeys::Fate Journeys::fateOf(const Sighting& seen, const Event* end, const Input& in) {
    const std::size_t next = seen.last + 1;
    if (next == in.stills.size()) return Fate::GoesOn;
    const bool hasEnded = end && end->id < in.stills[next].events();
    if (hasEnded && end->kind == EventKind::PacketLost) return Fate::IsLost;
    if (hasEnded && in.isStep) return Fate::Arrives;
    if (seen.isReplaced) return Fate::IsReplaced;
    const bool isAtEnd = seen.last > 0 && in.stills[seen.last].events() == in.stills.back().events();
    return isAtEnd ? Fate::IsLeftOut : Fate::IsHidden;
}

void Journeys::add(const Sighting& seen, const Input& in) {
    const ShapeGroup& message = *seen.atLast;
    const Event* sent = in.trace.has(message.target.event) ? &in.trace.at(message.target.event) : nullptr;
    if (sent && sent->kind != EventKind::PacketSent) sent = nullptr;
    const Still& first = in.stills[seen.first];
    const bool isJustSent =
        sent && seen.first > 0 && seen.isFirst &&
        (in.isStep ? sent->id >= in.stills[seen.first - 1].events() : sent->time == first.view().now);
    const ShapeGroup atStart = seen.isFirst ? *seen.atFirst : withRunUp(*seen.atFirst, first.em());
    const FlightEnd from = isJustSent ? originOf(seen, *sent, in) : FlightEnd{FlightEnd::Kind::Place, &atStart};

    const auto found = in.ends.find(message.target.sequence);
    const Event* end = found == in.ends.end() || !sent || seen.isReplaced ? nullptr : found->second;
    const std::size_t next = seen.last + 1;
    const Fate fate = fateOf(seen, end, in);
    const bool endsInside = fate != Fate::GoesOn && fate != Fate::IsLeftOut;
    ShapeGroup atEnd = message;
    // Only the last picture binds a message to a place, so in any other, it stays where it was instead of going back.
    if (fate != Fate::GoesOn && isPutBack(*seen.atFirst, message, 0)) {
        atEnd.translate(bodyOf(*seen.atFirst).center() - bodyOf(message).center());
        atEnd.route = message.route;
    }
    if (endsInside && in.isStep) atEnd = movedOnTo(in.stills[next].view().now, std::move(atEnd), in.stills[seen.last]);
    FlightEnd to{FlightEnd::Kind::Place, &atEnd};
    if (fate == Fate::Arrives) {
        to = endOfMessage(message, resultsOfMessage(*sent, end, in.trace), in.stills[next], true);
        if (to.kind == FlightEnd::Kind::Same) m_continued.emplace(next, to.thing->key);
    }
    Journey journey{.flight = Flight(message, from, to, in.stills[seen.last]),
                    .sent = message.target.event,
                    .fate = fate,
                    .firstStill = seen.first,
                    .movesUntil = endsInside ? next : in.stills.size(),
                    .fadesIn = seen.first > 0 && !isJustSent};
    if (sent) journey.sender = sent->actor, journey.receiver = sent->peer;
    journey.lane = laneOfMessage(message, in.stills[seen.last]);
    journey.isCell = message.queue != 0;
    const PacketView* packet = packetOfThing(message, in.stills[seen.last]);
    if (packet && !packet->held) journey.due = packet->due;
    // A server applies a write before it replies or fires a watch.
    if (isJustSent && sent->actor.isServer() && sent->peer.isClient())
        journey.delayMs = in.handovers.msOfValues(seen.first, sent->actor.server());
    if (isJustSent && sent->actor.isClient() && movesFar(sent->actor.client(), in.stills[seen.first - 1], first))
        journey.delayMs = kGlideMs;
    giveTime(journey, seen, in);
    m_journeys.push_back(std::move(journey));
}

void Journeys::giveTime(Journey& journey, const Sighting& seen, const Input& in) {
    const auto isHeld = [&](std::size_t still) { return isHeldIn(*seen.atLast, in.stills[still]); };
    journey.movesFrom = seen.first;
    journey.isHeldAtEnd = journey.fate != Fate::Arrives && isHeld(seen.last);
    while (!journey.isHeldAtEnd && journey.movesFrom < seen.last && isHeld(journey.movesFrom)) ++journey.movesFrom;

    const Flight::Parts& parts = journey.flight.parts();
    const double em = in.stills.back().em();
    const double wholeRoute = std::max(em, lengthOf(seen.atLast->route.isEmpty() ? QPolygonF(1) : seen.atLast->route));
    if (parts.exit > 0) journey.exitMs = kExitMs;
    if (parts.approach > 0) journey.approachMs = kApproachMs;
    const double ofWholeRoute = std::max(kRouteMs, kShortestHopMs - journey.exitMs - journey.approachMs);
    if (journey.flight.length() >= 1 || journey.fate == Fate::Arrives)
        journey.routeMs = std::clamp(ofWholeRoute * parts.onRoute / wholeRoute, kShortestLegMs, ofWholeRoute);
    // Under traffic, several clients' hops fit into one between servers, which must not take that many times as long.
    if (in.stills.back().view().traffic.isOn && (journey.sender.isClient() || journey.receiver.isClient()))
        for (double* ms : {&journey.exitMs, &journey.routeMs, &journey.approachMs}) *ms *= 0.55;
    journey.routeMs = std::max(journey.routeMs, kLeastMsPerEm * parts.onRoute / em);
}

void Journeys::askForTime(Schedule& schedule) const {
    std::vector<const Journey*> arrivals;
    for (const Journey& journey : m_journeys) {
        const bool hasOwnPace =
            journey.fate == Fate::IsHidden || journey.fate == Fate::IsReplaced || journey.isHeldAtEnd;
        if (journey.fate == Fate::IsReplaced) schedule.require(journey.firstStill, journey.movesUntil, kReplaceMs);
        schedule.require(journey.movesFrom, hasOwnPace ? schedule.end() : journey.movesUntil, journey.neededMs());
        if (journey.fadesIn || journey.fate == Fate::IsLeftOut)
            schedule.require(journey.firstStill, schedule.end(), kMessageFadeMs);
        if (journey.fate == Fate::IsHidden) schedule.require(journey.movesUntil, schedule.end(), kMessageFadeMs);
        if (journey.fate == Fate::IsLost) schedule.require(journey.movesUntil, schedule.end(), kFallMs);
        if (journey.fate == Fate::Arrives) arrivals.push_back(&journey);
    }
    // The eye has to see which of two messages reaches a server first, however close the race is.
    constexpr double kClearLeadMs = 180, kAllLeadsMs = 540;
    std::ranges::stable_sort(arrivals, {}, &Journey::movesUntil);
    std::vector<std::pair<std::size_t, std::size_t>> races;
    std::map<ActorId, std::size_t> lastArrival;
    for (const Journey* journey : arrivals) {
        const std::size_t before = std::exchange(lastArrival[journey->receiver], journey->movesUntil);
        if (before > 0 && before < journey->movesUntil) races.emplace_back(before, journey->movesUntil);
    }
    for (const auto& [winner, loser] : races)
        schedule.require(winner, loser, std::min(kClearLeadMs, kAllLeadsMs / static_cast<double>(races.size())));
}

bool Journeys::hasEventAt(std::size_t still) const {
    return std::ranges::any_of(m_journeys, [still](const Journey& journey) {
        return journey.firstStill == still || journey.movesUntil == still;
    });
}

QSet<QString> Journeys::continuedAt(std::size_t still) const {
    QSet<QString> things;
    for (auto [one, end] = m_continued.equal_range(still); one != end; ++one) things.insert(one->second);
    return things;
}

bool Journeys::draws(const ShapeGroup& thing) const {
    return isMessageThing(thing) ||
           (!thing.target && !thing.bounds.isEmpty() && m_keys.contains(keys::marked(thing.key)));
}

double Journeys::Journey::distanceAt(const Schedule& schedule, double ms) const {
    const double readyMs = schedule.msOf(movesFrom), startMs = readyMs + delayMs, earliestMs = readyMs + neededMs();
    const double endMs = isHeldAtEnd ? earliestMs : std::max(earliestMs, schedule.msOf(movesUntil));
    const auto shareOf = [ms](double fromMs, double toMs) {
        return ms >= toMs ? 1 : std::max(0.0, (ms - fromMs) / (toMs - fromMs));
    };
    if (ms <= startMs) return 0;
    const Flight::Parts& parts = flight.parts();
    return parts.exit * shareOf(startMs, startMs + exitMs) +
           parts.onRoute * shareOf(startMs + exitMs, endMs - approachMs) +
           parts.approach * shareOf(endMs - approachMs, endMs);
}

// Messages move like the cars of a train: each waits behind those ahead of it, or at its sender. One that has come into
// sight among those behind it stays hidden until it is clear of them.
void Journeys::keepInOrder(std::vector<Traveler>& travelers, const Schedule& schedule) {
    for (auto behind = travelers.begin(); behind != travelers.end(); ++behind) {
        const Journey& own = *behind->journey;
        for (auto ahead = travelers.begin(); ahead != behind && !own.lane.isEmpty() && !behind->isOver; ++ahead) {
            const Journey& other = *ahead->journey;
            if (ahead->isOver || other.due > own.due || other.lane != own.lane) continue;
            // A cell shrinks as it arrives, and only then may the next one close in.
            const bool isArriving = ahead->distance + other.offset() > 0 && 2 * ahead->distance > other.flight.length();
            const double drawn = own.isCell ? other.flight.at(ahead->distance).bounds.width() : 0;
            const double width = isArriving ? drawn : std::max(drawn, other.flight.width());
            const double room = own.isCell ? (width + own.flight.width()) / 2 : kLeastGapPixels;
            const double most = ahead->distance + other.offset() - room - own.offset();
            if (behind->distance <= most) continue;
            if (other.fadesIn && other.firstStill > own.firstStill &&
                own.distanceAt(schedule, schedule.msOf(other.firstStill)) > most - ahead->distance) {
                ahead->isHidden = true;
                continue;
            }
            behind->distance = std::max(0.0, most);
            behind->isHidden = behind->isHidden || (most < 0 && own.firstStill > 0);
        }
    }
}

double Journeys::Journey::opacityAt(const Schedule& schedule, double ms) const {
    const double shownMs = schedule.msOf(firstStill) + delayMs, endMs = schedule.msOf(movesUntil);
    double opacity = fadesIn ? softShareOf(ms, shownMs, std::clamp((endMs - shownMs) / 2, 1.0, kMessageFadeMs)) : 1;
    if (fate == Fate::IsLeftOut) opacity *= 1 - softShareOf(ms, endMs - kMessageFadeMs, kMessageFadeMs);
    if (fate == Fate::IsReplaced) opacity *= 1 - softShareOf(ms, endMs - kReplaceMs, kReplaceMs);
    if (ms < endMs || (fate != Fate::IsLost && fate != Fate::IsHidden)) return opacity;
    const double gone = std::min(1.0, (ms + 1 - endMs) / (fate == Fate::IsLost ? kFallMs : kMessageFadeMs));
    return opacity * (1 - gone * gone);
}

void Journeys::addTo(StageScene& frame, const Schedule& schedule, double ms) const {
    std::vector<Traveler> travelers;
    for (const Journey& journey : m_journeys) {
        const bool isOver = journey.fate != Fate::GoesOn && ms >= schedule.msOf(journey.movesUntil);
        const double sentMs = schedule.msOf(journey.firstStill);
        // One that still waits at its sender is hidden, and holds up those behind it.
        if (ms >= sentMs && !(isOver && journey.fate == Fate::Arrives))
            travelers.push_back({&journey, journey.distanceAt(schedule, ms), isOver, ms < sentMs + journey.delayMs});
    }
    keepInOrder(travelers, schedule);
    for (const Traveler& traveler : travelers) {
        const Journey& journey = *traveler.journey;
        const double opacity = journey.opacityAt(schedule, ms);
        if (traveler.isHidden || opacity == 0) continue;
        ShapeGroup& message = frame.things.emplace_back(journey.flight.at(traveler.distance));
        message.opacity = opacity;
        if (traveler.isOver && journey.fate == Fate::IsLost) message.translate({0, 40 * frame.scale * (1 - opacity)});
    }
}

}  // namespace zab
