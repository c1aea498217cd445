// SPDX-License-Identifier: GPL-3.0-or-later
// Facts in. Lives in the window's thread, takes at most one batch a frame and keeps the window's own copy of the trace.
#pragma once

#include "engine/runtime/host/batch.h"
#include "engine/simulator/trace/trace.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>

namespace zab {

class EngineThread;
class LabClient;

class TraceFeed : public QObject {
    Q_OBJECT

public:
    TraceFeed(EngineThread& engine, const LabClient& client, QObject* parent = nullptr);

    const Trace& trace() const { return m_trace; }
    /// Never null: an empty view before the first batch.
    const std::shared_ptr<const ClusterView>& view() const { return m_view; }
    const Movement& movement() const { return m_movement; }
    /// At the moment of view(); null unless it has been asked for. See ExplainerClient.
    const std::shared_ptr<const Lab>& copyOfRun() const { return m_copyOfRun; }
    const Progress& progress() const { return m_progress; }
    const MyIds& myIds() const { return m_progress.myIds; }
    /// The other future of a comparison; empty while there is none. It tells of a batch just before this one does, and has none beside itself.
    TraceFeed& beside() const { return *m_beside; }
    /// Between A and B, in both feeds; null while nothing is compared.
    const std::shared_ptr<const Differences>& differences() const { return m_differences; }
    /// Something that was asked of the engine is not carried out yet.
    bool waits() const;
    std::int64_t staleBatches() const { return m_stale; }

    /// Takes over one batch; false if it belongs to an older run and was dropped. Called by the frame timer, and by tests.
    bool receive(Batch batch, std::uint64_t currentRun);

signals:
    // In this order, once a batch each at most (noticed: once a notice).
    void runEnded();                                             ///< the batch is of another run, and the trace is empty
    void eventsUndone(zab::EventId size);                        ///< events from `size` on are gone
    void eventsForgotten(zab::EventId first);                    ///< events before `first` cannot be read any more
    void eventsAppended(zab::EventId first, zab::EventId end);   ///< first..end-1 are new
    void viewChanged();
    void progressChanged();
    void noticed(const zab::Notice& notice);
    void batchArrived();
    void batchHeard();                                           ///< by all listeners, even if one has failed

private:
    explicit TraceFeed(TraceFeed* shown);
    template <class Signal, class... Arguments>
    void tell(Signal signal, const Arguments&... arguments);
    void takeSoon();
    void take();
    void updateEvents(Batch& batch);

    EngineThread& m_engine;
    const LabClient& m_client;
    QTimer* m_frame = nullptr;
    TraceFeed* m_beside = nullptr;
    std::shared_ptr<const Differences> m_differences;
    QElapsedTimer m_sinceTake, m_sinceReady;
    Trace m_trace;
    std::shared_ptr<const ClusterView> m_view;
    std::shared_ptr<const Lab> m_copyOfRun;
    Movement m_movement;
    Progress m_progress;
    std::uint64_t m_run = 0;
    std::uint64_t m_answered = 0;
    std::int64_t m_stale = 0;
};

}  // namespace zab
