// SPDX-License-Identifier: GPL-3.0-or-later
// zab export as a person calls it: every format, users' text that stays text, and the lecture in a real browser.
#include "tests/app/cli/export_fixture.h"
#include "tests/systems.h"
#include "tests/ui/widgets/classroom/phone_clients.h"

#include <QImageReader>
#include <QProcess>
#include <QXmlStreamReader>

using namespace zab;
using namespace zab::tests;

class TestZabExport : public ExportFixture {
    Q_OBJECT

    static QString markup() {
        return "<script>document.title='run'</script><img src=x onerror=alert(1)> $x$ [a](b) %1 %%{init}; &amp;";
    }

    QString lessonWithMarkup() const {
        const QString text =
            "title \"@\"\nservers 3\nstart all\nrun until quiet\nC1 connect S1\nC1 create /<i>a \"@\"\nrun until quiet\nsay \"@\"\nask \"@\"\noption \"@\" holds leader S3\noption \"b\" holds leader S1\nrun 1s\nreveal \"@\"\n";
        return fileWith(m_folder, QString(text).replace('@', markup()).toUtf8());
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
        return QTest::qWaitFor([&] { return phone.valueOf("!!document.querySelector('" + selector + "')").toBool(); },
                               kPhonePatienceMs);
    }
    static bool endsAbove(BrowserPhone& phone, const QString& selector, double line) {
        const double bottom =
            phone.valueOf("document.querySelector('" + selector + "').getBoundingClientRect().bottom").toDouble();
        return bottom > 0 && bottom < line;
    }
    void open(BrowserPhone& phone, const QString& file) const {
        QVERIFY(exported(file, "html").size() < 2'000'000);
        phone.call("Page.navigate", {{"url", "about:blank"}});
        phone.call("Page.navigate", {{"url", QUrl::fromLocalFile(m_folder.filePath("out.html")).toString()}});
        QVERIFY(comesToHave(phone, ".page.shown section.shown"));
    }

private slots:
    void eachFormatGivesTheSameBytesEachTime() {
        for (const char* format : {"svg", "png", "html", "gif", "mermaid", "shiviz", "markdown"}) {
            const QStringList range{"--at", "text2..text3", "--size", "480x300"};
            const QByteArray first = exported(lesson(), format, range);
            QVERIFY2(first.size() > 200 && first == exported(lesson(), format, range), format);
        }
    }

    void aPictureShowsItsMoment() {
        QVERIFY(!textsOfSvg(exported(lesson(), "svg", {"--at", "start"})).contains("LEADING"));
        QVERIFY(textsOfSvg(exported(lesson(), "svg", {"--at", "text1"})).contains("LEADING"));
        QVERIFY(textsOfSvg(exported(lesson(), "svg", {"--timeline"})).contains("S3"));
        QCOMPARE(textsOfSvg(exported(lesson(), "svg", {"--at", "text1", "--at", "text1"})).count("LEADING"), 2);
        QCOMPARE(QImage::fromData(exported(lesson(), "png", {"--size", "640x400", "--scale", "2"})).size(),
                 QSize(1280, 800));
        const QByteArray pdf = exported(lesson(), "pdf");
        QVERIFY(pdf.startsWith("%PDF") && pdf.contains("/Font") && !pdf.contains("/Subtype /Image"));
    }

    void aTypedLessonShowsWhatZkCliPrinted() {
        const QString story = ZAB_SOURCE_DIR "/resources/lessons/story-registry.lab";
        const QStringList texts = textsOfSvg(exported(story, "svg", {"--at", "text3", "--at", "text11"}));
        for (const char* line : {"C1> create /shops", "Created /shops", "dataVersion = 0"})
            QVERIFY2(texts.contains(line), line);
    }

    void theSequenceViewHasATitleAndAKey() {
        const QString file = fileWith(m_folder, "servers 3\nstart all\nrun 1s\ncrash S3\nrun 3s\n", "crash.lab");
        const QString texts = textsOfSvg(exported(file, "svg", {"--view", "sequence"})).join(u'|');
        for (const char* words : {"down or not connected", "LOOKING", "message"})
            QVERIFY2(texts.contains(words), qPrintable(texts));
        QVERIFY2(!texts.contains("frozen"), qPrintable(texts));
        const QByteArray svg = exported(file, "svg", {"--view", "sequence"});
        const QString title = QRegularExpression("<title>([^<]{12})").match(svg).captured(1);
        QVERIFY2(!title.isEmpty() && svg.count(title.toUtf8()) > 1, qPrintable(title));
        QCOMPARE(QImage::fromData(exported(file, "png", {"--view", "sequence"})).size(), QSize(1280, 720));
    }

    void aVideoMoves() {
        exported(lesson(), "gif", {"--at", "text2..text3", "--size", "480x300"});
        QImageReader video(m_folder.filePath("out.gif"));
        const QImage first = video.read();
        QImage last;
        for (QImage frame; video.read(&frame);) last = frame;
        QVERIFY(video.imageCount() > 10 && first.width() == 480 && last.size() == first.size() && last != first);
    }

    void webmNeedsFfmpeg() {
        if (QStandardPaths::findExecutable("ffmpeg").isEmpty()) {
            QVERIFY(callZab({"export", lesson(), "--webm", m_folder.filePath("no.webm")}).err.contains("ffmpeg"));
            QSKIP("ffmpeg is not on PATH");
        }
        const QStringList range{"--at", "text2..text3", "--size", "320x200"};
        QVERIFY(exported(lesson(), "webm", range).startsWith("\x1a\x45\xdf\xa3"));
        const QImage ofGif = QImage::fromData(exported(lesson(), "gif", range));
        QCOMPARE(QProcess::execute("ffmpeg", {"-v", "error", "-nostdin", "-i", m_folder.filePath("out.webm"),
                                              "-frames:v", "1", m_folder.filePath("first.png")}),
                 0);
        const QImage ofWebm(m_folder.filePath("first.png"));
        QCOMPARE(ofWebm.size(), ofGif.size());
        // Thin lines lose some of their color in a video, so only the colors of whole areas are compared.
        const auto areasOf = [](const QImage& image) {
            return image.convertToFormat(QImage::Format_RGB32)
                .scaled(8, 8, Qt::IgnoreAspectRatio, Qt::SmoothTransformation);
        };
        const QImage wanted = areasOf(ofGif), found = areasOf(ofWebm);
        for (int area = 0; area < 64; ++area) {
            const QRgb a = wanted.pixel(area % 8, area / 8), b = found.pixel(area % 8, area / 8);
            QVERIFY2(std::abs(qRed(a) - qRed(b)) + std::abs(qBlue(a) - qBlue(b)) < 12,
                     qPrintable(QString::number(area)));
        }
    }

    /// What ShiViz demands: a host's own count goes up by one with each of its events, and nobody knows of an event
    /// that has not been.
    void vectorClocksAreClocks() {
        QHash<QString, int> counts;
        int receipts = 0;
        for (const QRegularExpressionMatch& event :
             QRegularExpression("^([SC]\\d+) (\\{.*\\})$", QRegularExpression::MultilineOption)
                 .globalMatch(QString(exported(lesson(), "shiviz")))) {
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
        QVERIFY2(QString(markdown).remove('\\').contains(markup()) &&
                     !markdown.contains(QRegularExpression("(?<!\\\\)[<$\\[&]")),
                 qPrintable(markdown));
        QVERIFY2(mermaid.contains("document.title") && !mermaid.contains(QRegularExpression("[<$]|%%\\{|(?<!\\d);")),
                 qPrintable(mermaid));
    }

    void badInputIsOneSentenceAndNothingIsLost() {
        const QString out = fileWith(m_folder, "mine", "kept.svg"), own = fileWith(m_folder, "servers 3\n");
        for (const QStringList& words : {QStringList{lesson()},
                                         {"--svg", out},
                                         {"missing.lab", "--svg", out},
                                         {lesson(), "--svg", out, "--at", "text99"},
                                         {lesson(), "--svg", out, "--at", "soon"},
                                         {lesson(), "--gif", out, "--at", "end..start"},
                                         {lesson(), "--svg", out, "--size", "9x9"},
                                         {"zab1:AAAA", "--svg", out},
                                         {own, "--svg", own},
                                         {"--html", own, lesson()},
                                         {lesson(), "--svg", m_folder.filePath("no/such.svg")}}) {
            const Called called = callZab(QStringList("export") + words);
            QVERIFY2(called.code == 2 && called.err.count('\n') == 1,
                     qPrintable("build/zab export " + words.join(' ') + ": " + called.err));
        }
        QCOMPARE(contentOf(out) + contentOf(own), "mineservers 3\n");
    }

    void aBranchOfADocumentIsChosenByItsName() {
        const QString file = fileWith(
            m_folder,
            "version 3\nshown 1\nfuture 1\nservers 3\nstart all\nbranch \"three\"\nbranch \"four\"\nservers 4\nexpect fewer packets than \"three\"\n"
            "future 2\n name \"own\"\nservers 7\nfuture 3 of 1 branch 2\nend\n");
        QVERIFY(textsOfSvg(exported(file, "svg", {"--branch", "own"})).contains("S7"));
        QVERIFY(!textsOfSvg(exported(file, "svg", {"--branch", "four"})).contains("S5"));
        QCOMPARE(callZab({"run", file}).code, 1);
        QCOMPARE(callZab({"check", "--one-language",
                          fileWith(m_folder,
                                   "version 3\nfuture 1\nservers 3\nfuture 2\nservers 3\nexpect leader S1\nend\n")})
                     .code,
                 1);
    }

    void aLinkToALabFileIsNotWrittenOver() {
        if (tests::isWindows()) QSKIP("on Windows, only administrators can make symbolic links");
        const QString link = m_folder.filePath("link.md");
        QVERIFY(QFile::link(fileWith(m_folder, "servers 1\n"), link));
        QCOMPARE(callZab({"export", ZAB_SOURCE_DIR "/resources/lessons/04-zxid.lab", "--markdown", link}).code, 2);
    }

    void aDocumentThatWasChangedByHandSaysSoAndKeepsItsNotes() {
        const QString file = fileWith(
            m_folder,
            "version 3\nfuture 1\n played 1s after 9000\n bookmark 1s after 8000 \"mine\"\nservers 3\nstart all\nrun 1s\nexpect leader S1\nrun 1s\nend\n");
        const Called called = callZab({"export", file, "--markdown", "-"});
        QVERIFY2(called.code == 1 && called.err.contains("leader S1") && called.err.contains("plays differently") &&
                     called.out.contains("> mine") && called.out.contains("leader S1"),
                 qPrintable(called.err + called.out));
    }

    void theSiteHasNoDeadLinkAndNoLargePage() {
        if (!qEnvironmentVariableIsSet("ZAB_ALL")) QSKIP("it takes a minute: ZAB_ALL=1");
        const QDir site(m_folder.filePath("site"));
        QCOMPARE(callZab({"export", "--all", "--html", site.path()}).code, 0);
        const QString index = contentOf(site.filePath("index.html"));
        QVERIFY(index.count("<details") > 60);
        for (const QRegularExpressionMatch& link :
             QRegularExpression("<a href=\"([^\"#]+)(?:#text(\\d+))?\"").globalMatch(index)) {
            const QByteArray page = contentOf(site.filePath(link.captured(1)));
            QVERIFY2(page.size() < 2'000'000 &&
                         page.contains("data-text=\"" + link.captured(2).toUtf8() + (link.hasCaptured(2) ? "\"" : "")),
                     qPrintable(link.captured()));
        }
    }

    void aLessonAsksAndStepsInABrowser() {
        const QString chromium = QStandardPaths::findExecutable("chromium");
        if (chromium.isEmpty()) QSKIP("chromium is not on PATH");
        BrowserPhone phone(chromium);
        const auto press = [&](const QString& key) {
            phone.call("Input.dispatchKeyEvent", {{"type", "keyDown"}, {"key", key}});
        };
        const auto says = [&] { return phone.text(".page.shown section.shown .says"); };
        phone.call("Page.enable");
        phone.call(
            "Page.addScriptToEvaluateOnNewDocument",
            {{"source",
              "faults = 0; for (const kind of ['error', 'securitypolicyviolation']) addEventListener(kind, () => ++faults, true);"}});
        open(phone, lesson());
        for (const QRegularExpressionMatch& text :
             QRegularExpression("^(?:say|aside|ask|reveal) \"(.*)\"$", QRegularExpression::MultilineOption)
                 .globalMatch(QString(contentOf(lesson())))) {
            QCOMPARE(says(), text.captured(1).replace("\\\"", "\""));
            QCOMPARE(phone.valueOf("document.documentElement.scrollWidth"), 360);
            press("PageDown");
        }
        press("Home"), press("PageDown");
        const QString question = says();
        QVERIFY(endsAbove(phone, ".page.shown .shown.question .options", 400));
        press("ArrowRight");
        QVERIFY(phone.valueOf("document.querySelector('.page.shown .step.shown .narrow').getBBox().width").toDouble() >
                300);
        press("ArrowLeft");
        QCOMPARE(says(), question);
        phone.tap(".page.shown section.shown [data-option]");
        QVERIFY(comesToHave(phone, ".page.shown .answer.shown .chosen"));
        QVERIFY(phone.text(".page.shown .answer.shown .verdict.chosen")
                    .startsWith("Correct: you chose “The order is kept”"));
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

    void theAddressBarNamesTheCaption() {
        const QString chromium = QStandardPaths::findExecutable("chromium");
        if (chromium.isEmpty()) QSKIP("chromium is not on PATH");
        BrowserPhone phone(chromium);
        open(phone, fileWith(m_folder,
                             "servers 1\nbranch \"A\"\nsay \"One.\"\naside \"More.\"\nsay \"Two.\"\n"
                             "branch \"B\"\nsay \"Again.\"\n"));
        // Each branch begins with a slide without a caption, and has a caption 1.
        for (const char* address : {"#slide1", "#text1", "#text1.1", "#text2", "#slide5", "#slide6"}) {
            QCOMPARE(phone.valueOf("location.hash"), address);
            phone.call("Input.dispatchKeyEvent", {{"type", "keyDown"}, {"key", "PageDown"}});
        }
        phone.valueOf("location.hash = '#slide3'");
        QTRY_COMPARE_WITH_TIMEOUT(phone.valueOf("location.hash"), "#text1.1", kPhonePatienceMs);
        QCOMPARE(phone.text(".page.shown section.shown .says"), "More.");
    }
};

QTEST_GUILESS_MAIN(TestZabExport)
#include "tst_zab_export.moc"
