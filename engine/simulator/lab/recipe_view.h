// SPDX-License-Identifier: GPL-3.0-or-later
// The recipes of a run at one moment (§10): plain values, part of the ClusterView.
#pragma once

#include "engine/zookeeper/client/recipes/recipe_options.h"
#include "engine/zookeeper/wire/codes.h"

#include <string>
#include <vector>

namespace zab {

/// One client's part in a recipe.
struct RecipePartView {
    ClientId client;
    std::string role;          ///< as .lab words: "", "read", "write", "offer", "take" ...
    RecipeOptions options;     ///< what it was told to do; nothing for a dead client
    RecipeState state = RecipeState::Starting;
    std::string znode;         ///< its own, full path; empty = none
    std::int64_t number = -1;  ///< its sequence number; -1 = none
    SessionId session;         ///< in which the znode was made
    Zxid token;                ///< czxid of the znode: the fencing token
    std::string watches;       ///< path that it waits for; empty = none
    ClientId waitsFor;         ///< whose znode that is; 0 = nobody's
    SimTime since;             ///< when it came to this state
    EventId reason = kNoEvent; ///< the newest decision of the recipe here
    EventId created = kNoEvent;///< the event that told it of its znode
    std::string deleted;       ///< the znode that it has asked to delete since it last joined; full path
    std::string detail;        ///< what it knows: the members, the data, the element, the leader
    std::vector<std::string> instances;   ///< of a service, "10.0.0.1:8080"; kept while the client is disconnected
    SimTime knownAt;           ///< when it last had an answer about them; 0 = never
};
/// One turn that has ended: from the wish to the possession, and what the ensemble had to do when it was given back.
struct RecipeTurnView {
    ClientId client;
    SimTime asked, acquired, released;
    std::int64_t notifications = 0, reads = 0, packets = 0;   ///< of all who take part, between this release and the next possession
};
/// A child of the recipe's znode, as the most advanced running server has it.
struct RecipeZnodeView {
    std::string path;
    std::int64_t number = -1;  ///< -1: it is not sequential
    ClientId owner;            ///< 0: it is persistent, or no client has that session any more
    bool isEphemeral = false;
    std::string data;          ///< its beginning
};
/// One change of a znode, and the notifications that the servers have sent for it.
struct RecipeWake {
    std::string path;          ///< empty: none
    WatchEventType type = WatchEventType::None;
    ClientId owner;            ///< whose place in line the znode was; 0 = nobody's
    std::vector<ClientId> notified, received;
};
/// What it cost when the znode of a holder was deleted.
struct RecipeHandover {
    int woken = 0, waiting = 0;
    bool operator==(const RecipeHandover&) const = default;
};
/// A write that has reached the protected resource.
struct ResourceUse {
    ClientId client;           ///< 0: none
    Zxid token;
    bool isAccepted = false, isFenced = false;
};
/// All who take part under one path, and what that has cost so far.
struct RecipeView {
    static constexpr std::size_t kMostTurns = 200;   ///< so many of the newest are kept; `turnCount` counts all
    static constexpr int kMostZnodes = 1000;         ///< of a znode with more children, only those of the parts are listed

    RecipeKind kind = RecipeKind::Lock;
    std::string path;
    bool naive = false;                   ///< all watch the holder
    std::vector<RecipePartView> parts;    ///< by number; those without a znode behind them, by client. Lost with a znode: a dead client whose session lives yet
    std::int64_t acquired = 0, turnCount = 0, notifications = 0, reads = 0, packets = 0;
    std::vector<RecipeTurnView> turns;    ///< the newest, oldest first
    EventId lastEvent = kNoEvent;         ///< the newest thing that has happened here
    ServerId server;                      ///< whose tree the next four are from; 0: no server runs, and `znodes` is what the clients believe
    bool exists = false;                  ///< the znode at `path`
    std::string data;                     ///< the beginning of its data
    std::int64_t childCount = 0;
    std::vector<RecipeZnodeView> znodes;  ///< by number, then by name
    RecipeWake wake;                      ///< the newest, until somebody else asks, releases or uses the resource
    RecipeHandover handover;              ///< the newest that has woken anybody
    // The resource that the lock protects: it remembers the largest fencing token that it has seen.
    Zxid highestToken;
    std::int64_t accepted = 0, rejected = 0;
    ClientId lastWriter;
    ResourceUse lastUse;
};

}  // namespace zab
