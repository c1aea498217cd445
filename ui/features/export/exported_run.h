// SPDX-License-Identifier: GPL-3.0-or-later
// A run as a sequence of stills for export. A still is the Batch for one point in the run.
#pragma once

#include "engine/runs/playback/result_spans.h"
#include "engine/script/player/played_branches.h"
#include "ui/bridge/replay.h"
#include "ui/words/narration/key_moments.h"

#include <QCoreApplication>

#include <map>

namespace zab {

struct ExportText {
    Q_DECLARE_TR_FUNCTIONS(Export)
};

/// Reports the progress of a long export, from 0 to 1. If it returns false, the export is canceled and its result is
/// meaningless.
using Pulse = std::function<bool(double part)>;

struct ExportRange {
    RunPlace from, to;
};

RunPlace placeOf(const Batch& still);
/// Whether the still is at a caption of its lesson.
bool isAtText(const Batch& still);
/// Returns the caption or headline that the app shows for the still.
QString sentenceOf(const Batch& still);
/// Whether a `branch` line of the script created this branch.
bool isOfFile(const BranchInfo& branch);
/// Returns the note of the bookmark at the still, or an empty string.
QString noteOf(const Batch& still);
/// Returns the votes on the still's question, or an empty list.
std::vector<int> votesAt(const Batch& still);

/// Returns the remark as a sentence, prefixed with its branch's name if it has one.
QString sentenceOf(const BranchFailure& remark);

/// A still that gets a picture of its own.
struct Panel {
    Batch still;
    /// This numbers the experiment whose result the panel shows, from 1 within its run. It is 0 for other panels.
    int number = 0;
    QString name = {};  ///< from resultNumber()
    KeptResult result = {};
    std::vector<Panel> before = {}, after = {};        ///< These routine results get a line of text each.
    std::shared_ptr<const ShownResult> previous = {};  ///< The panel before has told this of the same experiment.

    /// Empty unless it shows a result.
    QString heading() const;
    /// The note of its bookmark, unless that is its title.
    QString note() const;
    /// Returns the answers that the class was not shown, so that a wrong guess of the question loses nothing.
    QStringList otherTopics() const;
};

/// Returns the title and the answer of each routine result, on one line.
QStringList linesOf(const std::vector<Panel>& routine);
/// Returns a time of the run, without the microseconds.
QString roundTimeText(SimTime time, const Trace& trace);

template <class Panels>
std::ptrdiff_t experimentsAmong(const Panels& panels) {
    std::pair<int, int> last;
    return std::ranges::count_if(panels, [&last](const Panel& panel) {
        const std::pair own(panel.still.progress.branch.id, panel.number);
        return panel.number > 0 && std::exchange(last, own) != own;
    });
}

/// Removes the end of a range that follows its last result, because that has no answer of its own.
template <class Panels>
void dropPlainEnd(Panels& panels) {
    const Panel& end = panels.back();
    if (panels.size() > 1 && panels.rbegin()[1].number > 0 && end.number == 0 && end.note().isEmpty())
        panels.pop_back();
}

/// Returns the title of an export that begins with the branch `first` and shows that many experiments.
QString exportTitle(const BranchInfo& first, std::ptrdiff_t experiments);

class ExportedRun {
public:
    static constexpr std::size_t kMostStops = 300, kMostMoments = 1000;

    /// `opening` is an OpenDocument or OpenMoment request. `branches` has the ends and failures of the file's branches,
    /// because a branch that is shown side by side plays past its end and is not checked.
    explicit ExportedRun(const EngineRequest& opening, BranchResults branches = {});

    const Batch& now() const { return m_replay.now(); }
    const Batch& goTo(RunPlace place) { return ask(SeekToPlace{place}); }
    /// The same as goTo(), with the keyframes of the way there.
    const Batch& stepTo(RunPlace place) { return ask(SeekToPlace{place, true}); }
    const Batch& goBehind(EventId event) { return ask(SeekToEvent{event}); }
    /// The same as now(), with Batch::copyOfRun.
    const Batch& withCopyOfRun() { return ask(SendCopies{}); }
    /// Shows the branch with this id from Progress::branches. It is shown alone unless its file compares it with
    /// another.
    void show(int id);
    /// Gives the shown branch's edits to a branch that has repeated its actions. A file of 1.2.0 may have older words
    /// there.
    void passOnEdits();

    /// Returns where the shown run begins for its user.
    RunPlace beginning() const { return {now().trace.beginning().step, now().trace.beginning().time}; }
    /// Returns the range from beginning() to the end of the script, or to the last played step if that is later.
    ExportRange whole();
    /// Returns the part of whole() from the event `leftAt` on. A branch of the file ends with its script. The
    /// range is widened to include all of the branch's bookmarks.
    ExportRange own(EventId leftAt);
    /// Finds a place such as "start", "end", "here", "text3", "mark2", "step839" or "4.2s". On failure, `problem` says
    /// why.
    std::optional<RunPlace> placeNamed(const QString& name, QString& problem);

    /// Returns up to kMostStops places in the range: its captions, its bookmarks and its end. The start is included
    /// too, unless a caption comes first.
    std::vector<RunPlace> stops(ExportRange range);
    struct Room {
        std::size_t panels = SIZE_MAX, results = SIZE_MAX;
    };
    /// Returns the range's stops, and each result outside a lesson. Results for which there is no room are left out,
    /// first those without the lecturer's own words, and then `isAll` becomes false.
    std::vector<Panel> panels(ExportRange range, Room room, bool& isAll);
    /// Leaves the results with these names out of panels(). They are those of the shown run, and of the other ensembles
    /// of
    /// its sandbox. Returns the names that no result has.
    QStringList omit(QStringList names);
    /// Returns the range's key moments, shortened to about kMostMoments. A read includes the value that was read.
    std::vector<KeyMoment> keyMoments(ExportRange range);
    /// Returns a still for each step of that size in the range. If there are more than `most`, it picks that many
    /// evenly and sets `isAll` to false.
    std::vector<Batch> steps(ExportRange range, StepSize size, std::size_t most, bool& isAll);

    /// Returns the problems so far, such as a failed line, or a run that differs from the saved one.
    const std::vector<BranchFailure>& remarks() const { return m_branches.failures; }
    bool hasFailed() const { return m_hasFailed; }

private:
    const Batch& ask(const EngineRequest& request);
    std::optional<RunPlace> placeOfText(const QString& number);
    /// Each span keeps only its results in the range.
    std::vector<ResultSpan> resultsIn(ExportRange range);
    Batch stillOfResult(const Verdict* result, EventId end, RunPlace limit);
    Panel panelOf(const ResultSpan& span, RunPlace limit, bool& isAll);

    Replay m_replay;
    OpenCalls m_openCalls;
    std::vector<std::pair<std::int64_t, std::uint64_t>>
        m_omitted;  ///< A result is known by its trace, which branches share.
    RunPlace m_here;
    std::optional<RunPlace> m_end;
    BranchResults m_branches;  ///< with the remarks among its failures
    bool m_hasFailed = false;
};

}  // namespace zab
