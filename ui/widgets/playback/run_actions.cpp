// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/run_actions.h"

#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/playback/detour.h"
#include "ui/widgets/playback/question_walk.h"
#include "ui/widgets/shell/shell.h"

#include <algorithm>
#include <cmath>

namespace zab {
namespace {

// The quiet window has no Play button and no clock, so Next says that time runs.
QString labelOfNextButton(Shell& shell) {
    const Progress& progress = shell.progress();
    if (progress.playing && shell.mode.state().mustWatch()) return RunActions::tr("Playing…");
    if (isAtEndOfDetour(shell)) return RunActions::tr("Resume the lesson");
    const bool isAtQuestion = progress.asking && progress.asking->stage == Asking::Stage::Open;
    // A student has to choose first, so the button does not offer to show the answer.
    return isAtQuestion && !shell.mode.state().studies() ? RunActions::tr("Show me") : RunActions::tr("Next");
}

}  // namespace

RunActions::RunActions(Shell& shell, CourseLead& course, QuestionWalk& questions)
    : QObject(&shell), m_shell(shell), m_course(course), m_questions(questions) {
    connect(&course, &CourseLead::keyReleased, this, &RunActions::press);
    addSteps();
    shell.actions.addMenu({"speed", QT_TRANSLATE_NOOP("Shell", "Speed and step size"), unlisted("simulate", 5)});
    addSpeeds();
    addStepSizes();
    // A key that a student has held down since before an answer must not pass it.
    connect(&shell, &Shell::refreshed, this, [&shell] {
        const bool repeats = !shell.mode.state().studies() || !shell.mode.layout().options;
        for (const char* id : {"run.next", "run.step"}) shell.actions.action(id).setAutoRepeat(repeats);
    });
}

// Page Down and Page Up are the keys of a clicker.
void RunActions::addSteps() {
    Actions& actions = m_shell.actions;
    LabClient& client = m_shell.bench.client;
    actions.add({.id = "run.play",
                 .label = [this] { return m_shell.progress().playing ? tr("Pause") : tr("Play"); },
                 .keys = "Space",
                 .menu = unlisted("simulate", 1)},
                [this, &client] {
                    if (m_shell.progress().playing) return client.pause();
                    if (skipsLastMotion() || !mayContinue()) return;
                    if (playsToCaptions()) goOn();
                    else client.ask(Play{m_shell.mode.state().studies()});  // a student reads at their own pace
                });
    actions.add({.id = "run.next",
                 .label = QT_TRANSLATE_NOOP("Shell", "Next"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Steps forward. At a question, reveals the answer."),
                 .keys = "PgDown",
                 .menu = unlisted("simulate", 2),
                 .button = {.label = [this] { return labelOfNextButton(m_shell); }},
                 .repeats = true},
                [this] { press(CourseKey::Next); });
    actions.add({.id = "run.back",
                 .label = QT_TRANSLATE_NOOP("Shell", "Back"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Goes back one step"),
                 .keys = "PgUp",
                 .menu = unlisted("simulate", 3),
                 .repeats = true},
                [this] { press(CourseKey::Back); });
    actions.add({.id = "run.restart",
                 .label = QT_TRANSLATE_NOOP("Shell", "Start over"),
                 .keys = "Home",
                 .menu = {"simulate", 4}},
                [&client] { client.startOver(); });
    actions.add({.id = "run.step",
                 .label = QT_TRANSLATE_NOOP("Shell", "Step forward, even at a question"),
                 .keys = "Right",
                 .repeats = true},
                [this] { press(CourseKey::Step); });
    actions.add({.id = "run.stepBack",
                 .label = QT_TRANSLATE_NOOP("Shell", "Step back, even at a question"),
                 .keys = "Left",
                 .repeats = true},
                [this] { press(CourseKey::StepBack); });
    actions.add({.id = "run.toViolation",
                 .label = QT_TRANSLATE_NOOP("Shell", "Go to the next violation"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Skips ahead in the script to the next property violation"),
                 .keys = "Ctrl+G",
                 .menu = {"advanced", 22},
                 .needsSimulator = true},
                [&client] { client.toViolation(); });
}

void RunActions::addStepSizes() {
    static constexpr const char* kLabels[] = {QT_TRANSLATE_NOOP("Shell", "One event"),
                                              QT_TRANSLATE_NOOP("Shell", "One packet"),
                                              QT_TRANSLATE_NOOP("Shell", "One vote change"),
                                              QT_TRANSLATE_NOOP("Shell", "One phase"),
                                              QT_TRANSLATE_NOOP("Shell", "One commit"),
                                              QT_TRANSLATE_NOOP("Shell", "One lesson caption"),
                                              QT_TRANSLATE_NOOP("Shell", "One normal step"),
                                              QT_TRANSLATE_NOOP("Shell", "One vote"),
                                              QT_TRANSLATE_NOOP("Shell", "One exchange of votes"),
                                              QT_TRANSLATE_NOOP("Shell", "One election round")};
    const auto isInMenu = [](Step size) { return size == Step::Beat || size == Step::Normal || size == Step::Packet; };
    // A size that was chosen by its key is listed while it lasts, so that the menu always has a tick.
    const auto otherChosen = [this, isInMenu]() -> std::vector<MenuEntry> {
        if (isInMenu(m_size)) return {};
        return {{Text(kLabels[static_cast<int>(m_size)])(), [] {}, true}};
    };
    const Text title = QT_TRANSLATE_NOOP("Shell", "Step size");
    m_shell.actions.addMenu(
        {.id = "speed.step", .title = title, .place = {"speed", 0}, .entries = otherChosen, .isSearchable = false});
    for (int i = 0; i < std::ssize(kLabels); ++i) {
        const auto size = static_cast<Step>(i);
        ActionSpec spec{.id = "step.size" + std::to_string(i + 1),
                        .label = kLabels[i],
                        .keys = i < 9 ? "Alt+" + std::to_string(i + 1) : std::string(),
                        .isChecked = [this, size] { return m_size == size; }};
        if (isInMenu(size)) spec.menu = {"speed.step", isProtocolUnit(size) ? 1 : 0};
        else spec.label = [title, name = spec.label] { return title() + QStringLiteral(" › ") + name(); };
        m_shell.actions.add(std::move(spec), [this, size] { setStepSize(size); });
    }
}

void RunActions::addSpeeds() {
    Actions& actions = m_shell.actions;
    const auto addSpeed = [&](const std::string& name, Text label, const Pacing& pacing) {
        const auto isChosen = [this, pacing] { return pacing.unlimited ? m_pacing.unlimited : m_pacing == pacing; };
        actions.add({.id = "speed." + name, .label = std::move(label), .menu = {"speed", 10}, .isChecked = isChosen},
                    [this, pacing] { setPacing(pacing); });
    };
    for (const auto& [label, factor] : {std::pair("0.5×", 0.5), {"1×", 1}, {"2×", 2}, {"4×", 4}, {"16×", 16}})
        addSpeed(label, label, {Pacing::Mode::Events, Pacing().rate * factor});
    addSpeed("full", QT_TRANSLATE_NOOP("Shell", "As fast as possible"), {.unlimited = true});
    actions.add({.id = "speed.faster",
                 .label = QT_TRANSLATE_NOOP("Shell", "Faster"),
                 .keys = "+; =",
                 .menu = {"speed", 20},
                 .repeats = true},
                [this] { changeSpeed(std::sqrt(2.0)); });
    actions.add({.id = "speed.slower",
                 .label = QT_TRANSLATE_NOOP("Shell", "Slower"),
                 .keys = "-",
                 .menu = {"speed", 21},
                 .repeats = true},
                [this] { changeSpeed(std::sqrt(0.5)); });
    const auto byTime = [this] { return m_pacing.mode == Pacing::Mode::VirtualTime; };
    actions.add({.id = "speed.byTime",
                 .label = QT_TRANSLATE_NOOP("Shell", "Play at a constant time scale"),
                 .tip = QT_TRANSLATE_NOOP(
                     "Shell", "Advances by a fixed amount of simulated time per second instead of step by step"),
                 .menu = {"speed", 30},
                 .isChecked = byTime},
                [this, byTime] { setPacing(byTime() ? Pacing() : Pacing{Pacing::Mode::VirtualTime, 0.05}); });
    actions.add({.id = "speed.readingPauses",
                 .label = QT_TRANSLATE_NOOP("Shell", "Pause at captions"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Playback pauses at each caption so you can read it"),
                 .menu = {"speed", 31},
                 .isChecked = [this] { return m_readingPauses; }},
                [this] { setReadingPauses(!m_readingPauses); });
}

void RunActions::setStepSize(Step size) {
    m_size = size;
    m_shell.bench.client.post(SetStepSize{engineSize().value_or(StepSize::Normal)});
    m_shell.refresh();
}

std::optional<StepSize> RunActions::engineSize() const {
    switch (m_size) {
        case Step::Beat: return std::nullopt;
        case Step::Normal: return stepSizeOf(viewNamed(m_shell.mode.layout().view).value_or(ViewKind::Overview));
        case Step::Vote: return StepSize::Vote;
        case Step::Exchange: return StepSize::Exchange;
        case Step::Round: return StepSize::Round;
        case Step::Event: return StepSize::Event;
        case Step::Packet: return StepSize::Packet;
        case Step::VoteRound: return StepSize::VoteRound;
        case Step::Phase: return StepSize::Phase;
        case Step::Commit: return StepSize::Commit;
    }
    return std::nullopt;
}

// One press too many must not take the last page of a path away.
bool RunActions::mayContinue() const {
    return !m_shell.mode.layout().pathEnd && (!m_studentMayContinue || m_studentMayContinue());
}

bool RunActions::playsToCaptions() const {
    const WindowState& state = m_shell.mode.state();
    return m_shell.mode.layout().isQuiet && (state.studies() || state.isStory) && m_size == Step::Normal;
}

// Play has paused at a caption that is not on the screen yet. A key that is meant to skip the motion must not pass it.
bool RunActions::skipsLastMotion() const {
    const TraceFeed& feed = m_shell.bench.feed;
    if (!m_shell.picture.isBehind() || !feed.movement().isOfPlay || feed.progress().playing) return false;
    m_shell.picture.settle();
    return true;
}

// A lecture's captions are its questions and results. Any other size that the user has chosen is meant for every key.
bool RunActions::leads(CourseKey key) {
    const bool goesBack = key == CourseKey::Back || key == CourseKey::StepBack;
    if (m_size == Step::Beat) key = goesBack ? CourseKey::Back : CourseKey::Next;
    else if (m_size != Step::Normal) key = goesBack ? CourseKey::StepBack : CourseKey::Step;
    return m_course.press(key) || m_questions.press(key);
}

void RunActions::press(CourseKey key) {
    if (key == CourseKey::Back || key == CourseKey::StepBack) goBack(key);
    else if (key == CourseKey::Step) stepForward();
    else if (mayContinue()) goOn();
}

void RunActions::goOn() {
    if (skipsLastMotion() || leads(CourseKey::Next)) return;
    if (isAtEndOfDetour(m_shell)) {
        if (!m_shell.bench.feed.waits()) endDetour();
        return;
    }
    // The engine may have reached the caption before the window shows it, so a skip names its target.
    const Progress& shown = m_shell.progress();
    const bool awaitsAnswer = shown.asking && shown.asking->stage != Asking::Stage::Revealed;
    const bool skips =
        shown.playing && shown.branch.tells && shown.beat < shown.beats && (awaitsAnswer || playsToCaptions());
    if (skips) m_shell.bench.client.ask(SeekToCaption{shown.beat + 1});
    else if (playsToCaptions()) m_shell.bench.client.ask(PlayToCaption{});
    else if (awaitsAnswer && m_size == Step::Vote && m_shell.mode.layout().view == "election") stepForwardInRun();
    else m_shell.bench.client.ask(GoOn{engineSize()});
}

void RunActions::stepForward() {
    if (skipsLastMotion() || !mayContinue()) return;
    if (playsToCaptions()) return goOn();
    // Away from the class, Right steps on beyond the last answer of a run.
    const bool leadsOn = m_shell.mode.layout().isPresenting() || m_shell.mode.layout().isQuiet || m_size == Step::Beat;
    if (!leadsOn || !leads(CourseKey::Step)) stepForwardInRun();
}

void RunActions::stepForwardInRun() {
    if (skipsLastMotion() || !mayContinue()) return;
    if (playsToCaptions()) m_shell.bench.client.ask(PlayToCaption{});
    else if (const std::optional<StepSize> size = engineSize()) m_shell.bench.client.stepForward(*size);
    else m_shell.bench.client.nextBeat(true);
}

void RunActions::goBack(CourseKey key) {
    if (isOnDetour(m_shell)) stepBackOnDetour(m_shell);
    else if (!leads(key)) stepBackInRun();
}

void RunActions::stepBackInRun() {
    LabClient& client = m_shell.bench.client;
    // Before its first caption, a lesson has no picture that a newcomer could read.
    const bool isAtFirst = m_shell.progress().beat <= 1 && !m_shell.progress().playing && !m_shell.bench.feed.waits();
    if (playsToCaptions() && isAtFirst) client.ask(SeekToCaption{1});
    else if (const std::optional<StepSize> size = engineSize(); size && !playsToCaptions()) client.stepBack(*size);
    else client.ask(PreviousBeat{});
}

void RunActions::goToStage(ElectionStage stage) {
    if (mayContinue()) m_shell.bench.client.ask(SeekToStage{stage});
}

// Above the highest rate comes full speed.
void RunActions::changeSpeed(double factor) {
    const bool byEvents = m_pacing.mode == Pacing::Mode::Events;
    const double lowest = byEvents ? 0.5 : 0.001, highest = byEvents ? 2048 : 100;
    const double wanted = m_pacing.unlimited ? std::max(highest, highest * factor) : m_pacing.rate * factor;
    double rate = std::clamp(wanted, lowest, highest);
    if (byEvents) rate = std::exp2(std::round(2 * std::log2(rate)) / 2);  // so that it meets the speeds of the menu
    setPacing({m_pacing.mode, rate, wanted > highest * 1.01});
}

void RunActions::setPacing(const Pacing& pacing) {
    m_pacing = pacing;
    setReadingPauses(m_readingPauses);
}

void RunActions::setReadingPauses(bool on) {
    m_readingPauses = on;
    m_shell.bench.client.post(SetPacing{m_pacing, on});
    m_shell.refresh();
}

QString RunActions::speedText() const {
    if (m_pacing.unlimited) return tr("Max");
    const bool byEvents = m_pacing.mode == Pacing::Mode::Events;
    const double shown = byEvents ? m_pacing.rate / Pacing().rate : m_pacing.rate;
    const QString number = QString::number(shown, shown < 10 ? 'g' : 'f', shown < 10 ? 2 : 0);
    return byEvents ? tr("%1×").arg(number) : tr("%1 s/s").arg(number);
}

}  // namespace zab
