// SPDX-License-Identifier: GPL-3.0-or-later
// A problem is a lesson that is drawn at random: a situation, and one or two questions that the simulator marks.
#pragma once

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

/// Within one release, the same name gives the same problem.
struct ProblemName {
    static constexpr std::int64_t kMostSeed = 999'999'999;

    Skill skill = Skill::Quorum;
    std::int64_t seed = 1;
    /// The problem uses only what the first hour teaches, so it has no observers and no hexadecimal numbers.
    bool isBasic = false;
    bool operator==(const ProblemName&) const = default;
};

/// Returns the text of the problem's .lab file.
std::string problemText(const ProblemName& name, const Wording& wording);

}  // namespace zab
