// SPDX-License-Identifier: GPL-3.0-or-later
// The Sequence view: it tells an experiment in order, every arrow is a packet of the run, and it can be read.
#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/explain/story.h"
#include "engine/zookeeper/zab/rules.h"
#include "tests/ui/views/view_fixture.h"
#include "ui/drawing/scene/run_chart.h"
#include "ui/views/sequence/sequence_controls.h"
#include "ui/views/sequence/sequence_layout.h"
#include "ui/views/sequence/sequence_story.h"
#include "ui/views/sequence/sequence_view.h"

using namespace zab;

class TestSequenceView : public ViewFixture {
    Q_OBJECT

    const std::string m_start = "servers 5\nseed 9\nstart all\nrun 1s\nC1 connect S2\nrun 1s\n";
    const std::string m_earlier =
        "C2-C5 connect S3\nrun 1s\nC3 lock /old\nrun 1s\nC4 lock /old\nrun 1s\n"
        "crash S1\nrun 3s\nstart S1\nrun 3s\n";
    const tests::Moments m_moments = tests::randomMoments();

    /// The labels of the columns, from left to right.
    static QString toldIn(const StageScene& scene) {
        QStringList labels;
        for (const ShapeGroup* part : thingsOf(scene, HitKind::Moment))
            if (!repeatsSequenceLabel(part->target) && !part->name.endsWith(" later") &&
                !part->name.endsWith(" on disk"))
                labels << part->name;
        return labels.join(" | ");
    }

    QString toldAfter(const std::string& steps, QSize size = {2600, 520}) const {
        return toldIn(sceneOf(ViewKind::Sequence, tests::momentAfter(m_start + steps), size));
    }

    static bool isInOrder(const QString& told, const QStringList& parts) {
        qsizetype from = 0;
        for (const QString& part : parts) {
            from = told.indexOf(part, from);
            if (from < 0) return false;
            from += part.size();
        }
        return true;
    }

    static SequenceStory storyAt(const tests::Moment& moment) {
        return sequenceStoryOf({moment.cluster, moment.trace, moment.options});
    }

    static std::vector<EventId> eventsOf(const SequenceColumn& column) {
        std::vector<EventId> events;
        if (column.kind == SequenceColumn::Kind::Line) events.push_back(column.first);
        for (const SequenceArrow& arrow : column.arrows) events.push_back(arrow.event);
        for (const SequenceMark& mark : column.marks) events.push_back(mark.event);
        return events;
    }

    static bool hasLaneAt(const StageScene& scene, QPointF point) {
        for (const ShapeGroup& thing : scene.things)
            for (const Shape& shape : thing.shapes)
                if (thing.isBackdrop && thing.key.isEmpty() && shape.extent().adjusted(-1, -1, 1, 1).contains(point))
                    return true;
        return false;
    }

    static QString nameOf(RuleId rule) { return QString::fromUtf8(ruleInfo(rule).id); }
    static bool isToldInStories(RuleId rule) {
        Event decision;
        decision.rule = rule;
        decision.actor = ServerId{1};
        return isTurningPoint(decision);
    }

    /// By a mark, a message or a new band that its actor gets from the same input.
    static bool isDrawn(const Event& e, const tests::Moment& moment) {
        const SequenceStory story = storyAt(moment);
        const auto follows = [&](EventId id) {
            const Event* other = id >= e.id ? moment.trace.find(id) : nullptr;
            return other && other->time == e.time && other->actor == e.actor;
        };
        const auto hasIt = [&](const SequenceColumn& column) { return std::ranges::any_of(eventsOf(column), follows); };
        const auto beginsWithIt = [&](const LaneBand& band) { return follows(band.from.events - 1); };
        return std::ranges::any_of(story.columns, hasIt) || std::ranges::any_of(story.bands.of(e.actor), beginsWithIt);
    }

    /// The view leaves out bystanders, traffic, and a lookup that fails once more.
    static bool isOfExperiment(const Event& e, const tests::Moment& moment) {
        const ExperimentOutline& experiment = moment.cluster.experiment;
        if (e.rule == RuleId::SessionsRestarted &&
            (experiment.participants.clients.empty() || fields::all(e).front() == 0))
            return false;
        if (e.kind == EventKind::LookupRefused && moment.trace.newest({{e.kind}, e.actor, e.id})) return false;
        const ClientId client = e.actor.isClient() ? e.actor.client() : e.peer.client();
        const std::string& text = moment.trace.text(e.text);
        return e.id >= experiment.first && !moment.cluster.traffic.first &&
               (!client || experiment.participants.has(client)) &&
               (!text.starts_with('/') || experiment.participants.has(text));
    }

    /// A waiter gets its mark once its watch is set, which is one round trip after it has decided to wait.
    static Event eventThatShows(const Event& e, const Trace& trace) {
        for (EventId id = e.id; e.rule == RuleId::LockWatchesPredecessor && id < trace.size(); ++id)
            if (trace.at(id).kind == EventKind::RecipeWaits && trace.at(id).actor == e.actor) return trace.at(id);
        return e;
    }

    /// Looks at the first time that each rule of the stories fires in the file, because the view leaves out retries.
    static void lookForTurningRules(const QFileInfo& info, std::map<RuleId, int>& seen, QStringList& faults) {
        constexpr int kEnoughTimes = 8;
        QFile file(info.filePath());
        QVERIFY(file.open(QIODevice::ReadOnly));
        tests::OwnPlayer player(tests::scriptOf(file.readAll().toStdString()));
        player.play();
        const Trace whole = player.own.trace();
        std::set<RuleId> tried;
        for (EventId id = 0; id < whole.size(); ++id) {
            const Event& e = whole.at(id);
            if (e.rule == RuleId::None || !isTurningPoint(e) || !isToldInStories(e.rule)) continue;
            if (seen[e.rule] >= kEnoughTimes || !tried.insert(e.rule).second) continue;
            const Event& shown = eventThatShows(e, whole);
            player.seek(Instant{shown.time, Instant::kAll});
            const tests::Moment moment = tests::momentOf(player.own, "rule");
            if (!isOfExperiment(e, moment)) continue;
            ++seen[e.rule];
            if (!isDrawn(shown, moment)) faults << nameOf(e.rule) + " is not drawn in " + info.fileName();
        }
    }

private slots:
    void aWriteGoesToTheLeaderAndBack() {
        QCOMPARE(toldAfter("C1 create /a \"x\"\nrun 1s\n"),
                 "connected | create /a \"x\" | forward | PROPOSAL 1.2 | ACK 1.2 | 1.2 committed | COMMIT 1.2 | OK");
    }

    void aShortStoryHasNoElectionAfterItsSynchronization() {
        const SequenceStory story = storyAt(
            tests::momentAfter(m_start + "crash S3\nC1 create /a\nrun 1s\ncrash S4 S5\nrun 3s\nstart S3\nrun 3s\n"));
        const std::vector<SequenceColumn> columns = toldColumnsOf(story, SequenceDepth::Outline, 0);
        const auto sync =
            std::ranges::find(columns, SequenceColumn::Chapter::Synchronization, &SequenceColumn::chapter);
        QVERIFY(sync != columns.end());
        QCOMPARE(std::ranges::count(sync, columns.end(), SequenceColumn::Chapter::Election, &SequenceColumn::chapter),
                 0);
    }

    void aReadTellsItsValueAndAWatchItsEvent() {
        const QString told = toldAfter("C1 create /a \"x\"\nrun 1s\nC1 get /a watch\nrun 1s\nC1 delete /a\nrun 1s\n");
        QVERIFY2(told.contains("getData(/a) + watch | \"x\" | delete /a") && told.contains("NodeDeleted /a"),
                 qPrintable(told));
    }

    void aWriteThatOneFollowerHasSurvivesItsLeader() {
        const std::string steps =
            "link S5 latency 3ms\nlink S1-S5 latency 1ms\nC1 create /a\nrun until S1 logged 1.2\ncrash S5 drop-queued\nrun 3s\n";
        QCOMPARE(
            toldAfter(steps),
            "link S5 changed | link S1–S5 changed | create /a | forward | PROPOSAL 1.2 (3 of 4 lost) | crashed | vote S1 · 1.2 | CONNECTIONLOSS | elected | "
            "DIFF up to 1.2 | ACK NEWLEADER | leads epoch 2, commits 1.2 | restarts session timeouts | starts serving | reconnected");
    }

    void aWriteThatNoFollowerHasDoesNot() {
        const QString told = toldAfter("C1 create /a\nrun until S5 logged 1.2\ncrash S5 drop-queued\nrun 3s\n");
        QVERIFY2(told.contains("PROPOSAL 1.2 (lost)") && told.contains("leads epoch 2, without 1.2"), qPrintable(told));
    }

    void aPacketThatWasHeldArrivesAfterTheRepair() {
        const QString told = toldAfter("cut S1-S5\nC1 create /a\nrun 1s\nheal all\nrun 3s\n");
        QVERIFY2(
            told.contains("PROPOSAL 1.2 (1 of 4 held)") && told.indexOf("PROPOSAL 1.2, late") > told.indexOf("healed"),
            qPrintable(told));
    }

    void theSetUpIsSummedUpUntilOneScrolls() {
        tests::Moment moment = tests::momentAfter(m_start + "C1 create /a\nrun 1s\ncrash S1\nrun 1s\n");
        const StageScene scene = sceneOf(ViewKind::Sequence, moment);
        QCOMPARE(toldIn(scene), "create /a: OK | crashed");
        moment.options.sequenceStart = thingsOf(scene, HitKind::Scroll).at(0)->target.event;
        QVERIFY(toldIn(sceneOf(ViewKind::Sequence, moment)).contains("1.2 committed | COMMIT 1.2 | OK"));
    }

    void aLongExperimentKeepsItsActionsAndItsOutcome() {
        const QString told =
            toldAfter("C2 connect S5\nrun 1s\npartition S1 S2 S3 | S4 S5\nC2 create /p\nrun 14s\nheal all\nrun 15s\n",
                      {1366, 520});
        QVERIFY2(told.startsWith("partition") && told.contains("PROPOSAL 1.3 (3 of 4 lost)") &&
                     told.contains("without 1.3") && told.contains("TRUNC to 1.2") && !told.contains("late"),
                 qPrintable(told));
    }

    void anExpiryNamesTheEphemeralZnodesThatItDeletes() {
        const QString told =
            toldAfter("C1 create /e ephemeral\nC1 create /f ephemeral\nC1 delete /f\nrun 1s\nC1 crash\nrun 40s\n");
        QVERIFY2(told.endsWith("C1's session expires: /e deleted"), qPrintable(told));
    }

    void repeatsAreFoldedAndTrafficIsLeftOut() {
        std::string reads;
        for (int i = 0; i < 6; ++i) reads += "C1 get /zookeeper\nrun 10ms\n";
        QCOMPARE(toldAfter(reads), "connected | getData(/zookeeper) | no data | 5 more times");
        const QString busy = toldAfter("traffic on\nrun 5s\ncrash S5\nrun 8s\n");
        QVERIFY2(busy.contains("elected") && !busy.contains("PROPOSAL") && !busy.contains("job-lock"),
                 qPrintable(busy));
    }

    void undisturbedTrafficShowsOneOfItsWrites() {
        for (const char* time : {"5s", "61s"}) {
            const QString told = toldAfter(std::string("traffic on\nrun ") + time + '\n', kUsualSize);
            QVERIFY2(isInOrder(told, {"setData(/config)", "PROPOSAL", "ACK", "committed", "OK"}), qPrintable(told));
            QCOMPARE(told.count("setData"), 1);
        }
        const QString own = toldAfter("traffic on\nrun 1s\nC1 create /a\nrun 4s\n");
        QVERIFY2(own.contains("create /a") && !own.contains("/config"), qPrintable(own));
    }

    void otherClientsThatReconnectAreNoRepeat() {
        const QString told = toldAfter("C2 connect S2\nC3 connect S2\nC4 connect S2\nrun 1s\ncrash S5\nrun 9s\n");
        QVERIFY2(told.contains("reconnected") && !told.contains("more times"), qPrintable(told));
    }

    void aFileShrinksWhatAWindowScrolls() {
        tests::Moment moment = tests::momentAfter(
            m_start +
            "C1 create /a\nrun 8ms\ncrash S5\nrun 100ms\ncrash S4\nrun 3s\nstart S4 S5\nC1 create /b\nC1 create /c\nC1 set /b \"1\"\nrun 3s\n");
        const StageScene window = sceneOf(ViewKind::Sequence, moment, {640, 520});
        QVERIFY(isSequenceCutOff(window) && textOf(window).contains("not shown"));
        moment.options.isFile = true;
        const StageScene file = sceneOf(ViewKind::Sequence, moment, {640, 520});
        QVERIFY2(!isSequenceCutOff(file) && toldIn(file).startsWith("create /a"), qPrintable(toldIn(file)));
    }

    void everyArrowThatArrivesIsAPacketThatArrived() {
        int arrows = 0;
        for (const tests::Moment& moment : m_moments)
            for (const SequenceColumn& column : sequenceStoryOf({moment.cluster, moment.trace, moment.options}).columns)
                for (const SequenceArrow& arrow : column.arrows) {
                    if (arrow.fate != SequenceArrow::Fate::Arrived) continue;
                    const auto isIt = [&](const Event& e) { return e.peer == arrow.from && e.time >= column.from; };
                    QVERIFY2(moment.trace.newest({{EventKind::PacketDelivered}, arrow.to, column.last + 1}, isIt),
                             whereIs(moment) + ' ' + column.label.toUtf8());
                    ++arrows;
                }
        QVERIFY(arrows > 500);
    }

    void eachExperimentIsToldInOrder_data() {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<QStringList>("parts");
        QTest::newRow("a race") << "C1 create /x;C2 create /x;run 1s"
                                << QStringList{"create /x", "create /x", "PROPOSAL", "NODEEXISTS"};
        QTest::newRow("all off and on") << "C1 create /e ephemeral;run 1s;crash all;run 1s;start all;run 6s"
                                        << QStringList{"create(/e)", "crashed", "started", "leads epoch 2",
                                                       "reconnected"};
        QTest::newRow("a waiter crashes")
            << "C1 lock /l;run 1s;C2 lock /l;run 1s;C5 lock /l;run 1s;C2 crash;run 40s"
            << QStringList{"behind C2", "crashed", "C2's session expires", "NodeDeleted", "looks again", "behind C1"};
        QTest::newRow("a watcher at the leader")
            << "C6 connect S5;C1 create /e ephemeral;run 1s;C6 get /e watch;run 1s;C1 close;run 1s"
            << QStringList{"closes its session", "C1's session ends: /e deleted", "NodeDeleted /e"};
        QTest::newRow("a full disk") << "fill S4;C1 create /a;run 3s"
                                     << QStringList{"S4's disk full", "cannot write its log"};
        QTest::newRow("a stale read") << R"(C1 create /a "1";run 1s;cut S2;C2 set /a "2";run 100ms;C1 get /a;run 100ms)"
                                      << QStringList{"S2 cut off", "getData(/a)", R"("1" (stale))"};
        QTest::newRow("a real client")
            << "on create /r lose reply;C201 opens S1 from \"127.0.0.1:1\" timeout 4000;run 1s;"
               "C201 sends 1 create /r ephemeral;run 9s"
            << QStringList{"create /r", "OK (lost)", "reply lost", "C201's session expires: /r deleted"};
    }

    void eachExperimentIsToldInOrder() {
        QFETCH(QString, steps);
        QFETCH(const QStringList, parts);
        const QString told = toldAfter(m_earlier + steps.replace(';', '\n').toStdString() + '\n');
        QVERIFY2(isInOrder(told, parts) && !told.contains("/old"), qPrintable(told));
    }

    void anExperimentOfManyEventsKeepsItsBeginningAndItsActions() {
        const QString told = toldAfter("fill S4\nC1 create /a\nrun 5s\nfsync S1 1ms\nrun 20s\n", {4000, 520});
        QVERIFY2(isInOrder(told, {"S4's disk full", "create /a", "S1's disk: 1 ms", "steps left out"}),
                 qPrintable(told));
    }

    void aBystanderAppearsWhenItsLockChangesHands() {
        const QString told = toldAfter(m_earlier + "partition S3 C3 | S1 S2 S4 S5\nrun 60s\n");
        QVERIFY2(isInOrder(told, {"C3's session expires", "holds /old"}) && !told.contains("unsure"), qPrintable(told));
    }

    void lookupsAreToldWhenTheirOutcomeChanges() {
        const tests::Moment moment = tests::momentAfter(
            "eureka\n" + m_start +
            "C2 connect S5\nC2 provide /services/shop \"a:80\"\nrun 70s\nC1 lookup /services/shop every 1s\nrun 3s\n"
            "partition S1 S2 C1 | S3 S4 S5 C2\nrun 20s\n");
        const QString told = toldIn(sceneOf(ViewKind::Sequence, moment));
        QVERIFY2(told.count("Eureka: old list") == 1 && told.count("ZooKeeper: no reply") == 1, qPrintable(told));
    }

    void aFaultOfAnEarlierExperimentStaysOnItsLaneUntilItIsRepaired() {
        const std::string lies = "fsync S2 lies\nrun 1s\n", next = "C1 crash\nrun 1s\n";
        QCOMPARE(toldAfter(lies + next), "earlier: S2's disk lies | crashed");
        QCOMPARE(toldAfter(lies + "fsync S2 honest\nrun 1s\n" + next), "crashed");
    }

    void theChartDoesNotClaimThatWritesResumeAtAHeal() {
        const auto labelAfter = [](const std::string& faults) {
            const tests::Moment moment = tests::momentAfter("servers 3\nstart all\nrun 1s\n" + faults + "run 5s\n");
            return chartMarksOf(moment.cluster, moment.trace, 0, 20).outages.at(0).text.simplified();
        };
        QCOMPARE(labelAfter("cut S3\nrun 4s\nheal all\n"), "no working leader for 4 s");
        QVERIFY(labelAfter("crash S3\n").startsWith("writes stopped for "));
    }

    void aRepairIsOneInTheChartToo() {
        for (const std::string steps : {"fsync S2 lies\nrun 1s\nfsync S2 honest\n", "refuse S2\nrun 1s\naccept S2\n",
                                        "fsync S1 1s\nrun 1s\nfsync S1 1ms\n"}) {
            const tests::Moment moment = tests::momentAfter(m_start + steps);
            const auto marks = chartMarksOf(moment.cluster, moment.trace, 0, 10).faults;
            QVERIFY(marks.size() == 2 && marks.front().isRepair && !marks.back().isRepair);
            std::vector<SequenceColumn> actions = storyAt(moment).columns;
            std::erase_if(actions, [](const SequenceColumn& column) { return !column.isAction(); });
            QCOMPARE(actions.size(), 2U);
            QVERIFY(actions.front().role == SequenceColumn::Role::Fault &&
                    actions.back().role == SequenceColumn::Role::Repair);
            QCOMPARE(actions.back().label, marks.front().text);
        }
    }

    void nothingIsDrawnBeforeItsCauseOrItsExperiment() {
        int pairs = 0;
        for (const tests::Moment& moment : m_moments) {
            const Theme theme = Theme::light();
            const Canvas canvas(theme, kUsualSize, false);
            const Roster roster =
                rosterOf(canvas, {moment.cluster, moment.trace, moment.options}, {{}, canvas.size()}, true);
            std::vector<SequenceColumn> columns = storyAt(moment).columns;
            std::erase_if(columns,
                          [](const auto& column) { return column.role == SequenceColumn::Role::EarlierFault; });
            const std::vector<PlacedColumn> placed = placeColumns(canvas, roster, columns, {});
            std::map<EventId, const PlacedColumn*> places;
            for (const PlacedColumn& one : placed)
                for (const EventId event : eventsOf(*one.column)) places.try_emplace(event, &one);
            for (const auto& [event, place] : places) {
                QVERIFY2(event >= moment.cluster.experiment.first, whereIs(moment));
                for (const EventId cause : moment.trace.causes(event)) {
                    if (cause == event || !places.contains(cause)) continue;
                    QVERIFY2(places.at(cause)->end() < place->start(), whereIs(moment) + ' ' + place->words.toUtf8());
                    ++pairs;
                }
            }
        }
        QVERIFY(pairs > 500);
    }

    void everyArrowAndMarkHasALaneAndNoLabelCoversAnArrow() {
        for (const tests::Moment& moment : m_moments)
            for (const QSize size : {kUsualSize, QSize(670, 270)}) {
                const StageScene scene = sceneOf(ViewKind::Sequence, moment, size);
                const std::vector<const ShapeGroup*> parts = thingsOf(scene, HitKind::Moment);
                for (const ShapeGroup* part : parts) {
                    if (part->target.sequence < 8) continue;
                    const QByteArray where = whereIs(moment) + ' ' + part->name.toUtf8();
                    QVERIFY2(hasLaneAt(scene, part->path.isEmpty() ? part->bounds.center() : part->path.front()),
                             where);
                    for (int i = 0; i <= 20 && !part->path.isEmpty(); ++i) {
                        const QPointF point = QLineF(part->path.front(), part->path.back()).pointAt(i / 20.0);
                        const auto covers = [point](const ShapeGroup* label) {
                            return label->target.sequence < 8 && label->bounds.contains(point);
                        };
                        QVERIFY2(std::ranges::none_of(parts, covers), where);
                    }
                }
            }
    }

    void theLaneOfAConnectedClientEndsSolid() {
        for (const tests::Moment& moment : m_moments) {
            const SequenceStory story = storyAt(moment);
            for (const ClientView& client : moment.cluster.clients)
                QVERIFY2(!client.connected || story.bands.lastBand(client.id).state == LaneBand::State::Connected,
                         whereIs(moment));
        }
    }

    void thePictureHasWhatTheStoryOfAClientTells() {
        int lines = 0;
        for (const char* steps : {"C1 lock /l\nrun 1s\ncrash S5\nrun 5s\n", "C1 create /a\nrun 5ms\ncrash S2\nrun 5s\n",
                                  "C1 exists /a watch\nrun 1s\ncrash S2\nC2 create /a\nrun 5s\n",
                                  "C2 lock /l\nrun 1s\nC1 lock /l\nrun 1s\nC2 crash\nrun 40s\n",
                                  "C1 lock /l\nrun 1s\nfreeze C1\nrun 40s\nthaw C1\nrun 5s\n"}) {
            tests::OwnPlayer player(tests::scriptOf(m_start + m_earlier + steps));
            QVERIFY(player.play());
            const SequenceStory story = storyAt(tests::momentOf(player.own, "story"));
            for (const StoryLine& line : storyOf(player.own, {.kind = Subject::Kind::Client, .actor = ClientId{1}})) {
                const Event& e = player.own.trace().at(line.fact.event);
                // The picture may have the packet or the commit that goes with a decision.
                const auto hasIt = [&](const SequenceColumn& column) {
                    return column.from - msec(20) <= e.time && e.time <= column.to + msec(20) &&
                           (column.isAction() || std::ranges::count(column.lanes(), e.actor) > 0);
                };
                const auto beginsThen = [&e](const LaneBand& band) { return band.from.time == e.time; };
                QVERIFY2(std::ranges::any_of(story.columns, hasIt) ||
                             std::ranges::any_of(story.bands.of(e.actor), beginsThen),
                         toJson(e, player.own.trace()).c_str());
                ++lines;
            }
        }
        QVERIFY(lines > 15);
    }

    void theMarksAndTheStoriesAgreeOnTheTurningPoints() {
        std::map<RuleId, int> seen;
        QStringList faults;
        for (const char* folder : {"tests/engine/zookeeper/zab/rules", "resources/scenarios", "resources/exhibits",
                                   "resources/lessons", "tests/engine/script/scenarios/histories"})
            for (const QFileInfo& info : QDir(QStringLiteral(ZAB_SOURCE_DIR "/") + folder).entryInfoList({"*.lab"}))
                lookForTurningRules(info, seen, faults);
        for (int i = 1; i < static_cast<int>(RuleId::Count_); ++i) {
            const auto rule = static_cast<RuleId>(i);
            if (hasSequenceMark(rule) && !isToldInStories(rule)) faults << nameOf(rule) + " has a mark, but no story";
            if (isToldInStories(rule) && !hasSequenceMark(rule) && seen[rule] == 0)
                faults << nameOf(rule) + " has no mark, and no script shows how else it is drawn";
        }
        for (const QString& fault : faults) qWarning("%s", qPrintable(fault));
        QCOMPARE(faults.size(), 0);
    }

    void aBystanderThatReconnectsHasAGapInItsLane() {
        const tests::Moment moment = tests::momentAfter(m_start + m_earlier + "crash S2\nrun 3s\n");
        const StageScene scene = sceneOf(ViewKind::Sequence, moment);
        QVERIFY(!moment.cluster.experiment.participants.has(ClientId{1}) && !toldIn(scene).contains("reconnected"));
        const ShapeGroup* row = scene.find({.kind = HitKind::Client, .client = ClientId{1}});
        QVERIFY(row);
        QStringList bands;
        for (const ShapeGroup& thing : scene.things)
            for (const Shape& shape : thing.shapes)
                if (thing.isBackdrop && thing.key.isEmpty() && shape.extent().width() > 16 &&
                    std::abs(shape.extent().center().y() - row->bounds.center().y()) < 2)
                    bands << (shape.dash.isEmpty() ? "solid" : "dashed");
        QCOMPARE(bands.join(' '), "solid dashed solid");
    }

    void aCrowdWithoutLanesWaitsInAFewColumns() {
        const tests::Moment moment = tests::momentAfter(m_start + "C2-C200 connect\nrun 1s\nC1-C200 lock /l\nrun 1s\n");
        const Theme theme = Theme::light();
        const Canvas canvas(theme, kUsualSize, false);
        const ViewInput in{moment.cluster, moment.trace, moment.options};
        const Roster roster = rosterOf(canvas, in, {{}, canvas.size()}, true);
        const SequenceStory story = sequenceStoryOf(in, &roster);
        QVERIFY2(story.columns.size() < 30, QByteArray::number(story.columns.size()));
        QVERIFY(std::ranges::any_of(story.columns, [](const SequenceColumn& column) {
            return column.label == "waiting for /l" && column.marks.size() > 16;
        }));
    }

    void theLanesOfAPhoneShowTheNewestStep() {
        const Theme theme = Theme::light();
        for (const tests::Moment& moment : m_moments) {
            Canvas canvas(theme, kUsualSize, true);
            const ViewInput in{moment.cluster, moment.trace, moment.options};
            const Roster roster = rosterOf(canvas, in, {0.5, 0.5, 36, 28}, true);
            drawSequence(canvas, in, roster);
            const StageScene scene = canvas.finish();
            QVERIFY2(tests::faultsOf(scene, theme).isEmpty(), whereIs(moment));
            for (const ShapeGroup* button : thingsOf(scene, HitKind::Scroll))
                QVERIFY2(button->target.sequence == 0, whereIs(moment));
        }
    }

    void unsentWritesAroundAReadGetTheirOwnBands() {
        tests::Moments moments;
        tests::addRandomRun(moments, 143);
        expectLegible(ViewKind::Sequence, moments);
    }

    void everyPictureCanBeRead() { expectLegible(ViewKind::Sequence, m_moments); }
};

QTEST_MAIN(TestSequenceView)
#include "tst_sequence_view.moc"
