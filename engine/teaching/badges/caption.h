// SPDX-License-Identifier: GPL-3.0-or-later
// One sentence about the present state, as a value without words: ui/words/text/caption_words.h says it.
#pragma once

#include "engine/core/base/types.h"

#include <array>
#include <cstdint>
#include <string>
#include <variant>

namespace zab {

/// Which sentence; the list is engine/teaching/badges/captions.h.
enum class CaptionId : std::uint8_t;

struct Caption {
    /// "S1 and S2", or "S1 or S2".
    struct Servers {
        std::uint32_t bits = 0;  ///< as ServerSet has them
        bool either = false;
        bool operator==(const Servers&) const = default;
    };
    /// "5 servers"; where some servers do not vote, "5 voters".
    struct Voters {
        int count = 0;
        bool areAll = true;
        bool operator==(const Voters&) const = default;
    };
    /// A string is a path or an address: a user's text.
    using Name = std::variant<std::monostate, ActorId, Servers, Voters, int, std::string>;

    CaptionId id{};
    std::array<Name, 3> names = {};  ///< for %1, %2 and %3
    std::string ruleOff = {};        ///< of a violation: nobody must take it for what ZooKeeper does
    bool operator==(const Caption&) const = default;
};

}  // namespace zab
