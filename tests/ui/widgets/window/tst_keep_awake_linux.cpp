// SPDX-License-Identifier: GPL-3.0-or-later
// Presenting keeps the screen awake. The test plays the session bus and the desktop itself, on a socket of its own.
#include "tests/ui/widgets/window_fixture.h"

#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusServer>
#include <QDBusVirtualObject>
#include <QLocalServer>

using namespace zab;

namespace {

const QString kKde = "org.freedesktop.ScreenSaver", kGnome = "org.gnome.SessionManager", kXfce = "org.xfce.ScreenSaver";
const QString kKdeInhibit = "/org/freedesktop/ScreenSaver Inhibit(ss) zablab,Presenting a lecture";
const QString kGnomeInhibit = "/org/gnome/SessionManager Inhibit(susu) zablab,0,Presenting a lecture,8";
const QString kXfceInhibit = "/org/xfce/ScreenSaver Inhibit(ss) zablab,Presenting a lecture";
const QString kXfceRelease = "/org/xfce/ScreenSaver UnInhibit(u) 42";
const QString kKdeRelease = "/org/freedesktop/ScreenSaver UnInhibit(u) 41";
const QString kGnomeRelease = "/org/gnome/SessionManager Uninhibit(u) 42";

class MockDesktop : public QDBusVirtualObject {
public:
    explicit MockDesktop(const QString& socket) : m_server("unix:path=" + socket) {
        connect(&m_server, &QDBusServer::newConnection, this, [this](const QDBusConnection& client) {
            m_clients.emplace_back(client).registerVirtualObject("/", this, QDBusConnection::SubPath);
        });
    }

    QString introspect(const QString&) const override { return {}; }
    bool handleMessage(const QDBusMessage& call, const QDBusConnection& client) override {
        QMetaObject::invokeMethod(this, [this, call, client] { answer(call, client); }, Qt::QueuedConnection);
        return true;
    }
    std::ptrdiff_t clients() const { return std::ranges::count_if(m_clients, &QDBusConnection::isConnected); }
    void answerLate() {
        isSlow = false;
        for (const auto& [reply, client] : std::exchange(m_unsent, {})) client.send(reply);
    }

    QStringList services{kKde, kGnome}, calls;
    bool isSlow = false;

private:
    void answer(const QDBusMessage& call, const QDBusConnection& client) {
        QDBusMessage reply = call.createReply();
        if (call.member() == "Hello") {
            client.send(reply << QString(":1.1"));
            return;
        }
        calls << QString("%1 %2(%3) %4")
                     .arg(call.path(), call.member(), call.signature(),
                          QVariant(call.arguments()).toStringList().join(','));
        if (call.member() == "Inhibit") reply << (call.interface() == kKde ? 41U : 42U);
        if (!services.contains(call.interface())) reply = call.createErrorReply(QDBusError::ServiceUnknown, "missing");
        if (isSlow) m_unsent.emplace_back(reply, client);
        else client.send(reply);
    }

    QDBusServer m_server;
    std::vector<QDBusConnection> m_clients;
    std::vector<std::pair<QDBusMessage, QDBusConnection>> m_unsent;
};

}  // namespace

class TestKeepAwake : public WindowFixture {
    Q_OBJECT

private slots:
    void init() {
        m_folder.emplace();
        m_desktop.emplace(m_folder->filePath("bus"));
        useSocket("bus");
        makeWindow();
        trigger("lesson.0");
    }
    void cleanup() {
        dropWindow();
        QVERIFY(until([this] { return m_desktop->clients() == 0; }));
        m_desktop.reset();
    }

    void theScreenIsAwakeWhilePresentingAndOnlyThen_data() {
        QTest::addColumn<QStringList>("services");
        QTest::addColumn<QStringList>("releases");
        QTest::newRow("KDE") << QStringList{kKde} << QStringList{kKdeRelease};
        QTest::newRow("GNOME") << QStringList{kGnome} << QStringList{kGnomeRelease};
        QTest::newRow("Xfce") << QStringList{kXfce} << QStringList{kXfceRelease};
        QTest::newRow("none") << QStringList() << QStringList();
    }
    void theScreenIsAwakeWhilePresentingAndOnlyThen() {
        QFETCH(QStringList, services);
        QFETCH(QStringList, releases);
        m_desktop->services = services;
        QCOMPARE(m_desktop->clients(), 0);
        trigger("present");
        QVERIFY(until([this] { return m_desktop->calls.size() >= 3; }));
        shell().show("details");
        trigger("run.next");
        QCOMPARE(std::exchange(m_desktop->calls, {}), QStringList({kKdeInhibit, kGnomeInhibit, kXfceInhibit}));
        QCOMPARE(m_desktop->clients(), 1);
        trigger("present");
        QVERIFY(until([this] { return m_desktop->clients() == 0; }));
        QCOMPARE(m_desktop->calls, releases);
    }

    void aRequestThatIsGrantedLateIsReleased() {
        m_desktop->isSlow = true;
        trigger("present");
        QVERIFY(until([this] { return !m_desktop->calls.isEmpty(); }));
        shell().mode.set(&WindowState::presents, false);
        m_desktop->answerLate();
        QVERIFY(until([this] { return m_desktop->clients() == 0; }));
        QCOMPARE(m_desktop->calls, QStringList({kKdeInhibit, kGnomeInhibit, kXfceInhibit, kKdeRelease, kGnomeRelease}));
    }

    void theBusIsFoundInTheRuntimeFolder() {
        qunsetenv("DBUS_SESSION_BUS_ADDRESS");
        qputenv("XDG_RUNTIME_DIR", m_folder->path().toLocal8Bit());
        trigger("present");
        QVERIFY(until([this] { return m_desktop->calls.size() == 3; }));
    }

    void presentingNeedsNoBus() {
        QLocalServer mute;  // It accepts a connection, and never says a word.
        QVERIFY(mute.listen(m_folder->filePath("mute")));
        for (const char* socket : {"missing", "mute"}) {
            useSocket(socket);
            trigger("present");
            QVERIFY(m_window->isFullScreen());
            trigger("present");
            QVERIFY(std::ranges::count(shell().messages.all(), UserMessage::Level::Problem, &UserMessage::level) == 0);
        }
        QVERIFY(until([&mute] { return mute.hasPendingConnections(); }));
    }

private:
    static bool until(const std::function<bool()>& isThere) { return QTest::qWaitFor(isThere, tests::kHangMs); }
    void useSocket(const char* name) const {
        qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=" + m_folder->filePath(name).toLocal8Bit());
    }

    std::optional<QTemporaryDir> m_folder;
    std::optional<MockDesktop> m_desktop;
};

QTEST_MAIN(TestKeepAwake)
#include "tst_keep_awake_linux.moc"
