// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/experiment_words.h"

#include "engine/core/base/one_of.h"
#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/result_choices.h"
#include "engine/runtime/host/batch.h"
#include "engine/script/language/script.h"
#include "engine/simulator/verdicts/replies.h"
#include "engine/simulator/world/command_traits.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/verdict_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <set>

namespace zab {
namespace {

enum class LabelWorth : std::uint8_t { Connect, Plain, Watch, Recipe, Fault };

LabelWorth labelWorthOf(const SpanAction& action) {
    const Command& command = *action.command;
    if (action.mark.role == CommandRole::Fault || isOneOf<CloseClient>(command)) return LabelWorth::Fault;
    if (isOneOf<StartRecipe, AddServer>(command)) return LabelWorth::Recipe;
    const auto* call = std::get_if<ClientCall>(&command);
    if (call && call->request.op() == OpCode::Reconfig) return LabelWorth::Recipe;
    if (call && call->request.watch()) return LabelWorth::Watch;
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

/// The servers of a command whose label can name several, with that label.
std::pair<std::vector<ServerId>, const char*> sharedLabelOf(const Command& command) {
    if (const auto* start = std::get_if<StartServers>(&command))
        return {start->servers, QT_TRANSLATE_NOOP("Command", "%1 started")};
    if (const auto* crash = std::get_if<CrashServer>(&command); crash && !crash->keepUnsynced)
        return {{crash->server}, QT_TRANSLATE_NOOP("Command", "%1 crashed")};
    if (const auto* freeze = std::get_if<FreezeServer>(&command))
        return {{freeze->server},
                freeze->frozen ? QT_TRANSLATE_NOOP("Command", "%1 frozen") : QT_TRANSLATE_NOOP("Command", "%1 thawed")};
    return {};
}

/// A title has more room than a button, so it uses the command's sentence where the short label would be vague.
QString titleOfCommand(const Command& command, const MyIds& ids) {
    if (const auto* link = std::get_if<SetLink>(&command); link && link->b && link->lossPpm + link->duplicatePpm == 0)
        return filled(QCoreApplication::translate("Command", "link %1–%2: %3"),
                      {actorText(link->a, ids), actorText(link->b, ids), durationText(link->latency)});
    const bool isVague = isOneOf<StartRecipe, RequestFault>(command) || commandWords(command, ids).isEmpty();
    const QString sentence = isVague ? commandSentence(&command, ids) : QString();
    return sentence.isEmpty() ? labelOfCommand(command, ids) : sentence.chopped(1);
}

QString labelOfCall(const SpanAction& action, const std::vector<SpanAction>& all, const MyIds& ids) {
    const auto& call = std::get<ClientCall>(*action.command);
    const OpCode op = call.request.op();
    if (const ClientId rival = rivalOf(action, all))
        return sentenceWith(QCoreApplication::translate("Command", "%1 race"),
                            {actorsText({std::min(call.client, rival), std::max(call.client, rival)}, ids, 3)});
    const char* form = nullptr;
    if (readsZnode(op)) form = QT_TRANSLATE_NOOP("Command", "%1 reads %2");
    if (call.request.watch() || op == OpCode::AddWatch) form = QT_TRANSLATE_NOOP("Command", "%1 watches %2");
    if (isCreate(op)) form = QT_TRANSLATE_NOOP("Command", "%1 creates %2");
    if (op == OpCode::SetData) form = QT_TRANSLATE_NOOP("Command", "%1 writes to %2");
    if (op == OpCode::Delete) form = QT_TRANSLATE_NOOP("Command", "%1 deletes %2");
    if (op == OpCode::Multi || (!form && op != OpCode::Reconfig))
        return filled(QCoreApplication::translate("Command", "%1 sends %2"),
                      {actorText(call.client), QString::fromUtf8(opName(op))});
    if (!form) return titleOfCommand(*action.command, ids);
    return sentenceWith(QCoreApplication::translate("Command", form),
                        {actorText(call.client), spokenPath(call.request.path())});
}

/// Credentials never get into a title, and a client's connection only if that client does nothing else.
bool isOnlyPreparation(const SpanAction& action, const std::vector<SpanAction>& all) {
    if (const auto* call = std::get_if<ClientCall>(action.command)) return call->request.op() == OpCode::Auth;
    const auto* connect = std::get_if<ConnectClient>(action.command);
    return connect && std::ranges::any_of(all, [&](const SpanAction& other) {
               const auto* call = std::get_if<ClientCall>(other.command);
               const auto* recipe = std::get_if<StartRecipe>(other.command);
               const bool isOwnCall = call && call->client == connect->client && call->request.op() != OpCode::Auth;
               return other.mark.event > action.mark.event &&
                      (isOwnCall || (recipe && recipe->client == connect->client));
           });
}

QStringList labelsOf(const std::vector<SpanAction>& actions, const Trace& trace) {
    const MyIds& ids = trace.myIds();
    QStringList labels;
    std::set<ActorId> servers;
    QByteArray previousForm;
    for (const SpanAction& action : actions) {
        if (isOnlyPreparation(action, actions)) continue;
        const auto [own, form] = sharedLabelOf(*action.command);
        if (form && previousForm == form) labels.removeLast();
        else servers.clear();
        previousForm = form;
        servers.insert(own.begin(), own.end());
        if (form)
            labels << filled(QCoreApplication::translate("Command", form),
                             {actorsText({servers.begin(), servers.end()}, ids, 3)});
        else if (isOneOf<ClientCall>(*action.command)) labels << labelOfCall(action, actions, ids);
        else if (const Event* e = trace.find(action.mark.event); e && endsWaitForLock(*e, trace))
            labels << commandSentence(*e, trace).chopped(1);
        else labels << titleOfCommand(*action.command, ids);
    }
    labels.erase(std::unique(labels.begin(), labels.end()), labels.end());
    return labels;
}

}  // namespace

QString resultLabel(const KeptResult& result, const Trace& trace) {
    constexpr qsizetype kAtEachEnd = 3;
    if (!result.choice.title.empty()) return QString::fromStdString(shownOwnText(result.choice.title)).simplified();
    if (!result.note.empty()) return QString::fromStdString(result.note).simplified();
    std::vector<SpanAction> actions;
    for (const EventId event : result.actions)
        std::ranges::copy(actionsIn({event, event + 1}, trace), std::back_inserter(actions));
    QStringList labels = labelsOf(actions, trace);
    if (const qsizetype more = labels.size() - 2 * kAtEachEnd; more > 1)
        labels = labels.first(kAtEachEnd)
                 << QCoreApplication::translate("Command", "%1 more actions").arg(more) << labels.last(kAtEachEnd);
    const bool hasList = std::ranges::any_of(labels, [](const QString& label) { return label.contains(u','); });
    const QString all = hasList ? labels.join(QLatin1String("; ")) : listText(labels);
    return result.isLater ? QCoreApplication::translate("Command", "%1 (later)").arg(all) : all;
}

QString experimentLabel(const BranchInfo& branch) {
    const Scenario& scenario = branch.script->scenario;
    std::vector<SpanAction> actions;
    for (const BranchInfo::UserAction& deed : branch.deeds)
        if (deed.command) actions.push_back({{.role = traitsOf(*deed.command, scenario).role}, deed.command.get()});
    if (!branch.name.empty() || actions.empty()) return QString::fromStdString(branch.name);
    return labelOfCommand(*std::ranges::max(actions, {}, labelWorthOf).command, scenario.ensemble.myIds);
}

QString resultNumber(const ResultSpan& span, const Progress& progress) {
    constexpr int kLetters = 26;
    QString number;
    for (int left = span.letter; left > 0; left = (left - 1) / kLetters)
        number.prepend(QChar('a' + (left - 1) % kLetters));
    number.prepend(QString::number(span.experiment));
    if (progress.start == RunPlace() || progress.attempt) return number;
    const std::vector<const BranchInfo*> runs = runsOfSandbox(progress.branches, progress.branch);
    const auto ensemble = std::ranges::find(runs, &progress.branch) - runs.begin() + 1;
    return ensemble == 1 ? number : QStringLiteral("%1-%2").arg(ensemble).arg(number);
}

QString resultTitle(const QString& number, const KeptResult& result, const Trace& trace) {
    return QCoreApplication::translate("Branch", "Experiment %1: %2").arg(number, resultLabel(result, trace));
}

QString bookmarkWords(const Bookmark& bookmark) {
    const BookmarkTexts texts = textsOf(bookmark);
    QString note = QString::fromStdString(texts.note.value_or(std::string()));
    if (!texts.asks()) return note;
    if (!note.isEmpty()) note += QLatin1Char('\n');
    return note + QCoreApplication::translate("Branch", "Question: %1").arg(QString::fromStdString(texts.question));
}

}  // namespace zab
