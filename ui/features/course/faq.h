// SPDX-License-Identifier: GPL-3.0-or-later
// Questions that people ask about ZooKeeper, each with its answer and the moment of a run that shows it.
#pragma once

#include "engine/script/language/script.h"

#include <QString>

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace zab {

enum class FaqTopic : std::uint8_t {
    Basics,
    Election,
    Writes,
    Recovery,
    Reads,
    Sessions,
    Watches,
    Locks,
    Operations,
    Cap,
    Count_
};
/// How a question is mostly answered. SomeSay: a wrong answer is heard beside right ones.
enum class UsualAnswer : std::uint8_t { Unremarkable, SomeSay, HalfTrue, Wrong };

/// A text of a script, named so that it is found again when the texts are reworded.
struct FaqMoment {
    enum class Kind : std::uint8_t {
        Answer,  ///< what answers the question of that number: its reveal, else the text after it
        Text,    ///< the say, ask or reveal of that number
        LastText,
    } kind = Kind::LastText;
    int number = 0;  ///< from 1
};

/// Its texts are English; faqWords() translates them.
struct FaqEntry {  // NOLINT(clang-analyzer-optin.performance.Padding): in the order in which a person reads the table
    const char* id = "";  ///< stays the same when the texts are reworded: "split-brain"
    FaqTopic topic = FaqTopic::Election;
    const char* run = "";  ///< among the resources, without ".lab": "lessons/04-zxid"
    FaqMoment moment;
    const char* question = "";
    const char* answer = "";
    const char* keywords = "";  ///< other ways to ask, in both languages; searched, never shown
    UsualAnswer verdict = UsualAnswer::Unremarkable;
    const char* usual = "";  ///< what is said, and where that is wrong; empty if unremarkable

    QString path() const { return QStringLiteral(":/%1.lab").arg(QLatin1String(run)); }
};

/// Topic by topic. The entries live as long as the program.
std::span<const FaqEntry> faqEntries();

/// A text of an entry in the present language.
QString faqWords(const char* text);
QString faqTopicTitle(FaqTopic topic);
/// For a column "Usual answer": "half true". Like the heading, empty if unremarkable.
QString faqVerdictWord(UsualAnswer verdict);
QString faqVerdictHeading(UsualAnswer verdict);

/// The few entries that best answer a question typed in English, Chinese or both, the best first. With nothing typed,
/// all entries in their order.
std::vector<const FaqEntry*> findFaq(const QString& typed);

/// Texts of a script, counted from 1: so many times "next text" leads there from its beginning.
struct FaqPlace {
    int answer = 0;
    int question = 0;  ///< the last ask before the answer; 0 if there is none
};
/// Nothing if the script has no such moment. O(statements).
std::optional<FaqPlace> faqPlaceIn(const Script& script, FaqMoment moment);
/// Reads and parses the entry's file; nothing if that fails.
std::optional<Script> faqScript(const FaqEntry& entry);

}  // namespace zab
