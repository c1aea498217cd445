// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/cap/cap_view.h"

#include "ui/views/cap/cap_answers.h"
#include "ui/views/cap/cap_listings.h"
#include "ui/views/cap/cap_parts.h"
#include "ui/views/kit/alerts.h"
#include "ui/views/roster/roster_cards.h"

namespace zab {
namespace {

/// At the top of `room`. Returns false if the run takes no such command.
bool drawAddEureka(Canvas& canvas, const ViewInput& in, const QRectF& room) {
    if (!in.options.powerButtons || in.options.attempt || in.cluster.isReal()) return false;
    const QString label = ViewText::tr("Add Eureka to this run");
    const Type type{TextSize::Body, FontRole::Strong, Qt::AlignHCenter};
    const QRectF button = lineOf(room, 0, 2.6, (room.width() - canvas.widthOf(label, type)) / 2 - 1.4);
    canvas.begin(QLatin1String(kAddEureka), {.kind = HitKind::Button, .path = kAddEureka}, button);
    canvas.describe(label);
    canvas.box(button, canvas.solid(Ink::Text, Ink::Surface), Edge::Thin, 0.45);
    canvas.text(button, {label}, type);
    return true;
}

void drawCapInvitation(Canvas& canvas, const ViewInput& in, const QRectF& whole) {
    const Roster roster = rosterOf(canvas, in, whole, true);
    const QRectF area = roster.body();
    drawRoster(canvas, in, roster, {});
    drawViolations(canvas, in, roster.footer);
    drawHeading(canvas, roster.title, ViewText::tr("CAP"));
    const double top = area.height() * 0.35;
    const double used =
        canvas.paragraph(lineOf(area, top, roster.isNarrow() ? 9 : 6, 2),
                         ViewText::tr("This run has no Eureka servers. Lesson 18 compares Eureka with ZooKeeper."),
                         softType(canvas, TextSize::Large, Qt::AlignHCenter));
    drawAddEureka(canvas, in, area.adjusted(0, top + used + 1, 0, 0));
}

/// Cuts off the first servers, as many as leave the others a majority, or heals all links. Returns its width.
double drawCapPartitionButton(Canvas& canvas, const ViewInput& in, const QRectF& line) {
    const std::vector<ServerView>& servers = in.cluster.servers;
    const bool isSplit = in.cluster.cap.sides.size() > 1;
    const QString label = isSplit ? ViewText::tr("Heal") : ViewText::tr("Cut off a minority");
    const double width = canvas.widthOf(label, {TextSize::Small, FontRole::Strong}) + 1.4;
    if (!in.options.powerButtons || in.options.attempt || servers.size() < 3 || line.width() < width + 9) return 0;
    Partition partition{{{}, {}}};
    for (std::size_t i = 0; i < servers.size(); ++i)
        partition.sides[2 * (i + 1) < servers.size() ? 0 : 1].push_back(servers[i].id);
    drawButton(canvas, in, line.adjusted(line.width() - width, 0, 0, 0), QLatin1String(kCapPartition), label,
               isSplit ? Command(HealAll{}) : Command(std::move(partition)));
    return canvas.has({.kind = HitKind::Button, .path = kCapPartition}) ? width + 0.5 : 0;
}

/// The remarks say how a client asks. What a registry does in a partition is left to the run, and to the questions.
void drawCapHeadings(Canvas& canvas, const ViewInput& in, const QRectF& line, bool namesSelfPreservation) {
    const CapView& cap = in.cluster.cap;
    const CapColumns columns = capColumnsOf(in, line.adjusted(0.7, 0, -0.7, 0));
    const auto forButton = [](const QRectF& room) { return lineOf(room, (room.height() - 1.5) / 2, 1.5); };
    const bool hasRival = in.shows(Detail::Eureka);
    const QRectF left = hasRival ? columns.zooKeeper : columns.zooKeeper.united(columns.clients);
    const double button = drawCapPartitionButton(canvas, in, forButton(left));
    const QString disagree = ViewText::tr("servers list different instances");
    const QString asks = isSmallCapLesson(in) ? QString() : ViewText::tr("clients ask a server every time");
    const bool isZooKeeperSplit = cap.sides.size() > 1 && CapListings(cap, Registry::ZooKeeper).disagree();
    drawHeading(canvas, left.adjusted(0, 0, -button, 0), capRegistryName(Registry::ZooKeeper),
                isZooKeeperSplit ? disagree : asks);
    if (!hasRival) return;
    std::vector<const ServerView*> servers;
    servers.reserve(in.cluster.servers.size());
    for (const ServerView& server : in.cluster.servers) servers.push_back(&server);
    QString remark = cap.eureka ? ViewText::tr("clients keep a copy of the list") : ViewText::tr("updated by watches");
    if (CapListings(cap, Registry::Eureka).disagree()) remark = disagree;
    if (cap.eureka && namesSelfPreservation && !in.isPlain()) remark = selfPreservationWord(cap, servers);
    const bool isBrief = !cap.eureka && columns.rival.width() < 14;
    drawHeading(canvas, columns.rival, isBrief ? ViewText::tr("Cached copy") : capRegistryName(capRivalOf(cap)), remark,
                cap.eureka ? "eureka" : "cache");
    QRectF middle = columns.clients;
    middle.setRight(middle.right() - drawMenuButton(canvas, in, forButton(middle), kCapMenu, ViewText::tr("Clients")));
    canvas.begin({});
    if (cap.paths.size() == 1 && middle.width() > 10 && !in.options.isQuiet)
        canvas.userText(middle, QString::fromStdString(cap.paths.front()),
                        {TextSize::Body, FontRole::Mono, Qt::AlignHCenter, canvas.color(Ink::TextSoft)});
}

void drawCapCut(Canvas& canvas, const ViewInput& in, const CapBand& above, const CapBand& below) {
    const QRectF gap(above.frame.bottomLeft(), below.frame.topRight());
    const QColor color = canvas.color(Ink::DownText);
    const double y = gap.center().y();
    canvas.begin(keyOf("cap cut", below.side->servers.front()->id.value));
    const QString name = in.shows(Detail::Scores) ? ViewText::tr("partition (P)") : ViewText::tr("partition");
    const double used = canvas.text(gap, {gap.height() > 1.1 ? name : QString()},
                                    {TextSize::Small, FontRole::Strong, Qt::AlignHCenter, color});
    const double opening = used > 0 ? used / 2 + 0.6 : 0;
    canvas.line({QPointF(gap.left(), y), QPointF(gap.center().x() - opening, y)}, color, Edge::Dashed);
    canvas.line({QPointF(gap.center().x() + opening, y), QPointF(gap.right(), y)}, color, Edge::Dashed);
}

QString capHiddenWord(const ClusterView& cluster, const std::vector<CapSide>& sides, const CapDrawn& drawn) {
    const auto servers = static_cast<int>(cluster.servers.size() - drawn.servers);
    auto clients = -static_cast<int>(drawn.clients);
    for (const CapSide& side : sides) clients += static_cast<int>(side.providers.size() + side.consumers.size());
    QStringList parts;
    if (servers > 0) parts << ViewText::tr("%n servers", nullptr, servers);
    if (clients > 0) parts << ViewText::tr("%n clients", nullptr, clients);
    if (parts.size() == 2) parts = QStringList{ViewText::tr("%1, %2").arg(parts.front(), parts.back())};
    return parts.isEmpty() ? QString() : ViewText::tr("Not shown: %1").arg(parts.front());
}

/// In the place of Eureka's servers.
void drawCapAdvice(Canvas& canvas, const ViewInput& in, const CapBand& band) {
    const CapView& cap = in.cluster.cap;
    const CapColumns head = capColumnsOf(in, band.head);
    canvas.begin({});
    if (cap.eureka || head.rival.height() < 3.9 || head.rival.width() < 18) return;
    if (!drawAddEureka(canvas, in, head.rival.adjusted(0, 0.7, 0, 0)))
        canvas.paragraph(head.rival.adjusted(0.2, 0, 0, 0),
                         ViewText::tr("This run has no Eureka servers. Lesson 18 compares Eureka with ZooKeeper."),
                         softType(canvas));
}

}  // namespace

void drawCap(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    const CapView& cap = in.cluster.cap;
    if (!hasRegistries(in.cluster)) return drawCapInvitation(canvas, in, area);
    const bool isLow = area.height() < 24;
    const double heading = isLow && !isSmallCapLesson(in) ? 1.7 : kHeadingHeight, period = isLow ? 1.2 : 1.6,
                 bar = isLow ? 1.3 : 1.6;
    const std::vector<std::uint32_t> rows = capScoreRows(cap.score);
    const double bars = bar * std::max(2.0, static_cast<double>(rows.size()));
    const QRectF score = lineOf(area, area.height() - period - bars + 0.3, period + bars, 0.7);
    const bool hasBars = in.shows(Detail::Scores) && !isSmallCapLesson(in);
    const std::vector<CapSide> sides = capSidesOf(in.cluster);
    const std::vector<CapBand> bands =
        capBandsOf(in, sides, area.adjusted(0, heading, 0, hasBars ? -score.height() : 0));
    drawCapHeadings(canvas, in, lineOf(area, -0.2, heading), bands.front().label.isEmpty());
    CapDrawn drawn;
    for (std::size_t i = 0; i < bands.size(); ++i) {
        const CapDrawn more = drawCapBand(canvas, in, bands[i]);
        drawn = {drawn.servers + more.servers, drawn.clients + more.clients};
        if (i > 0 && !bands[i].side->servers.empty()) drawCapCut(canvas, in, bands[i - 1], bands[i]);
    }
    drawCapAdvice(canvas, in, bands.front());
    if (!hasBars) return;
    if (cap.clients.empty()) {
        canvas.paragraph(score, ViewText::tr("Click Clients to add providers and consumers."),
                         softType(canvas, TextSize::Body, Qt::AlignHCenter));
        return;
    }
    drawCapPeriod(canvas, in, lineOf(score, 0, period), capHiddenWord(in.cluster, sides, drawn));
    for (std::size_t i = 0; i < rows.size(); ++i)
        drawCapScoreRow(canvas, in, rows[i], lineOf(score, period + bar * static_cast<double>(i), bar));
}

}  // namespace zab
