// SPDX-License-Identifier: GPL-3.0-or-later
// A lecturer steps through elections in the sandbox, and nothing moves under the pointer.
#include "tests/ui/widgets/lecture/lecture_fixture.h"

#include <QLabel>

using namespace zab;

class TestLectureSteps : public LectureFixture {
    Q_OBJECT

    ViewKind shown() const { return stage().kinds().front(); }
    bool isAt(ElectionStage wanted) const { return view().subject.election.stage == wanted; }
    std::ptrdiff_t serving() const { return std::ranges::count(view().servers, true, &ServerView::serving); }
    template <class Number>
    void clickControl(HitKind kind, Number number) {
        for (const ShapeGroup& thing : stage().scene().things) {
            if (thing.target.kind != kind || thing.target.sequence != static_cast<std::uint64_t>(number)) continue;
            QTest::mouseClick(&stage(), Qt::LeftButton, {}, thing.bounds.center().toPoint());
            return rest();
        }
        QFAIL("the view has no such control");
    }

private slots:
    void init() { openSandbox(); }
    void cleanup() { dropWindow(); }

    void aCrashStaysPausedAndOnlyTheLecturerReadsWhatToPress() {
        const auto shownCaption = [this] { return m_window->findChild<QLabel*>("caption")->text(); };
        clickPower(5);
        QVERIFY(!progress().playing && shownCaption().contains("Click Play or Next"));
        QCOMPARE(part<CaptionBar>().forClass().caption, "S5 crashed.");
        click("run.next");
        QVERIFY(!shownCaption().contains("Click"));
    }

    void eachCaptionOfAFailoverSumsUpAStage() {
        clickPower(5);
        QCOMPARE(shown(), ViewKind::Overview);
        QStringList captions;
        for (const char* words :
             {"connection to S5 closed", "S1, S2, S3, and S4 started", "S1, S2, and S3 switched to S4",
              "a quorum for S4", "chose S4", "S4 picked epoch 2", "DIFF", "S4"}) {
            click("run.next");
            QVERIFY2(caption().contains(words), qPrintable(caption()));
            QVERIFY(isAt(static_cast<ElectionStage>(captions.size())) && shown() == ViewKind::Election);
            captions << caption();
        }
        QCOMPARE(serving(), 4);
        for (; !captions.isEmpty(); click("run.back")) QCOMPARE(caption(), captions.takeLast());
        QCOMPARE(server(5).life, ServerLife::Down);
        click("run.back");
        QCOMPARE(serving(), 5);
    }

    void playShowsTheCaptionsOfNext() {
        clickPower(5);
        QStringList played;
        QObject listener;
        connect(&part<CaptionBar>(), &CaptionBar::captionChanged, &listener,
                [&](const QString& text) { played << text; });
        click("run.play");
        part<CaptionBar>().disconnect(&listener);
        QVERIFY(serving() == 4 && !played.isEmpty());
        for (int back = 0; back < 10; ++back, click("run.back")) played.removeAll(caption());
        QCOMPARE(played, QStringList());
    }

    void theStripGoesToAStageAndTheSwitchStepsByVote() {
        clickPower(5);
        click("run.next");
        for (const ElectionStage wanted :
             {ElectionStage::Serve, ElectionStage::Notice, ElectionStage::Wait, ElectionStage::VoteForSelf}) {
            clickControl(HitKind::ElectionStage, wanted);
            QVERIFY(isAt(wanted) && server(5).life == ServerLife::Down);
        }
        const std::int64_t before = view().step;
        clickControl(HitKind::StepBy, 1);
        click("run.next");
        QVERIFY(view().subject.isDetail && view().step <= before + 4 && stage().options().stepByVote);
        clickControl(HitKind::StepBy, 0);
        click("run.next");
        QVERIFY2(caption().contains("S1, S2, and S3 switched"), qPrintable(caption()));
    }

    void twoCrashesLeaveAQuorumAndThreeDoNot() {
        clickPower(1);
        clickPower(2);
        click("write");
        QVERIFY(server(5).tree.find("/a") && serving() == 3);
        clickPower(4);
        QCOMPARE(shown(), ViewKind::Writes);
        click("run.play");
        QCOMPARE(serving(), 0);
        QVERIFY2(caption().contains("quorum"), qPrintable(caption()));
        clickPower(1);
        QVERIFY(nextUntil([this] { return serving() == 3; }, 10));
        QVERIFY(server(1).tree.find("/a"));
    }

    void panesKeepTheirPlacesAndAWaiterLeavesAutoOn() {
        click("lock");
        click("lock");
        QCOMPARE(shown(), ViewKind::Locks);
        clickOn({.kind = HitKind::RecipePart, .client = ClientId{2}});
        QVERIFY(action("view.auto").isChecked());
        m_window->resize(1920, 1080);
        rest();
        trigger("view.split.4");
        const std::vector<ViewKind> panes = stage().kinds();
        click("write");
        QVERIFY(panes.size() == 4 && stage().kinds() == panes);
    }
};

QTEST_MAIN(TestLectureSteps)
#include "tst_lecture_steps.moc"
