// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/client_words.h"

#include "engine/zookeeper/ops/multi.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/recipe_words.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

/// The library sends its watches again by itself, with an ordinary xid.
bool isCallOfProgram(const ClientCallView& call) {
    return call.xid > 0 && call.op != opName(OpCode::SetWatches) && call.op != opName(OpCode::SetWatches2);
}

LastCall standingInRecipe(const RecipeView& recipe, const RecipePartView& part) {
    const QString path = QString::fromStdString(recipe.path);
    const bool isLock = isChain(recipe.kind) && recipe.kind != RecipeKind::Election;
    if (isLock && part.state == RecipeState::Holding) {
        const bool isGone = !isRealClient(part.client) && !findBy(recipe.znodes, part.znode, &RecipeZnodeView::path);
        if (isGone || isOutdated(recipe, part)) return {path, RecipeText::tr("stale holder"), true};
        return {znodeLabel(part.znode), ViewText::tr("holds %1").arg(path)};
    }
    if (isLock && part.state == RecipeState::Waiting)
        return {znodeLabel(part.znode), ViewText::tr("waits for %1").arg(path)};
    return {path, recipePartWord(recipe, part)};
}

/// The calls that a recipe makes say less than where they have brought the client.
std::optional<LastCall> recipeWordsOf(const ViewInput& in, const ClientView& client) {
    const auto open = std::ranges::find_if(client.pending, isCallOfProgram);
    const std::string& path = open != client.pending.end() ? open->path : client.answer.path;
    for (const RecipeView& recipe : in.cluster.recipes) {
        const RecipePartView* part = findBy(recipe.parts, client.id, &RecipePartView::client);
        if (!part || part->state == RecipeState::Done || isLeftOver(in, recipe.path)) continue;
        const std::vector<std::string>& participants = in.cluster.experiment.participants.paths;
        const bool isNewer = in.hasEarlierExperiments &&
                             std::ranges::find(participants, path) < std::ranges::find(participants, recipe.path);
        const bool isBusyElsewhere = !path.empty() && !path.starts_with(recipe.path) &&
                                     (open != client.pending.end() || in.isFocus(client.id) || isNewer);
        if (!isBusyElsewhere) return standingInRecipe(recipe, *part);
    }
    return std::nullopt;
}

bool wasJustRefused(const ViewInput& in, const ClientView& client) {
    const ServerView* server = in.server(client.server);
    if (!server || !in.trace.has(server->lastDecision)) return false;
    const Event& decision = in.trace.at(server->lastDecision);
    return decision.rule == RuleId::ClientAheadRefused && decision.peer == ActorId(client.id);
}

bool isTrying(const ViewInput& in, const ClientView& client) {
    using enum EventKind;
    const Event* last = in.trace.newest(
        {{ClientConnecting, ClientDisconnected, ClientRefused}, client.id, in.trace.size(), in.oldestEvent()});
    return !client.nextServer && (!last || last->kind == ClientConnecting);
}

/// A shortened name such as "lock #0" is no path to zkCli.
bool worksInZkCli(std::string_view op, const std::string& path) {
    return (op == "create" || op == "delete" || op == "sync") && !shortPathWord(path).contains(u' ');
}

QString spelledCall(std::string_view op, QStringList arguments, bool isCommand) {
    arguments.removeAll(QString());
    if (isCommand || arguments.isEmpty()) return (QStringList(QString::fromUtf8(op)) + arguments).join(u' ');
    return QStringLiteral("%1(%2)").arg(QString::fromUtf8(op), arguments.join(QLatin1String(", ")));
}

/// A multi is about all of its operations, so its label lists them, as its command does.
QString multiWords(const ops::Multi& multi) {
    constexpr std::size_t kMostNamed = 3;
    QStringList parts;
    for (const Request& part : std::span(multi.parts).first(std::min(multi.parts.size(), kMostNamed)))
        parts << requestWords(part);
    if (multi.parts.size() > kMostNamed) parts << QStringLiteral("+%1").arg(multi.parts.size() - kMostNamed);
    return QStringLiteral("multi(%1)").arg(parts.join(QLatin1String(" | ")));
}

}  // namespace

LastCall lastCallOf(const ViewInput& in, const ClientView& client) {
    if (!client.alive) return {};
    if (std::optional<LastCall> standing = recipeWordsOf(in, client)) {
        standing->isOfRecipe = true;
        return *standing;
    }
    if (client.loading) return {ViewText::tr("keeps writing"), ViewText::tr("replies: %1").arg(client.done)};
    for (const auto* calls : {&client.pending, &client.outgoing})
        for (const ClientCallView& call : *calls)
            if (isCallOfProgram(call))
                return {shownCallWords(in, call.op, call.path), ViewText::tr("no reply yet"), false, true};
    const AnswerView& answer = client.answer.op != OpCode::None ? client.answer : client.read;
    if (answer.op == OpCode::None) return {};
    const QString call = shownCallWords(in, opName(answer.op), answer.path);
    const QString value = QString::fromStdString(answer.value) + (answer.isCut ? QStringLiteral("…") : QString());
    if (answer.error == ErrorCode::Ok && answer.op == OpCode::GetData)
        return {call, (in.shows(Detail::Calls) ? ViewText::tr("read “%1”") : ViewText::tr("got %1")).arg(value)};
    if (answer.error == ErrorCode::Ok && isGetChildren(answer.op)) return {call, QStringLiteral("[%1]").arg(value)};
    const bool isOk = answer.error == ErrorCode::Ok;
    // The winner of a race has not seen the loser's zxid, but its reply is half of the result.
    const ExperimentOutline& experiment = in.cluster.experiment;
    const bool isOfLastActions = experiment.participants.has(client.id) &&
                                 in.trace.newest({.kinds = {EventKind::ClientRequest},
                                                  .actor = client.id,
                                                  .from = std::max(experiment.lastActions, in.oldestEvent())});
    return {.call = call,
            .outcome = shownErrorWord(in, answer.error),
            .hasFailed = !isOk,
            .isOld = isOk && !isOfLastActions && client.lastZxid < in.cluster.committed};
}

QString troubleOf(const ViewInput& in, const ClientView& client) {
    if (!client.alive && client.closes) return ViewText::tr("closed");
    if (!client.alive) return in.shows(Detail::States) ? StageText::tr("DOWN") : ViewText::tr("crashed");
    if (client.frozen) return StageText::tr("FROZEN");
    if (client.expired) return ViewText::tr("expired");
    if (client.state == ClientState::AuthFailed) return StageText::tr("auth failed");
    if (client.cut || std::ranges::count(client.cutFrom, client.server) > 0) return ViewText::tr("cut off");
    const LinkView* link = linkBetween(in.cluster, client.at, client.server);
    if (client.connected) return link && link->cutAB && link->cutBA ? ViewText::tr("cut off") : QString();
    if (!client.server || !in.shows(Detail::Sync)) return ViewText::tr("no server");
    // Between two attempts, `server` is still the one that has failed.
    if (!isTrying(in, client) && !wasJustRefused(in, client)) return ViewText::tr("no server");
    return (wasJustRefused(in, client) ? ViewText::tr("refused by %1") : ViewText::tr("trying %1"))
        .arg(serverWord(client.server, in.cluster.myIds));
}

QString callWords(std::string_view op, const std::string& path) {
    return spelledCall(op, {shortPathWord(path)}, worksInZkCli(op, path));
}

QString requestWords(const Request& request) {
    constexpr qsizetype kMostLetters = 10;
    const std::string_view op = opName(opFamily(request.op()));
    if (const auto* multi = request.as<ops::Multi>()) return multiWords(*multi);
    const QString data = request.data().empty() ? QString() : quotedData(request.data(), kMostLetters);
    QStringList words;
    if (isEphemeral(request.mode())) words << ViewText::tr("ephemeral");
    if (expectedVersion(request) >= 0) words << ViewText::tr("if version %1").arg(expectedVersion(request));
    if (request.watch()) words << ViewText::tr("+ watch");
    const bool isCommand = worksInZkCli(op, request.path()) && words.isEmpty();
    words.prepend(spelledCall(op, {shortPathWord(request.path()), data}, isCommand));
    return words.join(QLatin1Char(' '));
}

bool isOnStage(const ClientView& client) {
    const bool hasEverConnected = client.lastSession || client.server || client.nextServer || client.outstanding > 0;
    return hasEverConnected && !client.isLeftOver && (client.alive || !client.closes);
}

}  // namespace zab
