// SPDX-License-Identifier: GPL-3.0-or-later
// Mistakes in a client program: its connect string, its libraries, its login and its requests.
#include "engine/real_ensemble/problems/known_problem.h"

#include <QtGlobal>

namespace zab::real {
namespace {

constexpr KnownProblem kProgramProblems[] = {
    {.id = "reply-is-text",
     .harm = Harm::Refuses,
     .signs = "Packet len & @textAsLength|@tlsAsLength",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "The client got a reply that is not in ZooKeeper's protocol, so another service or TLS is on that port."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check the port in the connect string: it must be clientPort, and not the AdminServer's or a proxy's. For secureClientPort, turn on TLS in the client.")},
    {.id = "reply-too-large",
     .harm = Harm::Refuses,
     .signs = "Packet len & is out of range ; Unreasonable length & @client",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "The client dropped its connection, because a reply was larger than its jute.maxbuffer allows."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Usually a znode has too many children. Raise -Djute.maxbuffer on the client above the quoted length, and then clean up that znode."),
     .setting = "jute.maxbuffer"},
    {.id = "localhost-unresolved",
     .harm = Harm::Refuses,
     .signs = "localhost/<unresolved>|127.0.0.1/<unresolved> & Unable to canonicalize address|"
              "UnresolvedAddressException ; <unresolved> & Unable to canonicalize address & zookeeper-3.4.",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "The client could not use the server's address, as happens when an old client library runs on Java 14 or later."),
     .nextStep =
         QT_TRANSLATE_NOOP("Incident", "Upgrade the ZooKeeper library from 3.4 to a later series, or use Java 11.")},
    {.id = "client-too-old-for-java",
     .harm = Harm::Refuses,
     .signs = "<unresolved> & Unable to canonicalize address|UnresolvedAddressException & "
              "!Unable to resolve address|UnknownHostException",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "The client could not use the server's address. Either the name does not resolve, or an old client library runs on Java 14 or later."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "If the name resolves on that host, upgrade the ZooKeeper library from 3.4 to a later series, or use Java 11.")},
    {.id = "connect-string-space",
     .harm = Harm::Refuses,
     .signs = "Unable to resolve address:  |UnknownHostException:   & @client",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "The client could not resolve a host in its connect string, because the name begins with a space."),
     .nextStep = QT_TRANSLATE_NOOP("Incident", "Remove the spaces after the commas in the connect string.")},
    {.id = "connect-string-empty",
     .harm = Harm::Refuses,
     .signs = "A HostProvider may not be empty",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "The client had no server to connect to: its connect string is empty, or none of its names resolves."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check that the program got its connect string, and try each name in it from the client's own host or container.")},
    {.id = "client-unresolved",
     .harm = Harm::Refuses,
     .signs = "Cannot resolve any of provided ZooKeeper hosts ; UnknownHostException|UnresolvedAddressException|"
              "Unable to resolve address|because it's not resolvable|Name or service not known|no such host|"
              "Cannot resolve |getaddrinfo|Host not found & @client",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client could not resolve a host name in its connect string."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check the quoted name from the client's own host or container. A container's name resolves only on the same network, and only while it runs.")},
    {.id = "client-library",
     .harm = Harm::Refuses,
     .signs = "NoClassDefFoundError|ClassNotFoundException|NoSuchMethodError|NoSuchFieldError & apache/zookeeper|"
              "apache/curator|Exception: org.apache.zookeeper|Exception: org.apache.curator|"
              "Error: org.apache.zookeeper|Error: org.apache.curator|I0Itec|Error: 'void org.apache.zookeeper ; "
              "NoSuchMethodError|NoClassDefFoundError & ClientCnxn|curator.framework",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "The client lacks a class of ZooKeeper or Curator, or has versions of them that do not match."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "List its dependencies, for example with mvn dependency:tree, and keep one matching version of each. If it was shutting down, this may only be a late thread.")},
    {.id = "fips-mode",
     .harm = Harm::Refuses,
     .signs = "because FIPS mode is enabled",
     .cause =
         QT_TRANSLATE_NOOP("Incident", "The client refused to use DIGEST-MD5 for SASL, because its FIPS mode is on."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident", "Set -Dzookeeper.fips-mode=false on the client, or switch to Kerberos or TLS certificates."),
     .setting = "zookeeper.fips-mode"},
    {.id = "client-not-started",
     .harm = Harm::Refuses,
     .signs = "instance must be started before calling|Expected state [STARTED] was|Client is not started|"
              "Client has been closed & @client",
     .cause = QT_TRANSLATE_NOOP("Incident", "The program used a Curator client before start() or after close()."),
     .nextStep = QT_TRANSLATE_NOOP("Incident",
                                   "Start the client first. During a shutdown, close its recipes before the client.")},
    {.id = "kafka-option-removed",
     .harm = Harm::Refuses,
     .signs = "zookeeper is not a recognized option",
     .cause = QT_TRANSLATE_NOOP("Incident", "This Kafka tool no longer talks to ZooKeeper."),
     .nextStep =
         QT_TRANSLATE_NOOP("Incident", "Use --bootstrap-server with a broker's address instead of --zookeeper.")},
    {.id = "kafka-cluster-id",
     .harm = Harm::Refuses,
     .signs = "InconsistentClusterIdException",
     .cause =
         QT_TRANSLATE_NOOP("Incident", "Kafka found another cluster id in ZooKeeper than the one that it had stored."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Either ZooKeeper lost its data, as with a dataDir in /tmp or on no volume, or zookeeper.connect has changed. Restore that before you touch Kafka's files."),
     .setting = "dataDir"},
    {.id = "stored-identity-differs",
     .harm = Harm::Refuses,
     .signs = "InvalidCookieException",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "BookKeeper found that its own directories and its record in ZooKeeper do not belong together."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Either one of the two lost its data, or the bookie's address or directories have changed. Find out which before you format anything.")},
    {.id = "session-moved",
     .harm = Harm::Refuses,
     .signs = "SessionMovedException|KeeperErrorCode = Session moved|SessionMovedError",
     .cause = QT_TRANSLATE_NOOP("Incident", "A request arrived at a server that its session had already left."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "This follows a reconnect over a slow network or a load balancer. Give the client the servers' own addresses.")},
    {.id = "jaas-file-invalid",
     .harm = Harm::Refuses,
     .signs = "Configuration Error:|Unable to locate a login configuration & SASL configuration failed|"
              "LoginException|SecurityException & @client",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client could not read its JAAS file."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check the file's path and its syntax. Values need straight quotes, and the last option and each section end with a semicolon."),
     .setting = "java.security.auth.login.config"},
    {.id = "curator-config-event",
     .harm = Harm::None,
     .signs = "Invalid config event received",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "Curator found no client addresses in the ensemble's configuration, and keeps its own connect string."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "This does no harm. To silence it, end each server line with \";2181\", upgrade Curator, or turn off its ensemble tracker.")},
    {.id = "stopped-by-auth-failed",
     .harm = Harm::Refuses,
     .signs =
         "AuthFailed & will not start|not starting|Exiting|exiting|Shutting down|shutting down|Aborting|aborting & !@server",
     .cause = QT_TRANSLATE_NOOP("Incident", "The program stopped because the client library reported AuthFailed."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "The library also reports this when its JAAS file has no Client section. Add that section, or set zookeeper.sasl.client=false if the server does not require SASL."),
     .setting = "zookeeper.sasl.client",
     .needsClientLog = true},
    {.id = "no-client-section",
     .harm = Harm::None,
     .signs = "No JAAS configuration section named|Will continue connection to Zookeeper server without SASL & "
              "@client",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "The client found no usable Client section in its JAAS file, and connected without SASL."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "The library also reports AuthFailed, which some programs treat as fatal. If the server does not require SASL, zookeeper.sasl.client=false prevents both. Otherwise, add or repair that section."),
     .setting = "zookeeper.sasl.client"},
    {.id = "no-kerberos-ticket",
     .harm = Harm::Refuses,
     .signs = "is being asked for a password|Failed to find any Kerberos tgt|Cannot locate default realm|"
              "Unable to obtain password from user & @client",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "The client could not authenticate with ZooKeeper, because it had no Kerberos ticket and could not get one."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check the keytab, the principal and krb5.conf that its JAAS Client section uses, or run kinit. A ticket that is not renewed expires."),
     .setting = "java.security.auth.login.config"},
    {.id = "client-sasl",
     .harm = Harm::Refuses,
     .signs = "SASL authentication with Zookeeper Quorum member failed|SASL authentication failed|"
              "saslToken is null|AuthFailedException|KeeperErrorCode = AuthFailed|AuthFailedError|SaslException|"
              "LoginException|zk: client authentication failed & @client",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client failed to authenticate with ZooKeeper."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Compare the Client section of its JAAS file, or its Kerberos ticket, with the server's Server section. If the server has no SASL, set zookeeper.sasl.client=false."),
     .setting = "java.security.auth.login.config"},
    {.id = "reconfig-disabled",
     .harm = Harm::Refuses,
     .signs = "Reconfig is disabled|Reconfiguration is disabled|ReconfigDisabled|but reconfig feature is disabled",
     .cause = QT_TRANSLATE_NOOP("Incident", "A reconfig request was refused, because reconfiguration is turned off."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Set reconfigEnabled=true on all servers. The client also needs the right to write /zookeeper/config."),
     .setting = "reconfigEnabled"},
    {.id = "reconfig-refused",
     .harm = Harm::Refuses,
     .signs = "NewConfigNoQuorum|ReconfigInProgress",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "A reconfig request was refused, because a majority of the new configuration was not connected and up to date, or another one was still under way."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Start the new servers first, wait until they have synchronized with the leader, and change one server at a time.")},
    {.id = "no-permission",
     .harm = Harm::Refuses,
     .signs = "Exception: NO_AUTH[|Exception: Not authenticated|NoAuthException|KeeperErrorCode = NoAuth|"
              "NoAuthError|Authentication is not valid|Insufficient permission : /|zk: not authenticated",
     .cause = QT_TRANSLATE_NOOP("Incident",
                                "A request was denied, because the znode's ACL does not allow it for this client."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Read the ACL with getAcl, and authenticate as that identity, with addauth or SASL. Creating and deleting depend on the parent's ACL.")},
    {.id = "invalid-acl",
     .harm = Harm::Refuses,
     .signs = "InvalidACLException|KeeperErrorCode = InvalidACL|InvalidACLError|Acl is not valid ; invalid acl & "
              "@client",
     .cause = QT_TRANSLATE_NOOP("Incident", "A request had an ACL that the server could not accept."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "An ACL for its creator, with the scheme auth, needs a client that has authenticated. Check its SASL login or addauth.")},
    {.id = "ephemeral-already-gone",
     .harm = Harm::None,
     .signs = "Ignoring NoNodeException for path",
     .cause = QT_TRANSLATE_NOOP("Incident",
                                "%1 found that an ephemeral znode of an ended session had already been deleted."),
     .nextStep = QT_TRANSLATE_NOOP("Incident", "That is harmless: the znode was to be deleted anyway.")},
    {.id = "root-znode-missing",
     .harm = Harm::Refuses,
     .signs = "is not in ZooKeeper. It should have been written|Can't get master address from |znode data == null|"
              "A chroot was specified in ZkHost|Parent znode does not exist|cluster not found/not ready",
     .cause = QT_TRANSLATE_NOOP("Incident",
                                "The program reached ZooKeeper, but did not find the znodes of its own service there."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check that the service has started and created them, and that both sides use the same root path. That is zookeeper.znode.parent for HBase and the chroot for Solr. HDFS needs zkfc -formatZK once.")},
    {.id = "no-znode",
     .harm = Harm::Refuses,
     .signs = "Exception: NO_NODE[|Coordination error: No node|Exception: No node, path|NoNodeException|"
              "KeeperErrorCode = NoNode|NoNodeError|Node does not exist: /|zk: node does not exist",
     .cause = QT_TRANSLATE_NOOP("Incident", "A request named a znode, or the parent of one, that does not exist."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "The connection worked. Check the path and the chroot in the connect string, and whether the program that should create the znode has run. A create needs its parent.")},
    {.id = "znode-exists",
     .harm = Harm::Refuses,
     .signs = "Exception: NODE_EXISTS[|A broker is already registered on the path|Transaction failed (Node exists)|"
              "NodeExistsException|KeeperErrorCode = NodeExists|NodeExistsError|Node already exists: /|"
              "node already exists and owner|zk: node already exists",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client tried to create a znode that already exists."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "An ephemeral znode of an earlier run stays until that session expires, so wait for one session timeout. Otherwise, check for a second instance with the same id."),
     .lesson = "lessons/13-sessions"},
    {.id = "data-format",
     .harm = Harm::Refuses,
     .signs = "ZkMarshallingError",
     .cause = QT_TRANSLATE_NOOP("Incident",
                                "ZkClient could not convert a znode's data, because it was written in another format."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Use the same serializer for reading and writing. By default, ZkClient expects serialized Java objects, and zkCli writes plain text.")},
    {.id = "lock-misused",
     .harm = Harm::Refuses,
     .signs = "You do not own the lock: /",
     .cause = QT_TRANSLATE_NOOP("Incident", "A thread released a Curator lock that it did not hold."),
     .nextStep =
         QT_TRANSLATE_NOOP("Incident", "Release the lock only after acquire() has succeeded, and in the same thread.")},
    {.id = "bad-version",
     .harm = Harm::Refuses,
     .signs = "Exception: BAD_VERSION[|zk: version conflict|Transaction failed (Bad version)|BadVersionException|"
              "KeeperErrorCode = BadVersion|BadVersionError",
     .cause = QT_TRANSLATE_NOOP("Incident", "A write expected a version of the znode that it no longer has."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Another writer came first, or an earlier attempt had succeeded. Read the znode again, and retry with its version.")},
    {.id = "not-empty",
     .harm = Harm::Refuses,
     .signs = "Exception: NOT_EMPTY[|zk: node has children ; NotEmptyException|"
              "KeeperErrorCode = Directory not empty|NotEmptyError|Node not empty & @client|Node not empty",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client tried to delete a znode that has children."),
     .nextStep = QT_TRANSLATE_NOOP("Incident", "Delete the children first, or use deleteall.")},
    {.id = "ephemeral-parent",
     .harm = Harm::Refuses,
     .signs = "NoChildrenForEphemerals|Ephemerals cannot have children",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client tried to create a child of an ephemeral znode."),
     .nextStep = QT_TRANSLATE_NOOP("Incident", "Make the parent a persistent or container znode.")},
    {.id = "connect-string-invalid",
     .harm = Harm::Refuses,
     .signs = "NumberFormatException & ConnectStringParser ; For input string: \"2181 & !@server ; "
              "Expecting a (chroot) path for ZooKeeper",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client could not parse its connect string."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Write it as host:port,host:port/chroot, with one chroot at the very end. Mesos needs that path.")},
    {.id = "connect-string-scheme",
     .harm = Harm::Refuses,
     .signs = "Invalid path string \"// & ConnectStringParser|:2181",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "The client found a path that begins with two slashes, as happens when its connect string begins with a scheme such as zk://."),
     .nextStep =
         QT_TRANSLATE_NOOP("Incident", "Write the connect string as host:port,host:port/chroot, without a scheme.")},
    {.id = "bad-path",
     .harm = Harm::Refuses,
     .signs = "zk: invalid path|Path must start with / character|Path must not end with / character|"
              "Invalid path string|Path length must be",
     .cause = QT_TRANSLATE_NOOP("Incident", "The client used a path that ZooKeeper does not allow."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "A path starts with a slash, does not end with one, and has no empty part. In a connect string, a chroot comes once, after the last host.")},
    {.id = "reply-out-of-order",
     .harm = Harm::Refuses,
     .signs = "Xid out of order|xids do not match",
     .cause = QT_TRANSLATE_NOOP(
         "Incident",
         "The client got a reply to another request than the one that it was waiting for, and dropped the connection."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check that the client library fits the server's release, that no proxy sits between them, and that a forked process does not share the connection.")},
};

}  // namespace

std::span<const KnownProblem> programProblems() { return kProgramProblems; }

}  // namespace zab::real
