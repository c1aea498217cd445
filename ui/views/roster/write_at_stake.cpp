// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/roster/write_at_stake.h"

#include "engine/simulator/lab/log_entry.h"
#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/words/text/stage_words.h"

#include <ranges>

namespace zab {
namespace {

constexpr Type kWriteAtStakeType{TextSize::Small, FontRole::MonoStrong, Qt::AlignHCenter};

Zxid newestWriteOfExperiment(const ViewInput& in) {
    const ExperimentOutline& experiment = in.cluster.experiment;
    if (in.cluster.traffic.isOn || !experiment.exists() || isNarrated(in.trace)) return {};
    const auto isAsked = [&](const LogCell& entry) {
        return isUsersZnode(in.cluster, entry.path) && experiment.participants.has(entry.path);
    };
    Zxid newest;
    for (const ServerView& server : in.cluster.servers)
        for (const LogCell& entry : server.log)
            if (entry.zxid > newest && !entry.voided && isAsked(entry)) newest = entry.zxid;
    // Beside a later zxid on every card, the entry would pass for the last one that is committed.
    const auto isPastIt = [newest](const ServerView& server) {
        return !isRunning(server) ||
               (server.lastProcessed > newest && std::ranges::count(server.log, newest, &LogCell::zxid) > 0);
    };
    return std::ranges::all_of(in.cluster.servers, isPastIt) && in.cluster.leader ? Zxid() : newest;
}

}  // namespace

std::vector<Zxid> undrawnWritesAtStake(const Canvas& canvas, const ViewInput& in) {
    if (in.cluster.isReal() || !in.shows(Detail::Zxids)) return {};
    std::vector<Zxid> writes = in.subject.writes;
    const auto hasEntries = [&] {
        return std::ranges::any_of(in.cluster.servers, [&canvas](const ServerView& server) {
            return std::ranges::any_of(server.log, [&](const LogCell& entry) {
                return canvas.has({.kind = HitKind::LogCell, .server = server.id, .zxid = entry.zxid});
            });
        });
    };
    if (const Zxid own = writes.empty() ? newestWriteOfExperiment(in) : Zxid(); own != Zxid() && !hasEntries())
        writes = {own};
    std::erase_if(writes, [&](Zxid zxid) {
        return std::ranges::any_of(in.cluster.servers, [&](const ServerView& server) {
            return canvas.has({.kind = HitKind::LogCell, .server = server.id, .zxid = zxid});
        });
    });
    std::ranges::sort(writes);
    return writes;
}

std::vector<WriteAtStake> placeWritesAtStake(const Canvas& canvas, const ServerView& server,
                                             const std::vector<Zxid>& writes, const QRectF& line, double share) {
    constexpr double kLeastForWords = 4.2, kHeight = 1.12;
    std::vector<WriteAtStake> placed;
    double right = line.right();
    for (const Zxid zxid : writes | std::views::reverse) {
        const LogCell* entry = entryAt(server.log, zxid);
        if (!entry) entry = entryAt(server.received, zxid);
        if (!entry || entry->voided) continue;
        const double width = canvas.widthOf(zxidWord(zxid), kWriteAtStakeType) + 0.5;
        const double least = share == 1 ? 0 : placed.empty() ? kLeastForWords : line.width() * (1 - share);
        if (right - width - line.left() < least) break;
        placed.insert(placed.begin(), {entry, {right - width, line.center().y() - kHeight / 2, width, kHeight}});
        right -= width + 0.2;
    }
    return placed;
}

void drawWriteAtStake(Canvas& canvas, const ViewInput& in, const ServerView& server, const WriteAtStake& write) {
    const LogCell& entry = *write.entry;
    const EntryState state = entryStateOf(entry, server, in.cluster);
    canvas.begin(keyOf("entry on card", server.id.value, entry.zxid.value), {}, write.cell);
    if (canvas.hasWords())
        describeLogEntry(canvas, in, server.id, entry.zxid, {writeWord(entry), entryStateWord(state)});
    canvas.backdrop();
    canvas.box(write.cell, toneOf(canvas, state, entryInk(in, entry)), Edge::Thin, 0.25);
    canvas.text(write.cell, {zxidWord(entry.zxid)}, kWriteAtStakeType);
}

}  // namespace zab
