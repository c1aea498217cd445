// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/lesson_menus.h"

#include "engine/teaching/lesson_check/pace.h"
#include "ui/features/course/study_record.h"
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
                       .menu = {"lessons", 20},
                       .isEnabled = [this] { return neighbor(1) >= 0; }},
                      [this] { open(neighbor(1)); });
    shell.actions.add({.id = "lesson.previous",
                       .label = QT_TRANSLATE_NOOP("Shell", "Previous lesson"),
                       .keys = "Ctrl+PgUp",
                       .menu = {"lessons", 21},
                       .isEnabled = [this] { return neighbor(-1) >= 0; }},
                      [this] { open(neighbor(-1)); });
    shell.actions.add(
        {.id = "study.progress",
         .label = QT_TRANSLATE_NOOP("Shell", "My progress…"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Shows which questions you got right and wrong"),
         .menu = {"lessons", 31}},
        [this] {
            auto* map = new StudyMap(m_shell.bench.appearance, m_study, m_shell.window);
            connect(map, &StudyMap::saveWanted, this, [this] { m_shell.actions.action("study.save").trigger(); });
            connect(map, &StudyMap::claimsWanted, &m_shell.actions.action("guide.retry"), &QAction::trigger);
            map->open();
        });
    addProgressFile(shell, study);
    connect(&shell.documents, &Documents::opened, this, [this](const QString& name) {
        m_seenTexts.clear();
        if (const CourseLesson* lesson = courseLessonOf(name.toStdString())) m_last = lesson->number;
        if (name == QFileInfo(m_shell.documents.lessons().front().path).fileName()) m_last = 0;
    });
    connect(&study, &StudyMode::recordChanged, this, &LessonMenus::readRecord);
    connect(&shell, &Shell::refreshed, this, &LessonMenus::followRun);
    readRecord();
    connect(this, &LessonMenus::finishedChanged, &shell.actions, &Actions::refresh);
}

std::string LessonMenus::menuOfTopic(int topic) { return "lessons.topic" + std::to_string(topic); }

void LessonMenus::addLessons() {
    Actions& actions = m_shell.actions;
    actions.add({.id = "lesson.0",
                 .label = QT_TRANSLATE_NOOP("Shell", "Take the tour"),
                 .keys = "Ctrl+0",
                 .menu = {"lessons", 1}},
                [this] { open(0); });
    for (int topic = 0; topic < std::ssize(courseTopics()); ++topic)
        actions.addMenu({menuOfTopic(topic),
                         [topic] { return courseText(courseTopics()[static_cast<std::size_t>(topic)]); },
                         {"lessons", 10}});
    for (const CourseLesson& lesson : courseLessons()) {
        const auto label = [this, &lesson] {
            return (isFinished(lesson) ? tr("%1. %2  ✓") : tr("%1. %2"))
                .arg(lesson.number)
                .arg(lessonText(lesson.title));
        };
        const std::string number = std::to_string(lesson.number);
        actions.add({.id = "lesson." + number,
                     .label = label,
                     .keys = lesson.number <= 9 ? "Ctrl+" + number : "",
                     .menu = {menuOfTopic(lesson.topic)},
                     .isSearchable = false},
                    [this, &lesson] { open(lesson.number); });
    }
}

void LessonMenus::open(int number) {
    const bool opens = number == 0
                           ? m_shell.documents.openReadyLesson()
                           : m_shell.documents.open(courseLessons().at(static_cast<std::size_t>(number - 1)).path);
    if (opens) m_shell.bench.client.ask(SeekToCaption{1});
}

int LessonMenus::neighbor(int places) const {
    const auto last = std::ranges::find(m_order, m_last);
    if (last == m_order.end())
        return m_last + places <= std::ssize(courseLessons()) ? std::max(-1, m_last + places) : -1;
    const auto at = last - m_order.begin() + places;
    return at >= 0 && at < std::ssize(m_order) ? m_order[static_cast<std::size_t>(at)] : -1;
}

void LessonMenus::readRecord() {
    m_finished.clear();
    for (const CourseLesson& lesson : courseLessons())
        if (StudyRecord::isFinished(lesson)) m_finished.insert(lesson.number);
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
    if (!m_shell.isOpening() && state.followsLesson) m_seenTexts.insert(progress.beat);
    // Whoever drags the slider to the end has skipped the questions.
    const auto wasSeen = [this](const CourseLesson::Asked& question) { return m_seenTexts.contains(question.place); };
    if (std::exchange(m_ended, lesson) != lesson && lesson && !isFinished(*lesson) &&
        std::ranges::all_of(lesson->questions, wasSeen)) {
        StudyRecord::noteFinished(*lesson);
        readRecord();
    }
    UserMessage message{"lesson", {}};
    if (hasEnded && !state.presents && !state.isHome) {
        message = endOfLesson(lesson);
    } else if (m_study.hasRepeated() && !state.isHome) {
        message.text = tr("That was a question you missed earlier.");
        offerRepeat(message, false);
        if (const CourseLesson* next = nextUnfinished())
            message.offers.push_back({tr("Go to lesson %1").arg(next->number), [this, next] { open(next->number); }});
    }
    m_shell.messages.post(std::move(message));
}

QString LessonMenus::labelOfNext(int number) const {
    constexpr int kWidestEms = 20;
    if (m_shell.mode.layout().isPhone) return tr("Next: lesson %1").arg(number);
    const QFontMetrics metrics = m_shell.window.fontMetrics();
    const QString title = lessonText(courseLessons().at(static_cast<std::size_t>(number) - 1).title);
    return tr("Lesson %1: %2")
        .arg(number)
        .arg(metrics.elidedText(title, Qt::ElideRight, kWidestEms * metrics.height()));
}

UserMessage LessonMenus::endOfLesson(const CourseLesson* lesson) {
    UserMessage message{"lesson", tr("You have reached the end. Click a power button to try a fault of your own.")};
    const bool isTour =
        m_last == 0 && m_shell.documents.name() == QFileInfo(m_shell.documents.lessons().front().path).fileName();
    if (!lesson && !isTour) return message;
    int next = neighbor(1);
    if (m_study.isAlone()) {
        const CourseLesson* unfinished = nextUnfinished(m_last);
        next = unfinished ? unfinished->number : -1;
    }
    if (next > 0) message.offers.push_back({labelOfNext(next), [this, next] { open(next); }});
    if (!lesson || !m_study.isAlone()) return message;
    const int right = StudyRecord::count(*lesson, StudyRecord::Result::Right);
    const int answered = right + StudyRecord::count(*lesson, StudyRecord::Result::Wrong);
    message.text = courseText(lesson->idea);
    if (answered > 0) message.text = tr("%1 You got %2 of %3 right.").arg(message.text).arg(right).arg(answered);
    offerRepeat(message, next > 0);
    return message;
}

void LessonMenus::offerRepeat(UserMessage& message, bool onlyDue) {
    std::vector<StudyRecord::Item> missed = StudyRecord::wrong(onlyDue ? QDate::currentDate() : QDate());
    if (const std::optional<Asking>& asking = m_shell.progress().asking)  // its answer is on the screen
        std::stable_partition(missed.begin(), missed.end(), [&](const StudyRecord::Item& item) {
            return item.question->text != asking->question->text;
        });
    if (missed.empty()) return;
    message.offers.push_back({tr("Retry a question from lesson %1").arg(missed.front().lesson->number),
                              [this, item = missed.front()] { m_study.study(*item.lesson, item.question); }});
}

}  // namespace zab
