// SPDX-License-Identifier: GPL-3.0-or-later
// The table of known problems: how each shows in a log record, what causes it, and what to check next.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

namespace zab::real {

/// The values rank the members: a lower one is graver.
enum class Harm : std::uint8_t {
    Stops = 0,    ///< the problem stops a server or its service, or prevents a start
    Blocks = 1,   ///< the problem keeps servers from working together
    Refuses = 2,  ///< the problem affects single clients or requests
    Follows = 3,  ///< the problem accompanies many faults and even normal starts, so better explanations win
    None = 4,     ///< the record only looks like an error
};

struct KnownProblem {     // NOLINT(clang-analyzer-optin.performance.Padding): a row reads best in this order
    std::string_view id;  ///< stable, because --json prints it
    Harm harm = Harm::None;
    /// Groups joined by " & ", which must all hold. A group holds if the record has one of its phrases, which "|"
    /// separates, or with "!" in front, none of them. A phrase may be anywhere in the logger, the thread, the message,
    /// the exceptions or the top frames. A name with "@" stands for a RecordContext. " ; " separates
    /// alternatives to all of this.
    std::string_view signs;
    const char* cause = "";  ///< in the context "Incident"; if it begins with %1, that is the server
    const char* nextStep = "";
    std::string_view setting = {};
    const char* lesson = "";
    bool isVague = false;         ///< the row names no reason, so any other matching row wins
    bool mayBeInfo = false;       ///< if false, an INFO record cannot show a problem of harm Stops or Blocks
    bool needsClientLog = false;  ///< the phrases are not ZooKeeper's, so they count only with a client's lines
    /// For a pause, which is harmless unless it costs a connection: the rows that show such a loss, joined by "|".
    /// The first of them that is found decides.
    std::string_view explains = {};
    std::string_view ruledOutBy = {};       ///< a row that shows that this one is not about ZooKeeper
    const char* persistentCause = nullptr;  ///< replaces `cause` if FoundProblem::isPersistent
    /// One of these texts, which '|' separates, comes before the id of the other server in the message.
    std::string_view beforePeer = {};
};

/// Who wrote a record, and what it was doing.
struct RecordContext {
    std::string_view name;
    std::string_view phrases;  ///< any of these shows it; empty if the reader knows it in another way
};

/// The first row that fits a record wins.
const std::vector<const KnownProblem*>& knownProblems();
const KnownProblem& knownProblem(std::string_view id);
std::span<const RecordContext> recordContexts();

// The parts of the table, by subject.
std::span<const KnownProblem> hostProblems();
std::span<const KnownProblem> configurationProblems();
std::span<const KnownProblem> storageProblems();
std::span<const KnownProblem> peerProblems();
std::span<const KnownProblem> linkProblems();
std::span<const KnownProblem> requestProblems();
std::span<const KnownProblem> programProblems();
std::span<const KnownProblem> clientProblems();

}  // namespace zab::real
