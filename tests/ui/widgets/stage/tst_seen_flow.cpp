// SPDX-License-Identifier: GPL-3.0-or-later
// What is seen is the answer: the letters that the real window paints, on a desk and on a projector.
#include "engine/script/language/script.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/widgets/shell/documents.h"
#include "ui/words/text/recipe_words.h"

using namespace zab;

namespace {

const std::string kServing =
    "start all\nrun until leader S3\nrun until quiet\nC1 connect S3\nC2 connect S1\nrun until quiet\n";

/// A line for each server and client, with all that is written at it; all else is in the line that begins with "-".
QString writtenIn(const StageScene& scene) {
    QMap<QString, QString> lines;
    for (const ShapeGroup& g : scene.things) {
        const QString who = g.target.client   ? QString("C%1").arg(g.target.client.value)
                            : g.target.server ? QString("S%1").arg(g.target.server.value)
                                              : "-";
        for (const Shape& shape : g.shapes)
            if (shape.kind == ShapeKind::Label) lines[who] = lines.value(who, who) + "|" + shape.text;
    }
    return lines.values().join('\n');
}

QStringList smallerThan(double pixels, const StageScene& scene) {
    QStringList texts;
    for (const ShapeGroup& g : scene.things)
        for (const Shape& shape : g.shapes)
            if (shape.kind == ShapeKind::Label && shape.fontPixels < pixels) texts << shape.text;
    return texts;
}

/// By lesson and question: what a class needs for its prediction, as patterns for writtenIn().
const QMap<QString, QList<QStringList>> kNeeded{
    {"01-first-election", {{"^S1.*DOWN"}, {"^S5.*LEADING"}, {"^S5.*1, needs 3.*/app = hello", "^S4.*1.3"}}},
    {"01-largest-id", {{"^S1.S1.S1.has 1,?.needs 2", "^-.*id.1.2.3"}, {"^S2.*leader", "^S3.*off"}}},
    {"02-newest-history", {{"^S1.*2.2", "^S2.*1.9", "^S3.*2.1"}, {"^S2.*snapshot up to 2.2"}}},
    {"03-round-and-epoch", {{"^-.*round 2", "^-.*zxid.1.2.1.2.1.5"}}},
    {"04-zxid", {{"^S1.*1.5", "^S2.1.5.*leader"}}},
    {"05-majority-of-disks", {{"^S1.*slow disk: 2 s"}, {"^S1.*slow disk: 2 s", "^S3.*slow disk: 2 s"}}},
    {"06-one-queue-each", {{"^-.*FIFO queue", "^S3.*leader"}, {"^-.*FIFO queue.*link cut", "^S1.*no link to S3"}}},
    {"07-fourth-server", {{"^S1.*slow disk: 1 s", "^S2.*slow disk: 1 s"}}},
    {"08-committed-survives", {{"^S1.*create /paid", "^S2.*no link to S3.*no /paid"}}},
    {"09-no-answer",
     {{"^S1.*1.2.*no /pizza", "^S3.*1, needs 2", "^-.*ACK 1.2.*ACK 1.2"},
      {"pizza..one", "^C1.*CONNECTIONLOSS"},
      {"^S2.*create /cola.not committed"}}},
    {"10-two-crowns",
     {{"^S3.*LEADING.*epoch 1", "^S2.*LEADING.*epoch 2"}, {"^S3.*/tea[^/]*not committed", "^S2.*no /tea./milk"}}},
    {"11-old-reads", {{"^S1.*/price = 10", "^S3.*/price = 20", "^-.*COMMIT./price"}, {"^C2.*10"}}},
    {"12-never-back", {{"^C2.*zxid 1.5", "^S1.*zxid 1.4"}, {"^C3.*zxid 1.4"}}},
    {"13-sessions", {{"here.*ephemeral · C1", "^C1.*(to|on) S3"}, {"^C1.*(to|on) S1"}}},
    {"14-watch-once",
     {{"Znodes on S2", "^C2.*watch: C2", "^C2.*/price: got 10"}, {"price..20", "^C2.*/price: got 10.*changed"}}},
    {"15-two-threads", {{"^C1.*last received:./a changed.*busy.*/a changed"}, {"^C1.*/a changed./b changed"}}},
    {"16-lock-chain", {{"^C1.*HOLDS", "^C4.*3 ahead of it"}}},
    {"17-sleeping-holder", {{"^C1.*HOLDS"}, {"^C1.*thinks it's the holder.token 1.6", "highest token seen: 1.7"}}},
    {"18-consistent-or-available",
     {{"^C2.*Agreed list.*Agreed list"}, {"^C2.*No reply.*Possibly old.*shop1:80.shop3:80"}}},
};

}  // namespace

class TestSeenFlow : public WindowFixture {
    Q_OBJECT

private slots:
    void initTestCase() { makeWindow(); }
    void cleanupTestCase() { dropWindow(); }

    void aButtonShowsAndHidesTheThreadsOfAClient() {
        play(kServing);
        shell().show("tree");
        rest();
        for (const std::string button : {"show threads", "hide threads"}) {
            const ShapeGroup* arrow =
                stage().scene().find({.kind = HitKind::Button, .client = ClientId{1}, .path = button});
            QVERIFY(arrow);
            QTest::mouseClick(&stage(), Qt::LeftButton, {}, arrow->bounds.center().toPoint());
            QCOMPARE(writtenIn(stage().scene()).contains("EventThread"), button == "show threads");
        }
    }

    void aStaleReadIsSeenAtClientAndServers() {
        play("show /price\n" + kServing);
        QVERIFY(sees("^S1.*no /price"));
        type({"C1 create /price \"10\"", "run 1s", "link S1-S3 latency 400ms", "C1 set /price \"20\"", "run 30ms",
              "C2 get /price", "run 20ms"});
        QVERIFY(sees("^S1.*/price = 10") && sees("^S3.*/price = 20") && sees("^C2.*read “10”"));
        type({"C2 create /price", "run 3s"});
        QVERIFY(sees("^S1.*/price = 20") && sees("^C2.*NODEEXISTS"));
    }

    void theStageFollowsWhatAPersonAsksFor() {
        play("show C2\n" + kServing + "C1 create /a \"1\"\nC1 create /b \"2\"\nrun 1s\n", "tree");
        QVERIFY(sees("^C2.*EventThread"));
        shell().show("overview");
        QVERIFY(!written().contains("/b = 2"));
        type({"C2 get /a", "run 1s"});
        QVERIFY(sees("^S2.*/a = 1") && sees("^C2.*read “1”"));
        m_window->lens().select(Selection::ofZnode(ServerId{1}, "/b"));
        QVERIFY(sees("^S2.*/b = 2"));
        play(kServing);
        QVERIFY(!written().contains("/b") && !written().contains("EventThread"));
    }

    void theLampsOfAQuorumStayAndASlowDiskIsNotAmongThem() {
        play(kServing + "fsync S1 2s\nC1 create /a\nrun 5s\n", "writes");
        QCOMPARE(named(HitKind::AckLamp, "counted").filter("1.3"),
                 QStringList({"ACK for 1.3 from S2", "ACK for 1.3 from S3"}));
        shell().show("overview");
        QVERIFY(sees("^S1.*slow disk: 2"));
        type({"fsync S1 5ms"});
        QVERIFY(!written().contains("disk"));
    }

    void snapMakesOnlyTheLostEntryVoid() {
        play(
            "as in 3.8.6 ZOOKEEPER-2846\n" + kServing +
                "cut S3\nC1 create /lost\nrun 50ms\ncrash S3\nrun until leader S2\nrun 5s\nC3 connect S2\nrun 1s\nheal all\n",
            "logs");
        const auto voided = [this] { return std::ranges::count(view().servers[2].log, true, &LogCell::voided); };
        QCOMPARE(voided(), 0);
        type({"start S3", "run until S3 FOLLOWING", "run 1s"});
        QCOMPARE(voided(), 1);
        type({"crash S3"});
        QCOMPARE(voided(), 1);
        QVERIFY(sees("^S3.*create /lost.never commits"));
    }

    void whatWasNeverCommittedDoesNotLookApplied() {
        play(kServing + "cut S3\nC1 create /lost\nrun until S3 LOOKING\n", "logs");
        QVERIFY(named(HitKind::LogCell, "").contains("1.3 in S3's log"));
        const auto hasBothForms = [](const ShapeGroup& g) { return g.state.endsWith("prints 1.3 as 0x100000003."); };
        QVERIFY(std::ranges::any_of(stage().scene().things, hasBothForms));
        QCOMPARE(view().servers[2].log.back().look, LogLook::Fsynced);
    }

    void aServerThatNeedsNoLeaderIsNotCalledCutOff() {
        play(kServing + "C1 create /a\nrun until commit\ncut S3\n");
        type({"run until S1 S2 LOOKING"});
        while (view().leader != ServerId{2}) {  // two of three need not join anybody
            QVERIFY(!written().contains("cut off from S3"));
            type({"step event"});
        }
    }

    void aCrashedHolderIsNotNobody() {
        play(kServing + "C1 lock /l\nrun 1s\nC2 lock /l\nrun 1s\nC1 crash\n");
        QCOMPARE(recipeSummary(view().recipes.front()), "C1 is gone, but its znode is still first, 1 waiting");
    }

    void aServerThatCannotJoinSaysWhy() {
        play(kServing + "crash S1\ncut S1-S3\nstart S1\nrun 1s\n");
        QVERIFY(sees("^S1.*cut off from S3"));
        type({"heal all", "run 10s"});
        QVERIFY(!written().contains("cut off"));
    }

    void aCardExplainsACrownWithoutALeader() {
        play("start all\nrun until S3 LEADING\n");
        QVERIFY(sees("^S3.*LEADING.*not serving yet") && !written().contains("no leader"));
    }

    void theStageHonoursTheSizeOfText() {
        play(kServing);
        QVERIFY(!smallerThan(21, stage().scene()).isEmpty());
        stage().setTheme(Theme::light().withTextScale(1.5));
        QCOMPARE(smallerThan(21, stage().scene()), QStringList());
        QVERIFY(sees("^S1.*FOLLOWING.*1\\.2"));
        stage().setTheme(Theme::light().withTextScale(4));  // no room for that: smaller letters, not empty cards
        QVERIFY(sees("^S1.*FOLLOWING.*1\\.2"));
    }

    void theLastRowReadsEveryLesson_data() {
        QTest::addColumn<QString>("lesson");
        QTest::addColumn<QSize>("screen");
        for (const QSize screen : {QSize(1366, 768), QSize(1920, 1080)})
            for (const QString& lesson : QDir(":/lessons").entryList())
                QTest::addRow("%s %d", qPrintable(lesson), screen.height()) << lesson << screen;
    }
    void theLastRowReadsEveryLesson() {
        QFETCH(QString, lesson);
        QFETCH(QSize, screen);
        if (!shell().mode.state().presents) trigger("present");
        m_window->showNormal();
        m_window->resize(screen);
        QVERIFY(m_window->documents().open(":/lessons/" + lesson));
        rest();
        QList<QStringList> needed = kNeeded.value(lesson.chopped(4));
        for (int beat = 0; beat < progress().beats; ++beat) {
            m_window->client().nextBeat();
            rest();
            QCOMPARE(m_window->size(), screen);
            QCOMPARE(smallerThan(screen.height() / 40.0, stage().scene()).join('|'), QString());
            if (progress().asks && !needed.isEmpty())
                for (const QString& pattern : needed.takeFirst()) QVERIFY(sees(pattern));
        }
        QVERIFY(needed.isEmpty());
    }

private:
    void play(const std::string& lines, const char* view = "overview") {
        m_window->documents().open(std::get<Script>(parseScript("servers 3\n" + lines, "seen.lab")));
        m_window->client().playScript();
        shell().show(view);
        rest();
    }
    void type(std::initializer_list<const char*> lines) {
        for (const char* line : lines) {
            const auto statement = std::get<Statement>(parseLine(line, m_window->client().scenario()));
            if (const auto* command = std::get_if<Command>(&statement.what)) m_window->client().execute(*command);
            else m_window->client().runAtOnce(statement);
            rest();
        }
    }
    QString written() const { return writtenIn(stage().scene()); }
    bool sees(const QString& pattern) const {
        const QRegularExpression wanted(pattern, QRegularExpression::MultilineOption);
        const bool seen = QTest::qWaitFor([&] { return written().contains(wanted); }, 200);
        if (!seen) qWarning().noquote() << pattern << "is not in\n" << written();
        return seen;
    }
    QStringList named(HitKind kind, const char* state) const {
        QStringList names;
        for (const ShapeGroup& g : stage().scene().things)
            if (g.target.kind == kind && g.state.startsWith(state)) names << g.name;
        return names;
    }
};

QTEST_MAIN(TestSeenFlow)
#include "tst_seen_flow.moc"
