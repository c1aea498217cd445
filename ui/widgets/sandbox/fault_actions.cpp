// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/fault_actions.h"

#include "engine/simulator/world/command_traits.h"
#include "ui/features/plans/side_plan.h"
#include "ui/views/kit/network_sides.h"
#include "ui/views/kit/parts.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/sandbox/back_to_normal.h"
#include "ui/widgets/sandbox/ensemble_power.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"

#include <QMenu>

#include <algorithm>

namespace zab {
namespace {

bool isCutAnyWay(const LinkView& link) { return link.cutAB || link.cutBA; }

Command toggleLink(const LinkView& link) {
    return isCutAnyWay(link) ? Command{HealLink{link.a, link.b}} : Command{CutLink{link.a, link.b, false}};
}

bool isAnythingCut(const ClusterView& view) {
    return hasCutLink(view) ||
           std::ranges::any_of(view.clients, [](const ClientView& c) { return !c.cutFrom.empty(); });
}

/// There are none while a link is cut, so that a partition can be healed in a network that stays slow.
std::vector<SetLink> repairsOfPoorLinks(const Shell& shell) {
    const ClusterView& view = *shell.bench.feed.view();
    if (view.isReal() || isAnythingCut(view) || shell.progress().attempt) return {};
    const Scenario& scenario = shell.bench.client.scenario();
    std::vector<SetLink> repairs;
    for (const LinkView& link : view.links) {
        const SetLink present = presentSettingsOf(link), repair = normalSettingsOf(link, scenario.network);
        if (present != repair && traitsOf(present, scenario).role == CommandRole::Fault) repairs.push_back(repair);
    }
    return repairs;
}

}  // namespace

FaultActions::FaultActions(Shell& shell) : QObject(&shell), m_shell(shell) {
    shell.actions.addMenu({"faults", QT_TRANSLATE_NOOP("Shell", "Faults"), {"simulate", 20}});
    addServerFaults();
    addClientFaults();
    addEnsemblePower(shell);
    addLinkFaults();
    addPartition();
    addPacketFaults();
    offerBackToNormal(shell);
}

void FaultActions::addServerFaults() {
    const auto add = [this](ActionSpec spec, bool mustRun, const std::function<Command(const ServerView&)>& make) {
        m_shell.actions.add(std::move(spec), [this, mustRun, make] { onServer(mustRun, make); });
    };
    add({"fault.crash",
         QT_TRANSLATE_NOOP("Shell", "Crash a server"),
         QT_TRANSLATE_NOOP("Shell", "Unsynced writes and queued packets are lost"),
         "Ctrl+K",
         {"faults"}},
        true, [](const ServerView& s) { return powerOffOf(s); });
    add({"fault.crashKeep",
         QT_TRANSLATE_NOOP("Shell", "Crash a server, keep unsynced writes"),
         {},
         {},
         unlisted("faults")},
        true,
        [](const ServerView& s) { return CrashServer{.server = s.id, .keepUnsynced = true, .dropsQueued = true}; });
    add({"fault.restart",
         QT_TRANSLATE_NOOP("Shell", "Restart a server"),
         QT_TRANSLATE_NOOP("Shell", "Restarts the server from the data on its disk"),
         "Ctrl+R",
         {"faults"}},
        false, [](const ServerView& s) { return StartServers{{s.id}}; });
    add({"fault.freeze",
         QT_TRANSLATE_NOOP("Shell", "Freeze or thaw a server"),
         QT_TRANSLATE_NOOP("Shell", "Suspends the server, as a long GC pause would"),
         {},
         {"faults"}},
        true, [](const ServerView& s) { return FreezeServer{s.id, s.life != ServerLife::Frozen}; });
    add({"fault.timeout",
         QT_TRANSLATE_NOOP("Shell", "Force a timeout"),
         QT_TRANSLATE_NOOP("Shell", "The server gives up on its leader and looks for a new one"),
         {},
         unlisted("faults")},
        true, [](const ServerView& s) { return ForceTimeout{s.id}; });
}

void FaultActions::addClientFaults() {
    const auto add = [this](const char* id, Text label, const std::function<Command(const ClientView&)>& make) {
        m_shell.actions.add({.id = id, .label = std::move(label), .menu = unlisted("faults")},
                            [this, make] { onClient(make); });
    };
    add("fault.crashClient", QT_TRANSLATE_NOOP("Shell", "Crash a client"),
        [](const ClientView& client) { return CrashClient{client.id}; });
    add("fault.freezeClient", QT_TRANSLATE_NOOP("Shell", "Freeze or thaw a client"),
        [](const ClientView& client) { return FreezeClient{client.id, !client.frozen}; });
}

void FaultActions::addLinkFaults() {
    Actions& actions = m_shell.actions;
    actions.add({.id = "fault.cut",
                 .label = QT_TRANSLATE_NOOP("Shell", "Cut or heal a link"),
                 .keys = "Ctrl+L",
                 .menu = {"faults", 10}},
                [this] { cutLink(); });
    const auto hasPoorLink = [this] { return !repairsOfPoorLinks(m_shell).empty(); };
    const auto canHeal = [this, hasPoorLink] { return isAnythingCut(*m_shell.bench.feed.view()) || hasPoorLink(); };
    const Text ofCuts = QT_TRANSLATE_NOOP("Shell", "Heal all links");
    const Text ofPoorLinks = QT_TRANSLATE_NOOP("Shell", "Heal slow and lossy links");
    actions.add({.id = "fault.heal",
                 .label = [=] { return hasPoorLink() ? ofPoorLinks() : ofCuts(); },
                 .keys = "Ctrl+H",
                 .menu = {"faults", 13},
                 .button = {ButtonPlace::Bar::Strip, 11, QT_TRANSLATE_NOOP("Shell", "Heal"), canHeal}},
                [this] {
                    const std::vector<SetLink> repairs = repairsOfPoorLinks(m_shell);
                    if (repairs.empty()) m_shell.bench.client.execute(HealAll{});
                    for (const SetLink& repair : repairs) m_shell.bench.client.execute(repair);
                });
}

void FaultActions::addPartition() {
    Actions& actions = m_shell.actions;
    StageView& stage = m_shell.part<TwinStages>().stage();
    actions.add({.id = "fault.partition",
                 .label = QT_TRANSLATE_NOOP("Shell", "Partition"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Drag a line between the servers to split them"),
                 .keys = "Ctrl+P",
                 .menu = {"faults", 11},
                 .button = {ButtonPlace::Bar::Strip, 10},
                 .isChecked = [&stage] { return stage.partitionMode(); }},
                [&stage] {
                    stage.setPartitionMode(!stage.partitionMode());
                    stage.setFocus();  // Esc cancels
                });
    connect(&m_shell.mode, &WindowMode::changed, this, [this, &stage] {
        if (stage.partitionMode() && !m_shell.isShown(kDefaultView) && !m_shell.isShown("cap"))
            stage.setPartitionMode(false);
    });
    connect(&stage, &StageView::partitionModeChanged, this, [this, chosen = std::string()](bool on) mutable {
        // The line is drawn in the Overview or in CAP. Afterward, the view is chosen as it was before.
        if (on) chosen = m_shell.mode.state().chosenView;
        if (on && !m_shell.isShown("cap")) m_shell.show(kDefaultView);
        if (!on && chosen.empty() && m_shell.isShown(kDefaultView)) m_shell.mode.set(&WindowState::chosenView, {});
        promptForSides();
    });
    connect(&stage, &StageView::buttonPressed, this, [this](const HitTarget& button) {
        if (button.path != kHealBorder) return;
        for (const HealLink& link : linksAcrossBorder(*m_shell.bench.feed.view(), button.server, button.other))
            m_shell.bench.client.execute(link);
    });
    connect(&stage, &StageView::sidesPicked, this, &FaultActions::promptForSides);
    connect(&m_shell.bench.appearance, &Appearance::languageChanged, this, &FaultActions::promptForSides);
    // The prompt must not hide the caption of whatever the user does instead.
    connect(&m_shell.bench.client, &LabClient::asked, &stage, [&stage] { stage.setPartitionMode(false); });
    actions.add({.id = "fault.sides",
                 .label = QT_TRANSLATE_NOOP("Shell", "Partition by choosing sides…"),
                 .keys = "Ctrl+Shift+P",
                 .menu = {"faults", 12}},
                [&stage] { stage.pickSides(); });
    const auto hasSides = [&stage] { return stage.pickedSides().has_value(); };
    actions.add({.id = "fault.split",
                 .label = QT_TRANSLATE_NOOP("Shell", "Cut off"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Cuts the marked servers and clients off from the others"),
                 .button = {ButtonPlace::Bar::Strip, 30, {}, hasSides},
                 .isEnabled = hasSides,
                 .isSearchable = false},
                [&stage] { stage.splitPicked(); });
}

void FaultActions::promptForSides() {
    const StageView& stage = m_shell.part<TwinStages>().stage();
    QString prompt;
    if (const std::optional<Partition> sides = stage.pickedSides())
        prompt =
            tr("%1. Click Cut off or press Enter to cut the network there. Click a card, or use the arrow keys and Space, to change its side.")
                .arg(partitionWords(*sides, m_shell.bench.feed.myIds()));
    else if (stage.partitionMode())
        prompt = tr("Drag a line to split the network, or click the servers and clients of one side.");
    m_shell.part<CaptionBar>().setPrompt(prompt);
    m_shell.refresh();
}

void FaultActions::addPacketFaults() {
    const Lens& lens = m_shell.bench.lens;
    const auto add = [&](ActionSpec spec, const std::function<Command(std::uint64_t)>& make) {
        spec.menu = unlisted("faults", 20);
        spec.isEnabled = [&lens] { return lens.selection().kind == Selection::Kind::Packet; };
        m_shell.actions.add(std::move(spec),
                            [this, &lens, make] { m_shell.bench.client.execute(make(lens.selection().packet)); });
    };
    add({"fault.drop", QT_TRANSLATE_NOOP("Shell", "Drop the selected packet"), {}, "Ctrl+D"},
        [](std::uint64_t packet) { return DropPacket{packet}; });
    add({"fault.delay", QT_TRANSLATE_NOOP("Shell", "Delay packet by 100 ms")},
        [](std::uint64_t packet) { return DelayPacket{packet, msec(100)}; });
    add({"fault.duplicate", QT_TRANSLATE_NOOP("Shell", "Duplicate packet")},
        [](std::uint64_t packet) { return DuplicatePacket{packet}; });
    add({"fault.deliver", QT_TRANSLATE_NOOP("Shell", "Deliver packet first")},
        [](std::uint64_t packet) { return DeliverNext{packet}; });
}

// After a key, the pointer may be anywhere, even on a screen that the class does not see.
void FaultActions::popUp(QMenu* menu) {
    const QRect window = m_shell.window.geometry();
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->popup(window.contains(QCursor::pos()) ? QCursor::pos() : window.center());
}

void FaultActions::onServer(bool mustRun, const std::function<Command(const ServerView&)>& make) {
    std::vector<Target> targets;
    for (const ServerView& server : m_shell.bench.feed.view()->servers) {
        if (isRunning(server) != mustRun) continue;
        const QString name = actorText(server.id, m_shell.bench.feed.myIds());
        const bool leads = mustRun && server.state == ServerState::Leading;
        targets.push_back({Selection::ofServer(server.id), leads ? tr("%1 (leader)").arg(name) : name, make(server)});
    }
    chooseAmong(targets, mustRun ? tr("No server is running.") : tr("All servers are running."));
}

void FaultActions::onClient(const std::function<Command(const ClientView&)>& make) {
    std::vector<Target> targets;
    for (const ClientView& client : m_shell.bench.feed.view()->clients)
        if (client.alive && !isRealClient(client.id))
            targets.push_back({Selection::ofClient(client.id), actorText(client.id), make(client)});
    chooseAmong(targets, tr("No client is running."));
}

void FaultActions::chooseAmong(const std::vector<Target>& targets, const QString& nobody) {
    if (targets.empty()) return m_shell.messages.confirm(nobody);
    LabClient& lab = m_shell.bench.client;
    const auto selected = std::ranges::find(targets, m_shell.bench.lens.selection(), &Target::selection);
    if (selected != targets.end()) return lab.execute(selected->command);
    auto* menu = new QMenu(&m_shell.window);
    for (const Target& target : targets)
        menu->addAction(target.name, this, [&lab, command = target.command] { lab.execute(command); });
    popUp(menu);
}

void FaultActions::cutLink() {
    const Selection& selected = m_shell.bench.lens.selection();
    if (selected.kind != Selection::Kind::Link) return askForLink();
    if (const LinkView* link = linkBetween(*m_shell.bench.feed.view(), selected.server, selected.other))
        m_shell.bench.client.execute(toggleLink(*link));
}

void FaultActions::askForLink() {
    auto* menu = new QMenu(&m_shell.window);
    const ClusterView& view = *m_shell.bench.feed.view();
    for (const ServerView& server : view.servers) {
        QMenu* links = menu->addMenu(tr("%1's links").arg(actorText(server.id, m_shell.bench.feed.myIds())));
        const auto add = [this, links](const QString& text, const Command& command) {
            links->addAction(text, this, [this, command] { m_shell.bench.client.execute(command); });
        };
        add(tr("Cut off from the other servers"), CutLink{server.id, {}, false});
        if (const auto together = isolationWithClients(view, server.id))
            add(tr("Cut off together with its clients"), *together);
        add(tr("Heal all"), HealLink{server.id, ServerId{}});
        links->addSeparator();
        for (const LinkView& link : view.links) {
            if (link.a != server.id && link.b != server.id) continue;
            const QString other = actorText(link.a == server.id ? link.b : link.a, m_shell.bench.feed.myIds());
            add((isCutAnyWay(link) ? tr("Heal %1 – %2") : tr("Cut %1 – %2"))
                    .arg(actorText(server.id, m_shell.bench.feed.myIds()), other),
                toggleLink(link));
        }
    }
    popUp(menu);
}

}  // namespace zab
