// SPDX-License-Identifier: GPL-3.0-or-later
// The sentences that a view has only in a rare case, such as why a server did not compare a vote.
#pragma once

#include "tests/ui/views/audit/znodes.h"

namespace zab::tests::pictures {

/// Returns what the server offered when it last began a round before that event.
inline std::tuple<Epoch, Zxid, ServerId> lastOfferOf(const Picture& p, ServerId server, EventId before) {
    const Event* start = p.trace.newest({{EventKind::Decided}, server, before},
                                        [](const Event& e) { return e.rule == RuleId::RoundBegins; });
    if (!start) return {};
    return {fields::Vote{*start}.epoch(), fields::Vote{*start}.zxid(), server};
}

inline void auditWinnersRemark(const Picture& p, const Item& remark) {
    const QStringList named = remark.read(R"(^Why S(\d+) won against S(\d+)(?: and S(\d+))?)").split(' ');
    const Event* term = p.trace.newest({{EventKind::LeaderEstablished}});
    if (named.size() < 2 || !term) return;
    const ServerId winner{named[0].toInt()};
    remark.equal<"the server that won is the leader">(winner, p.cluster.leader);
    for (const QString& rival : named.mid(1))
        remark.holds<"a winner's offer beat each rival's">(
            lastOfferOf(p, winner, term->id) > lastOfferOf(p, ServerId{rival.toInt()}, term->id),
            rival.toInt() > winner.value);
    for (const Item& column : p.all("field")) {
        if (column.first != 1) continue;
        for (const Shape& label : column.shapes)
            if (label.kind == ShapeKind::Label && label.text.contains('.') && p.isInRow(winner, label.rect.center()))
                column.equal<"a winner has the zxid with which it voted">(
                    label.text, std::get<Zxid>(lastOfferOf(p, winner, term->id)));
    }
}

inline void auditRareElectionRemarks(const Picture& p) {
    const Item& remark = p.one("election remark");
    auditWinnersRemark(p, remark);
    if (const ServerId id{remark.read(R"(^S(\d+) is not LOOKING)").toInt()}) {
        remark.holds<"only a server that has decided just replies">(!looks(p.server(id)));
        remark.reads<"a reply names the server's leader">(R"(that (S\d+) was elected)", p.server(id).leader,
                                                          p.server(id).leader != id);
    }
    if (const ServerId id{remark.read(R"(^S(\d+) is in round)").toInt()}) {
        remark.reads<"a server that ignores a vote has its round">(R"(is in round (\d+))", p.server(id).round);
        remark.holds<"an ignored vote is from an older round">(remark.read(R"(from round (\d+))").toInt() <
                                                               p.server(id).round);
    }
    if (const ServerId id{remark.read(R"(^The candidate, S(\d+), is unreachable)").toInt()})
        remark.holds<"an unreachable candidate has somebody's vote">(
            std::ranges::any_of(p.cluster.servers, [&](const ServerView& s) {
                return !s.serving && s.vote.leader == id && (p.server(id).life != ServerLife::Up || p.isCut(id, s.id));
            }));
}

inline void auditOldLeader(const Picture& p) {
    if (const ServerId id{p.whole.read(R"(the old leader, S(\d+), is frozen)").toInt()})
        p.whole.holds<"a frozen old leader has been replaced">(leads(p.server(id)) && p.cluster.leader != id &&
                                                               p.server(id).life == ServerLife::Frozen);
}

/// A picture with few parts gives each client one line.
inline void auditStanding(const Picture& p, const Item& card) {
    const ClientView& c = p.client(card.client());
    if (const QString path = card.read(R"(^owns (/\w+)$)"); !path.isEmpty()) {
        const Znode* znode = p.server(c.server).tree.find(path.toStdString());
        card.holds<"a client owns only its own ephemeral znode">(znode && ownerOf(p, *znode) == c.id);
    }
    if (const QString path = card.read(R"(^watches (/\w+)$)"); !path.isEmpty())
        card.holds<"a client watches only where it has a watch">(
            findBy(c.watches, path.toStdString(), &ClientWatchView::path) != nullptr);
    card.saysOnlyIf<"only a client whose call has failed is refused">("^(refused)$", c.answer.error != ErrorCode::Ok);
}

inline void auditRareAnswers(const Picture& p, const Item& line) {
    const ClientView& c = p.client(line.client());
    const Znode* znode = c.server ? p.server(c.server).tree.find("/a") : nullptr;
    if (!znode || !line.text().contains("/a")) return;
    line.reads<"a refused write tells the version that it met">(R"(version was (\d+))", znode->version,
                                                                znode->version > 0);
    line.saysOnlyIf<"only a refused write has met another version">("(version was)",
                                                                    c.answer.error == ErrorCode::BadVersion);
}

/// The leader's tree and log tell whether a read was stale, and what an election has dropped.
inline void auditSequenceRemarks(const Picture& p) {
    for (const Item& column : p.all("column")) {
        if (const QString value = column.read(R"re(^"(\w+)" \(stale\))re"); !value.isEmpty())
            column.holds<"a stale reply lacks the leader's value">(
                !p.cluster.leader || std::ranges::none_of(p.cluster.clients, [&](const ClientView& c) {
                    const Znode* znode = p.server(p.cluster.leader).tree.find(c.read.path);
                    return znode && spell(c.read.value) == value && spell(znode->data) == value;
                }));
        const Event* e = p.trace.find(column.first);
        if (!e || e->kind != EventKind::LeaderEstablished || p.cluster.leader != e->actor.server()) continue;
        const auto isLogged = [&](const QString& zxid) {
            return std::ranges::any_of(p.server(p.cluster.leader).log,
                                       [&zxid](const LogCell& entry) { return spell(entry.zxid) == zxid; });
        };
        if (const QString lost = column.rest.section(", without ", 1).section(u'–', -1); !lost.isEmpty())
            column.holds<"a new leader lacks what it leads without">(!isLogged(lost));
        // After a reconfig, a successor leads without an election of its own.
        const Event* election = p.trace.newest({{EventKind::LeaderElected}, e->actor, e->id});
        const bool isSuccessor = election && fields::Vote{*election}.candidate() != e->actor.server();
        if (const QString kept = column.rest.section(", commits ", 1).section(',', 0, 0); !kept.isEmpty())
            column.holds<"a new leader has what it commits">(isLogged(kept.section(u'–', -1)), isSuccessor);
    }
}

inline void auditFoldsEnd(const Picture& p, const Item& fold) {
    const QString named = fold.read(R"(^…?(\d+\.\d+)$)");
    if (named.isEmpty()) return;
    const std::vector<LogCell>& log = p.server(fold.server()).log;
    const auto entry = std::ranges::find(log, named, [](const LogCell& one) { return spell(one.zxid); });
    fold.holds<"a fold names the last entry that it hides">(
        entry != log.end() && (entry + 1 == log.end() || p.one("entry", fold.first, entry[1].zxid.value) ||
                               p.all("folded entries").size() > p.all("server").size()));
}

inline void auditRemarks(const Picture& p) {
    if (p.showsElection()) auditRareElectionRemarks(p);
    if (p.view == ViewKind::Overview) auditOldLeader(p);
    if (p.view == ViewKind::Sequence) auditSequenceRemarks(p);
    for (const Item& card : p.all("client")) auditStanding(p, card);
    for (const Item& line : p.all("answer")) auditRareAnswers(p, line);
    for (const Item& fold : p.all("folded entries")) auditFoldsEnd(p, fold);
}

}  // namespace zab::tests::pictures
