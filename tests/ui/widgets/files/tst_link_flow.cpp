// SPDX-License-Identifier: GPL-3.0-or-later
// What the desktop shares with ZabLab in a browser: it opens that one's links, and has its keys.
#include "tests/ui/widgets/window_fixture.h"
#include "ui/widgets/files/share_codes.h"
#include "ui/widgets/shell/system_keys.h"

#include <QClipboard>

using namespace zab;

class TestLinkFlow : public WindowFixture {
    Q_OBJECT

    void paste(const QString& text) {
        QGuiApplication::clipboard()->setText(text);
        trigger("share.paste");
    }

private slots:
    void init() {
        makeWindow();
        trigger("lesson.1");
    }
    void cleanup() { dropWindow(); }

    void aLinkOpensItsLessonStepAndView_data() {
        QTest::addColumn<QString>("text");
        QTest::newRow("by number") << "https://example.edu/zablab/#lesson=9&step=3&view=logs";
        QTest::newRow("by name") << "#lang=zh_CN&lesson=no-answer&view=Logs&step=3";
        QTest::newRow("in a sentence") << "See https://example.edu/#lesson=09-no-answer&view=logs&step=3.";
        QTest::newRow("escaped") << "https://example.edu/#lesson%3D9&amp;step=3%26view=logs";
    }
    void aLinkOpensItsLessonStepAndView() {
        QFETCH(QString, text);
        paste(text);
        QCOMPARE(shell().documents.name(), "09-no-answer.lab");
        QCOMPARE(progress().beat, 3);
        QVERIFY(shell().isShown("logs"));
    }
    void aLinkOpensAChallengeOrTheTour() {
        paste("#challenge=6");
        QCOMPARE(shell().documents.title(), "Two leaders at once");
        paste("#lesson=0");
        QCOMPARE(shell().documents.name(), "01-first-election.lab");
    }
    void aBugReportNamesTheVersionAndOpensTheSameRun() {
        QCoreApplication::setApplicationVersion("9.8.7");
        for (const char* id : {"run.next", "run.next", "write"}) trigger(id);
        const auto digest = m_window->feed().trace().digest();
        trigger("help.report");
        const QString report = QGuiApplication::clipboard()->text();
        QVERIFY2(report.startsWith("ZabLab 9.8.7\n"), qPrintable(report));
        QVERIFY(report.contains(qVersion()));
        trigger("lesson.2");
        paste(report);
        QCOMPARE(m_window->feed().trace().digest(), digest);
    }
    void aCopiedLinkOpensTheSameRun() {
        for (const char* id : {"run.next", "run.next", "write"}) trigger(id);
        const auto digest = m_window->feed().trace().digest();
        part<ShareCodes>().copy("https://example.edu/zablab/");
        rest();
        QString link = QGuiApplication::clipboard()->text();
        QVERIFY(link.startsWith("https://example.edu/zablab/#zab1:"));
        trigger("lesson.2");
        paste(link.replace("zab1:", "zab1%3A"));
        QCOMPARE(m_window->feed().trace().digest(), digest);
    }
    void aDamagedLinkChangesNothing_data() {
        QTest::addColumn<QString>("problem");
        QTest::newRow("#lesson=99") << "no lesson “99”";
        QTest::newRow("#challenge=<b>%251</b>x") << "no challenge “<b>%1</b>x”";
        QTest::newRow("#lesson=9&step=900") << "no step “900”";
        QTest::newRow("#lesson=9&view=lo") << "no view “lo”";
    }
    void aDamagedLinkChangesNothing() {
        QFETCH(QString, problem);
        const QString title = shell().documents.title();
        paste(QTest::currentDataTag());
        QVERIFY2(message("document").contains(problem), qPrintable(message("document")));
        QCOMPARE(shell().documents.title(), title);
    }

    void noKeyInABrowserHidesAnother() {
        std::vector<QKeySequence> keys;
        for (const ActionSpec& spec : shell().actions.specs())
            for (const QKeySequence& key : action(spec.id).shortcuts()) keys.push_back(keyInBrowser(key));
        for (const QKeySequence& one : keys) {
            const auto startsWithIt = [&one](const QKeySequence& key) {
                return one.matches(key) != QKeySequence::NoMatch;
            };
            QVERIFY2(std::ranges::count_if(keys, startsWithIt) == 1, qPrintable(one.toString()));
        }
        QCOMPARE(keyInBrowser({"Ctrl+Shift+N"}).toString(), "Shift+G, N");
        QCOMPARE(keyInBrowser({"F5"}).toString(), "F, 5");
    }
};

QTEST_MAIN(TestLinkFlow)
#include "tst_link_flow.moc"
