// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/scene/power_buttons.h"

#include "ui/scene/stage_words.h"

#include <algorithm>

namespace zab {

QString powerButtonName(const QString& server, bool isRunning) {
    return (isRunning ? StageText::tr("Crash %1") : StageText::tr("Restart %1")).arg(server);
}

// On the corner of the card, where it covers none of the card's text.
void addPowerButtons(std::vector<ShapeGroup>& groups, const ClusterView& view, const StageLayout& layout,
                     const ShapeBuilder& draw) {
    for (const ServerView& server : view.servers) {
        const CardPlace* place = layout.card(server.id);
        if (!place) continue;
        const bool isRunning = server.life == ServerLife::Up || server.life == ServerLife::Frozen;
        const double side = std::clamp(place->card.width() / 7, 20.0, 40.0);
        ShapeGroup& button = groups.emplace_back();
        button.target = {HitKind::Power, server.id};
        button.bounds = QRectF(0, 0, side, side);
        button.bounds.moveCenter(place->card.topRight() + QPointF(1, -1) * side / 12);
        button.bounds.moveTop(std::max(1.0, button.bounds.top()));
        button.bounds.moveRight(std::min(layout.size.width() - 1, button.bounds.right()));
        if (draw.words()) {
            button.name = button.tip = powerButtonName(serverWord(server.id), isRunning);
            button.state = stateWord(server);
        }
        const double inset = side / 5;
        draw.ellipse(button, button.bounds, draw.ink(isRunning ? Ink::Surface : Ink::Text), draw.ink(Ink::LineStrong));
        draw.icon(button, button.bounds.adjusted(inset, inset, -inset, -inset), QStringLiteral("power"),
                  draw.ink(isRunning ? Ink::Text : Ink::Surface));
    }
}

}  // namespace zab
