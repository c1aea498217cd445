// SPDX-License-Identifier: GPL-3.0-or-later
// The servers' cards: roles, epochs, zxids, values, quorums and countdowns.
#pragma once

#include "tests/ui/views/audit/znodes.h"

namespace zab::tests::pictures {

inline void auditRole(const Picture& p, const Item& card, const ServerView& s) {
    const bool isUp = s.life == ServerLife::Up;
    const auto state = static_cast<std::size_t>(s.state);
    constexpr std::array kPlainRoles{"no leader", "follower", "leader", "observer"};
    constexpr std::array kInks{Ink::Looking, Ink::Following, Ink::Leading, Ink::Observing};
    card.reads<"a card names its server">(R"(^(S\d+)$)", s.id);
    card.reads<"a server has its state">("^(LOOKING|FOLLOWING|LEADING|OBSERVING)$", isUp ? stateName(s.state) : "");
    card.reads<"a server has its role in plain words">("^(no leader|follower|leader)$",
                                                       isUp ? kPlainRoles.at(state) : "");
    card.saysOnlyIf<"only a stopped server is down">("^(DOWN|OFF|off)$", !isRunning(s));
    card.equal<"a frozen server is striped">(card.shapes.at(0).hatch.isValid(), s.life == ServerLife::Frozen,
                                             s.life == ServerLife::Frozen);
    if (p.cluster.servers.size() == 1) return;
    if (card.hasIcon("crown") || (p.isRoomy && p.view != ViewKind::Cap))
        card.equal<"a leader has a crown">(card.hasIcon("crown"), isUp && leads(s), leads(s));
    if (isUp && s.member && p.shows(Detail::Roles))
        card.holds<"a server has its role's color">(Picture::hasInk(card.shapes.at(0).stroke, kInks.at(state)),
                                                    s.observer);
}

inline void auditServer(const Picture& p, const Item& card) {
    const ServerView& s = p.server(card.server());
    auditRole(p, card, s);
    card.reads<"a server has its current epoch">(R"(^epoch (\d+))", s.currentEpoch, s.currentEpoch != s.acceptedEpoch);
    card.reads<"a LOOKING server has its round">(R"(^round (\d+))", s.round, s.round > 1);
    // A zxid with the counter 0 only marks the start of an epoch.
    const Zxid applied = isRunning(s) && s.lastProcessed.counter() > 0 ? s.lastProcessed : Zxid();
    card.reads<"a server has its newest write">(
        R"(zxid (\d+\.[1-9]\d*))", std::max({s.lastLogged, applied, isRunning(s) ? Zxid() : s.diskSnapshot}),
        s.lastLogged != applied);
    card.reads<"a server says whether it serves">("^(serving|not serving)", s.serving ? "serving" : "not serving",
                                                  !s.serving);
    card.reads<"a server waits for a better vote">(
        R"(^waits (\d+) ms)", (std::max(SimTime(), s.finalizeDeadline - p.cluster.now).us + 999) / 1000);
    card.saysOnlyIf<"only a removed server is no member">("(not a member)", !s.member);
    card.saysOnlyIf<"only a server that joins does not serve yet">("(not serving yet)",
                                                                   !s.serving && !s.resigning && !looks(s));
    card.reads<"a frozen server keeps its state">(R"(frozen while (\w+))", stateName(s.state));
    card.saysOnlyIf<"only a slow disk is called slow">("(slow disk)", s.slowDisk.us > 0);
    if (card.says("^(votes for|vote)$"))
        card.holds<"a card has its server's vote">(card.labels.mid(1).contains(spell(s.vote.leader)),
                                                   s.vote.leader != s.id);
    QStringList cut, open;
    for (const ServerView& other : p.cluster.servers)
        if (other.id != s.id) (p.isCut(s.id, other.id) || p.isCut(other.id, s.id) ? cut : open) << spell(other.id);
    card.reads<"a server names its cut links">(R"(^no link to (S\d+)(?:\D+(S\d+))?$)", cut);
    card.reads<"a server names its last links">(R"(^reaches only (S\d+)(?:\D+(S\d+))?$)", open);
    card.saysOnlyIf<"only a server without links is cut off">("^(cut off)$", open.isEmpty());
    if (!p.isRoomy || p.view != ViewKind::Writes || p.cluster.servers.size() > 3 || !cut.isEmpty() ||
        s.life != ServerLife::Up)
        return;
    card.equal<"a full disk is on its server's card">(card.says("(disk full)"), s.dataDirFull || s.dataLogDirFull,
                                                      s.dataDirFull != s.dataLogDirFull);
}

inline void auditValue(const Picture& p, const Item& value) {
    const ServerView& s = p.server(value.server());
    const Znode* znode = s.tree.find(value.target.path);
    value.reads<"a card has its own server's value">(R"( = (\w+)(?: |$))", znode ? znode->data : "",
                                                     s.lastProcessed < p.cluster.committed);
    value.saysOnlyIf<"a card lacks only a znode that its server lacks">("^(no /)", !znode);
    for (const LogCell& entry : s.log)
        if (value.text().endsWith(' ' + spell(entry.zxid)) && p.options.variants.empty())
            value.reads<"a value tells whether its next write is on disk">(
                "^(in log|writing)", entry.look >= LogLook::Fsynced ? "in log" : "writing");
    const auto newest = std::ranges::find(s.log.rbegin(), s.log.rend(), value.target.path, &LogCell::path);
    if (!isRunning(s) && newest != s.log.rend() && !newest->voided && value.says("^(saved)"))
        value.equal<"a stopped server's write is final if it is committed">(!value.says("(not final)"),
                                                                            newest->committed, newest->committed);
    if (const WatchView* watch = findBy(s.watches, value.target.path, &WatchView::path))
        value.reads<"a value counts its server's watches">(R"(watch ×(\d+))", watch->sessions.size());
    if (!znode || !isRunning(s) || !p.isRoomy || p.view == ViewKind::Overview || !p.options.variants.empty()) return;
    const LogCell* write = findBy(s.log, znode->mzxid, &LogCell::zxid);
    const bool isOpen = write && !write->committed && !write->voided;
    value.equal<"a value that is not committed says so">(value.says("(not committed)"), isOpen, isOpen);
}

/// Returns the servers that are joined to `first` by links that work in at least one direction.
inline std::vector<ServerId> sideOf(const Picture& p, ServerId first) {
    std::vector<ServerId> side{first};
    for (std::size_t i = 0; i < side.size(); ++i)
        for (const ServerView& s : p.cluster.servers)
            if (!has(side, s.id) && !(p.isCut(side[i], s.id) && p.isCut(s.id, side[i]))) side.push_back(s.id);
    return side;
}

inline void auditQuorum(const Picture& p, const Item& words, const std::vector<ServerId>& side, const char* pattern) {
    if (!p.hasPlainQuorums() || !words.says(pattern)) return;
    int up = 0;
    bool hasCut = false;
    for (const ServerId id : side) {
        if (p.server(id).votes() && p.server(id).life == ServerLife::Up) ++up;
        for (const ServerId other : side) hasCut = hasCut || p.isCut(id, other);
    }
    const auto voters = std::ranges::count_if(p.cluster.servers, &ServerView::votes);
    if (!hasCut)
        words.reads<"a quorum is more than half of the voters">(
            pattern, spell(up, voters, up > voters / 2 ? "a" : "no"), up == voters / 2);
}

inline void auditSides(const Picture& p) {
    const std::vector<ServerId> first = sideOf(p, ServerId{1});
    const bool isSplit = first.size() < p.cluster.servers.size();
    if (p.view != ViewKind::Cap) p.whole.equal<"only a partition has sides">(!p.all("side").empty(), isSplit, isSplit);
    if (p.view == ViewKind::Overview) auditQuorum(p, p.whole, first, R"(^(\d+) of (\d+) voters up: (a|no) quorum)");
    for (const Item& frame : p.all(p.view == ViewKind::Cap ? "cap side" : "side")) {
        if (!frame.server()) continue;
        const std::vector<ServerId> side = sideOf(p, frame.server());
        auditQuorum(p, frame, side, R"(^(\d+) of (\d+): (a|no) quorum)");
        for (const Item& card : p.all("server")) {
            const bool belongs = has(side, card.server());
            if (p.view == ViewKind::Overview)
                card.equal<"a server is in the frame of its side">(frame.bounds.contains(card.bounds.center()),
                                                                   belongs);
            else if (const Item& tag = p.one("side of", ActorId(card.server()).value); tag && frame.says("^([A-Z])$"))
                card.equal<"a server has the letter of its side">(tag.text() == frame.labels.first(), belongs);
        }
    }
    const auto up = std::ranges::count_if(
        p.cluster.servers, [](const ServerView& s) { return s.member && !s.observer && s.life == ServerLife::Up; });
    const auto voters =
        std::ranges::count_if(p.cluster.servers, [](const ServerView& s) { return s.member && !s.observer; });
    p.one("servers up")
        .reads<"the voters that are up are counted">(R"(^(\d+)(?: of |/)(\d+))", spell(up, voters), up < voters);
}

inline QString secondsLeftOf(const Picture& p, const Countdown& due) {
    const double tenths = std::ceil(static_cast<double>(std::max(SimTime(), due.deadline - p.cluster.now).us) / 1e5);
    return QString::number(tenths < 50 ? tenths / 10 : std::ceil(tenths / 10));
}

inline void auditCountdown(const Picture& p, ActorId owner) {
    const Item& bar = p.one("countdown", owner.server().value, owner.client().value);
    const Countdown* due = p.shows(Detail::Timeouts) ? countdownIn(p.cluster, owner) : nullptr;
    p.card(owner).equal<"a running timeout is on its owner's card">(bar && bar.bounds == p.card(owner).bounds,
                                                                    due != nullptr, due != nullptr);
    if (!due || !bar) return;
    const auto left = static_cast<double>(std::max(SimTime(), due->deadline - p.cluster.now).us);
    bar.reads<"a countdown has its seconds, rounded up">(R"(([\d.]+) s\b)", secondsLeftOf(p, *due));
    bar.reads<"a countdown names whom its owner gives up on">(R"(on (S\d+))", due->peer);
    bar.saysOnlyIf<"only a session expires">("(expires)", due->kind == Countdown::Kind::SessionExpires);
    if (bar.shapes.size() < 2 || bar.shapes.back().kind != ShapeKind::Rect) return;
    const double share = bar.shapes.back().rect.width() / bar.shapes[bar.shapes.size() - 2].rect.width();
    bar.holds<"a countdown's bar is the share that is left">(
        std::abs(share - std::min(1.0, left / static_cast<double>((due->deadline - due->start).us))) < 0.01,
        share < 0.9);
}

inline void auditAlerts(const Picture& p) {
    int named = 0, more = 0;
    for (const Item& alert : p.all("")) {
        if (alert.target.kind != HitKind::Variant && alert.target.kind != HitKind::Property) continue;
        more += alert.more();
        if (alert.more() == 0) ++named;
    }
    const auto violated =
        std::ranges::count_if(p.cluster.properties, [](const PropertyView& one) { return one.violated != kNoEvent; });
    // In a run that keeps all rules, a violation is shown only during its experiment.
    if (violated == 0 || !p.options.variants.empty())
        p.whole.equal<"every disabled rule and violation is named or counted">(
            named + more, std::ssize(p.options.variants) + violated, more > 1);
}

inline void auditServers(const Picture& p) {
    auditAlerts(p);
    for (const Item& card : p.all("server")) {
        auditServer(p, card);
        auditCountdown(p, card.server());
    }
    for (const Item& value : p.all("value")) auditValue(p, value);
    auditSides(p);
    const int more = p.one("more servers").more();
    if (p.view != ViewKind::Cap && p.shows(Detail::Servers))
        p.whole.equal<"every server is drawn or counted">(std::ssize(p.all("server")) + more, p.cluster.servers.size(),
                                                          more > 1);
    const bool broadcasts = std::ranges::any_of(p.cluster.servers, [](const ServerView& s) {
        return s.life == ServerLife::Up && leads(s) && !s.resigning && s.phase == Phase::Broadcast;
    });
    p.one("mode").reads<"ZAB broadcasts only under an established leader">(
        "(broadcast|recovery)", broadcasts ? "broadcast" : "recovery", !broadcasts);
}

}  // namespace zab::tests::pictures
