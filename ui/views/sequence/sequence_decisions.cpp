// SPDX-License-Identifier: GPL-3.0-or-later
// The marks for single rules, for recipes and for lookups.
#include "engine/simulator/lookup/consumer.h"
#include "engine/simulator/trace/event_fields.h"
#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/views/sequence/sequence_reader.h"
#include "ui/words/text/event_text.h"

namespace zab {
namespace {

struct RuleMark {
    RuleId rule;
    SequenceColumn::Role role;
    SequenceDepth depth;
    const char* label;  ///< %1 is the event's peer
};

/// The turning points of a story that no arrow and no band shows. Returns nullptr for any other rule.
const RuleMark* ruleMarkOf(RuleId rule) {
    using enum RuleId;
    using enum SequenceColumn::Role;
    using enum SequenceDepth;
    static constexpr RuleMark kMarks[] = {
        {LeaderReadTimeout, Wait, Summary, QT_TRANSLATE_NOOP("ViewText", "timeout")},
        {JoinTimeout, Wait, Summary, QT_TRANSLATE_NOOP("ViewText", "timeout")},
        {QuorumLostStepsDown, Wait, Outline, QT_TRANSLATE_NOOP("ViewText", "no quorum: steps down")},
        {LeaderQuitsWaiting, Wait, Summary, QT_TRANSLATE_NOOP("ViewText", "no quorum: steps down")},
        {CounterRollover, Wait, Outline, QT_TRANSLATE_NOOP("ViewText", "out of zxids: steps down")},
        {ConnectGivenUp, Wait, Brief, QT_TRANSLATE_NOOP("ViewText", "cannot reach the leader")},
        {EpochSmallerRefused, Loss, Summary, QT_TRANSLATE_NOOP("ViewText", "refuses an older epoch")},
        {AckEpochMoreRecent, Loss, Summary, QT_TRANSLATE_NOOP("ViewText", "drops %1")},
        {LearnerSyncLimit, Wait, Brief, QT_TRANSLATE_NOOP("ViewText", "drops %1")},
        {LearnerReadTimeout, Wait, Brief, QT_TRANSLATE_NOOP("ViewText", "drops %1")},
        {StartTornRecord, Loss, Summary, QT_TRANSLATE_NOOP("ViewText", "skips a torn log entry")},
        {SyncThreadEnds, Loss, Outline, QT_TRANSLATE_NOOP("ViewText", "cannot write its log")},
        {LearnerLogRefused, Loss, Summary, QT_TRANSLATE_NOOP("ViewText", "cannot write its log")},
        {EpochRefused, Loss, Summary, QT_TRANSLATE_NOOP("ViewText", "cannot store the epoch")},
        {UpToDateServes, Gain, Full, QT_TRANSLATE_NOOP("ViewText", "starts serving")},
        {ReadOnlyServes, Step, Outline, QT_TRANSLATE_NOOP("ViewText", "read-only")},
        {ListInForce, Step, Summary, QT_TRANSLATE_NOOP("ViewText", "new membership")},
        {ListChangesRole, Step, Summary, QT_TRANSLATE_NOOP("ViewText", "new leader or role")},
        {LeaderHandsOver, Step, Summary, QT_TRANSLATE_NOOP("ViewText", "names its successor")},
        {DesignatedWithoutElection, Step, Summary, QT_TRANSLATE_NOOP("ViewText", "no election needed")},
        {ClientAheadRefused, Loss, Outline, QT_TRANSLATE_NOOP("ViewText", "behind %1: refuses it")},
        {ConnectionRefusedOnCommand, Loss, Summary, QT_TRANSLATE_NOOP("ViewText", "refused by %1")},
        {RequestTooLarge, Loss, Outline, QT_TRANSLATE_NOOP("ViewText", "request too large")},
        {SessionMovedRefused, Loss, Summary, QT_TRANSLATE_NOOP("ViewText", "the session has moved")},
        {SessionsRestarted, Wait, Full, QT_TRANSLATE_NOOP("ViewText", "restarts session timeouts")},
        {ClientHeardNothing, Wait, Brief, QT_TRANSLATE_NOOP("ViewText", "timeout")},
        {KazooPingUnanswered, Wait, Brief, QT_TRANSLATE_NOOP("ViewText", "timeout")},
        {CuratorEndsSession, Loss, Summary, QT_TRANSLATE_NOOP("ViewText", "gives up its session")},
        {ContainerIsEmpty, Step, Outline, QT_TRANSLATE_NOOP("ViewText", "deletes an empty container")},
        {TtlIsOver, Step, Outline, QT_TRANSLATE_NOOP("ViewText", "a znode's TTL is over")},
        {ClientKeepsNoWatch, Loss, Summary, QT_TRANSLATE_NOOP("ViewText", "no watch set")},
        {WatchNotPermitted, Loss, Outline, QT_TRANSLATE_NOOP("ViewText", "not allowed to notify")},
        {ClientSendsWatches, Step, Brief, QT_TRANSLATE_NOOP("ViewText", "resends its watches")},
        {RecipeTwinAppears, Step, Summary, QT_TRANSLATE_NOOP("ViewText", "deletes its duplicate")},
        {RecipeCannotCreate, Loss, Outline, QT_TRANSLATE_NOOP("ViewText", "cannot create its znode")},
        {RecipeFindsOwnZnode, Gain, Summary, QT_TRANSLATE_NOOP("ViewText", "finds its own znode")},
        {RecipeFindsNoZnode, Step, Summary, QT_TRANSLATE_NOOP("ViewText", "starts over")},
        {RecipeFindsOldZnode, Step, Summary, QT_TRANSLATE_NOOP("ViewText", "finds its old znode")},
        {RecipeBeginsAgain, Step, Summary, QT_TRANSLATE_NOOP("ViewText", "starts over")},
        {LockPredecessorGone, Step, Brief, QT_TRANSLATE_NOOP("ViewText", "looks again")},
        {LockReadsAgain, Step, Brief, QT_TRANSLATE_NOOP("ViewText", "looks again")},
        {RecipeReadsAgain, Step, Brief, QT_TRANSLATE_NOOP("ViewText", "looks again")},
        {LockZnodeVanished, Loss, Outline, QT_TRANSLATE_NOOP("ViewText", "its znode is gone")},
        {QueueOffered, Gain, Outline, QT_TRANSLATE_NOOP("ViewText", "adds an element")},
        {QueueTaken, Gain, Outline, QT_TRANSLATE_NOOP("ViewText", "takes an element")},
        {FencingAccepts, Gain, Outline, QT_TRANSLATE_NOOP("ViewText", "token accepted")},
        {FencingRejects, Loss, Outline, QT_TRANSLATE_NOOP("ViewText", "token rejected")},
        {FencingNotAsked, Step, Outline, QT_TRANSLATE_NOOP("ViewText", "token not checked")},
        {InstanceGone, Loss, Brief, QT_TRANSLATE_NOOP("ViewText", "calls a crashed instance")},
    };
    const RuleMark* found = std::ranges::find(kMarks, rule, &RuleMark::rule);
    return found == std::end(kMarks) ? nullptr : found;
}

const char* iconOfDecision(SequenceColumn::Role role) {
    switch (role) {
        case SequenceColumn::Role::Gain: return "check";
        case SequenceColumn::Role::Wait: return "timeout";
        case SequenceColumn::Role::Loss: return "warning";
        default: return "inspect";
    }
}

/// The sequence numbers of a client in a lock's line.
struct PlaceInLine : fields::Reader<EventKind::RecipeCreated, EventKind::RecipeWaits> {
    std::int64_t own() const { return at(1); }
    std::int64_t watched() const { return at(2); }
};

bool changesRecipeState(EventKind kind) {
    switch (kind) {
        case EventKind::RecipeAsked:
        case EventKind::RecipeCreated:
        case EventKind::RecipeWaits:
        case EventKind::RecipeAcquired:
        case EventKind::RecipeUnsure:
        case EventKind::RecipeReleased:
        case EventKind::RecipeLost:
        case EventKind::RecipeEnded: return true;
        default: return false;
    }
}

}  // namespace

bool hasSequenceMark(RuleId rule) { return ruleMarkOf(rule) != nullptr; }

void SequenceReader::takeRule(const Event& e) {
    const bool isEnd = e.kind == EventKind::ServerExited || e.kind == EventKind::ServerRefused;
    const RuleMark* mark = e.rule == RuleId::None || e.id < m_start || isEnd ? nullptr : ruleMarkOf(e.rule);
    if (!mark) return;
    const bool hasSessions = !m_in.cluster.experiment.participants.clients.empty() && fields::all(e).front() > 0;
    if (e.rule == RuleId::SessionsRestarted && !hasSessions) return;
    const ActorId client = e.actor.isClient() ? e.actor : e.peer;
    const bool namesZnode = m_in.trace.text(e.text).starts_with('/');
    if (client.isClient() && (isOfTraffic(client) || !(namesZnode ? isAboutParticipants(e) : isParticipant(client))))
        return;
    // A client retries until something changes, and so does a server whose disk is full.
    const bool isRetried = mark->role == Role::Loss || (mark->role == Role::Wait && client.isClient());
    if (isRetried && !m_told.insert({e.rule, e.actor, e.peer}).second) return;
    const bool namesPeer = std::string_view(mark->label).find('%') != std::string_view::npos;
    const QString label = ViewText::tr(mark->label);
    Column like{mark->role,
                client.isClient() ? Chapter::Clients : Chapter::None,
                namesPeer ? label.arg(actorText(e.peer, m_in.cluster.myIds)) : label,
                {static_cast<std::int64_t>(e.rule), namesPeer ? e.peer.value : 0},
                mark->depth,
                iconOfDecision(mark->role)};
    addMark(std::move(like), e, e.actor, mark->role == Role::Wait ? sec(1) : m_story.together);
}

void SequenceReader::takeRecipe(const Event& e) {
    if (!changesRecipeState(e.kind) || isOfTraffic(e.actor)) return;
    if (e.kind == EventKind::RecipeCreated) m_places[{e.text, PlaceInLine{{e}}.own()}] = e.actor;
    const std::string& path = m_in.trace.text(e.text);
    const RecipeView* recipe = recipeIn(m_in.cluster, path);
    const bool isLine = recipe && isChain(recipe->kind);
    if ((!isAboutParticipants(e) && !changesHands(e, isLine)) || ruleMarkOf(e.rule)) return;
    const QString name = shortPathWord(path);
    const auto mark = [&](Role role, const QString& words, const char* icon, ActorId other = {}) {
        addMark({role, Chapter::Clients, words, {e.text, other.value}, Depth::Outline, icon}, e, e.actor);
    };
    if (e.kind == EventKind::RecipeWaits && isOfCrowd(e.actor)) {
        addMark({Role::Wait,
                 Chapter::Clients,
                 ViewText::tr("waiting for %1").arg(name),
                 {e.text, 0, 1},
                 Depth::Outline,
                 "queue"},
                e, e.actor, sec(1));
    } else if (e.kind == EventKind::RecipeWaits) {
        const ActorId ahead = isLine ? m_places[{e.text, PlaceInLine{{e}}.watched()}] : ActorId();
        mark(Role::Wait,
             ahead.isClient() ? ViewText::tr("behind %1 for %2").arg(actorText(ahead.client()), name)
                              : ViewText::tr("waits for %1").arg(name),
             "queue", ahead);
    }
    if (e.kind == EventKind::RecipeAcquired) {
        const bool isBarrier =
            recipe && (recipe->kind == RecipeKind::Barrier || recipe->kind == RecipeKind::DoubleBarrier);
        if (isLine) mark(Role::Gain, ViewText::tr("holds %1").arg(name), "key");
        else mark(Role::Gain, (isBarrier ? ViewText::tr("passes %1") : ViewText::tr("joins %1")).arg(name), "check");
    }
    if (e.kind == EventKind::RecipeUnsure && isLine) mark(Role::Wait, ViewText::tr("unsure of %1").arg(name), "why");
    if (e.kind == EventKind::RecipeReleased) mark(Role::Step, ViewText::tr("leaves %1").arg(name), "key");
    if (e.kind == EventKind::RecipeLost) mark(Role::Loss, ViewText::tr("loses %1").arg(name), "key");
}

// A lookup that repeats by itself is drawn only when it comes out differently.
void SequenceReader::takeLookup(const Event& e) {
    if (e.kind == EventKind::LookupStarted) m_lookups[{e.actor, fields::Lookup{e}.number()}] = &e;
    if (e.kind != EventKind::LookupJudged && e.kind != EventKind::LookupRefused) return;
    const auto open = m_lookups.extract({e.actor, fields::Lookup{e}.number()});
    if (open.empty()) return;
    const Event& started = *open.mapped();
    const std::int64_t number = fields::Lookup{started}.registry();
    const auto registry = static_cast<Registry>(number);
    Column like{Role::Gain, Chapter::Clients, ViewText::tr("correct list"), {number, 0}, Depth::Summary, "check"};
    const auto become = [&](Role role, const QString& words, std::int64_t value) {
        like = {
            role, Chapter::Clients, words, {number, value}, Depth::Outline, role == Role::Loss ? "close" : "warning"};
    };
    if (e.kind == EventKind::LookupRefused) {
        become(Role::Loss, ViewText::tr("no reply"), 1);
    } else if (e.rule == RuleId::LookupStale) {
        // A ZooKeeper server's list can be the newest there is, and still differ from what the client can reach.
        if (registry != Registry::ZooKeeper) become(Role::Wait, ViewText::tr("old list"), 2);
        else if (fields::StaleList{e}.gone() > 0) become(Role::Wait, ViewText::tr("lists a lost instance"), 3);
        else become(Role::Wait, ViewText::tr("lacks an instance"), 4);
    }
    const bool isAsked = m_in.trace.roleOf(started.cause) == CommandRole::Request;
    Column::Values& before = m_listed.try_emplace({e.actor, number}, Column::Values{number, 0}).first->second;
    if (std::exchange(before, like.values) == like.values && !isAsked) return;
    like.label = ViewText::tr("%1: %2").arg(QString::fromUtf8(registryTitle(registry)), like.label);
    addMark(std::move(like), e, e.actor, sec(1));
}

}  // namespace zab
