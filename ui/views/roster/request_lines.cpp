// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/roster/request_lines.h"

#include "engine/simulator/lab/log_entry.h"
#include "engine/simulator/trace/event_fields.h"
#include "ui/views/kit/client_words.h"
#include "ui/views/kit/countdown.h"
#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/verdict_words.h"

#include <QRegularExpression>

namespace zab {
namespace {

/// How far a client's newest request has come.
struct RequestWay {
    std::int64_t xid = 0;
    const Request* request = nullptr;  ///< if a command has made it
    SessionId session = {};
    ServerId server = {}, leader = {};  ///< that it was sent to, and forwarded to
    Zxid zxid = {};
    std::vector<Zxid> overtakers = {};  ///< These writes were proposed while the request was on its way.
    bool wasRead = false;
};

void followRequest(RequestWay& way, ClientId client, const Event& e) {
    const auto isThis = [&] { return fields::Call{e}.xid() == way.xid; };
    const bool isOfClient = e.actor == ActorId(client) || e.peer == ActorId(client);
    if (e.kind == EventKind::PacketSent && isOfClient && e.message == MessageType::ClientRequest) {
        if (fields::Packet{e}.xid() == way.xid) way.server = e.peer.server();
    } else if (e.kind == EventKind::RequestReceived && isOfClient && isThis()) {
        way.session = fields::Call{e}.session();
    } else if (e.kind == EventKind::RequestForwarded && isThis() && fields::Call{e}.session() == way.session) {
        way.leader = e.peer.server();
    } else if (e.kind == EventKind::ProposalMade) {
        const fields::Proposal proposal{{e}};
        if (proposal.session() == way.session && proposal.xid() == way.xid) way.zxid = proposal.zxid();
        else way.overtakers.push_back(proposal.zxid());
    } else if (e.kind == EventKind::ReplySent && isOfClient && isThis()) {
        way.wasRead = !way.leader && !isWrite(fields::Call{e}.op());
    }
}

RequestWay requestWayOf(const ViewInput& in, ClientId client) {
    const Event* made =
        in.trace.newest({.kinds = {EventKind::ClientRequest}, .actor = client, .from = in.oldestEvent()},
                        [](const Event& e) { return fields::Call{e}.xid() > 0; });
    if (!made) return {};
    RequestWay way{fields::Call{*made}.xid()};
    const Event* cause = in.trace.find(made->cause);
    if (const auto* call = cause ? std::get_if<ClientCall>(in.trace.command(*cause)) : nullptr)
        way.request = &call->request;
    for (EventId id = made->id + 1; id < in.trace.size() && !way.wasRead && way.zxid == Zxid(); ++id)
        followRequest(way, client, in.trace.at(id));
    return way;
}

/// In full and in brief.
std::pair<QString, QString> requestWayWords(const RequestWay& way, const MyIds& ids) {
    if (!way.server) return {};
    const QString server = serverWord(way.server, ids), leader = serverWord(way.leader, ids), zxid = zxidWord(way.zxid);
    const QString sent = ViewText::tr("sent to %1").arg(server);
    if (way.wasRead)
        return {ViewText::tr("local read: %1 answered from its own tree").arg(server), ViewText::tr("local read")};
    if (way.zxid == Zxid())
        return {way.leader ? ViewText::tr("sent to %1 and forwarded to %2").arg(server, leader) : sent, sent};
    return {way.leader ? ViewText::tr("sent to %1, forwarded to %2, and numbered %3").arg(server, leader, zxid)
                       : ViewText::tr("sent to %1 and numbered %2").arg(server, zxid),
            ViewText::tr("zxid %1").arg(zxid)};
}

/// In a race, the leader refuses a write because another one has changed its znode first.
QString lostRaceWords(const ViewInput& in, const RequestWay& way) {
    const ServerView* leader = in.server(way.leader ? way.leader : way.server);
    if (!leader || !way.request || !isRefusedWrite(*leader, way.zxid)) return {};
    for (const Zxid zxid : way.overtakers)
        if (const LogCell* entry = entryAt(leader->log, zxid);
            entry && !isRefusedWrite(*entry) && entry->path == way.request->path())
            return ViewText::tr("refused: %1 came first").arg(zxidWord(zxid));
    return {};
}

/// The next packet to arrive at either end of its connection; nullptr if there is none.
const PacketView* nextPacketOf(const ViewInput& in, const ClientView& client) {
    const PacketView* next = nullptr;
    for (const PacketView& packet : in.cluster.packets) {
        const bool isOwn = packet.from == ActorId(client.id) || packet.to == ActorId(client.id);
        const bool hasServer = packet.from.isServer() || packet.to.isServer();
        if (isOwn && hasServer && isShownPacket(in, packet) && (!next || packet.due < next->due)) next = &packet;
    }
    return next;
}

QString wordsWithServer(const ViewInput& in, const PacketView& packet) {
    const MyIds& ids = in.cluster.myIds;
    const QString name = shownPacketWords(in, packet);
    const bool isToServer = packet.to.isServer();
    const QString server = serverWord((isToServer ? packet.to : packet.from).server(), ids);
    if (!isToServer && packet.type == MessageType::Disconnect) return ViewText::tr("close from %1").arg(server);
    const QString form = isToServer ? ViewText::tr("%1 to %2") : ViewText::tr("%1 in flight from %2");
    // A Chinese name takes no space before it. Any other must not be capitalized like the start of a sentence.
    const bool isChinese = !name.isEmpty() && name.front().script() == QChar::Script_Han;
    return isChinese ? sentenceWith(form, {name, server}) : form.arg(name, server);
}

/// The version that a conditional write has met or made. It is empty if a later write has changed that.
QString actualVersionWords(const ViewInput& in, const ClientView& client, const RequestWay& way) {
    const ServerView* server = way.request && expectedVersion(*way.request) >= 0 ? in.server(way.server) : nullptr;
    const Znode* znode = server && client.outstanding == 0 ? server->tree.find(way.request->path()) : nullptr;
    if (!znode || znode->mzxid > way.zxid) return {};
    if (client.answer.error == ErrorCode::BadVersion) return ViewText::tr("version was %1").arg(znode->version);
    return client.answer.error == ErrorCode::Ok ? ViewText::tr("now version %1").arg(znode->version) : QString();
}

/// In English, the words are a command that works in zkCli.
QString plainWriteWords(const Request& write) {
    if (write.op() != OpCode::SetData && !isCreate(write.op())) return requestWords(write);
    const QString quoted = quotedData(write.data(), 10);
    const QString form = isCreate(write.op()) ? ViewText::tr("create %1 %2") : ViewText::tr("set %1 %2");
    return form.arg(shortPathWord(write.path()), quoted.contains(u' ') ? quoted : quoted.chopped(1).mid(1));
}

/// A phrase such as "lists /a" must not look as if it could be typed. Commands, calls and znodes' names are code.
FontRole fontOfCall(const LastCall& last) {
    static const QRegularExpression code(QStringLiteral(R"(^((create|delete|get|set|sync) /|\w+(\(|$)))"));
    return last.isOfRecipe || last.call.contains(code) ? FontRole::MonoStrong : FontRole::Strong;
}

/// Returns the width of the words, with a gap after each part.
double drawCallAndOutcome(Canvas& canvas, const ViewInput& in, const ClientView& client, const QRectF& line,
                          bool isReplyInFlight) {
    LastCall last = lastCallOf(in, client);
    if (last.outcome.isEmpty()) return 0;
    const bool isSingle = !last.isOfRecipe && !client.loading && client.outstanding <= 1;
    const RequestWay way = isSingle ? requestWayOf(in, client.id) : RequestWay();
    if (client.outstanding > 1 && last.isOpen)
        last.outcome = ViewText::tr("%n calls waiting", nullptr, client.outstanding);
    else if (last.isOpen && isReplyInFlight) last.outcome.clear();  // The words of that reply follow.
    last.outcome = joinedByDot(last.outcome, actualVersionWords(in, client, way));
    const TextSize size = line.width() >= 36 ? TextSize::Body : TextSize::Small;
    Type outcome{size, FontRole::Strong};
    if (last.hasFailed) outcome.color = canvas.color(Ink::DownText);
    const Type mono{size, FontRole::MonoStrong};
    const double forCall = std::max(line.width() * 0.4, line.width() - canvas.widthOf(last.outcome, outcome) - 1);
    if (way.request && !in.shows(Detail::Calls) && !way.request->data().empty())
        last.call = plainWriteWords(*way.request);
    else if (way.request && in.shows(Detail::Calls) && canvas.widthOf(requestWords(*way.request), mono) <= forCall)
        last.call = requestWords(*way.request);
    const Type ofCall{size, fontOfCall(last)};
    const double call = std::min(forCall, canvas.widthOf(last.call, ofCall) + 0.1);
    QRectF words = line;
    words.setWidth(std::min(line.width(), call + 1 + canvas.widthOf(last.outcome, outcome) + 0.1));

    canvas.begin(keyOf("answer", client.id.value), {.kind = HitKind::Answer, .client = client.id}, words);
    canvas.describe(ViewText::tr("%1's last request").arg(clientWord(client.id)),
                    last.call + QLatin1Char('\n') + last.outcome);
    canvas.userText({words.topLeft(), QSizeF(call, words.height())}, last.call, ofCall);
    canvas.userText(words.adjusted(call + 1, 0, 0, 0), last.outcome, outcome);
    // Once the reply is in, the way says nothing new, unless it was a local read or a caption may speak of it.
    const bool isAnswered = !last.isOpen && client.answer.error != ErrorCode::ConnectionLoss;
    if (last.outcome.isEmpty() && !way.wasRead) return call + 1;
    if (in.isPlain() || (isAnswered && !way.wasRead && !isNarrated(in.trace))) return words.width() + 1;
    const QRectF rest = line.adjusted(words.width() + 1, 0, 0, 0);
    const Type refusal{size, FontRole::Strong, Qt::AlignLeft, canvas.color(Ink::DownText)};
    if (const double race = canvas.text(rest, {lostRaceWords(in, way), {}}, refusal); race > 0)
        return words.width() + race + 2;
    const auto [full, brief] = requestWayWords(way, in.cluster.myIds);
    const double used = canvas.text(rest, {full, brief, {}}, softType(canvas, size));
    return words.width() + 1 + (used > 0 ? used + 1 : 0);
}

/// The packet itself is on the client's wire, which has no room for words.
void drawRequestLine(Canvas& canvas, const ViewInput& in, const ClientRow& row, QRectF line) {
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignLeft, canvas.color(Ink::OnClient)};
    const PacketView* packet = nextPacketOf(in, *row.client);
    // Outside a plain picture, the line already says where the request was sent.
    if (packet && packet->type == MessageType::ClientRequest && !in.isPlain()) packet = nullptr;
    const QString name = packet ? wordsWithServer(in, *packet) : QString();
    const double width = packet ? std::min(line.width() / 2, canvas.widthOf(name, type) + 0.1) : 0;
    // Under traffic, the packet's words would only flash.
    const bool isNamed = packet && (packet->held || !in.cluster.playing || !in.cluster.traffic.isOn);
    const bool isReply = isNamed && packet->type == MessageType::ClientReply && packet->xid > 0 && !packet->held;
    line.setLeft(line.left() +
                 drawCallAndOutcome(canvas, in, *row.client, line.adjusted(0, 0, -width - 1, 0), isReply));
    if (isNamed) {
        canvas.begin(keyOf("on wire of", row.client->id.value));
        canvas.userText({line.topLeft(), QSizeF(width, line.height())}, name, type);
        line.setLeft(line.left() + width + 1);
    }
    if (const Countdown* countdown = shownCountdown(in, row.client->id)) {
        canvas.begin(keyOf("timeout of", row.client->id.value));
        const QString words = countdownText(*countdown, in.cluster.now, in.cluster.myIds);
        canvas.text(line, {withWaitForPlay(in, words), words, {}},
                    {TextSize::Small, FontRole::Strong, Qt::AlignLeft, canvas.color(Ink::DownText)});
    }
}

}  // namespace

void drawRequestLines(Canvas& canvas, const ViewInput& in, const Roster& roster, double right) {
    for (const ClientRow& row : roster.clients) {
        QRectF line = lineOf(row.lane, row.lane.height() / 2 - 0.8, 1.6);
        line.setRight(right);
        drawRequestLine(canvas, in, row, line);
    }
}

}  // namespace zab
