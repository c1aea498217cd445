// SPDX-License-Identifier: GPL-3.0-or-later
// Below the clients: a warning that two real programs hold the lock, the protected resource, or how many clients a
// handover wakes with and without the herd.
#include "engine/simulator/lab/lock_cost.h"
#include "ui/views/locks/lock_picture.h"
#include "ui/views/locks/locks_view.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr double kLockFullFooter = 4.6;

/// From the card of the last writer down to the resource.
void drawResourceUse(Canvas& canvas, const LockPicture& picture, const QRectF& resource) {
    const ResourceUse& use = picture.recipe.lastUse;
    const std::vector<LockColumn>& columns = picture.line.columns;
    const auto writer = std::ranges::find(columns, use.client, &LockColumn::client);
    if (writer == columns.end()) return;
    const QRectF card = picture.card(static_cast<std::size_t>(writer - columns.begin()));
    const QRectF way(card.left() + 1.5, card.bottom() + 0.15, 0, resource.top() - card.bottom() - 0.3);
    const QColor& color = canvas.color(use.isAccepted ? Ink::LeadingText : Ink::DownText);
    const QString token = zxidWord(use.token);
    const QString words = !use.isFenced    ? ViewText::tr("write accepted, token not checked")
                          : use.isAccepted ? ViewText::tr("write (token %1) accepted").arg(token)
                                           : ViewText::tr("write (token %1) rejected").arg(token);
    const QString brief = use.isAccepted ? ViewText::tr("accepted") : ViewText::tr("refused");
    canvas.begin(keyOf("resource use", use.client.value), {}, way);
    canvas.arrow(way.topLeft(), way.bottomLeft(), color);
    canvas.icon({way.left() + 1.3, way.center().y()}, 1.2, use.isAccepted ? "check" : "close", color);
    canvas.text({way.left() + 2.2, way.top(), resource.right() - way.left() - 2.2, way.height()},
                {picture.in.shows(Detail::Tokens) ? words : ViewText::tr("last write: %1").arg(brief), brief, {}},
                {TextSize::Body, FontRole::Strong, Qt::AlignLeft, color});
}

void drawLockResource(Canvas& canvas, const LockPicture& picture, const QRectF& area) {
    const RecipeView& recipe = picture.recipe;
    const bool isFull = area.height() >= kLockFullFooter;
    const QRectF box =
        isFull ? lineOf(area, 2, std::min(3.2, area.height() - 2)) : lineOf(area, 0, std::min(2.4, area.height()));
    if (isFull) drawResourceUse(canvas, picture, box);
    const bool hasToken = picture.in.shows(Detail::Tokens);
    const QString token = ViewText::tr("highest token seen: %1").arg(zxidWord(recipe.highestToken));
    const QString counts = ViewText::tr("writes: %1 OK, %2 rejected").arg(recipe.accepted).arg(recipe.rejected);
    canvas.begin(keyOf("resource"), {.kind = HitKind::RecipeResource, .path = recipe.path}, box);
    canvas.describe(ViewText::tr("Protected resource"), hasToken ? token + QLatin1Char('\n') + counts : counts);
    canvas.box(box, recipe.lastUse.isAccepted ? canvas.plain() : canvas.tinted(Ink::Down),
               picture.isFocusOnResource() ? Edge::Bold : Edge::Normal);
    const bool isWide = box.width() > (picture.in.isPlain() ? 48 : 60) && isFull;
    const TextSize size = isWide ? TextSize::Large : TextSize::Small;
    QRectF rest = box.adjusted(0.8, 0, -0.8, 0);
    const auto write = [&](const QString& words, const Type& type) {
        rest.setLeft(rest.left() + canvas.text(rest, {words, {}}, type) + (isWide ? 3 : 1));
    };
    // The lock's name says what it protects, as in /locks/printer.
    const QString name = QString::fromStdString(recipe.path).section(u'/', -1);
    const QString named = ViewText::tr("Resource: %1").arg(name);
    const bool hasRoomForName = isWide && canvas.widthOf(named, {size, FontRole::Strong}) < box.width() / 4;
    write(hasRoomForName ? named : ViewText::tr("Resource"), {size, FontRole::Strong});
    if (hasToken) write(token, {size});
    write(counts, {isWide ? TextSize::Body : size, FontRole::Body, Qt::AlignRight});
}

void drawHandoverBar(Canvas& canvas, const QRectF& row, bool isHerd, bool isShown, RecipeHandover handover) {
    const bool isWide = row.width() > 60;
    const QString count = ViewText::tr("%1 of %2 woken").arg(handover.woken).arg(handover.waiting);
    const QString briefCount = QStringLiteral("%1/%2").arg(handover.woken).arg(handover.waiting);
    const Type type{isWide ? TextSize::Body : TextSize::Small, isShown ? FontRole::Strong : FontRole::Body};
    const double nameWidth = isWide ? 17 : 16;
    const QRectF track(row.left() + nameWidth, row.top() + 0.15, isWide ? 26 : row.width() - nameWidth - 10,
                       row.height() - 0.3);
    canvas.begin(keyOf("handover", isHerd ? 1 : 0), {}, row);
    canvas.text({row.topLeft(), QSizeF(nameWidth - 0.3, row.height())}, {watchPatternWords(isHerd)}, type);
    canvas.box(track, {canvas.color(Ink::Track), {}, {}}, Edge::Thin, 0.3);
    const double share = std::min(1.0, handover.woken / std::max<double>(1, handover.waiting));
    canvas.box({track.topLeft(), QSizeF(std::max(0.3, track.width() * share), track.height())},
               {canvas.color(isHerd ? Ink::Down : Ink::Leading), {}, {}}, Edge::Thin, 0.3);
    QRectF rest(QPointF(track.right() + 0.7, row.top()), row.bottomRight());
    rest.setLeft(rest.left() + canvas.text(rest, {count, briefCount}, type) + 1);
    canvas.text(rest, {isShown ? ViewText::tr("this lock") : ViewText::tr("counted separately"), {}}, softType(canvas));
}

void drawHandoverBars(Canvas& canvas, const LockPicture& picture, const QRectF& area) {
    const RecipeView& recipe = picture.recipe;
    const RecipeHandover other = otherHandover(picture.in.cluster.recipes, recipe);
    const RecipeHandover chain = recipe.naive ? other : recipe.handover, herd = recipe.naive ? recipe.handover : other;
    canvas.begin({});
    const bool isLow = area.height() < kLockFullFooter;
    if (isLow || area.width() < 27) {
        const QString form = recipe.naive ? ViewText::tr("Last handover woke %1 of %2. Without the herd: %3 of %4.")
                                          : ViewText::tr("Last handover woke %1 of %2. With a herd: %3 of %4.");
        const QString words =
            form.arg(recipe.handover.woken).arg(recipe.handover.waiting).arg(other.woken).arg(other.waiting);
        const Type type{TextSize::Body, FontRole::Strong};
        if (isLow) canvas.text(lineOf(area, 0, std::min(2.0, area.height())), {words, {}}, type);
        else canvas.paragraph(area, words, type);
        return;
    }
    const double pitch = std::min(1.9, (area.height() - 0.2) / 3);
    canvas.text(lineOf(area, 0.2, pitch), {ViewText::tr("Clients woken by the last handover")},
                {TextSize::Body, FontRole::Strong});
    drawHandoverBar(canvas, lineOf(area, 0.2 + pitch, pitch), false, !recipe.naive, chain);
    drawHandoverBar(canvas, lineOf(area, 0.2 + 2 * pitch, pitch), true, recipe.naive, herd);
}

/// Beside the other kind of lock, each says only what its own last handover has cost.
void drawOwnHandover(Canvas& canvas, const RecipeView& lock, const QRectF& area) {
    if (lock.handover.waiting == 0) return;
    const QRectF line = lineOf(area, 0, std::min(2.8, area.height()));
    canvas.begin(keyOf("own handover", lock.naive ? 1 : 0), {}, line);
    canvas.box(line, canvas.tinted(lock.naive ? Ink::Down : Ink::Leading));
    canvas.text(line, {ViewText::tr("%1 of %2 woken").arg(lock.handover.woken).arg(lock.handover.waiting)},
                {line.height() >= 1.8 ? TextSize::Large : TextSize::Body, FontRole::Strong, Qt::AlignHCenter});
}

/// The user has started a lock with a herd, or has asked for the comparison. One waiting client is no herd.
bool isHerdAtIssue(const LockPicture& picture) {
    return picture.recipe.kind == RecipeKind::Lock && picture.recipe.handover.waiting > 1 &&
           (picture.in.options.toggled.contains(kHerdToggle) ||
            std::ranges::any_of(picture.in.cluster.recipes, &RecipeView::naive));
}

/// The real programs that hold the lock together, unless all of them only read. Nothing else tells of their mistake.
QStringList rivalHoldersOf(const RecipeView& recipe) {
    QStringList holders;
    bool hasWriter = false;
    for (const RecipePartView& part : recipe.parts) {
        if (part.state != RecipeState::Holding || !isRealClient(part.client)) continue;
        if (!holders.contains(clientWord(part.client))) holders << clientWord(part.client);
        hasWriter = hasWriter || part.role != "read";
    }
    return hasWriter && holders.size() > 1 ? holders : QStringList();
}

void drawRivalHolders(Canvas& canvas, const RecipeView& recipe, const QStringList& holders, const QRectF& area) {
    const bool elects = recipe.kind == RecipeKind::Election;
    const QString count =
        (elects ? ViewText::tr("%1 leaders at once") : ViewText::tr("%1 holders at once")).arg(holders.size());
    const QString words = (elects ? ViewText::tr("%1 and %2 both act as the leader")
                                  : ViewText::tr("%1 and %2 both act as the lock's holder"))
                              .arg(holders[0], holders[1]);
    const bool isFull = area.height() >= kLockFullFooter;
    const QRectF box = lineOf(area, isFull ? 0.8 : 0, std::min(3.6, area.height()));
    const TextSize size = isFull && box.width() > 60 ? TextSize::Huge : TextSize::Body;
    canvas.begin(keyOf("rival holders"), {}, box);
    canvas.describe(count);
    canvas.box(box, canvas.solid(Ink::Down, Ink::OnDown));
    canvas.text(box.adjusted(0.5, 0, -0.5, 0), {holders.size() == 2 ? words : count, count},
                {size, FontRole::Strong, Qt::AlignHCenter});
}

}  // namespace

QString watchPatternWords(bool isHerd) {
    return isHerd ? ViewText::tr("all watch the holder (herd)") : ViewText::tr("each watches the one ahead");
}

bool hasLockFooter(const LockPicture& picture) {
    return picture.isBesideOther || picture.recipe.lastUse.client || isHerdAtIssue(picture) ||
           !rivalHoldersOf(picture.recipe).empty();
}

void drawLockFooter(Canvas& canvas, const LockPicture& picture, const QRectF& area) {
    const RecipeView& recipe = picture.recipe;
    if (area.height() < 1.2 || picture.in.cluster.isReal()) return;
    if (const QStringList holders = rivalHoldersOf(recipe); !holders.empty())
        drawRivalHolders(canvas, recipe, holders, area);
    else if (recipe.lastUse.client) drawLockResource(canvas, picture, area);
    else if (picture.isBesideOther) drawOwnHandover(canvas, recipe, area);
    else if (isHerdAtIssue(picture)) drawHandoverBars(canvas, picture, area);
}

}  // namespace zab
