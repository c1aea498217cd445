// SPDX-License-Identifier: GPL-3.0-or-later
// The engine without a thread and without a window: it takes the window's requests, and has answered each when the call
// returns.
#pragma once

#include "engine/runtime/host/batch.h"
#include "engine/runtime/host/request.h"

namespace zab {

class LabHost;

class Replay {
public:
    Replay();
    ~Replay();
    Replay(const Replay&) = delete;
    Replay& operator=(const Replay&) = delete;

    /// The first request has to open something. The batch is valid until the next one; a copy shares its events.
    const Batch& ask(const EngineRequest& request);
    const Batch& now() const { return m_now; }

private:
    BatchSlot m_slot;
    std::unique_ptr<LabHost> m_host;
    Batch m_now;
    std::uint64_t m_asked = 0;
};

}  // namespace zab
