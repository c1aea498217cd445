// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/back_to_normal.h"

#include "ui/drawing/theme/icons.h"
#include "ui/views/kit/parts.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"

#include <QMenu>

#include <algorithm>

namespace zab {
namespace {

static_assert(std::variant_size_v<AnyCommand> == 52,
              "Give a new fault its menu entry in ui/widgets/stage and its reset below, and then update this count.");

std::vector<Command> resetsOfServer(const ServerView& server, const ClusterView& view, const Scenario& normal) {
    std::vector<Command> resets;
    if (server.fsyncLatency != normal.disk.fsync)
        resets.emplace_back(SetFsync{server.id, normal.disk.fsync, normal.disk.jitter});
    // The view has only the time of the slower directory, so that is the one for epoch files if it is not the log's.
    if (server.slowDisk > server.fsyncLatency) resets.emplace_back(SetFsync{server.id, {}, {}, DiskPart::DataDir});
    if (server.pipeline.prepareTime.us > 0) resets.emplace_back(SetProcessorTime{server.id, Processor::Prepare, {}});
    if (server.pipeline.finalTime.us > 0) resets.emplace_back(SetProcessorTime{server.id, Processor::Final, {}});
    if (server.clockPercent != SetClock().percent) resets.emplace_back(SetClock{server.id});
    std::vector<LinkView> links = view.links;
    std::erase_if(links, [&server](const LinkView& link) { return link.a != server.id && link.b != server.id; });
    const auto differs = [&normal](const LinkView& link) {
        return presentSettingsOf(link) != normalSettingsOf(link, normal.network);
    };
    // If only some of its links differ, they were changed one by one or for another server.
    if (!links.empty() && std::ranges::all_of(links, differs))
        resets.emplace_back(normalSettingsOf({.a = server.id, .b = {}, .latency = {}, .jitter = {}}, normal.network));
    return resets;
}

void addBackToNormal(Shell& shell, QMenu& menu, std::vector<Command> resets) {
    if (const auto& attempt = shell.progress().attempt)
        std::erase_if(resets, [&attempt](const Command& reset) { return !attempt->allows(reset); });
    if (resets.empty()) return;
    menu.addAction(themedIcon(QStringLiteral("reset"), shell.bench.appearance.theme()),
                   QCoreApplication::translate("Shell", "Back to normal"), &shell, [&shell, resets] {
                       for (const Command& reset : resets) shell.bench.client.execute(reset);
                   });
}

}  // namespace

SetLink presentSettingsOf(const LinkView& link) {
    return {link.a, link.b, link.latency, link.jitter, link.lossPpm, link.duplicatePpm};
}

SetLink normalSettingsOf(const LinkView& link, const NetworkConfig& normal) {
    return {link.a, link.b, normal.latency, normal.jitter, normal.lossPpm, normal.duplicatePpm};
}

void offerBackToNormal(Shell& shell) {
    const StageView& stage = shell.part<TwinStages>().stage();
    QObject::connect(&stage, &StageView::menuBegun, &shell, [&shell](QMenu* menu, ActorId of) {
        const ClusterView& view = *shell.bench.feed.view();
        if (const ServerView* server = serverIn(view, of))
            addBackToNormal(shell, *menu, resetsOfServer(*server, view, shell.bench.client.scenario()));
        if (const ClientView* client = clientIn(view, of); client && client->callbackTime.us > 0)
            addBackToNormal(shell, *menu, {SetCallbackTime{client->id, {}}});
    });
    QObject::connect(&stage, &StageView::partMenuBegun, &shell, [&shell](QMenu* menu, const HitTarget& target) {
        const LinkView* link = linkBetween(*shell.bench.feed.view(), target.server, target.other);
        if (target.kind != HitKind::Link || !link) return;
        const SetLink normal = normalSettingsOf(*link, shell.bench.client.scenario().network);
        if (presentSettingsOf(*link) != normal) addBackToNormal(shell, *menu, {normal});
    });
}

}  // namespace zab
