// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/lesson_menus.h"

#include "engine/teaching/lesson_check/pace.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/playback/lecture_lead.h"
#include "ui/widgets/questions/progress_file.h"
#include "ui/widgets/questions/study_map.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"

#include <QFileInfo>

#include <algorithm>

namespace zab {

LessonMenus::LessonMenus(Shell& shell, StudyMode& study) : QObject(&shell), m_shell(shell), m_study(study) {
    addLessons();
    shell.actions.add({.id = "lesson.next",
                       .label = QT_TRANSLATE_NOOP("Shell", "Next lesson"),
                       .keys = "Ctrl+PgDown",
                       .menu = {"lessons", 11},
                       .isEnabled = [this] { return neighbor(1) != nullptr; }},
                      [this] { openInPlan(*neighbor(1)); });
    shell.actions.add({.id = "lesson.previous",
                       .label = QT_TRANSLATE_NOOP("Shell", "Previous lesson"),
                       .keys = "Ctrl+PgUp",
                       .menu = unlisted("lessons", 12),
                       .isEnabled = [this] { return neighbor(-1) != nullptr; }},
                      [this] { openInPlan(*neighbor(-1)); });
    shell.actions.add(
        {.id = "study.progress",
         .label = QT_TRANSLATE_NOOP("Shell", "My progress…"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Shows which questions you got right and wrong"),
         .menu = {"lessons", 34}},
        [this] {
            auto* map = new StudyMap(m_shell.bench.appearance, m_study, m_shell.window);
            connect(map, &StudyMap::saveWanted, this, [this] { m_shell.actions.action("study.save").trigger(); });
            connect(map, &StudyMap::problemWanted, this, [this](Skill skill) {
                m_shell.actions.action("problem." + std::string(skillId(skill))).trigger();
            });
            connect(map, &StudyMap::lessonWanted, this, [this](const CourseLesson* lesson) { open(*lesson); });
            map->open();
        });
    addProgressFile(shell, study);
    connect(&shell.documents, &Documents::opened, this, [this](const QString& name) {
        m_seenTexts.clear();
        if (const CourseLesson* lesson = courseLessonOf(name.toStdString())) m_last = lesson;
    });
    connect(&study, &StudyMode::recordChanged, this, &LessonMenus::readRecord);
    connect(&shell, &Shell::refreshed, this, &LessonMenus::followRun);
    readRecord();
    connect(this, &LessonMenus::finishedChanged, &shell.actions, &Actions::refresh);
}

std::string LessonMenus::menuOfTopic(int topic) { return "lessons.topic" + std::to_string(topic); }

void LessonMenus::addLessons() {
    Actions& actions = m_shell.actions;
    const auto tourLabel = [this] { return isFinished(courseTour()) ? tr("Take the tour  ✓") : tr("Take the tour"); };
    actions.add({.id = actionOf(courseTour()), .label = tourLabel, .keys = "Ctrl+0", .menu = {"lessons", 2}},
                [this] { open(courseTour()); });
    for (int topic = 0; topic < std::ssize(courseTopics()); ++topic)
        actions.addMenu({menuOfTopic(topic),
                         [topic] { return courseText(courseTopics()[static_cast<std::size_t>(topic)]); },
                         unlisted("lessons", 10)});
    for (const CourseLesson* lesson : storiesAndLessons()) {
        const auto label = [this, lesson] {
            QString title = lessonText(lesson->title);
            if (!isStory(*lesson)) title = tr("%1. %2").arg(lesson->number).arg(title);
            return isFinished(*lesson) ? title + QStringLiteral("  ✓") : title;
        };
        const bool hasKey = !isStory(*lesson) && lesson->number <= 9;
        actions.add({.id = actionOf(*lesson),
                     .label = label,
                     .keys = hasKey ? "Ctrl+" + std::to_string(lesson->number) : "",
                     .menu = isOpeningStory(*lesson) ? unlisted("lessons") : MenuPlace{menuOfTopic(lesson->topic)},
                     .isSearchable = false},
                    [this, lesson] { open(*lesson); });
    }
}

std::string LessonMenus::actionOf(const CourseLesson& lesson) {
    return "lesson." +
           (isStory(lesson) ? QFileInfo(lesson.path).baseName().toStdString() : std::to_string(lesson.number));
}

void LessonMenus::open(const CourseLesson& lesson) {
    if (path()) setPlan(nullptr);
    openInPlan(lesson);
}

void LessonMenus::openInPlan(const CourseLesson& lesson, int caption) {
    m_openedInPlan = &lesson;
    if (m_shell.documents.open(lesson.path)) m_shell.bench.client.ask(SeekToCaption{caption});
}

void LessonMenus::setPlan(const Plan* plan) {
    if (std::exchange(m_plan, plan) != plan) emit planChanged();
}

const CourseLesson* LessonMenus::neighbor(int places) const {
    std::vector<const CourseLesson*> order = m_plan ? m_plan->stops() : std::vector<const CourseLesson*>();
    if (std::ranges::count(order, m_last) == 0) {
        order = {&courseTour()};
        for (const CourseLesson& lesson : courseLessons()) order.push_back(&lesson);
        // A story leads to its lesson, but a numbered lesson leads to the next number.
        if (m_last && isStory(*m_last)) order = storiesAndLessons();
    }
    const auto at = (m_last ? std::ranges::find(order, m_last) - order.begin() : -1) + places;
    return at >= 0 && at < std::ssize(order) ? order[static_cast<std::size_t>(at)] : nullptr;
}

const CourseLesson* LessonMenus::following() const {
    const bool skipsFinished = m_study.isAlone() && !path() && m_last && !isStory(*m_last);
    return skipsFinished ? nextUnfinished(m_last->number) : neighbor(1);
}

void LessonMenus::readRecord() {
    m_finished.clear();
    if (StudyRecord::isFinished(courseTour())) m_finished.insert(&courseTour());
    for (const CourseLesson* lesson : storiesAndLessons())
        if (StudyRecord::isFinished(*lesson)) m_finished.insert(lesson);
    emit finishedChanged();
}

const CourseLesson* LessonMenus::nextUnfinished(int after) const {
    const std::vector<CourseLesson>& all = courseLessons();
    for (std::size_t i = 0; i < all.size(); ++i)
        if (const CourseLesson& lesson = all[(static_cast<std::size_t>(after) + i) % all.size()]; !isFinished(lesson))
            return &lesson;
    return nullptr;
}

void LessonMenus::followRun() {
    const Progress& progress = m_shell.progress();
    const WindowState& state = m_shell.mode.state();
    const bool hasEnded = !m_shell.isOpening() && state.followsLesson && progress.branch.id == BranchInfo::kLesson &&
                          progress.beat == progress.beats && !progress.comparison &&
                          (progress.nextBeat.empty() || !lineAfterLastText(*progress.branch.script));
    const CourseLesson* lesson = hasEnded ? courseLessonOf(progress.branch.script->file) : nullptr;
    // A jump reports the captions that it passes only if it is slow, and nobody reads them.
    const bool isPassing = m_shell.bench.feed.waits() && !progress.playing;
    if (!m_shell.isOpening() && state.followsLesson && !isPassing) m_seenTexts.insert(progress.beat);
    // Whoever drags the slider to the end has skipped the questions.
    const auto wasSeen = [this](const CourseLesson::Asked& question) { return m_seenTexts.contains(question.place); };
    if (std::exchange(m_ended, lesson) != lesson && lesson && !isFinished(*lesson) &&
        std::ranges::all_of(lesson->questions, wasSeen)) {
        StudyRecord::noteFinished(*lesson);
        readRecord();
    }
    UserMessage message{"lesson", {}};
    // For a newcomer, the last caption is the takeaway, and Next leads on.
    const bool isOfLecture = m_shell.part<LectureLead>().shownIndex().has_value();
    const bool leadsOn = isOfLecture || (lesson ? path() || isStory(*lesson) : state.isOnPath);
    if (hasEnded && !state.isPresenting() && !state.isHome && !leadsOn && !m_study.hasRepeated())
        message = endOfLesson(lesson);
    m_shell.messages.post(std::move(message));
}

QString LessonMenus::labelOfNext(const CourseLesson& next) const {
    constexpr int kWidestEms = 20;
    if (m_shell.mode.layout().isSmall) return tr("Next: lesson %1").arg(next.number);
    const QFontMetrics metrics = m_shell.window.fontMetrics();
    return tr("Lesson %1: %2")
        .arg(next.number)
        .arg(metrics.elidedText(lessonText(next.title), Qt::ElideRight, kWidestEms * metrics.height()));
}

UserMessage LessonMenus::endOfLesson(const CourseLesson* lesson) {
    UserMessage message{"lesson", tr("You have reached the end. Click a power button to try a fault of your own.")};
    if (!lesson) return message;
    const CourseLesson* next = following();
    if (next) message.offers.push_back({labelOfNext(*next), [this, next] { openInPlan(*next); }});
    if (!lesson->idea || !m_study.isAlone()) return message;
    const int right = StudyRecord::count(*lesson, StudyRecord::Result::Right);
    const int answered = right + StudyRecord::count(*lesson, StudyRecord::Result::Wrong);
    message.text = courseText(lesson->idea);
    if (answered > 0) message.text = tr("%1 You got %2 of %3 right.").arg(message.text).arg(right).arg(answered);
    return message;
}

}  // namespace zab
