// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/practice.h"

#include "engine/teaching/quiz/shuffle.h"
#include "ui/features/course/poll.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/questions/lesson_menus.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"

#include <QRandomGenerator>
#include <QSettings>

namespace zab {
namespace {

/// Each installation begins at a number of its own, and so does each draw if the settings cannot be written.
Prng nextRandom() {
    const QString key = QStringLiteral("practice/draw");
    QSettings settings;
    const uint draw = settings.value(key, QRandomGenerator::global()->generate()).toUInt();
    settings.setValue(key, draw + 1);
    return Prng(draw);
}

std::vector<CourseStop> stopsOfExercises(const std::vector<Exercise>& exercises) {
    std::vector<CourseStop> stops;
    stops.reserve(exercises.size());
    for (const Exercise& exercise : exercises) stops.emplace_back(ProblemStop{exercise});
    return stops;
}

std::vector<CourseStop> dueStops() {
    std::vector<CourseStop> stops = stopsOfExercises(dueExercises());
    std::ranges::copy(StudyRecord::due(), std::back_inserter(stops));
    Prng random = nextRandom();
    shuffleWith(random, stops);
    return stops;
}

/// A journal keeps neither the name of a problem's file nor its seed, so only the questions tell which one it is.
bool asksAllOf(const Problem& problem, const Script& script) {
    return !problem.questions.empty() && std::ranges::all_of(problem.questions, [&script](const Problem::Asked& asked) {
        return std::ranges::any_of(script.statements, [&asked](const Statement& statement) {
            const Say* said = textOf(statement);
            return said && said->text == asked.text;
        });
    });
}

}  // namespace

Practice::Practice(Shell& shell, LessonMenus& lessons, StudyMode& study, Poll& poll)
    : QObject(&shell),
      m_shell(shell),
      m_course(shell.part<CourseLead>()),
      m_lessons(lessons),
      m_study(study),
      m_poll(poll) {
    shell.actions.addMenu({"problems", QT_TRANSLATE_NOOP("Shell", "Problems"), unlisted("lessons", 30)});
    addRounds();
    addProblems();
    addHosts();
    connect(&shell.documents, &Documents::opened, this, [this](const QString& file) {
        if (file == m_file) return;
        m_poll.setProblem({});
        m_file.clear();
        m_question = nullptr;
    });
    connect(&m_course, &CourseLead::ended, this, [this](const Course& course) {
        const auto* last = course.stopAs<ProblemStop>();
        if (course.kind != Course::Kind::Drill || !last) return;
        const Exercise whole{last->exercise.skill};
        beginDrill(m_shell.mode.state().hasClass() ? whole : taughtExercise(whole.skill).value_or(whole));
    });
}

void Practice::addRounds() {
    Actions& actions = m_shell.actions;
    actions.add(
        {.id = "practice",
         .label = QT_TRANSLATE_NOOP("Shell", "Practice"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Gives you ten new problems on your weakest skills"),
         .menu = {"lessons", 31}},
        [this] {
            Prng random = nextRandom();
            const std::vector<Exercise> round = roundOfExercises(random);
            if (!round.empty()) return beginRound(stopsOfExercises(round), {});
            emit pathWanted();
            m_shell.messages.confirm(tr("Problems come once you have learned their rules. Your path goes on here."));
        });
    actions.add(
        {.id = "study.review", .label = QT_TRANSLATE_NOOP("Shell", "Review what is due"), .menu = {"problems", 0}},
        [this] {
            beginRound(dueStops(), tr("No skill or question is due today. What you missed today is due tomorrow."));
        });
    actions.add(
        {.id = "study.retry", .label = QT_TRANSLATE_NOOP("Shell", "Retry missed questions"), .menu = {"problems", 1}},
        [this] {
            const std::vector<StudyRecord::Item> missed = StudyRecord::wrong();
            beginRound({missed.begin(), missed.end()}, tr("You have no missed question from a lesson."));
        });
}

void Practice::addProblems() {
    Actions& actions = m_shell.actions;
    actions.add({.id = "problem.here",
                 .label = QT_TRANSLATE_NOOP("Shell", "Practice this lesson"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Asks a new question with different numbers, and then continues"),
                 .menu = {"lessons", 32},
                 .isEnabled = [this] { return exerciseOfLesson().has_value(); }},
                [this] {
                    const Exercise exercise = exerciseOfLesson().value_or(Exercise());
                    const CourseLesson* next = m_lessons.following();
                    if (next) m_course.begin({Course::Kind::Lessons, {ProblemStop{exercise}, next}});
                    else beginDrill(exercise);
                });
    const auto label = [this] {
        if (!isInDrill()) return tr("Skip");
        return m_shell.mode.layout().isSmall ? tr("Another") : tr("Another problem");
    };
    const auto isOffered = [this] { return isShown() && m_course.shown() && (isInDrill() || !isAtEnd()); };
    actions.add({.id = "problem.skip",
                 .label = label,
                 .button = {.bar = ButtonPlace::Bar::Top, .isShown = isOffered, .leadsAway = true},
                 .isEnabled = isOffered},
                [this] { m_course.leaveStop(); });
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

// --- Making courses --------------------------------------------------------------------------------------------------

void Practice::open(const ProblemName& name) {
    m_course.begin({Course::Kind::Drill, {ProblemStop{{name.skill}, problemOf(name, inPresentLanguage)}}});
}

void Practice::beginDrill(const Exercise& exercise) { m_course.begin({Course::Kind::Drill, {ProblemStop{exercise}}}); }

// The path of one student says nothing about a class.
void Practice::drill(Skill skill) {
    const bool isForClass = m_shell.mode.state().hasClass();
    if (const std::optional<Exercise> taught = isForClass ? Exercise{skill} : taughtExercise(skill))
        return beginDrill(*taught);
    m_shell.messages.post({.owner = "practice",
                           .text = tr("Your path has not taught “%1” yet.").arg(skillName(skill)),
                           .until = UserMessage::Until::NextRun,
                           .offers = {{tr("Try it anyway"), [this, skill] { beginDrill({skill}); }}}});
}

void Practice::beginRound(std::vector<CourseStop> stops, const QString& ifNone) {
    if (stops.empty()) return m_shell.messages.confirm(ifNone);
    stops.resize(std::min(stops.size(), kLongestRound));
    m_course.begin({Course::Kind::Round, std::move(stops)});
}

// --- Opening stops ---------------------------------------------------------------------------------------------------

void Practice::addHosts() {
    const auto runOfProblem = [this](const Course& course) -> std::optional<RunAtStop> {
        const std::optional<Problem>& own = std::get<ProblemStop>(course.stop()).problem;
        if (!own || !hasProblem() || m_poll.problem()->name != own->name) return std::nullopt;
        // A clicker's spare press must not take the answer off the wall, unless something is planned to follow.
        return RunAtStop{.isAnswered = isAtEnd() && (course.kind != Course::Kind::Drill || m_study.isAlone())};
    };
    const auto adoptProblem = [this](const Course& course) {
        const std::optional<Problem>& own = std::get<ProblemStop>(course.stop()).problem;
        if (!own || !asksAllOf(*own, m_shell.bench.client.script())) return;
        m_poll.setProblem(own);
        m_file = m_shell.documents.name();
        m_lessons.setPlan(course.path);
    };
    m_course.setHost<ProblemStop>(
        {[this](Course& course) { openProblem(std::get<ProblemStop>(course.stops[course.place])); }, runOfProblem,
         adoptProblem});

    const auto adoptQuestion = [this](const Course& course) {
        const auto [lesson, question] = std::get<StudyRecord::Item>(course.stop());
        if (m_shell.bench.client.script().title != lesson->title) return;
        m_poll.setProblem({});
        m_file = m_shell.documents.name();
        m_study.repeat(m_question = question);
    };
    const auto openQuestion = [this, adoptQuestion](const Course& course) {
        const auto [lesson, question] = std::get<StudyRecord::Item>(course.stop());
        m_lessons.setPlan(nullptr);  // A question from a stop must not move the student's place on the path.
        m_lessons.openInPlan(*lesson, question->place);
        adoptQuestion(course);
    };
    const auto runOfQuestion = [this](const Course& course) -> std::optional<RunAtStop> {
        if (m_question != std::get<StudyRecord::Item>(course.stop()).question || course.isOver) return std::nullopt;
        return RunAtStop{.isAnswered = m_study.hasRepeated() || m_lessons.endedLesson()};
    };
    m_course.setHost<StudyRecord::Item>({openQuestion, runOfQuestion, adoptQuestion});
}

// The same seed may give another problem in another release, so one whose script is gone is drawn anew.
void Practice::openProblem(ProblemStop& stop) {
    if (!stop.problem || stop.problem->text.empty()) {
        Prng random = nextRandom();
        stop.problem = problemOf(nextProblem(stop.exercise, random), inPresentLanguage);
        stop.casesBefore = levelOf(stop.exercise.skill).casesInARow;
    }
    Script script = scriptOfProblem(*stop.problem);
    m_poll.setProblem(stop.problem);
    m_question = nullptr;
    m_file = QString::fromStdString(script.file);
    m_shell.documents.open(std::move(script));
    m_shell.bench.client.ask(SeekToCaption{1});
}

// --- The open problem ------------------------------------------------------------------------------------------------

bool Practice::hasProblem() const { return m_poll.problem() != nullptr; }

bool Practice::isShown() const { return hasProblem() && m_shell.progress().branch.id == BranchInfo::kLesson; }

bool Practice::isAtEnd() const {
    const Progress& progress = m_shell.progress();
    return isShown() && progress.beat == progress.beats && !progress.playing && !progress.comparison;
}

bool Practice::isInDrill() const { return m_course.shown() && m_course.shown()->kind == Course::Kind::Drill; }

}  // namespace zab
