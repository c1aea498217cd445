// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/course/curriculum.h"

#include "engine/lesson/options.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>

namespace zab {
namespace {

struct CourseIdea {
    int topic, minutes;
    const char* words;
};
constexpr CourseIdea kCourseIdeas[] = {
    {0, 4, QT_TRANSLATE_NOOP("Course", "A quorum elects; a newcomer only joins.")},
    {0, 4, QT_TRANSLATE_NOOP("Course", "Epoch, then zxid, then id.")},
    {0, 3, QT_TRANSLATE_NOOP("Course", "A round says which votes belong together; an epoch belongs to a leader.")},
    {1, 4, QT_TRANSLATE_NOOP("Course", "A zxid is an epoch and a counter.")},
    {1, 4, QT_TRANSLATE_NOOP("Course", "Count disks, the leader's own too.")},
    {1, 4, QT_TRANSLATE_NOOP("Course", "One queue for each follower, one order for all.")},
    {1, 4, QT_TRANSLATE_NOOP("Course", "A quorum is more than half of all voters.")},
    {2, 3, QT_TRANSLATE_NOOP("Course", "Two quorums always share a server.")},
    {2, 6, QT_TRANSLATE_NOOP("Course", "The next leader's log decides.")},
    {2, 4, QT_TRANSLATE_NOOP("Course", "A leader commits nothing without a quorum.")},
    {3, 4, QT_TRANSLATE_NOOP("Course", "Reads are local; sync is for one client.")},
    {3, 4, QT_TRANSLATE_NOOP("Course", "A client may lag behind others, but never goes back.")},
    {4, 4, QT_TRANSLATE_NOOP("Course", "Only the leader ends a session, by a write.")},
    {4, 4, QT_TRANSLATE_NOOP("Course", "A watch fires once, and does not carry the new value.")},
    {4, 4, QT_TRANSLATE_NOOP("Course", "One thread talks, one thread calls back.")},
    {5, 4, QT_TRANSLATE_NOOP("Course", "Watch the one before you, then read again.")},
    {5, 4, QT_TRANSLATE_NOOP("Course", "A frozen client still thinks it has the lock; a token stops it.")},
    {5, 6, QT_TRANSLATE_NOOP("Course", "In a partition: no answer, or perhaps a wrong one.")},
    {6, 4, QT_TRANSLATE_NOOP("Course", "The data first, then the list of servers.")},
    {6, 4, QT_TRANSLATE_NOOP("Course", "Two lists of servers can have two leaders.")},
};

CourseLesson readCourseLesson(int number, const CourseIdea& idea) {
    const QDir folder(QStringLiteral(":/lessons"));
    const QString name = folder.entryList({QString::asprintf("%02d-*.lab", number)})
                             .constLast();  // the introduction shares a number with the first
    CourseLesson lesson{number, idea.topic, idea.minutes, idea.words, folder.filePath(name), {}, {}};
    QFile file(lesson.path);
    const Script script = std::get<Script>(
        parseScript(file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string(), name.toStdString()));
    lesson.title = script.title;
    int texts = 0;
    for (std::size_t i = 0; i < script.statements.size(); ++i) {
        texts += textOf(script.statements[i]) ? 1 : 0;
        if (questionLinesAt(script, i)) lesson.questions.push_back({textOf(script.statements[i])->text, texts});
    }
    return lesson;
}

}  // namespace

const std::vector<CourseLesson>& courseLessons() {
    static const std::vector<CourseLesson> all = [] {
        std::vector<CourseLesson> lessons;
        for (const CourseIdea& idea : kCourseIdeas)
            lessons.push_back(readCourseLesson(static_cast<int>(lessons.size()) + 1, idea));
        return lessons;
    }();
    return all;
}

const CourseLesson* courseLessonOf(const std::string& file) {
    const auto found = std::ranges::find(courseLessons(), QStringLiteral(":/lessons/") + QString::fromStdString(file),
                                         &CourseLesson::path);
    return found == courseLessons().end() ? nullptr : &*found;
}

const std::vector<const char*>& courseTopics() {
    static const std::vector<const char*> topics{
        QT_TRANSLATE_NOOP("Course", "Elections"),
        QT_TRANSLATE_NOOP("Course", "Writes"),
        QT_TRANSLATE_NOOP("Course", "Recovery"),
        QT_TRANSLATE_NOOP("Course", "Reads"),
        QT_TRANSLATE_NOOP("Course", "Sessions and watches"),
        QT_TRANSLATE_NOOP("Course", "Locks and CAP"),
        QT_TRANSLATE_NOOP("Course", "More servers"),
    };
    return topics;
}

const std::vector<Plan>& coursePlans() {
    static const Plan::Part opening{0, QT_TRANSLATE_NOOP("Course", "5 min to open: what is ZooKeeper for?")};
    static const Plan::Part closing{
        0, QT_TRANSLATE_NOOP("Course", "5 min to close: each writes down the answer that surprised most")};
    static const Plan::Part pause{0, QT_TRANSLATE_NOOP("Course", "5 min break: from the servers to the clients")};
    static const Plan::Part wish{
        0, QT_TRANSLATE_NOOP("Course", "10 min for a question from the class: what if S2 had crashed instead?")};
    // clang-format off
    static const std::vector<Plan> plans{
        {QT_TRANSLATE_NOOP("Course", "45 minutes: five lessons"), 45, {opening, {2}, {5}, {8}, {11}, {16}, closing}},
        {QT_TRANSLATE_NOOP("Course", "90 minutes: nine lessons"), 90, {opening, {1}, {2}, {5}, {8}, {10}, pause, {11}, {14}, {16}, {18}, wish, closing}},
        {QT_TRANSLATE_NOOP("Course", "A week alone: all lessons"), 0,
         {{0, QT_TRANSLATE_NOOP("Course", "Day 1")}, {1}, {2}, {3},
          {2, QT_TRANSLATE_NOOP("Course", "Change lesson 2: give S3 the log of S1. Who leads now?")},
          {0, QT_TRANSLATE_NOOP("Course", "Day 2")}, {4}, {5}, {6}, {7},
          {5, QT_TRANSLATE_NOOP("Course", "Change lesson 5: make the disk of S2 slow as well. When does C1 get its answer?")},
          {0, QT_TRANSLATE_NOOP("Course", "Day 3")}, {8}, {9}, {10},
          {8, QT_TRANSLATE_NOOP("Course", "Change lesson 8: cut S1-S3, not S2-S3. Who leads now?")},
          {0, QT_TRANSLATE_NOOP("Course", "Day 4")}, {11}, {12}, {13},
          {13, QT_TRANSLATE_NOOP("Course", "Change lesson 13: close C1 and do not crash it. How long does /here stay?")},
          {0, QT_TRANSLATE_NOOP("Course", "Day 5")}, {14}, {15}, {16}, {17},
          {14, QT_TRANSLATE_NOOP("Course", "Change lesson 14: let C2 read with a watch before the delete. Is it notified?")},
          {0, QT_TRANSLATE_NOOP("Course", "Days 6 and 7: this lesson, the questions you got wrong, and a lesson of your own")}, {18}}},
    };
    // clang-format on
    return plans;
}

QString courseText(const char* text) { return QCoreApplication::translate("Course", text); }

}  // namespace zab
