// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/curriculum.h"

#include "engine/teaching/questions/options.h"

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
    {0, 4, QT_TRANSLATE_NOOP("Course", "A quorum elects the leader, and a server that starts later just follows it.")},
    {0, 4, QT_TRANSLATE_NOOP("Course", "An election compares epochs first, then zxids, then server ids.")},
    {0, 3,
     QT_TRANSLATE_NOOP("Course", "A round groups the votes of one election, while an epoch marks a leader's term.")},
    {1, 4, QT_TRANSLATE_NOOP("Course", "A zxid consists of the leader's epoch and a counter.")},
    {1, 4,
     QT_TRANSLATE_NOOP("Course",
                       "A write commits once a quorum confirms it is on disk. The leader's disk counts too.")},
    {1, 4, QT_TRANSLATE_NOOP("Course", "The leader keeps one queue per follower, so they all apply writes in order.")},
    {1, 4,
     QT_TRANSLATE_NOOP("Course", "A quorum is more than half of all voters, so four servers are no safer than three.")},
    {2, 3, QT_TRANSLATE_NOOP("Course", "Any two quorums share a server, so a committed write survives its leader.")},
    {2, 6, QT_TRANSLATE_NOOP("Course", "An uncommitted write survives only if it is in the next leader's log.")},
    {2, 4, QT_TRANSLATE_NOOP("Course", "A leader cannot commit anything without a quorum.")},
    {3, 4,
     QT_TRANSLATE_NOOP("Course", "Reads are local and can be stale, and a sync helps only the client that sends it.")},
    {3, 4,
     QT_TRANSLATE_NOOP("Course", "A client may lag behind others, but within a session it never goes back in time.")},
    {4, 4, QT_TRANSLATE_NOOP("Course", "Only the leader can end a session, and it does so with a write.")},
    {4, 4, QT_TRANSLATE_NOOP("Course", "A standard watch fires once and does not carry the new value.")},
    {4, 4, QT_TRANSLATE_NOOP("Course", "A client has one thread for network I/O and one that runs all callbacks.")},
    {5, 4,
     QT_TRANSLATE_NOOP("Course", "Each client waiting for a lock watches the znode ahead of it, then checks again.")},
    {5, 4,
     QT_TRANSLATE_NOOP("Course", "A frozen client may think it still holds the lock, but a fencing token stops it.")},
    {5, 6,
     QT_TRANSLATE_NOOP("Course", "In a partition, a cut-off server must either stop replying or risk being wrong.")},
    {6, 4, QT_TRANSLATE_NOOP("Course", "New servers must get the data before the membership changes.")},
    {6, 4, QT_TRANSLATE_NOOP("Course", "Servers with different configurations can elect two leaders.")},
};

/// `pattern` matches the file's name, and the last match counts.
CourseLesson readCourseLesson(int number, const QString& pattern, const CourseIdea& idea) {
    const QDir folder(QStringLiteral(":/lessons"));
    const QString name = folder.entryList({pattern}).constLast();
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
        for (const CourseIdea& idea : kCourseIdeas) {
            const int number = static_cast<int>(lessons.size()) + 1;
            // The tour's file has the number of the first lesson too, and is sorted before it.
            lessons.push_back(readCourseLesson(number, QString::asprintf("%02d-*.lab", number), idea));
        }
        return lessons;
    }();
    return all;
}

const CourseLesson& courseTour() {
    static const CourseLesson tour = readCourseLesson(0, QStringLiteral("01-first-election.lab"), {0, 5, nullptr});
    return tour;
}

const std::vector<CourseLesson>& courseStories() {
    const auto story = [](const char* file, int leadsTo, int minutes, const char* idea) {
        CourseLesson read = readCourseLesson(0, QLatin1String(file), {kCourseIdeas[leadsTo - 1].topic, minutes, idea});
        read.leadsTo = leadsTo;
        return read;
    };
    static const std::vector<CourseLesson> all{
        story("story-purpose.lab", 1, 4,
              QT_TRANSLATE_NOOP("Course", "ZooKeeper helps programs agree, with znodes, watches, and sessions.")),
        story("story-copies.lab", 1, 5,
              QT_TRANSLATE_NOOP("Course", "Every server keeps a copy, and the ensemble works while it has a quorum.")),
        story(
            "story-zab.lab", 9, 6,
            QT_TRANSLATE_NOOP("Course", "ZAB has two modes: broadcast, and crash recovery with DIFF, TRUNC, or SNAP.")),
        story(
            "story-election.lab", 2, 6,
            QT_TRANSLATE_NOOP(
                "Course", "Each server adopts the best vote of its round, and waits for a quorum in its ballot box.")),
        story("story-registry.lab", 13, 8,
              QT_TRANSLATE_NOOP(
                  "Course", "Providers create ephemeral znodes in a registry, and consumers read and watch the list.")),
        story("story-cap.lab", 18, 6,
              QT_TRANSLATE_NOOP(
                  "Course",
                  "In a partition, ZooKeeper's minority stops replying (CP), while Eureka risks an old list (AP).")),
    };
    return all;
}

bool isStory(const CourseLesson& lesson) { return lesson.leadsTo > 0; }

bool isOpeningStory(const CourseLesson& lesson) { return lesson.leadsTo == 1; }

std::vector<const CourseLesson*> storiesAndLessons() {
    std::vector<const CourseLesson*> all;
    for (const CourseLesson& lesson : courseLessons()) {
        for (const CourseLesson& story : courseStories())
            if (story.leadsTo == lesson.number) all.push_back(&story);
        all.push_back(&lesson);
    }
    return all;
}

const CourseLesson* courseLessonOf(const std::string& file) {
    const QString path = QStringLiteral(":/lessons/") + QString::fromStdString(file);
    if (path == courseTour().path) return &courseTour();
    const CourseLesson* story = findBy(courseStories(), path, &CourseLesson::path);
    return story ? story : findBy(courseLessons(), path, &CourseLesson::path);
}

std::vector<const CourseLesson*> Plan::stops() const {
    std::vector<const CourseLesson*> lessons;
    for (const Part& part : parts)
        if (part.lesson && !part.words) lessons.push_back(part.lesson);
    return lessons;
}

const std::vector<const char*>& courseTopics() {
    static const std::vector<const char*> topics{
        QT_TRANSLATE_NOOP("Course", "Elections"),
        QT_TRANSLATE_NOOP("Course", "Writes"),
        QT_TRANSLATE_NOOP("Course", "Recovery"),
        QT_TRANSLATE_NOOP("Course", "Reads"),
        QT_TRANSLATE_NOOP("Course", "Sessions and watches"),
        QT_TRANSLATE_NOOP("Course", "Locks and CAP"),
        QT_TRANSLATE_NOOP("Course", "Adding servers"),
    };
    return topics;
}

const std::vector<Plan>& coursePlans() {
    const auto lesson = [](std::size_t number, const char* change = nullptr) {
        return Plan::Part{&courseLessons().at(number - 1), change};
    };
    const auto story = [](const std::string& name) { return Plan::Part{courseLessonOf("story-" + name + ".lab")}; };
    static const Plan::Part purpose = story("purpose"), copies = story("copies");
    static const Plan::Part closing{
        nullptr,
        QT_TRANSLATE_NOOP("Course", "5-minute wrap-up: everyone writes down the answer that surprised them most")};
    static const Plan::Part pause{nullptr,
                                  QT_TRANSLATE_NOOP("Course", "5-minute break before moving from servers to clients")};
    static const Plan::Part wish{
        nullptr,
        QT_TRANSLATE_NOOP("Course", "10 minutes for a question from the class: what if S2 had crashed instead?")};
    // clang-format off
    static const std::vector<Plan> plans{
        {QT_TRANSLATE_NOOP("Course", "The first hour: from nothing to locks"), 40,
         {purpose, copies, lesson(5), lesson(6), lesson(1), lesson(4), lesson(8), lesson(11), lesson(14), lesson(16)}, "first-hour"},
        {QT_TRANSLATE_NOOP("Course", "The second hour: from ZAB to CAP"), 60,
         {story("zab"), story("election"), lesson(2), lesson(9), lesson(10), lesson(12), story("registry"), lesson(13), lesson(15), lesson(17), story("cap")}, "second-hour"},
        {QT_TRANSLATE_NOOP("Course", "45 minutes: five lessons"), 45, {purpose, copies, lesson(2), lesson(5), lesson(8), lesson(11), lesson(16), closing}},
        {QT_TRANSLATE_NOOP("Course", "90 minutes: nine lessons"), 90, {purpose, copies, lesson(1), lesson(2), lesson(5), lesson(8), lesson(10), pause, lesson(11), lesson(14), lesson(16), lesson(18), wish, closing}},
        {QT_TRANSLATE_NOOP("Course", "One week of self-study: all lessons"), 0,
         {{nullptr, QT_TRANSLATE_NOOP("Course", "Day 1")}, purpose, copies, lesson(1), story("election"), lesson(2), lesson(3),
          lesson(2, QT_TRANSLATE_NOOP("Course", "Modify lesson 2: give S3 the same log as S1. Who becomes the leader now?")),
          {nullptr, QT_TRANSLATE_NOOP("Course", "Day 2")}, lesson(4), lesson(5), lesson(6), lesson(7),
          lesson(5, QT_TRANSLATE_NOOP("Course", "Modify lesson 5: make S2's disk slow as well. When does C1 get its reply?")),
          {nullptr, QT_TRANSLATE_NOOP("Course", "Day 3")}, lesson(8), story("zab"), lesson(9), lesson(10),
          lesson(8, QT_TRANSLATE_NOOP("Course", "Modify lesson 8: cut S1-S3 instead of S2-S3. Who becomes the leader now?")),
          {nullptr, QT_TRANSLATE_NOOP("Course", "Day 4")}, lesson(11), lesson(12), story("registry"), lesson(13),
          lesson(13, QT_TRANSLATE_NOOP("Course", "Modify lesson 13: close C1 instead of crashing it. How long does /here last?")),
          {nullptr, QT_TRANSLATE_NOOP("Course", "Day 5")}, lesson(14), lesson(15), lesson(16), lesson(17),
          lesson(14, QT_TRANSLATE_NOOP("Course", "Modify lesson 14: have C2 read with a watch before the delete. Is it notified?")),
          {nullptr, QT_TRANSLATE_NOOP("Course", "Days 6 and 7: these lessons, the questions you got wrong, and a lesson of your own")}, story("cap"), lesson(18), lesson(19), lesson(20)}},
    };
    // clang-format on
    return plans;
}

std::span<const Plan> coursePaths() { return std::span(coursePlans()).first(2); }

const Plan& firstHour() { return coursePaths().front(); }

const Plan& secondHour() { return coursePaths().back(); }

QString courseText(const char* text) { return QCoreApplication::translate("Course", text); }

}  // namespace zab
