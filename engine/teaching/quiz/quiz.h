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
    Election = 0,       ///< Who wins the running election?
    OpenProposal = 1,   ///< Is an open proposal kept if the leader crashes?
    StaleRead = 2,      ///< What does a client read at a server that is behind?
    Start = 3,          ///< Who leads if the stopped servers start?
    Write = 4,          ///< Does a write succeed while servers are missing or slow?
    Newcomer = 5,       ///< Does a joining server with a larger id take over?
    Sync = 6,           ///< Does a server catch up by DIFF, TRUNC or SNAP?
    LockHeir = 7,       ///< Who gets a lock next?
    Herd = 8,           ///< How many clients wake when a lock is released?
    LeaderCrash = 9,    ///< Who leads after the leader crashes?
    Ephemeral = 10,     ///< Does an ephemeral znode still exist after its client has gone?
    Watch = 11,         ///< How often is a watcher called for two changes?
    Partition = 12,     ///< Which side of a partition has a leader?
    SlowDisks = 13,     ///< Does a write wait for slow disks?
    NextZxid = 14,      ///< What is the next zxid after a change of leader?
    ReadAfterCut = 15,  ///< What does a read return after a cut, with or without sync?
    Crashes = 16,       ///< Is there a leader after several crashes?
    Applied = 17,       ///< Which trees have a write when it is committed?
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
