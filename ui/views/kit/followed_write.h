// SPDX-License-Identifier: GPL-3.0-or-later
// Says which write a picture follows while many are under way. Its messages, its log entries and its ACKs lead.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

/// Returns zero without traffic, where every write is the user's own. Otherwise, the first of these decides: the write
/// that the user has selected, the one that a small step is about, one that the user has asked for, and one of the
/// traffic.
Zxid followedWriteOf(const ViewInput& in);
/// Returns "v36" for a write of the traffic to /config, and the zxid for any other.
QString followedWriteName(const ViewInput& in);

/// The packet carries the traffic's next write to be followed from its client, or to the leader.
bool isRequestToFollow(const PacketView& packet);
bool carriesWrite(const PacketView& packet);
bool isOfFollowedWrite(const ViewInput& in, const PacketView& packet);
/// The message belongs to the traffic, but not to the followed write.
bool isOfOtherWrite(const ViewInput& in, const PacketView& packet);
/// The same for a request or a reply on a client's wire.
bool isOfOtherCall(const ViewInput& in, const PacketView& packet);

}  // namespace zab
