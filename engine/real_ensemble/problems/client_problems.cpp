// SPDX-License-Identifier: GPL-3.0-or-later
// What a client's own log shows about its connection and its session.
#include "engine/real_ensemble/problems/known_problem.h"

#include <QtGlobal>

namespace zab::real {
namespace {

constexpr KnownProblem kClientProblems[] = {
    {.id = "client-paused",
     .harm = Harm::Refuses,
     .signs = "Detected pause in JVM|We slept & !@server",
     .cause =
         QT_TRANSLATE_NOOP("Incident", "The client's own process was paused, and a paused client sends no heartbeats."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check its GC log, swapping and CPU limits. A pause longer than the session timeout ends the session, and the server caps that timeout at maxSessionTimeout."),
     .lesson = "lessons/13-sessions",
     .needsClientLog = true,
     .explains = "client-heard-nothing|session-expired|server-hung-up|client-not-connected"},
    {.id = "client-ran-late",
     .harm = Harm::Follows,
     .signs = "Exceeded deadline by & @client",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client's own I/O thread ran late, by the quoted time."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "A few milliseconds do no harm. A delay near the session timeout means that the process was paused or its event loop was blocked, and that costs the session."),
     .lesson = "lessons/13-sessions"},
    {.id = "client-no-socket",
     .harm = Harm::Refuses,
     .signs = "Too many open files|Cannot assign requested address|No buffer space available|"
              "Permission denied: connect & @client & Session 0x|Unable to open socket|dial tcp|"
              "socket connection error",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client's own system did not let it open a connection."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "The quoted exception says why. Look for a program that opens clients and never closes them, and check the limits on open files and ports, and the local firewall.")},
    {.id = "client-socket-closed",
     .harm = Harm::Refuses,
     .signs = "Connection dropped: socket & The handle is invalid|Bad file descriptor|not a socket",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "The client's own process found its socket unusable. The error does not come from the servers."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "kazoo 2.9.0 has this bug on Windows, so use another release there. Otherwise, look for a fork or for code that closes the client's descriptors.")},
    {.id = "client-refused",
     .harm = Harm::Follows,
     .signs = "Connection refused|connection refused|ConnectionRefusedError|拒绝连接|actively refused|"
              "server refused to accept the client|ECONNREFUSED & @client & !No route to host|"
              "Network is unreachable|errno=110|errno=60(",
     .cause = QT_TRANSLATE_NOOP("Incident",
                                "The client could not connect, because nothing listened at the address that it tried."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check that ZooKeeper runs, and that the client's connect string has its host and port. In a container, localhost is the container itself. If the client tries another address than you gave it, it did not get its setting.")},
    {.id = "client-no-route",
     .harm = Harm::Follows,
     .signs = "NoRouteToHostException|No route to host|no route to host|Network is unreachable|"
              "ConnectTimeoutException & @client ; Connection timed out|connect timed out|连接超时|"
              "Operation timed out & ConnectException|Socket error occurred|Session 0x0 & @client ; dial tcp & "
              "i/o timeout & @client ; errno=110|errno=60( & server refused to accept the client",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client could not reach the server's address."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check the address, that the host is up, and that no firewall or security group blocks the client port.")},
    {.id = "client-no-reply",
     .harm = Harm::Follows,
     .signs =
         "have not heard from server & sessionid 0x0|session id 0x0|connection id 0x0|Client connection timed out ; "
         "uthentication failed: & i/o timeout & @client",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client tried to connect, and got no reply in time."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check the address and the firewall, and that the server replies to srvr from the client's host. A slow reverse DNS lookup on the client also uses up a short timeout.")},
    {.id = "client-turned-away",
     .harm = Harm::Follows,
     .signs =
         "likely server has closed socket|Connection reset by peer|Connection reset|连接被对方重|forcibly closed|"
         "远程主机强迫关闭|is lost & sessionid 0x0|Session 0x0 & @client ; while receiving handshake from ZooKeeper|"
         "rejected the connection during the handshake ; uthentication failed: EOF & !@server",
     .cause = QT_TRANSLATE_NOOP("Incident",
                                "The client reached the port, but its connection was closed before it got a session."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "The server's log says why. Most often it has no quorum: check zkServer.sh status on all servers. Other reasons are maxClientCnxns, TLS on only one side, and a proxy with no server behind it."),
     .lesson = "questions/last-of-three"},
    {.id = "client-heard-nothing",
     .harm = Harm::Follows,
     .signs = "have not heard from server|outstanding heartbeat ping not received ; exceeded timeout by|"
              "IOException: Connection timed out & @client",
     .cause = QT_TRANSLATE_NOOP("Incident",
                                "The client heard nothing from its server for too long, and dropped the connection."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "If the silence was far longer than two thirds of the session timeout, the client itself was paused: check its GC log. Otherwise, check the network, and the server's log for slow fsyncs and elections."),
     .lesson = "lessons/13-sessions"},
    {.id = "session-expired",
     .harm = Harm::Follows,
     .signs = "SessionExpiredException: |Session expired|session expired|SessionExpiredError|Session has expired|"
              "Unable to reconnect to ZooKeeper|session has been expired|ZOO_EXPIRED_SESSION_STATE|"
              "received expired from ZooKeeper|state changed (Expired)|state:Expired|"
              "Session expired event received|Injecting a session expiration|State change: LOST|"
              "ZooKeeperClientExpiredException & @client ; Exception: SESSION_EXPIRED[|"
              "Session timeout has elapsed while SUSPENDED",
     .cause =
         QT_TRANSLATE_NOOP("Incident", "The client's session expired, so its ephemeral znodes and watches are gone."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Usually the ensemble heard nothing from it for a whole session timeout: look just before this for a GC pause or a network fault. The program must open a new session and register again."),
     .setting = "maxSessionTimeout",
     .lesson = "lessons/13-sessions"},
    {.id = "server-hung-up",
     .harm = Harm::Follows,
     .signs = "likely server has closed socket|Connection reset by peer|Broken pipe|连接被对方重|"
              "断开的管道|forcibly closed|远程主机强迫关闭|socket connection broken|"
              "failed while receiving a server response & @client & !while closing send thread",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client's connection was closed from the server's side."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "The server's log at that time says why: a restart, an election, a request above jute.maxbuffer, or a client that has seen a newer zxid. If the client never got a session, check that the port is ZooKeeper's client port, and that the server has a quorum.")},
    {.id = "client-not-connected",
     .harm = Harm::Follows,
     .signs = "ZooKeeper exists failed after|Lost connection while trying to acquire lock|"
              "Exception: CONNECTION_LOSS[|Couldn't connect to ZooKeeper|Cannot talk to ZooKeeper|"
              "Unable to connect to ZooKeeper|Timed out waiting to connect to ZooKeeper|ConnectionClosedError|"
              "= ConnectionLoss|ConnectionLossException|ConnectionLossError|exceptions.ConnectionLoss|"
              "Unable to connect to zookeeper|zookeeper not connected|Could not connect to ZooKeeper|"
              "KazooTimeoutError: Connection time-out|Connection timed out for connection string|"
              "ZkTimeoutException ; ConnectionLoss|CONNECTIONLOSS & !@bare ; Timed out waiting for connection|"
              "could not connect to a server|All connection tries failed|Connection loss|connection loss|"
              "Connection attempt unsuccessful after|Connection time-out & @client ; Session 0x0 for se & "
              "Closing socket connection|closing socket connection & !Exception: ",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "The client had no connection to ZooKeeper when it needed one. These lines do not say why."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Send srvr to the address in its connect string, from the client's host. If that works, wait for the connection before the first request, or allow more time. Earlier lines from ClientCnxn give the reason."),
     .isVague = true},
    {.id = "client-timed-out",
     .harm = Harm::Follows,
     .signs = "KazooTimeoutError|OperationTimeoutException|KeeperErrorCode = OperationTimeout|"
              "Exception: Operation timeout|Coordination error: Operation timeout",
     .cause = QT_TRANSLATE_NOOP("Incident",
                                "The client gave up waiting for a reply from ZooKeeper. These lines do not say why."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check the client's earlier lines for a lost connection, and the servers' logs for slow fsyncs and elections. A very short timeout in the program has the same effect."),
     .isVague = true},
    {.id = "client-disconnected",
     .harm = Harm::Follows,
     .signs = "zoo keeper disconnected|Connection to ZooKeeper suspended|Connection dropped: socket|"
              "zk: connection closed|recv loop terminated|Disconnected from ZooKeeper|Lost connection to ZooKeeper|"
              "is in readonly mode (zookeeper path ; State change: SUSPENDED|state:Disconnected|"
              "state changed (Disconnected) & @client",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "The client lost its connection to ZooKeeper, or had none. These lines do not say why."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Send srvr to the address in its connect string, from the client's host, and read the servers' logs from that time. The session survives if the client reconnects within its timeout."),
     .isVague = true},
    {.id = "auth-failed-event",
     .harm = Harm::Follows,
     .signs = "Auth failed|Authentication failed|Authentication failure|state:AuthFailed|"
              "state changed (AuthFailed) & @client",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client library reported that authentication had failed."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "It also reports this when its JAAS file has no Client section, and then connects without SASL. The lines just before it tell which it was."),
     .setting = "zookeeper.sasl.client",
     .isVague = true,
     .ruledOutBy = "no-client-section"},
    {.id = "program-unresolved",
     .harm = Harm::Follows,
     .signs = "UnknownHostException & !@server",
     .cause = QT_TRANSLATE_NOOP("Incident", "The program could not resolve a host name."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "If the quoted name is in its connect string, check it against DNS and /etc/hosts on the client's host."),
     .needsClientLog = true,
     .ruledOutBy = "client-connected"},
    {.id = "client-closing",
     .harm = Harm::None,
     .signs = "while closing send thread",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client closed its session."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident", "Some releases warn about the end of the connection when close() is called. That is harmless.")},
    {.id = "client-connected",
     .harm = Harm::None,
     .signs = "Session establishment complete on server|session establishment complete on server",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client connected to ZooKeeper and got a session."),
     .nextStep = QT_TRANSLATE_NOOP("Incident", "If the program failed, look for the reason in its other lines.")},
    {.id = "no-sasl-attempt",
     .harm = Harm::None,
     .signs = "Will not attempt to authenticate using SASL",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "The client noted that it has no SASL configuration. Despite the words \"unknown error\", this is no error."),
     .nextStep = QT_TRANSLATE_NOOP("Incident", "If it does not connect, the reason is in the lines that follow."),
     .isVague = true},
};

}  // namespace

std::span<const KnownProblem> clientProblems() { return kClientProblems; }

}  // namespace zab::real
