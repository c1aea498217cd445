// SPDX-License-Identifier: GPL-3.0-or-later
// A lesson by demonstration: a run, and texts at its moments, become a file as a person would write it.
#pragma once

#include "engine/core/base/slices.h"
#include "engine/script/language/script.h"
#include "engine/simulator/lab/view_kind.h"
#include "engine/simulator/trace/trace.h"
#include "engine/teaching/questions/wording.h"

#include <functional>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace zab::recording {

/// A place in a run that is the same in every run with the same past, whatever texts that has.
struct Moment {
    std::int64_t steps = 0;  ///< inputs and commands before it; texts do not count
    SimTime time;
    std::uint64_t past = 0;  ///< a fingerprint of the set-up and of all commands before it
    bool operator==(const Moment&) const = default;
};

/// Where a run is that has this trace, after `step` steps with its texts. O(commands and key moments so far).
Moment momentOf(const Scenario& scenario, const Trace& trace, std::int64_t step, SimTime now);

/// An option of a question. Nothing says whether it is right.
struct Choice {
    std::string text;
    std::string holds;  ///< the words behind `holds`, as they were typed
    std::string belief{};
    std::vector<std::string> tries{};  ///< whole lines, of a lesson that had them
    bool operator==(const Choice&) const = default;
};

/// A sentence, a question or the answer to the question before it. Its texts are any bytes.
struct Entry {
    Say::Kind kind = Say::Kind::Sentence;
    Moment at;
    std::string text;
    std::string note{};              ///< for the lecturer's own screen
    std::vector<Choice> choices{};   ///< of a question; none: an open one
    std::string hint{};              ///< of a question
    std::string because{};           ///< of an answer: the whole line, of a lesson that had it
    std::optional<ViewKind> view{};  ///< that shows it; none: whichever follows the action
    bool releasesView = false;       ///< after it, the view follows the action again
    bool operator==(const Entry&) const = default;
};

/// Where a new entry belongs among these, which are in the order of the run. At one moment an answer comes first, and a
/// question last.
std::size_t placeFor(const std::vector<Entry>& entries, const Entry& entry);

/// A run, taken apart.
struct RecordedRun {
    struct UserAction {
        Moment at;  ///< right before it
        Command command;
    };
    Scenario scenario;
    std::string title;
    std::vector<UserAction> deeds;
    std::vector<Entry> texts;  ///< that the run has already
    std::vector<Translation> translations;
    Moment end;

    /// The run comes to that moment, or would if it went on. O(log actions).
    bool passes(const Moment& moment) const;
    /// The step of the run itself, whose texts count, at which it comes there.
    std::int64_t stepOf(const Moment& moment) const;
};

/// Plays a document (ScriptPlayer::document, or any script) to its end. Else why not: it cannot be read, or has more
/// than two million steps.
std::variant<RecordedRun, Phrase> recordedRunOf(const std::string& document);
Slices<std::variant<RecordedRun, Phrase>> recordedRunInSlices(const std::string& document);

/// Something that a question can be about.
struct QuestionTopic {
    std::string key;  ///< names it in every language and at every moment: "znode /a"
    std::string question;
    std::vector<Choice> choices;  ///< 2 to 4, in an order that does not tell; exactly one holds at the answer
    bool changes = false;         ///< another one holds at the question
    bool operator==(const QuestionTopic&) const = default;
};

/// What the run says of an entry.
struct EntryCheck {
    Phrase problem;                    ///< for its author: why the class will not see it as it is meant
    std::optional<std::size_t> right;  ///< of a question with options and without a problem
    std::vector<QuestionTopic>
        outcomes;  ///< of a question, at its answer; without one, at the next question or the end of the run
};

struct Lesson {
    std::string text;  ///< always a script that plays. What cannot be part of it stands there as a comment
    std::vector<EntryCheck> verdicts;  ///< one for each entry
};

/// `entries` are in the order of the run. Played, the lesson does the same as the run, and shows each text at the state
/// at which it was written. Costs about six plays of the run, and 21 of the way from each question to its answer.
Slices<Lesson> lessonOf(const RecordedRun& recordedRun, std::string title, std::vector<Entry> entries, Wording wording);

}  // namespace zab::recording
