// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/situation/epoch_chain.h"

#include <algorithm>
#include <map>
#include <set>

namespace zab {
namespace {

class EpochChain {
public:
    EpochChain(const std::vector<std::vector<Zxid>>& logs, StartingState& state)
        : m_logs(logs), m_state(state), m_ids(state.ids()) {
        for (const std::vector<Zxid>& log : logs)
            for (const Zxid zxid : log) m_epochs[zxid.epoch()];
    }

    std::optional<SituationProblem> build() {
        // A follower is blamed for a difference from its leader, and not the other way around.
        std::vector<ServerId> leaderFirst = m_ids;
        std::stable_partition(leaderFirst.begin(), leaderFirst.end(),
                              [this](ServerId id) { return id == m_state.leader; });
        for (const ServerId id : leaderFirst)
            if (const auto problem = takeStatedEnds(id)) return problem;
        if (!chooseFrom(m_epochs.begin())) return m_problem;
        // An observer is to blame only if the voters' logs are possible, and then nobody else is.
        m_checksObservers = true;
        m_refusedEpoch = 0;
        if (!chooseFrom(m_epochs.begin())) return m_problem;
        for (const ServerId id : m_ids) fillIn(id);
        return std::nullopt;
    }

private:
    using Kind = SituationProblem::Kind;
    struct End {
        std::int64_t kept = 0;
        ServerId statedBy;  ///< Without a server, the end is open.
    };
    using Epochs = std::map<Epoch, End>;

    const std::vector<Zxid>& logOf(ServerId id) const { return m_logs[static_cast<std::size_t>(id.value - 1)]; }
    Zxid lastOf(ServerId id) const { return logOf(id).empty() ? Zxid() : logOf(id).back(); }

    template <class Condition>
    std::int64_t votersWith(Condition holds) const {
        return std::count_if(m_ids.begin(), m_ids.begin() + m_state.voters, holds);
    }

    /// A list also says that nothing is left of the epochs that it skips.
    std::optional<SituationProblem> takeStatedEnds(ServerId id) {
        const std::vector<Zxid>& log = logOf(id);
        for (auto& [epoch, end] : m_epochs) {
            if (log.empty() || epoch < log.front().epoch() || epoch >= log.back().epoch()) continue;
            const auto named = std::ranges::find(log, epoch, &Zxid::epoch);
            const Zxid own = named == log.end() ? Zxid::make(epoch, 0) : *named;
            if (!end.statedBy) end = {own.counter(), id};
            if (end.kept == own.counter()) continue;
            const bool isFollower = m_state.server(id).state == Situation::State::Follows && log.back().counter() == 0;
            return SituationProblem{isFollower ? Kind::NotSynchronized : Kind::HistoriesDiffer, id, own, end.statedBy,
                                    Zxid::make(epoch, end.kept)};
        }
        return std::nullopt;
    }

    /// Whether the server's log is exactly the history with which that later epoch begins.
    bool endsAtStartOf(Epoch later, ServerId id) const {
        const Zxid last = lastOf(id);
        return last.epoch() < later && std::ranges::all_of(
                                           m_epochs,
                                           [&](const auto& one) {
                                               const auto& [epoch, end] = one;
                                               const std::int64_t own = epoch == last.epoch() ? last.counter() : 0;
                                               return epoch < last.epoch() || epoch >= later || end.kept == own;
                                           });
    }

    /// The problem of the latest epoch is the one that no choice could avoid.
    bool refuse(Epoch epoch, const SituationProblem& problem) {
        if (epoch > m_refusedEpoch) m_problem = problem;
        m_refusedEpoch = std::max(m_refusedEpoch, epoch);
        return false;
    }

    bool hasQuorum(Epoch epoch) {
        const std::int64_t joined =
            votersWith([&](ServerId id) { return lastOf(id).epoch() >= epoch || endsAtStartOf(epoch, id); });
        if (joined >= m_state.quorum()) return true;
        if (m_checksObservers) return false;
        const ServerId first = *std::ranges::find_if(
            m_ids, [&](ServerId id) { return std::ranges::count(logOf(id), epoch, &Zxid::epoch) > 0; });
        return refuse(
            epoch, {.kind = Kind::EpochWithoutQuorum, .server = first, .zxid = Zxid::make(epoch, 0), .count = joined});
    }

    bool areObserversBehind(Epoch epoch, std::int64_t committed) {
        for (const ServerId id : m_ids) {
            const Zxid last = lastOf(id);
            if (id.value > m_state.voters && last.epoch() == epoch && last.counter() > committed)
                return refuse(epoch, {Kind::ObserverAhead, id, last});
        }
        return true;
    }

    /// An open end is the largest that fits, so that as few logs as possible have writes to discard.
    bool chooseFrom(Epochs::iterator at) {
        if (at == m_epochs.end()) return true;
        auto& [epoch, end] = *at;
        if (!hasQuorum(epoch)) return false;
        std::set<std::int64_t, std::greater<>> counters{0};
        for (const ServerId id : m_ids)
            if (lastOf(id).epoch() == epoch) counters.insert(lastOf(id).counter());
        if (end.statedBy) counters = {end.kept};
        const bool isNewest = std::next(at) == m_epochs.end();
        for (const std::int64_t counter : counters) {
            const Zxid zxid = Zxid::make(epoch, counter);
            const auto hasIt = [&](ServerId id) { return lastOf(id) >= zxid; };
            if (isNewest && counter > 0 && votersWith(hasIt) < m_state.quorum()) continue;
            end.kept = counter;
            if (m_checksObservers && !areObserversBehind(epoch, counter)) continue;
            if (chooseFrom(std::next(at))) return true;
        }
        return false;
    }

    /// A server has joined a later epoch only if that epoch's quorum needs it. Equal logs then get equal epochs.
    void fillIn(ServerId id) {
        StartingState::Server& server = m_state.servers[static_cast<std::size_t>(id.value - 1)];
        const Zxid last = lastOf(id);
        server.epoch = last.epoch();
        for (const auto& entry : m_epochs) {
            const Epoch epoch = entry.first;
            if (epoch < last.epoch() && entry.second.kept > 0)
                server.log.push_back(Zxid::make(epoch, entry.second.kept));
            const auto hasJoined = [&](ServerId other) { return lastOf(other).epoch() >= epoch; };
            if (votersWith(hasJoined) < m_state.quorum() && endsAtStartOf(epoch, id)) server.epoch = epoch;
        }
        if (last.counter() > 0) server.log.push_back(last);
    }

    const std::vector<std::vector<Zxid>>& m_logs;
    StartingState& m_state;
    std::vector<ServerId> m_ids;
    Epochs m_epochs;
    SituationProblem m_problem;
    Epoch m_refusedEpoch = 0;
    bool m_checksObservers = false;
};

}  // namespace

std::optional<SituationProblem> chainEpochs(const std::vector<std::vector<Zxid>>& logs, StartingState& state) {
    return EpochChain(logs, state).build();
}

}  // namespace zab
