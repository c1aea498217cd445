// SPDX-License-Identifier: GPL-3.0-or-later
// Questions about what clients see: reads, sessions, watches and locks.
#include "engine/script/language/lexer.h"
#include "engine/script/language/words.h"
#include "engine/script/player/until.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/quiz/quiz_dry_run.h"

#include <algorithm>

namespace zab::quiz {
namespace {

/// A path that a question can name.
constexpr std::size_t kLongestPathNamed = 16;

/// A znode that is different in an older tree, among the first few hundred; empty if there is none.
std::string pathThatDiffers(const DataTree& newer, const DataTree& older) {
    constexpr std::size_t kMostLookedAt = 300;
    std::vector<std::string> paths{""};
    for (std::size_t i = 0; i < paths.size(); ++i) {
        std::string path = i == 0 ? "/" : paths[i];
        const Znode *now = newer.find(path), *then = older.find(path);
        if (!then || (then->data != now->data && then->mzxid < now->mzxid)) return path;
        if (paths.size() + static_cast<std::size_t>(now->numChildren) > kMostLookedAt) continue;
        for (const std::string& child : newer.children(path))
            if (paths[i].size() + child.size() < kLongestPathNamed)
                paths.push_back(std::string(paths[i]).append("/").append(child));
    }
    return {};
}

QuizOption readAnswer(ClientId client, const Znode* znode, Phrase belief) {
    if (!znode) return {say::quizGetsNoNode, lineOf(client, "reply NONODE within 1s"), std::move(belief)};
    return {znode->data.empty() ? say::quizGetsEmptyData : say::quizGetsData(script::quoted(znode->data)),
            lineOf(client, "reply OK", script::quoted(znode->data), "within 1s"), std::move(belief)};
}

/// Lets the client read what the leader has and its own server has not.
Draft readBehind(DryRun& r, ClientId client, ServerId leader, const std::string& path, bool syncs, Phrase ask) {
    const World& w = r.world();
    const ServerId server = clientOf(w, client).server();
    const Zxid written = treeOf(w, leader).find(path)->mzxid;
    QuizOption fresh = readAnswer(client, treeOf(w, leader).find(path), say::quizBeliefFresh);
    QuizOption stale = readAnswer(client, treeOf(w, server).find(path), say::quizBeliefSyncIsLocal);
    QuizOption none{say::quizGetsNoReply, lineOf(client, "no reply"), say::quizBeliefReadAsksLeader};
    const std::string quotedPath = script::quoted(path);
    if (syncs) r.act(lineOf(client, "sync", quotedPath));
    r.act(lineOf(client, "get", quotedPath));
    r.waitForReply(client, sec(1));
    const Client& reader = clientOf(w, client);
    if (reader.state() == Client::State::Connected && reader.server() == server && replicaOf(w, server).serving()) {
        if (w.host(server).server.applied() < written) stale.reason = say::quizReadsOwnTree(server, written);
        if (syncs && isCut(w, server, leader) && r.wasForwarded(client)) none.reason = say::quizSyncWaits(server);
    }
    stale.because = lineOf(server, "zxid", w.host(server).server.applied(), "and", stale.holds);
    return {std::move(ask), say::quizHintRead, {std::move(fresh), std::move(stale), std::move(none)}};
}

/// Has the call answered, with OK.
bool callSucceeds(DryRun& r, ClientId client, const std::string& call) {
    r.act(lineOf(client, call));
    return r.waitForReply(client, DryRun::kPatience) && clientOf(r.world(), client).lastReply().error == ErrorCode::Ok;
}

bool isInTouch(const World& w, const ClientHost& host, const Servers& serving) {
    const Client& c = host.client;
    return !host.frozen && host.cutUp == 0 && host.cutDown == 0 && c.state() == Client::State::Connected &&
           std::ranges::count(serving, c.server()) > 0 && w.host(c.server()).server.sessionOf(c.id()) == c.session();
}

struct Watched {
    ClientId client;
    std::string path;
    bool isPersistent = false;
};

/// The only watch of a client, on the data of a znode that is there.
std::optional<Watched> someWatch(const World& w, const Servers& serving) {
    for (const auto& host : w.clients()) {
        const Client& c = host->client;
        if (!isInTouch(w, *host, serving) || c.watches().size() != 1 || !c.recipes().empty()) continue;
        for (const ClientWatchKind kind : {ClientWatchKind::Data, ClientWatchKind::Persistent})
            for (const auto& [path, watchers] : c.watches().of(kind))
                if (watchers.size() == 1 && path.size() <= kLongestPathNamed && treeOf(w, serving.back()).find(path))
                    return Watched{c.id(), path, kind == ClientWatchKind::Persistent};
    }
    return std::nullopt;
}

struct LockLine {
    std::string path;
    ClientId holder;
    std::vector<ClientId> waiting;  ///< by the numbers of their znodes
};

/// An exclusive lock that one client holds and at least so many wait for, while all are connected and nobody else has a
/// znode there.
std::optional<LockLine> someLock(const World& w, std::size_t leastWaiting) {
    const ServerId leader = soleLeader(w);
    if (!leader) return std::nullopt;
    const Servers serving = servingWith(w, leader);
    for (const auto& host : w.clients()) {
        const Recipes& recipes = host->client.recipes();
        for (std::size_t i = 0; i < recipes.size() && isInTouch(w, *host, serving); ++i) {
            const RecipePart& held = recipes.part(i);
            if (held.kind != RecipeKind::Lock || held.state != RecipeState::Holding ||
                recipes.options(i).hold != SimTime())
                continue;
            LockLine line{held.path, host->client.id(), {}};
            for (const auto& other : w.clients())
                if (const RecipePart* part = other->client.recipes().find(held.path);
                    part && part->state == RecipeState::Waiting && isInTouch(w, *other, serving))
                    line.waiting.push_back(other->client.id());
            std::ranges::sort(line.waiting, {}, [&](ClientId c) { return script::recipeOf(w, c, held.path)->number; });
            const Znode* parent = treeOf(w, leader).find(held.path);
            if (line.waiting.size() >= leastWaiting && parent && parent->numChildren == std::ssize(line.waiting) + 1)
                return line;
        }
    }
    return std::nullopt;
}

/// The client that has it next; 0 if none has soon.
ClientId afterRelease(DryRun& r, const LockLine& lock) {
    const std::string path = script::quoted(lock.path);
    r.act(lineOf(lock.holder, "release", path));
    ClientId heir;
    const auto goalNow = [&] {
        for (const ClientId c : lock.waiting)
            if (script::recipeOf(r.world(), c, lock.path)->state == RecipeState::Holding) heir = c;
        return heir ? lineOf("holder", path, heir) : std::string();
    };
    r.waitFor(goalNow, DryRun::kPatience);
    return heir;
}

Draft holderCrashes(DryRun& r, const LockLine& lock) {
    const std::string path = script::quoted(lock.path),
                      znode = script::recipeOf(r.before(), lock.holder, lock.path)->znode;
    const ServerId leader = soleLeader(r.before());
    r.act(lineOf(lock.holder, "crash"));
    r.act("run 2s");
    const bool stays = soleLeader(r.world()) == leader && treeOf(r.world(), leader).find(znode);
    return {say::quizAskHolderCrash(lock.holder, lock.path, secondsOf(clientOf(r.before(), lock.holder).negotiated())),
            say::quizHintLock,
            {{lock.waiting.front(), lineOf("holder", path, lock.waiting.front()), say::quizBeliefLockIsFreed},
             {lock.waiting.back(), lineOf("holder", path, lock.waiting.back()), say::quizBeliefLastAsker},
             {say::quizNoClient,
              lineOf("no holder", path),
              {},
              stays ? say::quizHoldersZnodeStays(lock.holder) : Phrase(),
              lineOf("session", lock.holder, "on", leader)}}};
}

}  // namespace

std::optional<Draft> staleRead(DryRun& r) {
    const World& w = r.before();
    const ServerId leader = script::leaderOf(w);
    if (!leader) return std::nullopt;
    for (const ServerId server : serversWhere(w, [&](ServerId s) {
             return runs(w, s) && replicaOf(w, s).serving() &&
                    w.host(s).server.applied() < w.host(leader).server.applied();
         })) {
        const ClientId client = r.idleClient({server});
        const std::string path = client ? pathThatDiffers(treeOf(w, leader), treeOf(w, server)) : std::string();
        // With the COMMIT a moment away the answer is a matter of microseconds, which nobody sees.
        const bool staysBehind =
            isCut(w, server, leader) || w.line(leader, server).latency > w.scenario().network.latency;
        if (path.empty() || !staysBehind) continue;
        // The client's card shows what it has just read, which would be the answer.
        if (const ClusterView view = r.lab().view(); clientIn(view, client)->read.path != path)
            return readBehind(r, client, leader, path, false, say::quizAskRead(client, server, path));
    }
    return std::nullopt;
}

std::optional<Draft> readAfterCut(DryRun& r) {
    const ServerId leader = soleLeader(r.before());
    if (!leader) return std::nullopt;
    Servers others = servingWith(r.before(), leader);
    others.pop_back();
    const ClientId reader = r.someClient(others);
    if (!reader) return std::nullopt;
    const ServerId behind = clientOf(r.world(), reader).server();
    std::erase(others, behind);
    others.insert(others.begin(), leader);
    const ClientId writer = r.someClient(others);
    const std::string path = freshPath(r.world());
    r.act(lineOf("cut", behind));
    if (!writer || !callSucceeds(r, writer, lineOf("create", path, "\"x\"")) || !treeOf(r.world(), leader).find(path))
        return std::nullopt;
    const bool syncs = r.draw(3) == 0;
    return readBehind(r, reader, leader, path, syncs,
                      syncs ? say::quizAskSyncedRead(behind, writer, path, reader)
                            : say::quizAskReadAfterCut(behind, writer, path, reader));
}

std::optional<Draft> ephemeral(DryRun& r) {
    const World& w = r.world();
    const ServerId leader = soleLeader(w);
    if (!leader) return std::nullopt;
    const Servers serving = servingWith(w, leader);
    const auto owned = [&](const auto& host) {
        return isInTouch(w, *host, serving) ? treeOf(w, leader).ephemeralsOf(host->client.session())
                                            : std::vector<std::string>();
    };
    const auto owner = std::ranges::find_if(w.clients(), [&](const auto& host) { return !owned(host).empty(); });
    const bool isThere = owner != w.clients().end();
    const std::string path = isThere ? owned(*owner).front() : freshPath(w);
    const ClientId client = isThere ? (*owner)->client.id() : r.someClient(serving);
    if (!client || (!isThere && !callSucceeds(r, client, lineOf("create", path, "ephemeral")))) return std::nullopt;
    const bool isNamed = path.size() <= kLongestPathNamed;
    const Phrase owns = isNamed ? say::quizOwns(client, path) : say::quizOwnsOne(client),
                 name = isNamed ? Phrase(path) : say::quizThatZnode;
    const Phrase has = isThere ? owns : say::quizCreatesEphemeral(client, path);
    const SimTime timeout = clientOf(w, client).negotiated();
    const SessionId session = clientOf(w, client).session();
    const std::size_t way = r.draw(4);
    const bool closes = way == 0;
    const SimTime wait =
        way == 1 ? sec((timeout + r.config().tickTime * 2).us / sec(1).us + 1) : sec(timeout >= sec(6) ? 3 : 1);
    r.act(lineOf(client, closes ? "close" : "crash"));
    r.act(lineOf("run", script::timeText(wait)));
    if (soleLeader(w) != leader) return std::nullopt;
    const std::string znode = lineOf("znode", script::quoted(path), "on", leader),
                      known = lineOf("session", client, "on", leader);
    QuizOption yes{say::quizYes,
                   znode,
                   closes ? say::quizBeliefWaitsForTimeout : say::quizBeliefOnlyOwnerDeletes,
                   {},
                   lineOf(known, "and", znode)};
    QuizOption no{say::quizNo, lineOf("no", znode), say::quizBeliefVanishes, {}, lineOf("no", known, "and no", znode)};
    const bool expired = r.newest([&](const Event& e) {
        return e.rule == RuleId::SessionExpires && fields::Session{e}.session() == session;
    }) != nullptr;
    if (!closes && !expired && wait < timeout) yes.reason = say::quizSessionLives(client, secondsOf(timeout));
    if (closes && !expired) no.reason = say::quizSessionClosed(client);
    if (!closes && expired && wait > timeout) no.reason = say::quizSessionExpired(client, secondsOf(timeout));
    Phrase ask = closes ? say::quizAskAfterClose(has, secondsOf(timeout), name, secondsOf(wait))
                        : say::quizAskAfterCrash(has, secondsOf(timeout), name, secondsOf(wait));
    return Draft{std::move(ask), say::quizHintSession, {std::move(yes), std::move(no)}, true};
}

std::optional<Draft> watch(DryRun& r) {
    const World& w = r.world();
    const ServerId leader = soleLeader(w);
    if (!leader) return std::nullopt;
    const Servers serving = servingWith(w, leader);
    const std::optional<Watched> found = someWatch(w, serving);
    const ClientId writer = r.someClient(serving);
    if (!writer) return std::nullopt;
    const auto [client, path, isPersistent] = found ? *found : Watched{writer, freshPath(w), r.draw(3) == 0};
    const std::string znode = script::quoted(path);
    Phrase ask =
        isPersistent ? say::quizAskPersistentWatch(client, path, writer) : say::quizAskWatch(client, path, writer);
    if (!found) {
        ask = isPersistent ? say::quizAskNewPersistentWatch(client, path) : say::quizAskNewWatch(client, path);
        if (!callSucceeds(r, client, lineOf("create", znode)) ||
            !callSucceeds(r, client,
                          isPersistent ? lineOf("watch", znode, "persistent") : lineOf("get", znode, "watch")))
            return std::nullopt;
    }
    if (!callSucceeds(r, writer, lineOf("set", znode, "\"1\"")) ||
        !callSucceeds(r, writer, lineOf("set", znode, "\"2\"")))
        return std::nullopt;
    const ServerId server = clientOf(w, client).server();
    if (!server || !r.waitFor(lineOf("znode", znode, "\"2\" on", server), DryRun::kPatience)) return std::nullopt;
    r.act("run 50ms");
    const Client& watcher = clientOf(w, client);
    if (watcher.state() != Client::State::Connected || watcher.server() != server) return std::nullopt;
    const bool isUsedUp = !isPersistent && !watcher.watches().data().contains(path) &&
                          watcher.watches().of(ClientWatchKind::Recursive).empty();
    const std::string called = lineOf("callback NodeDataChanged", znode);
    return Draft{
        std::move(ask),
        say::quizHintWatch,
        {{say::quizNever, lineOf(client, "no", called), client == writer ? say::quizBeliefOwnChanges : Phrase()},
         {say::quizOnce, lineOf(client, called, "times 1"), say::quizBeliefEveryWatchOnce,
          isUsedUp ? say::quizWatchIsUsedUp(client) : Phrase()},
         {say::quizTwice, lineOf(client, called, "times 2"), say::quizBeliefEveryChange,
          isPersistent ? say::quizWatchStays(client) : Phrase()}}};
}

std::optional<Draft> lockHeir(DryRun& r) {
    const World& w = r.before();
    const std::optional<LockLine> lock = someLock(w, 1);
    if (!lock) return std::nullopt;
    // Where only one waits, nobody doubts who is next.
    if (lock->waiting.size() == 1 || r.draw(2) == 0) return holderCrashes(r, *lock);
    const ClientId heir = afterRelease(r, *lock), first = lock->waiting.front();
    if (!heir) return std::nullopt;
    const std::string path = script::quoted(lock->path);
    const auto answer = [&](ClientId c, Phrase belief) {
        return QuizOption{c, lineOf("holder", path, c), std::move(belief)};
    };
    Draft draft{say::quizAskRelease(lock->holder, lock->path), say::quizHintLock, {answer(heir, {})}};
    if (heir == first)
        draft.answers.front().reason = say::quizLowestNumber(heir, script::recipeOf(w, heir, lock->path)->number);
    const auto atLeader =
        std::ranges::find(lock->waiting, soleLeader(w), [&](ClientId c) { return clientOf(w, c).server(); });
    if (atLeader != lock->waiting.end()) draft.answers.push_back(answer(*atLeader, say::quizBeliefRace));
    draft.answers.push_back(answer(std::ranges::min(lock->waiting), say::quizBeliefLowestClient));
    draft.answers.push_back(answer(lock->waiting.back(), say::quizBeliefLastAsker));
    draft.answers.push_back({say::quizNoClient, lineOf("no holder", path), say::quizBeliefAskAgain});
    return draft;
}

std::optional<Draft> herd(DryRun& r) {
    const World& w = r.before();
    const std::optional<LockLine> lock = someLock(w, 2);
    if (!lock || !afterRelease(r, *lock)) return std::nullopt;
    r.act("run 50ms");
    const auto partOf = [&](ClientId c) { return script::recipeOf(w, c, lock->path); };
    bool isChain = true, isHerd = true;
    for (std::size_t i = 0; i < lock->waiting.size(); ++i) {
        const RecipePart& part = *partOf(lock->waiting[i]);
        isChain = isChain && part.watches == partOf(i == 0 ? lock->holder : lock->waiting[i - 1])->znode;
        isHerd = isHerd && part.naive && part.watches == partOf(lock->holder)->znode;
    }
    const std::size_t all = lock->waiting.size();
    const std::string woken = lineOf("notifications", script::quoted(lock->path));
    return Draft{say::quizAskHerd(lock->holder, lock->path, all),
                 say::quizHintHerd,
                 {{say::quizNoneWakes, lineOf(woken, 0), say::quizBeliefPolling},
                  {say::quizOneWakes, lineOf(woken, 1), say::quizBeliefOnlyNext,
                   isChain ? say::quizOneWatches(lock->waiting.front(), lock->holder) : Phrase()},
                  {say::quizAllWake, lineOf(woken, all), say::quizBeliefHerd,
                   isHerd ? say::quizAllWatch(lock->holder) : Phrase()}}};
}

}  // namespace zab::quiz
