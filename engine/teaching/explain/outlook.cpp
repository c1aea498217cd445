// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/outlook.h"

#include "engine/simulator/lab/lab.h"
#include "engine/simulator/verdicts/broken_parts.h"
#include "engine/teaching/explain/explainer.h"
#include "engine/teaching/explain/forecast.h"

#include <algorithm>
#include <deque>

namespace zab::why {
namespace {

/// One for each fault that is in force, and then their combinations.
struct RepairChoices {
    std::deque<Repair> single, combined;
};

RepairChoices undoingsOfFaults(const Reach& reach, const std::vector<ActorId>& named) {
    constexpr std::size_t kMostOfAKind = 3;
    RepairChoices found;
    std::vector<Command> everything;
    std::map<ClauseId, std::size_t> counts;
    const auto add = [&](const CommandTraits& fault) {
        const Remedy remedy = repairOf(fault, reach);
        everything.insert(everything.end(), remedy.commands.begin(), remedy.commands.end());
        if (!remedy.commands.empty() && ++counts[remedy.label.id] <= kMostOfAKind)
            found.single.push_back({remedy.label, remedy.commands, {}});
    };
    using enum CommandTraits::Part;
    const auto addEverywhere = [&](CommandTraits::Part part) {
        add({.part = part, .servers = reach.all, .lastClient = ClientId{INT32_MAX}});
    };
    addEverywhere(Links);
    std::vector<ActorId> actors = named;  // those that the answer names are tried first
    reach.all.forEach([&](ServerId s) {
        if (std::ranges::count(actors, ActorId(s)) == 0) actors.emplace_back(s);
    });
    StartServers all;
    ServerSet down;
    for (const ActorId actor : actors) {
        const ServerId s = actor.server();
        if (!s && reach.isFrozen(actor)) add({.part = Process, .client = actor.client(), .lastClient = actor.client()});
        if (!s) continue;
        for (const CommandTraits::Part part : {DiskSpace, Process}) add({.part = part, .servers = only(s)});
        if (reach.runs(s)) continue;
        all.servers.push_back(s);
        down.add(s);
    }
    for (const CommandTraits::Part part : {DiskSpeed, ClientPort, LinkQuality, Processing, Clock, DiskHonesty})
        addEverywhere(part);
    if (all.servers.size() > 1) found.combined.push_back({clauseOf(FixStart, down), {all}, {}});
    if (everything.size() > std::max<std::size_t>(1, all.servers.size()))
        found.combined.push_back({clauseOf(FixEverything), everything, {}});
    return found;
}

/// A client that wants a newer value has to ask again, whatever else is repaired.
RepairChoices waysToRead(const Goal& goal, const RepairChoices& faults) {
    const ClientId c = goal.actor.client();
    const Command read = ClientCall{c, Request(static_cast<OpCode>(goal.number), goal.path)};
    const Command sync = ClientCall{c, Request(OpCode::Sync, goal.path)};
    RepairChoices found{{{clauseOf(FixRead), {read}, {}}, {clauseOf(FixSyncAndRead), {sync, read}, {}}}, {}};
    if (faults.single.empty()) return found;
    std::vector<Command> commands = (faults.combined.empty() ? faults.single : faults.combined).back().commands;
    commands.insert(commands.end(), {sync, read});
    found.combined.push_back({clauseOf(FixAllAndRead), commands, {}});
    return found;
}

RepairChoices remediesFor(const World& world, const Answer& answer) {
    const Reach reach(world);
    const Goal& goal = answer.goal;
    RepairChoices found = undoingsOfFaults(reach, answer.actors());
    if (goal.kind == Goal::Kind::ReadNew) return waysToRead(goal, found);
    if (const ServerId leader = reach.workingLeader; goal.kind == Goal::Kind::Leads && leader && leader != goal.actor)
        found.single.push_back({clauseOf(FixCrash, leader), {powerOff(leader)}, {}});
    if (const ClientId c = goal.actor.client(); goal.kind == Goal::Kind::Connected && !reach.client(c).isAlive())
        found.single.push_front(
            {clauseOf(FixConnect, c), {ConnectClient{.client = c, .server = {}, .timeout = {}}}, {}});
    if (const ClientId holder = goal.other.client(); holder && !world.traffic().has(holder))
        if (const RecipePart* part = reach.client(holder).recipes().find(goal.path))
            found.single.push_back({clauseOf(FixRelease, holder),
                                    {LeaveRecipe{holder, recipeEnd(part->kind, part->role), goal.path}},
                                    {}});
    return found;
}

/// Only then is it worth saying that no role will change.
bool isAboutRoles(const Answer& answer) {
    const ClauseId id = answer.question.id;
    return id == WhyLeads || id == WhyFollows || id == WhyStillServing || id == WhyCut;
}

/// Plays the copies one after the other: first the one in which nothing is done.
class OutlookSearch {
public:
    OutlookSearch(const Lab& lab, Answer answer)
        : m_world(lab.world()), m_trace(lab.trace()), m_answer(std::move(answer)) {}

    std::optional<Outlook> operator()() {
        if (!m_copy) m_copy.emplace(m_world, m_trace, m_answer.goal, m_answer.actors());
        if (!m_copy->play()) return {};
        if (m_tried.commands.empty()) takeForecast();
        else takeRepair();
        return startNextRepair() ? std::nullopt : std::optional(m_outlook);
    }

private:
    static constexpr SimTime kWorthAClick = sec(1);

    void takeForecast() {
        m_outlook.forecast = m_copy->story();
        if (m_outlook.forecast.empty() && isAboutRoles(m_answer)) m_outlook.forecast = {m_copy->roles()};
        m_unaided = m_copy->reachedAfter().value_or(kNever);
        if (m_answer.goal.kind != Goal::Kind::None && m_unaided > kWorthAClick)
            m_remedies = remediesFor(m_world, m_answer);
    }

    void takeRepair() {
        const std::optional<SimTime> after = m_copy->reachedAfter();
        const std::optional<Clause> outcome = m_copy->outcome();
        if (!after || !outcome || *after + kWorthAClick > m_unaided) return;
        m_tried.outcome = *outcome;
        m_outlook.repairs.push_back(m_tried);
    }

    bool startNextRepair() {
        // Each way to read includes the one before it, so the first that works is enough.
        const std::size_t most = m_answer.goal.kind == Goal::Kind::ReadNew ? 1 : 3;
        while (m_outlook.repairs.size() < most) {
            std::deque<Repair>& left =
                m_remedies.single.empty() && m_outlook.repairs.empty() ? m_remedies.combined : m_remedies.single;
            if (left.empty()) break;
            m_tried = std::move(left.front());
            left.pop_front();
            m_copy.emplace(m_world, m_trace, m_answer.goal, std::vector<ActorId>());
            if (std::ranges::all_of(m_tried.commands,
                                    [this](const Command& command) { return m_copy->apply(command); }))
                return true;
        }
        return false;
    }

    World m_world;
    Trace m_trace;
    Answer m_answer;
    std::optional<Forecast> m_copy;
    RepairChoices m_remedies;
    Repair m_tried;
    SimTime m_unaided = kNever;
    Outlook m_outlook;
};

/// A copy cannot know what a program outside will do, and its silence would look like a crash.
bool hasRealClient(const World& world) {
    const Reach reach(world);
    return std::ranges::any_of(world.clients(), [&](const auto& host) {
        const Client& client = host->client;
        const auto hasSession = [&](ServerId s) {
            return world.host(s).server.tree().sessionTimeout(client.lastSession()).has_value();
        };
        return client.isReal() && (client.isLinked() || any(serversWith(reach.all, hasSession)));
    });
}

}  // namespace
}  // namespace zab::why

namespace zab {

std::vector<Repair> repairsOf(const World& world) {
    std::vector<ActorId> clients;
    for (const auto& host : world.clients())
        if (host->frozen) clients.emplace_back(host->client.id());
    const why::RepairChoices found = why::undoingsOfFaults(Reach(world), clients);
    std::vector<Repair> repairs;
    for (const Repair& one : found.single) {
        if (std::ranges::count(repairs, one.label.id, [](const Repair& known) { return known.label.id; }) > 0) continue;
        const bool startsSeveral = !found.combined.empty() && found.combined.front().label.id == one.label.id;
        repairs.push_back(startsSeveral ? found.combined.front() : one);
    }
    return repairs;
}

Slices<Outlook> outlookOf(const Lab& lab, const Answer& answer) {
    if (why::hasRealClient(lab.world())) return [] { return Outlook{{clauseOf(ClauseId::DependsOnRealClients)}}; };
    return [search = std::make_shared<why::OutlookSearch>(lab, answer)] { return (*search)(); };
}

}  // namespace zab
