// SPDX-License-Identifier: GPL-3.0-or-later
// The logs: which entries a server has, how far each has come, and what is folded away.
#pragma once

#include "tests/ui/views/audit/picture.h"

namespace zab::tests::pictures {

/// Returns the whole log, with what waits for the disk. The views get only its end.
inline std::set<Zxid> wholeLogOf(const Replica& replica) {
    std::set<Zxid> zxids;
    for (const LogFile& file : replica.disk().log.files())
        for (std::size_t i = 0; i < file.readable(); ++i) zxids.insert(file.records[i]->zxid);
    for (const TxnRef& txn : replica.syncQueue()) zxids.insert(txn->zxid);
    return zxids;
}

inline void auditEntry(const Picture& p, const Item& cell) {
    const ServerView& s = p.server(cell.server());
    const LogCell* entry = nullptr;
    for (const auto* list : {&s.received, &s.log})
        for (const LogCell& one : *list)
            if (one.zxid == cell.target.zxid) entry = &one;
    cell.holds<"an entry is in the row of a server that has it">(entry && p.isInRow(s.id, cell.bounds.center()));
    if (!entry) return;
    const bool isOnDisk = entry->look >= LogLook::Fsynced && entry->zxid <= s.lastSynced;
    const Shape& box = cell.shapes.at(0);
    cell.reads<"an entry has its zxid">(R"(^(\d+\.\d+)$)", entry->zxid);
    cell.reads<"an entry names its znode">(R"((?:^|[ (])(/\w+)\)?$)", entry->path);
    cell.equal<"an entry is dashed until it is on disk">(cell.isDashed(), !isOnDisk && !entry->doomed,
                                                         !isOnDisk && entry->committed);
    cell.saysOnlyIf<"no committed entry is called open">("(not committed|never commits)", !entry->committed);
    if (p.isPlain()) return;
    const bool isKnown =
        entry->committed && (entry->look >= LogLook::Committed || entry->zxid <= p.replica(s.id).lastCommitted());
    const bool isSettled = Picture::hasInk(box.fill, Ink::Track);
    if (!isSettled)
        cell.equal<"an entry is solid once its server has it on disk and knows of the commit">(
            box.fill == box.stroke, isKnown && isOnDisk && !entry->doomed, isOnDisk && entry->committed && !isKnown);
    if (!isSettled)
        cell.equal<"an entry that is refused, or that a recovery will remove, is red">(
            Picture::hasInk(box.stroke, Ink::Down), entry->doomed || entry->op == OpCode::None, entry->doomed);
    if (const Item& line = p.one("commit line", s.id.value))
        cell.equal<"the commit line follows the last commit">(cell.bounds.center().x() < line.bounds.left(),
                                                              entry->committed, !entry->committed);
    const Item& band = p.one("epoch", entry->zxid.epoch());
    const double x = cell.bounds.center().x();
    if (p.view == ViewKind::Logs)
        cell.holds<"an entry is below its epoch">(band.bounds.left() < x && x < band.bounds.right(),
                                                  entry->zxid.epoch() > 1);
    if (const Item& flag = p.one("commit point"))
        cell.equal<"the commit point follows the last commit">(x < flag.shapes.at(0).points.first().x(),
                                                               entry->zxid <= p.cluster.committed, !entry->committed);
}

inline void auditLogRow(const Picture& p, const ServerView& s, const std::map<Zxid, double>& columns) {
    const std::set<Zxid> log = wholeLogOf(p.replica(s.id));
    const Item& note = p.one("hidden entries", s.id.value);
    for (const LogCell& entry : s.log)
        if (columns.contains(entry.zxid) && !entry.voided)
            p.card(s.id).holds<"a server's entry is in its column">(
                p.one("entry", s.id.value, entry.zxid.value).isDrawn);
    if (log.empty()) return;
    note.reads<"a log out of view tells its end">(R"((?:ends at|…) (\d+\.\d+))", s.log.back().zxid);
    if (!columns.empty() && !p.one("more servers") && p.options.variants.empty())
        p.one("later entries", s.id.value, columns.rbegin()->first.value)
            .reads<"a log counts its later entries">(
                R"(^\+(\d+))", std::distance(log.upper_bound(columns.rbegin()->first), log.end()));
    if (p.view != ViewKind::Logs || !p.options.variants.empty()) return;
    std::size_t drawn = 0, folded = 0;
    for (const Item& cell : p.all("entry"))
        if (cell.server() == s.id) drawn += log.count(cell.target.zxid);
    for (const Item& fold : p.all("folded entries")) {
        if (fold.server() != s.id) continue;
        if (fold.more() == 0) return;  // A fold across epochs gives no number.
        folded += static_cast<std::size_t>(fold.more());
    }
    p.card(s.id).equal<"every entry is drawn or counted">(drawn + folded, log.size(), folded > 12);
}

inline void auditLogLegend(const Picture& p, Zxid newest) {
    for (const Item& legend : p.all("")) {
        if (legend.labels.value(0) != "knows of the commit") continue;
        for (const Item& cell : p.all("entry"))
            if (const Shape& box = cell.shapes.at(0);
                cell.target.zxid == newest && box.fill == box.stroke && !Picture::hasInk(box.fill, Ink::Down))
                legend.equal<"the legend has the color of the newest entry">(legend.shapes.at(0).fill.name(),
                                                                             box.fill.name(), newest.epoch() > 1);
    }
}

inline void auditSnapshots(const Picture& p) {
    for (const Item& bar : p.all(p.view == ViewKind::Logs ? "snapshot" : "entries in snapshot")) {
        if (bar.isDashed() || !p.options.variants.empty()) continue;
        const Zxid snapshot = p.server(bar.server()).diskSnapshot;
        for (const Item& cell : p.all("entry")) {
            const LogCell* entry = findBy(p.server(cell.server()).log, cell.target.zxid, &LogCell::zxid);
            const bool wasDropped = entry && !entry->committed && entry->zxid.epoch() < snapshot.epoch();
            const bool isCovered = bar.bounds.contains(cell.bounds.center().x(), bar.bounds.center().y());
            bar.holds<"a snapshot covers only the writes that it has">(
                !isCovered || (cell.target.zxid <= snapshot && !wasDropped), wasDropped && p.view == ViewKind::Writes);
        }
    }
}

inline void auditRecoveries(const Picture& p) {
    for (const Item& tag : p.all("recovery of")) {
        const Event* plan = p.trace.newest({{EventKind::SyncPlanned}},
                                           [&tag](const Event& e) { return e.peer == ActorId(tag.server()); });
        tag.reads<"a recovery names its kind and its leader">(
            R"((\w+) from (S\d+))", plan ? spell(syncName(fields::Sync{*plan}.mode()), plan->actor) : QString());
        if (!plan || !p.isRoomy) continue;
        const fields::Sync sync{*plan};
        for (const Item& cell : p.all("entry"))
            if (cell.server() == tag.server())
                cell.saysOnlyIf<"only what a learner lacked is copied">(
                    "^(copied)$", sync.peerLast() < cell.target.zxid && cell.target.zxid <= sync.lastProcessed());
    }
    for (const Item& cell : p.all("removed entry"))
        cell.holds<"a removed entry has left the log">(
            !wholeLogOf(p.replica(cell.server())).contains(cell.target.zxid));
    for (const Item& bar : p.all("snapshot"))
        if (!bar.isDashed())
            bar.reads<"a snapshot has its zxid">(R"(up to (\S+))", p.server(bar.server()).diskSnapshot);
    for (const Item& band : p.all("epoch")) {
        const Event* start = p.trace.newest({{EventKind::LeaderEstablished}}, [&band](const Event& e) {
            return fields::Established{e}.epoch() == band.first;
        });
        band.reads<"an epoch names its leader">(R"(epoch (\d+).* (S\d+))",
                                                spell(band.first, start ? start->actor : ActorId()),
                                                band.first < p.cluster.epoch);
        band.saysOnlyIf<"only the present epoch is still led">("(leads)",
                                                               band.first == p.cluster.epoch && p.cluster.leader);
    }
}

inline void auditLogs(const Picture& p) {
    std::map<Zxid, double> columns;
    for (const Item& cell : p.all("entry")) {
        auditEntry(p, cell);
        const auto [column, isNew] = columns.emplace(cell.target.zxid, cell.bounds.left());
        cell.holds<"a zxid has one column">(std::abs(column->second - cell.bounds.left()) < 1, !isNew);
    }
    p.whole.holds<"the columns are in the order of their zxids">(
        std::ranges::is_sorted(columns, {}, [](const auto& column) { return column.second; }), columns.size() > 2);
    for (const ServerView& s : p.cluster.servers)
        if (p.card(s.id)) auditLogRow(p, s, columns);
    if (!columns.empty()) auditLogLegend(p, columns.rbegin()->first);
    p.one("commit point").reads<"the commit point names the last commit">(R"((\d+\.\d+))", p.cluster.committed);
    auditSnapshots(p);
    auditRecoveries(p);
}

}  // namespace zab::tests::pictures
