// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/serve/data_dir_origin.h"

#include "engine/core/base/phrases.h"
#include "engine/core/base/split.h"
#include "engine/core/files/files.h"
#include "engine/zookeeper/server/payloads.h"
#include "engine/zookeeper/storage/data_dir_error.h"
#include "engine/zookeeper/storage/data_dir_reader.h"
#include "engine/zookeeper/wire/checksums.h"

#include <algorithm>

namespace zab {
namespace {

/// The leader's clock tells apart the transactions that two ensembles have made under one zxid.
struct TxnTime {
    Zxid zxid;
    std::int64_t timeMs = 0;
};

void walkClientZnodes(const DataTree& tree, const std::function<void(const Znode&)>& visit) {
    tree.walk("/", [&visit](const std::string& path, const Znode& node) {
        if (node.czxid > Zxid{} && !path.starts_with("/zookeeper/")) visit(node);
    });
}

/// Sorted by zxid. A znode remembers transactions whose logs are long gone.
std::vector<TxnTime> txnTimesOf(const Durable& disk) {
    std::vector<TxnTime> times;
    walkClientZnodes(treeOf(*disk.snapshots.back().content), [&times](const Znode& node) {
        times.push_back({node.czxid, node.ctime});
        if (node.mzxid != node.czxid) times.push_back({node.mzxid, node.mtime});
    });
    for (TxnLog::Reader reader(disk.log, Zxid{}); !reader.atEnd(); reader.next())
        times.push_back({reader.txn()->zxid, reader.txn()->timeMs});
    std::ranges::sort(times, {}, &TxnTime::zxid);
    return times;
}

bool hasPersistentZnodes(const Durable& disk) {
    DataTree tree = treeOf(*disk.snapshots.back().content);
    for (TxnLog::Reader reader(disk.log, Zxid{}); !reader.atEnd(); reader.next()) {
        const Txn& txn = *reader.txn();
        TreeChanges unwatched;
        if (txn.zxid > disk.snapshots.back().name)
            applyTo(tree, {txn.zxid, txn.session, txn.timeMs}, bodyOf(txn), unwatched);
    }
    bool hasAny = false;
    walkClientZnodes(tree, [&hasAny](const Znode& node) { hasAny = hasAny || !node.ephemeralOwner; });
    return hasAny;
}

}  // namespace

Phrase checkCommonOrigin(std::vector<FolderData> folders) {
    if (folders.size() < 2) return {};
    std::ranges::stable_sort(folders, {}, [](const FolderData& one) { return one.disk->last(); });
    std::vector<std::vector<TxnTime>> times;
    times.reserve(folders.size());
    for (const FolderData& one : folders) times.push_back(txnTimesOf(*one.disk));
    const auto shareTxn = [&](std::size_t a, std::size_t b) {
        bool isShared = false;
        for (const TxnTime& txn : times[a]) {
            const auto other = std::ranges::lower_bound(times[b], txn.zxid, {}, &TxnTime::zxid);
            if (other == times[b].end() || other->zxid != txn.zxid) continue;
            if (other->timeMs != txn.timeMs)
                throw DataDirError{
                    say::foldersConflict(folders[a].folder, folders[b].folder, hexLiteral(txn.zxid.value))};
            isShared = true;
        }
        return isShared;
    };
    Phrase warning;
    for (std::size_t older = 0; older < folders.size(); ++older)
        for (std::size_t newer = older + 1; newer < folders.size(); ++newer)
            if (!shareTxn(older, newer) && warning.empty() && hasPersistentZnodes(*folders[older].disk))
                warning = say::foldersShareNothing(folders[older].folder, folders[newer].folder);
    return warning;
}

std::string fingerprintOfData(const std::string& folder) {
    constexpr std::size_t kBytesAtOnce = std::size_t{1} << 20;
    FolderListing listing = DataDirReader::list(folder);
    FilesByZxid all = std::move(listing.snapshots);
    all.merge(listing.logs);
    std::uint32_t checksum = adler32Of({});
    for (const auto& [zxid, name] : all) {
        const std::string path = std::string(folder).append("/").append(name);
        files::InputFile file;
        checkFile(path, file.open(path));
        for (std::string bytes = name; !bytes.empty();) {
            checksum = adler32Of(bytes, checksum);
            bytes.clear();
            checkFile(path, file.read(bytes, kBytesAtOnce));
        }
    }
    return all.empty() ? std::string() : std::to_string(checksum);
}

}  // namespace zab
