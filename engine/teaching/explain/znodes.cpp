// SPDX-License-Identifier: GPL-3.0-or-later
// Why a znode is as a server has it, and why a watch on it has fired or has not.
#include "engine/simulator/verdicts/tracked_items.h"
#include "engine/teaching/explain/questions.h"
#include "engine/zookeeper/ops/create.h"
#include "engine/zookeeper/ops/multi.h"
#include "engine/zookeeper/ops/set_data.h"

#include <algorithm>

namespace zab::why {
namespace {

constexpr EventId kRecentEvents = 100'000;  ///< under traffic, an older reply or notification is not worth the search

bool answersMulti(const Explainer& q, const Event& reply, const Event* command) {
    const Event* request = command ? requestOf(q, reply.actor, fields::Call{reply}.xid(), &reply) : nullptr;
    return request && request->cause == command->id;
}

/// Returns the newest ClientReply with which a server rejected a change to the znode after that write, or nullptr.
const Event* rejectionSince(const Explainer& q, const std::string& path, Zxid changed) {
    const Event* multi = lastMultiWith(q, path);
    return q.trace.newest({{K::ClientReply}, {}, INT64_MAX, q.trace.size() - kRecentEvents}, [&](const Event& e) {
        const fields::Call call{e};
        if (call.error() == ErrorCode::Ok || call.zxid() <= changed) return false;
        if (call.op() == OpCode::Multi) return answersMulti(q, e, multi);
        return (call.op() == OpCode::SetData || call.op() == OpCode::Delete) && q.textOf(e) == path;
    });
}

Facts whyReplaced(const Explainer& q, const Write& write, ServerId s) {
    return write.origin(q) + write.fate(q).first() + fact(write.proposed, HasOtherWrite, s, write.zxid);
}

/// `isLogComplete`: the log has all committed writes, and none of them is of that znode.
Facts whyNotCreated(const Explainer& q, ServerId s, const std::string& path, bool isLogComplete) {
    const Event* attempt = q.trace.newest({{K::ClientRequest, K::ClientReply}}, [&](const Event& e) {
        const OpCode op = fields::Call{e}.op();
        return op == OpCode::Multi || (isCreate(op) && path.starts_with(q.textOf(e)) &&
                                       path.find_first_not_of("0123456789", q.textOf(e).size()) == std::string::npos);
    });
    const bool hasRealClient =
        std::ranges::any_of(q.world.clients(), [](const auto& host) { return host->client.isReal(); });
    const bool isCertain = isLogComplete || (!attempt && !hasRealClient && q.trace.firstKept() == 0);
    Facts never = isCertain ? fact(NeverCreated, path) : Facts();
    if (attempt && fields::Call{*attempt}.op() == OpCode::Multi) {
        const bool hasFailed = attempt->kind == K::ClientReply && fields::Call{*attempt}.error() != ErrorCode::Ok;
        if (hasFailed && answersMulti(q, *attempt, lastMultiWith(q, path)))
            return never + Facts(aboutReply(q, attempt));
    }
    if (!attempt || q.textOf(*attempt) != path) return never;
    const Write write = writeBehind(q, *attempt);
    if (write && !write.isCommitted) return write.origin(q) + write.fate(q);
    if (write && write.isReplacedOn(q, s)) return whyReplaced(q, write, s);
    if (attempt->kind == K::ClientRequest) return never + Facts(aboutOpenRequest(q, attempt->actor.client()));
    return fields::Call{*attempt}.error() == ErrorCode::Ok
               ? never
               : never + fact(attempt, CreateFailed, attempt->actor, fields::Call{*attempt}.error()) +
                     Facts(aboutReply(q, attempt));
}

/// The oldest write to the znode that a leader has not committed yet; not valid if there is none.
Write openWriteTo(const Explainer& q, ServerId s, const std::string& path) {
    for (const ServerId other : {q.replica(s).leader(), q.world.leader()}) {
        const Leading* role = other && q.up.has(other) ? q.leading(other) : nullptr;
        if (!role) continue;
        const auto open =
            std::ranges::find_if(role->outstanding, [&](const Outstanding& o) { return changes(*o.txn, path, false); });
        if (open != role->outstanding.end()) return {q, open->txn};
    }
    return {};
}

Facts whyZnodeIsMissing(const Explainer& q, ServerId s, const std::string& path) {
    bool isComplete = false;
    const TxnRef last = lastCommitted(q, {}, Zxid{INT64_MAX}, changing(path), &isComplete);
    if (!last) return whyNotCreated(q, s, path, isComplete);
    const Write write(q, last);
    if (last->zxid > q.server(s).applied())
        return fact(write.committed, LacksWrite, s, path, last->zxid) + whyBehind(q, s, last->zxid);
    if (write.isReplacedOn(q, s)) return whyReplaced(q, write, s);
    if (deletes(*last, path)) return whyDeleted(q, last, path);
    const Write loaded(q, q.server(s).applied(), s);
    return loaded && !loaded.wasEverCommitted(q) ? fact(LoadedUncommitted, s, loaded.zxid)
                                                 : fact(write.committed, LacksWrite, s, path, last->zxid);
}

/// For a znode that belongs to no known client.
Facts lifetimeOf(const std::string& path, const Znode& znode, const Event* created) {
    if (znode.isContainer() && znode.cversion == 0) return fact(created, ContainerUnused, path);
    if (znode.isContainer()) return fact(created, IsContainer, path, static_cast<int>(znode.numChildren));
    if (znode.ttlMs() > 0) return fact(created, HasTtl, path, msec(znode.ttlMs()));
    return znode.ephemeralOwner ? Facts() : fact(created, IsPersistent, path);
}

/// Nothing unless the leader has appended the number to the name that the client asked for.
Answers aboutSequenceNumber(const Explainer& q, ServerId s, const std::string& path, const Znode& znode) {
    const int number = sequenceNumberOf(path);
    if (number < 0) return {};
    const Write write(q, znode.czxid, s);
    const auto* create = write.txn ? bodyOf(*write.txn).as<ops::CreateTxn>() : nullptr;
    if (!create || create->parentCVersion - std::int64_t{1} != number) return {};
    return q.answer(clauseOf(WhyNumbered, path),
                    fact(write.proposed, CountsChildren, std::string(parentPath(path)), number));
}

Answers aboutExistingZnode(const Explainer& q, ServerId s, const std::string& path, const Znode& znode) {
    const Clause question = clauseOf(WhyValue, s, path);
    if (znode.mzxid.value == 0) return q.answer(question, fact(BuiltIn, path));
    const Write write(q, znode.mzxid, s);
    if (write && !write.isCommitted) {
        const Facts loaded = write.wasEverCommitted(q) ? fact(write.committed, LastApplied, s, path, write.zxid)
                                                       : fact(LoadedUncommitted, s, write.zxid);
        return q.answer(question, loaded + write.origin(q) + write.fate(q)) + aboutWrite(q, write);
    }
    const ClientId owner = znode.isEphemeral() ? q.ownerOf(znode.ephemeralOwner) : ClientId();
    const Event* created = Write(q, znode.czxid, s).committed;
    const bool isOfOldSession = owner && q.client(owner).lastSession() != znode.ephemeralOwner;
    const Facts kind = owner ? fact(created, isOfOldSession ? BelongsToOldSession : BelongsTo, path, owner)
                             : lifetimeOf(path, znode, created);
    const Facts origin = write.origin(q);
    Answers value = q.answer(question, origin +
                                           (origin.empty() || znode.mzxid != znode.czxid
                                                ? fact(write.committed, LastApplied, s, path, write.zxid)
                                                : Facts()) +
                                           kind);
    if (const Event* reply = rejectionSince(q, path, znode.mzxid)) {
        const fields::Call call{*reply};
        value.front().facts.push_back(
            {clauseOf(ChangeRejected, reply->actor, std::string(opName(call.op())), path, call.error()), reply->id,
             true});
    }
    if (znode.numChildren == 0 && (znode.isContainer() ? znode.cversion > 0 : znode.ttlMs() > 0)) {
        const SimTime interval = q.world.config().containerCheckInterval;
        value.front().facts.push_back({clauseOf(CleanUpIsPeriodic, interval), kNoEvent, true});
        value.front().goal = {Goal::Kind::Delete, {}, {}, path};
    }
    if (any(write.votersWithoutCommit(q))) value += aboutWrite(q, write);
    if (!owner) return aboutSequenceNumber(q, s, path, znode) + value;
    value += aboutSequenceNumber(q, s, path, znode);
    const Goal deleted{Goal::Kind::Delete, owner, {}, path};
    if (isOfOldSession) {  // its process has come back with a new session
        const Event* crash = q.crashOf(owner);
        const Facts cause = crash && created && crash->id > created->id ? fact(crash, ClientCrashed, owner) : Facts();
        return q.answer(clauseOf(WhyStillThere, path), kind + cause, deleted) + value;
    }
    if (!isSessionDoomed(q, owner)) {
        const Answers session = aboutSession(q, owner);
        return Facts(session).has(NobodyCouldExpire) ? session + value : value + session;
    }
    const Facts left = q.sessionTimeoutOf(owner), lasts = whySessionLasts(q, owner);
    const Facts facts =
        lasts.has(TimeoutRestarted) && !left.empty() ? lasts : kind + (left.empty() ? lasts : lasts.first() + left);
    return q.answer(clauseOf(WhyStillThere, path), facts, deleted) + value + aboutSession(q, owner);
}

bool isChildEvent(const Event& e) { return fields::Watch{{e}}.type() == WatchEventType::NodeChildrenChanged; }

/// The WatchFired behind a ClientWatchEvent, and the write that the server was applying then.
std::pair<const Event*, Zxid> firingOf(const Explainer& q, const Event& received) {
    const Event* fired = q.among(received, ofKind(K::WatchFired));
    if (!fired || fired->rule == RuleId::WatchMissedMeanwhile) return {fired, {}};
    const Event* applied = q.last(K::TxnApplied, fired->actor, fired);
    return {fired, applied ? fields::Write{*applied}.zxid() : Zxid()};
}

bool isWatching(const Client& client, const std::string& path, bool isOfChildren) {
    return hasWatch(client, path, isOfChildren) || client.watches().of(ClientWatchKind::Persistent).contains(path) ||
           !client.watches().of(ClientWatchKind::Recursive).empty();
}

/// Nothing unless the log proves that the client's newest registration on the path has had nothing to report.
Facts ifNothingToReport(const Explainer& q, ClientId c, const std::string& path) {
    const Event* reply = registrationOf(q, c, path);
    if (!reply) return {};
    const fields::Call call{*reply};
    const auto isWithin = [&path](std::string_view changed, ZnodeEdit) {
        return path == "/" || changed == path || changed.starts_with(path + '/');
    };
    const auto isReported = [&](const Txn& txn) {
        return call.op() == OpCode::AddWatch ? changesAny(txn, isWithin) : changesRead(txn, call.op(), path);
    };
    const bool isUnchanged =
        freshnessAt(call.zxid(), q.lab.checker().lastCommitted(), isReported, q.world, q.lab.checker()).isFresh;
    return isUnchanged ? fact(reply, NothingToReport, c, path).attached() : Facts();
}

/// Returns nullptr unless the transaction is a plain create or setData.
const std::string* dataStoredBy(const TxnRef& txn) {
    if (!txn) return nullptr;
    if (const auto* create = bodyOf(*txn).as<ops::CreateTxn>()) return &create->data;
    const auto* set = bodyOf(*txn).as<ops::SetDataTxn>();
    return set ? &set->data : nullptr;
}

Facts ifDataIsSame(const Explainer& q, const Write& write, const std::string& path) {
    const auto* set = write.txn ? bodyOf(*write.txn).as<ops::SetDataTxn>() : nullptr;
    if (!set) return {};
    const TxnRef previous = lastCommitted(q, {}, Zxid{write.zxid.value - 1}, changing(path));
    const std::string* before = dataStoredBy(previous);
    return before && *before == set->data ? fact(write.proposed, SameDataFires, write.zxid, path).attached() : Facts();
}

/// The committed write that the server's copy of the znode lacks; 0 if there is none.
Zxid missedWrite(const Explainer& q, ServerId s, const std::string& path, bool isOfChildren) {
    const TxnRef missed = lastCommitted(q, q.server(s).applied(), Zxid{INT64_MAX}, changing(path, isOfChildren));
    if (missed) return missed->zxid;
    // A log that begins after a snapshot does not have it, but the tree tells of a znode that still exists.
    const ServerId ahead = mostAdvanced(q);
    return ahead && q.server(ahead).tree().find(path) ? writeMissingAt(q, s, path, isOfChildren) : Zxid();
}

/// A client that crashes loses its watches at once, long before its session expires.
Facts discardAfterCrash(const Explainer& q, ClientId c, const Event& set) {
    const Event* closed = q.last(K::SessionClosed, {}, nullptr, ofSession(fields::Session{set}.session()));
    const Event* crash = closed ? q.crashOf(c, closed) : nullptr;
    if (!crash || crash->id < set.id) return {};
    return decided(q.trace.newest({{K::Decided}, set.actor, closed->id, crash->id}, [&](const Event& e) {
        const auto isCrash = [crash](const Event& cause) { return cause.id == crash->id; };
        return e.rule == RuleId::WatchesEndWithConnection && e.peer == c && q.among(e, isCrash);
    }));
}

}  // namespace

const Event* registrationOf(const Explainer& q, ClientId c, const std::string& path, const Event* before) {
    return q.last(K::ClientReply, c, before, [&](const Event& e) {
        using enum RuleId;
        constexpr std::array kRegisters{ClientKeepsDataWatch, ClientKeepsExistWatch, ClientKeepsChildWatch,
                                        ClientKeepsPersistentWatch, ClientKeepsRecursiveWatch};
        const Event* next = q.trace.find(e.id + 1);
        return q.textOf(e) == path && next && std::ranges::count(kRegisters, next->rule) > 0;
    });
}

const Event* lastMultiWith(const Explainer& q, const std::string& path) {
    return q.lastCommand<ClientCall>([&path](const ClientCall& call) {
        const auto* multi = call.request.as<ops::Multi>();
        return multi && std::ranges::any_of(multi->parts, [&path](const Request& part) { return part.path() == path; });
    });
}

Facts whyDeleted(const Explainer& q, const TxnRef& deletion, const std::string& path) {
    if (!deletes(*deletion, path)) return {};
    const Write write(q, deletion);
    const OpCode op = bodyOf(*deletion).op();
    const ClientId owner = op == OpCode::CloseSession ? q.ownerOf(deletion->session) : ClientId();
    const Facts deleted = fact(write.committed ? write.committed : write.successor, DeletedBy, path, deletion->zxid);
    if (owner) return whySessionEnded(q, owner, deletion->session).first(2) + deleted;
    const auto isCleanUp = [](const Event& e) {
        return e.rule == RuleId::ContainerIsEmpty || e.rule == RuleId::TtlIsOver;
    };
    return deleted + (op == OpCode::DeleteContainer && write.proposed ? decided(q.among(*write.proposed, isCleanUp))
                                                                      : write.origin(q));
}

Answers aboutWatchNeverSet(const Explainer& q, ClientId c, const std::string& path) {
    const Event* reply =
        q.trace.newest({{K::ClientReply}, c, q.trace.size(), q.trace.size() - kRecentEvents}, q.withText(path));
    const Event* next = reply ? q.trace.find(reply->id + 1) : nullptr;
    if (!next || next->rule != RuleId::ClientKeepsNoWatch) return {};
    const ErrorCode error = fields::Call{*reply}.error();
    const bool wasNotified = q.last(K::ClientWatchEvent, c, reply, q.withText(path));
    return q.answer(clauseOf(wasNotified ? WhyNoWatchSet : WhyNotNotified, c, path),
                    fact(next, WatchWasNotSet, c, path, error) +
                        (error == ErrorCode::NoNode ? fact(OnlyExistsWatches) : Facts(aboutReply(q, reply))));
}

Answers aboutEndedWatch(const Explainer& q, ClientId c, const std::string& path) {
    const Event* last = q.trace.newest(
        {{K::WatchSet, K::WatchFired}, {}, q.trace.size(), q.trace.size() - kRecentEvents}, [&](const Event& e) {
            return e.peer == c && e.rule != RuleId::PersistentWatchTriggered && (path.empty() || q.textOf(e) == path);
        });
    if (!last || last->kind != K::WatchSet || isOfRecipe(q.client(c), q.textOf(*last))) return {};
    const SessionId session = fields::Session{*last}.session();
    const std::string& watched = q.textOf(*last);
    const auto isRemoval = [&](const Event& e) {
        return fields::Call{e}.op() == OpCode::RemoveWatches && fields::Call{e}.error() == ErrorCode::Ok &&
               e.text == last->text;
    };
    if (isSessionAlive(q, session) || q.trace.newest({{K::ClientReply}, c, INT64_MAX, last->id}, isRemoval)) return {};
    const Facts unchanged = ifNothingToReport(q, c, watched);
    const bool wasNotified = q.last(K::ClientWatchEvent, c, nullptr, [&](const Event& e) {
        const Event* fired = q.among(e, ofKind(K::WatchFired));
        return fired && fired->rule == RuleId::PersistentWatchTriggered && ofSession(session)(e);
    });
    const Facts ending = whySessionEnded(q, c, session).first(2);
    const Facts cause = ending.first() + discardAfterCrash(q, c, *last).attached() + ending;
    return q.answer(clauseOf(unchanged.empty() && !wasNotified ? WhyNotNotified : WhyWatchEnded, c, watched),
                    cause + fact(WatchLost, c, watched) + unchanged);
}

Answers aboutZnode(const Explainer& q, ServerId s, const std::string& path) {
    if (!s) s = q.reference();
    if (!s) return q.answer(clauseOf(WhyNoLeader), whyNoLeader(q), {Goal::Kind::AnyLeader});
    if (!q.runs(s)) return aboutRole(q, s);
    const auto aboutLag = [&](ServerId at) {
        const Zxid missed = q.runs(at) ? missedWrite(q, at, path, false) : Zxid();
        if (missed.value == 0) return Answers();
        return q.answer(clauseOf(q.server(at).tree().find(path) ? WhyOldValue : WhyMissing, at, path),
                        fact(Write(q, missed).committed, LacksWrite, at, path, missed) + whyBehind(q, at, missed),
                        {Goal::Kind::Apply, at, missed});
    };
    const Write open = openWriteTo(q, s, path);
    Answers answers = aboutLag(s);
    if (const Znode* znode = q.server(s).tree().find(path); answers.empty())
        answers = znode ? aboutExistingZnode(q, s, path, *znode)
                        : q.answer(clauseOf(WhyMissing, s, path),
                                   open ? open.origin(q) + open.fate(q) : whyZnodeIsMissing(q, s, path),
                                   open ? Goal{Goal::Kind::Commit, {}, open.zxid} : Goal());
    answers += aboutWrite(q, open);
    constexpr int kMostWatchers = 3;
    int watchers = 0;
    for (const auto& host : q.world.clients()) {
        const Client& client = host->client;
        if (watchers == kMostWatchers || isOfRecipe(client, path)) continue;
        Answers watch = isSessionAlive(q, client.session()) ? Answers() : aboutEndedWatch(q, client.id(), path);
        if (client.isAlive()) watch += aboutWatch(q, client.id(), path);
        watchers += watch.empty() ? 0 : 1;
        answers += watch;
    }
    q.all.forEach([&](ServerId other) { answers += aboutLag(other); });
    return answers;
}

Answers aboutNotification(const Explainer& q, const Event& received) {
    const ClientId c = received.actor.client();
    const std::string& path = q.textOf(received);
    const auto [fired, zxid] = firingOf(q, received);
    Facts facts = decided(fired);
    if (zxid.value != 0) {
        const Write write(q, *q.last(K::TxnApplied, fired->actor, fired));
        const auto isSetThere = [&](const Event& e) {
            return fields::Session{e}.session() == fields::Session{received}.session() && q.textOf(e) == path;
        };
        const bool isBelow = fired->rule == RuleId::PersistentWatchTriggered && q.trace.firstKept() == 0 &&
                             !q.last(K::WatchSet, fired->actor, fired, isSetThere);
        facts = write.origin(q) +
                fact(fired, isBelow ? WatchFiredBelow : WatchFiredAt, c, path, zxid,
                     std::string(watchEventName(fields::Watch{{received}}.type()))) +
                ifDataIsSame(q, write, path);
    }
    const Event* restored = fired ? q.lastBy(RuleId::ClientSendsWatches, c, fired) : nullptr;
    if (restored && !q.trace.newest({{K::ClientReply}, c, received.id, restored->id}, [&](const Event& e) {
            return !q.textOf(e).empty() && path.starts_with(q.textOf(e)) && !isWrite(fields::Call{e}.op());
        }))
        facts = fact(restored, WatchRestored, c, path).attached() + facts;
    if (fired && fired->rule != RuleId::PersistentWatchTriggered && !q.client(c).isReal() &&
        !isWatching(q.client(c), path, isChildEvent(received)))
        facts += fact(WatchIsSpent, c, path);
    return q.answer(clauseOf(WhyNotified, c, path), facts);
}

Answers aboutSpentWatch(const Explainer& q, const Event& received) {
    const ClientId c = received.actor.client();
    const Client& client = q.client(c);
    const std::string& path = q.textOf(received);
    const bool isOfChildren = isChildEvent(received);
    const auto [fired, zxid] = firingOf(q, received);
    if (zxid.value == 0 || !client.isAlive() || client.isReal() || isWatching(client, path, isOfChildren)) return {};
    if (fired->rule == RuleId::PersistentWatchTriggered) return {};
    const auto isSetAgain = [&](const Event& e) { return e.peer == c && q.textOf(e) == path; };
    if (q.trace.newest({{K::WatchSet}, {}, q.trace.size(), fired->id}, isSetAgain)) return {};
    const TxnRef missed = lastCommitted(q, zxid, Zxid{INT64_MAX}, changing(path, isOfChildren));
    if (!missed) return {};
    const OpCode read = isOfChildren ? OpCode::GetChildren : OpCode::GetData;
    return q.answer(
        continued(clauseOf(WhyNotNotified, c, path), AskedAgain),
        fact(fired, WatchSpent, c, zxid) + fact(Write(q, missed).committed, NotSetAgain, c, path, missed->zxid),
        {Goal::Kind::ReadNew, c, missed->zxid, path, static_cast<std::int64_t>(read)});
}

Answers aboutUnseenValue(const Explainer& q, const Event& received) {
    const ClientId c = received.actor.client();
    const std::string& path = q.textOf(received);
    const auto isRead = [&](const Event& e) {
        const fields::Call call{e};
        return call.op() == OpCode::GetData && q.textOf(e) == path &&
               (call.error() == ErrorCode::Ok || call.error() == ErrorCode::NoNode);
    };
    const Event* again = q.trace.newest({{K::ClientReply}, c, INT64_MAX, received.id}, isRead);
    const Event* set = again && !isChildEvent(received) ? registrationOf(q, c, path, &received) : nullptr;
    if (!set) return {};
    const Event* previous = q.trace.newest({{K::ClientReply}, c, again->id, set->id}, isRead);
    if (previous && previous->id > received.id) return {};
    const Zxid seen = fields::Call{previous ? *previous : *set}.zxid();
    const TxnRef last = lastCommitted(q, seen, fields::Call{*again}.zxid(), changing(path));
    const TxnRef unseen = last ? lastCommitted(q, seen, Zxid{last->zxid.value - 1}, changing(path)) : nullptr;
    const std::string *value = dataStoredBy(unseen), *present = dataStoredBy(last);
    if (!value || value->empty() || (present && *present == *value)) return {};
    const Write write(q, last);
    return q.answer(clauseOf(WhyValueUnseen, c, path, startOfData(*value)),
                    fact(&received, NotifiedWithoutData, c, path) + fact(again, GoneBeforeRead, c, path, last->zxid) +
                        write.origin(q));
}

Answers aboutWatch(const Explainer& q, ClientId c, const std::string& path) {
    const Client& client = q.client(c);
    const ClientWatches& watches = client.watches();
    const bool ofData = watches.data().contains(path) || watches.exist().contains(path),
               ofChildren = watches.child().contains(path);
    if (!ofData && !ofChildren) {
        const Event* received = q.trace.newest(
            {{K::ClientWatchEvent}, c, q.trace.size(), q.trace.size() - kRecentEvents}, q.withText(path));
        if (!received) return aboutWatchNeverSet(q, c, path);
        return aboutQueuedEvent(q, c) + aboutUnseenValue(q, *received) + aboutSpentWatch(q, *received) +
               aboutNotification(q, *received);
    }
    const Clause question = clauseOf(WhyNotNotified, c, path);
    const Goal goal{Goal::Kind::Notify, c, {}, path};
    if (client.state() != Client::State::Connected)
        return q.answer(question,
                        ifNothingToReport(q, c, path) + whyNotConnected(q, c).first(2) + fact(WatchNeedsConnection, c),
                        goal);
    const ServerId s = client.server();
    const Event* news = q.trace.newest({{K::WatchFired, K::ClientWatchEvent}}, [&](const Event& e) {
        return (e.actor == c || e.peer == c) && q.textOf(e) == path;
    });
    const Event* connected = q.last(K::ClientConnected, c);
    if (news && news->kind == K::WatchFired && connected && news->id > connected->id)
        return q.answer(question, fact(news, NotificationInFlight, c, s) + troubleOf(q, c), goal);
    for (const bool isOfChildren : {false, true}) {
        const Zxid missed = (isOfChildren ? ofChildren : ofData) && q.server(s).serves()
                                ? missedWrite(q, s, path, isOfChildren)
                                : Zxid();
        if (missed.value != 0)
            return q.answer(question,
                            fact(Write(q, missed).committed, LacksWrite, s, path, missed) + whyBehind(q, s, missed),
                            goal);
    }
    if (const Write open = ofData ? openWriteTo(q, s, path) : Write())
        return q.answer(question, open.origin(q) + open.fate(q), goal);
    const WatchTable::Table& table =
        ofData ? q.server(s).watches().dataWatches() : q.server(s).watches().childWatches();
    const auto set = table.find(path);
    if (set == table.end() || !set->second.contains(client.session()))
        return q.answer(question,
                        ifNothingToReport(q, c, path) + troubleOf(q, c).first() + fact(WatchNeedsConnection, c), goal);
    const bool wasLost = news && news->kind == K::WatchFired && fields::Session{*news}.session() == client.session();
    const Facts lost = wasLost ? fact(news, NotificationLost, c, path).attached() : Facts();
    return q.answer(question, lost + fact(ofData ? WatchesDataOnly : WatchesChildrenOnly, c, path) +
                                  fact(WatchStillSet, s, c, path));
}

}  // namespace zab::why
