// SPDX-License-Identifier: GPL-3.0-or-later
// The operands of events by name: fields::Call{e}.error() instead of e.args[3]. Each reader names the kinds or rules
// that it fits; the order of the operands is that of eventSchema().
#pragma once

#include "engine/core/base/event.h"
#include "engine/zookeeper/wire/codes.h"

namespace zab::fields {

/// ClientRequest and RequestReceived; with an error, ClientReply and ReplySent.
struct Call {
    const Event& e;
    SessionId session() const { return {e.args[0]}; }
    std::int64_t xid() const { return e.args[1]; }
    OpCode op() const { return static_cast<OpCode>(e.args[2]); }
    ErrorCode error() const { return static_cast<ErrorCode>(e.args[3]); }
};

/// FaultInjected. The error is the injected one, or that of the lost reply.
struct Injected : Call {
    std::int64_t fault() const { return e.args[4]; }  ///< a FaultKind
};

/// The kinds with the trait OfWrite, and the packets of a broadcast.
struct Write {
    const Event& e;
    Zxid zxid() const { return {e.args[0]}; }
};

/// ProposalMade.
struct Proposal : Write {
    SessionId session() const { return {e.args[3]}; }
    std::int64_t xid() const { return e.args[4]; }  ///< 0: no call has asked for it
};

/// StateChanged.
struct State {
    const Event& e;
    ServerState state() const { return static_cast<ServerState>(e.args[0]); }
    ServerId leader() const { return {static_cast<std::int32_t>(e.args[1])}; }
};

/// VoteChanged and LeaderElected.
struct Vote {
    const Event& e;
    ServerId leader() const { return {static_cast<std::int32_t>(e.args[0])}; }
};

/// RoundStarted and RoundJumped.
struct NewRound {
    const Event& e;
    Round round() const { return e.args[0]; }
};

/// LeaderEstablished.
struct Established {
    const Event& e;
    Epoch epoch() const { return e.args[0]; }
};

/// SyncPlanned.
struct Sync {
    const Event& e;
    SyncMode mode() const { return static_cast<SyncMode>(e.args[0]); }
};

/// SessionOpened, SessionClosed and SessionExpired.
struct Session {
    const Event& e;
    SessionId session() const { return {e.args[0]}; }
};

/// ClientConnected.
struct Connected : Session {
    SimTime timeout() const { return msec(e.args[2]); }
};

/// WatchFired and ClientWatchEvent.
struct Watch : Session {
    WatchEventType type() const { return static_cast<WatchEventType>(e.args[1]); }
};

/// RecipeAcquired.
struct Acquired {
    const Event& e;
    bool isAgain() const { return e.args[4] != 0; }
};

/// All kinds with the trait Lookup have the number; LookupStarted and LookupDone have the registry.
struct Lookup {
    const Event& e;
    std::int64_t number() const { return e.args[0]; }
    std::int64_t registry() const { return e.args[1]; }  ///< a Registry
    bool hasFound() const { return e.args[2] != 0; }     ///< of LookupDone
};

/// The rule LookupStale.
struct StaleList {
    const Event& e;
    std::int64_t gone() const { return e.args[2]; }
    std::int64_t missing() const { return e.args[3]; }
};

/// The rule ListInForce.
struct Membership {
    const Event& e;
    Zxid version() const { return {e.args[0]}; }
};

}  // namespace zab::fields
