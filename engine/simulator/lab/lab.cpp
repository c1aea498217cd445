// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/lab.h"

#include "engine/simulator/calls/call_recording.h"
#include "engine/simulator/lab/answer_view.h"
#include "engine/simulator/lab/goal_observer.h"
#include "engine/simulator/lab/mark.h"
#include "engine/simulator/lab/step_ends.h"
#include "engine/simulator/lab/step_tracker.h"
#include "engine/simulator/verdicts/experiment.h"
#include "engine/simulator/world/history_end.h"

#include <algorithm>
#include <limits>
#include <ranges>
#include <utility>

namespace zab {

ClusterView buildView(const World& world, const Trace& trace, const SafetyChecker& checker);
CapView buildCap(const World& world, const ServiceObserver& observer);
std::vector<RecipeView> buildRecipes(const World& world, const RecipeObserver& observer, const Trace& trace);

Lab::Lab(Scenario scenario, bool keepTrace) : m_scenario(std::move(scenario)), m_world(m_scenario), m_trace(keepTrace, m_scenario.ensemble.myIds.counted(m_scenario.ensemble.serverCount())), m_services(m_scenario.ensemble.serverCount()), m_mostSteps(std::numeric_limits<std::size_t>::max()) {
    if (keepTrace) m_steps = std::make_shared<StepTracker>(m_world);
    checkpoint();
}

void Lab::checkpoint() {
    constexpr std::size_t kMost = 256;
    if (m_checkpoints.size() >= kMost) {   // every second one goes: replay gets longer, memory stays
        std::size_t keep = 0;
        for (std::size_t i = 0; i < m_checkpoints.size(); i += 2) {
            if (i != keep) m_checkpoints[keep] = std::move(m_checkpoints[i]);
            ++keep;
        }
        m_checkpoints.erase(m_checkpoints.begin() + static_cast<std::ptrdiff_t>(keep), m_checkpoints.end());
        m_checkpointEvery *= 2;
    }
    m_checkpoints.push_back(
        std::make_shared<const Checkpoint>(Checkpoint{m_step, m_world, m_checker, m_recipes, m_commits, m_services, m_referee, m_trace.size(), m_trace.digestState(), m_lastStep, m_steps, m_goal}));
}

void Lab::reseed(std::uint64_t seed) {
    forgetFuture();
    m_world.reseed(seed);
    if (m_checkpoints.back()->step == m_step) m_checkpoints.pop_back();
    checkpoint();
}

void Lab::keepNewest(EventId events) {
    m_trace.keepNewest(events);
    m_keepsAll = false;
    m_mostSteps = static_cast<std::size_t>(events);   // a step has at least one event
}

void Lab::beginStep() {
    if (!m_trace.keeps()) return;
    if (static_cast<std::size_t>(m_step) != m_stepEvents.end()) return;
    m_stepEvents.push_back(m_trace.size());
    if (m_stepEvents.end() - m_stepEvents.first() > m_mostSteps) m_stepEvents.keepNewest(m_mostSteps);
}

RefereeInput Lab::refereeInput(std::int64_t step, EventId first, const Command* command) const {
    const Outage outage = commits().outages.empty() ? Outage{.to = {}} : commits().outages.back();
    const auto next = command ? std::ranges::upper_bound(m_bookmarks, step) : m_bookmarks.begin();
    return {m_world, m_checker, m_services, first, command, step, next == m_bookmarks.begin() ? -1 : next[-1], outage.from, outage.to};
}

void Lab::setBookmarks(std::vector<std::int64_t> steps) {
    std::vector<std::int64_t> changed;
    std::ranges::set_symmetric_difference(steps, m_bookmarks, std::back_inserter(changed));
    m_bookmarks = std::move(steps);
    if (changed.empty() || !m_steps || m_commands->empty() || m_commands->back().step < changed.front()) return;
    const std::int64_t here = m_step, end = std::max({here, m_checkpoints.back()->step, static_cast<std::int64_t>(m_stepEvents.end())});
    const SimTime now = m_world.now();
    seek(changed.front());
    while (m_checkpoints.back()->step > m_step) m_checkpoints.pop_back();
    m_trace.forgetDerived(m_trace.size());
    seek(end);
    seek(here);
    advanceTo(now);
}

void Lab::endStep(EventId first, const Command* command) {
    ++m_step;
    m_lastStep = instant();
    if (m_trace.size() != first + 1 || !isLessonText(m_trace.at(first).kind)) ++m_lastStep.steps;
    if (m_step % 1024 == 0) m_logged = longestLog();
    if (command && endsHistory(*command)) m_trace.markBeginning({first, m_step, m_world.now()});
    if (m_checks) check(first);
    if (m_checks && m_trace.keeps())
        for (EventId id = std::max(first, m_trace.firstKept()); id < m_trace.size(); ++id) {
            const Event& e = m_trace.at(id);
            m_commits.observe(e, m_world);
            if (e.kind == EventKind::ClientReply) recordRead(e, m_world, m_checker, m_trace);
            if (isOfCalls(e.kind)) recordCalls(e, command, m_world, m_trace);
        }
    if (m_checks && m_steps) m_referee.observe(refereeInput(m_step - 1, first, command), m_trace);
    if (m_steps) {
        if (!isSole(m_steps)) m_steps = std::make_shared<StepTracker>(*m_steps);
        m_steps->observe({m_world, m_trace, std::max(first, m_trace.firstKept()), m_step, command, experiment()});
    }
    if (m_goalAtStart && m_step > m_goalStep) {
        if (!m_goal || !isSole(m_goal)) m_goal = goal()->clone();
        m_goal->observe(*this, command);
    }
    // Before the clock goes on by itself: so is the state when somebody comes here by steps.
    if (m_trace.keeps() && (m_step & (m_checkpointEvery - 1)) == 0 && isCheckpointDue()) checkpoint();
}

// A checkpoint copies what the world does not share. It waits for as many steps as it would copy entries, so that all checkpoints together
// grow no faster than the run, however many requests or watches there are.
bool Lab::isCheckpointDue() const {
    const std::int64_t steps = m_step - m_checkpoints.back()->step;
    return steps > 0 && steps >= m_world.unsharedEntries();
}

void Lab::check(EventId first) {
    const std::size_t before = m_checker.violations().size();
    const EventId ofStep = m_trace.size();
    for (EventId id = std::max(first, m_trace.firstKept()); id < m_trace.size(); ++id) {   // a verdict makes the trace longer
        const Event& e = m_trace.at(id);
        m_checker.observe(e);
        m_recipes.observe(e, m_trace);
        if (id < ofStep && (e.kind >= EventKind::ClientStands || e.kind == EventKind::LinkCut || e.kind == EventKind::LinkHealed)) judge(e);
    }
    for (std::size_t i = before; i < m_checker.violations().size(); ++i) {
        const ViolationFound& v = m_checker.violations()[i];
        Event e;
        e.kind = EventKind::Violation;
        e.time = m_world.now();
        e.cause = v.event;
        e.text = m_trace.addText(propertyInfo(v.property).id);
        m_trace.append(e);
    }
}

// What the observer says of an answer stands in the trace behind it, like a violation.
void Lab::judge(Event e) {
    std::optional<Event> judged;
    m_services.observe(e, e.text < 0 ? std::string_view() : std::string_view(m_trace.text(e.text)), m_world, judged);
    if (!judged) return;
    judged->text = e.text;
    m_trace.append(*judged, m_world.now(), e.id);
}

std::int64_t Lab::longestLog() const {
    std::int64_t longest = 0;
    for (int i = 1; i <= m_world.config().serverCount(); ++i) {
        std::int64_t bytes = 0;
        for (const LogFile& file : m_world.host(ServerId{i}).server.replica().disk().log.files()) bytes += file.bytes;
        longest = std::max(longest, bytes);
    }
    return longest;
}

Phrase Lab::execute(const Command& command, std::string_view line) {
    const EventId first = m_trace.size();
    const SimTime time = m_world.now();
    const std::uint32_t mark = command.isOfRealClient() ? 0 : markOf(m_world);   // it takes time with every client
    Referee referee = m_checks && m_steps ? m_referee.before(refereeInput(m_step, first, &command)) : m_referee;
    if (Phrase why = m_world.apply(command, line, m_trace); !why.empty()) return why;
    m_referee = std::move(referee);
    forgetUndone(first);
    if (m_trace.keeps()) m_stepEvents.push_back(first);
    m_commands->push_back({m_step, command, time, std::string(line), mark});
    ++m_nextCommand;
    endStep(first, &command);
    return {};
}

std::vector<LoggedCommand> Lab::takeCommands() {
    ZAB_CHECK(!m_trace.keeps());
    forgetUndone(m_trace.size());
    m_nextCommand = 0;
    return std::exchange(*m_commands, {});
}

// Copies of the lab keep it.
void Lab::forgetUndone(EventId first) {
    if (!isSole(m_commands)) m_commands = std::make_shared<std::vector<LoggedCommand>>(*m_commands);
    m_commands->resize(m_nextCommand);
    if (!m_trace.keeps()) return;
    m_trace.forgetUndone(first);
    m_stepEvents.truncate(static_cast<std::size_t>(m_step));
    while (m_checkpoints.back()->step > m_step) m_checkpoints.pop_back();
}

// After stepping back the commands that were given come again at their place.
bool Lab::replayCommand(SimTime limit) {
    const LoggedCommand c = (*m_commands)[m_nextCommand];
    if (c.time > limit) return false;
    beginStep();
    const EventId first = m_trace.size();
    m_world.advanceTo(c.time);
    if (m_checks && m_steps) m_referee = m_referee.before(refereeInput(m_step, first, &c.command));
    ZAB_CHECK(m_world.apply(c.command, c.line, m_trace).empty());
    ++m_nextCommand;
    endStep(first, &c.command);
    return true;
}

bool Lab::isCommandNext() const { return m_nextCommand < m_commands->size() && (*m_commands)[m_nextCommand].step == m_step; }

SimTime Lab::nextDue() { return isCommandNext() ? (*m_commands)[m_nextCommand].time : m_world.nextDue(); }

bool Lab::stepInput(SimTime limit) {
    if (isCommandNext()) return replayCommand(limit);
    if (const SimTime due = m_world.nextDue(); due == kNever || due > limit) return false;
    beginStep();
    const EventId first = m_trace.size();
    m_world.fireNext(m_trace);
    endStep(first);
    return true;
}

void Lab::advanceTo(SimTime t) { m_world.advanceTo(std::min(t, nextDue())); }

bool endsStep(StepSize size, const Trace& trace, EventId first, EventId end) {
    for (EventId id = first; id < end; ++id)
        if (stopsStep(size, trace.at(id))) return true;
    return false;
}

const StepSubject& Lab::subject() const {
    static const StepSubject none;
    return m_steps ? m_steps->subject(m_step) : none;
}

bool Lab::isAtGoal() const { return m_goal && m_goal->isReachedAt(m_step); }

bool Lab::isAtStepEnd(StepSize size) const {
    using enum StepTopic;
    if (isAtGoal()) return true;
    if (isTracked(size) && m_steps && m_steps->lastEnd() == m_step) {
        const StepTopic topic = subject().topic;
        const bool isLesser = topic == Notice || topic == Quorum || topic == NewEpoch || topic == Synchronize;
        return size != StepSize::Round || !isLesser || subject().verdict != kNoEvent;
    }
    if (!m_trace.keeps() || static_cast<std::size_t>(m_step) <= m_stepEvents.first()) return false;
    return endsStep(size, m_trace, std::max(eventsBefore(m_step - 1), m_trace.firstKept()), m_trace.size());
}

bool Lab::stepForward(StepSize size, SimTime limit) {
    const SimTime end = m_world.now() + limit;
    while (!isFull()) {
        const EventId first = m_trace.size();
        if (!stepInput(end)) break;
        if (isTracked(size) ? isAtStepEnd(size) : endsStep(size, m_trace, first, m_trace.size())) return true;
    }
    return false;
}

bool Lab::stepBack(StepSize size) {
    if (m_step == 0) return false;
    if (!isTracked(size) || !m_steps) {
        backToEvent(size, m_step - 1, 0);
        return true;
    }
    do {
        const std::int64_t from = m_step - 1;
        if (m_steps->lastEnd() == m_step) seek(from);
        if (size == StepSize::Vote) backToEvent(size, from, m_steps->lastEnd());
        else seek(m_steps->lastEnd());
    } while (m_step > 0 && !isAtStepEnd(size));
    return true;
}

void Lab::backToEvent(StepSize size, std::int64_t from, std::int64_t floor) {
    std::int64_t at = from;
    while (at > floor) {
        const bool kept = static_cast<std::size_t>(at) > m_stepEvents.first() && eventsBefore(at - 1) >= m_trace.firstKept();
        if (!kept) {
            restore(**lastCheckpoint([at](const Checkpoint& c) { return c.step < at; }));
            while (m_step < at) stepInput();
        } else if (endsStep(size, m_trace, eventsBefore(at - 1), eventsBefore(at))) {
            break;
        } else {
            --at;
        }
    }
    seek(at);
}

EventId Lab::takeFirstChanged() { return std::exchange(m_firstChanged, m_trace.size()); }

template <class Before>
Lab::Checkpoints::const_iterator Lab::lastCheckpoint(Before isBefore) const {
    return std::partition_point(m_checkpoints.begin() + 1, m_checkpoints.end(), [&](const auto& c) { return isBefore(*c); }) - 1;
}

void Lab::restore(const Checkpoint& c) {
    if (c.step < m_step) ++m_run;
    m_world = c.world;
    m_trace.countServers(m_world.config().serverCount());
    m_checker = c.checker;
    m_recipes = c.recipes;
    m_commits = c.commits;
    m_services = c.services;
    m_referee = c.referee;
    m_trace.moveTo(c.events, c.digest);
    if (m_steps) m_steps = c.steps;
    m_goal = c.goal;
    m_step = c.step;
    m_lastStep = c.instant;
    m_logged = longestLog();
    if (const auto step = static_cast<std::size_t>(m_step); step < m_stepEvents.first() || step > m_stepEvents.end()) m_stepEvents.beginAt(step);
    m_nextCommand = static_cast<std::size_t>(
        std::lower_bound(m_commands->begin(), m_commands->end(), m_step, [](const LoggedCommand& a, std::int64_t s) { return a.step < s; }) -
        m_commands->begin());
}

void Lab::setOutFrom(Checkpoints::const_iterator c, bool goesBack) {
    ZAB_CHECK(!goesBack || m_trace.keeps());
    const bool hasPast = (*c)->events > m_trace.firstKept() && (*c)->events <= m_trace.known();
    if (!hasPast && c != m_checkpoints.begin()) --c;   // nothing before it can be read any more: some of it is wanted as well
    if (goesBack || (*c)->step > m_step) restore(**c);
}

void Lab::seek(std::int64_t step) {
    setOutFrom(lastCheckpoint([step](const Checkpoint& c) { return c.step <= step; }), step < m_step);
    while (m_step < step && stepInput()) {}
    m_firstChanged = std::min(m_firstChanged, m_trace.size());
}

void Lab::seek(Instant to, std::int64_t lastStep) {
    setOutFrom(lastCheckpoint([&](const Checkpoint& c) { return c.instant < to && c.step <= lastStep; }), to < instant());
    while (m_step < lastStep && instant() < to && stepInput(to.lastDue())) {}
    seek(m_lastStep > to && m_step > 0 ? m_step - 1 : m_step);   // a command may move the clock
}

std::int64_t Lab::stepOf(EventId event) const {
    const bool ahead = event >= m_trace.known() && (m_trace.firstKept() > 0 || m_checkpoints.back()->events > m_trace.known());   // known once, and not computed again yet
    if (!ahead && m_stepEvents.first() < m_stepEvents.end() && (m_stepEvents.first() == 0 || m_stepEvents[m_stepEvents.first()] <= event))
        return static_cast<std::int64_t>(m_stepEvents.partitionPoint([event](EventId before) { return before <= event; }));
    Lab there = *this;
    there.restore(**lastCheckpoint([event](const Checkpoint& c) { return c.events <= event; }));
    while (there.m_trace.size() <= event && there.stepInput()) {}
    return there.m_step;
}

bool Lab::anyEvent(EventId first, const std::function<bool(const Event&)>& isIt) const {
    EventId id = first;
    if (m_trace.keeps() && id < m_trace.firstKept()) {
        Lab past = *this;
        past.restore(**lastCheckpoint([id](const Checkpoint& c) { return c.events <= id; }));
        while (id < m_trace.firstKept() && past.stepInput())
            for (; id < past.m_trace.size(); ++id)
                if (isIt(past.m_trace.at(id))) return true;
    }
    for (id = std::max(id, m_trace.firstKept()); id < m_trace.size(); ++id)
        if (isIt(m_trace.at(id))) return true;
    return false;
}

ClusterView Lab::view() const {
    ClusterView v = buildView(m_world, m_trace, m_checker);
    v.recipes = buildRecipes(m_world, m_recipes, m_trace);
    v.cap = buildCap(m_world, m_services);
    v.lastAction = m_referee.lastAction();
    if (const Experiment* newest = experiment()) {
        v.experiment = newest->outline();
        v.administrators.assign(newest->administrators().begin(), newest->administrators().end());
    }
    v.traffic = m_world.traffic();
    v.commits = commits();
    v.run = m_run;
    v.step = m_step;
    v.subject = subject();
    v.holdsVerdict = m_steps && m_steps->holdsVerdict();
    return v;
}

ZAB_DEFINE_OUT_OF_LINE(Lab);

}  // namespace zab
