// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/study_path.h"

#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/questions/lesson_menus.h"
#include "ui/widgets/questions/practice.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/shell/shell.h"

namespace zab {

StudyPath::StudyPath(Shell& shell, LessonMenus& lessons, StudyMode& study, Practice& practice)
    : QObject(&shell), m_shell(shell), m_lessons(lessons), m_study(study), m_practice(practice) {
    shell.actions.add({.id = "path",
                       .label = QT_TRANSLATE_NOOP("Shell", "The first hour"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Starts or continues the path for newcomers to ZooKeeper"),
                       .menu = {"lessons.start", 0}},
                      [this] { resume(firstHour()); });
    shell.actions.add({.id = "path.second",
                       .label = QT_TRANSLATE_NOOP("Shell", "The second hour"),
                       .tip = QT_TRANSLATE_NOOP(
                           "Shell", "Starts or continues the path through ZAB, elections, real commands, and CAP"),
                       .menu = {"lessons.start", 1}},
                      [this] { resume(secondHour()); });
    shell.part<RunActions>().setSequel([this] { return leaveEndedLesson(); });
    // One press too many must not take the last page away.
    shell.part<RunActions>().addGate([&shell] { return !shell.mode.layout().pathEnd; });
    connect(&shell.documents, &Documents::opened, this,
            [this] { m_hasTakenPath = StudyRecord::isFinished(firstHour()); });
    connect(&practice, &Practice::roundEnded, this, [this] { showEnd(nullptr); });
    connect(&shell, &Shell::refreshed, this, &StudyPath::followRun);
}

void StudyPath::resume(const Plan& path) {
    if (StudyRecord::isFinished(path)) showEnd(&path);
    else open(path, StudyRecord::place(path).value_or(StudyRecord::Place()));
}

void StudyPath::open(const Plan& path, StudyRecord::Place place) {
    m_lessons.setPlan(&path);
    m_study.setOnUnlessChosen();
    m_noted.reset();
    m_lessons.openInPlan(*path.stops().at(place.stop), place.caption);
}

void StudyPath::rejoin() {
    const BranchInfo* opened = findBy(m_shell.progress().branches, BranchInfo::kLesson, &BranchInfo::id);
    if (!opened || !opened->script) return;
    const std::optional<Skill> skill = m_practice.recognize(*opened->script);
    for (const Plan& path : coursePaths()) {
        const std::optional<StudyRecord::Place> place = StudyRecord::place(path);
        if (!place || StudyRecord::isFinished(path)) continue;
        const bool isItsProblem =
            skill && std::ranges::count(exercisesAfter(path, place->stop), *skill, &Exercise::skill) > 0;
        if (isItsProblem) m_practice.setSequel([this, &path, stop = place->stop] { leaveStop(path, stop); });
        else if (courseLessonOf(opened->script->file) != path.stops()[place->stop]) continue;
        m_lessons.setPlan(&path);
        m_study.setOnUnlessChosen();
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
    const bool followsPath = lesson && told.id == BranchInfo::kLesson && m_hasTakenPath && m_study.isAlone();
    m_shell.mode.set(&WindowState::isOnPath, stopOf(told) || isProblem || followsPath || m_practice.isInRound());
    m_shell.mode.set(&WindowState::isProblem, isProblem);
    m_shell.mode.set(&WindowState::isStory, lesson && isStory(*lesson));
    m_shell.frame.setPlace(stop ? tr("%1 of %2").arg(*stop + 1).arg(m_lessons.path()->stops().size())
                                : m_practice.placeText());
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
bool StudyPath::leaveEndedLesson() {
    if (m_shell.bench.feed.waits()) return false;
    if (m_practice.leaveEndedTask()) return true;
    if (!m_lessons.endedLesson()) return false;
    if (m_shell.mode.state().isPresenting() && !m_lessons.plan()) return false;
    if (m_shell.mode.state().isRunOfGuide) return false;
    if (const std::optional<std::size_t> stop = shownStop()) {
        const Plan& path = *m_lessons.path();
        const std::vector<Exercise> exercises =
            m_study.isAlone() ? exercisesAfter(path, *stop) : std::vector<Exercise>();
        m_practice.give({exercises.begin(), exercises.end()}, [this, &path, stop] { leaveStop(path, *stop); });
        return true;
    }
    const CourseLesson* next = m_lessons.following();
    if (next) m_lessons.openInPlan(*next);
    else if (m_study.isAlone()) m_shell.actions.action("home").trigger();
    return next || m_shell.mode.state().isHome;
}

void StudyPath::leaveStop(const Plan& path, std::size_t stop) {
    const std::vector<const CourseLesson*> stops = path.stops();
    if (stop + 1 < stops.size()) return m_lessons.openInPlan(*stops[stop + 1]);
    StudyRecord::notePlace(path, {stops.size()});
    showEnd(&path);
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
