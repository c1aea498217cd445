// SPDX-License-Identifier: GPL-3.0-or-later
// The newest records of a trace, with each request joined to its reply and its commit.
#pragma once

#include "engine/simulator/trace/call_record.h"

namespace zab {

class Trace;

/// It points into the trace's records, and is valid as long as that trace is.
struct RecentCalls {
    struct Commit {
        EventId event = kNoEvent;
        SimTime time = {};
        const Txn* txn = nullptr;
        std::optional<std::size_t> call = {};
        bool isLost = false;  ///< A later leader did not have it.
    };
    struct Call {
        const CallRecord* record = nullptr;
        const CallRecord* end = nullptr;  ///< This is its reply or its client's crash, or nullptr.
        SessionId session = {};
        std::optional<std::size_t> commit = {};

        const SentCall& sent() const { return std::get<SentCall>(record->what); }
        const CallReply* reply() const { return end ? std::get_if<CallReply>(&end->what) : nullptr; }
    };

    explicit RecentCalls(const Trace& trace);

    std::vector<Call> calls;
    std::vector<Commit> commits;
    Zxid before;  ///< The writes up to this one are too old to be listed.
};

/// Returns the ensemble's tree just before that event, or nothing if the trace has forgotten it.
std::optional<DataTree> committedTreeBefore(const Trace& trace, EventId event);

}  // namespace zab
