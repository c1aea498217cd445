// SPDX-License-Identifier: GPL-3.0-or-later
// A recipe as columns, each with a znode above and a client below, and the watches and notifications between them.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

struct LockColumn {
    enum class Presence : std::uint8_t {
        None,  ///< the column has no znode
        Exists,
        Deleted,
        Awaited,  ///< watched, but not there
    };
    Presence presence = Presence::None;
    std::string_view path = {}, data = {};
    std::int64_t number = -1;
    ClientId owner = {};
    bool isEphemeral = false;

    ClientId client = {};                  ///< 0: the column has no card
    const RecipePartView* part = nullptr;  ///< nullptr for a client that has crashed and is not in line
    int place = 0;                         ///< The client's position among those that wait, counted from 1.
    bool hidesPart = false;  ///< A lesson asks who holds the lock, so the client is only said to have asked.

    int foldedZnodes = 0, foldedClients = 0;  ///< The numbers of znodes and clients that are folded into this column.

    bool isFold() const { return foldedZnodes + foldedClients > 0; }
    bool exists() const { return presence == Presence::Exists; }
    bool is(RecipeState state) const { return part && part->state == state; }
};

/// A watch or a notification, between the client of one column and the znode of another.
struct LockLink {
    std::size_t client = 0, znode = 0;
    bool isInFlight = false;
};

struct LockLine {
    std::vector<LockColumn> columns;
    std::vector<LockLink> watches, notifications;
    int hiddenDone = 0;  ///< clients that are done and have no column
};

/// Returns up to `most` columns, and `most` must be at least 3. Clients that are done keep their columns while there
/// are no more than `roomy` columns.
LockLine lockLineOf(const ViewInput& in, const RecipeView& recipe, std::size_t roomy, std::size_t most);

}  // namespace zab
