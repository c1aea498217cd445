// SPDX-License-Identifier: GPL-3.0-or-later
// The CAP view: what each server lists, what each consumer was told, and the score of each side.
#pragma once

#include "tests/ui/views/audit/picture.h"

namespace zab::tests::pictures {

inline void auditListing(const Item& card, QStringList instances) {
    for (QString& instance : instances) instance = instance.section(':', 0, 0);
    const QStringList chips = card.labels.filter("shop");
    for (const QString& chip : chips)
        card.holds<"a server lists only its own instances">(instances.contains(chip.section(':', 0, 0)));
    if (!chips.isEmpty())
        card.equal<"a server counts the instances that it hides">(chips.size() + card.more(), instances.size(),
                                                                  card.more() > 0);
    card.reads<"a Eureka server counts its leases">(R"(^(\d+) (?:lease|listed))", instances.size(),
                                                    instances.size() > 1);
}

inline void auditLookup(const Picture& p, const Item& cell, const LookupAnswer& answer) {
    using Verdict = JudgedInstance::Verdict;
    const LookupGrade grade = gradeOf(answer.kind);
    cell.equal<"a refused lookup has a cross">(cell.hasIcon("close"), grade == LookupGrade::Refused,
                                               grade == LookupGrade::Refused);
    cell.equal<"a list that may be old has a warning">(cell.hasIcon("warning"), grade == LookupGrade::MayBeOld,
                                                       grade == LookupGrade::MayBeOld);
    cell.reads<"a consumer names the instance that it reached">(
        R"(^reached ([\w:]+)(?: on try (\d+))?)",
        answer.failedCalls > 0 ? spell(answer.reached, answer.failedCalls + 1) : spell(answer.reached));
    const QRectF& client = p.card(cell.client()).bounds;
    for (const Arrow& arrow : p.one("lookup arrow", cell.first, cell.second).arrows())
        cell.holds<"a list goes to its consumer">(answer.instances && Picture::distance(arrow.tip, client) <
                                                                          Picture::distance(arrow.tail, client));
    if (!answer.instances) return;
    int drawn = 0, listed = 0;
    for (const JudgedInstance& instance : *answer.instances) {
        const QStringList mistakes{"", "gone", "unreachable", "not listed"};
        if (instance.verdict != Verdict::Missing) ++listed;
        const qsizetype place = cell.labels.indexOf(spell(instance.address));
        if (place < 0) continue;
        ++drawn;
        if (const qsizetype mistake = mistakes.indexOf(cell.labels.value(place + 1)); mistake > 0)
            cell.equal<"a wrong instance has its mistake">(mistake, static_cast<int>(instance.verdict));
    }
    if (drawn > 0)
        cell.equal<"a reply counts the instances that it hides">(drawn + cell.more(), answer.instances->size(),
                                                                 cell.more() > 0);
    else if (cell.says(R"(^(\d+) listed)"))
        cell.equal<"a reply counts the instances that it hides">(cell.read(R"(^(\d+) listed)"), listed, false);
}

inline void auditScore(const Picture& p) {
    for (const Item& part : p.all("lookups")) {
        const LookupShare share = LookupShare::unpacked(part.target.sequence);
        std::int64_t due = 0;
        if (const LookupTally* tally = p.cluster.cap.score.of(share.side, share.registry))
            for (const LookupTally::Count& count : tally->counts)
                if (gradeOf(count.kind) == gradeOf(share.kind)) due += count.lookups;
        constexpr std::array kGrades{"agreed", "possibly old", "no reply"};
        part.reads<"a bar counts the replies of its grade">(R"((\d+)$)", due, due > 1);
        part.reads<"a bar names its grade">("^(.+) ×", kGrades.at(static_cast<std::size_t>(gradeOf(share.kind))));
        part.equal<"ZooKeeper's bar is on the left">(
            part.bounds.center().x() < p.all("cap side").front().bounds.center().x(),
            static_cast<Registry>(share.registry) == Registry::ZooKeeper);
    }
    for (const Item& name : p.all("side name")) {
        QStringList servers;
        for (const ServerView& s : p.cluster.servers)
            if ((name.first >> (s.id.value - 1)) % 2 == 1) servers << spell(s.id);
        name.reads<"a score names the servers of its side">(R"(^(?:side of )?(S\d+(?: S\d+)*)$)", servers,
                                                            servers.size() > 1);
        name.reads<"a large side counts its other servers">(R"(^(S\d+) \+(\d+))",
                                                            spell(servers.value(0), servers.size() - 1));
    }
}

/// ZooKeeper, on the left, gives up availability without a quorum. Its rival gives up consistency.
inline void auditTrade(const Picture& p, const Item& frame) {
    std::uint32_t side = 0;
    for (const std::vector<ServerId>& servers : p.cluster.cap.sides)
        for (const ServerId id : servers)
            if (has(servers, frame.server())) side |= 1U << (id.value - 1);
    frame.saysOnlyIf<"only a side with a quorum keeps serving">("(keeps serving)", !frame.says("(no quorum)"));
    frame.saysOnlyIf<"only a side without a quorum has yet to notice">("(serves reads)", !frame.says("(: a quorum)"));
    if (!p.isRoomy || p.cluster.cap.sides.size() < 2 || frame.labels.isEmpty() || side == 0) return;
    const LookupTally* own = p.cluster.cap.score.of(side, static_cast<int>(Registry::ZooKeeper));
    if (own && own->newest == LookupKind::Refused)
        frame.holds<"a refusal gives up availability">(frame.says("(gives up [aA])"));
    if (const LookupTally* rival = p.cluster.cap.score.of(side, static_cast<int>(Registry::Eureka))) {
        const bool isOld = rival->newest == LookupKind::OldCopy || rival->newest == LookupKind::Disputed;
        frame.equal<"an old list gives up consistency">(frame.says("(gives up [cC])"), isOld, isOld);
    }
}

inline void auditEurekaCard(const Picture& p, const CapServerView& s) {
    const Item& card = p.one("eureka", s.id.value);
    for (std::size_t i = 1; i < card.shapes.size(); ++i) {
        const QString& name = card.shapes[i].text;
        if (!name.startsWith("shop")) continue;
        const bool isDisputed = std::ranges::any_of(p.cluster.cap.servers, [&name](const CapServerView& other) {
            return other.eureka && !findBy(other.leases, name.toStdString() + ":80", &CapLeaseView::instance);
        });
        card.equal<"an instance that another server lacks is filled">(
            Picture::hasInk(card.shapes[i - 1].fill, Ink::Text), isDisputed, isDisputed);
    }
    if (card && p.isRoomy)
        card.equal<"self-preservation has a shield">(card.hasIcon("shield"), s.eureka && s.selfPreserving,
                                                     s.selfPreserving);
}

inline void auditRegistries(const Picture& p) {
    const LookupScore& score = p.cluster.cap.score;
    const Item& period = p.one("cap period");
    if (const std::optional<SimTime> start = score.partitioned)
        period.reads<"a partition has its length">(R"(^healed after (\d+) s$|^(\d+) s so far)",
                                                   (score.healed.value_or(p.cluster.now) - *start).us / 1'000'000,
                                                   score.healed.has_value());
    if (period)
        period.equal<"the CAP view counts the servers that it hides">(
            period.read(R"(Not shown: (\d+) server)").toInt(), p.cluster.servers.size() - p.all("server").size(),
            p.cluster.servers.size() > p.all("server").size());
    for (const CapServerView& s : p.cluster.cap.servers) {
        QStringList leases, znodes;
        for (const CapLeaseView& lease : s.leases) leases << spell(lease.instance);
        for (const std::string& znode : s.znodes) znodes << spell(znode);
        auditListing(p.one("eureka", s.id.value), leases);
        auditListing(p.card(s.id), znodes);
        auditEurekaCard(p, s);
    }
    for (const CapClientView& c : p.cluster.cap.clients) {
        p.card(c.id).reads<"a client stands at its server">(R"(^at (S\d+))", c.at);
        for (const Item& cell : p.all("lookup"))
            if (const auto& answer = c.answers.at(static_cast<std::size_t>(cell.second));
                answer && cell.client() == c.id)
                auditLookup(p, cell, *answer);
    }
    auditScore(p);
    for (const Item& frame : p.all("cap side")) auditTrade(p, frame);
}

}  // namespace zab::tests::pictures
