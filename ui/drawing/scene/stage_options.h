// SPDX-License-Identifier: GPL-3.0-or-later
// What a person chose about how the stage is shown; no fact about the world is in here.
#pragma once

#include "engine/script/language/attempt.h"
#include "engine/script/language/shown_details.h"
#include "engine/teaching/questions/evidence.h"
#include "ui/words/details/client_story.h"
#include "ui/words/narration/step_caption.h"
#include "ui/drawing/scene/shapes.h"

#include <QHash>
#include <QPointF>
#include <QString>

#include <map>
#include <memory>
#include <optional>
#include <vector>
#include <set>

namespace zab {

struct Differences;

/// A rule that is switched off in this run, or a defect that it has: a broken seal.
struct StageVariant {
    std::string name;   ///< as in a script: "fsync-before-ack"
    QString word;       ///< what stands on the stage: the name, with the release behind a defect
    bool operator==(const StageVariant&) const = default;
};

/// The run as it was before a click on the picture went back in it.
struct RunAhead {
    std::shared_ptr<const ClusterView> cluster;
    Trace trace;
};

struct StageOptions {
    bool words = true;                     ///< names, states and tooltips too: needless where the picture is only painted
    bool hidePings = true;
    bool powerButtons = false;             ///< for a picture that can be clicked
    std::optional<Attempt> attempt;        ///< buttons for the moves that it does not allow are left out
    ShownDetails details;                  ///< Views ask ViewInput::shows().
    bool isQuiet = false;                  ///< The picture has no controls besides its power buttons.
    std::shared_ptr<const Command> invited;   ///< The button with this command glows.
    bool picksSenders = false;             ///< A click on an idle client or a znode offers requests, and opens no drawer.
    bool stepByVote = false;               ///< Next stops at each vote
    bool isInsideStep = false;             ///< The picture is only passed through, so it has the messages that would crowd one at rest.
    bool isFile = false;                   ///< nobody can scroll it
    double lostWidth = 0;                  ///< pixels that a drawer has taken; sizes go by the width without it
    std::optional<EventId> sequenceStart;  ///< where the Sequence view is scrolled to; none: it follows the run
    bool isUnfolded = false;               ///< The Sequence view was unfolded from the clients' history, and covers its span.
    std::shared_ptr<const RunAhead> ahead;   ///< the Sequence view and the chart keep showing it; null: the run ends now
    std::map<int, QPointF> moved;          ///< dragged servers: centre as a fraction (0..1) of the stage
    std::map<int, QString> reasons;        ///< server id -> why it refused to start or ended, in short
    std::vector<ClientId> opened;          ///< clients whose threads the Tree view shows, the newest last
    std::map<int, ClientStory> stories;    ///< client id -> what the trace tells of it; of the opened ones
    std::vector<StageVariant> variants;    ///< none: the run keeps to every rule
    std::vector<std::string> paths;        ///< znodes of which each server shows what it holds
    std::shared_ptr<const Differences> differences;   ///< to the future on the other stage; null: nothing is compared
    std::vector<Evidence::Spot> evidence;  ///< what has decided the question whose answer is shown
    std::vector<Evidence::Spot> named;     ///< what the explanation in the details drawer speaks of
    std::vector<Evidence::Spot> highlights;   ///< See Progress::highlights.
    QString result;                        ///< See resultInsteadOfStep(). The views read only the names in it.
    ConditionBadge badge;
    bool bannerBeside = false;             ///< that one has variants: this one keeps their row free
    std::set<ServerId> cleared;            ///< These are left out while they are off and not members.
    ServerId treeServer{1};                ///< whose tree the Tree view shows
    std::optional<QPointF> treePan;        ///< pixels of a large tree that are left of and above the view; none: it follows the run
    int treeZoom = 0;                      ///< 0: as much detail as fits; -1: all of it; 1 and 2: less
    std::set<std::string> toggled;         ///< see HitKind::Toggle
    HitTarget selected;
    HitTarget hovered;
    HitTarget inMenu;                      ///< It looks selected while its context menu is open.
};

}  // namespace zab
