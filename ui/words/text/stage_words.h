// SPDX-License-Identifier: GPL-3.0-or-later
// The words of the stage. Protocol words stand as in ZooKeeper; the rest is translated.
#pragma once

#include "engine/simulator/lab/cluster_view.h"

#include <QCoreApplication>
#include <QString>
#include <QStringList>

namespace zab {

/// Translation context of everything on the stage.
struct StageText {
    Q_DECLARE_TR_FUNCTIONS(Stage)
};

QString zxidWord(Zxid zxid);                           ///< "2.8"
QString shortIdWord(ServerId id, const MyIds& ids);                      ///< for a lamp: "3", "101"; of a longer id its end: "’01"
QString serverWord(ServerId id, const MyIds& ids);                       ///< "S3"; "-" for none
QString clientWord(ClientId id);                       ///< "C1"
QString durationWord(SimTime t);                       ///< "1.2 ms"
QString clientsWord(int sessions);
/// The queues inside it, the most telling first: "3 to check", "2 to apply". None where no processor is slow and no client throttled.
QStringList queueWords(const ServerView& server);
QString stateWord(const ServerView& server);           ///< "LOOKING", "DOWN", ...
/// "DOWN?": how the views mark what is only inferred.
QString doubtedWord(const QString& word);
QString phaseWord(const ServerView& server);           ///< "SYNCHRONIZATION · DIFF", "DISCOVERY · disk"
QString epochWord(const ServerView& server);           ///< "epoch 2", or both where they differ
QString diskWord(const ServerView& server);            ///< what the disk keeps: "1.40 – 1.42"
QString logLookWord(LogLook look);
/// Why a server that runs cannot join the leader: "cut off from S3"; empty if it serves, or nothing is in its way.
QString obstacleWord(const ClusterView& view, const ServerView& server);
/// A znode with the beginning of its data, in one line: "/price = 10".
QString holdingWord(const std::string& path, const std::string& data);
QString refusalWord(RuleId rule);                      ///< why a process refused to start or ended: "disk full"; empty for other rules

QString packetWord(const PacketView& packet, const MyIds& ids);          ///< "PROPOSAL 2.6"
QString packetShortWord(const PacketView& packet, const MyIds& ids);     ///< "P 2.6": on a queue cell
QString packetState(const PacketView& packet, SimTime now, const MyIds& ids);   ///< whether it waits or flies, what it says, and what will come of it; a line each
QString packetName(const PacketView& packet, const MyIds& ids);          ///< "PROPOSAL 2.6 from S3 to S1"

QString headlineText(const ClusterView& view);         ///< "epoch 2 · quorum = 3 of 5 · leader S3"
QString powerButtonName(const QString& server, bool isUp);
QString serverStateSentence(const ServerView& server, const MyIds& ids); ///< for screen readers
QString linkStateSentence(const LinkView& link, const MyIds& ids);
QString clientStateSentence(const ClientView& client, const MyIds& ids);
/// What is cut of its own network; empty if nothing is.
QString clientCutWord(const ClientView& client, const MyIds& ids);

}  // namespace zab
