// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/problems/known_problem.h"

#include "engine/core/base/check.h"

#include <algorithm>

namespace zab::real {
namespace {

constexpr RecordContext kRecordContexts[] = {
    {"@server",
     "zookeeper.server.|o.a.z.s.|QuorumPeer|QuorumCnxManager|ZooKeeperServer|ServerCnxn|NIOServerCxn|NIOWorkerThread|"
     "[myid=|LearnerHandler|FileTxn|SyncThread|FastLeaderElection|Cannot open channel to|exiting abnormally|"
     "zookeeper-server-start.sh[|zkServer.sh[|zookeeper["},
    {"@client",
     "ClientCnxn|SendThread|main-EventThread|apache.curator|netflix.curator|o.a.c.f.|CuratorFramework|ConnectionState|"
     "zkclient|ZkClient|ZooKeeperClient|ZookeeperClient|KeeperException|KeeperErrorCode|ZOO_ERROR|ZOO_WARN|ZOO_INFO|"
     "kazoo|Kazoo|Connection dropped: |StaticHostProvider|ZooKeeperMain|zookeeper.ZooKeeper|ZooKeeperSaslClient|"
     "RecoverableZooKeeper|Client environment:|Initiating client connection|Coordination::Exception|zk: |:2181|"
     "Opening socket connection to server|Client session timed out|likely server has closed|Socket error occurred|"
     "Unable to reconnect to ZooKeeper|Session 0x0 for s|ZooKeeper session|Zookeeper session|"
     "AUTH_FAILED|WatchedEvent state:|Zookeeper completion"},
    {"@loading",
     "Unable to load database|loadDataBase|FileTxnSnapLog.restore|readTxnBytes|FileTxnIterator|FileSnap.deserialize|"
     "Unable to run quorum server|exiting abnormally"},
    {"@election",
     "QuorumCnxManager|election address|ListenerHandler|RecvWorker|WorkerSender|QuorumConnectionThread|"
     "Exception while listening|Connection broken for id"},
    {"@quorum",
     "following the leader|observing the leader|LearnerHandler|quorum.Learner.|QuorumPacket|LeaderConnector|"
     "Unexpected exception, tries=|Unexpected exception causing shutdown"},
    {"@bare", {}},          // a line of a shell, a script or the JVM, outside of any log
    {"@untimed", {}},       // the record is on no server's timeline, which would explain more
    {"@textAsLength", {}},  // a number whose four bytes are letters, such as "GET "
    {"@tlsAsLength", {}},   // a number whose bytes begin a TLS record
};

}  // namespace

const std::vector<const KnownProblem*>& knownProblems() {
    static const std::vector<const KnownProblem*> table = [] {
        std::vector<const KnownProblem*> rows;
        for (const auto part : {hostProblems(), configurationProblems(), storageProblems(), peerProblems(),
                                linkProblems(), requestProblems(), programProblems(), clientProblems()})
            for (const KnownProblem& row : part) rows.push_back(&row);
        std::ranges::stable_sort(rows, {}, &KnownProblem::isVague);
        return rows;
    }();
    return table;
}

const KnownProblem& knownProblem(std::string_view id) {
    const auto row = std::ranges::find(knownProblems(), id, &KnownProblem::id);
    ZAB_CHECK(row != knownProblems().end());
    return **row;
}

std::span<const RecordContext> recordContexts() { return kRecordContexts; }

}  // namespace zab::real
