// SPDX-License-Identifier: GPL-3.0-or-later
// zab export as a person calls it: every format, users' text that stays text, and the lecture in a real browser.
#include "tests/app/zab_process.h"
#include "tests/ui/widgets/classroom/phone_clients.h"

#include <QImageReader>
#include <QXmlStreamReader>

using namespace zab;
using namespace zab::tests;

class TestZabExport : public QObject {
    Q_OBJECT

    static QString lesson() { return ZAB_SOURCE_DIR "/resources/lessons/09-no-answer.lab"; }
    static QString markup() { return "<script>document.title='run'</script><img src=x onerror=alert(1)> $x$ [a](b) %1 %%{init}; &amp;"; }

    QString lessonWithMarkup() const {
        const QString text = "title \"@\"\nservers 3\nstart all\nrun until quiet\nC1 connect S1\nC1 create /<i>a \"@\"\nrun until quiet\nsay \"@\"\nask \"@\"\noption \"@\" holds leader S3\noption \"b\" holds leader S1\nrun 1s\nreveal \"@\"\n";
        return fileWith(m_folder, QString(text).replace('@', markup()).toUtf8());
    }
    QByteArray exported(const QString& file, const QString& format, const QStringList& more = {}) const {
        const Called called = callZab(QStringList{"export", file, "--" + format, m_folder.filePath("out." + format)} + more);
        if (called.code != 0) QTest::qFail(qPrintable(QStringLiteral("build/zab export %1 --%2 OUT %3: %4").arg(file, format, more.join(' '), called.err)), __FILE__, __LINE__);
        return contentOf(m_folder.filePath("out." + format));
    }
    static QStringList textsOfSvg(const QByteArray& svg) {
        QStringList texts;
        QXmlStreamReader xml(svg);
        while (!xml.atEnd()) {
            if (xml.readNext() != QXmlStreamReader::StartElement) continue;
            if (xml.name() == u"script" || xml.name() == u"img" || xml.name() == u"image") return {};
            if (xml.name() == u"text" || xml.name() == u"title") texts << xml.readElementText();
        }
        return xml.hasError() ? QStringList() : texts;
    }

    static bool comesToHave(BrowserPhone& phone, const QString& selector) {
        return QTest::qWaitFor([&] { return phone.valueOf("!!document.querySelector('" + selector + "')").toBool(); }, kPhonePatienceMs);
    }
    static bool endsAbove(BrowserPhone& phone, const QString& selector, double line) {
        const double bottom = phone.valueOf("document.querySelector('" + selector + "').getBoundingClientRect().bottom").toDouble();
        return bottom > 0 && bottom < line;
    }
    void open(BrowserPhone& phone, const QString& file) const {
        QVERIFY(exported(file, "html").size() < 2'000'000);
        phone.call("Page.navigate", {{"url", "about:blank"}});
        phone.call("Page.navigate", {{"url", QUrl::fromLocalFile(m_folder.filePath("out.html")).toString()}});
        QVERIFY(comesToHave(phone, ".page.shown section.shown"));
    }

    QTemporaryDir m_folder;

private slots:
    void eachFormatGivesTheSameBytesEachTime() {
        for (const char* format : {"svg", "png", "html", "gif", "mermaid", "shiviz", "markdown"}) {
            const QStringList passage{"--at", "text2..text3", "--size", "480x300"};
            const QByteArray first = exported(lesson(), format, passage);
            QVERIFY2(first.size() > 200 && first == exported(lesson(), format, passage), format);
        }
    }

    void aPictureShowsItsMoment() {
        QVERIFY(!textsOfSvg(exported(lesson(), "svg", {"--at", "start"})).contains("LEADING"));
        QVERIFY(textsOfSvg(exported(lesson(), "svg", {"--at", "text1"})).contains("LEADING"));
        QVERIFY(textsOfSvg(exported(lesson(), "svg", {"--timeline"})).contains("S3"));
        QCOMPARE(textsOfSvg(exported(lesson(), "svg", {"--at", "text1", "--at", "text1"})).count("LEADING"), 2);
        QCOMPARE(QImage::fromData(exported(lesson(), "png", {"--size", "640x400", "--scale", "2"})).size(), QSize(1280, 800));
        const QByteArray pdf = exported(lesson(), "pdf");
        QVERIFY(pdf.startsWith("%PDF") && pdf.contains("/Font") && !pdf.contains("/Subtype /Image"));
    }

    void aFilmMoves() {
        exported(lesson(), "gif", {"--at", "text2..text3", "--size", "480x300"});
        QImageReader film(m_folder.filePath("out.gif"));
        const QImage first = film.read();
        QImage last;
        for (QImage frame; film.read(&frame);) last = frame;
        QVERIFY(film.imageCount() > 10 && first.width() == 480 && last.size() == first.size() && last != first);
        if (QStandardPaths::findExecutable("ffmpeg").isEmpty()) QVERIFY(callZab({"export", lesson(), "--webm", m_folder.filePath("no.webm")}).err.contains("ffmpeg"));
        else QVERIFY(exported(lesson(), "webm", {"--at", "text2..text3", "--size", "320x200"}).startsWith("\x1a\x45\xdf\xa3"));
    }

    /// What ShiViz demands: a host's own count goes up by one with each of its events, and nobody knows of an event that has not been.
    void vectorClocksAreClocks() {
        QHash<QString, int> counts;
        int receipts = 0;
        for (const QRegularExpressionMatch& event : QRegularExpression("^([SC]\\d+) (\\{.*\\})$", QRegularExpression::MultilineOption).globalMatch(QString(exported(lesson(), "shiviz")))) {
            const QJsonObject clock = QJsonDocument::fromJson(event.captured(2).toUtf8()).object();
            QCOMPARE(clock[event.captured(1)].toInt(), ++counts[event.captured(1)]);
            for (const QString& host : clock.keys()) QVERIFY(clock[host].toInt() <= counts.value(host));
            receipts += clock.size() > 1;
        }
        QVERIFY(receipts > 20);
    }

    void usersTextStaysText() {
        const QString file = lessonWithMarkup();
        QVERIFY(textsOfSvg(exported(file, "svg")).contains(markup()));
        QCOMPARE(exported(file, "html").count("<script"), 1);
        const QString markdown = exported(file, "markdown"), mermaid = exported(file, "mermaid").replace("<br/>", "");
        QVERIFY2(QString(markdown).remove('\\').contains(markup()) && !markdown.contains(QRegularExpression("(?<!\\\\)[<$\\[&]")), qPrintable(markdown));
        QVERIFY2(mermaid.contains("document.title") && !mermaid.contains(QRegularExpression("[<$]|%%\\{|(?<!\\d);")), qPrintable(mermaid));
    }

    void badInputIsOneSentenceAndNothingIsLost() {
        const QString out = fileWith(m_folder, "mine", "kept.svg"), own = fileWith(m_folder, "servers 3\n");
        for (const QStringList& words : {QStringList{lesson()}, {"--svg", out}, {"missing.lab", "--svg", out}, {lesson(), "--svg", out, "--at", "text99"}, {lesson(), "--svg", out, "--at", "soon"}, {lesson(), "--gif", out, "--at", "end..start"}, {lesson(), "--svg", out, "--size", "9x9"}, {"zab1:AAAA", "--svg", out}, {own, "--svg", own}, {"--html", own, lesson()}, {lesson(), "--svg", m_folder.filePath("no/such.svg")}}) {
            const Called called = callZab(QStringList("export") + words);
            QVERIFY2(called.code == 2 && called.err.count('\n') == 1, qPrintable("build/zab export " + words.join(' ') + ": " + called.err));
        }
        QCOMPARE(contentOf(out) + contentOf(own), "mineservers 3\n");
    }

    void aFutureOfADocumentIsChosenByItsName() {
        const QString file = fileWith(m_folder,
                                      "version 3\nshown 1\nfuture 1\nservers 3\nstart all\nbranch \"three\"\nbranch \"four\"\nservers 4\nexpect fewer packets than \"three\"\n"
                                      "future 2\n name \"own\"\nservers 7\nfuture 3 of 1 branch 2\nend\n");
        QVERIFY(textsOfSvg(exported(file, "svg", {"--branch", "own"})).contains("S7"));
        QVERIFY(!textsOfSvg(exported(file, "svg", {"--branch", "four"})).contains("S5"));
        QCOMPARE(callZab({"run", file}).code, 1);
        QCOMPARE(callZab({"check", "--one-language", fileWith(m_folder, "version 3\nfuture 1\nservers 3\nfuture 2\nservers 3\nexpect leader S1\nend\n")}).code, 1);
    }

    void thePresentClassStandsBeforeAnEarlierOne() {
        const auto future = [](const char* head, const char* title) { return QStringLiteral("future %1\ntitle \"%2\"\nservers 3\nsay \"Text.\"\n").arg(head, title); };
        const QString now = future("1\n bookmark 0s after 0 \"Tuesday\"", "B"), before = future("2\n lesson\n bookmark 0s after 0 \"Monday\"", "B");
        const auto outline = [&](const QString& futures) {
            const QString text = exported(fileWith(m_folder, ("version 3\n" + futures + "end\n").toUtf8()), "markdown");
            return text.split('\n').filter(QRegularExpression("^[#>]"));
        };
        QCOMPARE(outline(now + before), (QStringList{"# B", "> Tuesday", "## An earlier class: B", "> Monday"}));
        QCOMPARE(outline(now + future("2\n lesson\n kept", "A")), (QStringList{"# A lecture in 2 lessons", "## A", "## B", "> Tuesday"}));
    }

    void anEarlierLessonIsToldWhereItIsAllThatIsLeft() {
        const Called damaged = callZab({"export", fileWith(m_folder, "version 3\nfuture 1\nservrs 3\nfuture 2\n lesson\n kept\n bookmark 0s after 0 \"mine\"\nservers 3\nsay \"y\"\nend\n"), "--markdown", "-"});
        QVERIFY2(damaged.code == 2 && damaged.out.contains("> mine"), qPrintable(damaged.err));
        QCOMPARE(exported(fileWith(m_folder, "version 3\nfuture 1\nservers 3\nsay \"Once.\"\nfuture 2\n lesson\nservers 3\nsay \"Once.\"\nend\n"), "markdown").count("Once."), 1);
    }

    void theNarrationHasWhatComesBeforeTheFirstTextAndAfterTheLast() {
        const QByteArray told = exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nC1 create /a/b\nrun 1s\nsay \"Now.\"\ncrash S3\nrun until leader\n"), "markdown");
        QVERIFY2(told.contains("create /a/b: NONODE") && told.endsWith("S2 has become the leader of epoch 2.\n"), told);
        const QByteArray twoErrors = exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nsay \"Now.\"\nC1 create /a\nC1 create /a\nC1 delete /zz\nrun 1s\n"), "markdown");
        QVERIFY2(twoErrors.contains("NODEEXISTS") && twoErrors.contains("NONODE"), twoErrors);
    }

    void theNarrationHasEveryDeedAndEveryError() {
        const auto told = [this](const QByteArray& lines, const char* format = "markdown") {
            return exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nsay \"Now.\"\n" + lines + "say \"Over.\"\n"), format);
        };
        QVERIFY(told("C1 create /a\nrun 1s\nC1 set /a \"x\"\nC1 set /a \"y\" version 0\nrun 1s\n").contains("BADVERSION"));
        const QByteArray real = told("C201 opens S1 from \"a:1\" timeout 9000\nrun 1s\nC201 sends 1 create /a\nrun 1s\nC201 sends 2 create /a\nrun 1s\nC201 sends 3 delete /a\nrun 1s\n");
        QVERIFY2(real.contains("create /a: NODEEXISTS") && real.contains("C201 has sent delete /a") && real.count("has committed") == 2, real);
        QVERIFY(told("C1 multi create /a | delete /b\nrun 1s\n").contains("multi /b: NONODE"));
        QVERIFY(told("C2 connect S1\nC2 create /a\nrun 1s\n").contains("has committed write 1.2: a session begins or ends."));
        QVERIFY(told("C1 create /a\nrun 1s\n").contains("has committed write 1.2: create /a."));
        const QByteArray turns = told("C2 connect S1\nC1 lock /l\nrun 1s\nC2 lock /l\nrun 1s\nC2 release /l\nrun 1s\nC1 release /l\nrun 1s\n");
        QVERIFY2(turns.contains("C2 stops waiting for the lock /l.") && turns.contains("C1 releases the lock /l."), turns);
        QVERIFY(told("C1 create /c\nC1 configure /c\nrun 1s\ncrash S1\nrun 1s\n").contains("goes on with what it knew last of /c."));
        QVERIFY(told("C1 create /c\nC1 configure /c\nrun 1s\nC1 set /c \"a\"\nC1 set /c \"b\"\nrun 1s\n").contains("C1 now knows of /c: “b”."));
        QVERIFY(told("C1 auth foo \"x\"\nrun 1s\n").contains("AUTHFAILED"));
        QVERIFY(told("C1 create /a\nC1 create /x/y\nC1 create /b\nrun 1s\n", "html").contains("create /x/y: NONODE"));
        QVERIFY(told("C1 create /a\ncrash S1\nrun 9s\n").contains("no answer to create /a, only CONNECTIONLOSS"));
        QVERIFY(told(QByteArray("C1 create /n sequential\n").repeated(45)).contains("C1 asks to create /n, sequential. (45 times)"));
        QVERIFY(told("crash all\n").contains("We crash S1, S2, S3."));
        const QByteArray afterLoad = "C1 load outstanding 100 total 8000\nrun 5s\ncrash all\nrun 1s\nstart all\nrun 5s\n";
        for (const char* format : {"markdown", "html"})
            QVERIFY2(told(afterLoad, format).contains("We crash S1, S2, S3.") && told(afterLoad, format).contains("We start S1, S2, S3."), format);
    }

    void bothFormatsTellEveryCallOfALongPassageWithItsAnswer() {
        QByteArray lines = "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nsay \"Now.\"\n";
        for (int i = 0; i < 70; ++i) lines += "C1 create /a" + QByteArray::number(i) + "\nrun 100ms\nC1 delete /zz\nrun 100ms\n";
        for (const char* format : {"markdown", "html"}) {
            const QByteArray told = exported(fileWith(m_folder, lines + "say \"Over.\"\n"), format);
            QVERIFY2(told.count("C1 has the answer to create /a") == 70 && told.count("C1 has the answer to delete /zz: NONODE") == 70 && !told.contains("left out") && told.size() < 2'000'000, format);
        }
    }

    void everyReadIsToldWithWhatItHasRead() {
        const QString told = exported(fileWith(m_folder,
                                               "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nC1 create /a \"old\"\nC1 create /a/x ephemeral\nC1 get /a\nC1 children /a\nC1 exists /a\nC1 getacl /a\n"
                                               "C1 descendants /a\nC1 ephemerals /\nC1 multiread get /a | get /zz | children /a\nC1 whoami\nC1 set /a \"new\"\nrun 1s\n"),
                                      "markdown");
        for (const char* words : {"read /a at S1: “old”.", "listed /a at S1: x.", "that /a exists.", "getACL /a: world:anyone:cdrwa.", "getAllChildrenNumber /a: 1.", "getEphemerals /: [/a/x].", "multiRead: \"old\" | NONODE | [x].", "whoAmI: ip:"})
            QVERIFY2(QString(told).remove('\\').contains(words), qPrintable(words + told));
    }

    void aLookupIsToldWithItsEndAndOneThatRepeatsWhereItChanges() {
        const QByteArray setUp = "servers 3\neureka\nstart all\nrun 1s\nC1 connect S1\nC2 connect S2\nrun 1s\nC1 provide /s \"h:1\"\nrun 70s\n";
        const QByteArray told = exported(fileWith(m_folder, setUp + "C2 lookup /s every 1s\nrun 5s\nC1 crash\nrun 5s\n"), "markdown");
        QVERIFY2(told.count("ZooKeeper has told C2 the instances of /s: h:1.") == 1 && told.count("reached an instance from the list of ZooKeeper") == 1, told);
        QVERIFY2(told.contains("C2 takes Eureka's list of /s from its own copy") && !told.contains("Eureka has told"), told);
        QVERIFY2(told.contains("is out of date") && told.count("reached no instance from the list of ZooKeeper") == 1, told);
    }

    void everyBranchOfAFileIsTold() {
        const Called called = callZab({"export", fileWith(m_folder, "title \"T\"\nservers 3\nstart all\nrun 1s\nbranch \"A\"\nsay \"a\"\nbranch \"B\"\nsay \"b\"\nexpect leader S1\n"), "--markdown", "-"});
        QCOMPARE(called.out.split('\n').filter(QRegularExpression("^#|^.$")), (QStringList{"# T", "## A", "a", "## B", "b"}));
        QCOMPARE(called.code, 1);
    }

    void aBranchEndsAtItsFailingLineWhicheverItIs() {
        for (const char* failing : {"a", "b", "c"}) {
            QByteArray lines = "servers 3\nstart all\nrun 1s\n";
            for (const QByteArray name : {"a", "b", "c"}) lines += "branch \"" + name + "\"\nexpect leader " + (name == failing ? "S1" : "S3") + "\nsay \"past " + name + "\"\nrun 1s\n";
            const Called called = callZab({"export", fileWith(m_folder, lines), "--markdown", "-"});
            QVERIFY2(called.code == 1 && called.err.startsWith(failing) && called.out.count("past ") == 2 && !called.out.contains(QLatin1String("past ") + failing), qPrintable(called.err + called.out));
        }
    }

    void theShorterOfTwoBranchesEndsWithItsScript() {
        const QByteArray setUp = "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\n";
        const QByteArray told = exported(fileWith(m_folder, setUp + "branch \"long\"\nfreeze C1\nrun 30s\nbranch \"short\"\nfreeze C1\nrun 2s\n"), "markdown");
        QVERIFY2(told.count("heard nothing from C1") == 1 && told.endsWith("its session still lives.\n"), told);
    }

    void aPageHasTheStepsOfEachBranchAndSaysWhichComparisonFails() {
        const QString file = fileWith(m_folder, "servers 3\nstart all\nrun 1s\nbranch \"A\"\ncrash S1\nrun 1s\nsay \"a\"\nbranch \"B\"\ncrash S3\nrun 2s\nsay \"b\"\nexpect same leader as \"A\"\n");
        const Called called = callZab({"export", file, "--html", "-"});
        QVERIFY2(called.code == 1 && called.out.contains("says\">We crash S1.") && called.out.contains("says\">We crash S3.") && called.out.contains("same leader") && called.err.startsWith("B: "), qPrintable(called.err));
    }

    void anAnswerIsToldHoweverLongAgoItsCallWas() {
        const QByteArray calls = "freeze S1\nC1 create /x\nC1 create /x\nC1 create /y\nC2 load outstanding 20 total 2000\nrun 3s\nsay \"Middle.\"\nthaw S1\nrun 2s\n";
        const QByteArray told = exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\nC1 connect S1\nC2 connect S2\nrun 1s\n" + calls), "markdown");
        QVERIFY2(told.contains("create /x: NODEEXISTS") && told.contains("create /y: OK"), told);
    }

    void aRecipeThatComesToNothingSaysSo() {
        const QByteArray told = exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\nC1 connect S1\nC1 create /l acl \"world:anyone:r\"\nrun 1s\nC1 lock /l\nrun 1s\nC1 use /l \"y\"\nrun 1s\n"), "markdown");
        QVERIFY2(told.contains("NOAUTH") && told.contains("writes nothing"), told);
    }

    void aNoteOfAFutureIsToldWhereItStandsBeforeTheFork() {
        const QByteArray lesson = "servers 3\nstart all\nrun until quiet\n";
        const QByteArray document = "version 3\nfuture 1\n" + lesson + "future 2 of 1\n left 0.220820s text 0 event 179\n bookmark 0s after 1 \"early\"\n" + lesson + "crash S1\nend\n";
        QVERIFY(exported(fileWith(m_folder, document), "markdown").contains("> early"));
    }

    void everyClientThatIsNotifiedIsTold() {
        const QByteArray watches = "C1-C3 connect S1\nrun 1s\nC1 exists /a watch\nC2 exists /a watch\nC3 exists /a watch\nrun 1s\nC1 create /a\nrun 1s\n";
        QCOMPARE(exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\n" + watches + "say \"Who has heard?\"\n"), "markdown").count("A watch has notified"), 3);
    }

    void aGapIsMarkedWhereItIs() {
        const QByteArray calls = QByteArray("C1 exists /\nrun 10ms\n").repeated(400);
        const QString told = exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nsay \"Now.\"\n" + calls + "crash S2\n" + calls + "say \"Over.\"\n"), "markdown");
        QVERIFY2(told.contains(QRegularExpression("left out here: 550.\n.*We crash S2.\n.*left out here: 550.\n")), qPrintable(told));
    }

    void aNewListOfServersOutweighsTheCallsAroundIt() {
        const QByteArray setUp = "servers 3\nset reconfigEnabled yes\nset superDigest \"super:D/InIHSb7yEEbrWz8b9l71RjZJU=\"\nstart all\nrun 1s\nC1 connect S1\nC1 auth digest \"super:test\"\n";
        const QByteArray told = exported(fileWith(m_folder, setUp + "C1 reconfig remove S2\n" + QByteArray("C1 create /n sequential\n").repeated(50) + "run 2s\n"), "markdown");
        QVERIFY2(told.count("is in force") == 1, told);
    }

    void theCallsOfRecipesGoBeforeAFaultAndAnError() {
        const QByteArray rounds = QByteArray("C1 lock /l\nrun 100ms\nC1 release /l\nrun 100ms\n").repeated(12);
        const QByteArray told = exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nsay \"Now.\"\n" + rounds + "crash S2\nC1 delete /nope\n" + rounds + "say \"Over.\"\n"), "markdown");
        QVERIFY2(told.contains("We crash S2") && told.contains("NONODE"), told);
    }

    void noCrowdOfClientsHidesWhatBecomesOfTheServers() {
        const auto told = [this](const QByteArray& lines) { return exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\nC1-C60 connect S1\nrun 2s\nsay \"Now.\"\n" + lines + "say \"Over.\"\n"), "markdown"); };
        QVERIFY(told("C1-C30 crash\nrun 20s\ncrash S3\nrun 5s\nC31-C60 crash\nrun 30s\n").contains("leader of epoch 2"));
        QVERIFY(told("C1-C50 lock /l hold 10ms\nrun 5s\n").contains("for the lock /l"));
        QVERIFY(told("fill S3\nforce timeout S3\nrun 5s\n" + QByteArray("C1 get /x\nrun 50ms\n").repeated(45)).contains("The process of S3 ends"));
    }

    void aLinkToALabFileIsNotWrittenOver() {
        const QString link = m_folder.filePath("link.md");
        QVERIFY(QFile::link(fileWith(m_folder, "servers 1\n"), link));
        QCOMPARE(callZab({"export", ZAB_SOURCE_DIR "/resources/lessons/04-zxid.lab", "--markdown", link}).code, 2);
    }

    void aLoadDoesNotCrowdTheNewLeaderOutOfTheNarration() {
        const QByteArray told = exported(fileWith(m_folder, "servers 5\nstart all\nrun until leader\nC1 connect S1\nrun 1s\nC1 load outstanding 10 total 300\nrun 200ms\ncrash S5\nrun 5s\nsay \"Over.\"\n"), "markdown");
        QVERIFY2(told.contains("crash S5") && told.contains("has become the leader of epoch 2"), told);
        const QByteArray often = exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\n" + QByteArray("crash S1\nrun 1s\nstart S1\nrun 1s\n").repeated(40) + "crash S3\nrun 1s\nsay \"Over.\"\n"), "markdown");
        QVERIFY2(often.count("We crash S1") == 40 && often.count("We start S1.") == 40, often);
        QVERIFY2(often.contains("We crash S3") && often.contains("leader of epoch 2"), often);
        const QByteArray outages = exported(fileWith(m_folder, "servers 3\nstart all\nrun 1s\n" + QByteArray("crash all\nrun 1s\nstart all\nrun 2s\n").repeated(25) + "crash S3\nrun 1s\nsay \"Over.\"\n"), "markdown");
        QVERIFY2(outages.count("We crash S1, S2") == 25 && outages.contains("leader of epoch 27"), outages);
    }

    void aDocumentThatWasChangedByHandSaysSoAndKeepsItsNotes() {
        const QString file = fileWith(m_folder, "version 3\nfuture 1\n played 1s after 9000\n bookmark 1s after 8000 \"mine\"\nservers 3\nstart all\nrun 1s\nexpect leader S1\nrun 1s\nend\n");
        const Called called = callZab({"export", file, "--markdown", "-"});
        QVERIFY2(called.code == 1 && called.err.contains("leader S1") && called.err.contains("another way") && called.out.contains("> mine") && called.out.contains("leader S1"), qPrintable(called.err + called.out));
    }

    void theSiteHasNoDeadLinkAndNoLargePage() {
        if (!qEnvironmentVariableIsSet("ZAB_ALL")) QSKIP("it takes a minute: ZAB_ALL=1");
        const QDir site(m_folder.filePath("site"));
        QCOMPARE(callZab({"export", "--all", "--html", site.path()}).code, 0);
        const QString index = contentOf(site.filePath("index.html"));
        QVERIFY(index.count("<details") > 60);
        for (const QRegularExpressionMatch& link : QRegularExpression("<a href=\"([^\"#]+)(?:#text(\\d+))?\"").globalMatch(index)) {
            const QByteArray page = contentOf(site.filePath(link.captured(1)));
            QVERIFY2(page.size() < 2'000'000 && page.contains("data-text=\"" + link.captured(2).toUtf8() + (link.hasCaptured(2) ? "\"" : "")), qPrintable(link.captured()));
        }
    }

    void aLessonAsksAndStepsInABrowser() {
        const QString chromium = QStandardPaths::findExecutable("chromium");
        if (chromium.isEmpty()) QSKIP("chromium is not on PATH");
        BrowserPhone phone(chromium);
        const auto press = [&](const QString& key) { phone.call("Input.dispatchKeyEvent", {{"type", "keyDown"}, {"key", key}}); };
        const auto says = [&] { return phone.text(".page.shown section.shown .says"); };
        phone.call("Page.enable");
        phone.call("Page.addScriptToEvaluateOnNewDocument", {{"source", "faults = 0; for (const kind of ['error', 'securitypolicyviolation']) addEventListener(kind, () => ++faults, true);"}});
        open(phone, lesson());
        for (const QRegularExpressionMatch& text : QRegularExpression("^(?:say|ask|reveal) \"(.*)\"$", QRegularExpression::MultilineOption).globalMatch(QString(contentOf(lesson())))) {
            QCOMPARE(says(), text.captured(1).replace("\\\"", "\""));
            QCOMPARE(phone.valueOf("document.documentElement.scrollWidth"), 360);
            press("PageDown");
        }
        press("Home"), press("PageDown");
        const QString question = says();
        QVERIFY(endsAbove(phone, ".page.shown .shown.question .options", 400));
        press("ArrowRight");
        QVERIFY(phone.valueOf("document.querySelector('.page.shown .step.shown .narrow').getBBox().width").toDouble() > 300);
        press("ArrowLeft");
        QCOMPARE(says(), question);
        phone.tap(".page.shown section.shown [data-option]");
        QVERIFY(comesToHave(phone, ".page.shown .answer.shown .chosen"));
        QVERIFY(phone.text(".page.shown .answer.shown .verdict.chosen").startsWith("Right: you chose “The order is kept”"));
        QVERIFY(endsAbove(phone, ".page.shown .answer.shown .verdict.chosen", 300));
        phone.tap(".page.shown [data-do=language]");
        QVERIFY(comesToHave(phone, ".page.shown:lang(zh)") && says().contains(QRegularExpression("\\p{Han}")));
        phone.tap(".page.shown [data-do=theme]");
        QVERIFY(comesToHave(phone, "html.dark"));
        const QImage dark = phone.screen();
        int white = 0;
        for (int y = 0; y < dark.height(); ++y)
            for (int x = 0; x < dark.width(); ++x) white += dark.pixel(x, y) == 0xffffffff;
        QVERIFY2(white < dark.width() * dark.height() / 100, "a card has kept its light colour");
        QCOMPARE(phone.valueOf("faults"), 0);

        open(phone, lessonWithMarkup());
        QCOMPARE(says(), markup());
        QCOMPARE(phone.valueOf("document.title"), markup());
        QCOMPARE(phone.valueOf("faults + document.images.length"), 0);
    }
};

QTEST_GUILESS_MAIN(TestZabExport)
#include "tst_zab_export.moc"
