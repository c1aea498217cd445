// SPDX-License-Identifier: GPL-3.0-or-later
// Watching a live ensemble in the window, with mock servers on loopback.
#include "tests/engine/real_ensemble/live/mock_server.h"
#include "tests/engine/real_ensemble/live/watching.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/widgets/attach/attachment.h"

#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QProcess>
#include <QPushButton>
#include <QTemporaryDir>

using namespace zab;
using namespace zab::test;

class TestAttach : public WindowFixture {
    Q_OBJECT

    /// All that the view says to a screen reader.
    QString words() const {
        QStringList all;
        for (const ShapeGroup& group : stage().scene().things) all << group.name << group.state;
        return all.join('\n');
    }
    QString drawn() const {
        QStringList all;
        for (const ShapeGroup& group : stage().scene().things)
            for (const Shape& shape : group.shapes) all << shape.text;
        return all.join('\n');
    }
    bool hasZnode(const char* path) const { return !view().servers.empty() && view().servers[0].tree.find(path); }

private slots:
    void init() { makeWindow(); }
    void cleanup() { dropWindow(); }

    void attachesSavesAndReplays() {
        MockData data;
        MockServer a(data, 5, "leader"), b(data, 6, "follower");
        b.whitelist = "srvr";
        data.create("/job"), data.create("/job/f__lock__0000000001", "", {0xabc});
        data.create("/secret").isDenied = true;
        QVERIFY(!action("attach.detach").isEnabled() && !action("attach.save").isEnabled());
        action("attach").trigger();
        auto* dialog = m_window->findChild<QDialog*>("attachDialog");
        auto* hosts = dialog->findChild<QLineEdit*>();
        hosts->setText("a:b"), QTest::keyClick(hosts, Qt::Key_Return);
        QVERIFY(dialog->isVisible() &&
                dialog->findChildren<QLabel*>().last()->text().startsWith("'a:b' is not a host"));
        hosts->setText(a.address() + ',' + b.address()), QTest::keyClick(hosts, Qt::Key_Return);
        ZAB_EVENTUALLY(view().leader && !view().recipes.empty());
        QCOMPARE(view().myIds.of(view().leader), 5);
        ZAB_EVENTUALLY(message("attach").contains("conf is not whitelisted") && message("attach").contains("/secret"));
        QVERIFY(shell().show("locks"));
        ZAB_EVENTUALLY(words().contains("0xabc"));
        QVERIFY(shell().show("tree"));
        ZAB_EVENTUALLY(words().contains("denied by ACL"));

        a.kill();
        ZAB_EVENTUALLY(!view().leader);
        trigger("attach.detach");
        QVERIFY(!part<Attachment>().isAttached() && message("attach").startsWith("Detached"));
        const EventId events = view().events;
        const QTemporaryDir folder;
        part<Attachment>().save(folder.filePath("w.zabwatch"));
        ZAB_EVENTUALLY(QFile::exists(folder.filePath("w.zabwatch")));

        dropWindow(), makeWindow();
        QVERIFY(m_window->documents().open(folder.filePath("w.zabwatch")));
        rest();
        shell().bench.client.seek(events);
        rest();
        QVERIFY(view().source == ViewSource::Live && view().events == events && !view().leader && hasZnode("/job"));
    }

    void readsWhatTheUserOpens() {
        MockData data;
        const MockServer server(data, 0, "standalone");
        data.create("/many");
        for (int i = 0; i <= real::live::TreeWalk::kLongestScoutedList; ++i) data.create("/many/n" + std::to_string(i));
        part<Attachment>().attach(hostsOf(server.address()));
        ZAB_EVENTUALLY(view().leader);
        QVERIFY(shell().show("tree"));
        const HitTarget plus{.kind = HitKind::Toggle, .path = "tree open /many"};
        ZAB_EVENTUALLY(stage().scene().find(plus));
        QVERIFY(!hasZnode("/many/n0"));
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, stage().scene().find(plus)->bounds.center().toPoint());
        ZAB_EVENTUALLY(hasZnode("/many/n0"));

        QVERIFY(m_window->documents().openReadyLesson());
        ZAB_EVENTUALLY(data.count(OpCode::CloseSession) == 1 && !view().isReal());
        QVERIFY(!action("attach.detach").isEnabled() && action("attach.save").isEnabled());
    }

    void theOverviewClaimsNoMoreThanTheHostsTell() {
        MockData data;
        MockServer leader(data, 3, "leader");
        leader.whitelist = "srvr";
        data.create("/a");
        part<Attachment>().attach(hostsOf(leader.address()));
        ZAB_EVENTUALLY(drawn().contains(leader.address() + " leads"));
        QVERIFY2(drawn().contains("the list of voters is unknown") && drawn().contains("S1?"), qPrintable(drawn()));
        leader.kill();
        ZAB_EVENTUALLY(drawn().contains("DOWN"));
        QVERIFY2(drawn().contains("zxid ≥ 1.1") && !drawn().contains("on disk"), qPrintable(drawn()));
        click("run.back");
        ZAB_EVENTUALLY(message("attach").startsWith("Paused."));
    }

    void asksBeforeWhatWasSeenIsLost() {
        MockData data;
        MockServer server(data, 0, "standalone");
        server.kill();
        part<Attachment>().attach(hostsOf(server.address()));
        ZAB_EVENTUALLY(message("attach").contains("keeps trying"));
        QVERIFY(!part<Attachment>().hasUnsaved());
        QVERIFY(server.start());
        ZAB_EVENTUALLY(view().leader);
        QVERIFY(!m_window->close());
        m_window->findChild<QMessageBox*>()->button(QMessageBox::Cancel)->click();
        QVERIFY(m_window->isVisible() && part<Attachment>().isAttached());
        trigger("attach.detach");
        const QTemporaryDir folder;
        part<Attachment>().save(folder.filePath("w.zabwatch"));
        ZAB_EVENTUALLY(!part<Attachment>().hasUnsaved());
        QVERIFY(m_window->close());
    }

    void refusesBadInputOnTheCommandLine() {
        const QTemporaryDir folder;
        QFile empty(folder.filePath("empty.zabwatch"));
        QVERIFY(empty.open(QIODevice::WriteOnly));
        const std::pair<QStringList, const char*> cases[] = {
            {{"--attach", "a:b"}, "is not a host"},
            {{"--attach", ""}, "at least one host"},
            {{"--attach", "127.0.0.1:0", "x.lab"}, "cannot be combined"},
            {{empty.fileName()}, "is not a saved watch"}};
        for (const auto& [arguments, complaint] : cases) {
            QProcess program;
            program.start(ZAB_BINARY_DIR "/zablab", arguments + QStringList{"--lang", "en"});
            QVERIFY(program.waitForFinished(120'000));
            QCOMPARE(program.exitCode(), 2);
            QVERIFY2(program.readAllStandardError().contains(complaint), complaint);
        }
    }
};

QTEST_MAIN(TestAttach)
#include "tst_attach.moc"
