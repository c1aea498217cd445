// SPDX-License-Identifier: GPL-3.0-or-later
// Which screen the class gets, and where the lecturer's notes are safe.
#include "ui/widgets/classroom/screen_plan.h"

#include <QtTest>

using namespace zab;

class TestScreenPlan : public QObject {
    Q_OBJECT

    using Kind = ScreenChoice::Kind;
    const ScreenInfo m_laptop{"eDP-1", {0, 0, 1366, 768}}, m_projector{"HDMI-1", {1366, 0, 1024, 768}};
    const ScreenInfo m_mirror{"HDMI-1", {0, 0, 1024, 768}}, m_monitor{"DP-2", {-1920, 0, 1920, 1080}};

private slots:
    void oneScreenIsSharedWithTheClass() {
        for (const QList<ScreenInfo>& screens : {QList{m_laptop}, QList{m_laptop, m_mirror}, QList{m_mirror, m_laptop}})
            for (const char* name : {"", "HDMI-1", "eDP-1"}) {
                const ScreenPlan plan = planScreens(screens, {Kind::OtherScreen, name});
                QCOMPARE(plan.kind, Kind::ThisScreen);
                QVERIFY(!plan.isPrivate(m_laptop.geometry));
            }
        QCOMPARE(planScreens({}, {}).kind, Kind::ThisScreen);
    }

    void screensThatOverlapInPartAreOne() {
        QCOMPARE(planScreens({m_laptop, {"HDMI-1", {1300, 0, 1024, 768}}}, {}).kind, Kind::ThisScreen);
    }

    void theClassGetsTheScreenThatIsNotTheLaptops() {
        for (const QList<ScreenInfo>& screens : {QList{m_laptop, m_projector}, QList{m_projector, m_laptop}}) {
            const ScreenPlan plan = planScreens(screens, {});
            QCOMPARE(plan.kind, Kind::OtherScreen);
            QCOMPARE(plan.ofClass, m_projector);
            QCOMPARE(plan.ofLecturer, m_laptop);
        }
    }

    void withoutALaptopTheLecturerHasThePrimaryScreen() {
        QCOMPARE(planScreens({m_monitor, m_projector}, {}).ofLecturer, m_monitor);
        QCOMPARE(planScreens({m_projector, m_monitor}, {}).ofLecturer, m_projector);
    }

    void aChosenScreenCountsWhileItIsConnected() {
        const ScreenPlan swapped = planScreens({m_laptop, m_projector}, {Kind::OtherScreen, "eDP-1"});
        QCOMPARE(swapped.ofClass, m_laptop);
        QCOMPARE(swapped.ofLecturer, m_projector);
        QCOMPARE(planScreens({m_laptop, m_monitor, m_projector}, {Kind::OtherScreen, "DP-2"}).ofClass, m_monitor);
        QCOMPARE(planScreens({m_laptop, m_projector}, {Kind::OtherScreen, "DP-2"}).ofClass, m_projector);
    }

    void aWindowThatReachesOntoTheProjectorIsNotPrivate() {
        const ScreenPlan plan = planScreens({m_laptop, m_projector}, {});
        QVERIFY(plan.isPrivate(m_laptop.geometry));
        QVERIFY(!plan.isPrivate(m_laptop.geometry.translated(300, 0)));
    }

    void aMirroredScreenIsNeverPrivate() {
        const ScreenPlan three = planScreens({m_laptop, m_mirror, m_monitor}, {});
        QCOMPARE(three.ofLecturer, m_monitor);
        QVERIFY(
            !planScreens({m_laptop, m_mirror, m_monitor}, {Kind::OtherScreen, "DP-2"}).isPrivate(m_laptop.geometry));
        QVERIFY(!planScreens({m_laptop, m_mirror}, {Kind::Window}).isPrivate(m_laptop.geometry));
        QVERIFY(planScreens({m_laptop}, {Kind::Window}).isPrivate(m_laptop.geometry));
    }

    void thisScreenOnlyLeavesTheProjectorAlone() {
        const ScreenPlan plan = planScreens({m_laptop, m_projector}, {Kind::ThisScreen});
        QCOMPARE(plan.kind, Kind::ThisScreen);
        QVERIFY(plan.ofClass.geometry.isEmpty() && !plan.isPrivate(m_laptop.geometry));
    }
};

QTEST_GUILESS_MAIN(TestScreenPlan)
#include "tst_screen_plan.moc"
