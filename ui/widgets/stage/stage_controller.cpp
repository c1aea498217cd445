// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/stage/stage_controller.h"

#include "engine/simulator/world/click.h"
#include "engine/script/language/script.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/models/lens/lens.h"
#include "ui/drawing/scene/stage_news.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/stage/stage_view.h"

#include <QEvent>

#include <algorithm>
#include <map>
#include <vector>
#include "ui/views/followed_path.h"

namespace zab {
StageController::StageController(const Workbench& bench, StageView& stage, QObject* parent) : QObject(parent), m_bench(bench), m_stage(stage) {
    connect(&bench.feed, &TraceFeed::viewChanged, this, &StageController::showView);
    connect(&bench.appearance, &Appearance::themeChanged, this, &StageController::showTheme);
    connect(&stage, &StageView::screenHeightChanged, this, &StageController::showTheme);
    connect(&bench.feed, &TraceFeed::batchArrived, this, &StageController::followCall);
    connect(&bench.feed, &TraceFeed::runEnded, this, &StageController::endRun);
    connect(&bench.lens, &Lens::changed, this, [this](Lens::Changes what) {
        if (what & Lens::TreeServerChange) m_stage.set(&StageOptions::treeServer, m_bench.lens.treeServer());
        if (!(what & Lens::SelectionChange)) return;
        if (m_bench.lens.selection().kind == Selection::Kind::Znode) m_run.followed = m_bench.lens.selection().path;
        showPaths();
        if (m_run.chosen == std::pair(m_stage.selection(), m_bench.lens.selection())) return;
        // A part of a card that stands for what is selected keeps its frame.
        if (const Selection& s = m_bench.lens.selection(); s.kind == Selection::Kind::None || selectionOf(m_stage.selection()) != s) m_stage.setSelection(targetOf(s));
    });
    connect(&stage, &StageView::commandRequested, this, [this](const Command& c) {
        const std::optional<Command>& next = m_bench.feed.progress().nextClick;
        if (m_isBeside) return;
        if (next && isSameClick(c, *next) && !m_bench.feed.waits()) emit nextWanted();
        else m_bench.client.execute(c);
    });
    connect(&stage, &StageView::motionEnded, this, [this](std::int64_t step) {
        if (m_bench.feed.progress().playing && !m_isBeside) m_bench.client.post(EndMotion{step});
    });
    connect(&stage, &StageView::pointedAt, this, [this](const HitTarget& t) {
        m_run.points = static_cast<bool>(t);
        m_bench.lens.pointAt(selectionOf(t));
        if (other()) other()->m_stage.set(&StageOptions::hovered, t.kind == HitKind::Packet ? HitTarget() : t);   // packets have other numbers there
    });
    connect(&bench.lens, &Lens::pointedChanged, this, &StageController::showPointed);
    connect(&stage, &StageView::serversMoved, this, [this] {
        if (m_other) m_other->m_stage.set(&StageOptions::moved, m_stage.options().moved);
    });
    connect(&stage, &StageView::targetClicked, this, &StageController::onClick);
    connect(&stage, &StageView::openedClientsChanged, this, &StageController::showStories);
    connect(&bench.feed, &TraceFeed::eventsUndone, this, [this](EventId size) { m_run.stories.undo(size); });
    connect(&bench.feed, &TraceFeed::eventsForgotten, this, [this](EventId first) { m_run.stories.forget(first); });
    connect(&bench.feed, &TraceFeed::eventsAppended, this, [this](EventId first, EventId end) { m_run.stories.take(m_bench.feed.trace(), first, end); });
    connect(&stage, &StageView::inspectRequested, this, [this](const HitTarget& t) {
        onClick(t);
        emit inspectorWanted();
    });
    connect(&stage, &StageView::recipeRequested, this, [this](const HitTarget& t) {
        onClick(t);
        emit recipeWanted();
    });
    stage.installEventFilter(this);
    showTheme();
}

void StageController::endRun() {
    m_run = {};
    m_stage.endRun();
    m_bench.lens.select({});
    m_bench.lens.pointAt({});
}

void StageController::pairWith(StageController& beside) {
    m_other = &beside;
    beside.m_other = this;
    beside.m_isBeside = true;
    beside.m_stage.set(&StageOptions::moved, m_stage.options().moved);
}

StageController* StageController::other() const { return m_bench.feed.differences() ? m_other.data() : nullptr; }

const Scenario& StageController::scenario() const {
    const auto& script = m_bench.feed.progress().branch.script;
    return script ? script->scenario : m_bench.client.scenario();
}

/// A message is its packet while that is on the stage, and else its link; any other event is who it has happened to.
void StageController::showPointed() {
    if (m_run.points) return;
    Selection thing = m_bench.lens.pointed();
    if (const Trace& trace = m_bench.feed.trace(); trace.has(thing.event)) {
        const Event& e = trace.at(thing.event);
        const std::vector<PacketView>& packets = m_bench.feed.view()->packets;
        if (const auto p = std::ranges::find(packets, e.id, &PacketView::event); p != packets.end()) thing = Selection::ofPacket(p->sequence, e.id);
        else if (e.kind == EventKind::PacketSent && e.actor.isServer() && e.peer.isServer()) thing = Selection::ofLink(e.actor.server(), e.peer.server());
        else thing = e.actor.isClient() ? Selection::ofClient(e.actor.client()) : Selection::ofServer(e.actor.server());
    }
    m_stage.set(&StageOptions::hovered, targetOf(thing));
}

void StageController::showTheme() {
    m_screenHeight = m_stage.screenHeight();
    m_stage.setTheme(m_bench.appearance.theme().onScreen(m_screenHeight));
}

bool StageController::eventFilter(QObject* watched, QEvent* event) {
    // A new theme ends the motion, so it must not come with every change of the layout.
    if (event->type() == QEvent::Resize && m_bench.appearance.projector() && m_screenHeight != m_stage.screenHeight()) showTheme();
    return QObject::eventFilter(watched, event);
}

void StageController::followCall() {
    const std::string called = calledPath(m_bench.feed.progress().branch, m_bench.feed.trace());
    if (called == m_run.called) return;
    m_run.followed = m_run.called = called;
    showPaths();
}

void StageController::follow(std::string path) {
    m_run.followed = std::move(path);
    showPaths();
}

void StageController::showPaths() {
    if (m_isBeside) return;   // it has the rows of the shown one
    const bool isSelected = m_bench.lens.selection().path == m_run.followed;
    std::vector<std::string> paths = stagePaths(scenario(), pathForCards(*m_bench.feed.view(), m_bench.feed.trace(), m_run.followed, isSelected));
    if (other()) other()->m_stage.set(&StageOptions::paths, paths);
    m_stage.set(&StageOptions::paths, std::move(paths));
}

Selection StageController::selectionOf(const HitTarget& t) {
    switch (t.kind) {
        case HitKind::None:
        case HitKind::ElectionStage:
        case HitKind::StepBy:
        case HitKind::ViewLink:
        case HitKind::Menu:
        case HitKind::AllPower:
        case HitKind::Moment:
        case HitKind::Scroll:
        case HitKind::Chart:
        case HitKind::Outage:
        case HitKind::Toggle:
        case HitKind::Button:
        case HitKind::Term:
        case HitKind::Lookups:
        case HitKind::Stage: return {};
        case HitKind::Badge: return t.client ? Selection::ofClient(t.client) : Selection();
        case HitKind::Power: return t.client ? Selection::ofClient(t.client) : Selection::ofServer(t.server);
        case HitKind::Server:
        case HitKind::Tally:
        case HitKind::HeardLamp:
        case HitKind::ClientPile:
        case HitKind::Snapshot:
        case HitKind::Eureka: return Selection::ofServer(t.server);
        case HitKind::Link:
        case HitKind::Scissors: return Selection::ofLink(t.server, t.other);
        case HitKind::Packet: return Selection::ofPacket(t.sequence, t.event);
        case HitKind::LogCell:
        case HitKind::Proposal:
        case HitKind::AckLamp: return Selection::ofProposal(t.server, t.zxid);
        case HitKind::Answer:
        case HitKind::Client:
        case HitKind::ClientThread: return Selection::ofClient(t.client);
        case HitKind::ClientCall:
        case HitKind::ClientEvent:
        case HitKind::ClientCallback:
        case HitKind::WatchStep: return t.event >= 0 ? Selection::ofEvent(t.event) : Selection::ofClient(t.client);
        case HitKind::Decision: return Selection::ofEvent(t.event);
        case HitKind::RecipePart:
        case HitKind::RecipeArrow: return Selection::ofRecipePart(t.client, t.path);
        case HitKind::Property: return Selection::ofProperty(t.path);
        case HitKind::Variant: return Selection::ofVariant(t.path);
        case HitKind::Value:
        case HitKind::Watch:
        case HitKind::RecipeZnode: return Selection::ofZnode(t.server, t.path);
        case HitKind::RecipeResource:
        case HitKind::RecipeTitle: return Selection::ofRecipePart({}, t.path);
    }
    return {};
}

void StageController::showVariants() {
    m_stage.set(&StageOptions::variants, stageVariants(scenario()));
    m_stage.set(&StageOptions::bannerBeside, other() && !stageVariants(other()->scenario()).empty());
}

// A watch is kept only by the client's own server, so a lesson about that client needs that server's tree.
void StageController::followShownClient() {
    const TraceFeed& feed = m_bench.feed;
    const std::optional<WatchedServer> watch = m_isBeside || feed.progress().branch.tells ? std::nullopt : newestWatchedServer(*feed.view(), feed.trace());
    if (watch && std::exchange(m_run.followedWatch, watch->since) != watch->since) m_bench.lens.setTreeServer(watch->server);
    const std::vector<ClientId>& shown = scenario().shown.clients;
    const ClientView* client = shown.empty() || m_isBeside ? nullptr : clientIn(*m_bench.feed.view(), shown.front());
    const ServerId server = client && client->connected ? client->server : ServerId();
    if (server && std::exchange(m_run.serverOfShown, server) != server) m_bench.lens.setTreeServer(server);
}

void StageController::showView() {
    if (std::exchange(m_run.begins, false))
        for (const ClientId client : scenario().shown.clients) m_stage.openClient(client);
    showPaths();
    showVariants();
    followShownClient();
    const TraceFeed& feed = m_bench.feed;
    m_stage.set(&StageOptions::powerButtons, feed.progress().can.takesCommands);
    m_stage.set(&StageOptions::attempt, feed.progress().attempt);
    m_stage.set(&StageOptions::reasons, stageReasons(*feed.view(), feed.trace()));
    showStories();
    if (m_isBeside && m_other) {
        const StageOptions& shown = m_other->m_stage.options();
        m_stage.set(&StageOptions::hidePings, shown.hidePings);
        m_stage.set(&StageOptions::treeServer, shown.treeServer);
    }
    if (m_bench.lens.pointed() != Selection()) showPointed();
    const bool isAsked = feed.progress().asks || (other() && other()->m_bench.feed.progress().asks);
    m_stage.set(&StageOptions::badge, m_stage.options().isQuiet && !other() ? ConditionBadge() : badgeOf(feed.progress(), isAsked));
    m_stage.setView(feed.view(), feed.trace(), feed.differences(), feed.movement());
}

void StageController::onClick(const HitTarget& t) {
    const EventId request = t.kind == HitKind::ClientCall ? requestOf(t.client, t.sequence) : kNoEvent;
    m_bench.lens.select(request == kNoEvent ? selectionOf(t) : Selection::ofEvent(request));
    if (t.kind == HitKind::Server) m_bench.lens.setTreeServer(t.server);
    m_run.chosen = {t, m_bench.lens.selection()};
    if (m_bench.feed.view()->source == ViewSource::Logs && m_run.chosen.second != Selection()) emit inspectorWanted();
}

EventId StageController::requestOf(ClientId client, std::uint64_t xid) const {
    constexpr EventId kRequestWindow = 50000;   // a call that waits was made not long ago
    const Trace& trace = m_bench.feed.trace();
    const auto isIt = [xid](const Event& e) { return static_cast<std::uint32_t>(e.args[1]) == xid; };
    const Event* request = trace.newest({{EventKind::ClientRequest}, client, trace.size(), trace.size() - kRequestWindow + 1}, isIt);
    return request ? request->id : kNoEvent;
}

void StageController::showStories() {
    std::map<int, ClientStory> stories;
    for (const ClientId client : m_stage.options().opened) stories[client.value] = m_run.stories.of(client, m_bench.feed.trace());
    m_stage.set(&StageOptions::stories, std::move(stories));
}

void StageController::retranslate() { showView(); }

}  // namespace zab
