// SPDX-License-Identifier: GPL-3.0-or-later
// ZooKeeper as one server that carries out one call at a time. A history is linearizable if this could have made it.
#pragma once

#include "engine/simulator/calls/call_history.h"

#include <bitset>
#include <map>
#include <span>

namespace zab {

/// A bit for each index into CallHistory::calls.
using CallSet = std::bitset<CallHistory::kMostCalls>;

class ZnodeModel {
public:
    /// Paths and values are numbers here. What no reply can show is 0, so that equal futures have equal states.
    struct Node {
        std::int32_t id = 0, value = 0, version = 0, nextNumber = 0, isEphemeral = 0;
    };
    /// The znodes that exist, by id.
    using State = std::vector<Node>;

    ZnodeModel(std::span<const StartingZnode> start, std::span<const HistoryCall> calls);

    /// Only the replies to these calls count from now on. Returns the starting state.
    State begin(const CallSet& known);
    /// Carries out a call. Returns false if it would get another reply than it did, or if a write of unknown outcome
    /// would fail. The state is then of no use.
    bool apply(State& state, std::size_t call);
    /// Whether a call with that reply leaves every state as it is.
    bool onlyLooks(std::size_t call) const;
    /// Returns the calls whose order with this one can matter.
    const CallSet& clashesOf(std::size_t call) const { return m_clashes[call]; }
    /// Whether the call uses up a sequence number that some reply can show.
    bool takesNumber(std::size_t call) const;

private:
    struct Path {
        std::string name;
        std::int32_t parent = -1;
        std::int32_t otherChildren = 0;  ///< No call names these, so they stay.
        std::int64_t lastVersion = -1;   ///< No call tells higher versions apart. It is -1 if no version matters.
        bool hasNumber = false, isRead = false;
    };
    struct Op {
        const ZnodeOp* source = nullptr;
        std::int32_t id = -1, parent = -1;  ///< The id of a sequential znode depends on the state.
        std::int32_t value = 0;             ///< This is the value that is written, or that was read.
        std::vector<std::int32_t> listed = {};
        bool listsOthers = true;  ///< The list has all the children that no call names.
    };

    std::int32_t idOf(std::string_view path);
    std::int32_t valueOf(const std::string& value);
    Op opOf(const ZnodeOp& source);
    void addStart(std::span<const StartingZnode> start);
    void addList(Op& op, std::span<const StartingZnode> start);
    bool clash(const Op& a, const Op& b) const;
    bool changesWhatIsSeen(const Op& change, const Op& other) const;
    const Path& pathOf(std::int32_t id) const { return m_paths[static_cast<std::size_t>(id)]; }
    Path& pathOf(std::int32_t id) { return m_paths[static_cast<std::size_t>(id)]; }

    /// Each returns the error, and clears `fits` if the rest of the reply is not the one that the client got.
    ErrorCode carryOut(State& state, const Op& op, bool& fits);
    ErrorCode create(State& state, const Op& op, bool& fits);
    bool hasChildren(const State& state, const Op& op) const;
    bool hasListed(const State& state, const Op& op) const;

    std::span<const HistoryCall> m_calls;
    std::vector<std::vector<Op>> m_ops;  ///< by call
    std::vector<CallSet> m_clashes;
    std::vector<Path> m_paths;  ///< by id
    std::map<std::string, std::int32_t, std::less<>> m_ids, m_values;
    State m_start;
    CallSet m_known;
};

/// Returns the name that a sequential znode gets with that number.
std::string numberedPath(const std::string& prefix, std::int32_t number);

}  // namespace zab
