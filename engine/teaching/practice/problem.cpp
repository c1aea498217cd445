// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/practice/problem.h"

#include "engine/core/base/check.h"
#include "engine/core/base/kind_table.h"
#include "engine/teaching/practice/problem_writer.h"

#include <numeric>

namespace zab {
namespace {

struct SkillRow {
    std::string_view id;
    Skill kind;
    PhraseForm<0> title;
    int cases;
    void (*write)(practice::ProblemWriter&);
};

constexpr SkillRow kSkillRows[] = {
    {"quorum", Skill::Quorum, say::skillQuorum, 5, practice::quorum},
    {"commit", Skill::Commit, say::skillCommit, 3, practice::commit},
    {"zxid", Skill::Zxid, say::skillZxid, 4, practice::nextZxid},
    {"election", Skill::Election, say::skillElection, 4, practice::election},
    {"read", Skill::Read, say::skillRead, 4, practice::read},
    {"watch", Skill::Watch, say::skillWatch, 4, practice::watch},
    {"lock", Skill::Lock, say::skillLock, 4, practice::lock},
    {"catching-up", Skill::CatchingUp, say::skillCatchingUp, 5, practice::catchingUp},
    {"vote", Skill::Vote, say::skillVote, 4, practice::vote},
    {"survival", Skill::Survival, say::skillSurvival, 3, practice::survival},
    {"session", Skill::Session, say::skillSession, 4, practice::session},
};
static_assert(hasRowForEachKind(kSkillRows));

const SkillRow& rowOfSkill(Skill skill) { return kSkillRows[static_cast<int>(skill)]; }

/// A skill's numbers depend on its id and not on its place in the table, so that a new skill changes no link.
Prng randomOf(Skill skill, std::int64_t seed) {
    constexpr std::uint64_t kPrime = 1'000'003;
    auto mixed = static_cast<std::uint64_t>(seed);
    for (const char letter : skillId(skill)) mixed = mixed * kPrime + static_cast<unsigned char>(letter);
    return Prng(mixed);
}

}  // namespace

std::string_view skillId(Skill skill) { return rowOfSkill(skill).id; }

std::optional<Skill> skillNamed(std::string_view id) {
    for (const SkillRow& row : kSkillRows)
        if (row.id == id) return row.kind;
    return std::nullopt;
}

Phrase skillTitle(Skill skill) { return rowOfSkill(skill).title; }

int casesOf(Skill skill) { return rowOfSkill(skill).cases; }

int caseOf(const ProblemName& name) {
    const int cases = casesOf(name.skill);
    std::vector<int> order(static_cast<std::size_t>(cases));
    std::iota(order.begin(), order.end(), 0);
    Prng random = randomOf(name.skill, ProblemName::kMostSeed + 1 + (name.seed - 1) / cases);
    shuffleWith(random, order);
    return order.at(static_cast<std::size_t>((name.seed - 1) % cases));
}

Problem problemOf(const ProblemName& name, const Wording& wording) {
    constexpr int kMostDraws = 20;
    Prng random = randomOf(name.skill, name.seed);
    std::optional<Problem> problem;
    for (int draws = 0; !problem && draws < kMostDraws; ++draws) {
        practice::ProblemWriter writer(name, random, wording);
        rowOfSkill(name.skill).write(writer);
        problem = writer.finish();
    }
    ZAB_CHECK(problem.has_value());
    problem->caseIndex = caseOf(name);
    return std::move(*problem);
}

}  // namespace zab
