// SPDX-License-Identifier: GPL-3.0-or-later
// reconfig: another list of servers, as a transaction on /zookeeper/config (§3.11).
#pragma once

#include "engine/core/base/split.h"
#include "engine/zookeeper/ops/set_data.h"
#include "engine/zookeeper/ops/stages.h"
#include "engine/zookeeper/zab/replica.h"

#include <algorithm>

namespace zab::ops {

struct ReconfigTxn {
    OpCode op = OpCode::Reconfig;
    std::string path = std::string(kConfigPath), data = {};
    std::int32_t version = -1;
    bool operator==(const ReconfigTxn&) const = default;

    static void fields(auto& r, auto& io) { io(r.path, r.data, r.version); }
    Reply apply(Applying& a) const {
        Reply reply = a.withStat(a.tree.setData(a.stamp, path, data, false, version, a.changes));
        reply.data = data;
        return reply;
    }
};

struct Reconfig {
    OpCode op = OpCode::Reconfig;
    std::string joining = {}, leaving = {},
                members = {};       ///< with commas or lines between; a whole new list counts before the two others
    std::int64_t fromVersion = -1;  ///< expected; -1: any
    /// The members are written as "4" or "5:observer", and get the addresses that the lab gives its servers.
    /// ZooKeeper itself has no such form.
    bool byNumbers = false;
    bool isIncremental = true;  ///< `members` is null; an empty one is a list without voters
    bool operator==(const Reconfig&) const = default;

    static void fields(auto& r, auto& io) {
        io(orEmpty(r.joining), orEmpty(r.leaving), nullable(r.members, r.isIncremental), r.fromVersion);
    }
    static std::vector<std::string_view> items(std::string_view text) {
        std::vector<std::string_view> all;
        for (const std::string_view line : splitAt('\n', text))
            for (const std::string_view item : splitAt(',', line))
                if (item.find_first_not_of(" \t\r") != std::string_view::npos) all.push_back(item);
        return all;
    }
    bool join(Membership& list, std::string_view item, const EnsembleConfig& config) const {
        if (!isIncremental && (item.starts_with("version=") || item.starts_with('#')))
            return true;  // a whole list is a file of properties
        if (!byNumbers)
            return (!isIncremental || item.find(';') != std::string_view::npos) &&
                   list.read(item);  // a joiner needs its client port
        const ServerId id{static_cast<std::int32_t>(wholeNumber(item.substr(0, item.find(':'))).value_or(0))};
        list.members.try_emplace(config.myIds.of(id), Membership::usualLine(config, id, false)).first->second.observer =
            item.ends_with(":observer");
        return true;
    }
    /// The lab's servers stay on their ports: a list that named others would send clients to where nobody listens.
    static bool movesPort(const Membership& present, const Membership& next, const EnsembleConfig& config) {
        return std::ranges::any_of(config.members, [&](const MemberConfig& m) {
            const auto was = present.members.find(config.myIds.of(m.id)), is = next.members.find(config.myIds.of(m.id));
            if (is == next.members.end()) return false;
            const MemberLine& line = is->second;
            if (config.clientPort != 0 && !line.forClients.empty() &&
                !line.forClients.ends_with(":" + std::to_string(config.clientPort + m.id.value - 1)))
                return true;
            return was != present.members.end() &&
                   (was->second.quorumPort != line.quorumPort || was->second.electionPort != line.electionPort);
        });
    }
    /// Nothing: BADARGUMENTS. A voter has to be one of the lab's servers, and there is no reconfig of groups.
    std::optional<Membership> changed(const Membership& present, const EnsembleConfig& config) const {
        Membership list = present;
        if (!isIncremental) list.members.clear();
        for (const std::string_view id : items(isIncremental ? leaving : std::string_view())) {
            const std::optional<std::int64_t> number =
                wholeNumber(id.substr(0, id.find_last_not_of(' ') + 1).substr(id.find_first_not_of(' ')));
            if (!number) return std::nullopt;
            list.members.erase(byNumbers ? config.myIds.of(ServerId{static_cast<std::int32_t>(*number)}) : *number);
        }
        for (const std::string_view item : items(isIncremental ? joining : members))
            if (list.members.size() > 255 || !join(list, item, config)) return std::nullopt;
        const std::int64_t voters =
            std::ranges::count_if(list.members, [](const auto& m) { return !m.second.observer; });
        const bool hasGroups = std::ranges::any_of(config.members, [](const MemberConfig& m) { return m.group != 0; });
        if (hasGroups || movesPort(present, list, config) || voters != list.in(config).voterCount() ||
            voters < (config.standaloneEnabled ? 2 : 1))
            return std::nullopt;
        return list;
    }
    TxnBody prepare(Preparing& p) const {
        if (!p.config.reconfigEnabled) return ErrorCode::ReconfigDisabled;
        if (p.isExpired()) return ErrorCode::SessionExpired;
        if (!p.leader || !p.leader->disk().activeList) return ErrorCode::Unimplemented;  // a server alone
        const Membership& present = *p.leader->disk().activeList;
        if (p.leader->proposedConfig()) return ErrorCode::ReconfigInProgress;
        if (fromVersion != -1 && fromVersion != present.version.value) return ErrorCode::BadVersion;
        std::optional<Membership> next = changed(present, p.config);
        if (!next) return ErrorCode::BadArguments;
        ServerSet synced;
        synced.add(p.leader->self());
        for (const Learner& learner : std::get<Leading>(p.leader->role()).learners)
            if (learner.forwarding && !learner.observer) synced.add(learner.id);
        if (const EnsembleConfig list = next->in(p.config); !isQuorum(list, synced)) {
            p.out.decided(RuleId::NewListLacksServers, {votersOf(list, synced).count(), quorumSize(list)});
            return ErrorCode::NewConfigNoQuorum;
        }
        const Prep::Future node = p.futureOf(PathRef(kConfigPath));
        if (!p.may(*node, AclEntry::kWrite)) return ErrorCode::NoAuth;

        next->version = p.stamp.zxid;
        const ReconfigTxn txn{.data = next->text()};
        SetDataTxn{.path = txn.path, .data = txn.data, .version = txn.version}.foretell(p, *node);
        return txn;
    }
};

}  // namespace zab::ops
