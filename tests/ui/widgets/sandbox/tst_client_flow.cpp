// SPDX-License-Identifier: GPL-3.0-or-later
// The Tree view in the real window: a watch is followed through its three steps, znodes are edited, and a large tree
// is unfolded, panned and zoomed.
#include "engine/script/language/script.h"
#include "engine/zookeeper/zab/rules.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/views/tree/tree_view.h"
#include "ui/widgets/sandbox/request_editor.h"
#include "ui/widgets/shell/documents.h"

#include <QApplication>
#include <QLineEdit>
#include <QMenu>
#include <QtTest>

#include <algorithm>

using namespace zab;

namespace {

/// With those of its submenus.
QList<QAction*> entriesBelow(const QMenu& menu) {
    QList<QAction*> entries = menu.actions();
    for (const QAction* entry : menu.actions())
        if (entry->menu()) entries << entry->menu()->actions();
    return entries;
}

}  // namespace

class TestClientFlow : public WindowFixture {
    Q_OBJECT

private slots:
    void init();
    void cleanup() { dropWindow(); }
    void opensByADoubleClickAndFollowsTheSteps();
    void keyboardReachesTheSteps();
    void aStepBackTakesTheStepBack();
    void menuDoesWhatItSays();
    void readsWritesAndSyncsByTheMenu();
    void standsBesideByTheMenu();
    void losesItsNetworkByTheMenu();
    void aClickOnAServerShowsItsTree();
    void aDoubleClickEditsAValue();
    void theMenuOfAZnodeActsOnIt();
    void aLargeTreeUnfoldsPansAndZooms();
    void anotherDocumentForgetsTheOpenedClient();

private:
    void beats(int n);
    const ShapeGroup* shape(HitKind kind, std::uint64_t sequence = 0, const std::string& path = {});
    void clickShape(const ShapeGroup* group);
    void open();
    const ShapeGroup* znode(const std::string& path);
    void give(const std::string& line);
    RuleId selectedRule() const;
};

void TestClientFlow::init() {
    makeWindow();
    playAtFullSpeed();
    QVERIFY(m_window->documents().open(QStringLiteral(ZAB_SOURCE_DIR "/resources/scenarios/blocked-callback.lab")));
    QTRY_COMPARE(m_window->feed().view()->servers.size(), std::size_t(3));
    stage().setFocus();
}

void TestClientFlow::beats(int n) {
    for (int i = 0; i < n; ++i) m_window->client().nextBeat();
    rest();
}

const ShapeGroup* TestClientFlow::shape(HitKind kind, std::uint64_t sequence, const std::string& path) {
    for (const ShapeGroup& g : stage().scene().things)
        if (g.target.kind == kind && g.target.client == ClientId{1} && g.target.sequence == sequence && g.target.path == path) return &g;
    return nullptr;
}

void TestClientFlow::clickShape(const ShapeGroup* group) {
    QVERIFY(group);
    QTest::mouseClick(&stage(), Qt::LeftButton, {}, QPointF(group->bounds.center().x(), group->bounds.top() + std::min(8.0, group->bounds.height() / 2)).toPoint());
    rest();
}

void TestClientFlow::open() {
    const QPoint head = (shape(HitKind::Client)->bounds.topLeft() + QPointF(20, 8)).toPoint();
    QTest::mouseClick(&stage(), Qt::LeftButton, {}, head);
    QTest::mouseDClick(&stage(), Qt::LeftButton, {}, head);
    rest();
    QCOMPARE(stage().options().opened, std::vector<ClientId>{ClientId{1}});
    QVERIFY(shape(HitKind::ClientThread, 1));
}

const ShapeGroup* TestClientFlow::znode(const std::string& path) {
    return stage().scene().find({.kind = HitKind::Value, .server = stage().options().treeServer, .path = path});
}

void TestClientFlow::give(const std::string& line) {
    m_window->client().runStatement(std::get<Statement>(parseLine(line, m_window->client().scenario())));
    rest();
}

RuleId TestClientFlow::selectedRule() const {
    const Selection& s = m_window->lens().selection();
    return s.kind == Selection::Kind::Event ? m_window->feed().trace().at(s.event).rule : RuleId::None;
}

void TestClientFlow::opensByADoubleClickAndFollowsTheSteps() {
    beats(3);   // /a has been set: its callback runs for five seconds
    open();
    QVERIFY(m_window->lens().selection() == Selection::ofClient({1}));
    QVERIFY(shape(HitKind::ClientCallback));
    const std::pair<std::uint64_t, RuleId> steps[] = {{1, RuleId::ClientKeepsDataWatch}, {2, RuleId::WatchTriggered}, {3, RuleId::CallbackRuns}};
    for (const auto& [step, rule] : steps) {
        clickShape(shape(HitKind::WatchStep, step, "data /a"));
        QCOMPARE(selectedRule(), rule);
        QTRY_COMPARE(details().inspection().event, m_window->lens().selection().event);
    }
    // /b has not changed yet; one beat on it has, and waits behind the callback.
    QCOMPARE(shape(HitKind::WatchStep, 2, "data /b")->target.event, kNoEvent);
    beats(1);
    QVERIFY(shape(HitKind::WatchStep, 2, "data /b")->target.event != kNoEvent);
    QCOMPARE(shape(HitKind::WatchStep, 3, "data /b")->target.event, kNoEvent);
    QCOMPARE(shape(HitKind::ClientEvent, 1)->name, QStringLiteral("NodeDataChanged /b"));
}

void TestClientFlow::keyboardReachesTheSteps() {
    beats(3);
    open();
    stage().setFocus();
    const auto isStep = [&] { return stage().selection().kind == HitKind::WatchStep && stage().selection().sequence == 1; };
    for (int i = 0; i < 60 && !isStep(); ++i) QTest::keyClick(&stage(), Qt::Key_Tab);
    QVERIFY(isStep());
    QCOMPARE(selectedRule(), RuleId::ClientKeepsDataWatch);
}

void TestClientFlow::aStepBackTakesTheStepBack() {
    beats(3);
    open();
    QVERIFY(shape(HitKind::WatchStep, 3, "data /a")->target.event != kNoEvent);
    m_window->client().ask(PreviousBeat{});
    rest();
    QVERIFY(shape(HitKind::WatchStep, 1, "data /a")->target.event != kNoEvent);
    QCOMPARE(shape(HitKind::WatchStep, 2, "data /a")->target.event, kNoEvent);
    QCOMPARE(shape(HitKind::ClientCallback)->name, QStringLiteral("SyncConnected"));
}

void TestClientFlow::menuDoesWhatItSays() {
    beats(2);
    const std::unique_ptr<QMenu> menu(stage().menuFor(shape(HitKind::Client)->target));
    const auto action = [](QMenu* in, const QString& text) {
        const auto all = entriesBelow(*in);
        const auto it = std::find_if(all.begin(), all.end(), [&](const QAction* a) { return a->text() == text; });
        return it == all.end() ? nullptr : *it;
    };
    QAction* takes = action(menu.get(), QStringLiteral("Callback duration"));
    QVERIFY(takes && takes->menu());
    action(takes->menu(), QStringLiteral("5.00 s"))->trigger();
    QTRY_VERIFY(m_window->feed().view()->clients[0].callbackTime == sec(5));
    action(menu.get(), QStringLiteral("Crash the client"))->trigger();
    QTRY_VERIFY(!m_window->feed().view()->clients[0].alive);
}

void TestClientFlow::readsWritesAndSyncsByTheMenu() {
    beats(3);
    const auto choose = [&](const QString& text) {
        const std::unique_ptr<QMenu> menu(stage().menuFor(shape(HitKind::Client)->target));
        for (QAction* a : entriesBelow(*menu))
            if (a->text() == text) return a->trigger();
        QFAIL(qPrintable(text));
    };
    const auto asked = [&](OpCode op, const std::string& path) {
        const Trace& trace = m_window->feed().trace();
        for (EventId id = trace.size() - 1; id >= 0; --id) {
            const Event& e = trace.at(id);
            if (e.kind == EventKind::ClientRequest && e.actor == ActorId(ClientId{1}) && e.args[2] == static_cast<std::int64_t>(op)) return trace.text(e.text) == path;
        }
        return false;
    };
    // Nothing is selected: the path is asked for, and one that no client library takes is not.
    choose(QStringLiteral("Read…"));
    auto* editor = m_window->findChild<RequestEditor*>();
    QVERIFY(editor);
    auto* path = editor->findChild<QLineEdit*>();
    auto* ok = button("request.send");
    path->setText(QStringLiteral("a"));
    QVERIFY(!ok->isEnabled());
    path->setText(QStringLiteral("/b"));
    ok->click();
    rest();
    QTRY_VERIFY(asked(OpCode::GetData, "/b"));
    QTRY_VERIFY(!m_window->findChild<RequestEditor*>());
    // The path of before stands there; a write asks for the data too.
    choose(QStringLiteral("Write…"));
    editor = m_window->findChild<RequestEditor*>();
    QVERIFY(editor);
    const auto fields = editor->findChildren<QLineEdit*>();
    QCOMPARE(fields[0]->text(), QStringLiteral("/b"));
    fields[1]->setText(QStringLiteral("by hand"));
    button("request.send")->click();
    QTRY_VERIFY(asked(OpCode::SetData, "/b"));
    m_window->client().runStatement(std::get<Statement>(parseLine("run 30s", m_window->client().scenario())));
    rest();
    const auto written = [&] {
        const Znode* znode = m_window->feed().view()->servers[0].tree.find("/b");
        return znode && znode->data == "by hand";
    };
    QTRY_VERIFY(written());
    // A selected znode is meant: nothing is asked.
    m_window->lens().select(Selection::ofZnode({1}, "/a"));
    rest();
    choose(QStringLiteral("Sync"));
    QTRY_VERIFY(asked(OpCode::Sync, "/a"));
    QVERIFY(!m_window->findChild<RequestEditor*>());
}

void TestClientFlow::standsBesideByTheMenu() {
    beats(2);
    const auto choose = [&](const QString& text) {
        const std::unique_ptr<QMenu> menu(stage().menuFor(shape(HitKind::Client)->target));
        for (const QAction* sub : entriesBelow(*menu)) {
            if (sub->text() != QStringLiteral("Co-located with") || !sub->menu()) continue;
            for (QAction* a : sub->menu()->actions())
                if (a->text().startsWith(text)) a->trigger();
        }
    };
    choose(QStringLiteral("S3"));
    QTRY_COMPARE(m_window->feed().view()->clients[0].at, ServerId{3});
    QTRY_VERIFY(shape(HitKind::Client)->state.contains(QStringLiteral("on S3's side")));
    QCOMPARE(m_window->feed().view()->clients[0].server, ServerId{1});  // it is served as before
    choose(QStringLiteral("None"));
    QTRY_COMPARE(m_window->feed().view()->clients[0].at, ServerId{});
}

void TestClientFlow::losesItsNetworkByTheMenu() {
    beats(2);
    const auto choose = [&](const QString& text) {
        const std::unique_ptr<QMenu> menu(stage().menuFor(shape(HitKind::Client)->target));
        for (QAction* a : entriesBelow(*menu)) {
            if (a->text() != text) continue;
            a->trigger();
            return true;
        }
        return false;
    };
    const auto isCutOff = [&] {
        const auto& shapes = shape(HitKind::Client)->shapes;
        return std::any_of(shapes.begin(), shapes.end(), [](const Shape& s) { return s.text == QStringLiteral("CUT OFF"); });
    };
    QVERIFY(!isCutOff() && !choose(QStringLiteral("Heal its network connection")));
    QVERIFY(choose(QStringLiteral("Cut its network connection")));
    QTRY_VERIFY(m_window->feed().view()->clients[0].cut);
    QTRY_VERIFY(isCutOff());
    QVERIFY(shape(HitKind::Client)->state.contains(QStringLiteral("cut off from the network")));
    QVERIFY(!choose(QStringLiteral("Cut its network connection")) && choose(QStringLiteral("Heal its network connection")));
    QTRY_VERIFY(!isCutOff());
    const auto isTold = [&](const char* line) {
        const Trace& trace = m_window->feed().trace();
        return trace.text(trace.lastMoment(EventKind::Command, trace.size())->text) == line;
    };
    QVERIFY(choose(QStringLiteral("Lose the next reply")));
    QTRY_VERIFY(isTold("on C1 any lose reply"));
    QVERIFY(choose(QStringLiteral("Disconnect")));
    QTRY_VERIFY(isTold("disconnect C1"));
    QVERIFY(choose(QStringLiteral("Expire session")));
    QTRY_VERIFY(isTold("expire C1"));
}

void TestClientFlow::aClickOnAServerShowsItsTree() {
    beats(3);
    const QRectF card = stage().scene().find({HitKind::Server, ServerId{2}})->bounds;
    QTest::mouseClick(&stage(), Qt::LeftButton, {}, QPointF(card.left() + 10, card.center().y()).toPoint());
    QTRY_COMPARE(stage().options().treeServer, ServerId{2});
    QVERIFY(znode("/a"));
}

void TestClientFlow::aDoubleClickEditsAValue() {
    beats(3);
    const QPoint middle = znode("/b")->bounds.center().toPoint();
    QTest::mouseClick(&stage(), Qt::LeftButton, {}, middle);
    QTest::mouseDClick(&stage(), Qt::LeftButton, {}, middle);
    auto* editor = m_window->findChild<RequestEditor*>();
    QVERIFY(editor);
    const auto fields = editor->findChildren<QLineEdit*>();
    QCOMPARE(fields[0]->text(), QStringLiteral("/b"));
    QCOMPARE(fields[1]->text(), QStringLiteral("1"));
    fields[1]->setText(QStringLiteral("by hand"));
    button("request.send")->click();
    rest();
    give("run 1s");
    QTRY_COMPARE(m_window->feed().view()->servers[2].tree.find("/b")->data, std::string("by hand"));
    QCOMPARE(stage().kinds().front(), ViewKind::Tree);
}

void TestClientFlow::theMenuOfAZnodeActsOnIt() {
    beats(3);
    const std::unique_ptr<QMenu> menu(stage().menuFor(znode("/b")->target));
    QMap<QString, QAction*> entries;
    for (QAction* action : menu->actions()) entries[action->text().section(" (by ", 0, 0)] = action;
    for (const char* text : {"Edit /b…", "Add a child to /b…", "Watch the data of /b", "Watch the children of /b", "Delete /b"})
        QVERIFY2(entries.contains(QString::fromUtf8(text)), text);
    entries[QStringLiteral("Delete /b")]->trigger();
    rest();
    give("run 1s");
    QTRY_VERIFY(!m_window->feed().view()->servers[2].tree.find("/b"));
    QCOMPARE(stage().kinds().front(), ViewKind::Tree);
}

void TestClientFlow::aLargeTreeUnfoldsPansAndZooms() {
    beats(3);
    for (int i = 10; i < 70; ++i) give("C2 create /b/n" + std::to_string(i));
    give("run 1s");
    trigger("show.tree");
    const auto drawn = [this] {
        return std::ranges::count(stage().scene().things, HitKind::Value, [](const ShapeGroup& g) { return g.target.kind; });
    };
    const auto treeCorner = [this] {
        return std::ranges::find(stage().scene().things, QString(kTreeWindowKey), &ShapeGroup::key)->bounds.topLeft().toPoint() + QPoint(5, 5);
    };
    const auto drag = [&](QPoint by) {
        const QPoint from = treeCorner();
        QTest::mousePress(&stage(), Qt::LeftButton, {}, from);
        QMouseEvent move(QEvent::MouseMove, from + by, stage().mapToGlobal(from + by), Qt::NoButton, Qt::LeftButton, {});
        QApplication::sendEvent(&stage(), &move);
        QTest::mouseRelease(&stage(), Qt::LeftButton, {}, from + by);
    };
    QVERIFY(!znode("/b/n50"));
    clickShape(stage().scene().find({.kind = HitKind::Toggle, .path = "tree all /b"}));
    drag({0, -5000});
    QVERIFY(znode("/b/n68") && !znode("/b/n10"));
    drag({0, 5000});
    QVERIFY(znode("/b/n10") && !znode("/b/n68"));

    const auto before = drawn();
    QWheelEvent wheel(treeCorner(), stage().mapToGlobal(treeCorner()), {}, {0, -240}, {}, {}, Qt::NoScrollPhase, false);
    QApplication::sendEvent(&stage(), &wheel);
    QVERIFY(drawn() > before);
    QTest::mouseClick(&stage(), Qt::LeftButton, {}, treeCorner());
    QTest::mouseDClick(&stage(), Qt::LeftButton, {}, treeCorner());
    QCOMPARE(stage().options().treeZoom, 0);
}

void TestClientFlow::anotherDocumentForgetsTheOpenedClient() {
    beats(3);
    open();
    QVERIFY(m_window->documents().openReadyLesson());
    QVERIFY(stage().options().opened.empty());
}

QTEST_MAIN(TestClientFlow)
#include "tst_client_flow.moc"
