// SPDX-License-Identifier: GPL-3.0-or-later
// The numbers that stand for what a picture leaves out.
#pragma once

#include "tests/ui/views/audit/network.h"

namespace zab::tests::pictures {

inline int countEvents(const Picture& p, const Trace::Search& search, const std::function<bool(const Event&)>& fits) {
    int count = 0;
    p.trace.newest(search, [&](const Event& e) {
        if (fits(e)) ++count;
        return false;
    });
    return count;
}

inline void auditRepeats(const Picture& p) {
    for (const Item& fold : p.all("column")) {
        if (fold.more() == 0) continue;
        const Event& first = p.trace.at(fold.first);
        const EventId end = fold.target.event + 1;
        const int alike = countEvents(p, {{first.kind}, first.actor, end, first.id}, [&first](const Event& e) {
            return e.message == first.message && e.rule == first.rule;
        });
        // In a random run, one repeat may hold several requests of a client.
        if (fold.origin->isStaged)
            fold.reads<"a fold counts how often its steps came again">(R"(^(\d+) more time)", alike, alike > 2);
        else fold.saysOnlyIf<"a fold counts how often its steps came again">("(more time)", fold.more() <= alike);
        const int rounds = 1 + countEvents(p, {{EventKind::RoundStarted}, first.actor, end, first.id},
                                           [](const Event&) { return true; });
        if (fold.origin->isStaged)
            fold.reads<"a fold counts the rounds of an election">(R"(^(\d+) more round)", rounds, rounds > 2);
    }
}

/// Until a server or a client starts, the steps of a run are its actions. The wait between two of them is no step.
inline void auditEarlierSteps(const Picture& p) {
    if (p.all("column").empty() || !p.cluster.clients.empty() || p.trace.newest({{EventKind::ServerStarted}})) return;
    const int earlier =
        countEvents(p, {{EventKind::Command}, {}, p.all("column").front().first, p.cluster.experiment.first},
                    [&p](const Event& e) { return p.trace.roleOf(e.id) != CommandRole::None; });
    p.whole.equal<"the steps before the first column are counted">(p.whole.read(R"(^(\d+) earlier step)").toInt(),
                                                                   earlier, earlier > 1 && p.options.sequenceStart);
}

/// A client that has made only ordinary requests has no part in the CAP view.
inline void auditHiddenCapClients(const Picture& p) {
    const auto hidden = std::ranges::count_if(p.cluster.cap.clients, [&p](const CapClientView& c) {
        const ClientView* process = clientIn(p.cluster, c.id);
        const bool looksUp =
            c.every.us > 0 || std::ranges::any_of(c.answers, [](const auto& a) { return a.has_value(); });
        const auto discovers = [&c](const RecipeView& recipe) {
            const RecipePartView* part = findBy(recipe.parts, c.id, &RecipePartView::client);
            return part && part->role == "discover";
        };
        return process && !p.card(c.id) &&
               (looksUp || std::ranges::any_of(p.cluster.recipes, discovers) || !c.addresses.empty() ||
                process->newest.op == OpCode::None);
    });
    if (const Item& period = p.one("cap period"))
        period.equal<"the CAP view counts the clients that it hides">(
            period.read(R"(Not shown: .*?(\d+) client)").toInt(), hidden, hidden > 1);
}

inline void auditOverviewOmissions(const Picture& p) {
    const auto server = std::ranges::find_if(p.cluster.servers, [](const ServerView& s) { return isRunning(s); });
    if (server == p.cluster.servers.end() || p.isPlain()) return;
    const auto values = std::ssize(p.options.paths) - std::ranges::count(p.all("value"), server->id, &Item::server);
    p.whole.reads<"the Overview counts the values that it hides">(R"(not shown: .*?(\d+) value)", values, values > 1);
    const auto isActive = [](const ClientView& c) { return c.alive && !c.expired && c.lastSession; };
    if (!std::ranges::all_of(p.cluster.clients, isActive)) return;
    auto clients = std::ssize(p.cluster.clients) - std::ssize(p.all("client"));
    for (const Item& pile : p.all("clients")) clients -= pile.read(R"((\d+))").toInt();
    const auto packets = std::ranges::count_if(p.cluster.packets, [&p](const PacketView& m) {
        return !(isHeartbeat(m) && p.options.hidePings) && !p.one("message", static_cast<std::int64_t>(m.sequence));
    });
    p.whole.reads<"a narrow Overview adds up all that it hides">(R"(^(\d+) hidden)", values + clients + packets);
}

/// In the staged runs, the calls that a long queue does not list are like those that it lists.
inline void auditFurtherWrites(const Picture& p) {
    if (!p.whole.origin->isStaged) return;
    for (const Item& tag : p.all("pending write")) {
        std::int64_t open = 0;
        for (const ClientView& c : p.cluster.clients) {
            const auto listed = std::ranges::count(c.pending, tag.rest.toStdString(), &ClientCallView::path);
            open += listed == std::ssize(c.pending) ? c.pendingSize : listed;
        }
        const ServerView& shown = p.server(p.all("znode").front().target.server);
        if (!tag.says("(setData)") || open == 0 || shown.lastProcessed < p.cluster.committed) continue;
        if (tag.says("(…)")) tag.holds<"only a long backlog of writes has no number">(open > 12);
        else tag.equal<"a pending write counts those behind it">(tag.read(R"( \+(\d+))").toInt(), open - 1, open > 2);
    }
}

}  // namespace zab::tests::pictures
