// SPDX-License-Identifier: GPL-3.0-or-later
// All that is known of a branch beside its run: whose it is, and what a person has added to it.
#pragma once

#include "engine/core/base/event.h"
#include "engine/core/base/phrase.h"
#include "engine/runs/compare/variation.h"
#include "engine/simulator/world/command.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace zab {

struct Script;

/// A run's position: the number of steps taken, and the time, which may be later than the last step.
struct RunPlace {
    std::int64_t step = 0;
    SimTime time;
    auto operator<=>(const RunPlace&) const = default;
};

struct Bookmark {
    RunPlace at;
    std::string note;
    bool operator==(const Bookmark&) const = default;
};

/// What the lecturer has chosen or written for one result. An empty text leaves that part as ZabLab has it.
struct ResultChoice {
    RunPlace at;                                   ///< The result's verdict was reached here.
    std::string topic = {}, line = {}, view = {};  ///< A line of What changed? narrows its topic to that line.
    std::string title = {}, answer = {};

    bool isEdited() const { return !title.empty() || !answer.empty(); }
    bool hasOwnAnswer() const { return !answer.empty(); }
    bool operator==(const ResultChoice&) const = default;
};

/// The opened lesson, a branch of one's own that has left it, or an ensemble of one's own beside it.
struct BranchInfo {
    static constexpr int kLesson = 0, kNone = -1;
    static constexpr std::size_t kMostActions = 3;
    /// A command of a person.
    struct UserAction {
        std::int64_t step = 0;  ///< the number of steps before it
        std::string line;
        std::shared_ptr<const Command> command{};  ///< what the line says; null if a stored line cannot be parsed
        SimTime time{};                            ///< known only in a TakenAction
        bool operator==(const UserAction& other) const { return step == other.step && line == other.line; }
    };
    int id = kLesson;
    std::shared_ptr<const Script> script;
    int parent = kNone;  ///< whose future it is; none for the lesson, an ensemble of one's own, and a branch of a
                         ///< lesson that is closed
    EventId leftAt = kNoEvent;   ///< a branch: so many events it shares with the run that it has left ...
    int text = 0;                ///< ... and so many of its texts,
    SimTime leftTime;            ///< ... up to this time
    SimTime end;                 ///< how far it has been played
    std::vector<Phrase> broken;  ///< where and why questions of its script have no answer
    std::string name,
        note;  ///< as a person has written them; without a name: its script's `branch`, its variation, or what was done
    std::optional<Variation> variation;  ///< of its parent
    std::vector<UserAction> deeds;       ///< since it has left its parent: the first and the newest, oldest first
    std::string path;                    ///< of the last call that a person has made
    bool tells = false;                  ///< it is its script's own history, and that has texts
    bool kept = false;                   ///< it stays until it is pruned
    bool wasLesson = false;              ///< it was the lesson, and has stayed when another one was opened
    std::vector<Bookmark> bookmarks;     ///< in the order of the run, at most one for a step
    std::map<std::int64_t, std::vector<int>> votes;  ///< for each option, by the step of the question
    std::vector<ResultChoice> choices;  ///< These are in the order of the run, and cover the past that it shares.
    /// Undo returns to this place in the parent if the branch's first action went back in time.
    std::optional<RunPlace> rewoundFrom;
    bool repeatsParent = false;  ///< That action then repeated the parent's actions up to there.

    /// A person has put something into it that no script has.
    bool hasWork() const { return kept || !deeds.empty() || !bookmarks.empty() || !votes.empty() || !choices.empty(); }
    bool operator==(const BranchInfo&) const = default;
};

/// One click or key of the user, with all the commands that it gave. Undo removes it as a whole.
struct TakenAction {
    RunPlace before;
    bool startsBranch = false;
    BranchInfo::UserAction last{};  ///< the command that names it
    bool operator==(const TakenAction&) const = default;
};
/// Oldest first. Shared, so that a frame costs the same however many there are.
using TakenActions = std::shared_ptr<const std::vector<TakenAction>>;

}  // namespace zab
