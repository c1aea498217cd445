// SPDX-License-Identifier: GPL-3.0-or-later
// The clients: which server each uses, what it has asked and heard, and what waits in its threads.
#pragma once

#include "tests/ui/views/audit/servers.h"

namespace zab::tests::pictures {

inline void auditClient(const Picture& p, const Item& card) {
    const ClientView& c = p.client(card.client());
    card.reads<"a card names its client">(R"(^(C\d+)$)", c.id);
    card.reads<"a client names its server">(R"(^(?:on|CONNECTED to) (S\d+))", c.connected ? c.server : ServerId(),
                                            c.server.value != c.id.value);
    card.reads<"a client names the server that it tries">(R"(^(?:trying|refused by) (S\d+))",
                                                          c.connected ? ServerId() : c.server);
    card.reads<"a client has the newest zxid that it has seen">(R"(zxid (\S+))", c.lastZxid,
                                                                c.lastZxid != p.cluster.committed);
    card.saysOnlyIf<"only a dead client has crashed">("(?i)^(crashed|down)$", !c.alive);
    card.saysOnlyIf<"only a frozen client is frozen">("(?i)^(frozen)$", c.frozen);
    if (const Countdown* due = countdownIn(p.cluster, c.id))
        card.reads<"a session expires when its leader says">(R"(^expires in ([\d.]+) s)", secondsLeftOf(p, *due));
    if (c.cut)
        card.holds<"a client that is cut off is on no server">(!card.says(R"(^(on|CONNECTED to) S\d)"), c.connected);
    if (!c.pending.empty())
        card.reads<"a card has its client's oldest open call">(R"(^sent: \w+[ (](/\w+)\)?$)", c.pending.front().path,
                                                               c.pending.front().path != c.pending.back().path);
    if (p.cluster.leader) {
        const auto timeout = p.server(p.cluster.leader).tree.sessionTimeout(c.lastSession);
        card.reads<"a session has its timeout">(R"(timeout: (\d+) s)", timeout.value_or(0) / 1000);
        card.saysOnlyIf<"only a session that the leader has dropped has ended">(
            "(session ended)", !timeout || !findBy(p.server(p.cluster.leader).expiries, c.lastSession,
                                                   &std::pair<SessionId, SimTime>::first));
    }
    auditCountdown(p, c.id);
}

inline void auditLastCall(const Picture& p, const Item& line) {
    const ClientView& c = p.client(line.client());
    const AnswerView& answer = c.answer.op == OpCode::None ? c.read : c.answer;
    if (p.one("thread", c.id.value, 1)) return;
    line.reads<"a client counts its open calls">(R"((\d+) calls waiting)", c.outstanding);
    line.saysOnlyIf<"only an open call lacks its reply">("(no reply yet)", c.pendingSize + c.outgoingSize > 0);
    line.reads<"a client has the value that it read">(R"(^read “(\w+)”|^got (\w+)$)", answer.value);
    line.reads<"a client has its reply's code">("^(OK|NO[A-Z]+|BADVERSION|CONNECTIONLOSS)", errorName(answer.error),
                                                answer.error != ErrorCode::Ok);
    for (const RecipeView& recipe : p.cluster.recipes)
        if (const RecipePartView* part = findBy(recipe.parts, c.id, &RecipePartView::client);
            part && line.text().endsWith(' ' + spell(recipe.path)))
            line.reads<"a client's row tells its place in a lock">(
                "^(holds|waits) ", part->state == RecipeState::Holding ? "holds" : "waits");
    if (p.view == ViewKind::Overview) return;
    const bool isCode = line.shapes.at(0).font == FontRole::MonoStrong;
    line.saysOnlyIf<"a phrase is not in the font of commands">("^(lists|sets|checks|keeps) ", !isCode);
    line.saysOnlyIf<"a command is in the font of commands">("^(create|get|set) /", isCode);
    const QString zxid = line.read(R"(numbered (\S+))");
    if (zxid.isEmpty()) return;
    const Event* made = p.trace.newest({{EventKind::ProposalMade}},
                                       [&](const Event& e) { return spell(fields::Write{e}.zxid()) == zxid; });
    const Event* received =
        !made ? nullptr : p.trace.newest({{EventKind::RequestReceived}, {}, made->id}, [&](const Event& e) {
            return e.peer == ActorId(c.id) && fields::Call{e}.xid() == fields::Proposal{{*made}}.xid() &&
                   fields::Call{e}.session() == fields::Proposal{{*made}}.session();
        });
    line.holds<"a write has the zxid that its leader gave it">(received != nullptr);
    if (received)
        line.reads<"a write goes through its server to the leader">(R"(sent to (S\d+), forwarded to (S\d+))",
                                                                    spell(received->actor, made->actor));
}

/// SendThread queues the calls, and EventThread the events. The oldest is on the left.
inline void auditThread(const Picture& p, const Item& thread) {
    const ClientView& c = p.client(thread.client());
    const bool sends = thread.second == 1;
    QStringList due;
    for (const auto* calls : {&c.pending, &c.outgoing})
        for (const ClientCallView& call : *calls)
            if (sends) due << spell(call.path);
    if (!sends && c.calling) due << spell(c.callback.subject);
    for (const ClientEventView& event : c.waiting)
        if (!sends) due << spell(event.subject);
    thread.reads<"SendThread talks to the client's server">(R"((?:talking|connecting) to (S\d+))", c.server);
    thread.reads<"EventThread is busy during a callback">("^(busy|idle)", c.calling ? "busy" : "idle", c.calling);
    thread.reads<"EventThread counts the events that wait">(R"((\d+) waiting)", c.waitingSize);
    if (due.isEmpty()) return;
    std::map<double, const Item*> cells;
    for (const Item& cell : p.all(sends ? "call" : "event"))
        if (thread.bounds.contains(cell.bounds)) cells[cell.bounds.left()] = &cell;
    int place = 0, more = 0;
    for (const auto& [left, cell] : cells) {
        cell->reads<"a thread's queue is first in, first out">(R"((?:^|[ (])(/\w+)(?:\)|$| [a-z]))", due.value(place),
                                                               place > 0 && due.value(place) != due[0]);
        cell->equal<"what a thread has not begun is dashed">(
            cell->isDashed(), sends ? place >= c.pendingSize : place > 0 || !c.calling, cell->isDashed());
        ++place;
    }
    for (const Item& note : p.all(""))
        if (note.labels.size() == 1 && thread.bounds.contains(note.shapes[0].rect.center())) more += note.more();
    const std::int64_t events = c.waitingSize + (c.calling ? 1 : 0);
    thread.equal<"a thread counts what it hides">(place + more, sends ? c.pendingSize + c.outgoingSize : events,
                                                  more > 12);
}

inline void auditClientCount(const Picture& p) {
    // Clients that have ended leave the stage with their experiment, and a lesson may show no clients.
    const auto isActive = [](const ClientView& c) { return c.alive && !c.expired && c.lastSession; };
    if (p.isPlain() || p.view == ViewKind::Cap || !std::ranges::all_of(p.cluster.clients, isActive)) return;
    int more = 0;
    if (p.view == ViewKind::Overview) {
        if (!p.isRoomy || !p.all("side").empty()) return;
        more = p.whole.read(R"(not shown: (\d+) client)").toInt();
        for (const Item& pile : p.all("clients")) more += pile.read(R"((\d+))").toInt();
    }
    for (const Item& note : p.all(""))
        if (note.labels.size() == 1 && note.shapes[0].rect.left() < p.all("server").front().bounds.right())
            more += note.read(R"(^\+(\d+)$)").toInt();
    p.whole.equal<"every client is drawn or counted">(std::ssize(p.all("client")) + more, p.cluster.clients.size(),
                                                      more > 1);
    const bool allWatch = std::ranges::all_of(p.cluster.clients, [](const ClientView& c) { return c.watchCount > 0; });
    if (p.view != ViewKind::Tree || !allWatch || !p.cluster.recipes.empty()) return;
    const auto atTree = std::ranges::count_if(p.all("client"), [&p](const Item& card) {
        return card.bounds.left() > p.all("server").front().bounds.right();
    });
    p.whole.reads<"the tree counts the watchers without a card">(R"(^(\d+) more client)",
                                                                 std::ssize(p.cluster.clients) - atTree);
}

inline void auditClients(const Picture& p) {
    for (const Item& card : p.all("client")) auditClient(p, card);
    for (const Item& line : p.all("answer")) auditLastCall(p, line);
    for (const Item& thread : p.all("thread")) auditThread(p, thread);
    for (const Item& wire : p.all("wire")) {
        const ClientView& c = p.client(wire.client());
        const QPolygonF& line = wire.shapes.at(0).points;
        const auto touches = [&p](QPointF end, ActorId actor) {
            return p.view == ViewKind::Overview ? Picture::distance(end, p.card(actor).bounds) < 1
                                                : p.isInRow(actor, end);
        };
        wire.holds<"a wire joins a client to its server">(
            c.alive && touches(line.first(), c.id) && touches(line.last(), c.server), c.server.value != c.id.value);
        if (c.cut || !c.connected) wire.holds<"a wire that carries nothing is dashed">(wire.isDashed());
    }
    for (const Item& watcher : p.all("watcher"))
        if (const Event* call = p.trace.newest({{EventKind::CallbackStarted}, watcher.client()}))
            watcher.reads<"a watcher has its last event">(R"(^(Node\w+)$)",
                                                          watchEventName(fields::Watch{*call}.type()));
    for (const Item& step : p.all("watch step")) {
        const Event* done = p.trace.find(step.target.event);
        step.equal<"a watch's step is dashed until it happens">(step.isDashed(), done == nullptr, done == nullptr);
        if (done)
            step.equal<"a watcher is called by its EventThread">(
                step.says("(called)"), done->kind == EventKind::CallbackStarted, step.first == 3);
    }
    auditClientCount(p);
}

}  // namespace zab::tests::pictures
