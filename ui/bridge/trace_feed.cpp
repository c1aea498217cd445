// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/trace_feed.h"

#include "engine/runtime/host/engine_thread.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/safety_net.h"

#include <algorithm>
#include <utility>

namespace zab {
namespace {

/// The engine's slices come a frame apart, give or take a late timer. Waiting out a whole frame would skip slices.
constexpr int kShortestFrameMs = 8;

}  // namespace

TraceFeed::TraceFeed(EngineThread& engine, const LabClient& client, QObject* parent)
    : QObject(parent), m_engine(engine), m_client(client), m_frame(new QTimer(this)), m_view(std::make_shared<ClusterView>()) {
    m_beside = new TraceFeed(this);
    m_frame->setSingleShot(true);
    m_frame->setTimerType(Qt::PreciseTimer);
    connect(m_frame, &QTimer::timeout, this, &TraceFeed::take);
    connect(&m_engine, &EngineThread::batchReady, this, &TraceFeed::takeSoon);
}

TraceFeed::TraceFeed(TraceFeed* shown) : QObject(shown), m_engine(shown->m_engine), m_client(shown->m_client), m_view(shown->m_view) {}

void TraceFeed::takeSoon() {
    m_sinceReady.start();
    // The engine tells once and waits until the batch is taken: this is what keeps it at one batch a frame.
    const qint64 passed = m_sinceTake.isValid() ? m_sinceTake.elapsed() : kShortestFrameMs;
    if (passed >= kShortestFrameMs) take();   // A browser delays even a timer of 0 ms by 4 ms.
    else m_frame->start(static_cast<int>(kShortestFrameMs - passed));
}

void TraceFeed::take() {
    // One click may be several requests, and what lies between them would only flash.
    constexpr int kPatienceMs = 100, kRetryMs = 1;
    if (m_engine.isBehind() && m_sinceReady.elapsed() < kPatienceMs) return m_frame->start(kRetryMs);
    m_sinceTake.start();
    if (std::optional<Batch> batch = m_engine.take()) receive(std::move(*batch), m_client.run());
}

bool TraceFeed::waits() const { return m_engine.posted() > m_answered; }

// A listener that fails must not leave the feed with half of a batch.
template <class Signal, class... Arguments>
void TraceFeed::tell(Signal signal, const Arguments&... arguments) {
    SafetyNet::run([&] { (this->*signal)(arguments...); });
}

bool TraceFeed::receive(Batch batch, std::uint64_t currentRun) {
    m_answered = std::max(m_answered, batch.answered);
    for (const auto& answer : batch.answers) SafetyNet::run(answer);
    if (batch.run < currentRun) {
        ++m_stale;
        return false;
    }
    m_differences = std::move(batch.differences);
    if (batch.beside) {
        m_beside->receive(std::move(*batch.beside), 0);
    } else if (m_beside && m_beside->m_run != 0) {
        Batch none;
        none.view = std::make_shared<ClusterView>();
        m_beside->receive(std::move(none), 0);
    }
    if (batch.run != m_run) {
        m_run = batch.run;
        m_trace = Trace();
        tell(&TraceFeed::runEnded);
    }
    const bool progressed = m_progress != batch.progress;
    m_progress = std::move(batch.progress);   // whoever hears of events or of the view may ask for it
    m_copyOfRun.reset();   // until the trace and the view are of its moment, too
    updateEvents(batch);
    m_copyOfRun = std::move(batch.copyOfRun);
    if (batch.view) {
        m_view = std::move(batch.view);
        m_movement = std::move(batch.movement);
        tell(&TraceFeed::viewChanged);
    }
    if (progressed) tell(&TraceFeed::progressChanged);
    for (const Notice& n : batch.notices) tell(&TraceFeed::noticed, n);
    tell(&TraceFeed::batchArrived);
    tell(&TraceFeed::batchHeard);
    return true;
}

void TraceFeed::updateEvents(Batch& batch) {
    // Where the engine has computed again what it had forgotten, its events are others than those that were known here.
    const bool elsewhere = batch.trace.firstKept() < m_trace.firstKept() || batch.trace.firstKept() > m_trace.size();
    const EventId first = elsewhere ? 0 : batch.first;
    if (first < m_trace.size()) {
        m_trace.moveTo(std::max(first, m_trace.firstKept()), Digest());
        tell(&TraceFeed::eventsUndone, first);
    }
    m_trace = std::move(batch.trace);
    if (m_trace.firstKept() > 0) tell(&TraceFeed::eventsForgotten, m_trace.firstKept());
    if (const EventId from = std::max(first, m_trace.firstKept()); from < m_trace.size()) tell(&TraceFeed::eventsAppended, from, m_trace.size());
}

}  // namespace zab
