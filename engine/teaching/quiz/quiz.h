// SPDX-License-Identifier: GPL-3.0-or-later
// Generates a multiple-choice question about the current state of a run.
#pragma once

#include "engine/script/language/script.h"
#include "engine/teaching/questions/wording.h"

#include <array>
#include <variant>
#include <vector>

namespace zab {

struct PlayedRun;

/// The values rank the kinds: a kind that needs a rarer state has a lower value, and is tried first.
enum class QuizKind : std::uint8_t {
    Election = 0,       ///< who wins the one that is running
    OpenProposal = 1,   ///< is it kept if the leader crashes
    StaleRead = 2,      ///< what does a client read at a server that is behind
    Start = 3,          ///< who leads if servers that are down start
    Write = 4,          ///< does it succeed, with servers missing or slow
    Newcomer = 5,       ///< does a larger id take over
    Sync = 6,           ///< DIFF, TRUNC or SNAP
    LockHeir = 7,       ///< who gets a lock
    Herd = 8,           ///< how many does its release wake
    LeaderCrash = 9,    ///< who leads next
    Ephemeral = 10,     ///< is it there after its client has gone
    Watch = 11,         ///< how often is the watcher called for two changes
    Partition = 12,     ///< which side has a leader
    SlowDisks = 13,     ///< does a write wait for them
    NextZxid = 14,      ///< after a change of leader
    ReadAfterCut = 15,  ///< with or without sync
    Crashes = 16,       ///< is there a leader after them
    Applied = 17,       ///< which trees have a write at its commit
    Count_ = 18,
};

struct QuizAttempt {
    /// These limits are in characters. Longer texts cannot be read from the back row.
    static constexpr std::size_t kLongestQuestion = 115, kLongestOption = 42, kLongestSentence = 125;
    /// A question must reach its reveal within this many steps. With dozens of clients or hundreds of open calls, a
    /// step takes longer and counts as several.
    static constexpr std::int64_t kMostSteps = 4'000;
    enum class Outcome : std::uint8_t {
        Asked,
        Unfit,    ///< The kind does not apply now, its answer is on the screen, or it takes too many steps.
        Unclear,  ///< The dry run found no true reason, no plausible wrong option, or no wording that is short enough.
        Chance,   ///< another seed gives another answer
    } outcome = Outcome::Unfit;
    std::vector<Statement> statements;  ///< if Asked: from `ask` to `reveal` and `because`, for ScriptPlayer::goOnWith
    std::int64_t steps = 0;             ///< This is an upper bound on the steps that all copies have played.
};

/// Tries to make one question of that kind. `variation` chooses the servers, the actions and the order of options, so
/// the same value gives the same question. This plays one copy of the run, and then questionAt() checks the result.
QuizAttempt quizOf(const PlayedRun& run, QuizKind kind, std::uint64_t variation, const Wording& wording);

/// Chooses the kind, and remembers what it has asked.
class QuizMaker {
public:
    /// No further kind is tried after so many steps.
    static constexpr std::int64_t kMostSteps = 60'000;

    /// Returns a question, or one sentence that tells the user what to do first. Kinds that fit only a brief state are
    /// tried first, and then the kind that was asked longest ago.
    std::variant<std::vector<Statement>, Phrase> ask(const PlayedRun& run, const Wording& wording);

private:
    /// This has the turn in which each kind was last asked, from 1, or 0 if it was not.
    std::array<std::uint64_t, static_cast<std::size_t>(QuizKind::Count_)> m_askedAt{};
    std::uint64_t m_turn = 0;
    std::uint64_t m_inputs = 0;  ///< This is the number of inputs that the world had processed at the last turn.
};

}  // namespace zab
