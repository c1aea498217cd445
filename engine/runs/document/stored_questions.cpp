// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/document/stored_questions.h"

#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/result_choices.h"

#include <algorithm>

namespace zab {
namespace {

/// The branch has only inherited its questions, from a run that answers them.
bool isWhatIf(const BranchInfo& branch, const BranchInfo* parent) {
    const auto isInherited = [&branch](const StoredQuestion& question) {
        return branch.deeds.empty() || question.at.step <= branch.deeds.front().step;
    };
    if (!parent) return false;
    const std::vector<StoredQuestion> questions = storedQuestionsOf(branch);
    // A branch in which the user has done nothing, such as that of a made-up question, answers nothing.
    if (branch.deeds.empty() && questions.size() <= storedQuestionsOf(*parent).size()) return true;
    return hasPreparedAnswer(*parent) && std::ranges::all_of(questions, isInherited);
}

}  // namespace

std::vector<StoredQuestion> storedQuestionsOf(const BranchInfo& branch) {
    std::vector<StoredQuestion> questions;
    for (const Bookmark& mark : branch.bookmarks)
        if (const BookmarkTexts texts = textsOf(mark); texts.asks())
            questions.push_back({shownOwnText(texts.question), mark.at});
    for (const ResultChoice& choice : branch.choices)
        if (!choice.title.empty()) questions.push_back({shownOwnText(choice.title), choice.at, true});
    std::ranges::stable_sort(questions, {}, &StoredQuestion::step);
    return questions;
}

bool hasPreparedAnswer(const BranchInfo& run) {
    const std::vector<StoredQuestion> questions = storedQuestionsOf(run);
    if (questions.empty()) return false;
    const StoredQuestion& last = questions.back();
    return last.isTitle || (run.deeds.empty() ? run.end > last.at.time : run.deeds.back().step >= last.at.step);
}

const BranchInfo& ensembleOf(const BranchInfo& branch, const std::vector<BranchInfo>& all) {
    const auto parent = std::ranges::find(all, branch.parent, &BranchInfo::id);
    return parent == all.end() ? branch : ensembleOf(*parent, all);
}

std::map<int, int> ensembleIdsOf(const std::vector<BranchInfo>& all) {
    std::map<int, int> roots;
    for (const BranchInfo& branch : all) {
        const auto parent = roots.find(branch.parent);
        roots.emplace(branch.id, parent == roots.end() ? branch.id : parent->second);
    }
    return roots;
}

std::map<int, const BranchInfo*> preparedRunsOf(const std::vector<BranchInfo>& all) {
    const std::map<int, int> roots = ensembleIdsOf(all);
    std::map<int, const BranchInfo*> byId, prepared;
    std::map<int, std::pair<std::size_t, bool>> mostWorth;
    for (const BranchInfo& branch : all) {
        byId[branch.id] = &branch;
        if (!hasOwnQuestions(branch) || isWhatIf(branch, byId[branch.parent])) continue;
        const int root = roots.at(branch.id);
        const std::pair worth(storedQuestionsOf(branch).size(), hasPreparedAnswer(branch));
        if (worth > mostWorth[root]) prepared[root] = &branch, mostWorth[root] = worth;
    }
    return prepared;
}

}  // namespace zab
