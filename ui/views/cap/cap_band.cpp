// SPDX-License-Identifier: GPL-3.0-or-later
// One side of the partition: its servers of both registries, its providers, and its consumers with their answers.
#include "engine/simulator/lab/view_voting.h"
#include "ui/views/cap/cap_answers.h"
#include "ui/views/cap/cap_listings.h"
#include "ui/views/cap/cap_parts.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/room.h"
#include "ui/words/text/eureka_words.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

ViewInput withoutCapFocus(const ViewInput& in) { return {in.cluster, in.trace, in.options}; }

/// Whether the message belongs to Eureka or to a call of a service, rather than to ZooKeeper.
bool isHttpMessage(MessageType type) {
    switch (type) {
        case MessageType::EurekaRegister:
        case MessageType::EurekaRenew:
        case MessageType::EurekaCancel:
        case MessageType::EurekaFetch:
        case MessageType::EurekaBatch:
        case MessageType::EurekaResponse:
        case MessageType::HttpReset:
        case MessageType::ServiceCall:
        case MessageType::ServiceAnswer: return true;
        default: return false;
    }
}

/// Eureka and ZooKeeper share the ids of their machines, so an event names both.
bool isEurekaInFocus(const ViewInput& in) {
    return in.subject.event && (isOfEureka(*in.subject.event) || isHttpMessage(in.subject.event->message));
}

/// What the latest reply on this side says about the trade. Before there is one, that is left to the questions.
void drawCapTrade(Canvas& canvas, const ViewInput& in, const CapSide& side, Registry registry, bool hasQuorum,
                  const QRectF& room) {
    std::uint32_t servers = 0;
    for (const ServerView* server : side.servers) servers |= 1U << (server->id.value - 1);
    const CapView& cap = in.cluster.cap;
    const LookupTally* tally =
        cap.sides.size() > 1 ? cap.score.of(servers, static_cast<std::int32_t>(registry)) : nullptr;
    if (!tally || servers == 0 || !in.shows(Detail::Scores)) return;
    const auto write = [&](const QString& words, const QString& brief, Ink ink) {
        canvas.text(room, {words, brief, {}}, {TextSize::Body, FontRole::Strong, Qt::AlignRight, canvas.color(ink)});
    };
    // The servers may have stopped serving since that reply. A read-only server still has its connections.
    const bool isServed =
        registry != Registry::ZooKeeper || std::ranges::any_of(side.servers, [](const ServerView* server) {
            return server->life == ServerLife::Up && (server->serving || server->sessions > 0);
        });
    const bool isCopy = registry == Registry::Eureka || (registry == Registry::ZooKeeperCache && !hasQuorum);
    const bool isSeenToBeOld = tally->newest == LookupKind::OldCopy || tally->newest == LookupKind::Disputed;
    if (tally->newest == LookupKind::Refused || !isServed)
        write(ViewText::tr("gives up availability (A)"), ViewText::tr("gives up A"), Ink::DownText);
    else if (isCopy && isSeenToBeOld)
        write(ViewText::tr("gives up consistency (C)"), ViewText::tr("gives up C"), Ink::LookingText);
    else if (isCopy) write(ViewText::tr("stays available (A)"), ViewText::tr("keeps A"), Ink::LeadingText);
    else if (hasQuorum)
        write(ViewText::tr("the majority keeps serving"), ViewText::tr("keeps serving"), Ink::LeadingText);
    else write(ViewText::tr("serves reads until it notices"), ViewText::tr("still serves reads"), Ink::LookingText);
}

void drawCapFrame(Canvas& canvas, const ViewInput& in, const CapBand& band) {
    const std::vector<const ServerView*>& servers = band.side->servers;
    ServerIds ids;
    for (const ServerView* server : servers) ids.push_back(server->id);
    const SideQuorum side = quorumOfSide(in.cluster, ids);
    const bool isCounted = !servers.empty() && std::ranges::all_of(in.cluster.servers, [](const ServerView& s) {
        return s.group == 0;  // with groups, a quorum is not a number of servers
    });
    const bool hasQuorum = side.isEnough;
    const QColor tint = canvas.color(!isCounted ? Ink::Surface : hasQuorum ? Ink::Leading : Ink::Down);
    canvas.begin(keyOf("cap side", servers.empty() ? 0 : servers.front()->id.value), {}, band.frame);
    canvas.box(band.frame, {mixed(canvas.color(Ink::Surface), tint, 0.04), canvas.color(Ink::Border), {}}, Edge::Thin,
               0.8);
    if (band.label.isEmpty()) return;
    const CapColumns label = capColumnsOf(in, band.label);
    Type type = softType(canvas);
    type.font = FontRole::Strong;
    if (servers.empty()) canvas.text(band.label, {ViewText::tr("These clients can reach all sides")}, type);
    const QString quorum = hasQuorum ? ViewText::tr("%1 of %2: a quorum") : ViewText::tr("%1 of %2: no quorum");
    // On a phone, the trade matters more than these words.
    const bool isBrief = label.zooKeeper.width() < 13 && in.cluster.cap.sides.size() > 1;
    const QString count = QStringLiteral("%1/%2").arg(side.up).arg(side.voters);
    const QString preservation = isBrief || in.isPlain() ? QString() : selfPreservationWord(in.cluster.cap, servers);
    const double left =
        isCounted ? canvas.text(label.zooKeeper, {isBrief ? count : quorum.arg(side.up).arg(side.voters), count}, type)
                  : 0;
    const double right = canvas.text(label.rival, {preservation, {}}, type);
    if (right > 0) canvas.explainAs("preservation");
    drawCapTrade(canvas, in, *band.side, Registry::ZooKeeper, hasQuorum, label.zooKeeper.adjusted(left + 0.6, 0, 0, 0));
    if (!in.shows(Detail::Eureka)) return;
    drawCapTrade(canvas, in, *band.side, capRivalOf(in.cluster.cap), hasQuorum,
                 label.rival.adjusted(right + 0.6, 0, 0, 0));
}

QString eurekaStateWord(const ViewInput& in, const CapServerView& server) {
    if (!server.eureka) return in.shows(Detail::States) ? StageText::tr("DOWN") : ViewText::tr("off", "a server");
    const auto count = static_cast<int>(server.leases.size());
    return in.isPlain() ? ViewText::tr("%1 listed").arg(count) : leasesWord(count);
}

/// Returns what a tooltip or a screen reader says about the server.
QStringList eurekaLinesOf(const ViewInput& in, const CapServerView& server) {
    constexpr int kMostInstances = 8;
    if (!in.isPlain()) return QStringList(eurekaSentence(server)) + leaseLines(server, in.cluster.now, kMostInstances);
    QStringList lines{eurekaStateWord(in, server)};
    for (const CapLeaseView& lease : server.leases) lines << QString::fromStdString(lease.instance);
    return lines.mid(0, 1 + kMostInstances);
}

void drawEurekaCard(Canvas& canvas, const ViewInput& in, const CapServerView& server, const QRectF& card,
                    const CapListings* listings) {
    const QString id = serverWord(server.id, in.cluster.myIds);
    canvas.begin(keyOf("eureka", server.id.value), {HitKind::Eureka, server.id}, card);
    if (canvas.hasWords()) canvas.describe(ViewText::tr("Eureka on %1").arg(id), eurekaLinesOf(in, server).join(u'\n'));
    const bool isShielded = server.eureka && server.selfPreserving && !in.isPlain();
    Tone tone = server.eureka ? canvas.plain() : canvas.crashed();
    if (isShielded) tone = canvas.tinted(Ink::Looking);
    canvas.box(card, tone, isEurekaInFocus(in) && in.isFocus(server.id) ? Edge::Bold : Edge::Normal);
    const bool isTall = card.height() >= 3.4;
    const QRectF head = lineOf(card, 0, isTall ? 2.1 : card.height(), card.width() < 8 ? 0.45 : 0.7);
    Type type{TextSize::Large, FontRole::Strong};
    if (canvas.widthOf(id, type) > head.width()) type.size = TextSize::Body;
    QRectF rest = head.adjusted(canvas.userText(head, id, type) + 0.4, 0.1, 0, 0);
    if ((isShielded || !server.eureka) && rest.width() >= 1) {
        canvas.icon({rest.left() + 0.55, head.center().y()}, 1.1, isShielded ? "shield" : "crash", tone.text);
        rest.setLeft(rest.left() + 1.5);
    }
    const QRectF row = isTall ? lineOf(card, 2, std::min(1.5, card.height() - 2.2), 0.45)
                              : QRectF(rest.left(), card.center().y() - 0.7, card.right() - 0.3 - rest.left(), 1.4);
    const bool isListed = listings && listings->draw(canvas, server.id, row);
    if (isListed && (!isTall || in.isPlain())) return;
    const double used = canvas.text(isTall && !isListed ? lineOf(head, 2, 1.1) : rest,
                                    {eurekaStateWord(in, server), {}}, {TextSize::Small, FontRole::Strong});
    if (used > 0 && isListed) canvas.explainAs("lease");
}

std::size_t drawCapServers(Canvas& canvas, const ViewInput& in, const CapSide& side, const CapColumns& head) {
    const std::vector<QRectF> cards = capGridOf(side.servers.size(), head.zooKeeper, 3.4);
    std::vector<const ServerView*> shown = side.servers;
    std::ranges::stable_partition(shown, [&in](const ServerView* server) { return server->id == in.cluster.leader; });
    sortByNeed(shown, in, [](const ServerView* server) { return ActorId(server->id); });
    shown.resize(cards.size());
    std::ranges::sort(shown, {}, &ServerView::id);
    const CapListings ofZooKeeper(in.cluster.cap, Registry::ZooKeeper), ofEureka(in.cluster.cap, Registry::Eureka);
    // A low card has room for its list or its state, and the list matters only while it is disputed.
    const bool showsEurekaLists =
        in.isPlain() || ofEureka.disagree() || (!cards.empty() && cards.front().height() >= 3.4);
    for (std::size_t i = 0; i < cards.size(); ++i) {
        QRectF forCountdown;
        const auto drawService = [&](const QRectF& room) {
            forCountdown = room;
            if (room.height() < 1 || shown[i]->life != ServerLife::Up || shownCountdown(in, shown[i]->id)) return;
            if (room.height() >= 1.2 && (ofZooKeeper.disagree() || isSmallCapLesson(in)) &&
                ofZooKeeper.draw(canvas, shown[i]->id, lineOf(room, 0, std::min(1.4, room.height()))))
                return;
            canvas.text(lineOf(room, 0, 1.1),
                        {shown[i]->serving ? ViewText::tr("serving") : ViewText::tr("not serving"), {}},
                        {TextSize::Small});
        };
        // A card that is both slim and low needs a lower head, or its state would have no line.
        const bool isSmall = cards[i].width() < 9 && cards[i].height() >= 2.55 && cards[i].height() < 3.4;
        drawServerCard(canvas, isEurekaInFocus(in) ? withoutCapFocus(in) : in, *shown[i], cards[i], drawService,
                       isSmall ? 2.2 : 0);
        drawCountdownOn(canvas, in, shown[i]->id, cards[i], forCountdown);
        if (const CapServerView* eureka = eurekaAt(in.cluster.cap, shown[i]->id); eureka && in.shows(Detail::Eureka))
            drawEurekaCard(canvas, in, *eureka, cards[i].translated(head.rival.left() - head.zooKeeper.left(), 0),
                           showsEurekaLists ? &ofEureka : nullptr);
    }
    return cards.size();
}

/// Empty while nothing is wrong with it.
QString capTroubleWord(const CapClient& cap, const QRectF& card) {
    const ClientView& client = *cap.process;
    if (!client.alive && client.closes) return ViewText::tr("closed");
    if (!client.alive) return card.width() >= 11 ? ViewText::tr("crashed") : ViewText::tr("down");
    if (client.frozen) return StageText::tr("frozen");
    if (client.cut) return ViewText::tr("cut off");
    if (cap.service->provides.empty() && !cap.service->addresses.empty()) return ViewText::tr("stopped");
    if (!client.expired) return {};
    return card.width() >= 11 ? StageText::tr("session expired") : ViewText::tr("expired");
}

void drawCapClient(Canvas& canvas, const ViewInput& in, const CapClient& client, const QRectF& card) {
    const std::vector<std::string>& addresses = client.service->addresses;
    const QString address = addresses.empty() ? QString() : QString::fromStdString(addresses.front());
    const QString trouble = capTroubleWord(client, card);
    const bool isTall = card.height() >= 3.4;
    const QString place =
        client.service->at ? ViewText::tr("at %1").arg(serverWord(client.service->at, in.cluster.myIds)) : QString();
    const QString usual = isTall || address.isEmpty() ? place : address;
    const auto drawRole = [&](const QRectF& room) {
        if (!isTall) return;
        // In a lesson, the line leaves room for the halo of an invited power button.
        const QRectF line =
            lineOf(room, in.isPlain() && room.height() > 1.45 ? 0.45 : 0, 1.1).adjusted(-0.2, 0, 0.4, 0);
        const SimTime every = client.service->every;
        const QString asks = ViewText::tr("asks every %1 s").arg(static_cast<double>(every.us) / 1e6);
        const QString role = ViewText::tr("consumer");
        if (in.isPlain() && !address.isEmpty() &&
            canvas.text(line, {ViewText::tr("provider at %1").arg(address), {}}, {TextSize::Small}) > 0)
            return;
        if (!address.isEmpty()) canvas.userText(line, address, {TextSize::Small, FontRole::MonoStrong});
        else canvas.text(line, {every.us > 0 ? asks : role, role, {}}, {TextSize::Small});
    };
    drawClientCard(canvas, hasCapAnswerInFocus(in, client) ? withoutCapFocus(in) : in, *client.process, card,
                   trouble.isEmpty() ? usual : trouble, drawRole);
    drawCountdownOn(canvas, in, client.process->id, card,
                    card.adjusted(0.5, card.height() < 4.4 ? 3.3 : 3.7, -0.5, -0.2));
}

void drawCapConsumer(Canvas& canvas, const ViewInput& in, const CapClient& client, const QRectF& row) {
    CapColumns columns = capColumnsOf(in, row);
    const double inset = std::max(0.0, (columns.clients.width() - 12) / 2);
    const QRectF card = columns.clients.adjusted(inset, 0, -inset, 0);
    drawCapClient(canvas, in, client, card);
    if (client.hasCopyRow) {
        columns.zooKeeper.setHeight((row.height() - kCapGap) / 2);
        drawCapAnswer(canvas, in, client, Registry::ZooKeeperCache,
                      columns.zooKeeper.translated(0, columns.zooKeeper.height() + kCapGap), card.left());
    }
    drawCapAnswer(canvas, in, client, Registry::ZooKeeper, columns.zooKeeper, card.left());
    if (in.shows(Detail::Eureka))
        drawCapAnswer(canvas, in, client, capRivalOf(in.cluster.cap), columns.rival, card.right());
}

}  // namespace

CapDrawn drawCapBand(Canvas& canvas, const ViewInput& in, const CapBand& band) {
    const CapSide& side = *band.side;
    const CapColumns head = capColumnsOf(in, band.head);
    drawCapFrame(canvas, in, band);
    const std::size_t servers = drawCapServers(canvas, in, side, head);
    const std::vector<QRectF> cards = capGridOf(side.providers.size(), head.clients, 6);
    for (std::size_t i = 0; i < cards.size(); ++i) drawCapClient(canvas, in, side.providers[i], cards[i]);
    for (std::size_t i = 0; i < band.consumers.size(); ++i)
        drawCapConsumer(canvas, in, side.consumers[i], band.consumers[i]);
    return {servers, cards.size() + band.consumers.size()};
}

QString selfPreservationWord(const CapView& cap, const std::vector<const ServerView*>& servers) {
    int up = 0, on = 0;
    for (const ServerView* server : servers) {
        const CapServerView* eureka = eurekaAt(cap, server->id);
        if (!eureka || !eureka->eureka) continue;
        ++up;
        on += eureka->selfPreserving ? 1 : 0;
    }
    if (on == 0) return up == 0 ? QString() : ViewText::tr("self-preservation: off");
    return on == up ? ViewText::tr("self-preservation: on")
                    : ViewText::tr("self-preservation on: %1 of %2").arg(on).arg(up);
}

}  // namespace zab
