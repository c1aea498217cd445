// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/motion/motion.h"

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/trace/event_fields.h"
#include "ui/views/motion/tokens.h"

#include <algorithm>
#include <map>

namespace zab {
namespace {

constexpr double kHopMs = 650, kShortestLegMs = 380, kLongestLegMs = 880, kGlideMs = 500, kFadeMs = 220;
constexpr double kEmsPerSecond = 30;
constexpr std::size_t kMostStills = 7, kMostHandovers = 40;
/// After a longer stretch of the run, the things simply glide to their new places.
constexpr EventId kLongestTold = 4000;

/// The speed is even, apart from a soft start and a soft end.
double progressOf(double ms, double startMs, double endMs) {
    constexpr double kRamp = 0.2, kSpeed = 1 / (1 - kRamp);
    if (ms >= endMs || ms <= startMs) return ms >= endMs ? 1 : 0;
    const double time = (ms - startMs) / (endMs - startMs), nearEnd = std::min(time, 1 - time);
    const double way = kSpeed * (nearEnd < kRamp ? nearEnd * nearEnd / (2 * kRamp) : nearEnd - kRamp / 2);
    return time < 0.5 ? way : 1 - way;
}

QRectF rectBetween(const QRectF& a, const QRectF& b, double t) {
    return {a.topLeft() + (b.topLeft() - a.topLeft()) * t, a.size() + (b.size() - a.size()) * t};
}

bool hasSameShapes(const ShapeGroup& a, const ShapeGroup& b) {
    return std::ranges::equal(a.shapes, b.shapes, [](const Shape& x, const Shape& y) {
        return x.kind == y.kind && x.points.size() == y.points.size();
    });
}

/// The thing keeps its words and its colors on the way to its next place.
void glideToward(ShapeGroup& thing, const ShapeGroup& next, double t) {
    const QPointF shift = (next.bounds.topLeft() - thing.bounds.topLeft()) * t;
    if (!hasSameShapes(thing, next)) return thing.translate(shift);
    thing.bounds = rectBetween(thing.bounds, next.bounds, t);
    for (std::size_t i = 0; i < thing.shapes.size(); ++i) {
        Shape& shape = thing.shapes[i];
        const Shape& goal = next.shapes[i];
        // A label is clipped to its rectangle, so it must keep its size.
        if (shape.kind == ShapeKind::Rect) shape.rect = rectBetween(shape.rect, goal.rect, t);
        else if (shape.text == goal.text) shape.rect.moveCenter(rectBetween(shape.rect, goal.rect, t).center());
        else shape.rect.translate(shift);
        if (shape.points == goal.points) continue;
        for (qsizetype k = 0; k < shape.points.size(); ++k) shape.points[k] += (goal.points[k] - shape.points[k]) * t;
    }
}

/// `absence` goes from 0, in its place, to 1, at `end` and invisible.
void makePartlyAbsent(ShapeGroup& thing, QPointF end, double absence) {
    const QPointF way = end - thing.bounds.center();
    thing.translate(way * absence);
    thing.opacity *= 1 - (way.manhattanLength() > 2 * thing.bounds.height() ? std::max(0.0, 4 * absence - 3) : absence);
}

/// The halo of the last step is not worth waiting for.
bool isHalo(const ShapeGroup& thing) { return thing.key.startsWith(QLatin1String("focus ")); }

/// Whether the thing says or shows something else now, apart from the step's highlight.
bool hasChanged(const ShapeGroup* before, const ShapeGroup& after) {
    return !before || !std::ranges::equal(before->shapes, after.shapes, {}, &Shape::text, &Shape::text);
}

QString identityOf(const ShapeGroup& message) {
    return QString::number(message.target.sequence) + keys::paneOf(message.key);
}

const ShapeGroup* sameMessageIn(const KeyedScene& scene, const ShapeGroup& message) {
    const ShapeGroup* same = scene.find(message.key);
    return same && isMessageThing(*same) && same->target.sequence == message.target.sequence ? same : nullptr;
}

/// Cards that cross each other on their way into another view would only confuse, so they fade there instead. So do
/// the messages.
std::shared_ptr<const StageScene> withoutFarMoves(StageScene scene, const StageScene& next) {
    const KeyedScene later(next);
    for (ShapeGroup& thing : scene.things) {
        const ShapeGroup* same = later.find(thing.key);
        const bool staysNear =
            same && (same->extent().topLeft() - thing.extent().topLeft()).manhattanLength() < 3 * later.em();
        if (staysNear && !isMessageThing(thing)) continue;
        thing.key.prepend(QLatin1String("old:"));
        thing.target = {};
        thing.route.clear();
    }
    return std::make_shared<const StageScene>(std::move(scene));
}

}  // namespace

/// What became of the messages within the motion, by the event that has sent each.
struct Motion::Fates {
    std::map<EventId, const Event*> ends;

    Fates(const Trace& trace, EventId first) {
        for (EventId id = first; id < trace.size(); ++id) {
            const Event& e = trace.at(id);
            if (e.kind == EventKind::PacketDelivered || e.kind == EventKind::PacketLost)
                ends.try_emplace(fields::Packet{e}.number(), &e);
        }
    }
    const Event* endOf(const ShapeGroup& message) const {
        const auto end = ends.find(static_cast<EventId>(message.target.sequence));
        return end == ends.end() ? nullptr : end->second;
    }
    /// Whether the message would never be seen without the still `here`.
    bool isOnlyIn(const ShapeGroup& message, const KeyedScene& before, const KeyedScene& after) const {
        const Event* end = isMessageThing(message) ? endOf(message) : nullptr;
        return end && end->kind == EventKind::PacketDelivered && !sameMessageIn(before, message) &&
               !sameMessageIn(after, message);
    }
};

std::vector<Still> stillsInside(const Keyframe& earlier, std::int64_t end, const std::vector<Keyframe>& keyframes,
                                const SceneBuilder& build) {
    std::vector<Still> stills{{std::make_shared<const StageScene>(build(earlier)), earlier.trace.size()}};
    for (const Keyframe& keyframe : keyframes)
        if (keyframe.view->step > earlier.view->step && keyframe.view->step < end)
            stills.push_back({std::make_shared<const StageScene>(build(keyframe)), keyframe.trace.size()});
    return stills;
}

Motion::Motion(Still from, std::vector<Still> inside, Still to, const Trace& trace) {
    std::vector<Still> stills = std::move(inside);
    stills.insert(stills.begin(), std::move(from));
    stills.push_back(std::move(to));
    const EventId first = stills.front().events;
    const bool isTold = first >= trace.firstKept() && first <= trace.size() && trace.size() - first <= kLongestTold;
    const Fates fates(trace, isTold ? first : trace.size());
    // The past of another view is worth showing only for the messages that travel in it.
    const auto travelsOn = [&fates](const ShapeGroup& thing) { return isMessageThing(thing) && fates.endOf(thing); };
    if (stills.size() > 2 && stills[1].isOtherView && std::ranges::none_of(stills[1].scene->things, travelsOn)) {
        stills.erase(stills.begin() + 1);
        stills[1].isOtherView = true;
    }
    for (std::size_t i = 1; i < stills.size(); ++i)
        if (stills[i].isOtherView) stills[i - 1].scene = withoutFarMoves(*stills[i - 1].scene, *stills[i].scene);
    std::vector<KeyedScene> scenes;
    scenes.reserve(stills.size());
    for (const Still& still : stills) scenes.emplace_back(*still.scene);
    for (std::size_t i = 0; i < stills.size(); ++i) {
        const bool isEnd = i == 0 || i + 1 == stills.size();
        const bool changesView = !isEnd && (stills[i].isOtherView || stills[i + 1].isOtherView);
        const auto isOnlyHere = [&](const ShapeGroup& thing) {
            return fates.isOnlyIn(thing, m_stages.back().things, scenes[i + 1]);
        };
        if (!isEnd && !changesView && std::ranges::none_of(stills[i].scene->things, isOnlyHere)) continue;
        if (m_stages.size() == kMostStills) m_stages.erase(m_stages.begin() + 1);
        m_stages.push_back(
            {stills[i].scene, std::move(scenes[i]), isTold ? stills[i].events : trace.size(), stills[i].isOtherView});
        if (i > 0)
            m_stages.back().fedServers = serversFedAmong(trace, m_stages.rbegin()[1].events, m_stages.back().events);
    }
    QSet<QString> seen;
    for (std::size_t i = 0; i < m_stages.size(); ++i) {
        for (const ShapeGroup& thing : m_stages[i].still->things) {
            if (!isMessageThing(thing) || seen.contains(identityOf(thing))) continue;
            seen.insert(identityOf(thing));
            m_messageKeys.insert(thing.key);
            addMessage(thing, i, fates, trace);
        }
        if (i > 0) addHandovers(i, trace);
    }
    schedule();
}

// --- Who travels where -----------------------------------------------------------------------------------------------

// A watch is gone once it has fired, so the origin may be only in the stage before.
FlightEnd Motion::originOf(const ShapeGroup& message, const Event& sent, std::size_t born, const Trace& trace) {
    const Anchors origins = originsOfMessage(sent, trace);
    const FlightEnd present = endOfMessage(message, origins, m_stages[born].things, false);
    const FlightEnd gone = endOfMessage(message, origins, m_stages[born - 1].things, false);
    if (present.kind == FlightEnd::Kind::Same || gone.kind != FlightEnd::Kind::Same) return present;
    m_stages[born - 1].leaving.insert(gone.thing->key);
    return gone;
}

void Motion::addMessage(const ShapeGroup& message, std::size_t born, const Fates& fates, const Trace& trace) {
    using Kind = Track::Kind;
    const std::size_t last = m_stages.size() - 1;
    std::size_t seenLast = last;
    while (!sameMessageIn(m_stages[seenLast].things, message) && seenLast > born) --seenLast;
    const ShapeGroup* newest = sameMessageIn(m_stages[seenLast].things, message);
    if (!newest) newest = &message;
    const Event* end = seenLast == last ? nullptr : fates.endOf(message);
    const Event* sent = trace.has(message.target.event) ? &trace.at(message.target.event) : nullptr;
    if (sent && sent->kind != EventKind::PacketSent) sent = nullptr;
    const FlightEnd here{FlightEnd::Kind::Place, &message};
    const auto addAtRest = [&](Kind kind, std::size_t lastStage) {
        m_tracks.push_back({Flight(message, here, here, m_stages[born].things), kind, born, lastStage});
    };
    if (seenLast < last && (!end || end->kind == EventKind::PacketLost)) {
        if (born == 0) addAtRest(end ? Kind::Drops : Kind::Vanishes, 1);
        return;
    }
    if (born == last && m_stages[born - 1].events == m_stages[born].events) return addAtRest(Kind::Appears, 0);

    const bool fadesIn = born > 0 && m_stages[born].isOtherView && message.target.event < m_stages[born - 1].events;
    FlightEnd from = born == 0 || fadesIn ? here : FlightEnd();
    if (born > 0 && sent && !fadesIn) from = originOf(message, *sent, born, trace);
    std::size_t landing = 0;
    FlightEnd to{FlightEnd::Kind::Place, newest};
    if (end) {
        for (landing = seenLast + 1; landing < last && m_stages[landing].events <= end->id;) ++landing;
        Stage& stage = m_stages[landing];
        to = endOfMessage(*newest, sent ? resultsOfMessage(*sent, end, trace) : Anchors(), stage.things, true);
        // A notification keeps its key in the queue of its client's EventThread.
        if (const ShapeGroup* heir = stage.things.find(message.key); heir && !isMessageThing(*heir))
            to = {FlightEnd::Kind::Same, heir};
        if (to.kind == FlightEnd::Kind::Same) stage.landed.insert(to.thing->key);
    }
    m_tracks.push_back(
        {Flight(*newest, from, to, m_stages[seenLast].things), Kind::Travels, born, landing, newest->queue});
    m_tracks.back().fadesIn = fadesIn;
    if (born == 0 || !sent || fadesIn) return;
    // A server applies a write before it replies or fires a watch. A quorum is seen before its COMMITs cover it.
    if (sent->actor.isServer() && sent->peer.isClient()) m_tracks.back().waitsForValuesOf = sent->actor.server();
    if (sent->message == MessageType::Commit && from.kind == FlightEnd::Kind::Same) m_tracks.back().delayMs = kFadeMs;
}

void Motion::addHandovers(std::size_t stage, const Trace& trace) {
    const KeyedScene &before = m_stages[stage - 1].things, &after = m_stages[stage].things;
    std::vector<Handover> handovers = handoversAmong(trace, m_stages[stage - 1].events, m_stages[stage].events);
    if (handovers.empty() || handovers.size() > kMostHandovers) return;
    std::ranges::reverse(handovers);  // Of several that lead to one thing, the newest has made it what it is.
    const auto add = [&](const Handover& handover, const ShapeGroup* result) {
        if (result && hasChanged(before.find(result->key), *result)) addHandover(handover, *result, stage);
    };
    for (const Handover& handover : handovers) {
        for (const Anchor& anchor : handover.results)
            for (const char* pane : {"", "@0", "@1", "@2", "@3"})
                add(handover, after.find(anchor.key + QLatin1String(pane)));
        if (!handover.valuesOf) continue;
        for (const ShapeGroup& thing : after.scene().things)
            if (thing.target.kind == HitKind::Value && thing.target.server == handover.valuesOf) add(handover, &thing);
    }
}

void Motion::addHandover(const Handover& handover, const ShapeGroup& result, std::size_t stage) {
    using Kind = FlightEnd::Kind;
    Stage& after = m_stages[stage];
    if (after.landed.contains(result.key) || result.shapes.empty()) return;
    for (const Anchor& anchor : handover.origins) {
        const QString key = anchor.key + keys::paneOf(result.key);
        const ShapeGroup* origin =
            after.things.find(key) ? after.things.find(key) : m_stages[stage - 1].things.find(key);
        if (!origin || origin->shapes.empty()) continue;
        if (bodyOf(*origin).intersects(bodyOf(result))) return;
        const bool enters = handover.valuesOf || handover.results.front().isContainer;
        const auto endAt = [&handover](const ShapeGroup& thing, bool isContainer) {
            if (isContainer && handover.way == Handover::Way::Straight) return FlightEnd();
            return FlightEnd{isContainer ? Kind::Container : Kind::Same, &thing};
        };
        const double em = after.things.em();
        const bool isWords = handover.valuesOf && result.shapes.front().kind == ShapeKind::Label;
        const ShapeGroup token = isWords ? valueTagOf(*origin, result, em) : tokenOf(handover, *origin, result, em);
        const FlightEnd to = isWords ? FlightEnd{Kind::Place, &token} : endAt(result, enters);
        Track track{.flight = Flight(token, endAt(*origin, anchor.isContainer), to, after.things), .firstStage = stage};
        track.bringsValueOf = handover.valuesOf;
        track.awaitedKeys = {result.key};
        const QString counter = handover.counter + keys::paneOf(result.key);
        if (!handover.counter.isEmpty() && m_stages[stage - 1].things.find(counter)) track.awaitedKeys << counter;
        m_tracks.push_back(std::move(track));
        after.landed.insert(result.key);
        return;
    }
}

// --- When ------------------------------------------------------------------------------------------------------------

/// A log entry that only comes into sight must not seem to be copied from the leader.
bool Motion::comesByRoute(const ShapeGroup& thing, const Stage& stage) {
    const bool isOfLog = thing.target.kind == HitKind::LogCell || thing.target.kind == HitKind::Snapshot;
    return !thing.route.isEmpty() && (!isOfLog || stage.fedServers.contains(thing.target.server.value));
}

bool Motion::isMarkOfMessage(const ShapeGroup& thing) const {
    return !thing.target && !thing.bounds.isEmpty() && m_messageKeys.contains(keys::marked(thing.key));
}

/// Returns how long the other things need to make room for the stage.
double Motion::msToSettle(std::size_t stage) const {
    const KeyedScene& after = m_stages[stage].things;
    double ms = 0;
    for (const ShapeGroup& thing : m_stages[stage - 1].still->things) {
        if (thing.key.isEmpty() || thing.shapes.empty() || isMessageThing(thing) || isHalo(thing)) continue;
        const ShapeGroup* next = after.find(thing.key);
        if (!next) ms = std::max(ms, thing.route.isEmpty() ? kFadeMs : kGlideMs);
        else if ((next->bounds.topLeft() - thing.bounds.topLeft()).manhattanLength() > after.em()) return kGlideMs;
    }
    return ms;
}

void Motion::timeTracks() {
    const double em = m_stages.back().things.em();
    for (Track& track : m_tracks) {
        track.neededMs = std::clamp(track.flight.length() / em / kEmsPerSecond * 1000, kShortestLegMs, kLongestLegMs);
        const bool isWholeHop = (track.firstStage > 0 && track.lastStage > 0) || !track.awaitedKeys.isEmpty();
        if (isWholeHop || track.kind == Track::Kind::Drops) track.neededMs = std::max(track.neededMs, kHopMs);
        if (track.kind == Track::Kind::Appears || track.kind == Track::Kind::Vanishes) track.neededMs = kFadeMs;
        if (track.fadesIn) track.delayMs = kFadeMs;
        if (track.kind == Track::Kind::Travels && track.lastStage == 0 && track.flight.length() < 1) track.neededMs = 0;
    }
    for (Track& track : m_tracks)
        for (const Track& value : m_tracks)
            if (track.waitsForValuesOf && value.bringsValueOf == track.waitsForValuesOf &&
                value.firstStage == track.firstStage)
                track.delayMs = value.neededMs;
}

void Motion::schedule() {
    timeTracks();
    for (std::size_t i = 1; i < m_stages.size(); ++i) {
        double& landingMs = m_stages[i].landingMs;
        landingMs = m_stages[i - 1].landingMs + msToSettle(i);
        for (const Track& track : m_tracks)
            if (track.lastStage == i)
                landingMs = std::max(landingMs, m_stages[track.firstStage].landingMs + track.delayMs + track.neededMs);
    }
    const Stage &last = m_stages.back(), &previous = m_stages[m_stages.size() - 2];
    m_durationMs = last.landingMs;
    for (const ShapeGroup& thing : last.still->things)
        if (!thing.key.isEmpty() && !isMessageThing(thing) && !previous.things.find(thing.key) && !last.isOtherView &&
            !last.landed.contains(thing.key))
            m_durationMs = std::max(m_durationMs, last.landingMs + (comesByRoute(thing, last) ? kGlideMs : kFadeMs));
    for (Track& track : m_tracks) {
        track.startMs = m_stages[track.firstStage].landingMs + track.delayMs;
        track.endMs = track.lastStage > 0 ? m_stages[track.lastStage].landingMs : track.startMs + track.neededMs;
        // A message that arrives late waits, instead of creeping all the time.
        if (track.lastStage > 0) track.startMs = std::max(track.startMs, track.endMs - kLongestLegMs);
        m_durationMs = std::max(m_durationMs, track.endMs);
    }
    staggerQueues();
}

// The cells of a queue that would make the same way at the same time go one after the other, in their order.
void Motion::staggerQueues() {
    constexpr double kSpread = 0.35;
    std::map<std::tuple<int, std::size_t, std::size_t>, std::vector<Track*>> trains;
    for (Track& track : m_tracks)
        if (track.queue != 0 && (track.firstStage > 0 || track.lastStage > 0))
            trains[{track.queue, track.firstStage, track.lastStage}].push_back(&track);
    for (const auto& [ends, cars] : trains)
        for (std::size_t i = 0; cars.size() > 1 && i < cars.size(); ++i) {
            const double spreadMs = kSpread * (cars[i]->endMs - cars[i]->startMs);
            const double place = static_cast<double>(i) / static_cast<double>(cars.size() - 1);
            cars[i]->startMs += spreadMs * place;
            cars[i]->endMs -= spreadMs * (1 - place);
        }
}

// --- Frames ----------------------------------------------------------------------------------------------------------

std::optional<ShapeGroup> Motion::thingAt(const ShapeGroup& thing, std::size_t stage, double ms) const {
    if (thing.key.isEmpty()) return thing;
    if (isMessageThing(thing) || isMarkOfMessage(thing)) return std::nullopt;
    const Stage& now = m_stages[stage];
    const ShapeGroup* look = &thing;
    for (const Track& track : m_tracks)
        if (track.firstStage <= stage && ms < track.endMs && track.awaitedKeys.contains(thing.key))
            look = m_stages[track.firstStage - 1].things.find(thing.key);
    if (!look) return std::nullopt;
    ShapeGroup shown = *look;
    if (look != &thing) glideToward(shown, thing, 1);
    const bool isNew = stage > 0 && ms < now.landingMs + kGlideMs && !m_stages[stage - 1].things.find(thing.key);
    if (isNew && !now.isOtherView && !now.landed.contains(thing.key)) {
        const bool travels = comesByRoute(thing, now);
        makePartlyAbsent(shown, travels ? thing.route.first() : thing.bounds.center(),
                         1 - progressOf(ms, now.landingMs, now.landingMs + (travels ? kGlideMs : kFadeMs)));
    }
    if (stage + 1 == m_stages.size()) return shown;
    const Stage& next = m_stages[stage + 1];
    const auto progressIn = [&](double lastMs) {
        return progressOf(ms, std::max(now.landingMs, next.landingMs - lastMs), next.landingMs);
    };
    if (const ShapeGroup* later = next.things.find(thing.key)) glideToward(shown, *later, progressIn(kGlideMs));
    else if (!thing.route.isEmpty()) makePartlyAbsent(shown, thing.route.last(), progressIn(kGlideMs));
    else if (!now.leaving.contains(thing.key)) shown.opacity *= 1 - progressIn(kFadeMs);
    return shown;
}

// One view fades into the other, so that the picture is never blank.
void Motion::addComingView(StageScene& frame, std::size_t stage, double ms) const {
    const Stage& coming = m_stages[stage];
    const double presence = progressOf(ms, coming.landingMs - kFadeMs, coming.landingMs);
    for (const ShapeGroup& thing : coming.still->things)
        if (presence > 0 && !isMessageThing(thing) && !isMarkOfMessage(thing) &&
            !m_stages[stage - 1].things.find(thing.key))
            frame.things.emplace_back(thing).opacity *= presence;
}

void Motion::addTravelers(StageScene& frame, double ms) const {
    for (const Track& track : m_tracks) {
        const bool hasLanded = track.lastStage > 0 ? ms >= m_stages[track.lastStage].landingMs
                                                   : !track.awaitedKeys.isEmpty() && ms >= track.endMs;
        if (hasLanded || ms < m_stages[track.firstStage].landingMs) continue;
        const double progress = progressOf(ms, track.startMs, track.endMs);
        ShapeGroup& traveler = frame.things.emplace_back(track.flight.at(progress));
        const double shownMs = m_stages[track.firstStage].landingMs;
        if (track.fadesIn) traveler.opacity = progressOf(ms, shownMs, shownMs + kFadeMs);
        if (track.kind == Track::Kind::Travels) continue;
        traveler.opacity = track.kind == Track::Kind::Appears ? progress : 1 - progress * progress;
        if (track.kind == Track::Kind::Drops) traveler.translate({0, 40 * frame.scale * progress * progress});
    }
}

StageScene Motion::frameAt(double ms) const {
    if (ms >= m_durationMs) return *m_stages.back().still;
    if (ms <= 0) return *m_stages.front().still;
    std::size_t stage = m_stages.size() - 1;
    while (m_stages[stage].landingMs > ms) --stage;
    const StageScene& still = *m_stages[stage].still;
    StageScene frame{m_stages.back().still->size, m_stages.back().still->scale, {}};
    frame.things.reserve(still.things.size() + m_tracks.size());
    for (const ShapeGroup& thing : still.things)
        if (std::optional<ShapeGroup> shown = thingAt(thing, stage, ms)) frame.things.push_back(*std::move(shown));
    if (stage + 1 < m_stages.size() && m_stages[stage + 1].isOtherView) addComingView(frame, stage + 1, ms);
    addTravelers(frame, ms);
    return frame;
}

}  // namespace zab
