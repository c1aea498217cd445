// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lab/real_contenders.h"

#include "engine/client/recipes/recipe_context.h"
#include "engine/world/world.h"

#include <algorithm>

namespace zab {
namespace {

/// What stands in front of the sequence number. Only znodes of one `line` wait for each other.
struct ContenderName {
    std::string_view text;
    int line = 0;
    RecipeKind kind = RecipeKind::Lock;
    RecipeRole role = RecipeRole::None;
    RecipeLibrary like = RecipeLibrary::Curator;
};
constexpr ContenderName kContenderNames[] = {
    {"__lock__", 0, RecipeKind::Lock, RecipeRole::None, RecipeLibrary::Kazoo},
    {"__rlock__", 0, RecipeKind::ReadWriteLock, RecipeRole::Read, RecipeLibrary::Kazoo},
    {"lock-", 1},
    {"latch-", 2, RecipeKind::Election},
    {"__READ__", 3, RecipeKind::ReadWriteLock, RecipeRole::Read},
    {"__WRIT__", 3, RecipeKind::ReadWriteLock, RecipeRole::Write},
};

const ContenderName* contenderNameOf(std::string_view znode) {
    constexpr std::size_t kDigits = 10;
    if (znode.size() <= kDigits || znode.find_last_not_of("0123456789") != znode.size() - kDigits - 1) return nullptr;
    znode.remove_suffix(kDigits);
    const auto* found = std::ranges::find_if(kContenderNames,
                                             [znode](const ContenderName& name) { return znode.ends_with(name.text); });
    return found == std::end(kContenderNames) ? nullptr : found;
}

RecipePartView realPart(const Client& client, const std::string& path, const std::string& znode,
                        const ContenderName& name, Zxid token, bool isFirst) {
    RecipePartView part;
    part.client = client.id();
    part.role = std::string(recipeRoleName(name.role));
    part.options.kind = name.kind, part.options.role = name.role, part.options.path = path,
    part.options.like = name.like;
    part.state = !isFirst                                     ? RecipeState::Waiting
                 : client.state() == Client::State::Connected ? RecipeState::Holding
                                                              : RecipeState::Unsure;
    part.znode = znode;
    part.number = sequenceNumber(znode);
    part.session = client.lastSession();
    part.token = token;
    const std::string siblings = joinPath(path, "");
    for (const ClientWatches::Map* watches : {&client.watches().exist(), &client.watches().data()})
        if (const auto watch = watches->lower_bound(siblings);
            !isFirst && watch != watches->end() && watch->first.starts_with(siblings))
            part.watches = watch->first;
    return part;
}

void addRealLine(RecipeView& recipe, const std::map<std::string, const Client*>& owners, const DataTree& tree) {
    std::vector<std::pair<std::int64_t, std::string>> znodes;
    for (const std::string& child : tree.children(recipe.path))
        if (contenderNameOf(child)) znodes.emplace_back(sequenceNumber(child), joinPath(recipe.path, child));
    std::ranges::sort(znodes);
    const bool isOfRealOnes = recipe.parts.empty();
    struct {
        bool anybody = false, writer = false;
    } ahead[std::size(kContenderNames)];
    for (const auto& [number, znode] : znodes) {
        const ContenderName& name = *contenderNameOf(znode);
        auto& line = ahead[name.line];
        const bool reads = name.role == RecipeRole::Read;
        if (const auto owner = owners.find(znode); owner != owners.end()) {
            recipe.parts.push_back(realPart(*owner->second, recipe.path, znode, name, tree.find(znode)->czxid,
                                            reads ? !line.writer : !line.anybody));
            if (isOfRealOnes) recipe.kind = std::max(recipe.kind, name.kind);
        }
        line.anybody = true, line.writer = line.writer || !reads;
    }
}

}  // namespace

void addRealContenders(std::map<std::string, RecipeView>& byPath, const World& world, const DataTree& tree) {
    std::map<std::string, std::map<std::string, const Client*>> ownersByPath;
    for (const auto& host : world.clients()) {
        if (!host->client.isReal()) continue;
        for (const std::string& znode : tree.ephemeralsOf(host->client.lastSession()))
            if (contenderNameOf(znode)) ownersByPath[std::string(parentPath(znode))][znode] = &host->client;
    }
    for (const auto& [path, owners] : ownersByPath) {
        RecipeView& recipe = byPath[path];
        recipe.path = path;
        if (recipe.kind <= RecipeKind::Election) addRealLine(recipe, owners, tree);
    }
}

}  // namespace zab
