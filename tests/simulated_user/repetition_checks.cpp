// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/simulated_user/repetition_checks.h"

#include "tests/simulated_user/computer.h"
#include "tests/simulated_user/hands.h"
#include "tests/simulated_user/replay_check.h"
#include "tests/simulated_user/work.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/classroom/class_window.h"
#include "ui/widgets/inspect/console_panel.h"
#include "ui/widgets/inspect/plot_panel.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/questions/lesson_menus.h"
#include "ui/widgets/sandbox/card_popover.h"
#include "ui/widgets/stage/stage_view.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QApplication>
#include <QComboBox>
#include <QLabel>
#include <QRegularExpression>
#include <QTabBar>
#include <QTextEdit>
#include <QWindow>

namespace zab::tests {
namespace {

bool changesOnlyASetting(const Gesture& gesture) {
    static const QRegularExpression pattern(
        R"(^(resize |key F[57]$|menu (language\.|theme\.|study$|view\.everything)|wait))");
    return (gesture.verb + ' ' + gesture.target).contains(pattern);
}

bool opensARun(const Gesture& gesture) {
    const bool isLink = gesture.verb == "paste" && gesture.target.startsWith('#') && !hasTextFieldFocus();
    return isLink || gesture.target == "sandbox.open";
}

QStringList textsOf(const QWidget& widget) {
    if (const auto* stage = qobject_cast<const StageView*>(&widget)) return labelsOf(stage->scene());
    if (const auto* edit = qobject_cast<const QTextEdit*>(&widget)) return {edit->toPlainText()};
    QStringList texts{widget.property("text").toString(), widget.accessibleName(), widget.accessibleDescription(),
                      widget.toolTip()};
    if (const auto* tabs = qobject_cast<const QTabBar*>(&widget))
        for (int tab = 0; tab < tabs->count(); ++tab) texts << tabs->tabText(tab);
    if (const auto* list = qobject_cast<const QAbstractItemView*>(&widget); list && list->model())
        for (int row = 0; row < std::min(20, list->model()->rowCount()); ++row)
            texts << list->model()->index(row, 0).data().toString();
    return texts;
}

void addVisible(QStringList& screen, const QWidget& parent) {
    static const QRegularExpression clock("\\d:\\d\\d");
    for (const QObject* child : parent.children()) {
        const auto* widget = qobject_cast<const QWidget*>(child);
        if (!widget || !widget->isVisible() || widget->isWindow()) continue;
        const QString kind = QString(widget->metaObject()->className()).section("::", -1);
        // A message or an announcement answers a gesture, so it may come only once, or outlast a change of settings.
        if (kind == "Announcer" || widget->objectName() == "message") continue;
        // Like a menu, a popover closes when a setting changes.
        if (qobject_cast<const CardPopover*>(widget)) continue;
        // Qt never translates the scroll buttons of a tab bar again.
        if (kind == "QToolButton" && qobject_cast<const QTabBar*>(&parent)) continue;
        for (const QString& text : textsOf(*widget))
            if (!text.isEmpty() && !text.contains(clock))
                screen << kind + (widget->isEnabled() ? ": " : ", disabled: ") + text;
        addVisible(screen, *widget);
    }
}

}  // namespace

QStringList lastingChoices(const Computer& computer) {
    static const QRegularExpression lasting(
        R"(^(language\.|theme\.|speed\.|step\.|present|blank|study$|client\.plays|demos\.|)"
        R"(view\.(everything|pings|reduceMotion|split)))");
    Shell& shell = computer.shell();
    QStringList ids;
    for (const ActionSpec& spec : shell.actions.specs()) {
        const QString id = QString::fromStdString(spec.id);
        if (shell.actions.action(spec.id).isChecked() && id.contains(lasting)) ids << id;
    }
    for (const std::string& panel : {shell.mode.state().sideDrawer, shell.mode.state().bottomDrawer})
        if (!panel.empty() && panel != "details") ids << "show." + QString::fromStdString(panel);
    return ids;
}

QString RepetitionChecks::surroundings() const {
    const WindowState& state = m_computer.shell().mode.state();
    QString text;
    // A window that was resized in full screen may not get the clicks on all of its area.
    QDebug(&text) << m_computer.window().windowHandle()->size() << state.size << state.textPercent << state.presents
                  << state.classSize;
    if (const Plan* plan = m_computer.shell().part<LessonMenus>().plan()) text += plan->title;
    // The filter, the progress, the chosen plot, the console's lines and the views of a split belong to the user, and
    // not to a run.
    const EventFilter& filter = m_computer.shell().bench.lens.filter();
    QDebug(&text) << qToUnderlying(filter.topic) << filter.server.value << filter.hideNoise;
    text += QString::number(m_computer.shell().part<PlotPanel>().findChild<QComboBox*>()->currentIndex());
    if (state.isHome) text += StudyRecord::toFile();
    // A student who tests themselves is not asked the claims that they have judged.
    if (const Course* course = m_computer.shell().part<CourseLead>().shown();
        course && course->kind == Course::Kind::SelfTest)
        text += QString::number(course->stops.size());
    if (const auto& console = m_computer.shell().part<ConsolePanel>(); console.isVisible()) {
        QStringList lines;
        addVisible(lines, console);
        text += lines.join(' ');
    }
    if (const std::vector<ViewKind>& panes = m_computer.stage().kinds(); panes.size() > 1)
        for (const ViewKind pane : panes) text += QString::number(qToUnderlying(pane));
    // A message takes room from the picture.
    for (const UserMessage& message : m_computer.shell().messages.all()) text += message.text;
    return text;
}

QString RepetitionChecks::settings() const {
    Shell& shell = m_computer.shell();
    QString text = surroundings();
    // A drawer keeps the scale that the picture had when it was opened.
    QDebug(&text) << m_computer.stage().options().lostWidth << m_computer.stage().size();
    for (const ActionSpec& spec : shell.actions.specs())
        if (shell.actions.action(spec.id).isChecked()) text += ' ' + QString::fromStdString(spec.id);
    return text;
}

QStringList RepetitionChecks::screen() const {
    QStringList screen{m_computer.window().windowTitle()};
    addVisible(screen, m_computer.window());
    for (const QWidget* window : QApplication::topLevelWidgets())
        if (qobject_cast<const ClassWindow*>(window) && window->isVisible()) addVisible(screen, *window);
    Actions& actions = m_computer.shell().actions;
    for (const ActionSpec& spec : actions.specs()) {
        const QAction& action = actions.action(spec.id);
        // A lesson's entry gets a check mark from the first visit.
        if (action.isEnabled() && !spec.id.starts_with("lesson."))
            screen << action.objectName() + ": " + action.text() + (action.isChecked() ? " (checked)" : "");
    }
    screen.sort();
    return screen;
}

void RepetitionChecks::noteGesture(const Gesture& gesture) {
    // The way back from a side trip is meant to depend on what came before.
    const bool leadsBack = gesture.target == "Shift+Home" || gesture.target == "course.resume";
    const bool isPlain = std::exchange(m_hasRested, false) && &m_computer.front() == &m_computer.window() && !leadsBack;
    if (!isPlain) {
        m_story = QString::number(++m_unknowns);
        m_visit.clear();
    } else if (opensARun(gesture)) {
        // The new run joins the document.
        const Progress& progress = m_computer.progress();
        const Work work = Work::of(progress.branches, progress.outline);
        m_story = work.savedText() + work.tree.join(' ');
        const auto& lead = m_computer.shell().part<CourseLead>();
        for (const Course* course : {lead.kept(), lead.lecture()})
            if (course && !course->isOver) m_story += placeText(*course);
        m_visit = m_story + lastingChoices(m_computer).join(' ');
    }
    if (!m_visit.isEmpty()) m_visit += gesture.verb + gesture.target;
    if (isPlain && !changesOnlyASetting(gesture)) m_story += settings() + gesture.verb + gesture.target;
}

void RepetitionChecks::look(bool hasRested) {
    m_hasRested = hasRested && m_computer.window().isVisible();
    if (!m_hasRested) return;
    const QStringList now = screen();
    checkLanguage(now);
    compareWithEarlier("The same gestures lead to another screen", m_story + settings(), now);
    if (m_visit.isEmpty()) return;
    m_visit += surroundings();
    compareWithEarlier("A run depends on what came before it", m_visit, now);
}

void RepetitionChecks::compareWithEarlier(const char* rule, const QString& key, const QStringList& screen) {
    const auto [known, isNew] = m_screens.try_emplace(qHash(key), screen);
    if (isNew) return;
    reportLine("again", rule);
    QStringList gone, added;
    std::ranges::set_difference(known->second, screen, std::back_inserter(gone));
    std::ranges::set_difference(screen, known->second, std::back_inserter(added));
    expectEqual(rule, added.join(" | "), gone.join(" | "));
}

// An English text on a Chinese screen may be a name or a command, so only the other way is checked.
void RepetitionChecks::checkLanguage(const QStringList& screen) const {
    static const QRegularExpression chinese("\\p{Han}{2}"), ownNames("简体中文|语言");
    if (m_computer.shell().bench.appearance.language() != "en") return;
    // A question that ZabLab has made up is a part of the document, and keeps its language.
    if (QString::fromUtf8(m_computer.journal()).contains(chinese)) return;
    for (QString text : screen)
        if (text.remove(ownNames).contains(chinese)) reportFault("A text has stayed in the other language", text);
}

}  // namespace zab::tests
