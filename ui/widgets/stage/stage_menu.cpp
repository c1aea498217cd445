// SPDX-License-Identifier: GPL-3.0-or-later
// What can be done to a thing on the stage.
#include "ui/views/kit/parts.h"
#include "engine/simulator/lab/client_handle.h"
#include "ui/views/views.h"
#include "ui/words/text/stage_words.h"
#include "ui/drawing/theme/icons.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/stage/menu_commands.h"
#include "ui/widgets/stage/stage_private.h"

#include <QInputDialog>
#include <QMenu>

#include <algorithm>
#include <functional>

namespace zab {
namespace {

constexpr int kMostMenuEntries = 10;

/// What a menu offers, and what is so now, which must be among it to be ticked.
std::vector<std::int64_t> withPresent(std::vector<std::int64_t> usual, std::int64_t present) {
    const auto at = std::lower_bound(usual.begin(), usual.end(), present);
    if (at == usual.end() || *at != present) usual.insert(at, present);
    return usual;
}

QString msText(std::int64_t us) { return StageView::tr("%1 ms").arg(static_cast<double>(us) / 1000); }

}  // namespace

QAction* StageView::Private::add(QMenu* menu, const char* icon, const QString& text, const Command& command) {
    QAction* action = menu->addAction(themedIcon(QString::fromLatin1(icon), theme), text);
    QObject::connect(action, &QAction::triggered, q, [this, command] { emit q->commandRequested(command); });
    return withCommand(action, command);
}

/// Without an icon: it would stand in the place of the tick.
QAction* StageView::Private::addTick(QMenu* menu, const QString& text, const Command& command, bool ticked) {
    QAction* action = menu->addAction(text);
    action->setCheckable(true);
    action->setChecked(ticked);
    QObject::connect(action, &QAction::triggered, q, [this, command] { emit q->commandRequested(command); });
    return withCommand(action, command);
}

void StageView::Private::addInspect(QMenu* menu, const HitTarget& target) {
    if (!menu->isEmpty()) menu->addSeparator();
    QAction* action = menu->addAction(themedIcon(QStringLiteral("inspect"), theme), StageView::tr("Inspect"));
    QObject::connect(action, &QAction::triggered, q, [this, target] { emit q->inspectRequested(target); });
    const auto isEntry = [](const QAction* entry) { return !entry->isSeparator(); };
    if (view->recipes.empty()) return;
    if (std::ranges::count_if(menu->actions(), isEntry) >= kMostMenuEntries)
        if (QMenu* more = menu->findChild<QMenu*>(QStringLiteral("more"), Qt::FindDirectChildrenOnly)) menu = more;
    switch (target.kind) {
        case HitKind::RecipePart:
        case HitKind::RecipeTitle:
        case HitKind::RecipeZnode:
        case HitKind::Server:
        case HitKind::Link:
        case HitKind::Tally:
        case HitKind::HeardLamp:
        case HitKind::Eureka:
        case HitKind::Snapshot:
        case HitKind::Badge:
        case HitKind::Lookups:
        case HitKind::Property:
        case HitKind::Variant: return;   // of everybody
        default: break;
    }
    QAction* part = menu->addAction(themedIcon(QStringLiteral("client"), theme), StageView::tr("Show its role in the recipe"));
    part->setStatusTip(StageView::tr("Goes to the waiting client that owns this request, transaction, or znode"));
    QObject::connect(part, &QAction::triggered, q, [this, target] { emit q->recipeRequested(target); });
}

/// What can be done to its files; nobody takes them from a process that uses them.
void StageView::Private::fillFilesMenu(QMenu* menu, const ServerView& s) {
    const QString id = serverWord(s.id, view->myIds);
    const bool up = s.life == ServerLife::Up || s.life == ServerLife::Frozen;
    QMenu* files = menu->addMenu(themedIcon(QStringLiteral("save"), theme), StageView::tr("Files on disk"));
    add(files, "save", StageView::tr("Back up %1's files").arg(id), CopyDisk{s.id})->setStatusTip(StageView::tr("Only the latest backup is kept. You can restore it later"));
    files->addSeparator();
    if (up) withCommand(files->addAction(StageView::tr("Crash the server before you delete or replace its files")), WipeDisk{s.id})->setEnabled(false);
    const QString restore = s.copied ? StageView::tr("Restore %1's backup (up to %2)").arg(id, QString::fromStdString(toString(s.copyLast))) : StageView::tr("Restore backup");
    add(files, "reset", restore, RestoreDisk{s.id, s.id})->setEnabled(s.copied && !up);
    add(files, "drop", StageView::tr("Delete all of %1's files").arg(id), WipeDisk{s.id})->setEnabled(!up);
    add(files, "drop", StageView::tr("Delete dataDir (snapshots and epochs)"), WipeDisk{s.id, DiskPart::DataDir})->setEnabled(!up);
    add(files, "drop", StageView::tr("Delete dataLogDir (transaction log)"), WipeDisk{s.id, DiskPart::DataLogDir})->setEnabled(!up);
    files->addSeparator();
    const bool full = s.dataDirFull || s.dataLogDirFull;
    add(files, full ? "ok" : "warning", full ? StageView::tr("Free up space on %1's disk").arg(id) : StageView::tr("Fill %1's disk").arg(id), FillDisk{s.id, DiskPart::All, !full})
        ->setStatusTip(StageView::tr("When the disk is full, the server cannot write transactions, snapshots, or epochs"));
}

/// Who votes, according to the file that this server reads when it starts next.
void StageView::Private::fillZooCfgMenu(QMenu* menu, const ServerView& s) {
    QMenu* file = menu->addMenu(themedIcon(QStringLiteral("vote"), theme), StageView::tr("Voters in its zoo.cfg"));
    file->menuAction()->setStatusTip(StageView::tr("%1 reads this file the next time it starts. The other servers' files do not change").arg(serverWord(s.id, view->myIds)));
    for (const ServerView& other : view->servers) {
        ChangeZooCfg change{{s.id}, s.zooCfgVoters, {}, {}, 0, 0};
        const auto at = std::find(change.voters.begin(), change.voters.end(), other.id);
        const bool votes = at != change.voters.end();
        if (votes) change.voters.erase(at);
        else change.voters.push_back(other.id);
        addTick(file, serverWord(other.id, view->myIds), change, votes)->setEnabled(!change.voters.empty());
    }
}

void StageView::Private::fillServerMenu(QMenu* menu, const ServerView& s) {
    const QString id = serverWord(s.id, view->myIds);
    const bool up = s.life == ServerLife::Up || s.life == ServerLife::Frozen;
    emit q->menuBegun(menu, s.id);
    auto* more = new QMenu(StageView::tr("More"), menu);
    more->setObjectName(QStringLiteral("more"));
    if (up) {
        add(menu, "crash", StageView::tr("Crash %1").arg(id), powerOffOf(s))->setStatusTip(StageView::tr("Unsynced writes and queued packets are lost"));
        add(more, "crash-keep", StageView::tr("Crash %1, keep unsynced writes").arg(id), CrashServer{.server = s.id, .keepUnsynced = true, .dropsQueued = true})
            ->setStatusTip(StageView::tr("Unsynced writes survive the crash"));
        if (s.life == ServerLife::Frozen) add(menu, "thaw", StageView::tr("Thaw %1").arg(id), FreezeServer{s.id, false});
        else add(menu, "freeze", StageView::tr("Freeze %1").arg(id), FreezeServer{s.id, true});
        add(more, "timeout", StageView::tr("Force a timeout on %1").arg(id), ForceTimeout{s.id});
    } else {
        add(menu, "restart", StageView::tr("Restart %1 from disk").arg(id), StartServers{{s.id}});
    }
    menu->addSeparator();
    QMenu* slow = menu->addMenu(themedIcon(QStringLiteral("delay"), theme), StageView::tr("Slow %1 down").arg(id));
    addLatencies(slow, s.id);
    QMenu* disk = slow->addMenu(themedIcon(QStringLiteral("disk"), theme), StageView::tr("Disk fsync time"));
    for (const std::int64_t us : withPresent({1000, 5000, 20000, 100000, 500000}, s.fsyncLatency.us))
        addTick(disk, msText(us), SetFsync{s.id, usec(us), {}}, s.fsyncLatency.us == us);
    QMenu* processors = more->addMenu(StageView::tr("Slow request processing"));
    for (const auto& [processor, present] : {std::pair(Processor::Prepare, s.pipeline.prepareTime), std::pair(Processor::Final, s.pipeline.finalTime)}) {
        QMenu* times = processors->addMenu(processor == Processor::Prepare ? StageView::tr("Time to check a write (as leader)") : StageView::tr("Time to apply a write"));
        for (const std::int64_t us : withPresent({0, 20000, 100000, 500000}, present.us)) addTick(times, msText(us), SetProcessorTime{s.id, processor, usec(us)}, present.us == us);
    }
    fillFilesMenu(up ? more : menu, s);
    fillZooCfgMenu(more, s);
    addIsolation(menu, s.id);
    const auto isCutAtIt = [&s](const LinkView& l) { return (l.a == s.id || l.b == s.id) && (l.cutAB || l.cutBA); };
    add(std::ranges::any_of(view->links, isCutAtIt) || options.attempt ? menu : more, "heal", StageView::tr("Heal all of %1's links").arg(id), HealLink{s.id, {}});
    menu->addMenu(more);
    if (std::ranges::count_if(menu->actions(), std::not_fn(&QAction::isSeparator)) >= kMostMenuEntries) {   // Inspect is still to come
        menu->removeAction(slow->menuAction());
        more->addMenu(slow);
    }
    if (options.moved.count(s.id.value)) {
        QAction* back = more->addAction(themedIcon(QStringLiteral("layout-reset"), theme), StageView::tr("Reset position"));
        QObject::connect(back, &QAction::triggered, q, [this, id = s.id.value] {
            options.moved.erase(id);
            changed();
            emit q->serversMoved();
        });
    }
}

void StageView::Private::fillLinkMenu(QMenu* menu, const LinkView& l) {
    const SetLink now{l.a, l.b, l.latency, l.jitter, l.lossPpm, l.duplicatePpm};   // a choice changes one of them
    const auto withLatency = [now](SimTime latency) {
        SetLink link = now;
        link.latency = latency;
        return link;
    };
    const auto withLoss = [now](std::int64_t ppm) {
        SetLink link = now;
        link.lossPpm = ppm;
        return link;
    };
    const QString a = serverWord(l.a, view->myIds), b = serverWord(l.b, view->myIds);
    if (!l.cutAB || !l.cutBA) add(menu, "scissors", StageView::tr("Cut both ways"), CutLink{l.a, l.b, false});
    if (!l.cutAB) add(menu, "cut-one-way", StageView::tr("Cut only from %1 to %2").arg(a, b), CutLink{l.a, l.b, true});
    if (!l.cutBA) add(menu, "cut-one-way", StageView::tr("Cut only from %1 to %2").arg(b, a), CutLink{l.b, l.a, true});
    if (l.cutAB || l.cutBA) add(menu, "heal", StageView::tr("Heal"), HealLink{l.a, l.b});
    menu->addSeparator();
    QMenu* delay = menu->addMenu(themedIcon(QStringLiteral("delay"), theme), StageView::tr("One-way latency"));
    for (const std::int64_t us : withPresent({1000, 2000, 10000, 50000, 200000, 1000000}, l.latency.us)) addTick(delay, msText(us), withLatency(usec(us)), l.latency.us == us);
    delay->addSeparator();
    QAction* other = withCommand(delay->addAction(StageView::tr("Other…")), now);
    QObject::connect(other, &QAction::triggered, q, [this, l, withLatency] {
        auto* dialog = new QInputDialog(q);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setWindowTitle(StageView::tr("Latency"));
        dialog->setLabelText(StageView::tr("One-way latency (ms):"));
        dialog->setDoubleDecimals(3);
        dialog->setDoubleRange(0, 60000);
        dialog->setDoubleValue(static_cast<double>(l.latency.us) / 1000);
        QObject::connect(dialog, &QInputDialog::doubleValueSelected, q, [this, withLatency](double ms) { emit q->commandRequested(withLatency(usec(qRound64(ms * 1000)))); });
        dialog->open();
    });
    QMenu* loss = menu->addMenu(themedIcon(QStringLiteral("loss"), theme), StageView::tr("Packet loss"));
    for (const std::int64_t ppm : withPresent({0, 10000, 100000, 300000, 500000}, l.lossPpm))
        addTick(loss, StageView::tr("%1% of packets").arg(static_cast<double>(ppm) / 10000), withLoss(ppm), l.lossPpm == ppm);
}

void StageView::Private::fillPacketMenu(QMenu* menu, const PacketView& p) {
    add(menu, "deliver", StageView::tr("Deliver first"), DeliverNext{p.sequence});
    add(menu, "drop", StageView::tr("Drop"), DropPacket{p.sequence});
    add(menu, "duplicate", StageView::tr("Duplicate"), DuplicatePacket{p.sequence});
    QMenu* delay = menu->addMenu(themedIcon(QStringLiteral("delay"), theme), StageView::tr("Delay by"));
    for (int ms : {1, 5, 20, 100, 500, 2000}) add(delay, "delay", StageView::tr("%1 ms").arg(ms), DelayPacket{p.sequence, msec(ms)});
}

void StageView::Private::fillClientMenu(QMenu* menu, ClientId client) {
    const auto it = std::find_if(view->clients.begin(), view->clients.end(), [&](const ClientView& c) { return c.id == client; });
    if (it == view->clients.end()) return;
    emit q->menuBegun(menu, client);
    auto* more = new QMenu(StageView::tr("More"), menu);
    more->setObjectName(QStringLiteral("more"));
    QAction* card = more->addAction(themedIcon(QStringLiteral("inspect"), theme), StageView::tr("Show its threads and watches"));
    QObject::connect(card, &QAction::triggered, q, [this, client] { q->openClient(client); emit q->threadsRequested(); });
    QMenu* beside = more->addMenu(themedIcon(QStringLiteral("partition"), theme), StageView::tr("Co-located with"));
    beside->menuAction()->setStatusTip(StageView::tr("If the chosen server is cut off from another server, the client cannot reach that server either"));
    for (const ServerView& s : view->servers) addTick(beside, serverWord(s.id, view->myIds), StandAt{client, s.id}, it->at == s.id);
    addTick(beside, StageView::tr("None"), StandAt{client, {}}, !it->at);
    if (!it->cut) add(it->cutFrom.empty() ? menu : more, "scissors", StageView::tr("Cut its network connection"), CutLink{client, {}, false})->setStatusTip(StageView::tr("Neither side is notified: the client and the servers just stop hearing from each other"));
    if (!it->cutFrom.empty()) add(menu, "heal", StageView::tr("Heal its network connection"), HealLink{client, {}});
    add(more, "timeout", StageView::tr("Expire session"), ExpireSession{{.client = client}})->setEnabled(it->lastSession && !it->expired);
    add(more, "partition", StageView::tr("Disconnect"), DisconnectSession{{.client = client}})->setEnabled(it->connected);
    add(more, "drop", StageView::tr("Lose the next reply"), RequestFault{.client = client, .kind = FaultKind::LoseReply})->setEnabled(isHandleAlive(*it));
    if (isRealClient(client)) {   // the rest is up to its program
        menu->addMenu(more);
        return;
    }
    QMenu* move = menu->addMenu(themedIcon(QStringLiteral("client"), theme), it->connected ? StageView::tr("Move to another server") : StageView::tr("Connect to"));
    for (const ServerView& s : view->servers) addTick(move, serverWord(s.id, view->myIds), connectionTo(*view, client, s.id), it->connected && it->server == s.id);
    QMenu* callback = more->addMenu(themedIcon(QStringLiteral("timeout"), theme), StageView::tr("Callback duration"));
    for (const std::int64_t us : withPresent({0, 100000, 1000000, 5000000, 30000000}, it->callbackTime.us))
        addTick(callback, us == 0 ? StageView::tr("Instant") : durationWord(usec(us)), SetCallbackTime{client, usec(us)}, it->callbackTime.us == us);
    if (it->frozen) add(menu, "thaw", StageView::tr("Thaw"), FreezeClient{client, false})->setStatusTip(StageView::tr("The client resumes where it left off, unaware that time has passed"));
    else if (it->alive) add(menu, "freeze", StageView::tr("Freeze it (like a long GC pause)"), FreezeClient{client, true})
            ->setStatusTip(StageView::tr("If the client stays frozen past its session timeout, it loses its session without realizing it"));
    add(more, "close", StageView::tr("Close the session"), CloseClient{client})->setStatusTip(StageView::tr("The session ends immediately, and its ephemeral znodes are deleted"));
    add(menu, "crash", StageView::tr("Crash the client"), CrashClient{client})
        ->setStatusTip(StageView::tr("The client's connection closes, but its ephemeral znodes remain until its session expires"));
    menu->addMenu(more);
}

void StageView::Private::fillStageMenu(QMenu* menu) {
    emit q->menuBegun(menu, {});   // of nobody
    QAction* partition = menu->addAction(themedIcon(QStringLiteral("partition"), theme), StageView::tr("Partition: draw a line"));
    QObject::connect(withCommand(partition, Partition{}), &QAction::triggered, q, [this] { q->setPartitionMode(true); });
    add(menu, "heal-all", StageView::tr("Heal all links"), HealAll{});
    menu->addSeparator();
    if (const std::size_t pane = paneAt(pressAt); pane > 0) {
        QMenu* here = menu->addMenu(StageView::tr("Show here"));
        for (const ViewKind kind : viewsInOrder())
            here->addAction(viewTitle(kind), q, [this, pane, kind] {
                if (pane < kinds.size()) kinds[pane] = kind;
                changed();
            });
    }
    QMenu* looks = menu->addMenu(StageView::tr("Appearance"));
    QAction* pings = looks->addAction(StageView::tr("Show pings"));
    pings->setCheckable(true);
    pings->setChecked(!options.hidePings);
    QObject::connect(pings, &QAction::toggled, q, [this](bool on) { q->set(&StageOptions::hidePings, !on); });
    QAction* reset = looks->addAction(themedIcon(QStringLiteral("layout-reset"), theme), StageView::tr("Reset server positions"));
    reset->setEnabled(!options.moved.empty());
    QObject::connect(reset, &QAction::triggered, q, &StageView::resetLayout);
}

QMenu* StageView::menuFor(const HitTarget& target) {
    if (!d->view) return nullptr;
    auto* menu = new QMenu(this);
    setRoomFont(*menu, d->theme, *window());
    if (d->view->isReal()) {
        d->addInspect(menu, target);
        return menu;
    }
    switch (target.kind) {
        case HitKind::None:
        case HitKind::Moment:
        case HitKind::Scroll:
        case HitKind::Chart:
        case HitKind::Outage:
        case HitKind::Stage: d->fillStageMenu(menu); break;
        case HitKind::Menu:
        case HitKind::AllPower: emit partMenuBegun(menu, target); break;
        case HitKind::Value:
        case HitKind::RecipeTitle:
        case HitKind::RecipeZnode: emit partMenuBegun(menu, target); break;
        case HitKind::RecipePart:
            emit partMenuBegun(menu, target);
            d->fillClientMenu(menu->isEmpty() ? menu : menu->addMenu(clientWord(target.client)), target.client);
            break;
        case HitKind::Link:
            emit partMenuBegun(menu, target);
            if (const LinkView* link = linkBetween(*d->view, target.server, target.other)) d->fillLinkMenu(menu, *link);
            break;
        case HitKind::Packet:
            if (const PacketView* packet = d->packet(target.sequence)) d->fillPacketMenu(menu, *packet);
            break;
        case HitKind::Client:
        case HitKind::Answer:
        case HitKind::ClientThread:
        case HitKind::ClientCall:
        case HitKind::ClientEvent:
        case HitKind::ClientCallback:
        case HitKind::Watch:
        case HitKind::WatchStep: d->fillClientMenu(menu, target.client); break;
        case HitKind::Decision: break;
        default:
            if (const ServerView* server = d->server(target.server)) d->fillServerMenu(menu, *server);
            break;
    }
    if (target.kind != HitKind::None && target.kind != HitKind::Stage && target.kind != HitKind::Scroll && !Private::isButton(target.kind)) d->addInspect(menu, target);
    if (const auto& attempt = d->options.attempt) hideCommands(*menu, [&attempt](const Command& c) { return !attempt->allows(c); });
    return menu;
}

}  // namespace zab
