// SPDX-License-Identifier: GPL-3.0-or-later
// What crosses from the engine thread to the window, once a frame: values only.
#pragma once

#include "engine/runs/branches/asking.h"
#include "engine/runs/branches/notice.h"
#include "engine/runs/compare/alignment.h"
#include "engine/runs/document/branch_info.h"
#include "engine/runs/playback/capabilities.h"
#include "engine/runs/playback/movement.h"
#include "engine/runtime/serve/gateway_options.h"
#include "engine/script/language/attempt.h"
#include "engine/script/language/shown_details.h"
#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/lab/view_kind.h"
#include "engine/simulator/trace/trace.h"
#include "engine/teaching/badges/badge.h"
#include "engine/runs/document/outline.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace zab {

class Lab;
struct Differences;
struct ShownResult;

/// Two futures side by side: the shown one, which takes the commands, and one beside it. A is the one with the smaller id.
struct SideBySide {
    int beside = BranchInfo::kNone;
    Alignment alignment = Alignment::Time;
    std::optional<Parting> parting;      ///< none: not as far as both have been looked at
    std::optional<EventKind> meeting;    ///< Alignment::Moment: both stand right behind such an event, see trait::Row::meeting
    bool operator==(const SideBySide&) const = default;
};

/// Where play stands in the opened script.
struct Progress {
    Capabilities can;           ///< this and the next two: see RunSource
    MyIds myIds;
    std::optional<std::int64_t> wallClock;
    bool playing = false;
    bool broken = false;        ///< a broken promise stopped this run for good
    int beat = 0, beats = 0;    ///< sentences of the script that were said, sentences there are
    std::string title;          ///< of the script
    std::string nextBeat;       ///< the source of the statement that comes next, empty at the end
    std::string goal;           ///< the run-until of a person that play is on its way to, as a .lab line
    bool asks = false;          ///< it stands at a question
    bool actsLater = false;     ///< the run has an action after this point
    bool awaitsVerdict = false; ///< See Lab::awaitsVerdict().
    bool asksLater = false;     ///< the lesson has a question after this point
    ViewKind view = ViewKind::Overview;   ///< the lesson's choice, or else the one that shows the action
    bool choosesView = false;   ///< it is the lesson's choice
    ShownDetails details;               ///< A branch of a lesson keeps those of the caption at which it left.
    bool keepsLessonLook = false;       ///< It is such a branch.
    std::optional<ViewKind> keptView;   ///< This is the view that the lesson had there.
    std::vector<Evidence::Spot> highlights;   ///< The caption, or the topic chosen for a result, is about these.
    std::optional<Command> nextClick;   ///< The lesson's next command, if a click can give it.
    bool invites = false;       ///< The caption asks the user for nextClick.
    bool keepsCaption = false;  ///< A lesson plays, and its steps go by too fast to read about them.
    std::optional<StepSubject> told;   ///< While a run plays, the caption is about this step, which may not be the last.
    std::optional<Asking> asking;
    AskedQuestion question;             ///< This is a lesson's question or the lecturer's own.
    std::optional<Attempt> attempt;     ///< in a challenge
    std::vector<Clause> result;         ///< of the experiment, as it is true now; empty while the caption has a step to tell
    std::shared_ptr<const ShownResult> shownResult;   ///< This is null unless the caption is the result of an experiment.
    std::optional<Badge> badge;         ///< the standing condition, where no lesson speaks
    BranchInfo branch;          ///< the one that is shown; an observed run is none (kNone), and has only a name and an end
    std::vector<BranchInfo> branches;   ///< all, the lesson first
    LectureOutline outline;
    bool isSealed = false;      ///< See Branches::setTeaching().
    RunPlace start;             ///< this and the next two: see Branches
    TakenActions actions;       ///< null for an observed run, and for the branch beside the shown one
    std::optional<TakenAction> redoable;
    std::optional<SideBySide> comparison;
    std::optional<GatewayState> gateway;   ///< while it is open
    bool operator==(const Progress&) const = default;
};

/// A lesson's question has been asked, and its answer is not revealed yet.
inline bool hasOpenQuestion(const Progress& progress) {
    return progress.asks || (progress.asking && progress.asking->stage != Asking::Stage::Revealed);
}

/// The run as it is now. The trace shares its events with the engine's, so none is copied.
struct Batch {
    std::uint64_t run = 0;               ///< number of the opened document as the requester counted; older ones are stale
    EventId first = 0;                   ///< from here on events are new since the last hand-over; older ones that stood there were undone
    Trace trace;
    std::shared_ptr<const ClusterView> view;
    Movement movement;                   ///< to `view`, from the last other place that was handed over
    std::shared_ptr<const Lab> copyOfRun;   ///< at the moment of `view`, for the explainer; only after SendCopies
    std::vector<Notice> notices;
    Progress progress;
    std::uint64_t answered = 0;          ///< requests that were carried out so far, see EngineThread::posted
    std::vector<std::function<void()>> answers;   ///< to requests that bring a function: the taker calls them, also of a run that is over
    std::shared_ptr<Batch> beside;       ///< in a comparison the other future; its `run` changes whenever it is another one
    std::shared_ptr<const Differences> differences;   ///< between A and B now
};

/// One place for one batch, shared by two threads. A newer batch is merged into one that was not taken yet, so the taker never
/// falls behind by more than one batch.
class BatchSlot {
public:
    /// True if the slot was empty before: then the taker has to be told.
    bool put(Batch batch);
    std::optional<Batch> take();
    bool empty() const;
    /// Batch::answered of the batch that waits; 0 if there is none.
    std::uint64_t answered() const;

private:
    mutable std::mutex m_mutex;
    std::optional<Batch> m_batch;
};

}  // namespace zab
