// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/scene/difference_marks.h"

#include "ui/scene/stage_words.h"
#include "ui/scene/text_fit.h"
#include "ui/text/difference_words.h"

#include <algorithm>

namespace zab {
namespace {

void moveLastShapeTo(ShapeGroup& g, std::size_t place) {
    std::rotate(g.shapes.begin() + static_cast<std::ptrdiff_t>(place), g.shapes.end() - 1, g.shapes.end());
}

void tellDifference(ShapeGroup& g, const QString& lines) {
    if (lines.isEmpty()) return;
    g.tip = (g.tip.isEmpty() ? g.name + QLatin1Char('\n') + g.state : g.tip) + QLatin1Char('\n') + lines;
    g.state += QStringLiteral("; ") + QString(lines).replace(QLatin1Char('\n'), QStringLiteral("; "));
}

/// Of a proposal that is open; none if it is not.
std::optional<std::vector<ServerId>> openAcks(const ServerView& s, Zxid zxid) {
    const auto p = std::ranges::find(s.outstanding, zxid, &ProposalView::zxid);
    return p == s.outstanding.end() ? std::nullopt : std::optional(p->acks);
}

bool partOfCardDiffers(const HitTarget& t, const Differences& d) {
    const ServerView *a = serverIn(d.views[0], t.server), *b = serverIn(d.views[1], t.server);
    if (!a || !b) return false;
    const auto differs = [&](auto of) { return of(*a) != of(*b); };
    switch (t.kind) {
        case HitKind::LogCell: return d.has({Aspect::LogCell, t.server, {}, t.zxid});
        case HitKind::Vote: return d.has({Aspect::Vote, t.server});
        case HitKind::Tally: return d.has({Aspect::Tally, t.server});
        case HitKind::Eureka: return d.has({Aspect::Eureka, t.server});
        case HitKind::Proposal:
            return differs(
                [&](const ServerView& s) { return std::pair(openAcks(s, t.zxid), t.zxid <= s.lastCommitted); });
        case HitKind::Barrier:
            return a->state == b->state && differs([&](const ServerView& s) {
                       return std::array{std::ranges::count(s.epochReported, t.other),
                                         std::ranges::count(s.epochAcked, t.other),
                                         std::ranges::count(s.newLeaderAcked, t.other)};
                   });
        case HitKind::HeardLamp:
            return !d.has({Aspect::Role, t.server}) && differs([&](const ServerView& s) {
                const auto heard = std::ranges::find(s.heard, t.other, &HeardVote::from);
                return heard == s.heard.end() ? std::pair(ServerId(), Zxid())
                                              : std::pair(heard->vote.leader, heard->vote.zxid);
            });
        case HitKind::Value:
            return hasProcess(*a) && hasProcess(*b) && differs([&](const ServerView& s) {
                       const Znode* znode = s.tree.find(t.path);
                       return znode ? std::optional<std::string_view>(znode->data) : std::nullopt;
                   });
        default: return false;
    }
}

bool clientDiffers(ClientId client, const Differences& d) {
    return std::ranges::any_of(d.entries, [&](const auto& e) {
        return e.first.actor == ActorId(client) &&
               (e.first.aspect <= Aspect::Cut || e.first.aspect == Aspect::RecipePart);
    });
}

void markGroup(ShapeGroup& g, const Differences& d, const StageLayout& layout, const ShapeBuilder& draw) {
    const HitTarget& t = g.target;
    switch (t.kind) {
        case HitKind::Server:
            if (g.bounds != layout.card(t.server)->card) return;  // a note in the card
            if (d.has({Aspect::Role, t.server})) markWithRing(g, g.bounds, 8, 7, draw);
            if (draw.words()) tellDifference(g, differenceLines(d, t.server));
            return;
        case HitKind::Client:
            if (clientDiffers(t.client, d)) markWithRing(g, g.bounds, 6, 4, draw);
            if (draw.words()) tellDifference(g, differenceLines(d, t.client));
            return;
        case HitKind::Link:
            if (!d.has({Aspect::Cut, t.server, t.other}) && !d.has({Aspect::Link, t.server, t.other})) return;
            draw.line(g, g.path, draw.ink(Ink::Highlight), 9 * draw.scale());
            moveLastShapeTo(g, 0);
            break;
        case HitKind::Answer:
        case HitKind::Property:
            if (!d.has({Aspect::Answer, t.client}) && !d.has({Aspect::Property, {}, {}, {}, t.path})) return;
            markWithRing(g, g.bounds, 6, 3.5, draw);
            break;
        default:
            if (!partOfCardDiffers(t, d)) return;
            if (t.kind == HitKind::Value || t.kind == HitKind::Eureka)
                markLabels(g, 0, draw, t.kind == HitKind::Eureka ? 3 : 1);
            else markWithRing(g, g.bounds, 3, 2, draw);
    }
    sayItDiffers(g, draw);
}

}  // namespace

void markLabels(ShapeGroup& g, std::size_t first, const ShapeBuilder& draw, int most) {
    for (std::size_t i = first; i < g.shapes.size(); ++i) {
        Shape& label = g.shapes[i];
        if (label.kind != ShapeKind::Label || most-- <= 0) continue;
        label.color = draw.ink(Ink::Text);
        label.on = draw.ink(Ink::Highlight);
        QRectF box = label.rect;
        const double width = textWidth(label.font, static_cast<int>(label.fontPixels), label.text),
                     pad = 3 * draw.scale();
        if (label.align & Qt::AlignRight) box.setLeft(box.right() - width);
        else box.setWidth(width);
        draw.rect(g, box.adjusted(-pad, 0, pad, 0), pad, draw.ink(Ink::Highlight), draw.ink(Ink::BubbleBorder));
        moveLastShapeTo(g, i++);
    }
}

void markWithRing(ShapeGroup& g, const QRectF& around, double radius, double width, const ShapeBuilder& draw) {
    const double s = draw.scale(), out = width * s;
    draw.rect(g, around.adjusted(-out, -out, out, out), radius * s + out, draw.ink(Ink::Highlight),
              draw.ink(Ink::Looking), std::max(1.4, out * 0.35));
    moveLastShapeTo(g, 0);
}

void sayItDiffers(ShapeGroup& g, const ShapeBuilder& draw) {
    if (draw.words()) tellDifference(g, StageText::tr("differs in the other future"));
}

void markDifferences(std::vector<ShapeGroup>& groups, const Differences& differences, const StageLayout& layout,
                     const ShapeBuilder& draw) {
    for (ShapeGroup& g : groups) markGroup(g, differences, layout, draw);
    for (const CardPlace& place : layout.vacant) {
        ShapeGroup& g = groups.emplace_back();
        draw.rect(g, place.card, 8 * draw.scale(), draw.ink(Ink::Surface), draw.ink(Ink::LineStrong)).dash = {4, 4};
        draw.label(g, place.card, StageText::tr("no %1 here").arg(serverWord(place.id)),
                   {FontRole::Body, draw.ink(Ink::TextSoft), draw.ink(Ink::Surface), Qt::AlignCenter});
        markWithRing(g, place.card, 8, 7, draw);
    }
}

}  // namespace zab
