// SPDX-License-Identifier: GPL-3.0-or-later
// What the clients saw: each call from its request to its reply, beside the writes that the ensemble committed.
#pragma once

#include "engine/simulator/trace/call_record.h"

namespace zab {

class Trace;

/// One operation on one znode. Only a multi and the end of a session have several.
struct ZnodeOp {
    OpCode op = OpCode::None;  ///< a value of opFamily()
    std::string path = {}, value = {};
    std::int32_t version = -1;  ///< This is the expected version, or -1 for any.
    std::int32_t after = -1;    ///< See ops::Create::after.
    bool isEphemeral = false, isSequential = false, watches = false;
    /// It has a version only where a write of the history expects one, so that no verdict rests on what is not drawn.
    OpResult result = {};
    bool operator==(const ZnodeOp&) const = default;
};

struct HistoryCall {
    enum class Outcome : std::uint8_t {
        Known,
        Open,       ///< There is no reply so far.
        Unknown,    ///< The connection, the session or the client ended first.
        NotJudged,  ///< The call or its error is not about the contents of znodes.
    };

    bool isWrite() const { return zab::isWrite(op); }
    /// The ensemble itself has made this write, such as the deletion after an expiry.
    bool isOfEnsemble() const { return !client; }

    ClientId client = {};
    SessionId session = {};
    OpCode op = OpCode::None;
    std::vector<ZnodeOp> ops = {};
    Outcome outcome = Outcome::Open;
    ErrorCode error = ErrorCode::Ok;
    EventId sent = kNoEvent, ended = kNoEvent;
    SimTime sentAt = {}, endedAt = {};

    // The clients cannot see the rest. It explains a verdict, and never decides one.
    ServerId server = {};  ///< This server has replied.
    /// A write has this zxid if it was committed. For a read, it is the newest that its server had applied.
    Zxid zxid = {};
    Zxid saw = {};     ///< This is the write that a read saw, or none for a starting value.
    Zxid missed = {};  ///< This is the newest write that was committed before a read began, and that it lacked.
    bool sawUncommitted = false;  ///< Its server was read-only, and had applied a write that no leader committed.
    bool operator==(const HistoryCall&) const = default;
};

/// A write that has changed znodes, at the point where it was committed.
struct HistoryCommit {
    EventId event = kNoEvent;
    Zxid zxid = {};
    std::vector<ZnodeOp> ops = {};
    bool isLost = false;  ///< A later leader did not have it.
};

struct HistoryNotification {
    EventId event = kNoEvent;
    SimTime time = {};
    ClientId client = {};
    WatchEventType type = WatchEventType::None;
    std::string path = {};
};

/// A znode as it is before the first call.
struct StartingZnode {
    std::string path = {}, value = {};
    std::int32_t version = -1;     ///< This is -1 unless a write expects a version of the znode.
    std::int32_t nextNumber = -1;  ///< This is -1 unless a sequential child is created.
    bool isEphemeral = false;
    std::int32_t childCount = 0;
    std::optional<std::vector<std::string>> children = {};  ///< These are there if a call lists them.
    bool operator==(const StartingZnode&) const = default;
};

struct CallHistory {
    /// A longer history is not checked.
    static constexpr std::size_t kMostCalls = 128;

    EventId first = kNoEvent;  ///< The span begins with this event, and ends with the run.
    EventId asked =
        kNoEvent;  ///< The question begins here. The span has earlier calls only because its reads saw them.
    /// These are the znodes that the calls name, and the parents that they change. Those that are missing do not exist.
    std::vector<StartingZnode> start = {};
    std::vector<HistoryCall> calls = {};  ///< in the order of sending
    std::vector<HistoryCommit> commits = {};
    std::vector<HistoryNotification> notifications = {};
    bool hasStart = true;  ///< The starting values are known.
    bool isWhole = true;   ///< Every write that a read has missed is in the span.
};

/// Covers the calls from `question` on, or else all those of a lesson, or else about the last dozen. It begins where no
/// call is open, and reaches back to the writes that its reads saw, as far as the limits allow. Its cost does not grow
/// with the run.
CallHistory callHistoryOf(const Trace& trace, EventId question = kNoEvent);

}  // namespace zab
