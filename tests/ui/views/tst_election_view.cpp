// SPDX-License-Identifier: GPL-3.0-or-later
// The Election view over random runs: it can be read, and its ballots are the engine's.
#include "tests/ui/views/view_fixture.h"
#include "ui/scene/stage_words.h"

using namespace zab;

class TestElectionView : public ViewFixture {
    Q_OBJECT

    const tests::Moments m_moments = tests::randomMoments();

private slots:
    void everyPictureCanBeRead() { expectLegible(ViewKind::Election, m_moments); }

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
                const QString wanted =
                    heard == server.heard.end() ? "not heard yet" : "vote for " + serverWord(heard->vote.leader);
                QVERIFY2(ballot->state == wanted, whereIs(moment));
                ++ballots;
            }
            for (const ShapeGroup* tally : thingsOf(scene, HitKind::Tally)) {
                const ServerView& server = moment.cluster.servers.at(tally->target.server.value - 1);
                if (server.state != ServerState::Looking || !server.settled.empty()) continue;
                QVERIFY2(tally->state.startsWith(QStringLiteral("%1 vote").arg(server.tally)), whereIs(moment));
            }
        }
        QVERIFY(ballots > 0);
    }
};

QTEST_MAIN(TestElectionView)
#include "tst_election_view.moc"
