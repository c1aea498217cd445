// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/observed_player.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/text/observation_words.h"
#include "ui/text/server_names.h"

#include <QPointer>

#include <algorithm>

namespace zab {
namespace {

constexpr int kObservedFrameMs = 16;
constexpr int kObservedBranch = -2;  // the id of no simulated branch

template <class... Kinds>
bool isOneOf(const EngineRequest& request) {
    return (std::holds_alternative<Kinds>(request) || ...);
}

/// The window asks a script for its title and its servers.
Script scriptOfObserved(const real::ObservedRun& run, const QString& title) {
    Script script;
    script.title = script.file = title.toStdString();
    script.scenario.ensemble.myIds = run.myIds();
    script.scenario.ensemble.members.clear();
    for (const ServerView& server : run.viewAt(0).servers)
        script.scenario.ensemble.members.push_back({server.id, server.observer});
    return script;
}

}  // namespace

ObservedPlayer::ObservedPlayer(LabClient& client, TraceFeed& feed, QObject* parent)
    : QObject(parent), m_client(client), m_feed(feed) {
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &ObservedPlayer::publish);
    connect(&m_playing, &QTimer::timeout, this, &ObservedPlayer::playOn);
    client.divertTo([self = QPointer(this)](const EngineRequest& request) { return self && self->take(request); });
}

ObservedPlayer::~ObservedPlayer() {
    if (m_run) useWallClock({});
}

void ObservedPlayer::open(real::ObservedInput input, const QString& title, std::optional<real::WallTime> startAt) {
    if (m_run) close();
    if (!m_feed.view()->isReal()) {
        m_branches = m_feed.progress().branches;
        m_left = m_feed.progress().branch;
    }
    if (m_feed.progress().gateway) m_client.post(SetGateway{});
    real::ObservedRun run(std::move(input),
                          [](const real::Observation& seen) { return real::observationSentence(seen).toStdString(); });
    m_script = std::make_shared<const Script>(scriptOfObserved(run, title));
    m_grows = run.source() == ViewSource::Live && !startAt;
    goTo(0);
    m_published = 0;
    m_position = run.size();
    m_now = run.timeAt(run.size());
    m_run = std::move(run);
    m_follows = m_grows;
    if (startAt) seek(*startAt);
    m_client.openObserved(*m_script);
    emit opened(title);
    publish();
}

void ObservedPlayer::close() {
    m_run.reset();
    m_playing.stop();
    m_grows = m_follows = false;
    useWallClock({});
    emit closed();
}

void ObservedPlayer::grow(std::vector<real::Observation> observations) {
    if (!m_run) return;
    for (real::Observation& seen : observations) m_run->append(std::move(seen));
    if (m_follows) {
        m_position = m_run->size();
        m_now = m_run->timeAt(m_position);
    }
    if (!m_soon.isActive()) m_soon.start(kObservedFrameMs);
}

void ObservedPlayer::endGrowth() {
    m_grows = m_follows = false;
    m_soon.start(0);
}

void ObservedPlayer::seek(real::WallTime time) {
    if (m_run) navigate(SeekToTime{msec(time - m_run->zero())});
}

void ObservedPlayer::retranslate() {
    if (!m_run) return;
    m_run->redescribe();
    m_published = 0;
    m_client.openObserved(*m_script);
    publish();
}

bool ObservedPlayer::take(const EngineRequest& request) {
    if (const auto* pace = std::get_if<SetPacing>(&request)) {
        m_pacing = pace->pacing;
        if (m_playing.isActive()) play();
    }
    if (!m_run || isOneOf<SetPacing, FetchDocument, KeepJournal, SetGateway>(request)) return false;
    if (isOneOf<OpenScript, OpenDocument, OpenMoment, OpenBeside, ShowBranch>(request)) {
        close();
        return false;
    }
    if (!navigate(request)) emit refused();
    return true;
}

bool ObservedPlayer::navigate(const EngineRequest& request) {
    if (!m_run) return false;
    const real::ObservedRun& run = *m_run;
    const auto step = [&](StepSize size, bool isForward) { goTo(run.stepFrom(m_position, size, isForward)); };
    if (const auto* forward = std::get_if<StepForwardBy>(&request)) step(forward->size, true);
    else if (const auto* back = std::get_if<StepBackBy>(&request)) step(back->size, false);
    else if (const auto* on = std::get_if<GoOn>(&request)) step(on->size.value_or(StepSize::Milestone), true);
    else if (isOneOf<NextBeat, PreviousBeat>(request)) step(StepSize::Milestone, isOneOf<NextBeat>(request));
    else if (const auto* place = std::get_if<SeekTo>(&request)) goTo(place->step);
    else if (const auto* event = std::get_if<SeekToEvent>(&request)) goTo(event->event + 1);
    else if (const auto* time = std::get_if<SeekToTime>(&request)) goTo(run.positionAt(time->time), time->time);
    else if (isOneOf<StartOver>(request)) goTo(m_published = 0);
    else if (isOneOf<Pause, Cancel>(request)) goTo(m_position, m_now);
    else if (isOneOf<Play>(request)) play();
    else return false;
    return true;
}

void ObservedPlayer::goTo(EventId position, std::optional<SimTime> now) {
    m_playing.stop();
    m_follows = false;
    if (!m_run) return;
    m_position = std::clamp<EventId>(position, 0, m_run->size());
    m_now = std::clamp(now.value_or(m_run->timeAt(m_position)), SimTime(), m_run->timeAt(m_run->size()));
    m_soon.start(0);
}

// A live ensemble is played by catching up with it.
void ObservedPlayer::play() {
    if (!m_run) return;
    if (m_grows || m_pacing.unlimited) {
        goTo(m_run->size());
        m_follows = m_grows;
        return;
    }
    constexpr double kReadingMs = 4000;  // at the normal rate of 4, one sentence a second
    const bool isByTime = m_pacing.mode == Pacing::Mode::VirtualTime;
    m_playing.start(isByTime ? kObservedFrameMs : std::max(kObservedFrameMs, qRound(kReadingMs / m_pacing.rate)));
    playOn();
}

void ObservedPlayer::playOn() {
    if (!m_run) return;
    if (m_pacing.mode == Pacing::Mode::VirtualTime) {
        m_now = std::min(m_now + usec(qRound64(kObservedFrameMs * 1000 * m_pacing.rate)), m_run->timeAt(m_run->size()));
        m_position = m_run->positionAt(m_now);
    } else {
        m_position = m_run->stepFrom(m_position, StepSize::Milestone, true);
        m_now = m_run->timeAt(m_position);
    }
    if (m_position == m_run->size()) m_playing.stop();
    m_soon.start(0);
}

void ObservedPlayer::publish() {
    if (!m_run) return;
    useWallClock(m_run->zero());
    ClusterView view = m_run->viewAt(m_position);
    view.run = m_client.run();
    view.now = m_now;
    view.playing = m_playing.isActive() || m_follows;
    Batch batch;
    batch.run = view.run;
    batch.first = std::min(std::exchange(m_published, m_position), m_position);
    batch.trace = m_run->traceAt(m_position);
    batch.progress.playing = view.playing;
    batch.progress.title = m_script->title;
    batch.progress.branch.id = kObservedBranch;
    batch.progress.branch.script = m_script;
    batch.progress.branch.end = m_run->timeAt(m_run->size());
    batch.progress.branches = m_branches;
    batch.progress.branches.push_back(batch.progress.branch);
    batch.view = std::make_shared<const ClusterView>(std::move(view));
    m_feed.receive(std::move(batch), m_client.run());
}

}  // namespace zab
