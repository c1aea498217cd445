// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/study_path.h"

#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/questions/lesson_menus.h"
#include "ui/widgets/questions/practice.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/shell/shell.h"

namespace zab {

StudyPath::StudyPath(Shell& shell, LessonMenus& lessons, StudyMode& study, Practice& practice)
    : QObject(&shell),
      m_shell(shell),
      m_course(shell.part<CourseLead>()),
      m_lessons(lessons),
      m_study(study),
      m_practice(practice) {
    shell.actions.add({.id = "path",
                       .label = QT_TRANSLATE_NOOP("Shell", "The first hour"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Starts or continues the path for newcomers to ZooKeeper"),
                       .menu = {"lessons", 0}},
                      [this] { resume(firstHour()); });
    shell.actions.add({.id = "path.second",
                       .label = QT_TRANSLATE_NOOP("Shell", "The second hour"),
                       .tip = QT_TRANSLATE_NOOP(
                           "Shell", "Starts or continues the path through ZAB, elections, real commands, and CAP"),
                       .menu = {"lessons", 1}},
                      [this] { resume(secondHour()); });
    m_course.setCourseOfLesson([this] { return courseFromEndedLesson(); });
    const auto openLesson = [this](const Course& course) {
        if (runOfLesson(course).value_or(RunAtStop()).isWhatIf)
            return m_shell.documents.show(BranchInfo(m_shell.progress().branches.front()));
        if (course.kind == Course::Kind::Lecture) m_lessons.setPlan(nullptr);
        m_lessons.openInPlan(*std::get<const CourseLesson*>(course.stop()));
    };
    m_course.setHost<const CourseLesson*>({.open = openLesson,
                                           .runOf = [this](const Course& course) { return runOfLesson(course); },
                                           .captions = [] { return std::pair(1, INT_MAX); }});
    connect(&m_course, &CourseLead::ended, this, &StudyPath::endCourse);
    connect(&shell.documents, &Documents::opened, this,
            [this] { m_hasTakenPath = StudyRecord::isFinished(firstHour()); });
    connect(&practice, &Practice::pathWanted, this, [this] { resume(StudyRecord::currentPath()); });
    connect(&shell, &Shell::refreshed, this, &StudyPath::followRun);
}

// Any other course is made at the end of a lesson, so only a lecture stays with one.
std::optional<RunAtStop> StudyPath::runOfLesson(const Course& course) const {
    if (course.kind != Course::Kind::Lecture || m_shell.mode.state().isRunOfGuide) return std::nullopt;
    const CourseLesson* lesson = std::get<const CourseLesson*>(course.stop());
    const Progress& progress = m_shell.progress();
    if (m_shell.isOpening())
        return m_shell.bench.client.script().title == lesson->title ? std::optional(RunAtStop()) : std::nullopt;
    const BranchInfo& root = ensembleOf(progress.branch, progress.branches);
    if (root.id != BranchInfo::kLesson || !root.script || root.script->title != lesson->title) return std::nullopt;
    const bool isWhatIf = progress.branch.id != BranchInfo::kLesson;
    return RunAtStop{.isAtQuestion = progress.beat <= 1 && !progress.playing,
                     .isAnswered = progress.beat == progress.beats && !progress.playing,
                     .isWhatIf = isWhatIf,
                     .returnsFromWhatIf = !progress.branch.tells || progress.beat == progress.beats};
}

void StudyPath::resume(const Plan& path) {
    if (StudyRecord::isFinished(path)) showEnd(&path);
    else open(path, StudyRecord::place(path).value_or(StudyRecord::Place()));
}

void StudyPath::open(const Plan& path, StudyRecord::Place place) {
    m_lessons.setPlan(&path);
    m_noted.reset();
    m_lessons.openInPlan(*path.stops().at(place.stop), place.caption);
}

void StudyPath::rejoin() {
    const BranchInfo* opened = findBy(m_shell.progress().branches, BranchInfo::kLesson, &BranchInfo::id);
    if (!opened || !opened->script) return;
    for (const Plan& path : coursePaths()) {
        const std::optional<StudyRecord::Place> place = StudyRecord::place(path);
        if (!place || StudyRecord::isFinished(path) || m_course.shown()) continue;
        if (courseLessonOf(opened->script->file) == path.stops()[place->stop]) m_lessons.setPlan(&path);
    }
}

std::optional<std::size_t> StudyPath::shownStop() const { return stopOf(m_shell.progress().branch); }

std::optional<std::size_t> StudyPath::stopOf(const BranchInfo& branch) const {
    if (!m_lessons.path() || !branch.script || branch.id != BranchInfo::kLesson) return std::nullopt;
    const std::vector<const CourseLesson*> stops = m_lessons.path()->stops();
    const auto stop = std::ranges::find(stops, courseLessonOf(branch.script->file));
    if (stop == stops.end() || m_shell.mode.state().isRunOfGuide) return std::nullopt;
    return static_cast<std::size_t>(stop - stops.begin());
}

void StudyPath::followRun() {
    if (!m_shell.mode.state().isHome) m_shell.mode.set(&WindowState::isPathEnd, false);
    if (m_shell.isOpening()) return;
    const Progress& progress = m_shell.progress();
    if (!m_shell.bench.feed.waits() && std::exchange(m_mayRejoin, false)) rejoin();
    const std::optional<std::size_t> stop = shownStop();
    // A branch that keeps the lesson's picture is still a part of that lesson.
    const BranchInfo& told = progress.keepsLessonLook ? progress.branches.front() : progress.branch;
    const CourseLesson* lesson = told.script ? courseLessonOf(told.script->file) : nullptr;
    const bool isProblem = m_practice.hasProblem() && told.id == BranchInfo::kLesson;
    // The other lessons would otherwise bring all the controls at once.
    const bool followsPath =
        lesson && told.id == BranchInfo::kLesson && m_hasTakenPath && !m_shell.mode.state().hasClass() &&
        (m_shell.mode.state().wantsToStudy || !StudyMode::wasTurnedOff()) && !m_shell.mode.state().isRunOfGuide;
    const Course* course = m_course.shown();
    const bool isOnPath = stopOf(told) || isProblem || followsPath || (course && course->kind == Course::Kind::Round);
    m_shell.mode.set(&WindowState::testsSelf, isOnPath || (course && course->gradesClicks()));
    m_shell.mode.set(&WindowState::isOnPath, isOnPath);
    m_shell.mode.set(&WindowState::isProblem, isProblem);
    m_shell.mode.set(&WindowState::isStory, lesson && isStory(*lesson));
    if (stop) m_shell.frame.setPlace(tr("%1 of %2").arg(*stop + 1).arg(m_lessons.path()->stops().size()));
    else m_shell.frame.setPlace(course ? placeText(*course) : QString());
    if (!stop || progress.beat == 0 || m_shell.bench.feed.waits() || m_shell.mode.state().isHome) return;
    const StudyRecord::Place place{*stop, progress.beat};
    if (std::exchange(m_noted, place) == place) return;
    // A student who looks at a stop again has still finished the path, and one who follows a link has not moved on it.
    const Plan& path = *m_lessons.path();
    const bool isOnTrack =
        m_lessons.isOpenedInPlan(lesson) || StudyRecord::place(path).value_or(place).stop == place.stop;
    if (isOnTrack && !StudyRecord::isFinished(path)) StudyRecord::notePlace(path, place);
    // The drawer has explained one answer. At the next caption, it would only fill with terms that are still to come.
    const bool explainsAnswer = progress.asking && progress.asking->stage == Asking::Stage::Revealed;
    if (m_shell.mode.layout().isQuiet && m_shell.mode.state().sideDrawer == "details" && !explainsAnswer)
        m_shell.mode.set(&WindowState::sideDrawer, std::string());
}

// A lecturer without a plan may want to stay, and a clicker's spare press must not take the lesson away.
std::optional<Course> StudyPath::courseFromEndedLesson() const {
    const WindowState& state = m_shell.mode.state();
    const CourseLesson* ended = m_lessons.endedLesson();
    if (!ended || m_shell.bench.feed.waits() || state.isRunOfGuide) return std::nullopt;
    if (state.isPresenting() && !m_lessons.plan()) return std::nullopt;
    Course course{Course::Kind::Lessons, {ended}};
    const std::optional<std::size_t> stop = shownStop();
    if (stop) course.path = m_lessons.path();
    if (stop && m_study.isAlone())
        for (const Exercise& exercise : exercisesAfter(*course.path, *stop))
            course.stops.emplace_back(ProblemStop{exercise});
    if (const CourseLesson* next = m_lessons.following()) course.stops.emplace_back(next);
    else if (!stop && !m_study.isAlone()) return std::nullopt;
    return course;
}

void StudyPath::endCourse(const Course& course) {
    if (course.path) StudyRecord::notePlace(*course.path, {course.path->stops().size()});
    if (course.path || course.kind == Course::Kind::Round) showEnd(course.path);
}

void StudyPath::showEnd(const Plan* path) {
    m_ended = path;
    m_shell.mode.set(&WindowState::isGuide, false);
    // Home first, because followRun() takes the page back while a run is shown.
    m_shell.mode.set(&WindowState::isHome, true);
    m_shell.mode.set(&WindowState::isPathEnd, true);
    m_shell.refresh();
}

}  // namespace zab
