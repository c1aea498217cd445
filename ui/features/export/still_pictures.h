// SPDX-License-Identifier: GPL-3.0-or-later
// A still as a picture: the stage, the timeline, and the words below them.
#pragma once

#include "ui/drawing/paint/picture.h"
#include "ui/features/export/exported_run.h"
#include "ui/models/lens/view_state.h"

namespace zab {

struct Look {
    Theme theme = Theme::light();
    QSize size{1280, 720};             ///< of the stage
    int screenHeight = 720;            ///< Text in projector mode is sized for this screen height.
    std::optional<ViewState> view{};   ///< Without a value, the view is as it is when a lesson opens.
    std::optional<ViewKind> kind{};    ///< from --view
    bool showsEverything = false;      ///< from --everything
    const Batch* stepStart = nullptr;  ///< The picture is inside the step that has begun there.

    /// The view that was asked for, or the one that the user chose in the window, or the run's own.
    ViewKind kindAt(const Batch& still) const;
    Theme onScreen() const { return theme.onScreen(screenHeight); }
};

/// Draws the still as the app shows it. Two branches are side by side, or stacked in a portrait picture.
Picture stagePicture(const Batch& still, const Look& look);

/// Draws a standalone version of stagePicture() in the same size, in which the Sequence view has its result as a title.
Picture slidePicture(const Batch& still, const Look& look);

/// Draws the still's caption, options and note. The picture is as wide as the cluster view, and at least `leastLines`
/// lines high.
Picture wordsPicture(const Batch& still, const Look& look, int leastLines);

/// `whole`: the run at its end. As high as its lanes need.
Picture timelinePicture(const Batch& whole, const Batch& from, const Batch& to, const Look& look);

/// Draws the panels in rows, each with its caption. A result uses its own view, unless Look::kind asks for another.
Picture storyboardPicture(const std::vector<Panel>& panels, const Look& look);

}  // namespace zab
