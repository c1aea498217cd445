// SPDX-License-Identifier: GPL-3.0-or-later
// A stretch of lines that one server wrote in one go. A log is read in pieces, because who wrote a piece and where it
// belongs may only show later, or in another file.
#pragma once

#include "engine/real_ensemble/logs/fact_drafts.h"

#include <deque>
#include <string_view>

namespace zab::real {

/// A gap of at least one default tick becomes a Silence.
constexpr WallTime kShortestSilence = 2000;

struct LogPiece {
    MyId id = kNoServer;
    Evidence identity;
    std::size_t serial = 0;  ///< from 1, in the order of the input
    /// Holds the logged id if another host used that id at the same time. The piece then gets a placeholder id.
    struct Twin {
        MyId id = kNoServer;
        Evidence evidence;
    };
    std::optional<Twin> twinOf;
    std::string file, origin;
    std::size_t source = 0;  ///< equal for pieces of the same file and origin with no divider between them
    std::string release;
    bool hasZone = true, isStandalone = false;
    bool isMerged = false;   ///< other servers' lines stand between its own
    bool isGivenUp = false;  ///< its lines may be those of several servers
    WallTime firstStamp = 0, lastStamp = 0;
    WallTime movedBy = 0;           ///< This has been added to all its stamps, because a clock went back earlier.
    std::optional<ClockJump> jump;  ///< just before its first line
    LineRef firstLine;
    std::int64_t records = 0, lastNumber = 0;
    std::string lastText;  ///< not yet a SourceLine, since nearly every line replaces it
    FactDrafts drafts;
    std::vector<LogFact> facts;  ///< made of the drafts once all input is read

    LineRef lastLine() const;
};

using LogPieces = std::deque<LogPiece>;

constexpr std::size_t kLongestQuote = 1000;
/// Not inline: where GCC knows a limit for the size, it copies with an instruction that is slow to start.
[[gnu::noinline]] void appendBytes(std::string& result, std::string_view bytes);
/// Valid UTF-8 without control characters other than tabs, and cut after kLongestQuote bytes.
std::string quotableText(std::string_view text);
void appendQuotable(std::string& result, std::string_view text);
LineRef quoteLogLine(const std::string& file, std::int64_t number, std::string_view text);
/// Two copies of one log, such as a file and the console, have lines of the same millisecond.
bool sharesAStamp(const LogPiece& a, const LogPiece& b);
/// Whether two facts say the same, at whatever time and in whatever form. A client's port does not count.
bool saysTheSame(const LogFact& a, const LogFact& b);
bool saysTheSame(const FactValues& a, std::string_view textOfA, const FactValues& b, std::string_view textOfB);
std::string_view addressWithoutPort(std::string_view address);

constexpr WallTime kRepeatedHour = 3'600'000;
/// Whether stamps that go back so far, to that time, look like the end of daylight saving time.
bool fitsDaylightSaving(WallTime to, WallTime back);
/// Finds where a clock went back within a file, and moves the pieces behind that place forward.
void undoClockJumps(LogPieces& pieces);
/// Returns the lines at which time may have gone back, beyond what undoClockJumps() has corrected.
std::vector<LineRef> doubtsAboutTime(const LogPieces& pieces);
/// Also moves the later files of each such server. The pieces must have their ids.
void moveFilesBehindClockJumps(LogPieces& pieces);
/// Gives an id to each piece that did not log one: that of its neighbors, of its name, or a stand-in.
void identifyLogPieces(LogPieces& pieces);
/// Puts each server's pieces in order, and removes duplicate facts.
std::vector<ServerLog> joinLogPieces(LogPieces& pieces);

}  // namespace zab::real
