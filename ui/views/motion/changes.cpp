// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/motion/changes.h"
#include "ui/drawing/scene/keys.h"

#include <algorithm>

namespace zab {
namespace {

constexpr double kFadeMs = 220;

/// Between two views, a message leaves the one before it appears in the other.
double fadeMsOf(const ShapeGroup& thing) { return isMessageThing(thing) ? kFadeMs / 2 : kFadeMs; }

bool hasSameShapes(const ShapeGroup& a, const ShapeGroup& b) {
    return std::ranges::equal(a.shapes, b.shapes, [](const Shape& x, const Shape& y) {
        return x.kind == y.kind && x.points.size() == y.points.size();
    });
}

bool isInSamePlace(const ShapeGroup& a, const ShapeGroup& b) {
    const auto stays = [](const Shape& x, const Shape& y) {
        // A shape with other words or another fill is a new mark, and does not grow out of the old one.
        return x.points == y.points && (x.rect == y.rect || x.text != y.text || x.fill != y.fill);
    };
    return a.bounds == b.bounds && (!hasSameShapes(a, b) || std::ranges::equal(a.shapes, b.shapes, stays));
}

void shiftRect(QRectF& rect, const QRectF& from, const QRectF& to, double amount) {
    rect = {rect.topLeft() + (to.topLeft() - from.topLeft()) * amount,
            rect.size() + (to.size() - from.size()) * amount};
}

/// Moves the thing by `amount` times the way between two of its places. Glides that overlap in time simply add up.
void shiftThing(ShapeGroup& thing, const ShapeGroup& from, const ShapeGroup& to, double amount) {
    const QPointF shift = (to.bounds.topLeft() - from.bounds.topLeft()) * amount;
    if (!hasSameShapes(thing, from) || !hasSameShapes(thing, to)) return thing.translate(shift);
    shiftRect(thing.bounds, from.bounds, to.bounds, amount);
    for (std::size_t i = 0; i < thing.shapes.size(); ++i) {
        Shape& shape = thing.shapes[i];
        const Shape &start = from.shapes[i], &goal = to.shapes[i];
        // A label is clipped to its rectangle, so it must keep its size.
        if (shape.kind == ShapeKind::Rect) shiftRect(shape.rect, start.rect, goal.rect, amount);
        else if (start.text == goal.text) shape.rect.translate((goal.rect.center() - start.rect.center()) * amount);
        else shape.rect.translate(shift);
        if (start.points == goal.points) continue;
        for (qsizetype k = 0; k < shape.points.size(); ++k)
            shape.points[k] += (goal.points[k] - start.points[k]) * amount;
    }
}

/// `absence` goes from 0, in its place, to 1, at `end` and invisible.
void makePartlyAbsent(ShapeGroup& thing, QPointF end, double absence) {
    const QPointF way = end - thing.bounds.center();
    thing.translate(way * absence);
    thing.opacity *= 1 - (way.manhattanLength() > 2 * thing.bounds.height() ? std::max(0.0, 4 * absence - 3) : absence);
}

/// The cell that counts the rest of a queue has its route too, but it is no message.
bool hasOwnRoute(const ShapeGroup& thing) {
    return !thing.route.isEmpty() && thing.queue == 0 && !isMessageThing(thing);
}

bool isOfWrite(const ShapeGroup& thing) {
    const HitKind kind = thing.target.kind;
    return kind == HitKind::LogCell || kind == HitKind::AckLamp || kind == HitKind::Proposal ||
           keys::isOfFollowed(thing.key);
}

bool isPartOfServerCard(const ShapeGroup& thing) {
    const HitKind kind = thing.target.kind;
    const bool isLine =
        kind == HitKind::Value && !thing.shapes.empty() && thing.shapes.front().kind == ShapeKind::Label;
    return thing.target.server && (kind == HitKind::Server || kind == HitKind::Power || isLine);
}

/// A thing that has left its parent, as the client at the head of a lock's line does, would glide across its neighbors.
bool hasLeftParent(const ShapeGroup& thing, const Still& from, const Still& to) {
    const ShapeGroup* was = from.find(thing.key);
    if (was && !was->parent.isEmpty() && was->parent != thing.parent) return true;
    const ShapeGroup* parent = to.find(thing.parent);
    return parent && hasLeftParent(*parent, from, to);
}

}  // namespace

Changes::Changes(std::span<const Still> stills, const Trace& trace, const Journeys& journeys,
                 const Handovers& handovers) {
    for (std::size_t i = 0; i < stills.size(); ++i) {
        Change change{stills[i]};
        for (const ShapeGroup& thing : stills[i].scene().things)
            if (!journeys.draws(thing)) change.things.push_back(&thing);
        if (i == 0) {
            m_changes.push_back(std::move(change));
            continue;
        }
        const QSet<QString> ofMessages = journeys.continuedAt(i);
        change.makesRoom =
            std::ranges::any_of(ofMessages, [&](const QString& key) { return !stills[i - 1].find(key); });
        addChange(std::move(change), ofMessages + handovers.resultsAt(i),
                  serversFedAmong(trace, stills[i - 1].events(), stills[i].events()));
    }
}

void Changes::addChange(Change change, const QSet<QString>& continued, const QSet<int>& fedServers) {
    const Change& before = m_changes.back();
    for (const ShapeGroup* thing : change.things) {
        if (thing->key.isEmpty()) continue;
        const ShapeGroup* was = before.still.find(thing->key);
        change.isSeen = change.isSeen || !was || was->shapes != thing->shapes;
        if (was && !isInSamePlace(*was, *thing)) {
            if (hasLeftParent(*thing, before.still, change.still)) change.appearing.insert(thing->key);
            else change.movedFrom[thing->key] = was;
        }
        if (was || continued.contains(thing->key)) continue;
        // A log entry that only comes into sight must not seem to be copied from the leader.
        const bool isOfLog = thing->target.kind == HitKind::LogCell || thing->target.kind == HitKind::Snapshot;
        const bool arrives = hasOwnRoute(*thing) && (!isOfLog || fedServers.contains(thing->target.server.value));
        (arrives ? change.arriving : change.appearing).insert(thing->key);
    }
    for (const ShapeGroup* thing : before.things)
        if (!thing->key.isEmpty() && !change.still.find(thing->key) && !continued.contains(thing->key))
            change.leaving.push_back(thing);
    change.isSeen = change.isSeen || !change.leaving.empty();
    // A part cannot fade on a card that has become too small for it.
    std::erase_if(change.leaving, [&change](const ShapeGroup* thing) {
        const ShapeGroup* parent = thing->parent.isEmpty() ? nullptr : change.still.find(thing->parent);
        return parent && change.movedFrom.contains(thing->parent) &&
               parent->bounds.height() < change.movedFrom[thing->parent]->bounds.height() / 2;
    });
    // When the picture turns to another write, the old one's ACKs and entries must not fade below the new one's name.
    if (std::ranges::any_of(change.leaving, [](const ShapeGroup* thing) { return keys::isOfFollowed(thing->key); })) {
        std::erase_if(change.leaving, [&before](const ShapeGroup* thing) {
            const ShapeGroup* parent = thing->parent.isEmpty() ? nullptr : before.still.find(thing->parent);
            return isOfWrite(*thing) || (parent && isOfWrite(*parent));
        });
        for (const ShapeGroup* thing : change.things)
            if (isOfWrite(*thing)) change.appearing.remove(thing->key);
    }
    if (change.makesRoom)
        std::erase_if(change.leaving, [&change](const ShapeGroup* thing) {
            const auto takesItsPlace = [&](const QString& key) {
                return change.still.find(key)->bounds == thing->bounds;
            };
            const bool isDisplaced = !thing->bounds.isEmpty() &&
                                     std::any_of(change.movedFrom.keyBegin(), change.movedFrom.keyEnd(), takesItsPlace);
            if (isDisplaced) change.displaced.insert(thing->key);
            return isDisplaced;
        });
    m_changes.push_back(std::move(change));
}

Changes::Changes(const Still& from, const Still& to) : m_changes{{from}, {to}}, m_isOtherView(true) {
    Change& change = m_changes.back();
    for (const ShapeGroup& thing : to.scene().things) {
        change.things.push_back(&thing);
        const ShapeGroup* was = from.find(thing.key);
        const bool staysNear =
            was && (was->extent().topLeft() - thing.extent().topLeft()).manhattanLength() < 3 * to.em();
        if (staysNear || (was && isPartOfServerCard(thing))) change.movedFrom[thing.key] = was;
        else change.appearing.insert(thing.key);
    }
    for (const ShapeGroup& thing : from.scene().things)
        if (!change.movedFrom.contains(thing.key)) change.leaving.push_back(&thing);
}

void Changes::askForTime(Schedule& schedule) const {
    for (std::size_t i = 1; i < m_changes.size(); ++i) {
        const Change& change = m_changes[i];
        const bool glides = !change.movedFrom.isEmpty();
        if (glides && change.makesRoom) schedule.require(0, i, kGlideMs);
        const bool travels =
            !change.arriving.isEmpty() ||
            std::ranges::any_of(change.leaving, [](const ShapeGroup* one) { return hasOwnRoute(*one); });
        if (travels || (glides && !change.makesRoom)) schedule.require(i, schedule.end(), kGlideMs);
        if (!change.appearing.isEmpty() || !change.leaving.empty()) schedule.require(i, schedule.end(), kFadeMs);
    }
}

double Changes::Change::glidedAt(double ms, double atMs) const {
    return softShareOf(ms, makesRoom ? atMs - kGlideMs : atMs, kGlideMs);
}

QPointF Changes::Change::wayOfParent(const ShapeGroup& part) const {
    const ShapeGroup* parent = part.parent.isEmpty() ? nullptr : still.find(part.parent);
    if (!parent) return {};
    const ShapeGroup* from = movedFrom.value(part.parent);
    return from ? parent->bounds.center() - from->bounds.center() : wayOfParent(*parent);
}

std::optional<ShapeGroup> Changes::shownAt(const ShapeGroup& thing, std::span<const std::size_t> active,
                                           const Schedule& schedule, double ms) const {
    ShapeGroup shown = thing;
    for (const std::size_t i : active) {
        const Change& change = m_changes[i];
        const double atMs = schedule.msOf(i);
        const bool isPast = atMs <= ms;
        const double glided = change.glidedAt(ms, atMs) - (isPast ? 1 : 0);
        if (const ShapeGroup* from = change.movedFrom.value(thing.key))
            shiftThing(shown, *from, *change.still.find(thing.key), glided);
        else if (!change.still.find(thing.key) || !m_changes[i - 1].still.find(thing.key))
            shown.translate(change.wayOfParent(thing) * glided);
        if (!isPast && change.displaced.contains(thing.key))
            shown.opacity *= 1 - softShareOf(ms, atMs - kGlideMs, kFadeMs);
        if (isPast && change.appearing.contains(thing.key))
            shown.opacity *= softShareOf(ms, atMs + kFadeMs - fadeMsOf(thing), fadeMsOf(thing));
        if (isPast && change.arriving.contains(thing.key) && !thing.route.isEmpty())
            makePartlyAbsent(shown, thing.route.first(), 1 - softShareOf(ms, atMs, kGlideMs));
    }
    return shown.opacity > 0 ? std::optional(std::move(shown)) : std::nullopt;
}

void Changes::addTo(StageScene& frame, const Schedule& schedule, double ms,
                    const QHash<QString, std::size_t>& awaited) const {
    const std::size_t now = schedule.stillAt(ms);
    std::vector<std::size_t> active;
    for (std::size_t i = 1; i < m_changes.size(); ++i)
        if (std::abs(schedule.msOf(i) - ms) < kGlideMs) active.push_back(i);
    std::vector<ShapeGroup> inFront;
    for (const ShapeGroup* thing : m_changes[now].things) {
        std::optional<ShapeGroup> shown;
        if (const auto still = awaited.find(thing->key); still == awaited.end()) {
            shown = shownAt(*thing, active, schedule, ms);
        } else if (const ShapeGroup* earlier = m_changes[*still].still.find(thing->key)) {
            ShapeGroup unchanged = *earlier;
            shiftThing(unchanged, *earlier, *thing, 1);
            shown = shownAt(unchanged, active, schedule, ms);
        }
        if (!shown) continue;
        const bool passesOthers =
            m_isOtherView ? isPartOfServerCard(*thing) : hasOwnRoute(*thing) && shown->bounds != thing->bounds;
        (passesOthers ? inFront : frame.things).push_back(*std::move(shown));
    }
    for (const auto& [key, still] : awaited.asKeyValueRange())
        if (const ShapeGroup* earlier = m_changes[still].still.find(key); earlier && !m_changes[now].still.find(key))
            inFront.push_back(*earlier);
    for (const std::size_t i : active)
        for (const ShapeGroup* thing : m_changes[i].leaving) {
            if (i > now || (!m_isOtherView && m_changes[now].still.find(thing->key))) continue;
            const bool travels = hasOwnRoute(*thing) && !m_isOtherView;
            const double absence = softShareOf(ms + 1, schedule.msOf(i), travels ? kGlideMs : fadeMsOf(*thing));
            if (absence == 1) continue;
            ShapeGroup& ghost = frame.things.emplace_back(*thing);
            makePartlyAbsent(ghost, travels ? thing->route.last() : thing->bounds.center(), absence);
            ghost.translate(m_changes[i].wayOfParent(*thing) * m_changes[i].glidedAt(ms, schedule.msOf(i)));
        }
    std::ranges::move(inFront, std::back_inserter(frame.things));
}

}  // namespace zab
