// SPDX-License-Identifier: GPL-3.0-or-later
// The ids that a zoo.cfg gives its servers ("myid"): any numbers. The engine counts servers by rank, 1 to N in the
// order of their ids, so that a ServerId is an index and still decides elections. MyIds translates at the edges.
#pragma once

#include "engine/core/base/phrase.h"
#include "engine/core/base/types.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zab {

class MyIds {
public:
    /// 1 to N: every id is its rank.
    MyIds() = default;
    /// `ids` are distinct, in any order.
    explicit MyIds(std::vector<std::int64_t> ids);
    bool operator==(const MyIds& other) const { return m_ids == other.m_ids; }

    bool areRanks() const { return m_ids.empty(); }
    std::int64_t of(ServerId server) const;
    /// None if no server has that id. With ids 1 to N the caller checks N.
    ServerId find(std::int64_t id) const;

    /// "S1001", "C1".
    std::string name(ActorId actor) const;
    /// 1001 for "S1001"; nothing for any other kind of word.
    static std::optional<std::int64_t> idIn(std::string_view name);
    /// The server of that name, as find() gives it.
    ServerId named(std::string_view name) const;

    /// Renames the servers in .lab lines that the engine has written by rank. Strings and paths stay. O(length).
    std::string inLines(std::string lines) const;
    /// Renames the servers that a phrase still names by rank. A second call changes nothing.
    Phrase in(Phrase phrase) const;

    /// The same ids, which also know how many servers there are, so that a sentence can say "all five".
    MyIds counted(int servers) const;
    int count() const { return m_count; }  ///< 0 if it is not known

    MyIds without(ServerId server) const;
    /// The first `count` ids; further servers continue after the largest.
    MyIds resized(int count) const;

private:
    std::vector<std::int64_t> m_ids;  ///< ascending; empty for 1 to N
    int m_count = 0;
};

}  // namespace zab
