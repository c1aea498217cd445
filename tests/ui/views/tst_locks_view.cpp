// SPDX-License-Identifier: GPL-3.0-or-later
// The Locks view draws the line, the watches and the notifications that the engine has, and stays legible.
#include "engine/simulator/lab/lock_cost.h"
#include "engine/simulator/verdicts/clauses.h"
#include "engine/teaching/explain/what_changed.h"
#include "tests/ui/views/view_fixture.h"
#include "ui/views/kit/parts.h"
#include "ui/views/locks/locks_view.h"
#include "ui/views/locks/shown_recipe.h"
#include "ui/words/text/recipe_words.h"
#include "ui/words/text/stage_words.h"

using namespace zab;

namespace {

const std::string kStarted = "servers 3\nstart all\nrun until leader\nrun until quiet\n";

/// C1 holds /l, and the others wait.
std::string lineOfClients(int clients, const std::string& manner = {}) {
    std::string script = kStarted + "C1-C" + std::to_string(clients) + " connect\nrun until quiet\n";
    for (int i = 1; i <= clients; ++i) script += "C" + std::to_string(i) + " lock /l" + manner + "\nrun until quiet\n";
    return script;
}

/// A moment for each press of Next, until the run is quiet.
tests::Moments stepsAfter(const std::string& script) {
    tests::OwnPlayer player(tests::scriptOf(script));
    if (!player.play()) qFatal("%s", english(player.problem()).c_str());
    tests::Moments moments{tests::momentOf(player.own, QStringLiteral("step"))};
    while (player.own.stepForward(StepSize::OfLocks, msec(500)))
        moments.push_back(tests::momentOf(player.own, QStringLiteral("step%1").arg(player.own.step())));
    return moments;
}

tests::Moments momentsOfFile(const QString& name) {
    tests::Moments moments;
    tests::addTextsOfFile(moments, ZAB_SOURCE_DIR "/resources/" + name + ".lab");
    return moments;
}

tests::Moments recipeMoments() {
    if (qEnvironmentVariableIsSet("ZAB_LAB")) return tests::randomMoments();
    tests::Moments moments = stepsAfter(lineOfClients(20, " naive") + "C1 release /l\n");
    std::ranges::move(stepsAfter(lineOfClients(4) + "C1 release /l\n"), std::back_inserter(moments));
    for (const QString folder : {"lessons", "questions", "scenarios"})
        for (const QFileInfo& file : QDir(ZAB_SOURCE_DIR "/resources/" + folder).entryInfoList({"*.lab"})) {
            QFile text(file.filePath());
            const bool isSlow = file.baseName().contains(u"hundred") && !qEnvironmentVariableIsSet("ZAB_ALL");
            if (!isSlow && text.open(QIODevice::ReadOnly) && text.readAll().contains("\nview locks\n"))
                tests::addTextsOfFile(moments, file.filePath());
        }
    return moments;
}

}  // namespace

class TestLocksView : public ViewFixture {
    Q_OBJECT

    static StageScene locksOf(const tests::Moment& moment) { return sceneOf(ViewKind::Locks, moment); }
    static QStringList arrowsOf(const StageScene& scene) {
        QStringList names;
        for (const ShapeGroup* arrow : thingsOf(scene, HitKind::RecipeArrow)) names << arrow->name;
        names.sort();
        return names;
    }
    static QString textOfPart(const StageScene& scene, int client, const std::string& path) {
        const ShapeGroup* part = scene.find({.kind = HitKind::RecipePart, .client = ClientId{client}, .path = path});
        return part ? textOf(*part) : QString();
    }

    tests::Moments m_moments;

private slots:
    void aHerdIsBesideAChainIfBothHaveRoom() {
        tests::Moments claim;
        tests::addTextsOfFile(claim, ZAB_SOURCE_DIR "/resources/claims/chain-and-herd.lab");
        const StageScene scene = sceneOf(ViewKind::Locks, claim.back());
        const ShapeGroup *chain = thingWithKey(scene, "own handover 0 0"),
                         *herd = thingWithKey(scene, "own handover 1 0");
        QVERIFY(chain && herd && chain->bounds.right() < herd->bounds.left());
        QCOMPARE(textOf(*chain), "1 of 3 woken");
        QCOMPARE(textOf(*herd), "3 of 3 woken");
        QVERIFY(!thingWithKey(sceneOf(ViewKind::Locks, claim.back(), kPhoneSize), "own handover 0 0"));
        expectLegible(ViewKind::Locks, claim);
    }

    void initTestCase() { m_moments = recipeMoments(); }

    void isLegible() {
        expectLegible(ViewKind::Locks, m_moments);
        expectLegible(ViewKind::Locks, tests::randomMoments());
    }

    void aFailedAuthenticationIsNotCalledALostSession() {
        const std::string waiting =
            "servers 3\nstart all\nrun 1s\nC1-C2 connect\nrun 1s\nC1 lock /l\nrun 1s\n"
            "C2 lock /l\nrun 1s\n";
        const tests::Moment failed = tests::momentAfter(waiting + "C2 auth unknown \"x\"\nrun 500ms\n");
        const QString text = textOf(locksOf(failed));
        QVERIFY2(text.contains("auth failed") && text.contains("session expires in") && !text.contains("lost"),
                 qPrintable(text));
        expectLegible(ViewKind::Locks, {failed});
    }

    void aLessonDoesNotShowAWaiterThatLeftBeforeItsOpeningAside() {
        const std::string lesson = "C2 close\nrun 1s\naside \"Start\"\nC3 close\nrun 1s\nsay \"End\"\n";
        const StageScene scene = locksOf(tests::momentAfter(lineOfClients(3) + lesson));
        QVERIFY(textOfPart(scene, 2, "/l").isEmpty() && !textOfPart(scene, 3, "/l").isEmpty());
    }

    void znodesAreThoseOfTheServerInOrder() {
        for (const tests::Moment& moment : m_moments) {
            const RecipeView* recipe = shownRecipe(moment.cluster, {});
            if (!recipe || !recipe->server) continue;
            const DataTree& tree = moment.cluster.servers.at(static_cast<std::size_t>(recipe->server.value - 1)).tree;
            const StageScene scene = locksOf(moment);
            std::string previous;
            std::size_t children = 0;
            for (const ShapeGroup* znode : thingsOf(scene, HitKind::RecipeZnode)) {
                const std::string& path = znode->target.path;
                const bool isGone = znode->state == u"deleted" || znode->state == u"does not exist";
                QVERIFY2(isGone == (tree.find(path) == nullptr), whereIs(moment));
                children += !isGone && path != recipe->path ? 1 : 0;
                if (!isChain(recipe->kind)) continue;
                QVERIFY2(std::exchange(previous, path.substr(path.size() - 10)) <= path.substr(path.size() - 10),
                         whereIs(moment));
            }
            for (const ShapeGroup& thing : scene.things)
                if (thing.key.startsWith(u"lock fold") && textOf(thing).endsWith(u"znodes"))
                    children += textOf(thing).section(' ', 0, 0).toUInt();
            QVERIFY2(children == tree.children(recipe->path).size(), whereIs(moment));
        }
    }

    void holdersAndWatchesAreThoseOfTheClients() {
        int watches = 0;
        for (const tests::Moment& moment : m_moments) {
            const RecipeView* recipe = shownRecipe(moment.cluster, {});
            if (!recipe || recipe->kind != RecipeKind::Lock || recipe->parts.size() > 8) continue;
            const StageScene scene = locksOf(moment);
            for (const RecipePartView& part : recipe->parts) {
                const QString text = textOfPart(scene, part.client.value, recipe->path);
                QVERIFY2(text.contains(u"hold", Qt::CaseInsensitive) == (part.state == RecipeState::Holding),
                         whereIs(moment));
                const ShapeGroup* watched = scene.find({.kind = HitKind::RecipeZnode,
                                                        .server = recipe->server,
                                                        .client = part.waitsFor,
                                                        .path = part.watches});
                if (part.state != RecipeState::Waiting || !watched || watched->state == u"deleted") continue;
                const ShapeGroup* arrow =
                    scene.find({.kind = HitKind::RecipeArrow, .client = part.client, .path = recipe->path});
                QVERIFY2(arrow && watched->bounds.adjusted(0, 0, 0, 5).contains(arrow->path.last()), whereIs(moment));
                ++watches;
            }
        }
        QVERIFY(watches > 0 || qEnvironmentVariableIsSet("ZAB_LAB"));
    }

    void aReleaseSendsOneNotification() {
        const tests::Moments steps = stepsAfter(lineOfClients(3) + "C1 release /l\n");
        const auto hasStep = [&](const QString& arrow) {
            return std::ranges::any_of(steps,
                                       [&](const auto& step) { return arrowsOf(locksOf(step)).contains(arrow); });
        };
        QVERIFY(hasStep("A notification about lock-…0000 is in flight to C2"));
        const StageScene last = locksOf(steps.back());
        QCOMPARE(arrowsOf(last), QStringList{"C3 watches lock-…0001"});
        QCOMPARE(textOfPart(last, 1, "/l"), "done");
        QCOMPARE(textOfPart(last, 2, "/l"), "HOLDS IT");
        QCOMPARE(textOfPart(last, 3, "/l"), "1 ahead of it");
        const HitTarget second{.kind = HitKind::Client, .client = ClientId{2}};
        const StageScene first = locksOf(steps.front());
        for (const tests::Moment& step : steps)
            if (textOfPart(locksOf(step), 2, "/l") != "HOLDS IT")
                QCOMPARE(locksOf(step).find(second)->bounds, first.find(second)->bounds);
        QCOMPARE(last.find(second)->bounds, first.find({.kind = HitKind::Client, .client = ClientId{1}})->bounds);
    }

    void aWaiterThatGaveUpIsNotWokenAndAnOldZnodeStaysGone() {
        const std::string released = lineOfClients(5) + "C1 release /l\nrun until quiet\nC3 release /l\n";
        for (const tests::Moment& moment : stepsAfter(released))
            QVERIFY2(!thingWithKey(sceneOf(ViewKind::Locks, moment),
                                   keys::lockZnode(moment.cluster.recipes.front().parts.front().deleted)),
                     whereIs(moment));
        tests::OwnPlayer player(tests::scriptOf(released + "run until quiet\nC2 release /l\nrun until quiet\n"));
        QVERIFY(player.play());
        QVERIFY(player.own.view().recipes.front().wake.notified == std::vector{ClientId{4}});
        for (const Clause& line : resultOf(player.own).clauses)
            QVERIFY(line.tail.empty() || line.tail.front().id != ClauseId::AfterHerd);
    }

    void aHerdTakesOneMoreStepThanAChain() {  // for all who have to wait again
        QCOMPARE(stepsAfter(lineOfClients(20, " naive") + "C1 release /l\n").size(),
                 stepsAfter(lineOfClients(20) + "C1 release /l\n").size() + 1);
    }

    void theHerdIsCountedInARun() {
        QVERIFY(countedHandover(false, 0) == countedHandover(false, 1));
        for (int clients = 3; clients <= 1 + kMostWaitingCounted; ++clients)
            for (const bool isNaive : {false, true}) {
                tests::Moment moment = tests::momentAfter(lineOfClients(clients, isNaive ? " naive" : "") +
                                                          "C1 release /l\nrun until quiet\n");
                const RecipeView& recipe = moment.cluster.recipes.front();
                QCOMPARE(recipe.handover.woken, recipe.turns.back().notifications);
                QVERIFY(recipe.handover == countedHandover(isNaive, clients - 1));
                QCOMPARE(textOf(locksOf(moment)).contains("woken"), isNaive);
                moment.options.toggled = {kHerdToggle};
                const QString text = textOf(locksOf(moment));
                QVERIFY2(text.contains(QStringLiteral("the one ahead 1 of %1 woken").arg(clients - 1)),
                         qPrintable(text));
                QVERIFY2(text.contains(QStringLiteral("(herd) %1 of %1 woken").arg(clients - 1)), qPrintable(text));
            }
    }

    void aLongLineFoldsAroundTheSelection() {
        tests::Moment moment = tests::momentAfter(lineOfClients(60));
        const std::vector<RecipePartView>& parts = moment.cluster.recipes.front().parts;
        constexpr std::size_t kMostChips = 6;
        QVERIFY(locksOf(moment).things.size() <=
                locksOf(tests::momentAfter(lineOfClients(10))).things.size() + kMostChips);
        QVERIFY(textOf(locksOf(moment)).contains(u"+53 clients"));
        QCOMPARE(textOfPart(locksOf(moment), parts.back().client.value, "/l"), "59 ahead of it");
        moment.options.selected = {.kind = HitKind::RecipePart, .client = parts[30].client, .path = "/l"};
        QCOMPARE(textOfPart(locksOf(moment), parts[30].client.value, "/l"), "30 ahead of it");
        expectLegible(ViewKind::Locks, {moment});
    }

    void theNewestRecipeIsShownUnlessOneIsSelected() {
        tests::Moment end = momentsOfFile("lessons/16-lock-chain").back();
        QCOMPARE(textOfPart(locksOf(end), 1, "/boss"), "LEADS");
        end.options.selected = {.kind = HitKind::RecipeTitle, .path = "/locks/printer"};
        QCOMPARE(textOfPart(locksOf(end), 2, "/locks/printer"), "HOLDS IT");
    }

    void aCrashedClientCountsDownToTheEndOfItsSession() {
        const auto countdownOf = [](const tests::Moment& moment, int client) {
            const StageScene scene = locksOf(moment);
            const ShapeGroup* countdown = thingWithKey(scene, keyOf("countdown", 0, client));
            return countdown ? textOf(*countdown) : QString();
        };
        const std::string crashed = lineOfClients(3) + "C1 crash\nC3 crash\n";
        for (const char* wait : {"run 1s\n", "run 3s\n"}) {
            const tests::Moment moment = tests::momentAfter(crashed + wait);
            const auto& expiries = moment.cluster.servers.at(moment.cluster.leader.value - 1).expiries;
            for (const int client : {1, 3}) {
                const SessionId session = moment.cluster.clients.at(client - 1).lastSession;
                const SimTime end = std::ranges::find(expiries, session, &std::pair<SessionId, SimTime>::first)->second;
                QCOMPARE(countdownOf(moment, client), QStringLiteral("session expires in %1 s · waits for Play")
                                                          .arg(((end - moment.cluster.now).us + 999'999) / 1'000'000));
            }
            QCOMPARE(countdownOf(moment, 2), "");
            expectLegible(ViewKind::Locks, {moment});
        }
        QCOMPARE(countdownOf(tests::momentAfter(crashed + "crash S2 S3\nrun 1s\n"), 1), "");  // no leader counts
    }

    void aPausedHolderOnlyThinksItHolds() {
        const tests::Moment moment =
            tests::momentAfter(lineOfClients(3) +
                               "freeze C1\nrun 15s\nC2 use /l \"a\"\nrun until quiet\nthaw C1\n"
                               "C1 use /l \"b\"\nrun until rule FencingRejects\n");
        const StageScene scene = locksOf(moment);
        const std::vector<RecipePartView>& parts = moment.cluster.recipes.front().parts;
        QCOMPARE(textOfPart(scene, 1, "/l"), "thinks it's the holder token " + zxidWord(parts[0].token));
        QVERIFY(textOf(scene).contains("write (token " + zxidWord(parts[0].token) + ") rejected"));
        QVERIFY(textOf(scene).contains("highest token seen: " + zxidWord(parts[1].token)));
    }

    void theHolderIsWrittenInWhite() {
        const StageScene scene = sceneOf(ViewKind::Locks, tests::momentAfter(lineOfClients(2)));
        const std::vector<const Shape*> shapes = tests::shapesOf(scene);
        const auto label = std::ranges::find(shapes, QStringLiteral("HOLDS IT"), &Shape::text);
        QVERIFY(label != shapes.end());
        QCOMPARE((*label)->color, Theme::light().color(Ink::Surface));
    }
};

QTEST_MAIN(TestLocksView)
#include "tst_locks_view.moc"
