// SPDX-License-Identifier: GPL-3.0-or-later
// The Election view over random runs: it can be read, and its ballots are the engine's.
#include "engine/simulator/lab/step_ends.h"
#include "tests/ui/views/view_fixture.h"
#include "ui/drawing/theme/server_colors.h"
#include "ui/views/kit/parts.h"
#include "ui/words/text/stage_words.h"

using namespace zab;

class TestElectionView : public ViewFixture {
    Q_OBJECT

    const tests::Moments m_moments = tests::randomMoments();

    static constexpr auto kSettled = "servers 5\nseed 11\nstart all\nrun until quiet\n";

    static QString textAfter(const std::string& script) {
        return textOf(sceneOf(ViewKind::Election, tests::momentAfter(script)));
    }

    static QString partOf(const StageScene& scene, const QString& key) {
        QStringList texts;
        for (const ShapeGroup& thing : scene.things)
            if (thing.key.startsWith(key)) texts << textOf(thing);
        return texts.join(QLatin1Char(' '));
    }
    static QString partOf(const tests::Moment& moment, const QString& key) {
        return partOf(sceneOf(ViewKind::Election, moment), key);
    }
    /// What each press of Next shows after that script.
    static tests::Moments stepsAfter(const std::string& script, StepSize size = StepSize::Normal) {
        tests::OwnPlayer player(tests::scriptOf(script));
        if (!player.play()) qFatal("%s", english(player.problem()).c_str());
        tests::Moments steps;
        while (steps.size() < 24 && player.own.stepForward(size)) {
            tests::Moment& step =
                steps.emplace_back(tests::momentOf(player.own, QStringLiteral("step%1").arg(player.own.step())));
            step.cluster.subject = detailOf(step.cluster.subject, size, step.trace);
        }
        return steps;
    }
    static StageScene sceneAt(const tests::Moments& steps, ElectionStage stage) {
        for (const tests::Moment& step : steps)
            if (step.cluster.subject.isOfElection && step.cluster.subject.election.stage == stage)
                return sceneOf(ViewKind::Election, step);
        return {};
    }

    const std::string m_failover = std::string(kSettled) + "crash S5\n";

private slots:
    void votesNameTheirRoundsOnlyWhereThoseDifferOrAreTheTopic() {
        const auto captionsOf = [](const char* claim) {
            tests::Moments moments;
            tests::addTextsOfFile(moments, QStringLiteral(ZAB_SOURCE_DIR "/resources/claims/%1.lab").arg(claim));
            expectLegible(ViewKind::Election, moments);
            return moments;
        };
        const tests::Moment stale = captionsOf("vote-round").back();
        QCOMPARE(partOf(stale, "vote sent"), "S2 round 2 S3 round 1");
        QCOMPARE(partOf(stale, "handled"), "S3 · round 1: ignored");
        QCOMPARE(partOf(captionsOf("myid-weight").back(), "vote sent"), "S3 S3 S3");
        const tests::Moment clock = captionsOf("clock-per-vote").back();
        QCOMPARE(partOf(clock, "first vote"), "S1 round 1 S2 round 1");
        QCOMPARE(partOf(clock, "vote sent"), "S3 round 1 S3 round 1 S3 round 1");
        QCOMPARE(partOf(captionsOf("vote-looking").back(), "handled"), "LEADING: S2 leads FOLLOWING: S2 leads");
    }

    void aServerThatReturnsIsNotInSyncBeforeItsDiff() {
        tests::OwnPlayer player(
            tests::scriptOf("servers 3\nstart S2 S3\nrun 1s\nstart S1\nrun 1s\ncrash S2\nrun 1s\nstart S2\n"));
        QVERIFY(player.play());
        Lab& lab = player.own;
        int stepsBeforeDiff = 0;
        for (; lab.stepInput() && lab.view().servers[1].planned == SyncMode::None; ++stepsBeforeDiff) {
            const QString picture = textOf(sceneOf(ViewKind::Election, tests::momentOf(lab, "returns")));
            QVERIFY2(picture.count("in sync") <= 2, qPrintable(picture));  // Only S1 and S3 are.
        }
        QVERIFY(stepsBeforeDiff > 5);
    }

    void aHandoverSkipsTheVotesAndKeepsWhatWasApplied() {
        const tests::Moments steps = stepsAfter(
            "servers 3\nset reconfigEnabled yes\nset superDigest \"super:D/InIHSb7yEEbrWz8b9l71RjZJU=\"\nstart all\n"
            "run until quiet\nC1 connect S1\nC1 auth digest \"super:test\"\nrun until quiet\nC1 reconfig remove S3\n");
        const auto newEpoch = std::ranges::find_if(steps, [](const tests::Moment& step) {
            return step.cluster.subject.isOfElection && step.cluster.subject.election.stage == ElectionStage::NewEpoch;
        });
        QVERIFY(newEpoch != steps.end());
        const auto isSkipped = [](const ShapeGroup& thing) { return thing.state.contains("nobody voted"); };
        QCOMPARE(std::ranges::count_if(sceneOf(ViewKind::Election, *newEpoch).things, isSkipped), 5);
        QCOMPARE(newEpoch->cluster.servers.at(1).log.back().look, LogLook::Applied);
    }

    void withGroupsNoPictureCountsServersForAQuorum() {
        const tests::Moment moment = tests::momentAfter(
            "servers 9\ngroup 1 S1 S2 S3\ngroup 2 S4 S5 S6\ngroup 3 S7 S8 S9\nstart all\nrun 2s\n"
            "crash S2 S3 S5 S6\nrun 5s\n");
        for (const ViewKind view : {ViewKind::Election, ViewKind::Overview}) {
            const QString picture = textOf(sceneOf(view, moment));
            QVERIFY2(picture.contains("1/3 groups") && !picture.contains(QRegularExpression("5 of 9|needs 4")),
                     qPrintable(picture));
        }
    }

    void everyStepCanBeRead() {
        tests::Moments moments;
        for (const std::string& script :
             {m_failover, std::string(kSettled) + "partition S1 S2 S3 | S4 S5\n",
              m_failover + "run until quiet\nstart S5\n", std::string("servers 9\nstart all\n")})
            std::ranges::move(stepsAfter(script), std::back_inserter(moments));
        std::ranges::move(stepsAfter("servers S10 S20 S1001\nstart all\n", StepSize::Vote),
                          std::back_inserter(moments));
        expectLegible(ViewKind::Election, moments);
    }

    // S5 starts while the others still report their crashed leader, and then hears their new votes.
    void aTallyCountsOnlyTheBallotsInItsBox() {
        int tallies = 0;
        for (const tests::Moment& step :
             stepsAfter(m_failover + "run until quiet\ncrash S4\nstart S5\n", StepSize::Vote)) {
            const StageScene scene = sceneOf(ViewKind::Election, step);
            const ShapeGroup* tally = scene.find({HitKind::Tally, ServerId{5}});
            const auto said = QRegularExpression("^(S\\d) has (\\d)").match(tally ? textOf(*tally) : QString());
            if (!said.hasMatch()) continue;
            const auto ballots =
                std::ranges::count_if(thingsOf(scene, HitKind::HeardLamp), [&](const ShapeGroup* ballot) {
                    return ballot->target.server == ServerId{5} && textOf(*ballot) == said.captured(1);
                });
            QVERIFY2(said.captured(2).toInt() <= ballots, whereIs(step));
            ++tallies;
        }
        QVERIFY(tallies > 5);
    }

    void aLargerIdThatLostByItsZxidIsNotInTheDecidingColumn() {
        const std::string script =
            std::string(kSettled) + "crash S4\nC1 connect S1\nrun until quiet\ncrash S5\nstart S4\n";
        const QString myIds = partOf(sceneAt(stepsAfter(script), ElectionStage::Quorum), "field 2");
        QVERIFY2(myIds.startsWith("3. myid decides 1 2 3 ") && myIds.endsWith(" beaten"), qPrintable(myIds));
    }

    void equalSpeaksOnlyOfTheRivalsInOneRace() {
        const tests::Moment moment = tests::momentAfter(
            "servers 5\nstart all\nrun until quiet\nC1 connect S5\nrun until quiet\npartition S1 S2 S3 | S4 | S5\n"
            "C1 create /a\nrun 100ms\nforce timeout S5\nforce timeout S1\nforce timeout S3\nrun 3ms\n");
        const QString zxids = partOf(sceneOf(ViewKind::Election, moment), "field 1");
        QVERIFY2(zxids.contains("S1=S3") && zxids.contains("1.2"), qPrintable(zxids));
    }

    void theHighlightedFieldIsTheOneThatTheCaptionNames() {
        // The epoch changes S1's vote, although the id decides between the other two.
        const std::string script =
            "servers 5\nstart all\nrun until quiet\ncrash S1\ncrash S5\nrun until leader S4\nrun until quiet\n"
            "crash S4\nrun to 5.001s\nstart S1\n";
        const StageScene scene = sceneAt(stepsAfter(script), ElectionStage::Compare);
        QVERIFY2(partOf(scene, "field 0").contains("decides"), qPrintable(textOf(scene)));
    }

    void theStripLightsWhatIsHappeningAndTheRowsFollow() {
        using enum ElectionStage;
        const tests::Moments steps = stepsAfter(m_failover);
        for (const auto& [step, lit] :
             {std::pair(Compare, Compare), std::pair(Quorum, Wait), std::pair(NewEpoch, NewEpoch),
              std::pair(Synchronize, Synchronize), std::pair(Serve, Serve)}) {
            const StageScene scene = sceneAt(steps, step);
            QCOMPARE(thingsOf(scene, HitKind::ElectionStage).at(static_cast<int>(lit))->state,
                     "The election is at this step.");
            QCOMPARE(thingsOf(scene, HitKind::HeardLamp).empty(), step > Wait);
        }
        QVERIFY(textOf(sceneAt(steps, Quorum)).contains("waits 200 ms"));
        QCOMPARE(partOf(sceneAt(steps, NewEpoch), "join steps 4"), "S4 itself picks epoch 2");
        QCOMPARE(partOf(sceneAt(steps, Synchronize), "join steps 1"), "S4 epoch 2 gets DIFF");
        QCOMPARE(partOf(sceneAt(steps, Serve), "join steps").count("serving"), 4);
    }

    void aComparisonIsNotMarkedAsSkippedIfTheServerThatJoinsHasMadeOne() {
        // The votes of the last election are still queued for the old leader.
        const tests::Moment moment =
            tests::momentAfter("servers 3\nstart all\nrun until quiet\ncrash S3\nrun 700ms\nstart S3\nrun 6ms\n");
        const StageScene scene = sceneOf(ViewKind::Election, moment);
        const auto skips = [&scene](ElectionStage stage) {
            return thingsOf(scene, HitKind::ElectionStage).at(static_cast<int>(stage))->state.contains("skips");
        };
        QVERIFY(skips(ElectionStage::Wait) && !skips(ElectionStage::Compare));
    }

    void theDecidingFieldIsMarkedAndTheWinningVoteLabeled() {
        const std::string script =
            "servers 3\ndisk S1 S3 accepted 1 current 1 log 1.1-1.6\n"
            "disk S2 accepted 1 current 1 log 1.1-1.7\nstart all\n";
        const StageScene scene = sceneAt(stepsAfter(script), ElectionStage::Compare);
        QCOMPARE(partOf(scene, "field"), "1. epoch equal 1 1 1 2. zxid decides 1.6 1.7 1.6 3. myid unused 1 2 3");
        QVERIFY(partOf(scene, "handled").startsWith("S2 · 1.7"));
        const StageScene byId = sceneAt(stepsAfter("without vote-order\n" + script), ElectionStage::Wait);
        QCOMPARE(partOf(byId, "field"), "1. epoch equal 1 1 1 2. zxid ignored 1.6 1.7 1.6 3. myid decides 1 2 3");
    }

    void aSideComparesOnlyItsOwnServers() {
        const tests::Moment moment =
            tests::momentAfter("servers 5\npartition S1 S2 | S3 S4 S5\nstart S1 S2\nrun 100ms\n");
        QCOMPARE(partOf(moment, "field 2"), "3. myid differs 1 2");
        QVERIFY(partOf(moment, "election remark").endsWith("reaches only 2 of 5 voters, which is no quorum."));
    }

    void theBestCandidateCannotWinWithoutLinksToAQuorum() {
        const tests::Moment moment = tests::momentAfter("servers 5\ncut S1-S3\nstart S1 S2 S3\nrun 100ms\n");
        QCOMPARE(partOf(moment, "election remark"), "S3 is the best candidate, but it has no links to a quorum.");
    }

    void aFollowerThatHasNotNoticedYetShowsWhatItCouldWinWith() {
        const tests::Moment moment =
            tests::momentAfter("servers 5\nstart all\nrun 1s\nlink S4-S5 latency 2s\ncrash S5\nrun 50ms\n");
        QVERIFY(moment.cluster.servers[3].state == ServerState::Following);
        QCOMPARE(partOf(moment, "field 2"), "3. myid decides 1 2 3 4");
    }

    void eachSideHasItsOwnBestCandidate() {
        const tests::Moment moment =
            tests::momentAfter("servers 5\npartition S1 S2 | S3 S4 S5\nstart all\nrun 100ms\n");
        const StageScene scene = sceneOf(ViewKind::Election, moment);
        QList<QColor> best;
        for (const Shape& shape : thingWithKey(scene, keyOf("field", 2))->shapes)
            if (shape.kind == ShapeKind::Rect) best << shape.fill;
        QCOMPARE(best, QList({candidateColor(ServerId{2}, false), candidateColor(ServerId{5}, false)}));
        QCOMPARE(partOf(scene, "tally").count("a quorum"), 3);
    }

    void aCrashedCandidateKeepsItsVotesUntilTheNextRound() {
        const std::string script = m_failover + "run 100ms\ncrash S4\n";
        QCOMPARE(partOf(tests::momentAfter(script), "field 2"), "3. myid differs 1 2 3 4");
        QCOMPARE(partOf(tests::momentAfter(script), "election remark"), "The candidate, S4, is unreachable.");
        const StageScene again = sceneAt(stepsAfter(script), ElectionStage::Compare);
        QCOMPARE(partOf(again, "field 2"), "3. myid decides 1 2 3");
        QVERIFY(textOf(again).contains("round 3") && textOf(again).contains("Vote again"));
    }

    void aFrozenLeaderIsNeverShownToServe() {
        for (const tests::Moment& step : stepsAfter(std::string(kSettled) + "freeze S5\n"))
            QCOMPARE(partOf(step, "join steps 5"), "");
    }

    void aSingleVoteIsComparedByTheServerOfTheStep() {
        int comparisons = 0;
        for (const tests::Moment& step : stepsAfter(m_failover, StepSize::Vote)) {
            const QString remark = partOf(step, "election remark");
            if (!remark.contains("compared")) continue;
            const ServerId server = step.trace.at(step.cluster.subject.event).actor.server();
            QVERIFY2(remark.startsWith(QStringLiteral("S%1 compared").arg(server.value)), qPrintable(remark));
            ++comparisons;
        }
        QVERIFY(comparisons >= 3);
    }

    void anObserverIsNoCandidate() {
        for (const StepSize size : {StepSize::Normal, StepSize::Vote})
            for (const tests::Moment& step : stepsAfter("servers 4\nobservers S4\nstart all\n", size))
                QVERIFY2(!partOf(step, "field 2").contains('4'), whereIs(step));
    }

    void anOpenQuestionHidesWhatDecides() {
        tests::Moments moments;
        tests::addTextsOfFile(moments, QStringLiteral(ZAB_SOURCE_DIR "/resources/lessons/03-round-and-epoch.lab"));
        QVERIFY(partOf(moments.at(0), "field").contains("decides"));
        QVERIFY(!partOf(moments.at(2), "field").contains("decides") &&
                !partOf(moments.at(2), "field").contains("1. epoch"));
    }

    void aBallotThatANewerVoteWillReplaceIsFaded() {
        const StageScene scene = sceneAt(stepsAfter(m_failover), ElectionStage::Compare);
        const auto fillOf = [&scene](int from) {
            return scene.find({HitKind::HeardLamp, ServerId{1}, ServerId{from}})->shapes.front().fill;
        };
        QCOMPARE(fillOf(4), candidateColor(ServerId{4}, false));
        QVERIFY(fillOf(3).lightness() > 220);
    }

    void aDecidedBoxKeepsItsOwnVoteAfterAJumpToANewerRound() {
        for (int seed = 1; seed <= 8; ++seed) {
            const std::string script =
                "servers 5\nseed " + std::to_string(seed) +
                "\nstart all\nrun 1s\ncrash S5\ncrash S4\ncrash S3\ncrash S2\nrun 1s\nstart S2 S3 S4 S5\n";
            const StageScene scene = sceneAt(stepsAfter(script), ElectionStage::Wait);
            for (int id = 1; id <= 5; ++id)
                QVERIFY2(!textOf(*scene.find({HitKind::HeardLamp, ServerId{id}, ServerId{id}})).isEmpty(),
                         script.c_str());
        }
    }

    void everyPictureCanBeRead() { expectLegible(ViewKind::Election, m_moments); }

    void sevenCardsAndAVoteAtACutLinkCoverNothing() {
        tests::Moments moments;
        for (const std::uint64_t seed : {28U, 113U}) tests::addRandomRun(moments, seed);
        expectLegible(ViewKind::Election, moments);
    }

    void everyCaptionOfItsLessonsCanBeRead() {
        tests::Moments moments;
        for (const char* name : {"01-first-election", "01-largest-id", "03-round-and-epoch"})
            tests::addTextsOfFile(moments, QStringLiteral(ZAB_SOURCE_DIR "/resources/lessons/%1.lab").arg(name));
        expectLegible(ViewKind::Election, moments);
    }

    void aServerThatHasNotNoticedShowsNoOldBallots() {
        const tests::Moment moment = tests::momentAfter(std::string(kSettled) + "cut S4-S5\ncrash S5\nrun 5ms\n");
        QCOMPARE(partOf(moment, "standing 4") + partOf(moment, "tally 4"), "follows S5");
    }

    void aNewcomerIsNeverShownToBeatTheLeader() {
        for (int events = 1; events < 30; ++events) {
            const QString text = textAfter(std::string(kSettled) + "crash S5\nrun until quiet\nstart S5\nrun " +
                                           std::to_string(events) + " events\n");
            QVERIFY2(text.contains("S4 has already won") && !text.contains("decides"), qPrintable(text));
        }
    }

    void theDecidingFieldStaysWhenVotesAgree() {
        const QString text = textAfter(
            "servers 3\nseed 4\ndisk S1 accepted 2 current 2 log 1.1-1.3\ndisk S2 S3 accepted 1 current 1 log 1.1-1.5\n"
            "start all\nrun until rule VoteSameCandidate at S1\n");
        QVERIFY2(text.contains("1. epoch decides 2 1 1"), qPrintable(text));
    }

    void theOrderOfTheFieldsIsHiddenUntilTwoVotesMeet() {
        QVERIFY(!textAfter("servers 3\nstart S1\nrun 1s\n").contains("3. myid"));
    }

    void eachVoteInFlightPointsAtItsReceiverInItsCandidatesColor() {
        int votes = 0, chips = 0;
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = sceneOf(ViewKind::Election, moment);
            int labeled = 0;
            for (const ShapeGroup* vote : thingsOf(scene, HitKind::Packet)) {
                const auto packet =
                    std::ranges::find(moment.cluster.packets, vote->target.sequence, &PacketView::sequence);
                if (packet->type != MessageType::Notification) continue;
                const QPointF way = scene.find({HitKind::Server, packet->to.server()})->bounds.center() -
                                    scene.find({HitKind::Server, packet->from.server()})->bounds.center();
                const QPolygonF& shaft = vote->shapes.front().points;
                if (textOf(*vote).isEmpty()) {
                    QVERIFY2(shaft.size() == 4 && QPointF::dotProduct(shaft[2] - shaft[0], way) > 0, whereIs(moment));
                } else if (textOf(*vote) == serverWord(packet->voteLeader, moment.cluster.myIds)) {
                    const VoteView sent{packet->voteLeader, packet->zxid, packet->voteEpoch};
                    QVERIFY2(compareVotes(moment.cluster, sent, serverIn(moment.cluster, packet->to)->vote).firstWins,
                             whereIs(moment));
                    ++chips;
                } else {  // One of the first votes shows its fields in place of an arrowhead.
                    const QString myId = QString::number(moment.cluster.myIds.of(packet->voteLeader));
                    QVERIFY2(++labeled == 1 && textOf(*vote).endsWith("myid " + myId), whereIs(moment));
                }
                if (packet->stale || !serverIn(moment.cluster, packet->from)->votes()) continue;
                QVERIFY2(vote->shapes.front().fill.rgb() == candidateColor(packet->voteLeader, false).rgb(),
                         whereIs(moment));
                ++votes;
            }
        }
        QVERIFY(votes > 0 && chips > 0);
    }

    void aBallotBoxHoldsTheVotesThatItsServerHasHeard() {
        int ballots = 0;
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = sceneOf(ViewKind::Election, moment);
            for (const ShapeGroup* ballot : thingsOf(scene, HitKind::HeardLamp)) {
                const ServerView& server = moment.cluster.servers.at(ballot->target.server.value - 1);
                if (server.state != ServerState::Looking || !server.settled.empty() ||
                    ballot->target.other == server.id)
                    continue;
                const auto heard = std::ranges::find(server.heard, ballot->target.other, &HeardVote::from);
                const QString wanted = heard == server.heard.end()
                                           ? "not received"
                                           : "vote for " + serverWord(heard->vote.leader, moment.cluster.myIds);
                QVERIFY2(ballot->state == wanted, whereIs(moment));
                ++ballots;
            }
            for (const ShapeGroup* tally : thingsOf(scene, HitKind::Tally)) {
                const ServerView& server = moment.cluster.servers.at(tally->target.server.value - 1);
                if (server.state != ServerState::Looking || !server.settled.empty()) continue;
                QVERIFY2(tally->state.contains(QStringLiteral("has %1").arg(server.tally)), whereIs(moment));
            }
        }
        QVERIFY(ballots > 0);
    }
};

QTEST_MAIN(TestElectionView)
#include "engine/simulator/lab/view_voting.h"
#include "tst_election_view.moc"
