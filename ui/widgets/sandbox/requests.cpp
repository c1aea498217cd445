// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/requests.h"

#include "engine/simulator/verdicts/clauses.h"
#include "engine/simulator/world/command_traits.h"
#include "engine/zookeeper/tree/paths.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/shell.h"

#include <algorithm>

namespace zab {
namespace {

/// A recipe waits for a connection, but a single call fails with its client's next attempt to get one.
bool isCallAboutToFail(const Verdict& verdict, const Trace& trace, EventId action) {
    const Event* e = trace.find(action);
    const ClauseId obstacle = verdict.clauses.front().id;
    return verdict.isStuck && (obstacle == ClauseId::NoServer || obstacle == ClauseId::AllRefuse) && e &&
           std::get_if<ClientCall>(trace.command(*e));
}

/// A leader whose log has failed gives up its role only at its next tick, and the reply comes before that.
bool isLeaderAboutToQuit(ServerId leader, const Trace& trace, EventId action) {
    const auto endsLogging = [](const Event& e) { return e.rule == RuleId::SyncThreadEnds; };
    return leader && trace.newest({{EventKind::Decided}, leader, trace.size(), action}, endsLogging) &&
           !trace.newest({{EventKind::StateChanged}, leader, trace.size(), action});
}

/// Returns the newest verdict on the action, or nullptr if there is none to stop at yet.
const Verdict* verdictOnAction(const Trace& trace, EventId action) {
    for (const Verdict* v = trace.lastVerdict(trace.size()); v && v->event >= action; v = trace.lastVerdict(v->event))
        if (std::ranges::count(v->actions, action) > 0) return isCallAboutToFail(*v, trace, action) ? nullptr : v;
    return nullptr;
}

/// The calls that create the znode of a failed write, its missing parents first.
std::vector<Command> callsThatCreate(ClientCall call, const DataTree& tree) {
    if (call.request.op() == OpCode::SetData)
        call.request = createRequest(call.request.path(), CreateMode::Persistent, call.request.data());
    std::vector<Command> calls;
    while (isCreate(call.request.op()) && call.request.path().size() > 1 && !tree.find(call.request.path())) {
        calls.insert(calls.begin(), call);
        call.request = createRequest(std::string(parentPath(call.request.path())));
    }
    return calls;
}

}  // namespace

Statement letPass(SimTime duration) {
    RunUntil run;
    run.time = duration;
    return {0, {}, run};
}

Requests::Requests(Shell& shell) : QObject(&shell), m_shell(shell) {
    const auto playHeld = [this] {
        m_shell.refresh();
        if (areHeld() || m_action == kNoEvent || verdictOnAction(m_shell.bench.feed.trace(), m_action)) return;
        m_plays = true;
        m_shell.bench.client.post(Play{});
    };
    // The switch appears while it is on, or nothing would say why the requests wait. Calls overlap only with its help.
    const auto isOn = [this] {
        const WindowLayout& layout = m_shell.mode.layout();
        return areHeld() || (layout.view == viewName(ViewKind::History) && !layout.isSmall);
    };
    const ActionSpec hold{
        .id = "client.plays",
        .label = QT_TRANSLATE_NOOP("Shell", "Hold requests"),
        .tip = QT_TRANSLATE_NOOP("Shell", "Requests wait for Next or Play, so that you can put several in flight"),
        .menu = {"requests", 20},
        .button = {.bar = ButtonPlace::Bar::Strip, .rank = 8, .isShown = isOn, .look = FrameButton::Look::Switch}};
    shell.actions.add(hold, playHeld)->setCheckable(true);
    const Workbench& bench = shell.bench;
    connect(&bench.client, &LabClient::runOpened, this, &Requests::dismiss);
    connect(&bench.client, &LabClient::asked, this, [this] {
        m_plays = false;
        if (m_shell.messages.find("request")) dismiss();
    });
    connect(&bench.feed, &TraceFeed::batchArrived, this, &Requests::follow);
    connect(&bench.feed, &TraceFeed::eventsUndone, this, [this](EventId size) {
        if (size <= m_action) dismiss();
    });
    connect(&bench.feed, &TraceFeed::noticed, this, [this](const Notice& notice) {
        if (notice.kind == Notice::Kind::Refused && m_action == kNoEvent) dismiss();
    });
    connect(&bench.appearance, &Appearance::languageChanged, this, &Requests::follow);
}

bool Requests::areHeld() const { return m_shell.actions.action("client.plays").isChecked(); }

bool Requests::playsForOthers() const {
    const ClusterView& view = *m_shell.bench.feed.view();
    const bool hasOthers =
        view.traffic.isOn || m_shell.progress().gateway || std::ranges::any_of(view.clients, &ClientView::loading);
    return hasOthers && m_shell.progress().playing && !m_plays;
}

void Requests::prepare(const std::vector<Command>& commands) {
    for (const Command& command : commands) m_shell.bench.client.execute(command);
    // Time must not skip under traffic or a held request. A client keeps its requests in order anyway.
    const ClusterView& view = *m_shell.bench.feed.view();
    const bool holdsOne = areHeld() && std::ranges::any_of(view.clients, &ClientView::outstanding);
    if (commands.empty() || holdsOne || view.traffic.isOn) return;
    // This is enough for a session and a few writes, and too short for any timeout.
    m_shell.bench.client.runAtOnce(letPass(msec(150)));
}

void Requests::send(const std::vector<Command>& commands) {
    const bool keepsPlaying = playsForOthers();
    // Play must not come between the commands, or they would not leave together.
    if (areHeld() || !keepsPlaying) m_shell.bench.client.post(Pause{});
    for (const Command& command : commands) m_shell.bench.client.execute(command);
    begin(commands.back(), keepsPlaying);
}

void Requests::adopt(const Command& command) {
    const CommandTraits traits = traitsOf(command, m_shell.bench.client.scenario());
    if (traits.role != CommandRole::Request || traits.kind == CommandTraits::Kind::Other) return;
    // Placing a client sends nothing, so no result would ever stop Play.
    if (std::holds_alternative<StandAt>(command)) return;
    if (areHeld()) m_shell.bench.client.post(Pause{});
    begin(command, playsForOthers());
}

void Requests::begin(const Command& request, bool keepsPlaying) {
    dismiss();
    m_request = request;
    m_plays = !areHeld() && !keepsPlaying && !m_shell.part<RunActions>().playsToCaptions();
}

void Requests::dismiss() {
    m_request.reset();
    m_action = kNoEvent;
    m_plays = false;
    m_shell.messages.withdraw("request");
}

void Requests::follow() {
    if (!m_request || m_shell.bench.feed.waits()) return;
    const Trace& trace = m_shell.bench.feed.trace();
    const bool isNew = m_action == kNoEvent;
    if (isNew) {
        const Event* last = trace.lastMoment(EventKind::Command, trace.size());
        if (!last || !trace.command(*last) || *trace.command(*last) != *m_request) return dismiss();
        m_action = last->id;
    }
    // Play starts only now, because a request can be stuck from its first step.
    const Verdict* verdict = m_shell.bench.feed.view()->holdsVerdict ? nullptr : verdictOnAction(trace, m_action);
    if (!verdict && isNew && m_plays) m_shell.bench.client.post(Play{});
    if (!verdict) return;
    if (std::exchange(m_plays, false)) {
        // The engine pauses by itself, except under load or with real clients.
        if (m_shell.progress().playing) m_shell.bench.client.post(Pause{});
        else if (isLeaderAboutToQuit(m_shell.bench.feed.view()->leader, trace, m_action))
            m_shell.bench.client.post(Play{});
    }
    offerRepair(*verdict);
}

void Requests::offerRepair(const Verdict& verdict) {
    const Clause& result = verdict.clauses.front();
    const auto* call = std::get_if<ClientCall>(&*m_request);
    if (!call || (result.id != ClauseId::NoZnode && result.id != ClauseId::NoParent)) return;
    const ServerView* server = serverIn(*m_shell.bench.feed.view(), std::get<ActorId>(result.values.at(2)));
    const std::vector<Command> missing = callsThatCreate(*call, server->tree);
    if (missing.empty()) return dismiss();
    UserMessage message{"request", tr("That znode does not exist yet."), UserMessage::Level::Done};
    message.offers.push_back(
        {missing.size() == 1 ? tr("Create it") : tr("Create it and its parents"), [this, missing] { send(missing); }});
    m_shell.messages.post(std::move(message));
}

}  // namespace zab
