// SPDX-License-Identifier: GPL-3.0-or-later
// The study guide: the claims of a Chinese study note, and the questions that people ask about ZooKeeper. Each entry
// has its answer, and the moment of a run that shows it.
#pragma once

#include "engine/script/language/script.h"

#include <QString>

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace zab {

/// The values rank the topics as the guide shows them: the study note's sections first, and then the others.
enum class GuideTopic : std::uint8_t {
    Locks = 0,
    ClientElection = 1,
    ReadsAndWrites = 2,
    Broadcast = 3,
    Recovery = 4,
    Consistency = 5,
    Voting = 6,
    Watchers = 7,
    Cap = 8,
    Basics = 9,
    Sessions = 10,
    Operations = 11,
    Internals = 12,
    Count_ = 13
};
/// The values rank the grades from right to wrong, which is also the order of their buttons.
enum class Truth : std::uint8_t { Right = 0, HalfRight = 1, Wrong = 2 };
/// How people usually answer a question. SomeSay means that both right and wrong answers are common.
enum class UsualAnswer : std::uint8_t { Unremarkable, SomeSay, HalfTrue, Wrong };

/// How a claim of the note fares under gradingRule().
struct ClaimGrade {
    Truth truth = Truth::Right;
    std::optional<Truth> alsoAccepted = {};  ///< A caveat makes this answer defensible too.
    int revision = 1;             ///< Raise it when the claim says something else, and students are asked again.
    const char* correction = "";  ///< The sentence to write instead of a claim that is not right.
    /// The claim as one line of the note has it, with its faulty words between "~~" and "~~".
    const char* marked = "";
    bool lacksCondition = false;     ///< It is right only on the condition in its answer, which the note should get.
    bool isExpectedInExams = false;  ///< Textbooks teach it, and it is wrong only in an exception.

    bool accepts(Truth answer) const { return answer == truth || answer == alsoAccepted; }
};

/// Its texts are English; guideWords() translates them.
struct GuideEntry {  // NOLINT(clang-analyzer-optin.performance.Padding): in the order in which a person reads the table
    const char* id = "";  ///< stays the same when the texts are reworded: "split-brain"
    GuideTopic topic = GuideTopic::Basics;
    const char* run = "";       ///< A question names its script, such as "lessons/04-zxid". A claim need not.
    const char* caption = "";   ///< The text id of the caption with the evidence, such as "reveal2".
    const char* question = "";  ///< For a claim, this is the claim's text.
    const char* answer = "";
    const char* keywords = "";  ///< other ways to ask, in both languages; searched, never shown
    UsualAnswer verdict = UsualAnswer::Unremarkable;
    /// This says what people usually answer, and where that is wrong. It is empty for Unremarkable.
    const char* usual = "";

    std::optional<ClaimGrade> grade = {};  ///< Only a claim has one.

    bool needsCorrecting() const { return grade && grade->truth != Truth::Right; }
    /// The name of its script among the resources. By default, a claim's is named after it: "claims/read-local".
    QString scriptName() const { return *run ? QLatin1String(run) : QStringLiteral("claims/") + QLatin1String(id); }
    QString path() const { return QStringLiteral(":/%1.lab").arg(scriptName()); }
};

/// The two tables. Everything else reads guideEntries().
std::span<const GuideEntry> guideClaims();
std::span<const GuideEntry> guideQuestions();

/// Topic by topic, the claims first. The entries live as long as the program.
std::span<const GuideEntry> guideEntries();
/// The topics that the study note has, in its order.
std::vector<GuideTopic> sectionsOfNote();
/// The claims of that section, or of the whole note, in its order.
std::vector<const GuideEntry*> claimsOfNote(std::optional<GuideTopic> section);
/// These are asked in most interviews. They are in the order in which a student should learn them.
const std::vector<const GuideEntry*>& coreQuestions();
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
/// Returns truthSentence(), and what an examiner expects if that differs.
QString judgmentText(const ClaimGrade& grade);
/// Returns the verdict with the correction, or with the reason if the claim is right.
QString verdictOnClaim(const GuideEntry& claim, const ClaimGrade& grade);
/// What right, half right and wrong mean.
QString gradingRule();

/// The few entries that best answer a question typed in English, Chinese or both, the best first. With nothing typed,
/// all entries in their order.
std::vector<const GuideEntry*> findInGuide(const QString& typed);

/// Returns a name in the typed text, such as "Dubbo", that no entry mentions. Otherwise, it returns an empty string.
QString nameMissingFromGuide(const QString& typed);

/// Positions of captions in a script, counted from 1.
struct GuidePlace {
    int answer = 0;
    int question = 0;  ///< the last ask before the answer; 0 if there is none
    int start = 0;     ///< Playing starts at the caption before the answer, or before the question that it answers.
    std::string caption = {};  ///< The answer's text, in English.
};
/// `script` is that of the entry. Returns nothing if it has no caption with the entry's id.
std::optional<GuidePlace> guidePlaceIn(const Script& script, const GuideEntry& entry);
/// Reads and parses the entry's file; nothing if that fails.
std::optional<Script> guideScript(const GuideEntry& entry);

}  // namespace zab
