// SPDX-License-Identifier: GPL-3.0-or-later
// The rows of a card that tell what the server holds at the znodes that a lesson or a person is after.
#include "ui/scene/card_scene.h"
#include "ui/scene/stage_words.h"
#include "ui/scene/text_fit.h"

#include <QStringList>

#include <algorithm>

namespace zab {
namespace {

QString holderOfSession(const ClusterView& view, SessionId session) {
    const auto client = std::ranges::find(view.clients, session, &ClientView::session);
    return client == view.clients.end() ? QString() : clientWord(client->id);
}

/// What else there is to know of a znode here, the most telling first.
QStringList remarksOnZnode(const CardContext& c, const std::string& path, const Znode* znode) {
    QStringList remarks;
    for (const WatchView& watch : c.server.watches) {
        if (watch.path != path || watch.sessions.empty()) continue;
        const QString who = watch.sessions.size() == 1 ? holderOfSession(c.view, watch.sessions.front()) : QString();
        remarks
            << StageText::tr("watch %1").arg(who.isEmpty() ? QStringLiteral("×%1").arg(watch.sessions.size()) : who);
    }
    if (znode && znode->isEphemeral()) {
        const QString owner = holderOfSession(c.view, znode->ephemeralOwner);
        remarks << (owner.isEmpty() ? StageText::tr("ephemeral") : StageText::tr("owner %1").arg(owner));
    }
    const auto cell = std::find_if(c.server.log.rbegin(), c.server.log.rend(),
                                   [&](const LogCell& l) { return l.path == path && !l.voided; });
    if (cell != c.server.log.rend())
        remarks << (cell->zxid <= c.server.lastSynced ? StageText::tr("in log: %1") : StageText::tr("writing %1"))
                       .arg(zxidWord(cell->zxid));
    return remarks;
}

}  // namespace

void addValues(std::vector<ShapeGroup>& groups, const CardContext& c) {
    const ShapeBuilder& draw = c.draw;
    const double s = draw.scale();
    const bool hasTree = c.server.life == ServerLife::Up || c.server.life == ServerLife::Frozen;
    QRectF row(c.place.values.left() + 5 * s, c.place.values.top() - 3 * s, c.place.values.width() - 10 * s,
               (stage_size::kValueRow - 1) * s);
    for (const std::string& path : c.options.paths) {
        const Znode* znode = hasTree ? c.server.tree.find(path) : nullptr;
        const QStringList remarks = remarksOnZnode(c, path, znode);
        const QString name = QString::fromStdString(path);
        const QString text = znode     ? holdingWord(path, znode->data)
                             : hasTree ? StageText::tr("no %1", "a znode").arg(name)
                                       : name;
        if (hasTree || !remarks.isEmpty()) {
            ShapeGroup& g = groups.emplace_back();
            g.target = {HitKind::Value, c.server.id};
            g.target.path = path;
            g.bounds = row;
            if (draw.words()) {
                g.name = StageText::tr("znode %1 at %2").arg(name, serverWord(c.server.id));
                g.state = (QStringList{text} + remarks).join(QStringLiteral(", "));
            }
            // A tree that serves nobody may hold what was never committed.
            const bool served = znode && c.server.serving;
            const QColor ground = draw.ink(served ? Ink::Client : Ink::Raised);
            const QColor ink = draw.ink(served ? Ink::OnClient : Ink::TextSoft);
            draw.rect(g, row, 4 * s, ground, c.options.selected == g.target ? draw.ink(Ink::Accent) : QColor(), 2);
            QRectF room = row.adjusted(6 * s, 0, -6 * s, 0);
            const FontRole role = served ? FontRole::Strong : FontRole::Body;
            const double used =
                draw.label(g, room, fitMiddle(role, draw.pixels(role), text, room.width()), {role, ink, ground});
            room.setLeft(room.left() + used + 6 * s);
            draw.label(g, room, draw.firstFitting(FontRole::Small, room.width(), {remarks.value(0), QString()}),
                       {FontRole::Small, ink, ground, Qt::AlignRight | Qt::AlignVCenter});
        }
        row.translate(0, stage_size::kValueRow * s);
    }
}

}  // namespace zab
