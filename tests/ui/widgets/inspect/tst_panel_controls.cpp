// SPDX-License-Identifier: GPL-3.0-or-later
// The controls and the values of the panels Znodes, Events and Safety properties.
#include "tests/engine/runtime/host/hole_in_a_log.h"
#include "tests/ui/widgets/controls_fixture.h"
#include "ui/widgets/inspect/event_panel.h"
#include "ui/widgets/inspect/property_panel.h"
#include "ui/widgets/inspect/tree_panel.h"

#include <QTableView>
#include <QTreeView>

using namespace zab;

class TestPanelControls : public ControlsFixture {
    Q_OBJECT

    static constexpr const char* kTreeServer = "Server whose tree is shown";
    /// S2 misses the writes 1.4 and 1.5.
    static constexpr const char* kOneLags =
        "C1 create /a \"old\"\nrun 100ms\ncut S2\nC1 set /a \"new\"\nC1 create /b\nrun 100ms\n";

    QModelIndex znode(const std::string& path) const { return part<TreePanel>().model().indexOf(path); }
    QTreeView& tree() const { return control<QTreeView>("Znode tree"); }
    EventListModel& events() const { return part<EventPanel>().model(); }
    QList<EventId> listedEvents() const {
        QList<EventId> ids;
        for (int row = 0; row < events().rowCount(); ++row) ids << events().eventAt(row);
        return ids;
    }
    bool lists(EventKind kind) const {
        return std::ranges::any_of(listedEvents(), [&](EventId id) { return trace().at(id).kind == kind; });
    }

private slots:
    void cleanup() { dropWindow(); }

    void theZnodesAreThoseOfTheChosenServer() {
        openThree(kOneLags);
        trigger("show.znodes");
        QCOMPARE(control<QComboBox>(kTreeServer).count(), 3);
        for (const int id : {3, 2, 1}) {
            pick(kTreeServer, QString("as S%1 sees it").arg(id));
            QCOMPARE(m_window->lens().treeServer().value, id);
            QCOMPARE(textOfRow(znode("/a")), id == 2 ? "a|\"old\"|version 0" : "a|\"new\"|version 1");
            QCOMPARE(znode("/b").isValid(), id != 2);
            clickRow(tree(), znode("/a"));
            QCOMPARE(selection(), Selection::ofZnode({id}, "/a"));
            QVERIFY(shell().isShown("details"));
        }
        tree().setFocus();
        press(Qt::Key_Down);
        QCOMPARE(selection(), Selection::ofZnode({1}, "/b"));
        clickOn(serverCard(2));
        QCOMPARE(control<QComboBox>(kTreeServer).currentText(), "as S2 sees it");
    }

    void theZnodesPanelSaysWhichServersAgree() {
        openThree(kOneLags);
        trigger("show.znodes");
        const auto agreement = [this] { return labelsOf(part<TreePanel>()).join('|'); };
        QCOMPARE(agreement(), "S1 S3 at 1.5 · S2 at 1.3");
        perform("heal all\nrun 2s");
        QCOMPARE(agreement(), "Identical znodes on S1 S2 S3");
        clickPower(2);
        QCOMPARE(agreement(), "Identical znodes on S1 S3");
        QVERIFY(tree().isEnabled());
        pick(kTreeServer, "as S2");
        QCOMPARE(agreement(), "S2 is down. It will rebuild its tree from disk when it starts.");
        QVERIFY(!tree().isEnabled());
    }

    void aZnodesRowShowsItsLastChangeAndHasItsMenu() {
        openThree(kOneLags);
        trigger("show.znodes");
        QCOMPARE(znode("/a").data(Qt::ToolTipRole).toString(),
                 "/a\ndata: new\nversion 1, created by 1.3, changed by 1.4");
        const auto markOf = [this](const char* path) { return znode(path).data(ZnodeTreeModel::MarkRole).toInt(); };
        perform("C1 set /a \"x\"\nC1 create /c\nrun 100ms");
        QCOMPARE(markOf("/a"), ZnodeTreeModel::Changed);
        QCOMPARE(markOf("/b"), ZnodeTreeModel::Same);
        QCOMPARE(markOf("/c"), ZnodeTreeModel::Created);
        tree().scrollTo(znode("/b"));
        rightClick(*tree().viewport(), tree().visualRect(znode("/b")).center());
        chooseFromOpenMenu("Delete /b");
        expectCommand("C1 delete /b");
        QCOMPARE(textOfRow(znode("/b")), "b||deleted");
    }

    void theEventsAreThoseOfTheChosenServer() {
        openThree("run 3s\n");
        trigger("show.event");
        const QList<EventId> quiet = listedEvents();
        toggle("pings and timers");
        const QLocale english(QLocale::English);
        for (const int id : {3, 1, 2, 0}) {
            pick("Filter events by server", id == 0 ? QString("all servers") : QString("S%1").arg(id));
            QList<EventId> expected;
            const ActorId chosen = ServerId{id};
            for (EventId event = 0; event < trace().size(); ++event)
                if (id == 0 || trace().at(event).actor == chosen || trace().at(event).peer == chosen) expected << event;
            QCOMPARE(listedEvents(), expected);
            QCOMPARE(labelsOf(part<EventPanel>()).join('|'),
                     QString("%1 of %2 events")
                         .arg(english.toString(expected.size()), english.toString(qlonglong{trace().size()})));
        }
        toggle("pings and timers");
        QCOMPARE(listedEvents(), quiet);
        for (const EventId id : quiet) QVERIFY(trace().at(id).message != MessageType::Ping);
    }

    void eachTopicListsItsOwnEvents() {
        openThree(kOneLags);
        trigger("show.event");
        const std::pair<const char*, EventKind> topics[] = {
            {"election", EventKind::LeaderElected}, {"discovery", EventKind::SyncPlanned},
            {"broadcast", EventKind::ProposalMade}, {"network", EventKind::LinkCut},
            {"disk", EventKind::LogAppended},       {"clients", EventKind::ClientReply}};
        for (const auto& [topic, own] : topics) {
            pick("Filter events by topic", topic);
            for (const auto& other : topics) QVERIFY2(lists(other.second) == (other.second == own), topic);
        }
        pick("Filter events by topic", "decisions");
        QVERIFY(lists(EventKind::Decided));
        for (const EventId id : listedEvents()) QVERIFY(trace().at(id).rule != RuleId::None);
        pick("Filter events by topic", "all topics");
        for (const auto& [topic, own] : topics) QVERIFY2(lists(own), topic);
    }

    void anEventsRowSelectsItAndEnterGoesThere() {
        openThree("crash S2\nrun 1s\nstart S2\nrun 1s\n");
        trigger("show.event");
        QTableView& table = *part<EventPanel>().table();
        const QList<EventId> ids = listedEvents();
        const EventId crash = trace().lastMoment(EventKind::ServerCrashed, trace().size())->id;
        const auto row = static_cast<int>(ids.indexOf(crash));
        QCOMPARE(textOfRow(events().index(row, 0)).section('|', 0, 1), "2.000000 s|S2");
        clickRow(table, events().index(row, EventListModel::Where));
        QCOMPARE(selection(), Selection::ofEvent(crash));
        QCOMPARE(details().inspection().event, crash);
        table.setFocus();
        press(Qt::Key_Down);
        QCOMPARE(selection(), Selection::ofEvent(ids.at(row + 1)));
        select(Selection::ofEvent(crash));
        QCOMPARE(table.currentIndex().row(), row);
        QCOMPARE(view().now, sec(4));
        press(Qt::Key_Return);
        QCOMPARE(view().now, sec(2));
        QCOMPARE(server(2).life, ServerLife::Down);
        QVERIFY(listedEvents().last() < trace().size());
    }

    void goToViolationGoesToThatOfTheSelectedProperty() {
        openPlayed(std::string(kHoleInALog) + "run 1s\n");
        trigger("show.property");
        const PropertyModel& model = part<PropertyPanel>().model();
        QTableView& table = *part<PropertyPanel>().table();
        const auto violated =
            std::ranges::count_if(view().properties, [](const PropertyView& one) { return one.violated != kNoEvent; });
        QCOMPARE(labelsOf(part<PropertyPanel>()).join('|'),
                 QString("%1 of %2 properties violated").arg(violated).arg(model.rowCount()));
        clickRow(table, model.index(model.rowOf(Property::FencedResource), 0));
        QVERIFY(!control<QAbstractButton>("Go to violation").isEnabled());
        const Event violation =
            trace().at(std::ranges::find(view().properties, "PrefixConsistency", &PropertyView::id)->violated);
        clickRow(table, model.index(model.rowOf(Property::PrefixConsistency), 0));
        QVERIFY(view().now > violation.time);
        clickText("Go to violation");
        QCOMPARE(view().now, violation.time);
        QVERIFY(trace().size() > violation.id);
        trigger("run.restart");
        QCOMPARE(labelsOf(part<PropertyPanel>()).join('|'), QString("%1 properties hold").arg(model.rowCount()));
    }
};

QTEST_MAIN(TestPanelControls)
#include "tst_panel_controls.moc"
