// SPDX-License-Identifier: GPL-3.0-or-later
// Each field of the search for a violation sets what its label says.
#include "tests/ui/widgets/controls_fixture.h"
#include "ui/widgets/hunt/chaos_page.h"
#include "ui/widgets/hunt/explore_page.h"
#include "ui/widgets/hunt/hunt_dialog.h"

#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>

using namespace zab;

class TestHuntControls : public ControlsFixture {
    Q_OBJECT

    HuntDialog& hunt() const { return part<HuntDialog>(); }

private slots:
    void init() {
        openThree({}, "explore crashes 4 reads 2\n");
        trigger("hunt");
    }
    void cleanup() { dropWindow(); }

    void chaosRunsTheChosenSeedsAndListsTheUnusedRules() {
        QVERIFY(part<ChaosPage>().plan().servers == 0 && part<ChaosPage>().plan().stopAtFirst);
        for (const auto& [name, value] : {std::pair("Seeds from", 7),
                                          {"to", 8},
                                          {"Servers", 3},
                                          {"Seconds per run", 1},
                                          {"Requests per second", 5}})
            enter(name, value);
        toggle("Continue after the first violation");
        const ChaosPlan plan = part<ChaosPage>().plan();
        QVERIFY(plan.firstSeed == 7 && plan.lastSeed == 8 && !plan.stopAtFirst);
        QVERIFY(plan.servers == 3 && plan.seconds == 1 && plan.operations == 5);
        clickText("Start");
        QTRY_VERIFY(!hunt().client().isOn());
        const HuntReport& report = hunt().client().report();
        QVERIFY(report.counts.runs == 2 && !control<QPushButton>("Open run").isEnabled());
        QCOMPARE(hunt().findChild<QProgressBar*>()->maximum(), 2);
        QCOMPARE(hunt().findChild<QProgressBar*>()->value(), 2);
        clickText(huntCoverage(report));
        const QString unused = control<QPlainTextEdit>("Unused rules").toPlainText();
        QVERIFY(!unused.isEmpty() && !report.rulesHit.empty());
        for (const RuleId used : report.rulesHit)
            QVERIFY(!unused.contains('\n' + QString::fromUtf8(ruleInfo(used).id) + ':'));
    }

    void cancelEndsTheSearch() {
        enter("to", 1000000);
        QTest::mouseClick(&control<QPushButton>("Start"), Qt::LeftButton);
        QTRY_VERIFY(control<QPushButton>("Cancel").isEnabled());
        clickText("Cancel");
        QTRY_COMPARE(hunt().client().report().end, HuntReport::End::Cancelled);
    }

    void eachLimitOfModelCheckingIsItsOwn() {
        hunt().setPage(HuntDialog::Explorer);
        int value = 0;
        for (const char* name : {"Crashes", "Restarts", "Cuts", "Heals", "Drops", "Timeouts", "Writes", "Reads",
                                 "Leaders", "Reconfigs", "States (thousands)"})
            enter(name, ++value);
        enter("Servers", 4);
        pick("Start with", "the same, but with one server still down");
        pick("Search order", "depth-first");
        const ExploreBudgets budgets{.crashes = 1,
                                     .restarts = 2,
                                     .cuts = 3,
                                     .heals = 4,
                                     .drops = 5,
                                     .timeouts = 6,
                                     .writes = 7,
                                     .reads = 8,
                                     .elections = 9,
                                     .reconfigs = 10};
        QVERIFY(part<ExplorePage>().plan() == (ExplorePlan{ExplorePlan::Begin::OneDown, 4, {}, budgets, true, 11}));
        pick("Start with", "the end of the current run");
        QVERIFY(!control<QSpinBox>("Servers").isEnabled());
        QVERIFY(part<ExplorePage>().plan().budgets == (ExploreBudgets{.crashes = 4, .reads = 2}));
    }

    void theButtonCountsTheRulesThatItDoesNotName() {
        auto& rules = control<QPushButton>("Disabled rules, bugs");
        for (int count = 1; count <= 5; ++count) {
            rules.menu()->actions().at(count)->trigger();
            QVERIFY(hunt().broken().has(static_cast<Seal>(count)));
            QCOMPARE(rules.text().section(" and ", 1), count > 3 ? QString("%1 more").arg(count - 3) : QString());
        }
    }
};

QTEST_MAIN(TestHuntControls)
#include "tst_hunt_controls.moc"
