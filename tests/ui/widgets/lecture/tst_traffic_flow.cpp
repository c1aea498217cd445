// SPDX-License-Identifier: GPL-3.0-or-later
// A lecturer wants steady traffic with everything on one screen, and crashes servers while it runs.
#include "tests/ui/widgets/lecture/lecture_fixture.h"
#include "ui/views/all/all_view.h"
#include "ui/widgets/help/search_dialog.h"
#include "ui/widgets/inspect/plot_panel.h"
#include "ui/words/text/event_text.h"

#include <QLineEdit>

#include <qcustomplot.h>

using namespace zab;

class TestTrafficFlow : public LectureFixture {
    Q_OBJECT

    /// False if the run pauses first.
    template <class Condition>
    [[nodiscard]] bool playsUntil(Condition isThere) {
        const auto hasEnded = [&] { return !m_window->feed().waits() && (!progress().playing || isThere()); };
        return fastForwardUntil(hasEnded) && progress().playing;
    }
    void clickWhilePlaying(const HitTarget& target) {
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, pointOn(target));
    }
    void startTraffic() {
        QTest::mouseClick(button("traffic"), Qt::LeftButton);
        QVERIFY(playsUntil([this] { return view().now > sec(5); }));
    }
    void failOver() {
        clickWhilePlaying({HitKind::Power, ServerId{5}});
        QVERIFY(playsUntil([this] { return !view().commits.outages.empty() && view().commits.outages[0].isOver(); }));
    }
    /// Its texts, in the order of drawing. They begin with the three values of the vertical axis.
    QString chart() const {
        QStringList texts;
        if (const ShapeGroup* drawn = chartIn(stage().scene()))
            for (const Shape& shape : drawn->shapes)
                if (shape.kind == ShapeKind::Label) texts << shape.text;
        return texts.join(u'|');
    }
    static QString labelsOf(const QCustomPlot& plot) {
        QStringList labels;
        for (const QCPItemText* label : plot.findChildren<QCPItemText*>()) labels << label->text();
        return labels.join(u'|');
    }

private slots:
    void init() {
        openSandbox();
        action("speed.4×").trigger();
    }
    void cleanup() { dropWindow(); }

    void oneClickMovesEverythingAndFaultsDoNotPauseIt() {
        startTraffic();
        QVERIFY(button("traffic")->isChecked());
        QVERIFY2(caption().contains("keep writing"), qPrintable(caption()));
        QVERIFY(stage().kinds() == std::vector{ViewKind::All});
        for (const HitKind kind : {HitKind::Packet, HitKind::AckLamp, HitKind::Value, HitKind::Client})
            QVERIFY(playsUntil([&] { return drawn({kind}) != nullptr; }));
        failOver();
        const QString length = outageText(view().commits.outages.at(0).length(view().now));
        QVERIFY2(playsUntil([&] { return caption().contains(length); }), qPrintable(caption()));
        clickWhilePlaying({HitKind::Power, ServerId{5}});
        QVERIFY(playsUntil([this] { return server(5).serving; }));
        QTest::mouseClick(button("write"), Qt::LeftButton);
        QVERIFY(playsUntil([this] { return server(5).tree.find("/a") != nullptr; }));
        QVERIFY(stage().kinds() == std::vector{ViewKind::All});
        click("traffic");
        QVERIFY(!view().traffic.isOn && !button("traffic")->isChecked());
        QVERIFY2(caption().contains("The traffic has stopped (sessions closed: 3 of 3)."), qPrintable(caption()));
    }

    void homeLeadsToAllInOneClickAndInvitesACrash() {
        const auto isInvited = [this] {
            return part<CaptionBar>().findChild<QLabel*>("caption")->text().contains("of the leader, S5.");
        };
        const auto playFromHome = [this] {
            QTest::mouseClick(button("sandbox.traffic"), Qt::LeftButton);
            QVERIFY(
                playsUntil([this] { return view().traffic.isOn && stage().kinds() == std::vector{ViewKind::All}; }));
        };
        QVERIFY(!view().traffic.isOn && !progress().playing && !isInvited());
        showView("logs");
        trigger("home");
        playFromHome();
        QVERIFY(playsUntil(isInvited));
        QVERIFY(!part<CaptionBar>().forClass().caption.contains("of the leader, S5."));
        trigger("home");
        playFromHome();
        QCOMPARE(progress().actions->size(), 1U);
        failOver();
        QVERIFY(!part<CaptionBar>().forClass().caption.contains("power button"));
    }

    void anEmptyAllViewStartsIt() {
        showView("all");
        clickWhilePlaying({.kind = HitKind::Button, .path = kStartTraffic});
        QVERIFY(playsUntil([this] { return view().traffic.isOn; }));
    }

    void theChartsFollowTheRun() {
        startTraffic();
        failOver();
        click("run.play");
        const Outage outage = view().commits.outages.at(0);
        shell().bench.client.seekToEvent(outage.end);
        rest();
        const QString labels = chart(), length = outageText(outage.to - outage.from);
        QVERIFY2(labels.contains("S5 crashed") && labels.contains(length), qPrintable(labels));
        clickOn({.kind = HitKind::Toggle, .path = kLatencyToggle});
        const QString ofLatency = chart();
        QVERIFY2(ofLatency.startsWith("0|300|600|") && ofLatency.contains("S5 crashed"), qPrintable(ofLatency));
        click("undo");
        QVERIFY2(chart().isEmpty(), qPrintable(chart()));
        trigger("redo");
        QCOMPARE(chart(), ofLatency);
        const QTemporaryDir folder;
        shell().documents.save(folder.filePath("traffic.lab"));
        rest();
        QVERIFY(shell().documents.open(folder.filePath("traffic.lab")));
        rest();
        QVERIFY(button("traffic")->isChecked());
        QCOMPARE(chart(), labels);
        press(Qt::Key_O, Qt::AltModifier);
        for (const QCustomPlot* plot : m_window->findChild<PlotPanel*>()->findChildren<QCustomPlot*>())
            QVERIFY2(labelsOf(*plot).contains("S5 crashed") && labelsOf(*plot).contains(length),
                     qPrintable(labelsOf(*plot)));
    }

    void aHeadingOpensItsView() {
        for (const ViewKind kind : {ViewKind::Writes, ViewKind::Tree, ViewKind::Locks, ViewKind::Election}) {
            if (kind == ViewKind::Election) clickPower(5), click("run.next"), click("run.next");
            showView("all");
            clickOn({.kind = HitKind::ViewLink, .path = std::string(viewName(kind))});
            QVERIFY(stage().kinds() == std::vector{kind});
            QCOMPARE(chart(), QString());
        }
    }

    void searchFindsIt_data() {
        QTest::addColumn<QString>("words");
        for (const char* words : {"traffic", "load", "keep writing"}) QTest::newRow(words) << words;
    }
    void searchFindsIt() {
        QFETCH(QString, words);
        press(Qt::Key_F, Qt::ControlModifier);
        auto* input = m_window->findChild<SearchDialog*>()->findChild<QLineEdit*>();
        QTest::keyClicks(input, words);
        QTest::keyClick(input, Qt::Key_Return);
        QVERIFY(QTest::qWaitFor([this] { return view().traffic.isOn; }, tests::kHangMs));
    }
};

QTEST_MAIN(TestTrafficFlow)
#include "tst_traffic_flow.moc"
