// SPDX-License-Identifier: GPL-3.0-or-later
// Where the columns of the Locks view are, and the functions that draw its parts.
#pragma once

#include "ui/views/kit/parts.h"
#include "ui/views/locks/lock_line.h"

namespace zab {

struct LockPicture {
    const ViewInput& in;
    const RecipeView& recipe;
    LockLine line;
    QRectF znodes, cards;  ///< the two rows; the arrows are between them
    double pitch = 0, gap = 0;
    bool isBesideOther = false;  ///< The view shows a chain and a herd side by side.

    int side() const { return isBesideOther && recipe.naive ? 1 : 0; }  ///< 1 for the herd beside a chain
    QRectF znode(std::size_t column) const { return cell(znodes, column); }
    QRectF card(std::size_t column) const { return cell(cards, column); }
    bool isFocusOnWake() const {
        return in.subject.event && !line.notifications.empty() &&
               (in.subject.event->kind == EventKind::WatchFired ||
                in.subject.event->kind == EventKind::ClientWatchEvent);
    }
    bool isFocusOnResource() const { return in.subject.event && in.subject.event->kind == EventKind::ResourceAnswered; }

private:
    QRectF cell(const QRectF& row, std::size_t column) const {
        return {row.left() + pitch * static_cast<double>(column), row.top(), pitch - gap, row.height()};
    }
};

/// A client's state in a recipe, in words and colors.
struct LockStatus {
    QString full, brief;
    Tone card, plate;
    const char* icon = nullptr;
};
LockStatus statusInLock(const Canvas& canvas, const RecipeView& recipe, const LockColumn& column,
                        const ClientView& client);

void drawLockZnodes(Canvas& canvas, const LockPicture& picture);
void drawLockCards(Canvas& canvas, const LockPicture& picture);
/// Draws the client's part in the lock on a single line, for a picture that has the client's card elsewhere.
void drawLockRow(Canvas& canvas, const ViewInput& in, const RecipeView& recipe, const LockColumn& column,
                 const QRectF& row);
void drawLockArrows(Canvas& canvas, const LockPicture& picture);
bool hasLockFooter(const LockPicture& picture);
/// The protected resource once it has been used, and otherwise the cost of a handover with and without the herd.
void drawLockFooter(Canvas& canvas, const LockPicture& picture, const QRectF& area);

/// Says who watches whom in a herd, or in a chain.
QString watchPatternWords(bool isHerd);
/// "lock-…0002" for "/a/_c_UUID-lock-0000000002".
QString lockZnodeName(const LockPicture& picture, const LockColumn& column);

}  // namespace zab
