// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the facts about how a server or a request stood at an earlier event, mostly by going back to that event.
#pragma once

#include "engine/simulator/trace/read_record.h"
#include "engine/teaching/explain/explanation.h"
#include "tests/engine/teaching/explain/run_facts.h"

namespace zab::tests {

class PastCheck : RunFacts {
public:
    PastCheck(const Lab& lab, const ClusterView& view, const Fact& fact)
        : RunFacts(lab, view, fact.clause), m_cited(fact.event) {}

    /// Returns nothing for a fact of another kind.
    std::optional<bool> isTrue() const {
        for (const auto check :
             {&PastCheck::ofElections, &PastCheck::ofDetours, &PastCheck::ofDisks, &PastCheck::ofRequests})
            if (const std::optional<bool> result = (this->*check)()) return result;
        return {};
    }

    static bool isOfMissedVote(ClauseId id) {
        constexpr std::array kIds{HadNewerLog,      VoteCameEarly,     VoteCameLate,
                                  CutOffInElection, StoppedInElection, BusyInElection};
        return std::ranges::count(kIds, id) > 0;
    }

private:
    using enum ClauseId;

    const Event& cited(K kind, ActorId who = {}) const {
        const Event& e = must(m_trace.find(m_cited));
        ZAB_CHECK(e.kind == kind && (who == ActorId() || e.actor == who));
        return e;
    }
    Lab labAt(const Event& e) const {
        Lab past = m_lab;
        past.seek(m_lab.stepOf(e.id));
        return past;
    }
    Is atPath(std::size_t n) const {
        return [this, n](const Event& e) { return m_trace.text(e.text) == text(n); };
    }

    std::optional<bool> ofElections() const {
        if (!isOfMissedVote(m_clause.id)) return {};
        const Event& elected = cited(K::LeaderElected, actor(2));
        if (fields::Vote{elected}.candidate() != actor(2) || actor(1) == actor(2)) return false;
        const Lab past = labAt(elected);
        const ClusterView then = past.view();
        const ServerView& loser = must(serverIn(then, actor(1)));
        const auto isVote = [this](const Event& e) {
            return e.peer == actor(1) && e.message == MessageType::Notification &&
                   fields::Vote{e}.state() == ServerState::Looking;
        };
        const Event* vote = find(K::PacketDelivered, actor(2), isVote, elected.id);
        const auto roundOf = [&](ActorId s) { return must(find(K::RoundStarted, s, {}, elected.id)).id; };
        switch (m_clause.id) {
            case HadNewerLog:
                return zxid(3) > zxid(4) && fields::Vote{elected}.zxid() == zxid(4) &&
                       std::max({loser.diskLast, loser.diskSnapshot, loser.lastLogged, loser.lastProcessed}) > zxid(4);
            case VoteCameEarly: return vote && vote->id > roundOf(actor(1)) && vote->id < roundOf(actor(2));
            case VoteCameLate: return loser.state == ServerState::Looking && (!vote || vote->id < roundOf(actor(1)));
            case CutOffInElection:
                return past.world().line(loser.id, server(2).id).cut || past.world().line(server(2).id, loser.id).cut;
            case StoppedInElection: return !isUp(loser);
            default: return isUp(loser) && loser.state != ServerState::Looking;
        }
    }

    std::optional<bool> ofDetours() const {
        if (m_clause.id == SwitchedVote) return fields::Vote{cited(K::VoteChanged, actor(1))}.candidate() == actor(2);
        if (m_clause.id != ChoseEarly) return {};
        const Event& chose = cited(K::LeaderElected, actor(1));
        const EventId round = must(find(K::RoundStarted, actor(1), {}, chose.id)).id;
        const auto isForIt = [&](const Event& e) {
            return e.id > round && e.message == MessageType::Notification && fields::Vote{e}.candidate() == actor(2);
        };
        return fields::Vote{chose}.candidate() != actor(2) && !find(K::PacketDelivered, actor(1), isForIt, chose.id);
    }

    int replaysAfter(const Event& loaded) const {
        int replays = 0;
        for (EventId id = loaded.id + 1;
             id < m_trace.size() && m_trace.at(id).kind != K::ServerStarted && m_trace.at(id).time == loaded.time; ++id)
            if (m_trace.at(id).kind == K::TxnReplayed && m_trace.at(id).actor == loaded.actor) ++replays;
        return replays;
    }

    std::optional<bool> ofDisks() const {
        const auto hasLogged = [this](ServerId s, bool isSameWrite) {
            const Event& proposed = cited(K::ProposalMade);
            return about(zxid(2))(proposed) && find(K::LogAppended, s, [&](const Event& e) {
                       return about(zxid(2))(e) &&
                              (operandNamed(e, "payload") == operandNamed(proposed, "payload")) == isSameWrite;
                   });
        };
        switch (m_clause.id) {
            case HadLogged: return each([&](const ServerView& s) { return hasLogged(s.id, true); });
            case HasOtherWrite: return hasLogged(server(1).id, false);
            case LoadedSnapshot: {
                const Event& loaded = cited(K::SnapshotLoaded, actor(1));
                return operandNamed(loaded, "zxid") == zxid(2).value && replaysAfter(loaded) == number(3);
            }
            case StartedEmpty:
                return labAt(cited(K::SnapshotLoaded, actor(1))).world().host(server(1).id).server.applied().value <= 0;
            default: return {};
        }
    }

    std::optional<bool> ofRequests() const {
        switch (m_clause.id) {
            case Happened: return isReadAsRecorded(must(m_trace.find(m_cited)));
            case ReadWaited: return hasWaited(cited(K::ReplySent));
            case NeverArrived: {
                const Event& request = cited(K::ClientRequest, actor(1));
                return !wasProposed(request) && !find(K::RequestReceived, {}, [&](const Event& e) {
                    return e.id > request.id && e.peer == actor(1) && isSameCall(e, request);
                });
            }
            case NeverProposed: return !wasProposed(cited(K::ClientRequest, actor(1)));
            case ChangeRejected: {
                const fields::Call call{cited(K::ClientReply, actor(1))};
                return opName(call.op()) == text(2) && call.error() == get<ErrorCode>(4) && call.zxid().value > 0 &&
                       (call.op() == OpCode::Multi || atPath(3)(call.e));
            }
            case LeftGroup: return atPath(2)(cited(K::RecipeEnded, actor(1)));
            case SameDataFires: {
                const Event& proposed = cited(K::ProposalMade);
                const Event* earlier = find(
                    K::ProposalMade, {},
                    [this](const Event& e) {
                        return txnOf(e) && bodyOf(*txnOf(e)).path() == text(2) &&
                               bodyOf(*txnOf(e)).op() != OpCode::SetAcl && isCommitted(e);
                    },
                    proposed.id);
                return about(zxid(1))(proposed) &&
                       bodyOf(must(txnOf(proposed))).data() == bodyOf(must(txnOf(must(earlier)))).data();
            }
            case NotifiedWithoutData: {
                const Event& received = cited(K::ClientWatchEvent, actor(1));
                return atPath(2)(received) && must(find(K::ClientReply, actor(1), atPath(2))).id > received.id;
            }
            case GoneBeforeRead: {
                const Event& read = cited(K::ClientReply, actor(1));
                const std::string_view changed = bodyOf(must(findTxn(zxid(3)))).path();
                return atPath(2)(read) && zxid(3) <= fields::Call{read}.zxid() &&
                       (changed.empty() || changed == text(2));
            }
            case NothingToReport: return isUnchangedSince(cited(K::ClientReply, actor(1)));
            default: return {};
        }
    }

    static bool isSameCall(const Event& a, const Event& b) {
        return fields::Call{a}.xid() == fields::Call{b}.xid() && fields::Call{a}.session() == fields::Call{b}.session();
    }
    bool wasProposed(const Event& request) const {
        return find(K::ProposalMade, {}, [&request](const Event& e) {
            return e.id > request.id && fields::Proposal{{e}}.xid() == fields::Call{request}.xid() &&
                   fields::Proposal{{e}}.session() == fields::Call{request}.session();
        });
    }
    bool hasWaited(const Event& sent) const {
        const Event& received = must(
            find(K::RequestReceived, sent.actor, [&sent](const Event& e) { return isSameCall(e, sent); }, sent.id));
        const auto isAhead = [&](const Event& e) {
            return e.id > received.id && e.peer == actor(1) && opName(fields::Call{e}.op()) == text(2);
        };
        return sent.peer == actor(1) && sent.time - received.time == get<SimTime>(3) &&
               find(K::ReplySent, sent.actor, isAhead, sent.id);
    }
    /// Whether a server that serves has a change to the read's znode that the reply lacks.
    bool hasNewer(const ClusterView& view, const Event& reply) const {
        const fields::Call call{reply};
        return std::ranges::any_of(view.servers, [&](const ServerView& s) {
            if (!isRunning(s) || !s.serving || s.lastProcessed <= call.zxid()) return false;
            const Znode* znode = s.tree.find(m_trace.text(reply.text));
            if (!znode) return call.error() == ErrorCode::Ok && call.op() != OpCode::AddWatch;
            return (isGetChildren(call.op()) ? znode->pzxid : znode->mzxid) > call.zxid();
        });
    }
    bool isUnchangedSince(const Event& reply) const { return atPath(2)(reply) && !hasNewer(m_view, reply); }

    /// A story prints the value of a read, and whether it was stale.
    bool isReadAsRecorded(const Event& reply) const {
        const ReadRecord* read = m_trace.readAt(reply.id);
        const Event* sent =
            read ? find(
                       K::ReplySent, reply.peer, [&reply](const Event& e) { return isSameCall(e, reply); }, reply.id)
                 : nullptr;
        if (!sent) return true;
        const fields::Call call{reply};
        const ClusterView then = labAt(*sent).view();
        const ServerView& replier = must(serverIn(then, sent->actor));
        const Znode* znode = replier.tree.find(m_trace.text(reply.text));
        // The same step may have gone on to apply further writes.
        if (find(K::TxnApplied, sent->actor, after(*sent), then.events)) return true;
        if (call.op() == OpCode::GetData && call.error() == ErrorCode::Ok &&
            !(read->isCut ? must(znode).data.starts_with(read->value) : must(znode).data == read->value))
            return false;
        if (read->freshness.isFresh) return !hasNewer(then, reply);
        const Zxid missed = read->freshness.missed;
        return missed == Zxid() ||
               (missed <= then.committed && (missed > call.zxid() || !m_lab.checker().violations().empty()));
    }

    EventId m_cited;
};

}  // namespace zab::tests
