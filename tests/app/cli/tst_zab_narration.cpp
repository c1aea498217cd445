// SPDX-License-Identifier: GPL-3.0-or-later
// What the narration of an exported run tells, and what it may leave out.
#include "tests/app/cli/export_fixture.h"

using namespace zab;
using namespace zab::tests;

class TestZabNarration : public ExportFixture {
    Q_OBJECT

private slots:
    void thePresentClassStandsBeforeAnEarlierOne() {
        const auto future = [](const char* head, const char* title) {
            return QStringLiteral("future %1\ntitle \"%2\"\nservers 3\nsay \"Text.\"\n").arg(head, title);
        };
        const QString now = future("1\n bookmark 0s after 0 \"Tuesday\"", "B"),
                      before = future("2\n lesson\n bookmark 0s after 0 \"Monday\"", "B");
        const auto outline = [&](const QString& futures) {
            const QString text = exported(fileWith(m_folder, ("version 3\n" + futures + "end\n").toUtf8()), "markdown");
            return text.split('\n').filter(QRegularExpression("^[#>]"));
        };
        QCOMPARE(outline(now + before), (QStringList{"# B", "> Tuesday", "## Earlier class: B", "> Monday"}));
        QCOMPARE(outline(now + future("2\n lesson\n kept", "A")),
                 (QStringList{"# A lecture with 2 lessons", "## A", "## B", "> Tuesday"}));
    }

    void anEarlierLessonIsToldWhereItIsAllThatIsLeft() {
        const Called damaged = callZab(
            {"export",
             fileWith(
                 m_folder,
                 "version 3\nfuture 1\nservrs 3\nfuture 2\n lesson\n kept\n bookmark 0s after 0 \"mine\"\nservers 3\nsay \"y\"\nend\n"),
             "--markdown", "-"});
        QVERIFY2(damaged.code == 2 && damaged.out.contains("> mine"), qPrintable(damaged.err));
        QCOMPARE(
            exported(
                fileWith(
                    m_folder,
                    "version 3\nfuture 1\nservers 3\nsay \"Once.\"\nfuture 2\n lesson\nservers 3\nsay \"Once.\"\nend\n"),
                "markdown")
                .count("Once."),
            1);
    }

    void theNarrationHasWhatComesBeforeTheFirstTextAndAfterTheLast() {
        const QByteArray told = exported(
            fileWith(
                m_folder,
                "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nC1 create /a/b\nrun 1s\nsay \"Now.\"\ncrash S3\nrun until leader\n"),
            "markdown");
        QVERIFY2(told.contains("create /a/b: NONODE") && told.endsWith("S2 became the leader of epoch 2.\n"), told);
        const QByteArray twoErrors = exported(
            fileWith(
                m_folder,
                "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nsay \"Now.\"\nC1 create /a\nC1 create /a\nC1 delete /zz\nrun 1s\n"),
            "markdown");
        QVERIFY2(twoErrors.contains("NODEEXISTS") && twoErrors.contains("NONODE"), twoErrors);
    }

    void theNarrationHasEveryActionAndEveryError() {
        const auto told = [this](const QByteArray& lines, const char* format = "markdown") {
            return exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nsay \"Now.\"\n" +
                                                   lines + "say \"Over.\"\n"),
                            format);
        };
        QVERIFY(
            told("C1 create /a\nrun 1s\nC1 set /a \"x\"\nC1 set /a \"y\" version 0\nrun 1s\n").contains("BADVERSION"));
        const QByteArray real = told(
            "C201 opens S1 from \"a:1\" timeout 9000\nrun 1s\nC201 sends 1 create /a\nrun 1s\nC201 sends 2 create /a\nrun 1s\nC201 sends 3 delete /a\nrun 1s\n");
        QVERIFY2(real.contains("create /a: NODEEXISTS") && real.contains("C201 called delete /a") &&
                     real.count("committed write") == 2,
                 real);
        QVERIFY(told("C1 multi create /a | delete /b\nrun 1s\n").contains("multi /b: NONODE"));
        QVERIFY(told("C2 connect S1\nC2 create /a\nrun 1s\n").contains("committed write 1.3: create /a."));
        QVERIFY(told("C1 create /a\nrun 1s\n").contains("committed write 1.2: create /a."));
        const QByteArray turns = told(
            "C2 connect S1\nC1 lock /l\nrun 1s\nC2 lock /l\nrun 1s\nC2 release /l\nrun 1s\nC1 release /l\nrun 1s\n");
        QVERIFY2(turns.contains("C2 stopped waiting for the lock on /l.") &&
                     turns.contains("C1 began to release the lock on /l."),
                 turns);
        QVERIFY(told("C1 create /c\nC1 configure /c\nrun 1s\ncrash S1\nrun 1s\n")
                    .contains("kept its last known copy of /c, which could go stale."));
        QVERIFY(told("C1 create /c\nC1 configure /c\nrun 1s\nC1 set /c \"a\"\nC1 set /c \"b\"\nrun 1s\n")
                    .contains("C1 saw a change at /c: “b”."));
        QVERIFY(told("C1 auth foo \"x\"\nrun 1s\n").contains("AUTHFAILED"));
        QVERIFY(told("C1 create /a\nC1 create /x/y\nC1 create /b\nrun 1s\n", "html").contains("create /x/y: NONODE"));
        QVERIFY(told("C1 create /a\ncrash S1\nrun 9s\n").contains("CONNECTIONLOSS instead of a reply to create /a"));
        QVERIFY(told(QByteArray("C1 create /n sequential\n").repeated(45))
                    .contains("C1 asks to create /n (sequential). (45 times)"));
        QVERIFY(told("crash all\n").contains("All three servers crashed."));
        const QByteArray afterLoad =
            "C1 load outstanding 100 total 8000\nrun 5s\ncrash all\nrun 1s\nstart all\nrun 5s\n";
        for (const char* format : {"markdown", "html"})
            QVERIFY2(told(afterLoad, format).contains("All three servers crashed.") &&
                         told(afterLoad, format).contains("All three servers started."),
                     format);
    }

    void bothFormatsTellEveryCallOfALongRangeWithItsAnswer() {
        QByteArray lines = "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nsay \"Now.\"\n";
        for (int i = 0; i < 70; ++i)
            lines += "C1 create /a" + QByteArray::number(i) + "\nrun 100ms\nC1 delete /zz\nrun 100ms\n";
        for (const char* format : {"markdown", "html"}) {
            const QByteArray told = exported(fileWith(m_folder, lines + "say \"Over.\"\n"), format);
            QVERIFY2(told.count("C1 got the reply to create /a") == 70 &&
                         told.count("C1 got the reply to delete /zz: NONODE") == 70 && !told.contains("omitted") &&
                         told.size() < 2'000'000,
                     format);
        }
    }

    void everyReadIsToldWithWhatItHasRead() {
        const QString told = exported(
            fileWith(
                m_folder,
                "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nC1 create /a \"old\"\nC1 create /a/x ephemeral\nC1 get /a\nC1 children /a\nC1 exists /a\nC1 getacl /a\n"
                "C1 descendants /a\nC1 ephemerals /\nC1 multiread get /a | get /zz | children /a\nC1 whoami\nC1 set /a \"new\"\nrun 1s\n"),
            "markdown");
        for (const char* words : {"read /a from S1: “old”.", "asked S1 for the children of /a and got this list: x.",
                                  "that /a exists.", "getACL /a: world:anyone:cdrwa.", "getAllChildrenNumber /a: 1.",
                                  "getEphemerals /: [/a/x].", "multiRead: \"old\" | NONODE | [x].", "whoAmI: ip:"})
            QVERIFY2(QString(told).remove('\\').contains(words), qPrintable(words + told));
    }

    void aLookupIsToldWithItsEndAndOneThatRepeatsWhereItChanges() {
        const QByteArray setUp =
            "servers 3\neureka\nstart all\nrun 1s\nC1 connect S1\nC2 connect S2\nrun 1s\nC1 provide /s \"h:1\"\nrun 70s\n";
        const QByteArray told =
            exported(fileWith(m_folder, setUp + "C2 lookup /s every 1s\nrun 5s\nC1 crash\nrun 5s\n"), "markdown");
        QVERIFY2(told.count("ZooKeeper sent C2 the instances of /s: h:1.") == 1 &&
                     told.count("reached one of the instances that ZooKeeper listed") == 1,
                 told);
        QVERIFY2(told.contains("C2 used its cached Eureka list for /s") && !told.contains("Eureka sent") &&
                     !told.contains("Eureka told"),
                 told);
        QVERIFY2(told.contains("list was out of date") &&
                     told.count("not reach any of the instances that ZooKeeper listed") == 1,
                 told);
    }

    void everyBranchOfAFileIsTold() {
        const Called called = callZab(
            {"export",
             fileWith(
                 m_folder,
                 "title \"T\"\nservers 3\nstart all\nrun 1s\nbranch \"A\"\nsay \"a\"\nbranch \"B\"\nsay \"b\"\nexpect leader S1\n"),
             "--markdown", "-"});
        QCOMPARE(called.out.split('\n').filter(QRegularExpression("^#|^.$")),
                 (QStringList{"# T", "## A", "a", "## B", "b"}));
        QCOMPARE(called.code, 1);
    }

    void aBranchEndsAtItsFailingLineWhicheverItIs() {
        for (const char* failing : {"a", "b", "c"}) {
            QByteArray lines = "servers 3\nstart all\nrun 1s\n";
            for (const QByteArray name : {"a", "b", "c"})
                lines += "branch \"" + name + "\"\nexpect leader " + (name == failing ? "S1" : "S3") + "\nsay \"past " +
                         name + "\"\nrun 1s\n";
            const Called called = callZab({"export", fileWith(m_folder, lines), "--markdown", "-"});
            QVERIFY2(called.code == 1 && called.err.startsWith(failing) && called.out.count("past ") == 2 &&
                         !called.out.contains(QLatin1String("past ") + failing),
                     qPrintable(called.err + called.out));
        }
    }

    void theShorterOfTwoBranchesEndsWithItsScript() {
        const QByteArray setUp = "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\n";
        const QByteArray told = exported(
            fileWith(m_folder, setUp + "branch \"long\"\nfreeze C1\nrun 30s\nbranch \"short\"\nfreeze C1\nrun 2s\n"),
            "markdown");
        QVERIFY2(told.count("not heard from C1") == 1 && told.endsWith("its session is still alive.\n"), told);
    }

    void aPageHasTheStepsOfEachBranchAndSaysWhichComparisonFails() {
        const QString file = fileWith(
            m_folder,
            "servers 3\nstart all\nrun 1s\nbranch \"A\"\ncrash S1\nrun 1s\nsay \"a\"\nbranch \"B\"\ncrash S3\nrun 2s\nsay \"b\"\nexpect same leader as \"A\"\n");
        const Called called = callZab({"export", file, "--html", "-"});
        QVERIFY2(called.code == 1 && called.out.contains("says\">S1 crashed.") &&
                     called.out.contains("says\">S3 crashed.") && called.out.contains("same leader") &&
                     called.err.startsWith("B: "),
                 qPrintable(called.err));
    }

    void anAnswerIsToldHoweverLongAgoItsCallWas() {
        const QByteArray calls =
            "freeze S1\nC1 create /x\nC1 create /x\nC1 create /y\nC2 load outstanding 20 total 2000\nrun 3s\nsay \"Middle.\"\nthaw S1\nrun 2s\n";
        const QByteArray told =
            exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\nC1 connect S1\nC2 connect S2\nrun 1s\n" + calls),
                     "markdown");
        QVERIFY2(told.contains("create /x: NODEEXISTS") && told.contains("create /y: OK"), told);
    }

    void aRecipeThatComesToNothingSaysSo() {
        const QByteArray told = exported(
            fileWith(
                m_folder,
                "servers 3\nstart all\nrun 1s\nC1 connect S1\nC1 create /l acl \"world:anyone:r\"\nrun 1s\nC1 lock /l\nrun 1s\nC1 use /l \"y\"\nrun 1s\n"),
            "markdown");
        QVERIFY2(told.contains("NOAUTH") && told.contains("wrote nothing"), told);
    }

    void aNoteOfABranchIsToldWhereItStandsBeforeTheFork() {
        const QByteArray lesson = "servers 3\nstart all\nrun until quiet\n";
        const QByteArray document =
            "version 3\nfuture 1\n" + lesson +
            "future 2 of 1\n left 0.220820s text 0 event 179\n bookmark 0s after 1 \"early\"\n" + lesson +
            "crash S1\nend\n";
        QVERIFY(exported(fileWith(m_folder, document), "markdown").contains("> early"));
    }

    void everyClientThatIsNotifiedIsTold() {
        const QByteArray watches =
            "C1-C3 connect S1\nrun 1s\nC1 exists /a watch\nC2 exists /a watch\nC3 exists /a watch\nrun 1s\nC1 create /a\nrun 1s\n";
        QCOMPARE(exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\n" + watches + "say \"Who has heard?\"\n"),
                          "markdown")
                     .count("got a watch notification"),
                 3);
    }

    void aGapIsMarkedWhereItIs() {
        const QByteArray calls = QByteArray("C1 exists /\nrun 10ms\n").repeated(400);
        const QString told =
            exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nsay \"Now.\"\n" + calls +
                                            "crash S2\n" + calls + "say \"Over.\"\n"),
                     "markdown");
        QVERIFY2(told.contains(QRegularExpression("omitted here: 550.\n.*S2 crashed.\n.*omitted here: 550.\n")),
                 qPrintable(told));
    }

    void aNewListOfServersOutweighsTheCallsAroundIt() {
        const QByteArray setUp =
            "servers 3\nset reconfigEnabled yes\nset superDigest \"super:D/InIHSb7yEEbrWz8b9l71RjZJU=\"\nstart all\nrun 1s\nC1 connect S1\nC1 auth digest \"super:test\"\n";
        const QByteArray told =
            exported(fileWith(m_folder, setUp + "C1 reconfig remove S2\n" +
                                            QByteArray("C1 create /n sequential\n").repeated(50) + "run 2s\n"),
                     "markdown");
        QVERIFY2(told.count("switched to the new configuration") == 1, told);
    }

    void theCallsOfRecipesGoBeforeAFaultAndAnError() {
        const QByteArray rounds = QByteArray("C1 lock /l\nrun 100ms\nC1 release /l\nrun 100ms\n").repeated(12);
        const QByteArray told =
            exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nsay \"Now.\"\n" + rounds +
                                            "crash S2\nC1 delete /nope\n" + rounds + "say \"Over.\"\n"),
                     "markdown");
        QVERIFY2(told.contains("S2 crashed") && told.contains("NONODE"), told);
    }

    void noCrowdOfClientsHidesWhatBecomesOfTheServers() {
        const auto told = [this](const QByteArray& lines) {
            return exported(
                fileWith(m_folder, "servers 3\nstart all\nrun 1s\nC1-C60 connect S1\nrun 2s\nsay \"Now.\"\n" + lines +
                                       "say \"Over.\"\n"),
                "markdown");
        };
        QVERIFY(
            told("C1-C30 crash\nrun 20s\ncrash S3\nrun 5s\nC31-C60 crash\nrun 30s\n").contains("leader of epoch 2"));
        QVERIFY(told("C1-C50 lock /l hold 10ms\nrun 5s\n").contains("requested the lock on /l"));
        QVERIFY(told("fill S3\nforce timeout S3\nrun 5s\n" + QByteArray("C1 get /x\nrun 50ms\n").repeated(45))
                    .contains("so it shut down"));
    }

    void aLoadDoesNotCrowdTheNewLeaderOutOfTheNarration() {
        const QByteArray told = exported(
            fileWith(
                m_folder,
                "servers 5\nstart all\nrun until leader\nC1 connect S1\nrun 1s\nC1 load outstanding 10 total 300\nrun 200ms\ncrash S5\nrun 5s\nsay \"Over.\"\n"),
            "markdown");
        QVERIFY2(told.contains("S5 crashed") && told.contains("became the leader of epoch 2"), told);
        const QByteArray often =
            exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\n" +
                                            QByteArray("crash S1\nrun 1s\nstart S1\nrun 1s\n").repeated(40) +
                                            "crash S3\nrun 1s\nsay \"Over.\"\n"),
                     "markdown");
        QVERIFY2(often.count("S1 crashed") == 40 && often.count("S1 started.") == 40, often);
        QVERIFY2(often.contains("S3 crashed") && often.contains("leader of epoch 2"), often);
        const QByteArray outages =
            exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\n" +
                                            QByteArray("crash all\nrun 1s\nstart all\nrun 2s\n").repeated(25) +
                                            "crash S3\nrun 1s\nsay \"Over.\"\n"),
                     "markdown");
        QVERIFY2(outages.count("All three servers crashed") == 25 && outages.contains("leader of epoch 27"), outages);
    }
};

QTEST_GUILESS_MAIN(TestZabNarration)
#include "tst_zab_narration.moc"
