// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/experiment_words.h"

#include "engine/core/base/one_of.h"
#include "engine/runtime/host/batch.h"
#include "engine/script/language/script.h"
#include "engine/simulator/world/command_traits.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/verdict_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace zab {
namespace {

enum class LabelWorth : std::uint8_t { Connect, Plain, Watch, Recipe, Fault };

LabelWorth labelWorthOf(const SpanAction& action) {
    const Command& command = *action.command;
    if (action.mark.role == CommandRole::Fault || isOneOf<CloseClient>(command)) return LabelWorth::Fault;
    if (isOneOf<StartRecipe, AddServer>(command)) return LabelWorth::Recipe;
    if (const auto* call = std::get_if<ClientCall>(&command); call && call->request.op() == OpCode::Reconfig)
        return LabelWorth::Recipe;
    if (const auto* call = std::get_if<ClientCall>(&command); call && call->request.watch()) return LabelWorth::Watch;
    return isOneOf<ConnectClient>(command) ? LabelWorth::Connect : LabelWorth::Plain;
}

/// The other client that writes to the same znode at the same moment; 0 if there is none.
ClientId rivalOf(const SpanAction& action, const std::vector<SpanAction>& all) {
    const auto* own = std::get_if<ClientCall>(action.command);
    if (!own || !isWrite(own->request.op())) return {};
    for (const auto& [mark, command] : all) {
        const auto* other = mark.time == action.mark.time ? std::get_if<ClientCall>(command) : nullptr;
        if (other && other->client != own->client && isWrite(other->request.op()) &&
            other->request.path() == own->request.path())
            return other->client;
    }
    return {};
}

QString labelOfCommand(const Command& command, const MyIds& ids) {
    // A lecture has several partitions, which their smaller sides tell apart.
    if (const auto* partition = std::get_if<Partition>(&command); partition && partition->sides.size() == 2) {
        const auto& side = *std::ranges::min_element(partition->sides, {}, [](const auto& one) { return one.size(); });
        if (!side.empty())
            return sentenceWith(QCoreApplication::translate("Command", "%1 cut off"),
                                {actorsText({side.begin(), side.end()}, ids, 3)});
    }
    return actionWords(std::make_shared<const Command>(command), formatCommand(command, ids), ids);
}

}  // namespace

QString experimentLabel(const ExperimentSpan& span, const Trace& trace) {
    const std::vector<SpanAction> actions = actionsIn(span, trace);
    if (actions.empty()) return {};
    const auto lead = std::ranges::max_element(actions, {}, labelWorthOf);
    if (const ClientId rival = rivalOf(*lead, actions))
        return sentenceWith(QCoreApplication::translate("Command", "%1 race"),
                            {actorsText({std::get<ClientCall>(*lead->command).client, rival}, trace.myIds(), 3)});
    std::vector<ActorId> crashed;
    for (auto next = lead; next != actions.end(); ++next) {
        const auto* crash = std::get_if<CrashServer>(next->command);
        if (!crash || crash->keepUnsynced) break;
        crashed.emplace_back(crash->server);
    }
    if (crashed.size() < 2) return labelOfCommand(*lead->command, trace.myIds());
    return sentenceWith(QCoreApplication::translate("Command", "%1 crashed"), {actorsText(crashed, trace.myIds(), 3)});
}

QString experimentLabel(const BranchInfo& branch) {
    const Scenario& scenario = branch.script->scenario;
    std::vector<SpanAction> actions;
    for (const BranchInfo::UserAction& deed : branch.deeds)
        if (deed.command) actions.push_back({{.role = traitsOf(*deed.command, scenario).role}, deed.command.get()});
    if (!branch.name.empty() || actions.empty()) return QString::fromStdString(branch.name);
    return labelOfCommand(*std::ranges::max(actions, {}, labelWorthOf).command, scenario.ensemble.myIds);
}

QString experimentNumber(int number, const Progress& progress) {
    if (progress.start == RunPlace() || progress.attempt) return QString::number(number);
    const std::vector<const BranchInfo*> runs = runsOfSandbox(progress.branches, progress.branch);
    const auto ensemble = std::ranges::find(runs, &progress.branch) - runs.begin() + 1;
    return ensemble == 1 ? QString::number(number) : QStringLiteral("%1-%2").arg(ensemble).arg(number);
}

QString experimentTitle(const QString& number, const ExperimentSpan& span, const Trace& trace) {
    return QCoreApplication::translate("Branch", "Experiment %1: %2").arg(number, experimentLabel(span, trace));
}

}  // namespace zab
