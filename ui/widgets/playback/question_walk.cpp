// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/question_walk.h"

#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/result_choices.h"
#include "engine/runs/playback/shown_result.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/shell/shell.h"

#include <algorithm>

namespace zab {

QuestionWalk::QuestionWalk(Shell& shell) : QObject(&shell), m_shell(shell) {
    connect(&shell, &Shell::refreshed, this, &QuestionWalk::refresh);
    connect(&shell.bench.client, &LabClient::asked, this, [this] { m_arrival = {}; });
    connect(&shell.bench.client, &LabClient::runOpened, this, [this] {
        m_posed = kWhicheverIsHere;
        m_revealedForecast = m_hidden = kNone;
    });
}

// --- What the class reads --------------------------------------------------------------------------------------------

const std::shared_ptr<const QuestionWalk::Results>& QuestionWalk::results() const {
    const Progress& progress = m_shell.progress();
    const Trace& trace = m_shell.bench.feed.trace();
    Source source{.branch = progress.branch.id,
                  .start = progress.start.step,
                  .bookmarks = progress.branch.bookmarks,
                  .choices = progress.branch.choices};
    if (const std::size_t end = trace.actions().end(); end > 0) source.lastAction = trace.actions()[end - 1];
    if (const std::size_t end = trace.verdicts().end(); end > 0) source.lastVerdict = trace.verdicts()[end - 1];
    if (std::exchange(m_source, source) == source) return m_results;
    Results read{resultsOf(trace, source.start, progress.branch)};
    read.questions = ownQuestionsOf(read.spans, trace, progress.branch);
    return m_results = std::make_shared<const Results>(std::move(read));
}

const std::vector<OwnQuestion>& QuestionWalk::all() const {
    static const std::vector<OwnQuestion> none;
    const Progress& progress = m_shell.progress();
    const bool asks = hasOwnQuestions(progress.branch) && !progress.comparison && !m_shell.mode.state().followsLesson;
    return asks ? results()->questions : none;
}

void QuestionWalk::refresh() {
    if (m_shell.isOpening() || m_shell.bench.feed.waits()) return;
    const OwnQuestion* question = reached();
    if (!question) m_posed = kNone;
    else if (m_posed == kWhicheverIsHere || hasNewsSince(*question)) m_posed = question->start.step;
    if (!question || question->start.step != m_hidden) m_hidden = kNone;
    if (const std::function<void()> arrival = std::exchange(m_arrival, {})) {
        arrival();
        m_shell.actions.refresh();
    }
}

void QuestionWalk::hideQuestion() {
    m_hidden = shown()->start.step;
    m_shell.refresh();
}

const OwnQuestion* QuestionWalk::reached() const {
    const std::int64_t step = m_shell.bench.feed.view()->step;
    const OwnQuestion* last = nullptr;
    for (const OwnQuestion& question : all())
        if (question.start.step <= step) last = &question;
    return last;
}

const OwnQuestion* QuestionWalk::askedBefore(const OwnQuestion& question) const {
    const OwnQuestion* last = nullptr;
    for (const OwnQuestion& earlier : all())
        if (&earlier < &question && !earlier.text.empty()) last = &earlier;
    return last;
}

const OwnQuestion* QuestionWalk::askedAfter(std::int64_t step) const {
    const auto next = std::ranges::find_if(
        all(), [step](const OwnQuestion& one) { return one.start.step > step && !one.text.empty(); });
    return next == all().end() ? nullptr : &*next;
}

const OwnQuestion& QuestionWalk::askedAt(std::int64_t step) const {
    const OwnQuestion* question = askedAfter(kNone);
    for (const OwnQuestion& one : all())
        if (one.start.step <= step && !one.text.empty()) question = &one;
    ZAB_CHECK(question != nullptr);
    return *question;
}

bool QuestionWalk::hasNewsSince(const OwnQuestion& question) const {
    const ClusterView& view = *m_shell.bench.feed.view();
    const Trace& trace = m_shell.bench.feed.trace();
    const Verdict* newest = trace.lastVerdict(trace.size());
    // A result that is known during an election is told only after the votes.
    if (newest && newest->event == question.follows && (view.holdsVerdict || view.subject.verdict == newest->event))
        return false;
    const bool isAtCaption = trace.size() > 0 && isLessonText(trace.at(trace.size() - 1).kind);
    if (isAtCaption && view.step > question.start.step) return true;
    return view.subject.end > question.start.step || (newest && newest->step > question.start.step);
}

bool QuestionWalk::showsEarlierAnswer() const {
    const OwnQuestion* question = reached();
    const bool hasEarlierStep = m_shell.bench.feed.view()->subject.end > m_shell.progress().start.step;
    return question && hasEarlierStep && !hasNewsSince(*question) && m_posed != question->start.step &&
           m_posed != kWhicheverIsHere;
}

const OwnQuestion* QuestionWalk::shown() const {
    const OwnQuestion* question = m_arrival ? nullptr : reached();
    if (question && showsEarlierAnswer()) question = question == all().data() ? nullptr : std::prev(question);
    return question && !question->text.empty() && question->start.step != m_hidden ? question : nullptr;
}

const OwnQuestion* QuestionWalk::standing() const {
    if (const OwnQuestion* question = shown()) return question;
    const OwnQuestion* last = reached();
    return last && (last->text.empty() || showsEarlierAnswer()) ? askedBefore(*last) : last;
}

bool QuestionWalk::showsAnswer() const {
    const OwnQuestion* question = shown();
    if (!question || isAtStart() || hidesForecast()) return false;
    return question->lastAnswer() && !isStillToTell(*question->lastAnswer());
}

bool QuestionWalk::isAtStart() const {
    const OwnQuestion* question = shown();
    return m_arrival || (question && question == reached() && !hasNewsSince(*question));
}

bool QuestionWalk::hidesForecast() const {
    const Progress& progress = m_shell.progress();
    const ClusterView& view = *m_shell.bench.feed.view();
    const Trace& trace = m_shell.bench.feed.trace();
    if (!m_shell.mode.layout().isPresenting() || progress.comparison) return false;
    const ShownResult* result = progress.shownResult.get();
    if (result && (result->hasChosenAnswer() || result->choice.isEdited())) return false;
    const EventId told = progress.told ? progress.told->verdict : view.subject.verdict;
    const Verdict* verdict = told == kNoEvent ? nullptr : trace.verdictAt(told);
    if (!verdict || verdict->step == m_revealedForecast) return false;
    const auto isRequest = [&trace](EventId action) { return trace.roleOf(action) == CommandRole::Request; };
    return isForecast(verdict->clauses.front()) && std::ranges::none_of(verdict->actions, isRequest);
}

// --- Forward ---------------------------------------------------------------------------------------------------------

bool QuestionWalk::isStillToTell(const Verdict& result) const {
    const ClusterView& view = *m_shell.bench.feed.view();
    if (result.step > view.step) return true;
    const Trace& trace = m_shell.bench.feed.trace();
    const std::size_t next = trace.actionsBefore(trace.size());
    const bool isCutShort = next < trace.actions().end() && trace.actions()[next].step == view.step;
    return view.holdsVerdict && !isCutShort && trace.lastVerdict(trace.size())->event == result.event;
}

// A class that has another stop ahead stops at the prepared result.
bool QuestionWalk::awaitsResult() const {
    const Progress& progress = m_shell.progress();
    const Trace& trace = m_shell.bench.feed.trace();
    if (progress.actsLater || m_shell.bench.feed.view()->holdsVerdict) return true;
    const Verdict* newest = trace.lastVerdict(trace.size());
    const std::size_t actions = trace.actions().end();
    const bool hasResult = newest && isStop(*newest) && actions > 0 && newest->step > trace.actions()[actions - 1].step;
    const Course* lecture = m_shell.part<CourseLead>().lecture();
    const bool hasLaterStop = lecture && lecture->place + 1 < lecture->stops.size();
    return progress.awaitsVerdict && !(hasResult && hasLaterStop && m_shell.mode.layout().isPresenting());
}

bool QuestionWalk::revealsForecast() {
    if (!hidesForecast() || isAtStart() || m_shell.progress().playing) return false;
    const Trace& trace = m_shell.bench.feed.trace();
    const std::size_t next = trace.actionsBefore(trace.size());
    const std::int64_t end = shown() ? shown()->end : INT64_MAX;
    if (next < trace.actions().end() && trace.actions()[next].step < end) return false;
    m_revealedForecast = trace.verdictAt(m_shell.bench.feed.view()->subject.verdict)->step;
    m_shell.refresh();
    return true;
}

bool QuestionWalk::press(CourseKey key) {
    return key == CourseKey::Next || key == CourseKey::Step ? goOn(key) : goBack(key);
}

bool QuestionWalk::goOn(CourseKey key) {
    const bool isPlaying = m_shell.progress().playing;
    const OwnQuestion* question = shown();
    const std::int64_t step = m_shell.bench.feed.view()->step;
    // While the run plays, the window often waits for the engine, and must not lose the key.
    if (m_arrival || (m_shell.bench.feed.waits() && !isPlaying))
        return m_arrival || (question && key == CourseKey::Next);
    if (revealsForecast()) return true;
    if (key == CourseKey::Next) return (question && goToNextResult(*question)) || leadOn();
    const auto isAhead = [this](const OwnQuestion::Result& one) { return isStillToTell(*one.verdict); };
    const bool hasStepsLeft = question && std::ranges::any_of(question->results, isAhead);
    const bool isAtEnd = showsEarlierAnswer() || (!askedAfter(step) && !awaitsResult());
    return !isPlaying && !hasStepsLeft && isAtEnd && leadOn();
}

bool QuestionWalk::goToNextResult(const OwnQuestion& question) {
    const std::int64_t step = m_shell.bench.feed.view()->step;
    const auto next = std::ranges::find_if(
        question.results, [this](const OwnQuestion::Result& one) { return isStillToTell(*one.verdict); });
    const bool isLast = &question == &all().back();
    ResultAim aim{.step = step + 1, .isKnown = false};
    if (next != question.results.end()) aim = {.step = next->verdict->step, .preparedAt = next->preparedAt};
    else if (!isLast || !awaitsResult()) return false;
    if (!isLast && std::next(&question)->follows == kNoEvent) aim.latestStep = question.end;
    if (step >= aim.latestStep) return false;
    m_posed = question.start.step;
    if (m_shell.progress().playing) m_shell.bench.client.ask(SeekToResult{aim});
    else m_shell.bench.client.ask(PlayToResult{aim});
    return true;
}

bool QuestionWalk::leadOn() {
    const Progress& progress = m_shell.progress();
    const OwnQuestion* question = shown();
    const std::int64_t read = question ? question->start.step : m_shell.bench.feed.view()->step - 1;
    const OwnQuestion* next = askedAfter(read);
    if (next && (!standing() || next == standing())) {
        pose(*next);
        return true;
    }
    if (!standing() || (!next && !question && awaitsResult())) return false;
    // Only in front of the class does a what-if, or what follows a dismissed question, lead on to the next stop.
    const auto isOfShownRun = [&progress](const LectureStop& stop) { return stop.run == progress.branch.id; };
    const bool isPrepared = question && std::ranges::any_of(progress.outline, isOfShownRun);
    if (!next && !isPrepared && !m_shell.mode.layout().isPresenting()) return false;
    emit passedEnd();
    return true;
}

// --- Back ------------------------------------------------------------------------------------------------------------

bool QuestionWalk::goBack(CourseKey key) {
    const ClusterView& view = *m_shell.bench.feed.view();
    const OwnQuestion* question = shown();
    if (m_shell.bench.feed.waits()) return m_arrival || (question && key == CourseKey::Back);
    if (!question) return false;
    const bool isUnused = view.subject.end <= m_shell.progress().start.step;
    if (isAtStart()) {
        // The class skips what has prepared the first question, but the lecturer can step back into it.
        const bool isFirst = !askedBefore(*question), presents = m_shell.mode.layout().isPresenting();
        if (isUnused || (isFirst ? presents : key == CourseKey::Back)) {
            emit passedStart();
        } else {
            m_posed = kNone;
            m_shell.refresh();
        }
        return true;
    }
    if (key == CourseKey::StepBack) return false;
    const Verdict* earlier = nullptr;
    for (const OwnQuestion::Result& result : question->results) {
        const bool isOnWall = result.verdict->step == view.step || result.verdict->event == view.subject.verdict;
        if (!isStillToTell(*result.verdict) && !isOnWall) earlier = result.verdict.get();
    }
    if (earlier) goToResult(*earlier);
    else pose(*question);
    return true;
}

// --- Jumps -----------------------------------------------------------------------------------------------------------

void QuestionWalk::pose(const OwnQuestion& question) {
    const RunPlace start = question.start;
    const bool isThere = &question == reached() && !hasNewsSince(question) && !m_shell.progress().playing;
    if (isThere && !m_shell.bench.feed.view()->holdsVerdict) m_shell.bench.client.pause();
    else if (question.follows != kNoEvent) m_shell.bench.client.ask(SeekToResult{{start.step}});
    else m_shell.bench.client.ask(SeekToPlace{start});
    m_posed = start.step;
    m_hidden = kNone;
    m_arrival = [] {};  // The caption stays empty until the run is there.
}

void QuestionWalk::goToResult(const Verdict& result) {
    ResultAim aim{result.step};
    if (const OwnQuestion* next = askedAfter(result.step - 1); next && next->follows == kNoEvent)
        aim.latestStep = next->start.step;
    m_shell.bench.client.ask(SeekToResult{aim});
    m_posed = kNone;
    m_arrival = [] {};
}

void QuestionWalk::finishResult(std::function<void()> then) {
    const OwnQuestion* question = m_shell.progress().playing ? shown() : nullptr;
    if (question && goToNextResult(*question)) m_arrival = std::move(then);
    else then();
}

void QuestionWalk::goToEnd(const BranchInfo& run, std::int64_t step) {
    afterShowing(run, kNone, [this, step] {
        const OwnQuestion& question = askedAt(step);
        if (question.results.empty()) pose(question);
        else goToResult(*question.results.back().verdict);
    });
}

void QuestionWalk::goTo(const BranchInfo& run, std::int64_t step) {
    // That run was probably left at an answer, which must not flash up.
    const std::vector<StoredQuestion> stored = storedQuestionsOf(run);
    std::int64_t beforeAnswer = std::max(step, stored.front().step());
    if (std::ranges::any_of(stored, &StoredQuestion::isTitle))
        beforeAnswer = run.deeds.empty() ? 0 : std::min(beforeAnswer, run.deeds.front().step);
    afterShowing(run, beforeAnswer, [this, step] { pose(askedAt(step)); });
}

/// Another run first goes to `step`, unless that is kNone.
void QuestionWalk::afterShowing(const BranchInfo& run, std::int64_t step, std::function<void()> then) {
    const int id = run.id;
    if (id != m_shell.progress().branch.id) {
        m_shell.documents.show(BranchInfo(run));
        if (step != kNone) m_shell.bench.client.ask(SeekTo{step});
    }
    m_arrival = [this, id, then = std::move(then)] {
        if (id == m_shell.progress().branch.id && askedAfter(kNone)) then();
    };
    m_shell.refresh();
}

}  // namespace zab
