// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/check/safety.h"

#include "engine/core/base/check.h"

#include <algorithm>
#include <iterator>

// Marks the sentences for lupdate; the engine itself knows nothing of translation.
#define QT_TRANSLATE_NOOP(context, text) text

namespace zab {
namespace {

constexpr PropertyInfo kProperties[] = {
    {"Leadership1", QT_TRANSLATE_NOOP("Property", "No epoch has two leaders at the same time."), "11.2"},
    {"Leadership2", QT_TRANSLATE_NOOP("Property", "No epoch ever has two established leaders."), "11.2"},
    {"PrefixConsistency", QT_TRANSLATE_NOOP("Property", "Any two servers have delivered the same transactions in the same order, up to the end of the shorter history."), "11.2"},
    {"Integrity", QT_TRANSLATE_NOOP("Property", "Every delivered transaction was either broadcast by a leader or already on disk when the run began."), "11.1"},
    {"Agreement", QT_TRANSLATE_NOOP("Property", "If one server delivers transaction A and another delivers B, at least one of the two servers delivers both."), "11.1"},
    {"TotalOrder", QT_TRANSLATE_NOOP("Property", "If one server delivers transaction A before B, every server that delivers B delivers A first."), "11.1"},
    {"LocalPrimaryOrder", QT_TRANSLATE_NOOP("Property", "A leader's transactions are delivered in the order it broadcast them, with no gaps."), "11.1"},
    {"GlobalPrimaryOrder", QT_TRANSLATE_NOOP("Property", "Transactions from an older epoch are delivered before those from a newer epoch."), "11.1"},
    {"PrimaryIntegrity", QT_TRANSLATE_NOOP("Property", "Before a leader broadcasts, it has delivered every transaction from older epochs that any server delivers."), "11.1"},
    {"processConsistency", QT_TRANSLATE_NOOP("Property", "Once a follower has accepted NEWLEADER, its history is a prefix of its leader's history."), "11.5"},
    {"monotonicRead", QT_TRANSLATE_NOOP("Property", "The leader's committed history begins with everything that any leader ever committed."), "11.5"},
    {"leaderLogCompleteness", QT_TRANSLATE_NOOP("Property", "An established leader's history contains every transaction committed earlier."), "11.5"},
    {"committedLogDurability", QT_TRANSLATE_NOOP("Property", "Synchronization never removes a committed transaction from a server that had it."), "11.5"},
    {"lockOneHolder", QT_TRANSLATE_NOOP("Property", "Among clients with live sessions, at most one believes it holds a given lock or has won a given election. Readers can share a read/write lock."), "10.1"},
    {"fencingTokensAscend", QT_TRANSLATE_NOOP("Property", "Each new holder of a lock gets a larger fencing token than the previous holder, even if the lock's parent znode is deleted and recreated."), "10.7"},
    {"fencedResource", QT_TRANSLATE_NOOP("Property", "A resource that checks fencing tokens never accepts a smaller one after a larger one."), "10.7"},
    {"linearizableWrites", QT_TRANSLATE_NOOP("Property", "Every write takes effect at a single instant between its request and its reply, in zxid order."), "11.1"},
    {"sessionOrder", QT_TRANSLATE_NOOP("Property", "A session's requests are answered in the order they were sent."), "11.1"},
    {"sessionMonotonicReads", QT_TRANSLATE_NOOP("Property", "A session never sees a state older than one it has already seen, even after moving to another server."), "11.1"},
    {"watchBeforeRead", QT_TRANSLATE_NOOP("Property", "A client with a watch gets the notification before it can read the new data."), "7.2"},
    {"oneShotWatch", QT_TRANSLATE_NOOP("Property", "A one-shot watch fires only once."), "7.1"},
    {"sessionsEndByCommit", QT_TRANSLATE_NOOP("Property", "No client or server treats a session as ended until the leader has expired it or the client has closed it."), "6"},
    {"sameHistorySameTree", QT_TRANSLATE_NOOP("Property", "Servers that have delivered the same transactions have the same tree and the same sessions."), "11.1"},
    {"leaderElected", QT_TRANSLATE_NOOP("Property", "Once a quorum of servers is healthy again, one of them becomes the leader within a bounded time."), "3.8"},
    {"progress", QT_TRANSLATE_NOOP("Property", "Once a quorum is healthy again, a write is committed within a bounded time."), "3.8"},
    {"treesConverge", QT_TRANSLATE_NOOP("Property", "Once a quorum is healthy again, its servers have identical trees and sessions within a bounded time."), "3.8"},
};
static_assert(std::size(kProperties) == static_cast<std::size_t>(Property::Count_));

}  // namespace

const PropertyInfo& propertyInfo(Property p) {
    ZAB_CHECK(p < Property::Count_);
    return kProperties[static_cast<std::size_t>(p)];
}

std::optional<Property> propertyByName(std::string_view id) {
    const auto* found = std::find_if(std::begin(kProperties), std::end(kProperties), [id](const PropertyInfo& info) { return info.id == id; });
    return found == std::end(kProperties) ? std::nullopt : std::optional(static_cast<Property>(found - std::begin(kProperties)));
}

}  // namespace zab
