// SPDX-License-Identifier: GPL-3.0-or-later
// Films a window, with a pointer that really clicks. It holds the animation clock and advances it by one frame at a
// time, so the film is the same on a busy computer.
#pragma once

#include "ui/features/export/gif_writer.h"

#include <QWidget>

#include <optional>

namespace zab {

class TraceFeed;

class Camera {
public:
    static constexpr int kFrameMs = 40;

    /// The engine behind `feed` must run in the window's thread.
    Camera(QWidget& window, const TraceFeed& feed, const QRect& area);

    int lengthMs() const { return m_lengthMs; }
    void film(int milliseconds);
    /// Films the pointer as it moves to that point of the window and clicks.
    void click(QPoint target);
    /// Returns the GIF, or nothing if it could not be encoded.
    std::optional<QByteArray> finish();

private:
    void takeFrame();
    void catchUp() const;
    void drawPointer(QImage& frame) const;
    void writeShown();

    QWidget& m_window;
    const TraceFeed& m_feed;
    QRect m_area;  ///< Only this part of the window is filmed.
    GifWriter m_gif;
    bool m_isEncoded = true;
    QImage m_shown;  ///< It is written once the next different frame tells how long it stays.
    int m_shownMs = 0, m_lengthMs = 0;
    QPoint m_pointer;
    std::optional<int> m_pressedAtMs;
};

}  // namespace zab
