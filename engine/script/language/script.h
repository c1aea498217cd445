// SPDX-License-Identifier: GPL-3.0-or-later
// The .lab command language: one parser for lessons, scenarios, tests, the console and the command line.
#pragma once

#include "engine/script/language/comparison.h"
#include "engine/script/language/cue.h"
#include "engine/simulator/lab/step.h"
#include "engine/simulator/world/command.h"
#include "engine/simulator/world/scenario.h"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace zab {

class Lab;

/// Where and why a script is wrong: "five.lab:12:7: expected a server (S1 to S5), found 'S9'".
struct ScriptError {
    std::string file;
    int line = 0, column = 0;   ///< from 1
    Phrase message;
    /// With its place: "five.lab:12:7: expected a server (S1 to S5), found 'S9'".
    Phrase phrase() const;
    std::string text() const { return english(phrase()); }
};

struct StepBy {
    StepSize size = StepSize::Event;
    int count = 1;
    bool back = false;
    bool operator==(const StepBy&) const = default;
};
/// run for/until …: how far. Every limit is in virtual time; what does not come by then is a failed expectation.
struct RunUntil {
    enum class What : std::uint8_t { Time, Duration, Events, Phase, Commit, Quiet, Expected } what = What::Duration;
    SimTime time;               ///< Time: absolute; Duration: relative; a goal of a lenient script: how long to run if it does not come
    std::int64_t count = 0;     ///< Events; Duration: only so many steps at its last microsecond (0: all, -1: none)
    Phase phase = Phase::Broadcast;
    Zxid zxid;                  ///< Commit (0 = the next one)
    Expect expect;              ///< Expected: until this holds; of what happens and passes, such as a callback, the next one counts
    std::string goal;           ///< behind "until", as it is written: "leader S3"
    SimTime limit = sec(120);
    std::uint32_t mark = 0;     ///< Time, with a count: what a saved run had come to there (engine/simulator/lab/mark.h); 0: it does not say
    bool operator==(const RunUntil&) const = default;
};

using AnyStatement = std::variant<Command, RunUntil, StepBy, Expect, Cue>;
struct StatementBody : AnyStatement {
    using AnyStatement::AnyStatement;
    StatementBody();
    ZAB_DECLARE_OUT_OF_LINE(StatementBody);
    friend bool operator==(const StatementBody& a, const StatementBody& b);
};

struct Statement {
    using What = StatementBody;
    int line = 0;
    std::string source;              ///< what it says, in the plain form of every word; parseLine reads it again
    What what;
    int column = 1;                  ///< of its first word
    bool ifRunning = false;          ///< one of "crash all": nothing is wrong if that server is down
    std::optional<InputName> packet{};   ///< in a lenient script: what the packet of that number was in the other run
};

struct Script {
    Script();
    ZAB_DECLARE_OUT_OF_LINE(Script);

    std::string file;
    int version = 0;                 ///< the form in which a lab has saved it; 0: a person wrote it
    std::string title;
    Scenario scenario;
    std::vector<Statement> statements;
    std::string branch;              ///< its name, in a file with lines `branch`: the script is the first of them
    std::vector<Script> others;      ///< the other branches of the file, each whole, with the lines that all share
    bool lenient = false;            ///< made from another run: a statement that makes no sense here is left out
    std::vector<Phrase> notes;       ///< of a lenient one: what could not be taken over as it was
    std::vector<BranchComparison> comparisons;   ///< of its end with those of other branches
    std::vector<ScriptError> warnings;   ///< what a person should know although the file plays; the first branch has those of all
    std::map<std::string, std::string> serveSettings;   ///< the settings of a zoo.cfg that only zab serve acts on, by their key
    bool isStandaloneByDefault = false;  ///< a zoo.cfg that lists no servers
    std::string portableText;            ///< to be saved instead of the file's text, which needs another file or its own name; else empty
    static constexpr std::size_t kMostBranches = 8;
};

/// Parses a whole script from the bytes of a file, in whatever form people save and type it (spelling.h). O(length).
std::variant<Script, ScriptError> parseScript(std::string_view bytes, const std::string& file);
/// The content of a file that a script names, or nothing. The engine reads no files itself.
using FileReader = std::function<std::optional<std::string>(const std::string& path)>;
/// The same where `usual` holds for whatever the script does not say, its servers included. `readFile` hands in a dynamicConfigFile. The bytes begin in `firstLine` of their file.
std::variant<Script, ScriptError> parseScript(std::string_view bytes, const std::string& file, const Scenario& usual, const FileReader& readFile = {}, int firstLine = 1);
/// The script itself, then its others.
std::vector<Script> branchesOf(Script script);
/// What a person types while a scenario runs: one line, with a statement for each of the servers that it names. Set-up lines are an error there.
std::variant<std::vector<Statement>, ScriptError> parseTyped(std::string_view line, const Scenario& scenario);
/// Of a line that says one thing.
std::variant<Statement, ScriptError> parseLine(std::string_view line, const Scenario& scenario);
/// The same for a line that is a command; none for any other line.
std::optional<Command> parseCommand(std::string_view line, const Scenario& scenario);
namespace script {
/// The moment of a line "at … after …"; nullptr if the statement is none.
const RunUntil* momentOf(const Statement& statement);
}
/// What a line `say`, `ask` or `reveal` has; nullptr if the statement is none.
const Say* textOf(const Statement& statement);
/// An Option, a Hint ...; nullptr if the statement is none.
template <class T>
const T* cueOf(const Statement& statement) { return std::get_if<T>(std::get_if<Cue>(&statement.what)); }
/// An expectation or a cue: it makes no step, and the run is the same without it.
inline bool isRemark(const Statement& statement) { return std::holds_alternative<Expect>(statement.what) || std::holds_alternative<Cue>(statement.what); }
/// Statements as lines that are read as the same.
std::string formatStatements(const std::vector<Statement>& statements);
/// A path as a person has typed it into a field, read as on a line: without blanks around it, and with plain signs where it has others.
std::string typedPath(std::string_view typed);
/// The canonical .lab line of a command: parseLine(formatCommand(c)) == c. A line for a run needs the ids of that run's ensemble.
std::string formatCommand(const Command& command, const MyIds& myIds = {});
/// A line of a saved run that is no command of its log: an expectation, a command that was left out, what is still to come.
struct KeptLine {
    static constexpr std::int64_t kLast = INT64_MAX;
    std::int64_t step = kLast;       ///< where it stands, as in LoggedCommand; kLast: behind all others, and it says itself when
    SimTime time;
    std::string text;
};
/// A whole document (scenario and commands at their virtual times) as a script that replays it. `kept` is in the order of the run.
std::string formatScript(const Scenario& scenario, const std::vector<LoggedCommand>& commands, const std::string& title, const std::vector<KeptLine>& kept = {});

/// A saved run without the lines of its set-up that say what holds anyway.
std::string withoutDefaults(const std::string& script);

/// They have the same name, set-up and statements, from whatever file.
bool isSameScript(const Script& a, const Script& b);

/// Carries out one statement on a lab, at once. Empty = fine; else why not, which is an expectation that does not hold, or bad input.
Phrase carryOut(const Statement& statement, Lab& lab, bool& expectationFailed);

}  // namespace zab
