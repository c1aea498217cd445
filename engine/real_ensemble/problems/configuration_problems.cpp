// SPDX-License-Identifier: GPL-3.0-or-later
// Errors in zoo.cfg, myid and the files that they name.
#include "engine/real_ensemble/problems/known_problem.h"

#include <QtGlobal>

namespace zab::real {
namespace {

constexpr KnownProblem kConfigurationProblems[] = {
    {.id = "config-missing",
     .harm = Harm::Stops,
     .signs = ".cfg file is missing|.properties file is missing|config file is missing|zoo.cfg: No such file|"
              "zoo.cfg: 没有那个文件|zoo.cfg (No such file",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 could not find its configuration file."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check the path in the quoted line. A fresh download has only conf/zoo_sample.cfg, which you copy to conf/zoo.cfg.")},
    {.id = "conf-folder",
     .harm = Harm::Stops,
     .signs = "/conf/zoo.cfg|/conf/log4j.properties|/conf/logback.xml|/conf/zoo_sample.cfg|/conf//zoo.cfg & "
              "No such file|Permission denied|Read-only file system & @bare & zookeeper|zoo.cfg & !log4j:",
     .cause = QT_TRANSLATE_NOOP("Incident", "A script could not use a file in ZooKeeper's conf folder."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check that the quoted file exists, and who may read and write it. A volume that is mounted there hides the image's own files.")},
    {.id = "config-as-port",
     .harm = Harm::Stops,
     .signs = "Invalid arguments, exiting & NumberFormatException|Invalid number of arguments",
     .cause = QT_TRANSLATE_NOOP("Incident",
                                "%1 was started with an extra argument, so it read the first one as a port number."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Pass only the configuration file. On Windows, run zkServer.cmd without \"start\". A space in the path has the same effect.")},
    {.id = "myid-missing",
     .harm = Harm::Stops,
     .signs = "myid file is missing|myid could not be determined",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 found no myid file in its data directory."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Create a file named myid, without an extension, in dataDir. It holds only the N of this server's server.N line. If the file exists, check that dataDir names its folder."),
     .setting = "dataDir"},
    {.id = "myid-no-number",
     .harm = Harm::Stops,
     .signs = "serverid  & is not a number",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 could not read a number from its myid file."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "The file must hold only this server's number, with no spaces, quotes or byte order mark. \"null\" means that the file is empty."),
     .setting = "myid"},
    {.id = "myid-not-listed",
     .harm = Harm::Stops,
     .signs = "not in the peer list|No QuorumServer correspoding to myid",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 has an id that no server line has."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Make the number in myid match one server.N line of zoo.cfg, or of the dynamic configuration file if there is one."),
     .setting = "myid"},
    {.id = "server-line",
     .harm = Harm::Stops,
     .signs = "Address unresolved: |does not have the form|Missing election port|Unrecognised peertype|"
              "Client and election port must be different|Multiple address feature is disabled",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 rejected a server line in its configuration."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Write it as server.1=host:2888:3888, with two different ports. Look for a space or a comment at the end of the line. Before 3.5, \";2181\" is not allowed there."),
     .setting = "server.N"},
    {.id = "one-server-listed",
     .harm = Harm::Refuses,
     .signs = "only one server specified",
     .cause =
         QT_TRANSLATE_NOOP("Incident", "%1 has only one server line, so it ignores that line and runs standalone."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident", "That is fine for a single server. For an ensemble, list all servers in each zoo.cfg."),
     .setting = "server.N"},
    {.id = "client-port-twice",
     .harm = Harm::Stops,
     .signs = "in static config file is & is different from client address",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "%1 has two different client addresses: one in clientPort, and one in its server line."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Remove clientPort and clientPortAddress from zoo.cfg, or make them agree with the part after the semicolon."),
     .setting = "clientPort"},
    {.id = "setting-missing",
     .harm = Harm::Stops,
     .signs = "dataDir is not set|clientPort is not set|initLimit is not set|syncLimit is not set|"
              "tickTime is not set|secureClientPort is not set & Exception|exiting abnormally",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 lacks a required setting in its configuration."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Add the setting that the quoted line names. An ensemble needs dataDir, initLimit and syncLimit. If it is there, check its spelling, and which file the server reads.")},
    {.id = "client-port-missing",
     .harm = Harm::Stops,
     .signs = "Client port not found. Terminating|Unable to find either secure or unsecure client port",
     .cause = QT_TRANSLATE_NOOP("Incident", "The script found no client port in the configuration."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Set clientPort, or end each server line with \";2181\", which ZOO_SERVERS needs in the Docker image since 3.5. Without a client port, a server takes no clients."),
     .setting = "clientPort"},
    {.id = "image-variable",
     .harm = Harm::Stops,
     .signs = "dub ensure ZOOKEEPER_|ZOOKEEPER_CLIENT_PORT is required|ZOOKEEPER_SERVER_ID is required|"
              "should follow the next syntax: host|ZOO_ENABLE_AUTH environment variable",
     .cause = QT_TRANSLATE_NOOP(
         "Incident", "The container's start script rejected its environment variables, so ZooKeeper never started."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Set or correct the variable that the quoted line names. Each vendor's image has its own variables.")},
    {.id = "config-backslash",
     .harm = Harm::Stops,
     .signs = "Malformed \\uxxxx encoding ; InvalidPathException & Illegal char & @server",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 read a backslash in its configuration as an escape."),
     .nextStep = QT_TRANSLATE_NOOP("Incident", "Write Windows paths with forward slashes, or double each backslash."),
     .setting = "dataDir"},
    {.id = "config-number",
     .harm = Harm::Stops,
     .signs = "Invalid config, exiting|QuorumPeerConfig & NumberFormatException",
     .cause =
         QT_TRANSLATE_NOOP("Incident", "%1 found a value in its configuration that should be a number, and is not."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Search zoo.cfg for the quoted value. A comment on the same line becomes part of the value, and the N of server.N must be a number too.")},
    {.id = "jaas-server",
     .harm = Harm::Stops,
     .signs = "No JAAS configuration section named|Could not configure server because SASL|"
              "JAAS configuration section & @server & !Will continue connection",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 could not log in with its JAAS configuration."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check that the JAAS file is readable and has the section that the quoted line names, such as Server. With Kerberos, check the keytab and the principal."),
     .setting = "java.security.auth.login.config"},
    {.id = "tls-needs-netty",
     .harm = Harm::Stops,
     .signs = "SSL isn't supported in NIOServerCnxn",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 has a TLS port, but its connection factory does not support TLS."),
     .nextStep =
         QT_TRANSLATE_NOOP("Incident", "Set serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory."),
     .setting = "serverCnxnFactory"},
    {.id = "trust-store",
     .harm = Harm::Stops,
     .signs = "Failed to create TrustManager|Failed to create trust manager|TrustManagerException & @server|"
              "@client|@bare",
     .cause = QT_TRANSLATE_NOOP("Incident", "A TLS trust store could not be loaded."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check its path, permissions, password and type. The settings for connections between servers start with ssl.quorum."),
     .setting = "ssl.trustStore.location"},
    {.id = "key-store",
     .harm = Harm::Stops,
     .signs = "Failed to create KeyManager|Failed to create key manager|KeyManagerException|Keystore was tampered|"
              "keystore password was incorrect|Keystore is required & @server|@client|@bare",
     .cause = QT_TRANSLATE_NOOP("Incident", "A TLS key store or trust store could not be loaded."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "Check its path, permissions, password and type. The settings for connections between servers start with ssl.quorum."),
     .setting = "ssl.keyStore.location"},
    {.id = "config-invalid",
     .harm = Harm::Stops,
     .signs = "Invalid config, exiting|Invalid arguments, exiting|QuorumPeerConfig$ConfigException",
     .cause = QT_TRANSLATE_NOOP("Incident", "%1 exited over an error in its configuration."),
     .nextStep = QT_TRANSLATE_NOOP(
         "Incident",
         "The stack trace below that line names the error in its last \"Caused by\". Check zoo.cfg and the myid file."),
     .isVague = true},
};

}  // namespace

std::span<const KnownProblem> configurationProblems() { return kConfigurationProblems; }

}  // namespace zab::real
