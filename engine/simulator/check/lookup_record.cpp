// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/check/lookup_record.h"

#include <algorithm>

namespace zab {

std::int64_t LookupTally::lookups() const {
    std::int64_t all = 0;
    for (const Count& count : counts) all += count.lookups;
    return all;
}

LookupGrade gradeOf(LookupKind kind) {
    switch (kind) {
        case LookupKind::Fresh:
        case LookupKind::NotExpired:
        case LookupKind::NotRegistered: return LookupGrade::Agreed;
        case LookupKind::CutOff:
        case LookupKind::OldCopy:
        case LookupKind::Disputed: return LookupGrade::MayBeOld;
        case LookupKind::Refused: break;
    }
    return LookupGrade::Refused;
}

std::uint64_t LookupShare::packed() const {
    return std::uint64_t{side} << 16U | std::uint64_t{registry} << 8U | static_cast<std::uint8_t>(kind);
}

LookupShare LookupShare::unpacked(std::uint64_t number) {
    return {static_cast<std::uint32_t>(number >> 16U), static_cast<std::uint8_t>(number >> 8U),
            static_cast<LookupKind>(number & 0xffU)};
}

const LookupTally* LookupScore::of(std::uint32_t side, std::int32_t registry) const {
    const auto found = std::ranges::find_if(
        tallies, [&](const LookupTally& tally) { return tally.side == side && tally.registry == registry; });
    return found == tallies.end() ? nullptr : &*found;
}

void LookupScore::count(std::uint32_t side, std::int32_t registry, LookupKind kind) {
    const LookupTally* known = of(side, registry);
    LookupTally& tally = known ? tallies[static_cast<std::size_t>(known - tallies.data())]
                               : tallies.emplace_back(LookupTally{side, registry});
    tally.newest = kind;
    const auto same = std::ranges::find(tally.counts, kind, &LookupTally::Count::kind);
    if (same == tally.counts.end()) tally.counts.push_back({kind, 1});
    else ++same->lookups;
}

}  // namespace zab
