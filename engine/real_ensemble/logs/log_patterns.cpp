// SPDX-License-Identifier: GPL-3.0-or-later
// The one table of the messages that matter, in the wordings of ZooKeeper 3.3 to 3.9. The first that fits wins.
#include "engine/real_ensemble/logs/log_patterns.h"

namespace zab::real {

namespace {
namespace pattern_table {

using enum FactKind;
using Use = LogPattern::Use;

constexpr LogPattern kPatterns[] = {
    // The process
    {"Reading configuration from", Started},
    {"Starting quorum peer, myid={me}", Started, Use::LateStart},
    {"Starting quorum peer", Started, Use::LateStart},
    {"Server environment:zookeeper.version={text}", Started, Use::Release},
    {"Either no config or no quorum defined", Started, Use::Standalone},
    {"Starting server{end}", Started, Use::Standalone},
    {"tickTime set to {number}", Setting, Use::LogFact, "tickTime"},
    {"Created server with tickTime {number}", Setting, Use::LogFact, "tickTime"},
    {"initLimit set to {number}", Setting, Use::LogFact, "initLimit"},
    {"syncLimit set to {number}", Setting, Use::LogFact, "syncLimit"},
    {"Exiting JVM with code", Stopping, Use::LogFact, "="},
    {"Exiting normally", Stopping, Use::LogFact, "="},
    {"QuorumPeer main thread exited", Stopping, Use::LogFact, "="},
    {"Unexpected exception, exiting abnormally", Stopping, Use::FactWithException, "="},
    {"Unable to access datadir, exiting abnormally", Stopping, Use::FactWithException, "="},
    {"Unable to start AdminServer, exiting abnormally", Stopping, Use::FactWithException, "="},
    {"Invalid config, exiting abnormally", Stopping, Use::FactWithException, "="},
    {"Invalid arguments, exiting abnormally", Stopping, Use::FactWithException, "="},
    {"Got unexpected packet from leader", Stopping, Use::LogFact, "="},
    {"Severe unrecoverable error, exiting", Stopping, Use::FactWithException, "="},

    // Elections
    {"{state}{end}", State},
    {"{state} - LEADER ELECTION TOOK - {number}", ElectionTook},
    {"Peer state changed: {state} - {phase} - {sync}", Phase},
    {"Peer state changed: {state} - {phase}", Phase},
    {"Peer state changed: {state}", Phase},
    {"New election. My id = {me}, proposed zxid={zxid}", NewElection},
    {"New election. My id = {me}, Proposed zxid = {zxid}", NewElection},
    {"Notification: my state:{myState}; n.sid:{peer}, n.state:{state}, n.leader:{candidate}, n.round:{round}, "
     "n.peerEpoch:{epoch}, n.zxid:{zxid}",
     Notification},
    {"Notification: {*}(message format version), {candidate} (n.leader), {zxid} (n.zxid), {round} (n.round), "
     "{state} (n.state), {peer} (n.sid), {epoch} (n.peerE{*}), {myState} (my state)",
     Notification},
    {"Notification: {candidate} (n.leader), {zxid} (n.zxid), {round} (n.round), {state} (n.state), {peer} (n.sid), "
     "{epoch} (n.peerE{*}), {myState} (my state)",
     Notification},
    {"Notification: {candidate} (n.leader), {zxid} (n.zxid), {round} (n.round), {state} (n.state), {peer} (n.sid), "
     "{myState} (my state)",
     Notification},
    {"Notification time out: {number}", NewElection},  // no zxid: the election began earlier
    {"Cannot open channel to {peer} at election address {text}", CannotReach, Use::FactWithException},
    {"Cannot open secure channel to {peer} at election address {text}", CannotReach, Use::FactWithException},
    {"Received connection request from {text}", ElectionRequest},
    {"Received connection request {text}", ElectionRequest},
    {"{me} is accepting connections now, my election bind port: {text}", Member},
    {"My election bind port: {text}", Member},
    {"Connection broken for id {peer}, my id = {me}, error = {text}", ChannelBroken, Use::FactWithException},
    {"Connection broken for id {peer}, my id = {me}", ChannelBroken, Use::FactWithException},
    {"Connection broken for id {*}my id = {me}", Member, Use::Identity},
    {"Send worker leaving thread id {*}my id = {me}", Member, Use::Identity},
    {"Interrupting SendWorker thread from RecvWorker. sid: {*}myId: {me}", Member, Use::Identity},
    {"Have smaller server identifier, so dropping the connection: (myId:{me}", Member, Use::Identity},
    {"Have smaller server identifier, so dropping the connection: ({peer}, {me})", Member, Use::Identity},

    // A learner
    {"Observing new leader sid={peer} addr={text}", SeekingLeader},
    {"Observing {text}", SeekingLeader},
    {"Unexpected exception, tries=0, {*}connecting to {text}", SeekingLeader},
    {"Successfully connected to leader, using address: {text}", ConnectedLeader},
    {"Getting a {sync} from the leader {zxid}", SyncReceived},
    {"Getting a {sync} from leader {zxid}", SyncReceived},
    {"Getting a {sync} from leader", SyncReceived},
    {"{sync} log to get in sync with the leader {zxid}", SyncReceived},
    {"Learner received NEWLEADER message", NewLeaderSeen},
    {"Learner received UPTODATE message", UpToDateSeen},
    {"Got zxid {zxid} expected 0x1{end}", FirstProposal},
    {"Exception when following the leader", LostLeader, Use::FactWithException},
    {"Exception when observing the leader", LostLeader, Use::FactWithException},

    // A leader
    {"Follower sid: {peer} : info : {text}", LearnerJoined},
    {"Follower sid: {peer} not in the current config", LearnerJoined},
    {"Synchronizing with {*}sid: {peer} maxCommittedLog={zxid} {*}peerLastZxid={had}", SyncCompared},
    {"Synchronizing with {*}sid: {peer} maxCommittedLog = {hexZxid} {*}peerLastZxid = {hexHad}", SyncCompared},
    {"Cannot send TRUNC to peer sid: {peer}", CannotTruncate},
    {"Sending {sync} zxid={zxid} for peer sid: {peer}", SyncSent},
    {"Sending {sync} zxidToSend={zxid} for peer sid:{peer}", SyncSent},
    {"Sending {sync} last zxid of peer is {had}{*}zxid of db as {zxid}", SyncSent},
    {"Sending {sync} last zxid of peer is {had}{*}zxid of leader is {zxid}", SyncSent},
    {"Sending {sync}{end}", SyncSent},
    {"Have quorum of supporters, sids: {servers}; starting up and setting last processed zxid: {zxid}", QuorumFormed},
    {"Have quorum of supporters; starting up and setting last processed zxid: {zxid}", QuorumFormed},
    {"******* GOODBYE", LostLearner},
    {"Unexpected exception in LearnerHandler", LostLearner, Use::Reason},
    {"Unexpected exception causing shutdown", LostLearner, Use::Reason},
    {"Closing connection to peer due to transaction timeout", LostLearner, Use::ReasonForAny},
    {"Synchronously closing socket to learner {peer}", LostLearner, Use::LostWhom},
    {"Asynchronously closing socket to learner {peer}", LostLearner, Use::LostWhom},
    {"Shutdown called. For the reason {text}", LeaderShutdown},
    {"Shutdown called{end}", LeaderShutdown, Use::FactWithException},

    // The disk
    {"Snapshotting: {zxid} to", Snapshot},
    {"Snapshot loaded in {*}highest zxid is {zxid}", Snapshot},
    {"Creating new log file: log.{hexZxid}", NewLogFile},
    {"fsync-ing the write ahead log in {*}took {number}", SlowFsync},
    {"Detected pause in JVM or host machine{*}approximately {number}", JvmPause},

    // Sessions
    {"Established session {session} with negotiated timeout {number} for client {text}", SessionOpened},
    {"Committing global session {session}", SessionOpened},
    {"Adding global session {session}", SessionOpened},
    {"Client attempting to renew session {session} at {text}", SessionSeen},
    {"Client attempting to renew session: session = {session}, {*}address = {text}", SessionSeen},
    {"Revalidating client: {session}", SessionSeen},
    {"Closed socket connection for client {text} which had sessionid {session}", SessionDropped},
    {"CancelledKeyException causing close of session: {session}", SessionDropped},
    {"CancelledKeyException causing close of session {session}", SessionDropped},
    {"Unable to read additional data from client, it probably closed the socket: address = {text}, session = {session}",
     SessionDropped},
    {"Unable to read additional data from client sessionid {session}", SessionDropped},
    {"Exception causing close of session {session}", SessionDropped},
    {"Close of session {session}", SessionDropped},
    {"Processed session termination for sessionid: {session}", SessionClosed},
    {"Submitting global closeSession request for session {session}", SessionClosed},
    {"Expiring session {session}, timeout of {number}", SessionExpiring},
    {"Invalid session {session} for client {text}, probably expired", SessionInvalid},
    {"Refusing session request for client {text} as it has seen zxid {zxid} our last zxid is {had}", ClientRefused},
    {"Refusing session({session}) request for client {text} as it has seen zxid {zxid} our last zxid is {had}",
     ClientRefused},
};

}  // namespace pattern_table
}  // namespace

std::span<const LogPattern> logPatterns() { return pattern_table::kPatterns; }

}  // namespace zab::real
