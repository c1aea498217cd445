// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/language/comparison.h"

#include "engine/script/language/branch_lines.h"
#include "engine/script/language/words.h"

#include <algorithm>

namespace zab {
namespace {

using ComparedBy = BranchComparison::Subject;
using ComparedAs = BranchComparison::Relation;

struct ComparingWords {
    std::string_view first, second;
    ComparedAs relation;
    ComparedBy subject;
};
constexpr ComparingWords kComparingWords[] = {
    {"same", "leader", ComparedAs::Same, ComparedBy::Leader},
    {"same", "tree", ComparedAs::Same, ComparedBy::Tree},
    {"same", "packets", ComparedAs::Same, ComparedBy::Packets},
    {"same", "commits", ComparedAs::Same, ComparedBy::Commits},
    {"same", "commit-time", ComparedAs::Same, ComparedBy::CommitTime},
    {"another", "leader", ComparedAs::Other, ComparedBy::Leader},
    {"another", "tree", ComparedAs::Other, ComparedBy::Tree},
    {"more", "packets", ComparedAs::More, ComparedBy::Packets},
    {"more", "commits", ComparedAs::More, ComparedBy::Commits},
    {"fewer", "packets", ComparedAs::Less, ComparedBy::Packets},
    {"fewer", "commits", ComparedAs::Less, ComparedBy::Commits},
    {"slower", "commits", ComparedAs::More, ComparedBy::CommitTime},
    {"faster", "commits", ComparedAs::Less, ComparedBy::CommitTime},
};

}  // namespace

bool script::isComparison(const LineReader& line) {
    if (!line.isWord("expect")) return false;
    if (line.isWord("same", 1))
        return line.isWord("as", 3) || line.isWord("than", 3);  // "expect same trees" is about the servers of one run
    return std::ranges::any_of(kComparingWords,
                               [&](const ComparingWords& words) { return line.isWord(words.first, 1); });
}

BranchComparison script::parseComparison(LineReader& line, const std::set<std::string>& others) {
    const std::string source = line.text();
    const int column = line.take().column;
    const std::string first = lowered(line.take().text);
    std::string possible, last;
    for (const ComparingWords& words : kComparingWords) {
        if (words.first != first) continue;
        if (line.acceptWord(words.second)) {
            line.expectWord(words.relation == ComparedAs::Same ? "as" : "than");
            const Token where = line.peek();
            if (!others.contains(line.string(say::aBranchName))) line.fail(where, say::noSuchBranch);
            line.expectEnd();
            return {words.subject, words.relation, where.text, source, 0, column};
        }
        possible += (possible.empty() ? "" : ", ") + last;
        last = words.second;
    }
    line.failExpected(possible.empty() ? Phrase(last) : say::oneOfWords(possible, last));
}

}  // namespace zab
