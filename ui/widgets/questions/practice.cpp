// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/practice.h"

#include "engine/teaching/questions/options.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/questions/lesson_menus.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"

#include <QSettings>

namespace zab {
namespace {

QString practiceKey(const char* name) { return QStringLiteral("practice/") + QLatin1String(name); }

int questionsIn(const Script& script) {
    int count = 0;
    for (std::size_t i = 0; i < script.statements.size(); ++i) count += questionLinesAt(script, i) ? 1 : 0;
    return count;
}

}  // namespace

Practice::Practice(Shell& shell, LessonMenus& lessons, StudyMode& study)
    : QObject(&shell), m_shell(shell), m_lessons(lessons), m_study(study) {
    addActions();
    study.setMarker([this](bool isRight) {
        if (isShown()) noteAnswer(isRight);
        return isShown();
    });
    connect(&shell.documents, &Documents::opened, this, [this](const QString& file) {
        if (file == m_file) return;
        m_problem.reset();
        m_file.clear();
        m_round.clear();
    });
}

void Practice::addActions() {
    Actions& actions = m_shell.actions;
    actions.addMenu({"problems", QT_TRANSLATE_NOOP("Shell", "Problems"), {"lessons", 30}});
    actions.add({.id = "practice",
                 .label = QT_TRANSLATE_NOOP("Shell", "Practice"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Gives you ten new problems, with your weakest skills first"),
                 .menu = {"problems", 0}},
                [this] { beginRound(); });
    actions.add({.id = "problem.here",
                 .label = QT_TRANSLATE_NOOP("Shell", "Practice this lesson"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Asks a new question with different numbers, and then continues"),
                 .menu = {"problems", 1},
                 .isEnabled = [this] { return exerciseOfLesson().has_value(); }},
                [this] {
                    const CourseLesson* next = m_lessons.following();
                    const auto goOn = [this, next] { m_lessons.openInPlan(*next); };
                    give({*exerciseOfLesson()}, next ? std::function<void()>(goOn) : nullptr);
                });
    const auto label = [this] { return isAtEnd() || !m_then ? tr("Another problem") : tr("Skip"); };
    const auto isOffered = [this] { return isShown() && !(isAtEnd() && m_then); };
    actions.add({.id = "problem.skip",
                 .label = label,
                 .button = {.bar = ButtonPlace::Bar::Top, .isShown = isOffered, .leadsAway = true},
                 .isEnabled = isOffered},
                [this] { openNext(); });
    for (const Skill skill : allSkills())
        actions.add({.id = "problem." + std::string(skillId(skill)),
                     .label = [skill] { return skillName(skill); },
                     .menu = {"problems", 10}},
                    [this, skill] { give({{skill}}, {}); });
}

std::optional<Exercise> Practice::exerciseOfLesson() const {
    const CourseLesson* lesson = courseLessonOf(m_shell.documents.name().toStdString());
    return lesson ? exerciseOf(*lesson) : std::nullopt;
}

// --- From one problem to the next ------------------------------------------------------------------------------------

void Practice::open(const ProblemName& name) {
    setSequel({});
    m_study.setOnUnlessChosen();
    show(name);
}

void Practice::setSequel(std::function<void()> then) {
    m_waiting.clear();
    m_round.clear();
    m_then = std::move(then);
}

void Practice::give(std::vector<Exercise> exercises, std::function<void()> then) {
    setSequel(std::move(then));
    m_waiting = std::move(exercises);
    openNext();
}

void Practice::beginRound() {
    setSequel([this] { endRound(); });
    m_study.setOn(true);
    m_rightInRound = 0;
    const Exercise first = weakestExercise({});
    m_round = {first.skill};
    openExercise(first);
}

void Practice::openNext() {
    if (!m_round.empty() && m_round.size() < kProblemsInRound) {
        const Exercise next = weakestExercise(m_round);
        m_round.push_back(next.skill);
        openExercise(next);
    } else if (!m_waiting.empty()) {
        const Exercise next = m_waiting.front();
        m_waiting.erase(m_waiting.begin());
        openExercise(next);
    } else if (m_then) {
        std::exchange(m_then, {})();
    } else if (m_problem) {
        openExercise({m_problem->skill, m_problem->isBasic});
    }
}

void Practice::endRound() {
    m_round.clear();
    const CourseChallenge& challenge = challengeFor(weakestExercise({}).skill);
    m_shell.actions.action("home").trigger();
    m_shell.messages.post(
        {"practice",
         tr("You got %1 of %2 problems right on the first try.").arg(m_rightInRound).arg(kProblemsInRound),
         UserMessage::Level::Hint,
         UserMessage::Until::NextRun,
         {{tr("Challenge: %1").arg(lessonText(challenge.script->title)),
           [this, &challenge] { m_shell.documents.open(challenge.path); }},
          {tr("Ten more"), [this] { beginRound(); }}}});
}

// The seeds count up, so no problem comes twice. The count is also kept here, in case the settings cannot be written.
void Practice::openExercise(const Exercise& exercise) {
    const int stored = QSettings().value(practiceKey("seed")).toInt();
    m_lastSeed = static_cast<int>(std::max(m_lastSeed, stored) % ProblemName::kMostSeed) + 1;
    QSettings().setValue(practiceKey("seed"), m_lastSeed);
    show({exercise.skill, m_lastSeed, exercise.isBasic});
}

void Practice::show(const ProblemName& name) {
    Script script = problemScript(name);
    m_problem = name;
    m_file = QString::fromStdString(script.file);
    m_questionsLeft = questionsIn(script);
    m_isFlawless = true;
    QSettings settings;
    settings.setValue(practiceKey("title"), QString::fromStdString(script.title));
    settings.setValue(practiceKey("skill"), QString::fromUtf8(skillId(name.skill).data()));
    m_shell.documents.open(std::move(script));
    m_shell.bench.client.ask(SeekToCaption{1});
}

std::optional<Skill> Practice::recognize(const Script& script) {
    const QSettings settings;
    const std::optional<Skill> skill = skillNamed(settings.value(practiceKey("skill")).toString().toStdString());
    if (!skill || settings.value(practiceKey("title")).toString().toStdString() != script.title) return std::nullopt;
    m_problem = ProblemName{*skill};
    m_file = m_shell.documents.name();
    m_questionsLeft = questionsIn(script);
    setSequel({});
    m_study.setOnUnlessChosen();
    return skill;
}

// A clicker's spare press must not take the answer off the wall, unless something is planned to follow.
bool Practice::leaveEndedProblem() {
    if (!isAtEnd() || (!m_then && !m_study.isAlone())) return false;
    openNext();
    return true;
}

// --- The open problem ------------------------------------------------------------------------------------------------

bool Practice::isShown() const { return m_problem && m_shell.progress().branch.id == BranchInfo::kLesson; }

bool Practice::isAtEnd() const {
    const Progress& progress = m_shell.progress();
    return isShown() && progress.beat == progress.beats && !progress.playing && !progress.comparison;
}

QString Practice::placeText() const {
    return m_round.empty() || !isShown() ? QString() : tr("%1 of %2").arg(m_round.size()).arg(kProblemsInRound);
}

// A miss counts at once, so that skipping the rest of the problem does not hide it.
void Practice::noteAnswer(bool isRight) {
    if (!m_isFlawless || m_questionsLeft == 0) return;
    m_isFlawless = isRight;
    if (isRight && --m_questionsLeft > 0) return;
    StudyRecord::noteProblem(m_problem->skill, isRight, QDate::currentDate());
    m_rightInRound += isRight ? 1 : 0;
}

}  // namespace zab
