// SPDX-License-Identifier: GPL-3.0-or-later
// The tools for writing a problem. It plays each line as it is written, so that the run decides every answer.
#pragma once

#include "engine/simulator/verdicts/clauses.h"
#include "engine/teaching/practice/problem.h"
#include "engine/teaching/quiz/quiz_dry_run.h"
#include "engine/teaching/situation/starting_state.h"

#include <algorithm>
#include <memory>

namespace zab::practice {

using quiz::Draft;
using quiz::lineOf;
using quiz::listOf;
using quiz::namesOf;
using quiz::QuizOption;
using quiz::Servers;

class ProblemWriter {
public:
    /// The generator and the wording outlive the writer.
    ProblemWriter(const ProblemName& name, Prng& random, const Wording& wording)
        : m_problem{name, {}, {}}, m_random(random), m_wording(wording) {}

    /// Returns the case that the problem has to be, as a value of the skill's own list.
    template <class Case>
    Case wanted() const {
        return static_cast<Case>(caseOf(m_problem.name));
    }

    /// Both ends are possible.
    int draw(int least, int most) { return least + static_cast<int>(m_random.below(most - least + 1)); }
    bool chance(int percent) { return draw(1, 100) <= percent; }
    template <class T>
    void shuffle(std::vector<T>& all) {
        shuffleWith(m_random, all);
    }
    Servers serversInAnyOrder(int count);

    /// Plays the first lines of the script. They begin with its settings.
    void setUp(const std::vector<std::string>& lines);
    /// Plays the situation's history, and then `lines`. Returns nothing if the situation cannot arise.
    std::optional<StartingState> setUp(const Situation& situation, std::vector<std::string> lines);

    /// Takes the actions between the next question and its answer. It is valid from setUp() to the next ask().
    quiz::DryRun& run() { return *m_run; }
    /// Adds the question about what run() has played, with all of its options. The one that holds needs a reason,
    /// and each of the others a rebuttal. Problem::Asked explains `subject` and `why`.
    void ask(const Draft& draft, const Subject& subject, std::optional<ClauseId> why);

    /// Returns nothing if a line has failed, or if the run has contradicted a reason.
    std::optional<Problem> finish() const;
    /// The picture has this detail only from the last answer on, because it would give an answer away.
    void holdBack(const char* detail) { m_lateDetails.append(" ").append(detail); }

private:
    void goOnFrom(const Lab& lab);

    Problem m_problem;
    Prng& m_random;
    const Wording& m_wording;
    std::unique_ptr<const Lab> m_asked;
    std::optional<quiz::DryRun> m_run;
    std::string m_lines;
    /// Until the power buttons come, a click on a card can only answer.
    std::string m_lateDetails = "details power";
    bool m_hasFailed = false;
};

/// Returns S1, S2 and so on.
Servers firstServers(int count);
template <class Id>
std::vector<Id> sortedById(std::vector<Id> ids) {
    std::ranges::sort(ids);
    return ids;
}
inline Situation::Server& rowOf(Situation& situation, ServerId server) {
    return situation.servers[static_cast<std::size_t>(server.value - 1)];
}

// Each Skill has one of these functions.
void quorum(ProblemWriter& writer);
void election(ProblemWriter& writer);
void vote(ProblemWriter& writer);
void commit(ProblemWriter& writer);
void nextZxid(ProblemWriter& writer);
void survival(ProblemWriter& writer);
void catchingUp(ProblemWriter& writer);
void read(ProblemWriter& writer);
void session(ProblemWriter& writer);
void watch(ProblemWriter& writer);
void lock(ProblemWriter& writer);

}  // namespace zab::practice
