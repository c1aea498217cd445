// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/marks.h"

#include "engine/runs/compare/difference.h"
#include "engine/simulator/world/click.h"
#include "ui/drawing/scene/shape_builder.h"
#include "ui/drawing/theme/server_colors.h"
#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/parts.h"
#include "ui/words/text/difference_words.h"
#include "ui/words/text/fault_words.h"

namespace zab {
namespace {

/// A line of text on a card, which has other lines close above and below it.
bool isBareText(const ShapeGroup& thing) {
    return thing.target.kind == HitKind::Value && !thing.shapes.empty() &&
           thing.shapes.front().kind == ShapeKind::Label;
}

/// The ring is a thing of its own, so that it does not change the shapes that the motion matches.
ShapeGroup ringAround(const ShapeGroup& thing, const char* why, const QColor& color, double scale) {
    ShapeGroup ring;
    ring.key = keys::mark(why, thing.key);
    ring.bounds = thing.bounds;
    Shape& shape = ring.shapes.emplace_back();
    shape.stroke = color;
    shape.strokeWidth = 3 * scale;
    if (isBareText(thing)) {
        shape.rect = thing.bounds.adjusted(-1.5 * scale, 0.5 * scale, 1.5 * scale, 0);
        shape.radius = 3 * scale;
        shape.strokeWidth = 1.75 * scale;
    } else if (thing.path.isEmpty()) {
        const double gap = (thing.bounds.height() > 64 * scale ? 4.5 : 2) * scale;
        shape.rect = thing.bounds.adjusted(-gap, -gap, gap, gap);
        shape.radius = gap + (thing.shapes.empty() ? 0 : thing.shapes.front().radius);
    } else {
        shape.kind = ShapeKind::Polyline;
        shape.points = thing.path;
    }
    return ring;
}

/// Every color and every kind of edge already stands for a state, so a difference gets a sign: ≠ on a disk.
ShapeGroup differenceSignOn(const ShapeGroup& thing, const Theme& theme, double scale) {
    const HitKind kind = thing.target.kind;
    const bool isCard = kind == HitKind::Server || kind == HitKind::Client || kind == HitKind::RecipePart;
    const double radius = (isCard ? 13 : 9) * scale;
    const QRectF& box = thing.bounds;
    QPointF center = box.topLeft();
    // Beside the id, it cannot be taken for the sign of the card above.
    if (isCard)
        center = {std::max(radius, center.x() - 0.6 * radius), center.y() + std::min(box.height() / 2, 19 * scale)};
    else if (isBareText(thing)) center = {box.right() + radius, box.center().y()};
    else if (kind == HitKind::Value) center = {box.right() - radius / 2, box.center().y()};
    else if (kind == HitKind::Tally) center = {box.left(), box.center().y() - 1.7 * radius};
    ShapeGroup sign;
    sign.key = keys::mark("differs", thing.key);
    sign.bounds = box;
    drawDifferenceSign(sign, center, radius, theme);
    return sign;
}

/// The log entry or the value if the view draws it, and otherwise its server or client.
ShapeGroup* thingOf(const Evidence::Spot& spot, StageScene& scene) {
    ShapeGroup* whole = nullptr;
    for (ShapeGroup& thing : scene.things) {
        const HitTarget& t = thing.target;
        if (spot.actor == ActorId() && t.kind == HitKind::Value && t.path == spot.path) return &thing;
        if ((t.kind == HitKind::Client ? ActorId(t.client) : ActorId(t.server)) != spot.actor) continue;
        if ((t.kind == HitKind::LogCell && t.zxid == spot.zxid) || (t.kind == HitKind::Value && t.path == spot.path))
            return &thing;
        if (t.kind == HitKind::Server || t.kind == HitKind::Client) whole = &thing;
    }
    return whole;
}

/// Several spots can fall back on one card, which is returned only once.
std::vector<ShapeGroup*> thingsAt(const std::vector<Evidence::Spot>& spots, StageScene& scene) {
    std::vector<ShapeGroup*> things;
    for (const Evidence::Spot& spot : spots)
        if (ShapeGroup* thing = thingOf(spot, scene); thing && std::ranges::count(things, thing) == 0)
            things.push_back(thing);
    return things;
}

bool clientDiffers(const Differences& d, ClientId client) {
    return std::ranges::any_of(d.entries, [client](const auto& entry) {
        const DifferenceKey& key = entry.first;
        return key.actor == ActorId(client) && (isMajorAspect(key.aspect) || key.aspect == Aspect::RecipePart);
    });
}

bool thingDiffers(const HitTarget& t, const Differences& d) {
    switch (t.kind) {
        case HitKind::Server: return d.has({Aspect::Role, t.server});
        case HitKind::RecipePart:
        case HitKind::Client: return clientDiffers(d, t.client);
        case HitKind::LogCell: return d.has({Aspect::LogCell, t.server, {}, t.zxid});
        case HitKind::Proposal: return d.has({Aspect::Write, {}, {}, t.zxid});
        case HitKind::Tally: return d.has({Aspect::Tally, t.server}) || d.has({Aspect::Vote, t.server});
        case HitKind::Value: return d.has({Aspect::Znode, t.server, {}, {}, t.path});
        case HitKind::Scissors: return d.has({Aspect::Cut, t.server, t.other});
        case HitKind::Property: return d.has({Aspect::Property, {}, {}, {}, t.path});
        default: return false;
    }
}

/// Only edges, lines and light fills fade, so that every text keeps its contrast.
/// What is crashed or frozen keeps its look.
void dimThing(ShapeGroup& thing, const Theme& theme) {
    const QColor surface = theme.color(Ink::Surface), crashed = crashedColors(theme.isDark()).fill;
    for (Shape& shape : thing.shapes) {
        if (shape.fill == crashed || shape.hatch.isValid()) continue;
        const bool isSolid = shape.kind == ShapeKind::Rect && shape.fill == shape.stroke;
        if (isSolid || (shape.kind == ShapeKind::Rect && !shape.stroke.isValid())) continue;
        if (shape.stroke.isValid()) shape.stroke = mixed(shape.stroke, surface, 0.5);
        if (shape.fill.isValid() && std::abs(shape.fill.lightness() - surface.lightness()) < 50)
            shape.fill = mixed(shape.fill, surface, 0.5);
    }
}

/// Takes all color and weight from a thing. Its text is as pale as a contrast of 4.5:1 allows.
void grayOut(ShapeGroup& thing, const Theme& theme) {
    const QColor surface = theme.color(Ink::Surface), soft = theme.color(Ink::TextSoft);
    const QColor edge = mixed(theme.color(Ink::LineStrong), surface, 0.25);
    const auto isStopped = [crashed = crashedColors(theme.isDark()).fill](const Shape& shape) {
        return shape.fill == crashed || shape.hatch.isValid();
    };
    if (std::ranges::any_of(thing.shapes, isStopped)) return;
    bool isInBox = false;
    for (Shape& shape : thing.shapes) {
        isInBox = isInBox || (shape.kind == ShapeKind::Rect && shape.fill.isValid());
        if (shape.stroke.isValid()) shape.stroke = edge;
        if (shape.fill.isValid()) shape.fill = shape.kind == ShapeKind::Polyline ? edge : surface;
        if (shape.kind != ShapeKind::Label && shape.kind != ShapeKind::Icon) continue;
        if (isInBox) {
            shape.color = mixed(soft, surface, theme.isDark() ? 0.25 : 0.12);
            shape.on = surface;
        } else if (shape.color == theme.color(Ink::Text) && shape.on == surface) {
            shape.color = soft;
        }
        if (theme.projector()) continue;  // The last row cannot read text that is both pale and thin.
        if (shape.font == FontRole::Strong) shape.font = FontRole::Body;
        if (shape.font == FontRole::MonoStrong) shape.font = FontRole::Mono;
    }
}

void dimLeftovers(StageScene& scene, const ViewInput& in, const Theme& theme) {
    using enum HitKind;
    // A line that cannot be clicked may still name its znode.
    constexpr std::array kOfZnode{None, Value, Watch, RecipePart, RecipeZnode, RecipeArrow};
    for (ShapeGroup& thing : scene.things) {
        const HitTarget& t = thing.target;
        const bool isOfZnode = !t.path.empty() && std::ranges::count(kOfZnode, t.kind) > 0;
        if (!isOfZnode || thing.isFocus || t.path == in.options.selected.path || !isLeftOver(in, t.path)) continue;
        grayOut(thing, theme);
        if (t.kind != RecipePart || in.cluster.experiment.participants.has(t.client)) continue;
        for (ShapeGroup& card : scene.things)
            if (card.target.kind == Client && !card.isFocus && card.bounds.contains(thing.bounds.center()))
                grayOut(card, theme);
    }
}

void showFocus(StageScene& scene, const Theme& theme, std::vector<ShapeGroup>& rings) {
    if (std::ranges::none_of(scene.things, &ShapeGroup::isFocus)) return;
    for (ShapeGroup& thing : scene.things) {
        if (!thing.isFocus) {
            if (thing.target.kind != HitKind::Property && !thing.command && !thing.isBackdrop) dimThing(thing, theme);
            continue;
        }
        if (thing.shapes.empty() || thing.shapes.front().kind != ShapeKind::Rect || thing.bounds.isEmpty()) continue;
        // Cards are so close together that halos would merge. Their bold edges are enough.
        if (thing.target.kind == HitKind::Server && thing.bounds.width() > 3.2 * thing.bounds.height()) continue;
        QColor glow = thing.shapes.front().stroke;
        glow.setAlpha(80);
        rings.push_back(ringAround(thing, "focus", glow, scene.scale));
        rings.back().shapes.front().strokeWidth = 5 * scene.scale;
    }
}

/// A halo below the button that the caption asks for.
void showInvitation(StageScene& scene, const Command& invited, const Theme& theme) {
    const auto button = std::ranges::find_if(
        scene.things, [&](const ShapeGroup& thing) { return thing.command && isSameClick(*thing.command, invited); });
    if (button == scene.things.end()) return;
    ShapeGroup halo = ringAround(*button, "invited", theme.color(Ink::Looking), scene.scale);
    Shape& shape = halo.shapes.front();
    const double gap = std::min(8 * scene.scale, button->bounds.height() / 4);
    shape.rect = button->bounds.adjusted(-gap, -gap, gap, gap);
    shape.radius = shape.rect.height() / 2;
    shape.fill = mixed(theme.color(Ink::Surface), theme.color(Ink::Looking), 0.6);
    scene.things.insert(button, std::move(halo));
}

void addToState(ShapeGroup& thing, const QString& words) {
    if (!words.isEmpty()) thing.state += (thing.state.isEmpty() ? QString() : QStringLiteral("\n")) + words;
}

}  // namespace

void drawDifferenceSign(ShapeGroup& thing, QPointF center, double radius, const Theme& theme) {
    const ShapeBuilder builder(theme, 1);
    const QColor& ink = theme.color(Ink::Surface);
    builder.rect(thing, {center - QPointF(radius, radius), QSizeF(2, 2) * radius}, radius, theme.color(Ink::Text), ink);
    for (const QLineF& line :
         {QLineF(-0.5, -0.2, 0.5, -0.2), QLineF(-0.5, 0.2, 0.5, 0.2), QLineF(0.25, -0.58, -0.25, 0.58)})
        builder.line(thing, {center + line.p1() * radius, center + line.p2() * radius}, ink, radius / 6);
}

void addMarks(StageScene& scene, const ViewInput& in, const Theme& theme) {
    const StageOptions& options = in.options;
    std::vector<ShapeGroup> rings;
    dimLeftovers(scene, in, theme);
    showFocus(scene, theme, rings);
    if (options.invited) showInvitation(scene, *options.invited, theme);
    for (ShapeGroup* thing : thingsAt(options.evidence, scene)) {
        rings.push_back(ringAround(*thing, "evidence", theme.color(Ink::Looking), scene.scale));
        if (options.words) addToState(*thing, ViewText::tr("This decided the answer."));
    }
    for (const ShapeGroup* thing : thingsAt(options.highlights, scene))
        rings.push_back(ringAround(*thing, "highlight", theme.color(Ink::Text), scene.scale));
    for (ShapeGroup* thing : thingsAt(options.named, scene)) {
        if (thing->target == options.selected) continue;
        rings.push_back(ringAround(*thing, "named", theme.color(Ink::Accent), scene.scale));
        if (!isBareText(*thing)) rings.back().shapes.front().strokeWidth = 2.5 * scene.scale;
        rings.back().shapes.front().dash = {1, 2};
        if (options.words) addToState(*thing, ViewText::tr("The explanation names this."));
    }
    for (ShapeGroup& thing : scene.things) {
        const HitTarget& t = thing.target;
        const bool isSelected = t == options.selected || t == options.inMenu;
        if (t && (isSelected || (t == options.hovered && t.kind != HitKind::Link)))
            rings.push_back(
                ringAround(thing, "selected", theme.color(isSelected ? Ink::Accent : Ink::LineStrong), scene.scale));
        if (!options.differences) continue;
        const bool differs = thingDiffers(t, *options.differences);
        if (differs) rings.push_back(differenceSignOn(thing, theme, scene.scale));
        if (!options.words) continue;
        if (t.kind == HitKind::Server) addToState(thing, differenceLines(*options.differences, t.server));
        else if (t.kind == HitKind::Client) addToState(thing, differenceLines(*options.differences, t.client));
        else if (differs) addToState(thing, ViewText::tr("This differs in the other branch."));
    }
    for (ShapeGroup& ring : rings) {
        // The tags on a znode's edge stay on top of its ring, and so do the packets on a link.
        const auto below = std::ranges::find_if(scene.things, [&ring](const ShapeGroup& thing) {
            return (thing.target.kind == HitKind::Value || thing.target.kind == HitKind::Link) &&
                   thing.bounds == ring.bounds;
        });
        scene.things.insert(below == scene.things.end() ? below : std::next(below), std::move(ring));
    }
}

void addFaultMark(StageScene& scene, const ViewInput& in, const Theme& theme) {
    constexpr double kHeight = 1.8, kOverlap = 0.3, kIconRoom = 1.9;
    const QString label = in.subject.event ? faultLabel(*in.subject.event) : QString();
    if (!in.subject.event || label.isEmpty()) return;
    const ShapeGroup* client = scene.find({.kind = HitKind::Client, .client = in.subject.event->actor.client()});
    if (!client) return;
    Canvas canvas(theme, scene.size, in.options.words, 0, 1, in.options.isFile ? Scaling::Slide : Scaling::Screen);
    const QRectF card(canvas.toEm(client->bounds.topLeft()), canvas.toEm(client->bounds.bottomRight()));
    const Type type{TextSize::Body, FontRole::Strong};
    QRectF pill(0, 0, canvas.widthOf(label, type) + kIconRoom + 0.8, kHeight);
    pill.moveLeft(std::max(0.0, std::min(card.center().x() - pill.width() / 2, canvas.size().width() - pill.width())));
    if (card.top() >= kHeight) pill.moveBottom(card.top() + kOverlap);
    else pill.moveTop(card.bottom() - kOverlap);
    const Tone tone = canvas.solid(Ink::Down, Ink::OnDown);
    canvas.begin(keyOf("fault"), {}, pill);
    canvas.describe(label);
    canvas.box(pill, tone, Edge::Thin, kHeight / 2);
    canvas.icon({pill.left() + 1.1, pill.center().y()}, 1.1, "warning", tone.text);
    canvas.text(pill.adjusted(kIconRoom, 0, 0, 0), {label}, type);
    scene.things.push_back(std::move(canvas.finish().things.back()));
}

}  // namespace zab
