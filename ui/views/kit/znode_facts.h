// SPDX-License-Identifier: GPL-3.0-or-later
// What several views say about a znode: its short name, its data, its owner, and whether it is committed.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

/// The number at the end of a sequential znode's name.
std::optional<std::int64_t> sequenceOf(std::string_view name);
/// "lock #2" for "_c_<uuid>-lock-0000000002".
QString znodeLabel(std::string_view path);
/// Returns the path with znodeLabel() as its last part. Text that is not a path is returned unchanged.
QString shortPathWord(const std::string& path);
/// The beginning of a znode's data, in quotes.
QString quotedData(std::string_view data, qsizetype letters);
/// Joins two texts with a middle dot. Either may be empty.
QString joinedByDot(const QString& first, const QString& second);

/// Returns the client that has this session, or nullptr if that client has since started a new one.
const ClientView* ownerOfSession(const ClusterView& cluster, SessionId session);

/// Whether the server's value at `path` comes from a write that no leader has committed. ZooKeeper applies its whole
/// log when a role ends, and serves no client until a leader has decided about those writes.
bool isUncommitted(const ServerView& server, const std::string& path);
/// The warning for such a value. Only a server with a disabled rule serves it.
QString uncommittedWords(const ServerView& server);

/// The root, ZooKeeper's own znodes and those of recipes are never adopted by the toolbar or the cards.
bool isUsersZnode(const ClusterView& cluster, std::string_view path);

}  // namespace zab
