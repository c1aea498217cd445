// SPDX-License-Identifier: GPL-3.0-or-later
// A button in a picture acts on what it stands beside, and does what it says.
#pragma once

#include "tests/ui/views/audit/picture.h"

namespace zab::tests::pictures {

inline void auditButtons(const Picture& p) {
    const auto lineOf = [](const Item& button) { return spell(formatCommand(*button.command)); };
    for (const Item& power : p.all("power")) {
        if (const ServerId id = power.target.server)
            power.equal<"a power button crashes or starts its server">(
                lineOf(power).section(' ', 0, 1), spell(isRunning(p.server(id)) ? "crash" : "start", id),
                !isRunning(p.server(id)));
        if (const ClientId id = power.target.client) {
            const bool runs = p.client(id).alive && !p.client(id).expired;
            power.equal<"a power button crashes or connects its client">(lineOf(power),
                                                                         spell(id, runs ? "crash" : "connect"), !runs);
        }
    }
    for (const Item& scissors : p.all("scissors"))
        scissors.equal<"the scissors on a cut heal that link">(
            lineOf(scissors), QString("heal S%1-S%2").arg(scissors.first).arg(scissors.second));
    for (const Item& button : p.all("lock button")) {
        const RecipeView* recipe = recipeIn(p.cluster, p.one("lock part", button.first).target.path);
        const RecipePartView* part = recipe ? findBy(recipe->parts, button.client(), &RecipePartView::client) : nullptr;
        const QString line = lineOf(button);
        button.holds<"a recipe's button acts on its own client">(part &&
                                                                 line.split(' ').contains(spell(button.client())));
        if (!part) continue;
        if (button.says("^(Thaw|Release|Resign|Leave|Stop)$"))
            button.holds<"a recipe's button does what it says">(line.contains(button.text().toLower()),
                                                                button.text() == "Thaw");
        const bool waits = part->state == RecipeState::Starting || part->state == RecipeState::Waiting;
        if (!p.client(part->client).frozen)
            button.equal<"only a waiter can give up">(button.text() == "Give up", waits, waits);
    }
    for (const Item& button : p.all(""))
        if (const auto* partition = std::get_if<Partition>(button.command.get()))
            button.equal<"the CAP view cuts off the largest minority">(
                partition->sides.at(0).size(), (p.cluster.servers.size() - 1) / 2, p.cluster.servers.size() % 2 == 0);
}

}  // namespace zab::tests::pictures
