// SPDX-License-Identifier: GPL-3.0-or-later
// The state that Details lists for each kind of thing, in runs that are simple enough to work out by hand.
#include "tests/ui/widgets/controls_fixture.h"

#include <QTextBrowser>

using namespace zab;

class TestDetailsValues : public ControlsFixture {
    Q_OBJECT

    /// Each of `expected` is "name = value", or the title of the page.
    void expect(const Selection& thing, const QStringList& expected) {
        select(thing);
        QStringList listed{details().inspection().title};
        for (const auto& [name, value] : details().inspection().facts) listed << name + " = " + value;
        for (const QString& line : expected)
            QVERIFY2(listed.contains(line), qPrintable(line + " is not in: " + listed.join("; ")));
    }
    Selection packet(MessageType type, int to) const {
        for (const PacketView& one : view().packets)
            if (one.type == type && one.to == ActorId(ServerId{to}))
                return Selection::ofPacket(one.sequence, one.event);
        return {};
    }

private slots:
    /// The sessions are 1.1 and 1.2, and the writes 1.3 to 1.6. The time is 2.5 s.
    void init() {
        openThree("C1 create /a \"x\"\nC1 set /a \"y\"\nC1 set /a \"z\"\nC1 create /a/b ephemeral\nrun 500ms\n",
                  "latency 2ms jitter 0ms\npacket-time 0us\nfsync 5ms jitter 0ms\n");
        trigger("details");
    }
    void cleanup() { dropWindow(); }

    void aWriteWaitsForTwoSlowDisks() {
        perform("copy S1\nfsync S1 700ms jitter 0ms\nfsync S2 900ms jitter 0ms\nC1 create /c\nrun 50ms");
        expect(Selection::ofServer({1}),
               {"FOLLOWING", "Leader = S3", "Serves clients = yes, 1 connected", "Applied up to = 1.6",
                "Logged up to = 1.7", "On disk up to = 1.6", "fsync time = 700 ms", "Backup = up to 1.6",
                "Waiting for fsync (log) = 1", "Waiting to be applied (final) = 0", "Znodes = 6"});
        expect(Selection::ofServer({3}),
               {"LEADING", "Serves clients = yes, 0 connected", "Applied up to = 1.6", "On disk up to = 1.7",
                "Log on disk = 1.1 to 1.7", "Outstanding = 1", "Znodes with pending changes = 2",
                "Waiting for fsync (log) = 0", "Waiting to be checked (prepare) = 0", "Synchronized = S1, S2"});
        expect(Selection::ofProposal({3}, server(3).lastLogged), {"on S3", "Acknowledged by = S3", "Needed = 2"});
        expect(Selection::ofClient({1}), {"client of S1", "Last zxid seen = 1.6", "Pending replies = 1",
                                          "Replies received = 4", "SendThread: outgoing queue = empty",
                                          "SendThread: pending queue = 1: #5 create /c", "SendThread: last xid = 5"});
    }

    void aServerVotesAndThenAcceptsAnEpoch() {
        perform("crash S2\ncrash S3\nrun 1s");
        expect(Selection::ofServer({3}), {"down"});
        expect(Selection::ofServer({1}),
               {"LOOKING, ELECTION", "Serves clients = no", "Round = 2", "Current vote = S1, zxid 1.6, epoch 1",
                "Matching votes = 1 so far, 2 needed"});
        perform("start S2\nrun 100ms");
        expect(Selection::ofServer({1}),
               {"Current vote = S2, zxid 1.6, epoch 1", "Vote from S2 = S2, zxid 1.6, round 2"});
        for (int steps = 0; steps < 100 && server(1).acceptedEpoch == 1; ++steps) perform("run 1 events");
        expect(Selection::ofServer({1}), {"acceptedEpoch = 2", "currentEpoch = 1"});
        perform("freeze S1\nfill S1 dataLogDir");
        expect(Selection::ofServer({1}), {"Process = frozen", "dataLogDir = full: cannot write transactions"});
    }

    void aZnodeHasItsStatAndItsWatches() {
        perform("C1 children /a watch\nC2 get /a watch\nC2 exists /none watch\nC2 children / watch\nrun 100ms");
        expect(Selection::ofZnode({2}, "/a"), {"znode as S2 sees it", "Data = z", "version = 2", "czxid = 1.3",
                                               "mzxid = 1.5", "pzxid = 1.6", "Children = 1", "Watch = on its data"});
        const Event& change = trace().at(details().inspection().event);
        QVERIFY(change.actor == ActorId(ServerId{2}) && details().inspection().operands.contains("1.5"));
        expect(Selection::ofZnode({1}, "/a"), {"Watch = on its children"});
        expect(Selection::ofZnode({1}, "/a/b"),
               {"Data = none", "ephemeralOwner = 0x" + QString::number(client(1).session.value, 16)});
        expect(Selection::ofZnode({3}, "/none"), {"does not exist on S3"});
        expect(Selection::ofClient({2}),
               {"Watches: data = /a", "Watches: exist = /none", "Watches: child = /", "Watches: persistent = none"});
    }

    void aClientIsCutOffAndEnds() {
        perform("cut C1-S2\ncut C2");
        expect(Selection::ofClient({1}), {"Network = cut off from S2"});
        expect(Selection::ofClient({2}), {"Network = cut"});
        perform("C1 close\nC2 crash\nrun 100ms");
        expect(Selection::ofClient({1}), {"client, closed"});
        expect(Selection::ofClient({2}), {"client, crashed"});
    }

    void aLinkHasADirectionAndPackets() {
        perform(
            "link S1-S2 latency 30ms jitter 4ms loss 5% duplicate 2%\n"
            "cut S1-S2 one-way\ncut S3-S2 one-way\nC1 create /c\nrun 5ms");
        expect(Selection::ofLink({2}, {1}),
               {"link, cut one way", "Cut = S1 → S2", "Quorum connection = no", "Latency = 30 ms", "Jitter = 4 ms",
                "Loss = 5%", "Duplicates = 2%", "Packets in flight = 0"});
        expect(Selection::ofLink({2}, {3}), {"Cut = S3 → S2"});
        expect(Selection::ofLink({1}, {3}), {"link", "Quorum connection = yes", "Packets in flight = 1"});
        expect(packet(MessageType::Proposal, 1),
               {"S3 → S1", "Where = in flight", "Arrives = 2.506000 s", "zxid = 1.7"});
        expect(packet(MessageType::Proposal, 2), {"S3 → S2", "Where = held: the link is cut"});
    }

    void aWaiterNamesWhomItWaitsFor() {
        perform("C1 lock /l\nrun 200ms\nC2 lock /l\nC1 use /l\nrun 200ms");
        const std::vector<RecipePartView> parts = view().recipes.at(0).parts;
        expect(Selection::ofRecipePart({2}, "/l"),
               {"Number = 1", "Waiting for = C1", QString::fromStdString("Znode = " + parts.at(1).znode),
                QString::fromStdString("Watches = " + parts.at(0).znode),
                QString::fromStdString("Resource = highest token " + toString(parts.at(0).token) +
                                       "; writes: 1 accepted, 0 rejected")});
    }

    void eachFoldOpensAndCloses() {
        select(Selection::ofServer({1}));
        auto& page = *details().findChild<QTextBrowser*>();
        for (const auto& [link, words] : {std::pair("fold:state", "Applied up to\n1.6"),
                                          {"fold:events", "Caused by"},
                                          {"fold:source", "How ZooKeeper works, §"}})
            for (const bool isOpen : {true, false}) {
                QVERIFY2(page.toHtml().contains(link), link);
                emit page.anchorClicked(QUrl(link));
                QCOMPARE(page.toPlainText().contains(words), isOpen);
            }
        const Inspection shown = details().inspection();
        QVERIFY(!shown.causes.empty() && shown.causes.back().event == trace().at(shown.event).cause);
        emit page.anchorClicked(QUrl(QString("event:%1").arg(shown.event)));
        QCOMPARE(selection(), Selection::ofEvent(shown.event));
        QTest::mouseClick(&control<QAbstractButton>("Close"), Qt::LeftButton);
        rest();
        QVERIFY(!details().isVisible());
    }
};

QTEST_MAIN(TestDetailsValues)
#include "tst_details_values.moc"
