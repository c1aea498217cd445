// SPDX-License-Identifier: GPL-3.0-or-later
// The properties and the broken seals through the real window: a run that violates properties, its list of them, its cause chain, there and back.
#include "engine/zookeeper/zab/variants.h"
#include "tests/engine/runtime/host/hole_in_a_log.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/words/text/property_words.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/inspect/property_panel.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/window/main_window.h"

#include <QLabel>
#include <QSignalSpy>
#include <QScrollBar>
#include <QTableView>
#include <QTextBrowser>
#include <QtTest>
#include "ui/words/text/verdict_words.h"

using namespace zab;

class TestPropertyFlow : public WindowFixture {
    Q_OBJECT

private slots:
    void init();
    void cleanup() { dropWindow(); }
    void aPropertyFallsAndHoldsAgain();
    void aRowTellsWhyAndLeadsThere();
    void theArrowsWalkAlongTheList();
    void everyColumnIsSeen();
    void aViolationIsToldInWords();
    void equalZxidsWithOtherTreesAreToldApart();
    void brokenSealsAreSeenAndTellWhatTheyGuard();

private:
    void open(const char* extra = "");
    const PropertyModel& model() { return part<PropertyPanel>().model(); }
    /// Its row in the list; nullptr if it has none.
    const PropertyLamp* lamp(Property p) { return model().rowOf(p) < 0 ? nullptr : &model().lamps()[static_cast<std::size_t>(model().rowOf(p))]; }
};

void TestPropertyFlow::init() {
    m_look.setMode(Appearance::Mode::Light);
    makeWindow();
}

/// `extra`: lines behind the one of the servers.
void TestPropertyFlow::open(const char* extra) {
    const std::string text = QString::fromLatin1(kHoleInALog).replace(QStringLiteral("servers 3\n"), QStringLiteral("servers 3\n%1").arg(QLatin1String(extra))).toStdString();
    auto parsed = parseScript(text, "hole.lab");
    if (const auto* error = std::get_if<ScriptError>(&parsed)) QFAIL(error->text().c_str());
    m_window->documents().open(std::get<Script>(std::move(parsed)));
    QTRY_COMPARE(view().servers.size(), std::size_t{3});
}

void TestPropertyFlow::aPropertyFallsAndHoldsAgain() {
    open();
    QTRY_VERIFY(lamp(Property::PrefixConsistency) && lamp(Property::OneShotWatch) && lamp(Property::FencedResource));
    QVERIFY(!lamp(Property::LeaderElected));   // nobody has healed a quorum: no run is held against it
    for (const PropertyLamp& l : model().lamps()) QVERIFY(l.holds());
    trigger("run.toViolation");
    QTRY_VERIFY(std::any_of(model().lamps().begin(), model().lamps().end(), [](const PropertyLamp& l) { return !l.holds(); }));
    QVERIFY(!progress().playing);
    const auto red = std::find_if(model().lamps().begin(), model().lamps().end(), [](const PropertyLamp& l) { return !l.holds(); });
    const Property property = red->property;
    QVERIFY(!lamp(property)->holds());
    QVERIFY(lamp(Property::FencedResource)->holds());
    const int row = model().rowOf(property);
    QCOMPARE(model().index(row, PropertyModel::State).data().toString(), QStringLiteral("violated"));
    QVERIFY(model().index(row, PropertyModel::Since).data().toString().contains(QString::number(red->violated)));
    // Whoever goes to a violation sees which one.
    QTRY_COMPARE(m_window->lens().selection(), Selection::ofProperty(propertyName(property).toStdString()));
    trigger("run.back");
    QTRY_VERIFY(lamp(property)->holds());
    QCOMPARE(model().index(row, PropertyModel::State).data().toString(), QStringLiteral("holds"));
    trigger("run.step");
    QTRY_VERIFY(!lamp(property)->holds());
}

void TestPropertyFlow::aRowTellsWhyAndLeadsThere() {
    open();
    m_window->client().seek(100000);   // to the end of the script
    QTRY_VERIFY(lamp(Property::PrefixConsistency) && !lamp(Property::PrefixConsistency)->holds());
    trigger("show.property");
    QTableView* table = part<PropertyPanel>().table();
    const QModelIndex row = model().index(model().rowOf(Property::PrefixConsistency), PropertyModel::Name);
    table->scrollTo(row);
    QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(row).center());
    QTRY_COMPARE(details().inspection().badge, QStringLiteral("PrefixConsistency"));
    const Inspection shown = details().inspection();
    QCOMPARE(shown.why, propertySentence(Property::PrefixConsistency));
    QVERIFY(shown.event > 0);
    QVERIFY(!shown.causes.empty());    // how it came to be, from the trace
    QVERIFY(toText(shown).contains(QStringLiteral("Zab.tla")));
    QTRY_COMPARE(table->currentIndex().row(), model().rowOf(Property::PrefixConsistency));
    const EventId all = m_window->feed().trace().size();
    const auto browser = details().findChild<QTextBrowser*>();
    emit browser->anchorClicked(QUrl(QStringLiteral("goto:%1").arg(shown.event)));
    QTRY_VERIFY(m_window->feed().trace().size() < all);
    QVERIFY(m_window->feed().trace().size() > shown.event);
    QTRY_VERIFY(!lamp(Property::PrefixConsistency)->holds());   // the decisive event has just happened
    trigger("run.back");
    QTRY_VERIFY(lamp(Property::PrefixConsistency)->holds());
}

/// S1 has applied 1.3 without 1.2: the same last zxid, and not the same tree.
void TestPropertyFlow::equalZxidsWithOtherTreesAreToldApart() {
    auto parsed = parseScript("servers 3\nlatency 2ms jitter 0ms\npacket-time 0us\nwithout fifo-links\nstart S1 S3\nrun until leader S3\nC1 connect S3\n"
                              "run until commit\nrun 5ms\nfsync S3 20ms\nC1 create /a\nC1 create /b\ndeliver request C1-S3\ndeliver request C1-S3\n"
                              "deliver PROPOSAL 1.3 S3-S1\nrun until commit 1.2\ndeliver S3 fsync\ndeliver COMMIT 1.3 S3-S1\n",
                              "overtaken.lab");
    QVERIFY(std::holds_alternative<Script>(parsed));
    m_window->documents().open(std::get<Script>(std::move(parsed)));
    m_window->client().toViolation();
    QTRY_VERIFY(lamp(Property::LocalPrimaryOrder) && !lamp(Property::LocalPrimaryOrder)->holds());
    trigger("show.znodes");
    const auto told = [this] {
        for (const QLabel* label : m_window->findChildren<QLabel*>())
            if (label->text() == QStringLiteral("S1 at 1.3 · S3 also at 1.3, but with different znodes")) return true;
        return false;
    };
    QTRY_VERIFY(told());
}

void TestPropertyFlow::theArrowsWalkAlongTheList() {
    open();
    QTRY_VERIFY(!model().lamps().empty() && lamp(model().lamps().front().property));
    press(Qt::Key_P, Qt::AltModifier);
    QTableView* table = part<PropertyPanel>().table();
    QVERIFY(table->hasFocus() && !table->accessibleName().isEmpty());
    const std::int64_t step = view().step;
    const int next = table->currentIndex().row() + 1;
    press(Qt::Key_Down);
    QCOMPARE(table->currentIndex().row(), next);
    press(Qt::Key_Return);
    const QString name = propertyName(model().lamps()[static_cast<std::size_t>(next)].property);
    QTRY_COMPARE(m_window->lens().selection(), Selection::ofProperty(name.toStdString()));
    QCOMPARE(details().inspection().badge, name);
    QCOMPARE(view().step, step);
}

void TestPropertyFlow::everyColumnIsSeen() {
    open();
    trigger("show.property");
    QTableView* table = part<PropertyPanel>().table();
    for (const char* language : {"en", "zh_CN"})
        for (const QSize size : {QSize(960, 540), QSize(1366, 768), QSize(1920, 1080)})
            for (const bool fallen : {false, true}) {
                m_look.setLanguage(QLatin1String(language));
                m_window->resize(size);
                m_window->client().seek(fallen ? 100000 : 0);
                QTRY_COMPARE(std::all_of(model().lamps().begin(), model().lamps().end(), [](const PropertyLamp& l) { return l.holds(); }), !fallen);
                QTRY_VERIFY(table->isVisible() && m_window->size() == size);
                const auto end = [&] { return table->columnViewportPosition(PropertyModel::Source) + table->columnWidth(PropertyModel::Source); };
                QTRY_VERIFY2(end() <= table->viewport()->width() + 1, qPrintable(QStringLiteral("%1 of %2, window %3").arg(end()).arg(table->viewport()->width()).arg(size.width())));
                for (const auto column : {PropertyModel::Name, PropertyModel::State, PropertyModel::Meaning, PropertyModel::Source})
                    QVERIFY2(!table->isColumnHidden(column) && table->columnWidth(column) > 50, qPrintable(QStringLiteral("%1, %2 wide, column %3").arg(QLatin1String(language)).arg(size.width()).arg(int(column))));
                if (size.width() >= 1366) QCOMPARE(table->isColumnHidden(PropertyModel::Since), !fallen);
                QVERIFY(!table->horizontalScrollBar()->isVisible());
            }
    m_look.setLanguage(QStringLiteral("en"));
}

/// In one line there is not always room for the sentence: the name comes before it.
void TestPropertyFlow::aViolationIsToldInWords() {
    open();
    trigger("run.toViolation");
    QTRY_VERIFY(std::any_of(model().lamps().begin(), model().lamps().end(), [](const PropertyLamp& l) { return !l.holds(); }));
    const QString lead = QStringLiteral("A guarantee is violated. ");
    QTRY_VERIFY2(caption().startsWith(lead), qPrintable(caption()));
    const QString told = caption().mid(lead.size());
    QVERIFY2(std::any_of(model().lamps().begin(), model().lamps().end(), [&](const PropertyLamp& l) { return !l.holds() && told == violationText(l.property); }), qPrintable(told));
    // Every view has the alert, which leads to the reason.
    const auto alert = [this] {
        const auto found = std::ranges::find(stage().scene().things, HitKind::Property, [](const ShapeGroup& g) { return g.target.kind; });
        return found == stage().scene().things.end() ? QRectF() : found->bounds;
    };
    trigger("show.tree");
    QTest::mouseClick(&stage(), Qt::LeftButton, {}, alert().center().toPoint());
    rest();
    QVERIFY(details().isVisible() && std::ranges::any_of(model().lamps(), [&](const PropertyLamp& l) { return told == violationText(l.property) && details().inspection().badge == propertyName(l.property); }));
    trigger("run.back");
    QVERIFY(alert().isNull());
}

void TestPropertyFlow::brokenSealsAreSeenAndTellWhatTheyGuard() {
    open("without fsync-before-ack\nas in 3.4.11 ZOOKEEPER-2845\n");
    HitTarget seal;
    seal.kind = HitKind::Variant;
    seal.path = "fsync-before-ack";
    QTRY_VERIFY(stage().scene().find(seal));
    HitTarget defect = seal;
    defect.path = "ZOOKEEPER-2845";
    QVERIFY(stage().scene().find(defect));
    QVERIFY(stage().scene().find(defect)->name.contains(QStringLiteral("3.4.11")));
    const auto guarded = propertyByName(sealInfo(Seal::FsyncBeforeAck).guards);
    QVERIFY(guarded && lamp(*guarded));
    const QPoint at = stage().scene().find(seal)->bounds.center().toPoint();
    QTest::mouseClick(&stage(), Qt::LeftButton, {}, at);
    QTRY_COMPARE(details().inspection().badge, QStringLiteral("fsync-before-ack"));
    const Inspection shown = details().inspection();
    QCOMPARE(shown.why, sealSentence(Seal::FsyncBeforeAck));
    QVERIFY(toText(shown).contains(sealBroken(Seal::FsyncBeforeAck)));
    QVERIFY(!shown.also.empty());
    QCOMPARE(shown.also.front().target, Selection::ofProperty(std::string(sealInfo(Seal::FsyncBeforeAck).guards)));
    open();
    QTRY_VERIFY(!stage().scene().find(seal));
}

QTEST_MAIN(TestPropertyFlow)
#include "tst_property_flow.moc"
