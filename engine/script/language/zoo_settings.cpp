// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/language/zoo_settings.h"

#include "engine/core/base/split.h"
#include "engine/script/language/words.h"

#include <algorithm>

namespace zab::script {
namespace zoo_table {

using enum ZooSetting::Use;
using enum ZooSetting::Type;

/// The defaults are those of ZooKeeper 3.8. The first row that fits a key counts.
constexpr ZooSetting kRows[] = {
    {"tickTime", Simulated, Int, "3000"},
    {"initLimit", Simulated, Int},
    {"syncLimit", Simulated, Int},
    {"minSessionTimeout", Simulated, Int, "-1"},
    {"maxSessionTimeout", Simulated, Int, "-1"},
    {"standaloneEnabled", Simulated, Bool, "true"},
    {"reconfigEnabled", Simulated, Bool, "false"},
    {"snapCount", Simulated, LooseInt, "100000"},
    {"commitLogCount", Simulated, LooseInt, "500"},
    {"snapshotSizeFactor", Simulated, LooseDecimal, "0.33"},
    {"preAllocSize", Simulated, LooseInt, "65536"},
    {"globalOutstandingLimit", Simulated, LooseInt, "1000"},
    {"forceSnapshotSync", Simulated, LooseBool, "false"},
    {"db.autocreate", Simulated, LooseBool, "true"},
    {"extendedTypesEnabled", Simulated, LooseBool, "false"},
    {"enforceQuota", Simulated, LooseBool, "false"},
    {"fastleader.minNotificationInterval", Simulated, LooseInt, "200"},
    {"fastleader.maxNotificationInterval", Simulated, LooseInt, "60000"},
    {"leader.maxTimeToWaitForEpoch", Simulated, LooseInt, "-1"},
    {"DigestAuthenticationProvider.superDigest", Simulated},

    {"jute.maxbuffer", JvmOnly, LooseInt, "1048575"},
    {"readonlymode.enabled", JvmOnly, LooseBool, "false"},
    {"znode.container.checkIntervalMs", JvmOnly, LooseInt, "60000"},
    {"znode.container.maxPerMinute", JvmOnly, LooseInt, "10000"},

    {"maxClientCnxns", Serve, Int},
    {"4lw.commands.whitelist", Serve},
    {"forceSync", Serve, Text, "yes"},
    {"snapshot.trust.empty", Serve, LooseBool, "false"},

    {"server.*", Members},
    {"group.*", Members},
    {"weight.*", Members},
    {"dynamicConfigFile", Members},
    {"peerType", Members, Role},
    {"version", Members},

    {"superDigest", LabOnly, Text, "DigestAuthenticationProvider.superDigest"},
    {"snapRetainCount", LabOnly, LooseInt, "autopurge.snapRetainCount"},
    {"maxTimeToWaitForEpoch", LabOnly, LooseInt, "leader.maxTimeToWaitForEpoch"},
    {"minNotificationInterval", LabOnly, LooseInt, "fastleader.minNotificationInterval"},
    {"maxNotificationInterval", LabOnly, LooseInt, "fastleader.maxNotificationInterval"},
    {"dbAutocreate", LabOnly, LooseBool, "db.autocreate"},

    {"electionAlg", NotSimulated, Int, "3"},
    {"syncEnabled", NotSimulated, Bool, "true"},
    {"localSessionsEnabled", NotSimulated, Bool, "false"},
    {"localSessionsUpgradingEnabled", NotSimulated, Bool, "false"},
    {"connectToLearnerMasterLimit", NotSimulated, Int, "0"},
    {"observerMasterPort", NotSimulated, Int, "0"},
    {"secureClientPort", NotSimulated, Int, "0"},
    {"oraclePath", NotSimulated},
    {"leaderServes", NotSimulated, Text, "yes"},
    {"skipACL", NotSimulated, Text, "no"},
    {"observer.syncEnabled", NotSimulated, LooseBool, "true"},
    {"tcpKeepAlive", NotSimulated, LooseBool, "false"},
    {"cnxTimeout", NotSimulated, LooseInt, "5000"},
    {"quorumCnxnTimeoutMs", NotSimulated, LooseInt, "-1"},
    {"snapSizeLimitInKb", NotSimulated, LooseInt, "4194304"},
    {"txnLogSizeLimitInKb", NotSimulated, LooseInt, "-1"},
    {"digest.enabled", NotSimulated, LooseBool, "true"},
    {"maxCnxns", NotSimulated, LooseInt, "0"},
    {"client.portUnification", NotSimulated, LooseBool, "false"},
    {"requireClientAuthScheme", NotSimulated},
    {"sessionRequireClientSASLAuth", NotSimulated, LooseBool, "false"},
    {"enforce.auth.enabled", NotSimulated, LooseBool, "false"},
    {"enforce.auth.schemes", NotSimulated},
    {"superUser", NotSimulated},
    {"DigestAuthenticationProvider.enabled", NotSimulated, LooseBool, "true"},
    {"DigestAuthenticationProvider.digestAlg", NotSimulated, Text, "SHA1"},
    {"flushDelay", NotSimulated, LooseInt, "0"},
    {"maxBatchSize", NotSimulated, LooseInt, "1000"},
    {"maxWriteQueuePollTime", NotSimulated, LooseInt, "0"},
    {"closeSessionTxn.enabled", NotSimulated, LooseBool, "true"},
    {"serializeLastProcessedZxid.enabled", NotSimulated, LooseBool, "true"},
    {"learner.asyncSending", NotSimulated, LooseBool, "false"},
    {"learner.closeSocketAsync", NotSimulated, LooseBool, "false"},
    {"leader.closeSocketAsync", NotSimulated, LooseBool, "false"},
    {"leader.maxConcurrentSnapSyncs", NotSimulated, LooseInt, "10"},
    {"leader.maxConcurrentDiffSyncs", NotSimulated, LooseInt, "100"},
    {"leaderConnectDelayDuringRetryMs", NotSimulated, LooseInt, "100"},
    {"observer.reconnectDelayMs", NotSimulated, LooseInt, "0"},
    {"observer.election.DelayMs", NotSimulated, LooseInt, "200"},
    {"enableEagerACLCheck", NotSimulated, LooseBool, "false"},
    {"emulate353TTLNodes", NotSimulated, LooseBool, "false"},
    {"largeRequestThreshold", NotSimulated, LooseInt, "-1"},
    {"largeRequestMaxBytes", NotSimulated, LooseInt, "104857600"},
    {"throttled_op_wait_time", NotSimulated, LooseInt, "0"},
    {"request_throttle_max_requests", NotSimulated, LooseInt, "0"},
    {"request_throttle_stall_time", NotSimulated, LooseInt, "100"},
    {"request_throttle_drop_stale", NotSimulated, LooseBool, "true"},
    {"request_stale_connection_check", NotSimulated, LooseBool, "true"},
    {"request_stale_latency_check", NotSimulated, LooseBool, "false"},
    {"connection_throttle_tokens", NotSimulated, LooseInt, "0"},
    {"follower.skipLearnerRequestToNextProcessor", NotSimulated, LooseBool, "false"},
    {"commitProcessor.maxReadBatchSize", NotSimulated, LooseInt, "-1"},
    {"commitProcessor.maxCommitBatchSize", NotSimulated, LooseInt, "1"},
    {"znode.container.maxNeverUsedIntervalMs", NotSimulated, LooseInt, "0"},

    {"dataDir", Machine},
    {"dataLogDir", Machine},
    {"clientPort", Machine, Int},
    {"clientPortListenBacklog", Machine, Int},
    {"quorumListenOnAllIPs", Machine, Bool},
    {"autopurge.snapRetainCount", Machine, Int},
    {"autopurge.purgeInterval", Machine, Int},
    {"sslQuorum", Machine, Bool},
    {"sslQuorumReloadCertFiles", Machine, Bool},
    {"portUnification", Machine, Bool},
    {"quorum.auth.enableSasl", Machine, Bool},
    {"quorum.auth.learnerRequireSasl", Machine, Bool},
    {"quorum.auth.serverRequireSasl", Machine, Bool},
    {"quorum.cnxn.threads.size", Machine, Int},
    {"multiAddress.enabled", Machine, Bool},
    {"clientPortAddress", Machine},
    {"secureClientPortAddress", Machine},
    {"datadir.autocreate", Machine},
    {"jaasLoginRenew", Machine},
    {"serverCnxnFactory", Machine},
    {"electionPortBindRetry", Machine},
    {"fsync.warningthresholdms", Machine},
    {"clientTcpKeepAlive", Machine},
    {"clientCnxnSocket", Machine},
    {"maxResponseCacheSize", Machine},
    {"maxGetChildrenResponseCacheSize", Machine},
    {"commitProcessor.numWorkerThreads", Machine},
    {"watchManagerName", Machine},
    {"allowSaslFailedClients", Machine},
    {"client.*", Machine},
    {"autopurge.*", Machine},
    {"admin.*", Machine},
    {"metricsProvider.*", Machine},
    {"4lw.*", Machine},
    {"ssl*", Machine},
    {"authProvider.*", Machine},
    {"quorum.auth.*", Machine},
    {"quorum.cnxn.*", Machine},
    {"kerberos.*", Machine},
    {"audit.*", Machine},
    {"jvm.pause.*", Machine},
    {"multiAddress.*", Machine},
    {"snapshot.compression.*", Machine},
    {"nio.*", Machine},
    {"netty.*", Machine},
    {"jmx.*", Machine},
    {"pathStats.*", Machine},
    {"messageTracker.*", Machine},
    {"sasl.*", Machine},
};

}  // namespace zoo_table

bool ZooSetting::isSpelled(std::string_view written) const {
    return key.ends_with('*') ? written.starts_with(key.substr(0, key.size() - 1)) : written == key;
}

std::optional<std::string> ZooSetting::plainValue(std::string_view value) const {
    switch (type) {
        case Type::Text:
            // Java keeps quotes and a comment as part of the value, which nobody means.
            if (value.starts_with('"') || value.starts_with('\'')) return std::nullopt;
            if (value.find(" #") != std::string_view::npos || value.find("\t#") != std::string_view::npos) break;
            return std::string(value);
        case Type::Role:
            if (sameWord(value, "observer") || sameWord(value, "participant")) return lowered(value);
            break;
        case Type::Bool:
        case Type::LooseBool:
            if (sameWord(value, "true") || sameWord(value, "false")) return lowered(value);
            break;
        case Type::Int:
            if (key == "electionAlg" && javaLong(value) != 3) break;  // the others are gone since 3.6
            if (const auto n = javaLong(value); n && *n >= INT32_MIN && *n <= INT32_MAX) return std::to_string(*n);
            break;
        case Type::LooseInt: {
            const bool isHex = value.starts_with("0x") || value.starts_with("0X");  // Integer.getInteger
            if (const auto n = isHex ? wholeNumber(value.substr(2), 16) : javaLong(value)) return std::to_string(*n);
            break;
        }
        case Type::LooseDecimal:
            if (value.empty() || value.find_first_not_of("-.0123456789") != std::string_view::npos) break;
            return (value.starts_with('.') ? "0" : "") + std::string(value);
    }
    return std::nullopt;
}

std::span<const ZooSetting> zooSettings() { return zoo_table::kRows; }

const ZooSetting* findZooSetting(std::string_view key) {
    if (key.size() < 3) return nullptr;  // "at" and "C1" begin most lines of a long script
    const auto* found = std::ranges::find_if(zoo_table::kRows, [key](const ZooSetting& row) {
        const std::size_t stem = row.key.size() - 1;
        return row.key[stem] == '*' ? sameWord(key.substr(0, stem), row.key.substr(0, stem)) : sameWord(key, row.key);
    });
    return found == std::end(zoo_table::kRows) ? nullptr : found;
}

std::optional<std::int64_t> javaLong(std::string_view text) {
    return wholeNumber(text.starts_with('+') && !text.starts_with("+-") ? text.substr(1) : text);
}

}  // namespace zab::script
