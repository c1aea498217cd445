// SPDX-License-Identifier: GPL-3.0-or-later
// The phones of a class, from the switch to the tap. Everything listens on and connects to 127.0.0.1.
#include "tests/systems.h"
#include "tests/ui/widgets/classroom/phone_clients.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/features/phones/local_addresses.h"
#include "ui/features/phones/phone_server.h"
#include "ui/features/phones/qr_code.h"
#include "ui/features/phones/small_png.h"
#include "ui/widgets/classroom/phone_cover.h"
#include "ui/widgets/classroom/phone_dialog.h"
#include "ui/widgets/classroom/phone_room.h"

#include <QAction>
#include <QBackingStore>
#include <QLabel>
#include <QListWidget>
#include <QPaintEngine>
#include <QPainter>
#include <QPushButton>
#include <QtTest>

using namespace zab;
using namespace std::chrono_literals;

#define SOON(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, kPhonePatienceMs)

namespace {

using Counts = std::vector<int>;

PhoneQuestion openQuestion(quint64 id = 7) {
    return {id, "Who leads?", {"S1", "S2", "S3"}, true, -1, "Its zxid is the newest."};
}

std::unique_ptr<PhoneServer> askingServer(const PhoneLimits& limits = {}) {
    auto server = PhoneServer::listen(QHostAddress::LocalHost, limits);
    if (server) server->show({openQuestion(), "A sentence", false, "en"});
    return server;
}

/// Lies over the view, and counts how often it is painted anywhere but on the screen.
struct CountedPicture : QWidget {
    using QWidget::QWidget;
    int grabs = 0;
    QColor color = Qt::red;
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        if (painter.paintEngine()->paintDevice() != backingStore()->paintDevice()) ++grabs;
        painter.fillRect(rect(), color);
    }
};

/// The port that a server would get now.
int freePort() { return QUrl(askingServer()->url()).port(); }

}  // namespace

class TestPhones : public WindowFixture {
    Q_OBJECT

private slots:
    void cleanup() { dropWindow(); }

    void offMeansNoSocket() {
        const int port = freePort();
        makeHall();
        room().setQuestion(openQuestion());
        QVERIFY(!action("phones").isChecked() && !action("phones.code").isEnabled());
        trigger("phones");
        QCOMPARE(freePort(), port);
        const auto* list = dialog()->findChild<QListWidget*>();
        QCOMPARE(list->currentItem()->text(), "This computer only: 127.0.0.1");
        QVERIFY(list->findItems(": 0.0.0.0", Qt::MatchEndsWith).isEmpty());
        QTest::keyClick(dialog(), Qt::Key_Escape);
        QVERIFY(!action("phones").isChecked() && !dialog());

        QVERIFY(switchOn());
        const QString first = room().url();
        QCOMPARE(QUrl(first).port(), port);
        SocketPhone phone(first);
        QVERIFY(phone.state().body.contains("Who leads?"));
        SOON(room().phones() == 1);
        trigger("phones");
        QCOMPARE(freePort(), port);
        QVERIFY(room().phones() == 0 && !cover() && !action("phones.code").isEnabled());
        QVERIFY(switchOn());
        QCOMPARE(phone.state().status, 404);  // another word
    }

    void aTakenPortIsPassedAndAnyFreeOneIsTheLastResort() {
        const PhoneLimits usual;
        const auto isUsual = [&usual](const QString& url) {
            return QUrl(url).port() >= usual.firstPort && QUrl(url).port() < usual.firstPort + usual.ports;
        };
        std::vector<std::unique_ptr<PhoneServer>> others;
        do others.push_back(askingServer());
        while (isUsual(others.back()->url()) && std::ssize(others) <= usual.ports);
        QVERIFY(others.size() > 2 && !isUsual(others.back()->url()));
        QCOMPARE(SocketPhone(others.back()->url()).state().status, 200);
        const int freed = QUrl(others[1]->url()).port();
        others[1].reset();
        makeHall();
        QVERIFY(switchOn());
        QCOMPARE(QUrl(room().url()).port(), freed);
    }

    void anAddressWithoutAPortIsASentence() {
        makeHall();
        trigger("phones");
        emit dialog() -> chosen(QHostAddress());
        QVERIFY(dialog()->findChild<QLabel*>("phoneSentence")->text().startsWith("Cannot open a port on"));
    }

    void theRealNetworkIsOfferedFirst() {
        const std::vector<LocalAddress> offered =
            likeliestFirst({{QHostAddress("169.254.7.7"), "Ethernet"},
                            {QHostAddress("172.20.0.1"), "vEthernet (WSL)"},
                            {QHostAddress("192.168.56.1"), "VMware Network Adapter VMnet1"},
                            {QHostAddress("10.1.2.3"), "WLAN"}});
        QCOMPARE(offered.front().adapter, "WLAN");
        QCOMPARE(offered.back().adapter, "Ethernet");
    }

    void theCodeCoversUntilAKey() {
        makeHall();
        QVERIFY(switchOn());
        QVERIFY(cover()->isVisible() && cover()->accessibleName().contains(room().url()));
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        const QSignalSpy steps(&action("run.next"), &QAction::triggered);
        for (const Qt::Key key :
             {Qt::Key_Q, Qt::Key_Escape, Qt::Key_PageDown, Qt::Key_PageUp, Qt::Key_Period, Qt::Key_F5}) {
            QTest::keyClick(m_window->windowHandle(), key);
            QVERIFY(cover()->isHidden() && stage().hasFocus());
            QTest::keyClick(m_window->windowHandle(), Qt::Key_Q);
            QVERIFY(cover()->isVisible());
        }
        QCOMPARE(steps.size(), 0);
        QVERIFY(!shell().mode.state().presents && !action("blank").isChecked());
        QTest::mouseClick(cover(), Qt::LeftButton);
        QTest::keyClick(m_window->windowHandle(), Qt::Key_PageDown);
        QCOMPARE(steps.size(), 1);
    }

    void theCodeIsThatOfTheAddress() {
        makeHall();
        m_look.setMode(Appearance::Mode::Dark);
        QVERIFY(switchOn());
        const QImage sheet = cover()->grab().toImage(), code = qrCodeOf(room().url());
        m_look.setMode(Appearance::Mode::System);
        QVERIFY(code.pixelColor(3, 3) == Qt::white && code.pixelColor(4, 4) == Qt::black);
        // The first long black bar is the top of the upper left finder: seven modules.
        QPoint corner;
        int bar = 0;
        for (int y = 0; y < sheet.height() && bar == 0; ++y)
            for (int x = 0, run = 0; x < sheet.width() && bar == 0; ++x) {
                if (sheet.pixel(x, y) == qRgb(0, 0, 0)) ++run;
                else if (const int ended = std::exchange(run, 0); ended >= 70) corner = {x - (bar = ended), y};
            }
        const int module = bar / 7, side = module * code.width();
        QVERIFY(side > sheet.height() * 2 / 3);
        QCOMPARE(
            sheet.copy(corner.x() - 4 * module, corner.y() - 4 * module, side, side).convertToFormat(code.format()),
            code.scaled(side, side));
    }

    void threeHundredVote() {
        makeHall();
        room().setQuestion(openQuestion());
        QVERIFY(switchOn());
        std::vector<SocketPhone> phones(300, SocketPhone(room().url()));
        for (SocketPhone& phone : phones) QCOMPARE(phone.state().status, 200);
        std::vector<std::unique_ptr<QTcpSocket>> lines(phones.size());
        for (std::size_t i = 0; i < phones.size(); ++i)
            lines[i] = phones[i].send(phones[i].voteRequest(i < 170 ? 0 : 1 + int(i >= 270)));
        for (const auto& line : lines) QCOMPARE(SocketPhone::replyOn(*line).status, 200);
        SOON(m_counts == Counts({170, 100, 30}));
        QCOMPARE(room().phones(), 300);
        QVERIFY(cover()->accessibleDescription().endsWith("Phones: 300"));
        for (std::size_t i = 0; i < 20; ++i) QVERIFY(phones[i].vote(2) == 200 && phones[i].vote(2) == 200);
        SOON(m_counts == Counts({150, 100, 50}));
        QCOMPARE(phones[0].state().json()["mine"], 2);

        room().setQuestion(openQuestion(8));
        QCOMPARE(phones[0].vote(1), 409);  // meant for the question before
        QCOMPARE(phones[0].state().json()["mine"], -1);
        QCOMPARE(phones[0].vote(1), 200);
        SOON(m_counts == Counts({0, 1, 0}));
    }

    void theAnswerStaysUntilTheReveal() {
        const auto server = askingServer();
        SocketPhone phone(server->url());
        const QJsonObject asked = phone.state().json().value("shown")["question"].toObject();
        QCOMPARE(asked.keys(), QStringList({"open", "options", "round", "text"}));
        QCOMPARE(phone.vote(0), 200);
        PhoneQuestion question = openQuestion();
        question.open = false;
        server->show({question, {}, false, "en"});
        QCOMPARE(phone.vote(1), 409);
        QVERIFY(!phone.state().body.contains("newest"));
        question.right = 1;
        question.open = true;  // even so
        server->show({question, {}, false, "en"});
        QCOMPARE(phone.vote(1), 409);
        const QJsonValue revealed = phone.state().json().value("shown")["question"];
        QVERIFY(revealed["right"] == 1 && revealed["why"] == question.why);
        QCOMPARE(server->tally().counts, Counts({1, 0, 0}));
    }

    void refusals() {
        const auto server = askingServer();
        SocketPhone phone(server->url()), forger(server->url());
        phone.state();
        forger.state();
        forger.ticket[0] = forger.ticket[0] == '1' ? '2' : '1';
        const QByteArray host = QUrl(server->url()).authority().toLatin1(), huge(40'000, 'a');
        const QList<std::pair<int, QByteArray>> cases{
            {404, phone.request("GET", "/")},
            {404, phone.request("GET", "/oooooo/page.js")},
            {404, phone.request("GET", "page.html")},
            {404, phone.request("GET", "../ZOOKEEPER.md")},
            {404, phone.request("GET", "%2e%2e/lessons/04-zxid.lab")},
            {405, phone.request("PUT", "")},
            {405, phone.request("OPTIONS", "vote")},
            {405, phone.request("POST", "state")},
            {405, phone.voteRequest(0).replace("POST", "GET")},
            {403, phone.voteRequest(0).replace(host, "elsewhere.invalid")},
            {403, phone.voteRequest(0, "Origin: http://elsewhere.invalid\r\n")},
            {403, phone.voteRequest(0, "Origin: null\r\n")},
            {403, forger.voteRequest(0)},
            {403, phone.request("GET", "state")},
            {400, phone.voteRequest(3)},
            {400, phone.voteRequest(-1)},
            {400, phone.voteRequest(0).replace("option=0", "option=")},
            {413, phone.voteRequest(0, "Content-Length: 1000000000\r\n")},
            {413, phone.voteRequest(0, "Transfer-Encoding: chunked\r\n")},
            {431, phone.voteRequest(0, "Padding: " + huge + "\r\n")},
            {414, phone.request("GET", huge)},
        };
        for (const auto& [status, request] : cases) {
            const HttpReply reply = phone.ask(request);
            const bool reset =
                request.size() > huge.size() && reply.status == 0;  // closing on unread bytes may take the reply along
            QVERIFY2(reply.status == status || reset,
                     QByteArray::number(reply.status).append(' ').append(request.left(200)));
            QVERIFY(reply.body.size() < 400);
        }
        QCOMPARE(server->tally().counts, Counts({0, 0, 0}));
        QCOMPARE(phone.ask(phone.voteRequest(0, "Origin: http://" + host + "\r\nContent-Length: 0\r\n")).status, 200);
        const HttpReply page = phone.get("");
        QVERIFY(page.head.contains("Content-Security-Policy: default-src 'none'") && !page.head.contains("Cookie"));
        QCOMPARE(phone.get(QUrl(server->url()).path().toLatin1().chopped(1)).status, 303);
    }

    void aRequestThatTricklesIsEnded() {
        const auto server = askingServer({.request = 300ms});
        const SocketPhone phone(server->url());
        const auto silent = phone.connection(), slow = phone.send(phone.request("GET", "").chopped(2) + "Slow: ");
        for (int bytes = 0; slow->state() == QAbstractSocket::ConnectedState; ++bytes) {
            QVERIFY(bytes < 2000);  // far below the limit for size
            slow->write("a");
            slow->waitForDisconnected(20);
        }
        SOON(silent->state() == QAbstractSocket::UnconnectedState);
    }

    void threeHundredAreConnectedAtOnce() {
        // The first connection is silent until the last one is open, which can take long on a busy machine.
        const auto server = askingServer({.request = 1h, .whole = 1h});
        SocketPhone phone(server->url());
        QCOMPARE(phone.state().status, 200);
        std::vector<std::unique_ptr<QTcpSocket>> lines(300);
        for (auto& line : lines) line = phone.connection();
        for (const auto& line : lines) {
            line->write(phone.voteRequest(0));
            line->flush();
        }
        for (const auto& line : lines) QCOMPARE(SocketPhone::replyOn(*line).status, 200);
    }

    void idleConnectionsLockNobodyOut() {
        const auto server = askingServer({.connections = 20, .request = 1h});
        SocketPhone phone(server->url());
        std::vector<std::unique_ptr<QTcpSocket>> idle(200);
        for (std::size_t i = 0; i < idle.size(); ++i) idle[i] = i % 2 ? phone.connection() : phone.send("GET /");
        if (tests::isWindows()) SOON(phone.state().status == 200);  // an ended connection takes a second to go
        QCOMPARE(phone.state().status, 200);
        QCOMPARE(phone.vote(1), 200);
        const auto isOpen = [](const auto& line) {
            return line->state() == QAbstractSocket::ConnectedState && !line->waitForDisconnected(1);
        };
        SOON(std::count_if(idle.begin(), idle.end(), isOpen) <= 20);
    }

    void itAnswersAfterAllAllowedConnectionsCloseAtOnce() {
        const auto server = askingServer({.connections = 256, .request = 1h});
        SocketPhone phone(server->url());
        for (const std::size_t count : {128, 256, 300}) {
            std::vector<std::unique_ptr<QTcpSocket>> idle(count);
            for (auto& connection : idle) connection = phone.connection();
            idle.clear();
            SOON(phone.state().status == 200);
        }
    }

    void pagesAreBoundedAndFallSilent() {
        PhoneSite site("host");
        site.show({openQuestion(), {}, false, "en"});
        const QByteArray root = QUrl(site.url()).path().toLatin1(), ticket = root + "ticket", vote = root + "vote";
        const PhoneSite::Time start;
        unsigned status = 0;
        for (std::size_t i = 0; i <= PhoneSite::kMostPages; ++i) {
            const QByteArray own = site.answer({"POST", ticket, "host", {}, false, {}, {}, {}, {}}, start).body;
            status = site.answer({"POST", vote, "host", {}, false, own, {}, "1", "2"}, start).status;
        }
        QCOMPARE(status, 429U);
        QCOMPARE(site.tally(start + PhoneSite::kSilence).phones, int(PhoneSite::kMostPages));
        site.showPicture(QByteArray(2000, 'p'));
        QVERIFY(site.picturePause() == 2s);  // 10 MB for all
        const PhoneTally later = site.tally(start + PhoneSite::kSilence + 1s);
        QCOMPARE(later.phones, 0);
        QVERIFY(site.picturePause() == 1s);
        QCOMPARE(later.counts, Counts({0, 0, int(PhoneSite::kMostPages)}));
    }

    void thePictureIsGrabbedOnlyForSomebody() {
        makeHall();
        QVERIFY(switchOn());
        emit m_window->feed().batchArrived();
        tests::finishDeferredWork(room(), tests::kHangMs);
        QCOMPARE(m_picture->grabs, 0);
        SocketPhone phone(room().url());
        const auto shows = [&](const QColor& color) {
            return phone.state().json()["picture"] != 0 &&
                   QImage::fromData(phone.get("picture").body).pixelColor(0, 0) == color;
        };
        SOON(shows(Qt::red));
        tests::finishDeferredWork(room(), tests::kHangMs);
        QCOMPARE(m_picture->grabs, 1);
        m_picture->color = QColor(11, 98, 164);
        for (int i = 0; i < 100; ++i) emit m_window->feed().batchArrived();
        SOON(shows(m_picture->color));
        QCOMPARE(m_picture->grabs, 2);

        room().setSentence("A sentence");
        room().setQuestion(openQuestion());
        room().setBlank(true);
        const HttpReply blank = phone.state();
        QVERIFY(!blank.body.contains("A sentence") && !blank.body.contains("Who leads?") &&
                blank.json()["picture"] == 0);
        QCOMPARE(phone.get("picture").status, 404);
        room().setBlank(false);
        QVERIFY(shows(m_picture->color) && phone.state().body.contains("A sentence"));
    }

    void aLargePictureShrinksAndKeepsItsSurfaces() {
        QImage picture(2560, 1000, QImage::Format_RGB32);
        picture.fill(qRgb(243, 245, 248));
        for (int y = 0; y < 100; ++y)
            for (int x = 0; x < picture.width(); ++x) picture.setPixel(x, y, qRgb(x / 10, 2 * y, x % 256));
        const QImage small = QImage::fromData(smallPng(picture));
        QCOMPARE(small.size(), QSize(1280, 500));
        QCOMPARE(small.pixel(600, 400), qRgb(243, 245, 248));
    }

    void inABrowser() {
        const QString chromium = QStandardPaths::findExecutable("chromium");
        if (chromium.isEmpty()) QSKIP("chromium is not on PATH");
        makeHall();
        PhoneQuestion question = openQuestion();
        const QString markup = "<img src=x onerror=\"document.title='run'\"><i>&amp;</i> %1 " + QString(60, 'w');
        question.text = "Q " + markup;
        question.options[0] = question.why = markup;
        room().setQuestion(question);
        room().setSentence("S " + markup);
        QVERIFY(switchOn());
        BrowserPhone phone(chromium);
        QVERIFY(phone.runs());
        phone.call("Page.navigate", {{"url", room().url()}});
        SOON(phone.valueOf("document.getElementById('picture').naturalWidth").toInt() ==
             std::min(m_picture->width(), 1280));  // larger ones shrink
        QCOMPARE(phone.text("#question"), question.text);
        QCOMPARE(phone.text("#sentence"), "S " + markup);
        QCOMPARE(phone.text("#options span span"), markup);
        QCOMPARE(phone.valueOf("document.documentElement.scrollWidth"), 360);
        QCOMPARE(phone.valueOf("[...document.querySelectorAll('button')].every(b => b.offsetHeight >= 44)"), true);

        tapAndReload(phone);
        if (QTest::currentTestFailed()) return;

        question.open = false;
        question.right = 1;
        m_look.setLanguage("zh_CN");  // first, because it makes the window publish its own question again
        room().setQuestion(question);
        SOON(phone.text("#status") == QString::fromUtf8("正确答案是选项 2。"));
        QCOMPARE(phone.text(".right b"), "2");
        QCOMPARE(phone.text("#why"), markup);
        QCOMPARE(phone.valueOf(
                     "document.documentElement.lang + document.title + document.querySelectorAll('img, i').length"),
                 "zh-CNZabLab1");
        QCOMPARE(phone.text("#trouble"), "");
        trigger("phones");
        SOON(phone.text("#trouble") == QString::fromUtf8("连接已断开，正在重试…"));
    }

private:
    /// The window has no run, so the test alone decides what the phones show.
    void makeHall() {
        m_look.setLanguage("en");
        makeWindow();
        m_picture = new CountedPicture(&shell().frame.viewArea());
        m_picture->resize(shell().frame.viewArea().size());
        m_picture->show();
        m_counts.clear();
        connect(&room(), &PhoneRoom::voted, this, [this](quint64, const Counts& now) { m_counts = now; });
        shell().frame.focusView();
        rest();
    }
    PhoneRoom& room() const { return part<PhoneRoom>(); }
    PhoneDialog* dialog() const {
        for (PhoneDialog* one : m_window->findChildren<PhoneDialog*>())
            if (one->isVisible()) return one;
        return nullptr;
    }
    PhoneCover* cover() const { return m_window->findChild<PhoneCover*>(); }
    bool switchOn() const {
        action("phones").setChecked(true);
        if (!dialog() || dialog()->findChild<QListWidget*>()->currentItem()->data(Qt::UserRole) != "127.0.0.1")
            return false;
        dialog()->findChild<QPushButton*>("phoneStart")->click();
        return !room().url().isEmpty();
    }
    void tapAndReload(BrowserPhone& phone) {
        phone.tap("#options button:nth-child(2)");
        SOON(m_counts == Counts({0, 1, 0}));
        phone.tap("#options button:nth-child(3)");
        SOON(m_counts == Counts({0, 0, 1}));
        // Without what belongs to this tab, the page is what a second tab would be.
        phone.valueOf("window.old = true; sessionStorage.clear(); location.reload()");
        SOON(phone.valueOf("!window.old && document.querySelector('[aria-pressed=true] b').textContent") == "3");
        QCOMPARE(room().phones(), 1);
        QCOMPARE(phone.valueOf("document.cookie"), "");
    }

    CountedPicture* m_picture = nullptr;
    Counts m_counts;
};

#undef SOON

QTEST_MAIN(TestPhones)
#include "tst_phones.moc"
