// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/replies.h"

#include "engine/zookeeper/ops/multi.h"
#include "engine/zookeeper/ops/sessions.h"

#include <algorithm>

namespace zab {
namespace {

bool bodyChanges(const TxnBody& body, const EditFilter& fits) {
    if (body.error() != ErrorCode::Ok) return false;
    if (const auto* multi = body.as<ops::MultiTxn>())
        return std::ranges::any_of(multi->parts, [&](const TxnBody& part) { return bodyChanges(part, fits); });
    if (const auto* close = body.as<ops::CloseSessionTxn>())
        return std::ranges::any_of(close->paths, [&](std::string_view path) { return fits(path, ZnodeEdit::Deleted); });
    const OpCode op = body.op();
    if (isCreate(op)) return fits(body.path(), ZnodeEdit::Created);
    if (op == OpCode::SetData) return fits(body.path(), ZnodeEdit::Set);
    return (op == OpCode::Delete || op == OpCode::DeleteContainer) && fits(body.path(), ZnodeEdit::Deleted);
}

}  // namespace

Clause rejectionOf(ClientId client, OpCode op, const std::string& path, ServerId server, ErrorCode error) {
    const auto told = [&](ClauseId id) { return clauseOf(id, client, path, server, error); };
    const bool isAboutOnePath = server && opInfo(op).reply != OpInfo::kParts && !path.empty();
    switch (isAboutOnePath ? error : ErrorCode::SystemError) {
        case ErrorCode::NoNode: return told(isCreate(op) ? ClauseId::NoParent : ClauseId::NoZnode);
        case ErrorCode::NodeExists: return told(ClauseId::ZnodeExists);
        case ErrorCode::NotEmpty: return told(ClauseId::HasChildren);
        case ErrorCode::NoChildrenForEphemerals: return told(ClauseId::EphemeralParent);
        case ErrorCode::BadVersion: return told(ClauseId::OtherVersion);
        default: return clauseOf(ClauseId::Rejected, client, std::string(opName(op)), error);
    }
}

ServerId mostAdvanced(const Reach& reach) {
    const auto applied = [&reach](ServerId s) { return reach.server(s).applied(); };
    ServerId newest = reach.workingLeader;
    (reach.up + reach.frozen).forEach([&](ServerId s) {
        if (reach.replica(s).serving() && (!newest || applied(s) > applied(newest))) newest = s;
    });
    return newest;
}

Zxid writeMissingAt(const Reach& reach, ServerId server, std::string_view path, bool isOfChildren) {
    const ServerId ahead = mostAdvanced(reach);
    if (!ahead) return {};
    const Server& own = reach.server(server);
    const DataTree& newest = reach.server(ahead).tree();
    Zxid changed;
    if (const Znode* znode = newest.find(path)) {
        changed = isOfChildren ? znode->pzxid : znode->mzxid;
    } else if (own.tree().find(path)) {  // it was deleted, which its nearest ancestor records
        while (!newest.find(path)) path = parentPath(path);
        changed = newest.find(path)->pzxid;
    }
    return changed > own.applied() ? changed : Zxid();
}

std::size_t recordsUpTo(const LogFile& file, Zxid zxid) {
    std::size_t low = 0, high = file.readable();
    while (low < high) {
        const std::size_t middle = low + (high - low) / 2;
        if (file.records[middle]->zxid <= zxid) low = middle + 1;
        else high = middle;
    }
    return low;
}

TxnRef recordOf(const TxnLog& log, Zxid zxid) {
    for (const LogFile& file : log.files())
        if (const std::size_t count = recordsUpTo(file, zxid); count > 0 && file.records[count - 1]->zxid == zxid)
            return file.records[count - 1];
    return nullptr;
}

bool changesAny(const Txn& txn, const EditFilter& fits) { return bodyChanges(bodyOf(txn), fits); }

bool changes(const Txn& txn, std::string_view path, bool isOfChildren) {
    return changesAny(txn, [&](std::string_view changed, ZnodeEdit edit) {
        return isOfChildren ? edit != ZnodeEdit::Set && changed != "/" && parentPath(changed) == path : changed == path;
    });
}

bool deletes(const Txn& txn, std::string_view path) {
    return changesAny(txn, [path](std::string_view changed, ZnodeEdit edit) {
        return edit == ZnodeEdit::Deleted && changed == path;
    });
}

bool changesRead(const Txn& txn, OpCode read, std::string_view path) {
    if (!isGetChildren(read)) return changes(txn, path, false);
    const auto isOfItself = [path](std::string_view changed, ZnodeEdit edit) {
        return edit != ZnodeEdit::Set && changed == path;
    };
    return changes(txn, path, true) || changesAny(txn, isOfItself);
}

}  // namespace zab
