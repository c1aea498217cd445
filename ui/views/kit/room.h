// SPDX-License-Identifier: GPL-3.0-or-later
// The one rule for a picture that cannot show everything: the subject gets room first, and what is finished goes first.
#pragma once

#include "ui/views/kit/view_input.h"

#include <span>

namespace zab {

/// A larger value gets room before a smaller one.
enum class Need : std::uint8_t {
    Finished,
    Spreading,  ///< The write is committed, but a server that serves has yet to save or to apply it.
    Undecided,  ///< The write is not committed, or the client waits for a reply.
    Subject,
};

Need needOf(const ViewInput& in, Zxid write);
Need needOf(const ViewInput& in, ActorId actor);
Need needOf(const ViewInput& in, const std::string& path);

/// Puts what needs room most first, and otherwise keeps the view's own order. `nameOf` gives the argument of needOf().
template <class Items, class NameOf = std::identity>
void sortByNeed(Items& items, const ViewInput& in, NameOf nameOf = {}) {
    // A need takes a search through the clients, so each is asked for once, and not in every comparison.
    std::vector<std::pair<Need, typename Items::value_type>> ranked;
    ranked.reserve(items.size());
    for (auto& item : items) {
        const Need need = needOf(in, std::invoke(nameOf, item));
        ranked.emplace_back(need, std::move(item));
    }
    std::ranges::stable_sort(ranked, std::greater(), [](const auto& one) { return one.first; });
    std::ranges::transform(ranked, items.begin(), [](auto& one) { return std::move(one.second); });
}

/// Returns the `count` neighbors among the sorted `writes` that need room most. Of finished writes, those are the
/// newest.
std::span<const Zxid> neediestWrites(const ViewInput& in, std::span<const Zxid> writes, std::size_t count);

}  // namespace zab
