// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/tree/znodes.h"

#include "engine/real_ensemble/observed/seen_tree.h"
#include "ui/views/tree/tree_facts.h"
#include "ui/words/text/real_words.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr double kZnodeTagHeight = 1.35;

struct ZnodeFacts {
    const OutlineItem& item;
    const WatchesOnZnode& watches;
    std::vector<const ServerView*> dissenters;
    bool hasFired = false;                ///< a notification about it is in flight
    const PendingWrite* write = nullptr;  ///< the next one
    QString laterWrites = {};
    QString warning = {};  ///< its value is not committed
};

QString znodeValueWord(const Znode& znode, qsizetype letters) {
    return znode.data.empty() ? QString() : quotedData(znode.data, letters);
}

/// Who keeps an ephemeral znode alive.
QString znodeOwnerWord(const ViewInput& in, const Znode& znode) {
    if (const ClientView* owner = ownerOfSession(in.cluster, znode.ephemeralOwner)) return clientWord(owner->id);
    if (in.cluster.isReal()) return real::hexText(znode.ephemeralOwner.value);
    const std::optional<SimTime> left = timeLeftOf(in, znode.ephemeralOwner);
    return left && !isQuestionOpen(in) ? ViewText::tr("%1 left").arg(countdownWord(*left))
                                       : ViewText::tr("old session");
}

/// Empty unless only its name is known.
QString unreadZnodeWord(const ViewInput& in, const std::string& path) {
    const UnreadZnode* unread = real::unreadAt(in.cluster, path);
    if (!unread || unread->children != real::kZnodeNotRead) return {};
    return unread->isDenied ? ViewText::tr("denied by ACL") : ViewText::tr("not read");
}

/// What there is to say besides the value.
QString znodeKindWord(const ViewInput& in, const OutlineItem& item) {
    if (!item.znode) return ViewText::tr("does not exist");
    if (QString unread = unreadZnodeWord(in, item.path); !unread.isEmpty()) return unread;
    const Znode& znode = *item.znode;
    const bool isSequential = item.namesType && sequenceOf(baseName(item.path));
    if (znode.isEphemeral())
        return joinedByDot(isSequential ? ViewText::tr("ephemeral sequential") : ViewText::tr("ephemeral"),
                           znodeOwnerWord(in, znode));
    if (item.namesType && znode.isContainer()) return ViewText::tr("container");
    if (znode.ttlMs() > 0) return QStringLiteral("TTL");
    if (item.namesType) return isSequential ? ViewText::tr("persistent sequential") : ViewText::tr("persistent");
    // A plain picture does not count children that it draws.
    if (znode.numChildren > 0 && (!in.isPlain() || item.children.empty()))
        return ViewText::tr("%n children", nullptr, znode.numChildren);
    return in.shows(Detail::Versions) ? ViewText::tr("version %1").arg(znode.version) : QString();
}

/// A view gets only a part of each long log and queue, so it cannot count a backlog that goes beyond them.
QString laterWritesWord(const ViewInput& in, const ServerView& shown, std::ptrdiff_t known) {
    if (known <= 0) return {};
    const auto lacksEntries = [&shown](const ServerView* server) {
        return server && !server->log.empty() && server->log.front().zxid.value > shown.lastProcessed.value + 1;
    };
    const auto lacksCalls = [](const ClientView& client) { return client.pendingSize > std::ssize(client.pending); };
    const bool isPartial = lacksEntries(&shown) || lacksEntries(in.server(in.cluster.leader)) ||
                           std::ranges::any_of(in.cluster.clients, lacksCalls);
    return isPartial ? QStringLiteral(" +…") : QStringLiteral(" +%1").arg(known);
}

/// The longest first.
QStringList pendingWriteWordings(const ZnodeFacts& facts) {
    const QString op = QString::fromStdString(facts.write->op), client = clientWord(facts.write->client);
    const QString& rest = facts.laterWrites;
    QStringList wordings;
    if (facts.write->client) wordings << ViewText::tr("pending: %1 by %2").arg(op, client) + rest;
    return wordings << ViewText::tr("pending: %1").arg(op) + rest << op + rest;
}

Tone pendingWriteTone(const Canvas& canvas) { return canvas.solid(Ink::Proposal, Ink::OnProposal); }

QString dissentWord(const ViewInput& in, const ServerView& server, const std::string& path) {
    const Znode* znode = server.tree.find(path);
    if (!znode) return ViewText::tr("missing");
    return znode->data.empty() && in.shows(Detail::Versions) ? ViewText::tr("version %1").arg(znode->version)
                                                             : quotedData(znode->data, 10);
}

QString dissenterNames(const ZnodeFacts& facts, const MyIds& ids) {
    QStringList names;
    for (const ServerView* server : facts.dissenters) names << serverWord(server->id, ids);
    return names.join(QLatin1Char(' '));
}

void describeZnode(Canvas& canvas, const ViewInput& in, const ZnodeFacts& facts) {
    const OutlineItem& item = facts.item;
    QStringList lines{joinedByDot(item.znode ? znodeValueWord(*item.znode, 60) : QString(), znodeKindWord(in, item))};
    if (!facts.warning.isEmpty()) lines << facts.warning;
    if (facts.write) lines << pendingWriteWordings(facts).front();
    lines << watchLines(facts.watches, in.cluster.myIds);
    for (const ServerView* server : facts.dissenters)
        lines << serverWord(server->id, in.cluster.myIds) + QStringLiteral(": ") + dissentWord(in, *server, item.path);
    if (item.znode && in.options.powerButtons) lines << ViewText::tr("Double-click to write a new value.");
    canvas.describe(ViewText::tr("Znode %1").arg(shortPathWord(item.path)), lines.join(QLatin1Char('\n')));
}

Tone znodeTone(const Canvas& canvas, const ZnodeFacts& facts) {
    const Znode* znode = facts.item.znode;
    if (!facts.warning.isEmpty()) return canvas.tinted(Ink::Down);
    if (facts.hasFired) return canvas.tinted(Ink::Looking);
    if (facts.write) return canvas.tinted(Ink::Proposal);
    if (!znode) return {canvas.color(Ink::Surface), canvas.color(Ink::LineStrong), canvas.color(Ink::TextSoft)};
    if (znode->isEphemeral()) return {canvas.color(Ink::Client), canvas.color(Ink::OnClient), canvas.color(Ink::Text)};
    return {canvas.color(Ink::Surface), canvas.color(Ink::Text), canvas.color(Ink::Text)};
}

void writeZnodeCard(Canvas& canvas, const ViewInput& in, const OutlineItem& item, const QRectF& box,
                    const ZnodeStyle& style) {
    canvas.userText(lineOf(box, 0.4 * style.scale, 1.4 * style.scale, 0.8), znodeLabel(item.path), style.nameType());
    const QRectF line = lineOf(box, 1.85 * style.scale, 1.2 * style.scale, 0.8);
    const QString kind = znodeKindWord(in, item), value = item.znode ? znodeValueWord(*item.znode, 24) : QString();
    const bool isOwned = item.znode && item.znode->isEphemeral();
    const QString owner = isOwned ? znodeOwnerWord(in, *item.znode) : QString();
    const Type small{style.scale > 1.5 ? TextSize::Large
                     : style.scale > 1 ? TextSize::Body
                                       : TextSize::Small},
        strong = style.valueType();
    // The value of a lock's znode is only an address, so the owner comes first.
    const bool hasValue = !value.isEmpty() && !(isOwned && sequenceOf(baseName(item.path)));
    const double kept = isOwned ? canvas.widthOf(owner, small) + 1.2 : 0;
    const double used = hasValue ? canvas.userText(line.adjusted(0, 0, -kept, 0), value, strong) + 0.3 : 0;
    const QString dot = hasValue ? QStringLiteral("· ") : QString();
    if (kind.isEmpty()) return;
    canvas.text(line.adjusted(used, 0.1, 0.2, 0), {dot + kind, isOwned ? dot + owner : QString(), {}}, small);
}

/// A label at the right end of `line`. Where the icon and the shortest wording do not both fit, it has one of them.
void drawZnodeTag(Canvas& canvas, const QRectF& line, const char* icon, const Tone& tone, const QStringList& wordings) {
    const Type type{TextSize::Small, FontRole::Strong};
    const auto fits = [&](const QString& text) { return canvas.widthOf(text, type) + 2.3 <= line.width(); };
    const auto found = std::ranges::find_if(wordings, fits);
    const bool hasIcon = found != wordings.end() || canvas.widthOf(wordings.back(), type) + 0.8 > line.width();
    const QString text = found != wordings.end() ? *found : hasIcon ? QString() : wordings.back();
    QRectF tag = line;
    tag.setLeft(line.right() - (text.isEmpty() ? 1.8 : canvas.widthOf(text, type) + (hasIcon ? 2.3 : 0.8)));
    canvas.box(tag, tone, Edge::Thin, tag.height() / 2);
    if (hasIcon) canvas.icon({tag.left() + 0.9, tag.center().y()}, 1.05, icon, tone.text);
    canvas.text(tag.adjusted(hasIcon ? 1.7 : 0.4, 0, 0, 0), {text, {}}, type);
}

void writeZnodeLine(Canvas& canvas, const ViewInput& in, const ZnodeFacts& facts, const QRectF& box,
                    const ZnodeStyle& style) {
    const bool hasValue = style.detail == ZnodeDetail::Line;
    const OutlineItem& item = facts.item;
    QRectF line = box.adjusted(0.5, 0, item.toggle.empty() ? -0.4 : -0.7, 0);
    const auto addIcon = [&](const char* name, Ink ink) {
        canvas.icon({line.right() - 0.55, line.center().y()}, 1.1, name, canvas.color(ink));
        line.setRight(line.right() - 1.3);
    };
    if (!hasValue && !facts.watches.empty() && line.width() >= 2.4)
        addIcon(watchBandIcon(facts.watches.begin()->first), Ink::OnClient);
    const bool hasRoom = canvas.widthOf(znodeLabel(item.path).left(8), style.nameType()) + 1.3 <= line.width();
    if (!facts.dissenters.empty() && hasRoom) addIcon("warning", Ink::LookingText);
    line.setLeft(line.left() + 0.5 + canvas.userText(line, znodeLabel(item.path), style.nameType()));
    if (!facts.warning.isEmpty()) {
        canvas.text(line, {facts.warning, ViewText::tr("not committed"), {}},
                    {TextSize::Small, FontRole::Strong, Qt::AlignRight});
        return;
    }
    if (facts.write) {
        if (line.width() >= 1.8)
            drawZnodeTag(canvas, lineOf(line, (line.height() - 1.2) / 2, 1.2), "delay", pendingWriteTone(canvas),
                         pendingWriteWordings(facts));
        return;
    }
    if (!hasValue) return;
    const Type type = style.valueType();
    if (!facts.dissenters.empty() &&
        canvas.text(line, {QStringLiteral("≠ ") + dissenterNames(facts, in.cluster.myIds), {}}, type) > 0)
        return;
    if (item.znode && item.znode->isEphemeral()) canvas.text(line, {znodeOwnerWord(in, *item.znode), {}}, type);
    else if (!item.znode || item.hidden > 0 || !unreadZnodeWord(in, item.path).isEmpty())
        canvas.text(line, {znodeKindWord(in, item), {}}, type);
    else if (line.width() >= 2) canvas.userText(line, znodeValueWord(*item.znode, 24), type);
}

void drawZnodeTags(Canvas& canvas, const ViewInput& in, const ZnodeFacts& facts, const QRectF& box) {
    const std::string& path = facts.item.path;
    if (!facts.warning.isEmpty()) {
        canvas.begin(keyOf("uncommitted", path));
        drawZnodeTag(canvas, lineOf(box, -1, kZnodeTagHeight).adjusted(-1, 0, 0.5, 0), "warning",
                     canvas.solid(Ink::Down, Ink::OnDown), {facts.warning, ViewText::tr("not committed")});
    } else if (facts.write) {
        canvas.begin(keyOf("pending write", path));
        drawZnodeTag(canvas, lineOf(box, -1, kZnodeTagHeight).adjusted(-1, 0, 0.5, 0), "delay",
                     pendingWriteTone(canvas), pendingWriteWordings(facts));
    }
    if (facts.dissenters.empty()) return;
    const QString names = dissenterNames(facts, in.cluster.myIds),
                  theirs = dissentWord(in, *facts.dissenters.front(), path);
    QStringList wordings;
    if (std::ranges::all_of(facts.dissenters, [&](const ServerView* s) { return dissentWord(in, *s, path) == theirs; }))
        wordings << names + QStringLiteral(": ") + theirs;
    wordings << ViewText::tr("differs on %1").arg(names) << QStringLiteral("≠ ") + names
             << ViewText::tr("%n servers differ", nullptr, static_cast<int>(facts.dissenters.size()));
    canvas.begin(keyOf("dissent", path));
    drawZnodeTag(canvas, lineOf(box, box.height() - 0.35, kZnodeTagHeight).translated(0.5, 0), "warning",
                 canvas.tinted(Ink::Looking), wordings);
}

void drawZnodeFold(Canvas& canvas, const ViewInput& in, const OutlineItem& item, const QRectF& box) {
    const bool isOpen = !item.children.empty();
    if (item.toggle.empty() || (isOpen && !in.hasButtons() && !in.cluster.isReal())) return;
    const double radius = box.height() < 1.5 ? 0.5 : 0.6;
    const QPointF center(box.right() + 0.2, box.center().y()), across(radius / 2, 0), down(0, radius / 2);
    canvas.begin(keyOf("fold", item.path), {.kind = HitKind::Toggle, .path = item.toggle},
                 {center - QPointF(radius, radius), QSizeF(2, 2) * radius});
    canvas.describe((isOpen ? ViewText::tr("Collapse %1") : ViewText::tr("Expand %1")).arg(znodeLabel(item.path)));
    const Tone tone = isOpen ? canvas.plain() : canvas.solid(Ink::Text, Ink::Surface);
    canvas.circle(center, radius, tone, Edge::Thin);
    canvas.line({center - across, center + across}, tone.text);
    if (!isOpen) canvas.line({center - down, center + down}, tone.text);
}

void drawRestOfZnodes(Canvas& canvas, const ViewInput& in, const OutlineItem& item, const QRectF& box) {
    const bool showsAll = in.options.toggled.contains(item.toggle);
    const QString more = ViewText::tr("%1 more").arg(item.hidden), fewer = ViewText::tr("Show fewer");
    canvas.begin(keyOf("rest", item.path), {.kind = HitKind::Toggle, .path = item.toggle}, box);
    const QString where = real::unreadAt(in.cluster, item.path) ? ViewText::tr("Not all of them have been read.")
                                                                : ViewText::tr("The Znodes panel lists all of them.");
    canvas.describe(showsAll ? fewer : more, showsAll && item.hidden > 0 ? where : QString());
    canvas.box(box, {canvas.color(Ink::Raised), canvas.color(Ink::Line), canvas.color(Ink::Text)}, Edge::Thin,
               box.height() / 2);
    canvas.userText(box.adjusted(0.2, 0, -0.2, 0), item.hidden > 0 ? more : fewer,
                    {TextSize::Small, FontRole::Strong, Qt::AlignHCenter});
}

void drawZnode(Canvas& canvas, const ViewInput& in, ServerId server, const ZnodeFacts& facts, const TreeLayout& layout,
               std::size_t index) {
    const OutlineItem& item = facts.item;
    const QRectF &box = layout.boxes[index], head = box.adjusted(0, 0, 0, -layout.bandsHeight(index));
    const bool isCard = layout.style.detail == ZnodeDetail::Card, hasBands = layout.bandsHeight(index) > 0;
    canvas.begin(keys::znode(item.path), {.kind = HitKind::Value, .server = server, .path = item.path}, box);
    if (canvas.hasWords()) describeZnode(canvas, in, facts);
    const bool isDashed = !item.znode || item.znode->isEphemeral();
    const Edge edge = isDashed ? Edge::Dashed : isCard ? Edge::Normal : Edge::Thin;
    canvas.box(box, znodeTone(canvas, facts), edge,
               index == 0 && !hasBands ? box.height() / 2 : std::min(0.55, box.height() / 4));
    if (item.path == znodeInFocus(in)) canvas.focus();
    if (index == 0) {
        canvas.text(head, {QStringLiteral("/")},
                    {std::max(TextSize::Large, layout.style.nameType().size), FontRole::MonoStrong, Qt::AlignHCenter});
        if (!hasBands && !facts.watches.empty())
            canvas.icon({box.center().x(), box.top() - 0.6}, 1.1, watchBandIcon(facts.watches.begin()->first),
                        canvas.color(Ink::OnClient));
    } else if (isCard) {
        writeZnodeCard(canvas, in, item, head, layout.style);
    } else {
        writeZnodeLine(canvas, in, facts, head, layout.style);
    }
    if (hasBands) drawWatchBands(canvas, item.path, facts.watches, {head.bottomLeft(), box.bottomRight()}, in, server);
    if (index == 0) return;
    if (isCard) drawZnodeTags(canvas, in, facts, box);
    drawZnodeFold(canvas, in, item, head);
    canvas.endParent(keys::znode(item.path));
}

/// A branch to or from a znode outside the window ends at the window's edge.
void drawBranches(Canvas& canvas, const TreeLayout& layout) {
    const QRectF& window = layout.window;
    for (std::size_t i = 1; i < layout.boxes.size(); ++i) {
        const OutlineItem& item = layout.outline.items[i];
        const QRectF &parent = layout.boxes[item.parent], &box = layout.boxes[i];
        const bool isInRow = box.top() >= window.top() && box.bottom() <= window.bottom();
        if (!layout.isInside[i] && !(layout.isInside[item.parent] && isInRow && box.right() > window.right())) continue;
        const QPointF to(std::min(window.right(), box.left()), box.center().y());
        const QPointF from(
            std::max(window.left(), parent.right()),
            std::clamp(parent.center().y() - layout.bandsHeight(item.parent) / 2, window.top(), window.bottom()));
        const double trunk = std::max(window.left(), (parent.left() + box.left()) / 2);
        const QPolygonF way = layout.indents(item.parent)
                                  ? QPolygonF{{trunk, std::max(window.top(), parent.bottom())}, {trunk, to.y()}, to}
                                  : levelCurve(from, to);
        canvas.begin(keyOf("branch", item.path, item.isRest ? 1 : 0), {.path = item.path});
        canvas.line(way, canvas.color(Ink::TextSoft), item.znode || item.isRest ? Edge::Thin : Edge::Dashed);
    }
}

}  // namespace

void drawZnodes(Canvas& canvas, const ViewInput& in, const ServerView& shown, const TreeLayout& layout,
                const std::vector<PendingWrite>& writes) {
    drawBranches(canvas, layout);
    std::set<std::string_view> fired;
    for (const PacketView& packet : in.cluster.packets)
        if (!packet.watchPath.empty()) fired.insert(packet.watchPath);
    for (std::size_t i = 0; i < layout.boxes.size(); ++i) {
        const OutlineItem& item = layout.outline.items[i];
        if (!layout.isInside[i]) continue;
        if (item.isRest) {
            drawRestOfZnodes(canvas, in, item, layout.boxes[i]);
            continue;
        }
        const auto write =
            in.shows(Detail::Calls) ? std::ranges::find(writes, item.path, &PendingWrite::path) : writes.end();
        const ZnodeFacts facts{
            item,
            layout.watches[i],
            layout.isBesideLogs ? std::vector<const ServerView*>() : dissentersOn(in.cluster, shown, item.path),
            fired.contains(item.path),
            write == writes.end() ? nullptr : &*write,
            laterWritesWord(in, shown, std::ranges::count(write, writes.end(), item.path, &PendingWrite::path) - 1),
            !in.cluster.isReal() && isUncommitted(shown, item.path) ? uncommittedWords(shown) : QString()};
        drawZnode(canvas, in, shown.id, facts, layout, i);
    }
}

void drawZnodesOutOfView(Canvas& canvas, const TreeLayout& layout, const QRectF& area, const QString& advice) {
    canvas.begin({});
    if (layout.outside == 0 || layout.window.height() >= area.height()) return;
    const QString count = ViewText::tr("%n more znodes out of view", nullptr, layout.outside);
    canvas.text(lineOf(area, area.height() - 1.2, 1.2),
                {joinedByDot(count, advice), count, ViewText::tr("%1 more").arg(layout.outside), {}}, softType(canvas));
}

}  // namespace zab
