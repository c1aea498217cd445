// SPDX-License-Identifier: GPL-3.0-or-later
// Failed connections between servers. They accompany many faults, and name no reason.
#include "engine/real_ensemble/problems/known_problem.h"

#include <QtGlobal>

namespace zab::real {
namespace {

constexpr KnownProblem kLinkProblems[] = {
    {.id = "peer-timed-out",
     .harm = Harm::Follows,
     .signs = "Cannot open channel|Cannot open secure channel|connectToLeader|Unexpected exception, tries & "
              "connect timed out|Connect timed out|Connection timed out|连接超时|SocketTimeoutException",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "%1 got no reply when it tried to connect to another server, which points to a firewall or a host that is off."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check that the other host is up, that its address in the server line is right, and that no firewall or security group blocks its two ports, usually 2888 and 3888."),
     .setting = "server.N"},
    {.id = "leader-unreachable",
     .harm = Harm::Follows,
     .signs = "Unexpected exception, tries=|retries exceeded|connectToLeader|Failed connect to |ConnectException & "
              "@quorum|Unexpected exception, tries=",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 chose a leader, but could not connect to the leader's quorum port."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Read that leader's log: only a server that leads listens on this port. If it does lead, check the address that it binds, and the firewall."),
     .setting = "server.N"},
    {.id = "join-cut-off",
     .harm = Harm::Follows,
     .signs = "following the leader|observing the leader & registerWithLeader|syncWithLeader & EOFException|"
              "Connection reset|Broken pipe",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 lost the connection to the leader before it had finished joining."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident", "The leader's log says why. If this repeats with a large snapshot, raise initLimit."),
     .setting = "initLimit"},
    {.id = "peer-ends-handshake",
     .harm = Harm::Follows,
     .signs = "Cannot open channel|Cannot open secure channel & Broken pipe|Connection reset|"
              "Remote host terminated the handshake|Remote host closed connection|readHandshakeRecord",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "%1 reached the election port of another server, but the other side closed the connection during the handshake."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "The other server's log says why. With sslQuorum, it usually did not accept this server's certificate or host name. A proxy with no server behind it does the same."),
     .setting = "sslQuorum"},
    {.id = "peer-refuses",
     .harm = Harm::Follows,
     .signs = "Cannot open channel|Cannot open secure channel & ConnectException|Connection refused|拒绝连接 ; "
              "QuorumCnxManager.connectOne|QuorumCnxManager.initiateConnection & Connection refused|拒绝连接",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "%1 was refused at the election port of another server, so nothing listened at that address."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "This is normal until that server has started. If it runs, read its log, and check where it listens: a name that resolves to 127.0.0.1 or 127.0.1.1 on its own host keeps the others out."),
     .setting = "server.N",
     .beforePeer = "channel to "},
    {.id = "peer-hangs-up",
     .harm = Harm::Follows,
     .signs = "Connection broken for id & EOFException|Connection reset|Channel eof",
     .cause =
         QT_TRANSLATE_NOOP("Incident", "%1 had an election connection that the other side accepted and then closed."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Read the other server's log, in case it stopped, keeps restarting, or rejects this one. A proxy or sidecar in between does the same when it cannot reach the server: exclude these ports from it, or set quorumListenOnAllIPs=true."),
     .setting = "quorumListenOnAllIPs",
     .persistentCause = QT_TRANSLATE_NOOP(
         "Incident",
         "%1 kept losing election connections that the other side had accepted. That points to a proxy in between, such as a sidecar or a port forwarder, or to a server that rejects these connections.")},
    {.id = "no-call-back",
     .harm = Harm::Follows,
     .signs = "Have smaller server identifier",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "%1 reached a server with a larger id, hung up as ZooKeeper requires, and waited for that server to connect back."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "That is normal once. If the election never ends, the other server cannot connect back: check its log and DNS. Before 3.5.8 and 3.6.1, 0.0.0.0 in a server line causes this (ZOOKEEPER-2164), and restarting the leader may help."),
     .setting = "server.N",
     .beforePeer = "connection: (|--> sid:"},
    {.id = "peer-unreachable",
     .harm = Harm::Follows,
     .signs = "Cannot open channel to|Cannot open secure channel to",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 could not connect to the election port of another server."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check that the other host is up, that its address in the server line is right, and that no firewall or security group blocks its two ports, usually 2888 and 3888."),
     .setting = "server.N",
     .isVague = true,
     .beforePeer = "channel to "},
    {.id = "learner-hung-up",
     .harm = Harm::Follows,
     .signs = "Unexpected exception in LearnerHandler|causing shutdown while sock still open & EOFException|"
              "Connection reset|Broken pipe",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1, as leader, saw the other side close a connection to its quorum port."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "If the logged address is a follower's, its log says why. From any other address, this is a health check or a scanner, and does no harm."),
     .isVague = true},
    {.id = "learner-silent",
     .harm = Harm::Follows,
     .signs = "Unexpected exception causing shutdown & Read timed out ; @untimed & LearnerHandler & "
              "Read timed out ; Closing connection to peer due to transaction timeout",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1, as leader, dropped a follower that did not reply in time."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check that follower for slow fsyncs and GC pauses, and the network. If it was still synchronizing, raise initLimit."),
     .setting = "syncLimit"},
    {.id = "quorum-lost",
     .harm = Harm::Follows,
     .signs = "@untimed & Not sufficient followers synced",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 stepped down as leader, because too few followers still replied."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident", "Check whether the followers were down, paused, cut off, or waiting for a slow disk."),
     .setting = "syncLimit"},
    {.id = "leader-silent",
     .harm = Harm::Follows,
     .signs = "@untimed & following the leader|observing the leader & Read timed out",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 timed out waiting for the leader."),
     .nextStep = QT_TRANSLATE_NOOP("Incident", "Check the leader's log and GC log from that time, and the network."),
     .setting = "syncLimit",
     .lesson = "questions/leader-fails"},
    {.id = "leader-gone",
     .harm = Harm::Follows,
     .signs = "@untimed & following the leader|observing the leader",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 lost its connection to the leader."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident", "The leader's log from that time says whether it stopped, stepped down, or dropped this server."),
     .lesson = "questions/leader-fails",
     .isVague = true},
    {.id = "began-to-serve",
     .harm = Harm::None,
     .signs = "leading - broadcast|following - broadcast|observing - broadcast|Have quorum of supporters & @untimed",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 began to serve under a leader."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident", "If something failed, add logs with full dates, from which ZabLab can tell what happened when.")},
    {.id = "still-looking",
     .harm = Harm::Follows,
     .signs = "@untimed & Notification time out ; Notification time out: 60000|Notification time out: 51200|"
              "Notification time out: 25600",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 kept looking for a leader, and got too few votes to end the election."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check that a majority of the servers run, with the same server lines, and can reach each other's election port."),
     .setting = "server.N",
     .lesson = "questions/last-of-three",
     .isVague = true},
};

}  // namespace

std::span<const KnownProblem> linkProblems() { return kLinkProblems; }

}  // namespace zab::real
