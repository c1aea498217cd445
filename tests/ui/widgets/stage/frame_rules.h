// SPDX-License-Identifier: GPL-3.0-or-later
// The five rules that make a frame a true moment of the run. They judge what is drawn by the trace and the things'
// targets, and use nothing of the motion's own plan.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/trace/trace.h"
#include "ui/drawing/scene/keys.h"
#include "ui/drawing/scene/shapes.h"
#include "ui/drawing/theme/server_colors.h"
#include "ui/views/kit/ways.h"
#include "ui/words/text/stage_words.h"

#include <QMap>

#include <map>
#include <set>

namespace zab::tests {

struct Frame {
    const StageScene& picture;
    const StageScene& atRest;  ///< the picture in which the present motion will end
    const ClusterView& view;   ///< the run, which may be ahead of the picture
    const Trace& trace;
    QString caption;
    EventId told = kNoEvent;    ///< the newest event that the caption tells of
    bool flows = false;         ///< Time passes without steps, so a message is drawn only in the middle of its way.
    bool keepsBadge = false;    ///< The badge was true before the step too, so it may come on whenever there is room.
    bool mayBeCrowded = false;  ///< A small or full picture has no room to show that a message has advanced.
    ViewKind kind = ViewKind::Overview;  ///< Only a test that can change the view within a step needs to say it.
};

class FrameRules {
public:
    /// The first fault of each kind.
    QMap<QString, QString> faults;
    int landings = 0;

    /// The next frame need not continue the last one, because the user has interrupted its motion.
    void forgetLastFrame() { m_before.clear(), m_hasLastFrame = false; }
    /// The run has come here in a way that the rules do not describe, such as a jump.
    void skipTo(const ClusterView& view) {
        m_step = view.step, m_stepBegan = m_now = view.now;
        forgetLastFrame();
    }
    void see(const Frame& frame) {
        const bool isNewStep = std::exchange(m_step, frame.view.step) != frame.view.step;
        if (isNewStep) m_stepBegan = std::exchange(m_now, frame.view.now);
        else if (frame.flows) m_stepBegan = m_now = frame.view.now;
        if (isNewStep) m_firstOfStep = m_read;
        if (isNewStep) m_cellsAtStart = m_cellsAtEnd;
        m_cellsAtEnd = cellsOf(frame.atRest);
        if (isNewStep) m_textsAtStart = m_textsAtEnd, m_kindAtStart = m_kindAtEnd;
        m_kindAtEnd = frame.kind;
        m_textsAtEnd.clear();
        for (const ShapeGroup& thing : frame.atRest.things) m_textsAtEnd[thing.key] = textOf(&thing);
        // A paused picture has other labels, so it is laid out anew.
        if (std::exchange(m_plays, frame.view.playing) && !frame.view.playing && !isNewStep) m_before.clear();
        readEnds(frame.trace);
        for (const PacketView& packet : frame.view.packets)
            if (packet.held || packet.departs > frame.view.now) m_held.insert(packet.sequence);
        Sightings now = sightingsIn(frame);
        // A newer vote takes the number of the one that it replaces in its sender's queue.
        std::erase_if(m_before, [&now](const auto& was) {
            return now.contains(was.first) && now.at(was.first).sent.id != was.second.sent.id;
        });
        checkOneMoment(frame, now);
        checkSingleness(frame, now);
        checkQueues(frame, now);
        if (!frame.flows) checkCards(frame);
        if (!frame.flows) checkOwnAcks(frame);
        // The picture of another view does not tell which watches there were before the step.
        if (!frame.flows && m_kindAtStart == m_kindAtEnd) {
            checkSpentWatches(frame);
            checkRequestsArrive(frame, now);
        }
        checkWords(frame, now);
        if (!frame.flows) checkMoves(frame, now);
        if (!frame.flows) checkText(frame, now);
        m_before = frame.flows ? Sightings() : std::move(now);
    }

private:
    struct Sighting {
        const ShapeGroup* thing = nullptr;  ///< It is valid only during its own frame.
        Event sent;
        const Event* end = nullptr;
        QPointF place;
        QPolygonF route;
        double along = 0, opacity = 1;
        bool isSolid = false, isRerouted = false;
        int stillFrames = 0;

        bool isOnItsWay() const { return isSolid && end; }
        bool sharesLaneWith(const Sighting& other) const {
            const bool hasVote =
                sent.message == MessageType::Notification || other.sent.message == MessageType::Notification;
            const bool isNextConnection =
                sent.message == MessageType::Disconnect && other.sent.message == MessageType::ClientConnect;
            return sent.actor == other.sent.actor && sent.peer == other.sent.peer && route == other.route && !hasVote &&
                   !isNextConnection;
        }
    };
    using Sightings = std::map<std::uint64_t, Sighting>;

    void note(const char* rule, const Sighting& seen, const QString& more = {}) {
        const QString kind = QStringLiteral("%1: %2").arg(rule, QString::fromUtf8(messageName(seen.sent.message)));
        if (!faults.contains(kind))
            faults[kind] = QStringLiteral("event %1, step %2 %3").arg(seen.sent.id).arg(m_step).arg(more);
    }

    void readEnds(const Trace& trace) {
        for (m_read = std::max(m_read, trace.firstKept()); m_read < trace.size(); ++m_read)
            if (const Event& e = trace.at(m_read);
                e.kind == EventKind::PacketDelivered || e.kind == EventKind::PacketLost)
                m_ends.try_emplace(static_cast<std::uint64_t>(fields::Packet{e}.number()), e);
    }

    Sightings sightingsIn(const Frame& frame) const {
        Sightings all;
        for (const ShapeGroup& thing : frame.picture.things) {
            if (thing.target.kind != HitKind::Packet || thing.route.isEmpty() || thing.shapes.empty()) continue;
            if (!frame.trace.has(thing.target.event)) continue;
            const auto end = m_ends.find(thing.target.sequence);
            const QPointF place = thing.bounds.center();
            all[thing.target.sequence] = {&thing,
                                          frame.trace.at(thing.target.event),
                                          end == m_ends.end() ? nullptr : &end->second,
                                          place,
                                          thing.route,
                                          distanceAlong(thing.route, place),
                                          thing.opacity,
                                          thing.opacity == 1};
        }
        return all;
    }

    /// Order, and cause first: there is a point in the trace at which exactly these messages are in flight.
    void checkOneMoment(const Frame& frame, const Sightings& now) {
        const Sighting* next = nullptr;
        for (const auto& [number, seen] : now)
            if (seen.isOnItsWay() && (!next || seen.end->id < next->end->id)) next = &seen;
        for (const auto& [number, seen] : now) {
            if (next && seen.isSolid && seen.sent.id > next->end->id) note("Leaves before its cause", seen);
            if (seen.isOnItsWay()) checkEffectWaits(frame, seen);
            const auto was = m_before.find(number);
            const bool falls = was != m_before.end() && seen.place.y() > was->second.place.y() &&
                               seen.place.x() == was->second.place.x() && seen.opacity < was->second.opacity;
            if (seen.end && !seen.isSolid && falls) checkLossFollowsCrash(frame, seen);
        }
        for (const auto& [number, gone] : m_before) {
            const auto end = m_ends.find(number);
            if (!gone.isSolid || now.contains(number) || end == m_ends.end()) continue;
            ++landings;
            if (next && next->end->id < end->second.id) note("Arrives out of order", gone);
        }
    }

    /// One message is in one place, also while it fades from there into another.
    void checkSingleness(const Frame& frame, const Sightings& now) {
        for (const auto& [number, seen] : now) {
            const auto isAlsoIt = [&seen](const ShapeGroup& thing) {
                return thing.key == seen.thing->key && thing.target == seen.thing->target && !thing.shapes.empty();
            };
            if (std::ranges::count_if(frame.picture.things, isAlsoIt) > 1) note("Is drawn twice", seen);
        }
    }

    void checkEffectWaits(const Frame& frame, const Sighting& seen) {
        if (seen.sent.message != MessageType::Ack || seen.end->kind != EventKind::PacketDelivered) return;
        const auto isCheckMark = [](const Shape& shape) { return shape.kind == ShapeKind::Icon; };
        const Zxid zxid = fields::Write{seen.sent}.zxid();
        for (const ShapeGroup& thing : frame.picture.things)
            if (thing.target.kind == HitKind::AckLamp && thing.target.other == seen.sent.actor.server() &&
                thing.target.zxid == zxid && std::ranges::any_of(thing.shapes, isCheckMark) && !isRepeated(frame, seen))
                note("Is counted before it arrives", seen);
    }
    static bool isRepeated(const Frame& frame, const Sighting& ack) {
        return frame.trace.newest({{EventKind::PacketDelivered}, ack.sent.peer, ack.end->id}, [&ack](const Event& e) {
            return e.message == MessageType::Ack && e.peer == ack.sent.actor &&
                   fields::Write{e}.zxid() == fields::Write{ack.sent}.zxid();
        });
    }

    void checkLossFollowsCrash(const Frame& frame, const Sighting& seen) {
        const ServerView* sender = serverIn(frame.view, seen.sent.actor);
        if (seen.end->kind != EventKind::PacketLost || !sender || sender->life != ServerLife::Down) return;
        const Event* crash = frame.trace.newest({{EventKind::ServerCrashed}, seen.sent.actor, frame.trace.size()});
        const ShapeGroup* card = frame.picture.find({HitKind::Server, sender->id});
        if (!card || !crash || crash->time > seen.end->time) return;
        // The card of a server that is no member is plain whether it runs or not, so there the power button tells.
        const ShapeGroup* power = frame.picture.find({HitKind::Power, sender->id});
        const QColor fill = card->shapes.front().fill;
        const bool looksDown = sender->member ? fill == crashedColors(false).fill || fill == crashedColors(true).fill
                                              : !power || power->shapes.front().fill == power->shapes.front().stroke;
        if (!looksDown) note("Drops before its server is down", seen);
    }

    /// Cause first: the leader's own check shows only once its entry is on disk, and no check travels ahead of that.
    void checkOwnAcks(const Frame& frame) {
        for (const ShapeGroup& check : frame.picture.things) {
            const HitTarget& t = check.target;
            const bool isOwn = t.kind == HitKind::AckLamp && t.other == t.server && check.opacity == 1;
            if (textOf(&check) != QLatin1String("check") || !(isOwn || isToken(check))) continue;
            const ShapeGroup* entry =
                frame.picture.find({.kind = HitKind::LogCell, .server = t.server, .zxid = t.zxid});
            const auto isOnWayToLog = [name = zxidWord(t.zxid)](const ShapeGroup& one) {
                return isToken(one) && textOf(&one) == name && !one.shapes.front().dash.isEmpty();
            };
            if (isToken(check) || (entry && entry->opacity == 1 && !entry->shapes.front().dash.isEmpty()) ||
                (!entry && std::ranges::any_of(frame.picture.things, isOnWayToLog)))
                faults.insert(QStringLiteral("An ACK comes before its write is on disk"),
                              QStringLiteral("step %1").arg(m_step));
        }
    }

    /// Cause first: no server has a waiter's watch whose request is still on its client's wire.
    void checkRequestsArrive(const Frame& frame, const Sightings& now) {
        for (const auto& [number, seen] : now) {
            if (seen.sent.message != MessageType::ClientRequest || !seen.isOnItsWay()) continue;
            const Event* set = frame.trace.newest(
                {{EventKind::WatchSet}, seen.sent.peer, frame.trace.size(), seen.end->id},
                [&seen](const Event& e) { return e.peer == seen.sent.actor && e.time == seen.end->time; });
            const QString key =
                set ? keyOf("lock watch", frame.trace.text(set->text), set->peer.client().value) : QString();
            if (const ShapeGroup* watch = set ? findBy(frame.picture.things, key, &ShapeGroup::key) : nullptr;
                watch && watch->opacity == 1 && !m_textsAtStart.contains(key))
                note("A watch is drawn before the arrival of", seen);
        }
    }

    /// Cause first: a watch is not spent while its znode still looks as it did before the step.
    void checkSpentWatches(const Frame& frame) {
        for (const ShapeGroup& band : frame.picture.things) {
            if (band.target.kind != HitKind::Watch || band.key != keys::watches(band.target.path, WatchBand::Spent) ||
                m_textsAtStart.contains(band.key) || !m_textsAtStart.contains(keys::znode(band.target.path)))
                continue;
            const QString key = keys::znode(band.target.path), before = m_textsAtStart.value(key);
            if (before != m_textsAtEnd.value(key) &&
                before == textOf(findBy(frame.picture.things, key, &ShapeGroup::key)))
                faults.insert(QStringLiteral("A watch is spent before its znode changes"),
                              QStringLiteral("step %1: %2 still says %3, and not %4")
                                  .arg(m_step)
                                  .arg(key, before, m_textsAtEnd.value(key)));
        }
    }

    /// What fills a client's card at rest is on that card in motion too.
    void checkCards(const Frame& frame) {
        for (const ShapeGroup& part : frame.picture.things) {
            if (part.target.kind != HitKind::RecipePart || part.opacity < 0.5 || part.shapes.empty()) continue;
            const HitTarget client{.kind = HitKind::Client, .client = part.target.client};
            const ShapeGroup *card = frame.picture.find(client), *cardAtRest = frame.atRest.find(client);
            const ShapeGroup* partAtRest = frame.atRest.find(part.target);
            if (!card || !cardAtRest || !partAtRest || !cardAtRest->bounds.contains(partAtRest->bounds.center()))
                continue;
            if (card->opacity == 1 && !card->bounds.contains(part.bounds.center()))
                faults.insert(QStringLiteral("A card leaves its parts behind"),
                              QStringLiteral("step %1: %2").arg(m_step).arg(part.key));
        }
    }

    /// Order: nothing passes another thing on its link, and the cells of a queue do not overlap.
    void checkQueues(const Frame& frame, const Sightings& now) {
        const double em = 16 * frame.picture.scale;
        for (const auto& [first, ahead] : now)
            for (const auto& [second, behind] : now) {
                if (ahead.sent.id >= behind.sent.id || !ahead.isSolid || !behind.isSolid) continue;
                if (!ahead.sharesLaneWith(behind) || !isOnRoute(ahead, em) || !isOnRoute(behind, em)) continue;
                // A message on a new connection really does overtake those that the old one holds up.
                if (arrivalOf(behind, frame) < arrivalOf(ahead, frame) ||
                    (m_held.contains(first) && !m_held.contains(second)))
                    continue;
                if (behind.along > ahead.along + 1) note("Overtakes", behind);
                const QRectF overlap = ahead.thing->bounds & behind.thing->bounds;
                if (ahead.thing->queue != 0 && behind.thing->queue == ahead.thing->queue && overlap.width() > 0.2 * em)
                    note("Overlaps the cell ahead", behind,
                         QStringLiteral("behind event %1, which is %2 em wide, by %3 em")
                             .arg(ahead.sent.id)
                             .arg(ahead.thing->bounds.width() / em)
                             .arg(overlap.width() / em));
            }
    }
    static SimTime arrivalOf(const Sighting& seen, const Frame& frame) {
        const PacketView* packet = findBy(frame.view.packets, seen.thing->target.sequence, &PacketView::sequence);
        if (packet) return packet->held ? kNever : packet->due;
        return seen.end && seen.end->kind == EventKind::PacketDelivered ? seen.end->time : kNever;
    }
    static bool isOnRoute(const Sighting& seen, double em) {
        return QLineF(pointAlong(seen.route, seen.along), seen.place).length() < 0.1 * em;
    }

    /// Words wait: the caption and the badge tell of nothing that is still on its way, and the counts agree with them.
    void checkWords(const Frame& frame, const Sightings& now) {
        const bool continues = std::exchange(m_hasLastFrame, true);
        const bool isNewCaption = std::exchange(m_caption, frame.caption) != frame.caption && continues;
        const QString badge = textOf(findKind(frame.picture, HitKind::Badge));
        const bool isNewBadge = std::exchange(m_badge, badge) != badge && continues && !badge.isEmpty() &&
                                badge == textOf(findKind(frame.atRest, HitKind::Badge));
        bool isBehind = false;
        for (const auto& [number, seen] : now) {
            if (!seen.isOnItsWay() || frame.flows) continue;
            isBehind = true;
            if (seen.end->id <= frame.told)
                note("The caption is ahead of", seen, frame.caption + QStringLiteral(" (event %1)").arg(frame.told));
            if (isNewBadge && !frame.keepsBadge) note("The badge is ahead of", seen, badge);
        }
        const bool isOfThisStep = frame.told >= m_firstOfStep && frame.view.subject.end == frame.view.step;
        if (isNewCaption && isOfThisStep && !isBehind && !frame.flows) checkCounts(frame);
    }

    void checkCounts(const Frame& frame) {
        for (const ShapeGroup& thing : frame.picture.things) {
            const HitKind kind = thing.target.kind;
            if (kind != HitKind::Proposal && kind != HitKind::Tally && kind != HitKind::RecipePart) continue;
            const ShapeGroup* last = findBy(frame.atRest.things, thing.key, &ShapeGroup::key);
            if (last && thing.opacity == 1 && textOf(last) != textOf(&thing))
                faults.insert(
                    QStringLiteral("The caption is ahead of a count"),
                    QStringLiteral("step %1: '%2' under '%3'").arg(m_step).arg(frame.caption, textOf(&thing)));
        }
    }
    static const ShapeGroup* findKind(const StageScene& scene, HitKind kind) {
        const auto found = std::ranges::find_if(
            scene.things, [kind](const ShapeGroup& thing) { return thing.target.kind == kind && thing.opacity > 0; });
        return found == scene.things.end() ? nullptr : &*found;
    }
    static QString textOf(const ShapeGroup* thing) {
        QString text;
        for (std::size_t i = 0; thing && i < thing->shapes.size(); ++i) text += thing->shapes[i].text;
        return text;
    }

    /// No parking, and own lane: a message sets out from its sender's end, and then keeps moving toward the other.
    void checkMoves(const Frame& frame, Sightings& now) {
        constexpr int kParkedFrames = 8;
        const double em = 16 * frame.picture.scale;
        const auto hasMoved = [this](const auto& one) {
            const auto was = m_before.find(one.first);
            return was != m_before.end() && one.second.isSolid && was->second.place != one.second.place;
        };
        const bool isAnyMoving = std::ranges::any_of(now, hasMoved);
        for (auto& one : now) {
            auto& [number, seen] = one;
            const auto was = m_before.find(number);
            if (was == m_before.end()) continue;
            // A message whose wire has moved fades in where it will rest.
            seen.isRerouted = was->second.route != seen.route || (was->second.isRerouted && !hasMoved(one));
            if (!seen.isSolid || !was->second.isSolid || seen.isRerouted) continue;
            const bool hasLeftRoute = was->second.along > lengthOf(seen.route) - em;
            if (seen.along < was->second.along - 0.5 * em && !hasLeftRoute && isOnRoute(seen, 3 * em))
                note("Runs backward", seen, QStringLiteral("%1 after %2").arg(seen.along).arg(was->second.along));
            if (hasMoved(one) || !mustMove(frame, seen, now)) continue;
            seen.stillFrames = was->second.stillFrames + (isAnyMoving ? 1 : 0);
            if (seen.stillFrames == kParkedFrames)
                note("Parks", seen, QStringLiteral("at %1 of %2").arg(seen.along).arg(lengthOf(seen.route)));
        }
    }

    /// A fault may hold a message, and one on a slow link covers too little of its way in a step to be seen moving.
    bool mustMove(const Frame& frame, const Sighting& seen, const Sightings& now) const {
        const auto isAhead = [&seen](const auto& other) {
            return other.second.sent.id < seen.sent.id && other.second.sharesLaneWith(seen);
        };
        if (std::ranges::any_of(now, isAhead) || !hasRoom(frame, seen, now)) return false;
        if (frame.mayBeCrowded && !isOnItsWayInPicture(frame, seen)) return false;
        const SimTime arrival = arrivalOf(seen, frame);
        if (arrival == kNever || m_held.contains(seen.thing->target.sequence)) return false;
        const SimTime passed = std::min(arrival, m_now) - std::max(m_stepBegan, seen.sent.time);
        return passed.us > (arrival - seen.sent.time).us / 20;
    }

    /// It arrives in this step, or the picture at rest has it farther along.
    static bool isOnItsWayInPicture(const Frame& frame, const Sighting& seen) {
        const ShapeGroup* atRest = frame.atRest.find(seen.thing->target);
        if (!atRest) return seen.end && seen.end->kind == EventKind::PacketDelivered;
        return distanceAlong(seen.route, atRest->bounds.center()) > seen.along + 16 * frame.picture.scale;
    }

    /// A picture at rest has to be readable, so messages that fill half of their link cannot advance in it.
    /// Neither can one that has another beside it where the clients' wires run together.
    bool hasRoom(const Frame& frame, const Sighting& seen, const Sightings& now) const {
        const auto isInTheWay = [&](const auto& other) {
            return &other.second != &seen &&
                   QLineF(other.second.place, seen.place).length() < 2.5 * seen.thing->bounds.height();
        };
        const bool isOnWire = seen.sent.actor.isClient() || seen.sent.peer.isClient();
        if (isOnWire && std::ranges::any_of(now, isInTheWay)) return false;
        const QLineF chord(seen.route.first(), seen.route.last());
        const bool isLevel = std::abs(chord.dx()) > std::abs(chord.dy());
        const QRectF lane = seen.route.boundingRect() +
                            QMarginsF(1, 1, 1, 1) * ((seen.thing->queue != 0 ? 8 : 24) * frame.picture.scale);
        const auto isFilledIn = [&](const std::vector<QRectF>& cells) {
            double filled = 0;
            for (const QRectF& cell : cells)
                if (lane.contains(cell.center())) filled += isLevel ? cell.width() : cell.height();
            return filled > lengthOf(seen.route) / 2;
        };
        return !isFilledIn(m_cellsAtStart) && !isFilledIn(cellsOf(frame.atRest));
    }
    static std::vector<QRectF> cellsOf(const StageScene& scene) {
        std::vector<QRectF> cells;
        for (const ShapeGroup& thing : scene.things)
            if (thing.target.kind == HitKind::Packet || thing.queue != 0) cells.push_back(thing.bounds);
        return cells;
    }

    static bool isToken(const ShapeGroup& thing) { return thing.key.isEmpty() && !thing.route.isEmpty(); }

    /// Own lane: a message crosses no text that stays. It may leave and enter things that have some.
    void checkText(const Frame& frame, const Sightings& now) {
        const double em = 16 * frame.picture.scale;
        for (const auto& [number, seen] : now) {
            const QRectF body = seen.thing->bounds - QMarginsF(1, 1, 1, 1) * (0.2 * em);
            if (!seen.isSolid || !isOnRoute(seen, em) || !body.isValid()) continue;
            for (const ShapeGroup& thing : frame.picture.things) {
                if (&thing == seen.thing) break;  // The message passes behind the rest.
                ActorId owner = thing.target.kind == HitKind::Server ? thing.target.server : ServerId();
                if (thing.target.kind == HitKind::Client) owner = thing.target.client;
                const bool isEnd = owner == seen.sent.actor || owner == seen.sent.peer;
                if (thing.target.kind == HitKind::Packet || thing.opacity < 1 || isEnd || isToken(thing)) continue;
                for (const Shape& shape : thing.shapes)
                    if (shape.kind == ShapeKind::Label && shape.rect.contains(seen.place))
                        note("Crosses text", seen, thing.key + QStringLiteral(" says ") + shape.text);
            }
        }
    }

    std::map<std::uint64_t, Event> m_ends;  ///< the arrival or the loss of each packet
    std::set<std::uint64_t> m_held;         ///< These have waited at a cut, or to be sent again.
    std::vector<QRectF> m_cellsAtStart, m_cellsAtEnd;
    QMap<QString, QString> m_textsAtStart, m_textsAtEnd;
    ViewKind m_kindAtStart = ViewKind::Overview, m_kindAtEnd = ViewKind::Overview;
    bool m_plays = false, m_hasLastFrame = true;
    EventId m_read = 0, m_firstOfStep = 0;
    Sightings m_before;
    std::int64_t m_step = -1;
    SimTime m_stepBegan, m_now;
    QString m_caption, m_badge;
};

}  // namespace zab::tests
