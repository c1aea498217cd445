// SPDX-License-Identifier: GPL-3.0-or-later
// Which questions fit a subject, and which of them comes first.
#include "engine/teaching/explain/explanation.h"

#include "engine/core/base/event_traits.h"
#include "engine/simulator/verdicts/experiment.h"
#include "engine/simulator/world/disk_setup.h"
#include "engine/teaching/explain/hidden_history.h"
#include "engine/teaching/explain/hindsight.h"
#include "engine/teaching/explain/questions.h"

#include <algorithm>

namespace zab::why {
namespace {

/// A recipe is left over if its client takes part in the present experiment, but its znode does not.
Answers aboutRecipes(const Explainer& q, ClientId c, bool areOver, bool areLeftOver = false) {
    const Recipes& recipes = q.client(c).recipes();
    const Participants participants = q.lab.experiment() ? q.lab.experiment()->outline().participants : Participants();
    Answers answers;
    for (std::size_t i = recipes.size(); i-- > 0;) {
        const RecipePart& part = recipes.part(i);
        if ((part.state == RecipeState::Done) == areOver &&
            (participants.has(c) && !participants.has(part.path)) == areLeftOver)
            answers += aboutWaiter(q, c, part.path);
    }
    return answers;
}

/// Whoever asks about the znode of a lock or an election wants to know who has it.
Answers aboutHolder(const Explainer& q, const std::string& path) {
    const ClientId holder = stateOfItem({.kind = TrackedItem::Kind::Lock, .path = path}, q).owner;
    return holder ? aboutWaiter(q, holder, path) : Answers();
}

/// Readers share a lock, so each of them has an answer.
Answers aboutReaders(const Explainer& q, const std::string& path) {
    constexpr std::size_t kMostReaders = 4;
    Answers answers;
    for (const auto& host : q.world.clients()) {
        const RecipePart* part = host->client.recipes().find(path);
        if (part && part->role == RecipeRole::Read && part->state == RecipeState::Holding &&
            answers.size() < kMostReaders)
            answers += aboutWaiter(q, host->client.id(), path);
    }
    return answers;
}

Answers aboutWatches(const Explainer& q, ClientId c) {
    const Client& client = q.client(c);
    if (!client.isAlive()) return {};
    Answers answers;
    for (const ClientWatches::Map* watches :
         {&client.watches().data(), &client.watches().exist(), &client.watches().child()})
        if (const auto own =
                std::ranges::find_if(*watches, [&](const auto& one) { return !isOfRecipe(client, one.first); });
            own != watches->end())
            answers += aboutWatch(q, c, own->first);
    return answers;
}

/// A client that has read a znode without a watch may expect to hear of its next change.
Answers aboutMissingWatch(const Explainer& q, ClientId c, const Answers& ofReply) {
    const Client& client = q.client(c);
    if (ofReply.empty() || ofReply.front().goal.kind != Goal::Kind::ReadNew || client.isReal()) return {};
    const Goal& goal = ofReply.front().goal;
    const Event* latest = q.trace.newest({{K::ClientReply, K::ClientWatchEvent}, c});
    if (!client.watches().empty() || client.outstanding() > 0 || latest->kind == K::ClientWatchEvent) return {};
    return q.answer(clauseOf(WhyNotNotified, c, goal.path), fact(NoWatch, c, goal.path), goal);
}

/// The referee has noted the change that a persistent watch missed, when its client reconnected.
Answers aboutMissedChange(const Explainer& q, ClientId c) {
    const ClientWatches& watches = q.client(c).watches();
    const bool hasPersistent =
        !watches.of(ClientWatchKind::Persistent).empty() || !watches.of(ClientWatchKind::Recursive).empty();
    if (!hasPersistent || !q.lab.experiment()) return {};
    for (const ResultLine& line : q.lab.experiment()->lines(q, q.lab.services())) {
        const auto& values = line.clause.values;
        if (line.clause.id == PersistentWatchMissed && line.rank < Rank::Hidden && values.front() == Clause::Value(c))
            return q.answer(clauseOf(WhyNotNotified, c, std::get<std::string>(values.back())),
                            Facts(q.trace.find(line.since), line.clause));
    }
    return {};
}

/// The values rank the answers about a client: what is wrong with it, what it waits for, and what happened last.
enum class Urgency : std::uint8_t {
    Stopped = 0,
    OwnRequest = 1,
    Recipe = 2,
    SessionTrouble = 3,
    Waiting = 4,
    Disconnected = 5,
    Overdue = 6,
    Newest = 7,
    Background = 8
};

Urgency urgencyOf(const Answer& answer) {
    switch (answer.question.id) {
        case WhyLookup: return Urgency::Recipe;
        case WhyToldOfExpiry:
        case WhySessionEnded: return Urgency::SessionTrouble;
        case WhyNotCalled:
        case WhyWaiting: return Urgency::Waiting;
        case WhyNotConnected: return Urgency::Disconnected;
        default: return Urgency::Background;
    }
}

Answers aboutClient(const Explainer& q, ClientId c) {
    using enum Urgency;
    const Client& client = q.client(c);
    const auto ownLast = [&](EventKind kind) {
        const Event* e = q.last(kind, c);
        return e && !isOfRecipe(client, q.textOf(*e)) ? e : nullptr;
    };
    const auto isAfter = [](const Event* e, const Event* other) { return e && (!other || other->id < e->id); };
    const Event *reply = q.last(K::ClientReply, c), *ownReply = ownLast(K::ClientReply),
                *notified = ownLast(K::ClientWatchEvent);
    const Answers recipes = aboutRecipes(q, c, false), renewal = aboutNewSession(q, c), session = aboutSession(q, c);
    const Answers ofReply = ownReply || recipes.empty() ? aboutReply(q, reply) : Answers();
    const bool isConnected = client.state() == Client::State::Connected;
    const bool hasFailed = reply && fields::Call{*reply}.error() == ErrorCode::ConnectionLoss;
    const bool isReplyNewest = hasFailed || isAfter(reply, q.last(K::ClientConnected, c));
    const bool isConnectionPoor =
        isConnected && (client.apiState() == ClientState::ReadOnly
                            ? !hasFailed
                            : !q.linked(c, client.server()) || (!reply && !q.workingLeaderOf(client.server())));

    // An answer has the urgency of its question, or the highest one whose condition holds.
    std::multimap<Urgency, Answer> ranked;
    const auto add = [&ranked](const Answers& answers, std::initializer_list<std::pair<Urgency, bool>> raises = {}) {
        Urgency raised = Background;
        for (const auto& [urgency, holds] : raises)
            if (holds) raised = std::min(raised, urgency);
        for (const Answer& answer : answers) ranked.emplace(std::min(raised, urgencyOf(answer)), answer);
    };
    add(aboutLookups(q, c));
    add(recipes, {{Recipe, true}});
    if (!renewal.empty() || !isSessionAlive(q, client.lastSession())) add(aboutEndedWatch(q, c, {}), {{Waiting, true}});
    add(aboutMissedChange(q, c), {{Waiting, true}});
    add(aboutQueuedEvent(q, c));
    add(aboutOpenRequest(q, c), {{OwnRequest, ownLast(K::ClientRequest) && !recipes.empty()}, {Waiting, true}});
    if (notified && reply) {
        const bool hasJustReadAgain =
            q.textOf(*reply) == q.textOf(*notified) && fields::Call{*reply}.op() == OpCode::GetData;
        add(aboutUnseenValue(q, *notified), {{Waiting, isConnected && hasJustReadAgain}});
    }
    if (isConnected && ownReply) add(aboutWatchNeverSet(q, c, q.textOf(*reply)), {{Waiting, true}});
    add(renewal + aboutSessionTimeout(q, c));
    add(aboutConnection(q, c), {{Stopped, client.state() == Client::State::AuthFailed},
                                {Overdue, isConnectionPoor && (!isAfter(notified, reply))}});
    if (notified)
        add(aboutSpentWatch(q, *notified) + aboutNotification(q, *notified), {{Newest, isAfter(notified, reply)}});
    for (const Answer& watch : aboutWatches(q, c)) add({watch}, {{Disconnected, watch.goal.kind != Goal::Kind::None}});
    if (isReplyNewest && !ownReply) add(aboutRecipes(q, c, true), {{Newest, true}});
    add(ofReply, {{Waiting, hasFailed && !isConnected}, {Newest, isReplyNewest && ownReply}});
    add(aboutRecipes(q, c, false, true) + aboutMissingWatch(q, c, ofReply));
    add(session, {{Stopped, !client.isAlive()}, {SessionTrouble, q.isFrozen(c)}});
    Answers answers;
    for (const auto& [urgency, answer] : ranked) answers += {answer};
    return answers;
}

/// A recipe's requests are means to its end, so the questions about the client cover those.
Answers aboutLastReply(const Explainer& q, ClientId c, const std::string& registry) {
    const Event* reply = q.last(K::ClientReply, c);
    const bool isOwn = !reply || !isOfRecipe(q.client(c), q.textOf(*reply));
    return aboutLookups(q, c, registry) + (isOwn ? aboutOpenRequest(q, c) + aboutReply(q, reply) : Answers());
}

/// Its own rule, or that of the decision that it belongs to, and the action from which it follows.
Answers aboutAnyEvent(const Explainer& q, const Event& e) {
    if (e.kind == K::Command) return q.answer(clauseOf(WhyHappened), fact(&e, Acted));
    const Event* root = q.among(e, [](const Event& one) { return one.kind == K::Command || isNoise(one); });
    Facts facts = decided(q.among(
        e, [&](const Event& one) { return one.rule != RuleId::None && one.actor == e.actor && one.time == e.time; }));
    if (const Event* cause = q.causeOf(e); facts.empty() && cause && cause->kind != K::Command)
        facts = fact(cause, Followed);
    return q.answer(clauseOf(WhyHappened), root && root->kind == K::Command ? facts + fact(root, Acted) : facts);
}

Answers aboutPacketEvent(const Explainer& q, const Event& e) {
    const Event* sent = q.among(e, ofKind(K::PacketSent));
    return sent && sent->message == e.message ? aboutMessage(q, *sent) : Answers();
}

/// The question about the thing that the event belongs to, if there is one.
Answers aboutThingOf(const Explainer& q, const Event& e) {
    const ClientId c = e.actor.client();
    const auto happened = [&q](const Facts& facts) {
        return facts.empty() ? Answers() : q.answer(clauseOf(WhyHappened), facts);
    };
    switch (e.kind) {
        case K::PacketSent:
        case K::PacketDelivered: return aboutPacketEvent(q, e);
        case K::VoteChanged: return aboutVoteEvent(q, e, e.actor.server());
        case K::SyncPlanned: return aboutSynchronization(q, &e);
        case K::LogTruncated:
        case K::SnapshotLoaded:
            return e.peer.isServer() ? aboutSynchronization(q, q.last(K::SyncPlanned, e.peer, &e, withPeer(e.actor)))
                                     : Answers();
        case K::StateChanged: return isLooking(e) ? happened(whyRoleEnded(q, &e)) : Answers();
        case K::QuorumLost:
            return happened(faultsOfQuorum(q, e.actor.server(), e).first(2) +
                            fact(&e, SteppedDown, e.actor, static_cast<int>(fields::Tally{e}.votes()),
                                 static_cast<int>(fields::Tally{e}.needed())));
        case K::ClientDisconnected:
        case K::ClientRefused: return happened(whyDisconnected(q, e));
        case K::ClientReply: return aboutReply(q, &e);
        case K::ClientWatchEvent: return aboutNotification(q, e);
        case K::ClientSessionExpired: return happened(whySessionEnded(q, c, fields::Session{e}.session()));
        case K::ClientRequest: {
            const std::deque<Client::Call>& sent = q.client(c).pending();
            return !sent.empty() && sent.front().body->xid == fields::Call{e}.xid() &&
                           fields::Call{e}.session() == q.client(c).session()
                       ? aboutOpenRequest(q, c)
                       : Answers();
        }
        default:
            return hasTrait(e.kind, trait::OfWrite) && e.rule == RuleId::None ? aboutWrite(q, Write(q, e)) : Answers();
    }
}

Answers aboutEvent(const Explainer& q, EventId id) {
    const Event* e = q.trace.find(id);
    if (!e) return id >= 0 && id < q.trace.size() ? q.answer(clauseOf(WhyHappened), {}) : Answers();
    Answers answers = aboutThingOf(q, *e);
    if (answers.empty()) answers = aboutAnyEvent(q, *e);
    return hasTrait(e->kind, trait::OfWrite) ? answers + aboutWrite(q, Write(q, *e)) : answers;
}

std::vector<Fact> mainFactsOf(const Answer& answer) {
    std::vector<Fact> facts = answer.facts;
    std::erase_if(facts, std::mem_fn(&Fact::isAttached));
    return facts;
}

Answers answersAbout(const Explainer& q, const Subject& subject) {
    using Kind = Subject::Kind;
    const ServerId s = subject.actor.server();
    const ClientId c = subject.actor.client();
    const auto isUnknown = [&q](ServerId one) { return one && !q.world.config().has(one); };
    if (isUnknown(s) || isUnknown(subject.other) || c.value > std::ssize(q.world.clients())) return {};
    switch (subject.kind) {
        case Kind::Ensemble: return aboutEnsemble(q);
        case Kind::Server: return s ? aboutServer(q, s) : Answers();
        case Kind::Client: return c ? aboutClient(q, c) : Answers();
        case Kind::Reply: return c ? aboutLastReply(q, c, subject.path) + aboutClient(q, c) : Answers();
        case Kind::Link: return s && subject.other && s != subject.other ? aboutLink(q, s, subject.other) : Answers();
        case Kind::Vote: return s && subject.other ? aboutBallot(q, s, subject.other) + aboutServer(q, s) : Answers();
        case Kind::Write:
            return aboutWrite(q, Write(q, subject.zxid, s), s, subject.other) + aboutStartOfEpoch(q, subject.zxid);
        case Kind::Znode:
            return aboutHolder(q, subject.path) + aboutZnode(q, s, subject.path) + aboutReaders(q, subject.path);
        case Kind::Waiter: return c ? aboutWaiter(q, c, subject.path) + aboutClient(q, c) : Answers();
        case Kind::Watch:
            return c ? aboutRecipeWatch(q, c, subject.path) + aboutWatch(q, c, subject.path) +
                           aboutZnode(q, q.client(c).server(), subject.path)
                     : Answers();
        case Kind::Eureka: return s ? aboutEureka(q, s) : Answers();
        case Kind::Snapshot: return s ? aboutSnapshot(q, s) + aboutServer(q, s) : Answers();
        case Kind::Lookups: return aboutScore(q, subject.lookups);
        case Kind::Event: return aboutEvent(q, subject.event);
    }
    return {};
}

}  // namespace
}  // namespace zab::why

namespace zab {

Subject subjectOfClause(const Clause& clause) {
    using Kind = Subject::Kind;
    if (clause.values.empty()) return {};
    const Clause::Value& first = clause.values.front();
    if (const auto* zxid = std::get_if<Zxid>(&first)) return {.kind = Kind::Write, .zxid = *zxid};
    if (const auto* servers = std::get_if<ServerSet>(&first)) return {Kind::Server, firstOf(*servers)};
    const auto* actor = std::get_if<ActorId>(&first);
    return actor ? Subject{actor->isServer() ? Kind::Server : Kind::Client, *actor} : Subject();
}

bool Answer::isGeneric() const {
    return std::ranges::all_of(facts, [](const Fact& one) {
        return one.clause.id == ClauseId::Unexplained || one.clause.id == ClauseId::Forgotten ||
               one.clause.id == ClauseId::Followed || one.clause.id == ClauseId::GivenAtStart;
    });
}

std::vector<ActorId> Answer::actors() const {
    std::vector<ActorId> named;
    const auto add = [&named](ActorId actor) {
        if (actor != ActorId() && std::ranges::count(named, actor) == 0) named.push_back(actor);
    };
    const auto addAll = [&add](const Clause& clause) {
        for (const Clause::Value& value : clause.values) {
            if (const auto* actor = std::get_if<ActorId>(&value)) add(*actor);
            if (const auto* servers = std::get_if<ServerSet>(&value)) servers->forEach(add);
        }
    };
    addAll(question);
    for (const Fact& one : facts) addAll(one.clause);
    return named;
}

std::vector<Answer> explain(const Lab& lab, const Subject& subject) {
    constexpr std::size_t kMostQuestions = 5;
    std::vector<Answer> answers;
    const why::Explainer q(lab);
    for (Answer& one : why::answersAbout(q, subject)) {
        why::bringUpToDate(q, one);
        if (!why::leaveOutHistory(q, one)) continue;
        // A further question is offered only if it has a real answer of its own.
        const bool isNews = !one.isGeneric() && std::ranges::none_of(answers, [&one](const Answer& known) {
            return why::mainFactsOf(known) == why::mainFactsOf(one) &&
                   (known.goal.kind != Goal::Kind::None || one.goal.kind == Goal::Kind::None);
        });
        if (answers.empty()) one.isHidden = false;
        if (answers.empty() || (isNews && answers.size() < kMostQuestions)) answers.push_back(std::move(one));
    }
    return answers;
}

bool isPathOfRun(const Lab& lab, const std::string& path) {
    const why::Explainer q(lab);
    const auto hasIt = [&](ServerId s) { return q.server(s).tree().find(path) != nullptr; };
    const auto createsIt = [&path](Zxid zxid) { return bodyOf(*madeTxn(zxid)).path() == path; };
    for (const auto& [server, disk] : lab.scenario().disks)
        for (const std::vector<Zxid>& file : disk.log)
            if (std::ranges::any_of(file, createsIt)) return true;
    return any(serversWith(q.all, hasIt)) || why::lastMultiWith(q, path) ||
           q.trace.newest({{EventKind::ClientRequest, EventKind::ClientReply}}, q.withText(path)) ||
           why::lastCommitted(q, {}, Zxid{INT64_MAX}, changing(path));
}

}  // namespace zab
