// SPDX-License-Identifier: GPL-3.0-or-later
// What is due on which day, and how the progress of two computers merges.
#include "tests/sample.h"
#include "ui/features/course/skills.h"
#include "ui/features/course/study_record.h"

#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

using namespace zab;

class TestReviews : public QObject {
    Q_OBJECT

    static void onDay(int day) { StudyRecord::setToday(QDate(2027, 3, 1).addDays(day)); }
    static const std::string& question(std::size_t lesson = 0) {
        return courseLessons().at(lesson).questions.front().text;
    }
    void answer(Skill skill, bool isRight) {
        StudyRecord::noteProblem(problemOf(nextProblem({skill}, m_random), english), 0, isRight);
    }
    void master(Skill skill) {
        for (int i = 0; i < casesOf(skill); ++i) answer(skill, true);
    }
    static QByteArray merged(const QByteArray& first, const QByteArray& second) {
        StudyRecord::erase();
        const QString why = StudyRecord::addFile(first) + StudyRecord::addFile(second);
        return why.isEmpty() ? StudyRecord::toFile() : why.toUtf8();
    }
    static QByteArray fileOfVersion13() {
        QFile file(QStringLiteral(ZAB_SOURCE_DIR "/tests/compat/4b636281/skills.zabprogress"));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    QByteArray fileOfRandomStudent() {
        StudyRecord::erase();
        if (m_random.below(2) == 0) StudyRecord::addFile(fileOfVersion13());
        for (int i = 0; i < 6; ++i) {
            onDay(static_cast<int>(m_random.below(2)));
            answer(m_random.below(2) == 0 ? Skill::Election : Skill::Session, m_random.below(4) > 0);
            StudyRecord::note(question(static_cast<std::size_t>(m_random.below(2))), m_random.below(2) == 0, true);
        }
        StudyRecord::noteJudged(*guideEntryNamed("read-local"), m_random.below(2) == 0 ? Truth::Right : Truth::Wrong);
        StudyRecord::noteWon(courseChallenges().front(), 2, QString::number(m_random.below(9)));
        StudyRecord::notePlace(firstHour(), {static_cast<std::size_t>(m_random.below(3))});
        return StudyRecord::toFile();
    }

    QTemporaryDir m_settings;
    Prng m_random;

private slots:
    void init() {
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_settings.path());
        StudyRecord::erase();
        onDay(0);
    }
    void cleanup() { StudyRecord::setToday({}); }

    void reviewsComeOneThreeSevenAndTwentyOneDaysApart() {
        const GuideEntry& claim = *guideEntryNamed("read-local");
        master(Skill::Read);
        StudyRecord::note(question(), false);
        StudyRecord::note(question(1), true);
        StudyRecord::noteJudged(claim, Truth::Wrong);
        QList<int> skills, questions, claims;
        for (int day = 0; day < 100; onDay(++day)) {
            if (levelOf(Skill::Read).isDue) skills << day;
            if (!StudyRecord::due().empty()) questions << day;
            if (StudyRecord::isDue(claim)) claims << day;
            if (day > 40) continue;
            answer(Skill::Read, true);  // Answers before the day of a review do not put it off.
            StudyRecord::note(question(), true, true);
            StudyRecord::noteJudged(claim, Truth::Right);
        }
        const QList<int> days{1, 4, 11, 32};
        QCOMPARE(skills, days);
        QCOMPARE(questions, days);
        QCOMPARE(claims, days);
    }

    void aMissInAReviewNeedsAllCasesAgain() {
        master(Skill::Session);
        onDay(1);
        answer(Skill::Session, false);
        QVERIFY(levelOf(Skill::Session).isMissed() && !levelOf(Skill::Session).isDue);
        onDay(2);
        for (int i = 0; i < casesOf(Skill::Session); ++i) {
            QVERIFY(!levelOf(Skill::Session).isMastered());
            answer(Skill::Session, true);
        }
        QVERIFY(levelOf(Skill::Session).isMastered());
    }

    void aWrongClockLosesNothing() {
        for (const int wrongDay : {9000, -9000}) {
            init();
            onDay(wrongDay);
            answer(Skill::Read, false);
            StudyRecord::note(question(), false);
            master(Skill::Vote);
            const QByteArray withWrongClock = StudyRecord::toFile();
            onDay(0);
            QVERIFY(levelOf(Skill::Vote).isMastered() && levelOf(Skill::Vote).isDue && StudyRecord::due().size() == 1);
            master(Skill::Read);
            StudyRecord::note(question(), true);
            QCOMPARE(StudyRecord::addFile(withWrongClock), QString());
            QVERIFY(levelOf(Skill::Read).isMastered() && StudyRecord::wrong().empty());
            onDay(1);
            QVERIFY(levelOf(Skill::Read).isDue);
        }
    }

    void aMissFromAClockThatRanAheadTakesAwayNoSkill() {
        onDay(400);
        answer(Skill::Read, false);
        const QByteArray ahead = StudyRecord::toFile();
        StudyRecord::erase();
        onDay(0);
        master(Skill::Read);
        QCOMPARE(StudyRecord::addFile(ahead), QString());
        QVERIFY(levelOf(Skill::Read).isMastered());
    }

    void twoComputersMergeInEitherOrder() {
        for (const std::uint64_t seed : tests::seedsToTry(5, 100)) {
            m_random = Prng(seed);
            const QByteArray laptop = fileOfRandomStudent(), phone = fileOfRandomStudent(),
                             both = merged(laptop, phone);
            QVERIFY2(both == merged(phone, laptop) && both == merged(both, laptop),
                     qPrintable(QString("ZAB_SEED=%1 ./lab test tst_reviews").arg(seed)));
        }
    }

    void casesFromTwoComputersAddUpOnOneDay() {
        answer(Skill::Session, true);
        const QByteArray start = StudyRecord::toFile();
        for (int i = 1; i < casesOf(Skill::Session); ++i) answer(Skill::Session, true);
        const QByteArray laptop = StudyRecord::toFile();
        merged(start, start);
        answer(Skill::Session, true);
        merged(laptop, StudyRecord::toFile());
        QVERIFY(levelOf(Skill::Session).isMastered());
    }

    void whatVersion13HasMasteredStaysMastered() {
        QCOMPARE(StudyRecord::addFile(fileOfVersion13()), QString());
        QVERIFY(levelOf(Skill::Election).isMastered() && levelOf(Skill::Election).isDue &&
                levelOf(Skill::Quorum).isMissed());
        QCOMPARE(levelOf(Skill::Lock).casesInARow, 1);
        answer(Skill::Election, true);
        QVERIFY(levelOf(Skill::Election).isMastered() && !levelOf(Skill::Election).isDue);
        QCOMPARE(QSettings().value("answers/skills/election/streak").toInt(), 3);
    }

    void aDamagedHistoryKeepsItsReadableAnswers() {
        master(Skill::Read);
        const QByteArray file =
            StudyRecord::toFile().replace(R"("history": ")", R"("history": "x 99999999999999999999/1/1/1/1/0 -1/2 )");
        merged(file, file);
        QVERIFY(levelOf(Skill::Read).isMastered());
    }

    /// A window that is killed between two writes would keep half of a file, or half of an answer.
    void eachChangeReachesTheDiskInOneWrite() {
        const QByteArray file = fileOfRandomStudent();
        static int writes = 0;
        const auto read = [](QIODevice& from, QSettings::SettingsMap& map) {
            QDataStream stream(&from);
            stream >> map;
            return true;
        };
        const auto write = [](QIODevice& to, const QSettings::SettingsMap& map) {
            QDataStream stream(&to);
            stream << map;
            ++writes;
            return true;
        };
        QSettings::setDefaultFormat(QSettings::registerFormat(QStringLiteral("counted"), read, write));
        QSettings::setPath(QSettings::defaultFormat(), QSettings::UserScope, m_settings.path());
        QCOMPARE(StudyRecord::addFile(file), QString());
        QCOMPARE(std::exchange(writes, 0), 1);
        StudyRecord::noteJudged(*guideEntryNamed("zxid-bits"), Truth::Wrong);
        QCOMPARE(std::exchange(writes, 0), 1);
        StudyRecord::note(question(), true, true);
        QCOMPARE(std::exchange(writes, 0), 1);
        answer(Skill::Read, true);
        QCOMPARE(std::exchange(writes, 0), 1);
    }

    void aRoundKeepsToWhatThePathHasTaught() {
        StudyRecord::notePlace(firstHour(), {1, 1});
        QVERIFY(roundOfExercises(m_random).empty() && dueExercises().empty());
        StudyRecord::notePlace(firstHour(), {3, 1});
        for (const Exercise& next : roundOfExercises(m_random)) {
            QVERIFY(next == (Exercise{Skill::Quorum, true}) || next == Exercise{Skill::Commit});
            QVERIFY(next.skill != Skill::Quorum || caseOf(nextProblem(next, m_random)) + 1 < casesOf(Skill::Quorum));
        }
    }

    void roundsAreShuffledAndHaveTheMissedSkill() {
        answer(Skill::Session, false);
        std::set<Skill> first;
        for (int i = 0; i < 20; ++i) {
            const std::vector<Exercise> round = roundOfExercises(m_random);
            QVERIFY(round.size() == kLongestRound && std::ranges::count(round, Exercise{Skill::Session}) == 1);
            first.insert(round.front().skill);
        }
        QVERIFY(first.size() > 5);
    }
};

QTEST_MAIN(TestReviews)
#include "tst_reviews.moc"
