// SPDX-License-Identifier: GPL-3.0-or-later
// Why a client is connected or not, and why its session lasts or has ended.
#include "engine/teaching/explain/questions.h"

namespace zab::why {
namespace {

/// The faults that had cut the server off from a working quorum by then.
Facts faultsBehindServer(const Explainer& q, ServerId s, const Event& at) {
    const Event* state = q.last(K::StateChanged, s, &at);
    if (!state) return {};
    if (isLooking(*state)) return whyRoleEnded(q, state).first();
    const ServerId leader = fields::State{*state}.leader() ? fields::State{*state}.leader() : s;
    const Facts toLeader = q.faultsBefore(at, s, only(leader), state);
    return (toLeader.empty() ? faultsOfQuorum(q, leader, at) : toLeader).first();
}

/// A client pings after half of the silence that it accepts, so a delay decides if the round trip takes the other half.
Facts delayBehind(const Explainer& q, const Event& gaveUp) {
    const SimTime silence = fields::Silence{gaveUp}.length();
    const Event* command = q.last(K::Command, {}, &gaveUp, [&](const Event& e) {
        const auto* delay = std::get_if<DelayClient>(q.trace.command(e));
        return delay && gaveUp.actor == delay->client && (gaveUp.time - e.time) * 2 >= silence;
    });
    const SimTime roundTrip = command ? std::get<DelayClient>(*q.trace.command(*command)).by * 2 : SimTime();
    return roundTrip * 2 >= silence ? fact(command, Acted).attached() : Facts();
}

/// A fault of its server ends a session only if the client cannot move, or stops trying.
Facts whyItDidNotReturn(const Explainer& q, const Event& connected, const Event& expired) {
    const ClientId c = connected.actor.client();
    const Event* end =
        q.trace.newest({{K::ClientSessionExpired, K::Decided}, c, expired.id, connected.id},
                       [](const Event& e) { return e.kind != K::Decided || e.rule == RuleId::CuratorEndsSession; });
    const Event* reply = end && end->kind != K::Decided ? q.among(*end, ofKind(K::PacketSent)) : nullptr;
    if (reply && reply->actor.isServer()) return fact(end, ToldOfExpiryEarly, c, reply->actor);
    const Event* command = q.lastCommand<ConnectClient>(
        [c](const ConnectClient& one) { return one.client <= c && c <= std::max(one.client, one.last); }, connected.id);
    const bool hadOneAddress = command && std::get<ConnectClient>(*q.trace.command(*command)).isOnly;
    return (hadOneAddress ? fact(HadOneAddress, c, connected.peer) : Facts()) + decided(end);
}

/// Why the leader did not hear of the client before it expired its session.
Facts whySilent(const Explainer& q, ClientId c, SessionId session, const Event& expired) {
    const Event* connected = q.last(K::ClientConnected, c, &expired, ofSession(session));
    if (!connected) return {};
    const ServerId s = connected->peer.server(), leader = expired.actor.server();
    const Facts toLeader = q.faultsBefore(expired, c, only(leader), connected);
    const Facts toServer = q.faultsBefore(expired, c, only(s), connected);
    // A crash of its server does no harm to a client that can reach another one.
    const bool canMove = toServer.empty() || toServer.all().front().clause.id == Crashed;
    Facts facts = canMove ? toLeader + toServer : toServer;
    if (facts.empty()) facts = q.faultsBefore(expired, s, only(leader), connected);
    if (const Event* lost = q.trace.newest({{K::ClientDisconnected}, c, expired.id, connected->id});
        lost && facts.empty())
        facts = whyDisconnected(q, *lost);
    const bool hadStopped = facts.first().has(ClientCrashed) || facts.first().has(ClientWasFrozen);
    return hadStopped ? facts.first() : facts.first() + whyItDidNotReturn(q, *connected, expired).attached();
}

Facts whyNoServerServes(const Explainer& q, ClientId c) {
    if (const ServerId address = q.client(c).onlyServer(); address && (q.workingLeader || !q.linked(c, address))) {
        Facts cause = q.apart(c, only(address));
        if (cause.empty()) cause = Facts(aboutRole(q, address));
        return cause.first() + fact(KnowsOneAddress, c, address).attached();
    }
    if (!any(q.linkedWith(c, q.all))) return q.cutOff(c, q.all);
    return q.workingLeader ? q.apart(c, q.inService()) : whyNoLeader(q);
}

Answers aboutWorkingConnection(const Explainer& q, ClientId c) {
    const Client& client = q.client(c);
    const ServerId s = client.server();
    const bool isOver = client.apiState() != ClientState::ReadOnly && !isSessionAlive(q, client.session());
    const Clause question = clauseOf(isOver ? WhyDidConnect : WhyConnected, c, s);
    const Event* attempt = q.last(K::ClientConnecting, c);
    if (!attempt || client.isReal()) return q.answer(question, fact(AnyServerWillDo));
    const Event* command =
        q.among(*attempt, [&](const Event& e) { return e.kind == K::Command && e.time == attempt->time; });
    const auto* connect = command ? std::get_if<ConnectClient>(q.trace.command(*command)) : nullptr;
    const ClauseId choice = client.onlyServer() == s ? OnlyOnList : PickedFromList;
    const Facts picked =
        connect && connect->server == s ? fact(command, ToldToConnect, c, s) : fact(attempt, choice, c, s);
    const Event* lost = q.last(K::ClientDisconnected, c, attempt);
    if (!lost || fields::Session{*lost}.session() != client.session())
        return q.answer(question, picked + fact(AnyServerWillDo));
    const Event *connected = q.last(K::ClientConnected, c), *previous = q.last(K::ClientConnected, c, attempt);
    const bool hasStayed = previous && previous->peer == s;
    const Facts cause = connect ? Facts() : whyDisconnected(q, *lost);
    return q.answer(question, cause.first() + cause.last(1).attached() + picked +
                                  fact(connected, hasStayed ? ResumedSession : TookSessionAlong, c, s));
}

/// The newest refusal of a server that is still behind what the client has seen.
Facts refusalAsAhead(const Explainer& q, ClientId c) {
    const Event* connected = q.last(K::ClientConnected, c);
    const Event* refusal = nullptr;
    int attemptsLeft = 2 * q.all.count();
    q.trace.newest({{K::ClientRefused}, c, q.trace.size(), connected ? connected->id : 0}, [&](const Event& e) {
        refusal = q.among(e, [c](const Event& one) { return one.rule == RuleId::ClientAheadRefused && one.peer == c; });
        return refusal || --attemptsLeft == 0;
    });
    if (!refusal) return {};
    const fields::Ahead ahead{*refusal};
    const ServerId s = refusal->actor.server();
    if (q.server(s).applied() != ahead.server()) return decided(refusal);
    return fact(refusal, RefusedAhead, c, s, ahead.client(), ahead.server());
}

/// A session that nobody has ended is missing if the leader's history lacks the write that opened it.
Facts whySessionIsMissing(const Explainer& q, ClientId c, SessionId session) {
    const ServerId leader = q.workingLeader;
    if (!leader || q.server(leader).tree().sessionTimeout(session) || q.trace.firstKept() > 0) return {};
    const Event* term = q.last(K::LeaderEstablished, leader);
    const Event* connected = q.last(K::ClientConnected, c, nullptr, ofSession(session));
    const auto isOfSession = [session](const Event& e) { return fields::Proposal{{e}}.session() == session; };
    if (!term || !connected || !q.last(K::ProposalMade, {}, term, isOfSession)) return {};
    return fact(term, LeaderLacksSession, c, leader) + fact(SessionLost, c);
}

/// Nothing unless the session has lived through an outage that was longer than its timeout.
Facts whyItOutlastedOutage(const Explainer& q, ClientId c) {
    const std::vector<Outage>& outages = q.lab.commits().outages;
    const Event* term = q.last(K::LeaderEstablished, q.workingLeader);
    if (outages.empty() || !outages.back().isOver() || !term || term->time < outages.back().from) return {};
    const SimTime length = outages.back().length(q.world.now());
    const Event* before = length < q.client(c).negotiated() ? nullptr : q.last(K::ClientConnected, c, term);
    if (!before || fields::Session{*before}.session() != q.client(c).session()) return {};
    return fact(NobodyCouldExpire, length) + fact(term, TimeoutRestarted, q.workingLeader);
}

/// Once the timeout has passed without any contact, it is no reason why the session lives.
Facts fullTimeoutOf(const Explainer& q, ClientId c) {
    const SimTime timeout = q.client(c).negotiated();
    const Event* contact = q.last(K::PacketDelivered, c, nullptr, [](const Event& e) {
        return e.message == MessageType::ClientPing || e.message == MessageType::ClientReply ||
               e.message == MessageType::ClientConnected;
    });
    const Facts rule = fact(NeedsFullTimeout, c, timeout);
    return contact && q.world.now() - contact->time < timeout ? rule : rule.hidden();
}

Facts whatKeepsItOut(const Explainer& q, ClientId c) {
    const Client& client = q.client(c);
    if (const std::optional<Clause> obstacle = obstacleOf(q, c);
        obstacle && obstacle->id != AllRefuse && (client.isLinked() || obstacle->id == NoServer)) {
        const Facts stuck(nullptr, *obstacle);
        if (obstacle->id == NoServer) {
            const Facts cause = whyNoServerServes(q, c);
            return (cause.has(KnowsOneAddress) ? fact(NoServer, c) : stuck) + cause;
        }
        const ServerId s = client.server(), leader = q.replica(s).leader();
        if (obstacle->id == SessionLacksAcks) return stuck + q.apart(leader, q.votersFor(leader));
        if (obstacle->id == SessionNeedsLeader) return stuck + q.apart(s, only(leader));
        return q.apart(c, only(s)) + stuck + q.timeoutOf(c);
    }
    Facts facts;
    const Event* lost = q.trace.newest({{K::ClientDisconnected, K::ClientConnected}, c});
    if (lost && lost->kind == K::ClientDisconnected) facts = whyDisconnected(q, *lost).first(2);
    const Event* refused = q.last(K::ClientRefused, c);
    if (refused && (!lost || lost->id < refused->id) && facts.empty() && refusalAsAhead(q, c).empty())
        facts = whyDisconnected(q, *refused).first(2);
    if (client.isReal()) return facts.empty() ? fact(AwaitsConnection, c, client.server()) : facts;
    if (!any(q.serving) && !client.canBeReadOnly()) return facts + fact(NobodyServes) + whyNoLeader(q);
    if (client.next())
        return facts +
               fact(client.onlyServer() ? TriesAgain : TriesNext, c, client.next(), client.retryAt() - q.world.now());
    return client.state() == Client::State::Connecting
               ? facts.first() + fact(q.last(K::ClientConnecting, c), AwaitsConnection, c, client.server()) +
                     q.apart(c, only(client.server()))
               : facts;
}

}  // namespace

Facts whyDisconnected(const Explainer& q, const Event& lost) {
    const ClientId c = lost.actor.client();
    const ServerId s = lost.peer.server();
    const Event* attempt = q.last(K::ClientConnecting, c, &lost);
    const EventId since = attempt ? attempt->id : 0;
    const Facts fault = q.faultsBefore(lost, c, only(s), attempt);
    const Event* cause = q.causeOf(lost);
    if (cause && cause->rule == RuleId::ClientHeardNothing) {
        const SimTime silence = fields::Silence{*cause}.length();
        const Event* stuck = q.trace.newest({{K::Decided}, s, lost.id, since}, [&](const Event& e) {
            return e.rule == RuleId::PingWaitsForOwnWrite && e.peer == c && lost.time - e.time <= silence;
        });
        if (stuck && fault.empty())
            return faultsBehindServer(q, s, lost) + fact(cause, SilentBehindRequest, c, s, silence);
        return (fault.empty() ? delayBehind(q, *cause) : fault) + fact(cause, ClientGaveUp, c, s, silence);
    }
    if (cause && cause->rule != RuleId::None && cause->actor == c)
        return (fault.empty() ? faultsBehindServer(q, s, lost) : fault) + decided(cause);
    if (const Event* command = q.among(lost, ofKind(K::Command));
        command && command->time == lost.time && fault.empty())
        return fact(command, Acted);
    const Facts ended =
        lost.kind == K::ClientDisconnected ? fact(&lost, ConnectionEnded, c, s) : Facts();  // or an attempt failed
    const Event* closing = q.among(lost, ofKind(K::PacketSent));
    if (!closing || (!fault.empty() && fault.all().front().clause.id == Crashed)) return fault + ended;
    // The server closes its clients just before it says that it is LOOKING.
    constexpr EventId kOneStep = 256;
    const Event* looking = q.trace.newest({{K::StateChanged}, s, closing->id + kOneStep, since},
                                          [&](const Event& e) { return isLooking(e) && e.time <= closing->time; });
    if (looking) return whyRoleEnded(q, looking).first() + fact(&lost, ClosedItsClients, c, s);
    const Event* reason = q.among(*closing, [&](const Event& e) {
        return e.time == closing->time && (e.kind == K::SessionClosed || e.kind == K::Command ||
                                           e.kind == K::FaultInjected || e.rule != RuleId::None);
    });
    if (!reason) return fault + ended;
    if (reason->kind == K::SessionClosed)
        return whySessionEnded(q, c, fields::Session{*reason}.session()).first(2) + ended;
    if (reason->rule == RuleId::ClientServerNotServing)
        return faultsBehindServer(q, s, *reason) + fact(&lost, ClosedItsClients, c, s);
    if (reason->rule != RuleId::None) return fault + decided(reason);
    return fault + fact(reason, reason->kind == K::Command ? Acted : Followed) + ended;
}

Facts whyNotConnected(const Explainer& q, ClientId c) {
    const Client& client = q.client(c);
    if (q.isFrozen(c) || client.state() == Client::State::Dead) return troubleOf(q, c);
    if (client.state() == Client::State::Idle) return fact(NeverConnected, c);
    return refusalAsAhead(q, c) + whatKeepsItOut(q, c);
}

Facts troubleOf(const Explainer& q, ClientId c) {
    const Client& client = q.client(c);
    if (client.state() == Client::State::Dead) return fact(q.crashOf(c), ClientHasCrashed, c);
    if (q.isFrozen(c)) return fact(q.last(K::ClientFrozen, c), ClientIsFrozen, c);
    if (!client.isAlive()) return {};
    if (client.state() != Client::State::Connected) {
        const bool isStranded = q.workingLeader && !any(q.linkedWith(c, q.inService()));
        return (isStranded ? whyNoServerServes(q, c) : whyNotConnected(q, c)).first();
    }
    const ServerId s = client.server();
    const Facts toServer = q.apart(c, only(s));
    return toServer.empty() && q.workingLeader ? q.apart(s, only(q.workingLeader)) : toServer;
}

bool isSessionDoomed(const Explainer& q, ClientId c) {
    return !q.client(c).isAlive() || q.isFrozen(c) || (q.workingLeader && !any(q.linkedWith(c, q.inService())));
}

bool isSessionAlive(const Explainer& q, SessionId session) {
    const ServerId s = q.reference();
    if (!session) return false;
    const bool isInTree = !s || q.server(s).tree().sessionTimeout(session);
    if (q.workingLeader) return isInTree;
    // A server without a leader may lag, or have the uncommitted end of its log in its tree.
    bool isAlive = isInTree;
    q.last(K::ProposalMade, {}, nullptr, [&](const Event& e) {
        if (fields::Proposal{{e}}.session() != session) return false;
        const Write close(q, e);
        if (!close.txn || bodyOf(*close.txn).op() != OpCode::CloseSession) return true;
        isAlive = !close.isCommitted;
        return close.isCommitted;
    });
    return isAlive;
}

Facts whySessionLasts(const Explainer& q, ClientId c) {
    const Facts trouble = troubleOf(q, c).first();
    const SessionId session = q.client(c).lastSession();
    const SimTime timeout = q.client(c).negotiated();
    if (trouble.empty() && q.workingLeader && q.client(c).isAlive())
        return whyItOutlastedOutage(q, c) + fact(KeepsPinging, c, timeout);
    if (!q.workingLeader)
        return (isSessionDoomed(q, c) ? trouble : Facts()) + fullTimeoutOf(q, c) + fact(CannotExpire, c) +
               whyNoLeader(q).first();
    if (!q.server(q.workingLeader).canExpire(session))
        return trouble + fact(q.last(K::SessionExpired, q.workingLeader, nullptr, ofSession(session)),
                              ExpiryNotCommitted, c, q.workingLeader);
    const Event* established = q.last(K::LeaderEstablished, q.workingLeader);
    const bool hasRestarted = established && !trouble.empty() && established->id > trouble.all().front().event &&
                              q.world.now() - established->time < timeout + q.world.config().tickTime;
    Facts wait(aboutSessionTimeout(q, c));
    if (wait.empty()) wait = fact(LeaderCannotTell, c, timeout);
    if (hasRestarted) wait = fact(established, TimeoutRestarted, q.workingLeader);
    if (const int percent = q.world.host(q.workingLeader).clock.percent; percent < Host::Clock().percent)
        wait += fact(ClockRuns, q.workingLeader, percent).attached();
    return trouble + wait + q.sessionTimeoutOf(c);
}

Facts whySessionEnded(const Explainer& q, ClientId c, SessionId session) {
    const auto isIt = ofSession(session);
    const Event* closed = nullptr;
    q.last(K::SessionClosed, {}, nullptr, [&](const Event& e) {
        if (isIt(e)) closed = &e;  // the first server to close it
        return closed && closed->time - e.time > sec(120);
    });
    const TxnRef close = lastCommitted(q, {}, Zxid{INT64_MAX}, [session](const Txn& txn) {
        return txn.session == session && bodyOf(txn).op() == OpCode::CloseSession;
    });
    const Event* proposed = close ? Write(q, close).proposed : nullptr;
    if (close && close->xid != 0) return fact(proposed, ClosedItself, c);
    // A deposed leader expires sessions too, so only the expiry behind the committed write counts.
    const Event* expired =
        q.last(K::SessionExpired, proposed ? proposed->actor : ActorId(), proposed ? proposed : closed, isIt);
    const Event* rule = expired ? q.causeOf(*expired) : nullptr;
    if (!rule) return closed || close ? Facts() : whySessionIsMissing(q, c, session);
    if (rule->rule != RuleId::SessionExpires) return decided(rule);
    return whySilent(q, c, session, *expired) +
           fact(expired, NotHeard, c, expired->actor, fields::Expiry{{*expired}}.timeout());
}

Facts whyUnaware(const Explainer& q, ClientId c) { return fact(q.isFrozen(c) ? FrozenUnaware : DoesNotKnow, c); }

Answers aboutSession(const Explainer& q, ClientId c) {
    const Client& client = q.client(c);
    const SessionId session = client.lastSession();
    if (!session) return {};
    const bool isReadOnly = client.apiState() == ClientState::ReadOnly;
    if (isSessionAlive(q, session) && client.state() != Client::State::Expired) {
        const bool isAtRisk = client.isAlive() && !troubleOf(q, c).empty();
        return q.answer(clauseOf(aboutNewSession(q, c).empty() ? WhySessionLives : WhyNewSessionLives, c),
                        whySessionLasts(q, c),
                        isAtRisk ? Goal{Goal::Kind::Connected, c, {}, {}, session.value} : Goal());
    }
    Facts facts = whySessionEnded(q, c, session);
    if (facts.empty() && (isReadOnly || client.isAlive()))
        return {};  // a local session, or one that is only in the new leader's log
    const bool isOpen = !facts.empty() && isSessionAlive(q, session);
    if (isOpen && q.reference()) facts += fact(ExpiryIsOpen, c);
    if (client.isAlive() && !client.isReal() && client.session() == session && !client.isClosing())
        return q.answer(clauseOf(WhySessionEnded, c), facts + whyUnaware(q, c), {Goal::Kind::Learn, c});
    return q.answer(clauseOf(isOpen ? WhyToldOfExpiry : WhySessionEnded, c), facts,
                    client.isReal() ? Goal() : Goal{Goal::Kind::Connected, c});
}

Answers aboutNewSession(const Explainer& q, ClientId c) {
    const SessionId present = q.client(c).session();
    const Event* earlier = !present ? nullptr : q.last(K::ClientConnected, c, nullptr, [present](const Event& e) {
        return fields::Session{e}.session() != present;
    });
    if (!earlier) return {};
    // A client that crashed or gave up would have opened a new session whatever the leader did with the old one.
    const Event* opened = q.last(K::ClientConnected, c);
    const Event* crash = q.crashOf(c, opened);
    Facts facts =
        decided(q.trace.newest({{K::Decided}, c, opened->id, earlier->id}, ofRule(RuleId::CuratorEndsSession)));
    if (crash && crash->id > earlier->id) facts += fact(crash, ClientCrashed, c);
    const Facts ended = whySessionEnded(q, c, fields::Session{*earlier}.session());
    if (facts.empty() || (!ended.empty() && ended.all().back().event < opened->id)) facts = ended + facts;
    return facts.empty() ? Answers() : q.answer(clauseOf(WhyNewSession, c), facts);
}

Answers aboutConnection(const Explainer& q, ClientId c) {
    const Client& client = q.client(c);
    const Goal goal{Goal::Kind::Connected, c};
    if (client.state() == Client::State::AuthFailed)
        return q.answer(clauseOf(WhyNotConnected, c), whyAuthFailed(q, c), goal);
    if (client.state() == Client::State::Closed && isSessionAlive(q, client.lastSession())) {
        const Event* lost = q.lastBy(RuleId::CuratorEndsSession, c);
        return q.answer(clauseOf(WhyNotConnected, c),
                        lost && client.lastCall().op() != OpCode::CloseSession
                            ? decided(lost)
                            : fact(q.last(K::ClientRequest, c), ClosedItself, c),
                        goal);
    }
    if (!client.isAlive() && client.state() != Client::State::Dead) return {};
    if (client.state() != Client::State::Connected)
        return q.answer(clauseOf(WhyNotConnected, c), whyNotConnected(q, c), goal);
    const ServerId s = client.server();
    if (client.apiState() == ClientState::ReadOnly && q.up.has(s) && q.server(s).isReadOnly())
        return q.answer(clauseOf(WhyReadOnly, c), fact(ServesReadOnly, c, s) + q.lackOfQuorum(s),
                        {Goal::Kind::Serves, s});
    const bool isUseless = !q.linked(c, s) || !q.workingLeaderOf(s);
    if (!isUseless || client.isReal() || q.isFrozen(c)) return aboutWorkingConnection(q, c);
    const ServerId leader = q.replica(s).leader();
    Facts cause = q.apart(c, only(s)), timeout = q.timeoutOf(c);
    if (cause.has(HaveCrashed) && q.passes(s, c))
        return q.answer(clauseOf(WhyStays, c), cause + fact(CloseInFlight, c, s), goal);
    if (cause.empty() && leader) cause = q.apart(s, only(leader));
    if (cause.empty() && leader) cause = q.apart(leader, q.votersFor(leader));
    if (timeout.empty()) timeout = q.timeoutOf(s);
    if (timeout.empty() && leader) timeout = q.timeoutOf(leader);
    return q.answer(clauseOf(WhyStays, c), cause.first() + fact(StaysUntilSilent) + timeout, goal);
}

}  // namespace zab::why
