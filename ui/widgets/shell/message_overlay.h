// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the messages in their row below a lesson's view. Elsewhere they lie over the edge of the view, or above the
// view if they would cover a card there.
#pragma once

#include "ui/widgets/shell/messages.h"
#include "ui/widgets/shell/window_state.h"

#include <QPointer>
#include <QWidget>

namespace zab {

class MessageOverlay : public QObject {
    Q_OBJECT
public:
    /// The messages become children of `parent`.
    MessageOverlay(Messages& messages, QWidget& parent);

    /// `anchor` is the widget whose edge they cover.
    void setAnchor(QWidget& anchor, const WindowLayout& layout);
    /// Says whether a box at that place, in global coordinates, would hide something.
    using Coverage = std::function<bool(const QRect&)>;
    void setCoverage(Coverage coverage) { m_coverage = std::move(coverage); }
    /// Moves the messages to where they hide nothing, or else above the view. Call it when another picture is under
    /// them.
    void chooseCorner();
    /// Does the same, but only if something has come to lie under a message.
    void uncoverPicture();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    class Box;
    void showMessages();
    void placeBoxes();
    void placeBoxesInRow();
    bool isHidden(const UserMessage& message) const;

    Messages& m_messages;
    QWidget& m_parent;
    QPointer<QWidget> m_anchor;
    int m_textPixels = 0;
    bool m_isOverPanel = false;  ///< Nothing tells where a panel's buttons are, so no part of it may be covered.
    bool m_hasRow = false;
    int m_rowHeight = 0;  ///< The row keeps this height while empty, so that a message does not move the view.
    Coverage m_coverage;
    Qt::Alignment m_corner = Qt::AlignBottom | Qt::AlignHCenter;
    bool m_takesRoom = false;  ///< No corner is free.
    int m_inset = 0;           ///< from the top or bottom edge, past a heading or a legend
    std::map<std::string, Box*> m_boxes;
};

}  // namespace zab
