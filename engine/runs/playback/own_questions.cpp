// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/playback/own_questions.h"

#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/result_choices.h"
#include "engine/simulator/verdicts/clauses.h"
#include "engine/simulator/verdicts/ranks.h"

#include <algorithm>

namespace zab {
namespace {

/// A setting shows its effect only with the next request.
bool onlySetsUp(const KeptResult& result) {
    if (!result.verdict || result.hasOwnWork()) return false;
    const Clause& first = result.verdict->clauses.front();
    return isForecast(first) || isAboutSetting(first.id);
}

bool isChosenAnswer(const KeptResult& result) { return result.choice.hasOwnAnswer() || !result.choice.topic.empty(); }

class OwnQuestionReader {
public:
    OwnQuestionReader(const std::vector<ResultSpan>& spans, const Trace& trace, const BranchInfo& branch)
        : m_trace(trace), m_spans(spans) {
        for (const Bookmark& mark : branch.bookmarks)
            if (const BookmarkTexts texts = textsOf(mark); !texts.question.empty())
                m_questions.push_back({texts.asks() ? shownOwnText(texts.question) : std::string(), mark.at});
        for (std::size_t span = 0; span < m_spans.size(); ++span)
            for (const KeptResult& result : m_spans[span].results)
                if (result.verdict) m_results.push_back({&result, span});
    }

    std::vector<OwnQuestion> read() {
        for (std::size_t i = 0; i < m_results.size(); ++i)
            if (!m_results[i].kept->choice.title.empty()) addTitle(i);
        for (std::size_t i = 0; i < m_questions.size(); ++i) {
            OwnQuestion& question = m_questions[i];
            if (i + 1 < m_questions.size()) question.end = m_questions[i + 1].start.step;
            question.results = stopsOf(question);
            if (question.results.empty()) addFirstElection(question);
        }
        return std::move(m_questions);
    }

private:
    struct Result {
        const KeptResult* kept;
        std::size_t span;

        std::int64_t step() const { return kept->verdict->step; }
    };

    std::optional<RunPlace> placeOfActionFrom(EventId event) const {
        const std::size_t next = m_trace.actionsBefore(event);
        if (next == m_trace.actions().end()) return std::nullopt;
        return RunPlace{m_trace.actions()[next].step, m_trace.actions()[next].time};
    }

    /// A title's question starts with its span, or with the settings before that. The first question of a run starts
    /// with its experiment, because an earlier result would show the class half of the answer.
    std::size_t firstSpanOf(const Result& titled, bool isFirstQuestion) const {
        std::size_t span = titled.span;
        while (span > 0 && m_spans[span].letter > 1 && (isFirstQuestion || onlySetsUp(m_spans[span - 1].main())))
            --span;
        return span;
    }

    void addTitle(std::size_t index) {
        const Result& titled = m_results[index];
        const auto next = std::ranges::lower_bound(m_questions, titled.step(), {},
                                                   [](const OwnQuestion& one) { return one.start.step; });
        const bool isFirstQuestion = next == m_questions.begin();
        const std::size_t span = firstSpanOf(titled, isFirstQuestion);
        auto first =
            static_cast<std::size_t>(std::ranges::lower_bound(m_results, span, {}, &Result::span) - m_results.begin());
        OwnQuestion question{
            .text = shownOwnText(titled.kept->choice.title), .start = {}, .titled = placeOf(*titled.kept->verdict)};
        if (!isFirstQuestion) {
            // The question before this one keeps at least one result. If it has no other, the title rewords it.
            OwnQuestion& previous = *(next - 1);
            const auto hasResultBefore = [&](std::size_t i) {
                return i > 0 && m_results[i - 1].step() > previous.start.step &&
                       (!previous.titled || m_results[i - 1].step() >= previous.titled->step);
            };
            if (!hasResultBefore(first)) first = index;
            if (!hasResultBefore(first)) {
                question.start = previous.start;
                previous = std::move(question);
                return;
            }
        }
        const Verdict* before = first > 0 ? m_results[first - 1].kept->verdict.get() : nullptr;
        if (before && m_results[first].kept->isLater) {
            question.start = placeOf(*before);
            question.follows = before->event;
        } else {
            const EventId from = std::max(before ? before->event + 1 : 0, m_spans[span].events.first);
            question.start = placeOfActionFrom(from).value_or(before ? placeOf(*before) : RunPlace());
        }
        m_questions.insert(next, std::move(question));
    }

    /// Returns the step of the question's first fault, or 0 if it has none.
    std::int64_t firstFaultOf(const OwnQuestion& question) const {
        const auto& actions = m_trace.actions();
        std::size_t i = actions.partitionPoint([&](const ActionMark& one) { return one.step < question.start.step; });
        for (; i < actions.end() && actions[i].step < question.end; ++i)
            if (actions[i].role == CommandRole::Fault) return actions[i].step;
        return 0;
    }

    /// A routine result prepares a notable one that follows it, and a place in a line prepares the first fault.
    /// A setting or a new client prepares whatever follows.
    std::vector<OwnQuestion::Result> stopsOf(const OwnQuestion& question) const {
        const std::span owned(std::ranges::upper_bound(m_results, question.start.step, {}, &Result::step),
                              std::ranges::upper_bound(m_results, question.end, {}, &Result::step));
        const std::int64_t firstFault = firstFaultOf(question);
        const auto isNotable = [firstFault](const KeptResult& kept) {
            using enum ClauseId;
            constexpr std::array kInLine{Holds, WaitsBehind, Waits, TakesPart};
            const bool linesUp = std::ranges::count(kInLine, usualWordingOf(kept.verdict->clauses.front().id)) > 0;
            if (kept.hasOwnWork()) return true;
            return !kept.verdict->isRoutine && !onlySetsUp(kept) && !(linesUp && kept.verdict->step <= firstFault);
        };
        std::int64_t lastNotable = 0, preparedAt = 0;
        for (const Result& result : owned)
            if (isNotable(*result.kept)) lastNotable = result.step();
        std::vector<OwnQuestion::Result> stops;
        for (const Result& result : owned) {
            const KeptResult& kept = *result.kept;
            const bool setsUp = onlySetsUp(kept) || kept.verdict->clauses.front().id == ClauseId::Connected;
            const bool prepares = result.step() < lastNotable || (setsUp && &result != &owned.back());
            const bool isChosen = question.titled ? question.titled->step == result.step() : isChosenAnswer(kept);
            if (prepares && !isNotable(kept)) preparedAt = result.step();
            else stops.push_back({kept.verdict, preparedAt, isChosen});
        }
        return stops;
    }

    /// The first election is no experiment, so only the trace has its verdict.
    void addFirstElection(OwnQuestion& question) const {
        const auto& verdicts = m_trace.verdicts();
        const std::size_t end = verdicts.partitionPoint([&](const auto& one) { return one->step <= question.end; });
        if (end == verdicts.first()) return;
        const std::shared_ptr<const Verdict>& last = verdicts[end - 1];
        if (question.owns(last->step) && isStop(*last)) question.results.push_back({last});
    }

    const Trace& m_trace;
    const std::vector<ResultSpan>& m_spans;
    std::vector<Result> m_results;
    std::vector<OwnQuestion> m_questions;
};

}  // namespace

bool OwnQuestion::isAnsweredBy(const Verdict& verdict) const {
    const auto found = std::ranges::find(results, verdict.event, [](const Result& one) { return one.verdict->event; });
    return found != results.end() && (found->isChosen || std::ranges::none_of(results, &Result::isChosen));
}

const Verdict* OwnQuestion::lastAnswer() const {
    const auto answers = [this](const Result& one) { return isAnsweredBy(*one.verdict); };
    const auto last = std::find_if(results.rbegin(), results.rend(), answers);
    return last == results.rend() ? nullptr : last->verdict.get();
}

StopDetails OwnQuestion::detailsIn(const LectureOutline& outline, int run) const {
    const auto describes = [&](const LectureStop& stop) {
        return isAskedBy(stop, run) && stop.details != StopDetails();
    };
    const auto stop = std::ranges::find_if(outline, describes);
    return stop == outline.end() ? StopDetails() : stop->details;
}

std::vector<OwnQuestion> ownQuestionsOf(const std::vector<ResultSpan>& spans, const Trace& trace,
                                        const BranchInfo& branch) {
    if (!hasOwnQuestions(branch)) return {};
    return OwnQuestionReader(spans, trace, branch).read();
}

bool isForecast(const Clause& clause) { return isAboutSpeed(clause.id); }

std::vector<const BranchInfo*> runsOfLecture(const std::vector<BranchInfo>& all, const BranchInfo& shown,
                                             const LectureOutline& outline) {
    std::vector<const BranchInfo*> runs = runsOfSandbox(all, shown);
    if (outline.empty()) return runs;
    std::map<int, int> roots = ensembleIdsOf(all);
    std::map<int, const BranchInfo*> byEnsemble = preparedRunsOf(all);
    for (const BranchInfo* run : runs)
        if (const BranchInfo*& own = byEnsemble[roots[run->id]]; !own || run == &shown) own = run;
    runs.clear();
    for (const BranchInfo& root : all) {
        const auto run = byEnsemble.find(root.id);
        const bool isLesson = root.id == BranchInfo::kLesson || root.wasLesson;
        if (run != byEnsemble.end() && (!isLesson || run->second == &shown)) runs.push_back(run->second);
    }
    sortByOutline(runs, outline, [&roots](const BranchInfo* run) { return roots[run->id]; });
    return runs;
}

}  // namespace zab
