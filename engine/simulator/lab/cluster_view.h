// SPDX-License-Identifier: GPL-3.0-or-later
// What the world looks like at one moment: plain values, all that any view may show. Made by Lab, never changed.
#pragma once

#include "engine/core/base/certainty.h"
#include "engine/core/base/event.h"
#include "engine/core/base/find.h"
#include "engine/core/base/my_ids.h"
#include "engine/simulator/lab/cap_view.h"
#include "engine/simulator/facts/commit_history.h"
#include "engine/simulator/lab/recipe_view.h"
#include "engine/simulator/lab/step_subject.h"
#include "engine/simulator/verdicts/countdown.h"
#include "engine/simulator/verdicts/outline.h"
#include "engine/simulator/world/traffic.h"
#include "engine/zookeeper/client/client_state.h"
#include "engine/zookeeper/client/kept_replies.h"
#include "engine/zookeeper/tree/data_tree.h"
#include "engine/zookeeper/zab/variants.h"

#include <map>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace zab {

enum class ServerLife : std::uint8_t { Down, Up, Frozen, Refused, Exited };

struct VoteView {
    ServerId leader;      ///< 0 = none (observers)
    Zxid zxid;
    Epoch peerEpoch = 0;
    Round round = 0;
};
struct HeardVote {
    ServerId from;
    VoteView vote;
    ServerState state = ServerState::Looking;
};
enum class LogLook : std::uint8_t { Queued = 0, Appended = 1, Fsynced = 2, Committed = 3, Applied = 4 };  ///< in this order of progress
struct LogCell {
    Zxid zxid;
    LogLook look = LogLook::Appended;
    bool voided = false;                ///< still in the file, but SNAP has brought a history without it
    std::string path = {};              ///< of the znode that it changes
    OpCode op = OpCode::None;           ///< None: the write failed, and takes a zxid all the same
    bool committed = false;             ///< by any leader so far, whether this server knows it or not
    bool doomed = false;                ///< a leader has sent TRUNC or SNAP, and its history does not have this entry
    bool isDescribed = true;            ///< false: only its zxid is known, as in a real server's log lines
    bool neverCommits = false;          ///< a real server's later lines show that the ensemble drops it
    std::string value = {};             ///< This is the beginning of the data that it writes.
};
struct ProposalView {
    Zxid zxid;
    std::vector<ServerId> acks;
    int needed = 0;
    EventId reason = kNoEvent;  ///< the newest event about it: made, an acknowledgement counted, or why it has to wait
    std::vector<std::pair<int, int>> lists = {};   ///< where it needs two quorums: ACKs and how many are needed, in the list in force and in the other
    bool hasQuorum() const { return std::ssize(acks) >= needed; }
};
struct WatchView {
    std::string path;
    bool child = false;
    bool persistent = false, recursive = false;   ///< how the last session has it that is persistent
    std::vector<SessionId> sessions;    ///< whose connections are the watchers
};
/// A client's connection as its server knows it.
struct ConnectionView {
    ClientId client;
    SessionId session;
    std::vector<std::string> auth;      ///< ids that it has proved: "digest anna"
};
/// What waits inside a server, processor by processor (§4).
struct PipelineView {
    struct Queue {
        std::size_t size = 0;
        std::vector<std::string> first;   ///< "create /a"
    };
    Queue prepare, commit, final;
    std::size_t changes = 0;              ///< znodes that proposals will change: the leader's outstandingChanges
    std::size_t toLog = 0;                ///< transactions that are not on disk yet
    std::size_t throttled = 0;            ///< clients that it does not read from
    SimTime prepareTime, finalTime;
};
/// How much of a ServerView is known. Of a simulated server, all of it is.
struct ServerKnowledge {
    Certainty state = Certainty::Logged;   ///< of life, state and leader
    bool hasRole = true;                   ///< false: it runs, but has not told a role
    bool hasZxid = true, hasEpoch = true, hasVote = true, hasTree = true;
    bool hasId = true;                     ///< false: its id is only a number that ZabLab gave it
    std::string host = {};                 ///< where a live server is asked
};
struct ServerView {
    ServerId id;
    bool member = true;                 ///< it stands in the newest list of servers
    bool votes() const { return member && !observer; }
    int voters = 0;                     ///< of its own list
    std::vector<ServerId> counts;       ///< whose votes and ACKs: the voters of its list, and of one that is proposed
    bool observer = false;
    int weight = 1, group = 0;
    ServerLife life = ServerLife::Down;
    RuleId refusal{};                   ///< why it refused to start or ended
    ServerState state = ServerState::Looking;
    Phase phase = Phase::Election;
    SyncMode sync = SyncMode::None;
    ServerId leader;                    ///< whom it follows or observes; itself if leading
    bool serving = false;               ///< answers clients
    bool reachesQuorum = false;         ///< this and the next two come from Reach, so a real server has none of them
    bool canCommit = false;             ///< it serves under a leader with a quorum, and is in touch with it
    bool isReplaced = false;            ///< it is LEADING, but the ensemble has moved on
    Epoch acceptedEpoch = 0, currentEpoch = 0;   ///< on disk
    Epoch epochCandidate = -1;          ///< leading in discovery: the epoch so far
    Zxid lastProcessed, lastLogged, lastSynced, lastCommitted;
    Zxid diskFirst, diskLast;           ///< what the log on disk keeps; counter 0 = nothing
    Zxid diskSnapshot;                  ///< the name of the newest snapshot; counter 0 = none that counts
    Round round = 0;
    VoteView vote;                      ///< its present proposal, or the vote it settled on
    std::vector<HeardVote> heard;       ///< recvset, by id
    std::vector<HeardVote> settled;     ///< outofelection: what servers that follow or lead have told it, by id
    int tally = 0, needed = 0;          ///< votes for its own proposal; quorum (in votes)
    bool finalizing = false;            ///< has a quorum and waits 200 ms
    SimTime finalizeWait, finalizeDeadline;   ///< how long, and until when
    std::vector<LogCell> log;           ///< the newest cells, oldest first (at most 12)
    std::vector<LogCell> received;      ///< from the leader during recovery and not yet in the log; the newest, as above
    SyncMode planned = SyncMode::None;  ///< the recovery that a leader has chosen for it, until it serves
    ServerId plannedBy;
    bool isAckOfHistoryIn = false;  ///< Its leader has its ACK of NEWLEADER from this connection, but it does not serve yet.
    std::vector<ProposalView> outstanding;        ///< leading: oldest first
    bool resigning = false;             ///< its role is over, and it waits for its disk before it says so
    bool knowsLeader = true;            ///< the ensemble's leader is a voter in the zoo.cfg that it runs with
    std::vector<ServerId> epochReported, epochAcked, newLeaderAcked;  ///< leading: who passed which barrier
    std::vector<ServerId> synced;       ///< leading: learners in the forwarding set
    int sessions = 0;                   ///< client connections at this server
    EventId lastDecision = kNoEvent;    ///< newest event with a rule worth showing beside the server
    std::vector<ServerId> zooCfgVoters; ///< who votes according to its zoo.cfg, which it reads at its next start
    bool zooCfgDiffers = false;         ///< that file is another one than that of the ensemble
    SimTime fsyncLatency;
    SimTime slowDisk;                   ///< what an fsync takes, where that is unusually long; else 0
    int clockPercent = 100;             ///< See SetClock.
    bool dataDirFull = false, dataLogDirFull = false;
    bool standsAtDisk = false;          ///< what it does as leader or learner waits for a file or for its log
    bool copied = false;                ///< somebody has taken a copy of its files ...
    Zxid copyLast;                      ///< ... that reaches up to here
    DataTree tree;                      ///< shares structure with the world's
    std::vector<WatchView> watches;
    std::vector<ConnectionView> connections;
    std::vector<std::pair<SessionId, SimTime>> expiries;   ///< leading: when each session ends unless it is heard of; by id
    PipelineView pipeline;
    ServerKnowledge known;
    std::int64_t unreadProposals = 0;   ///< frozen: they have arrived, and wait in its socket
};
/// A packet on its way or waiting in its sender's FIFO queue.
struct PacketView {
    std::uint64_t sequence = 0;         ///< names it in commands
    ActorId from, to;
    MessageType type = MessageType::None;
    SimTime departs, due;               ///< departs > now: still a queue cell at the sender
    bool held = false;                  ///< the link is cut: it waits
    Zxid zxid;
    ServerId voteLeader;                ///< notifications
    Round voteRound = 0;
    bool stale = false;                 ///< notification of an older round than the receiver's
    EventId event = kNoEvent;           ///< the PacketSent event
    std::int32_t xid = 0;               ///< between client and server: as in its header (-1, -2 and -4 are special); 0 = none
    std::string watchEvent = {}, watchPath = {};   ///< of a watch's notification: "NodeDataChanged", "/a"
    std::string data = {};              ///< This is the beginning of the value that a request writes or a reply reads.
    Epoch voteEpoch = 0;
};
struct LinkView {
    ServerId a, b;                      ///< a < b
    bool cutAB = false, cutBA = false;
    bool connected = false;             ///< a quorum connection (leader and learner) exists
    SimTime latency, jitter;
    bool slow = false;                  ///< latency above the ensemble's
    std::int64_t lossPpm = 0, duplicatePpm = 0;
};
/// A call that a client waits for.
struct ClientCallView {
    std::int32_t xid = 0;
    std::string op, path;               ///< op as opName() has it
    bool async = false;                 ///< its reply goes to a callback
    bool watch = false;                 ///< it carries the flag that sets a watch
};
/// An event for a client's watchers: "NodeDataChanged /a", "None SyncConnected"; or an asynchronous reply: "getData /a".
struct ClientEventView {
    std::string type, subject;
    std::vector<std::string> watchers = {};       ///< called one after the other; "" = the default watcher
    std::int32_t xid = 0;               ///< of a reply; 0 = an event
    std::string error = {};             ///< of a reply: "OK"
};
/// A path in one of the client's five maps of watches, with its watchers.
struct ClientWatchView {
    enum class Kind : std::uint8_t { Data, Exist, Child, Persistent, Recursive } kind = Kind::Data;
    std::string path;
    std::vector<std::string> watchers;  ///< "" = the default watcher
};
/// What a client's application has been told about a znode.
struct AnswerView {
    OpCode op = OpCode::None;           ///< None = nothing
    std::string path;
    ErrorCode error = ErrorCode::Ok;
    std::string value;                  ///< the beginning of what was read: data, names, an ACL, a number, the parts of a multiRead
    bool isCut = false;                 ///< there is more
};
struct ClientView {
    static constexpr std::size_t kMostShown = 12;   ///< so many of each list below; the numbers count all

    ClientId id;
    std::string address;                ///< of a real one: "127.0.0.1:50412"
    ServerId server;                    ///< connected or connecting to; 0 = none
    ServerId at;                        ///< beside which it stands: cut off with it; 0 = nowhere
    bool cut = false;                   ///< its own network, both ways: it reaches nobody and nobody reaches it
    std::vector<ServerId> cutFrom;      ///< the servers to or from which its own network is cut
    bool connected = false, alive = true, expired = false;
    bool closes = false;                ///< it is closing its session, or has closed it
    bool isLeftOver = false;            ///< The client gets no card. Only withoutLeftovers() sets this.
    SessionId session;
    SessionId lastSession;              ///< the same, but kept when the client has crashed or the session has ended
    Zxid lastZxid;                      ///< newest it has seen
    int outstanding = 0;
    bool frozen = false;                ///< its process stands still
    std::int64_t socketSize = 0, toldSize = 0;    ///< frozen: packets in its socket; calls that its application makes first when it goes on
    std::string lastCall, lastReply;    ///< as .lab words
    std::int64_t done = 0;              ///< replies so far
    bool loading = false;               ///< it writes by itself, as fast as it is answered
    AnswerView answer;                  ///< to its last call, once no call is open
    AnswerView newest;                  ///< the answer that has come last, whatever is still open; as a rule without its path
    AnswerView read;                    ///< to its last getData that a server has answered
    KeptReplies replies;                ///< to its newest ClientCall commands
    // SendThread
    ClientState state = ClientState::Dead;
    std::int64_t outgoingSize = 0, pendingSize = 0;
    std::vector<ClientCallView> outgoing;         ///< not yet written, the oldest first
    std::vector<ClientCallView> pending;          ///< written, without a reply
    std::int32_t lastXid = 0;           ///< of the call made last
    SimTime lastHeard, lastSend, readTimeout, connectTimeout;
    std::vector<ServerId> hosts;        ///< its list of servers, as it was shuffled
    ServerId nextServer;                ///< it sleeps before it tries this one; 0 = it does not sleep
    SimTime retryAt;                    ///< until when
    std::vector<std::string> auth;      ///< what it says of itself on every new connection: "digest anna"
    // EventThread
    std::int64_t waitingSize = 0;
    std::vector<ClientEventView> waiting;         ///< the oldest first, events and asynchronous replies in one queue
    bool calling = false;               ///< a callback runs
    ClientEventView callback;           ///< the running one
    std::int64_t callbackWatcher = 0;   ///< which of its watchers is being called
    int oldThreads = 0;                 ///< EventThreads of handles before this one that still call
    SimTime callbackUntil, callbackTime;          ///< when it ends; how long each takes
    // ZKWatchManager
    std::int64_t watchCount = 0;
    std::vector<ClientWatchView> watches;         ///< by kind and path (each kind up to kMostShown)
};
struct PendingView {
    std::uint64_t sequence = 0;
    SimTime due;
    enum class What : std::uint8_t { Packet, Timer, Disk } what = What::Packet;
    ActorId actor;
    std::int32_t detail = 0;            ///< MessageType, TimerKind or DiskWork
};
struct PropertyView {
    std::string id;                     ///< "Agreement"
    EventId violated = kNoEvent;
};
/// Numbers for the live plots.
struct PlotSample {
    SimTime time;
    std::int64_t queuedPackets = 0, outstandingProposals = 0;
    SimTime commitLatency;              ///< median of the last commits
    std::vector<std::int64_t> lag;      ///< per server: transactions behind the newest committed; -1: unknown
};
enum class ViewSource : std::uint8_t { Simulator, Logs, Live };
/// A znode of a live ensemble whose children are not all in the tree.
struct UnreadZnode {
    std::string path;
    std::int64_t children = 0;          ///< how many it really has
    bool isDenied = false;              ///< its ACL forbids reading it
};
struct ClusterView {
    ViewSource source = ViewSource::Simulator;
    bool isReal() const { return source != ViewSource::Simulator; }
    bool knowsVoters = true;            ///< false: a real ensemble may have other voters than `servers`
    std::vector<UnreadZnode> unread;    ///< by path
    std::map<std::string, std::int32_t> cutData;   ///< the real length of znode data of which only the beginning is kept
    std::uint64_t run = 0;              ///< changes at every reset or seek: older batches are stale
    std::int64_t step = 0;              ///< inputs carried out so far
    StepSubject subject;                ///< empty for a real ensemble
    bool holdsVerdict = false;          ///< See StepTracker::holdsVerdict().
    EventId events = 0;                 ///< number of events in the trace
    SimTime now;
    SimTime lastAction;                 ///< when a user or a script last did something
    ExperimentOutline experiment;
    AskedQuestion question;             ///< Only LabHost knows it, because a lecturer's questions are not in the run.
    std::vector<ClientId> administrators;  ///< These clients came only to change the members.
    std::vector<Countdown> countdowns;  ///< the earliest first
    bool playing = false;
    ServerId leader;                    ///< established, and not replaced; it may be frozen or cut off; 0 = none
    Phase phase = Phase::Election;      ///< of the ensemble: that of its most advanced leader
    Epoch epoch = 0;
    Zxid committed;                     ///< the newest write that any leader has committed; 0 = none
    int needed = 0, voters = 0;
    Variants variants;                  ///< the rules that are disabled
    MyIds myIds;
    std::vector<ServerView> servers;
    std::vector<LinkView> links;
    std::vector<PacketView> packets;
    std::vector<ClientView> clients;
    std::vector<RecipeView> recipes;    ///< by path
    CapView cap;
    std::vector<PendingView> pending;   ///< the next inputs in order (at most 200)
    std::vector<PropertyView> properties;
    PlotSample sample;
    Traffic traffic;
    CommitHistory commits;
};

/// These return nullptr if the view has no such server, client or recipe.
inline const ServerView* serverIn(const ClusterView& view, ActorId actor) { return findBy(view.servers, actor.server(), &ServerView::id); }
inline const ClientView* clientIn(const ClusterView& view, ActorId actor) { return findBy(view.clients, actor.client(), &ClientView::id); }
inline const RecipeView* recipeIn(const ClusterView& view, std::string_view path) { return findBy(view.recipes, path, &RecipeView::path); }
/// The countdown of a server or a client that ends first; nullptr if it has none.
inline const Countdown* countdownIn(const ClusterView& view, ActorId owner) { return findBy(view.countdowns, owner, &Countdown::owner); }

/// The server's process exists, even if it is frozen.
inline bool isRunning(const ServerView& server) { return server.life == ServerLife::Up || server.life == ServerLife::Frozen; }

}  // namespace zab
