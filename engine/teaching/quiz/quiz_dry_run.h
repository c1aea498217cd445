// SPDX-License-Identifier: GPL-3.0-or-later
// What the kinds of questions work with: a copy of the run on which they try what they will ask, and the draft that
// they make of it.
#pragma once

#include "engine/core/base/phrases.h"
#include "engine/simulator/lab/lab.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace zab::quiz {

using Servers = std::vector<ServerId>;

/// An option. Whether it is the right one is for the run to say: then its reason is revealed, else its belief.
struct QuizOption {
    Phrase text;
    std::string holds;  ///< the words of `expect`, or "otherwise"
    Phrase belief;      ///< none: nobody would choose it by mistake, so it is offered only where it is right
    Phrase reason{};  ///< none unless it was checked against the rehearsal: then there is no question where this option
                      ///< is right
    std::string because{};  ///< none: as `holds`
};

struct Draft {
    Phrase ask, hint;
    std::vector<QuizOption> answers;  ///< the most tempting first; of those with the same `holds` the first counts
    bool keepsOrder = false;          ///< as yes and no do; else they are shuffled
};

/// Does things to a copy and writes them down as lines. Once something cannot be done, or the steps are used up, it
/// does nothing more.
class DryRun {
public:
    /// For what has to be done before the answer comes, where the question does not say how soon: a lost packet must
    /// not spoil it.
    static constexpr SimTime kPatience = sec(10);

    /// `lab` outlives it, and has nothing undone ahead.
    DryRun(const Lab& lab, std::uint64_t variation);

    const World& before() const { return m_before.world(); }
    const World& world() const { return m_lab.world(); }
    const Lab& lab() const { return m_lab; }
    const EnsembleConfig& config() const { return world().config(); }
    const std::string& lines() const { return m_lines; }
    bool failed() const { return m_failed; }
    /// So far, counted as QuizAttempt::kMostSteps says.
    std::int64_t steps() const { return (m_lab.step() - m_before.step()) * m_stepWeight; }
    /// 0 to n - 1, by the variation.
    std::size_t draw(std::size_t n) { return static_cast<std::size_t>(m_random.below(static_cast<std::int64_t>(n))); }
    template <class T>
    void shuffle(std::vector<T>& all) {
        for (std::size_t n = all.size(); n > 1; --n) std::swap(all[n - 1], all[draw(n)]);
    }

    /// A command, or a `run` for some time.
    void act(const std::string& line);
    /// `run until goal`; false if it does not come, and then the line is a `run` for that long.
    bool waitFor(const std::string& goal, SimTime within);
    /// The same where the goal is known only once it has come: `goalNow` is asked after every step, and is empty until
    /// then.
    bool waitFor(const std::function<std::string()>& goalNow, SimTime within);
    /// Until all its calls are answered, in whatever way.
    bool waitForReply(ClientId client, SimTime within);
    /// The newest such event of the rehearsal; nullptr if there is none. O(its events).
    const Event* newest(const std::function<bool(const Event&)>& isIt) const;
    /// A call of the client has reached its server, which has passed it on. One that stands beside another server may
    /// be cut off before that.
    bool wasForwarded(ClientId client) const;

    /// A connected client with nothing to do, at one of these servers; 0 if there is none.
    ClientId idleClient(const Servers& at) const;
    /// The same, or else a new one that connects to the first of them, which told() mentions. 0 if that fails.
    ClientId someClient(const Servers& at);
    /// The question, after what someClient() has done.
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
/// By id.
Servers serversWhere(const World& world, const std::function<bool(ServerId)>& isIt);
bool runs(const World& world, ServerId server);          ///< and is not frozen
bool isCut(const World& world, ServerId a, ServerId b);  ///< in either direction
/// The established leader, if it runs and no other server takes itself for one; else 0.
ServerId soleLeader(const World& world);
/// Those that serve under that leader and reach it, by id; the leader itself last.
Servers servingWith(const World& world, ServerId leader);
/// "/new", or "/new2" ...: one that no server has.
std::string freshPath(const World& world);

/// Why the voters that reach that server are a quorum; empty if they are none.
Phrase whyQuorum(const World& world, ServerId server);
/// Why no server reaches a quorum; empty if one does.
Phrase whyNoQuorum(const World& world);

/// Words of a line, with a blank between: lineOf("crash", server). Servers are named by rank until the line is parsed.
template <class... Words>
std::string lineOf(const Words&... words) {
    std::string line;
    ((line.append(line.empty() ? "" : " ").append(Phrase(words).text)), ...);
    return line;
}
std::string namesOf(const Servers& servers);  ///< for a line: "S1 S2 S3"
Phrase listOf(const Servers& servers);        ///< for a sentence: "S1, S2 and S3"; at least one
std::string secondsOf(SimTime time);          ///< "10", "1.5"

// The kinds, as QuizKind has them. Nothing: it does not fit this state.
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
