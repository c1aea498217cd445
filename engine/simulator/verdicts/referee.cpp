// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/referee.h"

#include "engine/core/base/one_of.h"
#include "engine/simulator/verdicts/cases.h"

#include <algorithm>
#include <map>

namespace zab {

/// The open cases.
struct Docket {
    struct Entry {
        verdicts::AnyCase matter;
        std::vector<EventId> actions;
        verdicts::Ruling::State state = verdicts::Ruling::State::Playing;
        std::optional<Clause> told = {};  ///< what a verdict has last said of it
        EventId toldAfter = kNoEvent;     ///< the newest action at that time
        bool wasStuck = false;
    };
    std::vector<Entry> entries;  ///< a FaultCase is the first
    verdicts::Record record;
    EventId lastFault = kNoEvent, lastAction = kNoEvent;
    bool isRepair = false;  ///< the last action may free a stuck request, which is then what the user waits for
    SimTime waitsSince;
};

namespace verdicts {
namespace {

/// Bounds the work per step. Only a script opens more at once, and then the oldest go without a verdict.
constexpr std::size_t kMostCases = 32;
constexpr std::size_t kMostClauses = 3;

/// These change who serves.
bool changesRoles(EventKind kind) {
    return kind == EventKind::StateChanged || kind == EventKind::ServerExited || kind == EventKind::ServerServing ||
           kind == EventKind::LeaderEstablished;
}

/// These may move a case that has been parked.
bool wakesCases(EventKind kind) {
    return kind == EventKind::ProposalMade || kind == EventKind::ClientReply || kind == EventKind::ClientConnected ||
           kind == EventKind::ClientSessionExpired;
}

/// TCP's retries and the election's backoff can take longer than any timeout in zoo.cfg.
SimTime patienceOf(const World& world) {
    return std::max({sec(100), world.config().initTimeout() * 3, world.config().maxSession() * 2});
}

bool hasFault(const Docket& docket) {
    return !docket.entries.empty() && std::holds_alternative<FaultCase>(docket.entries.front().matter) &&
           docket.entries.front().state != Ruling::State::Closed;
}

void openCase(Docket& docket, AnyCase matter, EventId action) {
    std::vector<Docket::Entry>& entries = docket.entries;
    const auto* fault = std::get_if<FaultCase>(&matter);
    const auto* session = std::get_if<SessionCase>(&matter);
    if (fault) docket.lastFault = action;
    for (Docket::Entry& entry : entries) {
        auto* openFault = std::get_if<FaultCase>(&entry.matter);
        const auto* openSession = std::get_if<SessionCase>(&entry.matter);
        if (fault && openFault) openFault->add(*fault);
        else if (!session || !openSession || !openSession->isSame(*session)) continue;
        entry.actions.push_back(action);
        entry.told.reset();
        return;
    }
    if (entries.size() >= kMostCases) {
        const auto parked = std::ranges::find(entries, Ruling::State::Parked, &Docket::Entry::state);
        entries.erase(parked != entries.end() ? parked : entries.begin() + 1);
    }
    const auto place = fault ? entries.begin() : entries.end();
    entries.insert(place, {std::move(matter), {action}});
}

/// A partition has a second outcome if it strands the owner of an ephemeral znode.
void followStranded(Docket& docket, const Hearing& h, EventId action) {
    if (!h.workingLeader) return;
    const DataTree& tree = h.world.host(h.workingLeader).server.tree();
    const ServerSet able = h.able();
    for (const auto& host : h.world.clients()) {
        const Client& c = host->client;
        if (!any(h.linkedWith(c.id(), able)) && !tree.ephemeralsOf(c.lastSession()).empty())
            openCase(docket, SessionCase(c.id(), h, c.lastSession()), action);
    }
}

/// A session can also expire as a side effect, such as when its client sits on a follower that is cut off.
void followExpiry(Docket& docket, const Event& e, const Hearing& h) {
    const SessionId session = fields::Session{e}.session();
    if (e.actor != ActorId(h.workingLeader) ||
        h.world.host(h.workingLeader).server.tree().ephemeralsOf(session).empty())
        return;
    for (const auto& host : h.world.clients()) {
        if (host->client.lastSession() != session || host->client.isReal()) continue;
        const SessionCase matter(host->client.id(), h, session);
        const bool isOpen = std::ranges::any_of(docket.entries, [&](const Docket::Entry& entry) {
            const auto* open = std::get_if<SessionCase>(&entry.matter);
            return open && open->isSame(matter);
        });
        if (!isOpen) openCase(docket, matter, docket.lastFault);
    }
}

void remember(const Event& e, const Hearing& h) {
    Record& record = h.record;
    if (e.kind == EventKind::LeaderEstablished) {
        if (e.actor != ActorId(record.leader)) record.deposed = record.leader;
        if (fields::Established{e}.lastZxid() < record.committed) record.experiment.noteLostCommit();
        record.leader = e.actor.server();
        record.epoch = fields::Established{e}.epoch();
        record.committed = fields::Established{e}.lastZxid();
    }
    if (e.kind != EventKind::WatchFired) return;
    const bool isOfChildren = fields::Watch{{e}}.type() == WatchEventType::NodeChildrenChanged;
    record.experiment.noteFiredWatch(
        {isOfChildren ? Stake::Kind::ChildWatch : Stake::Kind::DataWatch, e.peer.client(), h.trace.text(e.text)},
        fields::Watch{{e}}.type());
    for (Record::Watch& w : record.watches)
        if (ActorId(w.client) == e.peer && w.isOfChildren == isOfChildren && w.path == h.trace.text(e.text))
            w.firedAt = h.applied;
}

void hearEvent(Docket& docket, const Event& e, Hearing& h) {
    if (e.kind == EventKind::TxnApplied) h.applied = fields::Write{e}.zxid();
    // A full disk or a slow link takes effect long after the action, and a hopeless election may succeed after all.
    const bool leaves = e.kind == EventKind::StateChanged && h.record.inService.has(e.actor.server());
    if ((leaves || e.kind == EventKind::ServerExited || e.kind == EventKind::LeaderEstablished) && !hasFault(docket))
        openCase(docket, FaultCase(h), docket.lastAction);
    if (e.kind == EventKind::SessionExpired) followExpiry(docket, e, h);
    bool isUnclaimed = e.kind == EventKind::ClientRequest;
    for (Docket::Entry& entry : docket.entries) {
        if (auto* call = std::get_if<CallCase>(&entry.matter); call && isUnclaimed) isUnclaimed = !call->claims(e, h);
        std::visit([&](auto& matter) { matter.see(e, h); }, entry.matter);
    }
    remember(e, h);
}

/// A client that retries meets one obstacle after another. It takes a new action for another one to be news.
bool isNews(const Docket::Entry& entry, const Ruling& ruling, EventId lastAction) {
    if (ruling.clauses.empty()) return false;
    if (!entry.told || ruling.state == Ruling::State::Closed) return true;
    if (entry.told->id == ruling.clauses.front().id) return false;
    return ruling.state == Ruling::State::Parked || entry.toldAfter != lastAction;
}

/// The main clause of each ruling comes before the details of any, as far as a caption has room. `rulings` has the
/// newest first, but those of one kind, such as two writes, are told in their order and before what they led to.
void compose(Verdict& verdict, const std::vector<Ruling>& rulings) {
    std::multimap<std::tuple<int, bool, std::size_t>, Clause> inOrder;
    int kind = 0;
    for (std::size_t i = 0; i < rulings.size(); ++i) {
        const std::size_t later = rulings.size() - 1 - i;
        if (i > 0 && rulings[i].clauses.front().id != rulings[i - 1].clauses.front().id) ++kind;
        for (const Clause& clause : rulings[i].clauses) {
            // The last ruling is the fault, if there is one, and always has a place.
            const bool isDetail = &clause != &rulings[i].clauses.front();
            const std::size_t reserved = isDetail ? later : std::min<std::size_t>(later, 1);
            if (verdict.clauses.size() + reserved >= kMostClauses || std::ranges::count(verdict.clauses, clause) > 0)
                continue;
            verdict.clauses.push_back(clause);
            inOrder.insert({{kind, isDetail, later}, clause});
        }
    }
    verdict.topic = rulings.front().topic;
    verdict.isStuck = rulings.front().isStuck;
    for (const Clause::Value& value : verdict.clauses.front().values) {
        const bool needsActor = verdict.actor == ActorId();
        if (const auto* actor = std::get_if<ActorId>(&value); actor && needsActor) verdict.actor = *actor;
        if (const auto* servers = std::get_if<ServerSet>(&value); servers && needsActor)
            verdict.actor = firstOf(*servers);
        if (const auto* zxid = std::get_if<Zxid>(&value)) verdict.zxid = *zxid;
    }
    verdict.clauses.clear();
    for (const auto& [place, clause] : inOrder) verdict.clauses.push_back(clause);
}

/// The most surprising changes that no verdict has told yet. The less surprising they are, the more room they leave.
Ruling resultOf(const Hearing& h) {
    constexpr std::array kLeast{Surprise::Survival, Surprise::Unaffected, Surprise::Ending};
    static_assert(kLeast.size() == kMostClauses);
    Ruling result{Ruling::State::Closed};
    for (Change& change : h.record.experiment.changes(h)) {
        if (result.clauses.size() == kMostClauses || change.surprise < kLeast.at(result.clauses.size())) break;
        if (std::ranges::count(h.record.told, change.clause) > 0) continue;
        if (result.clauses.empty()) result.topic = change.topic;
        result.clauses.push_back(std::move(change.clause));
    }
    return result;
}

/// What became of a request comes first, then what became of the other things at stake, and then the faults.
void putInOrder(std::vector<Ruling>& rulings, const Hearing& h) {
    std::stable_partition(rulings.begin(), rulings.end(), [](const Ruling& one) { return one.hasWonRace; });
    const auto ofFaults =
        std::stable_partition(rulings.begin(), rulings.end(), [](const Ruling& one) { return !one.endsExperiment; });
    Ruling result = ofFaults == rulings.end() ? Ruling() : resultOf(h);
    if (result.clauses.empty()) return;
    for (auto ruling = ofFaults; ruling != rulings.end(); ++ruling)
        std::erase_if(ruling->clauses, [&](const Clause& one) { return std::ranges::count(result.clauses, one) > 0; });
    // A write that was thrown away is the news of a repair, whatever else it brings.
    const bool hasDiscarded = !ofFaults->clauses.empty() && ofFaults->clauses.front().id == ClauseId::Discarded;
    rulings.insert(hasDiscarded ? rulings.end() : ofFaults, std::move(result));
    std::erase_if(rulings, [](const Ruling& ruling) { return ruling.clauses.empty(); });
}

/// Without clauses if no case has anything new to say.
Verdict judgeAll(Docket& docket, Hearing& h) {
    Verdict verdict{.event = h.trace.size() - 1};
    std::vector<Ruling> rulings;
    const EventId fault = hasFault(docket) ? docket.entries.front().actions.back() : kNoEvent;
    for (Docket::Entry& entry : docket.entries) {
        h.isUnsettled = hasFault(docket);
        Ruling ruling = std::visit([&](auto& matter) { return matter.judge(h); }, entry.matter);
        const bool endsWait =
            entry.state == Ruling::State::Playing && ruling.state == Ruling::State::Parked && rulings.empty();
        entry.state = ruling.state;
        if (!endsWait && !isNews(entry, ruling, docket.lastAction)) continue;
        verdict.isLast = verdict.isLast || (entry.wasStuck && ruling.state == Ruling::State::Closed && docket.isRepair);
        entry.wasStuck = ruling.isStuck;
        entry.told = ruling.clauses.front();
        entry.toldAfter = docket.lastAction;
        verdict.actions.insert(verdict.actions.end(), entry.actions.begin(), entry.actions.end());
        rulings.insert(rulings.begin(), std::move(ruling));
    }
    std::erase_if(docket.entries, [](const Docket::Entry& entry) { return entry.state == Ruling::State::Closed; });
    if (rulings.empty()) return verdict;
    if (fault != kNoEvent && !hasFault(docket)) followStranded(docket, h, fault);
    putInOrder(rulings, h);
    compose(verdict, rulings);
    std::vector<Clause>& told = docket.record.told;
    told.insert(told.end(), verdict.clauses.begin(), verdict.clauses.end());
    if (told.size() > kMostCases) told.erase(told.begin(), told.end() - kMostCases);
    std::ranges::sort(verdict.actions);
    verdict.isLast |= std::ranges::none_of(docket.entries, [&](const Docket::Entry& entry) {
        return entry.state == Ruling::State::Playing && std::ranges::max(entry.actions) > verdict.actions.back();
    });
    return verdict;
}

}  // namespace
}  // namespace verdicts

Referee Referee::before(const Command& command, const World& world, EventId action) const {
    if (!m_docket || !verdicts::isFaultOrRepair(command)) return *this;
    Referee next = *this;
    next.m_docket = std::make_shared<Docket>(*m_docket);
    verdicts::Record& record = next.m_docket->record;
    const Reach reach(world);
    if (!any(reach.candidates())) record.lackedQuorumUntil = world.now();
    const bool isPlayingOut = std::ranges::any_of(m_docket->entries, [](const Docket::Entry& entry) {
        return std::holds_alternative<verdicts::FaultCase>(entry.matter) ||
               std::holds_alternative<verdicts::SessionCase>(entry.matter);
    });
    const bool goesOn = isPlayingOut && record.experiment.firstAction() != kNoEvent;
    if (!reach.workingLeader || goesOn) return next;
    record.told.clear();
    if (!verdicts::isRepair(command) || record.experiment.firstAction() == kNoEvent) {
        record.experiment.begin(reach, action);
        return next;
    }
    // A repair belongs to the experiment of its fault, but its verdict tells only what is new.
    for (Change& change : record.experiment.changes(reach)) record.told.push_back(std::move(change.clause));
    return next;
}

const Experiment* Referee::experiment() const { return m_docket ? &m_docket->record.experiment : nullptr; }

void Referee::observe(const RefereeInput& input, Trace& trace) {
    using namespace verdicts;
    const EventId first = std::max(input.first, trace.firstKept());
    if (first == trace.size() || isLessonText(trace.at(first).kind)) return;
    if (!m_docket) m_docket = std::make_shared<Docket>();
    if (!isSole(m_docket)) m_docket = std::make_shared<Docket>(*m_docket);
    Docket& docket = *m_docket;

    const bool acts = input.command && isAction(*input.command);
    bool isStirred = acts, isHeard = m_isWaiting;
    for (EventId id = first; id < trace.size(); ++id) {
        const Event& e = trace.at(id);
        if (e.kind == EventKind::Committed)
            docket.record.committed = std::max(docket.record.committed, fields::Write{e}.zxid());
        isStirred = isStirred || changesRoles(e.kind);
        isHeard = isHeard || e.kind == EventKind::SessionExpired || (wakesCases(e.kind) && !docket.entries.empty()) ||
                  (e.kind == EventKind::WatchFired && !docket.record.watches.empty());
    }
    if (!isStirred && !isHeard) return;

    Hearing h(input, trace, docket.record);
    const SimTime now = input.world.now();
    if (acts || !m_isWaiting) docket.waitsSince = now;
    if (now - docket.waitsSince > patienceOf(input.world)) h.overdue = now - docket.waitsSince;
    if (acts) {
        m_lastAction = now;
        docket.lastAction = input.first;
        docket.isRepair = isOneOf<HealAll, HealLink, FreezeClient, FreezeServer>(*input.command);
        if (MaybeCase matter = caseOf(*input.command, h)) openCase(docket, std::move(*matter), input.first);
    }
    for (EventId id = first; id < trace.size(); ++id) hearEvent(docket, trace.at(id), h);
    if (Verdict verdict = judgeAll(docket, h); !verdict.clauses.empty()) trace.addVerdict(std::move(verdict));
    if (isStirred) docket.record.inService = h.inService();
    m_isWaiting = std::ranges::count(docket.entries, Ruling::State::Playing, &Docket::Entry::state) > 0;
}

}  // namespace zab
