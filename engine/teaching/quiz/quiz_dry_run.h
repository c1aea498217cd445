// SPDX-License-Identifier: GPL-3.0-or-later
// The tools for generating a question: a copy of the run to try it on, and the draft that results.
#pragma once

#include "engine/core/base/phrases.h"
#include "engine/simulator/lab/lab.h"
#include "engine/teaching/quiz/shuffle.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace zab::quiz {

using Servers = std::vector<ServerId>;

/// The run decides whether an option is right. A right option shows its reason, and a wrong one its misconception.
struct QuizOption {
    Phrase text;
    std::string holds;  ///< the words of `expect`, or "otherwise"
    Phrase belief;      ///< Without a misconception, the option is offered only if it is right.
    /// This is set only if the dry run confirmed it. If the right option has no reason, no question is asked.
    Phrase reason{};
    std::string because{};  ///< If this is empty, `holds` is used.
    Phrase rebuttal{};      ///< A problem tells this to the student who has chosen the option, if it is wrong.
};

struct Draft {
    Phrase ask, hint;
    /// The most tempting option comes first. Of options with the same `holds`, only the first counts.
    std::vector<QuizOption> answers;
    bool keepsOrder = false;  ///< This keeps a natural order, such as yes and no. Otherwise the options are shuffled.
};

/// Applies actions to a copy of the run, and records them as script lines. After an action fails or the steps run out,
/// it ignores further actions.
class DryRun {
public:
    /// This is how long to wait if the question names no time. It is long enough that a lost packet does not change the
    /// answer.
    static constexpr SimTime kPatience = sec(10);

    /// `lab` must outlive the dry run, and must have no undone actions ahead of it.
    DryRun(const Lab& lab, std::uint64_t variation);

    const World& before() const { return m_before.world(); }
    const World& world() const { return m_lab.world(); }
    const Lab& lab() const { return m_lab; }
    const EnsembleConfig& config() const { return world().config(); }
    const std::string& lines() const { return m_lines; }
    bool failed() const { return m_failed; }
    /// Returns the steps so far, weighted as described at QuizAttempt::kMostSteps.
    std::int64_t steps() const { return (m_lab.step() - m_before.step()) * m_stepWeight; }
    /// Returns a number from 0 to n - 1 that depends on the variation.
    std::size_t draw(std::size_t n) { return static_cast<std::size_t>(m_random.below(static_cast<std::int64_t>(n))); }
    template <class T>
    void shuffle(std::vector<T>& all) {
        shuffleWith(m_random, all);
    }

    /// A command, or a `run` for some time.
    void act(const std::string& line);
    /// `run until goal`; false if it does not come, and then the line is a `run` for that long.
    bool waitFor(const std::string& goal, SimTime within);
    /// Waits for a goal that can be named only once it is reached. `goalNow` is called after every step, and returns an
    /// empty string until then.
    bool waitFor(const std::function<std::string()>& goalNow, SimTime within);
    /// Waits until all the client's calls have a result, which may be an error.
    bool waitForReply(ClientId client, SimTime within);
    /// Returns the newest matching event of the dry run, or nullptr. O(events of the dry run).
    const Event* newest(const std::function<bool(const Event&)>& isIt) const;
    /// Whether the client's server has forwarded one of its calls. A client that is located beside another server may
    /// be cut off before that.
    bool wasForwarded(ClientId client) const;

    /// A connected client with nothing to do, at one of these servers; 0 if there is none.
    ClientId idleClient(const Servers& at) const;
    /// Returns an idle client, or else connects a new one to the first of these servers. It returns 0 if that fails.
    ClientId someClient(const Servers& at);
    /// Returns the question, prefixed with the connections that someClient() has made.
    Phrase told(Phrase ask) const;

private:
    bool hasStepsLeft();

    const Lab& m_before;
    Lab m_lab;
    Prng m_random;
    std::int64_t m_stepWeight;
    std::string m_lines;
    std::vector<std::pair<ClientId, ServerId>> m_newClients;
    bool m_failed = false;
};

const Replica& replicaOf(const World& world, ServerId server);
const DataTree& treeOf(const World& world, ServerId server);
const Client& clientOf(const World& world, ClientId client);
/// Returns the matching servers in the order of their ids.
Servers serversWhere(const World& world, const std::function<bool(ServerId)>& isIt);
bool runs(const World& world, ServerId server);          ///< A frozen server does not count as running.
bool isCut(const World& world, ServerId a, ServerId b);  ///< in either direction
/// The established leader, if it runs and no other server takes itself for one; else 0.
ServerId soleLeader(const World& world);
/// Returns the servers that serve under that leader and reach it, by id, and then the leader itself.
Servers servingWith(const World& world, ServerId leader);
/// "/new", or "/new2" ...: one that no server has.
std::string freshPath(const World& world);

/// Why the voters that reach that server are a quorum; empty if they are none.
Phrase whyQuorum(const World& world, ServerId server);
/// Why no server reaches a quorum; empty if one does.
Phrase whyNoQuorum(const World& world);

/// Joins words into a script line, as in lineOf("crash", server). Servers are named by rank until the line is parsed.
template <class... Words>
std::string lineOf(const Words&... words) {
    std::string line;
    ((line.append(line.empty() ? "" : " ").append(Phrase(words).text)), ...);
    return line;
}
std::string namesOf(const Servers& servers);  ///< for a line: "S1 S2 S3"
Phrase listOf(const Servers& servers);        ///< for a sentence: "S1, S2, and S3"; at least one
std::string secondsOf(SimTime time);          ///< "10", "1.5"

// There is one function for each QuizKind. It returns nothing if the kind does not fit the current state.
std::optional<Draft> election(DryRun& r);
std::optional<Draft> start(DryRun& r);
std::optional<Draft> leaderCrash(DryRun& r);
std::optional<Draft> crashes(DryRun& r);
std::optional<Draft> partition(DryRun& r);
std::optional<Draft> newcomer(DryRun& r);
std::optional<Draft> openProposal(DryRun& r);
std::optional<Draft> nextZxid(DryRun& r);
std::optional<Draft> write(DryRun& r);
std::optional<Draft> slowDisks(DryRun& r);
std::optional<Draft> applied(DryRun& r);
std::optional<Draft> sync(DryRun& r);
std::optional<Draft> staleRead(DryRun& r);
std::optional<Draft> readAfterCut(DryRun& r);
std::optional<Draft> ephemeral(DryRun& r);
std::optional<Draft> watch(DryRun& r);
std::optional<Draft> lockHeir(DryRun& r);
std::optional<Draft> herd(DryRun& r);

}  // namespace zab::quiz
