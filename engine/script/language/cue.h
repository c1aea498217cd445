// SPDX-License-Identifier: GPL-3.0-or-later
// The lines of a lesson that change nothing in its run: the options of a question, and notes on a caption.
#pragma once

#include "engine/script/language/condition.h"
#include "engine/simulator/lab/view_kind.h"
#include "engine/zookeeper/zab/variants.h"

#include <string>
#include <variant>

namespace zab {

/// An answer to the question before it.
struct Option {
    /// Six options have room only if each is a name, such as "S1". ZabLab suggests no more than the usual number.
    static constexpr std::size_t kLeast = 2, kUsual = 4, kMost = 6;
    std::string text;
    std::string belief;         ///< what leads to it, if its author takes it for wrong
    Expect holds;               ///< at the reveal; without conditions: if no other option does
    bool isNeverRight = false;  ///< Its author has marked it as wrong, whatever happens in the run.
    bool operator==(const Option&) const = default;
};

/// One change of the lesson, which with its fellows makes the option before it right.
struct Try {
    enum class Kind : std::uint8_t {
        Setup,  ///< a line of the set-up
        First,  ///< a line right after the question
        Last,   ///< a line right before the reveal
        Omit,   ///< the newest such line before the reveal is left out
    } kind = Kind::First;
    std::string line;
    std::string words{};  ///< what a class is told of it; without any in all its fellows, the lines themselves
    bool operator==(const Try&) const = default;
};

/// For a student who works alone, at the question or the goal before it.
struct Hint {
    std::string text;
    bool operator==(const Hint&) const = default;
};

/// For the lecturer's own screen, at the text before it.
struct LecturerNote {
    std::string text;
    bool operator==(const LecturerNote&) const = default;
};

/// A text of the file in Simplified Chinese.
struct Translation {
    std::string english, chinese;
    bool operator==(const Translation&) const = default;
};

/// The view for the lines that follow.
struct ViewChoice {
    std::optional<ViewKind> kind;  ///< none: the view follows the action
    bool operator==(const ViewChoice&) const = default;
};

enum class Detail : std::uint8_t;

/// The details that the lines after it show as well. See ShownDetails.
struct DetailsLine {
    EnumSet<Detail> added;
    bool operator==(const DetailsLine&) const = default;
};

/// The caption before it asks the user to click the command after it.
struct Invitation {
    bool operator==(const Invitation&) const = default;
};

enum class ChallengeMove : std::uint8_t;

/// Ends the setup of a challenge. See Challenge for this line and the next five.
struct GoalLine {
    struct Way {
        Expect holds;
        SimTime lasts{};  ///< without a break
        bool operator==(const Way&) const = default;
    };
    std::string text;
    std::vector<Way> ways{};  ///< any of them wins
    bool operator==(const GoalLine&) const = default;
};
struct AllowLine {
    EnumSet<ChallengeMove> kinds;
    bool operator==(const AllowLine&) const = default;
};
struct MovesLine {
    int most = 0;
    bool operator==(const MovesLine&) const = default;
};
struct RememberLine {
    std::string text;
    bool operator==(const RememberLine&) const = default;
};
struct ImpossibleLine {
    std::string reason;
    Seal rule{};
    bool operator==(const ImpossibleLine&) const = default;
};
struct SolutionLine {
    std::string line;
    bool operator==(const SolutionLine&) const = default;
};

using Cue = std::variant<Option, Try, Hint, LecturerNote, Translation, ViewChoice, GoalLine, AllowLine, MovesLine,
                         RememberLine, ImpossibleLine, SolutionLine, DetailsLine, Invitation>;

}  // namespace zab
