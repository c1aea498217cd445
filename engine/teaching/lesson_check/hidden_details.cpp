// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/lesson_check/hidden_details.h"

#include "engine/teaching/lesson_check/claims.h"

namespace zab {
namespace {

/// SNAPSHOT does not have the name SNAP.
bool hasName(std::string_view text, std::string_view name) {
    const auto isCapital = [text](std::size_t at) { return at < text.size() && text[at] >= 'A' && text[at] <= 'Z'; };
    for (std::size_t at = text.find(name); at != std::string_view::npos; at = text.find(name, at + 1))
        if ((at == 0 || !isCapital(at - 1)) && !isCapital(at + name.size())) return true;
    return false;
}

}  // namespace

std::optional<HiddenDetail> hiddenDetailIn(std::string_view text, const ShownDetails& shown) {
    for (const Claim& claim : claimsIn(std::string(text), {})) {
        const Mention& named = claim.named;
        if (named.kind == Mention::Kind::Zxid && !shown.has(Detail::Zxids)) return {{named.name(), Detail::Zxids}};
        if (named.kind == Mention::Kind::Epoch && !shown.has(Detail::Epochs)) return {{named.name(), Detail::Epochs}};
    }
    constexpr std::pair<std::string_view, Detail> kNames[] = {
        {"LOOKING", Detail::States},   {"FOLLOWING", Detail::States}, {"LEADING", Detail::States},
        {"PROPOSAL", Detail::Packets}, {"COMMIT", Detail::Packets},   {"DIFF", Detail::Sync},
        {"TRUNC", Detail::Sync},       {"SNAP", Detail::Sync},        {"NEWLEADER", Detail::Sync},
    };
    for (const auto& [name, detail] : kNames)
        if (!shown.has(detail) && hasName(text, name)) return {{std::string(name), detail}};
    return std::nullopt;
}

}  // namespace zab
