// SPDX-License-Identifier: GPL-3.0-or-later
// Commands out. Lives in the window's thread; every call returns at once, what became of it comes back as a batch.
#pragma once

#include "engine/runtime/host/engine_thread.h"

#include <QObject>

#include <cstdint>
#include <optional>

namespace zab {

class LabClient : public QObject {
    Q_OBJECT

public:
    explicit LabClient(EngineThread& engine, QObject* parent = nullptr);

    /// The number of the opened document; batches with a smaller one are stale.
    std::uint64_t run() const { return m_run; }
    /// How the opened document begins; what the console's parser needs.
    const Scenario& scenario() const { return m_script.scenario; }
    const Script& script() const { return m_script; }

    void openScript(Script script, std::string text = {});
    /// See OpenDocument and OpenMoment.
    void openDocument(Document document);
    void openMoment(SharedMoment moment, bool alone);
    /// See OpenBeside and ShowBranch.
    void openBeside(Script script, bool replaces);
    void showBranch(const BranchInfo& branch, bool dropShown);
    /// See SwapShown.
    void swapShown(const BranchInfo& beside);
    /// These fill in the run number. script() is empty while an observed run is shown.
    void openObserved(OpenObserved request);
    void reopenObserved(UpdateObserved request);
    /// Any request that has no run number.
    void ask(EngineRequest request);
    /// The same for one that moves no run: asked() does not come.
    void post(EngineRequest request);
    void startOver();
    void undo();
    void redo();
    /// All commands that one click or key gives before the event loop continues are one action for Undo. A click that
    /// gives more of them later keeps this number, and resumes with it.
    std::uint64_t currentAction();
    void resumeAction(std::uint64_t action);
    void endAction();
    /// All that is left of the script, at once.
    void playScript();
    void execute(const Command& command);
    /// `pace`: of a run-until, as long as it lasts. None: the one that is set.
    void runStatement(const Statement& statement, std::optional<Pacing> pace = {});
    /// A run-until is carried out to its end, not played.
    void runAtOnce(const Statement& statement);
    void stepForward(StepSize size);
    void stepBack(StepSize size);
    void nextBeat(bool asStep = false);
    void seek(std::int64_t step);
    /// To the end of the step that the event belongs to.
    void seekToEvent(EventId event);
    /// Plays the script on, at once, to where a further property is violated; with `wanted`, to where this one is.
    void toViolation(std::optional<Property> wanted = {});
    void play();
    void pause();
    /// Whatever is still being carried out ends where it is; play pauses, and a run-until of a person is given up.
    void cancel();
    void setPacing(const Pacing& pacing, bool readingPauses = true);

signals:
    /// A simulated run is about to be opened or shown.
    void scriptChanged();
    /// toViolation() is on its way.
    void violationSought(std::optional<zab::Property> wanted);
    /// Another document, or the same one from its beginning.
    void runOpened(std::uint64_t run);
    /// Right after that, if it is the same one.
    void startedOver();
    /// A request is on its way; TraceFeed::waits() until all are answered.
    void asked();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void setScript(Script script);

    EngineThread& m_engine;
    Script m_script;
    std::uint64_t m_run = 0;
    std::uint64_t m_action = 0, m_actionsBegun = 0;   ///< 0 between two actions
};

}  // namespace zab
