// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the messages over the lower edge of the view, so that none of them resizes anything.
#pragma once

#include "ui/widgets/shell/messages.h"

#include <QPointer>
#include <QWidget>

namespace zab {

class MessageOverlay : public QObject {
    Q_OBJECT
public:
    /// The messages become children of `parent`.
    MessageOverlay(Messages& messages, QWidget& parent);

    /// `anchor` is the widget whose lower edge they cover.
    void setAnchor(QWidget& anchor, int textPixels);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    class Box;
    void showMessages();
    void placeBoxes();

    Messages& m_messages;
    QWidget& m_parent;
    QPointer<QWidget> m_anchor;
    int m_textPixels = 0;
    std::map<std::string, Box*> m_boxes;
};

}  // namespace zab
