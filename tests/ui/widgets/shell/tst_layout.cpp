// SPDX-License-Identifier: GPL-3.0-or-later
// layoutFor(): which parts of the frame each state of the window shows, and how large.
#include "ui/widgets/shell/window_state.h"

#include <QtTest>

using namespace zab;

namespace {

QString shownParts(const WindowLayout& layout) {
    const std::pair<bool, const char*> parts[] = {
        {layout.home, "home"},
        {layout.fullScreen, "fullScreen"},
        {layout.menuBar, "menus"},
        {layout.topBar, "top"},
        {layout.actionStrip, "actions"},
        {layout.options, "options"},
        {layout.presenterStrip, "presenter"},
        {layout.presenterNotes, "notes"},
        {layout.hasClassWindow, "class"},
    };
    QStringList shown;
    for (const auto& [isShown, name] : parts)
        if (isShown) shown << name;
    if (!layout.view.empty()) shown << "view=" + QString::fromStdString(layout.view);
    if (!layout.sideDrawer.empty()) shown << "side=" + QString::fromStdString(layout.sideDrawer);
    if (!layout.bottomDrawer.empty()) shown << "bottom=" + QString::fromStdString(layout.bottomDrawer);
    return shown.join(' ');
}

}  // namespace

class TestLayout : public QObject {
    Q_OBJECT

private slots:
    void eachStateShowsItsParts_data() {
        QTest::addColumn<WindowState>("state");
        QTest::addColumn<QString>("parts");
        const auto row = [](const char* name, const WindowState& state, const char* parts) {
            QTest::newRow(name) << state << parts;
        };
        row("sandbox", {}, "menus top actions view=overview");
        row("lesson", {.followsLesson = true}, "menus top view=overview");
        row("question", {.followsLesson = true, .hasQuestion = true}, "menus top options view=overview");
        row("home", {.isHome = true}, "home menus");
        row("home covers the run",
            {.isHome = true, .hasPresenterView = true, .hasQuestion = true, .sideDrawer = "details"}, "home menus");
        row("presenting a lesson", {.presents = true, .followsLesson = true}, "fullScreen view=overview");
        row("presenting the sandbox", {.presents = true}, "fullScreen actions view=overview");
        row("presenting a question", {.presents = true, .followsLesson = true, .hasQuestion = true},
            "fullScreen options view=overview");
        row("home is never presented", {.isHome = true, .presents = true}, "fullScreen actions view=overview");
        row("presenter on one screen", {.presents = true, .hasPresenterView = true, .followsLesson = true},
            "fullScreen presenter view=overview");
        constexpr QSize kProjector(1024, 768);
        row("a projector that is not used", {.classSize = kProjector}, "menus top actions view=overview");
        row("presenting on a projector", {.presents = true, .classSize = kProjector, .isScreenPrivate = true},
            "menus top actions class view=overview");
        row("presenter on two screens", {.hasPresenterView = true, .classSize = kProjector, .isScreenPrivate = true},
            "menus top actions notes class view=overview");
        row("presenter on the class's screen", {.hasPresenterView = true, .classSize = kProjector},
            "menus top actions presenter class view=overview");
        row("home on the laptop", {.isHome = true, .presents = true, .classSize = kProjector}, "home menus class");
        row("the run needs a view", {.followsLesson = true, .neededView = "locks"}, "menus top view=locks");
        row("the user's view wins", {.followsLesson = true, .chosenView = "tree", .neededView = "locks"},
            "menus top view=tree");
        row("drawers", {.followsLesson = true, .sideDrawer = "details", .bottomDrawer = "event"},
            "menus top view=overview side=details bottom=event");
        row("drawers while presenting",
            {.presents = true, .followsLesson = true, .sideDrawer = "details", .bottomDrawer = "event"},
            "fullScreen view=overview side=details bottom=event");
    }
    void eachStateShowsItsParts() {
        QFETCH(WindowState, state);
        QTEST(shownParts(layoutFor(state)), "parts");
    }

    void sizesFollowTheWindowAndTheText_data() {
        QTest::addColumn<WindowState>("state");
        QTest::addColumn<int>("text");
        QTest::addColumn<int>("side");
        QTest::addColumn<int>("bottom");
        QTest::newRow("1366x768") << WindowState{} << 14 << 350 << 276;
        QTest::newRow("1920x1080") << WindowState{.size = {1920, 1080}} << 16 << 400 << 388;
        QTest::newRow("never under 14 px") << WindowState{.size = {640, 480}} << 14 << 256 << 172;
        QTest::newRow("presenting: 1/40 of the height") << WindowState{.presents = true} << 20 << 446 << 276;
        QTest::newRow("presenting at 1920x1080")
            << WindowState{.presents = true, .size = {1920, 1080}} << 27 << 675 << 388;
        QTest::newRow("large text") << WindowState{.textPercent = 150} << 21 << 420 << 276;
        QTest::newRow("as large as fits across")
            << WindowState{.size = {960, 540}, .textPercent = 200} << 20 << 384 << 194;
    }
    void sizesFollowTheWindowAndTheText() {
        QFETCH(WindowState, state);
        const WindowLayout layout = layoutFor(state);
        QTEST(layout.textPixels, "text");
        QTEST(layout.sideWidth, "side");
        QTEST(layout.bottomHeight, "bottom");
    }

    void nobodyStudiesAloneInFrontOfAClass() {
        QVERIFY(!WindowState().studies());
        QVERIFY((WindowState{.wantsToStudy = true}.studies()));
        QVERIFY(!(WindowState{.presents = true, .wantsToStudy = true}.studies()));
        QVERIFY(!(WindowState{.hasPresenterView = true, .wantsToStudy = true}.studies()));
    }
};

QTEST_GUILESS_MAIN(TestLayout)
#include "tst_layout.moc"
