// SPDX-License-Identifier: GPL-3.0-or-later
// Why it is or is not a client's turn in a recipe, and why a lookup of a service came out as it did.
#include "engine/simulator/verdicts/tracked_items.h"
#include "engine/teaching/explain/questions.h"

#include <algorithm>
#include <charconv>

namespace zab::why {
namespace {

/// The znodes that the part has to wait for, the first in line first. A reader waits only for writers.
std::vector<std::string> znodesAhead(const DataTree& tree, const RecipePart& part) {
    std::vector<std::string> ahead = tree.childPaths(part.path);
    std::erase_if(ahead, [&part](const std::string& child) {
        const int number = sequenceNumberOf(child);
        const bool isShared = part.role == RecipeRole::Read && child.find("__WRIT__") == std::string::npos &&
                              child.find("__lock__") == std::string::npos;
        return number < 0 || number >= part.number || isShared;
    });
    std::ranges::sort(ahead, {}, sequenceNumberOf);
    return ahead;
}

const Event* lastRuleAt(const Explainer& q, ActorId c, const std::string& path, EventId before) {
    return q.trace.newest({{K::Decided, K::RecipeCreated, K::RecipeWaits, K::RecipeAcquired, K::RecipeUnsure,
                            K::RecipeReleased, K::RecipeLost},
                           c,
                           before},
                          [&](const Event& e) { return e.rule != RuleId::None && q.textOf(e) == path; });
}

const Event* lastInPart(const Explainer& q, EventKind kind, ClientId c, const RecipePart& part) {
    return q.last(kind, c, nullptr, q.withText(part.path));
}

Facts lastDecisionAt(const Explainer& q, ClientId c, const std::string& path) {
    const Event* decision = lastRuleAt(q, c, path, INT64_MAX);
    if (!decision) return {};
    const Event* end = q.trace.newest({{K::RecipeEnded}, c, INT64_MAX, decision->id}, q.withText(path));
    if (end && end->rule != RuleId::None) return decided(end);
    const Event* request = decision->kind == K::RecipeLost ? q.last(K::ClientRequest, c, decision) : nullptr;
    const bool hasClosed = request && fields::Call{*request}.op() == OpCode::CloseSession;
    const Facts ended = hasClosed ? whySessionEnded(q, c, fields::Call{*request}.session()) : Facts();
    const Facts closed = ended.has(ClosedItself) ? ended : Facts();
    return closed.attached() + decided(decision) + (end ? departureIn(q, *end).attached() : Facts());
}

Facts whyRecipeWaits(const Explainer& q, ClientId c) {
    if (!troubleOf(q, c).empty() && q.client(c).state() != Client::State::Connected) return whyNotConnected(q, c);
    return troubleOf(q, c) + Facts(aboutQueuedEvent(q, c) + aboutOpenRequest(q, c));
}

Facts whyBehindInLine(const Explainer& q, ClientId c, const RecipePart& part, const std::vector<std::string>& ahead,
                      ClientId holder, SessionId session) {
    const Event* waits = lastInPart(q, K::RecipeWaits, c, part);
    const int own = static_cast<int>(part.number);
    const Facts behind = ahead.size() == 1 ? fact(waits, BehindInLine, c, own, holder, sequenceNumberOf(ahead.front()))
                                           : fact(waits, BehindSeveral, c, own, static_cast<int>(ahead.size()), holder);
    if (q.client(holder).lastSession() != session) return behind + fact(BelongsToOldSession, ahead.front(), holder);
    const Facts trouble = troubleOf(q, holder).first(), left = q.sessionTimeoutOf(holder);
    const Client& other = q.client(holder);
    const std::optional<Clause> blocker = blockerOfLine(part.path, q);
    const ClauseId stays = blocker == clauseOf(OrphanIsFirst, holder, part.path) ? HasOrphan : HasNotLeft;
    if (!isSessionDoomed(q, holder))
        return behind + (other.outstanding() > 0 && other.lastCall().op() == OpCode::Delete
                             ? Facts(aboutOpenRequest(q, holder))
                             : fact(stays, holder, part.path));
    return behind + (left.empty() ? whySessionLasts(q, holder) : trouble + left);
}

/// Why the znode that the holder had waited for is gone. Nothing if it did not have to wait.
Facts whyLineMoved(const Explainer& q, const RecipePart& part, const Event* acquired) {
    const Event* seen = acquired ? q.last(K::ClientReply, acquired->actor, acquired) : nullptr;
    const TxnRef gone = !seen ? nullptr : lastCommitted(q, part.token, fields::Call{*seen}.zxid(), [&](const Txn& txn) {
        return changesAny(txn, [&part](std::string_view path, ZnodeEdit edit) {
            return edit == ZnodeEdit::Deleted && parentPath(path) == part.path && sequenceNumberOf(path) < part.number;
        });
    });
    if (!gone) return {};
    const ClientId before = bodyOf(*gone).op() == OpCode::CloseSession ? q.ownerOf(gone->session) : ClientId();
    return before ? whySessionEnded(q, before, gone->session) : Write(q, gone).origin(q);
}

/// A server without a leader may lack the client's znode, or have a change to the line that is not committed.
bool knowsLine(const Explainer& q, ServerId s, const RecipePart& part) {
    const Znode* parent = q.workingLeader ? nullptr : q.server(s).tree().find(part.path);
    const Write change(q, parent ? parent->pzxid : Zxid(), s);
    return q.server(s).applied() >= part.token && (!change || change.isCommitted);
}

Answers aboutPlaceInLine(const Explainer& q, ClientId c, const RecipePart& part, const DataTree& tree) {
    const bool isHolding = part.state == RecipeState::Holding;
    Goal goal{Goal::Kind::Acquire, c, {}, part.path};
    const Clause notItsTurn = clauseOf(WhyNotItsTurn, c, part.path);
    if (!tree.find(part.znode)) {
        const Facts ended = isSessionAlive(q, part.session) ? Facts() : whySessionEnded(q, c, part.session).first(2);
        Facts gone = ended.empty() ? fact(ZnodeIsGone, c, part.path) : ended;
        if (q.client(c).lastSession() != part.session) gone = fact(UsedOldSession, c, part.path) + gone.last(1);
        const bool isUntold = !ended.empty() && q.client(c).isAlive() && !q.client(c).isClosing() &&
                              q.client(c).session() == part.session;
        if (isHolding)
            return q.answer(clauseOf(WhyStillBelieves, c, part.path),
                            gone + (isUntold ? whyUnaware(q, c) : fact(HasNotNoticed, c)),
                            isUntold ? Goal{Goal::Kind::Learn, c} : Goal());
        return q.answer(notItsTurn, gone + whyRecipeWaits(q, c), goal);
    }
    const std::vector<std::string> ahead = znodesAhead(tree, part);
    if (isHolding) {
        const bool isFirst = ahead.empty() && part.role != RecipeRole::Read;
        const Facts first = isFirst ? fact(lastInPart(q, K::RecipeAcquired, c, part), FirstInLine, c, part.path,
                                           static_cast<int>(part.number))
                                    : lastDecisionAt(q, c, part.path);
        const Facts risk = troubleOf(q, c).first() + q.sessionTimeoutOf(c);
        const Facts moved =
            isFirst && risk.empty() ? whyLineMoved(q, part, lastInPart(q, K::RecipeAcquired, c, part)) : Facts();
        return q.answer(clauseOf(WhyHolds, c, part.path), moved.first(2) + first + risk);
    }
    if (ahead.empty()) {
        const Event* last = q.trace.newest({{K::RecipeCreated, K::RecipeAcquired}, c},
                                           [&](const Event& e) { return q.textOf(e).starts_with(part.path); });
        const bool wasHolding = last && last->kind == K::RecipeAcquired;
        return q.answer(
            wasHolding ? clauseOf(WhyUnsureOfTurn, c, part.path) : notItsTurn,
            (wasHolding ? lastDecisionAt(q, c, part.path) : fact(FirstButUntold, c, part.path)) + whyRecipeWaits(q, c),
            goal);
    }
    const SessionId session = tree.find(ahead.front())->ephemeralOwner;
    const ClientId holder = q.ownerOf(session);
    goal.other = holder;
    return q.answer(notItsTurn,
                    holder ? whyBehindInLine(q, c, part, ahead, holder, session) : lastDecisionAt(q, c, part.path),
                    goal);
}

/// Why a registry still has an instance whose process has ended.
Facts whyStillListed(const Explainer& q, Registry registry, const std::string& address, const Event& answered) {
    const Event* ended =
        q.last(K::ServiceEnded, {}, &answered, [&](const Event& e) { return q.textOf(e).ends_with(' ' + address); });
    if (!ended) return {};
    Facts gone = fact(ended, ProviderIsGone, ended->actor, address);
    if (registry != Registry::Eureka)
        return gone + (q.crashOf(ended->actor.client(), &answered) ? fact(ListedUntilExpiry) : Facts()) +
               q.sessionTimeoutOf(ended->actor.client());
    const CapView cap = q.lab.view().cap;
    const CapClientView* client = findBy(cap.clients, answered.actor.client(), &CapClientView::id);
    const CapServerView* server = client ? findBy(cap.servers, client->eurekaServer, &CapServerView::id) : nullptr;
    const CapLeaseView* lease = server ? findBy(server->leases, address, &CapLeaseView::instance) : nullptr;
    if (!lease) return gone;
    if (lease->expiry > q.world.now())
        return gone + fact(LeaseLeft, server->id, address, lease->expiry - q.world.now());
    return server->selfPreserving ? gone + fact(SelfPreserving, server->id) : gone;
}

Facts factOfLookups(const LookupTally::Count& count) {
    const auto lookups = static_cast<int>(count.lookups);
    switch (count.kind) {
        case LookupKind::Fresh: return fact(ListsFresh, lookups);
        case LookupKind::NotExpired: return fact(ListsNotExpired, lookups);
        case LookupKind::NotRegistered: return fact(ListsNotRegistered, lookups);
        case LookupKind::CutOff: return fact(ListsCutOff, lookups);
        case LookupKind::OldCopy: return fact(ListsOldCopy, lookups);
        case LookupKind::Disputed: return fact(ListsDisputed, lookups);
        case LookupKind::Refused: return fact(ListsRefused, lookups);
    }
    return {};
}

Facts whyLookupEnded(const Explainer& q, ClientId c, Registry registry, const LookupAnswer& answer) {
    const auto ofLookup = [&](const Event& e) { return fields::Lookup{e}.number() == answer.lookup; };
    const Event* e = q.trace.newest({{K::LookupAnswered, K::LookupRefused}, c}, ofLookup);
    if (!e) return {};
    if (!answer.instances) {
        const Event* lost = registry == Registry::Eureka ? nullptr : q.last(K::ClientDisconnected, c, e);
        return decided(e) + (lost ? whyDisconnected(q, *lost) : q.faultsBefore(*e, c, q.all, nullptr));
    }
    const auto gone = std::ranges::find(*answer.instances, JudgedInstance::Verdict::Gone, &JudgedInstance::verdict);
    const Facts listed = gone == answer.instances->end() ? Facts() : whyStillListed(q, registry, gone->address, *e);
    if (!listed.empty()) return listed.all().size() > 1 ? listed : listed + decided(e);
    const Facts faults = answer.outcome == LookupOutcome::Stale ? q.faultsBefore(*e, c, q.all, nullptr) : Facts();
    return decided(e) + decided(q.last(K::LookupJudged, c, nullptr, ofLookup)) + faults;
}

}  // namespace

Facts departureIn(const Explainer& q, const Event& e) {
    const Event* before =
        e.kind == K::RecipeEnded && e.rule == RuleId::None ? lastRuleAt(q, e.actor, q.textOf(e), e.id) : nullptr;
    if (!before) return {};
    const auto isThere = [&e](const Event& one) { return one.text == e.text; };
    if (q.trace.newest({{K::RecipeWaits}, e.actor, e.id, before->id}, isThere))
        return fact(&e, LeftLine, e.actor, q.textOf(e));
    const Event* joined = q.trace.newest({{K::RecipeAsked, K::RecipeAcquired}, e.actor, e.id}, isThere);
    const bool wasMember = joined && (joined->rule == RuleId::MemberIsIn || joined->rule == RuleId::ServiceRegistered);
    return wasMember ? fact(&e, LeftGroup, e.actor, q.textOf(e)) : Facts();
}

int sequenceNumberOf(std::string_view name) {
    constexpr std::size_t kDigits = 10;
    int number = -1;
    const char* end = name.data() + name.size();
    return name.size() >= kDigits && std::from_chars(end - kDigits, end, number).ptr == end ? number : -1;
}

Answers aboutWaiter(const Explainer& q, ClientId c, const std::string& path) {
    const RecipePart* part = q.client(c).recipes().find(path);
    const ServerId s = q.reference();
    if (!part) {  // a real client's, or that of a process that has ended
        for (const std::string& znode :
             s ? q.server(s).tree().ephemeralsOf(q.client(c).lastSession()) : std::vector<std::string>())
            if (parentPath(znode) == path) return aboutZnode(q, s, znode);
        return {};
    }
    const bool isOver = part->state == RecipeState::Done || part->state == RecipeState::Lost;
    if (isChain(part->kind) && !isOver && s && !part->znode.empty() && knowsLine(q, s, *part))
        return aboutPlaceInLine(q, c, *part, q.server(s).tree());
    // No running server knows the line, so the outage is all there is to explain.
    if (isChain(part->kind) && !isOver && !part->znode.empty() && q.client(c).state() != Client::State::Connected)
        return aboutConnection(q, c);
    if (isChain(part->kind) && !isOver && part->state != RecipeState::Holding)
        return q.answer(clauseOf(WhyNotItsTurn, c, path),
                        (part->znode.empty() ? fact(NotInLineYet, c, path) : Facts()) + whyRecipeWaits(q, c),
                        {Goal::Kind::Acquire, c, {}, path});
    if (isChain(part->kind) && part->state == RecipeState::Lost && part->number < 0)
        return q.answer(clauseOf(WhyNotItsTurn, c, path), fact(q.last(K::RecipeLost, c), NeverInLine, c, path) +
                                                              troubleOf(q, c).first() + lastDecisionAt(q, c, path));
    const Facts waits = part->state == RecipeState::Done ? Facts() : whyRecipeWaits(q, c);
    const bool isGone = !isOver && !part->znode.empty() && q.workingLeader &&
                        q.server(s).applied() >= q.client(c).lastZxid() && !q.server(s).tree().find(part->znode);
    const Facts gone = isGone ? fact(ZnodeIsGone, c, path).attached() : Facts();
    return q.answer(clauseOf(WhyPart, c, path), lastDecisionAt(q, c, path) + gone + waits);
}

bool isOfRecipe(const Client& client, std::string_view path) {
    for (std::size_t i = 0; i < client.recipes().size(); ++i) {
        const std::string& own = client.recipes().part(i).path;
        if (path == own || path.starts_with(own + '/')) return true;
    }
    return false;
}

Answers aboutRecipeWatch(const Explainer& q, ClientId c, const std::string& path) {
    const RecipePart* part = q.client(c).recipes().find(path);
    const int number = part && isChain(part->kind) ? sequenceNumberOf(part->watches) : -1;
    const Answers watch = number >= 0 && number < part->number
                              ? q.answer(clauseOf(WhyWatches, c),
                                         fact(lastInPart(q, K::RecipeWaits, c, *part), WatchesPredecessor, c, number))
                              : Answers();
    return part ? watch + aboutWaiter(q, c, path) : watch;
}

Answers aboutLookups(const Explainer& q, ClientId c, std::string_view first) {
    Answers answers;
    for (const Registry registry : {Registry::Eureka, Registry::ZooKeeperCache, Registry::ZooKeeper}) {
        const LookupAnswer* answer = q.lab.services().lastAnswer(c, static_cast<std::int32_t>(registry));
        if (!answer) continue;
        const Answers one = q.answer(clauseOf(WhyLookup, c, std::string(registryTitle(registry))),
                                     whyLookupEnded(q, c, registry, *answer));
        const bool comesFirst =
            first.empty() ? answer->outcome != LookupOutcome::Fresh : first == registryName(registry);
        answers = comesFirst ? one + answers : answers + one;
    }
    return answers;
}

Answers aboutScore(const Explainer& q, LookupShare share) {
    const LookupTally* tally = q.lab.services().score().of(share.side, share.registry);
    if (!tally) return {};
    Facts facts;
    for (const LookupTally::Count& count : tally->counts)
        if (gradeOf(count.kind) == gradeOf(share.kind)) facts += factOfLookups(count);
    if (facts.empty()) return {};
    const std::string registry(registryTitle(static_cast<Registry>(share.registry)));
    return q.answer(clauseOf(WhyLookups, registry), facts);
}

Answers aboutEureka(const Explainer& q, ServerId s) {
    const CapView cap = q.lab.view().cap;
    const CapServerView* server = findBy(cap.servers, s, &CapServerView::id);
    if (!server) return {};
    if (!server->eureka) return q.answer(clauseOf(WhyListed, s), fact(EurekaIsDown, s));
    const Facts leases = server->selfPreserving ? fact(SelfPreserving, s)
                                                : fact(HoldsLeases, s, static_cast<int>(server->leases.size()));
    return q.answer(clauseOf(WhyListed, s), fact(EurekaHasNoLeader) + leases + q.cutOff(s, q.all));
}

}  // namespace zab::why
