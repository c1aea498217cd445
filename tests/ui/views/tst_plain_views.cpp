// SPDX-License-Identifier: GPL-3.0-or-later
// The views with less in them: what a lesson's details leave out, and what a standalone server does not have.
#include "engine/script/zkcli/typing.h"
#include "engine/simulator/lab/detail.h"
#include "tests/ui/views/view_fixture.h"
#include "ui/features/course/curriculum.h"

#include <set>

using namespace zab;

class TestPlainViews : public ViewFixture {
    Q_OBJECT

    static tests::Moments captionsOf(const CourseLesson& lesson) {
        tests::Moments moments;
        tests::forEachCaption(lesson.path, [&](const Lab&, const tests::Moment& moment) { moments.push_back(moment); });
        return moments;
    }

    /// Plays the lines on a serving ensemble, whose last server leads and has the client C1.
    static tests::Moment servingAfter(int servers, const std::string& lines, const std::string& details = {}) {
        const std::string count = std::to_string(servers);
        tests::Moment moment = tests::momentAfter("servers " + count + "\nstart all\nrun until quiet\nC1 connect S" +
                                                  count + "\nrun until quiet\n" + lines);
        if (!details.empty()) moment.options.details = {tests::scriptOf("servers 1\ndetails " + details + "\n"), 1};
        return moment;
    }

private slots:
    void everyCaptionOfThePathIsLegibleInItsView() {
        std::map<ViewKind, tests::Moments> byView;
        for (const Plan& path : coursePaths())
            for (const CourseLesson* lesson : path.stops())
                for (tests::Moment& moment : captionsOf(*lesson)) byView[moment.ownView].push_back(std::move(moment));
        for (const auto& [kind, moments] : byView) expectLegible(kind, moments);
    }

    void aSavedValueCountsOnlyOnceTheLeaderHasAQuorum() {
        const tests::Moments captions = captionsOf(courseStories().at(1));
        const QString counting = textOf(sceneOf(ViewKind::Overview, captions.at(4)));
        QVERIFY2(counting.contains("1 of 3") && counting.contains("saved, not final"), qPrintable(counting));
        QVERIFY(!counting.contains("/job = C1"));
        const QString committed = textOf(sceneOf(ViewKind::Overview, captions.at(5)));
        QVERIFY2(committed.contains("2 of 3 a quorum") && committed.count("/job = C1") == 1, qPrintable(committed));
        QCOMPARE(textOf(sceneOf(ViewKind::Overview, captions.at(6))).count("/job = C1"), 3);
    }

    void badgesSayAFactOnce() {
        const QString text =
            textOf(sceneOf(ViewKind::Overview, captionsOf(courseLessons().back()).back(), {1900, 700}));
        QVERIFY2(
            text.count("two leaders") == 1 && text.contains("histories diverged") && !text.contains("the other lacked"),
            qPrintable(text));
    }

    void aCardHoldsTheWholeTree() {
        for (const char* lesson : {"05-majority-of-disks.lab", "06-one-queue-each.lab"}) {
            int values = 0;
            for (const tests::Moment& moment : captionsOf(*courseLessonOf(lesson))) {
                const StageScene scene = sceneOf(ViewKind::Writes, moment, {1340, 490});
                for (const ShapeGroup* value : thingsOf(scene, HitKind::Value)) {
                    const ShapeGroup* card = scene.find({HitKind::Server, value->target.server});
                    QVERIFY2(card && card->bounds.contains(value->bounds.center()), qPrintable(moment.name));
                    ++values;
                }
            }
            QVERIFY2(values > 3, lesson);
        }
    }

    void anEntryHasTheSameFillInEveryViewWithAnyDetails() {
        // The COMMIT for /a has not reached S2, and /b is on the leader's disk alone.
        const std::string lines =
            "C1 create /a\nrun until S1 S2 S3 fsynced 1.2\ncut S2-S3\nrun 50ms\n"
            "fsync S1 2s\nC1 create /b\nrun 50ms\n";
        const Theme theme = Theme::light();
        std::set<QRgb> ofUncommitted;
        for (const char* details : {"", "logs", "logs zxids epochs"}) {
            const tests::Moment moment = servingAfter(3, lines, details);
            for (const ViewKind kind : {ViewKind::Writes, ViewKind::Logs}) {
                const StageScene scene = sceneOf(kind, moment);
                const auto fillOf = [&scene](int server, int counter) {
                    const ShapeGroup* entry = scene.find(
                        {.kind = HitKind::LogCell, .server = ServerId{server}, .zxid = Zxid::make(1, counter)});
                    return entry ? entry->shapes.front().fill : QColor();
                };
                for (const int server : {1, 3}) QCOMPARE(fillOf(server, 2), theme.color(Ink::LogCell));
                QCOMPARE(fillOf(2, 2), fillOf(3, 3));
                QCOMPARE(fillOf(1, 3), theme.color(Ink::Surface));
                QVERIFY(fillOf(3, 3).isValid() && fillOf(3, 3) != fillOf(1, 3) && fillOf(3, 3) != fillOf(3, 2));
                ofUncommitted.insert(fillOf(3, 3).rgb());
            }
        }
        QCOMPARE(std::ssize(ofUncommitted), 1);
    }

    void aCountIsOutOfAllVotersOrSaysWhatItNeeds() {
        const std::string lines = "fsync S1 S2 2s\nC1 create /a\nrun 50ms\n";
        for (const ViewKind kind : {ViewKind::Overview, ViewKind::Writes, ViewKind::All}) {
            const QString text = textOf(sceneOf(kind, servingAfter(4, lines, "acks"), kLargeSize));
            QVERIFY2(text.contains(QRegularExpression("2( of |/)4|2, needs 3")), qPrintable(text));
        }
        const tests::Moment voting = tests::momentAfter("servers 5\nstart S1 S2\nrun 1s\n");
        const QString text = textOf(sceneOf(ViewKind::Election, voting, {660, 400}));
        QVERIFY2(text.contains("has 2 needs 3") && !text.contains("2/"), qPrintable(text));
    }

    void aLessonGetsFourPhasesOnlyIfItNamesThem() {
        const std::string lines = "crash S3\nrun until rule EpochIsMaxPlusOne\n";
        const QString steps = textOf(sceneOf(ViewKind::Election, servingAfter(3, lines, "sync")));
        QVERIFY2(steps.contains("Compare") && steps.contains("LEADERINFO"), qPrintable(steps));
        const StageScene scene = sceneOf(ViewKind::Election, servingAfter(3, lines, "sync phases"), kPhoneSize);
        QVERIFY2(textOf(scene).contains("1 2. Discovery 3 4"), qPrintable(textOf(scene)));
        QVERIFY(textOf(sceneOf(ViewKind::Logs, servingAfter(3, lines, "phases"))).contains("crash recovery"));
        QVERIFY(textOf(sceneOf(ViewKind::Logs, servingAfter(3, "crash S1\n", "phases"))).contains("broadcast"));
    }

    void heartbeatsAppearOnlyInALessonOnZab() {
        const std::string lines = "cut S1-S3\nrun 2s\n";
        QVERIFY(
            textOf(sceneOf(ViewKind::Writes, servingAfter(3, lines, "packets zxids phases queues"))).contains("PING"));
        QVERIFY(!textOf(sceneOf(ViewKind::Writes, servingAfter(3, lines, "packets queues timeouts"))).contains("PING"));
    }

    void aCardStillNamesAZnodeThatWasTruncated() {
        tests::Moment moment = servingAfter(
            3,
            "cut S3\nC1 create /c\nrun 50ms\ncrash S3 drop-queued\nheal all\nrun until leader S2\nstart S3\nrun 1s\n",
            "zxids");
        moment.options.paths = {"/c", "/d"};
        const QString text = textOf(sceneOf(ViewKind::Logs, moment));
        QVERIFY2(text.count("no /c") == 3 && !text.contains("/d"), qPrintable(text));
    }

    void whatLooksLikeACommandWorksInTheConsole() {
        // A command ends where the words about its outcome begin.
        const QRegularExpression command(
            R"((?:^|: |\d )((?:create\w*|set|get\w*|setData|delete|read|write|list|ls|stat|exists|watch|sync) /.*?)(?:: | →| ·|$))");
        QMap<QString, QString> drawn;
        const auto collect = [&](ViewKind kind, const tests::Moment& moment) {
            const StageScene scene = sceneOf(kind, moment);
            for (const Shape* shape : tests::shapesOf(scene))
                if (const auto match = command.match(shape->text); match.hasMatch())
                    drawn[match.captured(1)] = moment.name + ": " + shape->text;
        };
        for (const auto& lessons : {courseStories(), courseLessons()}) {
            for (const CourseLesson& lesson : lessons) {
                for (tests::Moment& moment : captionsOf(lesson)) {
                    collect(moment.ownView, moment);
                    moment.options.details = {};
                    for (const ViewKind kind : {moment.ownView, ViewKind::Writes, ViewKind::Sequence})
                        collect(kind, moment);
                }
            }
        }
        QVERIFY(drawn.contains("get /price") && drawn.contains("set /price 20"));
        drawn.removeIf([](QMap<QString, QString>::iterator entry) {
            const std::string line = entry.key().toStdString();
            const auto parsed = zkcli::parseInvocation(line);
            return parsed && parsed->kind == zkcli::Invocation::Kind::Call && parsed->remarks.empty() &&
                   zkcli::suggestionFor(line).empty();
        });
        QVERIFY2(drawn.isEmpty(), qPrintable(drawn.values().join('\n')));
    }

    void anInvitedCutShowsItsScissors() {
        tests::Moment moment = servingAfter(3, "", "logs");
        moment.options.powerButtons = true;
        QVERIFY(thingsOf(sceneOf(ViewKind::Writes, moment), HitKind::Scissors).empty());
        moment.options.invited = std::make_shared<const Command>(CutLink{ServerId{2}, ServerId{3}});
        QVERIFY(sceneOf(ViewKind::Writes, moment).find({HitKind::Scissors, ServerId{2}, ServerId{3}}));
    }

    void theTreeLacksAFollowedZnodeUntilItIsWritten() {
        tests::Moment expired = captionsOf(courseLessons().at(12)).back();
        expired.options.paths = {"/here", "/later"};
        const QString text = textOf(sceneOf(ViewKind::Tree, expired));
        QVERIFY2(text.contains("here does not exist") && !text.contains("later"), qPrintable(text));
    }

    void aClientsCardStaysInsideThePictureOnAPhone() {
        for (tests::Moment& moment : captionsOf(courseLessons().at(14))) {
            moment.options.opened = {ClientId{1}};
            moment.options.badge.hasRow = false;
            const StageScene scene = sceneOf(ViewKind::Tree, moment, kPhoneSize);
            const ShapeGroup* card = scene.find({.kind = HitKind::Client, .client = ClientId{1}});
            QVERIFY2(card && card->bounds.bottom() <= kPhoneSize.height(), qPrintable(moment.name));
        }
    }

    void threadsComeWithoutTheLibrarysInternals() {
        const QRegularExpression internals(QStringLiteral("None|null|ZKWatchManager|session"));
        for (tests::Moment& moment : captionsOf(courseLessons().at(14))) {
            moment.options.opened = {ClientId{1}};
            const QString text = textOf(sceneOf(ViewKind::Tree, moment));
            QVERIFY2(text.contains("Main thread") && text.contains("Default watcher"), qPrintable(text));
            QVERIFY2(!text.contains(internals), qPrintable(text));
        }
    }

    void aTokenWaitsForItsDetail() {
        tests::Moments captions = captionsOf(courseLessons().at(16));
        const QString problem = textOf(sceneOf(ViewKind::Locks, captions.at(2)));
        QVERIFY2(problem.contains("thinks it's the holder") && !problem.contains("token"), qPrintable(problem));
        QVERIFY(textOf(sceneOf(ViewKind::Locks, captions.at(3))).contains("highest token seen: 1.7"));
        captions.at(2).options.details = {};
        const QString full = textOf(sceneOf(ViewKind::Locks, captions.at(2)));
        QVERIFY2(full.contains("token 1.6") && !full.contains("epoch:counter"), qPrintable(full));
    }

    void anElectedClientHasNeitherCrownNorLatch() {
        const StageScene scene = sceneOf(ViewKind::Locks, captionsOf(courseLessons().at(15)).back());
        QVERIFY2(textOf(scene).contains("LEADS") && !textOf(scene).contains("latch"), qPrintable(textOf(scene)));
        QCOMPARE(std::ranges::count(tests::shapesOf(scene), QStringLiteral("crown"), &Shape::text), 1);
    }

    void theCapViewAddsEurekaAndThenTheTrade() {
        tests::Moments captions = captionsOf(*secondHour().stops().back());
        const QRegularExpression ofExperts(QStringLiteral("lease|self-preservation"));
        for (const tests::Moment& moment : captions) {
            const QString text = textOf(sceneOf(ViewKind::Cap, moment));
            QCOMPARE(text.contains("Eureka"), moment.options.details.has(Detail::Eureka));
            QCOMPARE(text.contains("gives up"), moment.options.details.has(Detail::Scores));
            QVERIFY2(!text.contains(ofExperts), qPrintable(text));
        }
        captions.back().options.details = {};
        const StageScene full = sceneOf(ViewKind::Cap, captions.back());
        for (const char* term : {"eureka", "lease", "preservation", "tolerance"})
            QVERIFY2(full.find({.kind = HitKind::Term, .path = term}), term);
    }

    void theDiscoveryPhaseShowsOnlyTheNewEpoch() {
        const QString text =
            textOf(sceneOf(ViewKind::Election, captionsOf(*courseLessonOf("story-election.lab")).at(8), kPhoneSize));
        QVERIFY2(text.contains("epoch 5") && !text.contains("4.7"), qPrintable(text));
    }

    void aStandaloneServerIsNoLeaderInAnyView() {
        const tests::Moment alone =
            tests::momentAfter("servers 1\nstart S1\nrun 1s\nC1 connect S1\nrun 1s\nC1 create /a\nrun 1s\n");
        const QRegularExpression ofLeader(QStringLiteral(R"(LEADING|Leader S1|S1 leads|FIFO|\bACKs?\b)"));
        for (const ViewKind kind : {ViewKind::Overview, ViewKind::Election, ViewKind::Writes, ViewKind::Logs,
                                    ViewKind::Tree, ViewKind::Locks, ViewKind::Sequence, ViewKind::All}) {
            const StageScene scene = sceneOf(kind, alone);
            QVERIFY2(!textOf(scene).contains(ofLeader), qPrintable(textOf(scene)));
            for (const Shape* shape : tests::shapesOf(scene)) QVERIFY(shape->text != u"crown");
        }
    }

    void aQueueShowsItsOrderOnAPhone() {
        tests::Moment waiting = std::ranges::max(captionsOf(*courseLessonOf("06-one-queue-each.lab")), {},
                                                 [](const tests::Moment& one) { return one.cluster.packets.size(); });
        const auto shownFromOutlet = [&waiting] {
            const StageScene scene = sceneOf(ViewKind::Writes, waiting, kPhoneSize);
            std::map<std::pair<int, double>, std::uint64_t> cells;
            for (const ShapeGroup* cell : thingsOf(scene, HitKind::Packet))
                if (cell->queue != 0 && !cell->shapes.empty())
                    cells[{qRound(cell->bounds.top()), cell->bounds.left()}] = cell->target.sequence;
            std::vector<std::uint64_t> numbers;
            numbers.reserve(cells.size());
            for (const auto& [place, number] : cells) numbers.push_back(number);
            return numbers;
        };
        const std::vector<std::uint64_t> plain = shownFromOutlet();
        QCOMPARE(plain.size(), 6U);
        QVERIFY(std::ranges::is_sorted(plain));
        // With their zxids, the messages are wider, and those at the end of the queue may be only counted.
        waiting.options.details = {};
        const std::vector<std::uint64_t> full = shownFromOutlet();
        QVERIFY(full.size() >= 3 && std::equal(plain.begin(), plain.begin() + 3, full.begin()));
    }
};

QTEST_MAIN(TestPlainViews)
#include "tst_plain_views.moc"
