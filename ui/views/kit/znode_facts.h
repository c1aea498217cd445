// SPDX-License-Identifier: GPL-3.0-or-later
// What several views say about a znode: its short name, its data, its owner, and whether it is committed.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

/// The number at the end of a sequential znode's name.
std::optional<std::int64_t> sequenceOf(std::string_view name);
/// "lock #2" for "_c_<uuid>-lock-0000000002".
QString znodeLabel(std::string_view path);
/// A path with that label at its end. Other texts stay as they are.
QString shortPathWord(const std::string& path);
/// The beginning of a znode's data, in quotes.
QString quotedData(std::string_view data, qsizetype letters);
/// Either may be empty.
QString joinedByDot(const QString& first, const QString& second);

/// nullptr for the session of a client that has started a new one since.
const ClientView* ownerOfSession(const ClusterView& cluster, SessionId session);

/// What the server's tree has at `path` comes from a write that no leader has committed. ZooKeeper applies its whole
/// log when a role ends, and serves no client until a leader has decided about those writes.
bool isUncommitted(const ServerView& server, const std::string& path);
/// The warning for such a value. Only a server with a disabled rule serves it.
QString uncommittedWords(const ServerView& server);

}  // namespace zab
