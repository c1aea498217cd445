// SPDX-License-Identifier: GPL-3.0-or-later
// Why a write is committed, lost or still open, and why a server lacks it.
#include "engine/simulator/world/disk_setup.h"
#include "engine/teaching/explain/questions.h"

#include <algorithm>

namespace zab::why {
namespace {

/// Within a term, a leader's zxids ascend, so its events are bisected. `term` is its LeaderEstablished event.
const Event* eventOfWrite(const Explainer& q, EventKind kind, Zxid zxid, const Event& term) {
    const Event* next = q.firstAfter(K::LeaderEstablished, term.actor, term);
    const EventId end = next ? next->id : q.trace.size();
    for (EventId low = term.id, high = end, middle = high; low < high; middle = low + (high - low + 1) / 2) {
        const Event* e = q.trace.newest({{kind}, term.actor, middle, low});
        if (e && fields::Write{*e}.zxid() == zxid) return e;
        if (e && fields::Write{*e}.zxid() > zxid) high = e->id;
        else low = middle;
    }
    return nullptr;
}

bool isProposalOf(const Event& proposed, const Txn& record) {
    const fields::Proposal proposal{{proposed}};
    return proposal.payload() == record.digest && proposal.session() == record.session && proposal.xid() == record.xid;
}

bool hasOnDisk(const Explainer& q, ServerId s, const Write& w) {
    const TxnLog& log = q.replica(s).disk().log;
    const TxnRef record = recordOf(log, w.zxid);
    return record && w.is(*record) && log.lastSynced() >= w.zxid;
}

/// The checker keeps one history, so it does not know the commits of a second one.
bool isCommittedRecord(const Explainer& q, const TxnRef& record) {
    const SafetyChecker& checker = q.lab.checker();
    return checker.wasCommitted(record->zxid, record->digest) ||
           (!checker.violations().empty() && Write(q, record).committed);
}

/// Where the ACKs of these servers are. All of them follow the leader and are in touch with it.
Facts ackProgress(const Explainer& q, const Write& w, ServerSet servers) {
    Facts facts;
    servers.forEach([&](ServerId s) {
        const auto isFor = [&](const PendingInput& in, ActorId from, ActorId to, MessageType type) {
            return in.from == from && in.to == to && messageType(in.message) == type &&
                   messageZxid(in.message) == w.zxid;
        };
        const Replica& replica = q.replica(s);
        if (replica.disk().dataLogDirFull) facts.group(q.diskTrouble(only(s)).first());
        else if (q.expects([&](const PendingInput& in) { return isFor(in, w.leader, s, MessageType::Proposal); }))
            facts.group(fact(w.proposed, ProposalInFlight, only(s), w.zxid));
        else if (q.expects([&](const PendingInput& in) { return isFor(in, s, w.leader, MessageType::Ack); }))
            facts.group(fact(AckInFlight, only(s)));
        else if (replica.fsyncing()) facts.group(fact(q.last(K::FsyncStarted, s), StillLogging, only(s)));
        else if (!replica.serving()) facts += fact(MustSynchronize, s, w.leader);
    });
    const Facts disks = q.diskTrouble(serversWith(servers, [&](ServerId s) { return q.fsyncTime(s) >= kSlowDisk; }));
    const Facts delays = q.delayed(w.leader, servers);
    return disks.empty() && delays.empty() ? facts : facts.first() + delays + disks;
}

Facts whyNoAcks(const Explainer& q, const Write& w, ServerSet missing) {
    const ServerSet near = q.linkedWith(w.leader, q.up), team = q.followersOf(w.leader) + w.leader;
    const ServerSet working = missing - (missing - team), strangers = missing - team - (missing - near);
    const Facts faults =
        q.apart(w.leader, missing + w.leader) + (any(strangers) ? fact(NotFollowing, strangers, w.leader) : Facts());
    if (!q.up.has(w.leader)) return q.stopped(only(w.leader));
    const bool canCommit = q.isQuorumFor(w.leader, w.outstanding->acks + working);
    return canCommit && any(working) ? ackProgress(q, w, working) : faults + ackProgress(q, w, working);
}

Facts whyOutstanding(const Explainer& q, const Write& w) {
    const EnsembleConfig& config = q.world.configOf(w.leader);
    const ServerSet acks = w.outstanding->other ? w.outstanding->acks : votersOf(config, w.outstanding->acks);
    const AckTally tally = ackTally(config, w.outstanding->other.get(), acks);
    if (const Zxid oldest = q.leading(w.leader)->outstanding.front().txn->zxid; tally.counted >= tally.needed)
        return oldest < w.zxid ? fact(WaitsForOlder, w.zxid, oldest) + Write(q, oldest, w.leader).fate(q) : Facts();
    const Facts count = any(acks) ? fact(w.proposed, HasAcks, acks, w.zxid, tally.needed)
                                  : fact(w.proposed, HasNoAcks, w.zxid, tally.needed);
    return count + whyNoAcks(q, w, q.votersFor(w.leader) - acks);
}

ServerSet acksOf(const Explainer& q, const Write& w) {
    ServerSet acks, withdrawn;
    q.trace.newest(
        {{K::AckCounted, K::Decided}, w.committed->actor, w.committed->id, w.proposed->id}, [&](const Event& e) {
            const ServerId s = e.peer.server();
            if (e.rule == RuleId::CuredAcksWithdrawn && Zxid{fields::read<RuleId::CuredAcksWithdrawn>(e, 2)} < w.zxid)
                withdrawn.add(s);
            if (e.kind == K::AckCounted && fields::Write{e}.zxid() == w.zxid && !withdrawn.has(s)) acks.add(s);
            return false;
        });
    return acks;
}

Facts whyCommitted(const Explainer& q, const Write& w) {
    if (w.committed && w.committed->rule != RuleId::AckQuorumCommits) return decided(w.committed);
    if (w.committed && w.proposed) {
        const ServerSet acks = acksOf(q, w);
        const auto isNewList = ofRule(RuleId::ListInForce);
        const bool isSameList =
            !q.last(K::ZooCfgChanged) && (!q.world.config().reconfigEnabled ||
                                          !q.trace.newest({{K::Decided}, {}, INT64_MAX, w.committed->id}, isNewList));
        return isSameList ? fact(w.committed, HadQuorum, acks, w.zxid, acks.count(),
                                 q.votersFor(w.committed->actor.server()).count())
                          : fact(w.committed, CommittedBy, w.zxid, acks);
    }
    if (!w.successor || (!w.proposed && q.trace.firstKept() > 0)) return {};
    return fact(w.successor, Survived, w.zxid, w.successor->actor) + fact(AdoptsHistory);
}

/// Returns the servers to which a `disk` line has given the write.
ServerSet firstHoldersOf(const Explainer& q, Zxid zxid) {
    const auto hasIt = [zxid](const std::vector<Zxid>& writes) { return std::ranges::count(writes, zxid) > 0; };
    ServerSet holders;
    for (const auto& [server, disk] : q.lab.scenario().disks)
        if (std::ranges::any_of(disk.log, hasIt) ||
            std::ranges::any_of(disk.snapshots, hasIt, &DiskImage::Snapshot::txns))
            holders.add(ServerId{server});
    return holders;
}

/// A follower that has a write would beat a candidate without it, so its vote must have been missed.
Facts whyNoHolderWon(const Explainer& q, const Write& w) {
    const ServerId winner = w.successor->actor.server();
    const Event* won = q.last(K::LeaderElected, winner, w.successor);
    if (!won || fields::Vote{*won}.candidate() != winner) return {};
    if (!w.proposed) {
        const ServerSet first = firstHoldersOf(q, w.zxid),
                        rivals = votersOf(q.world.configOf(winner), first) - only(winner);
        const bool wouldHaveWon = any(rivals) && fields::Vote{*won}.epoch() <= w.zxid.epoch();
        const Facts missed = wouldHaveWon ? whyVoteWasMissed(q, firstOf(rivals), *won) : Facts();
        return any(first) ? (fact(BeganWithWrite, first, w.zxid) + missed).attached() : Facts();
    }
    const ServerSet holders =
        votersOf(q.world.configOf(winner), w.disksBefore(q, won->id)) - (only(winner) + w.proposed->actor.server());
    if (!any(holders)) return {};
    return (fact(w.proposed, HadLogged, holders, w.zxid) + whyVoteWasMissed(q, firstOf(holders), *won)).attached();
}

/// Returns the newest synchronization that has taken the lost write out of a server's history.
Facts whoDiscarded(const Explainer& q, const Write& w) {
    const Event* planned =
        q.trace.newest({{K::SyncPlanned}, {}, INT64_MAX, w.proposed ? w.proposed->id : 0}, [&w](const Event& e) {
            const fields::Sync sync{e};
            return sync.mode() != SyncMode::Diff && sync.peerLast().epoch() == w.zxid.epoch() &&
                   sync.peerLast() >= w.zxid;
        });
    const bool isSafe = q.lab.checker().violations().empty() && q.world.config().variants == Variants();
    if (!planned || !isSafe || !q.firstAfter(K::ServerServing, planned->peer, *planned)) return {};
    return fact(planned, DiscardedWrite, planned->peer, w.zxid, planned->actor).attached();
}

Facts whyLost(const Explainer& q, const Write& w) {
    const Facts lost = fact(w.successor, Lost, w.zxid, w.successor->actor);
    if (w.committed) {
        const Event* wipe = q.lastCommand<WipeDisk>([](const auto&) { return true; }, w.successor->id, w.committed->id);
        return fact(w.committed, LostCommitted, w.zxid) +
               (wipe ? fact(wipe, Wiped, std::get<WipeDisk>(*q.trace.command(*wipe)).server) : Facts()) + lost;
    }
    const ServerSet holders = serversWith(
        q.all, [&](ServerId s) { return hasOnDisk(q, s, w) && q.replica(s).disk().currentEpoch == w.zxid.epoch(); });
    const Facts never = w.proposed ? fact(w.proposed, NeverCommitted, w.zxid, w.proposed->actor) : Facts();
    const Event* wipe = w.wipeOfQuorum(q);
    const Facts wiped = wipe ? fact(wipe, Wiped, std::get<WipeDisk>(*q.trace.command(*wipe)).server) : Facts();
    return whyTermEnded(q, w.proposed, w.successor).first() + lost + whyNoHolderWon(q, w) + wiped.attached() +
           (any(holders) ? fact(StillHolds, holders, w.zxid) : never + whoDiscarded(q, w));
}

/// A quorum explains a commit, but not how the write outlasted a leader whose COMMIT was lost.
Facts howItOutlastedLeader(const Explainer& q, const Write& w) {
    const ServerSet unaware = w.votersWithoutCommit(q);
    if (!any(unaware)) return {};
    const ActorId heir = w.successor->actor;
    return (fact(w.successor, MissedCommit, unaware, w.zxid, heir) + fact(w.successor, Survived, w.zxid, heir))
        .attached();
}

Facts whyUndecided(const Explainer& q, const Write& w) {
    const ServerSet holders = serversWith(q.all, [&](ServerId s) { return hasOnDisk(q, s, w); });
    return whyTermEnded(q, w.proposed, w.successor).first() + fact(w.proposed, Undecided, w.zxid) +
           (any(holders) ? fact(LoggedBy, holders, w.zxid) : fact(LoggedByNobody, w.zxid));
}

Answers aboutMissingAck(const Explainer& q, const Write& w, ServerId voter) {
    const Clause question = clauseOf(WhyNoAck, voter, w.zxid);
    if (q.replica(voter).isObserver()) return q.answer(question, fact(IsObserver, voter));
    if (w.outstanding && !w.outstanding->acks.has(voter)) {
        // A deposed leader may still wait for ACKs, but its successor has already kept or dropped the write.
        const Goal goal = w.successor ? Goal() : Goal{Goal::Kind::Commit, {}, w.zxid};
        return q.answer(question, q.apart(w.leader, only(voter)) + whyNoAcks(q, w, only(voter)), goal);
    }
    if (!w.committed || !w.proposed || acksOf(q, w).has(voter)) return {};
    return q.answer(question, q.faultsBefore(*w.committed, w.committed->actor, only(voter), w.proposed) +
                                  fact(w.committed, AckNotNeeded, w.zxid, voter));
}

}  // namespace

Write::Write(const Explainer& q, const TxnRef& record) : zxid(record->zxid), txn(record) {
    identify(q, [&record](const Event& e) { return isProposalOf(e, *record); });
}

Write::Write(const Explainer& q, const Event& about) : zxid(fields::Write{about}.zxid()) {
    // The server's own leader has proposed the write, unless that leader inherited it.
    const Event* role = q.last(K::StateChanged, about.actor, &about);
    const ServerId ownLeader = role ? fields::State{*role}.leader() : ServerId();
    const auto isEarlier = [&about](const Event& e) { return e.id <= about.id; };
    identify(q, [&](const Event& e) { return isEarlier(e) && (e.actor == about.actor || e.actor == ownLeader); });
    if (proposed) return;
    txn = nullptr;
    identify(q, isEarlier);
}

Write::Write(const Explainer& q, Zxid zxid, ServerId holder) : zxid(zxid) {
    for (const ServerId s : {holder, q.reference()})
        if (s && !txn) txn = recordOf(q.replica(s).disk().log, zxid);
    identify(q, [this](const Event& e) { return !txn || isProposalOf(e, *txn); });
    if (*this || !any(firstHoldersOf(q, zxid))) return;
    txn = madeTxn(zxid);  // A write from a `disk` line has no proposal, and no log has this one now.
    identify(q, [](const Event&) { return false; });
}

void Write::identify(const Explainer& q, const Explainer::Fits& fits) {
    // Only an overflow (ZOOKEEPER-1277) gives a write the counter 0.
    if (!txn && (zxid.value <= 0 || zxid.counter() == 0)) return;
    bool isEpochKnown = false;
    const Event* term = q.last(K::LeaderEstablished, {}, nullptr, [&](const Event& e) {
        if (fields::Established{e}.epoch() != zxid.epoch()) return false;
        isEpochKnown = true;
        const Event* found = eventOfWrite(q, K::ProposalMade, zxid, e);
        if (found && fits(*found)) proposed = found;
        return proposed != nullptr;
    });
    if (term) committed = eventOfWrite(q, K::Committed, zxid, *term);
    if (!isEpochKnown) {
        const auto hasZxid = [this](const Event& e) { return fields::Write{e}.zxid() == zxid; };
        proposed = q.last(K::ProposalMade, {}, nullptr, hasZxid);
        committed = q.last(K::Committed, {}, nullptr, hasZxid);
    }
    findRecord(q);
    if (!*this) return;
    findSuccessor(q, term);
    const SafetyChecker& checker = q.lab.checker();
    if (!successor) {
        isCommitted = committed || (!outstanding && zxid <= checker.lastCommitted());
        return;
    }
    const ServerId heir = successor->actor.server();
    const bool isInHistory = checker.wasCommitted(zxid, txn ? txn->digest : fields::Proposal{{*proposed}}.payload()) ||
                             (!checker.violations().empty() && hasOnDisk(q, heir, *this));
    const bool isInherited =
        fields::Established{*successor}.lastZxid() >= zxid && isInHistory && !isReplacedOn(q, heir);
    isCommitted = isInherited || (committed && committed->id > successor->id);
}

void Write::findRecord(const Explainer& q) {
    outstanding = nullptr;
    q.all.forEach([&](ServerId s) {
        if (const TxnRef record = txn ? nullptr : recordOf(q.replica(s).disk().log, zxid); record && is(*record))
            txn = record;
        const Leading* role = q.runs(s) ? q.leading(s) : nullptr;
        if (!role) return;
        const auto found =
            std::ranges::lower_bound(role->outstanding, zxid, {}, [](const Outstanding& o) { return o.txn->zxid; });
        if (found != role->outstanding.end() && found->txn->zxid == zxid && is(*found->txn))
            leader = s, outstanding = &*found, txn = found->txn;
    });
}

// After a wiped disk or a recovery bug, a later leader can lack what the next one still had, and can even have an
// epoch that is no higher.
void Write::findSuccessor(const Explainer& q, const Event* term) {
    const Event* firstWithout = nullptr;
    bool isBack = false;
    q.last(K::LeaderEstablished, {}, nullptr, [&](const Event& e) {
        const fields::Established later{e};
        const bool hasHigherEpoch = later.epoch() > zxid.epoch(), lacksIt = later.lastZxid() < zxid;
        if (term ? e.id == term->id : !hasHigherEpoch) return true;
        if (hasHigherEpoch) successor = &e;
        if (lacksIt && !isBack && (hasHigherEpoch || (proposed && e.id > proposed->id))) firstWithout = &e;
        isBack = isBack || (!lacksIt && later.lastZxid().epoch() == zxid.epoch() && !isReplacedOn(q, e.actor.server()));
        return false;
    });
    if (firstWithout) successor = firstWithout;
}

bool Write::is(const Txn& record) const {
    if (proposed) return isProposalOf(*proposed, record);
    return !txn || (txn->digest == record.digest && txn->session == record.session);
}

bool Write::isReplacedOn(const Explainer& q, ServerId s) const {
    const TxnRef record = recordOf(q.replica(s).disk().log, zxid);
    return record && !is(*record);
}

ServerSet Write::disksBefore(const Explainer& q, EventId before) const {
    ZAB_CHECK(proposed);
    ServerSet servers;
    q.trace.newest({{K::FsyncDone}, {}, before, proposed->id}, [&](const Event& e) {
        const Zxid synced = fields::Write{e}.zxid();
        if (synced.epoch() == zxid.epoch() && synced >= zxid) servers.add(e.actor.server());
        return false;
    });
    return servers;
}

ServerSet Write::votersWithoutCommit(const Explainer& q) const {
    if (!isCommitted || !proposed || !committed || !successor || successor->id < committed->id) return {};
    const ServerId heir = successor->actor.server();
    const auto isIt = [this](const Event& e) { return fields::Write{e}.zxid() == zxid; };
    const auto isItsCommit = [&](const Event& e) {
        return (e.message == MessageType::Commit || e.message == MessageType::CommitAndActivate) && isIt(e);
    };
    const auto lacksCommit = [&](ServerId s) {
        return s != committed->actor &&
               !q.trace.newest({{K::PacketDelivered}, s, successor->id, committed->id}, isItsCommit);
    };
    if (!lacksCommit(heir) || !q.trace.newest({{K::LogAppended}, heir, successor->id, proposed->id}, isIt)) return {};
    return serversWith(q.votersFor(heir), lacksCommit);
}

bool Write::wasEverCommitted(const Explainer& q) const {
    return isCommitted || committed || (txn && q.lab.checker().wasCommitted(zxid, txn->digest));
}

bool Write::isLost() const { return *this && successor && !isCommitted; }

bool Write::isLostInCrash(const Explainer& q) const {
    if (!isLost() || !proposed || txn || committed || any(disksBefore(q, q.trace.size()))) return false;
    const auto outlivesIt = [&](const Event& had) {
        return !q.trace.newest({{K::ServerCrashed}, had.actor, successor->id, had.id});
    };
    const auto keptIt = [&](const Event& e) {
        if (e.kind == K::DiskWiped || e.kind == K::DiskRestored) return true;  // Nobody can tell what that disk had.
        return fields::Write{e}.zxid() == zxid && (e.kind == K::TxnReplayed || outlivesIt(e));
    };
    return !outlivesIt(*proposed) &&
           !q.trace.newest(
               {{K::LogAppended, K::TxnReplayed, K::DiskWiped, K::DiskRestored}, {}, INT64_MAX, proposed->id}, keptIt);
}

const Event* Write::wipeOfQuorum(const Explainer& q) const {
    if (!isLost()) return nullptr;
    const ServerSet holders = proposed ? disksBefore(q, successor->id) : firstHoldersOf(q, zxid);
    if (!q.isQuorumFor(successor->actor.server(), holders)) return nullptr;
    return q.lastCommand<WipeDisk>([holders](const WipeDisk& wipe) { return holders.has(wipe.server); }, successor->id,
                                   proposed ? proposed->id : 0);
}

Facts Write::origin(const Explainer& q) const {
    if (!txn && !proposed) return {};
    const ClientId client = q.ownerOf(txn ? txn->session : fields::Proposal{{*proposed}}.session());
    if (!client) return {};
    if (!txn) {
        const fields::Proposal proposal{{*proposed}};
        const Event* request = requestOf(q, client, proposal.xid(), proposed);
        if (!request || proposal.xid() == 0 || q.textOf(*request).empty()) return {};
        return fact(proposed, WriteIs, zxid, client, std::string(opName(fields::Call{*request}.op())),
                    q.textOf(*request));
    }
    const TxnBody& body = bodyOf(*txn);
    if (body.error() != ErrorCode::Ok) return fact(proposed, WriteFails, zxid, client, body.error());
    if (body.op() == OpCode::CreateSession) return fact(proposed, WriteOpens, zxid, client);
    if (body.op() == OpCode::CloseSession && isLost()) return fact(proposed, WriteWouldClose, zxid, client);
    if (body.op() == OpCode::CloseSession)
        return fact(proposed, q.client(client).lastSession() == txn->session ? WriteCloses : WriteClosesOld, zxid,
                    client);
    return body.path().empty() ? Facts()
                               : fact(proposed, WriteIs, zxid, client, std::string(opName(body.op())), body.path());
}

Facts Write::fate(const Explainer& q) const {
    if (!*this) return {};
    if (isCommitted) return whyCommitted(q, *this);
    if (successor) return whyLost(q, *this);
    return outstanding ? whyOutstanding(q, *this) : whyUndecided(q, *this);
}

TxnRef lastCommitted(const Explainer& q, Zxid after, Zxid upTo, const std::function<bool(const Txn&)>& fits,
                     bool* isComplete) {
    constexpr int kMostRecords = 20'000;  // about a millisecond
    // Between two leaders, the newest committed write may be only in the log of a server that lags or is down.
    const Zxid newest = q.lab.checker().lastCommitted();
    ServerId s = q.reference();
    if (!s || q.server(s).applied() < newest)
        if (const ServerSet holders = serversWith(
                q.all, [&](ServerId one) { return recordOf(q.replica(one).disk().log, newest) != nullptr; });
            any(holders) && !(s && holders.has(s)))
            s = firstOf(holders);
    if (!s) return nullptr;
    const std::vector<LogFile>& files = q.replica(s).disk().log.files();
    int records = 0;
    Zxid oldest = q.server(s).applied().next();
    bool hasGap = false;
    for (auto file = files.rbegin(); file != files.rend(); ++file) {
        for (std::size_t i = recordsUpTo(*file, upTo); i-- > 0;) {
            const TxnRef& txn = file->records[i];
            if (txn->zxid <= after || ++records > kMostRecords) return nullptr;
            hasGap = hasGap || (txn->zxid.next() < oldest && oldest.counter() > 1);
            oldest = txn->zxid;
            if ((!fits || fits(*txn)) && isCommittedRecord(q, txn)) return txn;
        }
    }
    // A snapshot from a leader or a purge leaves a gap in the log.
    const bool hasSnapshot = q.last(K::SnapshotLoaded, s, nullptr, [](const Event& e) { return e.peer.isServer(); });
    if (isComplete)
        *isComplete = !hasGap && !hasSnapshot && oldest.counter() <= 1 && q.trace.firstKept() == 0 &&
                      q.lab.checker().violations().empty();
    return nullptr;
}

Facts whyBehind(const Explainer& q, ServerId s, Zxid zxid) {
    if (!q.up.has(s)) return q.stopped(only(s));
    const ServerId own = q.replica(s).leader(), newest = q.workingLeader;
    const Facts fromNewest = newest ? q.apart(s, only(newest)) : Facts();
    if (!q.serving.has(s))
        return (fromNewest.empty() ? whyRoleEnded(q, lastLooking(q, s)).first() : fromNewest) +
               (q.learning(s) && own == newest ? fact(MustSynchronize, s, own) : fact(OutOfService, s));
    if (newest && own != newest) return fromNewest + fact(q.last(K::LeaderEstablished, newest), InOldEpoch, s, newest);
    if (q.replica(s).lastProcessed() >= zxid) return fact(NotAppliedYet, s, zxid);
    Facts facts = q.apart(s, only(own)) + fact(Write(q, zxid).committed, CommitInFlight, s, zxid);
    if (own != s && q.linked(own, s) && q.world.line(own, s).latency > q.world.scenario().network.latency)
        facts += fact(SlowLink, own, s, q.world.line(own, s).latency);
    return facts;
}

Answers aboutWrite(const Explainer& q, const Write& w, ServerId holder, ServerId voter) {
    if (!w) return {};
    const Zxid zxid = w.zxid;
    const Answers ofAck = voter ? aboutMissingAck(q, w, voter) : Answers();
    const Facts fate = w.fate(q);
    const Facts withOrigin = (fate + w.origin(q)).first(Answer::kMostFacts) + w.origin(q).attached();
    if (w.isLost()) return ofAck + q.answer(clauseOf(WhyLost, zxid), withOrigin);
    if (!w.isCommitted)
        return ofAck + q.answer(clauseOf(WhyNotCommitted, zxid), withOrigin, {Goal::Kind::Commit, {}, zxid});
    const auto aboutLag = [&](ServerId s) {
        const bool isBehind = s && q.runs(s) && q.server(s).applied() < zxid;
        return isBehind ? q.answer(clauseOf(WhyBehind, s, zxid), whyBehind(q, s, zxid), {Goal::Kind::Apply, s, zxid})
                        : Answers();
    };
    const Facts reasons = fate.empty() ? fate : w.origin(q) + fate + howItOutlastedLeader(q, w);
    Answers answers = ofAck + aboutLag(holder) + q.answer(clauseOf(WhyCommitted, zxid), reasons);
    q.all.forEach([&](ServerId s) { answers += aboutLag(s); });
    return answers;
}

}  // namespace zab::why
