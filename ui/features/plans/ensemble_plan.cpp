// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/plans/ensemble_plan.h"

#include "engine/runs/document/sandbox.h"
#include "engine/simulator/world/history_end.h"
#include "engine/teaching/situation/history_lines.h"
#include "ui/bridge/sandbox_setup.h"
#include "ui/features/plans/table_notation.h"

#include <algorithm>

namespace zab {
namespace {

void replaceState(EnsemblePlan& plan, Situation::State before, Situation::State after) {
    for (ServerId id{1}; id.value <= plan.servers(); ++id.value)
        if (plan.row(id).state == before) plan.row(id).state = after;
}

/// Of the voters that run, this one would win an election.
void chooseLeader(EnsemblePlan& plan) {
    replaceState(plan, Situation::State::Leads, Situation::State::Follows);
    const TableNotation notation(plan);
    std::tuple<bool, Zxid, ServerId> best;
    for (ServerId id{1}; id.value <= plan.voters; ++id.value) {
        const std::vector<Zxid> log = notation.logOf(id).value_or(std::vector<Zxid>());
        best = std::max(best, {isInService(plan.row(id).state), log.empty() ? Zxid() : log.back(), id});
    }
    plan.row(std::get<ServerId>(best)).state = Situation::State::Leads;
}

}  // namespace

EnsemblePlan EnsemblePlan::bounded() const {
    EnsemblePlan plan = *this;
    plan.voters = std::clamp(voters, 1, kMaxServers);
    // A standalone server has no learners.
    plan.observers = std::clamp(observers, 0, plan.voters == 1 ? 0 : kMaxServers - plan.voters);
    if (clients) plan.clients = std::clamp(*clients, 0, Situation::kMostClients);
    const Row added{.state = hasLeader() ? State::Follows : State::Starts};
    plan.voterRows.resize(static_cast<std::size_t>(plan.voters), added);
    plan.observerRows.resize(static_cast<std::size_t>(plan.observers), added);
    const bool hasUsualLeader = voterRows.back().state == State::Leads && !plan.hasZxids();
    if (hasUsualLeader || (hasLeader() && !plan.hasLeader())) chooseLeader(plan);
    return plan;
}

const EnsemblePlan::Row& EnsemblePlan::row(ServerId server) const {
    const auto index = static_cast<std::size_t>(server.value - 1);
    return index < voterRows.size() ? voterRows[index] : observerRows.at(index - voterRows.size());
}

EnsemblePlan::Row& EnsemblePlan::row(ServerId server) { return const_cast<Row&>(std::as_const(*this).row(server)); }

bool EnsemblePlan::hasLeader() const { return std::ranges::count(voterRows, State::Leads, &Row::state) > 0; }

bool EnsemblePlan::hasZxids() const {
    const auto isFilled = [](const Row& one) { return !one.last.isEmpty() || !one.applied.isEmpty(); };
    return std::ranges::any_of(voterRows, isFilled) || std::ranges::any_of(observerRows, isFilled);
}

void EnsemblePlan::setState(ServerId server, State state) {
    const bool hasFollowers = std::ranges::count(voterRows, State::Follows, &Row::state) > 0;
    if (state == State::Leads)
        replaceState(*this, hasLeader() || hasFollowers ? State::Leads : State::Starts, State::Follows);
    const State before = std::exchange(row(server).state, state);
    if (before == State::Leads && !isInService(state)) replaceState(*this, State::Follows, State::Starts);
}

void EnsemblePlan::setRunning(bool isRunning) {
    for (ServerId id{1}; id.value <= servers(); ++id.value) row(id).state = isRunning ? State::Follows : State::Starts;
    if (isRunning) chooseLeader(*this);
}

std::variant<StartingState, SituationProblem> EnsemblePlan::outcome() const {
    using Kind = SituationProblem::Kind;
    const TableNotation notation(*this);
    Situation situation{{}, observers, clients, startsInTurn};
    for (ServerId id{1}; id.value <= servers(); ++id.value) {
        const Row& typed = row(id);
        const auto log = notation.logOf(id);
        // A stopped server keeps its text for when it runs again.
        const auto applied = parseZxidList(isInService(typed.state) ? typed.applied.toStdString() : std::string());
        if (!log) return SituationProblem{Kind::Unreadable, id};
        if (!applied || applied->size() > 1) return SituationProblem{Kind::UnreadableApplied, id};
        situation.servers.push_back({*log, std::nullopt, typed.state});
        if (!applied->empty()) situation.servers.back().applied = applied->front();
    }
    std::variant<StartingState, SituationProblem> found = startingStateOf(situation);
    const auto* problem = std::get_if<SituationProblem>(&found);
    const bool isTooLarge = problem && (problem->kind == Kind::TooManyOnDisk || problem->kind == Kind::TooManyOfLeader);
    if (const std::optional<Zxid> meant = isTooLarge ? notation.meantByShortHex(problem->server) : std::nullopt) {
        const Zxid read = situation.servers[static_cast<std::size_t>(problem->server.value - 1)].log.front();
        return SituationProblem{.kind = Kind::ShortHex, .server = problem->server, .zxid = read, .otherZxid = *meant};
    }
    if (const std::optional<SituationProblem> misplaced = notation.misplacedEpochZero()) return *misplaced;
    return found;
}

EnsemblePlan ensemblePlanOf(const Situation& situation) {
    const auto entryOf = [](Zxid zxid) {
        return zxid.epoch() == 0 ? QString::number(zxid.counter()) : QString::fromStdString(toString(zxid));
    };
    EnsemblePlan plan{situation.voters(), situation.observers, situation.clients, situation.startsInTurn, {}};
    for (const Situation::Server& server : situation.servers) {
        QStringList log;
        for (const Zxid end : server.log) log << entryOf(end);
        std::vector<EnsemblePlan::Row>& rows =
            std::ssize(plan.voterRows) < plan.voters ? plan.voterRows : plan.observerRows;
        rows.push_back({log.join(u' '), server.applied ? entryOf(*server.applied) : QString(), server.state});
    }
    return plan;
}

Script ensembleScriptOf(const StartingState& state, const EnsemblePlan& plan) {
    const std::string title = std::string("title \"") + kCustomEnsembleTitle + "\"\n";
    const std::string settings = std::string(state.voters > 1 ? kReconfigSetup : "") + "extendedTypesEnabled true\n";
    QString lines = QString::fromStdString(title + scriptLinesOf(state, settings));
    const auto isHex = [](const auto& row) { return plainEntry(row.last).contains(u"0x", Qt::CaseInsensitive); };
    if (std::ranges::any_of(plan.voterRows, isHex) || std::ranges::any_of(plan.observerRows, isHex))
        lines.replace(QLatin1String(kStartingStateCaption), QLatin1String(kHexStartingStateCaption));
    return std::get<Script>(parseScript(lines.toStdString(), "ensemble.lab"));
}

}  // namespace zab
