// SPDX-License-Identifier: GPL-3.0-or-later
// An engineer drops logs on the window, reads the summary, steps through the outage and recreates it.
#include "tests/ui/widgets/window_fixture.h"
#include "ui/widgets/incidents/summary_panel.h"
#include "ui/widgets/timeline/timeline_view.h"
#include "ui/words/incidents/lesson_links.h"

#include <QClipboard>
#include <QMimeData>
#include <QScrollBar>
#include <QTextBrowser>

using namespace zab;

class TestIncidentFlow : public WindowFixture {
    Q_OBJECT

    static QString pathOf(const QString& name) { return ZAB_SOURCE_DIR "/tests/incidents/" + name; }
    static QString textIn(const QWidget& panel) { return panel.findChild<QTextBrowser*>()->toPlainText(); }

    void drop(const QStringList& paths) {
        QMimeData data;
        QList<QUrl> urls;
        for (const QString& path : paths) urls << QUrl::fromLocalFile(path);
        data.setUrls(urls);
        // Older releases of Qt take only a QPoint, which Qt 6.12 deprecates.
        using Position = std::conditional_t<(QT_VERSION < QT_VERSION_CHECK(6, 12, 0)), QPoint, QPointF>;
        QDragEnterEvent enter(Position(10, 10), Qt::CopyAction, &data, Qt::LeftButton, {});
        QDropEvent event({10, 10}, Qt::CopyAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(m_window.get(), &enter);
        QApplication::sendEvent(m_window.get(), &event);
    }
    void openLogs(const QString& name = "leader-paused/logs") {
        drop({pathOf(name)});
        QTRY_VERIFY(view().isReal());
        rest();
    }
    void clickServer(int rank) {
        const ShapeGroup* card = stage().scene().find({HitKind::Server, ServerId{rank}});
        QVERIFY(card);
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, card->bounds.center().toPoint());
        rest();
    }
    /// Scrolls to the first place where the summary says this, and clicks there.
    void clickInSummary(const QString& text) {
        auto* page = part<SummaryPanel>().findChild<QTextBrowser*>();
        QTextCursor cursor = page->document()->find(text);
        QVERIFY2(!cursor.isNull(), qPrintable(text));
        cursor.setPosition(cursor.selectionStart() + 1);
        page->setTextCursor(cursor);
        QTest::mouseClick(page->viewport(), Qt::LeftButton, {}, page->cursorRect().center());
        rest();
    }

private slots:
    void init() {
        makeWindow();
        QVERIFY(m_window->documents().openReadyLesson());
        rest();
    }
    void cleanup() { dropWindow(); }

    void theFirstScreenHasNoControlsForIncidents() {
        for (const char* id : {"incident.summary", "incident.recreate", "incident.back"}) QVERIFY(!button(id));
    }

    void droppedLogsOpenAtTheOutageWithTheirSummary() {
        openLogs();
        QVERIFY(shell().isShown("summary") && shell().isShown("timeline"));
        QVERIFY2(caption().contains("Inferred: S2 is frozen"), qPrintable(caption()));
        QVERIFY(textIn(part<SummaryPanel>()).contains("zk2.log:"));
        tests::finishDeferredWork(shell(), 1000);  // including the timer behind "Working…"
        QVERIFY(message("busy").isEmpty());
        click("copySummary");
        QVERIFY(QGuiApplication::clipboard()->text().contains("zk2.log:"));
    }

    void theSummaryIsClosedAndOpenedAgain() {
        QVERIFY(!action("show.summary").isEnabled());
        openLogs();
        const auto& panel = part<SummaryPanel>();
        for (const bool isOpen : {false, true}) {
            click("incident.summary");
            QVERIFY(panel.isVisible() == isOpen && action("incident.summary").isChecked() == isOpen);
        }
        click("close", &panel);
        QVERIFY(!panel.isVisible() && view().isReal());
        trigger("show.summary");
        QVERIFY(panel.isVisible() && textIn(panel).contains("zk2.log:"));
    }

    void closingASummaryThatStandsAloneLeavesTheIncident() {
        QVERIFY(m_window->documents().openText("kazoo.exceptions.NoNodeError\n"));
        QTRY_VERIFY(view().isReal());
        rest();
        click("close", &part<SummaryPanel>());
        QVERIFY(!view().isReal() && stage().isVisible());
    }

    void aFindingUnfoldsAndFoldsAndLeadsToItsLesson() {
        openLogs();
        const auto& panel = part<SummaryPanel>();
        const real::SummaryLine cause = panel.summary().causes().findings.at(0);
        const QString folded = textIn(panel), start = cause.text.left(12);
        clickInSummary(start);
        QVERIFY(textIn(panel).contains("Lesson: "));
        clickInSummary(start);
        QCOMPARE(textIn(panel), folded);
        clickInSummary(start);
        clickInSummary("Lesson: ");
        QVERIFY(!view().isReal());
        QCOMPARE(shell().documents.name(), QFileInfo(real::lessonPath(cause.lesson)).fileName());
    }

    void severalFilesAreOneIncident() {
        drop({pathOf("slow-disks/logs/zk1.log"), pathOf("slow-disks/logs/zk3.log")});
        QTRY_VERIFY(view().isReal());
        QCOMPARE(view().servers.size(), 3);
        QVERIFY(view().servers[1].known.state != Certainty::Logged);
    }

    void aTransactionLogAloneOpensItsDirectory() {
        openLogs("leader-paused/data/zk1/version-2/log.100000001");
        QVERIFY(!view().servers.empty());
    }

    void pastedLinesOpenToo() {
        QFile log(pathOf("leader-killed-under-load/forms/docker-compose/compose.log"));
        QVERIFY(log.open(QIODevice::ReadOnly));
        QGuiApplication::clipboard()->setText(QString::fromUtf8(log.readAll()));
        press(Qt::Key_V, Qt::ControlModifier);
        QTRY_VERIFY(view().isReal());
        QCOMPARE(view().servers.size(), 3);
    }

    void aSecondPasteAddsToTheFirst() {
        for (const QString log : {"zk1.log", "zk3.log", "zk2.log"}) {
            QFile file(pathOf("leader-paused/logs/" + log));
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QString before = textIn(part<SummaryPanel>());
            QGuiApplication::clipboard()->setText(QString::fromUtf8(file.readAll()));
            press(Qt::Key_V, Qt::ControlModifier);
            QTRY_VERIFY(view().isReal() && textIn(part<SummaryPanel>()) != before);
        }
        QVERIFY(textIn(part<SummaryPanel>()).contains("frozen for about 18"));
        QVERIFY(!textIn(part<SummaryPanel>()).contains("Without the log"));
    }

    void aClickOnAStatementGoesToItsTimeAndShowsItsLines() {
        openLogs("uncommitted-tail/logs");
        auto& panel = part<SummaryPanel>();
        QVERIFY(panel.summary().sections.at(1).findings.at(2).text.contains("dropped transactions"));
        panel.follow(QUrl(QStringLiteral("finding:%1").arg(panel.summary().causes().findings.size() + 2)));
        rest();
        QVERIFY2(caption().contains("TRUNC"), qPrintable(caption()));
        panel.follow(QUrl("finding:12"));
        QVERIFY(panel.findChild<QTextBrowser*>()->verticalScrollBar()->value() > 0);
    }

    void aClientsErrorOpensWithOnlyItsSummary() {
        QVERIFY(m_window->documents().openText("kazoo.exceptions.NoNodeError\n"));
        QTRY_VERIFY(view().isReal());
        rest();
        QVERIFY(textIn(part<SummaryPanel>()).contains("A create needs its parent.") && !shell().isShown("timeline"));
        QVERIFY(!stage().isVisible() && !button("run.play") && !action("incident.recreate").isEnabled());
        QVERIFY(part<SummaryPanel>().width() > m_window->width() * 9 / 10);
        trigger("real.leave");
        QVERIFY(stage().isVisible() && button("run.play"));
    }

    void onlyWhatAnIncidentCanShowIsOffered() {
        QVERIFY(shell().show("writes"));
        openLogs();
        QVERIFY(shell().isShown("overview") && !button("view.auto"));
        for (const char* id : {"show.writes", "show.locks", "show.cap"}) QVERIFY2(!action(id).isEnabled(), id);
        shell().mode.set(&WindowState::presents, true);
        QVERIFY(!shell().isShown("summary") && !shell().isShown("timeline"));
    }

    void anotherViewGetsTheWholeWindowUntilADrawerIsAskedFor() {
        openLogs();
        QVERIFY(shell().show("election"));
        QVERIFY(!shell().isShown("summary") && !shell().isShown("timeline"));
        QVERIFY(shell().show("summary") && shell().show("logs") && shell().isShown("summary"));
    }

    void aFolderWithoutLogsLeavesTheRunOpen() {
        const QTemporaryDir empty;
        drop({empty.path()});
        QTRY_VERIFY(!message("document").isEmpty());
        QVERIFY(!view().isReal());
    }

    void aClickShowsTheLinesBehindAServerAndABand() {
        openLogs();
        clickServer(1);
        QVERIFY2(textIn(details()).contains("zk1.log:") && textIn(details()).contains("FOLLOWING"),
                 qPrintable(textIn(details())));
        auto& timeline = part<TimelineView>();
        const auto& things = timeline.scene().things;
        const auto band = std::ranges::find_if(things, [](const ShapeGroup& g) { return g.name == "S3: LEADING"; });
        QVERIFY(band != things.end());
        QTest::mouseClick(&timeline, Qt::LeftButton, {}, band->bounds.center().toPoint());
        rest();
        QCOMPARE(view().servers[2].state, ServerState::Leading);
        QVERIFY(textIn(details()).contains("zk3.log:"));
    }

    void aLeaderThatDoesNotServeYetLooksDifferentOnTheTimeline() {
        openLogs("slow-disks/logs");
        const auto& things = part<TimelineView>().scene().things;
        QCOMPARE(std::ranges::count(things, QStringLiteral("S3: LEADING · not serving yet"), &ShapeGroup::name), 1);
    }

    void nextAndBackStepThroughTheIncident() {
        openLogs();
        const QString first = caption();
        click("run.next");
        QVERIFY2(caption().contains("loses its connection to S2"), qPrintable(caption()));
        click("run.back");
        QCOMPARE(caption(), first);
        playAtFullSpeed();
        click("run.play");
        QVERIFY(caption().endsWith("The logs end here."));
        press(Qt::Key_Home);
        QCOMPARE(view().events, 0);
    }

    void nothingCanBeDoneToARealEnsemble() {
        openLogs();
        QVERIFY(!stage().scene().find({HitKind::Power, ServerId{1}}));
        QVERIFY(!button("write") && !action("fault.cut").isEnabled() && !action("file.save").isEnabled());
        const EventId before = view().events;
        shell().bench.client.execute(CrashServer{ServerId{1}});
        rest();
        QCOMPARE(view().events, before);
        QVERIFY(message("run").contains("real ensemble"));
    }

    void unsavedWorkInTheSimulatorSurvivesAnIncident() {
        shell().bench.client.execute(StartServers{{ServerId{1}}});
        rest();
        QVERIFY(m_window->documents().isModified());
        const BranchInfo own = progress().branch;
        openLogs();
        QVERIFY(m_window->documents().isModified());
        trigger("real.leave");
        QVERIFY(!view().isReal() && action("file.save").isEnabled());
        QCOMPARE(progress().branch.deeds, own.deeds);
    }

    void theRecreationIsARunThatCanBeChanged() {
        openLogs();
        click("run.next");
        const QString left = caption();
        click("incident.recreate");
        QTRY_VERIFY_WITH_TIMEOUT(!view().isReal(), 120'000);
        rest();
        QVERIFY2(message("recreation").startsWith("This simulation matches the logs"),
                 qPrintable(message("recreation")));
        QCOMPARE(view().servers[1].life, ServerLife::Frozen);
        shell().bench.client.playScript();
        rest();
        QCOMPARE(view().leader, ServerId{3});
        clickPower(3);
        QCOMPARE(view().servers[2].life, ServerLife::Down);
        click("incident.back");
        QVERIFY(view().isReal());
        QCOMPARE(caption(), left);
    }

    void anotherLanguageKeepsTheMoment() {
        openLogs();
        const EventId before = view().events;
        m_look.setLanguage("zh_CN");
        rest();
        QCOMPARE(view().events, before);
        QVERIFY2(caption().contains("推断"), qPrintable(caption()));
        QVERIFY(textIn(part<SummaryPanel>()).contains("推断"));
    }

    void everyEnabledActionIsSafeOnAnIncident() {
        openLogs("leader-paused");
        for (const ActionSpec& spec : shell().actions.specs()) {
            const QString id = QString::fromStdString(spec.id);
            if (!id.startsWith("show.") && !id.startsWith("run.") && !id.startsWith("step.") &&
                !id.startsWith("question."))
                continue;
            action(spec.id).trigger();
            shell().bench.client.pause();
            rest();
            QVERIFY2(view().isReal(), spec.id.c_str());
        }
    }
};

QTEST_MAIN(TestIncidentFlow)
#include "tst_incident_flow.moc"
