// SPDX-License-Identifier: GPL-3.0-or-later
// One client's share of the small application that `traffic on` starts.
#pragma once

#include "engine/core/base/digest.h"
#include "engine/zookeeper/ops/request.h"

#include <vector>

namespace zab {

/// Number 0 changes /config and watches /workers. The others are workers, whose ephemeral znodes come and go.
/// It only decides on calls; its Client makes them, and also takes turns on the lock.
class TrafficJob {
public:
    enum class State : std::uint8_t { Off, Starting, Running, Stopping };

    void start(int number);
    void setState(State state) { m_state = state; }
    State state() const { return m_state; }

    /// The calls that are due. `watchesWorkers`: the client has a child watch on /workers.
    std::vector<Request> takeCalls(SimTime now, SessionId session, bool watchesWorkers);
    void replied(SimTime now, const Request& request, ErrorCode error);
    SimTime nextTick() const { return m_nextTick; }
    void addTo(Digest& digest) const;

    static constexpr const char* kConfig = "/config";
    static constexpr const char* kWorkers = "/workers";

private:
    std::string ownZnode() const;
    Request nextConfig();

    State m_state = State::Off;
    int m_number = 0;
    SessionId m_session;
    SimTime m_nextTick;
    SimTime m_restsUntil;        ///< no call about /workers before then
    bool m_awaitsReply = false;  ///< to a call about /workers
    bool m_lacksParent = false;
    bool m_hasZnode = false;  ///< /config, or a worker's own
    int m_openWrites = 0;     ///< to /config
    std::int64_t m_version = 0;
};

}  // namespace zab
