// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/lecture_lead.h"

#include "engine/core/base/find.h"
#include "ui/features/course/lecture_course.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/playback/question_walk.h"
#include "ui/widgets/shell/shell.h"

namespace zab {

LectureLead::LectureLead(Shell& shell, CourseLead& course, QuestionWalk& questions)
    : QObject(&shell), m_shell(shell), m_course(course), m_questions(questions) {
    shell.actions.addMenu({"lecture", QT_TRANSLATE_NOOP("Shell", "Your lecture"), {"tools", 12}});
    shell.actions.add({.id = "lecture.start",
                       .label = QT_TRANSLATE_NOOP("Shell", "Go to the start of your lecture"),
                       .keys = "Ctrl+Home",
                       .menu = {"lecture", 0},
                       .isEnabled = [this] { return !m_indexes.empty(); },
                       .needsSimulator = true},
                      [this] { goTo(m_indexes.front()); });
    addHost();
    connect(&shell, &Shell::refreshed, this, &LectureLead::follow);
    connect(&shell.documents, &Documents::replaced, this, [this] { m_isJustOpened = m_owesGreeting = true; });
    connect(&shell.bench.client, &LabClient::asked, this, [this] { m_isJustOpened = m_isRevealedByKey = false; });
    connect(&shell.mode, &WindowMode::changed, this, [&shell, wasTeaching = false]() mutable {
        const bool isTeaching = shell.mode.state().isPresenting();
        if (std::exchange(wasTeaching, isTeaching) != isTeaching) shell.bench.client.post(SetTeaching{isTeaching});
    });
    connect(&questions, &QuestionWalk::passedEnd, this, [this] { leaveQuestion(false); });
    connect(&questions, &QuestionWalk::passedStart, this, [this] { leaveQuestion(true); });
    connect(&course, &CourseLead::restored, this, [this] {
        m_outline.clear();
        m_indexes.clear();
        m_isJustOpened = m_owesGreeting = false;  // The class goes on where it was.
    });
    connect(&course, &CourseLead::ended, this, [this](const Course& ended) {
        if (ended.kind != Course::Kind::Lecture) return;
        m_shell.messages.post({.owner = "lecture",
                               .text = tr("That was the end of the lecture."),
                               .until = UserMessage::Until::NextRequest,
                               .isForClass = true});
    });
}

void LectureLead::addHost() {
    const auto opener = [this](void (QuestionWalk::*go)(const BranchInfo&, std::int64_t)) {
        return [this, go](const Course& course) {
            m_isRevealedByKey = m_hasSeenAnswer = false;
            if (const BranchInfo* run = runOf(course))
                (m_questions.*go)(BranchInfo(*run), stopAt(course.place).question.step());
        };
    };
    // The question leads through its own results, so each key is an ordinary step for the course.
    const auto runAtStop = [this](const Course& course) -> std::optional<RunAtStop> {
        if (course.place >= m_indexes.size()) return std::nullopt;
        const bool isComing = m_questions.isOnItsWay();
        const bool isThere = !m_questions.all().empty() && isOfShownEnsemble(stopAt(course.place));
        return isComing || isThere ? std::optional(RunAtStop{.isLate = isComing}) : std::nullopt;
    };
    m_course.setHost<QuestionStop>(
        {.open = opener(&QuestionWalk::goTo), .runOf = runAtStop, .openAtAnswer = opener(&QuestionWalk::goToEnd)});
}

// --- The place -------------------------------------------------------------------------------------------------------

const BranchInfo* LectureLead::runOf(const Course& course) const {
    if (course.place >= m_indexes.size()) return nullptr;
    const BranchInfo* run = findBy(m_shell.progress().branches, stopAt(course.place).run, &BranchInfo::id);
    return run && !storedQuestionsOf(*run).empty() ? run : nullptr;
}

bool LectureLead::isOfShownEnsemble(const LectureStop& stop) const {
    const Progress& progress = m_shell.progress();
    return stop.builtIn.empty() && stop.ensemble == ensembleOf(progress.branch, progress.branches).id;
}

bool LectureLead::isStanding(std::size_t place) const {
    if (place >= m_indexes.size() || !m_questions.standing() || !isOfShownEnsemble(stopAt(place))) return false;
    return &m_questions.askedAt(stopAt(place).question.step()) == m_questions.standing();
}

std::optional<std::size_t> LectureLead::shownIndex() const {
    const Course* lecture = m_course.lecture();
    if (!lecture || lecture != m_course.shown() || lecture->place >= m_indexes.size()) return std::nullopt;
    return m_indexes[lecture->place];
}

const LectureStop* LectureLead::shownStop(std::size_t ahead) const {
    if (!shownIndex()) return nullptr;
    const std::size_t place = m_course.lecture()->place + ahead;
    return place < m_indexes.size() ? &stopAt(place) : nullptr;
}

void LectureLead::follow() {
    if (m_shell.isOpening() || (m_shell.bench.feed.waits() && !m_shell.progress().playing)) return;
    const std::optional<std::size_t> before = shownIndex();
    const bool hasChanged = m_outline != m_shell.progress().outline;
    if (hasChanged) takeOutline();
    if (!m_questions.isOnItsWay()) findPlace();
    if (shownStop() && shownStop()->run == m_shell.progress().branch.id && m_questions.shown())
        m_hasSeenAnswer = m_questions.showsAnswer() || !m_questions.shown()->lastAnswer();
    // The actions and the top bar have been refreshed before this.
    if (hasChanged || shownIndex() != before) return m_shell.refresh();
    if (m_isJustOpened && !m_questions.isOnItsWay()) greetOpenedLecture();
}

// The place stays at its stop, wherever that is moved. A course from a journal has only the number of its place.
void LectureLead::takeOutline() {
    const LectureOutline before = std::exchange(m_outline, m_shell.progress().outline);
    Course course = m_course.lecture() ? *m_course.lecture() : Course{Course::Kind::Lecture};
    const LectureStop* last = course.place < m_indexes.size() ? &before.at(m_indexes[course.place]) : nullptr;
    const bool isAnotherLecture = m_isJustOpened && m_owesGreeting;
    if (isAnotherLecture) course = {Course::Kind::Lecture};
    course.stops.clear();
    course.isOver = false;
    m_indexes.clear();
    for (std::size_t index = 0; index < m_outline.size(); ++index) {
        const std::optional<CourseStop> stop = courseStopOf(m_outline, index);
        if (!stop) continue;
        if (last && !isAnotherLecture && m_outline[index].isSameStop(*last)) course.place = m_indexes.size();
        course.stops.push_back(*stop);
        m_indexes.push_back(index);
    }
    if (course.stops.empty()) return m_course.setLecture({});
    course.place = std::min(course.place, course.stops.size() - 1);
    m_course.setLecture(course);
    // The document may have been saved at a lesson or a claim.
    for (course.place = 0; isAnotherLecture && course.place < course.stops.size(); ++course.place)
        if (!course.stopAs<QuestionStop>() && m_course.isAtStopOf(course)) return m_course.join(course);
}

// The slider and Play lead to a question without the course. A what-if counts as the last stop that it has inherited.
void LectureLead::findPlace() {
    const Course* lecture = m_course.lecture();
    if (!lecture || m_questions.all().empty()) return;
    const int shown = m_shell.progress().branch.id;
    if (isStanding(lecture->place) && stopAt(lecture->place).run == shown) return join(lecture->place);
    const OwnQuestion* question = m_questions.standing();
    std::int64_t end = 0;
    if (question) end = question->titled ? question->titled->step : question->start.step + 1;
    const int ensemble = ensembleOf(m_shell.progress().branch, m_shell.progress().branches).id;
    std::optional<std::size_t> best;
    const auto nearness = [&](std::size_t place) {
        const std::int64_t step = stopAt(place).question.step();
        const bool isOwn = stopAt(place).run == shown;
        return std::tuple(isOwn && step < end, step < end, step < end ? step : -step, place == lecture->place);
    };
    for (std::size_t place = 0; place < m_indexes.size(); ++place)
        if (stopAt(place).ensemble == ensemble && (!best || nearness(place) > nearness(*best))) best = place;
    if (best) join(*best);
}

void LectureLead::join(std::size_t place) {
    if (m_course.lecture()->place == place && m_course.shown() == m_course.lecture()) return;
    Course course = *m_course.lecture();
    course.place = place;
    course.isOver = m_isRevealedByKey = m_hasSeenAnswer = false;
    m_course.join(std::move(course));
}

void LectureLead::goTo(std::size_t index) {
    const auto place = std::ranges::find(m_indexes, index);
    if (place == m_indexes.end()) return;
    Course course = *m_course.lecture();
    course.place = static_cast<std::size_t>(place - m_indexes.begin());
    course.isOver = false;
    m_course.begin(std::move(course));
}

// --- Keys ------------------------------------------------------------------------------------------------------------

bool LectureLead::isAtWhatIf() const {
    const BranchInfo& shown = m_shell.progress().branch;
    const LectureStop* stop = shownStop();
    if (!stop || !stop->builtIn.empty() || stop->run == shown.id || shown.deeds.empty()) return false;
    const OwnQuestion* question = m_questions.standing();
    const std::int64_t left = shown.deeds.front().step;
    return question && question->start.step <= left && m_shell.bench.feed.view()->step > left;
}

std::optional<Asking::Stage> LectureLead::stageOfVote() const {
    const LectureStop* stop = shownStop();
    if (!stop || stop->details.options.empty() || stop->run != m_shell.progress().branch.id) return std::nullopt;
    if (!m_questions.shown() || !isStanding(m_course.lecture()->place)) return std::nullopt;
    if (m_isRevealedByKey || m_questions.showsAnswer()) return Asking::Stage::Revealed;
    return m_questions.isAtStart() ? Asking::Stage::Open : Asking::Stage::Playing;
}

// A question that has a bookmark and a title is two stops, and the class reads it once.
void LectureLead::leaveQuestion(bool goesBack) {
    if (!shownIndex()) return;
    if (!goesBack && isAtWhatIf() && !m_hasSeenAnswer) return goTo(m_indexes.at(m_course.lecture()->place));
    // No result answers this question, so the key shows which option is right.
    if (!goesBack && stageOfVote().value_or(Asking::Stage::Revealed) != Asking::Stage::Revealed) {
        m_isRevealedByKey = true;
        return m_shell.refresh();
    }
    std::size_t place = m_course.lecture()->place;
    const auto isTwin = [this, run = stopAt(place).run](std::size_t other) {
        return isStanding(other) && stopAt(other).run == run && run == m_shell.progress().branch.id;
    };
    while (isTwin(goesBack ? place - 1 : place + 1)) place = goesBack ? place - 1 : place + 1;
    join(place);
    if (goesBack) m_course.goToStopBefore();
    else m_course.leaveStop();
}

// A lecture is usually saved at an answer. One that was left in the middle of a run resumes there.
void LectureLead::greetOpenedLecture() {
    const bool owesGreeting = std::exchange(m_owesGreeting, false);
    if (m_indexes.empty()) return;
    const bool isAtEnd = !m_questions.awaitsResult() || m_shell.bench.feed.view()->now >= m_shell.progress().branch.end;
    if (m_shell.mode.layout().isPresenting() && isAtEnd) {
        m_isJustOpened = false;
        return goTo(m_indexes.front());
    }
    if (!owesGreeting) return;
    QAction& start = m_shell.actions.action("lecture.start");
    m_shell.messages.post({"lecture",
                           tr("This document contains your lecture. Click Next to go through it."),
                           UserMessage::Level::Hint,
                           UserMessage::Until::NextRequest,
                           {{start.text(), [&start] { start.trigger(); }},
                            {tr("Edit your lecture"), [this] { m_shell.show("future"); }}}});
}

}  // namespace zab
