// SPDX-License-Identifier: GPL-3.0-or-later
// The study guide: the claims of a popular study note, and the questions that people ask about ZooKeeper. Each entry
// has its answer, and the moment of a run that shows it.
#pragma once

#include "engine/script/language/script.h"

#include <QString>

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace zab {

/// The note's sections in its order, and then the other topics.
enum class GuideTopic : std::uint8_t {
    Locks,
    ClientElection,
    ReadsAndWrites,
    Broadcast,
    Recovery,
    Consistency,
    Voting,
    Watchers,
    Cap,
    Basics,
    Sessions,
    Operations,
    Internals,
    Count_
};
enum class Truth : std::uint8_t { Right, HalfRight, Wrong };
/// How a question is mostly answered. SomeSay: a wrong answer is heard beside right ones.
enum class UsualAnswer : std::uint8_t { Unremarkable, SomeSay, HalfTrue, Wrong };

/// A text of a script, named so that it is found again when the texts are reworded.
struct GuideMoment {
    enum class Kind : std::uint8_t {
        Answer,  ///< what answers the question of that number: its reveal, else the text after it
        Text,    ///< the say, ask or reveal of that number
        LastText,
    } kind = Kind::LastText;
    int number = 0;  ///< from 1
    int from = 0;    ///< the text to play from, if the event begins earlier than usual
};

/// Its texts are English; guideWords() translates them.
struct GuideEntry {  // NOLINT(clang-analyzer-optin.performance.Padding): in the order in which a person reads the table
    const char* id = "";  ///< stays the same when the texts are reworded: "split-brain"
    GuideTopic topic = GuideTopic::Basics;
    const char* run = "";  ///< among the resources, without ".lab": "lessons/04-zxid"
    GuideMoment moment;
    const char* question = "";  ///< or the claim
    const char* answer = "";
    const char* keywords = "";  ///< other ways to ask, in both languages; searched, never shown
    UsualAnswer verdict = UsualAnswer::Unremarkable;
    const char* usual = "";  ///< what is said, and where that is wrong; empty if unremarkable

    std::optional<Truth> truth = {};  ///< of a claim; a question has none

    QString path() const { return QStringLiteral(":/%1.lab").arg(QLatin1String(run)); }
};

constexpr GuideMoment guideAnswerTo(int question, int from = 0) { return {GuideMoment::Kind::Answer, question, from}; }
constexpr GuideMoment guideText(int number, int from = 0) { return {GuideMoment::Kind::Text, number, from}; }

/// The two tables. Everything else reads guideEntries().
std::span<const GuideEntry> guideClaims();
std::span<const GuideEntry> guideQuestions();

/// Topic by topic, the claims first. The entries live as long as the program.
std::span<const GuideEntry> guideEntries();
/// nullptr for an unknown id.
const GuideEntry* guideEntryNamed(const QString& id);

/// A text of an entry in the present language.
QString guideWords(const char* text);
QString guideTopicTitle(GuideTopic topic);
/// Empty if unremarkable.
QString usualAnswerHeading(UsualAnswer verdict);
/// "Half right", and "This claim is half right."
QString truthWord(Truth truth);
QString truthSentence(Truth truth);

/// The few entries that best answer a question typed in English, Chinese or both, the best first. With nothing typed,
/// all entries in their order.
std::vector<const GuideEntry*> findInGuide(const QString& typed);

/// Texts of a script, counted from 1: so many times "next text" leads there from its beginning.
struct GuidePlace {
    int answer = 0;
    int question = 0;  ///< the last ask before the answer; 0 if there is none
    int start = 0;     ///< where to play from: the text before it, or before the question that it answers
};
/// Nothing if the script has no such moment. O(statements).
std::optional<GuidePlace> guidePlaceIn(const Script& script, GuideMoment moment);
/// Reads and parses the entry's file; nothing if that fails.
std::optional<Script> guideScript(const GuideEntry& entry);

}  // namespace zab
