// SPDX-License-Identifier: GPL-3.0-or-later
// The same run with one thing changed.
#pragma once

#include "engine/zookeeper/zab/variants.h"

#include <cstdint>

namespace zab {

struct Variation {
    enum class Kind : std::uint8_t {
        FaultLater,   ///< the newest fault comes `number` microseconds later
        WithoutRule,  ///< `rule` is switched off
        AllRules,     ///< every rule holds, and no defect is played
        AsIn,         ///< as in `release`
        Servers,      ///< `number` servers vote
        Seed,         ///< `number` is the seed
    } kind = Kind::Seed;
    std::int64_t number = 0;
    Seal rule{};
    Release release{};
    bool operator==(const Variation&) const = default;
};

}  // namespace zab
