// SPDX-License-Identifier: GPL-3.0-or-later
// The lower row: what the clients believe, and their buttons. Also the folds of both rows.
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/command.h"
#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/owner_countdown.h"
#include "ui/views/kit/session_time.h"
#include "ui/views/locks/lock_picture.h"
#include "ui/words/text/real_words.h"
#include "ui/words/text/recipe_words.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

LockStatus statusOfHolder(const Canvas& canvas, const RecipeView& recipe, const LockColumn& column) {
    const Tone card = canvas.tinted(Ink::Leading), plate = canvas.solid(Ink::LeadingText, Ink::Surface);
    if (!isChain(recipe.kind))
        return {recipePartWord(recipe, *column.part), recipeStateWord(recipe.kind, RecipeState::Holding), card, plate};
    if ((!column.exists() && !isRealClient(column.client)) || isOutdated(recipe, *column.part))
        return {recipe.kind == RecipeKind::Election ? ViewText::tr("thinks it won")
                                                    : ViewText::tr("thinks it's the holder"),
                ViewText::tr("stale"), canvas.tinted(Ink::Looking), canvas.solid(Ink::Looking, Ink::OnLooking),
                "warning"};
    if (recipe.kind == RecipeKind::Election) return {ViewText::tr("LEADS"), {}, card, plate, "key"};
    if (column.part->role == "read") return {ViewText::tr("READS"), {}, card, plate, "key"};
    if (column.part->role == "write") return {ViewText::tr("WRITES"), {}, card, plate, "key"};
    return {ViewText::tr("HOLDS IT"), ViewText::tr("HOLDS"), card, plate, "key"};
}

/// What the client knows besides its state. A token matters only once somebody has used the resource.
QString noteOfLockPart(const ViewInput& in, const RecipeView& recipe, const RecipePartView& part) {
    if (isRealClient(part.client) && isOutdated(recipe, part))
        return !part.session           ? ViewText::tr("session ended")
               : part.token.value == 0 ? ViewText::tr("has no znode")
                                       : ViewText::tr("not first in line");
    if (isRealClient(part.client) && part.number >= 0 && part.watches == recipe.path)
        return ViewText::tr("watches all znodes");
    const bool hasToken = isChain(recipe.kind) && part.token.value != 0 && part.state != RecipeState::Done;
    if (hasToken && recipe.lastUse.client && in.shows(Detail::Tokens))
        return ViewText::tr("token %1").arg(zxidWord(part.token));
    if (part.role.empty() && part.state == RecipeState::Done) return {};
    if (part.role == "discover") return ViewText::tr("instances: %1").arg(part.instances.size());
    if (recipe.kind == RecipeKind::DoubleBarrier)
        return part.state == RecipeState::Waiting && part.watches.ends_with("/ready")
                   ? ViewText::tr("needs %1 clients").arg(part.options.count)
                   : QString();
    QString role = part.role == "provide" ? QString() : recipeRoleWord(part.role);
    if (part.detail.empty() || isChain(recipe.kind) || part.role == "provide") return role;
    const QString detail = QString::fromStdString(part.detail.substr(0, 200));
    return role.isEmpty() ? ViewText::tr("sees %1").arg(detail) : QStringLiteral("%1 \"%2\"").arg(role, detail);
}

/// A request is only a dot on its wire, so the card says what it asks. It also says why a dead client's znode goes.
QString noteOfLockClient(const ViewInput& in, const RecipeView& recipe, const ClientView& client) {
    if (!isChain(recipe.kind) || isRealClient(client.id) || isQuestionOpen(in)) return {};
    const auto isOwn = [&client](const Event& e) { return fields::Session{e}.session() == client.lastSession; };
    const bool hasExpired = !client.alive && !shownCountdown(in, client.id) &&
                            in.trace.newest({.kinds = {EventKind::SessionExpired}, .from = in.oldestEvent()}, isOwn);
    if (hasExpired && in.shows(Detail::Timeouts)) return ViewText::tr("session expired");
    if (!client.alive || client.pending.empty() || !client.pending.front().path.starts_with(recipe.path)) return {};
    const ClientCallView& call = client.pending.front();
    if (call.op.starts_with("create")) return ViewText::tr("sent: create");
    if (call.op.starts_with("getChildren")) return ViewText::tr("lists the line");
    if (call.op == "delete") return ViewText::tr("sent: delete");
    return call.watch ? ViewText::tr("sets a watch") : QString();
}

/// If `placeOfKey` is empty, it gets the place of the plate's key, which is then left to the caller.
void drawLockPlate(Canvas& canvas, const QRectF& plate, const LockStatus& status, const QString& note,
                   std::optional<QPointF>* placeOfKey = nullptr) {
    canvas.box(plate, status.plate, Edge::Thin, 0.4);
    const bool hasNote = !note.isEmpty() && plate.height() >= 2.5;
    QRectF line = lineOf(plate, hasNote ? 0.1 : 0, plate.height() * (hasNote ? 0.52 : 1), 0.2);
    Type type{TextSize::Large, FontRole::Strong, Qt::AlignHCenter};
    const double iconRoom = status.icon ? 1.7 : 0;
    const auto fits = [&](const QString& words) { return canvas.widthOf(words, type) + iconRoom <= line.width(); };
    if (plate.height() < 2.2 || !fits(status.full)) type.size = TextSize::Body;
    if (!fits(status.full)) type.size = TextSize::Small;
    const bool fitsAlone = canvas.widthOf(status.full, type) <= line.width();
    // The eye follows the key from one holder to the next, so the longer words give way to it.
    const bool hasKey = QLatin1String(status.icon) == QLatin1String("key"), crowdsKey = hasKey && !fits(status.full);
    QString words = (fitsAlone && !crowdsKey) || status.brief.isEmpty() ? status.full : status.brief;
    // Rather than half of a word, a narrow plate shows its icon alone, or lighter letters from edge to edge.
    if (canvas.widthOf(words, type) > line.width()) {
        if (status.icon) words.clear();
        type.font = FontRole::Body;
        line.adjust(-0.2, 0, 0.2, 0);
    }
    if (status.icon && fits(words)) {
        line.setLeft(line.left() + iconRoom);
        const double left = line.center().x() - canvas.widthOf(words, type) / 2;
        const QPointF place(left - 0.95, line.center().y());
        if (hasKey && placeOfKey && !*placeOfKey) *placeOfKey = place;
        else canvas.icon(place, 1.25, status.icon, status.plate.text);
    }
    canvas.userText(line, words, type);
    if (hasNote)
        canvas.userText(lineOf(plate, plate.height() * 0.54, plate.height() * 0.42, 0.2), note,
                        {TextSize::Small, FontRole::Body, Qt::AlignHCenter});
}

void drawLockCardHead(Canvas& canvas, const QRectF& head, const ClientView& client) {
    const QString id = clientWord(client.id);
    Type type{head.height() < 2.2 ? TextSize::Large : TextSize::Huge, FontRole::Strong};
    // Digits differ in width, but no client may look more important than the next.
    if (canvas.widthOf(QString(id.size(), u'C'), type) > head.width()) type.size = TextSize::Body;
    const QRectF rest = head.adjusted(canvas.userText(head, id, type) + 0.4, 0.1, 0, 0);
    if (!client.alive || (!client.frozen && client.connected && !client.cut)) return;
    QString word = client.connected ? ViewText::tr("cut off") : ViewText::tr("disconnected");
    if (client.frozen) word = ViewText::tr("frozen");
    if (rest.width() < 1.1) return;
    canvas.icon({rest.left() + 0.55, rest.center().y()}, 1.1, client.frozen ? "freeze" : "partition",
                canvas.color(Ink::Text));
    canvas.text(rest.adjusted(1.4, 0, 0, 0), {word, {}}, {TextSize::Small, FontRole::Strong});
}

void drawLockButton(Canvas& canvas, const LockPicture& picture, const RecipePartView& part, const ClientView& client,
                    const QRectF& rect) {
    const QString key = keyOf("lock button", client.id.value);
    if (!client.alive) return;
    if (client.frozen)
        return drawButton(canvas, picture.in, rect, key, ViewText::tr("Thaw"), FreezeClient{client.id, false});
    if (client.expired || part.state == RecipeState::Lost) return;
    if (part.state == RecipeState::Done)
        return drawButton(canvas, picture.in, rect, key, ViewText::tr("Ask again"),
                          StartRecipe{client.id, part.options, {}});
    const RecipeEnd end = recipeEnd(part.options.kind, part.options.role);
    const bool holds = part.state == RecipeState::Holding || part.state == RecipeState::Unsure;
    const bool isLine = isChain(picture.recipe.kind);
    const QString label = !holds                      ? ViewText::tr("Give up")
                          : end == RecipeEnd::Release ? ViewText::tr("Release")
                          : end == RecipeEnd::Resign  ? ViewText::tr("Resign")
                          : end == RecipeEnd::Leave   ? ViewText::tr("Leave")
                                                      : ViewText::tr("Stop");
    drawButton(canvas, picture.in, rect, key, label, LeaveRecipe{client.id, end, picture.recipe.path, {}},
               holds && isLine && !isLeftOver(picture.in, picture.recipe.path));
}

/// Two things share the card: the client, which the kit rings as evidence, and on top its part, which is clicked.
void drawLockCard(Canvas& canvas, const LockPicture& picture, const LockColumn& column, const ClientView& client,
                  const QRectF& card, std::optional<QPointF>& placeOfKey) {
    const ViewInput& in = picture.in;
    const RecipeView& recipe = picture.recipe;
    const LockStatus status = statusInLock(canvas, recipe, column, client);
    const bool obeys = in.options.powerButtons && !isRealClient(client.id), isLow = card.height() < 8.1;
    const bool isFocus = in.isFocus(client.id) && !picture.isFocusOnWake() && !picture.isFocusOnResource();
    const double margin = isLow || card.width() < 10 ? 0.35 : 0.6;
    const QRectF head = lineOf(card, 0.1, card.height() < 7.3 ? 2 : 2.5, margin + 0.1);
    const double buttonHeight = isLow ? 1.5 : 1.9;
    QRectF button = lineOf(card, card.height() - margin - buttonHeight, buttonHeight, margin);
    QRectF plate = lineOf(card, head.bottom() - card.top(), 0, margin);
    const double aboveButton = button.top() - margin * 0.7;
    plate.setBottom(in.hasButtons() ? aboveButton : button.bottom());
    // A countdown takes the place of the button if the client has none, and else shares its line.
    QRectF forCountdown;
    if (shownCountdown(in, client.id) && !(obeys && client.alive && in.hasButtons()) &&
        aboveButton - plate.top() >= 1.2) {
        forCountdown = button;
        plate.setBottom(aboveButton);
    } else if (shownCountdown(in, client.id) && obeys && button.width() >= 9) {
        forCountdown = button.adjusted(0, 0, -6, 0);
        button.setLeft(button.right() - 5.6);
    }

    canvas.begin(keys::card(client.id), {.kind = HitKind::Client, .client = client.id}, card);
    if (isChain(recipe.kind) && !column.path.empty()) canvas.belongsTo(keys::lockZnode(std::string(column.path)));
    if (canvas.hasWords())
        canvas.describe(ViewText::tr("Client %1").arg(clientWord(client.id)),
                        clientStateSentence(client, picture.in.cluster.myIds));
    canvas.box(card, client.frozen ? canvas.frozen() : status.card, isFocus ? Edge::Bold : Edge::Normal);
    drawLockCardHead(canvas, obeys ? head.adjusted(0, 0, -2 * kButtonRadius, 0) : head, client);
    drawCountdownOn(canvas, in, client.id, card, forCountdown);

    const HitTarget target{.kind = HitKind::RecipePart, .client = client.id, .path = recipe.path};
    canvas.begin(keyOf("lock part", client.id.value), column.part ? target : HitTarget(),
                 card.adjusted(0, 0.1, 0, 0));  // with another middle, arrow keys go from part to part
    if (canvas.hasWords() && column.part)
        canvas.describe(ViewText::tr("%1 in %2").arg(clientWord(client.id), QString::fromStdString(recipe.path)),
                        recipePartSentence(recipe, *column.part));
    QString note = noteOfLockClient(in, recipe, client);
    if (canvas.widthOf(note, {TextSize::Small}) > plate.width() - 0.4) note.clear();
    if (note.isEmpty() && column.part) note = noteOfLockPart(in, recipe, *column.part);
    drawLockPlate(canvas, plate, status, note, &placeOfKey);
    if (obeys) drawClientPower(canvas, client, {card.right() - margin - kButtonRadius, head.center().y()});
    if (obeys && column.part) drawLockButton(canvas, picture, *column.part, client, button);
    canvas.endParent(keys::card(client.id));
}

/// A client of a live ensemble is known only by its znode. That the first in line holds the lock is inferred.
void drawLiveLockCard(Canvas& canvas, const RecipeView& recipe, const LockColumn& column, const QRectF& card) {
    const RecipePartView& part = *column.part;
    ClientView client;
    client.id = part.client;
    LockStatus status = statusInLock(canvas, recipe, column, client);
    const bool isFirst = part.state == RecipeState::Holding;
    for (QString* words : {&status.full, &status.brief})
        if (isFirst && !words->isEmpty()) *words = doubtedWord(*words);
    const QString id = clientWord(part.client), session = real::hexText(part.session.value);
    canvas.begin(keyOf("lock part", std::string(column.path)),
                 {.kind = HitKind::RecipeZnode, .server = recipe.server, .path = part.znode}, card);
    if (canvas.hasWords())
        canvas.describe(ViewText::tr("%1 in %2").arg(id, QString::fromStdString(recipe.path)),
                        recipePartSentence(recipe, part) + QLatin1Char('\n') + session);
    canvas.box(card, status.card, isFirst ? Edge::Dashed : Edge::Normal);
    const QRectF head = lineOf(card, 0.1, 2, 0.5);
    const double used = canvas.userText(head, id, {TextSize::Large, FontRole::Strong});
    canvas.text(head.adjusted(used + 0.4, 0.1, 0, 0), {session, QChar(u'…') + session.right(6), {}},
                {TextSize::Small, FontRole::Body, Qt::AlignRight});
    drawLockPlate(canvas, lineOf(card, 2.1, card.height() - 2.5, 0.4), status,
                  isFirst ? ViewText::tr("inferred from its place") : QString());
}

/// The lowest znode has the lock even before its owner knows, so the key lies there until a client holds it.
void drawLockKey(Canvas& canvas, const LockPicture& picture, std::optional<QPointF> onCard) {
    constexpr double kRadius = 0.75;
    const std::vector<LockColumn>& columns = picture.line.columns;
    const auto first = std::ranges::find_if(columns, &LockColumn::exists);
    const bool isOnZnode = !onCard && first != columns.end() && !first->hidesPart && isChain(picture.recipe.kind) &&
                           !first->is(RecipeState::Holding) && !picture.in.cluster.isReal();
    // On a phone, a notification needs the room below the znodes.
    if (!onCard && (!isOnZnode || (canvas.isNarrow() && !picture.line.notifications.empty()))) return;
    const auto column = static_cast<std::size_t>(first - columns.begin());
    const QPointF center =
        onCard ? *onCard : QPointF(picture.znode(column).center().x(), picture.znodes.bottom() + 0.45);
    const Tone tone = canvas.solid(Ink::LeadingText, Ink::Surface);
    canvas.begin(keyOf("lock key", picture.side()), {}, {center - QPointF(kRadius, kRadius), QSizeF(2, 2) * kRadius});
    canvas.circle(center, kRadius, tone, Edge::Thin);
    canvas.icon(center, 1.25, "key", tone.text);
}

void drawLockFold(Canvas& canvas, const QString& key, const QRectF& box, int count, const QString& what) {
    if (count == 0) return;
    canvas.begin(key, {}, box);
    const Tone tone{canvas.color(Ink::Raised), canvas.color(Ink::LineStrong), canvas.color(Ink::Text)};
    canvas.box(box.adjusted(0.5, 0.35, 0, 0), tone, Edge::Thin);
    const QRectF front = box.adjusted(0, 0, -0.5, -0.35);
    canvas.box(front, tone, Edge::Thin);
    const double middle = front.height() / 2;
    const bool isLow = box.height() < 3.6;
    canvas.text(lineOf(front, middle - (isLow ? 1.05 : 1.4), isLow ? 1.1 : 1.5), {QStringLiteral("+%1").arg(count)},
                {isLow ? TextSize::Body : TextSize::Large, FontRole::Strong, Qt::AlignHCenter});
    canvas.text(lineOf(front, middle + (isLow ? 0 : 0.2), 1), {what},
                {TextSize::Small, FontRole::Body, Qt::AlignHCenter});
}

}  // namespace

LockStatus statusInLock(const Canvas& canvas, const RecipeView& recipe, const LockColumn& column,
                        const ClientView& client) {
    const auto quiet = [&canvas](const QString& full, const QString& brief, const Tone& card,
                                 const char* icon = nullptr) {
        return LockStatus{full, brief, card, {canvas.color(Ink::Surface), {}, canvas.color(Ink::Text)}, icon};
    };
    const Tone waiting{canvas.color(Ink::Client), canvas.color(Ink::OnClient), canvas.color(Ink::Text)};
    if (!client.alive && client.closes) return quiet(ViewText::tr("closed"), {}, canvas.crashed());
    if (!client.alive && column.exists() && column.owner == column.client)
        return quiet(ViewText::tr("crashed, znode stays"), ViewText::tr("crashed"), canvas.crashed(), "crash");
    if (!client.alive) return quiet(ViewText::tr("crashed"), {}, canvas.crashed(), "crash");
    if (column.hidesPart) return quiet(ViewText::tr("asked for it"), ViewText::tr("asked"), waiting);
    switch (column.part ? column.part->state : RecipeState::Done) {
        case RecipeState::Holding: return statusOfHolder(canvas, recipe, column);
        case RecipeState::Starting: return quiet(ViewText::tr("asking"), {}, waiting);
        case RecipeState::Waiting:
            // Of a real program only its place is known: it may wait, or be done, or not have looked yet.
            if (isRealClient(client.id) && (column.place > 0 || column.exists()))
                return quiet(
                    column.place == 0 ? ViewText::tr("first in line") : ViewText::tr("in line, #%1").arg(column.place),
                    ViewText::tr("in line"), waiting);
            if (column.place == 0)
                return quiet(column.exists() ? ViewText::tr("first in line") : ViewText::tr("waiting"),
                             ViewText::tr("waiting"), waiting);
            return quiet(ViewText::tr("%1 ahead of it").arg(column.place), ViewText::tr("waiting"), waiting);
        case RecipeState::Unsure: return quiet(ViewText::tr("unsure"), {}, canvas.tinted(Ink::Looking), "warning");
        case RecipeState::Lost:
            // After a failed authentication, the session and its znode stay until the session expires.
            if (client.state == ClientState::AuthFailed)
                return quiet(StageText::tr("auth failed"), {}, canvas.tinted(Ink::Down), "warning");
            return quiet(ViewText::tr("session lost"), ViewText::tr("lost"), canvas.tinted(Ink::Down), "warning");
        default: break;
    }
    const bool awaitsDelete =
        !client.pending.empty() && column.part && client.pending.front().path == column.part->deleted;
    if (awaitsDelete || (column.part && column.exists() && column.owner == column.client))
        return quiet(ViewText::tr("leaving"), {}, canvas.plain());
    return quiet(ViewText::tr("done"), {}, canvas.plain());
}

void drawLockRow(Canvas& canvas, const ViewInput& in, const RecipeView& recipe, const LockColumn& column,
                 const QRectF& row) {
    const ClientView& client = *clientIn(in.cluster, column.client);
    const LockStatus status = statusInLock(canvas, recipe, column, client);
    const QString id = clientWord(client.id);
    canvas.begin(keyOf("lock part", client.id.value),
                 {.kind = HitKind::RecipePart, .client = client.id, .path = recipe.path}, row);
    if (canvas.hasWords())
        canvas.describe(ViewText::tr("%1 in %2").arg(id, QString::fromStdString(recipe.path)), status.full);
    canvas.box(row, client.frozen ? canvas.frozen() : status.card, in.isFocus(client.id) ? Edge::Bold : Edge::Thin,
               0.45);
    const double used = canvas.userText(row.adjusted(0.4, 0, 0, 0), id, {TextSize::Body, FontRole::Strong});
    drawLockPlate(canvas, row.adjusted(std::max(used, 1.4) + 0.7, 0.15, -0.15, -0.15), status, {});
}

void drawLockCards(Canvas& canvas, const LockPicture& picture) {
    int folds = 0;
    std::optional<QPointF> placeOfKey;
    for (std::size_t i = 0; i < picture.line.columns.size(); ++i) {
        const LockColumn& column = picture.line.columns[i];
        if (column.isFold()) {
            ++folds;
            drawLockFold(canvas, keyOf("lock fold", folds, 0), picture.znode(i), column.foldedZnodes,
                         ViewText::tr("znodes"));
            drawLockFold(canvas, keyOf("lock fold", folds, 1), picture.card(i), column.foldedClients,
                         ViewText::tr("clients"));
        } else if (column.part && picture.in.cluster.isReal()) {
            drawLiveLockCard(canvas, picture.recipe, column, picture.card(i));
        } else if (const ClientView* client = clientIn(picture.in.cluster, column.client)) {
            drawLockCard(canvas, picture, column, *client, picture.card(i), placeOfKey);
        }
    }
    drawLockKey(canvas, picture, placeOfKey);
}

}  // namespace zab
