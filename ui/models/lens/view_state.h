// SPDX-License-Identifier: GPL-3.0-or-later
// What is looked at in a window, as a value that a document or a moment takes along.
#pragma once

#include "engine/runs/document/outline.h"
#include "ui/models/lens/lens.h"

#include <QPointF>

#include <map>
#include <optional>
#include <vector>

namespace zab {

struct ViewState {
    /// What the timeline shows, as TimelineOptions has it.
    struct Axis {
        int measure = 0;
        std::int64_t from = 0, span = 0;
        bool operator==(const Axis&) const = default;
    };

    /// A share code has no bookmarks, so it brings the lecturer's question along. Its run goes on to the answer.
    struct Asked {
        std::string text;
        StopDetails details;  ///< The note is private, so it is never written.
        RunPlace start, cursor;
        bool operator==(const Asked&) const = default;
    };

    Selection selection;
    ServerId treeServer{1};
    bool pings = false;
    std::vector<ClientId> opened;
    std::map<int, QPointF> moved;  ///< as StageOptions has them; written to a thousandth
    std::string followed;          ///< the znode that every server shows
    std::string view;              ///< the one that the user has chosen: "tree"; empty: whichever the run needs
    std::string panel;             ///< in the bottom drawer: "timeline"; empty: the drawer is closed
    std::string entry;             ///< the id of the study guide's entry that has opened the run
    std::string courses;           ///< Only a journal has these, as course_text.h writes them.
    std::string votes;             ///< These are the votes on claims. A share code has none.
    bool details = false;          ///< the details drawer is open
    bool showsEverything = false;  ///< also the details that the lesson leaves out
    std::optional<Axis> axis;
    std::optional<Asked> asked;
    std::set<ServerId> cleared;  ///< see StageOptions::cleared

    bool operator==(const ViewState&) const = default;
};

/// "select server server S3 pings open C1 panel timeline"; never empty.
std::string formatView(const ViewState& view);
/// What it does not know is passed over, and so is whoever is not among `servers`: a later release may say more.
ViewState parseView(const std::string& words, int servers);

}  // namespace zab
