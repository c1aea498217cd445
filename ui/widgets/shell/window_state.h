// SPDX-License-Identifier: GPL-3.0-or-later
// What the window is doing, as one value, and the layout as a pure function of it.
#pragma once

#include <QSize>

#include <cstdint>
#include <string>

namespace zab {

/// The fields are independent: a question can be open in a comparison while presenting.
struct WindowState {
    bool isHome = false;     ///< a page is shown instead of the run: Home, or one of the next two
    bool isGuide = false;    ///< that page is the study guide
    bool isPathEnd = false;  ///< that page ends a path
    bool isEntryPicked =
        false;              ///< The user has picked the study guide's entry, which is no longer just a search result.
    bool presents = false;  ///< The user has chosen Present; see isPresenting().
    bool hasPresenterView = false;
    QSize classSize = {};  ///< The class window has this size, or would have. Empty: the class sees this window.
    bool isScreenPrivate = false;  ///< Only the lecturer sees the screen that this window is on.
    bool isBlank = false;
    bool wantsToStudy = false;  ///< the user's setting; see studies()
    bool testsSelf = false;     ///< The course is one for a single student, whatever that setting is.
    bool isRunOfGuide = false;  ///< The study guide has opened the run, which is then shown like a lesson.
    bool hasPhones = false;     ///< Students can vote on their phones.
    bool followsLesson = false;
    bool isOfCourse = false;         ///< The run is a lesson, a claim, a challenge, or a branch of one.
    bool isOnPath = false;           ///< The lesson is a stop of the two hours, a problem, or what follows them.
    bool isProblem = false;          ///< The lesson is a problem.
    bool isStory = false;            ///< The lesson is a story, on a path or not.
    bool hasDetailsLeftOut = false;  ///< The lesson hides some details; see showsEverything().
    bool wantsEverything = false;    ///< the user's setting
    bool hasQuestion = false;
    bool hasOwnOptions = false;   ///< A question of the lecturer's shows its options.
    bool hasClaim = false;        ///< The walk through the study note offers its three grades as options.
    bool hasOnePlot = false;      ///< The Plots panel shows a single plot, which then fills the picture's place.
    bool hasOnlySummary = false;  ///< real logs are shown that have no history to draw or to play
    // Panel ids; empty for none.
    std::string chosenView = {}, neededView = {};  ///< The user picks the first, and the run the second.
    std::string heldView = {};                     ///< Auto stays there for the action that was made in it.
    std::string sideDrawer = {}, bottomDrawer = {};
    QSize size{1366, 768};
    int textPercent = 100;  ///< While presenting, this is the size for the class.
    int deskTextPercent = 100;
    int realServers = 0;  ///< of a real ensemble, if one is shown

    bool hasClassWindow() const { return (presents || hasPresenterView) && !classSize.isEmpty(); }
    /// The class is watching, either this window in full screen or the class window.
    bool isPresenting() const { return presents || hasClassWindow(); }
    bool hasClass() const { return presents || hasPresenterView || hasPhones; }
    /// Studying alone is suspended in front of a class.
    bool studies() const { return (wantsToStudy || testsSelf) && !hasClass(); }
    /// The study guide's answers use all of ZooKeeper's terms, so its runs leave nothing out.
    bool showsEverything() const { return !hasDetailsLeftOut || wantsEverything || isRunOfGuide; }
    /// A lesson's motion leads to what a newcomer has to see, but a problem has given its verdict before it.
    bool mustWatch() const { return (isOnPath || isStory) && !showsEverything() && !isProblem; }
    /// Such a story has no buttons for Why? and Try it, so that each of its screens asks for only one thing.
    bool isPlainStory() const { return isStory && !showsEverything(); }
    bool operator==(const WindowState&) const = default;
};

struct WindowLayout {
    bool home = false, guide = false, pathEnd = false;  ///< The last two imply `home`.
    bool fullScreen = false, hasClassWindow = false;    ///< These two ways of presenting exclude each other.
    bool holdsClassPicture = false;  ///< The lecturer is on a private page, so the class keeps its last picture.
    bool isQuiet = false;            ///< A newcomer sees only the controls that lead through the lesson.
    bool hasViewTabs = true;         ///< Otherwise, one menu offers the views, and the title gets the room.
    bool hasMessageRow = false;      ///< Messages have a row of their own below the view.
    int messageRowPixels = 0;        ///< That row keeps this height even while it is empty.
    bool isUpright = false;          ///< what is usually side by side is stacked
    bool isPhone = false;            ///< controls that are not needed for a lesson are left out
    bool isSmall = false;       ///< This is a phone held either way: one button has the menus, and dialogs fill it.
    bool isSideways = false;    ///< Such a screen is too low for the caption bar below the view, so it is beside it.
    bool hasRun = true;         ///< the views and the caption bar; without them, the side drawer fills the window
    bool hasPicture = true;     ///< A phone has no room for both, so it shows an open drawer instead.
    bool hasWideStrip = false;  ///< The request buttons need not shrink, whichever others appear.
    bool menuBar = false, topBar = false;
    bool actionStrip = false, options = false, presenterStrip = false, presenterNotes = false;
    std::string view, sideDrawer, bottomDrawer;
    int textPixels = 14;         ///< of the frame's buttons; its other sizes are multiples of this
    int stripTextPixels = 14;    ///< smaller while presenting, and beside a drawer
    int controlTextPixels = 14;  ///< smaller while presenting, because the controls are not for the class
    int panelTextPixels = 14;    ///< Panels and pages use this size, which is large while presenting.
    int classTextPixels = 0;     ///< The class window enlarges the panels' text to this size.
    QSize classRoom = {};        ///< A panel of this size would fill the class window.
    int optionPixels = 0;        ///< This is the height of an option where they are stacked.
    int sideWidth = 0;           ///< This is the side drawer's width, or its height when it is below the view.
    int bottomHeight = 0;

    bool isPresenting() const { return fullScreen || hasClassWindow; }
    bool stacksOptions() const { return isUpright || isSideways; }
    bool operator==(const WindowLayout&) const = default;
};

inline constexpr const char* kDefaultView = "overview";

WindowLayout layoutFor(const WindowState& state);

}  // namespace zab
