// SPDX-License-Identifier: GPL-3.0-or-later
// A problem is a lesson that is drawn at random: a situation, and one or two questions that the simulator marks.
#pragma once

#include "engine/teaching/explain/explanation.h"
#include "engine/teaching/questions/wording.h"

#include <optional>
#include <string>
#include <string_view>

namespace zab {

/// The values are in the order in which the two hours teach the skills.
enum class Skill : std::uint8_t {
    Quorum,
    Commit,
    Zxid,
    Election,
    Read,
    Watch,
    Lock,
    CatchingUp,
    Vote,
    Survival,
    Session,
    Count_,
};
inline constexpr int kSkills = static_cast<int>(Skill::Count_);

/// Links, the command line and the stored progress know a skill by this word, such as "catching-up".
std::string_view skillId(Skill skill);
std::optional<Skill> skillNamed(std::string_view id);
Phrase skillTitle(Skill skill);
/// Returns the number of the skill's cases, such as a stale and a fresh read. Each misconception is always wrong in one
/// of them. The stored progress knows a case by its index, so a new case comes last.
int casesOf(Skill skill);

/// Within one release, the same name gives the same problem.
struct ProblemName {
    static constexpr std::int64_t kMostSeed = 999'999'999;

    Skill skill = Skill::Quorum;
    std::int64_t seed = 1;
    bool operator==(const ProblemName&) const = default;
};

/// Consecutive seeds go through all cases in a shuffled order, so no case takes more than its share.
int caseOf(const ProblemName& name);

struct Problem {
    /// What ZabLab knows about a question beyond its lines in the script.
    struct Asked {
        std::string text, answer;
        std::size_t right = 0;
        std::vector<std::string> rebuttals;  ///< For each wrong option, this says why it is wrong in this problem.
        /// The explainer gives the reason when it is asked this question about this subject. Without one, the answer
        /// is its own reason.
        Subject subject;
        std::optional<ClauseId> why;
    };

    ProblemName name;
    std::string text;  ///< This is the problem's .lab file.
    std::vector<Asked> questions;
    int caseIndex = 0;  ///< This is caseOf() its name in the release that has drawn it.
};

Problem problemOf(const ProblemName& name, const Wording& wording);

}  // namespace zab
