// SPDX-License-Identifier: GPL-3.0-or-later
// The lines about recipes (§10): what clients do in them.
#include "engine/script/language/line_reader.h"
#include "engine/script/language/words.h"
#include "engine/zookeeper/tree/paths.h"

#include <optional>

namespace zab::script {
namespace {

void parseLike(LineReader& line, RecipeOptions& o) {
    if (!line.acceptWord("like")) return;
    const std::string library = line.acceptOneOf({"curator", "kazoo"});
    if (library.empty()) line.failExpected(say::oneOfWords("curator", "kazoo"));
    o.like = library == "kazoo" ? RecipeLibrary::Kazoo : RecipeLibrary::Curator;
}

/// "like kazoo unprotected naive hold 2s times 5", as far as the recipe has them, in any order.
void parseOptions(LineReader& line, RecipeOptions& o) {
    const bool naive = o.kind == RecipeKind::Lock, role = naive;
    Token naiveAt, timesAt;
    while (!line.atEnd()) {
        const Token t = line.peek();
        if (role && line.acceptWord("read")) o.role = RecipeRole::Read;
        else if (role && line.acceptWord("write")) o.role = RecipeRole::Write;
        else if (naive && line.acceptWord("naive")) o.naive = true, naiveAt = t;
        else if (line.acceptWord("unprotected")) o.isProtected = false;
        else if (line.acceptWord("hold")) o.hold = line.time(say::howLongItHolds, SimTime{1});
        else if (line.acceptWord("times")) o.times = line.number(say::howManyTurns, 1, 1000000), timesAt = t;
        else if (line.isWord("like")) parseLike(line, o);
        else line.failExpected(say::oneOfWords(role ? "read, write, naive, like, unprotected, hold" : "like, unprotected, hold", "times"));
    }
    if (o.role != RecipeRole::None) o.kind = RecipeKind::ReadWriteLock;
    if (o.naive && o.role != RecipeRole::None) line.fail(naiveAt, say::naiveLockIsExclusive(recipeRoleName(o.role)));
    if (o.times > 1 && o.hold.us == 0) line.fail(timesAt, say::timesNeedsHold);
}

RecipeOptions parseAfterVerb(LineReader& line, RecipeKind kind, const RecipeVerb& verb) {
    RecipeOptions o;
    o.kind = kind;
    o.role = verb.role;
    o.path = line.validPath();
    if (verb.operand == RecipeOperand::LockOptions) parseOptions(line, o);
    if (verb.operand == RecipeOperand::Count) {
        line.expectWord("count");
        o.count = line.number(say::howManyHaveToCome, 1, kMostOwnClients);
    }
    if (verb.operand == RecipeOperand::Item) o.data = line.string(say::theElement);
    if (verb.operand == RecipeOperand::Address && line.atText()) o.data = takeAddress(line);
    if (verb.operand == RecipeOperand::Member && line.atText()) {
        const Token where = line.take();
        o.data = where.text;
        if (o.data.empty() || o.data.find('/') != std::string::npos || !isValidPath("/" + o.data)) line.fail(where, say::memberIsZnode);
    }
    if (verb.takesLibrary) parseLike(line, o);
    if (verb.takesTimes && line.acceptWord("times")) o.times = line.number(say::howManyElements, 1, 1000000);
    return o;
}

}  // namespace

std::optional<RecipeState> acceptRecipeState(LineReader& line) {
    const auto state = line.peek().kind == Token::Kind::Word ? byName<RecipeState>(line.peek().text, recipeStateName) : std::nullopt;
    if (state) line.take();
    return state;
}

bool parseRecipe(LineReader& line, ClientId client, ClientId last, Command& command) {
    for (const RecipeRow& row : kRecipeRows)
        for (const RecipeVerb& verb : {row.first, row.second}) {
            if (verb.word.empty() || !line.acceptWord(verb.word)) continue;
            command = StartRecipe{client, parseAfterVerb(line, row.kind, verb), last};
            return true;
        }
    for (int i = 0; i < static_cast<int>(RecipeEnd::Count_); ++i) {
        if (!line.acceptWord(recipeEndWord(static_cast<RecipeEnd>(i)))) continue;
        command = LeaveRecipe{client, static_cast<RecipeEnd>(i), line.validPath(), last};
        return true;
    }
    if (line.acceptWord("use")) {
        UseResource u{client, line.validPath(), {}, true, false, last};
        if (line.atText()) u.data = line.take().text;
        for (std::string word; !(word = line.acceptOneOf({"unfenced", "careless"})).empty();) {
            if (word == "unfenced") u.fenced = false;
            else u.careless = true;
        }
        command = u;
        return true;
    }
    return false;
}

}  // namespace zab::script
