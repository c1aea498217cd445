// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/requests.h"

#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/shell.h"

#include <algorithm>

namespace zab {
namespace {

constexpr double kFastestPlayedRate = 100;

Statement runFor(SimTime duration) {
    RunUntil run;
    run.time = duration;
    return {0, {}, run};
}

/// COMMITs, notifications and fsyncs that belong to a request may outlast its reply.
bool isSettling(const ClusterView& view) {
    constexpr SimTime kSoon = msec(50);
    const auto isOfRequest = [](const PendingView& input) {
        const auto type = static_cast<MessageType>(input.detail);
        return input.what == PendingView::What::Disk || (input.what == PendingView::What::Packet &&
                                                         type != MessageType::Ping && type != MessageType::ClientPing);
    };
    return std::ranges::any_of(
        view.pending, [&](const PendingView& input) { return input.due - view.now < kSoon && isOfRequest(input); });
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
    connect(&bench.client, &LabClient::asked, this, [this] {  // the user has taken over
        m_isTakenOver = m_isTakenOver || m_startedPlay;
        m_pausesAfter = m_startedPlay = m_skips = false;
        if (m_pendingRequest && m_isSent && m_pendingRequest->isAnswered(*m_shell.bench.feed.view())) dismiss();
    });
    connect(&bench.feed, &TraceFeed::batchArrived, this, &Requests::follow);
    connect(&bench.feed, &TraceFeed::eventsUndone, this, [this](EventId size) {
        if (m_pendingRequest && m_isSent && !m_pendingRequest->undo(size)) dismiss();
    });
    connect(&bench.feed, &TraceFeed::noticed, this, [this](const Notice& notice) {
        if (notice.kind != Notice::Kind::Refused || !m_pendingRequest || m_isSent) return;
        if (m_pausesAfter) m_shell.bench.client.post(Pause{});
        dismiss();
    });
    connect(&bench.appearance, &Appearance::languageChanged, this, &Requests::report);
}

void Requests::prepare(const std::vector<Command>& commands) {
    constexpr SimTime kEnough = msec(150);  // for a session and a few writes, and too short for any timeout
    for (const Command& command : commands) m_shell.bench.client.execute(command);
    if (!commands.empty()) m_shell.bench.client.runAtOnce(runFor(kEnough));
}

void Requests::send(const std::vector<Command>& commands) {
    const bool wasPaused = !m_shell.progress().playing || m_pausesAfter;
    dismiss();
    for (const Command& command : commands) m_shell.bench.client.execute(command);
    const bool runs = wasPaused && m_shell.actions.action("client.plays").isChecked();
    // At full speed the run would be far past the reply before the window could pause it.
    const Pacing& pacing = m_shell.part<RunActions>().pacing();
    const bool plays = runs && !pacing.unlimited && pacing.rate <= kFastestPlayedRate;
    if (plays) m_shell.bench.client.play();
    m_pendingRequest.emplace(commands.back(), m_shell.bench.feed.trace().size());
    m_isSent = m_isTakenOver = false;
    m_pausesAfter = m_startedPlay = plays;
    m_skips = runs && !plays;
}

void Requests::dismiss() {
    m_pendingRequest.reset();
    m_pausesAfter = m_skips = false;
    m_shell.messages.withdraw("request");
    m_shell.part<CaptionBar>().setOutcome({});
}

void Requests::follow() {
    if (!m_pendingRequest || m_shell.bench.feed.waits()) return;
    const ClusterView& view = *m_shell.bench.feed.view();
    if (!std::exchange(m_isSent, true)) m_sentAt = m_unansweredAt = view.now;
    m_pendingRequest->follow(m_shell.bench.feed.trace(), view);
    const bool isAnswered = m_pendingRequest->isAnswered(view);
    if (!isAnswered) m_unansweredAt = view.now;
    const bool isDone =
        isAnswered && (!isSettling(view) || view.now - m_unansweredAt > msec(100));  // under load it never settles
    if (m_pausesAfter && isDone) {
        m_pausesAfter = false;
        m_shell.bench.client.post(Pause{});
    }
    if (m_skips && !isDone) skipToReply();
    else m_skips = false;
    report();
}

// In growing strides, because only the window knows what the reply is. Every client gives up within its timeout.
void Requests::skipToReply() {
    m_shell.bench.client.post(
        RunStatement{runFor(std::max(msec(5), usec((m_shell.bench.feed.view()->now - m_sentAt).us / 4))), {}, true});
    m_skips = true;
}

// An outcome is the caption for as long as the run stays there. Anything that the user may want to act on is a message.
void Requests::report() {
    if (!m_pendingRequest || !m_isSent) return;
    const ClusterView& view = *m_shell.bench.feed.view();
    const bool isAnswered = m_pendingRequest->isAnswered(view), isPlaying = m_shell.progress().playing;
    UserMessage message{"request", m_pendingRequest->words(view), UserMessage::Level::Done};
    if (const std::vector<Command> missing = m_pendingRequest->remedy(view); !missing.empty())
        message.offers.push_back({missing.size() == 1 ? tr("Create it") : tr("Create it and its parents"),
                                  [this, missing] { send(missing); }});
    if (!isAnswered) message.offers.push_back({tr("Skip to the reply"), [this] { skipToReply(); }});
    const bool isCaption = message.offers.empty() && !isPlaying;
    m_shell.part<CaptionBar>().setOutcome(isCaption ? message.text : QString());
    // A user who steps through a healthy request needs to see the view, not a message on top of it.
    const bool isFollowed = m_isTakenOver && !isAnswered && view.now - m_sentAt < msec(100);
    if (isCaption || isFollowed || (isPlaying && (m_startedPlay || !isAnswered))) message.text.clear();
    m_shell.messages.post(std::move(message));
}

}  // namespace zab
