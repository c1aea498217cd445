// SPDX-License-Identifier: GPL-3.0-or-later
// Draws the cards of the servers, with the last zxid, the followed values, and badges for ongoing conditions.
#include "ui/views/kit/acks.h"
#include "ui/views/kit/candidates.h"
#include "ui/views/kit/countdown.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/plain_words.h"
#include "ui/views/kit/room.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/views/overview/overview_parts.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/standalone.h"
#include "ui/words/text/verdict_words.h"

#include <cmath>

namespace zab::overview {
namespace {

constexpr double kBadgeHeight = 1.4, kZxidLine = 1.4;

/// They hang below the card, so that it keeps its size when a condition comes or goes. The tooltip has all of them.
void drawBadges(Canvas& canvas, const std::vector<ServerCondition>& badges, const QRectF& card, FreeRoom& room) {
    if (badges.empty()) return;
    const Type type{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};
    const QRectF line = lineOf(card, card.height() + kBadgeRoom - kBadgeHeight, kBadgeHeight);
    QRectF rest = line;
    const auto draw = [&](const QString& text, Ink ink) {
        const QRectF chip(rest.topLeft(), QSizeF(canvas.widthOf(text, type) + 0.8, kBadgeHeight));
        if (text.isEmpty() || chip.width() > rest.width() || !room.isFree(chip)) return false;
        canvas.box(chip, canvas.tinted(ink), Edge::Thin, 0.4);
        canvas.text(chip, {text}, type);
        room.take(chip);
        rest.setLeft(chip.right() + 0.25);
        return true;
    };
    int omitted = 0;
    for (const ServerCondition& badge : badges)
        if (!draw(badge.text, badge.ink) && !draw(badge.shortText, badge.ink)) ++omitted;
    if (omitted == 0) return;
    const QColor ink = canvas.color(Ink::TextSoft);
    if (rest != line) draw(QStringLiteral("…"), Ink::LineStrong);
    else if (!draw(QStringLiteral("!"), badges.front().ink)) canvas.circle(card.bottomRight(), 0.25, {ink, ink, ink});
}

/// At the right end of `line`. Returns the width that it takes.
double drawOwnVote(Canvas& canvas, const ServerView& server, QRectF line, const MyIds& ids) {
    const bool isVoting =
        isRunning(server) && server.votes() && server.state == ServerState::Looking && server.known.hasVote;
    const double pill = candidateWidth(canvas, server.vote.leader, ids);
    if (!isVoting || !server.vote.leader || line.width() < pill + 4) return 0;
    drawCandidate(canvas, line.adjusted(line.width() - pill, 0, 0, 0), server.vote.leader, ids);
    return pill + 0.6 +
           canvas.text(line.adjusted(4.2, 0, -pill - 0.3, 0), {ViewText::tr("votes for"), ViewText::tr("vote"), {}},
                       softType(canvas, TextSize::Small, Qt::AlignRight));
}

void drawLastZxid(Canvas& canvas, const ViewInput& in, const ServerView& server, QRectF line) {
    line.setRight(line.right() - drawOwnVote(canvas, server, line, in.cluster.myIds));
    const QString zxid = zxidWord(historyZxidOf(in.cluster, server));
    const bool hasWrites = newestWriteOf(server) != Zxid();
    QString words = hasWrites ? ViewText::tr("last zxid %1").arg(zxid) : ViewText::tr("no writes yet");
    const bool hasEmptyDisk = !hasWrites && !isRunning(server) && server.acceptedEpoch <= 0 && !in.cluster.isReal();
    if (hasEmptyDisk) words = ViewText::tr("empty disk");
    QString brief = ViewText::tr("zxid %1").arg(zxid);
    if (!server.known.hasZxid)
        words = brief =
            newestWriteOf(server).counter() > 0 ? ViewText::tr("zxid ≥ %1").arg(zxid) : ViewText::tr("zxid unknown");
    const double used = canvas.text(line, {words, brief, {}});
    if (!server.known.hasEpoch || server.known.state == Certainty::Unknown || !in.shows(Detail::Epochs)) return;
    const QString remark =
        isRunning(server) ? StageText::tr("epoch %1").arg(server.currentEpoch) : ViewText::tr("on disk");
    if (used > 0 && ((hasWrites && server.known.hasZxid) || isRunning(server)))
        canvas.text(line.adjusted(used + 0.7, 0, 0, 0), {remark, {}},
                    softType(canvas, TextSize::Small, Qt::AlignRight));
}

QString clientOfSession(const ClusterView& cluster, SessionId session) {
    const auto client = std::ranges::find(cluster.clients, session, &ClientView::session);
    return client == cluster.clients.end() ? QString() : clientWord(client->id);
}

/// A server that does not serve has replayed its whole log, so there only a commit settles a write.
bool isUnsettled(const ServerView& server, const LogCell& entry, const std::string& path) {
    if (entry.path != path || entry.voided) return false;
    return !isRunning(server) || (server.serving ? entry.look != LogLook::Applied : !entry.committed);
}

/// A stopped server applies nothing, so there a committed write is simply saved.
QString plainStateOf(const ServerView& server, const LogCell& entry) {
    if (entry.look < LogLook::Fsynced) return ViewText::tr("saving");
    return entry.committed && !isRunning(server) ? ViewText::tr("saved") : ViewText::tr("saved, not final");
}

/// The most telling first.
QStringList remarksOnValue(const ViewInput& in, const ServerView& server, const std::string& path, const Znode* znode) {
    QStringList remarks;
    for (const LogCell& entry : server.log) {
        if (!isUnsettled(server, entry, path)) continue;
        const bool isSaved = entry.look >= LogLook::Fsynced;
        if (in.shows(Detail::Zxids))
            remarks = {(isSaved ? StageText::tr("in log: %1") : StageText::tr("writing %1")).arg(zxidWord(entry.zxid))};
        else remarks = {plainStateOf(server, entry)};
    }
    for (const WatchView& watch : server.watches) {
        if (watch.path != path || watch.sessions.empty()) continue;
        const QString who = watch.sessions.size() == 1 ? clientOfSession(in.cluster, watch.sessions[0]) : QString();
        remarks
            << StageText::tr("watch %1").arg(who.isEmpty() ? QStringLiteral("×%1").arg(watch.sessions.size()) : who);
    }
    if (znode && znode->isEphemeral()) {
        const QString owner = clientOfSession(in.cluster, znode->ephemeralOwner);
        remarks << (owner.isEmpty() ? StageText::tr("ephemeral") : StageText::tr("owner %1").arg(owner));
    }
    return remarks;
}

/// A stopped server has no tree, and its log's entry for a deleted znode would look as if it still had that znode.
bool mayBeDeleted(const ViewInput& in, const ServerView& stopped, const std::string& path) {
    const auto entry = std::ranges::find(stopped.log.rbegin(), stopped.log.rend(), path, &LogCell::path);
    if (entry == stopped.log.rend() || !entry->committed) return false;
    if (const ServerView* leader = in.server(in.cluster.leader)) return !leader->tree.find(path);
    return entry->op == OpCode::Delete ||
           std::ranges::count(stopped.log.rbegin(), entry, OpCode::CloseSession, &LogCell::op) > 0;
}

void drawValue(Canvas& canvas, const ViewInput& in, const ServerView& server, const std::string& path,
               const QRectF& row) {
    const Znode* znode = isRunning(server) ? server.tree.find(path) : nullptr;
    const QStringList remarks = remarksOnValue(in, server, path, znode);
    if (!isRunning(server) && (remarks.isEmpty() || mayBeDeleted(in, server, path))) return;
    const QString name = QString::fromStdString(path);
    const QString text = znode               ? holdingWord(path, znode->data)
                         : isRunning(server) ? StageText::tr("no %1", "a znode").arg(name)
                                             : name;
    canvas.begin(keyOf("value", path, server.id.value), {.kind = HitKind::Value, .server = server.id, .path = path},
                 row);
    if (canvas.hasWords())
        canvas.describe(StageText::tr("znode %1 on %2").arg(name, serverWord(server.id, in.cluster.myIds)),
                        (QStringList{text} + remarks).join(QLatin1Char('\n')));
    const bool isInDoubt = znode && isUncommitted(server, path);
    Tone tone = canvas.plain();
    tone.edge = canvas.color(znode ? Ink::LineStrong : Ink::Line);
    canvas.box(row, tone, isInDoubt ? Edge::Dashed : Edge::Thin, 0.35);
    const QRectF line = row.adjusted(0.4, 0, -0.4, 0);
    const double used =
        canvas.userText(line, text, znode ? Type{TextSize::Body, FontRole::Strong} : softType(canvas, TextSize::Body));
    canvas.text(line.adjusted(used + 0.6, 0, 0, 0),
                {isInDoubt ? ViewText::tr("not committed") : remarks.value(0), remarks.value(0), {}},
                softType(canvas, TextSize::Small, Qt::AlignRight));
}

/// The whole box says one thing: the value, or that a write to it is saved but does not count yet.
void drawLargeValue(Canvas& canvas, const ViewInput& in, const ServerView& server, const std::string& path,
                    const QRectF& row) {
    if (!isRunning(server)) return;
    const Znode* znode = server.tree.find(path);
    const auto open = std::ranges::find_if(server.log, [&](const LogCell& e) { return isUnsettled(server, e, path); });
    const bool isOpen = open != server.log.end();
    const QString name = QString::fromStdString(path);
    QString text = znode ? holdingWord(path, znode->data) : QString(), brief;
    if (isOpen) {
        brief = plainStateOf(server, *open);
        text = ViewText::tr("%1: %2").arg(name, brief);
    }
    canvas.begin(keyOf("value", path, server.id.value), {.kind = HitKind::Value, .server = server.id, .path = path},
                 row);
    canvas.describe(ViewText::tr("%1 on %2").arg(name, serverWord(server.id, in.cluster.myIds)), text);
    Tone tone = canvas.plain();
    if (!isOpen) tone.edge = canvas.color(znode ? Ink::Text : Ink::Line);
    canvas.box(row, tone, isOpen ? Edge::Dashed : Edge::Thin, 0.4);
    const QRectF line = row.adjusted(0.3, 0, -0.3, 0);
    if (isOpen) canvas.text(line, {text, brief, {}}, {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
    else canvas.userText(line, text, {TextSize::Large, FontRole::Strong, Qt::AlignHCenter});
    const auto isOnIt = [&path](const WatchView& watch) { return watch.path == path && !watch.sessions.empty(); };
    if (std::ranges::any_of(server.watches, isOnIt) &&
        canvas.widthOf(text, {TextSize::Large, FontRole::Strong}) + 3.2 <= row.width())
        canvas.icon({row.right() - 0.9, row.center().y()}, 1.2, "observer", canvas.color(Ink::OnClient));
}

void drawLargeServer(Canvas& canvas, const ViewInput& in, const ServerView& server, const QRectF& card,
                     FreeRoom& room) {
    drawServerCard(canvas, in, server, card,
                   [&](const QRectF&) { drawBadges(canvas, conditionsOf(in, server, false), card, room); });
    for (const std::string& path : in.options.paths)
        drawLargeValue(canvas, in, server, path, lineOf(card, 2.7, kLargeValuePitch - 0.4, 0.6));
    drawCountdownOn(canvas, in, server.id, card, {});
}

void describeConditions(Canvas& canvas, const ViewInput& in, const ServerView& server,
                        const std::vector<ServerCondition>& badges) {
    QStringList lines{serverSentence(in, server)};
    for (const ServerCondition& badge : badges) lines << badge.text;
    if (const Countdown* countdown = shownCountdown(in, server.id))
        lines << countdownText(*countdown, in.cluster.now, in.cluster.myIds);
    if (in.options.reasons.contains(server.id.value)) lines << in.options.reasons.at(server.id.value);
    canvas.describe(ViewText::tr("Server %1").arg(serverWord(server.id, in.cluster.myIds)),
                    lines.join(QLatin1Char('\n')));
}

}  // namespace

void drawServers(Canvas& canvas, const ViewInput& in, const Floor& floor, FreeRoom& room) {
    const bool listsDiffer = voterListsDiffer(in.cluster);
    std::vector<std::string> paths = in.options.paths;
    if (floor.valueRows < paths.size()) sortByNeed(paths, in);
    for (const ServerView& server : in.cluster.servers) {
        const QRectF card = floor.cards.at(server.id);
        if (hasFewParts(in)) {
            drawLargeServer(canvas, in, server, card, room);
            continue;
        }
        QRectF row, countdown;
        drawServerCard(canvas, in, server, card, [&](const QRectF& inside) {
            const std::vector<ServerCondition> badges = conditionsOf(in, server, listsDiffer);
            if (canvas.hasWords()) describeConditions(canvas, in, server, badges);
            if (inside.height() >= kZxidLine && in.shows(Detail::Zxids))
                drawLastZxid(canvas, in, server, lineOf(inside, -0.1, kZxidLine));
            const double top = kZxidLine + kValuePitch * static_cast<double>(floor.valueRows);
            if (inside.height() - top > kCountdownHeight - 0.2)
                countdown = lineOf(inside, top - 0.05, kCountdownHeight);
            drawBadges(canvas, badges, card, room);
            row = lineOf(inside, kZxidLine + 0.1, kValuePitch - 0.2, -0.2);
        });
        for (std::size_t i = 0; i < floor.valueRows; ++i, row.translate(0, kValuePitch))
            drawValue(canvas, in, server, paths[i], row);
        drawCountdownOn(canvas, in, server.id, card, countdown);
    }
}

void drawLeadersCount(Canvas& canvas, const ViewInput& in, const Floor& floor, const Ways& ways, FreeRoom& room) {
    const ServerView* leader = in.server(in.cluster.leader);
    if (!leader || !isRunning(*leader) || isStandalone(*leader)) return;
    const std::vector<AckCounter> counters = ackCounters(in, *leader, 2);
    if (counters.empty()) return;
    const auto& [proposal, isCommitted, late] = counters.back();
    const auto lacksIt = [zxid = proposal.zxid](const ServerView& s) { return s.serving && s.lastProcessed < zxid; };
    if (shownWriteName(in, proposal.zxid).isEmpty() || std::ranges::none_of(in.cluster.servers, lacksIt)) return;
    const QRectF card = floor.cards.at(leader->id);
    const QSizeF size(7.2, 3.2);
    const QPointF across((card.width() + size.width()) / 2 + 0.3, 0),
        down(0, (card.height() + size.height()) / 2 + 0.3);
    for (const QPointF offset : {-across, across, down, -down, across * 0.7 - down * 1.2}) {
        const QRectF place = centeredAt(card.center() + offset, size);
        if (!room.isFree(place) || ways.cross(place, {}, true)) continue;
        const QString count = ViewText::tr("%1 of %2").arg(proposal.acks.size()).arg(leader->voters);
        const QString words = isCommitted ? ViewText::tr("a quorum") : ViewText::tr("counted so far");
        canvas.begin(keyOf("count", leader->id.value), {}, place);
        canvas.describe(count, words);
        canvas.text(lineOf(place, 0, 1.9), {count, {}},
                    {TextSize::Huge, FontRole::Strong, Qt::AlignHCenter, canvas.color(Ink::LeadingText)});
        canvas.text(lineOf(place, 1.9, 1.3), {words, {}}, {TextSize::Body, FontRole::Body, Qt::AlignHCenter});
        return room.take(place);
    }
}

void drawRefusals(Canvas& canvas, const ViewInput& in, const Floor& floor, const Ways& ways, FreeRoom& room) {
    constexpr double kNoteWidth = 17, kNotePad = 0.6;
    const Type type{TextSize::Small};
    const double pitch = 1.36;  // at the most, where small text has the size of ordinary text
    for (const auto& [id, reason] : in.options.reasons) {
        const ServerView* server = in.server(ServerId{id});
        if (!server || isRunning(*server)) continue;
        const double lines = std::ceil(canvas.widthOf(reason, type) / (0.75 * (kNoteWidth - 2 * kNotePad)));
        const std::optional<QRectF> note =
            room.placeBeside(server->id, std::array{QSizeF(kNoteWidth, lines * pitch + 2 * kNotePad)}, ways);
        if (!note) continue;
        const QLineF wire = wireBetween(*note, floor.cards.at(server->id));
        canvas.begin(keyOf("refusal", id), {.kind = HitKind::Decision, .event = server->lastDecision}, *note);
        canvas.describe(reason);
        canvas.box(*note, canvas.plain(), Edge::Thin);
        canvas.line({wire.p1(), wire.p2()}, canvas.color(Ink::LineStrong), Edge::Thin);
        canvas.paragraph(grown(*note, -kNotePad), reason, type);
        room.take(*note);
    }
}

}  // namespace zab::overview
