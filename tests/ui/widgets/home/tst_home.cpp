// SPDX-License-Identifier: GPL-3.0-or-later
// Home: a live ensemble, and the shortest way from there through what ZooKeeper does.
#include "tests/ui/widgets/window_fixture.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/home/home_card.h"
#include "ui/widgets/home/live_picture.h"
#include "ui/widgets/questions/study_map.h"

using namespace zab;

class TestHome : public WindowFixture {
    Q_OBJECT

private slots:
    void init() {
        makeWindow();
        trigger("home");
        m_clicks = 0;
    }
    void cleanup() { dropWindow(); }

    void fiveServersRunWithALeader() {
        QVERIFY(part<LivePicture>().isVisible() && !stage().isVisible());
        QCOMPARE(running(live()), 5);
        QCOMPARE(live().leader, ServerId{5});
        QCOMPARE(std::ranges::count(live().servers, ServerState::Following, &ServerView::state), 4);
        const SimTime before = live().now;
        QTRY_VERIFY(live().now > before);
    }

    void theCardsGrowWithTheirTexts() {
        for (const QSize size : {QSize(1024, 700), QSize(960, 500), QSize(390, 760)}) {
            m_window->resize(size);
            rest();
            for (const HomeCard* card : m_window->findChildren<HomeCard*>()) {
                const int em = card->fontInfo().pixelSize();
                const QRect room(0, 0, card->width() - em * 13 / 5, 0);
                const QRect line =
                    card->fontMetrics().boundingRect(room, Qt::TextWordWrap, card->accessibleDescription());
                QVERIFY2(card->height() >= line.height() + em * 5 / 2, qPrintable(card->text()));
            }
        }
    }

    void leftAloneThePictureFinishesItsElectionAndRests() {
        auto& picture = part<LivePicture>();
        click("power5");
        picture.findChild<QTimer*>("attention")->stop();
        QVERIFY(fastForwardUntil([&] { return !picture.isMoving(); }));
        QCOMPARE(live().leader, ServerId{4});
        click("power5");
        QVERIFY(picture.isMoving());
    }

    void theServersKeepTheirPlacesInTheSandbox() {
        const auto onHome = [this](int id) {
            return QPointF(part<LivePicture>().findChild<QWidget*>(QStringLiteral("power%1").arg(id))->pos());
        };
        const std::array ways{onHome(2) - onHome(1), onHome(3) - onHome(1), onHome(4) - onHome(1),
                              onHome(5) - onHome(1)};
        click("sandbox.open");
        const auto inView = [this](int id) {
            return stage().scene().find({HitKind::Server, ServerId{id}})->bounds.center();
        };
        for (int id = 2; id <= 5; ++id) {
            const QPointF way = inView(id) - inView(1);
            QVERIFY(way.x() * ways.at(id - 2).x() > 0 && way.y() * ways.at(id - 2).y() > 0);
        }
    }

    void theSandboxContinuesAfterTheLeadersCrash() {
        click("power5");
        QCOMPARE(live().servers.back().life, ServerLife::Down);
        QVERIFY(fastForwardUntil([this] { return live().leader && live().leader != ServerId{5}; }));
        QCOMPARE(live().leader, ServerId{4});
        QVERIFY2(part<LivePicture>().status().startsWith("S4 is the leader"), qPrintable(part<LivePicture>().status()));

        const ClusterView home = live();
        click("sandbox.open");
        QVERIFY(stage().isVisible() && !part<LivePicture>().isVisible());
        QCOMPARE(view().now, home.now);
        QCOMPARE(view().leader, home.leader);
        QCOMPARE(view().servers.size(), home.servers.size());
        for (std::size_t i = 0; i < view().servers.size(); ++i) {
            QCOMPARE(view().servers[i].life, home.servers[i].life);
            QCOMPARE(view().servers[i].state, home.servers[i].state);
            QCOMPARE(view().servers[i].phase, home.servers[i].phase);
        }
    }

    void clicksOnHomeCanBeUndoneInTheSandbox() {
        click("power5");
        click("power1");
        click("sandbox.open");
        click("undo");
        QCOMPARE(running(view()), 4);
        trigger("lesson.0");
        click("home");
        QCOMPARE(message("voting"), QString());
        QCOMPARE(running(live()), 4);
        click("sandbox.open");
        trigger("run.restart");
        QCOMPARE(running(view()), 5);
        QCOMPARE(view().leader, ServerId{5});
    }

    void homeAndTheSandboxShowTheSameEnsemble() {
        playAtFullSpeed();
        click("sandbox.open");
        trigger("client.add");
        clickPower(5);
        click("home");
        QCOMPARE(running(live()), 4);
        click("power1");
        QVERIFY(stage().isVisible());
        QCOMPARE(running(view()), 3);
        QCOMPARE(view().clients.size(), 1U);
    }

    void homeShowsTheServersThatWereAdded() {
        playAtFullSpeed();
        click("sandbox.open");
        for (const std::size_t count : {6U, 7U}) {
            trigger("sandbox.addServer");
            QTRY_COMPARE(view().servers.size(), count);
            click("home");
            QCOMPARE(live().servers.size(), count);
            QRegion taken;
            for (const QWidget* power : part<LivePicture>().findChildren<QToolButton*>()) {
                QVERIFY(power->isVisible() && part<LivePicture>().rect().contains(power->geometry()));
                QVERIFY(!taken.intersects(power->geometry()));
                taken += power->geometry();
            }
            click("sandbox.open");
        }
        click("home");
        click("power7");
        QCOMPARE(view().servers.back().life, ServerLife::Down);
    }

    void aSandboxComesWithoutTheTour() {
        m_window->documents().openReadyLesson();
        trigger("home");
        click("sandbox.open");
        const int sandbox = progress().branch.id;
        trigger("client.add");
        QCOMPARE(progress().branch.id, sandbox);
        for (const BranchInfo& branch : progress().branches) QVERIFY(!branch.tells);
    }

    void aQuestionDoesNotTakeThePlaceOfTheSandbox() {
        playAtFullSpeed();
        click("sandbox.open");
        const int sandbox = progress().branch.id;
        trigger("question.ask");
        QTRY_VERIFY(progress().branch.id != sandbox);
        rest();
        click("home");
        click("sandbox.open");
        QCOMPARE(progress().branch.id, sandbox);
    }

    void continueLeadsToTheFirstUnfinishedLessonAndSkippingFinishesNothing() {
        StudyRecord::erase();
        trigger("lesson.16");
        m_window->client().playScript();
        rest();
        click("home");
        QVERIFY(!button("done"));
        for (const char* lesson : {"lesson.1", "lesson.16"}) {
            trigger(lesson);
            while (progress().beat < progress().beats) {
                m_window->client().nextBeat();
                rest();
            }
        }
        click("home");
        QCOMPARE(button("path")->text(), "Next: lesson 2");
        QVERIFY(button("start") && button("lesson.0"));
        QCOMPARE(button("done")->text(), "2 of 20 seen");
        click("done");
        QVERIFY(m_window->findChild<StudyMap*>());
        StudyRecord::erase();
    }

    void theHintToDrawAPartitionStaysBehind() {
        click("sandbox.open");
        click("fault.partition");
        QVERIFY(caption().startsWith("Drag a line"));
        click("home");
        QVERIFY(!stage().partitionMode() && !caption().startsWith("Drag a line"));
    }

    void aMouseAloneShowsTheBasicsInFifteenClicks() {
        playAtFullSpeed();  // only to save the test's time
        clickOn("sandbox.open");
        QCOMPARE(view().leader, ServerId{5});

        clickOnPower(5);
        QCOMPARE(running(view()), 4);
        nextUntil([this] { return view().leader == ServerId{4}; });
        clickOnPower(5);
        nextUntil([this] { return view().servers.back().phase == Phase::Broadcast; });
        QCOMPARE(view().servers.back().state, ServerState::Following);

        clickOn("write");
        QVERIFY(hasZnode("/a"));
        clickOn("watch");
        QCOMPARE(countOf(EventKind::WatchFired), 0);
        clickOn("write");
        QCOMPARE(countOf(EventKind::WatchFired), 1);

        clickOn("lock");
        QVERIFY(shell().isShown("locks"));
        const ClientId first = holder();
        QVERIFY(first);
        clickOn("lock");
        QCOMPARE(holder(), first);
        clickOn("release");
        QVERIFY(holder() && holder() != first);
        QVERIFY2(m_clicks <= 15, qPrintable(QString::number(m_clicks)));
    }

private:
    const ClusterView& live() const { return part<LivePicture>().view(); }
    static std::ptrdiff_t running(const ClusterView& of) {
        return std::ranges::count(of.servers, ServerLife::Up, &ServerView::life);
    }
    bool hasZnode(const std::string& path) const {
        return std::ranges::all_of(view().servers,
                                   [&path](const ServerView& s) { return s.tree.find(path) != nullptr; });
    }
    int countOf(EventKind kind) const {
        const Trace& trace = m_window->feed().trace();
        int count = 0;
        for (EventId id = 0; id < trace.size(); ++id) count += trace.at(id).kind == kind ? 1 : 0;
        return count;
    }
    ClientId holder() const {
        for (const RecipeView& recipe : view().recipes)
            for (const RecipePartView& each : recipe.parts)
                if (each.state == RecipeState::Holding) return each.client;
        return {};
    }

    /// A dialog or a problem would be a wrong turn.
    void countClick() {
        ++m_clicks;
        QVERIFY(!QApplication::activeModalWidget() && !QApplication::activePopupWidget());
        for (const UserMessage& shown : shell().messages.all())
            QVERIFY2(shown.level < UserMessage::Level::Problem, qPrintable(shown.text));
    }
    void clickOn(const QString& name) {
        click(name);
        countClick();
    }
    void clickOnPower(int server) {
        clickPower(server);
        countClick();
    }
    void nextUntil(const std::function<bool()>& isThere) {
        for (int i = 0; i < 80 && !isThere(); ++i) click("run.next");
        QVERIFY(isThere());
    }

    int m_clicks = 0;
};

QTEST_MAIN(TestHome)
#include "tst_home.moc"
