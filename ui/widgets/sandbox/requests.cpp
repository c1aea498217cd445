// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/requests.h"

#include "engine/simulator/verdicts/clauses.h"
#include "engine/zookeeper/tree/paths.h"
#include "ui/features/plans/request_plan.h"
#include "ui/widgets/shell/shell.h"

#include <algorithm>

namespace zab {
namespace {

/// The newest one; nullptr if it has none yet.
const Verdict* verdictOnAction(const Trace& trace, EventId action) {
    for (const Verdict* v = trace.lastVerdict(trace.size()); v && v->event >= action; v = trace.lastVerdict(v->event))
        if (std::ranges::count(v->actions, action) > 0) return v;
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

Requests::Requests(Shell& shell) : QObject(&shell), m_shell(shell) {
    QAction* plays = shell.actions.add(
        {.id = "client.plays",
         .label = QT_TRANSLATE_NOOP("Shell", "Auto-play requests"),
         .tip = QT_TRANSLATE_NOOP(
             "Shell", "When this is off, a paused run stays paused so that you can follow the request step by step"),
         .menu = {"client", 20}},
        {});
    plays->setCheckable(true);
    plays->setChecked(true);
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
    connectControls();
}

void Requests::connectControls() {
    // The engine has not answered the click yet, so `playing` means that the button said Pause.
    connect(&m_shell.actions.action("run.play"), &QAction::triggered, this, [this] {
        stopWaiting();
        m_waits = m_shell.progress().playing;
    });
    for (const char* id : {"run.next", "run.step", "run.back", "run.restart"})
        connect(&m_shell.actions.action(id), &QAction::triggered, this, &Requests::stopWaiting);
    connect(&m_shell.bench.client, &LabClient::runOpened, this, &Requests::stopWaiting);
    connect(&m_shell.bench.feed, &TraceFeed::eventsUndone, this, &Requests::stopWaiting);
    connect(&m_shell.bench.feed, &TraceFeed::batchArrived, this, [this] {
        if (m_shell.progress().playing && !m_shell.bench.feed.waits()) stopWaiting();
    });
}

void Requests::waitForRivalsOf(ClientId client) {
    const auto isRival = [client](const ClientView& other) {
        return other.id != client && other.connected && RequestPlanner::takesCalls(other);
    };
    if (!m_shell.progress().playing && std::ranges::any_of(m_shell.bench.feed.view()->clients, isRival)) m_waits = true;
}

void Requests::stopWaiting() {
    m_waits = m_hasWaiting = false;
    m_shell.messages.withdraw("waiting");
}

void Requests::prepare(const std::vector<Command>& commands) {
    for (const Command& command : commands) m_shell.bench.client.execute(command);
    // Neither running traffic nor a waiting request may jump, and a client keeps its requests in order anyway.
    if (commands.empty() || m_hasWaiting || m_shell.bench.feed.view()->traffic.isOn) return;
    RunUntil run;
    run.time = msec(150);  // enough for a session and a few writes, and too short for any timeout
    m_shell.bench.client.runAtOnce({0, {}, run});
}

void Requests::send(const std::vector<Command>& commands) {
    const bool wasPaused = !m_shell.progress().playing || m_plays;
    dismiss();
    for (const Command& command : commands) m_shell.bench.client.execute(command);
    m_request = commands.back();
    const bool autoPlays = wasPaused && m_shell.actions.action("client.plays").isChecked();
    m_plays = autoPlays && !m_waits;
    if (!autoPlays || !m_waits) return;
    const QString text = std::exchange(m_hasWaiting, true)
                             ? tr("The requests wait, and will leave together.")
                             : tr("The request waits, so that you can have another client race with it.");
    QAction* play = &m_shell.actions.action("run.play");
    m_shell.messages.post(
        {"waiting", text, UserMessage::Level::Hint, UserMessage::Until::NextRequest, {{tr("Play"), [play] {
                                                                                           play->trigger();
                                                                                       }}}});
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
    const Verdict* verdict = verdictOnAction(trace, m_action);
    if (!verdict && isNew && m_plays) m_shell.bench.client.post(Play{});
    if (!verdict) return;
    // The engine pauses by itself, except under load or with real clients.
    if (std::exchange(m_plays, false) && m_shell.progress().playing) m_shell.bench.client.post(Pause{});
    offerRemedy(*verdict);
}

void Requests::offerRemedy(const Verdict& verdict) {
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
