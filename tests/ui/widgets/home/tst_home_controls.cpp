// SPDX-License-Identifier: GPL-3.0-or-later
// Where the buttons of Home, of a path's last page and of the student's progress lead, and what they count.
#include "tests/ui/widgets/controls_fixture.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/guide/guide_page.h"
#include "ui/widgets/help/search_dialog.h"
#include "ui/widgets/questions/lesson_menus.h"

#include <QClipboard>
#include <QTextBrowser>
#include <QToolButton>

using namespace zab;

class TestHomeControls : public ControlsFixture {
    Q_OBJECT

    void expectOpen(const QString& path) const {
        QVERIFY(stage().isVisible());
        QCOMPARE(shell().documents.name(), QFileInfo(path).fileName());
    }

private slots:
    void init() {
        useOwnSettings();
        makeWindow();
        playAtFullSpeed();
        trigger("home");
    }
    void cleanup() { dropWindow(); }

    void homeHasTheListsThatTheMenusLeaveOut() {
        for (const char* list : {"plans", "problems", "scenarios"}) {
            const auto* opener = qobject_cast<QToolButton*>(button(list));
            QVERIFY2(opener && opener->defaultAction()->menu() == &shell().actions.menu(list), list);
        }
    }

    void eachTopicCountsAndOpensItsOwnLessons() {
        for (int topic = 0; topic < std::ssize(courseTopics()); ++topic) {
            const CourseLesson& first = *std::ranges::find(courseLessons(), topic, &CourseLesson::topic);
            const auto count = std::ranges::count(courseLessons(), topic, &CourseLesson::topic);
            const QString card = QString("topic%1").arg(topic + 1);
            const auto stories = shell().actions.menu(LessonMenus::menuOfTopic(topic)).actions().size() - count;
            QVERIFY(stories <= 1);
            QCOMPARE(button(card)->accessibleDescription(),
                     QString("%1 lessons").arg(count) + (stories > 0 ? ", 1 story" : ""));
            click(card);
            chooseFromOpenMenu(action("lesson." + std::to_string(first.number)).text());
            expectOpen(first.path);
            click("home");
        }
    }

    void continueAndResumeOpenTheirLessons() {
        QVERIFY(!button("resume"));
        StudyRecord::noteFinished(courseLessons().at(0));
        dropWindow();
        makeWindow();
        trigger("home");
        QVERIFY(button("topic1")->accessibleDescription().startsWith("1 of "));
        click("path");
        expectOpen(courseLessons().at(1).path);
        trigger("lesson.next");
        expectOpen(courseLessons().at(2).path);
        trigger("lesson.previous");
        click("home");
        click("resume");
        expectOpen(courseLessons().at(1).path);
    }

    void theBoxTheGuideAndTheSearchWork() {
        for (const bool isOn : {true, false}) {
            toggle("Study alone");
            QCOMPARE(shell().mode.state().wantsToStudy, isOn);
            QCOMPARE(control<QCheckBox>("Study alone").isChecked(), isOn);
        }
        click("faq");
        QVERIFY(shell().mode.layout().guide);
        click("guideBack");
        click("homeSearch");
        QVERIFY(part<SearchDialog>().isVisible());
    }

    void theLastPageOfAPathLeadsOn() {
        StudyRecord::notePlace(firstHour(), {firstHour().stops().size()});
        trigger("path");
        click("path.challenge");
        expectOpen("07-old-value.lab");
        trigger("path");
        click("path.home");
        QCOMPARE(button("path")->text(), "Next: the second hour");
        StudyRecord::notePlace(secondHour(), {2});
        trigger("path.second");
        expectOpen(secondHour().stops().at(2)->path);
        trigger("home");
        QVERIFY(
            button("path")->accessibleDescription().startsWith(QString("3 of %1: ").arg(secondHour().stops().size())));
    }

    void theNextChallengeSkipsThoseThatAreWon() {
        const std::vector<CourseChallenge>& all = courseChallenges();
        StudyRecord::noteWon(all.at(1), 4, "zab1:second");
        StudyRecord::noteWon(all.at(2), 2, "zab1:third");
        click("challenge.continue");
        expectOpen(all.at(0).path);
        for (const int index : {3, 4}) {
            trigger("challenge.next");
            expectOpen(all.at(index).path);
        }
        chooseIn("challenges", QString("Easy > 2. %1  ✓ (moves: 4)").arg(all.at(1).script->title.c_str()));
        expectOpen(all.at(1).path);
        chooseIn("challenges", "Copy the share codes");
        QCOMPARE(QGuiApplication::clipboard()->text(), "zab1:second zab1:third");
        trigger("home");
        QCOMPARE(button("challenge.continue")->text(), QString("Challenges: 2 of %1 won").arg(all.size()));
    }

    void theProgressIsSummedUpSavedAndRetried() {
        const CourseLesson& fifth = courseLessons().at(4);
        StudyRecord::note(courseLessons().front().questions.front().text, true);
        StudyRecord::note(fifth.questions.at(0).text, true);
        StudyRecord::note(fifth.questions.at(1).text, false);
        const QString path = m_folder.filePath("mine.zabprogress");
        trigger("study.progress");
        QVERIFY(labelsOf(dialog()).join('\n').contains("Questions in lessons · Correct: 2. Incorrect: 1."));
        answerDialog("Save to a file…");
        chooseFile(path);
        QVERIFY(QFile::remove(path));
        trigger("study.save");
        chooseFile(path);
        StudyRecord::erase();
        QVERIFY(shell().documents.openAll({path}));
        trigger("study.retry");
        expectOpen(fifth.path);
        QCOMPARE(progress().asking.value().question->text, fifth.questions.at(1).text);
    }

    void theCorrectionsTakeTheRightClaimsAndAreSaved() {
        trigger("guide.corrections");
        const auto page = [] { return dialog().findChild<QTextBrowser*>()->toPlainText(); };
        const QString corrections = page(), box = "Add the right claims, to make a summary of ZooKeeper";
        toggle(box);
        QVERIFY(page().size() > corrections.size());
        toggle(box);
        QCOMPARE(page(), corrections);
        QFile file(m_folder.filePath("corrections.pdf"));
        answerDialog("Save as PDF…");
        chooseFile(file.fileName());
        QVERIFY(file.open(QIODevice::ReadOnly) && file.read(4) == "%PDF");
    }

    void aMissedClaimIsRetried() {
        StudyRecord::noteJudged(*guideEntryNamed("vote-order"), Truth::Wrong);
        trigger("guide.retry");
        QCOMPARE(idOf(part<CourseLead>().shown()->stop()), "guide/vote-order");
    }

    void eachLessonsActionOpensIt() {
        int count = 0;
        for (const ActionSpec& spec : shell().actions.specs()) {
            const QString name = QString::fromStdString(spec.id).section("lesson.", 1);
            if (name.toInt() == 0 && !name.startsWith("story-")) continue;
            action(spec.id).trigger();
            QVERIFY2(shell().documents.name().startsWith(name.rightJustified(2, '0')), spec.id.c_str());
            ++count;
        }
        QVERIFY(count > std::ssize(courseLessons()));
    }
};

QTEST_MAIN(TestHomeControls)
#include "tst_home_controls.moc"
#include "ui/widgets/playback/course_lead.h"
