// SPDX-License-Identifier: GPL-3.0-or-later
// Lives in the engine thread and owns the Lab. Requests come as queued calls, batches go out through the slot.
#pragma once

#include "engine/real_ensemble/observed/observed_source.h"
#include "engine/runs/branches/branches.h"
#include "engine/runs/playback/pacing.h"
#include "engine/runs/playback/playback.h"
#include "engine/runtime/host/animation_timer.h"
#include "engine/runtime/host/batch.h"
#include "engine/runtime/host/journal_writer.h"
#include "engine/runtime/host/request.h"
#include "engine/teaching/badges/badge_picker.h"

#include <QDeadlineTimer>
#include <QObject>
#include <QTimer>

#include <atomic>
#include <memory>
#include <optional>

namespace zab {

class BranchGateway;

class LabHost : public QObject {
    Q_OBJECT

public:
    explicit LabHost(BatchSlot& slot);
    ~LabHost() override;

    /// Carries out one request and hands over what came of it. A broken promise ends the run, not the thread. `number` counts
    /// the requests from 1. False if a request that can be long has stopped at `endOfTurn`: call it again with the same one.
    bool handle(const EngineRequest& request, std::uint64_t number, QDeadlineTimer endOfTurn = QDeadlineTimer::Forever);
    /// The requests up to this number end where they are. From any thread, while another one is inside handle().
    void cancelUpTo(std::uint64_t number) { m_cancelled.store(number); }
    void askWhileComparing() { m_branches.askWhileComparing(); }   ///< see Branches

signals:
    /// The slot was filled while it was empty. At most one of these is on its way at any time.
    void batchReady();

private:
    void carryOutRequest(const OpenScript& r);
    void carryOutRequest(const OpenBeside& r);
    void carryOutRequest(const OpenObserved& r);
    void carryOutRequest(const UpdateObserved& r);
    void carryOutRequest(const ShowBranch& r);
    void carryOutRequest(const StartOver& r);
    void carryOutRequest(const Execute& r);
    void carryOutRequest(const RunStatement& r);
    void continueStatement(const Statement& statement);
    void carryOutRequest(const FetchRun& r);
    void carryOutRequest(const SendCopies& r) { m_sendsCopies = r.isOn; }
    void carryOutRequest(const SetGateway& r);
    // Two futures (lab_host_branches.cpp)
    void carryOutRequest(const MarkStart& r);
    void carryOutRequest(const BeginAction& r);
    void carryOutRequest(const UndoAction& r);
    void enterAction(std::uint64_t action);
    void carryOutRequest(const KeepBranch& r);
    void carryOutRequest(const PruneBranch& r);
    void carryOutRequest(const RemoveEnsemble& r);
    void carryOutRequest(const RestoreEnsemble& r);
    void carryOutRequest(const SetTeaching& r);
    void carryOutRequest(const SetOutline& r);
    void carryOutRequest(const DescribeStop& r);
    void carryOutRequest(const Compare& r);
    void carryOutRequest(const Vary& r);
    void carryOutRequest(const SwapShown& r);
    void carryOutRequest(const Align& r);
    void carryOutRequest(const ToParting& r);
    void carryOutRequest(const ToDifference& r);
    // Documents (lab_host_documents.cpp)
    void carryOutRequest(const OpenDocument& r);
    void carryOutRequest(const OpenMoment& r);
    void carryOutRequest(const SetBookmark& r);
    void carryOutRequest(const MarkHere& r);
    void carryOutRequest(const DropBookmark& r);
    void carryOutRequest(const SetChoice& r);
    void carryOutRequest(const EndMotion& r);
    void carryOutRequest(const SetVotes& r);
    void carryOutRequest(const FetchDocument& r);
    void carryOutRequest(const FetchScript& r);
    void carryOutRequest(const FetchMoment& r);
    void carryOutRequest(const KeepJournal& r);
    // Questions (lab_host_questions.cpp)
    void carryOutRequest(const TryOption& r);
    void carryOutRequest(const BranchOff& r);
    void carryOutRequest(const AskWord& r);
    void seekAnswers();
    /// For one option at a time, between the requests of a person.
    void seekTrials();
    void addBeside(Batch& batch);

    Lab& lab() const { return m_branches.shown().lab; }
    ScriptPlayer& player() const { return m_branches.shown().player; }
    bool hasSimulatorFailed() const { return m_observed ? m_observed->hadSimulatorFailed : m_playback.hasFailed(); }
    bool admits(const EngineRequest& request);
    bool resume(const EngineRequest& request);
    void begin(std::uint64_t run);
    void attach();
    void serveClients();
    void slice();
    /// Asked in the middle of a request that takes long: shows how far it is; true if it shall end here.
    bool interrupted();
    void notice(Notice::Kind kind, Phrase text);
    void hear(Notice said);
    void addMovement(Batch& batch);
    void addResult(int branch, Progress& p);
    void addQuestion(int branch, Progress& p);
    void broken(const std::string& what);
    void handOver();
    Progress progressOf(int branch);
    Batch batchOf(int branch, std::uint64_t run, BadgePicker& badges);
    Batch observedBatch();

    BatchSlot& m_slot;
    QTimer* m_timer;
    AnimationTimer m_clock;
    bool m_whole = false;             ///< the next hand-over is of another run: all its events are new
    bool m_changed = false;           ///< something has happened since the last hand-over
    Branches m_branches;
    struct ShownEnsemble {
        real::ObservedSource source;
        std::string title;
        bool hadSimulatorFailed = false;
        EventId handedOver = 0;       ///< the window has this many of its events
    };
    std::unique_ptr<ShownEnsemble> m_observed;   ///< null while a branch is shown
    Playback m_playback;
    std::unique_ptr<BranchGateway> m_gateway;
    BadgePicker m_badges;
    /// What the window has been told of the future beside the shown one.
    struct Beside {
        int id = BranchInfo::kNone;
        std::uint64_t run = 0;
        BadgePicker badges;
    } m_beside;
    /// Where the last batch was, and how it came there.
    struct Shown {
        int branch = BranchInfo::kNone;
        RunPlace place;
        EventId events = 0;
        Movement movement;
    } m_shown;
    bool m_isPlayMoving = false;      ///< Play has made the move that the next batch shows
    bool m_makesSteps = false;        ///< Play or a step moves the run now, and not a seek
    std::uint64_t m_run = 0;
    std::uint64_t m_action = 0;       ///< see Execute
    std::vector<Notice> m_notices;
    std::optional<std::pair<int, std::uint64_t>> m_rest;   ///< the branch and its digest when nothing more would happen
    std::optional<SetChoice> m_glance;
    bool m_sendsCopies = false;
    std::vector<std::function<void()>> m_answers;
    JournalWriter m_journal;
    bool m_loads = false;             ///< the runs are not yet what their document says
    std::atomic<std::uint64_t> m_cancelled{0};
    std::uint64_t m_request = 0;      ///< number of the request that is being carried out, or was
    std::uint64_t m_answered = 0;
    QDeadlineTimer m_endOfTurn{QDeadlineTimer::Forever};
    bool m_isSuspended = false;       ///< the request has run out of time, and will come again
    bool m_isResumed = false;         ///< this is not the request's first turn
    bool m_seeksAnswers = false;      ///< the request was suspended in seekAnswers()
    Slices<Phrase> m_statement;       ///< of RunStatement
    Branches::Replay m_replay;        ///< of OpenMoment
    std::uint32_t m_looks = 0;
    std::int64_t m_lastHandOverUs = 0;
};

}  // namespace zab
