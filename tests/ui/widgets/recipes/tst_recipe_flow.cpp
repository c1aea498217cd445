// SPDX-License-Identifier: GPL-3.0-or-later
// Recipes through the real window: a lock is released by a click, a waiter is followed to its znode and back, a contest is started.
#include "tests/ui/widgets/recipes/recipe_window.h"
#include "tests/waiting.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/recipe_words.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/recipes/recipe_form.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/window/main_window.h"

#include <QAction>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTextBrowser>
#include <QToolButton>
#include <QtTest>

#include <algorithm>
#include <functional>
#include <memory>

using namespace zab;

class TestRecipeFlow : public RecipeWindow {
    Q_OBJECT

private slots:
    void init() { makeWindow({1600, 1000}); }
    void cleanup() { dropWindow(); }
    void releaseByAClick();
    void fromAWaiterToItsZnodeAndBack();
    void fromAQueueCellToTheWaiterAndDownAgain();
    void fromAnAckRowToWhoAsked();
    void fromTheTreeAndTheStageToTheWaiter();
    void oneAgainstAllButOne();
    void pausedHolderIsStoppedByTheFence();
    void releaseByKeys();
    void aTabShowsAnotherRecipe();

private:
    const ShapeGroup* onStage(const char* view, HitKind kind, std::function<bool(const ShapeGroup&)> fits);
    void clickOnStage(const ShapeGroup* group);
    void follow(const Selection& target);
    bool recipeInFront() const;
};

const ShapeGroup* TestRecipeFlow::onStage(const char* view, HitKind kind, std::function<bool(const ShapeGroup&)> fits) {
    shell().show(view);
    for (const ShapeGroup& g : stage().scene().things)
        if (g.target.kind == kind && fits(g)) return &g;
    return nullptr;
}

void TestRecipeFlow::clickOnStage(const ShapeGroup* group) {
    QVERIFY(group);
    QTest::mouseClick(&stage(), Qt::LeftButton, {}, group->bounds.center().toPoint());
    rest();
}

/// The link to it in the panel that explains, by the keyboard: Tab to the link, Enter.
void TestRecipeFlow::follow(const Selection& target) {
    auto* text = details().findChild<QTextBrowser*>();
    const auto& also = details().inspection().also;
    const auto it = std::find_if(also.begin(), also.end(), [&](const auto& a) { return a.target == target; });
    QVERIFY(it != also.end());
    const QString href = QStringLiteral("also:%1").arg(it - also.begin());
    QVERIFY(text->isVisible());
    if (!text->toHtml().contains(href)) details().follow(QUrl(QStringLiteral("fold:state")));
    text->setFocus();
    for (int i = 0; i < 60 && text->textCursor().charFormat().anchorHref() != href; ++i) QTest::keyClick(text, Qt::Key_Tab);
    QCOMPARE(text->textCursor().charFormat().anchorHref(), href);
    QTest::keyClick(text, Qt::Key_Return);
    rest();
}

bool TestRecipeFlow::recipeInFront() const { return shell().isShown("locks"); }

void TestRecipeFlow::releaseByAClick() {
    open("lock-chain-and-herd.lab", 2);
    QCOMPARE(shownPath(), kChain);
    const RecipePartView* holder = partOf(kChain, 1);
    QVERIFY(holder && holder->state == RecipeState::Holding);
    clickShape(HitKind::RecipePart, 1);
    QVERIFY(m_window->lens().selection() == Selection::ofRecipePart({1}, kChain));
    clickButton("Release", 1);
    carryOut("run until quiet");
    QVERIFY2(partOf(kChain, 1)->state == RecipeState::Done, "C1 has given it back");
    QVERIFY(partOf(kChain, 2) && partOf(kChain, 2)->state == RecipeState::Holding);
    QVERIFY(shape(HitKind::RecipePart, 2)->state.startsWith(QStringLiteral("holds")));
    QCOMPARE(recipe(kChain)->turns.back().notifications, 1);
    clickButton("Give up", 4);
    carryOut("run until quiet");
    QVERIFY(partOf(kChain, 4)->state == RecipeState::Done);
    clickButton("Crash C2", 2);
    QVERIFY(isDead(*partOf(kChain, 2)));
}

void TestRecipeFlow::fromAWaiterToItsZnodeAndBack() {
    open("lock-chain-and-herd.lab", 2);
    clickShape(HitKind::RecipePart, 5);
    QTRY_COMPARE(details().inspection().badge, QStringLiteral("C5"));
    const Inspection seen = details().inspection();
    // Its znode, its session, whom it waits for, its transaction with the acks.
    const auto leadsTo = [&](Selection::Kind kind) { return std::count_if(seen.also.begin(), seen.also.end(), [&](const auto& a) { return a.target.kind == kind; }); };
    QCOMPARE(leadsTo(Selection::Kind::Znode), 1);
    QCOMPARE(leadsTo(Selection::Kind::Client), 1);
    QCOMPARE(leadsTo(Selection::Kind::RecipePart), 1);
    QVERIFY(leadsTo(Selection::Kind::Event) >= 3);
    const Trace& trace = m_window->feed().trace();
    int acks = 0;
    for (const auto& a : seen.also) acks += a.target.kind == Selection::Kind::Event && trace.at(a.target.event).kind == EventKind::AckCounted ? 1 : 0;
    QVERIFY(acks >= 1);
    const std::string znode = partOf(kChain, 5)->znode;
    // By the znode to the znode, and from there back to the waiter.
    clickShape(HitKind::RecipeZnode, 5);
    QCOMPARE(m_window->lens().selection().path, znode);
    QTRY_VERIFY(!details().inspection().also.empty());
    const auto& back = details().inspection().also;
    QVERIFY(std::any_of(back.begin(), back.end(), [&](const auto& a) { return a.target == Selection::ofRecipePart({5}, kChain); }));
    ClientId behind;
    for (const RecipePartView& p : recipe(kChain)->parts)
        if (p.waitsFor == ClientId{5}) behind = p.client;
    QVERIFY(behind);
    QVERIFY(std::any_of(back.begin(), back.end(), [&](const auto& a) { return a.target == Selection::ofRecipePart(behind, kChain); }));
    QCOMPARE(selectedInView(), ClientId{5});
}

void TestRecipeFlow::fromAQueueCellToTheWaiterAndDownAgain() {
    open("lock-chain-and-herd.lab", 2);
    carryOut("C9 connect S1");
    carryOut("run 20ms");
    carryOut("cut S3-S2");   // what goes to S2 waits in its queue
    carryOut("C9 lock /locks/chain");
    carryOut("run 40ms");
    QVERIFY(partOf(kChain, 9) && partOf(kChain, 9)->token.value);
    const Zxid made = partOf(kChain, 9)->token;
    const auto& packets = view().packets;
    const auto waits = std::find_if(packets.begin(), packets.end(), [&](const PacketView& p) { return p.held && p.type == MessageType::Proposal && p.zxid == made; });
    QVERIFY(waits != packets.end());
    const Selection cell = Selection::ofPacket(waits->sequence, waits->event), waiter = Selection::ofRecipePart({9}, kChain);
    // Up: the cell is clicked, and one key more shows the waiter in its recipe, with the keys on the chain.
    QVERIFY(shell().show(kDefaultView));
    QVERIFY(!recipeInFront());
    clickOnStage(onStage("writes", HitKind::Packet, [&](const ShapeGroup& g) { return g.target.sequence == cell.packet; }));
    QTRY_VERIFY(m_window->lens().selection() == cell);
    QTest::keyClick(m_window.get(), Qt::Key_J, Qt::ControlModifier);
    rest();
    QVERIFY(m_window->lens().selection() == waiter);
    QVERIFY(recipeInFront());
    QCOMPARE(selectedInView(), ClientId{9});
    QVERIFY(stage().hasFocus());
    // Down to the same cell by its link, and up again by the link there.
    QTRY_COMPARE(details().inspection().badge, QStringLiteral("C9"));
    follow(cell);
    QVERIFY(m_window->lens().selection() == cell);
    QTRY_COMPARE(details().inspection().badge, QStringLiteral("PROPOSAL"));
    QVERIFY(shell().show(kDefaultView));
    follow(waiter);
    QVERIFY(m_window->lens().selection() == waiter);
    QVERIFY(recipeInFront());
}

void TestRecipeFlow::fromAnAckRowToWhoAsked() {
    open("lock-chain-and-herd.lab", 2);
    carryOut("C9 connect S3");
    carryOut("run 20ms");
    carryOut("cut S3-S1");
    carryOut("cut S3-S2");
    carryOut("C9 lock /locks/chain");
    carryOut("run 20ms");
    // Nobody has acknowledged, so no znode has this transaction: it belongs to who has asked for it.
    QVERIFY(partOf(kChain, 9) && !partOf(kChain, 9)->token.value);
    const ShapeGroup* lamp = onStage("writes", HitKind::AckLamp, [this](const ShapeGroup& g) {
        return g.target.server == ServerId{3} && g.target.zxid > m_window->feed().view()->servers.at(2).lastProcessed;
    });
    clickOnStage(lamp);
    QCOMPARE(m_window->lens().selection().kind, Selection::Kind::Proposal);
    const HitTarget seen = stage().selection();
    QTRY_VERIFY(!details().inspection().also.empty());
    follow(Selection::ofRecipePart({9}, kChain));
    QVERIFY(m_window->lens().selection() == Selection::ofRecipePart({9}, kChain));
    QCOMPARE(selectedInView(), ClientId{9});
    // The same from the menu of the lamp.
    m_window->lens().select({});
    rest();
    const std::unique_ptr<QMenu> menu(stage().menuFor(seen));
    for (QAction* a : menu->findChildren<QAction*>())
        if (a->text() == QStringLiteral("Show its role in the recipe")) a->trigger();
    rest();
    QVERIFY(m_window->lens().selection() == Selection::ofRecipePart({9}, kChain));
}

void TestRecipeFlow::fromTheTreeAndTheStageToTheWaiter() {
    open("lock-chain-and-herd.lab", 2);
    const auto jump = [&] {
        QTest::keyClick(m_window.get(), Qt::Key_J, Qt::ControlModifier);
        rest();
    };
    m_window->lens().select(Selection::ofZnode({1}, partOf(kChain, 4)->znode));
    rest();
    jump();
    QVERIFY(m_window->lens().selection() == Selection::ofRecipePart({4}, kChain));
    m_window->lens().select(Selection::ofClient({6}));
    jump();
    QCOMPARE(m_window->lens().selection().client, ClientId{6});
    QCOMPARE(m_window->lens().selection().kind, Selection::Kind::RecipePart);
    // Of the events: the acknowledgement that made C5's znode.
    const Trace& trace = m_window->feed().trace();
    EventId ack = kNoEvent;
    for (EventId id = 0; id < trace.size(); ++id)
        if (trace.at(id).kind == EventKind::AckCounted && trace.at(id).args[0] == partOf(kChain, 5)->token.value) ack = id;
    QVERIFY(ack != kNoEvent);
    m_window->lens().select(Selection::ofEvent(ack));
    jump();
    QVERIFY(m_window->lens().selection() == Selection::ofRecipePart({5}, kChain));
    // Nothing is selected: it is about the decision that is explained.
    m_window->lens().select({});
    rest();
    QVERIFY(shell().show("details"));
    const Inspection told = details().inspection();
    QVERIFY(!told.also.empty());
    jump();
    QVERIFY(m_window->lens().selection() == told.also.front().target);
    // A server is of everybody.
    m_window->lens().select(Selection::ofServer({1}));
    jump();
    QVERIFY(m_window->lens().selection() == Selection::ofServer({1}));
}

void TestRecipeFlow::oneAgainstAllButOne() {
    open("lock-chain-and-herd.lab", 20);   // to its end
    QVERIFY(recipe(kChain) && recipe(kHerd));
        const auto clickTab = [this] {
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, stage().scene().find({.kind = HitKind::RecipeTitle, .path = kChain})->bounds.center().toPoint());
        rest();
    };
    if (shownPath() != kChain) clickTab();
    clickTab();
    QVERIFY(shell().isShown("details"));
    const QString words = toText(inspect(m_window->lens().selection(), m_window->feed().trace(), view()));
    QVERIFY2(words.contains("Per release: notifications: 1.0") && words.contains("Per release of /locks/herd: notifications: 7.0"), qPrintable(words));
    QVERIFY2(words.contains("Turn 1: C1 waited") && words.contains("see C8"), qPrintable(words));
}

void TestRecipeFlow::pausedHolderIsStoppedByTheFence() {
    open("lock-chain-and-herd.lab", 2);
    clickShape(HitKind::RecipePart, 1);
    chooseAct(RecipeActs::Expire);   // freeze, and go on until the session has expired
    rest();
    carryOut("run until C2 holding /locks/chain");
    QVERIFY(partOf(kChain, 1)->state == RecipeState::Holding);   // it does not know
    QVERIFY(partOf(kChain, 2)->state == RecipeState::Holding);
    QVERIFY(shape(HitKind::RecipePart, 1)->state.contains(QStringLiteral("newer token")));
    clickShape(HitKind::RecipePart, 2);
    chooseAct(RecipeActs::Use);   // C2 writes to the resource
    carryOut("run 100ms");
    QCOMPARE(recipe(kChain)->accepted, 1);
    QVERIFY(std::any_of(stage().scene().things.begin(), stage().scene().things.end(), [](const ShapeGroup& g) { return g.target.kind == HitKind::RecipeResource; }));
    carryOut("thaw C1");
    carryOut("run until C1 lost /locks/chain");
    clickShape(HitKind::RecipePart, 1);
    QAction* careless = offered(RecipeActs::UseCareless);   // it writes as if it had not heard of that
    QVERIFY(careless->isVisible() && careless->isEnabled());
    careless->trigger();
    carryOut("run 100ms");
    QCOMPARE(recipe(kChain)->rejected, 1);
}

void TestRecipeFlow::releaseByKeys() {
    open("lock-chain-and-herd.lab", 2);
    stage().setFocus();
    const auto isOnRelease = [this] {
        const ShapeGroup* thing = stage().scene().find(stage().selection());
        return thing && thing->name == u"Release";
    };
    for (int i = 0; i < 80 && !isOnRelease(); ++i) QTest::keyClick(&stage(), Qt::Key_Tab);
    QVERIFY(isOnRelease());
    QTest::keyClick(&stage(), Qt::Key_Return);
    carryOut("run until quiet");
    QVERIFY(partOf(kChain, 2)->state == RecipeState::Holding);
}

void TestRecipeFlow::aTabShowsAnotherRecipe() {
    open("lock-chain-and-herd.lab", 20);
    clickShape(HitKind::RecipePart, 2);
    QCOMPARE(stage().selection().path, kHerd);
    clickOnStage(stage().scene().find({.kind = HitKind::RecipeTitle, .path = kChain}));
    QCOMPARE(shape(HitKind::RecipePart, 2)->target.path, kChain);
    QCOMPARE(shownPath(), kChain);
}

QTEST_MAIN(TestRecipeFlow)
#include "tst_recipe_flow.moc"
