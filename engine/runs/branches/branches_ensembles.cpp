// SPDX-License-Identifier: GPL-3.0-or-later
// A lecturer removes and moves whole examples, each of which is an ensemble with its branches.
#include "engine/runs/branches/branches.h"

#include <algorithm>

namespace zab {

int Branches::rootOf(int id) const {
    const int parent = m_all.at(id).info.parent;
    return m_all.contains(parent) ? rootOf(parent) : id;
}

int Branches::orderOf(int id) const {
    const auto moved = m_order.find(id);
    return moved == m_order.end() ? id : moved->second;
}

void Branches::removeEnsemble(int id) {
    if (!m_all.contains(id) || id == BranchInfo::kLesson || id == rootOf(m_shownId)) return;
    if (m_both && id == rootOf(m_besideId)) compare(BranchInfo::kNone);
    std::vector<int> members;
    for (const auto& [member, branch] : m_all)
        if (rootOf(member) == id) members.push_back(member);
    for (const int member : members) m_removed[id].insert(m_all.extract(member));
    std::erase_if(m_undone, [&](const Undone& one) { return std::ranges::count(members, one.shownId) > 0; });
}

void Branches::restoreEnsemble(int id) {
    if (auto removed = m_removed.extract(id)) m_all.merge(removed.mapped());
}

// The order is taken from the same numbers as an id, so a later branch still comes last, and after its parent.
// A removed ensemble keeps its place, because Undo may bring it back.
void Branches::swapEnsembles(int one, int other) {
    if (!m_all.contains(one) || !m_all.contains(other) || std::min(one, other) == BranchInfo::kLesson) return;
    std::map<std::pair<int, int>, int> inNewOrder;
    const auto place = [&](int id, int root) {
        if (root == one || root == other) root = root == one ? other : one;
        if (id != BranchInfo::kLesson) inNewOrder[{orderOf(root), orderOf(id)}] = id;
    };
    for (const auto& [id, branch] : m_all) place(id, rootOf(id));
    for (const auto& [root, members] : m_removed)
        for (const auto& [id, branch] : members) place(id, root);
    for (const auto& [order, id] : inNewOrder) m_order[id] = m_nextId++;
}

}  // namespace zab
