// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/zab/quorum.h"

#include <map>

namespace zab {
namespace {

struct GroupWeight {
    int total = 0;
    int inSet = 0;
};

bool enough(int part, int whole, bool half) { return half ? part * 2 >= whole : part > whole / 2; }
int least(int whole, bool half) { return half ? (whole + 1) / 2 : whole / 2 + 1; }
bool halfIsEnough(const EnsembleConfig& config) { return !config.variants.holds(Seal::QuorumMajority); }

QuorumTerms termsOf(const EnsembleConfig& config, ServerSet set, bool half) {
    std::map<int, GroupWeight> groups;
    for (const MemberConfig& m : config.members) {
        if (!m.votes() || m.weight == 0) continue;   // groups of weight 0 are not counted
        GroupWeight& g = groups[m.group];
        g.total += m.weight;
        if (set.has(m.id)) g.inSet += m.weight;
    }
    QuorumTerms terms{groups.size() == 1};
    for (const auto& [id, g] : groups)
        if (enough(g.inSet, g.total, half)) terms.groups.push_back(id);
    terms.has = terms.isByWeight ? groups.begin()->second.inSet : static_cast<int>(terms.groups.size());
    terms.all = terms.isByWeight ? groups.begin()->second.total : static_cast<int>(groups.size());
    terms.needed = least(terms.all, half);
    return terms;
}

bool wins(const EnsembleConfig& config, ServerSet set, bool half) {
    if (!hierarchical(config)) {
        int voters = 0;
        int have = 0;
        for (const MemberConfig& m : config.members) {
            if (!m.votes()) continue;
            ++voters;
            have += set.has(m.id) ? 1 : 0;
        }
        return enough(have, voters, half);
    }
    const QuorumTerms terms = termsOf(config, set, half);
    return enough(terms.has, terms.all, half);
}

}  // namespace

bool hierarchical(const EnsembleConfig& config) {
    return std::any_of(config.members.begin(), config.members.end(), [](const MemberConfig& m) { return m.group != 0; });
}

ServerSet votersOf(const EnsembleConfig& config, ServerSet set) {
    ServerSet voters;
    set.forEach([&](ServerId s) {
        if (config.isVoter(s)) voters.add(s);
    });
    return voters;
}

bool isMajority(const EnsembleConfig& config, ServerSet set) { return wins(config, set, false); }
bool isQuorum(const EnsembleConfig& config, ServerSet set) { return wins(config, set, halfIsEnough(config)); }

QuorumTerms quorumTermsOf(const EnsembleConfig& config, ServerSet set) { return termsOf(config, set, halfIsEnough(config)); }

int quorumSize(const EnsembleConfig& config, ServerSet have) {
    const bool half = halfIsEnough(config);
    if (!hierarchical(config)) {
        const auto voters = std::count_if(config.members.begin(), config.members.end(), [](const MemberConfig& m) { return m.votes(); });
        return least(static_cast<int>(voters), half);
    }
    struct Group {
        GroupWeight weight;
        std::vector<int> others;   ///< weights of those that are not in the set
    };
    std::map<int, Group> groups;
    for (const MemberConfig& m : config.members) {
        if (!m.votes()) continue;
        Group& g = groups[m.group];
        g.weight.total += m.weight;
        if (have.has(m.id)) g.weight.inSet += m.weight;
        else g.others.push_back(m.weight);
    }
    std::vector<int> missing;   // per group that counts: how many more it takes to win it, the heaviest first
    for (auto& [id, g] : groups) {
        if (g.weight.total == 0) continue;
        std::sort(g.others.rbegin(), g.others.rend());
        int more = 0;
        while (!enough(g.weight.inSet, g.weight.total, half)) g.weight.inSet += g.others[static_cast<std::size_t>(more++)];
        missing.push_back(more);
    }
    std::sort(missing.begin(), missing.end());
    int size = votersOf(config, have).count();
    const auto groupsNeeded = static_cast<std::size_t>(least(static_cast<int>(missing.size()), half));
    for (std::size_t i = 0; i < groupsNeeded && i < missing.size(); ++i) size += missing[i];
    return size;
}

AckTally ackTally(const EnsembleConfig& config, const EnsembleConfig* other, ServerSet acks) {
    AckTally tally{votersOf(config, acks).count(), quorumSize(config, acks)};
    if (!other) return tally;
    const int lacking = std::max(tally.needed - tally.counted, quorumSize(*other, acks) - votersOf(*other, acks).count());
    acks.forEach([&](ServerId id) { tally.counted += !config.isVoter(id) && other->isVoter(id) ? 1 : 0; });
    return {tally.counted, tally.counted + lacking};
}

std::array<std::int64_t, 6> ackOperands(Zxid zxid, const EnsembleConfig& config, const EnsembleConfig* other, ServerSet acks) {
    const AckTally tally = ackTally(config, other, acks);
    if (!other) return {zxid.value, tally.counted, tally.needed};
    return {zxid.value, tally.counted, votersOf(config, acks).count(), quorumSize(config, acks), votersOf(*other, acks).count(), quorumSize(*other, acks)};
}

}  // namespace zab
