// SPDX-License-Identifier: GPL-3.0-or-later
// The upper row: what the servers have.
#include "engine/real_ensemble/observed/seen_tree.h"
#include "engine/zookeeper/client/recipes/recipe_context.h"
#include "ui/views/locks/lock_picture.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

QString lockNumberWord(std::int64_t number) { return QStringLiteral("…%1").arg(number, 4, 10, QLatin1Char('0')); }

QString lockDataWord(std::string_view data) {
    QString text = QString::fromUtf8(data.data(), std::ssize(data));
    for (QChar& c : text)
        if (!c.isPrint()) c = QLatin1Char('.');
    return QLatin1Char('"') + text + QLatin1Char('"');
}

/// A second znode of a client that takes part with another one. Nobody will delete it.
bool isOrphanZnode(const RecipeView& recipe, const LockColumn& column) {
    return isChain(recipe.kind) && column.exists() && !column.client && column.owner &&
           std::ranges::count(recipe.parts, column.owner, &RecipePartView::client) > 0;
}

struct LockZnodeNote {
    QString full, brief;
    bool isData = false;
};

LockZnodeNote noteOfLockZnode(const RecipeView& recipe, const LockColumn& column) {
    const QString owner = clientWord(column.owner);
    if (column.presence == LockColumn::Presence::Deleted) return {ViewText::tr("deleted"), {}};
    if (!column.exists()) return {ViewText::tr("does not exist"), ViewText::tr("missing")};
    if (isOrphanZnode(recipe, column)) return {ViewText::tr("orphaned by %1").arg(owner), ViewText::tr("orphan")};
    if (column.owner) return {ViewText::tr("owner %1").arg(owner), owner};
    if (column.isEphemeral) return {ViewText::tr("from old session"), ViewText::tr("orphan")};
    const bool isParent = column.path == recipe.path;
    if (isParent && recipe.kind != RecipeKind::Config && recipe.kind != RecipeKind::Barrier)
        return {ViewText::tr("children: %1").arg(recipe.childCount), {}};
    if (column.data.empty()) return {ViewText::tr("exists"), {}};
    return {lockDataWord(column.data), {}, true};
}

Tone toneOfLockZnode(const Canvas& canvas, const RecipeView& recipe, const LockColumn& column) {
    if (!column.exists())
        return {canvas.color(Ink::Surface), canvas.color(Ink::LineStrong), canvas.color(Ink::TextSoft)};
    if (isOrphanZnode(recipe, column) || column.is(RecipeState::Lost)) return canvas.tinted(Ink::Down);
    if (isChain(recipe.kind) && column.is(RecipeState::Holding)) return canvas.tinted(Ink::Leading);
    if (!column.isEphemeral) return canvas.plain();
    return {canvas.color(Ink::Client), canvas.color(Ink::OnClient), canvas.color(Ink::Text)};
}

void drawLockZnodeName(Canvas& canvas, const QRectF& line, const QString& name, std::int64_t number) {
    Type type{TextSize::Large, FontRole::MonoStrong, Qt::AlignHCenter};
    if (line.height() < 2 || canvas.widthOf(name, type) > line.width()) type.size = TextSize::Body;
    const bool fits = canvas.widthOf(name, type) <= line.width();
    canvas.userText(line, fits || number < 0 ? name : lockNumberWord(number), type);
}

void drawLockZnode(Canvas& canvas, const LockPicture& picture, const LockColumn& column, const QRectF& box) {
    const RecipeView& recipe = picture.recipe;
    const std::string path(column.path);
    LockZnodeNote note = noteOfLockZnode(recipe, column);
    // A real program writes its name or its address there, which says more than the number that ZabLab gives it.
    if (picture.in.cluster.isReal() && !column.data.empty()) note = {lockDataWord(column.data), {}, true};
    if (real::unreadAt(picture.in.cluster, path)) note = {ViewText::tr("not read"), {}};
    canvas.begin(keys::lockZnode(path),
                 {.kind = HitKind::RecipeZnode, .server = recipe.server, .client = column.owner, .path = path}, box);
    if (canvas.hasWords()) canvas.describe(QString::fromStdString(path), note.full);
    canvas.box(box, toneOfLockZnode(canvas, recipe, column), column.exists() ? Edge::Normal : Edge::Dashed);
    const QRectF room = box.adjusted(0.3, box.height() * 0.07, -0.3, -box.height() * 0.07);
    const double split = room.height() * 0.56;
    drawLockZnodeName(canvas, lineOf(room, 0, split), lockZnodeName(picture, column), column.number);
    const QRectF below = lineOf(room, split, room.height() - split);
    const Type type{box.height() < 4 ? TextSize::Small : TextSize::Body, FontRole::Body, Qt::AlignHCenter};
    if (note.isData) canvas.userText(below, note.full, type);
    else canvas.text(below, {note.full, note.brief, {}}, type);
}

}  // namespace

QString lockZnodeName(const LockPicture& picture, const LockColumn& column) {
    const RecipeView& recipe = picture.recipe;
    constexpr std::size_t kDigits = 10, kUuid = 32, kCuratorPrefix = 40;  // "_c_", a UUID with hyphens, "-"
    std::string_view name = column.path == recipe.path ? column.path : nameIn(column.path);
    if (column.number < 0 || column.path == recipe.path) return QString::fromUtf8(name.data(), std::ssize(name));
    // The prefix "latch-" is a name from the client library.
    if (recipe.kind == RecipeKind::Election && !picture.in.shows(Detail::Calls)) return lockNumberWord(column.number);
    name.remove_suffix(kDigits);
    if (name.size() > kUuid)
        name.remove_prefix(name.starts_with("_c_") ? std::min(name.size(), kCuratorPrefix) : kUuid);
    return QString::fromUtf8(name.data(), std::ssize(name)) + lockNumberWord(column.number);
}

void drawLockZnodes(Canvas& canvas, const LockPicture& picture) {
    for (std::size_t i = 0; i < picture.line.columns.size(); ++i) {
        const LockColumn& column = picture.line.columns[i];
        if (column.presence != LockColumn::Presence::None) drawLockZnode(canvas, picture, column, picture.znode(i));
    }
}

}  // namespace zab
