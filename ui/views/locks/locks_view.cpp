// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/locks/locks_view.h"

#include "engine/real_ensemble/observed/live_roles.h"
#include "engine/real_ensemble/observed/seen_tree.h"
#include "ui/views/kit/session_time.h"
#include "ui/views/locks/lock_picture.h"
#include "ui/views/locks/shown_recipe.h"
#include "ui/words/text/recipe_table.h"
#include "ui/words/text/recipe_words.h"

#include <cmath>

namespace zab {
namespace {

constexpr double kLockLeastPitch = 8, kLockRoomyPitch = 11, kLockWidestPitch = 20, kLeastForTwoLocks = 44;
constexpr std::size_t kLockMostColumns = 12;

/// Real programs may do without sequential znodes, and then no number decides.
bool isLineWithoutNumbers(const RecipeView& recipe) {
    return isChain(recipe.kind) &&
           std::ranges::all_of(recipe.parts, [](const auto& p) { return isRealClient(p.client) && p.number < 0; });
}

QString ruleOfRecipe(const RecipeView& recipe) {
    return isLineWithoutNumbers(recipe) ? recipeKindWord(recipe) : ViewText::tr(recipeSpec(recipe.kind).rule);
}

void drawRecipeTab(Canvas& canvas, const QRectF& tab, const RecipeView& recipe, const QString& label, bool isShown) {
    canvas.begin(keyOf("recipe tab", recipe.path), {.kind = HitKind::RecipeTitle, .path = recipe.path}, tab);
    if (canvas.hasWords()) canvas.describe(QString::fromStdString(recipe.path), recipeSummary(recipe));
    canvas.box(tab, isShown ? canvas.solid(Ink::Text, Ink::Surface) : canvas.plain(), Edge::Thin, 0.45);
    canvas.userText(tab.adjusted(0.4, 0, -0.4, 0), label, {TextSize::Body, FontRole::MonoStrong, Qt::AlignHCenter});
}

/// A tab for each recipe. If they do not fit, one tab after the shown one leads on to the next. Returns their width.
double drawRecipeTabs(Canvas& canvas, const ViewInput& in, const RecipeView& shown, const QRectF& line) {
    const std::vector<RecipeView>& all = in.cluster.recipes;
    const auto pathOf = [](const RecipeView& recipe) { return QString::fromStdString(recipe.path); };
    const auto widthOf = [&canvas](const QString& label) {
        return canvas.widthOf(label.left(80), {TextSize::Body, FontRole::MonoStrong}) + 1.2;
    };
    double x = line.left(), needed = 0;
    const auto add = [&](const RecipeView& recipe, const QString& label, double most) {
        const double width = std::min(widthOf(label), most);
        drawRecipeTab(canvas, {x, line.top() + 0.1, width, line.height() - 0.2}, recipe, label, &recipe == &shown);
        x += width + 0.4;
    };
    for (std::size_t i = 0; i < all.size() && needed <= line.width(); ++i) needed += widthOf(pathOf(all[i])) + 0.4;
    if (needed <= line.width()) {
        for (const RecipeView& recipe : all) add(recipe, pathOf(recipe), line.width());
    } else {
        const QString more = ViewText::tr("+%1 more").arg(all.size() - 1);
        add(shown, pathOf(shown), line.width() - widthOf(more) - 0.4);
        add(&shown == &all.back() ? all.front() : *std::next(&shown), more, line.width());
    }
    return x - line.left();
}

void drawLocksHeading(Canvas& canvas, const ViewInput& in, const RecipeView* recipe, QRectF line,
                      bool isBesideOther = false) {
    if (!isBesideOther || recipe->naive)
        line.setRight(line.right() -
                      drawMenuButton(canvas, in, line.adjusted(0, 0, 0, -0.15), kRecipeMenu, ViewText::tr("Recipes")));
    if (recipe && in.cluster.recipes.size() > 1 && !in.options.isQuiet && !isBesideOther) {
        line.setLeft(line.left() + drawRecipeTabs(canvas, in, *recipe, line));
    } else if (recipe) {
        const QString path = QString::fromStdString(recipe->path);
        const Type type{TextSize::Large, FontRole::MonoStrong};
        const QRectF title(line.topLeft(),
                           QSizeF(std::min(line.width(), canvas.widthOf(path.left(80), type) + 0.1), line.height()));
        canvas.begin(keyOf("recipe tab", recipe->path), {.kind = HitKind::RecipeTitle, .path = recipe->path}, title);
        if (canvas.hasWords()) canvas.describe(path, recipeSummary(*recipe));
        line.setLeft(line.left() + canvas.userText(title, path, type) + 0.4);
    }
    canvas.begin({});
    if (isBesideOther)
        canvas.text(line.adjusted(0.5, 0.1, 0, 0), {watchPatternWords(recipe->naive), {}},
                    {TextSize::Body, FontRole::Strong});
    else if (recipe && real::hasOnlyReadOnlySources(in.cluster))
        canvas.text(line.adjusted(0.5, 0.1, 0, 0),
                    {ViewText::tr("read-only server: may be outdated"), ViewText::tr("may be outdated"), {}},
                    {TextSize::Body, FontRole::Strong, Qt::AlignLeft, canvas.color(Ink::DownText)});
    else if (recipe && !in.isPlain())
        canvas.text(line.adjusted(0.5, 0.1, 0, 0), {ruleOfRecipe(*recipe), recipeKindWord(*recipe), {}},
                    softType(canvas, TextSize::Body));
    else if (recipe && recipe->lastUse.client && in.shows(Detail::Tokens))
        canvas.text(line.adjusted(0.5, 0.1, 0, 0), {ViewText::tr("a token is its znode's zxid"), {}},
                    softType(canvas, TextSize::Body));
}

/// Names the upper row, and what has no label of its own.
void drawLockLegend(Canvas& canvas, const LockPicture& picture, QRectF line) {
    const RecipeView& recipe = picture.recipe;
    const bool isNumbered = isChain(recipe.kind) && !isLineWithoutNumbers(recipe);
    const QString row = !recipe.server ? ViewText::tr("no server is running; showing the last known znodes")
                        : picture.in.cluster.isReal() ? ViewText::tr("znodes as last read")
                        : isNumbered                  ? ViewText::tr("ephemeral sequential znodes")
                                                      : ViewText::tr("znodes");
    canvas.begin({});
    line.setLeft(line.left() + canvas.text(line, {row, {}}, softType(canvas)) + 1.5);
    if (recipe.lastUse.client)
        line.setLeft(line.left() + 1.5 +
                     canvas.text(line, {ViewText::tr("a token is its znode's zxid"), {}}, softType(canvas)));
    const Type right = softType(canvas, TextSize::Small, Qt::AlignRight);
    if (const int done = picture.line.hiddenDone; done > 0)
        line.setRight(line.right() - canvas.text(line, {ViewText::tr("done, not shown: %1").arg(done), {}}, right) -
                      1.5);
    if (const UnreadZnode* unread = real::unreadAt(picture.in.cluster, recipe.path))
        canvas.text(line, {ViewText::tr("%1 of %2 znodes read").arg(recipe.znodes.size()).arg(unread->children), {}},
                    right);
    if (picture.line.watches.empty()) return;
    if (const double width = canvas.text(line.adjusted(1.5, 0, 0, 0), {ViewText::tr("watch"), {}}, right); width > 0)
        canvas.icon({line.right() - width - 0.9, line.center().y()}, 1.1, "observer", canvas.color(Ink::OnClient));
}

/// The rows share the height that the footer leaves. Slim columns stay lower, because their cards would be mostly
/// empty.
void placeLockRows(LockPicture& picture, const QRectF& area) {
    constexpr double kRoomForWire = 1.3;  // A client's messages pass between the cards and the badge.
    const double footer = hasLockFooter(picture) ? std::clamp(2 + 0.3 * (area.height() - 14), 2.0, 6.2) : kRoomForWire;
    const double least = picture.in.hasButtons() ? 5.6 : 4.4, legend = std::clamp(area.height() * 0.16 - 1.9, 0.4, 2.2);
    const double spare = area.height() - footer - legend - 6 - least;
    const double roominess = std::clamp(spare / 6.1, 0.0, picture.pitch < kLockLeastPitch ? 1.7 : 4.0);
    picture.znodes = lineOf(area, legend, 2.7 + 1.7 * roominess);
    picture.cards = lineOf(area, legend + 6 + 3.6 * roominess, least + 2.5 * roominess);
}

void drawRecipeColumns(Canvas& canvas, const ViewInput& in, const RecipeView& recipe, const QRectF& area,
                       bool isBesideOther = false) {
    const auto columnsOf = [&area](double pitch) {
        return std::clamp<std::size_t>(static_cast<std::size_t>(area.width() / pitch), 4, kLockMostColumns);
    };
    LockPicture picture{
        in, recipe, lockLineOf(in, recipe, columnsOf(kLockRoomyPitch), columnsOf(kLockLeastPitch)), {}, {}};
    picture.isBesideOther = isBesideOther;
    for (LockColumn& column : picture.line.columns) {
        column.hidesPart = !in.shows(Detail::Roles) && column.exists();
        if (column.hidesPart) column.part = nullptr;
    }
    if (!in.shows(Detail::Roles) && isQuestionOpen(in)) picture.line.watches.clear();
    const auto count = static_cast<double>(std::max<std::size_t>(1, picture.line.columns.size()));
    picture.gap = std::clamp((area.width() / count - 6) * 0.25, area.width() < 25 ? 0.25 : 0.6, 2.8);
    picture.pitch = std::min(std::max(kLockWidestPitch, area.width() * 0.3), (area.width() + picture.gap) / count);
    placeLockRows(picture, area);

    if (const double above = picture.znodes.top() - area.top(); above >= 1.5 && !in.isPlain())
        drawLockLegend(canvas, picture, lineOf(area, above - 1.45, 1.2));
    if (picture.line.columns.empty() && !real::unreadAt(in.cluster, recipe.path))
        canvas.text(picture.cards, {ViewText::tr("Nobody is in line."), {}},
                    softType(canvas, TextSize::Large, Qt::AlignHCenter));
    drawLockArrows(canvas, picture);
    drawLockZnodes(canvas, picture);
    drawLockCards(canvas, picture);
    drawLockFooter(canvas, picture, {QPointF(area.left(), picture.cards.bottom() + 0.5), area.bottomRight()});
}

/// A run that has only a chain and a herd, each with its own few clients, shows them side by side.
bool hasChainAndHerd(const ViewInput& in, const QRectF& area) {
    const std::vector<RecipeView>& all = in.cluster.recipes;
    const auto fits = [](const RecipeView& lock) {
        return lock.kind == RecipeKind::Lock && !lock.lastUse.client && lock.parts.size() <= 4 &&
               lock.znodes.size() <= lock.parts.size();
    };
    const auto isInBoth = [&all](const RecipePartView& part) {
        return findBy(all[1].parts, part.client, &RecipePartView::client) != nullptr;
    };
    return !in.cluster.isReal() && all.size() == 2 && all[0].naive != all[1].naive &&
           area.width() >= kLeastForTwoLocks && std::ranges::all_of(all, fits) &&
           std::ranges::none_of(all[0].parts, isInBoth);
}

QString whyNoLock(const ClusterView& cluster) {
    if (!cluster.isReal()) return ViewText::tr("No client holds or waits for a lock. Click Lock to add one.");
    return ViewText::tr("No lock has been found so far. If you know where one is, select it in the Tree view.");
}

}  // namespace

void drawLocks(Canvas& canvas, const ViewInput& in, const Roster& roster) {
    const RecipeView* recipe = shownRecipe(in.cluster, in.options.selected);
    drawHeading(canvas, roster.title, ViewText::tr("Locks"), {}, "lock");
    const QRectF body = roster.body();
    if (hasChainAndHerd(in, body)) {
        for (const RecipeView& lock : in.cluster.recipes) {
            const double cut = body.width() / 2 + 1.4, left = lock.naive ? cut : 0;
            drawLocksHeading(canvas, in, &lock, roster.heading.adjusted(left, 0, left - cut, 0), true);
            drawRecipeColumns(canvas, in, lock, body.adjusted(left, 0, left - cut, 0), true);
        }
        return;
    }
    drawLocksHeading(canvas, in, recipe, roster.heading);
    if (recipe) return drawRecipeColumns(canvas, in, *recipe, body);
    canvas.paragraph(lineOf(body, body.height() * 0.35, 9, 2), whyNoLock(in.cluster),
                     softType(canvas, TextSize::Large, Qt::AlignHCenter));
}

}  // namespace zab
