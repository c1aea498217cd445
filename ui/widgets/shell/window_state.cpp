// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/window_state.h"

#include <algorithm>

namespace zab {
namespace {

int frameTextPixels(const WindowState& state) {
    constexpr int kSmallest = 14;
    constexpr int kLettersAcross = 48;  // the top bar and the action strip need this many
    const int height = state.size.height();
    const int normal = std::max(kSmallest, state.presents ? (height + 39) / 40 : height / 64);
    return std::max(kSmallest, std::min(normal * state.textPercent / 100, state.size.width() / kLettersAcross));
}

}  // namespace

WindowLayout layoutFor(const WindowState& state) {
    WindowLayout layout;
    layout.textPixels = frameTextPixels(state);
    layout.guide = state.isHome && state.isGuide;
    layout.pathEnd = state.isHome && state.isPathEnd && !layout.guide;
    layout.home = layout.guide || layout.pathEnd || (state.isHome && !state.presents);
    layout.isUpright = state.size.height() > state.size.width() && state.size.width() < 70 * layout.textPixels;
    layout.isPhone = state.size.width() < 43 * layout.textPixels;
    layout.fullScreen = state.presents;
    layout.menuBar = !state.presents;
    if (layout.home) return layout;

    layout.topBar = !state.presents;
    layout.controlTextPixels = state.presents ? std::max(13, state.size.height() / 72) : layout.textPixels;
    layout.isQuiet = (state.isOnPath || state.isStory) && !state.showsEverything();
    layout.hasMessageRow = state.followsLesson;
    const bool hasRoomToSpare = state.bottomDrawer.empty() && state.size.height() >= 36 * layout.textPixels;
    if (layout.hasMessageRow && hasRoomToSpare)
        layout.messageRowPixels = layout.isPhone ? layout.textPixels * 5 : layout.textPixels * 2 + 24;
    layout.actionStrip = !state.followsLesson;
    layout.options = state.hasQuestion;
    layout.presenterStrip = state.presenter == WindowState::Presenter::Strip;
    layout.view = !state.chosenView.empty() ? state.chosenView : state.heldView;
    if (layout.view.empty()) layout.view = state.neededView;
    if (layout.view.empty()) layout.view = kDefaultView;
    layout.sideDrawer = state.sideDrawer;
    layout.bottomDrawer = state.bottomDrawer;
    if (state.hasOnlySummary) {
        layout.hasRun = layout.actionStrip = false;
        layout.sideDrawer = "summary";
        layout.bottomDrawer.clear();
    }
    layout.sideWidth = std::min(25 * layout.textPixels, state.size.width() * 2 / 5);
    // The view needs a width of 44 times the text size, or it would have to draw everything smaller.
    const int spare = state.size.width() - 46 * layout.textPixels;
    layout.sideWidth = std::min(layout.sideWidth, std::max(spare, 20 * layout.textPixels));
    if (layout.isUpright) layout.sideWidth = state.size.height() / 3;
    constexpr int kLettersOfStrip = 84;
    layout.stripTextPixels = std::clamp(state.size.width() / kLettersOfStrip, 12, layout.controlTextPixels);
    layout.hasWideStrip = state.size.width() >= kLettersOfStrip * layout.stripTextPixels;
    layout.bottomHeight = state.size.height() * 36 / 100;
    // A real ensemble's timeline has no packets between its lanes, and no lanes for clients.
    if (state.realServers > 0)
        layout.bottomHeight =
            std::min(layout.bottomHeight, (8 + 2 * std::max(3, state.realServers)) * layout.textPixels);
    return layout;
}

}  // namespace zab
