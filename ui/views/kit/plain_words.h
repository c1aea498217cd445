// SPDX-License-Identifier: GPL-3.0-or-later
// The words for a state, a packet, a request and an event. Each is ZooKeeper's own name if the lesson shows that
// detail, and otherwise says in everyday words what the thing is or carries.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

/// "LEADING", or "leader".
QString shownStateWord(const ViewInput& in, const ServerView& server);
/// "setData(/a)", or "sets /a".
QString shownCallWords(const ViewInput& in, std::string_view op, const std::string& path);
/// "NODEEXISTS", or "it already exists".
QString shownErrorWord(const ViewInput& in, ErrorCode error);
/// "NodeDeleted", or "deleted". `type` is the former.
QString shownEventWord(const ViewInput& in, std::string_view type);
/// "/a changed": the last notification that the client got, unless it has made a call since; else empty.
QString lastNewsOf(const ViewInput& in, ClientId client);

/// False for the packets of a detail that is left out, and for pings unless they are wanted.
bool isShownPacket(const ViewInput& in, const PacketView& packet);
/// "PROPOSAL 1.2", "PROPOSAL /a", or "/a = 1". It is empty if there are no everyday words for the packet.
QString shownPacketWords(const ViewInput& in, const PacketView& packet);
/// The packet is a reply that reports an error.
bool isRefusal(const ViewInput& in, const PacketView& packet);
/// A refused write takes a zxid too, but only its error is logged and committed.
bool isRefusedWrite(const ServerView& server, Zxid zxid);
bool isRefusedWrite(const LogCell& entry);
/// Returns the client's call that the packet carries, forwards, proposes or answers, or nullptr.
const Event* callCarriedBy(const ViewInput& in, const PacketView& packet);
/// Several clients may have requests on their way, so each request says whose it is.
bool namesClients(const ViewInput& in);
/// The zxid, or else the path of the znode that the write changes. It is empty if there is none.
QString shownWriteName(const ViewInput& in, Zxid zxid);

}  // namespace zab
