// SPDX-License-Identifier: GPL-3.0-or-later
// What is unusual about a server. Every card takes it from here, so that all views agree.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

struct ServerCondition {
    QString text;
    Ink ink = Ink::Down;
    QString shortText = {};
    const char* icon = nullptr;  ///< Only a problem has an icon. A card shows it even if there is no room for the text.
};

/// Returns the conditions, the most important first. Pass voterListsDiffer() as `listsDiffer`, which is the same for
/// all servers.
std::vector<ServerCondition> conditionsOf(const ViewInput& in, const ServerView& server, bool listsDiffer);
bool voterListsDiffer(const ClusterView& cluster);

}  // namespace zab
