// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/practice.h"

#include "engine/core/base/shuffle.h"
#include "ui/features/course/poll.h"
#include "ui/widgets/questions/lesson_menus.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"

#include <QFileInfo>
#include <QRandomGenerator>
#include <QSettings>

namespace zab {
namespace {

QString practiceKey(const char* name) { return QStringLiteral("practice/") + QLatin1String(name); }

/// Each installation begins at a number of its own, and so does each draw if the settings cannot be written.
Prng nextRandom() {
    QSettings settings;
    const uint draw = settings.value(practiceKey("draw"), QRandomGenerator::global()->generate()).toUInt();
    settings.setValue(practiceKey("draw"), draw + 1);
    return Prng(draw);
}

template <class Kind>
std::vector<Practice::Task> tasksOf(const std::vector<Kind>& all) {
    return {all.begin(), all.end()};
}

std::vector<Practice::Task> dueTasks() {
    std::vector<Practice::Task> tasks = tasksOf(dueExercises());
    std::ranges::copy(StudyRecord::due(), std::back_inserter(tasks));
    Prng random = nextRandom();
    shuffleWith(random, tasks);
    return tasks;
}

}  // namespace

Practice::Practice(Shell& shell, LessonMenus& lessons, StudyMode& study, Poll& poll)
    : QObject(&shell), m_shell(shell), m_lessons(lessons), m_study(study), m_poll(poll) {
    shell.actions.addMenu({"problems", QT_TRANSLATE_NOOP("Shell", "Problems"), {"lessons", 30}});
    shell.actions.addMenu({"problems.retry", QT_TRANSLATE_NOOP("Shell", "Retry"), {"problems", 2}});
    addRounds();
    addProblems();
    connect(&shell.documents, &Documents::opened, this, [this](const QString& file) {
        if (file == m_file) return;
        m_poll.setProblem({});
        m_file.clear();
        m_isInRound = false;
    });
}

void Practice::addRounds() {
    Actions& actions = m_shell.actions;
    actions.add(
        {.id = "practice",
         .label = QT_TRANSLATE_NOOP("Shell", "Practice"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Gives you ten new problems on your weakest skills"),
         .menu = {"problems", 0}},
        [this] {
            Prng random = nextRandom();
            const std::vector<Exercise> round = roundOfExercises(random);
            if (!round.empty()) return beginRound(tasksOf(round), {});
            m_shell.actions.action(&StudyRecord::currentPath() == &firstHour() ? "path" : "path.second").trigger();
            m_shell.messages.confirm(tr("Problems come once you have learned their rules. Your path goes on here."));
        });
    actions.add(
        {.id = "study.review", .label = QT_TRANSLATE_NOOP("Shell", "Review what is due"), .menu = {"problems", 0}},
        [this] {
            beginRound(dueTasks(), tr("No skill or question is due today. What you missed today is due tomorrow."));
        });
    actions.add(
        {.id = "study.retry",
         .label = QT_TRANSLATE_NOOP("Shell", "Retry missed questions"),
         .menu = {"problems.retry", 0}},
        [this] { beginRound(tasksOf(StudyRecord::wrong()), tr("You have no missed question from a lesson.")); });
}

void Practice::addProblems() {
    Actions& actions = m_shell.actions;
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
    const auto label = [this] {
        if (!isAtEnd() && m_then) return tr("Skip");
        return m_shell.mode.layout().isSmall ? tr("Another") : tr("Another problem");
    };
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
                    [this, skill] { drill(skill); });
}

std::optional<Exercise> Practice::exerciseOfLesson() const {
    const CourseLesson* lesson = courseLessonOf(m_shell.documents.name().toStdString());
    return lesson ? exerciseOf(*lesson) : std::nullopt;
}

// --- From one task to the next ---------------------------------------------------------------------------------------

void Practice::open(const ProblemName& name) {
    setSequel({});
    m_study.setOnUnlessChosen();
    show(name);
}

void Practice::setSequel(std::function<void()> then) {
    m_waiting.clear();
    m_isInRound = false;
    m_then = std::move(then);
}

void Practice::give(std::vector<Task> tasks, std::function<void()> then) {
    setSequel(std::move(then));
    m_waiting = std::move(tasks);
    openNext();
}

// The path of one student says nothing about a class.
void Practice::drill(Skill skill) {
    if (!m_shell.mode.state().isPresenting()) m_study.setOnUnlessChosen();
    if (const std::optional<Exercise> taught = m_study.isAlone() ? taughtExercise(skill) : Exercise{skill})
        return give({*taught}, {});
    m_shell.messages.post({.owner = "practice",
                           .text = tr("Your path has not taught “%1” yet.").arg(skillName(skill)),
                           .until = UserMessage::Until::NextRun,
                           .offers = {{tr("Try it anyway"), [this, skill] { give({Exercise{skill}}, {}); }}}});
}

void Practice::beginRound(std::vector<Task> tasks, const QString& ifNone) {
    if (tasks.empty()) return m_shell.messages.confirm(ifNone);
    tasks.resize(std::min(tasks.size(), kLongestRound));
    setSequel([this] {
        m_isInRound = false;
        emit roundEnded();
    });
    m_study.setOn(true);
    m_lessons.setPlan(nullptr);  // A question from a stop must not move the student's place on the path.
    m_round = {tasks.size()};
    m_isInRound = true;
    m_waiting = std::move(tasks);
    openNext();
}

void Practice::openNext() {
    if (m_waiting.empty()) {
        if (m_then) std::exchange(m_then, {})();
        else if (const Problem* last = m_poll.problem()) {
            const Exercise whole{last->name.skill};
            give({m_study.isAlone() ? taughtExercise(whole.skill).value_or(whole) : whole}, {});
        }
        return;
    }
    const Task next = m_waiting.front();
    m_waiting.erase(m_waiting.begin());
    if (const auto* item = std::get_if<StudyRecord::Item>(&next)) {
        m_round.questions.push_back(*item);
        m_poll.setProblem({});
        m_file = QFileInfo(item->lesson->path).fileName();
        return m_study.study(*item->lesson, item->question);
    }
    Prng random = nextRandom();
    const ProblemName name = nextProblem(std::get<Exercise>(next), random);
    if (m_isInRound) {
        m_round.before.try_emplace(name.skill, levelOf(name.skill));
        m_round.problems.push_back(name);
    }
    show(name);
}

void Practice::show(const ProblemName& name) {
    m_poll.setProblem(problemOf(name, inPresentLanguage));
    Script script = scriptOfProblem(*m_poll.problem());
    m_file = QString::fromStdString(script.file);
    QSettings settings;
    settings.setValue(practiceKey("title"), QString::fromStdString(script.title));
    settings.setValue(practiceKey("skill"), QString::fromUtf8(skillId(name.skill).data()));
    settings.setValue(practiceKey("seed"), qlonglong{name.seed});
    m_shell.documents.open(std::move(script));
    m_shell.bench.client.ask(SeekToCaption{1});
}

std::optional<Skill> Practice::recognize(const Script& script) {
    const QSettings settings;
    const std::optional<Skill> skill = skillNamed(settings.value(practiceKey("skill")).toString().toStdString());
    if (!skill || settings.value(practiceKey("title")).toString().toStdString() != script.title) return std::nullopt;
    const std::int64_t seed = settings.value(practiceKey("seed")).toLongLong();
    m_poll.setProblem(
        problemOf({*skill, std::clamp<std::int64_t>(seed, 1, ProblemName::kMostSeed)}, inPresentLanguage));
    m_file = m_shell.documents.name();
    setSequel({});
    m_study.setOnUnlessChosen();
    return skill;
}

// A clicker's spare press must not take the answer off the wall, unless something is planned to follow.
bool Practice::leaveEndedTask() {
    const bool hasRepeated = m_isInRound && m_study.hasRepeated();
    if (!hasRepeated && (!isAtEnd() || (!m_then && !m_study.isAlone()))) return false;
    openNext();
    return true;
}

// --- The open problem ------------------------------------------------------------------------------------------------

bool Practice::hasProblem() const { return m_poll.problem() != nullptr; }

bool Practice::isShown() const { return hasProblem() && m_shell.progress().branch.id == BranchInfo::kLesson; }

bool Practice::isAtEnd() const {
    const Progress& progress = m_shell.progress();
    return isShown() && progress.beat == progress.beats && !progress.playing && !progress.comparison;
}

QString Practice::placeText() const {
    return m_isInRound ? tr("%1 of %2").arg(m_round.size - m_waiting.size()).arg(m_round.size) : QString();
}

}  // namespace zab
