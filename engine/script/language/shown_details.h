// SPDX-License-Identifier: GPL-3.0-or-later
// Which details a script shows at one point. This is the one place that decides it, for the window and all exports.
#pragma once

#include "engine/zookeeper/zab/variants.h"

#include <cstddef>
#include <optional>
#include <string>

namespace zab {

enum class Detail : std::uint8_t;
struct Script;

class ShownDetails {
public:
    /// Shows everything, as a script without a `details` line does.
    ShownDetails() = default;
    /// The details of `script` once its first `statements` are done.
    ShownDetails(const Script& script, std::size_t statements);

    bool isEverything() const { return !m_only; }
    bool has(Detail detail) const { return !m_only || m_only->has(detail); }
    /// Returns these details and one more.
    ShownDetails with(Detail detail) const;
    bool operator==(const ShownDetails&) const = default;

private:
    std::optional<EnumSet<Detail>> m_only;
};

/// Returns the line that adds these details: "details zxids epochs", or "details none".
std::string detailsLine(EnumSet<Detail> details);

}  // namespace zab
