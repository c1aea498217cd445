// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the sentences that tell what became of a write, a watch or a connection. None of them needs its event.
#pragma once

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/world/disk_setup.h"
#include "tests/engine/teaching/explain/group_check.h"
#include "tests/engine/teaching/explain/run_facts.h"

namespace zab::tests {

class FateCheck : RunFacts {
public:
    FateCheck(const Lab& lab, const ClusterView& view, const Clause& clause) : RunFacts(lab, view, clause) {}

    /// Returns nothing for a clause of another kind.
    std::optional<bool> isTrue() const {
        switch (m_clause.id) {
            case BeganWithWrite:
                return count([this](const ServerView& s) {
                           return beganWith(s.id, zxid(2)) != get<ServerSet>(1).has(s.id);
                       }) == 0;
            case DiscardedWrite: return hasDiscarded();
            case LostInCrash: return wasOnNoDisk();
            case MissedCommit:
                return each([this](const ServerView& s) { return lackedCommit(s.id, zxid(2), actor(3)); });
            case WatchedData:
            case WatchedCreation:
            case WatchedChildren: return hasFired(m_clause.id == WatchedChildren);
            case DiscardedOfQuorum: return hasDiscardedOfQuorum();
            case CreatedAgain: return wasCreatedAgain();
            case WentToBack: return hasGoneToBack();
            case HoldsRead: return holdsAs([](const RecipePart& part) { return part.role == RecipeRole::Read; });
            case StaysElected:
            case IsElectedNow: return holdsAs([](const RecipePart& part) { return part.kind == RecipeKind::Election; });
            case AreObservers: return each([](const ServerView& s) { return isUp(s) && s.observer; });
            case AwaitedResend: return hasWaitedForResend();
            case CaughtUpForSession: return hasCaughtUpForSession();
            case StaysAway:
                return client().connected && client().server == actor(2) && server(3).serving && actor(2) != actor(3) &&
                       find(K::ClientConnected, actor(1), [this](const Event& e) { return e.peer == actor(3); });
            default: return {};
        }
    }

    /// Returns nothing for a tail of another kind.
    std::optional<bool> isTailTrue(const Clause& tail) const {
        const FateCheck own(m_lab, m_view, tail);
        switch (tail.id) {
            case BecauseLeaderLoggedIt: return wasKeptWithoutCommit(own.server(1));
            case OnceForAll: return own.wasNotifiedOnce();
            case AfterWaitForExpiry: return own.hasExpiredAfterRelease(actor(1), text(2));
            case AfterHerd: return wokenByLastRelease() == own.get<int>(1);
            case UnlessSyncLimit:
                return own.get<SimTime>(1) == m_lab.world().config().syncTimeout() &&
                       get<SimTime>(1) >= own.get<SimTime>(1);
            case LeavesWith: return own.isSideOf(actor(2));
            case NeedsGroups:
            case HasGroups:
            case HasWeight: return GroupCheck(m_lab, m_view, tail).isTrue();
            case BeforeThat:
                return find(K::ClientReply, {}, [this](const Event& read) {
                    return m_trace.readAt(read.id) && find(K::ClientRequest, {}, after(read));
                });
            case DespiteNewerZxid: return own.hasLostByEpoch(actor(1));
            case BecauseWiped: return find(K::DiskWiped, own.actor(1)) != nullptr;
            case AfterCleanUp:
                return find(K::ProposalMade, {}, [this](const Event& e) {
                    const Txn* txn = txnOf(e);
                    return txn && bodyOf(*txn).op() == OpCode::DeleteContainer && bodyOf(*txn).path() == text(2);
                });
            case CutOffAlong: return own.wasCutOffAlong();
            default: return {};
        }
    }

private:
    using enum ClauseId;

    bool beganWith(ServerId s, Zxid write) const {
        const auto disk = m_lab.scenario().disks.find(s.value);
        if (disk == m_lab.scenario().disks.end()) return false;
        std::vector<std::vector<Zxid>> files = disk->second.log;
        for (const DiskImage::Snapshot& snapshot : disk->second.snapshots) files.push_back(snapshot.txns);
        return std::ranges::any_of(files, [write](const auto& file) { return std::ranges::count(file, write) > 0; });
    }

    bool hasLostByEpoch(ActorId winner) const {
        const Event& elected = must(find(K::LeaderElected, winner));
        const fields::Vote best{elected},
            own{must(find(K::Decided, actor(1), byRule(RuleId::RoundBegins), elected.id))};
        return own.value().zxid == zxid(2) && zxid(2) > best.value().zxid && own.epoch() < best.epoch();
    }

    bool hasDiscardedOfQuorum() const {
        const auto hadIt = [this](const ServerView& s) {
            return beganWith(s.id, zxid(3)) || find(K::LogAppended, s.id, about(zxid(3)));
        };
        return count(hadIt) >= m_view.needed && !m_lab.checker().wasCommitted(zxid(3), madeTxn(zxid(3))->digest) &&
               each([&](const ServerView& s) { return hadIt(s) && s.leader == actor(2) && s.id != actor(2); });
    }

    bool wasCreatedAgain() const {
        const auto createsIt = [this](const Event& e) {
            const Txn* txn = txnOf(e);
            return txn && (bodyOf(*txn).op() == OpCode::Multi ||
                           (isCreate(bodyOf(*txn).op()) && bodyOf(*txn).path() == text(1)));
        };
        const Event& again = must(find(K::ProposalMade, {}, about(zxid(2))));
        return createsIt(again) && find(K::ProposalMade, {}, createsIt, again.id);
    }

    bool hasGoneToBack() const {
        const RecipeView& line = must(findBy(m_view.recipes, text(2), &RecipeView::path));
        const auto isOfLine = [this](const Event& e) { return m_trace.text(e.text).starts_with(text(2)); };
        const Event& joined = must(find(K::RecipeCreated, actor(1), isOfLine));
        return must(findBy(line.parts, client().id, &RecipePartView::client)).waitsFor == client(3).id &&
               find(K::RecipeCreated, actor(1), isOfLine, joined.id);
    }

    bool hasDiscarded() const {
        const auto dropsIt = [this](const Event& e) {
            return e.peer == actor(3) && (e.message == MessageType::Trunc || e.message == MessageType::Snap);
        };
        const Event& order = must(find(K::PacketDelivered, actor(1), dropsIt));
        const bool hadIt = find(K::LogAppended, actor(1), about(zxid(2)), order.id) || beganWith(server(1).id, zxid(2));
        return hadIt &&
               !find(K::TxnReplayed, actor(1), [&](const Event& e) { return e.id > order.id && about(zxid(2))(e); }) &&
               !find(K::Committed, {}, about(zxid(2)));
    }

    bool wasOnNoDisk() const {
        const Event& proposed = must(find(K::ProposalMade, {}, about(zxid(1))));
        const Event& term = must(find(K::LeaderEstablished, actor(2), after(proposed)));
        const auto storesIt = [&](const Event& e) {
            const Zxid stored = fields::Write{e}.zxid();
            return e.id > proposed.id && stored.epoch() == zxid(1).epoch() && stored >= zxid(1);
        };
        return find(K::ServerCrashed, proposed.actor, after(proposed), term.id) && !txnOf(proposed) &&
               !isCommitted(proposed) && !find(K::FsyncDone, {}, storesIt) && !find(K::TxnReplayed, {}, storesIt);
    }

    bool lackedCommit(ServerId s, Zxid write, ActorId heir) const {
        const Event* committed = find(K::Committed, {}, about(write));
        const auto isCommit = [write](const Event& e) { return e.message == MessageType::Commit && about(write)(e); };
        return committed && find(K::LeaderEstablished, heir, [&](const Event& term) {
                   return term.id > committed->id && !find(K::PacketDelivered, s, isCommit, term.id);
               });
    }

    bool wasKeptWithoutCommit(const ServerView& heir) const {
        const Znode* znode = must(serverIn(m_view, m_view.leader)).tree.find(text(1));
        return find(K::LogAppended, heir.id, [&](const Event& logged) {
            const Zxid write = fields::Write{logged}.zxid();
            return (!znode || znode->mzxid == write) && !find(K::Committed, heir.id, about(write)) &&
                   lackedCommit(heir.id, write, heir.id);
        });
    }

    Is at(const std::string& path) const {
        return [this, &path](const Event& e) { return m_trace.text(e.text) == path; };
    }

    bool hasFired(bool isOfChildren) const {
        const bool isStillSet = std::ranges::any_of(client().watches, [&](const ClientWatchView& watch) {
            return watch.path == text(2) && (watch.kind == ClientWatchView::Kind::Child) == isOfChildren;
        });
        return !isStillSet &&
               find(K::ClientReply, actor(1), at(text(2)), must(find(K::ClientWatchEvent, actor(1), at(text(2)))).id);
    }

    /// Whether that many writes to the znode or its children came between a read and the next notification.
    bool wasNotifiedOnce() const {
        const auto changesBetween = [this](const Event& read, const Event& received) {
            int changes = 0;
            find(
                K::ProposalMade, {},
                [&](const Event& e) {
                    const Txn* txn = fields::Write{e}.zxid() > fields::Call{read}.zxid() ? txnOf(e) : nullptr;
                    if (txn && (bodyOf(*txn).path().empty() || bodyOf(*txn).path().starts_with(text(3))) &&
                        isCommitted(e))
                        ++changes;
                    return false;
                },
                received.id);
            return changes;
        };
        return find(K::ClientWatchEvent, actor(1), [&](const Event& received) {
            const Event* earlier = find(K::ClientWatchEvent, actor(1), at(text(3)), received.id);
            return at(text(3))(received) &&
                   find(
                       K::ClientReply, actor(1),
                       [&](const Event& read) {
                           return at(text(3))(read) &&
                                  (!earlier || earlier->id < read.id || earlier->time == received.time) &&
                                  changesBetween(read, received) >= number(2);
                       },
                       received.id);
        });
    }

    bool hasCaughtUpForSession() const {
        const Event& opened =
            must(find(K::SessionOpened, actor(2), [this](const Event& e) { return e.peer == actor(1); }));
        const Event& asked = must(find(K::ClientConnecting, actor(1), {}, opened.id));
        const auto opensIt = [&](const Event& e) {
            return e.id > asked.id && fields::Proposal{{e}}.session() == fields::Session{opened}.session();
        };
        return find(K::ProposalMade, {}, about(zxid(3)), must(find(K::ProposalMade, {}, opensIt, opened.id)).id) &&
               must(find(K::TxnApplied, actor(2), about(zxid(3)), opened.id)).id > asked.id;
    }

    bool hasExpiredAfterRelease(ActorId holder, const std::string& path) const {
        const Event& acquired = must(find(K::RecipeAcquired, holder, at(path)));
        const Event& released = must(find(K::RecipeReleased, {}, at(path), acquired.id));
        const auto endsTheWait = [&](const Event& expired) {
            const auto isOfSession = [&expired](const Event& e) {
                return fields::Session{e}.session() == fields::Session{expired}.session();
            };
            const Event* contact =
                find(K::PacketDelivered, {}, [this](const Event& e) { return e.peer == actor(1); }, expired.id);
            return expired.time - std::max(released.time, must(contact).time) == get<SimTime>(2) &&
                   find(K::ClientConnected, actor(1), isOfSession);
        };
        return find(K::SessionExpired, {}, endsTheWait, acquired.id) && find(K::RecipeAsked, actor(1), at(path));
    }

    bool holdsAs(bool (*fits)(const RecipePart&)) const {
        const RecipePart& part = must(Reach(m_lab.world()).client(actor(1).client()).recipes().find(text(2)));
        return fits(part) && find(K::RecipeAcquired, actor(1), at(text(2)));
    }

    int wokenByLastRelease() const {
        const Event& acquired = must(find(K::RecipeAcquired, actor(1), at(text(2))));
        std::set<ActorId> woken;
        for (EventId id = must(find(K::RecipeReleased, {}, at(text(2)), acquired.id)).id; id < acquired.id; ++id)
            if (const Event& e = m_trace.at(id); e.kind == K::WatchFired && m_trace.text(e.text).starts_with(text(2))) {
                const Event* asked = find(K::RecipeAsked, e.peer, at(text(2)), e.id);
                const Event* left = find(K::RecipeEnded, e.peer, at(text(2)), e.id);
                if (asked && (!left || left->id < asked->id)) woken.insert(e.peer);
            }
        return static_cast<int>(woken.size());
    }

    bool isSideOf(ActorId one) const {
        return std::ranges::all_of(m_view.servers, [&](const ServerView& s) {
            return get<ServerSet>(1).has(s.id) == (isUp(s) && ActorId(s.id) != one && !isCut(s.id, one));
        });
    }

    bool hasWaitedForResend() const {
        return find(K::Decided, actor(1), [this](const Event& resent) {
            if (resent.rule != RuleId::NotificationTimeout) return false;
            const auto beganWait = [&](const Event& e) { return resent.time - e.time == get<SimTime>(2); };
            return (find(K::StateChanged, {}, beganWait) || find(K::Command, {}, beganWait)) &&
                   must(find(K::StateChanged, {}, {}, resent.id)).time <= resent.time - get<SimTime>(2) &&
                   find(K::LeaderEstablished, {}, after(resent));
        });
    }

    bool wasCutOffAlong() const {
        return find(K::Command, {}, [this](const Event& e) {
            const auto* partition = std::get_if<Partition>(m_trace.command(e));
            for (std::size_t i = 0; partition && i < partition->sides.size(); ++i) {
                const auto isThere = [&](const ServerView& s) {
                    return std::ranges::count(partition->sides[i], s.id) > 0;
                };
                if (std::ranges::count(partition->clientsOn(i), client().id) > 0 && each(isThere, 2)) return true;
            }
            return false;
        });
    }
};

}  // namespace zab::tests
