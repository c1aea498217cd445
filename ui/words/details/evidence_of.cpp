// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/details/evidence_of.h"

#include <algorithm>

namespace zab {
namespace {

using real::Observed;

bool setsServerState(Observed what) {
    return what == Observed::Started || what == Observed::Down || what == Observed::Paused ||
           what == Observed::OutOfSight || what == Observed::Role || what == Observed::NotServing;
}

bool concernsSelection(const real::Observation& seen, const Selection& selection, const MyIds& ids) {
    const auto is = [&ids](real::MyId id, ServerId rank) { return rank && id == ids.of(rank); };
    switch (selection.kind) {
        case Selection::Kind::Server:
            return is(seen.server, selection.server) && seen.what != Observed::Transaction &&
                   seen.what != Observed::SessionOpened && seen.what != Observed::SessionClosed;
        case Selection::Kind::Link:
            return (is(seen.server, selection.server) && is(seen.peer, selection.other)) ||
                   (is(seen.server, selection.other) && is(seen.peer, selection.server));
        case Selection::Kind::Proposal: return seen.zxid == selection.zxid || seen.had == selection.zxid;
        case Selection::Kind::Znode: return seen.what == Observed::Transaction && seen.text == selection.path;
        default: return false;
    }
}

}  // namespace

std::vector<EventId> observationsBehind(const Selection& selection, const real::ObservedRun& run, EventId position) {
    constexpr std::size_t kMostListed = 8;
    if (selection.event >= 0)
        return selection.event < run.size() ? std::vector{selection.event} : std::vector<EventId>();
    std::vector<EventId> found;
    bool needsState = selection.kind == Selection::Kind::Server, hasPosition = false;
    for (EventId id = std::min(position, run.size()) - 1; id >= 0 && (needsState || found.size() < kMostListed); --id) {
        const real::Observation& seen = run.at(id);
        if (!concernsSelection(seen, selection, run.myIds())) continue;
        if (seen.what == Observed::Position && std::exchange(hasPosition, true)) continue;
        if (needsState && setsServerState(seen.what)) {
            found.insert(found.begin(), id);
            needsState = false;
        } else if (found.size() < kMostListed) {
            found.push_back(id);
        }
    }
    return found;
}

}  // namespace zab
