// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/details/inspection.h"
#include "engine/real_ensemble/observed/seen_tree.h"
#include "engine/zookeeper/tree/access.h"
#include "ui/words/details/inspection_words.h"
#include "ui/words/details/property_inspection.h"
#include "ui/words/details/recipe_costs.h"
#include "ui/words/details/recipe_inspection.h"

#include "engine/zookeeper/zab/rules.h"
#include "ui/words/text/eureka_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/real_words.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include "ui/words/text/fault_words.h"

namespace zab {
namespace {

constexpr unsigned kMostLeases = 8;
constexpr EventId kNewest = 20000;   ///< what became of a proposal stands close behind it

QString lifeText(ServerLife life) {
    switch (life) {
        case ServerLife::Down: return tr("down");
        case ServerLife::Up: return tr("up");
        case ServerLife::Frozen: return tr("frozen");
        case ServerLife::Refused: return tr("refused to start");
        case ServerLife::Exited: return tr("exited");
    }
    return {};
}

QString serverList(const std::vector<ServerId>& servers, const MyIds& ids) {
    QStringList names;
    for (const ServerId s : servers) names << actorText(s, ids);
    return names.isEmpty() ? tr("nobody") : listText(names);
}

Inspection::Link linkTo(EventId id, const Trace& trace) {
    const Event& e = trace.at(id);
    return {id, timeText(e.time, trace), actorText(e.actor, trace), shortNames(describe(e, trace))};
}

void addCauses(Inspection& i, EventId at, const Trace& trace) {
    while (trace.has(at) && static_cast<int>(i.causes.size()) < Inspection::kMostLinks) {
        i.causes.push_back(linkTo(at, trace));
        at = trace.at(at).cause;
    }
    std::reverse(i.causes.begin(), i.causes.end());
}

void addEffects(Inspection& i, EventId id, const Trace& trace) {
    for (const EventId effect : trace.effects(id, Inspection::kMostLinks)) i.effects.push_back(linkTo(effect, trace));
}

QString programName(RuleSource::Program program) {
    switch (program) {
        case RuleSource::Program::ZooKeeper: return QStringLiteral("ZooKeeper");
        case RuleSource::Program::Curator: return QStringLiteral("Curator");
        case RuleSource::Program::Kazoo: return QStringLiteral("kazoo");
        case RuleSource::Program::Eureka: return QStringLiteral("Eureka");
        case RuleSource::Program::ZabLab: return QStringLiteral("ZabLab");
    }
    return {};
}

void setRule(Inspection& i, RuleId id) {
    const RuleInfo& rule = ruleInfo(id);
    i.rule = QString::fromUtf8(rule.id);
    i.program = programName(rule.source.program);
    i.source = QString::fromUtf8(rule.source.place);
    if (!rule.source.kazoo.empty()) i.source += QStringLiteral(", kazoo: ") + QString::fromUtf8(rule.source.kazoo);
    i.section = QString::fromUtf8(rule.section);
}

}  // namespace

void addEvent(Inspection& i, EventId id, const Trace& trace) {
    const Event* known = trace.find(id);
    if (!known) return;
    const Event& e = *known;
    i.event = id;
    i.time = e.time;
    i.why = narrate(e, trace);
    i.operands = operandTexts(e, trace.myIds()).join(QStringLiteral("   "));
    if (e.rule != RuleId::None) {
        i.why = ruleSentence(shownEvent(e, trace), trace.myIds());
        setRule(i, e.rule);
    }
    addCauses(i, e.cause, trace);
    addEffects(i, id, trace);
}

namespace {

Inspection inspectEvent(EventId id, const Trace& trace) {
    Inspection i;
    if (id < 0 || id >= trace.size()) return i;
    const Event* known = trace.find(id);
    if (!known) {
        i.badge = tr("event %1").arg(id);
        i.title = tr("no longer in memory");
        i.why = tr("Go to this point in the run to recompute it.");
        i.event = id;
        i.time = kNever;
        return i;
    }
    const Event& e = *known;
    i.badge = actorText(e.actor, trace);
    i.title = isOfEureka(e) ? deciderText(e, trace.myIds()) : kindName(e.kind);
    addEvent(i, id, trace);
    return i;
}

void addVote(Inspection& i, const ServerView& s, const MyIds& ids) {
    if (s.state != ServerState::Looking || !s.votes()) return;
    i.facts.emplace_back(tr("Round"), QString::number(s.round));
    if (s.vote.leader) i.facts.emplace_back(tr("Current vote"), tr("%1, zxid %2, epoch %3").arg(operandText(s.vote.leader.value, OperandType::Server, ids), zxidText(s.vote.zxid)).arg(s.vote.peerEpoch));
    i.facts.emplace_back(tr("Matching votes"), s.group != 0 ? QString::number(s.tally) : tr("%1 so far, %2 needed").arg(s.tally).arg(s.needed));
    for (const HeardVote& h : s.heard)
        i.facts.emplace_back(tr("Vote from %1").arg(actorText(h.from, ids)), tr("%1, zxid %2, round %3").arg(operandText(h.vote.leader.value, OperandType::Server, ids), zxidText(h.vote.zxid)).arg(h.vote.round));
}

void addHistory(Inspection& i, const ServerView& s) {
    i.facts.emplace_back(tr("acceptedEpoch"), QString::number(s.acceptedEpoch));
    i.facts.emplace_back(tr("currentEpoch"), QString::number(s.currentEpoch));
    i.facts.emplace_back(tr("Applied up to"), zxidText(s.lastProcessed));
    i.facts.emplace_back(tr("Logged up to"), zxidText(s.lastLogged));
    i.facts.emplace_back(tr("On disk up to"), zxidText(std::max(s.lastSynced, s.diskSnapshot)));
    if (s.diskLast.counter() > 0) i.facts.emplace_back(tr("Log on disk"), tr("%1 to %2").arg(zxidText(s.diskFirst), zxidText(s.diskLast)));
    i.facts.emplace_back(tr("fsync time"), durationText(s.fsyncLatency));
    if (s.dataDirFull) i.facts.emplace_back(QStringLiteral("dataDir"), tr("full: cannot write snapshots or epochs"));
    if (s.dataLogDirFull) i.facts.emplace_back(QStringLiteral("dataLogDir"), tr("full: cannot write transactions"));
    if (s.copied) i.facts.emplace_back(tr("Backup"), tr("up to %1").arg(zxidText(s.copyLast)));
    i.facts.emplace_back(tr("Znodes"), QString::number(s.tree.size()));
    if (!s.watches.empty()) i.facts.emplace_back(tr("Watches"), QString::number(s.watches.size()));
    for (const ConnectionView& c : s.connections) {
        if (c.auth.empty()) continue;
        QStringList ids;
        for (const std::string& id : c.auth) ids << QString::fromStdString(id);
        i.facts.emplace_back(tr("%1 authenticated as").arg(actorText(c.client)), listText(ids));
    }
}

/// In the order in which a write passes them.
void addPipeline(Inspection& i, const ServerView& s) {
    const PipelineView& p = s.pipeline;
    const auto add = [&i](const QString& name, const PipelineView::Queue& queue, SimTime each) {
        QStringList lines(each.us > 0 ? tr("%1 (each write takes %2)").arg(queue.size).arg(durationText(each)) : QString::number(queue.size));
        for (const std::string& request : queue.first) lines << QString::fromStdString(request);
        if (queue.size > queue.first.size()) lines << QStringLiteral("…");
        i.facts.emplace_back(name, lines.join(QLatin1Char('\n')));
    };
    if (p.throttled > 0) i.facts.emplace_back(tr("Throttled clients"), QString::number(p.throttled));
    if (s.state == ServerState::Leading) {
        add(tr("Waiting to be checked (prepare)"), p.prepare, p.prepareTime);
        i.facts.emplace_back(tr("Znodes with pending changes"), QString::number(p.changes));
        i.facts.emplace_back(tr("Outstanding"), QString::number(s.outstanding.size()));
    }
    i.facts.emplace_back(tr("Waiting for fsync (log)"), QString::number(p.toLog));
    add(tr("Waiting for a commit"), p.commit, {});
    add(tr("Waiting to be applied (final)"), p.final, p.finalTime);
}

Inspection inspectServer(ServerId id, const Trace& trace, const ClusterView& cluster) {
    Inspection i;
    const auto s = std::find_if(cluster.servers.begin(), cluster.servers.end(), [id](const ServerView& v) { return v.id == id; });
    if (s == cluster.servers.end()) return i;
    i.badge = actorText(id, trace);
    const bool up = s->life == ServerLife::Up || s->life == ServerLife::Frozen;
    i.title = up ? tr("%1, %2").arg(QString::fromUtf8(stateName(s->state)), QString::fromUtf8(phaseName(s->phase))) : lifeText(s->life);
    if (up && s->phase == Phase::Broadcast) i.title = QString::fromUtf8(stateName(s->state));   // The usual phase needs no name.
    addEvent(i, s->lastDecision, trace);
    if (s->refusal != RuleId::None) setRule(i, s->refusal);
    if (s->life == ServerLife::Frozen) i.facts.emplace_back(tr("Process"), lifeText(s->life));
    if (up && s->leader) i.facts.emplace_back(tr("Leader"), actorText(s->leader, trace));
    if (s->observer) i.facts.emplace_back(tr("Role"), tr("observer: does not vote or send ACKs"));
    if (s->weight != 1 || s->group) i.facts.emplace_back(tr("Weight, group"), tr("%1, %2").arg(s->weight).arg(s->group));
    if (s->zooCfgDiffers) i.facts.emplace_back(QStringLiteral("zoo.cfg"), tr("voters: %1").arg(serverList(s->zooCfgVoters, trace.myIds())));
    if (up) i.facts.emplace_back(tr("Serves clients"), s->serving ? tr("yes, %1 connected").arg(s->sessions) : tr("no"));
    if (up) addVote(i, *s, trace.myIds());
    addHistory(i, *s);
    if (s->state == ServerState::Leading && up) i.facts.emplace_back(tr("Synchronized"), serverList(s->synced, trace.myIds()));
    if (up && s->serving) addPipeline(i, *s);
    if (const CapServerView* eureka = eurekaAt(cluster.cap, id)) {
        i.facts.emplace_back(QStringLiteral("Eureka"), eurekaSentence(*eureka));
        if (const QStringList leases = leaseLines(*eureka, cluster.now, kMostLeases); !leases.isEmpty())
            i.facts.emplace_back(tr("Leases"), leases.join(QLatin1Char('\n')));
    }
    return i;
}

/// The numbers that no call has mean something by themselves (§7.4).
QString xidText(std::int32_t xid) {
    switch (xid) {
        case -1: return tr("%1, a notification").arg(xid);
        case -2: return tr("%1, a ping").arg(xid);
        case -4: return tr("%1, auth").arg(xid);
        default: return QString::number(xid);
    }
}

Inspection inspectPacket(const Selection& s, const Trace& trace, const ClusterView& cluster) {
    Inspection i;
    const auto p = std::find_if(cluster.packets.begin(), cluster.packets.end(), [&](const PacketView& v) { return v.sequence == s.packet; });
    if (p == cluster.packets.end()) {
        // It has arrived meanwhile: what remains of it is the event of its sending.
        return s.event >= 0 ? inspectEvent(s.event, trace) : i;
    }
    i.badge = messageText(p->type);
    i.title = tr("%1 → %2").arg(actorText(p->from, trace), actorText(p->to, trace));
    addEvent(i, p->event, trace);
    const bool queued = p->departs > cluster.now;
    i.facts.emplace_back(tr("Where"), p->held ? tr("held: the link is cut") : queued ? tr("in the sender's queue") : tr("in flight"));
    i.facts.emplace_back(tr("Arrives"), timeText(p->due, trace));
    if (p->xid != 0) i.facts.emplace_back(tr("xid"), xidText(p->xid));
    if (p->type == MessageType::Notification) {
        i.facts.emplace_back(tr("Vote"), tr("%1, zxid %2, round %3").arg(operandText(p->voteLeader.value, OperandType::Server, trace.myIds()), zxidText(p->zxid)).arg(p->voteRound));
        if (p->stale) i.facts.emplace_back(tr("Stale"), tr("from a round older than the receiver's"));
    } else if (p->zxid.value != 0) {
        i.facts.emplace_back(tr("zxid"), zxidText(p->zxid));
    }
    return i;
}

Inspection inspectProposal(const Selection& s, const Trace& trace, const ClusterView& cluster) {
    Inspection i;
    i.badge = zxidText(s.zxid);
    i.title = tr("on %1").arg(actorText(s.server, trace));
    for (const ServerView& v : cluster.servers) {
        if (v.id != s.server) continue;
        for (const ProposalView& p : v.outstanding) {
            if (p.zxid != s.zxid) continue;
            addEvent(i, p.reason, trace);
            i.facts.emplace_back(tr("Acknowledged by"), serverList(p.acks, trace.myIds()));
            i.facts.emplace_back(tr("Needed"), QString::number(p.needed));
            return i;
        }
    }
    // Committed or gone: the newest event about it says what became of it.
    const Trace::Search steps{{EventKind::Committed, EventKind::ProposalMade, EventKind::TxnApplied, EventKind::LogAppended}, {}, trace.size(), trace.size() - kNewest + 1};
    const auto isAboutIt = [&s](const Event& e) { return e.actor == ActorId(s.server) && e.args[0] == s.zxid.value; };
    if (const Event* last = trace.newest(steps, isAboutIt)) addEvent(i, last->id, trace);
    return i;
}

QString number(std::int64_t n) { return QString::number(n); }

/// "2: #5 get /a, #6 set /b", and so on up to what the view shows.
QString callList(std::int64_t size, const std::vector<ClientCallView>& calls) {
    QStringList words;
    for (const ClientCallView& c : calls) words << QStringLiteral("#%1 %2 %3").arg(c.xid).arg(QString::fromStdString(c.op), QString::fromStdString(c.path)).trimmed() + (c.async ? QStringLiteral(" async") : QString());
    return size == 0 ? tr("empty") : tr("%1: %2").arg(number(size), listText(words));
}

QString watcherWords(const std::vector<std::string>& watchers) {
    QStringList names;
    for (const std::string& w : watchers) names << (w.empty() ? tr("default watcher") : QStringLiteral("\"%1\"").arg(QString::fromStdString(w)));
    return listText(names);
}

/// "NodeDataChanged /a", with its watchers if there are others than the default watcher; "#5 getData /a OK".
QString eventWords(const ClientEventView& e) {
    const QString words = QString::fromStdString(e.type + " " + e.subject);
    if (e.xid != 0) return QStringLiteral("#%1 %2 %3").arg(e.xid).arg(words, QString::fromStdString(e.error));
    const bool plain = e.watchers.empty() || (e.watchers.size() == 1 && e.watchers.front().empty());
    return plain ? words : tr("%1 (%2)").arg(words, watcherWords(e.watchers));
}

/// "/a, /b (default watcher, "w1")".
QString watchList(const ClientView& c, ClientWatchView::Kind kind) {
    QStringList words;
    for (const ClientWatchView& w : c.watches) {
        if (w.kind != kind) continue;
        const bool plain = w.watchers.size() == 1 && w.watchers.front().empty();
        words << QString::fromStdString(w.path) + (plain ? QString() : QStringLiteral(" (%1)").arg(watcherWords(w.watchers)));
    }
    return words.isEmpty() ? tr("none") : listText(words);
}

/// "S3 S1 S2", where the one in brackets is that of the connection.
QString hostList(const ClientView& c, const MyIds& ids) {
    QStringList words;
    for (const ServerId s : c.hosts) words << (s == c.server && c.alive && !c.nextServer ? QStringLiteral("[%1]").arg(actorText(s, ids)) : actorText(s, ids));
    return words.join(QLatin1Char(' '));
}

/// The two threads of the client library.
void addThreads(Inspection& i, const ClientView& c, const Trace& trace) {
    if (c.state == ClientState::Dead || !c.address.empty()) return;
    if (c.frozen) i.facts.emplace_back(tr("Process"), tr("frozen (packets waiting in its socket: %1, deferred calls: %2)").arg(c.socketSize).arg(c.toldSize));
    i.facts.emplace_back(tr("SendThread: state"), QString::fromLatin1(clientStateName(c.state)));
    i.facts.emplace_back(tr("SendThread: outgoing queue"), callList(c.outgoingSize, c.outgoing));
    i.facts.emplace_back(tr("SendThread: pending queue"), callList(c.pendingSize, c.pending));
    i.facts.emplace_back(tr("SendThread: last xid"), number(c.lastXid));
    i.facts.emplace_back(tr("SendThread: server list"), hostList(c, trace.myIds()));
    if (c.nextServer && c.alive) i.facts.emplace_back(tr("SendThread: sleeping"), tr("until %1; will try %2 next").arg(timeText(c.retryAt, trace), actorText(c.nextServer, trace)));
    QStringList auth;
    for (const std::string& a : c.auth) auth << QString::fromStdString(a);
    if (!auth.isEmpty()) i.facts.emplace_back(tr("SendThread: auth sent on each connection"), tr("%1, with xid -4").arg(listText(auth)));
    i.facts.emplace_back(tr("EventThread: current callback"), c.calling ? tr("%1, until %2").arg(eventWords(c.callback), timeText(c.callbackUntil, trace)) : tr("nobody"));
    QStringList waiting;
    for (const ClientEventView& e : c.waiting) waiting << eventWords(e);
    i.facts.emplace_back(tr("EventThread: waiting events"), c.waitingSize == 0 ? tr("none") : tr("%1: %2").arg(number(c.waitingSize), listText(waiting)));
    if (c.callbackTime.us > 0) i.facts.emplace_back(tr("EventThread: time per callback"), durationText(c.callbackTime));
    if (c.oldThreads > 0) i.facts.emplace_back(tr("EventThread: still running for old handles"), number(c.oldThreads));
}

void addWatches(Inspection& i, const ClientView& c) {
    if (c.state == ClientState::Dead) return;
    using Kind = ClientWatchView::Kind;
    i.facts.emplace_back(tr("Watches: data"), watchList(c, Kind::Data));
    i.facts.emplace_back(tr("Watches: exist"), watchList(c, Kind::Exist));
    i.facts.emplace_back(tr("Watches: child"), watchList(c, Kind::Child));
    i.facts.emplace_back(tr("Watches: persistent"), watchList(c, Kind::Persistent));
    i.facts.emplace_back(tr("Watches: persistent recursive"), watchList(c, Kind::Recursive));
    if (const auto hidden = c.watchCount - static_cast<std::int64_t>(c.watches.size()); hidden > 0) i.facts.emplace_back(tr("Watches: not listed here"), number(hidden));
}

Inspection inspectClient(ClientId id, const Trace& trace, const ClusterView& cluster) {
    Inspection i;
    const auto c = std::find_if(cluster.clients.begin(), cluster.clients.end(), [id](const ClientView& v) { return v.id == id; });
    if (c == cluster.clients.end()) return i;
    i.badge = actorText(id);
    i.title = !c->alive && c->closes ? tr("client, closed") : !c->alive ? tr("client, crashed") : c->expired ? tr("client, session expired") : c->connected ? tr("client of %1").arg(actorText(c->server, trace)) : tr("client, not connected");
    if (!c->address.empty()) i.facts.emplace_back(tr("Real client at"), QString::fromStdString(c->address));
    if (c->at) i.facts.emplace_back(tr("Co-located with"), tr("%1 (cut off whenever that server is)").arg(actorText(c->at, trace)));
    if (!c->cutFrom.empty()) {
        QStringList servers;
        for (const ServerId s : c->cutFrom) servers << actorText(s, trace);
        i.facts.emplace_back(tr("Network"), c->cut ? tr("cut") : tr("cut off from %1").arg(servers.join(QLatin1Char(' '))));
    }
    i.facts.emplace_back(tr("Session"), operandText(c->session.value, OperandType::Session));
    i.facts.emplace_back(tr("Last zxid seen"), zxidText(c->lastZxid));
    i.facts.emplace_back(tr("Pending replies"), QString::number(c->outstanding));
    i.facts.emplace_back(tr("Replies received"), QString::number(c->done));
    if (!c->lastCall.empty()) i.facts.emplace_back(tr("Last request"), QString::fromStdString(c->lastCall));
    if (!c->lastReply.empty()) i.facts.emplace_back(tr("Last reply"), QString::fromStdString(c->lastReply));
    addThreads(i, *c, trace);
    addWatches(i, *c);
    addEvent(i, trace.lastOf(id, trace.size()), trace);
    return i;
}

Inspection inspectLink(ServerId a, ServerId b, const ClusterView& cluster) {
    Inspection i;
    if (b < a) std::swap(a, b);
    const auto l = std::find_if(cluster.links.begin(), cluster.links.end(), [&](const LinkView& v) { return v.a == a && v.b == b; });
    if (l == cluster.links.end()) return i;
    i.badge = tr("%1 – %2").arg(actorText(a, cluster.myIds), actorText(b, cluster.myIds));
    i.title = l->cutAB && l->cutBA ? tr("link, cut") : l->cutAB || l->cutBA ? tr("link, cut one way") : tr("link");
    if (l->cutAB != l->cutBA) i.facts.emplace_back(tr("Cut"), tr("%1 → %2").arg(actorText(l->cutAB ? a : b, cluster.myIds), actorText(l->cutAB ? b : a, cluster.myIds)));
    i.facts.emplace_back(tr("Quorum connection"), l->connected ? tr("yes") : tr("no"));
    i.facts.emplace_back(tr("Latency"), durationText(l->latency));
    if (l->jitter.us) i.facts.emplace_back(tr("Jitter"), durationText(l->jitter));
    if (l->lossPpm) i.facts.emplace_back(tr("Loss"), tr("%1%").arg(static_cast<double>(l->lossPpm) / 1e4));
    if (l->duplicatePpm) i.facts.emplace_back(tr("Duplicates"), tr("%1%").arg(static_cast<double>(l->duplicatePpm) / 1e4));
    const auto on = std::count_if(cluster.packets.begin(), cluster.packets.end(), [&](const PacketView& p) {
        return (p.from == ActorId(a) && p.to == ActorId(b)) || (p.from == ActorId(b) && p.to == ActorId(a));
    });
    i.facts.emplace_back(tr("Packets in flight"), QString::number(on));
    return i;
}

Inspection inspectZnode(const Selection& s, const Trace& trace, const ClusterView& cluster) {
    Inspection i;
    const auto v = std::find_if(cluster.servers.begin(), cluster.servers.end(), [&](const ServerView& x) { return x.id == s.server; });
    if (v == cluster.servers.end()) return i;
    i.badge = QString::fromStdString(s.path);
    const Znode* z = v->tree.find(s.path);
    const bool isLive = cluster.source == ViewSource::Live;
    const UnreadZnode* unread = real::unreadAt(cluster, s.path);
    if (!z) {
        i.title = isLive ? tr("not among the znodes last read") : tr("does not exist on %1").arg(actorText(s.server, trace));
        return i;
    }
    if (unread && unread->children == real::kZnodeNotRead) {
        i.title = unread->isDenied ? tr("an ACL denies reading it") : tr("not read yet");
        return i;
    }
    i.title = isLive ? tr("znode as last read") : tr("znode as %1 sees it").arg(actorText(s.server, trace));
    constexpr std::int64_t kShownBytes = 400;
    const auto cut = cluster.cutData.find(s.path);
    const std::int64_t length = cut == cluster.cutData.end() ? std::ssize(z->data) : cut->second;
    const QString data = QString::fromStdString(z->data.substr(0, kShownBytes));
    i.facts.emplace_back(tr("Data"), z->data.empty() ? tr("none") : length > kShownBytes ? data + QChar(0x2026) : data);
    if (length > kShownBytes) i.facts.emplace_back(QStringLiteral("dataLength"), QString::number(length));
    if (cluster.isReal()) i.facts.emplace_back(QStringLiteral("mtime"), real::dateText(z->mtime) + ' ' + real::clockText(z->mtime) + " UTC");
    i.facts.emplace_back(tr("version"), QString::number(z->version));
    i.facts.emplace_back(tr("czxid"), zxidText(z->czxid));
    i.facts.emplace_back(tr("mzxid"), zxidText(z->mzxid));
    i.facts.emplace_back(tr("pzxid"), zxidText(z->pzxid));
    if (z->isContainer()) i.facts.emplace_back(tr("Type"), tr("container: the leader deletes it after its last child is deleted"));
    if (z->ttlMs() > 0) i.facts.emplace_back(tr("Type"), tr("TTL: the leader deletes it once it has no children and has not been modified for %1").arg(durationText(msec(z->ttlMs()))));
    if (!z->acl.isOpen()) i.facts.emplace_back(QStringLiteral("ACL"), QString::fromStdString(aclText(z->acl)));
    if (z->isEphemeral()) i.facts.emplace_back(tr("ephemeralOwner"), operandText(z->ephemeralOwner.value, OperandType::Session));
    i.facts.emplace_back(tr("Children"), QString::number(unread ? unread->children : z->numChildren));
    for (const WatchView& w : v->watches)
        if (w.path == s.path) i.facts.emplace_back(tr("Watch"), w.child ? tr("on its children") : tr("on its data"));
    // The newest application of its last change; far back in a long run it is not worth the search.
    const Trace::Search applied{{EventKind::TxnApplied}, s.server, trace.size(), trace.size() - 10 * kNewest + 1};
    if (const Event* last = trace.newest(applied, [z](const Event& e) { return e.args[0] == z->mzxid.value; })) addEvent(i, last->id, trace);
    return i;
}

}  // namespace

namespace {

Inspection inspectThing(const Selection& s, const Trace& trace, const ClusterView& cluster) {
    switch (s.kind) {
        case Selection::Kind::None: return {};
        case Selection::Kind::Server: return inspectServer(s.server, trace, cluster);
        case Selection::Kind::Client: return inspectClient(s.client, trace, cluster);
        case Selection::Kind::Link: return inspectLink(s.server, s.other, cluster);
        case Selection::Kind::Packet: return inspectPacket(s, trace, cluster);
        case Selection::Kind::Proposal: return inspectProposal(s, trace, cluster);
        case Selection::Kind::Event: return inspectEvent(s.event, trace);
        case Selection::Kind::Znode: return inspectZnode(s, trace, cluster);
        case Selection::Kind::RecipePart: return inspectRecipePart(s.client, s.path, trace, cluster);
        case Selection::Kind::Property: return inspectProperty(s.path, trace, cluster);
        case Selection::Kind::Variant: return inspectVariant(s.path, trace);
    }
    return {};
}

}  // namespace

Inspection inspect(const Selection& s, const Trace& trace, const ClusterView& cluster) {
    if (s.kind == Selection::Kind::RecipePart && !s.client) return inspectRecipe(s.path, cluster);
    Inspection i = inspectThing(s, trace, cluster);
    addServiceFacts(i, s, cluster);
    if (s.kind != Selection::Kind::RecipePart) addPartsBehind(i, s, trace, cluster);
    return i;
}

QString toText(const Inspection& i) {
    QStringList lines;
    if (i.isEmpty()) return {};
    lines << tr("%1: %2").arg(i.badge, i.title);
    if (!i.why.isEmpty()) lines << i.why;
    if (!i.operands.isEmpty()) lines << i.operands;
    if (i.ofTheLab()) lines << tr("simulator rule %1, not part of ZooKeeper").arg(i.rule);
    else if (!i.rule.isEmpty()) lines << tr("rule %1, %2, section %3").arg(i.rule, i.source, i.section);
    for (const auto& [name, value] : i.facts) lines << tr("%1: %2").arg(name, value);
    for (const auto& also : i.also) lines << tr("see %1").arg(also.text);
    for (const auto& link : i.causes) lines << tr("caused by %1").arg(link.text());
    for (const auto& link : i.effects) lines << tr("led to %1").arg(link.text());
    return lines.join(QLatin1Char('\n'));
}

}  // namespace zab
