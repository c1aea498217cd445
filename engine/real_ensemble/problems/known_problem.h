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
    Stops = 0,    ///< it ends a server or its service, or keeps it from starting
    Blocks = 1,   ///< it keeps servers apart
    Refuses = 2,  ///< it concerns single clients or requests
    Follows = 3,  ///< it accompanies many faults and even a normal start, so it counts only if nothing explains more
    None = 4,     ///< it only looks like an error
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
    bool isVague = false;         ///< it names no reason, so any other row that fits goes first
    bool mayBeInfo = false;       ///< otherwise a record at that level shows nothing as grave as Stops or Blocks
    bool needsClientLog = false;  ///< its words are not ZooKeeper's, so they count only beside a client's lines
    /// For a pause, which is harmless unless it costs a connection: the rows that show such a loss, joined by "|".
    /// The first of them that is found decides.
    std::string_view explains = {};
    std::string_view ruledOutBy = {};  ///< a row that shows that this one is not about ZooKeeper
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
