// SPDX-License-Identifier: GPL-3.0-or-later
// The class reads the lecturer's own question before its answer, and a clicker leads through a saved lecture.
#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/playback/own_questions.h"
#include "tests/app/cli/export_fixture.h"
#include "tests/ui/widgets/results/own_questions_fixture.h"
#include "ui/features/plans/ensemble_examples.h"
#include "ui/widgets/classroom/class_picture.h"
#include "ui/widgets/playback/scrubber.h"

#include <QSettings>

using namespace zab;
using namespace zab::tests;

class TestOwnQuestions : public OwnQuestionsFixture {
    Q_OBJECT

    QStringList resultNumbers() const {
        QStringList numbers;
        for (const Stretch& stretch : part<Scrubber>().stretches().all())
            numbers << part<Scrubber>().stretches().numberOf(stretch);
        return numbers;
    }
    void clickStretch(const QString& number) {
        const Stretch stretch = part<Scrubber>().stretches().all().at(resultNumbers().indexOf(number));
        QTest::mouseClick(&part<Scrubber>(), Qt::LeftButton, {}, {qRound((stretch.left + stretch.right) / 2), 5});
        rest();
    }

    /// Returns each question with its answer. They are typed before and afterward, on ensembles of every kind.
    std::vector<Screen> prepareLecture() {
        const std::string running =
            "servers 3\nstart all\nrun until quiet\nrun 5500ms\n"
            "say \"Your ensemble is ready. Right-click a server to connect a client, write, read, or break something.\"\n";
        const std::string down =
            "servers 5\nsay \"All servers are down. Press Space to start them.\"\nstart all\nrun until quiet\n";
        std::vector<Screen> answers;
        const auto example = [&](const QString& question, bool isTypedBefore, const std::function<void()>& act) {
            if (isTypedBefore) ask(question);
            act();
            if (!isTypedBefore) askAfterward(question);
            QCOMPARE(heading(), question);
            answers.push_back({question, caption()});
        };
        const auto elect = [this] { QVERIFY(nextUntil([this] { return view().subject.verdict != kNoEvent; })); };
        example("Who takes over?", true, [this] { crash(5); });
        example("And after that?", true, [this] { crash(4); });
        trigger("sandbox.newExperiment");
        example("Does a write wait?", false, [this] {
            slowDisksDown();
            click("write");
        });
        setUp(running);
        example("Who of three?", true, [this] { crash(3); });
        setUp(down);
        example("Who leads first?", true, elect);
        setUp(down);
        example("Who led first?", false, elect);
        setUp(running);
        example("Do two suffice?", false, [this] { crash(1); });
        example("Does one suffice?", false, [this] { crash(2); });
        return answers;
    }

    /// Saves the lecture, reopens it, and checks the wall at every click forward and back.
    void giveWithClicker(const std::vector<Screen>& answers) {
        saveAndReopen();
        present();
        std::vector<Screen> seen{onWall()};
        for (int clicks = 0; clicks < 150 && seen.back() != answers.back(); ++clicks) {
            press(Qt::Key_PageDown);
            seen.push_back(onWall());
        }
        auto place = seen.begin();
        for (const Screen& answer : answers) {
            QVERIFY2(place != seen.end() && *place == Screen({answer.question, {}}), qPrintable(answer.question));
            for (; place != seen.end() && *place != answer; ++place) {
                QCOMPARE(place->question, answer.question);
                QVERIFY(!place->caption.contains("Writes will"));
            }
            QVERIFY2(place++ != seen.end(), qPrintable(answer.question));
        }
        QStringList starts;
        for (int clicks = 0; clicks < 150 && onWall() != seen.front(); ++clicks) {
            press(Qt::Key_PageUp);
            if (caption().isEmpty() && !starts.contains(heading())) starts.prepend(heading());
        }
        QCOMPARE(starts.size(), std::ssize(answers));
        QCOMPARE(starts.front(), answers.front().question);
        QVERIFY(!shell().documents.isModified());
    }

private slots:
    void init() { openSandbox(); }
    void cleanup() {
        dropWindow();
        QSettings().clear();
    }

    void aQuestionStaysUntilItIsDismissed() {
        present();
        click("lecture.ask");
        typeInDialog("Who takes over?");
        const QSize picture = wall().findChild<ClassPicture*>()->size();
        QVERIFY(PaintedText(wall()).contains("Who takes over?") && caption().isEmpty());
        click("write");
        QCOMPARE(heading(), "Who takes over?");
        crash(5);
        QVERIFY(PaintedText(wall()).contains("Who takes over?") && caption().contains("S4 took over"));
        crash(4);
        QVERIFY(PaintedText(wall()).contains("Who takes over?"));
        const QString answer = caption();
        press(Qt::Key_X, Qt::ShiftModifier);
        QVERIFY(!PaintedText(wall()).contains("Who takes over?") && caption() == answer);
        click("write");
        QCOMPARE(heading(), "");
        QCOMPARE(wall().findChild<ClassPicture*>()->size(), picture);
        saveAndReopen();
        QCOMPARE(heading(), "");
        trigger("lecture.start");
        for (int results = 0; results < 2; ++results) press(Qt::Key_PageDown);
        QVERIFY(onWall() == Screen({"Who takes over?", answer}));
    }

    void aClickerGivesTheWholeLecture() { giveWithClicker(prepareLecture()); }

    void theTextbookExamplesMakeOneLecture_data() {
        QTest::addColumn<bool>("isTypedBefore");
        QTest::newRow("typed before") << true;
        QTest::newRow("typed afterward") << false;
    }
    void theTextbookExamplesMakeOneLecture() {
        const QFETCH(bool, isTypedBefore);
        const auto playOn = [this] {
            click("run.next");
            QVERIFY(nextUntil([this] { return view().subject.verdict != kNoEvent && !progress().actsLater; }, 150));
        };
        const std::vector<std::vector<int>> powerClicks{{}, {1, 2}, {2}, {3}, {}, {}};
        std::vector<Screen> answers;
        for (std::size_t i = 0; i < powerClicks.size(); ++i) {
            const QString question = textbookExamples()[i].title + '?';
            trigger("sandbox.setUp");
            click("examples");
            chooseFromOpenMenu(textbookExamples()[i].title);
            click("use");
            focusWindow();
            if (isTypedBefore) ask(question);
            for (const int server : powerClicks[i]) clickPower(server);
            playOn();
            if (i == 3) {
                clickPower(3);
                playOn();
            }
            if (!isTypedBefore) askAfterward(question);
            QCOMPARE(heading(), question);
            answers.push_back({question, caption()});
        }
        giveWithClicker(answers);
    }

    void aReopenedLectureOffersItsFirstQuestion() {
        ask("Who takes over?");
        crash(5);
        saveAndReopen();
        QVERIFY(caption().contains("S4 took over"));
        clickText("Go to the start of your lecture");
        QVERIFY(onWall() == Screen({"Who takes over?", {}}) && view().leader == ServerId{5});
    }

    void aClickOnAQuestionGoesToItsStartInFrontOfTheClass() {
        crash(5);
        askAfterward("Who takes over?");
        click("write");
        crash(4);
        const QString first = resultNumbers().at(1);
        clickStretch(first);
        QVERIFY(caption().contains("S4 took over"));
        present();
        clickStretch(first);
        QVERIFY(onWall() == Screen({"Who takes over?", {}}) && view().leader == ServerId{5});
        const Stretches& stretches = part<Scrubber>().stretches();
        QVERIFY(!stretches.description(stretches.own(1)).contains("S4"));
    }

    void aForecastWaitsForNextInFrontOfTheClass() {
        slowDisksDown();
        QVERIFY(caption().contains("Writes will take"));
        present();
        QVERIFY2(!PaintedText(wall()).contains("Writes will") && caption().contains("S3"), qPrintable(caption()));
        press(Qt::Key_PageDown);
        QVERIFY(PaintedText(wall()).contains("Writes will take"));
    }

    void aQuestionChangesNoNumberAndNoTitle() {
        crash(1);
        const RunPlace between{view().step, view().now};
        shell().bench.client.post(SetBookmark{{between, "A secret"}});
        click("write");
        const RunPlace written{view().step, view().now};
        click("read");
        crash(2);
        const QStringList numbers = resultNumbers();
        present();
        for (const RunPlace place : {written, between}) {
            shell().bench.client.ask(SeekToPlace{place});
            rest();
            ask("And now?");
            QCOMPARE(resultNumbers(), numbers);
        }
        QVERIFY(part<Scrubber>().stretches().description(part<Scrubber>().stretches().own(1)).contains("A secret"));
        QVERIFY(PaintedText(wall()).contains("And now?") && !PaintedText(wall()).contains("secret"));
    }

    void aQuestionCanBeChangedRemovedAndRestored() {
        ask("Who takes ovre?");
        ask("Who takes over?");
        clickPower(1);
        trigger("undo");
        QCOMPARE(heading(), "Who takes over?");
        ask({});
        QVERIFY(heading().isEmpty() && progress().branch.bookmarks.empty());
        trigger("undo");
        QCOMPARE(heading(), "Who takes over?");
    }

    void undoTakesBackTheNoteAloneAndRedoRestoresIt() {
        ask("Who takes over?");
        press(Qt::Key_M, Qt::ShiftModifier);
        typeInDialog("Ask the last row");
        const auto note = [this] { return textsOf(progress().branch.bookmarks.at(0)).note; };
        trigger("undo");
        QVERIFY(heading() == "Who takes over?" && !note());
        trigger("redo");
        QVERIFY(heading() == "Who takes over?" && note() == "Ask the last row");
    }

    void aBranchSharesTheEditsOfItsQuestion() {
        ask("Who takes ovre?");
        crash(5);
        trigger("lecture.start");
        crash(1);
        QVERIFY(progress().branch.parent != BranchInfo::kNone);
        trigger("lecture.start");
        ask("Who takes over?");
        const auto copiesOf = [this](const std::string& question) {
            return std::ranges::count_if(progress().branches, [&question](const BranchInfo& one) {
                return std::ranges::count(storedQuestionsOf(one), question, &StoredQuestion::text) > 0;
            });
        };
        QCOMPARE(copiesOf("Who takes over?"), 2);
        ask({});
        QVERIFY(!action("lecture.start").isEnabled());
    }

    void theLectureGoesOnAfterAWhatIf() {
        ask("Who takes over?");
        crash(5);
        ask("And after that?");
        crash(4);
        present();
        trigger("lecture.start");
        const std::int64_t start = view().step;
        press(Qt::Key_PageUp);
        QCOMPARE(view().step, start);
        crash(1);
        QVERIFY2(heading().startsWith("What if") && !heading().contains("Who takes over?"), qPrintable(heading()));
        press(Qt::Key_PageDown);
        QVERIFY(onWall() == Screen({"Who takes over?", {}}) && view().leader == ServerId{5});
        press(Qt::Key_PageDown);
        crash(1);
        press(Qt::Key_PageDown);
        QVERIFY(onWall() == Screen({"And after that?", {}}) && view().leader == ServerId{4});
    }

    void backStepsThroughWhatCameBeforeTheFirstQuestion() {
        ask("Who takes over?");
        crash(5);
        trigger("sandbox.newExperiment");
        click("write");
        ask("Is it kept?");
        const int ensemble = progress().branch.id;
        const std::int64_t written = view().step;
        for (int i = 0; i < 3; ++i) press(Qt::Key_Left);
        QVERIFY(progress().branch.id == ensemble && view().step < written);
    }

    void aQuestionStaysText() {
        const QString odd = R"(<b>谁</b> "leads" \ %1 %2 # & 🙂?)", question = odd + QString(440, u'长');
        ask(question);
        crash(5);
        saveAndReopen();
        present();
        QCOMPARE(heading(), question);
        QVERIFY(PaintedText(wall()).contains("<b>"));
        QVERIFY(wall().findChild<ClassPicture*>()->height() > wall().height() / 2);
        const QString page = m_files.filePath("page.html");
        QCOMPARE(callZab({"export", file(), "--html", page}).code, 0);
        QVERIFY(contentOf(page).contains("Question: &lt;b&gt;谁") && !contentOf(page).contains("[question]"));
    }

    void adviceAndRemarksStayOffTheWall() {
        present();
        click("write");
        execute({"freeze S2", "freeze S3", "freeze S4", "C1 create /stuck"});
        QVERIFY(nextUntil([this] { return caption().contains("Try a repair"); }));
        QVERIFY(!PaintedText(wall()).contains("Try a repair"));
        execute({"crash S5"});
        QVERIFY(part<CaptionBar>().findChild<QLabel*>("caption")->text().contains("to see what happens"));
        QVERIFY(!PaintedText(wall()).contains("to see what happens"));
    }

    void aWhatIfInALessonSaysSoOnTheWall() {
        QVERIFY(shell().documents.open(shell().documents.lessons().at(8).path));
        present();
        press(Qt::Key_PageDown);
        QVERIFY(!PaintedText(wall()).contains("What if"));
        execute({"crash S1"});
        QVERIFY(PaintedText(wall()).contains("What if: S1 crashed"));
        trigger("branch.back");
        QVERIFY(!PaintedText(wall()).contains("What if"));
    }
};

QTEST_MAIN(TestOwnQuestions)
#include "tst_own_questions.moc"
