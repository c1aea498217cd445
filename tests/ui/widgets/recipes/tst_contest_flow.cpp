// SPDX-License-Identifier: GPL-3.0-or-later
// Contests through the real window: every recipe is started by the form, its acts are tried, and whoever dies stands in line until its session is over.
#include "tests/ui/widgets/recipes/recipe_window.h"
#include "tests/waiting.h"
#include "ui/words/text/recipe_words.h"
#include "ui/widgets/recipes/recipe_form.h"

#include <QAction>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>

using namespace zab;

class TestContestFlow : public RecipeWindow {
    Q_OBJECT

private slots:
    void init() { makeWindow({1600, 1000}); }
    void cleanup() { dropWindow(); }
    void aContestIsStarted();
    void everyRecipeIsStartedByTheForm_data();
    void everyRecipeIsStartedByTheForm();
    void theFormSaysWhatIsWrong();
    void theDeadStandInLine();
    void theFirstRecipeComesToTheFront();

private:
    RecipeForm* openForm();
    template <typename Field>
    Field* field(const QWidget* form, const char* name) const;
};

void TestContestFlow::aContestIsStarted() {
    open("lock-chain-and-herd.lab", 1);
    QSignalSpy problems(&acts(), &RecipeActs::problem);
    ContestPlan plan;
    plan.path = QStringLiteral("/locks/many");
    plan.first = 21;
    plan.count = 12;
    acts().startContest(plan);
    carryOut("run until quiet");
    QCOMPARE(problems.count(), 0);
    const RecipeView* many = recipe("/locks/many");
    QVERIFY(many);
    QCOMPARE(many->parts.size(), std::size_t(12));
    QVERIFY(many->parts[0].state == RecipeState::Holding);
    QCOMPARE(shownPath(), std::string("/locks/many"));
}

/// The form as a person finds it: the menu entry, the fields by their names, Start.
RecipeForm* TestContestFlow::openForm() {
    trigger("recipe.start");
    RecipeForm* form = nullptr;
    [&] { QTRY_VERIFY((form = m_window->findChild<RecipeForm*>()) != nullptr && form->isVisible()); }();
    return form;
}

template <typename Field>
Field* TestContestFlow::field(const QWidget* form, const char* name) const {
    for (Field* f : form->findChildren<Field*>())
        if (f->accessibleName() == QLatin1String(name) && f->isVisible()) return f;
    return nullptr;
}

void TestContestFlow::everyRecipeIsStartedByTheForm_data() {
    QTest::addColumn<int>("kind");
    QTest::addColumn<QString>("path");
    QTest::addColumn<QStringList>("fields");
    QTest::addColumn<int>("holding");
    const QStringList lock{"Waiters watch", "Znodes", "Find the znode after a lost reply", "Hold for", "Turns per client", "Contenders"};
    QTest::newRow("lock") << int(RecipeKind::Lock) << "/locks/a" << lock << 1;
    QTest::newRow("read/write lock") << int(RecipeKind::ReadWriteLock) << "/locks/table" << (lock.mid(1) << "Readers per writer") << -1;   // as they come: one writer or some readers
    QTest::newRow("election") << int(RecipeKind::Election) << "/election" << lock.mid(1) << 1;
    QTest::newRow("barrier") << int(RecipeKind::Barrier) << "/barrier" << QStringList{"First client sets the barrier", "Clients"} << 0;
    QTest::newRow("double barrier") << int(RecipeKind::DoubleBarrier) << "/room" << QStringList{"Clients needed", "Clients"} << 4;
    QTest::newRow("queue") << int(RecipeKind::Queue) << "/queue" << QStringList{"Producers", "Items per producer", "Items per consumer", "Znodes"} << 0;
    QTest::newRow("group") << int(RecipeKind::Group) << "/group" << QStringList{"Name", "Members"} << 4;
    QTest::newRow("configuration") << int(RecipeKind::Config) << "/config" << QStringList{"Initial data", "First client creates the znode"} << 4;
    QTest::newRow("service") << int(RecipeKind::Service) << "/services/orders" << QStringList{"Service providers", "Address"} << 4;
}

void TestContestFlow::everyRecipeIsStartedByTheForm() {
    QFETCH(int, kind);
    QFETCH(QString, path);
    QFETCH(QStringList, fields);
    QFETCH(int, holding);
    open("start-all-at-once.lab", 20);
    QVERIFY(view().leader);
    QSignalSpy problems(&acts(), &RecipeActs::problem);
    RecipeForm* form = openForm();
    field<QComboBox>(form, "Recipe")->setCurrentIndex(kind);
    for (const QString& name : fields) QVERIFY2(field<QWidget>(form, qPrintable(name)), qPrintable(name));
    if (kind != int(RecipeKind::Lock)) QVERIFY(!field<QWidget>(form, "Waiters watch"));
    QCOMPARE(field<QLineEdit>(form, "Path")->text(), path);
    QTest::mouseClick(button("recipe.begin"), Qt::LeftButton);
    rest();
    QCOMPARE(problems.count(), 0);
    QCOMPARE(shownPath(), path.toStdString());
    const RecipeView* r = recipe(path.toStdString());
    QVERIFY(r);
    QCOMPARE(int(r->kind), kind);
    QCOMPARE(r->parts.size(), std::size_t(4));
    if (holding < 0) QVERIFY(countOf(*r, RecipeState::Holding) > 0);
    else QCOMPARE(countOf(*r, RecipeState::Holding), holding);
    QCOMPARE(shape(HitKind::RecipePart, 4) != nullptr, true);
    // Every act that is offered is understood and carried out.
    QSignalSpy notices(&m_window->feed(), &TraceFeed::noticed);
    int tried = 0;
    for (const RecipeActs::Act act : {RecipeActs::Use, RecipeActs::UseUnfenced, RecipeActs::PutUp, RecipeActs::TakeAway, RecipeActs::Take, RecipeActs::Lookup, RecipeActs::End}) {
        QAction* action = offered(act);
        if (!action->isVisible() || !action->isEnabled()) continue;
        const std::unique_ptr<QMenu> menu(stage().menuFor({.kind = HitKind::Menu, .path = kRecipeMenu}));
        QVERIFY(std::ranges::any_of(menu->findChildren<QMenu*>(), [action](const QMenu* submenu) { return submenu->actions().contains(action); }));
        action->trigger();
        carryOut("run until quiet within 30s");
        ++tried;
    }
    QVERIFY(tried > 0 || kind == int(RecipeKind::Config));
    for (const QList<QVariant>& n : notices) QVERIFY2(n[0].value<Notice>().kind != Notice::Kind::Refused, english(n[0].value<Notice>().text).c_str());
    QCOMPARE(problems.count(), 0);
}

void TestContestFlow::theFormSaysWhatIsWrong() {
    open("lock-chain-and-herd.lab", 2);
    RecipeForm* form = openForm();
    QAbstractButton* start = button("recipe.begin");
    const auto problem = [&] { return form->findChild<QLabel*>(QStringLiteral("problem"))->text(); };
    // It suggests more of what is looked at: further clients at the same path.
    auto* path = field<QLineEdit>(form, "Path");
    auto* first = field<QSpinBox>(form, "First client");
    QCOMPARE(path->text(), QString::fromStdString(kChain));
    QCOMPARE(first->value(), 9);
    QVERIFY2(start->isEnabled() && problem().isEmpty(), qPrintable(problem()));
    first->setValue(1);
    QVERIFY(!start->isEnabled());
    QVERIFY2(problem().contains(QStringLiteral("C1 is already taking part in the recipe at /locks/chain")), qPrintable(problem()));
    for (const char* wrong : {"", "locks", "/", "/a/", "/a//b", "/a b c/..", "/a\"b"}) {
        path->setText(QString::fromLatin1(wrong));
        const bool fine = QByteArray(wrong) == "/a\"b";
        QVERIFY2(start->isEnabled() == fine && problem().isEmpty() == fine, wrong);
    }
    path->setText(QString::fromStdString(kChain));
    field<QComboBox>(form, "Recipe")->setCurrentIndex(int(RecipeKind::Queue));
    path->setText(QString::fromStdString(kChain));
    QVERIFY2(problem().contains(QStringLiteral("Another recipe (")) && problem().contains(QStringLiteral("is already using /locks/chain")), qPrintable(problem()));
    path->setText(QStringLiteral("/elsewhere"));
    QVERIFY(start->isEnabled());
    // The run goes on behind it.
    carryOut("freeze C3");
    QTRY_VERIFY(!start->isEnabled());
    QVERIFY2(problem().contains(QStringLiteral("C3 is frozen")), qPrintable(problem()));
}

/// A dead waiter's znode stays in line until its session expires: the picture shows it, and whom it holds up; the wait is made short.
void TestContestFlow::theDeadStandInLine() {
    open("lock-chain-and-herd.lab", 2);
    const int dead = recipe(kChain)->parts[2].client.value, behind = recipe(kChain)->parts[3].client.value;
    clickShape(HitKind::RecipePart, dead);
    chooseAct(RecipeActs::Crash);
    rest();
    QVERIFY(partOf(kChain, dead) && isDead(*partOf(kChain, dead)));
    QVERIFY(shape(HitKind::RecipePart, dead)->state.startsWith(QStringLiteral("crashed")));
    QCOMPARE(partOf(kChain, behind)->waitsFor, ClientId{dead});
    QVERIFY(!offered(RecipeActs::End)->isEnabled());
    const SimTime then = view().now;
    chooseAct(RecipeActs::Expire);
    QTRY_VERIFY(progress().playing);
    QVERIFY(fastForwardUntil([this] { return !progress().playing; }));
    rest();
    QVERIFY(view().now - then > sec(3));
    QVERIFY(!partOf(kChain, dead));
    // Given up on the way, it stops where it is.
    const int next = recipe(kChain)->parts[2].client.value;
    clickShape(HitKind::RecipePart, next);
    chooseAct(RecipeActs::Expire);
    QTRY_VERIFY(progress().playing);
    m_window->client().cancel();
    QVERIFY(fastForwardUntil([this] { return !progress().playing; }));
    rest();
    QVERIFY(progress().goal.empty());
    QVERIFY(partOf(kChain, next));
}

void TestContestFlow::theFirstRecipeComesToTheFront() {
    QVERIFY(m_window->documents().open(QStringLiteral(ZAB_SOURCE_DIR "/resources/scenarios/lock-chain-and-herd.lab")));
    playAtFullSpeed();
    for (int i = 0; i < 2; ++i) m_window->client().nextBeat();
    rest();
    QVERIFY(stage().kinds() == std::vector{ViewKind::Locks});
}

QTEST_MAIN(TestContestFlow)
#include "tst_contest_flow.moc"
