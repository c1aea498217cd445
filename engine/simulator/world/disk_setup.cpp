// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/world/disk_setup.h"

#include "engine/zookeeper/ops/create.h"
#include "engine/zookeeper/server/payloads.h"
#include "engine/zookeeper/zab/replica.h"

namespace zab {

TxnRef madeTxn(Zxid z) {
    const std::string path = "/t-" + std::to_string(z.epoch()) + "-" + std::to_string(z.counter());
    return makeTxn({z}, 0, ops::CreateTxn{.path = path, .parentCVersion = static_cast<std::int32_t>(z.counter())}, 0);   // its digest takes room, too
}

namespace {

SnapshotRef madeSnapshot(const std::vector<Zxid>& txns) {
    DataTree tree;
    std::uint64_t history = 0;
    Zxid content;
    TreeChanges changes;
    for (const Zxid z : txns) {
        const TxnRef txn = madeTxn(z);
        applyTo(tree, {z}, bodyOf(*txn), changes);
        history = extendHistory(history, *txn);
        content = std::max(content, z);
    }
    return std::make_shared<Snapshot>(Snapshot{content, history, std::make_shared<TreeContent>(std::move(tree))});
}

}  // namespace

void setUpDisk(const DiskImage& image, Durable& disk, MadeTxns& made) {
    if (image.brandNew) return;
    disk.acceptedEpoch = image.acceptedEpoch;
    disk.currentEpoch = image.currentEpoch;
    disk.currentEpochTmp = image.currentEpochTmp;
    if (image.snapshots.empty() && image.emptySnapshot) disk.addSnapshot({Zxid{}, madeSnapshot({}), false});
    for (const DiskImage::Snapshot& s : image.snapshots) disk.addSnapshot({s.zxid, madeSnapshot(s.txns), s.broken});
    for (const std::vector<Zxid>& file : image.log) {
        LogFile log;
        for (const Zxid z : file) {
            TxnRef& txn = made[z.value];
            if (!txn) txn = madeTxn(z);
            log.bytes += txn->payload->sizeBytes();
            if (image.damaged && *image.damaged == z) log.damaged = z;
            log.records.push_back(txn);
        }
        log.torn = image.torn && &file == &image.log.back();
        if (!file.empty()) disk.log.addFile(std::move(log));
    }
}

}  // namespace zab
