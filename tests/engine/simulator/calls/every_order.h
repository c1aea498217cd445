// SPDX-License-Identifier: GPL-3.0-or-later
// A judge that tries every order of a history's calls on a map of znodes. It shares no code with the product's search.
#pragma once

#include "engine/simulator/calls/call_history.h"

#include <map>
#include <set>

namespace zab::tests {

class EveryOrder {
public:
    explicit EveryOrder(const CallHistory& history) : m_calls(history.calls) {
        for (const StartingZnode& znode : history.start)
            m_start[znode.path] = {znode.value, znode.version, znode.nextNumber, znode.isEphemeral};
        // Children that no call names have to be there too, with or without their real names.
        for (const StartingZnode& znode : history.start) {
            for (const std::string& name : znode.children.value_or(std::vector<std::string>()))
                m_start.try_emplace(joinPath(znode.path, name));
            for (int i = 0; std::ssize(childrenOf(m_start, znode.path)) < znode.childCount; ++i)
                m_start.try_emplace(joinPath(znode.path, "unnamed" + std::to_string(i)));
        }
    }

    std::set<std::size_t> replies() const {
        std::set<std::size_t> known;
        for (std::size_t i = 0; i < m_calls.size(); ++i)
            if (m_calls[i].outcome == HistoryCall::Outcome::Known) known.insert(i);
        return known;
    }
    /// All other calls count as having an unknown outcome.
    bool explains(const std::set<std::size_t>& known) const { return goesOn(m_start, known, {}); }
    bool isValid(const std::vector<std::size_t>& order) const {
        std::set<std::size_t> known = replies(), done;
        std::erase_if(known, [this](std::size_t i) { return m_calls[i].op == OpCode::Sync || m_calls[i].ops.empty(); });
        Tree tree = m_start;
        for (const std::size_t call : order)
            if (!mayComeNext(call, known, done) || !carryOut(tree, call, known.contains(call)) ||
                !done.insert(call).second)
                return false;
        return std::ranges::includes(done, known);
    }

private:
    struct Node {
        std::string value;
        int version = 0, nextNumber = 0;
        bool isEphemeral = false;
    };
    using Tree = std::map<std::string, Node>;

    static std::vector<std::string> childrenOf(const Tree& tree, const std::string& parent) {
        std::vector<std::string> names;
        for (const auto& [path, node] : tree)
            if (parentPath(path) == parent) names.emplace_back(baseName(path));
        return names;
    }

    static OpResult create(Tree& tree, const ZnodeOp& op) {
        const auto parent = tree.find(std::string(parentPath(op.path)));
        if (parent == tree.end()) return {ErrorCode::NoNode};
        const std::string digits = std::to_string(parent->second.nextNumber);
        const std::string path = op.isSequential ? op.path + std::string(10 - digits.size(), '0') + digits : op.path;
        if (tree.contains(path)) return {ErrorCode::NodeExists};
        if (parent->second.isEphemeral) return {ErrorCode::NoChildrenForEphemerals};
        ++parent->second.nextNumber;
        tree[path] = {op.value, 0, 0, op.isEphemeral};
        return {.value = path};
    }

    static OpResult resultOf(Tree& tree, const ZnodeOp& op) {
        if (op.op == OpCode::Sync) return op.result;
        if (op.op == OpCode::Create) return create(tree, op);
        if (!tree.contains(op.path)) return {ErrorCode::NoNode};
        Node& node = tree[op.path];
        if (op.version != -1 && op.version != node.version) return {ErrorCode::BadVersion};
        if (op.op == OpCode::GetChildren) return {.children = childrenOf(tree, op.path)};
        if (op.op == OpCode::Check) return {};
        if (op.op == OpCode::Delete && !childrenOf(tree, op.path).empty()) return {ErrorCode::NotEmpty};
        if (op.op == OpCode::Delete) {
            tree.erase(op.path);
            return {};
        }
        if (op.op == OpCode::SetData) node = {op.value, node.version + 1, node.nextNumber, node.isEphemeral};
        return {.value = op.op == OpCode::GetData ? node.value : "",
                .version = op.result.version == -1 ? -1 : node.version};
    }

    bool carryOut(Tree& tree, std::size_t index, bool isKnown) const {
        const HistoryCall& call = m_calls[index];
        Tree changed = tree;
        for (const ZnodeOp& op : call.ops) {
            const OpResult result = resultOf(changed, op);
            if (call.op == OpCode::CloseSession) continue;
            if (call.isWrite() && result.error != ErrorCode::Ok) return !isKnown || result.error == op.result.error;
            const bool isUndone = call.isWrite() && call.error != ErrorCode::Ok;
            if (isKnown && (isUndone ? op.result.error != ErrorCode::Ok : result != op.result)) return false;
        }
        tree = changed;
        return true;
    }

    bool mayComeNext(std::size_t call, const std::set<std::size_t>& known, const std::set<std::size_t>& done) const {
        const HistoryCall& next = m_calls[call];
        return std::ranges::none_of(known, [&](std::size_t other) {
            const HistoryCall& first = m_calls[other];
            const bool isOfSession = first.client == next.client && first.session == next.session;
            return !done.contains(other) && (first.ended < next.sent || (isOfSession && first.sent < next.sent));
        });
    }

    bool goesOn(const Tree& tree, const std::set<std::size_t>& known, const std::set<std::size_t>& done) const {
        if (std::ranges::includes(done, known)) return true;
        for (std::size_t call = 0; call < m_calls.size(); ++call) {
            const bool mayAct = m_calls[call].isWrite() && m_calls[call].outcome != HistoryCall::Outcome::NotJudged;
            if (done.contains(call) || !(known.contains(call) || mayAct) || !mayComeNext(call, known, done)) continue;
            Tree next = tree;
            std::set<std::size_t> more = done;
            more.insert(call);
            if (carryOut(next, call, known.contains(call)) && goesOn(next, known, more)) return true;
        }
        return false;
    }

    const std::vector<HistoryCall>& m_calls;
    Tree m_start;
};

}  // namespace zab::tests
