// SPDX-License-Identifier: GPL-3.0-or-later
#include "docs/tools/camera.h"

#include "engine/runtime/host/animation_timer.h"
#include "tests/waiting.h"
#include "ui/bridge/trace_feed.h"

#include <QEasingCurve>
#include <QEventLoop>
#include <QPainter>

#include <tuple>
#include <utility>

namespace zab {
namespace {

/// Timers fire in the order in which they are due, so the engine and the stage have each had a tick before this ends.
void awaitTicks() {
    constexpr int kLongerThanTickMs = 18;
    QEventLoop loop;
    QTimer::singleShot(kLongerThanTickMs, Qt::PreciseTimer, &loop, &QEventLoop::quit);
    loop.exec();
}

}  // namespace

Camera::Camera(QWidget& window, const TraceFeed& feed, const QRect& area)
    : m_window(window), m_feed(feed), m_area(area), m_gif(area.size()), m_pointer(area.center()) {
    AnimationTimer::hold();
    AnimationTimer::skip(std::chrono::minutes(1));  // How long ago the earlier steps were must not matter.
    catchUp();
}

void Camera::film(int milliseconds) {
    for (int left = milliseconds; left >= kFrameMs; left -= kFrameMs) takeFrame();
}

void Camera::click(QPoint target) {
    constexpr int kMoveMs = 600, kAimMs = 160, kPressMs = 120, kLingerMs = 320;
    const QPoint start = m_pointer;
    const QEasingCurve pace(QEasingCurve::InOutQuad);
    for (int ms = kFrameMs; ms <= kMoveMs; ms += kFrameMs) {
        m_pointer = start + (target - start) * pace.valueForProgress(static_cast<double>(ms) / kMoveMs);
        takeFrame();
    }
    // The window learns of the pointer only here, because all that it crosses would flash on the way.
    QTest::mouseMove(m_window.windowHandle(), target);
    film(kAimMs);
    QTest::mousePress(m_window.windowHandle(), Qt::LeftButton, {}, target);
    m_pressedAtMs = m_lengthMs;
    film(kPressMs);
    QTest::mouseRelease(m_window.windowHandle(), Qt::LeftButton, {}, target);
    catchUp();
    film(kLingerMs);
}

std::optional<QByteArray> Camera::finish() {
    writeShown();
    if (!m_isEncoded) return std::nullopt;
    return m_gif.finish();
}

void Camera::takeFrame() {
    AnimationTimer::skip(std::chrono::milliseconds(kFrameMs));
    catchUp();
    QImage frame = m_window.grab(m_area).toImage().convertToFormat(QImage::Format_RGB32);
    drawPointer(frame);
    if (frame != m_shown) {
        writeShown();
        m_shown = frame;
    }
    m_shownMs += kFrameMs;
    m_lengthMs += kFrameMs;
}

/// The end of a motion asks the engine for a step, which starts the next motion. All that belongs to one instant.
void Camera::catchUp() const {
    const auto place = [this] {
        return std::tuple(m_feed.view()->step, m_feed.view()->now, m_feed.progress().playing);
    };
    const QDeadlineTimer hang(tests::kHangMs);
    while (!hang.hasExpired()) {
        const auto before = place();
        awaitTicks();
        tests::finishDeferredWork(m_window);
        if (place() == before && !m_feed.waits()) return;
    }
    qFatal("The run keeps moving although the clock is held.");
}

void Camera::drawPointer(QImage& frame) const {
    constexpr int kRingMs = 440;  // The ring ends before the pointer moves on.
    QPainter painter(&frame);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(m_pointer - m_area.topLeft());
    if (m_pressedAtMs && m_lengthMs - *m_pressedAtMs < kRingMs) {
        const double done = static_cast<double>(m_lengthMs - *m_pressedAtMs) / kRingMs, radius = 14 + 22 * done;
        painter.setPen(QPen(QColor(0xb0, 0x1e, 0x6e, qRound(255 * (1 - done * done))), 4));
        painter.drawEllipse(QPointF(), radius, radius);
    }
    painter.setPen(QPen(Qt::white, 2, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(Qt::black);
    painter.drawPolygon(QPolygon({{0, 0}, {0, 29}, {7, 23}, {12, 34}, {18, 31}, {13, 21}, {22, 21}}));
}

void Camera::writeShown() {
    if (m_shownMs > 0) m_isEncoded = m_gif.add(m_shown, std::exchange(m_shownMs, 0)) && m_isEncoded;
}

}  // namespace zab
