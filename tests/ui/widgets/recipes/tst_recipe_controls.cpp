// SPDX-License-Identifier: GPL-3.0-or-later
// Each field of the form for a recipe, and each action of a recipe's clients, reaches the simulator.
#include "tests/ui/widgets/controls_fixture.h"
#include "ui/views/locks/locks_view.h"
#include "ui/widgets/recipes/recipe_form.h"

using namespace zab;

class TestRecipeControls : public ControlsFixture {
    Q_OBJECT

    void begin(RecipeKind kind) {
        trigger("recipe.start");
        pick("Recipe", control<QComboBox>("Recipe").itemText(static_cast<int>(kind)));
        enter("Path", "/r");
    }
    void expectStart(const QString& commands) {
        const EventId first = trace().size();
        click("recipe.begin");
        QCOMPARE(commandsSince(first).filter(" /r").join("; "), commands);
    }
    void choose(const QString& entry) {
        clickOn({.kind = HitKind::Menu, .path = kRecipeMenu});
        chooseFromOpenMenu(entry);
    }
    void expectAct(int client, const QString& entry, const QString& command, const QString& typed = {}) {
        select(Selection::ofRecipePart({client}, "/r"));
        choose("Client actions > " + entry);
        if (!typed.isEmpty()) {
            typeOver(*dialog().findChild<QLineEdit*>(), typed);
            answerDialog("OK");
        }
        expectCommand(command);
    }

private slots:
    void init() { openThree(); }
    void cleanup() { dropWindow(); }

    void thePanelsActionOpensTheFormAndClosingItStartsNothing() {
        const EventId first = trace().size();
        trigger("show.new-recipe");
        enter("Path", "/r");
        click("close", &part<RecipeForm>());
        QVERIFY(!shell().isShown("new-recipe") && !button("recipe.begin"));
        QCOMPARE(commandsSince(first), QStringList());
    }

    void aLockTakesEveryField() {
        begin(RecipeKind::Lock);
        enter("Contenders", 3);
        enter("First client", 2);
        pick("Waiters watch", "the holder");
        pick("Znodes", "kazoo");
        toggle("Find the znode after a lost reply");
        QVERIFY(!control<QSpinBox>("Turns per client").isEnabled());
        enter("Hold for", 70);
        enter("Turns per client", 5);
        toggle("Fast-forward through the start");
        expectStart("C2-C4 lock /r naive like kazoo unprotected hold 70ms times 5");
        QVERIFY(std::ranges::count(view().recipes.at(0).parts, RecipeState::Holding, &RecipePartView::state) == 0);
    }

    void readersAndWritersAlternate() {
        begin(RecipeKind::ReadWriteLock);
        enter("Readers per writer", 2);
        expectStart("C1-C2 lock /r read; C3 lock /r write; C4 lock /r read");
    }

    void aQueueHasProducersAndConsumers() {
        begin(RecipeKind::Queue);
        enter("Clients", 3);
        enter("Producers", 2);
        enter("Items per producer", 1);
        enter("Items per consumer", 2);
        expectStart("C1 offer /r \"C1-1\"; C2 offer /r \"C2-1\"; C3 take /r times 2");
        expectAct(2, "C2 adds an item", "C2 offer /r \"job\"", "job");
        expectAct(3, "C3 takes an item", "C3 take /r");
    }

    void aDoubleBarrierNeedsItsNumber() {
        begin(RecipeKind::DoubleBarrier);
        enter("Clients needed", 6);
        expectStart("C1-C4 enter /r count 6");
    }

    void aBarrierIsSetAndRemovedByHand() {
        begin(RecipeKind::Barrier);
        toggle("First client sets the barrier");
        expectStart("C1-C4 barrier /r");
        expectAct(2, "C2 sets the barrier", "C2 create /r");
        expectAct(3, "C3 removes the barrier", "C3 delete /r");
    }

    void aConfigurationGetsItsData() {
        begin(RecipeKind::Config);
        enter("Initial data", "size=1");
        expectStart("C1 create /r \"size=1\"; C1-C4 configure /r");
        expectAct(2, "C2 changes the configuration", "C2 set /r \"size=2\"", "size=2");
    }

    void aServiceIsProvidedAndLookedUp() {
        begin(RecipeKind::Service);
        QCOMPARE(control<QSpinBox>("Service providers").value(), 2);
        enter("Service providers", 1);
        enter("Address", "shop:80");
        expectStart("C1 provide /r \"shop:80\"; C2-C4 discover /r");
        expectAct(3, "C3 looks up", "C3 lookup /r");
    }

    void theClientsOfALockAct() {
        perform("C1 lock /r\nrun 100ms\nC2 lock /r\nrun 100ms");
        expectAct(1, "C1 writes to the resource without", "C1 use /r \"C1\" unfenced");
        expectAct(2, "Stop waiting: C2", "C2 release /r");
        expectAct(2, "C2 tries again", "C2 lock /r");
        expectAct(2, "Freeze C2 (", "freeze C2");
        expectAct(2, "Thaw C2", "thaw C2");
        expectAct(1, "Release C1", "C1 release /r");
        for (const bool isOn : {true, false}) {
            choose("Compare handovers with a herd");
            QCOMPARE(stage().options().toggled.contains(kHerdToggle), isOn);
        }
        choose("Show turns and costs");
        QVERIFY(shell().isShown("details") && selection() == Selection::ofRecipePart({}, "/r"));
        select(Selection::ofClient({2}));
        trigger("recipe.find");
        QCOMPARE(selection(), Selection::ofRecipePart({2}, "/r"));
    }
};

QTEST_MAIN(TestRecipeControls)
#include "tst_recipe_controls.moc"
