// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/window_state.h"

#include <algorithm>

namespace zab {
namespace {

int textPixelsFor(QSize window, int percent, bool isForClass) {
    constexpr int kSmallest = 14;
    constexpr int kLettersAcross = 48;  // the top bar and the action strip need this many
    const int normal = std::max(kSmallest, isForClass ? (window.height() + 39) / 40 : window.height() / 64);
    return std::max(kSmallest, std::min(normal * percent / 100, window.width() / kLettersAcross));
}

void chooseTextSizes(const WindowState& state, WindowLayout& layout) {
    layout.textPixels = layout.panelTextPixels = textPixelsFor(state.size, state.textPercent, layout.isPresenting());
    if (!layout.hasClassWindow) return;
    layout.textPixels = textPixelsFor(state.size, state.deskTextPercent, false);
    layout.classTextPixels = textPixelsFor(state.classSize, state.textPercent, true);
    layout.classRoom = state.classSize * layout.panelTextPixels / layout.classTextPixels;
}

int sideWidthFor(QSize window, int textPixels) {
    // The view needs a width of 44 times the text size, or it would have to draw everything smaller.
    const int spare = window.width() - 46 * textPixels;
    return std::min({25 * textPixels, window.width() * 2 / 5, std::max(spare, 20 * textPixels)});
}

}  // namespace

WindowLayout layoutFor(const WindowState& state) {
    WindowLayout layout;
    layout.hasClassWindow = state.hasClassWindow();
    layout.fullScreen = state.presents && !layout.hasClassWindow;
    chooseTextSizes(state, layout);
    layout.guide = state.isHome && state.isGuide;
    layout.pathEnd = state.isHome && state.isPathEnd && !layout.guide;
    layout.home = layout.guide || layout.pathEnd || (state.isHome && !layout.fullScreen);
    const bool isPageForClass = layout.pathEnd || (layout.guide && state.isEntryPicked);
    layout.holdsClassPicture = layout.hasClassWindow && layout.home && !isPageForClass;
    layout.isUpright = state.size.height() > state.size.width() && state.size.width() < 70 * layout.textPixels;
    const bool isNarrow = state.size.width() < 43 * layout.textPixels;
    const bool hasRoomSideways = state.size.width() >= std::max(38 * layout.textPixels, state.size.height());
    layout.isPhone = isNarrow && !hasRoomSideways;
    constexpr int kLeastHeightOfDesktop = 450;
    layout.isSmall = isNarrow || state.size.height() < kLeastHeightOfDesktop;
    layout.isSideways = layout.isSmall && !layout.isPhone && !layout.fullScreen;
    layout.menuBar = !layout.fullScreen && !layout.isSmall;
    if (layout.home) return layout;

    const bool setsUp = state.sideDrawer == "ensemble";
    layout.topBar = !layout.fullScreen && !setsUp;
    layout.hasViewTabs = !layout.isSmall && (!state.isOfCourse || state.wantsEverything);
    layout.controlTextPixels = layout.fullScreen ? std::max(13, state.size.height() / 72) : layout.textPixels;
    layout.isQuiet = (state.isOnPath || state.isStory) && !state.showsEverything();
    layout.hasMessageRow = state.followsLesson || layout.isQuiet;
    const bool isTall = state.size.height() >= (layout.isPhone ? 52 : 36) * layout.textPixels;
    layout.optionPixels = isTall ? layout.textPixels * 16 / 5 : layout.textPixels * 20 / 7;
    if (layout.hasMessageRow && isTall && state.bottomDrawer.empty())
        layout.messageRowPixels = layout.isPhone ? layout.textPixels * 5 : layout.textPixels * 2 + 24;
    layout.actionStrip = !state.followsLesson && !layout.isQuiet && !setsUp;
    layout.options = state.hasQuestion || state.hasClaim || state.hasOwnOptions;
    layout.presenterNotes = state.hasPresenterView && layout.hasClassWindow && state.isScreenPrivate;
    layout.presenterStrip = state.hasPresenterView && !layout.presenterNotes;
    layout.view = !state.chosenView.empty() ? state.chosenView : state.heldView;
    if (layout.view.empty()) layout.view = state.neededView;
    if (layout.view.empty()) layout.view = kDefaultView;
    if (layout.isSmall && layout.view == "all") layout.view = "writes";  // Nobody could read All there.
    layout.sideDrawer = state.sideDrawer;
    layout.bottomDrawer = state.bottomDrawer;
    if (state.hasOnlySummary) {
        layout.hasRun = layout.actionStrip = false;
        layout.sideDrawer = "summary";
        layout.bottomDrawer.clear();
    }
    const bool plotFills =
        state.hasOnePlot && layout.bottomDrawer == "plot" && layout.sideDrawer.empty() && !layout.hasClassWindow;
    layout.hasPicture = !plotFills && (!layout.isSmall || (layout.sideDrawer.empty() && layout.bottomDrawer.empty()));
    if (layout.isSmall && !layout.sideDrawer.empty()) layout.bottomDrawer.clear();
    layout.sideWidth = sideWidthFor(state.size, layout.textPixels);
    if (layout.hasClassWindow)
        layout.sideWidth = std::min(sideWidthFor(layout.classRoom, layout.panelTextPixels), state.size.width() * 2 / 5);
    if (layout.isUpright) layout.sideWidth = state.size.height() / 3;
    constexpr int kLettersOfStrip = 84;
    layout.stripTextPixels = std::clamp(state.size.width() / kLettersOfStrip, 12, layout.controlTextPixels);
    layout.hasWideStrip = state.size.width() >= kLettersOfStrip * layout.stripTextPixels;
    // Beside a class window, the laptop's picture has to share its height with more bars.
    layout.bottomHeight = state.size.height() * (layout.hasClassWindow ? 33 : 36) / 100;
    // A real ensemble's timeline has no packets between its lanes, and no lanes for clients.
    if (state.realServers > 0)
        layout.bottomHeight =
            std::min(layout.bottomHeight, (8 + 2 * std::max(3, state.realServers)) * layout.panelTextPixels);
    return layout;
}

}  // namespace zab
