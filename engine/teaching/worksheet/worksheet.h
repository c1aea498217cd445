// SPDX-License-Identifier: GPL-3.0-or-later
// A run as a page to fill in: the actions in order, and their results. This data includes all answers, and
// ui/features/worksheet/worksheet_html.h hides them.
#pragma once

#include "engine/core/base/slices.h"
#include "engine/script/language/script.h"
#include "engine/teaching/questions/question.h"

#include <functional>
#include <optional>

namespace zab {

struct Worksheet {
    struct UserAction {
        SimTime time;
        Command command;
    };
    /// An election that ended with an established leader.
    struct Election {
        /// A voter's state when it began LOOKING. Its first vote is for itself, with this epoch and this zxid.
        struct Voter {
            ServerId id;
            Epoch epoch = 0, acceptedEpoch = 0;
            Zxid zxid;
        };
        int number = 0;  ///< from 1
        SimTime time;
        std::vector<Voter> voters;  ///< by id; the final vote of each is the first vote of the leader
        ServerId leader;
        Epoch epoch = 0;
        /// Whether a student can derive the leader and the epoch from the voters. If timing decided, the page gives the
        /// value.
        bool leaderFollows = false, epochFollows = false;
    };
    /// A proposal, or many that the page only counts.
    struct Write {
        int number = 0;  ///< from 1
        SimTime time;
        OpCode op = OpCode::None;
        ClientId client;  ///< 0: not known, or the leader's own
        std::string path;
        bool expires = false;  ///< the leader closes the session by itself
        /// This numbers the election of the proposing leader, unless that is the newest election.
        int olderElection = 0;
        Zxid zxid;
        std::int64_t needed = 0, counted = 0;  ///< ACKs; none is counted after the commit
        bool committed = false;
        bool zxidFollows = false, countFollows = false;  ///< A student can derive the value from earlier items.
        /// If this is positive, the item summarizes that many writes, and only its time is valid.
        std::int64_t untold = 0;
    };
    /// A question without valid options has only its text and its reveal. If the lesson has no `reveal` line, the next
    /// caption is used.
    struct Asked {
        int number = 0;       ///< from 1
        std::string context;  ///< the sentence right before it, unless that answers another question
        Question question;
    };
    /// What follows would give away a blank before it, so the student keeps it covered.
    struct Fold {};
    using Item = std::variant<UserAction, Election, Write, Asked, Fold>;

    std::string file, title, branch;
    Scenario scenario;
    std::vector<Item> items;
    /// `deliver` lines reveal the leader and its epoch, so they appear only inside a question.
    bool skipsDeliveries = false;
    SimTime end;
    bool isCut = false;       ///< The run continues after `end`.
    Phrase problem;           ///< the first line that has failed, or a broken question; with its place
    bool isBadInput = false;  ///< The problem is an invalid command, and the page ends there.

    /// This is about three pages. A question that is still open at the limit may take as many lines again.
    static constexpr int kMostLines = 130;
    static constexpr std::int64_t kMostSteps = 500'000;
    static constexpr int kMostWritesInRow = 6;
};

/// Plays the script, without its other branches, until the page is full.
Worksheet worksheetOf(const Script& script);
Slices<Worksheet> worksheetInSlices(const Script& script);

}  // namespace zab
