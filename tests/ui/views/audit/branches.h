// SPDX-License-Identifier: GPL-3.0-or-later
// The axis below two compared branches.
#pragma once

#include "engine/core/base/event_traits.h"
#include "tests/ui/views/audit/picture.h"

namespace zab::tests::pictures {

inline void auditBranchMarks(const Picture& p, const std::vector<const Item*>& marks) {
    for (std::size_t i = 0; i < marks.size(); ++i) {
        const Item& mark = *marks[i];
        const EventId end = i + 1 < marks.size() ? marks[i + 1]->target.event : p.trace.size();
        std::vector<EventKind> kinds;
        for (EventId id = i == 0 ? 0 : mark.target.event; id < end; ++id) {
            const Event& e = p.trace.at(id);
            const bool isFirstStart = e.kind == EventKind::ServerStarted && e.time == SimTime();
            if (hasTrait(e.kind, trait::OnAxis) && !isFirstStart) kinds.push_back(e.kind);
        }
        if (!mark.says("(…)") || kinds.size() <= 10)
            mark.equal<"a branch's mark counts those that it covers">(mark.more() + 1, kinds.size(), kinds.size() > 2);
        if (has(kinds, EventKind::ServerCrashed) && !has(kinds, EventKind::Violation))
            mark.holds<"no lesser mark covers a crash">(mark.hasIcon("crash"), kinds[0] != EventKind::ServerCrashed);
    }
}

/// The picture's run is the branch `side`, and nothing has happened in the other one.
inline void auditBranch(const Picture& p, std::size_t side) {
    const QString letter = side == 0 ? "A" : "B";
    double row = 0;
    std::vector<const Item*> marks;
    const Item* band = nullptr;
    for (const Item& item : p.all("")) {
        if (const Shape* badge = findBy(item.shapes, letter, &Shape::text)) row = badge->rect.center().y();
        if (item.target.event != kNoEvent) marks.push_back(&item);
        if (!item.tip.isEmpty()) band = &item;
    }
    for (const Item& item : p.all(""))
        if (item.target.event != kNoEvent || !item.tip.isEmpty())
            item.holds<"a branch is drawn beside its letter">(std::abs(item.bounds.center().y() - row) < 2, side == 1);
    if (p.trace.firstKept() == 0) auditBranchMarks(p, marks);
    // A band that has only just begun is too narrow to be drawn.
    using enum EventKind;
    const Event* change = p.trace.newest({{StateChanged, LeaderEstablished, ServerCrashed, ServerExited, QuorumLost}});
    if (!band || !change || p.cluster.now - change->time < msec(100) || !p.hasPlainQuorums()) return;
    QStringList leaders;
    for (const ServerView& s : p.cluster.servers)
        if (leads(s) && s.serving) leaders << spell(s.id, "is the leader in epoch", s.currentEpoch);
    QString due = "no leader";
    if (!leaders.isEmpty()) due = leaders.join(", ");
    else if (std::ranges::any_of(p.cluster.servers, leads)) due = "discovery, synchronization";
    else if (std::ranges::any_of(p.cluster.servers, looks)) due = "ELECTION";
    band->equal<"a branch ends with who leads now">(band->tip.section(" · ", 0, 0), letter + ": " + due,
                                                    leaders.size() > 1);
    band->equal<"a branch is red while it has two leaders">(Picture::hasInk(band->shapes.front().fill, Ink::Down),
                                                            leaders.size() > 1, leaders.size() > 1);
}

}  // namespace zab::tests::pictures
