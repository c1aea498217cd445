// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/phones/phone_server.h"

#include "engine/core/platform/process.h"
#include "engine/core/platform/socket_address.h"
#include "engine/core/platform/sockets.h"
#include "ui/features/phones/small_png.h"

#include <QThread>
#include <QThreadPool>

#include <microhttpd.h>

#include <algorithm>
#include <atomic>
#include <tuple>

namespace zab {
namespace {

using PhoneClock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kPhoneRound{100};
constexpr std::size_t kPhoneRequestBytes = 16'384;
/// Beyond the limit: connections that have been ended, and that the library has not closed yet.
constexpr int kPhoneSpareConnections = 32;
constexpr int kPhoneShutBothWays = 2;  // SHUT_RDWR, and Windows' SD_BOTH

/// The window has to be able to save a file whatever the phones do.
int phoneConnectionsAllowed(int wanted) {
    const std::optional<platform::DescriptorUse> use = platform::descriptorUse();
    return use && use->limit < 1024 ? std::min(wanted, static_cast<int>(use->limit) / 2) : wanted;
}

PhoneRequest phoneRequestOf(MHD_Connection* connection, const char* method, const char* path) {
    const auto header = [&](const char* name) {
        return MHD_lookup_connection_value(connection, MHD_HEADER_KIND, name);
    };
    const auto argument = [&](const char* name) {
        return QByteArray(MHD_lookup_connection_value(connection, MHD_GET_ARGUMENT_KIND, name));
    };
    const char* const origin = header("Origin");
    const char* const length = header("Content-Length");
    return {.method = method,
            .path = path,
            .host = header("Host"),
            .origin = origin ? std::optional<QByteArray>(origin) : std::nullopt,
            .hasBody = header("Transfer-Encoding") || (length && qstrcmp(length, "0") != 0),
            .ticket = argument("ticket"),
            .seen = argument("seen"),
            .round = argument("round"),
            .option = argument("option")};
}

MHD_Result sendToPhone(MHD_Connection* connection, const PhoneReply& reply) {
    // All who fetch a picture share its bytes.
    auto* body = new QByteArray(reply.body);
    const auto release = [](void* held) { delete static_cast<QByteArray*>(held); };
    MHD_Response* response = MHD_create_response_from_buffer_with_free_callback_cls(
        body->size(), const_cast<char*>(body->constData()), release, body);
    if (!response) {
        delete body;
        return MHD_NO;
    }
    MHD_add_response_header(response, "Content-Type", reply.type);
    MHD_add_response_header(response, "Connection", "close");
    MHD_add_response_header(response, "Cache-Control", "no-store");
    MHD_add_response_header(response, "X-Content-Type-Options", "nosniff");
    MHD_add_response_header(response, "Referrer-Policy", "same-origin");
    MHD_add_response_header(response, "Cross-Origin-Resource-Policy", "same-origin");
    MHD_add_response_header(
        response, "Content-Security-Policy",
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
        "base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
    if (!reply.location.isEmpty()) MHD_add_response_header(response, "Location", reply.location.constData());
    const MHD_Result result = MHD_queue_response(connection, reply.status, response);
    MHD_destroy_response(response);
    return result;
}

}  // namespace

struct PhoneServer::Private {
    struct Line {
        MHD_socket socket{};
        quint32 peer = 0;
        PhoneClock::time_point since;
        bool asked = false;
    };
    using Lines = std::map<MHD_Connection*, Line>;

    PhoneLimits limits;
    std::unique_ptr<PhoneSite> site;
    MHD_Daemon* daemon = nullptr;
    Lines lines;  ///< of the server's thread alone
    std::atomic<bool> stopping = false;
    std::unique_ptr<QThread> thread;
    QThreadPool encoder;

    /// The library sees the end of the socket and closes it. Windows does not report it, so there the timeout does.
    Lines::iterator end(Lines::iterator line) {
        MHD_set_connection_option(line->first, MHD_CONNECTION_OPTION_TIMEOUT, 1U);
        shutdown(line->second.socket, kPhoneShutBothWays);
        return lines.erase(line);
    }

    /// Of the address with most connections the oldest goes, and one that says nothing before one that is being
    /// answered.
    void makeRoom() {
        std::map<quint32, int> held;
        for (const auto& line : lines) ++held[line.second.peer];
        const auto rank = [&](const Line& line) { return std::tuple(-held[line.peer], line.asked, line.since); };
        end(std::ranges::min_element(lines, {}, [&](const auto& each) { return rank(each.second); }));
    }

    /// The library's own timeout begins again with every byte.
    void endOverdue(PhoneClock::time_point now) {
        for (auto line = lines.begin(); line != lines.end();)
            line = now - line->second.since > (line->second.asked ? limits.whole : limits.request) ? end(line)
                                                                                                   : std::next(line);
    }

    static void onConnection(void* self, MHD_Connection* connection, void**, MHD_ConnectionNotificationCode what) {
        Private& server = *static_cast<Private*>(self);
        if (what != MHD_CONNECTION_NOTIFY_STARTED) {
            server.lines.erase(connection);
            return;
        }
        if (!server.lines.empty() && std::ssize(server.lines) >= server.limits.connections) server.makeRoom();
        const auto* peer = reinterpret_cast<const sockaddr_in*>(
            MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS)->client_addr);
        server.lines[connection] = {MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd,
                                    peer->sin_addr.s_addr, PhoneClock::now()};
    }

    /// Answers as soon as the headers are there: no body is ever read.
    static MHD_Result onRequest(void* self, MHD_Connection* connection, const char* path, const char* method,
                                const char*, const char*, std::size_t*, void**) {
        Private& server = *static_cast<Private*>(self);
        const auto line = server.lines.find(connection);
        if (line == server.lines.end()) return MHD_NO;
        line->second.asked = true;
        return sendToPhone(connection,
                           server.site->answer(phoneRequestOf(connection, method, path), PhoneClock::now()));
    }
};

PhoneServer::PhoneServer() : d(std::make_unique<Private>()) { d->encoder.setMaxThreadCount(1); }

std::unique_ptr<PhoneServer> PhoneServer::listen(const QHostAddress& address, const PhoneLimits& limits) {
    if (address.protocol() != QAbstractSocket::IPv4Protocol || address.toIPv4Address() == 0) return nullptr;
    std::unique_ptr<PhoneServer> server(new PhoneServer);
    Private& own = *server->d;
    own.limits = limits;
    own.limits.connections = phoneConnectionsAllowed(limits.connections);
    for (int tried = 0; tried <= limits.ports; ++tried) {
        // At last any port will do: Hyper-V reserves whole blocks of them.
        const int port = tried < limits.ports ? limits.firstPort + tried : 0;
        const auto listening = platform::listenOn(address.toIPv4Address(), quint16(port));
        if (!listening) continue;
        own.daemon = MHD_start_daemon(
            MHD_USE_AUTO, listening->port, nullptr, nullptr, &Private::onRequest, &own, MHD_OPTION_LISTEN_SOCKET,
            static_cast<MHD_socket>(listening->socket), MHD_OPTION_NOTIFY_CONNECTION, &Private::onConnection, &own,
            MHD_OPTION_CONNECTION_LIMIT, unsigned(own.limits.connections + kPhoneSpareConnections),
            MHD_OPTION_CONNECTION_MEMORY_LIMIT, kPhoneRequestBytes, MHD_OPTION_END);
        if (!own.daemon) return nullptr;
        own.site = std::make_unique<PhoneSite>(
            QStringLiteral("%1:%2").arg(address.toString()).arg(listening->port).toLatin1());
        own.thread.reset(QThread::create(&PhoneServer::serve, server.get()));
        own.thread->setObjectName(QStringLiteral("phones"));
        own.thread->start();
        return server;
    }
    return nullptr;
}

PhoneServer::~PhoneServer() {
    d->stopping = true;
    d->encoder.clear();
    d->encoder.waitForDone();
    if (d->thread) d->thread->wait();
    if (d->daemon) MHD_stop_daemon(d->daemon);
}

void PhoneServer::serve() {
    PhoneTally told;
    PhoneClock::time_point looked;
    while (!d->stopping) {
        // The time limit also ends the wait that the library's epoll loop begins after exactly 128 events.
        MHD_run_wait(d->daemon, int(kPhoneRound.count()));
        const auto now = PhoneClock::now();
        if (now - looked < kPhoneRound) continue;
        looked = now;
        d->endOverdue(now);
        if (const PhoneTally present = d->site->tally(now); present != told) {
            told = present;
            emit tallyChanged();
        }
    }
}

QString PhoneServer::url() const { return d->site->url(); }
void PhoneServer::show(const PhoneContent& content) { d->site->show(content); }
std::chrono::milliseconds PhoneServer::picturePause() const { return d->site->picturePause(); }
PhoneTally PhoneServer::tally() const { return d->site->tally(PhoneClock::now()); }

void PhoneServer::showPicture(const QImage& picture) {
    d->encoder.clear();  // an older one that still waits
    d->encoder.start([site = d->site.get(), picture] { site->showPicture(smallPng(picture)); });
}

}  // namespace zab
