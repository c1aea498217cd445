// SPDX-License-Identifier: GPL-3.0-or-later
// The library's thread reads a request and suspends its connection. The ensemble's thread answers and resumes it.
#include "app/testing/control/control_port.h"

#include "app/testing/control/controller.h"
#include "engine/core/platform/socket_address.h"
#include "engine/core/platform/sockets.h"

#include <QJsonDocument>
#include <QRegularExpression>

#include <microhttpd.h>

#include <map>
#include <mutex>

namespace zab {
namespace {

constexpr qsizetype kMostControlBytes = qsizetype{64} << 10;
constexpr unsigned kMostControlConnections = 256, kControlIdleSeconds = 60;
constexpr unsigned kControlBodyTooLarge = 413;  // the library's name for it differs between releases

struct ControlReply {
    unsigned status = MHD_HTTP_OK;
    QJsonObject body{};
    bool quits = false;
};

ControlReply controlRefusal(unsigned status, const QString& why) {
    return {.status = status, .body = {{"ok", false}, {"error", why}}};
}

MHD_Result sendControlReply(MHD_Connection* connection, const ControlReply& reply) {
    QByteArray body = QJsonDocument(reply.body).toJson(QJsonDocument::Compact) + '\n';
    MHD_Response* response = MHD_create_response_from_buffer(body.size(), body.data(), MHD_RESPMEM_MUST_COPY);
    if (!response) return MHD_NO;
    MHD_add_response_header(response, "Content-Type", "application/json");
    MHD_add_response_header(response, "Cache-Control", "no-store");
    MHD_add_response_header(response, "X-Content-Type-Options", "nosniff");
    const MHD_Result result = MHD_queue_response(connection, reply.status, response);
    MHD_destroy_response(response);
    return result;
}

const char* controlHeader(MHD_Connection* connection, const char* name) {
    return MHD_lookup_connection_value(connection, MHD_HEADER_KIND, name);
}

/// A browser marks the requests of a page. A page that points its own name at 127.0.0.1 still sends that name as Host.
bool comesFromWebPage(MHD_Connection* connection) {
    static const QRegularExpression loopback(QStringLiteral(R"(\A(127\.0\.0\.1|localhost|\[::1\])(:\d+)?\z)"),
                                             QRegularExpression::CaseInsensitiveOption);
    const char* const site = controlHeader(connection, "Sec-Fetch-Site");  // "none": typed into the address bar
    return controlHeader(connection, "Origin") || (site && qstrcmp(site, "none") != 0) ||
           !loopback.match(QString::fromLatin1(controlHeader(connection, "Host"))).hasMatch();
}

}  // namespace

class ControlPort::Private {
    Q_DECLARE_TR_FUNCTIONS(zab)
public:
    explicit Private(Serving& serving) : m_controller(serving) {}
    ~Private();

    QString open(int wanted);

    int port = 0;
    std::function<void()> quit;

private:
    struct Exchange {
        QByteArray line;
        std::optional<ControlReply> reply;
        bool isSuspended = false;
    };

    static MHD_Result onRequest(void* self, MHD_Connection* connection, const char* path, const char* method,
                                const char*, const char* data, std::size_t* size, void**);
    static void onCompleted(void* self, MHD_Connection* connection, void**, MHD_RequestTerminationCode);
    static Exchange begin(MHD_Connection* connection, const QByteArray& method, const QByteArray& path);
    void answer(MHD_Connection* connection, const ControlAnswer& answer);

    Controller m_controller;
    MHD_Daemon* m_daemon = nullptr;
    std::mutex m_mutex;  ///< This guards m_exchanges and m_isClosing.
    std::map<MHD_Connection*, Exchange> m_exchanges;
    bool m_isClosing = false;
};

// The library must not be stopped while a connection is suspended.
ControlPort::Private::~Private() {
    if (!m_daemon) return;
    {
        const std::lock_guard lock(m_mutex);
        m_isClosing = true;
        for (const auto& [connection, exchange] : m_exchanges)
            if (exchange.isSuspended) MHD_resume_connection(connection);
    }
    MHD_stop_daemon(m_daemon);
}

QString ControlPort::Private::open(int wanted) {
    QString refusal = tr("Cannot open control port %1. Another program may be using it.").arg(wanted);
    const auto listening = platform::listenOn(INADDR_LOOPBACK, static_cast<quint16>(wanted));
    if (!listening) return refusal;
    // The library's epoll loop reads 128 events at a time. After exactly that many, it waits for more before it handles
    // any, and at the connection limit no new client can wake it.
    const unsigned polling = MHD_is_feature_supported(MHD_FEATURE_POLL) == MHD_YES ? MHD_USE_POLL_INTERNAL_THREAD
                                                                                   : MHD_USE_INTERNAL_POLLING_THREAD;
    m_daemon =
        MHD_start_daemon(polling | MHD_ALLOW_SUSPEND_RESUME, listening->port, nullptr, nullptr, &onRequest, this,
                         MHD_OPTION_LISTEN_SOCKET, static_cast<MHD_socket>(listening->socket),
                         MHD_OPTION_NOTIFY_COMPLETED, &onCompleted, this, MHD_OPTION_CONNECTION_LIMIT,
                         kMostControlConnections, MHD_OPTION_CONNECTION_TIMEOUT, kControlIdleSeconds, MHD_OPTION_END);
    if (!m_daemon) return refusal;
    port = listening->port;
    return {};
}

ControlPort::Private::Exchange ControlPort::Private::begin(MHD_Connection* connection, const QByteArray& method,
                                                           const QByteArray& path) {
    Exchange exchange;
    if (comesFromWebPage(connection))
        exchange.reply = controlRefusal(MHD_HTTP_FORBIDDEN, tr("The control port takes no requests from web pages."));
    else if (method == "GET" && (path == "/status" || path == "/clients")) exchange.line = path.mid(1);
    else if (method != "POST" || path != "/")
        exchange.reply =
            controlRefusal(MHD_HTTP_NOT_FOUND, tr("Use POST / with a command, GET /status, or GET /clients."));
    return exchange;
}

// The library calls this for the headers, for each part of the body, at the end of the body, and after resuming. A
// refused body is read and dropped, because a client that is still sending would miss the reason.
MHD_Result ControlPort::Private::onRequest(void* self, MHD_Connection* connection, const char* path, const char* method,
                                           const char*, const char* data, std::size_t* size, void** context) {
    Private& own = *static_cast<Private*>(self);
    const std::lock_guard lock(own.m_mutex);
    if (own.m_isClosing) return MHD_NO;
    Exchange& exchange = own.m_exchanges[connection];
    if (!std::exchange(*context, self)) {
        exchange = begin(connection, method, path);
        return MHD_YES;
    }
    if (const auto bytes = static_cast<qsizetype>(std::exchange(*size, 0)); bytes > 0) {
        if (exchange.reply || qstrcmp(method, "POST") != 0) return MHD_YES;
        if (exchange.line.append(data, bytes).size() > kMostControlBytes)
            exchange.reply = controlRefusal(kControlBodyTooLarge,
                                            tr("A command can have at most %1 KB.").arg(kMostControlBytes >> 10));
        return MHD_YES;
    }
    if (exchange.reply) return sendControlReply(connection, *exchange.reply);
    exchange.isSuspended = true;
    MHD_suspend_connection(connection);
    const auto carryOut = [&own, connection, line = QString::fromUtf8(exchange.line).trimmed()] {
        own.m_controller.carryOut(line, [&own, connection](const ControlAnswer& one) { own.answer(connection, one); });
    };
    QMetaObject::invokeMethod(&own.m_controller, carryOut, Qt::QueuedConnection);
    return MHD_YES;
}

void ControlPort::Private::answer(MHD_Connection* connection, const ControlAnswer& answer) {
    ControlReply reply{.body = answer.facts, .quits = answer.quits};
    reply.body.insert("ok", true);
    reply.body.insert("command", answer.command);
    if (!answer.error.isEmpty()) reply = controlRefusal(MHD_HTTP_BAD_REQUEST, answer.error);
    if (answer.quits && !quit) reply = controlRefusal(MHD_HTTP_BAD_REQUEST, tr("'quit' works only in zab serve."));
    const std::lock_guard lock(m_mutex);
    Exchange& exchange = m_exchanges.at(connection);  // the library does not close a suspended connection
    exchange.reply = std::move(reply);
    exchange.isSuspended = false;
    MHD_resume_connection(connection);
}

void ControlPort::Private::onCompleted(void* self, MHD_Connection* connection, void**, MHD_RequestTerminationCode) {
    Private& own = *static_cast<Private*>(self);
    const std::lock_guard lock(own.m_mutex);
    const auto ended = own.m_exchanges.extract(connection);
    if (!ended) return;
    if (const std::optional<ControlReply>& reply = ended.mapped().reply; reply && reply->quits)
        QMetaObject::invokeMethod(&own.m_controller, own.quit, Qt::QueuedConnection);
}

ControlPort::ControlPort(Serving& serving) : d(std::make_unique<Private>(serving)) {}
ControlPort::~ControlPort() = default;

QString ControlPort::open(int port) { return d->open(port); }
QString ControlPort::url() const { return QStringLiteral("http://127.0.0.1:%1").arg(d->port); }
void ControlPort::allowQuit(std::function<void()> quit) { d->quit = std::move(quit); }

}  // namespace zab
