// SPDX-License-Identifier: GPL-3.0-or-later
// The two request processors that can be made slow (§4). The log has its own time: that of its disk.
#pragma once

#include <cstdint>
#include <string_view>

namespace zab {

enum class Processor : std::uint8_t {
    Prepare,  ///< PrepRequestProcessor: the leader checks a write and makes its transaction
    Final,    ///< FinalRequestProcessor: a server applies a committed transaction and answers
};

/// As a .lab word.
constexpr std::string_view processorName(Processor p) { return p == Processor::Prepare ? "prepare" : "final"; }

}  // namespace zab
