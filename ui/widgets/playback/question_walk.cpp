// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/question_walk.h"

#include "engine/core/base/phrases.h"
#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/result_choices.h"
#include "engine/runs/playback/shown_result.h"
#include "ui/widgets/shell/shell.h"

#include <algorithm>

namespace zab {

QuestionWalk::QuestionWalk(Shell& shell) : QObject(&shell), m_shell(shell) {
    shell.actions.add({.id = "lecture.start",
                       .label = QT_TRANSLATE_NOOP("Shell", "Go to your first question"),
                       .keys = "Ctrl+Home",
                       .menu = {"result", 11},
                       .isEnabled = [this] { return firstRun() != nullptr; },
                       .needsSimulator = true},
                      [this] { goTo(*firstRun(), 0); });
    connect(&shell, &Shell::refreshed, this, &QuestionWalk::refresh);
    connect(&shell.documents, &Documents::viewWanted, this, [this] { m_isJustOpened = true; });
    connect(&shell.bench.client, &LabClient::asked, this, [this] {
        m_isJustOpened = false;
        m_target.reset();
    });
    connect(&shell.bench.client, &LabClient::runOpened, this, [this] {
        m_headsForStart = true;
        m_leftAfter = INT64_MAX;
        m_restStep = m_revealedStep = -1;
    });
    connect(&shell.bench.feed, &TraceFeed::noticed, this, [this](const Notice& notice) {
        if (notice.text == Phrase(say::onlyPings) || notice.text == Phrase(say::nothingIsPending))
            m_restStep = m_shell.bench.feed.view()->step;
    });
}

// --- What the class reads --------------------------------------------------------------------------------------------

void QuestionWalk::refresh() {
    if (m_shell.isOpening()) return;
    readQuestions();
    findPlace();
    if (m_shell.bench.feed.waits()) return;
    m_headsForStart = false;
    if (m_target) reachTarget();
    else if (m_isJustOpened) greetOpenedLecture();
}

void QuestionWalk::readQuestions() {
    const Progress& progress = m_shell.progress();
    if (!hasOwnQuestions(progress.branch) || progress.comparison || m_shell.mode.state().followsLesson) {
        m_source = {};
        return m_questions.clear();
    }
    const Trace& trace = m_shell.bench.feed.trace();
    Source source{.branch = progress.branch.id,
                  .start = progress.start.step,
                  .bookmarks = progress.branch.bookmarks,
                  .choices = progress.branch.choices};
    if (const std::size_t end = trace.actions().end(); end > 0) source.lastAction = trace.actions()[end - 1];
    if (const std::size_t end = trace.verdicts().end(); end > 0) source.lastVerdict = trace.verdicts()[end - 1];
    if (std::exchange(m_source, source) != source) m_questions = ownQuestionsOf(trace, source.start, progress.branch);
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

void QuestionWalk::findPlace() {
    const ClusterView& view = *m_shell.bench.feed.view();
    const auto isReached = [&view](const OwnQuestion& one) { return one.start.step <= view.step; };
    const auto index = static_cast<int>(std::ranges::count_if(m_questions, isReached)) - 1;
    if (std::exchange(m_index, index) != index || view.step <= m_leftAfter) m_leftAfter = INT64_MAX;
    const OwnQuestion* question = index < 0 ? nullptr : &*(m_questions.begin() + index);
    if (question && view.step > question->lastShown) m_leftAfter = question->lastShown;
    m_isDue = question && !hasNewsSince(*question);
    const std::pair told(view.subject.end, view.subject.verdict);
    if (std::exchange(m_told, told) != told) m_showsEarlierAnswer = true;
    if (!m_isDue || m_headsForStart || view.subject.end <= m_shell.progress().start.step) m_showsEarlierAnswer = false;
}

const OwnQuestion* QuestionWalk::shown() const {
    const int index = m_index - (m_showsEarlierAnswer ? 1 : 0);
    if (m_target || index < 0) return nullptr;
    const OwnQuestion& question = *(m_questions.begin() + index);
    return m_shell.bench.feed.view()->step > std::min(question.lastShown, m_leftAfter) ? nullptr : &question;
}

void QuestionWalk::showNewQuestion() { m_headsForStart = true; }

bool QuestionWalk::hidesForecast() const {
    const Progress& progress = m_shell.progress();
    const ClusterView& view = *m_shell.bench.feed.view();
    const Trace& trace = m_shell.bench.feed.trace();
    if (!m_shell.mode.layout().isPresenting() || progress.comparison) return false;
    const ShownResult* result = progress.shownResult.get();
    if (result && (result->hasChosenAnswer() || result->choice.isEdited())) return false;
    const EventId told = progress.told ? progress.told->verdict : view.subject.verdict;
    const Verdict* verdict = told == kNoEvent ? nullptr : trace.verdictAt(told);
    if (!verdict || verdict->step == m_revealedStep) return false;
    const auto isRequest = [&trace](EventId action) { return trace.roleOf(action) == CommandRole::Request; };
    return isForecast(verdict->clauses.front()) && std::ranges::none_of(verdict->actions, isRequest);
}

// --- From one question to the next -----------------------------------------------------------------------------------

bool QuestionWalk::hasActionAhead(std::int64_t end) const {
    const Trace& trace = m_shell.bench.feed.trace();
    const std::size_t next = trace.actionsBefore(trace.size());
    return next < trace.actions().end() && trace.actions()[next].step < end;
}

// The class has seen the last result that the lecturer has prepared, or nothing more will happen.
bool QuestionWalk::isAtEndOfRun() const {
    const ClusterView& view = *m_shell.bench.feed.view();
    const Trace& trace = m_shell.bench.feed.trace();
    if (m_shell.progress().actsLater || view.holdsVerdict) return false;
    if (view.step == m_restStep) return true;
    if (m_isDue || trace.verdicts().end() == 0 || trace.actions().end() == 0) return false;
    const Verdict& last = *trace.verdicts()[trace.verdicts().end() - 1];
    return isStop(last) && last.step <= view.step && last.step > trace.actions()[trace.actions().end() - 1].step;
}

std::vector<const BranchInfo*> QuestionWalk::runs() const {
    const Progress& progress = m_shell.progress();
    const bool isSandbox = progress.start != RunPlace() && !progress.attempt && !progress.comparison;
    if (!isSandbox || std::ranges::none_of(progress.branches, hasOwnQuestions)) return {};
    std::vector<const BranchInfo*> found = runsOfLecture(progress.branches, progress.branch);
    std::erase_if(found, [&](const BranchInfo* run) { return run != &progress.branch && !hasOwnQuestions(*run); });
    return found;
}

const BranchInfo* QuestionWalk::firstRun() const {
    for (const BranchInfo* run : runs())
        if (const BranchInfo& prepared = preparedRunOf(*run, m_shell.progress().branches); hasOwnQuestions(prepared))
            return &prepared;
    return nullptr;
}

bool QuestionWalk::leadOn() {
    const Progress& progress = m_shell.progress();
    const std::vector<const BranchInfo*> all = runs();
    if (all.empty() || !isAtEndOfRun()) return false;
    // After a what-if in front of the class, the lecture goes on in the run that was prepared.
    const BranchInfo& prepared = preparedRunOf(progress.branch, progress.branches);
    if (&prepared != &progress.branch) {
        if (m_shell.mode.layout().isPresenting()) goTo(prepared, static_cast<int>(m_questions.size()));
        return m_shell.mode.layout().isPresenting();
    }
    const auto next = std::ranges::find(all, &progress.branch) + 1;
    if (m_questions.empty() || next == all.end()) return false;
    goTo(**next, 0);
    return true;
}

bool QuestionWalk::goOn() {
    const ClusterView& view = *m_shell.bench.feed.view();
    if (m_shell.bench.feed.waits() || m_shell.progress().playing) return m_target.has_value();
    const OwnQuestion* question = shown();
    if (hidesForecast() && !isAtStart() && !hasActionAhead(question ? question->end : INT64_MAX)) {
        m_revealedStep = m_shell.bench.feed.trace().verdictAt(view.subject.verdict)->step;
    } else if (m_showsEarlierAnswer && !view.holdsVerdict) {
        m_showsEarlierAnswer = false;
    } else {
        return leadOn();
    }
    m_shell.refresh();
    return true;
}

bool QuestionWalk::goBack() {
    const Progress& progress = m_shell.progress();
    if (m_shell.bench.feed.waits() || progress.playing || m_questions.empty()) return m_target.has_value();
    const std::vector<const BranchInfo*> all = runs();
    const auto own = std::ranges::find(all, &progress.branch);
    // The class skips what has prepared the first question, but the lecturer can step back into it.
    const bool presents = m_shell.mode.layout().isPresenting();
    const bool isUnused = m_shell.bench.feed.view()->subject.end <= progress.start.step;
    if (m_index == 0 && m_isDue && !m_showsEarlierAnswer && (presents || isUnused)) {
        const bool hasEarlierRun = own != all.begin();
        if (hasEarlierRun) goTo(**(own - 1), kLastAnswer);
        if (hasEarlierRun || isUnused) return true;
    }
    if (goBackToAnswer()) return true;
    m_headsForStart = !m_isDue;
    return false;
}

bool QuestionWalk::goBackToAnswer() {
    if (!isAtStart() || m_shell.bench.feed.view()->subject.end <= m_shell.progress().start.step) return false;
    m_showsEarlierAnswer = true;
    m_shell.refresh();
    return true;
}

void QuestionWalk::goTo(const BranchInfo& run, int index) {
    const Target target{run.id, index};
    if (run.id != m_shell.progress().branch.id) {
        // That run was probably left at its answer, which must not flash up.
        const std::int64_t step = questionOutlineOf(run).stepBeforeAnswers;
        m_shell.documents.show(BranchInfo(run));
        if (index != kLastAnswer) m_shell.bench.client.ask(SeekTo{step});
    }
    m_target = target;
    m_shell.refresh();
}

void QuestionWalk::reachTarget() {
    const Target target = *std::exchange(m_target, std::nullopt);
    if (target.branch != m_shell.progress().branch.id || m_questions.empty()) return;
    const OwnQuestion& last = m_questions.back();
    if (target.index == kLastAnswer) {
        m_shell.bench.client.ask(SeekToPlace{last.answer ? placeOf(*last.answer) : last.start});
    } else {
        const OwnQuestion& question = target.index < std::ssize(m_questions) ? m_questions[target.index] : last;
        m_shell.bench.client.ask(SeekToPlace{question.start});
        m_headsForStart = true;
    }
    // The caption stays empty until the run is there.
    m_target = Target();
}

// A lecture is usually saved at an answer. One that was left in the middle of a run resumes there.
void QuestionWalk::greetOpenedLecture() {
    const BranchInfo* first = firstRun();
    if (!first) return;
    const bool isAtEnd = isAtEndOfRun() || m_shell.bench.feed.view()->now >= m_shell.progress().branch.end;
    if (m_shell.mode.layout().isPresenting() && isAtEnd) {
        m_isJustOpened = false;
        return goTo(*first, 0);
    }
    QAction& start = m_shell.actions.action("lecture.start");
    m_shell.messages.post({"lecture",
                           tr("This document contains your questions. Click Next to go through them."),
                           UserMessage::Level::Hint,
                           UserMessage::Until::NextRequest,
                           {{start.text(), [&start] { start.trigger(); }}}});
}

}  // namespace zab
