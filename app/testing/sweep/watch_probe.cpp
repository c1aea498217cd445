// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/watch_probe.h"

#include "app/testing/sweep/own_client.h"
#include "engine/zookeeper/ops/set_data.h"

#include <algorithm>

namespace zab {
namespace {

std::optional<Request> changeThatFires(const HeldWatch& watch, const RunLog& log) {
    const DataTree& tree = log.holdings().tree;
    const Znode* znode = tree.find(watch.path);
    if (!znode || znode->isEphemeral() || watch.isPersistent) return std::nullopt;
    if (!watch.isOnChildren) return ops::SetData{.path = watch.path, .data = znode->data, .isNull = znode->isNull};
    const auto isChild = [&watch](const CreatedEphemeral& one) { return parentPath(one.path) == watch.path; };
    if (std::ranges::any_of(log.ephemerals(), isChild)) return std::nullopt;
    // The program can probably parse the data of a sibling.
    const std::vector<std::string> siblings = tree.childPaths(watch.path, 1);
    return createRequest(joinPath(watch.path, kProbeChild), CreateMode::PersistentSequential,
                         siblings.empty() ? "zab-test" : tree.find(siblings.front())->data);
}

}  // namespace

std::vector<HeldWatch> probeWatches(const RunLog& log, Serving& serving) {
    constexpr std::size_t kMostChanges = 100;
    std::map<std::pair<std::string, bool>, bool> hasChanged;
    std::vector<HeldWatch> fired;
    for (const HeldWatch& watch : log.holdings().watches) {
        const auto [change, isNew] = hasChanged.try_emplace({watch.path, watch.isOnChildren}, false);
        const std::optional<Request> request =
            isNew && hasChanged.size() <= kMostChanges ? changeThatFires(watch, log) : std::nullopt;
        const std::optional<RequestFault>& fault = log.fault();
        // The probe must not trigger the fault, which is meant for the program's own request.
        if (request && !(fault && fault->matches(kOwnClient, request->op(), request->path())))
            change->second = callAsOwnClient(serving, *request).error == ErrorCode::Ok;
        if (change->second) fired.push_back(watch);
    }
    return fired;
}

}  // namespace zab
