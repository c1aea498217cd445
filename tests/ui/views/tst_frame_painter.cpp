// SPDX-License-Identifier: GPL-3.0-or-later
// The quick painter of the window draws the same picture as the painter of the exports, and stays inside its area.
#include "tests/systems.h"
#include "tests/ui/views/view_fixture.h"
#include "ui/drawing/paint/frame_painter.h"

using namespace zab;

class TestFramePainter : public ViewFixture {
    Q_OBJECT

    /// In blocks of 8 pixels, because the quick painter moves an edge by up to half a pixel.
    static int largestDifference(const QImage& one, const QImage& other) {
        const auto blocksOf = [](const QImage& image) {
            return image.scaled((image.deviceIndependentSize() / 8).toSize(), Qt::IgnoreAspectRatio,
                                Qt::SmoothTransformation);
        };
        const QImage a = blocksOf(one), b = blocksOf(other);
        int largest = 0;
        for (int y = 0; y < a.height(); ++y)
            for (int x = 0; x < a.width(); ++x)
                largest = std::max(largest, std::abs(qGray(a.pixel(x, y)) - qGray(b.pixel(x, y))));
        return largest;
    }

    const tests::Moment m_moment = tests::momentAfter(
        "servers 5\nstart all\nrun 1s\nC1-C3 connect\nC1-C3 lock /l\nrun 1s\ncut S1\nC2 create /a\nrun 3ms\n");

private slots:
    void everyViewLooksAsInAnExport() {
        for (const double ratio : {1.0, 1.25, 2.0})
            for (const ViewKind kind : kAllViews) {
                const StageScene scene = sceneOf(kind, m_moment, {1344, 520});
                StagePainter exact;
                const QImage wanted = imageOf(pictureOf(scene, Theme::light()), ratio, exact);
                QImage painted = wanted.copy();
                painted.fill(Qt::red);
                QPainter painter(&painted);
                FramePainter().paint(painter, scene, Theme::light().color(Ink::Surface));
                painter.end();
                const int difference = largestDifference(wanted, painted);
                // The edges of letters differ, most on Windows, where QPainter blends them with a higher gamma.
                QVERIFY2(difference < (tests::isWindows() ? 80 : 56),
                         qPrintable(QString("%1 at %2: %3").arg(viewTitle(kind)).arg(ratio).arg(difference)));
            }
    }

    void aSceneCanBePaintedSmaller() {
        const QColor ground = Theme::light().color(Ink::Surface);
        for (const ViewKind kind : kAllViews) {
            const StageScene scene = sceneOf(kind, m_moment, {1920, 896});
            QImage whole(1920, 896, QImage::Format_RGB32), half(960, 448, QImage::Format_RGB32);
            for (QImage* image : {&whole, &half}) {
                QPainter painter(image);
                painter.scale(image->width() / 1920.0, image->width() / 1920.0);
                FramePainter().paint(painter, scene, ground);
            }
            whole.setDevicePixelRatio(2);
            const int difference = largestDifference(whole, half);
            QVERIFY2(difference < 80, qPrintable(QString("%1: %2").arg(viewTitle(kind)).arg(difference)));
        }
    }

    void nothingIsPaintedOutsideTheSceneOrTheClip() {
        StageScene scene = sceneOf(ViewKind::Election, m_moment);
        for (ShapeGroup& thing : scene.things) thing.translate({-300, -150});
        scene.size = {200, 100};
        for (const bool clips : {false, true}) {
            QImage image(400, 300, QImage::Format_RGB32);
            image.fill(Qt::red);
            QPainter painter(&image);
            painter.translate(100, 100);
            if (clips) painter.setClipRect(0, 0, 50, 100);
            FramePainter().paint(painter, scene, Qt::white);
            painter.end();
            const QRect area(100, 100, clips ? 50 : 200, 100);
            for (int y = 0; y < image.height(); ++y)
                for (int x = 0; x < image.width(); ++x)
                    QCOMPARE(image.pixel(x, y) != qRgb(255, 0, 0), area.contains(x, y));
        }
    }
};

QTEST_MAIN(TestFramePainter)
#include "tst_frame_painter.moc"
