// SPDX-License-Identifier: GPL-3.0-or-later
// A lecturer describes stops and removes whole examples, each of which is an ensemble with its branches.
#include "engine/runs/branches/branches.h"
#include "engine/runs/document/bookmark_texts.h"

#include <algorithm>

namespace zab {

int Branches::rootOf(int id) const {
    const int parent = m_all.at(id).info.parent;
    return m_all.contains(parent) ? rootOf(parent) : id;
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

void Branches::setTeaching(bool isTeaching) {
    m_isTeaching = isTeaching;
    for (auto& [id, branch] : m_all) branch.isOfThisClass = false;
}

bool Branches::isSealed() const {
    const Branch& branch = m_all.at(m_shownId);
    if (!m_isTeaching || branch.isOfThisClass || !hasOwnQuestions(branch.info)) return false;
    BranchInfo played = branch.info;
    played.end = branch.run->player.frontierTime();
    return hasPreparedAnswer(played);
}

void Branches::describeStop(const LectureStop& described) {
    m_outline = outline(infos());
    const auto isIt = [&described](const LectureStop& stop) {
        return stop.isSameStop(described) && stop.question.text == described.question.text;
    };
    const auto own = std::ranges::find_if(m_outline, isIt);
    if (own != m_outline.end()) own->details = described.details;
    else if (described.details != StopDetails()) m_outline.push_back(described);
}

}  // namespace zab
