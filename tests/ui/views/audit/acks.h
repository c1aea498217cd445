// SPDX-License-Identifier: GPL-3.0-or-later
// A leader's proposals, and the ACKs that it has counted for each.
#pragma once

#include "tests/ui/views/audit/picture.h"

namespace zab::tests::pictures {

/// A leader forgets a proposal when it commits it, so the ACKs of a commit come from the trace.
inline bool wasCounted(const Picture& p, ServerId leader, Zxid zxid, ServerId voter) {
    return p.trace.newest({{EventKind::AckCounted}, leader}, [&](const Event& e) {
        return e.peer == ActorId(voter) && fields::Write{e}.zxid() == zxid;
    }) != nullptr;
}

inline void auditProposal(const Picture& p, const Item& head) {
    const ServerView& leader = p.server(head.target.server);
    const Zxid zxid = head.target.zxid;
    const ProposalView* open = findBy(leader.outstanding, zxid, &ProposalView::zxid);
    head.reads<"a proposal has its zxid">(R"(^(\d+\.\d+))", zxid);
    head.saysOnlyIf<"only a committed proposal is done">("(committed|done|(?:^|: )refused)$",
                                                         !open && zxid <= p.cluster.committed);
    if (const LogCell* entry = findBy(leader.log, zxid, &LogCell::zxid))
        head.reads<"a failed write is refused, although it commits">(
            "^(committed|refused)$", entry->op == OpCode::None ? "refused" : "committed", entry->op == OpCode::None);
    QStringList voters, due;
    for (const Item& lamp : p.all("ack")) {
        if (lamp.target.zxid != zxid || lamp.target.server != leader.id) continue;
        const ServerId voter = lamp.target.other;
        const bool isCounted = open ? has(open->acks, voter) : wasCounted(p, leader.id, zxid, voter);
        voters << spell(voter);
        lamp.holds<"an ACK is in its sender's row, below its proposal">(
            p.isInRow(voter, lamp.bounds.center()) &&
            std::abs(lamp.bounds.center().x() - head.bounds.center().x()) < 1);
        lamp.equal<"a counted ACK is filled">(Picture::hasInk(lamp.shapes.at(0).fill, Ink::Ack), isCounted,
                                              open && isCounted);
        if (isCounted) continue;
        const Event* late = p.trace.newest({{EventKind::Decided, EventKind::Ignored}, leader.id}, [&](const Event& e) {
            return e.rule == RuleId::AckAlreadyCommitted && e.peer == ActorId(voter) && fields::Write{e}.zxid() == zxid;
        });
        lamp.equal<"a late ACK is a gray dot">(Picture::hasInk(lamp.shapes.at(0).fill, Ink::TextSoft), late != nullptr,
                                               late != nullptr);
        lamp.holds<"only a counted ACK is a check">(!lamp.hasIcon("check"), late != nullptr);
    }
    for (const ServerView& s : p.cluster.servers)
        if ((has(leader.counts, s.id) || (!open && wasCounted(p, leader.id, zxid, s.id))) && p.card(s.id))
            due << spell(s.id);
    if (p.all("leader panel").size() < 2)
        head.equal<"only voters have a lamp">(voters, due, leader.counts.size() < p.cluster.servers.size());
    if (!open) return;
    head.reads<"a proposal counts its ACKs against the quorum">(
        R"((?:^|: )(?:has )?(\d+), needs (\d+))", spell(open->acks.size(), leader.needed), !open->acks.empty());
    if (open->lists.size() != 2 && p.one("quorum slots", leader.id.value))
        head.holds<"a majority has no second wording beside its slots">(!head.says("(<|≥)"));
    if (open->lists.size() != 2) return;
    const auto [old, oldNeeded] = open->lists[0];
    const auto [next, nextNeeded] = open->lists[1];
    head.reads<"a reconfig counts the ACKs of each list">(R"((\d+)(?:<|≥|, needs )(\d+)\D+(\d+)(?:<|≥|, needs )(\d+))",
                                                          spell(old, oldNeeded, next, nextNeeded), old != next);
    head.reads<"a reconfig tells which list lacks its quorum">(
        "(<|≥).*(<|≥)", spell(old < oldNeeded ? "<" : "≥", next < nextNeeded ? "<" : "≥"),
        old == oldNeeded && next < nextNeeded);
    head.holds<"a reconfig has no single count">(!head.says(R"((?:^|: )(\d+)(?: of |/)\d)"));
}

inline void auditLeadersCount(const Picture& p) {
    for (const Item& count : p.all("count")) {
        const ServerView& leader = p.server(count.server());
        count.saysOnlyIf<"a plain count is a quorum only after the commit">("(a quorum)", leader.outstanding.empty());
        if (leader.outstanding.size() == 1)
            count.reads<"a plain count has the ACKs of the open write">(
                R"((\d+) of (\d+))", spell(leader.outstanding[0].acks.size(), leader.voters));
    }
}

/// The slots count the write that they name, or else the oldest one in the panel, which is followed or the only one.
inline void auditQuorumSlots(const Picture& p, const ServerView& leader, const std::map<double, Zxid>& columns) {
    const Item& row = p.one("quorum slots", leader.id.value);
    if (!row) return;
    const auto checks = std::ranges::count(row.shapes, ShapeKind::Icon, &Shape::kind);
    row.equal<"there is a slot for each ACK of the quorum">(std::ssize(row.shapes) - checks - row.labels.size(),
                                                            leader.needed);
    const auto isNamed = [&row](const auto& column) { return row.labels.contains(spell(column.second)); };
    const auto named = std::ranges::find_if(columns, isNamed);
    row.holds<"the slots name the write that they count">(
        named != columns.end() || (row.labels.isEmpty() && (p.cluster.traffic.isOn || columns.size() == 1)),
        named != columns.end());
    const Zxid counted = named != columns.end() ? named->second : columns.rbegin()->second;
    const ProposalView* open = findBy(leader.outstanding, counted, &ProposalView::zxid);
    row.equal<"the slots fill with the ACKs">(
        checks, open ? std::min<int>(std::ssize(open->acks), leader.needed) : leader.needed, open != nullptr);
}

inline void auditAcks(const Picture& p) {
    std::map<ServerId, std::map<double, Zxid>> columns;
    for (const Item& head : p.all("proposal")) {
        auditProposal(p, head);
        columns[head.target.server][head.bounds.left()] = head.target.zxid;
    }
    for (const ServerView& s : p.cluster.servers) {
        const Item& panel = p.one("leader panel", s.id.value);
        panel.saysOnlyIf<"a panel lacks a leader only if nobody leads">("(No leader)",
                                                                        std::ranges::none_of(p.cluster.servers, leads));
        const auto* leading = std::get_if<Leading>(&p.replica(s.id).role());
        if (!leading || !leads(s)) continue;
        auto hidden = std::ssize(leading->outstanding);
        Zxid previous{INT64_MAX};
        for (const auto& [left, zxid] : columns[s.id]) {
            panel.holds<"proposals are in the order of their zxids, the newest first">(
                std::exchange(previous, zxid) > zxid, columns[s.id].size() > 2);
            if (findBy(s.outstanding, zxid, &ProposalView::zxid)) --hidden;
        }
        panel.reads<"a panel names its leader">(R"((S\d+))", s.id);
        panel.saysOnlyIf<"only a replaced leader is old">("(Old leader)", s.isReplaced);
        auditQuorumSlots(p, s, columns[s.id]);
        if (panel.more() > 0 || (panel && p.isRoomy && p.all("leader panel").size() == 1))
            panel.equal<"a panel counts the writes that it hides">(panel.more(), hidden, hidden > 64);
        if (p.isRoomy && s.id == p.cluster.leader && s.voters > 1 && !s.outstanding.empty() &&
            columns[s.id].size() > 2 && !p.cluster.traffic.isOn)
            panel.holds<"the oldest open proposal is shown">(std::ranges::any_of(
                columns[s.id], [&s](const auto& column) { return column.second == s.outstanding.front().zxid; }));
    }
}

}  // namespace zab::tests::pictures
