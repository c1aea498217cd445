// SPDX-License-Identifier: GPL-3.0-or-later
// Records a lesson: a run and the captions added to it become a script that reads as if a person had written it.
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

/// A point in a run. It is the same in all runs with the same history, whatever captions they have.
struct Moment {
    std::int64_t steps = 0;  ///< inputs and commands before it; texts do not count
    SimTime time;
    std::uint64_t past = 0;  ///< a fingerprint of the set-up and of all commands before it
    bool operator==(const Moment&) const = default;
};

/// Returns the point that the run has reached after `step` steps, including captions. O(commands and key moments so
/// far).
Moment momentOf(const Scenario& scenario, const Trace& trace, std::int64_t step, SimTime now);

/// An option of a question. Nothing says whether it is right.
struct Choice {
    std::string text;
    std::string holds;  ///< These are the words after `holds`, as they were typed.
    std::string belief{};
    std::vector<std::string> tries{};  ///< These are whole `try` lines, kept from an existing lesson.
    bool operator==(const Choice&) const = default;
};

/// A caption, a question, or the answer to the preceding question. Its texts may contain any bytes.
struct Entry {
    Say::Kind kind = Say::Kind::Sentence;
    Moment at;
    std::string text;
    std::string note{};              ///< The note appears in the presenter view.
    std::vector<Choice> choices{};   ///< A question without choices is an open question.
    std::string hint{};              ///< of a question
    std::string because{};           ///< An answer keeps the whole `because` line of an existing lesson.
    std::optional<ViewKind> view{};  ///< The entry is shown in this view. Without one, the view follows the action.
    bool releasesView = false;       ///< after it, the view follows the action again
    std::optional<EnumSet<Detail>> details{};  ///< These are shown as well from this entry on. See ShownDetails.
    bool isAside = false;
    bool invites = false;  ///< It is dropped if no click comes next.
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
    /// An excerpt begins with this aside. The actions before it only set the lesson up.
    std::optional<Entry> opening{};
    /// The actions before this many steps are the history of a starting state, which the author never sees.
    std::int64_t hiddenSteps = 0;

    /// Whether the run passes through that point, or would if it continued. O(log actions).
    bool passes(const Moment& moment) const;
    /// Returns the step at which the run reaches that point, counting its captions.
    std::int64_t stepOf(const Moment& moment) const;
    /// Returns the point that the run has reached at that step and time.
    Moment momentAt(std::int64_t step, SimTime time) const;
};

/// Plays a document (ScriptPlayer::document, or any script) to its end. Returns the reason instead if the document
/// cannot be read or has more than two million steps.
std::variant<RecordedRun, Phrase> recordedRunOf(const std::string& document);
Slices<std::variant<RecordedRun, Phrase>> recordedRunInSlices(const std::string& document);

/// Returns the part of the run from the action at step `first` to just before the one at step `end`. Steps count
/// captions, as in the trace. The earlier actions stay, because they decide the state and the random delays.
RecordedRun excerptOf(RecordedRun whole, std::int64_t first, std::int64_t end, std::string opening);

/// Something that a question can be about.
struct QuestionTopic {
    std::string key;  ///< The key is the same in every language and at every point of the run, such as "znode /a".
    std::string question;
    /// There are 2 to 4 choices, in an order that gives nothing away. Exactly one holds at the answer.
    std::vector<Choice> choices;
    bool changes = false;  ///< A different choice holds when the question is asked.
    bool operator==(const QuestionTopic&) const = default;
};

/// The result of checking an entry against the run.
struct EntryCheck {
    Phrase problem;                    ///< This tells the author why the class will not see the entry as intended.
    std::optional<std::size_t> right;  ///< This is the right option, if the entry is a valid question with options.
    /// These are a question's possible topics, taken at its answer, or else at the first result that changes one.
    std::vector<QuestionTopic> outcomes;
};

struct Lesson {
    std::string text;  ///< This script always plays. Anything that cannot be part of it is included as a comment.
    std::vector<EntryCheck> verdicts;  ///< one for each entry
};

/// `entries` must be in the order of the run. The lesson repeats the run, and shows each text in the state in which it
/// was written. This plays the run about six times, and the range from each question to its answer 21 times.
Slices<Lesson> lessonOf(const RecordedRun& recordedRun, std::string title, std::vector<Entry> entries, Wording wording);

}  // namespace zab::recording
