// SPDX-License-Identifier: GPL-3.0-or-later
// The stage as a widget: clicks, menus, drags, keys, glides and what screen readers hear.
#include "tests/ui/scene/sample_views.h"
#include "ui/widgets/stage/stage_view.h"

#include <QAccessible>
#include <QApplication>
#include <QMenu>
#include <QMouseEvent>
#include <QSignalSpy>
#include <QTest>

#include <functional>
#include <memory>
#include <set>

using namespace zab;

namespace {

std::shared_ptr<const ClusterView> shared(const ClusterView& view) {
    return std::make_shared<const ClusterView>(view);
}

QPointF middle(const StageView& stage, const HitTarget& target) {
    const ShapeGroup* g = stage.scene().find(target);
    if (!g) return {};
    return g->path.isEmpty() ? g->bounds.center() : g->path[g->path.size() / 2];
}

/// What of the menu leads to this command, or null.
template <class C>
QAction* actionFor(StageView& stage, QMenu* menu, const std::function<bool(const C&)>& fits) {
    for (QAction* action : menu->actions()) {
        if (action->menu()) {
            if (QAction* found = actionFor<C>(stage, action->menu(), fits)) return found;
            continue;
        }
        if (action->isSeparator()) continue;
        bool hit = false;
        const auto connection = QObject::connect(&stage, &StageView::commandRequested, [&](const Command& command) {
            const C* c = std::get_if<C>(&command);
            hit = c && fits(*c);
        });
        const QString text = action->text();
        if (!text.endsWith(QChar(0x2026))) action->trigger();   // "Other…" opens a dialog
        QObject::disconnect(connection);
        if (hit) return action;
    }
    return nullptr;
}

void dragMouse(StageView& stage, QPointF from, QPointF to) {
    QTest::mousePress(&stage, Qt::LeftButton, {}, from.toPoint());
    for (int k = 1; k <= 5; ++k) {
        const QPointF at = from + (to - from) * k / 5.0;
        QMouseEvent move(QEvent::MouseMove, at, stage.mapToGlobal(at), Qt::NoButton, Qt::LeftButton, {});
        QApplication::sendEvent(&stage, &move);
    }
    QTest::mouseRelease(&stage, Qt::LeftButton, {}, to.toPoint());
}

}  // namespace

class TestStageView : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void init();
    void cleanup();
    void clicksSayWhatWasHit();
    void menusCommand();
    void whatIsSoIsTicked();
    void aLineAcrossTheStageIsAPartition();
    void escapeEndsThePartitionMode();
    void serversAreDraggedAndPutBack();
    void aStepGlidesAndThenShows();
    void anotherRunIsShownAtOnce();
    void tabWalksThroughAllObjects();
    void screenReadersHearNamesAndStates();
    void sameMomentSamePicture();
    void onlyWhatChangedIsPaintedAnew();
    void whatAFrameCosts();

private:
    StageView* m_stage = nullptr;
};

void TestStageView::initTestCase() {
    qRegisterMetaType<zab::Command>();
    qRegisterMetaType<zab::HitTarget>();
    qRegisterMetaType<std::vector<zab::ServerId>>();
}

void TestStageView::init() {
    m_stage = new StageView;
    m_stage->setAnimated(false);
    m_stage->resize(1060, 690);
    m_stage->setView(shared(sample::broadcasting(5, 3)));
    m_stage->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_stage));
}

void TestStageView::cleanup() {
    delete m_stage;
}

void TestStageView::clicksSayWhatWasHit() {
    QSignalSpy servers(m_stage, &StageView::serverClicked), packets(m_stage, &StageView::packetClicked), links(m_stage, &StageView::linkClicked),
        clients(m_stage, &StageView::clientClicked), cells(m_stage, &StageView::logCellClicked), all(m_stage, &StageView::targetClicked),
        proposals(m_stage, &StageView::proposalClicked);
    const auto click = [&](const HitTarget& target) {
        const QPointF at = middle(*m_stage, target);
        QVERIFY(!at.isNull());
        QTest::mouseClick(m_stage, Qt::LeftButton, {}, at.toPoint());
    };
    const auto firstOf = [&](HitKind kind) {
        for (const auto* layer : {&m_stage->scene().still, &m_stage->scene().packets})
            for (const ShapeGroup& g : *layer)
                if (g.target.kind == kind) return g.target;
        return HitTarget{};
    };
    const QRectF card = m_stage->scene().find({HitKind::Server, {2}})->bounds;
    QTest::mouseClick(m_stage, Qt::LeftButton, {}, (card.topLeft() + QPointF(20, 12)).toPoint());
    QCOMPARE(servers.count(), 1);
    QCOMPARE(servers[0][0].value<ServerId>(), ServerId{2});
    QCOMPARE(m_stage->selection(), (HitTarget{HitKind::Server, {2}}));
    const HitTarget pill = firstOf(HitKind::QueueCell);
    click(pill);
    QCOMPARE(packets.count(), 1);
    QCOMPARE(packets[0][0].value<quint64>(), quint64(pill.sequence));
    click({HitKind::Link, {1}, {5}});
    QCOMPARE(links.count(), 1);
    click(firstOf(HitKind::Client));
    QCOMPARE(clients.count(), 1);
    click(firstOf(HitKind::LogCell));
    QCOMPARE(cells.count(), 1);
    click(firstOf(HitKind::AckLamp));
    QCOMPARE(proposals.count(), 1);
    QTest::mouseClick(m_stage, Qt::LeftButton, {}, QPoint(4, 686));
    QCOMPARE(all.count(), 7);
    QCOMPARE(m_stage->selection(), HitTarget{});
}

void TestStageView::menusCommand() {
    const auto offers = [&]<class C>(const HitTarget& target, std::function<bool(const C&)> fits) {
        const std::unique_ptr<QMenu> menu(m_stage->menuFor(target));
        return menu && actionFor<C>(*m_stage, menu.get(), fits);
    };
    const HitTarget up{HitKind::Server, {2}}, down{HitKind::Server, {5}}, link{HitKind::Link, {1}, {3}};
    QVERIFY(offers.operator()<CrashServer>(up, [](const CrashServer& c) { return c.server.value == 2 && !c.keepUnsynced; }));
    QVERIFY(offers.operator()<CrashServer>(up, [](const CrashServer& c) { return c.server.value == 2 && c.keepUnsynced; }));
    QVERIFY(offers.operator()<FreezeServer>(up, [](const FreezeServer& c) { return c.server.value == 2 && c.frozen; }));
    QVERIFY(offers.operator()<ForceTimeout>(up, [](const ForceTimeout& c) { return c.server.value == 2; }));
    QVERIFY(!offers.operator()<StartServers>(up, [](const StartServers&) { return true; }));
    QVERIFY(offers.operator()<StartServers>(down, [](const StartServers& c) { return c.servers == std::vector<ServerId>{{5}}; }));
    QVERIFY(!offers.operator()<CrashServer>(down, [](const CrashServer&) { return true; }));
    QVERIFY(offers.operator()<WipeDisk>(down, [](const WipeDisk& c) { return c.server.value == 5 && c.part == DiskPart::All; }));
    QVERIFY(!offers.operator()<WipeDisk>(up, [](const WipeDisk&) { return true; }));   // it uses its files
    QVERIFY(offers.operator()<CopyDisk>(up, [](const CopyDisk& c) { return c.server.value == 2; }));
    QVERIFY(offers.operator()<FillDisk>(up, [](const FillDisk& c) { return c.server.value == 2 && c.full; }));
    QVERIFY(offers.operator()<ChangeZooCfg>(up, [](const ChangeZooCfg& c) { return c.servers == std::vector<ServerId>{{2}}; }));
    QVERIFY(offers.operator()<CutLink>(link, [](const CutLink& c) { return !c.oneWay; }));
    QVERIFY(offers.operator()<CutLink>(link, [](const CutLink& c) { return c.oneWay && c.a.value == 3 && c.b.value == 1; }));
    QVERIFY(!offers.operator()<HealLink>(link, [](const HealLink&) { return true; }));
    QVERIFY(offers.operator()<SetLink>(link, [](const SetLink& c) { return c.latency == msec(200); }));
    QVERIFY(offers.operator()<SetLink>(link, [](const SetLink& c) { return c.lossPpm == 100000; }));
    // What a choice does not name stays as it is.
    auto shaky = std::make_shared<ClusterView>(sample::broadcasting(5, 3));
    for (LinkView& l : shaky->links) {
        l.jitter = usec(700);
        l.lossPpm = 20000;
        l.duplicatePpm = 30000;
    }
    m_stage->setView(shaky);
    QVERIFY(offers.operator()<SetLink>(link, [](const SetLink& c) { return c.latency == msec(200) && c.jitter == usec(700) && c.lossPpm == 20000 && c.duplicatePpm == 30000; }));
    QVERIFY(offers.operator()<SetLink>(link, [](const SetLink& c) { return c.lossPpm == 100000 && c.jitter == usec(700) && c.duplicatePpm == 30000; }));
    HitTarget packet;
    packet.kind = HitKind::Packet;
    packet.sequence = 5;
    QVERIFY(offers.operator()<DropPacket>(packet, [](const DropPacket& c) { return c.sequence == 5; }));
    QVERIFY(offers.operator()<DuplicatePacket>(packet, [](const DuplicatePacket& c) { return c.sequence == 5; }));
    QVERIFY(offers.operator()<DeliverNext>(packet, [](const DeliverNext& c) { return c.sequence == 5; }));
    QVERIFY(offers.operator()<DelayPacket>(packet, [](const DelayPacket& c) { return c.by == msec(100); }));
    QVERIFY(offers.operator()<HealAll>({}, [](const HealAll&) { return true; }));
}

/// An icon would stand where the tick belongs, and a value that the menu does not offer would leave all without one.
void TestStageView::whatIsSoIsTicked() {
    auto odd = std::make_shared<ClusterView>(sample::broadcasting(5, 3));
    for (ServerView& s : odd->servers) {
        s.fsyncLatency = msec(7);
        s.zooCfgVoters = {{1}, {2}, {3}};
    }
    for (LinkView& l : odd->links) {
        l.latency = usec(1500);
        l.lossPpm = 25000;
    }
    m_stage->setView(odd);
    const auto ticked = [&](const HitTarget& target) {
        QStringList lists;
        const std::unique_ptr<QMenu> menu(m_stage->menuFor(target));
        for (const QAction* entry : menu->actions()) {
            QStringList list;
            if (!entry->menu()) continue;
            for (const QAction* action : entry->menu()->actions()) {
                if (!action->isCheckable()) continue;
                if (!action->icon().isNull()) list << QStringLiteral("(icon)");
                if (action->isChecked()) list << action->text();
            }
            if (!list.isEmpty()) lists << list.join(QLatin1Char(' '));
        }
        return lists;
    };
    QCOMPARE(ticked({HitKind::Server, {2}}), (QStringList{"7 ms", "S1 S2 S3"}));
    QCOMPARE(ticked({HitKind::Link, {1}, {3}}), (QStringList{"1.5 ms", "2.5 % of the packets"}));
}

void TestStageView::aLineAcrossTheStageIsAPartition() {
    std::vector<Command> commands;
    connect(m_stage, &StageView::commandRequested, this, [&](const Command& c) { commands.push_back(c); });
    // From the upper middle down between S1 and S5, left of S3: S1 and S2 on one side.
    const QRectF s3 = m_stage->scene().find({HitKind::Server, {3}})->bounds, s1 = m_stage->scene().find({HitKind::Server, {1}})->bounds;
    m_stage->setPartitionMode(true);
    dragMouse(*m_stage, QPointF(s3.left() - 20, 45), QPointF(s1.right() + 25, 680));
    QCOMPARE(commands.size(), std::size_t(1));
    const auto* partition = std::get_if<Partition>(&commands[0]);
    QVERIFY(partition);
    QCOMPARE(partition->sides.size(), std::size_t(2));
    QCOMPARE(partition->sides[0].size() + partition->sides[1].size(), std::size_t(5));
    const auto& with1 = std::find(partition->sides[0].begin(), partition->sides[0].end(), ServerId{1}) != partition->sides[0].end() ? partition->sides[0]
                                                                                                                                   : partition->sides[1];
    QCOMPARE(with1, (std::vector<ServerId>{{1}, {2}}));
    QVERIFY(!m_stage->partitionMode());
    // A line with everybody on one side, and a slip of the hand, cut nothing.
    m_stage->setPartitionMode(true);
    dragMouse(*m_stage, QPointF(3, 640), QPointF(60, 688));
    m_stage->setPartitionMode(true);
    dragMouse(*m_stage, QPointF(530, 400), QPointF(545, 410));
    QCOMPARE(commands.size(), std::size_t(1));
}

void TestStageView::escapeEndsThePartitionMode() {
    m_stage->setPartitionMode(true);
    QTest::keyClick(m_stage, Qt::Key_Escape);
    QVERIFY(!m_stage->partitionMode());
}

void TestStageView::serversAreDraggedAndPutBack() {
    QSignalSpy moved(m_stage, &StageView::serversMoved), clicked(m_stage, &StageView::serverClicked);
    const QRectF before = m_stage->scene().find({HitKind::Server, {1}})->bounds;
    dragMouse(*m_stage, before.topLeft() + QPointF(30, 12), before.topLeft() + QPointF(150, -40));
    const QRectF after = m_stage->scene().find({HitKind::Server, {1}})->bounds;
    QVERIFY(QLineF(before.center(), after.center()).length() > 60);
    QCOMPARE(moved.count(), 1);
    QCOMPARE(clicked.count(), 0);
    QCOMPARE(m_stage->movedServers().size(), std::size_t(1));
    m_stage->setView(shared(sample::electing(5)));
    QCOMPARE(m_stage->scene().find({HitKind::Server, {1}})->bounds, after);
    m_stage->resetLayout();
    QCOMPARE(m_stage->scene().find({HitKind::Server, {1}})->bounds, before);
}

void TestStageView::aStepGlidesAndThenShows() {
    m_stage->setAnimated(true);
    ClusterView first = sample::broadcasting(3, 3, 0, 0);
    first.packets.clear();
    sample::packet(first, ServerId{3}, ServerId{1}, MessageType::Proposal, -100, 1900, Zxid::make(2, 9));
    first.run = 7;
    m_stage->setView(shared(first));
    const QPointF start = m_stage->scene().packets.at(0).bounds.center();
    ClusterView second = first;
    second.packets.clear();
    second.now = first.now + usec(1900);
    second.step += 1;
    second.servers[0].lastProcessed = Zxid::make(2, 99);
    m_stage->setView(shared(second));
    QCOMPARE(m_stage->scene().packets.size(), std::size_t(1));   // still on its way
    QTRY_VERIFY(m_stage->scene().packets.empty() || QLineF(m_stage->scene().packets[0].bounds.center(), start).length() > 5);
    QTRY_VERIFY(m_stage->scene().packets.empty());
    QVERIFY(m_stage->scene().find({HitKind::Server, {1}})->state.contains(QStringLiteral("2.99")));
}

void TestStageView::anotherRunIsShownAtOnce() {
    m_stage->setAnimated(true);
    ClusterView other = sample::electing(5);
    other.run = 99;
    other.now = sec(900);
    m_stage->setView(shared(other));
    QVERIFY(m_stage->scene().find({HitKind::Server, {1}})->state.contains(QStringLiteral("LOOKING")));
    ClusterView back = sample::broadcasting(5, 2);
    back.run = 99;
    back.step = other.step - 5;
    m_stage->setView(shared(back));   // a step back does not fly backwards
    QVERIFY(m_stage->scene().find({HitKind::Server, {2}})->state.contains(QStringLiteral("LEADING")));
}

void TestStageView::tabWalksThroughAllObjects() {
    m_stage->activateWindow();
    m_stage->setFocus(Qt::OtherFocusReason);
    std::set<int> kinds;
    std::set<int> servers;
    for (int k = 0; k < 200; ++k) {
        QTest::keyClick(m_stage, Qt::Key_Tab);
        if (!m_stage->selection()) break;
        kinds.insert(static_cast<int>(m_stage->selection().kind));
        if (m_stage->selection().kind == HitKind::Server) servers.insert(m_stage->selection().server.value);
        if (m_stage->selection().kind == HitKind::Link) break;
    }
    QCOMPARE(servers, (std::set<int>{1, 2, 3, 4, 5}));
    for (HitKind kind : {HitKind::Server, HitKind::Packet, HitKind::QueueCell, HitKind::Client, HitKind::Link}) QVERIFY(kinds.count(static_cast<int>(kind)));
    m_stage->setSelection({HitKind::Server, {1}});
    QTest::keyClick(m_stage, Qt::Key_Tab);   // the frame is on again, on the next stop
    const HitTarget before = m_stage->selection();
    QTest::keyClick(m_stage, Qt::Key_Right);
    QVERIFY(m_stage->selection() != before);
}

void TestStageView::screenReadersHearNamesAndStates() {
    QAccessibleInterface* stage = QAccessible::queryAccessibleInterface(m_stage);
    QVERIFY(stage);
    QVERIFY(stage->text(QAccessible::Value).contains(QStringLiteral("leader S3")));
    QStringList servers, packets, links;
    for (int i = 0; i < stage->childCount(); ++i) {
        QAccessibleInterface* child = stage->child(i);
        QVERIFY(child && child->isValid());
        QCOMPARE(stage->indexOfChild(child), i);
        QCOMPARE(child->parent(), stage);
        const QString name = child->text(QAccessible::Name);
        QVERIFY(!name.isEmpty() && !child->text(QAccessible::Value).isEmpty());
        if (name.startsWith(QStringLiteral("Server"))) servers << child->text(QAccessible::Value);
        if (name.contains(QStringLiteral("from S3 to"))) packets << name;
        if (name.startsWith(QStringLiteral("Link"))) links << name;
    }
    QCOMPARE(servers.size(), 5);
    QVERIFY(servers[2].startsWith(QStringLiteral("LEADING")));
    QVERIFY(servers[4].startsWith(QStringLiteral("DOWN")));
    QVERIFY(packets.size() > 5);
    QCOMPARE(links.size(), 10);
    // One presses a thing as with the mouse; a thing that is gone is invalid, not a crash.
    QSignalSpy clicked(m_stage, &StageView::packetClicked);
    QAccessibleInterface* packet = nullptr;
    for (int i = 0; i < stage->childCount(); ++i)
        if (stage->child(i)->text(QAccessible::Name).contains(QStringLiteral("from S3 to"))) packet = stage->child(i);
    QVERIFY(packet && packet->actionInterface());
    packet->actionInterface()->doAction(QAccessibleActionInterface::pressAction());
    QCOMPARE(clicked.count(), 1);
    m_stage->setView(shared(sample::electing(3)));
    QVERIFY(!packet->isValid());
    QVERIFY(packet->text(QAccessible::Name).isEmpty());
}

void TestStageView::sameMomentSamePicture() {
    const QImage first = m_stage->grab().toImage();
    m_stage->setView(shared(sample::electing(5)));
    QVERIFY(m_stage->grab().toImage() != first);
    m_stage->setView(shared(sample::broadcasting(5, 3)));
    QCOMPARE(m_stage->grab().toImage(), first);
}

void TestStageView::onlyWhatChangedIsPaintedAnew() {
    // A patched picture equals one that is painted from scratch.
    ClusterView changed = sample::broadcasting(5, 3);
    changed.servers[0].lastProcessed = Zxid::make(2, 77);
    changed.servers[3].life = ServerLife::Frozen;
    changed.links[1].cutAB = changed.links[1].cutBA = true;
    changed.clients.pop_back();
    m_stage->grab();
    m_stage->setView(shared(changed));
    StageView fresh;
    fresh.setAnimated(false);
    fresh.resize(m_stage->size());
    fresh.setView(shared(changed));
    const QImage patched = m_stage->grab().toImage(), whole = fresh.grab().toImage();
    QRect differ;
    for (int y = 0; y < whole.height(); ++y)
        for (int x = 0; x < whole.width(); ++x)
            if (whole.pixel(x, y) != patched.pixel(x, y)) differ = differ.united(QRect(x, y, 1, 1));
    QVERIFY2(differ.isEmpty(), qPrintable(QStringLiteral("%1 %2 %3x%4").arg(differ.x()).arg(differ.y()).arg(differ.width()).arg(differ.height())));
}

void TestStageView::whatAFrameCosts() {
    m_stage->resize(1920, 1080);
    ClusterView view = sample::broadcasting(9, 3, 20, 2);
    QVERIFY(view.packets.size() >= 180);
    m_stage->setView(shared(view));
    QImage image(m_stage->size(), QImage::Format_RGB32);
    m_stage->render(&image);
    QBENCHMARK { m_stage->render(&image); }
}

QTEST_MAIN(TestStageView)
#include "tst_stage_view.moc"
