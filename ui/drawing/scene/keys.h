// SPDX-License-Identifier: GPL-3.0-or-later
// A thing has the same key in every scene. The motion finds some things by theirs, so those are spelled only here.
#pragma once

#include "engine/core/base/types.h"

#include <QString>

#include <string>

namespace zab {

/// A key for Canvas::begin().
QString keyOf(const char* kind, std::int64_t a = 0, std::int64_t b = 0);
QString keyOf(const char* kind, const std::string& path, std::int64_t a = 0);

/// A server keeps the watch of `exists` among its data watches.
enum class WatchBand : std::uint8_t { Data, Child, Persistent, Recursive, Spent };

namespace keys {

QString card(ActorId actor);
QString entry(ServerId server, Zxid zxid);
/// The band behind the entries of the write that a picture follows.
QString followed(Zxid zxid);
bool isOfFollowed(const QString& key);
QString proposal(ServerId leader, Zxid zxid);
QString ack(ServerId leader, Zxid zxid, ServerId voter);
QString ballot(ServerId owner, ServerId voter);
QString tally(ServerId server);
QString sentVote(ServerId server);
QString znode(const std::string& path);
QString watches(const std::string& path, WatchBand band);
QString notificationWay(ClientId client);
/// Whether the key is one of the last two.
bool isOfWatch(const QString& key);
/// The cell of a client's SendThread that shows the last packet.
QString received(ClientId client);
QString lockZnode(const std::string& path);
/// The notification of the Locks view, once it has arrived.
QString lockWake();
QString queue(ServerId learner);
bool isOfQueue(const QString& key);

/// The key of a ring or a sign on another thing. `why` is one word.
QString mark(const char* why, const QString& marked);
/// Returns the key of the marked thing, if `key` is that of a mark.
QString marked(const QString& key);

/// In a split view, each key ends with the number of its pane.
inline constexpr std::size_t kMostPanes = 4;
QString pane(std::size_t number);
/// Returns that ending, or an empty string.
QString paneOf(const QString& key);

}  // namespace keys
}  // namespace zab
