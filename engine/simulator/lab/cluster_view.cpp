// SPDX-License-Identifier: GPL-3.0-or-later
// World -> ClusterView: what any view may show, as plain values.
#include "engine/simulator/lab/cluster_view.h"

#include "engine/simulator/check/safety.h"
#include "engine/simulator/lab/answer_view.h"
#include "engine/simulator/lab/log_view.h"
#include "engine/simulator/lab/plot_history.h"
#include "engine/simulator/facts/reach.h"
#include "engine/simulator/world/world.h"
#include "engine/zookeeper/ops/auth.h"
#include "engine/zookeeper/server/payloads.h"

#include <algorithm>
#include <utility>

namespace zab {
namespace {


VoteView voteView(const Vote& v) { return {v.leader, v.zxid, v.peerEpoch, v.round}; }

std::vector<ServerId> members(ServerSet set) {
    std::vector<ServerId> all;
    set.forEach([&](ServerId s) { all.push_back(s); });
    return all;
}

void showRole(ServerView& v, const Replica& r, const EnsembleConfig& config) {
    v.resigning = std::holds_alternative<Ending>(r.role());
    if (const auto* l = std::get_if<Looking>(&r.role())) {
        v.vote = voteView(l->proposal);
        v.vote.round = r.round();
        v.finalizing = l->finalizing;
        v.finalizeDeadline = l->finalizeDeadline;
        for (const HeardFrom& h : l->outOfElection) v.settled.push_back({h.from, voteView(h.vote), h.vote.state});
        Vote own = l->proposal;
        own.round = r.round();
        for (const HeardFrom& h : l->heard) {
            v.heard.push_back({h.from, voteView(h.vote), h.vote.state});
            v.tally += sameVote(h.vote, own) ? 1 : 0;
        }
    } else if (const auto* lead = std::get_if<Leading>(&r.role())) {
        v.resigning = lead->closing;
        v.epochCandidate = lead->epoch;
        v.epochReported = members(lead->connecting);
        v.epochAcked = members(lead->electing);
        v.newLeaderAcked = members(lead->newLeaderAcks);
        for (const Learner& learner : lead->learners)
            if (learner.forwarding) v.synced.push_back(learner.id);
        for (const Outstanding& o : lead->outstanding) {
            if (v.outstanding.size() >= 64) break;
            v.outstanding.push_back({o.txn->zxid, members(o.acks), ackTally(config, o.other.get(), o.acks).needed, kNoEvent});
            if (!o.other) continue;
            for (const EnsembleConfig* list : {&config, o.other.get()}) v.outstanding.back().lists.emplace_back(votersOf(*list, o.acks).count(), quorumSize(*list, o.acks));
        }
    }
}

bool isAboutProposal(const Event& e) {
    return e.kind == EventKind::ProposalMade || e.kind == EventKind::AckCounted || (e.kind == EventKind::Decided && e.rule == RuleId::AckQuorumWaitsForOlder);
}

// The newest event about each outstanding proposal says why it stands where it stands. None is older than its making, so the
// search ends soon; the bound is for a leader that has waited for acknowledgements through a long silence.
void showReasons(ClusterView& v, const Trace& trace) {
    constexpr EventId kWindow = 50000;
    std::size_t open = 0;
    for (const ServerView& s : v.servers) open += s.outstanding.size();
    const EventId oldest = std::max(trace.firstKept(), trace.size() - kWindow);
    for (EventId id = trace.size() - 1; id >= oldest && open > 0; --id) {
        const Event& e = trace.at(id);
        if (!isAboutProposal(e)) continue;
        for (ServerView& s : v.servers) {
            if (s.outstanding.empty() || e.actor != ActorId(s.id)) continue;
            const std::int64_t index = e.args[0] - s.outstanding.front().zxid.value;   // their zxids are contiguous
            if (index < 0 || index >= static_cast<std::int64_t>(s.outstanding.size())) continue;
            EventId& reason = s.outstanding[static_cast<std::size_t>(index)].reason;
            if (reason != kNoEvent) continue;
            reason = id;
            --open;
        }
    }
}

void showWatches(ServerView& v, const WatchTable::Table& table, bool child) {
    for (const auto& [path, sessions] : table) {
        WatchView w{path, child, false, false, {}};
        for (const auto& [session, left] : sessions) {
            w.persistent |= left.mode != WatchMode::Standard;
            w.recursive |= left.mode == WatchMode::PersistentRecursive;
            w.sessions.push_back(session);
        }
        v.watches.push_back(std::move(w));
    }
}

PipelineView pipelineView(const Server& server) {
    constexpr std::size_t kMostShown = 6;
    const auto shown = [](const Server::Queue& queue) {
        PipelineView::Queue view{queue.size, {}};
        for (const auto& [op, path] : queue.first) view.first.push_back(std::string(opName(op)) + (path.empty() ? "" : " " + path));
        return view;
    };
    const Server::Queues q = server.queues(kMostShown);
    const std::size_t toLog = server.replica().syncQueue().size() + server.replica().disk().log.unsynced();
    return {shown(q.prepare), shown(q.commit), shown(q.final), server.outstandingChanges().size(), toLog, q.throttled, server.timeOf(Processor::Prepare), server.timeOf(Processor::Final)};
}

ServerView serverView(const World& world, ServerId id, const EnsembleConfig& newest) {
    const Host& h = world.host(id);
    const Replica& r = h.server.replica();
    const EnsembleConfig& config = world.configOf(id);
    const MemberConfig& member = config.member(id);
    ServerView v;
    v.id = id;
    const MembershipRef& list = r.disk().activeList;   // also while it is down
    v.observer = list ? newest.member(id).observer : member.observer;   // one that was away has an old list
    v.member = list ? newest.member(id).listed : member.listed || !config.reconfigEnabled;
    v.weight = member.weight;
    v.group = member.group;
    v.life = static_cast<ServerLife>(h.life);
    v.refusal = h.refusal;
    v.state = r.state();
    v.phase = r.phase();
    v.sync = r.syncMode();
    v.leader = r.leader();
    v.serving = r.serving();
    v.acceptedEpoch = r.disk().acceptedEpoch.value_or(0);
    v.currentEpoch = r.disk().currentEpoch.value_or(0);
    v.lastProcessed = h.server.applied();
    v.pipeline = pipelineView(h.server);
    v.lastCommitted = r.lastCommitted();
    v.round = r.round();
    v.vote = voteView(r.currentVote());
    v.needed = quorumSize(config);
    v.finalizeWait = config.finalizeWait;
    v.voters = config.voterCount();
    for (const MemberConfig& m : config.members)
        if (m.votes() || (r.proposedConfig() && r.proposedConfig()->isVoter(m.id))) v.counts.push_back(m.id);
    for (const MemberConfig& m : h.zooCfg ? h.zooCfg->members : world.config().members)
        if (list && !h.dropsLists ? list->isVoter(m.id.value) : m.votes()) v.zooCfgVoters.push_back(m.id);
    v.zooCfgDiffers = h.zooCfg != nullptr;
    v.sessions = h.server.connectionCount();
    v.lastDecision = h.lastDecision;
    v.unreadProposals = std::ranges::count_if(h.frozen, [](const PendingInput& in) {
        return in.kind == InputKind::Packet && messageType(in.message) == MessageType::Proposal;
    });
    v.fsyncLatency = h.dataLogDir.fsync;
    if (const SimTime worst = std::max(h.dataLogDir.fsync, h.dataDir.fsync); worst > world.scenario().disk.fsync || worst >= kSlowDisk) v.slowDisk = worst;
    v.clockPercent = h.clock.percent;
    v.dataDirFull = r.disk().dataDirFull;
    v.dataLogDirFull = r.disk().dataLogDirFull;
    const auto* learning = std::get_if<Learning>(&r.role());
    v.standsAtDisk = r.writesFile() || (learning && learning->stage == Learning::Stage::Persisting);
    v.copied = h.copy != nullptr;
    if (v.copied) v.copyLast = h.copy->last();
    v.tree = h.server.tree();
    showWatches(v, h.server.watches().dataWatches(), false);
    showWatches(v, h.server.watches().childWatches(), true);
    for (const auto& host : world.clients())
        if (const SessionId session = h.server.sessionOf(host->client.id())) v.connections.push_back({host->client.id(), session, h.server.authOf(host->client.id())});
    if (v.serving && v.state == ServerState::Leading) v.expiries = h.server.expiries();
    if (h.life == Life::Up || h.life == Life::Frozen) showRole(v, r, config);
    return v;
}

PacketView packetView(const World& world, const PendingInput& in, bool held) {
    PacketView p;
    p.sequence = in.sequence;
    p.from = in.from;
    p.to = in.to;
    p.type = messageType(in.message);
    p.departs = std::max(in.departs, in.leaves);
    p.due = in.due;
    p.held = held;
    p.zxid = messageZxid(in.message);
    p.event = in.cause;
    if (const auto* c = std::get_if<ClientPacket>(&in.message)) {
        if (c->type == MessageType::ClientRequest) p.xid = static_cast<const ClientCallBody&>(*c->body).xid;
        else if (c->type == MessageType::ClientReply) p.xid = static_cast<const ClientReplyBody&>(*c->body).xid;
        else if (c->type == MessageType::ClientPing) p.xid = kPingXid;
        else if (c->type == MessageType::ClientWatchEvent) p.xid = kNotificationXid;
        if (const auto* call = dynamic_cast<const ClientCallBody*>(c->body.get())) p.data = call->request.data().substr(0, 128);
        if (const auto* answer = dynamic_cast<const ClientReplyBody*>(c->body.get())) p.data = answer->reply.data.substr(0, 128);
        if (const auto* fired = dynamic_cast<const WatcherEventBody*>(c->body.get())) {
            p.watchEvent = watchEventName(fired->type);
            p.watchPath = fired->path;
        }
    }
    if (const auto* f = std::get_if<Forwarded>(&in.message))
        if (const auto* forwarded = dynamic_cast<const ForwardedCall*>(f->body.get()); forwarded && forwarded->call)
            p.data = forwarded->call->request.data().substr(0, 128);
    if (const auto* n = std::get_if<Notification>(&in.message)) {
        p.voteEpoch = n->vote.peerEpoch;
        p.voteLeader = n->vote.leader;
        p.voteRound = n->vote.round;
        p.stale = n->vote.round < world.host(in.to.server()).server.replica().round() && n->vote.state == ServerState::Looking;
    }
    return p;
}

void showPackets(ClusterView& v, const World& world) {
    std::vector<const PendingInput*> inputs;
    world.pending().forEach([&](const PendingInput& in) {
        if (!world.isVoid(in)) inputs.push_back(&in);
    });
    std::sort(inputs.begin(), inputs.end(), [](const PendingInput* a, const PendingInput* b) { return firesLater(*b, *a); });
    for (const PendingInput* in : inputs) {
        if (in->kind == InputKind::Packet) v.packets.push_back(packetView(world, *in, false));
        if (v.pending.size() >= 200) continue;
        PendingView p;
        p.sequence = in->sequence;
        p.due = in->due;
        p.actor = in->to;
        switch (in->kind) {
        case InputKind::Packet:
            p.what = PendingView::What::Packet;
            p.detail = static_cast<std::int32_t>(messageType(in->message));
            break;
        case InputKind::Timer:
            p.what = PendingView::What::Timer;
            p.detail = static_cast<std::int32_t>(in->timer);
            break;
        default: p.what = PendingView::What::Disk; break;
        }
        v.pending.push_back(p);
    }
}

void showLinks(ClusterView& v, const World& world) {
    const int n = world.config().serverCount();
    for (int a = 1; a <= n; ++a) {
        for (int b = a + 1; b <= n; ++b) {
            const Line& ab = world.line(ServerId{a}, ServerId{b});
            const Line& ba = world.line(ServerId{b}, ServerId{a});
            LinkView l;
            l.a = ServerId{a};
            l.b = ServerId{b};
            l.cutAB = ab.cut;
            l.cutBA = ba.cut;
            l.latency = ab.latency;
            l.jitter = ab.jitter;
            l.slow = ab.latency > world.scenario().network.latency;
            l.lossPpm = ab.lossPpm;
            l.duplicatePpm = ab.duplicatePpm;
            for (const auto& [peer, connection] : world.host(ServerId{a}).server.replica().connections())
                l.connected = l.connected || peer.value == b;
            v.links.push_back(l);
            for (const Line* line : {&ab, &ba})
                for (const PendingInput& in : line->held) v.packets.push_back(packetView(world, in, true));
        }
    }
}

std::string callText(const Request& r) {
    if (r.op() == OpCode::None) return {};
    std::string text(opName(r.op()));
    if (!r.path().empty()) text += " " + r.path();
    return text;
}

void showCalls(std::vector<ClientCallView>& shown, const std::deque<Client::Call>& calls) {
    for (const Client::Call& c : calls) {
        if (shown.size() == ClientView::kMostShown) return;
        shown.push_back({c.body->xid, std::string(opName(c.body->request.op())), c.body->request.path(), c.manner.async, c.body->request.watch()});
    }
}

ClientEventView shown(const WaitingEvent& w) {
    if (w.reply) return {std::string(opName(w.reply->op)), w.event.path, {}, w.reply->xid, std::string(errorName(w.reply->error))};
    return {std::string(watchEventName(w.event.type)), w.event.subject(), w.watchers, 0, {}};
}

void showWatches(ClientView& view, const ClientWatches& watches) {
    view.watchCount = watches.size();
    for (int kind = 0; kind <= static_cast<int>(ClientWatchView::Kind::Recursive); ++kind) {
        const std::size_t full = view.watches.size() + ClientView::kMostShown;
        for (const auto& [path, watchers] : watches.of(static_cast<ClientWatchKind>(kind))) {
            if (view.watches.size() == full) break;
            view.watches.push_back({static_cast<ClientWatchView::Kind>(kind), path, {watchers.begin(), watchers.end()}});
        }
    }
}

void showSendThread(ClientView& view, const Client& c) {
    if (c.state() != Client::State::Dead) view.state = c.apiState();
    view.outgoingSize = static_cast<std::int64_t>(c.outgoing().size());
    view.pendingSize = static_cast<std::int64_t>(c.pending().size());
    showCalls(view.outgoing, c.outgoing());
    showCalls(view.pending, c.pending());
    view.lastXid = c.lastXid();
    view.lastHeard = c.lastHeard();
    view.lastSend = c.lastSend();
    view.readTimeout = c.readTimeout();
    view.connectTimeout = c.connectTimeout();
    view.hosts = c.hosts().list();
    view.nextServer = c.next();
    view.retryAt = c.retryAt();
    for (const Request& request : c.auth())
        if (const auto* auth = request.as<ops::Auth>()) view.auth.push_back(auth->brief());
}

// What stands inside the client library: two threads with their queues, and the watches.
void showThreads(ClientView& view, const Client& c) {
    showSendThread(view, c);
    const EventThread& events = c.events();
    view.waitingSize = static_cast<std::int64_t>(events.waiting().size());
    for (const WaitingEvent& e : events.waiting())
        if (view.waiting.size() < ClientView::kMostShown) view.waiting.push_back(shown(e));
    view.callbackTime = events.callbackTime();
    view.calling = events.running().has_value();
    if (view.calling) view.callback = shown(*events.running());
    if (view.calling) view.callbackUntil = events.until();
    if (view.calling) view.callbackWatcher = static_cast<std::int64_t>(events.watcher());
    view.oldThreads = static_cast<int>(c.oldEvents().size());
    showWatches(view, c.watches());
}

void showAnswers(ClientView& view, const Client& c) {
    view.loading = c.load().outstanding > 0 && (c.load().total == 0 || c.load().sent < c.load().total);
    // Calls are answered in their order: with none open, the last answer is that of the last call.
    if (c.hasReply() && c.outstanding() == 0 && c.answered() == c.lastCall().op()) view.answer = answerView(c.answered(), c.lastCall().path(), c.lastReply());
    if (c.hasReply()) view.newest = answerView(c.answered(), {}, c.lastReply());
    if (!c.lastRead().path.empty()) view.read = answerView(OpCode::GetData, {}, c.lastRead());
    view.replies = c.keptReplies();
}

/// A real program does not say that it has ended. It is shown for a little longer than it has a connection, a session or a fault.
bool hasLeft(const ClientHost& host, const ClusterView& v) {
    constexpr SimTime kLingers = sec(5);
    const Client& c = host.client;
    const SimTime end = c.lastHeard() + (c.session() ? c.negotiated() : SimTime()) + kLingers;
    const auto knowsIt = [&c](const ServerView& s) { return s.tree.sessionTimeout(c.lastSession()).has_value(); };
    return !c.isLinked() && host.cutUp == 0 && host.cutDown == 0 && v.now > end && std::ranges::none_of(v.servers, knowsIt);
}

void showClients(ClusterView& v, const World& world) {
    // Real clients stand behind all of the lab's own, and of those as a rule few are in use.
    const auto& all = world.clients();
    std::size_t own = std::min<std::size_t>(all.size(), kMostOwnClients);
    while (all.size() > kMostOwnClients && own > 0 && all[own - 1]->client.state() == Client::State::Idle && !all[own - 1]->at) --own;
    for (const auto& host : all) {
        const Client& c = host->client;
        if (c.id().value > static_cast<int>(own) && (!c.isReal() || (hasLeft(*host, v) && !world.clientFaults().names(c.id())))) continue;
        ClientView view;
        view.id = c.id();
        view.address = c.address();
        view.server = c.server();
        view.at = host->at;
        for (const ServerView& s : v.servers)
            if ((host->cutUp | host->cutDown) & ClientHost::lineOf(s.id)) view.cutFrom.push_back(s.id);
        view.cut = (host->cutUp & host->cutDown) == ClientHost::allLines(world.config().serverCount());
        for (const PendingInput& in : host->held) v.packets.push_back(packetView(world, in, true));
        view.connected = c.state() == Client::State::Connected;
        view.alive = c.state() != Client::State::Dead && c.state() != Client::State::Closed;
        view.closes = (c.isClosing() && c.isAlive()) || c.state() == Client::State::Closed;
        view.expired = c.state() == Client::State::Expired;
        view.session = c.session();
        view.lastSession = c.lastSession();
        view.lastZxid = c.lastZxid();
        view.outstanding = c.outstanding();
        view.lastCall = callText(c.lastCall());
        if (c.hasReply()) view.lastReply = std::string(errorName(c.lastReply().error));
        if (c.hasReply() && !c.lastReply().parts.empty() && c.lastReply().error != ErrorCode::Ok) view.lastReply += " " + c.lastReply().path;   // of the part that has failed
        view.done = c.done();
        view.frozen = host->frozen;
        view.socketSize = std::count_if(host->arrived.begin(), host->arrived.end(), [](const PendingInput& in) { return in.kind == InputKind::Packet; });
        view.toldSize = static_cast<std::int64_t>(host->told.size());
        showThreads(view, c);
        showAnswers(view, c);
        v.clients.push_back(std::move(view));
    }
}

}  // namespace

ClusterView buildView(const World& world, const Trace& trace, const SafetyChecker& checker) {
    ClusterView v;
    const Reach reach(world);
    v.leader = reach.presumedLeader();
    v.variants = world.config().variants;
    v.myIds = trace.myIds();
    v.events = trace.size();
    v.now = world.now();
    const EnsembleConfig newest = world.newestConfig();
    v.needed = quorumSize(newest);
    for (const MemberConfig& m : newest.members) {
        v.voters += m.votes() ? 1 : 0;
        v.servers.push_back(serverView(world, m.id, newest));
        ServerView& s = v.servers.back();
        s.reachesQuorum = reach.isQuorumFor(s.id, reach.linkedWith(s.id, reach.up));
        s.canCommit = static_cast<bool>(reach.workingLeaderOf(s.id));
        if (!isRunning(s) || s.state != ServerState::Leading) continue;
        s.isReplaced = s.serving && reach.isReplaced(s.id);
        if (!s.isReplaced) v.phase = std::max(v.phase, s.phase);
        if (s.id == v.leader) v.epoch = s.epochCandidate;
    }
    if (v.leader) v.needed = quorumSize(world.configOf(v.leader)), v.voters = world.configOf(v.leader).voterCount();
    v.countdowns = countdownsOf(world);
    showReasons(v, trace);
    showPackets(v, world);
    showLinks(v, world);
    showClients(v, world);
    showLogs(v, world, checker);
    showPast(v, world, trace);
    for (ServerView& s : v.servers) s.knowsLeader = !v.leader || world.configOf(s.id).isVoter(v.leader);
    for (std::size_t i = 0; i < static_cast<std::size_t>(Property::Count_); ++i) {
        PropertyView p;
        p.id = std::string(propertyInfo(static_cast<Property>(i)).id);
        v.properties.push_back(std::move(p));
    }
    for (const ViolationFound& f : checker.violations()) v.properties[static_cast<std::size_t>(f.property)].violated = f.event;
    v.sample = plotSampleOf(world, trace);
    return v;
}

}  // namespace zab
