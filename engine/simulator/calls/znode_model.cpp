// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/calls/znode_model.h"

#include "engine/zookeeper/ops/create.h"

#include <algorithm>

namespace zab {
namespace {

bool changesZnode(OpCode op) { return op == OpCode::Create || op == OpCode::SetData || op == OpCode::Delete; }

ZnodeModel::State::iterator placeOfNode(ZnodeModel::State& state, std::int32_t id) {
    return std::ranges::lower_bound(state, id, {}, &ZnodeModel::Node::id);
}

ZnodeModel::Node* nodeOf(ZnodeModel::State& state, std::int32_t id) {
    const auto place = placeOfNode(state, id);
    return place != state.end() && place->id == id ? &*place : nullptr;
}

}  // namespace

std::string numberedPath(const std::string& prefix, std::int32_t number) {
    return ops::Create{.path = prefix, .mode = CreateMode::PersistentSequential}.name(number);
}

ZnodeModel::ZnodeModel(std::span<const StartingZnode> start, std::span<const HistoryCall> calls)
    : m_calls(calls), m_ops(calls.size()), m_clashes(calls.size()) {
    for (std::size_t i = 0; i < calls.size(); ++i)
        for (const ZnodeOp& op : calls[i].ops)
            if (calls[i].outcome != HistoryCall::Outcome::NotJudged && op.op != OpCode::Sync)
                m_ops[i].push_back(opOf(op));
    addStart(start);
    for (std::vector<Op>& list : m_ops)
        for (Op& op : list)
            if (op.source->op == OpCode::GetChildren) addList(op, start);
    for (std::size_t a = 0; a < calls.size(); ++a)
        for (std::size_t b = 0; b < a; ++b)
            for (const Op& one : m_ops[a])
                for (const Op& other : m_ops[b])
                    if (clash(one, other)) m_clashes[a][b] = m_clashes[b][a] = true;
}

std::int32_t ZnodeModel::idOf(std::string_view path) {
    if (const auto known = m_ids.find(path); known != m_ids.end()) return known->second;
    const std::int32_t parent = path == "/" ? -1 : idOf(parentPath(path));
    m_paths.push_back({std::string(path), parent});
    return m_ids[std::string(path)] = static_cast<std::int32_t>(m_paths.size()) - 1;
}

std::int32_t ZnodeModel::valueOf(const std::string& value) {
    return m_values.try_emplace(value, static_cast<std::int32_t>(m_values.size()) + 1).first->second;
}

ZnodeModel::Op ZnodeModel::opOf(const ZnodeOp& source) {
    Op op{.source = &source, .value = valueOf(source.op == OpCode::GetData ? source.result.value : source.value)};
    if (source.isSequential) {
        op.parent = idOf(parentPath(source.path + '0'));
        pathOf(op.parent).hasNumber = true;
        return op;
    }
    op.id = idOf(source.path);
    Path& path = pathOf(op.id);
    op.parent = path.parent;
    // Versions are negative once they have run over, and then all of them count.
    for (const std::int32_t version : {source.version, source.result.version})
        if (version != -1)
            path.lastVersion = std::max<std::int64_t>(path.lastVersion, version < 0 ? INT32_MAX : version);
    return op;
}

void ZnodeModel::addStart(std::span<const StartingZnode> start) {
    for (const StartingZnode& znode : start) {
        const std::int32_t id = idOf(znode.path);
        pathOf(id).otherChildren += znode.childCount;
        m_start.push_back({id, valueOf(znode.value), znode.version, znode.nextNumber, znode.isEphemeral ? 1 : 0});
    }
    std::ranges::sort(m_start, {}, &Node::id);
    for (const Node& node : m_start)
        if (const std::int32_t parent = pathOf(node.id).parent; parent >= 0) --pathOf(parent).otherChildren;
}

void ZnodeModel::addList(Op& op, std::span<const StartingZnode> start) {
    const ZnodeOp& source = *op.source;
    const auto listed = std::ranges::find(start, source.path, &StartingZnode::path);
    std::int32_t others = 0;
    for (const std::string& name : source.result.children) {
        const std::string path = joinPath(source.path, name);
        const bool wasThere =
            listed != start.end() && listed->children && std::ranges::binary_search(*listed->children, name);
        const auto id = m_ids.find(path);
        if (wasThere && (id == m_ids.end() || !nodeOf(m_start, id->second))) ++others;
        else op.listed.push_back(idOf(path));
    }
    op.listsOthers = others == pathOf(op.id).otherChildren;
    std::ranges::sort(op.listed);
}

bool ZnodeModel::changesWhatIsSeen(const Op& change, const Op& other) const {
    const OpCode op = change.source->op, otherOp = other.source->op;
    if (!changesZnode(op)) return false;
    if (change.id >= 0 && change.id == other.id) return true;
    if (op == OpCode::SetData) return false;
    const bool needsParent = otherOp == OpCode::Create && other.parent == change.id;
    const bool seesChildren =
        other.id == change.parent && (otherOp == OpCode::GetChildren || otherOp == OpCode::Delete);
    const bool sharesCounter = op == OpCode::Create && otherOp == op && other.parent == change.parent &&
                               change.parent >= 0 && pathOf(change.parent).hasNumber;
    const bool mayHaveItsName = change.id < 0 && other.source->path.starts_with(change.source->path);
    return needsParent || seesChildren || sharesCounter || mayHaveItsName;
}

bool ZnodeModel::clash(const Op& a, const Op& b) const { return changesWhatIsSeen(a, b) || changesWhatIsSeen(b, a); }

ZnodeModel::State ZnodeModel::begin(const CallSet& known) {
    m_known = known;
    for (Path& path : m_paths) path.isRead = false;
    for (std::size_t i = 0; i < m_ops.size(); ++i)
        for (const Op& op : m_ops[i])
            if (known[i] && op.source->op == OpCode::GetData) pathOf(op.id).isRead = true;
    State state = m_start;
    for (Node& node : state) {
        const Path& path = pathOf(node.id);
        if (!path.isRead) node.value = 0;
        if (path.lastVersion < 0) node.version = 0;
        if (!path.hasNumber) node.nextNumber = 0;
    }
    return state;
}

bool ZnodeModel::onlyLooks(std::size_t call) const {
    return !m_calls[call].isWrite() || m_calls[call].error != ErrorCode::Ok;
}

bool ZnodeModel::takesNumber(std::size_t call) const {
    return std::ranges::any_of(m_ops[call], [this](const Op& op) {
        return op.source->op == OpCode::Create && op.parent >= 0 && pathOf(op.parent).hasNumber;
    });
}

bool ZnodeModel::hasChildren(const State& state, const Op& op) const {
    return pathOf(op.id).otherChildren > 0 ||
           std::ranges::any_of(state, [&](const Node& node) { return pathOf(node.id).parent == op.id; });
}

bool ZnodeModel::hasListed(const State& state, const Op& op) const {
    auto expected = op.listed.begin();
    for (const Node& node : state)
        if (pathOf(node.id).parent == op.id && (expected == op.listed.end() || *expected++ != node.id)) return false;
    return op.listsOthers && expected == op.listed.end();
}

ErrorCode ZnodeModel::create(State& state, const Op& op, bool& fits) {
    const ZnodeOp& source = *op.source;
    if (op.parent < 0) return ErrorCode::NodeExists;
    Node* parent = nodeOf(state, op.parent);
    if (!parent) return ErrorCode::NoNode;
    const std::int32_t number = std::max(parent->nextNumber, source.after < 0 ? INT32_MIN : source.after);
    const std::int32_t id = op.id >= 0 ? op.id : idOf(numberedPath(source.path, number));
    if (nodeOf(state, id)) return ErrorCode::NodeExists;
    if (parent->isEphemeral != 0) return ErrorCode::NoChildrenForEphemerals;
    if (pathOf(op.parent).hasNumber) parent->nextNumber = nextVersion(number);
    fits = fits && (op.id >= 0 || source.result.value == pathOf(id).name);
    state.insert(placeOfNode(state, id), {id, pathOf(id).isRead ? op.value : 0, 0, 0, source.isEphemeral ? 1 : 0});
    return ErrorCode::Ok;
}

ErrorCode ZnodeModel::carryOut(State& state, const Op& op, bool& fits) {
    const ZnodeOp& source = *op.source;
    if (source.op == OpCode::Create) return create(state, op, fits);
    Node* node = nodeOf(state, op.id);
    if (!node) return ErrorCode::NoNode;
    const Path& path = pathOf(op.id);
    const std::int32_t version = source.after < 0 ? node->version : std::max(node->version, source.after);
    if (source.version != -1 && source.version != version) return ErrorCode::BadVersion;
    if (source.op == OpCode::Delete) {
        if (hasChildren(state, op)) return ErrorCode::NotEmpty;
        state.erase(placeOfNode(state, op.id));
        return ErrorCode::Ok;
    }
    if (source.op == OpCode::SetData) {
        node->value = path.isRead ? op.value : 0;
        node->version = version > path.lastVersion ? version : nextVersion(version);
    }
    fits = fits && (source.result.version == -1 || source.result.version == node->version) &&
           (source.op != OpCode::GetData || node->value == op.value) &&
           (source.op != OpCode::GetChildren || hasListed(state, op));
    return ErrorCode::Ok;
}

bool ZnodeModel::apply(State& state, std::size_t call) {
    const HistoryCall& made = m_calls[call];
    const bool isKnown = m_known[call], fails = isKnown && made.isWrite() && made.error != ErrorCode::Ok;
    // The parts of a failed multi that come before its error are undone.
    State undone = fails ? state : State();
    for (const Op& op : m_ops[call]) {
        bool fits = true;
        const ErrorCode error = carryOut(fails ? undone : state, op, fits);
        if (made.op == OpCode::CloseSession) continue;  // It deletes those of its znodes that are still there.
        if (error != (isKnown ? op.source->result.error : ErrorCode::Ok)) return false;
        if (fails && error != ErrorCode::Ok) return true;
        if (isKnown && !fails && !fits) return false;
    }
    return true;
}

}  // namespace zab
