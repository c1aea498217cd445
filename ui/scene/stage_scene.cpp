// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/scene/stage_scene.h"

#include "ui/scene/answer_scene.h"
#include "ui/scene/banner_scene.h"
#include "ui/scene/bubble_scene.h"
#include "ui/scene/card_scene.h"
#include "ui/scene/client_card.h"
#include "ui/scene/difference_marks.h"
#include "ui/scene/evidence_marks.h"
#include "ui/scene/link_scene.h"
#include "ui/scene/packet_scene.h"
#include "ui/scene/power_buttons.h"
#include "ui/scene/stage_words.h"
#include "ui/scene/text_fit.h"
#include "ui/text/server_names.h"

#include <algorithm>

namespace zab {

namespace {

bool isUp(const ServerView& server) {
    return server.life == ServerLife::Up || server.life == ServerLife::Frozen;
}

Ink phaseInk(Phase phase) {
    return phase == Phase::Election ? Ink::Looking : phase == Phase::Broadcast ? Ink::Leading : Ink::Sync;
}

Ink onPhaseInk(Phase phase) {
    return phase == Phase::Election ? Ink::OnLooking : phase == Phase::Broadcast ? Ink::OnLeading : Ink::OnSync;
}

/// A crown is worn from the election on, but a leader is established only with a quorum.
QString leaderWord(const ClusterView& view) {
    QStringList crowns;
    for (const ServerView& server : view.servers)   // in one epoch there are two only where a rule is broken
        if (server.id == view.leader || (view.leader && isUp(server) && server.state == ServerState::Leading && server.serving && server.epochCandidate == view.epoch)) crowns << serverWord(server.id);
    if (view.leader) return StageText::tr("leader %1").arg(crowns.join(QLatin1String(" + ")));
    for (const ServerView& server : view.servers) {
        if (!isUp(server) || server.state != ServerState::Leading) continue;
        const QString why = server.life == ServerLife::Frozen ? StageText::tr("%1 is elected but frozen")
                            : server.resigning                ? StageText::tr("%1 is stepping down")
                            : server.standsAtDisk             ? StageText::tr("%1 is elected, waits for its disk")
                                                              : StageText::tr("%1 is elected, waits for a quorum");
        crowns << why.arg(serverWord(server.id));
    }
    return crowns.isEmpty() ? StageText::tr("no leader") : crowns.join(QStringLiteral(" · "));
}

/// Where what is written ends.
double addHeadline(std::vector<ShapeGroup>& groups, const ClusterView& view, const StageLayout& layout, const Theme& theme, const Differences* differences) {
    const QRectF box = layout.headline;
    const ShapeBuilder draw(theme, box.height() / 32);
    const double s = draw.scale();
    ShapeGroup g;
    g.target.kind = HitKind::Stage;
    g.bounds = box;
    // With nobody up there is no phase to speak of.
    const bool allDown = std::none_of(view.servers.begin(), view.servers.end(), isUp);
    const std::string_view name = phaseName(view.phase);
    const QString phase = allDown ? StageText::tr("DOWN") : QString::fromLatin1(name.data(), static_cast<qsizetype>(name.size()));
    const Ink fill = allDown ? Ink::Down : phaseInk(view.phase);
    const double width = textWidth(FontRole::State, draw.pixels(FontRole::State), phase) + 32 * s;
    const QRectF pill(box.left(), box.top() + 2 * s, width, box.height() - 4 * s);
    draw.rect(g, pill, pill.height() / 2, theme.color(fill));
    draw.label(g, pill, phase, {FontRole::State, theme.color(allDown ? Ink::OnDown : onPhaseInk(view.phase)), theme.color(fill), Qt::AlignCenter, true});
    const QString text = headlineText(view);
    const QRectF room(pill.right() + 12 * s, box.top(), box.right() - pill.right() - 12 * s, box.height());
    const std::size_t line = g.shapes.size();
    const double used = draw.label(g, room, draw.firstFitting(FontRole::Strong, room.width(), {text, leaderWord(view)}),
                                   {FontRole::Title, theme.color(Ink::Text), theme.color(Ink::Surface)});
    const bool differs = differences && headlineText(differences->views[0]) != headlineText(differences->views[1]);
    if (differs) markLabels(g, line, draw);
    const auto up = std::count_if(view.servers.begin(), view.servers.end(), [](const ServerView& s) { return isUp(s) && s.votes(); });
    const double left = pill.right() + used + 26 * s;
    double end = left;
    const auto hasItsQuorum = [&view](const ServerView& one) {
        return isUp(one) && !one.counts.empty() && std::ranges::count_if(view.servers, [&one](const ServerView& other) { return isUp(other) && std::ranges::count(one.counts, other.id) > 0; }) >= one.needed;
    };
    if (up < view.needed && view.needed > 0 && std::ranges::none_of(view.servers, hasItsQuorum))
        end += draw.label(g, QRectF(left, box.top(), box.right() - left, box.height()),
                   StageText::tr("no quorum: %1 of the %2 needed are up").arg(up).arg(view.needed),
                   {FontRole::Title, theme.color(Ink::DownText), theme.color(Ink::Surface)});
    g.name = StageText::tr("Ensemble");
    g.state = phase + QStringLiteral(", ") + text;
    if (differs) sayItDiffers(g, draw);
    groups.push_back(std::move(g));
    return end;
}

/// Where cards would be a smudge: one row with each server and its state, and the clients that have decided a question. False if there is room for cards.
bool addRoll(std::vector<ShapeGroup>& groups, const ClusterView& view, const StageLayout& layout, const Theme& theme, const std::vector<Evidence::Spot>& evidence) {
    constexpr double kLinesForCards = 5.5, kGap = 14;
    const int letters = std::max(theme.leastPixels(), 11);
    if (layout.field.height() >= kLinesForCards * letters || view.servers.empty()) return false;
    const auto hasDecided = [&](ActorId who) { return std::ranges::count(evidence, who, &Evidence::Spot::actor) > 0; };
    const auto count = static_cast<double>(std::ssize(view.servers) + std::ranges::count_if(view.clients, [&](const ClientView& c) { return hasDecided(c.id); }));
    const double pitch = std::min(layout.field.width() / count, 12.0 * letters), high = std::min(layout.field.height(), 1.8 * letters);
    if (high < letters) return true;
    const ShapeBuilder draw(theme, 1);
    QRectF box(layout.field.center() - QPointF(pitch * count - kGap, high) / 2, QSizeF(pitch - kGap, high));
    const auto add = [&](const HitTarget& target, ActorId who, const QString& name, const QString& state, const QColor& fill, const QColor& ink) {
        ShapeGroup& g = groups.emplace_back(ShapeGroup{target, box, {}, name, state, {}, {}});
        const QString whole = QString(name + QLatin1Char(' ') + state).trimmed();
        draw.rect(g, box, 6, fill);
        draw.labelAt(g, box, textWidth(FontRole::Strong, letters, whole) + 8 <= box.width() ? whole : name, {FontRole::Strong, ink, fill, Qt::AlignCenter}, letters);
        if (hasDecided(who)) markWithRing(g, box, 6, 5, draw);
        box.translate(pitch, 0);
    };
    for (const ServerView& s : view.servers) add({HitKind::Server, s.id}, s.id, serverWord(s.id), stateWord(s), theme.server(s.life, s.state), theme.onServer(s.life, s.state));
    for (const ClientView& c : view.clients)
        if (hasDecided(c.id)) add({HitKind::Client, {}, {}, 0, {}, c.id}, c.id, clientWord(c.id), {}, theme.color(Ink::Client), theme.color(Ink::OnClient));
    return true;
}

ShapeBuilder builder(const StageLayout& layout, const Theme& theme, const StageOptions& options) {
    return {theme, layout.scale, options.words};
}

}  // namespace

QString headlineText(const ClusterView& view) {
    QStringList parts;
    if (view.leader) {
        parts << StageText::tr("epoch %1").arg(view.epoch);
    } else {
        Round least = -1, most = -1;
        for (const ServerView& server : view.servers)
            if (isUp(server) && server.state == ServerState::Looking) {
                least = least < 0 ? server.round : std::min(least, server.round);
                most = std::max(most, server.round);
            }
        if (most >= 0) parts << (least == most ? StageText::tr("round %1").arg(most) : StageText::tr("rounds %1 to %2").arg(least).arg(most));
        else if (view.epoch > 0) parts << StageText::tr("epoch %1").arg(view.epoch);
    }
    if (listsDiffer(view)) parts << StageText::tr("lists differ");
    else if (view.voters > 0) parts << StageText::tr("quorum = %1 of %2").arg(view.needed).arg(view.voters);
    parts << leaderWord(view);
    return parts.join(QStringLiteral(" · "));
}

StageLayout layoutFitting(const ClusterView& view, Theme& theme, QSizeF size, const StageOptions& options, int screenHeight) {
    const Theme plain = theme.isDark() ? Theme::dark(theme.projector()) : Theme::light(theme.projector());
    StageLayout layout = layoutStage(view, theme, size, options);
    while (theme.textScale() > 1 && layout.scale < 0.92 * backRowScale(theme)) {
        theme = plain.withTextScale(std::max(1.0, theme.textScale() - 0.125)).onScreen(screenHeight);
        layout = layoutStage(view, theme, size, options);
    }
    if (options.differences && theme.projector() && layout.scale < 0.92 * backRowScale(theme)) {   // on half a screen: rather smaller letters than empty cards
        theme = plain.onScreen(static_cast<int>(screenHeight * layout.scale / backRowScale(theme)));
        layout = layoutStage(view, theme, size, options);
    }
    return layout;
}

StageScene buildStill(const ClusterView& view, const StageLayout& layout, const Theme& theme, SimTime now, const StageOptions& options) {
    const MyIdsScope names(view.myIds);
    StageScene scene;
    scene.size = layout.size;
    scene.scale = layout.scale;
    const ShapeBuilder draw = builder(layout, theme, options);
    const double end = addHeadline(scene.still, view, layout, theme, options.differences.get());
    addBanner(scene.still, view, layout, theme, options, end);
    scene.isRoll = addRoll(scene.still, view, layout, theme, options.evidence);
    if (scene.isRoll) return scene;
    for (const LinkView& link : view.links) addLink(scene.still, view, link, layout, draw, options);
    scene.ground = scene.still.size();
    const ClientPlaces clients = placeClients(view, layout);
    addOpenedWires(scene.still, layout, clients, draw);
    addClients(scene.still, view, layout, clients, draw, options);
    for (const ServerView& server : view.servers) {
        const CardPlace* place = layout.card(server.id);
        if (!place) continue;
        const CardContext context{view, server, *place, layout, options, draw};
        addCard(scene.still, context);
        const bool leads = isUp(server) && server.state == ServerState::Leading && server.phase == Phase::Broadcast;
        const bool isIdle = options.compactCards && server.outstanding.empty() && !server.decided;   // no empty panel
        if (leads && !isIdle && !place->panel.isEmpty()) addProposalPanel(scene.still, context);
    }
    if (options.powerButtons) addPowerButtons(scene.still, view, layout, draw);
    addAnswers(scene, view, layout, clients, draw, options);
    addOpenedClients(scene.still, view, layout, theme, options);
    addPackets(scene, view, layout, clients, draw, now, options);
    markEvidence(scene.still, options.evidence, layout, draw);
    if (options.differences) markDifferences(scene.still, *options.differences, layout, draw);
    else addBubbles(scene, view, layout, clients, draw, options);   // they are yellow too
    return scene;
}

void updatePackets(StageScene& scene, const ClusterView& view, const StageLayout& layout, const Theme& theme, SimTime now,
                   const StageOptions& options) {
    const MyIdsScope names(view.myIds);
    if (!scene.isRoll) addPackets(scene, view, layout, placeClients(view, layout), builder(layout, theme, options), now, options);
}

StageScene buildStage(const ClusterView& view, const Theme& theme, QSizeF size, SimTime now, const StageOptions& options) {
    return buildStill(view, layoutStage(view, theme, size, options), theme, now, options);
}

}  // namespace zab
