// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/added_clients.h"

#include "ui/bridge/trace_feed.h"
#include "ui/words/text/verdict_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace zab {

std::vector<ClientId> clientsAddedBy(const TakenAction& action, const Trace& trace) {
    std::vector<ClientId> clients;
    const auto& marks = trace.actions();
    const auto isEarlier = [&action](const ActionMark& mark) { return mark.step < action.before.step; };
    for (std::size_t i = marks.partitionPoint(isEarlier); i < marks.end() && marks[i].step < action.last.step; ++i) {
        const Event* e = trace.find(marks[i].event);
        const auto* connect = e ? std::get_if<ConnectClient>(trace.command(*e)) : nullptr;
        if (connect && !trace.newest({{EventKind::ClientConnecting}, connect->client, e->id}))
            clients.push_back(connect->client);
    }
    return clients;
}

QString remarkOnAddedClients(const TraceFeed& feed) {
    const Progress& progress = feed.progress();
    const ClusterView& view = *feed.view();
    if (!progress.actions || progress.actions->empty() || progress.comparison || progress.branch.tells) return {};
    const TakenAction& action = progress.actions->back();
    if (view.subject.verdict == kNoEvent || view.step <= action.last.step) return {};
    const std::vector<ClientId> added = clientsAddedBy(action, feed.trace());
    const auto isAdministrator = [&view](ClientId id) { return std::ranges::count(view.administrators, id) > 0; };
    if (added.empty() || !std::ranges::all_of(added, isAdministrator)) return {};
    return QCoreApplication::translate("Shell", "%1 connected as the administrator just for the reconfig.")
        .arg(actorsText({added.begin(), added.end()}, view.myIds, 3));
}

}  // namespace zab
