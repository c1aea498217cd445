// SPDX-License-Identifier: GPL-3.0-or-later
// What crosses from the engine thread to the window, once a frame: values only.
#pragma once

#include "engine/base/phrase.h"
#include "engine/caption/caption.h"
#include "engine/compare/alignment.h"
#include "engine/document/branch_info.h"
#include "engine/host/gateway_options.h"
#include "engine/lab/cluster_view.h"
#include "engine/lesson/question.h"
#include "engine/script/cue.h"
#include "engine/trace/trace.h"

#include <bitset>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace zab {

/// A fact that is no event of the run: what became of a request.
struct Notice {
    enum class Kind : std::uint8_t {
        Done,           ///< a command was carried out; text = its .lab line
        Refused,        ///< a command could not be carried out; text = why
        Outcome,        ///< an expectation or a run was carried out; text = what came of it
        LessonEnded,    ///< the last statement of the script was carried out
        Stopped,        ///< play stopped by itself; text = why
        OtherWay,       ///< a saved run goes another way than when it was saved; text = from when on
        BrokenPromise,  ///< an error in the lab itself: the run is stopped; text = what and where
        Document,       ///< text = the run as a script
        Branch,         ///< the newest of Progress::branches was made on request, and waits to be shown
        BrokenLesson,   ///< text = where and why a question has no answer
    } kind = Kind::Done;
    Phrase text;
    bool operator==(const Notice&) const = default;
};

struct Differences;

/// Two futures side by side: the shown one, which takes the commands, and one beside it. A is the one with the smaller id.
struct SideBySide {
    int beside = BranchInfo::kNone;
    Alignment alignment = Alignment::Time;
    std::optional<Parting> parting;      ///< none: not as far as both have been looked at
    std::optional<EventKind> meeting;    ///< Alignment::Moment: both stand right behind such an event, see LockStep::kMeetings
    bool operator==(const SideBySide&) const = default;
};

/// The run stands at a question with options, on the way to its reveal, or at that.
struct Asking {
    enum class Stage : std::uint8_t { Open, Playing, Revealed };
    std::shared_ptr<const Question> question;   ///< the same object for as long as its branch lives; never a broken one
    Stage stage = Stage::Open;
    std::bitset<Option::kMost> canBeTried{};    ///< the options for which a change is known that makes them right; it is looked for at the reveal
    bool operator==(const Asking&) const = default;
};

/// Where play stands in the opened script.
struct Progress {
    bool playing = false;
    bool broken = false;        ///< a broken promise stopped this run for good
    int beat = 0, beats = 0;    ///< sentences of the script that were said, sentences there are
    std::string title;          ///< of the script
    std::string nextBeat;       ///< the source of the statement that comes next, empty at the end
    std::string goal;           ///< the run-until of a person that play is on its way to, as a .lab line
    bool asks = false;          ///< it stands at a question
    std::optional<Asking> asking;
    std::optional<Caption> caption;     ///< of the state, where no lesson speaks
    BranchInfo branch;          ///< the one that is shown
    std::vector<BranchInfo> branches;   ///< all, the lesson first
    std::optional<SideBySide> comparison;
    std::optional<GatewayState> gateway;   ///< while it is open
    bool operator==(const Progress&) const = default;
};

/// The run as it is now. The trace shares its events with the engine's, so none is copied.
struct Batch {
    std::uint64_t run = 0;               ///< number of the opened document as the requester counted; older ones are stale
    EventId first = 0;                   ///< from here on events are new since the last hand-over; older ones that stood there were undone
    Trace trace;
    std::shared_ptr<const ClusterView> view;
    std::vector<Notice> notices;
    std::vector<PlotSample> samples;     ///< up to `view`, if they were asked for; a newer batch drops them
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

private:
    mutable std::mutex m_mutex;
    std::optional<Batch> m_batch;
};

}  // namespace zab
