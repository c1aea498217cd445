// SPDX-License-Identifier: GPL-3.0-or-later
// Stand-ins for a phone in the tests, on 127.0.0.1 alone: a socket that speaks HTTP, and a real browser.
#pragma once

#include <QJsonDocument>
#include <QJsonObject>
#include <QNetworkProxy>
#include <QProcess>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QtTest>

#include <memory>

#ifdef Q_OS_UNIX
#include <unistd.h>
#endif

namespace zab {

constexpr int kPhonePatienceMs = 60'000;

struct HttpReply {
    int status = 0;  ///< 0: closed without one
    QByteArray head, body;
    QJsonObject json() const { return QJsonDocument::fromJson(body).object(); }
};

class SocketPhone {
public:
    explicit SocketPhone(const QString& url) : m_url(url) {}

    std::unique_ptr<QTcpSocket> connection() const {
        auto socket = std::make_unique<QTcpSocket>();
        socket->setProxy(QNetworkProxy::NoProxy);
        socket->connectToHost(QHostAddress::LocalHost, quint16(m_url.port()));
        socket->waitForConnected(kPhonePatienceMs);
        return socket;
    }
    std::unique_ptr<QTcpSocket> send(const QByteArray& bytes) const {
        auto socket = connection();
        socket->write(bytes);
        socket->flush();
        return socket;
    }
    static HttpReply replyOn(QTcpSocket& socket) {
        if (socket.state() == QAbstractSocket::ConnectedState) socket.waitForDisconnected(kPhonePatienceMs);
        const QByteArray all = socket.readAll();
        const auto end = all.indexOf("\r\n\r\n");
        return {all.mid(9, 3).toInt(), all.left(end), all.mid(end + 4)};
    }
    /// `name`: below the word, unless it begins with a stroke.
    QByteArray request(const QByteArray& method, const QByteArray& name, const QByteArray& headers = {}) const {
        const QByteArray path = name.startsWith('/') ? name : m_url.path().toLatin1() + name;
        return method + ' ' + path + " HTTP/1.1\r\nHost: " + m_url.authority().toLatin1() + "\r\n" + headers + "\r\n";
    }
    HttpReply ask(const QByteArray& bytes) const { return replyOn(*send(bytes)); }
    HttpReply get(const QByteArray& name) const { return ask(request("GET", name)); }

    HttpReply state() {
        if (ticket.isEmpty()) ticket = ask(request("POST", "ticket")).body;
        HttpReply reply = get("state?ticket=" + ticket);
        m_round = reply.json().value("shown")["question"]["round"].toInt();
        return reply;
    }
    /// For the question of the last state().
    QByteArray voteRequest(int option, const QByteArray& headers = {}) const {
        return request(
            "POST",
            "vote?ticket=" + ticket + "&round=" + QByteArray::number(m_round) + "&option=" + QByteArray::number(option),
            headers);
    }
    int vote(int option) const { return ask(voteRequest(option)).status; }

    QByteArray ticket;

private:
    QUrl m_url;
    int m_round = 0;
};

/// Headless Chromium as a phone of 360 pixels, driven through a pipe.
class BrowserPhone {
public:
    explicit BrowserPhone(const QString& program) {
        QStringList arguments{"-c",
                              R"(exec "$0" "$@" 3<&0 4>&1 </dev/null >/dev/null 2>&1)",
                              program,
                              "--headless",
                              "--remote-debugging-pipe",
                              "--disable-gpu",
                              "--disable-quic",
                              "--no-first-run",
                              "--disable-background-networking",
                              "--disable-component-update",
                              "--disable-sync",
                              "--no-proxy-server",
                              "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                              "--user-data-dir=" + m_profile.path(),
                              "about:blank"};
#ifdef Q_OS_UNIX
        if (geteuid() == 0) arguments << "--no-sandbox";
#endif
        m_process.start("sh", arguments);
        const QJsonValue target = call("Target.createTarget", {{"url", "about:blank"}}).value("targetId");
        m_session =
            call("Target.attachToTarget", {{"targetId", target}, {"flatten", true}}).value("sessionId").toString();
        call("Emulation.setDeviceMetricsOverride",
             {{"width", 360}, {"height", 640}, {"deviceScaleFactor", 2}, {"mobile", true}});
        call("Emulation.setTouchEmulationEnabled", {{"enabled", true}});
    }
    ~BrowserPhone() {
        m_session.clear();
        call("Browser.close");
        m_process.waitForFinished(kPhonePatienceMs);
    }

    bool runs() const { return !m_session.isEmpty(); }
    /// Empty if no reply comes.
    QJsonObject call(const QString& method, const QJsonObject& parameters = {}) {
        QJsonObject message{{"id", ++m_calls}, {"method", method}, {"params", parameters}};
        if (runs()) message["sessionId"] = m_session;
        m_process.write(QJsonDocument(message).toJson(QJsonDocument::Compact).append('\0'));
        while (true) {
            while (!m_heard.contains('\0')) {
                if (m_process.bytesAvailable() == 0 && !m_process.waitForReadyRead(kPhonePatienceMs)) return {};
                m_heard += m_process.readAll();
            }
            const auto end = m_heard.indexOf('\0');
            const QJsonObject reply = QJsonDocument::fromJson(m_heard.left(end)).object();
            m_heard.remove(0, end + 1);
            if (reply["id"] == m_calls) return reply["result"].toObject();
        }
    }
    QJsonValue valueOf(const QString& script) {
        return call("Runtime.evaluate", {{"expression", script}, {"returnByValue", true}}).value("result")["value"];
    }
    QString text(const QString& selector) {
        return valueOf(QString("document.querySelector('%1').textContent").arg(selector)).toString();
    }
    void tap(const QString& selector) {
        const QString middle =
            "{ const e = document.querySelector('%1'); e.scrollIntoView({block: 'nearest'}); const r = e.getBoundingClientRect();"
            "[{x: r.x + r.width / 2, y: r.y + r.height / 2}]; }";
        call("Input.dispatchTouchEvent", {{"type", "touchStart"}, {"touchPoints", valueOf(middle.arg(selector))}});
        call("Input.dispatchTouchEvent", {{"type", "touchEnd"}, {"touchPoints", QJsonArray()}});
    }
    QImage screen() {
        return QImage::fromData(
            QByteArray::fromBase64(call("Page.captureScreenshot").value("data").toString().toLatin1()));
    }

private:
    QTemporaryDir m_profile;
    QProcess m_process;
    QString m_session;
    QByteArray m_heard;
    int m_calls = 0;
};

}  // namespace zab
