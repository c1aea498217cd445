// SPDX-License-Identifier: GPL-3.0-or-later
// What keeps servers from electing a leader or joining it.
#include "engine/real_ensemble/problems/known_problem.h"

#include <QtGlobal>

namespace zab::real {
namespace {

constexpr KnownProblem kPeerProblems[] = {
    {.id = "zxid-rollover",
     .harm = Harm::Stops,
     .signs = "zxid lower 32 bits have rolled over|Shutdown called. For the reason zxid lower 32 bits",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 used up the zxids of its epoch as leader, and forced an election."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "This happens after about 4.3 billion writes, and needs no repair. If it happens often, find the client that writes so much."),
     .lesson = "scenarios/counter-rollover",
     .mayBeInfo = true},
    {.id = "quorum-port-stranger",
     .harm = Harm::Refuses,
     .signs = "is not FOLLOWERINFO or OBSERVERINFO ; Unreasonable length & @textAsLength|@tlsAsLength|length = - & "
              "LearnerHandler|causing shutdown while sock",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 got traffic on its quorum port that is not a follower's."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check the connect strings, probes and scanners that aim at this port. Clients belong on clientPort, and the two ports of a server line are only for other servers. A larger jute.maxbuffer does not help."),
     .setting = "server.N"},
    {.id = "proposal-too-large",
     .harm = Harm::Stops,
     .signs = "Unreasonable length & @quorum & !length = -",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "%1 got a packet from another server that is larger than jute.maxbuffer allows, and dropped the connection."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Set -Djute.maxbuffer above the quoted length, to the same value on every server. A large znode, a large multi, or closing a session with many ephemeral znodes makes such a packet."),
     .setting = "jute.maxbuffer"},
    {.id = "same-id",
     .harm = Harm::Blocks,
     .signs = "server with our own ID",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "%1 has the same myid as another server that runs at the same time, or one of its server lines leads back to itself."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Give each server its own number in myid, and check the address of each server.N line. A data volume keeps its old myid, even if you change ZOO_MY_ID."),
     .setting = "myid"},
    {.id = "peer-at-wildcard",
     .harm = Harm::Blocks,
     .signs = "election address /0.0.0.0|election address 0.0.0.0",
     .cause =
         QT_TRANSLATE_NOOP("Incident", "%1 tried to reach another server at 0.0.0.0, which leads to its own host."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Only a server's own line may have 0.0.0.0. If that line was meant for this server, its myid is wrong: check ZOO_MY_ID and the myid file."),
     .setting = "myid"},
    {.id = "mixed-releases",
     .harm = Harm::Blocks,
     .signs = "Invalid server id: -6553|unrecognized protocol version -6553|Got unrecognized protocol version -6553",
     .cause =
         QT_TRANSLATE_NOOP("Incident", "%1 did not understand the election protocol of a server with a newer release."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Finish the upgrade, going through the last release of each series, and keep multiAddress.enabled off until then.")},
    {.id = "election-port-stranger",
     .harm = Harm::Refuses,
     .signs = "unrecognized protocol version|Received packet with invalid packet|Unreasonable buffer length|"
              "Initial message parsing error|Invalid configLength|Got a short response",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 got traffic on its election port that is not a server's vote."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check the connect strings, probes and scanners that aim at this port. Clients belong on clientPort, and the two ports of a server line are only for other servers. A larger jute.maxbuffer does not help."),
     .setting = "server.N"},
    {.id = "unknown-member",
     .harm = Harm::Blocks,
     .signs = "Invalid server id|non-cluster member|non-quorum member",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 was contacted by a server whose id is not in its own list of servers."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Use the same server lines everywhere, restart each server after a change, and check each myid. A huge id comes from a scanner or a client on the election port."),
     .setting = "server.N"},
    {.id = "certificate-name",
     .harm = Harm::Blocks,
     .signs = "Failed to verify hostname|Failed to verify host address|Failed to verify both host|"
              "any of the subject alternative names|match common name of the certificate|No subject alternative|"
              "No name matching & @server|@client|@bare|ZKTrustManager",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "A TLS connection failed, because the other side's certificate does not list its host name or address."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Add the quoted name to the certificate's subject alternative names. For an incoming connection, ZooKeeper checks the address, and may also try its reverse DNS name.")},
    {.id = "peer-without-tls",
     .harm = Harm::Blocks,
     .signs = "Unsupported or unrecognized SSL message|Unrecognized SSL message|Blocked insecure connection & "
              "@election|@quorum|UnifiedServerSocket",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 uses TLS between servers, and got a plaintext connection."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Set sslQuorum alike on all servers, and use portUnification while you switch. A TCP probe on that port looks the same."),
     .setting = "sslQuorum"},
    {.id = "peer-sasl",
     .harm = Harm::Blocks,
     .signs = "SaslQuorumAuth|Failed to authenticate using SASL|Learner not trying to authenticate|"
              "Authentication failed against server addr|failed to authenticate quorum learner & "
              "!Maintaining learner connection",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 failed SASL authentication with another server."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Compare the quorum.auth settings, and the JAAS sections QuorumServer and QuorumLearner, on all servers."),
     .setting = "quorum.auth.enableSasl"},
    {.id = "follower-has-newer-members",
     .harm = Harm::Blocks,
     .signs = "has a later activated configuration",
     .cause = QT_TRANSLATE_NOOP("Incident",
                                "%1 could not accept a follower, because that follower has a newer list of members."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "A reconfig did not reach every server. Compare the versions of the dynamic configuration files. Another election usually spreads the newest one.")},
    {.id = "leader-epoch-lower",
     .harm = Harm::Blocks,
     .signs = "is less than accepted epoch|is less than our accepted epoch|is less than our epoch|"
              "Epoch of leader is lower|Follower is ahead of the leader",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "%1 could not form a quorum with another server, because the follower has seen a newer epoch or newer data than the leader."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "If only the accepted epoch is higher, restarting the leader helps, because each election raises the epoch. But first find out whether some servers lost their data or came from another ensemble, and back up all data directories."),
     .lesson = "scenarios/disk-restored"},
    {.id = "followers-too-slow",
     .harm = Harm::Blocks,
     .signs = "Waiting for a quorum of followers|Shutdown called. For the reason Waiting for a quorum|"
              "Timeout while waiting for NEWLEADER|Perhaps the initTicks",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "%1 won an election, but gave up, because too few followers finished synchronizing within initLimit."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "If a follower was still receiving or writing a snapshot, raise initLimit on all servers. Otherwise, read the followers' logs."),
     .setting = "initLimit",
     .lesson = "scenarios/far-behind-snapshot",
     .mayBeInfo = true},
    {.id = "followers-did-not-join",
     .harm = Harm::Blocks,
     .signs = "Timeout while waiting for epoch",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 won an election, but too few followers joined it in time."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check that the others can reach its quorum port, which is the first port of its server line. If they are slow to load their data or to write to disk, raise initLimit."),
     .setting = "initLimit"},
    {.id = "sync-timed-out",
     .harm = Harm::Blocks,
     .signs = "SocketTimeoutException & syncWithLeader|deserializeSnapshot",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 timed out while it was synchronizing with the leader."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Compare the size of a snapshot with tickTime × initLimit, and raise initLimit on all servers. Check the leader's log too."),
     .setting = "initLimit",
     .lesson = "scenarios/far-behind-snapshot"},
    {.id = "leader-no-reply",
     .harm = Harm::Blocks,
     .signs = "SocketTimeoutException & registerWithLeader",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 connected to the leader, but got no reply within initLimit."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "The leader replies only once it has loaded its data and a majority has joined it. Read its log, and raise initLimit on all servers if the data is large."),
     .setting = "initLimit"},
    {.id = "peer-unresolved",
     .harm = Harm::Blocks,
     .signs = "UnknownHostException|UnresolvedAddressException|Failed to resolve address|"
              "because it's not resolvable & @server",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 could not resolve a host name."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check the quoted name against DNS and /etc/hosts. A container's or pod's name resolves only while it runs. In Kubernetes, check the headless Service, its publishNotReadyAddresses, and the cluster domain."),
     .setting = "server.N"},
    {.id = "peer-no-route",
     .harm = Harm::Blocks,
     .signs = "NoRouteToHostException|No route to host|Network is unreachable|Host is down|Host is unreachable|"
              "网络不可达 & @election|@quorum",
     .cause = QT_TRANSLATE_NOOP("Incident",
                                "%1 had no route to another server, which points to a firewall or a host that is off."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check that the other host is up, that its address in the server line is right, and that no firewall or security group blocks its two ports, usually 2888 and 3888."),
     .setting = "server.N"},
};

}  // namespace

std::span<const KnownProblem> peerProblems() { return kPeerProblems; }

}  // namespace zab::real
