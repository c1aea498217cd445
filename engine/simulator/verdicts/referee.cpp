// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/referee.h"

#include "engine/simulator/verdicts/members.h"
#include "engine/simulator/verdicts/open_cases.h"
#include "engine/simulator/world/history_end.h"

#include <algorithm>

namespace zab {

namespace verdicts {
namespace {

/// Bounds the work per step. Only a script opens more at once, and then the oldest go without a verdict.
constexpr std::size_t kMostCases = 32;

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

bool hasFault(const OpenCases& cases) {
    return !cases.entries.empty() && std::holds_alternative<FaultCase>(cases.entries.front().matter) &&
           cases.entries.front().state != CaseResult::State::Closed;
}

void openCase(OpenCases& cases, AnyCase matter, EventId action) {
    std::vector<OpenCases::Entry>& entries = cases.entries;
    const auto* fault = std::get_if<FaultCase>(&matter);
    const auto* session = std::get_if<SessionCase>(&matter);
    if (fault) cases.lastFault = action;
    for (OpenCases::Entry& entry : entries) {
        auto* openFault = std::get_if<FaultCase>(&entry.matter);
        const auto* openSession = std::get_if<SessionCase>(&entry.matter);
        if (fault && openFault) openFault->add(*fault);
        else if (!session || !openSession || !openSession->isSame(*session)) continue;
        entry.actions.push_back(action);
        entry.told.reset();
        return;
    }
    if (entries.size() >= kMostCases) {
        const auto parked = std::ranges::find(entries, CaseResult::State::Parked, &OpenCases::Entry::state);
        const auto spare = parked != entries.end() ? parked : entries.begin() + 1;
        cases.record.experiment.withdraw(spare->number);
        entries.erase(spare);
    }
    const auto place = fault ? entries.begin() : std::ranges::find_if(entries, &OpenCases::Entry::is<ConsumersCase>);
    entries.insert(place, {std::move(matter), {action}, ++cases.opened});
}

/// A partition has a second outcome if it strands the owner of an ephemeral znode.
void followStranded(OpenCases& cases, const CaseInput& h, EventId action) {
    if (!h.workingLeader) return;
    const DataTree& tree = h.leadersTree();
    const ServerSet able = h.able();
    for (const auto& host : h.world.clients()) {
        const Client& c = host->client;
        if (!any(h.linkedWith(c.id(), able)) && !tree.ephemeralsOf(c.lastSession()).empty())
            openCase(cases, SessionCase(c.id(), h, c.lastSession()), action);
    }
}

/// A session can also expire as a side effect, such as when its client sits on a follower that is cut off.
void followExpiry(OpenCases& cases, const Event& e, const CaseInput& h) {
    const SessionId session = fields::Session{e}.session();
    if (e.actor != ActorId(h.workingLeader) || h.leadersTree().ephemeralsOf(session).empty()) return;
    for (const auto& host : h.world.clients()) {
        if (host->client.lastSession() != session || host->client.isReal()) continue;
        const SessionCase matter(host->client.id(), h, session);
        const bool isOpen = std::ranges::any_of(cases.entries, [&](const OpenCases::Entry& entry) {
            const auto* open = std::get_if<SessionCase>(&entry.matter);
            return open && open->isSame(matter);
        });
        if (!isOpen) openCase(cases, matter, cases.lastFault);
    }
}

/// Returns a znode that changed under a persistent watch while the client had no connection.
std::optional<std::string> missedByPersistentWatch(const Client& client, const CaseInput& h) {
    const auto &exact = client.watches().of(ClientWatchKind::Persistent),
               &recursive = client.watches().of(ClientWatchKind::Recursive);
    if ((exact.empty() && recursive.empty()) || !client.server()) return {};
    const Event* left = h.trace.newest({{EventKind::ClientDisconnected}, client.id()});
    if (!left) return {};
    // The old server may have crashed or fallen behind long before the client noticed.
    const Event* applied = h.trace.newest({{EventKind::TxnApplied}, left->peer, left->id});
    const Zxid known = std::max(client.lastZxid(), applied ? fields::Write{*applied}.zxid() : Zxid());
    const CommittedLog& log = h.replica(client.server()).committedLog();
    for (std::size_t i = log.size(); i > 0 && log[i - 1]->zxid > known; --i) {
        const auto& body = bodyOf(*log[i - 1]);
        if (!isCreate(body.op()) && body.op() != OpCode::SetData && body.op() != OpCode::Delete) continue;
        std::string path(body.path());
        const auto covers = [&path](const auto& watch) {
            return watch.first == "/" || (path + '/').starts_with(watch.first + '/');
        };
        if (exact.contains(path) || std::ranges::any_of(recursive, covers)) return path;
    }
    return {};
}

/// Follows each registration that a WatchFired or a ClientWatchEvent is for. A deletion fires both kinds of watch.
void followWatches(const Event& e, CaseInput& h) {
    const fields::Watch notification{{e}};
    const WatchEventType type = notification.type();
    for (Record::Watch& w : h.record.watches) {
        const bool isItsKind =
            type == WatchEventType::NodeDeleted || w.isOfChildren == (type == WatchEventType::NodeChildrenChanged);
        if (w.hasArrived || w.session != notification.session() || w.path != h.trace.text(e.text) || !isItsKind)
            continue;
        if (e.kind == EventKind::WatchFired) {
            w.fired = e.id;
            w.firedAt = e.rule == RuleId::WatchMissedMeanwhile ? Zxid() : h.applied;
            continue;
        }
        w.hasArrived = true;
        const std::string name(watchEventName(type));
        Clause notified = clauseOf(Notified, w.client, name, name);
        if (w.fired != kNoEvent && w.firedAt.value == 0)
            notified = continued(notified, OnReconnecting, w.client, h.client(w.client).server());
        const TrackedItem::Kind kind = w.isOfChildren ? TrackedItem::Kind::ChildWatch : TrackedItem::Kind::DataWatch;
        h.record.experiment.baseline().noteFiredWatch({kind, w.client, w.path}, notified);
        h.delivery = std::move(notified);
    }
}

/// A callback that starts as another one ends has waited for it.
bool startsLateCallback(const Event& e, const Trace& trace) {
    return e.kind == EventKind::CallbackStarted && fields::Watch{{e}}.type() != WatchEventType::None &&
           trace.has(e.id - 1) &&
           (trace.at(e.id - 1).kind == EventKind::CallbackEnded ||
            trace.at(e.id - 1).kind == EventKind::ReplyCallbackEnded);
}

// The EventThread keeps the order, so the length of its queue says when the running entry came.
void rememberLateCallback(const Event& started, CaseInput& h) {
    const ClientId client = started.actor.client();
    const EventThread& thread = h.client(client).events();
    if (thread.idle() || thread.watcher() > 0 || h.world.traffic().has(client)) return;
    std::size_t behind = 0;
    const Event* queued = h.trace.newest({{EventKind::ClientEventQueued, EventKind::ClientReplyQueued}, client},
                                         [&](const Event&) { return behind++ == thread.waiting().size(); });
    if (!queued) return;
    Clause waited = clauseOf(CallbackWaited, client, h.trace.text(queued->text), started.time - queued->time);
    h.record.experiment.baseline().noteLateCallback(client, fields::Session{started}.session(), waited, queued->id);
    h.delivery = std::move(waited);
}

// A server forgets a watch when it sends the notification, even into a connection that is dead.
void rememberNotification(const Event& e, CaseInput& h) {
    Record& record = h.record;
    const ClientId client = std::max(e.actor.client(), e.peer.client());
    const int source = -1 - client.value;
    if (e.kind == EventKind::ClientConnected && record.unheard.contains(client)) {
        const Change lost{clauseOf(NotificationLost, client, record.unheard.extract(client).mapped()), Topic::Znode};
        // In a new session, the end of the old one is the news.
        const Event* before = h.trace.newest({{EventKind::ClientConnected}, client, e.id});
        const bool isSameSession = before && fields::Session{*before}.session() == fields::Session{e}.session();
        record.experiment.report({source, false, {{lost, Rank::Failure, isSameSession ? e.id : kNoEvent, e.id}}}, h);
    } else if (e.kind == EventKind::ClientConnected) {
        if (const std::optional<std::string> path = missedByPersistentWatch(h.client(client), h)) {
            const Change missed{clauseOf(PersistentWatchMissed, client, *path), Topic::Znode};
            record.experiment.report({source, false, {{missed, Rank::Failure, e.id, e.id}}}, h);
        }
    }
    if (e.kind != EventKind::WatchFired && e.kind != EventKind::ClientWatchEvent) return;
    if (fields::Watch{{e}}.type() == WatchEventType::None) return;
    if (e.kind == EventKind::ClientWatchEvent || isRealClient(client)) {
        record.unheard.erase(client);
        record.experiment.withdraw(source);
    } else {
        record.unheard[client] = h.trace.text(e.text);
    }
    followWatches(e, h);
}

void remember(const Event& e, CaseInput& h) {
    Record& record = h.record;
    if (e.kind == EventKind::LeaderEstablished) {
        if (record.leader && e.actor != ActorId(record.leader)) {
            record.deposed = record.leader;
            record.experiment.baseline().noteHandover(record.leader, e.actor.server());
        }
        if (fields::Established{e}.lastZxid() < record.committed) record.experiment.baseline().noteLostCommit();
        record.leader = e.actor.server();
        record.epoch = fields::Established{e}.epoch();
        record.committed = fields::Established{e}.lastZxid();
    }
    if (e.kind == EventKind::ServerStarted && startsWithoutOwnId(e, h, h.trace))
        record.experiment.report({-1, true, {{{clauseOf(RestartedAfterRemoval, e.actor)}, Rank::Handover, e.id}}}, h);
    if (e.kind == EventKind::DiskFull) record.unnoticedFullDisks.insert(e.actor);
    if (e.rule == RuleId::SyncThreadEnds && record.unnoticedFullDisks.erase(e.actor) > 0)
        record.experiment.report({-1, true, {{{clauseOf(StoppedLogging, e.actor)}, Rank::Ending, e.id}}}, h);
    if (e.rule == RuleId::RequestTooLarge)
        record.experiment.report(
            {-1, true, {{{clauseOf(TooLarge, e.peer, e.actor), Topic::Write}, Rank::Failure, e.id, e.id, true}}}, h);
    if (startsLateCallback(e, h.trace)) rememberLateCallback(e, h);
    rememberNotification(e, h);
}

bool mattersWhileIdle(const Event& e, const OpenCases& cases, const Trace& trace) {
    if (e.kind == EventKind::SessionExpired || (wakesCases(e.kind) && !cases.entries.empty())) return true;
    if ((e.kind == EventKind::WatchFired || e.kind == EventKind::ClientWatchEvent) && !cases.record.watches.empty())
        return true;
    return (e.actor.isClient() && cases.record.unheard.contains(e.actor.client())) || startsLateCallback(e, trace);
}

void hearEvent(OpenCases& cases, const Event& e, CaseInput& h) {
    if (e.kind == EventKind::TxnApplied) h.applied = fields::Write{e}.zxid();
    // A full disk or a slow link takes effect long after the action, and a hopeless election may succeed after all.
    const bool leaves = e.kind == EventKind::StateChanged && h.record.inService.has(e.actor.server());
    if ((leaves || e.kind == EventKind::ServerExited || e.kind == EventKind::LeaderEstablished) && !hasFault(cases))
        openCase(cases, FaultCase(h), cases.lastAction);
    if (e.kind == EventKind::SessionExpired) followExpiry(cases, e, h);
    bool isUnclaimed = e.kind == EventKind::ClientRequest;
    for (OpenCases::Entry& entry : cases.entries) {
        if (auto* call = std::get_if<CallCase>(&entry.matter); call && isUnclaimed) isUnclaimed = !call->claims(e, h);
        std::visit([&](auto& matter) { matter.see(e, h); }, entry.matter);
    }
    remember(e, h);
}

/// A client that retries meets one obstacle after another. It takes a new action for another one to be news.
bool isNews(const OpenCases::Entry& entry, const CaseResult& result, EventId lastAction) {
    if (result.clauses.empty()) return false;
    if (!entry.told || result.state == CaseResult::State::Closed) return true;
    if (entry.told->id == result.clauses.front().id) return false;
    return result.state == CaseResult::State::Parked || entry.toldAfter != lastAction;
}

/// A request has its result as soon as it ends. A fault or a repair has it when everything that it hit has ended.
bool awaitsResult(const OpenCases& cases) {
    const Experiment& experiment = cases.record.experiment;
    return std::ranges::any_of(cases.entries, [&](const OpenCases::Entry& entry) {
        return entry.isPlaying() && (experiment.lastAction().isFaultOrRepair() ||
                                     std::ranges::max(entry.actions) >= experiment.outline().lastActions);
    });
}

void addToExperiment(OpenCases& cases, const CommandTraits& traits, const RefereeInput& input) {
    Record& record = cases.record;
    const bool isStartUp =
        !record.leader && traits.role == CommandRole::Repair && !record.experiment.outline().hasFault();
    if (isStartUp && !record.hasStartingState) return;
    if (traits.disturbs() &&
        (traits.kind == CommandTraits::Kind::Files || traits.part == CommandTraits::Part::DiskHonesty))
        record.hasUnreliableDisk = true;
    record.gist.reset();
    Experiment::Action action{input.first, traits, input.bookmark > std::exchange(cases.lastActionStep, input.step)};
    action.followsResult = !awaitsResult(cases);
    for (const OpenCases::Entry& entry : cases.entries)
        if (entry.isPlaying() && !entry.is<ConnectCase>())
            (entry.isOfFault() ? action.followsOpenFault : action.followsOpenRequest) = true;
    record.experiment.add(action, Reach(input.world), input.services);
}

/// The first clause of a case's result is the outcome of its action, whatever rank that clause has otherwise.
void reportToExperiment(OpenCases::Entry& entry, const CaseResult& result, const CaseInput& h) {
    Experiment::Report report{entry.number, result.state == CaseResult::State::Closed};
    if (!report.isFinal && result.clauses == entry.reported) return;
    entry.reported = result.clauses;
    for (const Clause& clause : result.clauses) {
        if ((clause.id == FirstLeader || clause.id == StartedAtOnce) && !h.record.experiment.outline().hasFault())
            continue;
        Rank rank = rankOf(clause.id);
        if (&clause == &result.clauses.front())
            rank = std::min(rank, result.isStuck || result.wasHeldUp ? Rank::Failure : Rank::Outcome);
        report.lines.push_back(
            {{clause, result.topic}, rank, h.trace.size() - 1, std::ranges::max(entry.actions), !entry.isOfFault()});
        if (clause.id != result.ofOldWatch) continue;
        report.lines.back().isOfOldWatch = true;
        report.lines.back().topic = Topic::Znode;
    }
    h.record.experiment.report(report, h);
}

/// A later result of the same actions gets a number of its own only if these clauses differ. Users store the numbers,
/// so they must not depend on the place that a result gives to an old watch or to a late notification.
std::vector<Clause> gistOf(std::vector<ResultLine> lines) {
    std::erase_if(lines,
                  [](const ResultLine& line) { return line.rank > Rank::Obvious || isLateNotification(line.clause); });
    std::ranges::stable_sort(lines, std::greater(), &ResultLine::isOfOldWatch);
    std::vector<Clause> gist;
    for (const ResultLine& line : std::span(lines).first(Experiment::resultLength(lines))) gist.push_back(line.clause);
    return gist;
}

/// Until the experiment has a result, a verdict uses the clauses of the newest CaseResult.
void putIntoWords(Verdict& verdict, CaseResult newest, const CaseInput& h) {
    const Experiment& experiment = h.record.experiment;
    std::vector<ResultLine> result =
        verdict.isResult ? experiment.lines(h, h.input.services) : std::vector<ResultLine>();
    std::vector<Clause> gist = gistOf(result);
    const bool onlyCompletes = gist == h.record.gist;
    if (verdict.isResult || newest.isStuck) h.record.gist = std::move(gist);
    const bool hasMissedWatch = std::ranges::any_of(
        result, [](const ResultLine& line) { return line.isOfOldWatch && line.isNews && line.rank <= Rank::Obvious; });
    result.resize(Experiment::resultLength(result));
    for (const ResultLine& line : result) verdict.clauses.push_back(line.clause);
    if (result.empty()) verdict.clauses = std::move(newest.clauses);
    if (verdict.clauses.empty()) return;
    verdict.clauses.resize(std::min<std::size_t>(verdict.clauses.size(), 2));
    verdict.topic = result.empty() ? newest.topic : Experiment::topicOf(result);
    verdict.isStuck = newest.isStuck;
    verdict.isRoutine =
        !result.empty() && !verdict.isStuck && (onlyCompletes || (!hasMissedWatch && experiment.isRoutine(result, h)));
    for (const Clause::Value& value : verdict.clauses.front().values) {
        const bool needsActor = verdict.actor == ActorId();
        if (const auto* actor = std::get_if<ActorId>(&value); actor && needsActor) verdict.actor = *actor;
        if (const auto* servers = std::get_if<ServerSet>(&value); servers && needsActor)
            verdict.actor = firstOf(*servers);
        if (const auto* zxid = std::get_if<Zxid>(&value)) verdict.zxid = *zxid;
    }
}

/// A notification can reach its client, or its callback, long after the last case has closed. That completes the result
/// of the same actions. It is routine, because it needs no picture and no number of its own.
Verdict judgeDelivery(Verdict verdict, const OpenCases& cases, const CaseInput& h) {
    if (!h.delivery || h.areOthersPlaying || cases.lastAction == kNoEvent) return {};
    // As the newest outcome, it precedes the other effects of the write.
    if (!isLateNotification(*h.delivery))
        h.record.experiment.report(
            {-1, true, {{{*h.delivery, Topic::Znode}, Rank::Effect, verdict.event, cases.lastAction}}}, h);
    verdict.actions = {cases.lastAction};
    verdict.isResult = true;
    putIntoWords(verdict, {}, h);
    verdict.isRoutine = true;
    const auto isDelivery = [&h](const Clause& one) { return one.isSameFact(*h.delivery); };
    return std::ranges::any_of(verdict.clauses, isDelivery) ? verdict : Verdict();
}

/// Without clauses if no case has anything new to say.
Verdict judgeAll(OpenCases& cases, CaseInput& h) {
    Verdict verdict{.event = h.trace.size() - 1, .step = h.input.step + 1, .time = h.world.now()};
    CaseResult newest;
    const EventId fault = hasFault(cases) ? cases.entries.front().actions.back() : kNoEvent;
    for (OpenCases::Entry& entry : cases.entries) {
        h.isUnsettled = hasFault(cases);
        CaseResult result = std::visit([&](auto& matter) { return matter.judge(h); }, entry.matter);
        const bool endsWait = entry.isPlaying() && result.state != CaseResult::State::Playing;
        entry.state = result.state;
        h.areOthersPlaying = h.areOthersPlaying || entry.isPlaying();
        reportToExperiment(entry, result, h);
        if (!endsWait && !isNews(entry, result, cases.lastAction)) continue;
        verdict.actions.insert(verdict.actions.end(), entry.actions.begin(), entry.actions.end());
        if (result.clauses.empty()) continue;
        entry.told = result.clauses.front();
        entry.toldAfter = cases.lastAction;
        newest = std::move(result);
    }
    std::erase_if(cases.entries,
                  [](const OpenCases::Entry& entry) { return entry.state == CaseResult::State::Closed; });
    if (verdict.actions.empty()) return judgeDelivery(std::move(verdict), cases, h);
    if (fault != kNoEvent && !hasFault(cases)) followStranded(cases, h, fault);
    std::ranges::sort(verdict.actions);
    verdict.isResult = !awaitsResult(cases);
    putIntoWords(verdict, std::move(newest), h);
    return verdict;
}

void openCasesFor(OpenCases& cases, const CommandTraits& traits, const CaseInput& h) {
    MaybeCase matter = caseOf(traits, h);
    if (!matter) return;
    if (traits.role == CommandRole::Fault) cases.lastFault = h.input.first;
    openCase(cases, std::move(*matter), h.input.first);
    if (!traits.isFaultOrRepair() || regularConsumers(h).empty()) return;
    std::erase_if(cases.entries, std::mem_fn(&OpenCases::Entry::is<ConsumersCase>));
    openCase(cases, ConsumersCase(), h.input.first);
}

}  // namespace
}  // namespace verdicts

Referee Referee::before(const RefereeInput& input) const {
    const CommandTraits traits = traitsOf(*input.command, input.world.scenario());
    if (traits.role == CommandRole::None || traits.isPlainRequest()) return *this;
    if (m_cases && experiment()->isAdministratorLeaving(traits)) return *this;
    Referee next = *this;
    next.m_cases = m_cases ? std::make_shared<OpenCases>(*m_cases) : std::make_shared<OpenCases>();
    verdicts::Record& record = next.m_cases->record;
    if (any(Reach(input.world).candidates())) {
        record.hadQuorumUntil = input.world.now();
    } else {
        record.lackedQuorumFrom = record.hadQuorumUntil;
        record.lackedQuorumUntil = input.world.now();
    }
    verdicts::addToExperiment(*next.m_cases, traits, input);
    return next;
}

const Experiment* Referee::experiment() const { return m_cases ? &m_cases->record.experiment : nullptr; }

void Referee::observe(const RefereeInput& input, Trace& trace) {
    using namespace verdicts;
    const EventId first = std::max(input.first, trace.firstKept());
    const bool endsSetup = input.command && endsHistory(*input.command);
    if (first == trace.size() || (isLessonText(trace.at(first).kind) && !endsSetup)) return;
    if (!m_cases) m_cases = std::make_shared<OpenCases>();
    if (!isSole(m_cases)) m_cases = std::make_shared<OpenCases>(*m_cases);
    OpenCases& cases = *m_cases;
    if (endsSetup) {
        cases.forgetHistory(input.world);
        m_isWaiting = cases.isAnyPlaying();
        return;
    }

    const CommandTraits traits = input.command ? traitsOf(*input.command, input.world.scenario()) : CommandTraits();
    if (traits.isPlainRequest()) addToExperiment(cases, traits, input);
    if (traits.role != CommandRole::None && !cases.record.experiment.isAdministratorLeaving(traits))
        trace.addAction(
            {input.first, input.step, input.world.now(), traits.role, cases.record.experiment.outline().first});
    if (input.command) cases.record.experiment.noteAdministrator(*input.command, traits, input.world);
    // A real client becomes a participant, but its program continues without waiting for a verdict.
    const bool acts = traits.role != CommandRole::None && !input.command->isOfRealClient();
    bool isStirred = acts, isHeard = m_isWaiting;
    for (EventId id = first; id < trace.size(); ++id) {
        const Event& e = trace.at(id);
        if (e.kind == EventKind::Committed)
            cases.record.committed = std::max(cases.record.committed, fields::Write{e}.zxid());
        if (e.rule == RuleId::CuratorEndsSession)
            cases.record.experiment.baseline().noteGivenUp(Reach(input.world).client(e.actor.client()));
        isStirred = isStirred || changesRoles(e.kind);
        isHeard = isHeard || mattersWhileIdle(e, cases, trace);
    }
    if (!isStirred && !isHeard) return;

    CaseInput h(input, trace, cases.record);
    const SimTime now = input.world.now();
    if (acts || !m_isWaiting) cases.waitsSince = now;
    if (now - cases.waitsSince > patienceOf(input.world)) h.overdue = now - cases.waitsSince;
    if (acts) {
        m_lastAction = now;
        cases.lastAction = input.first;
        std::erase_if(cases.entries, std::mem_fn(&OpenCases::Entry::is<BacklogCase>));
        openCasesFor(cases, traits, h);
    }
    for (EventId id = first; id < trace.size(); ++id) hearEvent(cases, trace.at(id), h);
    if (Verdict verdict = judgeAll(cases, h); !verdict.clauses.empty()) trace.addVerdict(std::move(verdict));
    if (isStirred) cases.record.inService = h.inService();
    m_isWaiting = cases.isAnyPlaying();
}

}  // namespace zab
