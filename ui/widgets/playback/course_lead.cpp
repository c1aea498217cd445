// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/course_lead.h"

#include "ui/features/course/course_text.h"
#include "ui/widgets/shell/shell.h"

#include <algorithm>

namespace zab {
namespace {

QString labelOfWayBack(const Course* course) {
    if (!course || course->kind == Course::Kind::Note) return CourseLead::tr("Back to the note");
    if (course->kind == Course::Kind::Lecture) return CourseLead::tr("Back to your lecture");
    return course->kind == Course::Kind::Round ? CourseLead::tr("Back to the round")
                                               : CourseLead::tr("Back to the claims");
}

}  // namespace

CourseLead::CourseLead(Shell& shell) : QObject(&shell), m_shell(shell) {
    // A phone's top bar has no room for it, but its menu has.
    const auto isOffered = [this] {
        return interrupted() && !m_shell.mode.layout().home && !m_shell.mode.layout().isSmall;
    };
    shell.actions.add({.id = "course.resume",
                       .label = [this] { return labelOfWayBack(interrupted()); },
                       .tip = [this] { return interrupted() ? placeText(*interrupted()) : QString(); },
                       .keys = "Shift+Home",
                       .menu = {"lessons", 21},
                       .button = {.bar = ButtonPlace::Bar::Top, .isShown = isOffered, .leadsAway = true},
                       .isEnabled = [this] { return interrupted() != nullptr; }},
                      [this] { resume(); });
    connect(&shell.documents, &Documents::startedAnew, this, [this] {
        if (m_kept) m_kept->isOver = true;
    });
    connect(&shell.documents, &Documents::replaced, this,
            [this] { m_votes = votesOfText(m_shell.documents.claimVotes()); });
    connect(&shell, &Shell::refreshed, this, &CourseLead::noteCaption);
    // The connection is queued, so that every feature has seen the batch before the key acts on it.
    connect(&shell, &Shell::refreshed, this, &CourseLead::releaseKey, Qt::QueuedConnection);
}

std::optional<RunAtStop> CourseLead::runOf(const Course& course) const {
    const StopHost& host = hostOf(course);
    std::optional<RunAtStop> run = host.runOf ? host.runOf(course) : std::nullopt;
    if (!run) return std::nullopt;
    const Progress& progress = m_shell.progress();
    run->isPlaying = progress.playing;
    run->awaitsResult = progress.awaitsVerdict;
    // While the run plays, the window nearly always waits for the engine.
    run->isLate = run->isLate || m_shell.isOpening() || (m_shell.bench.feed.waits() && !progress.playing);
    return run;
}

std::array<const std::optional<Course>*, 2> CourseLead::lasting() const {
    if (m_isLectureNewer) return {&m_lecture, &m_kept};
    return {&m_kept, &m_lecture};
}

const Course* CourseLead::shown() const {
    for (const std::optional<Course>* course : {&m_passing, lasting().front(), lasting().back()})
        if (*course && runOf(**course)) return &**course;
    return nullptr;
}

const Course* CourseLead::interrupted() const {
    for (const std::optional<Course>* course : lasting()) {
        if (!*course || (*course)->isOver || runOf(**course)) continue;
        if (course == &m_lecture || !placeText(**course).isEmpty()) return &**course;
    }
    return nullptr;
}

std::optional<Course>& CourseLead::slotOf(const Course& course) {
    if (course.kind == Course::Kind::Lecture) return m_lecture;
    return course.outlastsSideTrips() ? m_kept : m_passing;
}

Course& CourseLead::hold(Course course) {
    std::optional<Course>& slot = slotOf(course);
    if (&slot != &m_passing) {
        m_passing.reset();
        m_isLectureNewer = &slot == &m_lecture;
    }
    return slot.emplace(std::move(course));
}

void CourseLead::setLecture(std::optional<Course> lecture) { m_lecture = std::move(lecture); }

void CourseLead::join(Course course) {
    // A new start asks again wherever nobody has voted.
    std::erase_if(m_votes, [](const auto& stop) { return std::ranges::none_of(stop.second.counts, std::identity()); });
    hold(std::move(course));
}

void CourseLead::begin(Course course) {
    const std::optional<Course>& slot = slotOf(course);
    join(std::move(course));
    if (slot) carryOut({*slot, CourseRequest::OpenStop});
}

bool CourseLead::press(CourseKey key) {
    CourseMove move{{}, CourseRequest::OrdinaryStep};
    if (const Course* course = shown()) move = afterKey(*course, runOf(*course).value_or(RunAtStop()), key);
    else if (std::optional<Course> made = m_courseOfLesson ? m_courseOfLesson() : std::nullopt)
        move = afterKey(std::move(*made), {.isAnswered = true}, key);
    if (move.request == CourseRequest::OrdinaryStep) return false;
    carryOut(std::move(move));
    return true;
}

void CourseLead::leaveStop() {
    if (const Course* course = shown()) carryOut(afterLeavingStop(*course));
}

void CourseLead::goToStopBefore() {
    if (const Course* course = shown()) carryOut(afterGoingBack(*course));
}

void CourseLead::resume() {
    const Course* course = interrupted();
    if (!course) return;
    const auto* task = course->stopAs<ProblemStop>();
    const bool isDone = task && task->problem && StudyRecord::isAnswered(task->problem->name);
    const int caption = course->stopAs<const CourseLesson*>() ? m_captionOfLecture : 1;
    carryOut(isDone ? afterLeavingStop(*course) : CourseMove{*course, CourseRequest::OpenStop});
    if (caption > 1) m_shell.bench.client.ask(SeekToCaption{caption});
}

void CourseLead::noteCaption() {
    const std::optional<RunAtStop> run = m_lecture ? runOf(*m_lecture) : std::nullopt;
    if (run && !run->isLate && !run->isWhatIf) m_captionOfLecture = m_shell.progress().beat;
}

void CourseLead::carryOut(CourseMove move) {
    using enum CourseRequest;
    Course& course = hold(std::move(move.course));
    const StopHost& host = hostOf(course);
    LabClient& client = m_shell.bench.client;
    if (move.request == OpenAtAnswer && host.openAtAnswer) return host.openAtAnswer(course);
    if (move.request == OpenStop || move.request == OpenAtAnswer) host.open(course);
    if (move.request == OpenAtAnswer || move.request == SkipToAnswer) client.ask(SeekToCaption{host.captions().second});
    if (move.request == BackToQuestion) client.ask(SeekToCaption{host.captions().first});
    if (move.request == PlayToAnswer) client.ask(Play{true});
    // What follows the end may begin another course in this one's place.
    if (move.request == End) emit ended(Course(course));
}

void CourseLead::releaseKey() {
    for (std::optional<Course>* course : {&m_passing, &m_kept, &m_lecture}) {
        if (!*course || !(*course)->waitingKey) continue;
        const std::optional<RunAtStop> run = runOf(**course);
        if (run && run->isLate) continue;
        const std::optional<CourseKey> key = std::exchange((*course)->waitingKey, std::nullopt);
        if (run && key) emit keyReleased(*key);
    }
}

void CourseLead::noteVotes(const StopVotes& votes) {
    const Course* course = shown();
    if (!course) return;
    m_votes[idOf(course->stop())] = votes;
    m_shell.documents.setClaimVotes(textOfVotes(m_votes));
}

StopVotes CourseLead::votesOn(const CourseStop& stop) const {
    const auto found = m_votes.find(idOf(stop));
    return found == m_votes.end() ? StopVotes() : found->second;
}

std::string CourseLead::text() const {
    std::vector<Course> courses;
    for (const std::optional<Course>* course : {lasting().back(), lasting().front()})
        if (*course) courses.push_back(**course);
    if (m_passing && runOf(*m_passing)) courses.push_back(*m_passing);
    return courses.empty() ? std::string() : textOfCourses(courses).toStdString();
}

void CourseLead::restore(const std::string& text) {
    for (Course& stored : coursesOfText(QByteArray::fromStdString(text))) {
        const Course& course = hold(std::move(stored));
        if (const auto& adopt = hostOf(course).adopt) adopt(course);
    }
    emit restored();
}

}  // namespace zab
