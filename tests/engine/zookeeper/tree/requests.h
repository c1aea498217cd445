// SPDX-License-Identifier: GPL-3.0-or-later
// Short ways to write requests and transactions, and to take them through one stage, for the tests of the tree.
#pragma once

#include "engine/zookeeper/ops/create.h"
#include "engine/zookeeper/ops/delete.h"
#include "engine/zookeeper/ops/sessions.h"
#include "engine/zookeeper/ops/set_data.h"
#include "engine/zookeeper/server/payloads.h"

namespace zab {

inline Request containerRequest(std::string path) { return createRequest(std::move(path), CreateMode::Container); }
inline Request deleteRequest(std::string path, std::int32_t version = -1) { return ops::Delete{.path = std::move(path), .version = version}; }
inline Request setDataRequest(std::string path, std::string data, std::int32_t version = -1) { return ops::SetData{.path = std::move(path), .data = std::move(data), .version = version}; }
inline Request createSessionRequest(std::int32_t timeoutMs = 10000) { return ops::CreateSession{.timeoutMs = timeoutMs}; }
inline Request closeSessionRequest() { return ops::CloseSession{}; }

inline TxnBody createBody(std::string path, std::int32_t parentCVersion, std::string data = {}, bool ephemeral = false) {
    return ops::CreateTxn{.path = std::move(path), .data = std::move(data), .ephemeral = ephemeral, .parentCVersion = parentCVersion};
}
inline TxnBody deleteBody(std::string path) { return ops::DeleteTxn{.path = std::move(path)}; }
inline TxnBody setDataBody(std::string path, std::string data, std::int32_t version) { return ops::SetDataTxn{.path = std::move(path), .data = std::move(data), .version = version}; }
inline TxnBody createSessionBody(std::int32_t timeoutMs) { return ops::CreateSessionTxn{.timeoutMs = timeoutMs}; }
inline TxnBody closeSessionBody(std::vector<std::string> paths) { return ops::CloseSessionTxn{.paths = std::move(paths)}; }

struct ApplyResult {
    Reply reply;
    TreeChanges changes;
};

inline ApplyResult applyAt(DataTree& tree, Zxid zxid, SessionId session, std::int64_t timeMs, const TxnBody& body) {
    ApplyResult result;
    result.reply = applyTo(tree, {zxid, session, timeMs}, body, result.changes);
    return result;
}

/// With all that a server can switch on.
inline TxnBody prepareAt(Prep& prep, const DataTree& tree, const Stamp& stamp, const Request& request, const AuthIds& ids = {}) {
    EnsembleConfig config;
    config.extendedTypes = config.enforceQuota = true;
    Effects nobodyLooks;
    Preparing preparing{config, tree, prep, stamp, ids, nobodyLooks};
    return request.prepare(preparing);
}

/// A tree with the leader's check in front; every request is applied at once, one zxid and one millisecond each.
struct Standalone {
    DataTree tree;
    Prep prep;
    Zxid zxid = Zxid::make(1, 0);
    std::int64_t timeMs = 1000;

    ApplyResult request(const Request& r, SessionId session = {}) {
        zxid = zxid.next();
        const TxnBody body = prepareAt(prep, tree, {zxid, session, ++timeMs}, r);
        ApplyResult result = applyAt(tree, zxid, session, timeMs, body);
        prep.applied(zxid);
        return result;
    }
};

}  // namespace zab
