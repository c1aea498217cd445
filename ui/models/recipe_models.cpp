// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/recipe_models.h"

#include "ui/words/text/recipe_words.h"

#include <algorithm>

namespace zab {

namespace {

QString text(const std::string& s) { return QString::fromStdString(s); }
QString zxid(Zxid z) { return z.value ? operandText(z.value, OperandType::Zxid) : QString(); }
QString average(double value) { return value < 0 ? QString() : QString::number(value, 'f', value < 10 ? 1 : 0); }
bool isNumber(int role) { return role == Qt::TextAlignmentRole; }
QVariant rightAligned() { return QVariant::fromValue(Qt::Alignment(Qt::AlignRight | Qt::AlignVCenter)); }

}  // namespace

// --- all recipes ------------------------------------------------------------------------------------------------------

QVariant RecipeListModel::cell(const RecipeView& r, const QModelIndex& index, int role) const {
    if (isNumber(role) && index.column() >= Turns) return rightAligned();
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};
    const PerRelease cost = perRelease(r);
    switch (index.column()) {
        case Path: return text(r.path);
        case Kind: return recipeKindWord(r);
        case Summary: return recipeSummary(r);
        case Turns: return QVariant::fromValue<qlonglong>(r.turnCount);
        case PerReleaseNumbers: return cost.notifications < 0 ? QString() : tr("%1 / %2 / %3").arg(average(cost.notifications), average(cost.reads), average(cost.packets));
        default: return {};
    }
}

QStringList RecipeListModel::titles() const {
    return {tr("Recipe"), tr("Type"), tr("Now"), tr("Turns"), tr("Per release")};
}

QVariant RecipeListModel::titleTip(int column) const {
    return column == PerReleaseNumbers ? tr("Average number of notifications, reads, and packets per lock release") : titles().value(column);
}

// --- parts ------------------------------------------------------------------------------------------------------------

void RecipePartModel::setRecipe(const RecipeView& recipe, RunClock clock) {
    m_recipe = recipe;
    m_clock = clock;
    setRows(recipe.parts);
}

QVariant RecipePartModel::cell(const RecipePartView& p, const QModelIndex& index, int role) const {
    if (isNumber(role) && (index.column() == Number || index.column() == Token)) return rightAligned();
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};
    switch (index.column()) {
        case Client: return actorText(p.client);
        case Part: return recipeRoleWord(p.role);
        case State: return recipePartWord(m_recipe, p);
        case WaitsFor: return p.waitsFor ? actorText(p.waitsFor) : text(p.watches);
        case Number: return p.number < 0 ? QVariant() : QVariant::fromValue<qlonglong>(p.number);
        case Token: return zxid(p.token);
        case Znode: return text(p.znode);
        case Session: return p.session.value ? operandText(p.session.value, OperandType::Session) : QString();
        case Since: return timeText(p.since, m_clock);
        case Knows: return text(p.detail);
        default: return {};
    }
}

QStringList RecipePartModel::titles() const {
    return {tr("Client"), tr("Role"), tr("State"), tr("Waiting for"), tr("Number"), tr("Token"), tr("Znode"), tr("Session"), tr("Since"), tr("Known state")};
}

// --- turns ------------------------------------------------------------------------------------------------------------

void RecipeTurnModel::setRecipe(const RecipeView& recipe) {
    m_all = std::max<std::int64_t>(recipe.turnCount, static_cast<std::int64_t>(recipe.turns.size()));
    setRows({recipe.turns.rbegin(), recipe.turns.rend()});
}

QVariant RecipeTurnModel::cell(const RecipeTurnView& t, const QModelIndex& index, int role) const {
    if (isNumber(role) && index.column() != Client) return rightAligned();
    if (role != Qt::DisplayRole) return {};
    switch (index.column()) {
        case Number: return QVariant::fromValue<qlonglong>(m_all - index.row());
        case Client: return actorText(t.client);
        case TimeToAcquire: return durationText(t.acquired - t.asked);
        case Held: return durationText(t.released - t.acquired);
        case Notifications: return QVariant::fromValue<qlonglong>(t.notifications);
        case Reads: return QVariant::fromValue<qlonglong>(t.reads);
        case Packets: return QVariant::fromValue<qlonglong>(t.packets);
        default: return {};
    }
}

QStringList RecipeTurnModel::titles() const {
    return {tr("Turn"), tr("Client"), tr("Wait time"), tr("Hold time"), tr("Notifications"), tr("Reads"), tr("Packets")};
}

}  // namespace zab
