// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/first_hour_path.h"

#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/questions/lesson_menus.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/shell/shell.h"

namespace zab {

FirstHourPath::FirstHourPath(Shell& shell, LessonMenus& lessons, StudyMode& study)
    : QObject(&shell), m_shell(shell), m_lessons(lessons), m_study(study) {
    shell.actions.add({.id = "path",
                       .label = QT_TRANSLATE_NOOP("Shell", "The first hour"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Starts or continues the path for newcomers to ZooKeeper"),
                       .menu = {"lessons.start", 0}},
                      [this] { resume(); });
    shell.part<RunActions>().setSequel([this] { return leaveEndedLesson(); });
    connect(&shell, &Shell::refreshed, this, &FirstHourPath::followRun);
}

void FirstHourPath::resume() {
    const std::vector<const CourseLesson*> stops = firstHour().stops();
    const StudyRecord::Place place = StudyRecord::place().value_or(StudyRecord::Place());
    if (place.stop >= stops.size()) return showEnd();
    m_lessons.setPlan(&firstHour());
    m_study.setOnUnlessChosen();
    m_noted.reset();
    m_lessons.openInPlan(*stops[place.stop], place.caption);
}

void FirstHourPath::rejoin() {
    const std::vector<const CourseLesson*> stops = firstHour().stops();
    const std::optional<StudyRecord::Place> place = StudyRecord::place();
    const BranchInfo* opened = findBy(m_shell.progress().branches, BranchInfo::kLesson, &BranchInfo::id);
    if (!place || place->stop >= stops.size() || !opened || !opened->script) return;
    if (courseLessonOf(opened->script->file) != stops[place->stop]) return;
    m_lessons.setPlan(&firstHour());
    m_study.setOnUnlessChosen();
}

std::optional<std::size_t> FirstHourPath::shownStop() const { return stopOf(m_shell.progress().branch); }

std::optional<std::size_t> FirstHourPath::stopOf(const BranchInfo& branch) const {
    if (m_lessons.plan() != &firstHour() || !branch.script || branch.id != BranchInfo::kLesson) return std::nullopt;
    const std::vector<const CourseLesson*> stops = firstHour().stops();
    const auto stop = std::ranges::find(stops, courseLessonOf(branch.script->file));
    if (stop == stops.end() || m_shell.mode.state().isRunOfGuide) return std::nullopt;
    return static_cast<std::size_t>(stop - stops.begin());
}

void FirstHourPath::followRun() {
    if (!m_shell.mode.state().isHome) m_shell.mode.set(&WindowState::isPathEnd, false);
    if (m_shell.isOpening()) return;
    const Progress& progress = m_shell.progress();
    if (!m_shell.bench.feed.waits() && std::exchange(m_mayRejoin, false)) rejoin();
    const std::optional<std::size_t> stop = shownStop();
    const CourseLesson* lesson = progress.branch.script ? courseLessonOf(progress.branch.script->file) : nullptr;
    m_shell.mode.set(&WindowState::isOnPath, stop.has_value());
    m_shell.mode.set(&WindowState::isStory, lesson && isStory(*lesson));
    m_shell.frame.setPlace(stop ? tr("%1 of %2").arg(*stop + 1).arg(firstHour().stops().size()) : QString());
    offerWayBack();
    if (!stop || progress.beat == 0 || m_shell.bench.feed.waits() || m_shell.mode.state().isHome) return;
    const StudyRecord::Place place{*stop, progress.beat};
    if (std::exchange(m_noted, place) == place) return;
    StudyRecord::notePlace(place);
    // The drawer has explained one answer. At the next caption, it would only fill with terms that are still to come.
    const bool explainsAnswer = progress.asking && progress.asking->stage == Asking::Stage::Revealed;
    if (m_shell.mode.layout().isQuiet && m_shell.mode.state().sideDrawer == "details" && !explainsAnswer)
        m_shell.mode.set(&WindowState::sideDrawer, std::string());
}

// The whole window comes as a shock to a newcomer who has clicked one power button.
void FirstHourPath::offerWayBack() {
    const WindowState& state = m_shell.mode.state();
    const BranchInfo* opened = findBy(m_shell.progress().branches, BranchInfo::kLesson, &BranchInfo::id);
    const bool hasStrayed = m_shell.progress().branch.parent == BranchInfo::kLesson && opened && stopOf(*opened);
    if (!hasStrayed || !state.studies() || state.isHome || state.wantsEverything)
        return m_shell.messages.withdraw("path");
    m_shell.messages.post(
        {.owner = "path",
         .text =
             tr("This is your own experiment, so ZabLab shows everything. The lesson is waiting where you left it."),
         .offers = {{tr("Back to lesson"), [this] { m_shell.actions.action("branch.back").trigger(); }}},
         .takesRoom = true});
}

// A lecturer without a plan may want to stay, and a clicker's spare press must not take the lesson away.
bool FirstHourPath::leaveEndedLesson() {
    if (!m_lessons.endedLesson() || m_shell.bench.feed.waits()) return false;
    if (m_shell.mode.state().isPresenting() && !m_lessons.plan()) return false;
    if (m_shell.mode.state().isRunOfGuide) return false;
    const CourseLesson* next = m_lessons.following();
    if (next) {
        m_lessons.openInPlan(*next);
    } else if (shownStop()) {
        StudyRecord::notePlace({firstHour().stops().size()});
        showEnd();
    }
    return next || m_shell.mode.state().isPathEnd;
}

void FirstHourPath::showEnd() {
    m_shell.mode.set(&WindowState::isGuide, false);
    // Home first, because followRun() takes the page back while a run is shown.
    m_shell.mode.set(&WindowState::isHome, true);
    m_shell.mode.set(&WindowState::isPathEnd, true);
}

}  // namespace zab
