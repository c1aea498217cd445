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

/// The recipes with few words of their own; false if it is none of them.
bool parseOther(LineReader& line, RecipeOptions& o) {
    struct Word {
        const char* word;
        RecipeKind kind;
        RecipeRole role;
    };
    constexpr Word words[] = {{"barrier", RecipeKind::Barrier, RecipeRole::None},  {"enter", RecipeKind::DoubleBarrier, RecipeRole::None},
                              {"offer", RecipeKind::Queue, RecipeRole::Offer},     {"take", RecipeKind::Queue, RecipeRole::Take},
                              {"join", RecipeKind::Group, RecipeRole::None},       {"configure", RecipeKind::Config, RecipeRole::None},
                              {"provide", RecipeKind::Service, RecipeRole::Provide}, {"discover", RecipeKind::Service, RecipeRole::Discover}};
    for (const Word& w : words) {
        if (!line.acceptWord(w.word)) continue;
        o.kind = w.kind;
        o.role = w.role;
        o.path = line.validPath();
        if (w.kind == RecipeKind::DoubleBarrier) {
            line.expectWord("count");
            o.count = line.number(say::howManyHaveToCome, 1, kMostOwnClients);
        }
        if (w.role == RecipeRole::Offer) o.data = line.string(say::theElement);
        const bool text = w.kind == RecipeKind::Group || w.role == RecipeRole::Provide;
        if (text && line.atText()) {
            const Token where = line.peek();
            o.data = w.role == RecipeRole::Provide ? takeAddress(line) : line.take().text;
            if (w.kind == RecipeKind::Group && (o.data.empty() || o.data.find('/') != std::string::npos || !isValidPath("/" + o.data)))
                line.fail(where, say::memberIsZnode);
        }
        if (w.kind == RecipeKind::Queue) parseLike(line, o);
        if (w.role == RecipeRole::Take && line.acceptWord("times")) o.times = line.number(say::howManyElements, 1, 1000000);
        return true;
    }
    return false;
}

}  // namespace

std::optional<RecipeState> acceptRecipeState(LineReader& line) {
    const auto state = line.peek().kind == Token::Kind::Word ? byName<RecipeState>(line.peek().text, recipeStateName) : std::nullopt;
    if (state) line.take();
    return state;
}

bool parseRecipe(LineReader& line, ClientId client, ClientId last, Command& command) {
    RecipeOptions o;
    if (const std::string word = line.acceptOneOf({"lock", "elect"}); !word.empty()) {
        o.kind = word == "elect" ? RecipeKind::Election : RecipeKind::Lock;
        o.path = line.validPath();
        parseOptions(line, o);
        command = StartRecipe{client, o, last};
        return true;
    }
    if (parseOther(line, o)) {
        command = StartRecipe{client, o, last};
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
