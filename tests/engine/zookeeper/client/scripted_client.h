// SPDX-License-Identifier: GPL-3.0-or-later
// Recipes without an ensemble: the test is the server, the network and the EventThread.
#pragma once

#include "engine/zookeeper/client/recipes/recipes.h"

#include <QtTest>

namespace zab::testing {

struct ScriptedClient {
    ClientId id{1};
    SessionId session{0x100};
    SimTime now = sec(1);
    Recipes recipes;
    Effects out{ClientId{1}};
    std::vector<std::pair<std::int32_t, Request>> calls;   ///< not yet answered, the oldest first
    std::vector<std::pair<std::int32_t, Request>> background;   ///< the same of calls that nothing waits for
    std::int32_t nextXid = 1;

    explicit ScriptedClient(std::uint64_t seed = 7) { recipes.seed(seed); }

    bool start(const RecipeOptions& o) {
        const bool done = recipes.start(now, id, session, o, out);
        pump();
        return done;
    }
    bool leave(const std::string& path) {
        const bool done = recipes.leave(now, id, session, path, out);
        pump();
        return done;
    }
    void answer(Reply r) {
        if (calls.empty()) return QTest::qFail("nothing was asked", __FILE__, __LINE__);
        const auto xid = calls.front().first;
        calls.erase(calls.begin());
        recipes.replied(xid, r);
        pump();
    }
    void fails(ErrorCode e) {
        Reply r;
        r.error = e;
        answer(r);
    }
    void created(const std::string& path, Zxid zxid) {
        Reply r;
        r.path = path;
        r.zxid = zxid;
        answer(r);
    }
    void children(std::vector<std::string> names) {
        Reply r;
        r.children = std::move(names);
        answer(r);
    }
    void hear(LinkState link) {
        recipes.heard({WatchEventType::None, link, {}});
        pump();
    }
    void hear(WatchEventType type, const std::string& path) {
        recipes.heard({type, LinkState::Up, path});
        pump();
    }
    void wait(SimTime t) {
        now += t;
        if (recipes.deadline() > now) return;
        recipes.timerFired();
        pump();
    }
    void pump() {
        take();
        while (recipes.hasWork()) {
            recipes.work(now, id, session, out);
            take();
        }
    }
    void take() {
        for (Recipes::Wanted& w : recipes.takeCalls()) {
            (w.background ? background : calls).emplace_back(nextXid, w.request);
            recipes.sent(nextXid++, std::move(w));
        }
    }
    /// The call that waits for its answer; an empty one if there is none.
    Request call() const { return calls.empty() ? Request{} : calls.front().second; }
    const RecipePart& part(const std::string& path) const { return *recipes.find(path); }
    bool ruled(RuleId rule) {
        for (const Effect& e : out.list())
            if (const auto* n = std::get_if<Note>(&e); n && n->event.rule == rule) return true;
        return false;
    }
    int noted(EventKind kind) {
        int n = 0;
        for (const Effect& e : out.list())
            if (const auto* note = std::get_if<Note>(&e); note && note->event.kind == kind) ++n;
        return n;
    }
};

// What the recipes that stand in line are tried with, at /l.

constexpr Zxid z(std::int64_t counter) { return Zxid::make(1, counter); }

inline RecipeOptions lock(const std::string& path = "/l") {
    RecipeOptions o;
    o.path = path;
    return o;
}
inline RecipeOptions like(RecipeLibrary library, RecipeKind kind = RecipeKind::Lock, RecipeRole role = RecipeRole::None) {
    RecipeOptions o = lock();
    o.like = library;
    o.kind = kind;
    o.role = role;
    return o;
}

/// What it wanted to create, with the number that the server would put behind.
inline std::string numbered(const ScriptedClient& c, int number) { return c.call().path() + QString("%1").arg(number, 10, 10, QChar('0')).toStdString(); }
inline std::string nameOf(const std::string& path) { return path.substr(path.rfind('/') + 1); }

/// It has asked, its znode has `number`, and it has not yet read the children.
inline std::string createdAs(ScriptedClient& c, int number, const RecipeOptions& o) {
    c.start(o);
    if (o.like == RecipeLibrary::Kazoo) c.answer({});   // ensure_path: it is there
    const std::string path = numbered(c, number);
    c.created(path, z(number + 10));
    return path;
}

}  // namespace zab::testing
