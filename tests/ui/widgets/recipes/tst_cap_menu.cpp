// SPDX-License-Identifier: GPL-3.0-or-later
// The Clients menu of the CAP view, and what the details drawer says about a service.
#include "tests/ui/widgets/lecture/lecture_fixture.h"
#include "ui/views/cap/cap_view.h"
#include "ui/widgets/recipes/cap_menu.h"
#include "ui/words/details/inspection.h"

#include <QMenu>

using namespace zab;

class TestCapMenu : public LectureFixture {
    Q_OBJECT

    void choose(const QString& text) {
        QVERIFY(stage().scene().find({.kind = HitKind::Menu, .path = kCapMenu}));
        const std::unique_ptr<QMenu> menu(stage().menuFor({.kind = HitKind::Menu, .path = kCapMenu}));
        const QList<QAction*> entries = menu->findChildren<QAction*>();
        const auto entry = std::ranges::find(entries, text, &QAction::text);
        QVERIFY2(entry != entries.end() && (*entry)->isEnabled(), qPrintable(text));
        (*entry)->trigger();
        rest();
    }

    void pass(const char* line) {
        shell().bench.client.runAtOnce(std::get<Statement>(parseLine(line, shell().bench.client.scenario())));
        rest();
    }

    LookupKind newest(std::uint32_t side, Registry registry) const {
        return view().cap.score.of(side, static_cast<std::int32_t>(registry))->newest;
    }

    std::ptrdiff_t consumers() const {
        return std::ranges::count_if(view().cap.clients, [](const CapClientView& one) { return one.every.us > 0; });
    }

private slots:
    void init() {
        openSandbox();
        for (const char* line : {"C1 connect S1", "run 1s", "C1 create /mine", "run 1s"}) pass(line);
        shell().show("cap");
        rest();
        clickOn({.kind = HitKind::Button, .path = kAddEureka});
        rest();
    }
    void cleanup() { dropWindow(); }

    void providersComeAndGoInBothRegistries() {
        choose("Add a provider");
        pass("run 70s");
        QCOMPARE(view().cap.servers[2].znodes.size(), 3U);
        QCOMPARE(view().cap.servers[2].leases.size(), 3U);
        choose("Remove a provider");
        pass("run 10s");
        QCOMPARE(view().cap.servers[2].znodes.size(), 2U);
        QCOMPARE(view().cap.servers[2].leases.size(), 2U);
    }

    void consumersComeAndGoAndChangeTheirPace() {
        choose("Add a consumer");
        QCOMPARE(consumers(), 3);
        choose("5 s");
        QCOMPARE(view().cap.lookupEvery, sec(5));
        choose("Remove a consumer");
        QCOMPARE(consumers(), 2);
    }

    void eurekaJoinsTheUsersOwnRun() {
        QVERIFY(view().servers[0].tree.find("/mine"));
        QCOMPARE(consumers(), 2);
        for (const CapServerView& server : view().cap.servers)
            QVERIFY(server.leases.size() == 2 && server.znodes.size() == 2);
        for (const LookupTally& tally : view().cap.score.tallies)
            QVERIFY(tally.counts.size() == 1 && tally.newest == LookupKind::Fresh);
    }

    void oneClickShowsTheTrade() {
        clickOn({.kind = HitKind::Button, .path = kCapPartition});
        click("run.play");
        rest();
        QCOMPARE(newest(0b00011, Registry::ZooKeeper), LookupKind::Refused);
        QCOMPARE(newest(0b00011, Registry::Eureka), LookupKind::CutOff);
        QVERIFY2(caption().contains(QRegularExpression("^C. gets no reply from ZooKeeper, and .* from Eureka")),
                 qPrintable(caption()));
        QCOMPARE(newest(0b11100, Registry::ZooKeeper), LookupKind::Fresh);
        clickOn({.kind = HitKind::Button, .path = kCapPartition});
        rest();
        QCOMPARE(view().cap.sides.size(), 1U);
    }

    void anInvitedPartitionAndItsHealAreNext() {
        const char* lesson =
            "servers 3\neureka\nview cap\nstart all\nrun 1s\nsay \"Cut.\"\ninvite\npartition S1 | S2 S3\n"
            "say \"Heal.\"\ninvite\nheal all\nsay \"Done.\"\n";
        m_window->documents().open(std::get<Script>(parseScript(lesson, "invited.lab")));
        rest();
        for (const std::size_t sides : {2U, 1U}) {
            if (!stage().options().invited) m_window->client().nextBeat();
            rest();
            QVERIFY(stage().options().invited);
            clickOn({.kind = HitKind::Button, .path = kCapPartition});
            rest();
            QCOMPARE(view().cap.sides.size(), sides);
            QCOMPARE(progress().branch.id, BranchInfo::kLesson);
        }
    }

    void theFirstPlayShowsTheTradeIfTheLeaderIsCutOff() {
        shell().bench.client.execute(Partition{{{ServerId{1}, ServerId{2}, ServerId{3}}, {ServerId{4}, ServerId{5}}}});
        rest();
        click("run.play");
        rest();
        QCOMPARE(newest(0b11000, Registry::ZooKeeper), LookupKind::Refused);
        QCOMPARE(newest(0b11000, Registry::Eureka), LookupKind::CutOff);
        QVERIFY(newest(0b00111, Registry::ZooKeeper) != LookupKind::Refused);
    }

    void theDrawerTellsWhatEachOneKnows() {
        pass("run 70s");
        const auto wordsAbout = [this](const Selection& one) {
            return toText(inspect(one, m_window->feed().trace(), view()));
        };
        const QString instance = QString::fromStdString(view().cap.servers[0].znodes[0]);
        QVERIFY(wordsAbout(Selection::ofServer(ServerId{1})).contains("Instances with a znode: " + instance));
        const QString consumer = wordsAbout(Selection::ofClient(view().cap.clients.back().id));
        QVERIFY2(consumer.contains("Looks up every: 1 s") && consumer.contains("Eureka's list: shop2:80"),
                 qPrintable(consumer));
    }
};

QTEST_MAIN(TestCapMenu)
#include "tst_cap_menu.moc"
