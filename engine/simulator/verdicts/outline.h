// SPDX-License-Identifier: GPL-3.0-or-later
// Where the present experiment began, and who takes part in it. Views read this, and have no rules of their own for it.
#pragma once

#include "engine/core/base/types.h"

#include <string>
#include <string_view>
#include <vector>

namespace zab {

/// The clients and znodes that an experiment has touched, the most recent first. All others are bystanders.
struct Participants {
    bool has(ClientId client) const;
    /// A znode takes part together with all others under the same top-level znode. The root always takes part.
    bool has(std::string_view path) const;
    bool operator==(const Participants&) const = default;

    std::vector<ClientId> clients;
    std::vector<std::string> paths;
};

/// Each EventId here identifies an action. Trace::actions() lists the actions between them.
struct ExperimentOutline {
    bool exists() const { return first != kNoEvent; }
    bool hasFault() const { return firstFault != kNoEvent; }
    bool operator==(const ExperimentOutline&) const = default;

    EventId first = kNoEvent;        ///< The experiment's first action. The first start of the servers does not count.
    EventId firstFault = kNoEvent;   ///< The requests before it are the set-up.
    EventId lastActions = kNoEvent;  ///< The result is about the actions from this one on, which were made together.
    Participants participants = {};
};

/// The question that the class has before it, if any.
struct AskedQuestion {
    EventId first = kNoEvent;  ///< A lecturer's own question begins with this event.
    bool isOpen = false;       ///< The class has yet to see its answer.
    bool operator==(const AskedQuestion&) const = default;
};

}  // namespace zab
