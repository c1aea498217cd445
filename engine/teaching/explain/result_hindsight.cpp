// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/result_hindsight.h"

#include "engine/teaching/explain/questions.h"
#include "engine/teaching/explain/result_writes.h"

#include <algorithm>
#include <set>

namespace zab::why {
namespace {

ClientId clientOf(const Clause& clause) { return subjectOfClause(clause).actor.client(); }

void blameCrash(const Explainer& q, Clause& lost) {
    const Write write(q, std::get<Zxid>(lost.values.front()));
    if (!write.successor || lost.values.back() != Clause::Value(write.successor->actor)) return;
    if (write.isLostInCrash(q)) lost.id = LostInCrash;
    else if (write.proposed && write.proposed->id > write.successor->id)
        lost = continued(lost, BeforeProposal, write.proposed->actor);
}

/// Nobody can tell whether a write that a quorum had on disk was committed.
void blameWipe(const Explainer& q, Clause& discarded) {
    const Write write(q, std::get<Zxid>(discarded.values.back()),
                      firstOf(std::get<ServerSet>(discarded.values.front())));
    const Event* wipe = write.wipeOfQuorum(q);
    if (!wipe) return;
    discarded.id = DiscardedOfQuorum;
    discarded = continued(discarded, BecauseWiped, std::get<WipeDisk>(*q.trace.command(*wipe)).server);
}

/// Beside a failover, a znode that ZooKeeper itself has removed would seem to be lost.
void tellOfCleanUp(const Explainer& q, ResultLine& missing) {
    const auto& path = std::get<std::string>(missing.clause.values.at(1));
    const Event* reply =
        q.trace.newest({{K::ClientReply}, clientOf(missing.clause), INT64_MAX, missing.action}, [&](const Event& e) {
            return e.id <= missing.since && q.textOf(e) == path && fields::Call{e}.error() == ErrorCode::NoNode;
        });
    const TxnRef last = reply ? lastCommitted(q, {}, fields::Call{*reply}.zxid(), changing(path)) : nullptr;
    if (last && bodyOf(*last).op() == OpCode::DeleteContainer) missing.clause = continued(missing.clause, AfterCleanUp);
}

void tellOfLostPlace(const Explainer& q, Clause& looked) {
    const auto& path = std::get<std::string>(looked.values.at(1));
    const auto joinsAgain = [&](const Event& e) {
        return (e.rule == RuleId::LockZnodeVanished || e.rule == RuleId::RecipeBeginsAgain) && q.textOf(e) == path;
    };
    const EventId first = q.lab.experiment()->outline().first;
    if (q.trace.newest({{K::Decided, K::RecipeLost, K::RecipeAsked}, clientOf(looked), INT64_MAX, first}, joinsAgain))
        looked.id = WentToBack;
}

/// A release does not explain a handover that had to wait for the session of a waiter in between.
void tellOfWaitForExpiry(const Explainer& q, Clause& holds) {
    const auto isOfLock = [&](const Event& e) { return q.textOf(e) == std::get<std::string>(holds.values.back()); };
    const Event* acquired = q.last(K::RecipeAcquired, clientOf(holds), nullptr, isOfLock);
    if (!acquired || holds.tail.empty()) return;
    const Event* asked = q.last(K::RecipeAsked, acquired->actor, acquired, isOfLock);
    const Event* woken = q.last(K::ClientWatchEvent, acquired->actor, acquired);
    const Event* released = q.trace.newest({{K::RecipeReleased, K::RecipeAcquired}, {}, acquired->id}, isOfLock);
    if (!asked || !woken || !released || released->kind != K::RecipeReleased || released->id < asked->id) return;
    const TxnRef close =
        lastCommitted(q, {}, Zxid{INT64_MAX}, [&](const Txn& txn) { return deletes(txn, q.textOf(*woken)); });
    if (!close || bodyOf(*close).op() != OpCode::CloseSession || close->xid != 0) return;
    const Event* expired = q.last(K::SessionExpired, {}, woken, ofSession(close->session));
    const ClientId owner = q.ownerOf(close->session);
    if (!owner || !expired || expired->id < released->id) return;
    // Until its last contact, the owner was alive, and the wait was for its turn to end.
    const Event* contact = q.last(K::PacketDelivered, {}, expired, withPeer(owner));
    const SimTime since = std::max(released->time, contact ? contact->time : SimTime());
    holds.tail = {clauseOf(AfterWaitForExpiry, owner, expired->time - since)};
}

/// The order of the line is the same with a herd, so that alone would hide the cost.
void tellOfHerd(const Explainer& q, Clause& holds) {
    if (holds.tail.empty() || holds.tail.front().id != BecauseNextInLine) return;
    const auto& path = std::get<std::string>(holds.values.back());
    const RecipePart* part = q.client(clientOf(holds)).recipes().find(path);
    // Readers that wake up together all get the lock, so they are no herd.
    if (!part || part->role == RecipeRole::Read) return;
    const auto isOfLock = q.withText(path);
    const Event* acquired = q.last(K::RecipeAcquired, clientOf(holds), nullptr, isOfLock);
    const Event* own = acquired ? q.last(K::WatchFired, {}, acquired, withPeer(acquired->actor)) : nullptr;
    const Event* released = own ? q.last(K::RecipeReleased, {}, own, isOfLock) : nullptr;
    if (!released) return;
    std::set<ActorId> woken;
    q.trace.newest({{K::WatchFired}, {}, acquired->id, released->id}, [&](const Event& e) {
        if (q.textOf(e) != q.textOf(*own)) return false;
        // A waiter that has given up leaves its watch behind.
        const Event* last = q.trace.newest({{K::RecipeAsked, K::RecipeEnded, K::RecipeLost}, e.peer, e.id}, isOfLock);
        if (last && last->kind == K::RecipeAsked) woken.insert(e.peer);
        return false;
    });
    if (woken.size() > 1) holds.tail = {clauseOf(AfterHerd, static_cast<int>(woken.size()))};
}

/// A client wins an election and does not hold it, and two holders of a read lock are no fault.
void nameTurn(const Explainer& q, Clause& turn) {
    const RecipePart* part = q.client(clientOf(turn)).recipes().find(std::get<std::string>(turn.values.back()));
    if (!part) return;
    if (turn.id == Holds && part->role == RecipeRole::Read) turn.id = HoldsRead;
    if (turn.id != Holds && part->kind == RecipeKind::Election)
        turn.id = turn.id == KeptTurn ? StaysElected : IsElectedNow;
}

bool exceedsSyncLimit(const Explainer& q, const Clause& clause) {
    return clause.id == SlowerByDisk && std::get<SimTime>(clause.values.front()) >= q.world.config().syncTimeout();
}

/// A class expects the newest log to win, and would take the reason of the win for the whole story.
void addMissedVote(const Explainer& q, std::vector<ResultLine>& lines) {
    auto place = std::ranges::find_if(
        lines, [](const ResultLine& line) { return line.clause.id == TookOver && line.rank < Rank::Hidden; });
    if (place == lines.end() || subjectOfClause(place->clause).actor != ActorId(q.workingLeader)) return;
    const Facts missed = newerLogMissedBy(q, q.workingLeader);
    for (const Fact& one : missed.all()) {
        ResultLine line = *place;
        line.clause = one.clause;
        place = lines.insert(std::next(place), std::move(line));
    }
}

/// Returns the write behind a line that tells the present state of a znode.
Write writeOfState(const Explainer& q, const Clause& state) {
    constexpr std::array kStates{ZnodeStays, ValueStays, ZnodeExistsNow, ValueIsNow, ZnodeDeleted};
    const bool hasOtherReason = !state.tail.empty() && state.tail.front().id != BecauseLeaderHadIt;
    if (std::ranges::count(kStates, state.id) == 0 || hasOtherReason) return {};
    const auto& path = std::get<std::string>(state.values.front());
    if (const Znode* znode = q.leadersTree().find(path)) return {q, znode->mzxid, q.workingLeader};
    const TxnRef deletion = lastCommitted(q, {}, Zxid{INT64_MAX}, changing(path));
    return deletion ? Write(q, deletion) : Write();
}

/// Of the writes that have outlasted a leader, one whose COMMIT was lost was at stake. So it is told in place of a safe
/// one.
void tellOfLostCommits(const Explainer& q, std::vector<ResultLine>& lines) {
    const EventId first = q.lab.experiment()->outline().first;
    if (!q.workingLeader || !q.trace.newest({{K::LeaderEstablished}, {}, INT64_MAX, first})) return;
    const auto isOfSafeWrite = [](const ResultLine& line) {
        return std::ranges::count(line.clause.tail, BecauseLeaderHadIt, &Clause::id) > 0;
    };
    for (auto line = lines.begin(); line != lines.end() && line->rank < Rank::Bystander; ++line) {
        const Write write = writeOfState(q, line->clause);
        if (!write.successor || write.successor->id < first || !any(write.votersWithoutCommit(q))) continue;
        line->clause.tail = {clauseOf(BecauseLeaderLoggedIt, write.successor->actor)};
        const auto safe = line == lines.begin() ? line : std::find_if(lines.begin() + 1, line, isOfSafeWrite);
        std::swap(safe->rank, line->rank);
        std::iter_swap(safe, line);
        if (safe->rank == Rank::Detail) safe->rank = std::max(rankOf(ZnodeStays), lines.front().rank);
    }
    std::ranges::stable_sort(lines.begin() + 1, lines.end(), {}, &ResultLine::rank);
}

/// Returns the first notification that fits the kind of watch which this ClientReply has set.
const Event* notificationFor(const Explainer& q, const Event& registration) {
    const bool isOfChildren = isGetChildren(fields::Call{registration}.op());
    return q.oldest({{K::ClientWatchEvent}, registration.actor, INT64_MAX, registration.id}, [&](const Event& e) {
        const WatchEventType type = fields::Watch{{e}}.type();
        const bool isItsKind =
            type == WatchEventType::NodeDeleted || isOfChildren == (type == WatchEventType::NodeChildrenChanged);
        return isItsKind && q.textOf(e) == q.textOf(registration) && ofSession(fields::Call{registration}.session())(e);
    });
}

void tellOfFiring(const Explainer& q, Clause& watches, ClauseId fired) {
    const ClientId c = clientOf(watches);
    const auto& path = std::get<std::string>(watches.values.back());
    const bool isOfChildren = watches.id == WatchesChildren;
    if (hasWatch(q.client(c), path, isOfChildren)) return;
    const Event* set = registrationOf(q, c, path);
    while (set && isGetChildren(fields::Call{*set}.op()) != isOfChildren) set = registrationOf(q, c, path, set);
    if (set && notificationFor(q, *set)) watches.id = fired;
}

/// Counts the changes that the watch covered, up to its notification's arrival or the read that set it again.
int changesCoveredBy(const Explainer& q, const Event& registration, const Event& received) {
    const fields::Call read{registration};
    const std::string& path = q.textOf(registration);
    const Event* newest = q.trace.newest({{K::Committed, K::LeaderEstablished}, {}, received.id});
    if (!newest) return 0;
    Zxid last = newest->kind == K::Committed ? fields::Write{*newest}.zxid() : fields::Established{*newest}.lastZxid();
    const ClientId c = received.actor.client();
    for (const Event* next = registrationOf(q, c, path); next && next->id > received.id;
         next = registrationOf(q, c, path, next))
        last = std::min(last, fields::Call{*next}.zxid());
    int changes = 0;
    lastCommitted(q, read.zxid(), last, [&](const Txn& txn) {
        if (changesRead(txn, read.op(), path) && q.lab.checker().wasCommitted(txn.zxid, txn.digest)) ++changes;
        return false;
    });
    return changes;
}

void countChanges(const Explainer& q, ResultLine& line) {
    const ClientId c = clientOf(line.clause);
    const ClientWatches& watches = q.client(c).watches();
    if (!watches.of(ClientWatchKind::Persistent).empty() || !watches.of(ClientWatchKind::Recursive).empty()) return;
    const Event* received =
        q.trace.newest({{K::ClientWatchEvent}, c, INT64_MAX, q.lab.experiment()->outline().first}, [&](const Event& e) {
            return e.id <= line.since && (!line.item || line.item->path == q.textOf(e)) &&
                   watchEventName(fields::Watch{{e}}.type()) == std::get<std::string>(line.clause.values.at(1));
        });
    const Event* set = received ? registrationOf(q, c, q.textOf(*received), received) : nullptr;
    if (!set || notificationFor(q, *set) != received || fields::Call{*set}.op() == OpCode::AddWatch) return;
    if (const int changes = changesCoveredBy(q, *set, *received); changes > 1)
        line.clause = continued(line.clause, OnceForAll, c, changes, q.textOf(*received));
}

/// A side without a quorum still serves reads, so a write that fails there is only half of the answer.
void recallStaleRead(const Explainer& q, std::vector<ResultLine>& lines) {
    const Experiment& experiment = *q.lab.experiment();
    if (!experiment.outline().hasFault() || experiment.lastAction().kind != CommandTraits::Kind::Update) return;
    const auto stale = std::ranges::find_if(lines, [&](const ResultLine& line) {
        return (line.clause.id == ReadOldValue || line.clause.id == Stale) && line.rank == Rank::Hidden &&
               line.since >= experiment.outline().firstFault;
    });
    auto previous = std::ranges::find_if(
        lines, [](const ResultLine& line) { return line.isOfRequest && line.isNews && line.rank == Rank::Failure; });
    if (stale == lines.end() || previous == lines.end()) return;
    if (previous == lines.begin() && std::next(previous)->rank == Rank::Reason) ++previous;
    stale->clause = continued(stale->clause, BeforeThat);
    stale->rank = previous->rank;
    stale->isNews = true;
    std::rotate(std::next(previous), stale, std::next(stale));
}

/// A client that connects just for a read never sees what its server lacked, which would suggest that reads are fresh.
void addCatchUpForSession(const Explainer& q, std::vector<ResultLine>& lines) {
    const ResultLine& lead = lines.front();
    const ClientId c = clientOf(lead.clause);
    const Event* read = lead.isOfRequest && c ? q.trace.find(lead.action) : nullptr;
    const Event* before = read ? q.last(K::Command, {}, read) : nullptr;
    const auto* connect = before ? std::get_if<ConnectClient>(q.trace.command(*before)) : nullptr;
    const Event* opened =
        connect && connect->client == c ? q.last(K::SessionOpened, {}, nullptr, withPeer(c)) : nullptr;
    const Event* reply = opened && opened->id > before->id ? q.firstAfter(K::ClientReply, c, *opened) : nullptr;
    if (!reply || reply->peer != opened->actor || !readsZnode(fields::Call{*reply}.op())) return;
    const fields::Call call{*reply};
    const TxnRef write = lastCommitted(q, {}, call.zxid(),
                                       [&](const Txn& txn) { return changesRead(txn, call.op(), q.textOf(*reply)); });
    const auto isOfWrite = [&write](const Event& e) { return fields::Write{e}.zxid() == write->zxid; };
    const Event* applied = write ? q.last(K::TxnApplied, opened->actor, opened, isOfWrite) : nullptr;
    if (!applied || applied->id < before->id || !q.last(K::ProposalMade, {}, before, isOfWrite) ||
        q.last(K::ClientConnected, c, opened, ofSession(call.session())))
        return;
    const Rank rank = std::max(lead.rank, lines.size() > 1 ? std::min(lines[1].rank, Rank::Reason) : Rank::Reason);
    lines.insert(
        lines.begin() + 1,
        {{clauseOf(CaughtUpForSession, c, opened->actor, write->zxid), Verdict::Topic::Write}, rank, reply->id});
}

/// A server does not answer a worse vote of its own round, so a latecomer hears the best vote only when that is resent.
void addWaitForResend(const Explainer& q, std::vector<ResultLine>& lines) {
    constexpr SimTime kNoticeable = sec(1);
    const auto outage = std::ranges::find_if(
        lines, [](const ResultLine& line) { return isAboutOutage(line.clause.id) && line.rank < Rank::Hidden; });
    const Event* term = outage == lines.end() ? nullptr : q.last(K::LeaderEstablished);
    const Event* elected = term ? q.last(K::LeaderElected, term->actor, term) : nullptr;
    const Event* counted = elected ? q.last(K::VoteTallied, term->actor, elected) : nullptr;
    const Event* resent = counted ? q.among(*counted, ofRule(RuleId::NotificationTimeout)) : nullptr;
    if (!resent) return;
    const Event* since = q.trace.newest({{K::StateChanged, K::LinkHealed, K::ServerThawed}, {}, counted->id});
    if (!since || resent->time - since->time < kNoticeable || since->id < q.lab.experiment()->outline().first) return;
    ResultLine wait = *outage;
    wait.clause = clauseOf(AwaitedResend, resent->actor, resent->time - since->time);
    lines.insert(std::next(outage), std::move(wait));
}

/// A partition is named after its servers, which does not tell that a client was on their side.
void tellOfCutOff(const Explainer& q, ResultLine& line) {
    const EventId first = q.lab.experiment()->outline().first;
    if (!q.lastCommand<Partition>([](const auto&) { return true; }, INT64_MAX, first)) return;
    const ClientId c = clientOf(line.clause);
    const Facts ended = whySessionEnded(q, c, line.item ? line.item->session : q.client(c).lastSession());
    if (!ended.first().has(WerePartitioned) || !ended.has(NotHeard)) return;
    const Event* action = q.trace.find(actionOf(ended.all().front(), q.trace));
    const auto* partition = action ? std::get_if<Partition>(q.trace.command(*action)) : nullptr;
    const ServerId leader = std::get<ActorId>(ended.all().back().clause.values.at(1)).server();
    for (std::size_t side = 0; partition && side < partition->sides.size(); ++side) {
        const ServerSet servers = setOf(partition->sides[side]);
        if (std::ranges::count(partition->clientsOn(side), c) > 0 && any(servers) && !servers.has(leader))
            line.clause = continued(line.clause, CutOffAlong, c, servers);
    }
}

/// Each of a client's requests reports that it cannot connect, but only its connect knows that it wanted an observer.
void tellOfObserver(const Explainer& q, Clause& stranded) {
    const ClientId c = clientOf(stranded);
    const Event* connected = q.last(K::ClientConnected, c);
    const Event* command = q.lastCommand<ConnectClient>([c](const ConnectClient& one) { return one.client == c; },
                                                        INT64_MAX, connected ? connected->id : 0);
    const ServerId wanted = command ? std::get<ConnectClient>(*q.trace.command(*command)).server : ServerId();
    if (wanted && stranded.tail.empty() && q.replica(wanted).isObserver() && !q.world.config().readOnlyMode)
        stranded = continued(stranded, NotEvenObserver, wanted);
}

/// The referee tells how a server has caught up only if it has joined a leader that was already serving.
void addCatchUpsOfElection(const Explainer& q, std::vector<ResultLine>& lines) {
    const ServerId leader = q.workingLeader;
    const EventId first = q.lab.experiment()->outline().lastActions;
    const Event* term = leader ? q.trace.newest({{K::LeaderEstablished}, leader, INT64_MAX, first}) : nullptr;
    if (!term) return;
    for (const auto& way : {std::pair(SyncMode::Diff, RejoinedByDiff), std::pair(SyncMode::Snap, RejoinedBySnap)}) {
        ServerSet servers = serversWith(q.inService() - only(leader), [&](ServerId s) {
            const Event* planned = q.trace.newest({{K::SyncPlanned}, leader, INT64_MAX, first}, withPeer(s));
            return planned && fields::Sync{*planned}.mode() == way.first &&
                   fields::Sync{*planned}.peerLast() < fields::Sync{*planned}.maxCommitted();
        });
        for (const ResultLine& line : lines)
            if (line.rank < Rank::Hidden && (line.clause.id == way.second || line.clause.id == RejoinedEmpty))
                servers = servers - std::get<ServerSet>(line.clause.values.front());
        if (!any(servers)) continue;
        lines.insert(
            std::ranges::lower_bound(lines.begin() + 1, lines.end(), Rank::Listed, {}, &ResultLine::rank),
            {{clauseOf(way.second, servers, leader, Zxid()), Verdict::Topic::Recovery}, Rank::Listed, term->id});
    }
}

/// A class expects a client to return to its server when that has been repaired.
void addClientsThatStay(const Explainer& q, std::vector<ResultLine>& lines) {
    const Experiment& experiment = *q.lab.experiment();
    if (experiment.lastAction().role != CommandRole::Repair) return;
    const ServerSet back = q.inService() - experiment.inServiceBeforeLastActions();
    for (const ClientId c : experiment.outline().participants.clients) {
        const Client& client = q.client(c);
        if (client.state() != Client::State::Connected || q.isFrozen(c) ||
            !q.linkedWith(c, q.inService()).has(client.server()))
            continue;
        const Event* moved = q.last(K::ClientConnected, c);
        const Event* former = moved ? q.last(K::ClientConnected, c, moved) : nullptr;
        const ExperimentOutline& outline = experiment.outline();
        if (!former || moved->id < outline.firstFault || moved->id > outline.lastActions) continue;
        if (former->peer == moved->peer || !back.has(former->peer.server())) continue;
        lines.insert(std::ranges::lower_bound(lines.begin() + 1, lines.end(), Rank::Listed, {}, &ResultLine::rank),
                     {{clauseOf(StaysAway, c, moved->peer, former->peer)}, Rank::Listed, outline.lastActions});
    }
}

/// These lines are true, but read as if the client's present session were over, or as if a notification were overdue.
bool misleads(const Explainer& q, const ResultLine& line, const Clause& lead) {
    if (line.clause.id == HasNewSession) return lead.id == JoinedAgain && clientOf(lead) == clientOf(line.clause);
    if (line.clause.id == LearnedOfExpiry) return q.client(clientOf(line.clause)).state() == Client::State::Connected;
    if (line.clause.id != WatchIsOpen || line.rank == Rank::Bystander) return false;
    const OpCode read =
        line.item && line.item->kind == TrackedItem::Kind::ChildWatch ? OpCode::GetChildren : OpCode::GetData;
    const auto firesIt = [&](const Txn& txn) {
        return changesRead(txn, read, std::get<std::string>(line.clause.values.back()));
    };
    return !lastCommitted(q, q.client(clientOf(line.clause)).lastZxid(), Zxid{INT64_MAX}, firesIt);
}

void reword(const Explainer& q, ResultLine& line) {
    switch (line.clause.id) {
        case Lost: return blameCrash(q, line.clause);
        case Discarded: return blameWipe(q, line.clause);
        case NoZnode: return tellOfCleanUp(q, line);
        case LookedAgain: return tellOfLostPlace(q, line.clause);
        case WatchesData: return tellOfFiring(q, line.clause, WatchedData);
        case WatchesCreation: return tellOfFiring(q, line.clause, WatchedCreation);
        case WatchesChildren: return tellOfFiring(q, line.clause, WatchedChildren);
        case PassedOn:
            tellOfWaitForExpiry(q, line.clause);
            tellOfHerd(q, line.clause);
            return nameTurn(q, line.clause);
        case Holds:
        case KeptTurn: return nameTurn(q, line.clause);
        case SlowerByDisk:
            if (exceedsSyncLimit(q, line.clause))
                line.clause = continued(line.clause, UnlessSyncLimit, q.world.config().syncTimeout());
            return;
        case Notified: return countChanges(q, line);
        case NoServer: return tellOfObserver(q, line.clause);
        case Expired:
        case ExpiredWithZnode:
        case ExpiredWithChild:
        case ExpiredWithMany: return tellOfCutOff(q, line);
        default: return;
    }
}

}  // namespace
}  // namespace zab::why

namespace zab {

void addHindsight(std::vector<ResultLine>& lines, const Lab& lab) {
    const why::Explainer q(lab);
    // Writes that hang on such disks stop long before the leader does, which is where an outage is counted from.
    const bool isOutageLonger =
        std::ranges::any_of(lines, [&q](const ResultLine& line) { return why::exceedsSyncLimit(q, line.clause); });
    for (ResultLine& line : std::span(lines).subspan(1))
        if ((line.rank < Rank::Hidden && why::misleads(q, line, lines.front().clause)) ||
            (isOutageLonger && isAboutOutage(line.clause.id)))
            line.rank = Rank::Hidden;
    std::ranges::stable_sort(lines.begin() + 1, lines.end(), {}, &ResultLine::rank);
    why::tellOfWriteFates(q, lines);
    why::addDiscardsOfElection(q, lines);
    for (ResultLine& line : lines)
        if (line.rank < Rank::Hidden) why::reword(q, line);
    why::tellOfLostCommits(q, lines);
    why::recallStaleRead(q, lines);
    why::addCatchUpForSession(q, lines);
    why::addWaitForResend(q, lines);
    why::addMissedVote(q, lines);
    why::addCatchUpsOfElection(q, lines);
    why::addClientsThatStay(q, lines);
}

}  // namespace zab
