// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/parts.h"

#include "engine/core/base/split.h"
#include "engine/simulator/lab/log_entry.h"
#include "engine/simulator/world/command.h"
#include "engine/zookeeper/wire/codes.h"
#include "ui/views/kit/client_words.h"
#include "ui/views/kit/plain_words.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/standalone.h"

#include "engine/simulator/lab/client_handle.h"
#include "ui/views/kit/followed_write.h"

namespace zab {
namespace {

constexpr double kCardMargin = 0.7;

double usualHeadHeight(const QRectF& card) {
    if (card.height() < 3.4) return card.height();
    return card.height() < 4.4 ? 2.1 : 2.5;
}

/// The first line of a card, without the room of its power button.
QRectF headOf(const QRectF& card, bool hasPower, double height) {
    const QRectF head = lineOf(card, 0, height, card.width() < 11.5 ? 0.45 : kCardMargin);
    return hasPower ? head.adjusted(0, 0, -2 * kButtonRadius, 0) : head;
}

double powerRadiusOn(const QRectF& card) { return std::min(kButtonRadius, card.height() / 2 - 0.12); }

/// Under a low first line, the button is beside both lines.
QPointF powerCenterOf(const QRectF& card, const QRectF& head) {
    const bool isBesideAll = head.height() < 1.8 || head.height() == card.height();
    return {card.right() - powerRadiusOn(card) - 0.35, isBesideAll ? card.center().y() : head.center().y() + 0.1};
}

QRectF roomBelow(const QRectF& card, double top) {
    return {card.left() + kCardMargin, top, card.width() - 2 * kCardMargin, std::max(0.0, card.bottom() - 0.4 - top)};
}

/// For a card with no room for the word. A leader or a frozen server always has its icon, and a follower has none.
const char* stateIconOf(const ServerView& server) {
    if (server.known.state == Certainty::Unknown || (server.life == ServerLife::Up && !server.known.hasRole))
        return nullptr;
    if (server.life != ServerLife::Up) return server.life == ServerLife::Frozen ? nullptr : "crash";
    if (server.state == ServerState::Looking) return "vote";
    return server.state == ServerState::Observing ? "inspect" : nullptr;
}

/// The id in the largest size that fits.
double drawId(Canvas& canvas, const QRectF& head, const QString& id) {
    Type type{TextSize::Large, FontRole::Strong};
    if (head.height() < 1.8 || canvas.widthOf(id, type) > head.width()) type.size = TextSize::Body;
    return canvas.userText(head, id, type);
}

}  // namespace

QRectF lineOf(const QRectF& area, double top, double height, double margin) {
    return {area.left() + margin, area.top() + top, area.width() - 2 * margin, height};
}

Type softType(const Canvas& canvas, TextSize size, Qt::Alignment align) {
    return {size, FontRole::Body, align, canvas.color(Ink::TextSoft)};
}

Tone toneOf(const Canvas& canvas, const ServerView& server) {
    const bool hasNoRole = server.life == ServerLife::Up && !server.known.hasRole;
    if (server.known.state == Certainty::Unknown || hasNoRole) return canvas.plain();
    if (!server.member && server.life != ServerLife::Frozen) return canvas.plain();
    if (server.life != ServerLife::Up) return server.life == ServerLife::Frozen ? canvas.frozen() : canvas.crashed();
    return canvas.tinted(isStandalone(server) ? Ink::Following : Theme::serverInk(server.life, server.state));
}

Tone toneOf(const Canvas& canvas, const ClientView& client) {
    if (!client.alive) return canvas.crashed();
    if (client.frozen) return canvas.frozen();
    if (client.expired || client.cut) return canvas.tinted(Ink::Down);
    return {canvas.color(Ink::Client), canvas.color(Ink::OnClient), canvas.color(Ink::Text)};
}

Tone toneOf(const Canvas& canvas, MessageType type) {
    const Ink ink = Theme::packetInk(type);
    Tone tone = canvas.solid(ink, Theme::textInkOn(ink));
    if (ink == Ink::Client || ink == Ink::Ping) tone.edge = tone.text;
    return tone;
}

Tone toneOf(const Canvas& canvas, const ViewInput& in, const PacketView& packet) {
    if (isOfOtherWrite(in, packet))
        return {canvas.color(Ink::LineStrong), canvas.color(Ink::LineStrong), canvas.color(Ink::Text)};
    if (isRefusal(in, packet)) return canvas.solid(Ink::Down, Ink::OnDown);
    if (packet.type == MessageType::ClientReply)
        return {canvas.color(Ink::Surface), canvas.color(Ink::OnClient), canvas.color(Ink::OnClient)};
    if (packet.type == MessageType::ClientRequest || packet.type == MessageType::Request)
        return canvas.solid(Ink::OnClient, Ink::Surface);
    if (packet.type != MessageType::Proposal && !isOfFollowedWrite(in, packet)) return toneOf(canvas, packet.type);
    return toneOf(canvas, EntryState::Committed, entryInk(in, packet.zxid));
}

QString serverSentence(const ViewInput& in, const ServerView& server) {
    if (!in.shows(Detail::Zxids)) return shownStateWord(in, server);
    return in.cluster.isReal() ? stateWord(server) : serverStateSentence(server, in.cluster.myIds);
}

QString writeWord(const LogCell& entry) {
    if (!entry.isDescribed) return {};
    if (entry.op == OpCode::CreateSession) return ViewText::tr("new session");
    if (entry.op == OpCode::CloseSession) return ViewText::tr("close session");
    if (entry.op == OpCode::None || entry.op == OpCode::Error) return ViewText::tr("refused write");
    return callWords(opName(entry.op), entry.path);
}

bool drawHeading(Canvas& canvas, const QRectF& line, const QString& title, const QString& remark, const char* term) {
    canvas.begin({});
    Type type{TextSize::Large, FontRole::Strong};
    if (canvas.widthOf(title, type) > line.width()) type.size = TextSize::Body;
    const double used = canvas.text(line, {title}, type);
    if (term) canvas.explainAs(term);
    return canvas.text(line.adjusted(used + 0.8, 0.15, 0, 0), {remark, {}}, softType(canvas, TextSize::Body)) > 0;
}

// --- Servers and clients ---------------------------------------------------------------------------------------------

void drawPowerButton(Canvas& canvas, const HitTarget& target, QPointF center, double radius, bool isOn,
                     const QString& name) {
    canvas.begin(keyOf("power", target.server.value, target.client.value), target,
                 {center - QPointF(radius, radius), QSizeF(2, 2) * radius});
    canvas.describe(name);
    const Tone tone = isOn ? canvas.plain() : canvas.solid(Ink::Text, Ink::Surface);
    canvas.circle(center, radius, tone, Edge::Thin);
    canvas.icon(center, 1.3 * radius, "power", tone.text);
}

Command powerOffOf(const ServerView& server) {
    CrashServer crash = powerOff(server.id);
    crash.dropsAcks = server.state == ServerState::Following || server.state == ServerState::Observing;
    return crash;
}

void drawServerCard(Canvas& canvas, const ViewInput& in, const ServerView& server, const QRectF& card,
                    const CardContent& drawContent, double headHeight) {
    const bool hasPower = in.options.powerButtons && card.width() >= 4.6 && card.height() >= 1.2;
    const QString id = serverWord(server.id, in.cluster.myIds), state = shownStateWord(in, server);
    canvas.begin(keys::card(server.id), {HitKind::Server, server.id}, card);
    if (canvas.hasWords()) canvas.describe(ViewText::tr("Server %1").arg(id), serverSentence(in, server));
    const Edge edge = in.isFocus(server.id) ? Edge::Bold : Edge::Normal;
    const bool hidesRole = !in.shows(Detail::Roles) && server.life == ServerLife::Up;
    canvas.box(card, hidesRole ? canvas.tinted(Ink::Following) : toneOf(canvas, server),
               server.known.state == Certainty::Logged ? edge : Edge::Dashed);
    if (in.isFocus(server.id)) canvas.focus();
    // A slim card splits its head, so that the state has a line of its own.
    const bool isSlim = card.width() < 9 && headHeight >= 2 && card.height() > headHeight;
    QRectF head = headOf(card, hasPower, headHeight > 0 ? headHeight : usualHeadHeight(card));
    double top = head.bottom();
    if (isSlim) head.setHeight(headHeight - 0.9);
    QRectF rest = head.adjusted(drawId(canvas, head, server.known.hasId ? id : doubtedWord(id)) + 0.4, 0.1, 0, 0);
    const bool isFrozen = server.life == ServerLife::Frozen;
    const bool hasCrown =
        isRunning(server) && server.state == ServerState::Leading && !hidesRole && !isStandalone(server);
    if ((isFrozen || hasCrown) && rest.width() >= 1.2) {
        canvas.icon({rest.left() + 0.6, head.center().y()}, std::min(1.3, head.height() - 0.3),
                    isFrozen ? "freeze" : "crown", isFrozen ? canvas.frozen().edge : canvas.color(Ink::LeadingText));
        rest.setLeft(rest.left() + 1.6);
    }
    const Type stateType{TextSize::Small, FontRole::Strong};
    if (isSlim) rest = lineOf(card, head.height() - 0.12, 1, head.left() - card.left());
    const bool isNarrow =
        in.shows(Detail::States) && canvas.widthOf(QStringLiteral("FOLLOWING"), stateType) + 2.2 > head.width();
    if (isNarrow && card.height() >= 3.4 && headHeight == 0) {
        rest = lineOf(card, top - card.top() - 0.1, 1.1, head.left() - card.left());
        top = rest.bottom() + 0.2;
    }
    const char* sign = stateIconOf(server);
    // FOLLOWING is the longest state, and has no icon to take its place.
    const bool follows = state == QLatin1String("FOLLOWING");
    if (canvas.text(rest, {state, follows ? ViewText::tr("follower") : QString(), {}}, stateType) == 0 && sign &&
        rest.width() >= 1)
        canvas.icon({rest.left() + 0.55, rest.center().y()}, 1.1, sign, canvas.color(Ink::Text));
    if (drawContent) drawContent(roomBelow(card, top));
    if (!hasPower) return;
    const bool isOn = isRunning(server);
    const QPointF center = isSlim ? card.topRight() + QPointF(-0.6, head.height() - 0.8) : powerCenterOf(card, head);
    drawPowerButton(canvas, {HitKind::Power, server.id}, center, isSlim ? 0.7 : powerRadiusOn(card), isOn,
                    (isOn ? ViewText::tr("Crash %1") : ViewText::tr("Restart %1")).arg(id));
    canvas.onClick(isOn ? powerOffOf(server) : Command(StartServers{{server.id}}));
}

void drawClientCard(Canvas& canvas, const ViewInput& in, const ClientView& client, const QRectF& card,
                    const QString& state, const CardContent& drawContent) {
    const bool hasPower =
        in.options.powerButtons && card.width() >= 6 && card.height() >= 1.6 && !isRealClient(client.id);
    const QString id = clientWord(client.id);
    canvas.begin(keys::card(client.id), {.kind = HitKind::Client, .client = client.id}, card);
    if (canvas.hasWords())
        canvas.describe(ViewText::tr("Client %1").arg(id), clientStateSentence(client, in.cluster.myIds));
    canvas.box(card, toneOf(canvas, client), in.isFocus(client.id) ? Edge::Bold : Edge::Normal);
    const QRectF head = headOf(card, hasPower, usualHeadHeight(card));
    const double used = drawId(canvas, head, id);
    canvas.text(head.adjusted(used + 0.5, 0.1, 0, 0), {state, {}}, {TextSize::Small, FontRole::Strong});
    if (drawContent) drawContent(roomBelow(card, head.bottom()));
    if (hasPower) drawClientPower(canvas, client, powerCenterOf(card, head), powerRadiusOn(card));
}

void drawClientPower(Canvas& canvas, const ClientView& client, QPointF center, double radius) {
    const bool isOn = isHandleAlive(client);
    drawPowerButton(canvas, {.kind = HitKind::Power, .client = client.id}, center, radius, isOn,
                    (isOn ? ViewText::tr("Crash %1") : ViewText::tr("Restart %1")).arg(clientWord(client.id)));
    canvas.onClick(isOn ? Command(CrashClient{client.id}) : Command(ConnectClient{client.id, {}, {}}));
}

void drawButton(Canvas& canvas, const ViewInput& in, const QRectF& rect, const QString& key, const QString& label,
                Command command, bool isMain) {
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    const bool isInvited = in.options.powerButtons && in.options.invited && *in.options.invited == command;
    if (!(in.hasButtons() || isInvited) || canvas.widthOf(label, type) > rect.width() - 0.2) return;
    canvas.begin(key, {.kind = HitKind::Button, .path = key.toStdString()}, rect);
    canvas.describe(label);
    canvas.onClick(std::move(command));
    canvas.box(rect, isMain ? canvas.solid(Ink::Text, Ink::Surface) : canvas.plain(), Edge::Thin, 0.45);
    canvas.text(rect, {label}, type);
}

double drawMenuButton(Canvas& canvas, const ViewInput& in, const QRectF& line, const char* name, const QString& label) {
    const Type type{TextSize::Small, FontRole::Strong};
    const double width = canvas.widthOf(label, type) + 2.3;
    if (!in.hasButtons() || in.options.attempt || in.cluster.isReal() || width > line.width()) return 0;
    const QRectF button = line.adjusted(line.width() - width, 0, 0, 0);
    canvas.begin(QLatin1String(name), {.kind = HitKind::Menu, .path = name}, button);
    canvas.describe(label);
    canvas.box(button, canvas.plain(), Edge::Thin, 0.45);
    canvas.text(button.adjusted(0.55, 0, 0, 0), {label}, type);
    canvas.icon({button.right() - 0.95, button.center().y()}, 1, "chevron-down", canvas.color(Ink::Text));
    return width + 0.5;
}

// --- Links and messages ----------------------------------------------------------------------------------------------

const LinkView* linkBetween(const ClusterView& cluster, ServerId a, ServerId b) {
    const auto found = std::ranges::find_if(
        cluster.links, [&](const LinkView& link) { return link.a == std::min(a, b) && link.b == std::max(a, b); });
    return found == cluster.links.end() ? nullptr : &*found;
}

void beginLink(Canvas& canvas, const LinkView& link, const QPolygonF& path, const MyIds& ids) {
    canvas.begin(keyOf("link", link.a.value, link.b.value), {HitKind::Link, link.a, link.b});
    canvas.follows(path);
    if (canvas.hasWords())
        canvas.describe(ViewText::tr("Link between %1 and %2").arg(serverWord(link.a, ids), serverWord(link.b, ids)),
                        linkStateSentence(link, ids));
}

void drawScissors(Canvas& canvas, const ViewInput& in, const LinkView& link, QPointF center) {
    const bool isCut = link.cutAB || link.cutBA;
    const HitTarget target{HitKind::Scissors, link.a, link.b}, &hovered = in.options.hovered;
    const bool isPointedAt = hovered == target || hovered == HitTarget{HitKind::Link, link.a, link.b};
    const auto* invited = std::get_if<CutLink>(in.options.invited.get());
    const bool isInvited = invited && (*invited == CutLink{link.a, link.b} || *invited == CutLink{link.b, link.a});
    if (!isCut && !(in.options.powerButtons && (isPointedAt || isInvited))) return;
    canvas.begin(keyOf("scissors", link.a.value, link.b.value), target,
                 {center - QPointF(1, 1) * kButtonRadius, QSizeF(2, 2) * kButtonRadius});
    canvas.describe(
        (isCut ? ViewText::tr("Heal the link between %1 and %2") : ViewText::tr("Cut the link between %1 and %2"))
            .arg(serverWord(link.a, in.cluster.myIds), serverWord(link.b, in.cluster.myIds)));
    canvas.onClick(isCut ? Command(HealLink{link.a, link.b}) : Command(CutLink{link.a, link.b}));
    Tone tone = canvas.plain();
    if (isCut) tone.edge = tone.text = canvas.color(Ink::DownText);
    canvas.circle(center, kButtonRadius, tone);
    canvas.icon(center, 1.1, "scissors", tone.text);
}

double shareOfWay(const PacketView& packet, SimTime now) {
    if (packet.held || packet.due <= packet.departs) return 0;
    return std::clamp(
        static_cast<double>((now - packet.departs).us) / static_cast<double>((packet.due - packet.departs).us), 0.0,
        1.0);
}

double shareOfLane(const PacketView& packet, SimTime now, double last) {
    constexpr double kFirst = 0.3;
    return kFirst + (last - kFirst) * shareOfWay(packet, now);
}

void beginMessage(Canvas& canvas, const ViewInput& in, const PacketView& packet, const QRectF& bounds) {
    canvas.begin(keyOf("message", static_cast<std::int64_t>(packet.sequence)),
                 {.kind = HitKind::Packet, .sequence = packet.sequence, .event = packet.event}, bounds);
    if (canvas.hasWords())
        canvas.describe(packetName(packet, in.cluster.myIds), packetState(packet, in.cluster.now, in.cluster.myIds));
}

bool isPing(const PacketView& packet) {
    return packet.type == MessageType::Ping || packet.type == MessageType::ClientPing || packet.xid == kPingXid;
}

// --- Log entries -----------------------------------------------------------------------------------------------------

EntryState entryStateOf(const LogCell& entry, const ServerView& server, const ClusterView& cluster) {
    if (entry.doomed) return EntryState::Doomed;
    // A follower can apply an entry before its own disk has it, so `look` does not tell.
    if (entry.look < LogLook::Fsynced || entry.zxid > server.lastSynced) return EntryState::NotOnDisk;
    // A real server does not tell of each commit that it learns of.
    const bool knows = cluster.isReal() || entry.look >= LogLook::Committed || entry.zxid <= server.lastCommitted;
    if (entry.committed) return knows ? EntryState::Committed : EntryState::OnDisk;
    return entry.isDescribed || entry.neverCommits ? EntryState::NotCommitted : EntryState::Unsure;
}

QString entryStateWord(EntryState state) {
    switch (state) {
        case EntryState::Committed: return ViewText::tr("committed");
        case EntryState::NotCommitted: return ViewText::tr("not committed");
        case EntryState::Unsure: return ViewText::tr("may be committed");
        case EntryState::NotOnDisk: return ViewText::tr("not on disk yet");
        case EntryState::Doomed: return ViewText::tr("will be removed");
        case EntryState::Settled: return ViewText::tr("older, on every server");
        case EntryState::OnDisk: return ViewText::tr("on disk");
    }
    return {};
}

bool isLeftOutOfSnapshot(const ClusterView& cluster, Zxid snapshot, Zxid zxid) {
    if (cluster.isReal() || zxid.epoch() >= snapshot.epoch()) return false;
    return zxid > cluster.committed || std::ranges::any_of(cluster.servers, [zxid](const ServerView& server) {
               const LogCell* entry = entryAt(server.log, zxid);
               return entry && !entry->committed;
           });
}

// Green, amber and vermilion are left out, because they mean leader, warning and error.
Ink epochInk(Epoch epoch) {
    constexpr std::array kInks{Ink::Observing, Ink::LogCell, Ink::Sync};
    return kInks.at(static_cast<std::size_t>(epoch) % kInks.size());
}

Ink entryInk(const ViewInput& in, Zxid zxid) {
    return in.shows(Detail::Epochs) ? epochInk(zxid.epoch()) : Ink::LogCell;
}

Ink entryInk(const ViewInput& in, const LogCell& entry) {
    return isRefusedWrite(entry) ? Ink::Down : entryInk(in, entry.zxid);
}

Tone toneOf(const Canvas& canvas, EntryState state, Ink ink) {
    if (state == EntryState::Settled) return canvas.solid(Ink::Track, Ink::Text);
    if (state == EntryState::Committed && ink == Ink::Sync) {  // Small black letters are hard to read on this purple.
        const QColor darker = canvas.color(ink).darker(120);
        return {darker, darker, Qt::white};
    }
    if (state == EntryState::Committed) return canvas.solid(ink, Theme::textInkOn(ink));
    Tone tone = canvas.tinted(state == EntryState::Doomed ? Ink::Down : ink);
    if (state == EntryState::NotOnDisk) tone.fill = canvas.color(Ink::Surface);
    tone.isDashed = state == EntryState::NotOnDisk || state == EntryState::Unsure;
    return tone;
}

void describeLogEntry(Canvas& canvas, const ViewInput& in, ServerId server, Zxid zxid, QStringList lines) {
    const QString name = shownWriteName(in, zxid);
    if (in.shows(Detail::Zxids))
        lines << ViewText::tr("ZooKeeper prints %1 as %2.").arg(name, QString::fromStdString(hexLiteral(zxid.value)));
    canvas.describe(ViewText::tr("%1 in %2's log").arg(name, serverWord(server, in.cluster.myIds)),
                    lines.join(QLatin1Char('\n')));
}

void drawLogEntry(Canvas& canvas, const ViewInput& in, ServerId server, const LogCell& entry, const QRectF& cell) {
    const QString name = shownWriteName(in, entry.zxid);
    canvas.begin(keys::entry(server, entry.zxid), {.kind = HitKind::LogCell, .server = server, .zxid = entry.zxid},
                 cell);
    if (canvas.hasWords())
        describeLogEntry(canvas, in, server, entry.zxid, {writeWord(entry), logLookWord(entry.look)});
    const EntryState state = entryStateOf(entry, *in.server(server), in.cluster);
    // A plain picture has no legend, so it says in words that an entry is not on disk yet.
    const bool isSaving = state == EntryState::NotOnDisk, hasWord = in.isPlain() && cell.height() >= 2.4;
    canvas.box(cell, toneOf(canvas, state, entryInk(in, entry)), Edge::Thin, 0.35);
    const double half = cell.height() / 2;
    canvas.userText(hasWord && isSaving ? lineOf(cell, 0.15, half) : cell, name,
                    {TextSize::Body, FontRole::MonoStrong, Qt::AlignHCenter});
    if (hasWord && isSaving)
        canvas.text(lineOf(cell, half, half - 0.1), {ViewText::tr("saving"), {}},
                    {TextSize::Small, FontRole::Body, Qt::AlignHCenter});
}

double drawLogLegend(Canvas& canvas, const ViewInput& in, const QRectF& line, std::vector<EntryState> states) {
    std::optional<Zxid> newest;  // A standalone server writes in epoch 0.
    std::vector<EntryState> seen{EntryState::Settled};
    for (const ServerView& server : in.cluster.servers)
        for (const LogCell& entry : server.log) {
            const EntryState own = entryStateOf(entry, server, in.cluster);
            const EntryState state = own == EntryState::NotCommitted && !in.cluster.isReal() ? EntryState::OnDisk : own;
            const bool isNewer = !newest || entry.zxid.epoch() > newest->epoch();
            const bool isUnseen = std::ranges::count(seen, state) == 0;
            if (!(isNewer || isUnseen) ||
                !canvas.has({.kind = HitKind::LogCell, .server = server.id, .zxid = entry.zxid}))
                continue;
            if (isNewer) newest = entry.zxid;
            if (isUnseen) seen.push_back(state);
        }
    const Ink ink = entryInk(in, newest.value_or(Zxid::make(1, 0)));
    const Type type = softType(canvas);
    const auto wordOf = [&in](EntryState state) {
        const bool isOfKnowledge = state == EntryState::Committed && !in.cluster.isReal();
        return isOfKnowledge ? ViewText::tr("knows of the commit") : entryStateWord(state);
    };
    double width = -1;
    for (const EntryState state : states) width += canvas.widthOf(wordOf(state), type) + 2.4;
    while (!states.empty() && width > line.width()) {
        const auto isUnseen = [&seen](EntryState state) { return std::ranges::count(seen, state) == 0; };
        auto dropped = std::ranges::find_if(states, isUnseen);
        if (dropped == states.end()) --dropped;
        width -= canvas.widthOf(wordOf(*dropped), type) + 2.4;
        states.erase(dropped);
    }
    canvas.begin({});
    double x = line.right() - width;
    for (const EntryState state : states) {
        canvas.box({x, line.center().y() - 0.5, 1, 1}, toneOf(canvas, state, ink), Edge::Normal, 0.2);
        x += canvas.text({x + 1.4, line.top(), width, line.height()}, {wordOf(state)}, type) + 2.4;
    }
    return std::max(0.0, width);
}

}  // namespace zab
