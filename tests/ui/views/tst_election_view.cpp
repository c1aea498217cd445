// SPDX-License-Identifier: GPL-3.0-or-later
// The Election view over random runs: it can be read, and its ballots are the engine's.
#include "tests/ui/views/view_fixture.h"
#include "ui/scene/stage_words.h"

using namespace zab;

class TestElectionView : public ViewFixture {
    Q_OBJECT

    const tests::Moments m_moments = tests::randomMoments();

    static constexpr auto kSettled = "servers 5\nseed 11\nstart all\nrun until quiet\n";

    static QString textAfter(const std::string& script) {
        return textOf(sceneOf(ViewKind::Election, tests::momentAfter(script)));
    }

private slots:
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

    void ballotsOfAnEarlierElectionNameTheirRound() {
        const std::string script = std::string(kSettled) + "cut S4-S5\ncrash S5\nrun 5ms\n";
        const StageScene scene = sceneOf(ViewKind::Election, tests::momentAfter(script));
        QVERIFY(textOf(scene).contains("Round 2"));
        QVERIFY(textOf(*scene.find({HitKind::Tally, ServerId{4}})).contains("decided in round 1"));
        QVERIFY(!textAfter(kSettled).contains("decided in round"));
    }

    void aNewcomerIsNeverShownToBeatTheLeader() {
        for (int events = 1; events < 30; ++events) {
            const QString text = textAfter(std::string(kSettled) + "crash S5\nrun until quiet\nstart S5\nrun " +
                                           std::to_string(events) + " events\n");
            QVERIFY2(text.contains("S4 has already won") && !text.contains("better candidate"), qPrintable(text));
        }
    }

    void theDecidingFieldStaysWhenVotesAgree() {
        const QString text = textAfter(
            "servers 3\nseed 4\ndisk S1 accepted 2 current 2 log 1.1-1.3\ndisk S2 S3 accepted 1 current 1 log 1.1-1.5\n"
            "start all\nrun until rule VoteSameCandidate at S1\n");
        QVERIFY2(text.contains("S1 is the better candidate") && text.contains("1. epoch 1 2 decides"),
                 qPrintable(text));
    }

    void theOrderOfTheFieldsIsHiddenUntilTwoVotesMeet() {
        QVERIFY(!textAfter("servers 3\nstart S1\nrun 1s\n").contains("myid"));
    }

    void eachVoteInFlightPointsAtItsReceiverAndNamesItsCandidate() {
        int labels = 0;
        for (const tests::Moment& moment : m_moments) {
            const StageScene scene = sceneOf(ViewKind::Election, moment);
            for (const ShapeGroup* vote : thingsOf(scene, HitKind::Packet)) {
                const auto packet =
                    std::ranges::find(moment.cluster.packets, vote->target.sequence, &PacketView::sequence);
                const QPointF way = scene.find({HitKind::Server, packet->to.server()})->bounds.center() -
                                    scene.find({HitKind::Server, packet->from.server()})->bounds.center();
                const QPolygonF& shaft = vote->shapes.front().points;
                QVERIFY2(QPointF::dotProduct(shaft.back() - shaft.front(), way) > 0, whereIs(moment));
                if (textOf(*vote).isEmpty()) continue;
                QVERIFY2(textOf(*vote).contains(serverWord(packet->voteLeader, moment.cluster.myIds)), whereIs(moment));
                ++labels;
            }
        }
        QVERIFY(labels > 0);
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
                QVERIFY2(tally->state.startsWith(QStringLiteral("%1 for").arg(server.tally)), whereIs(moment));
            }
        }
        QVERIFY(ballots > 0);
    }
};

QTEST_MAIN(TestElectionView)
#include "tst_election_view.moc"
