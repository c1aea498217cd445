// SPDX-License-Identifier: GPL-3.0-or-later
// The choices for an ensemble of one's own, and the script that builds it.
#pragma once

#include "engine/script/language/script.h"

namespace zab {

struct EnsemblePlan {
    /// The values rank the choices in the order in which the form offers them.
    enum class Disks { Empty = 0, Equal = 1, OneBehind = 2, OneAhead = 3 };
    static constexpr int kKindsOfDisks = 4, kMostWrites = 6, kMostOwnClients = 20;

    int voters = 5, observers = 0, clients = 2;
    Disks disks = Disks::Equal;
    int odd = 3;  ///< the voter that is behind or ahead
    bool running = true;

    /// The nearest plan that can be built.
    EnsemblePlan bounded() const;
    /// How many transactions are in the log of that server.
    int writesOf(int server) const;
    /// The plan must be bounded(). The script's first caption marks the point at which the user takes over.
    Script script() const;
    bool operator==(const EnsemblePlan&) const = default;
};

}  // namespace zab
