// SPDX-License-Identifier: GPL-3.0-or-later
// The lecturer's own questions, for the wall, the clicker and the handout. One that was typed before acting is in a
// bookmark, and one that was typed afterward is the title of its result. The rest is recomputed from the trace.
#pragma once

#include "engine/runs/document/outline.h"
#include "engine/runs/playback/result_spans.h"
#include "engine/simulator/trace/verdict.h"

namespace zab {

struct OwnQuestion {
    /// A result that the class stops at. Those that only prepare it are left out.
    struct Result {
        std::shared_ptr<const Verdict> verdict;
        std::int64_t preparedAt = 0;  ///< What happens before this step is preparation.
        bool isChosen = false;        ///< The lecturer has given it a title, an answer or a topic.
    };

    std::string text;              ///< This is empty where the lecturer has dismissed the question before it.
    RunPlace start;                ///< The class reads the question here, before its first action.
    std::int64_t end = INT64_MAX;  ///< The next question starts at this step.
    std::vector<Result> results = {};
    EventId follows = kNoEvent;  ///< The question starts at this verdict, because no action comes before its answer.
    std::optional<RunPlace> titled = {};  ///< The text is stored as the title of the result here.

    bool owns(std::int64_t step) const { return start.step < step && step <= end; }
    /// The chosen results answer the question. Until one is chosen, all results do.
    bool isAnsweredBy(const Verdict& verdict) const;
    /// Returns the last of those results, or nullptr.
    const Verdict* lastAnswer() const;
    /// Whether the stop is this question, in the run with that id.
    bool isAskedBy(const LectureStop& stop, int run) const {
        return stop.run == run && start.step <= stop.question.step() && stop.question.step() < end;
    }
    /// Returns its options and its note in that run.
    StopDetails detailsIn(const LectureOutline& outline, int run) const;
};

/// Returns the questions in the order of the run, including those that lie ahead. `spans` is from resultsOf().
std::vector<OwnQuestion> ownQuestionsOf(const std::vector<ResultSpan>& spans, const Trace& trace,
                                        const BranchInfo& branch);

/// Whether the clause predicts how long writes will take, which the class can guess until a write shows it.
bool isForecast(const Clause& clause);

/// Returns runsOfSandbox(), and every other ensemble that has a question, in the order of the outline. Each is there
/// with its prepared run.
std::vector<const BranchInfo*> runsOfLecture(const std::vector<BranchInfo>& all, const BranchInfo& shown,
                                             const LectureOutline& outline);

}  // namespace zab
