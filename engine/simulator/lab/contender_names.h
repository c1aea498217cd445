// SPDX-License-Identifier: GPL-3.0-or-later
// Recognizes the locks and elections of real programs by the names of their znodes.
#pragma once

#include "engine/core/base/split.h"
#include "engine/zookeeper/client/recipes/recipe_options.h"
#include "engine/zookeeper/tree/paths.h"

#include <algorithm>

namespace zab {

/// The part of a znode's name before its sequence number. Only znodes with the same `line` wait for each other.
struct ContenderName {
    std::string_view text;
    int line = 0;
    RecipeKind kind = RecipeKind::Lock;
    RecipeRole role = RecipeRole::None;
    RecipeLibrary like = RecipeLibrary::Curator;
    bool isWholeWord = false;  ///< the text must start a word, so that "read-" does not match "thread-"
};
inline constexpr ContenderName kContenderNames[] = {
    {"__lock__", 0, RecipeKind::Lock, RecipeRole::None, RecipeLibrary::Kazoo},
    {"__rlock__", 0, RecipeKind::ReadWriteLock, RecipeRole::Read, RecipeLibrary::Kazoo},
    {"lock-", 1},
    {"latch-", 2, RecipeKind::Election},
    {"__READ__", 3, RecipeKind::ReadWriteLock, RecipeRole::Read},
    {"__WRIT__", 3, RecipeKind::ReadWriteLock, RecipeRole::Write},
    {.text = "read-", .line = 1, .kind = RecipeKind::ReadWriteLock, .role = RecipeRole::Read, .isWholeWord = true},
    {.text = "write-", .line = 1, .kind = RecipeKind::ReadWriteLock, .role = RecipeRole::Write, .isWholeWord = true},
    {.text = "n_", .line = 1, .kind = RecipeKind::Election, .isWholeWord = true},
};

/// Whether a word starts at `at`: after anything but a letter, or at a capital as in "orderLock" and "ZKLock".
inline bool beginsWordInName(std::string_view name, std::size_t at) {
    const auto isSmall = [name](std::size_t i) { return i < name.size() && name[i] >= 'a' && name[i] <= 'z'; };
    const auto isCapital = [name](std::size_t i) { return name[i] >= 'A' && name[i] <= 'Z'; };
    if (at == 0 || !(isSmall(at - 1) || isCapital(at - 1))) return true;
    return isCapital(at) && (isSmall(at - 1) || isSmall(at + 1));
}

inline const ContenderName* contenderNameOf(std::string_view znode) {
    constexpr std::size_t kDigits = 10;
    if (znode.size() <= kDigits || znode.find_last_not_of("0123456789") != znode.size() - kDigits - 1) return nullptr;
    znode.remove_suffix(kDigits);
    const auto* found = std::ranges::find_if(kContenderNames, [znode](const ContenderName& name) {
        return znode.ends_with(name.text) &&
               (!name.isWholeWord || beginsWordInName(znode, znode.size() - name.text.size()));
    });
    return found == std::end(kContenderNames) ? nullptr : found;
}

/// Whether a word in the path's last component starts with `beginning`. "/my-locks" has "lock", and "/blocks" does not.
inline bool hasWordInName(std::string_view path, std::string_view beginning) {
    const std::string name = lowered(baseName(path));
    for (std::size_t at = name.find(beginning); at != std::string::npos; at = name.find(beginning, at + 1))
        if (beginsWordInName(baseName(path), at)) return true;
    return false;
}

inline bool isNamedLikeElection(std::string_view path) {
    return hasWordInName(path, "elect") || hasWordInName(path, "leader");
}

inline bool isNamedLikeLock(std::string_view path) {
    return hasWordInName(path, "lock") || hasWordInName(path, "mutex") || isNamedLikeElection(path);
}

}  // namespace zab
