// SPDX-License-Identifier: GPL-3.0-or-later
// Sets of servers and what makes a quorum of them (§2.5).
#pragma once

#include "engine/core/base/state_digest.h"
#include "engine/zookeeper/zab/config.h"

#include <array>
#include <bit>
#include <cstdint>

namespace zab {

/// A set of server ids 1..31 as bits.
class ServerSet {
public:
    constexpr void add(ServerId s) { m_bits |= bit(s); }
    constexpr void remove(ServerId s) { m_bits &= ~bit(s); }
    constexpr bool has(ServerId s) const { return (m_bits & bit(s)) != 0; }
    constexpr int count() const { return std::popcount(m_bits); }
    constexpr void clear() { m_bits = 0; }
    constexpr std::uint32_t bits() const { return m_bits; }
    constexpr bool operator==(const ServerSet&) const = default;
    void addTo(StateDigest& d) const {
        std::uint32_t bits = 0;
        forEach([&](ServerId s) { bits |= bit(d.nameOf(s)); });
        d.add(bits);
    }
    template <class F>
    constexpr void forEach(F f) const {
        for (std::uint32_t b = m_bits; b != 0; b &= b - 1) f(ServerId{std::countr_zero(b)});
    }

private:
    // NOLINTNEXTLINE(clang-analyzer-core.BitwiseShift): A server's rank is never negative.
static constexpr std::uint32_t bit(ServerId s) { return 1U << s.value; }
    std::uint32_t m_bits = 0;
};

/// With groups and weights, no number says what a quorum is.
bool hierarchical(const EnsembleConfig& config);
/// More than half of the voters (QuorumMaj), or of the groups by weight (QuorumHierarchical) where groups are configured.
bool isMajority(const EnsembleConfig& config, ServerSet set);
/// The same, unless Seal::QuorumMajority is broken: then half is enough.
bool isQuorum(const EnsembleConfig& config, ServerSet set);
/// How many equal voters make a quorum, those of `have` among them: with groups it depends on who they are. O(servers log servers).
int quorumSize(const EnsembleConfig& config, ServerSet have = {});
/// The members of `set` that vote.
ServerSet votersOf(const EnsembleConfig& config, ServerSet set);

/// Where `hierarchical`: how far a set is from a quorum, in groups, or by weight if only one group counts.
struct QuorumTerms {
    bool isByWeight = false;
    int has = 0, needed = 0, all = 0;
    std::vector<int> groups = {};   ///< those in which the set has a majority by weight
};
QuorumTerms quorumTermsOf(const EnsembleConfig& config, ServerSet set);

struct AckTally {
    int counted = 0, needed = 0;
};
/// With `other`, the second list of a reconfig: those of either list count, and as many more are needed as one of the two still lacks.
AckTally ackTally(const EnsembleConfig& config, const EnsembleConfig* other, ServerSet acks);
/// For the trace: the zxid, the ACKs that count, and how many are needed; with `other`, behind the ACKs both numbers for each list.
std::array<std::int64_t, 6> ackOperands(Zxid zxid, const EnsembleConfig& config, const EnsembleConfig* other, ServerSet acks);

}  // namespace zab
