// SPDX-License-Identifier: GPL-3.0-or-later
// What Next and Back do in a course, from a table and without a window, and how a course is stored.
#include "ui/features/course/course_text.h"
#include "ui/features/course/guide_courses.h"
#include "ui/words/text/engine_text.h"

#include <QTest>

using namespace zab;

class TestCourse : public QObject {
    Q_OBJECT

    /// Each word of `state` sets one flag. A claim plays to its answer with one press, and a problem does not.
    static RunAtStop runIn(const QString& state) {
        const QStringList words = state.split(' ');
        return {.playsToAnswer = words.contains("claim"),
                .isLate = words.contains("late"),
                .isPlaying = words.contains("playing"),
                .isAtQuestion = words.contains("asked"),
                .isAnswered = words.contains("answered"),
                .isWhatIf = words.contains("what-if"),
                .awaitsResult = words.contains("unfinished"),
                .returnsFromWhatIf = !words.contains("problem")};
    }
    static Course threeStopsAt(int place) {
        Course course = courseOfNote({});
        course.stops.resize(3);
        course.place = static_cast<std::size_t>(place);
        return course;
    }
    static QByteArray withoutPlace(Course course) {
        course.place = 0;
        course.isOver = false;
        return textOfCourses({course});
    }

private slots:
    void aKeyDoesWhatTheTableSays_data() {
        QTest::addColumn<QString>("state");
        QTest::addColumn<int>("from");
        QTest::addColumn<CourseKey>("key");
        QTest::addColumn<CourseRequest>("request");
        QTest::addColumn<int>("to");
        using enum CourseKey;
        using enum CourseRequest;
        int number = 0;
        const auto row = [&number](const char* state, int from, CourseKey key, CourseRequest request, int to) {
            QTest::addRow("%d: %s", ++number, state) << state << from << key << request << to;
        };
        row("claim asked", 1, Next, PlayToAnswer, 1);
        row("claim", 1, Next, PlayToAnswer, 1);
        row("claim playing", 1, Next, SkipToAnswer, 1);
        row("claim answered", 1, Next, OpenStop, 2);
        row("claim answered", 2, Next, End, 2);
        row("claim asked", 1, Step, OrdinaryStep, 1);
        row("claim answered", 1, Step, OpenStop, 2);
        row("claim answered", 1, Back, BackToQuestion, 1);
        row("claim playing", 1, Back, BackToQuestion, 1);
        row("claim asked", 1, Back, OpenAtAnswer, 0);
        row("claim asked", 0, Back, Nothing, 0);
        row("claim answered", 1, StepBack, OrdinaryStep, 1);
        row("claim asked", 1, StepBack, OpenAtAnswer, 0);
        row("claim what-if unfinished", 1, Next, OrdinaryStep, 1);
        row("claim what-if playing", 1, Next, OrdinaryStep, 1);
        row("claim what-if answered", 1, Next, OpenStop, 1);
        row("claim what-if", 1, Step, OrdinaryStep, 1);
        row("claim what-if", 1, Back, OrdinaryStep, 1);
        row("claim answered late", 1, Next, Nothing, 1);
        row("claim asked late", 1, Back, Nothing, 1);
        row("problem", 1, Next, OrdinaryStep, 1);
        row("problem answered", 1, Next, OpenStop, 2);
        row("problem answered", 2, Step, End, 2);
        row("problem what-if", 1, Next, OrdinaryStep, 1);
        row("problem", 1, Back, OrdinaryStep, 1);
        row("lesson what-if", 1, Next, OpenStop, 1);
        row("lesson asked", 1, Back, OpenAtAnswer, 0);
        row("lesson what-if asked", 1, Back, OrdinaryStep, 1);
        row("problem late", 1, Back, Nothing, 1);
        row("problem answered late", 1, Next, Nothing, 1);
    }
    void aKeyDoesWhatTheTableSays() {
        const QFETCH(QString, state);
        const QFETCH(int, from);
        const QFETCH(CourseKey, key);
        const Course before = threeStopsAt(from);
        const CourseMove move = afterKey(before, runIn(state), key);
        QTEST(move.request, "request");
        QTEST(static_cast<int>(move.course.place), "to");
        QCOMPARE(move.course.isOver, move.request == CourseRequest::End);
        QCOMPARE(move.course.waitingKey == key, state.contains("late"));
        QCOMPARE(withoutPlace(move.course), withoutPlace(before));
    }

    void thePlaceInTheNoteCountsWithinItsSection() {
        const std::vector<const GuideEntry*> claims = claimsOfNote(GuideTopic::Watchers);
        QCOMPARE(placeText(courseOfNote({}, claims.at(6))), QString("Watchers · 7 of %1").arg(claims.size()));
        QCOMPARE(placeText({Course::Kind::Drill, {ProblemStop()}}), QString());
    }

    void everyStopHasAnIdOfItsOwnAndComesBack() {
        Course all{Course::Kind::Round};
        for (const GuideEntry& entry : guideEntries()) all.stops.emplace_back(&entry);
        for (const Skill skill : allSkills()) all.stops.emplace_back(ProblemStop{{skill}});
        for (const CourseLesson* lesson : storiesAndLessons()) {
            all.stops.emplace_back(lesson);
            for (const CourseLesson::Asked& question : lesson->questions)
                all.stops.emplace_back(StudyRecord::Item{lesson, &question});
        }
        QSet<QString> ids;
        for (const CourseStop& stop : all.stops) ids << idOf(stop);
        QVERIFY(!ids.contains(QString()));
        QCOMPARE(ids.size(), std::ssize(all.stops));
        QCOMPARE(textOfCourses(coursesOfText(textOfCourses({all}))), textOfCourses({all}));
    }

    void aStoredProblemDoesNotDependOnItsSeed() {
        for (const Skill skill : allSkills()) {
            const Problem drawn = problemOf({skill, 77}, inPresentLanguage);
            const QByteArray stored = textOfCourses({{Course::Kind::Drill, {ProblemStop{{skill}, drawn}}}});
            const Course course = coursesOfText(QByteArray(stored).replace(":77", ":78")).at(0);
            const Problem read = std::get<ProblemStop>(course.stop()).problem.value_or(Problem());
            QVERIFY(read.name.seed == 78 && read.caseIndex == caseOf(drawn.name));
            const auto parts = [](const Problem::Asked& one) {
                return std::tie(one.text, one.rebuttals, one.subject, one.why);
            };
            QVERIFY2(std::ranges::equal(read.questions, drawn.questions, {}, parts, parts), stored);
        }
    }

    void aStopThatIsGoneIsLeftOut() {
        const Course course = threeStopsAt(2);
        const auto without = [&course](const CourseStop& stop) {
            return coursesOfText(textOfCourses({course}).replace('"' + idOf(stop).toUtf8() + '"', "\"guide/gone\""));
        };
        QCOMPARE(idOf(without(course.stops[1]).at(0).stop()), idOf(course.stop()));
        QVERIFY(without(course.stop()).empty());
        const QByteArray text = textOfCourses({course});
        for (qsizetype size = 0; size < text.size(); ++size) QVERIFY(coursesOfText(text.left(size)).empty());
    }

    void aClaimAndItsInterviewQuestionHaveOneVerdict() {
        const auto verdictOf = [](const char* id) { return guideEntryNamed(id)->verdict; };
        const auto truthOf = [](const char* id) { return guideEntryNamed(id)->grade.value_or(ClaimGrade()).truth; };
        QVERIFY(truthOf("epoch-plus-one") == Truth::Right && verdictOf("zxid-new-leader") == UsualAnswer::Unremarkable);
        QVERIFY(truthOf("old-leader-never") == Truth::Wrong && verdictOf("old-leader") == UsualAnswer::Wrong);
    }

    void aNameThatNoEntryMentionsIsFound() {
        for (const auto& [typed, name] : {std::pair("Dubbo", "Dubbo"),
                                          {"BASE 理论", "BASE"},
                                          {"etcd", "etcd"},
                                          {"ZooKeeper 和 Nacos 的区别", "Nacos"},
                                          {"how does Kafka use it", "Kafka"},
                                          {"is the lock free if its holder dies?", ""},
                                          {"ZAB 和 Raft", ""}})
            QCOMPARE(nameMissingFromGuide(typed), name);
    }
};

QTEST_GUILESS_MAIN(TestCourse)
#include "tst_course.moc"
