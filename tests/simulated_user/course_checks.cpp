// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/simulated_user/course_checks.h"

#include "tests/simulated_user/computer.h"
#include "tests/simulated_user/hands.h"
#include "ui/features/course/poll.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/home/home_page.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/playback/course_lead.h"

namespace zab::tests {
namespace {

QString placeIn(const Course* course) {
    if (!course || !course->outlastsSideTrips()) return {};
    // The way back to a round passes over a problem that is answered.
    const QString kind = QString::number(qToUnderlying(course->kind));
    return course->stopAs<ProblemStop>() ? kind : kind + ' ' + placeText(*course) + ' ' + idOf(course->stop());
}

}  // namespace

void CourseChecks::watchNewWindow() {
    m_last.reset();
    Actions& actions = m_computer.shell().actions;
    for (const ActionSpec& spec : actions.specs())
        connect(&actions.action(spec.id), &QAction::triggered, this, [this, id = spec.id] { m_actions.insert(id); });
}

void CourseChecks::noteGesture(const Gesture& gesture) {
    if (gesture.verb == "launch") m_killed = m_gestures == 0 ? m_last : std::nullopt;
    m_gestures += gesture.countOfPresses();
    m_gesture = gesture.verb + ' ' + gesture.target;
}

CourseChecks::State CourseChecks::state() const {
    Shell& shell = m_computer.shell();
    const auto& course = shell.part<CourseLead>();
    const CaptionBar::ForClass words = shell.part<CaptionBar>().forClass();
    QString screen;
    QDebug seen(&screen);
    seen << m_computer.window().client().run() << m_computer.feed().view()->step << m_computer.feed().view()->now.us
         << words.heading << words.caption << shell.part<Poll>().isRevealed() << shell.mode.layout().home
         << shell.mode.state().isBlank << m_computer.front().metaObject()->className();
    const bool isTold =
        std::ranges::any_of(shell.messages.all(), [](const UserMessage& one) { return !one.text.isEmpty(); });
    // The page at the end of a course says that it is over, and has buttons instead of Next.
    const bool hasNext = shell.actions.action("run.next").isEnabled() && !shell.mode.state().isPathEnd;
    return {placeIn(course.shown()),
            placeIn(course.interrupted()),
            isTold ? QString() : screen,
            hasNext,
            shell.messages.find("recovery") != nullptr,
            shell.mode.state().wantsToStudy};
}

void CourseChecks::look(bool hasRested) {
    if (!hasRested || !m_computer.window().isVisible()) return;
    const State now = state();
    if (m_last && m_gestures == 1) {
        checkPlace(*m_last, now);
        const bool hasPressedNext = m_actions.contains("run.next") && m_last->nextIsEnabled && !now.place.isEmpty();
        if (hasPressedNext && !now.screen.isEmpty() && now.screen == m_last->screen)
            reportFault("Next has done nothing, and does not say why", now.place);
        const bool beginsTest =
            m_actions.contains("practice") || m_actions.contains("path") || m_actions.contains("guide.retry");
        if (beginsTest && now.wantsToStudy != m_last->wantsToStudy) reportFault("A course has changed a setting");
    }
    checkHome();
    m_last = now;
    m_gestures = 0;
    m_actions.clear();
}

void CourseChecks::checkPlace(const State& before, const State& now) const {
    if (m_actions.contains("course.resume") && before.wayBack.contains(' '))
        expectEqual("The way back misses the place", now.place, before.wayBack);
    if (m_actions.contains("language.en") || m_actions.contains("language.zh_CN"))
        expectEqual("Another language has moved the place", now.place.section(' ', -1), before.place.section(' ', -1));
    const bool hasRecovered = before.offersRecovery && m_gesture == "click " + DocumentActions::tr("Recover");
    if (hasRecovered && m_killed && !m_killed->offersRecovery && !m_killed->place.isEmpty() && !now.offersRecovery)
        expectEqual("A recovery misses the place", now.place.section(' ', -1), m_killed->place.section(' ', -1));
}

void CourseChecks::checkHome() const {
    const WindowLayout& layout = m_computer.shell().mode.layout();
    if (!layout.home || layout.guide || m_computer.shell().mode.state().isPathEnd) return;
    const auto* page = m_computer.window().findChild<HomePage*>();
    for (const char* card : {"lesson.0", "guide.note", "practice", "faq", "file.open"})
        if (const auto* button = page->findChild<QWidget*>(card);
            page->isVisible() && (!button || !button->isVisible()))
            reportFault("A card has left Home", card);
}

}  // namespace zab::tests
