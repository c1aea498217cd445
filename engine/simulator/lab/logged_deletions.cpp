// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/logged_deletions.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/tracked_items.h"

#include <algorithm>

namespace zab {
namespace {

/// A new leader commits all that it has inherited.
Zxid newestCommitIn(const Trace& trace) {
    const Event* e = trace.newest({{EventKind::Committed, EventKind::LeaderEstablished}});
    if (!e) return {};
    return e->kind == EventKind::Committed ? fields::Write{*e}.zxid() : fields::Established{*e}.lastZxid();
}

}  // namespace

std::set<std::string> loggedDeletions(const World& world, const Trace& trace) {
    constexpr int kMostEntries = 4096;
    const auto logOf = [&world](const MemberConfig& member) -> const TxnLog& {
        return world.host(member.id).server.replica().disk().log;
    };
    const auto endOf = [&logOf](const MemberConfig& member) { return logOf(member).last(); };
    const TxnLog& log = logOf(*std::ranges::max_element(world.config().members, {}, endOf));
    const Zxid committed = newestCommitIn(trace);
    std::set<std::string> deleted, createdLater;
    int entries = 0;
    for (auto file = log.files().rbegin(); file != log.files().rend(); ++file) {
        for (std::size_t i = file->readable(); i > 0 && entries < kMostEntries; --i, ++entries) {
            const Txn& txn = *file->records[i - 1];
            if (txn.zxid > committed || !txn.payload) continue;
            const TxnBody& body = bodyOf(txn);
            std::vector<std::string> paths;
            if (isCreate(body.op())) createdLater.emplace(body.path());
            if (body.op() == OpCode::Delete) paths.emplace_back(body.path());
            if (body.op() == OpCode::CloseSession) paths = ephemeralsClosedBy(txn);
            for (const std::string& path : paths)
                if (!createdLater.contains(path)) deleted.insert(path);
        }
    }
    return deleted;
}

}  // namespace zab
