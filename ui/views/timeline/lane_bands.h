// SPDX-License-Identifier: GPL-3.0-or-later
// The state of each server and client over time. The timeline and the Sequence view draw their lanes from this.
#pragma once

#include "engine/core/base/certainty.h"
#include "engine/simulator/trace/trace.h"
#include "ui/drawing/theme/theme.h"

#include <map>
#include <set>
#include <span>

namespace zab {

/// A moment of a run, given as the number of events so far and the time.
struct RunSpot {
    EventId events = 0;
    SimTime time;
    bool operator==(const RunSpot&) const = default;
    static RunSpot after(const Event& e) { return {e.id + 1, e.time}; }
};

/// The state of a server or a client, which lasts until its next band begins.
struct LaneBand {
    /// Unknown means that the events are no longer in memory.
    enum class State : std::uint8_t {
        Looking,
        Following,
        Leading,
        Observing,
        Down,
        Connected,
        Unconnected,
        Expired,
        NotServing,  ///< a real server that is running and has not reported its role
        Unknown
    };
    RunSpot from;
    State state = State::Down;
    ServerId server;  ///< The server that a Connected client is connected to.
    bool frozen = false;
    /// A server is cut off from at least half of all servers, or a client from all of them.
    bool cutOff = false;
    bool waitsForDisk = false;  ///< a real server, during a slow fsync
    bool isPreparing = false;   ///< a real server that has a role and does not serve yet
    Certainty certainty = Certainty::Logged;
    bool isStandalone = false;  ///< The state is Leading, but nobody has elected the server.
    bool operator==(const LaneBand&) const = default;

    /// Whether this is the band of a running server whose ServerState is known.
    bool hasServerState() const {
        return state == State::Looking || state == State::Following || state == State::Leading ||
               state == State::Observing;
    }
};

LaneBand::State laneStateOf(ServerState state);
/// The name of a Leading band.
const char* leadingWord(bool isStandalone);
/// The color of a band.
Ink bandInk(const LaneBand& band);

class LaneBands {
public:
    /// Events come in their order. `servers` is the size of the ensemble.
    void take(const Event& e, const Trace& trace, int servers);

    /// Returns the actor's bands, oldest first. There are none before its first event.
    std::span<const LaneBand> of(ActorId actor) const;
    LaneBand lastBand(ActorId actor) const;
    /// Gives write access to the bands, for a state that is known without an event.
    std::vector<LaneBand>& change(ActorId actor) { return m_bands[actor]; }

private:
    void takeState(const Event& e, const Trace& trace);
    void takeObservedState(const Event& e, const Trace& trace);
    void takeCut(const Event& e, int servers);
    void setBand(ActorId actor, LaneBand band, RunSpot from);

    std::map<ActorId, std::vector<LaneBand>> m_bands;
    std::map<ActorId, std::set<ActorId>> m_cuts;
};

}  // namespace zab
