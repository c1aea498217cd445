// SPDX-License-Identifier: GPL-3.0-or-later
// One press of a key: a question stops, a step has a human size, and back is the way that forward was.
#include "engine/script/player/played_run.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;
using zab::tests::scriptOf;

namespace {

constexpr StepSize kSizes[] = {StepSize::Event, StepSize::Packet, StepSize::VoteRound,
                               StepSize::Phase, StepSize::Commit, StepSize::Normal};
constexpr const char* kQuestion =
    "servers 3\nstart all\nrun 1s\nask \"Who is next?\"\ncrash S3\nrun until leader\nsay \"S2\"\nrun until quiet\n";

Script lesson(const QString& name) {
    QFile file(ZAB_SOURCE_DIR "/resources/lessons/" + name);
    return scriptOf(file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : "");
}

}  // namespace

class TestSteps : public QObject {
    Q_OBJECT

private slots:
    void everySizeRestsAtAQuestionAndBehindItsCommand() {
        for (const StepSize size : kSizes) {
            PlayedRun run(scriptOf(kQuestion));
            for (int pass = 0; pass < 2; ++pass) {  // played, and repeated
                while (run.player.saysDone() == 0) run.player.stepForward(size);
                QVERIFY(run.player.atQuestion());
                const std::int64_t asked = run.lab.step();
                run.player.stepForward(size);
                QCOMPARE(run.lab.step(), asked + 1);
                QCOMPARE(run.lab.view().servers[2].life, ServerLife::Down);
                run.player.stepBack(size);
                QVERIFY(run.player.atQuestion());
                run.player.stepBack(size);
            }
        }
    }

    void theFirstLessonNeedsFewPresses() {
        PlayedRun run(lesson("01-first-election.lab"));
        int presses = 0;
        const auto pressesUntil = [&](auto isThere) {
            for (; presses < 99 && !isThere(run.lab.view().servers[4]); ++presses)
                run.player.stepForward(StepSize::Normal);
            qInfo("%d presses", presses);
            return presses;
        };
        QVERIFY(pressesUntil([](const ServerView& s5) { return s5.serving; }) <= 12);
        QVERIFY(pressesUntil([](const ServerView& s5) { return s5.tree.find("/app") != nullptr; }) <= 20);
        QVERIFY(pressesUntil([](const ServerView& s5) { return s5.life == ServerLife::Down; }) <= 25);
    }

    void backIsTheWayThatForwardWas_data() {
        QTest::addColumn<QString>("name");
        for (const QString& name : QDir(ZAB_SOURCE_DIR "/resources/lessons").entryList({"*.lab"}))
            QTest::newRow(qPrintable(name)) << name;
    }
    void backIsTheWayThatForwardWas() {
        QFETCH(QString, name);
        PlayedRun run(lesson(name));
        std::vector<std::int64_t> rests{0};
        while (run.player.saysDone() < run.player.says()) {
            const int said = run.player.saysDone();
            QVERIFY(run.player.stepForward(StepSize::Normal) != Unit::Failed);
            QVERIFY(run.player.saysDone() <= said + 1);  // no text is passed over
            rests.push_back(run.lab.step());
        }
        qInfo("%zu presses", rests.size() - 1);
        for (std::size_t i = rests.size() - 1; i-- > 0;) {
            run.player.stepBack(StepSize::Normal);
            QCOMPARE(run.lab.step(), rests[i]);
        }
        for (std::size_t i = 1; i < rests.size(); ++i) {
            run.player.stepForward(StepSize::Normal);
            QCOMPARE(run.lab.step(), rests[i]);
        }
    }

    void aLessonAnswersItsQuestionsAndEndsOnASentence_data() { backIsTheWayThatForwardWas_data(); }
    void aLessonAnswersItsQuestionsAndEndsOnASentence() {
        QFETCH(QString, name);
        const Script script = lesson(name);
        QString shape;  // ? a question, . a sentence, - something happens
        for (const Statement& statement : script.statements) {
            const Say* text = textOf(statement);
            if (text)
                QVERIFY2(text->text.size() <= (text->asks() ? 115U : 125U),
                         text->text.c_str());  // more is not read from the last row
            if (cueOf<Invitation>(statement) && shape.endsWith("?.")) shape.chop(1);  // It asks for the first click.
            if (!isRemark(statement)) shape += !text ? '-' : text->asks() ? '?' : '.';
        }
        QVERIFY2(shape.contains('?') && shape.endsWith('.'), qPrintable(shape));
        QCOMPARE(shape.count(QRegularExpression("\\?-+\\.")), shape.count('?'));
    }

    void noStepPassesPingsWithNothingBehindThem() {
        for (const StepSize size : kSizes) {
            PlayedRun run(scriptOf(std::string(kQuestion) + "C1 connect S1\nrun 3s\n"));
            QVERIFY(run.player.play());
            const SimTime end = run.lab.world().now();
            QCOMPARE(run.player.stepForward(size), Unit::Quiet);
            QCOMPARE(run.lab.world().now(), end);
        }
    }

    void noStepIsMadeForVainAttempts() {
        PlayedRun run(scriptOf("servers 3\nstart all\nrun 1s\ncrash S2 S3\nrun 30s\n"));
        QVERIFY(run.player.play());
        QCOMPARE(run.player.stepForward(StepSize::Normal), Unit::Quiet);
        QCOMPARE(run.player.stepForward(StepSize::Event), Unit::Input);  // the lonely server votes on
    }

    void anOldSavedRunSaysWhyItMayDisappoint() {
        PlayedRun run(scriptOf("version 1\nservers 3\nsay \"Here\".\nexpect leader S1\n"));
        QVERIFY(!run.player.play());
        QCOMPARE(run.player.takeNotes().size(), 1U);
    }

    void aSavedLessonAsksAndShowsTheSame() {
        PlayedRun run(scriptOf(std::string("show /a \"/b c\" C2\n") + kQuestion));
        QVERIFY(run.player.play());
        PlayedRun again(scriptOf(run.player.document()));
        QVERIFY((again.lab.scenario().shown == Shown{{"/a", "/b c"}, {ClientId{2}}}));
        QCOMPARE(again.player.stepForward(StepSize::Normal), Unit::Ask);
    }
};

QTEST_GUILESS_MAIN(TestSteps)
#include "tst_steps.moc"
