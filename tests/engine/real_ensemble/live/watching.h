// SPDX-License-Identifier: GPL-3.0-or-later
// A Watcher, with the questions that tests ask about what it has seen.
#pragma once

#include "engine/real_ensemble/live/watcher.h"
#include "engine/real_ensemble/observed/observed_run.h"

#include <QTest>

/// Long enough for a busy machine. It is no limit on speed.
#define ZAB_EVENTUALLY(condition) QVERIFY2(QTest::qWaitFor([&] { return bool(condition); }, 120'000), #condition)

namespace zab::test {

inline real::live::Hosts hostsOf(const QString& text) {
    QString problem;
    return real::live::parseHosts(text, problem).value_or(real::live::Hosts());
}

class Watching {
public:
    real::live::Watcher watcher;
    real::ObservedInput seen;  ///< put together from the signals

    explicit Watching(const QString& hosts,
                      real::live::WatchOptions options = {.requestsPerSecond = 2000, .pollMs = 50})
        : watcher(hostsOf(hosts), options) {
        QObject::connect(&watcher, &real::live::Watcher::began, [this] { seen = watcher.seen(); });
        QObject::connect(&watcher, &real::live::Watcher::grew, [this](const std::vector<real::Observation>& news) {
            seen.observations.insert(seen.observations.end(), news.begin(), news.end());
        });
    }

    /// The newest one; a default Note if there is none.
    real::Observation last(real::Observed what, real::MyId server = real::kNoServer) const {
        for (auto o = seen.observations.rbegin(); o != seen.observations.rend(); ++o)
            if (o->what == what && (server == real::kNoServer || o->server == server)) return *o;
        return {};
    }
    bool has(real::Observed what, real::MyId server) const { return last(what, server).what == what; }
    std::int64_t said(const char* words) const {
        return std::ranges::count_if(seen.observations,
                                     [words](const auto& o) { return o.text.find(words) != std::string::npos; });
    }
    bool warns(const QString& words) const { return watcher.warnings().join('\n').contains(words); }
    std::vector<real::MyId> ids() const {
        std::vector<real::MyId> all;
        all.reserve(seen.servers.size());
        for (const real::ObservedServer& server : seen.servers) all.push_back(server.id);
        return all;
    }
    real::SeenTree tree() const {
        const auto newest = last(real::Observed::Tree).tree;
        return newest ? *newest : real::SeenTree();
    }
    bool hasRead(const std::string& path) const {
        const real::SeenTree newest = tree();
        return newest.find(path) && newest.find(path)->known == real::SeenZnode::Known::Read;
    }
    ClusterView view() const {
        ClusterView cluster;
        cluster.servers.emplace_back().id = ServerId{1};
        real::showTree(tree(), cluster);
        return cluster;
    }
    /// What the views get at the newest observation.
    ClusterView cluster() const {
        const real::ObservedRun run(seen, [](const real::Observation&) { return std::string(); });
        return run.viewAt(run.size());
    }
    /// The sessions in line at the first lock, with a minus for those that wait.
    std::vector<std::int64_t> line() const {
        std::vector<std::int64_t> sessions;
        const ClusterView cluster = view();
        if (cluster.recipes.empty()) return sessions;
        for (const RecipePartView& part : cluster.recipes.front().parts)
            sessions.push_back(part.state == RecipeState::Holding ? part.session.value : -part.session.value);
        return sessions;
    }
};

}  // namespace zab::test
