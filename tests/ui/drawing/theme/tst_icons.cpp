// SPDX-License-Identifier: GPL-3.0-or-later
// Every icon is written in the SVG that the program can draw, and the icons of the style sheet are sharp at any scale.
#include "ui/drawing/theme/icon_drawing.h"
#include "ui/drawing/theme/icons.h"
#include "ui/widgets/controls/style.h"

#include <QCheckBox>
#include <QDir>
#include <QPainter>
#include <QRegularExpression>
#include <QTest>

using namespace zab;

class TestIcons : public QObject {
    Q_OBJECT

    static std::optional<IconDrawing> drawingOf(const QByteArray& content) {
        return IconDrawing::read(R"(<svg viewBox="0 0 24 24" width="24" height="24" stroke-linecap="round" )"
                                 R"(stroke-linejoin="round">)" +
                                 content + "</svg>");
    }

private slots:
    void everyIconIsUnderstood() {
        const QFileInfoList files = QDir(":/icons").entryInfoList();
        QVERIFY(files.size() > 40);
        for (const QFileInfo& file : files)
            QVERIFY2(IconDrawing::read(iconSource(file.baseName())), qPrintable(file.fileName()));
    }

    void whatIsUnknownIsRefused() {
        QVERIFY(drawingOf(R"(<path d="M1 1h5"/>)"));
        for (const char* content :
             {R"(<g/>)", R"(<path d="M1 1h5"><animate/></path>)", R"(<path d="M1 1h5" opacity=".5"/>)",
              R"(<path d="M1 1q1 1 2 2"/>)", R"(<path d="M1 1h"/>)", R"(<path d="1 1"/>)", R"(<path d="M1 1h5z 3"/>)",
              R"(<path d="M1 1a2 3 0 0 1 4 4"/>)", R"(<circle r="50%"/>)", R"(<circle r="5" fill="red"/>)", "<path"})
            QVERIFY2(!drawingOf(content), content);
    }

    void curvesBulgeToTheRightSide_data() {
        QTest::addColumn<QByteArray>("data");
        QTest::addColumn<QPoint>("inside");
        QTest::addColumn<QPoint>("outside");
        QTest::newRow("small, clockwise") << QByteArray("M7 12a6 6 0 0 1 10 0z") << QPoint(12, 10) << QPoint(12, 6);
        QTest::newRow("large, clockwise") << QByteArray("M7 12a6 6 0 1 1 10 0z") << QPoint(12, 4) << QPoint(12, 13);
        QTest::newRow("small, against") << QByteArray("M7 12A6 6 0 0 0 17 12z") << QPoint(12, 13) << QPoint(12, 17);
        QTest::newRow("large, against") << QByteArray("M7 12A6 6 0 1 0 17 12z") << QPoint(12, 19) << QPoint(12, 10);
        QTest::newRow("mirrored") << QByteArray("M0 12c0-12 12-12 12 0s12 0 12 0z") << QPoint(14, 15) << QPoint(14, 9);
    }
    void curvesBulgeToTheRightSide() {
        QFETCH(QByteArray, data);
        QFETCH(QPoint, inside);
        QFETCH(QPoint, outside);
        QImage image(24, 24, QImage::Format_RGB32);
        image.fill(Qt::white);
        QPainter painter(&image);
        drawingOf("<path fill=\"currentColor\" d=\"" + data + "\"/>").value().paint(painter, image.rect(), Qt::red);
        QCOMPARE(image.pixelColor(inside), QColor(Qt::red));
        QCOMPARE(image.pixelColor(outside), QColor(Qt::white));
    }

    void theIconsOfTheStyleSheetAreDrawnForEachScale() {
        for (const Theme& theme : {Theme::light(), Theme::dark()}) {
            auto urls = QRegularExpression(R"(url\((.*?)\))").globalMatch(styleSheet(theme));
            QVERIFY(urls.hasNext());
            while (urls.hasNext()) {
                const QString file = urls.next().captured(1);
                for (const double ratio : {1.0, 1.5, 2.0}) {
                    const QImage drawn = iconPixmap(QFileInfo(file).baseName(), Qt::black, 12, ratio).toImage();
                    QCOMPARE(drawn.width(), qRound(12 * ratio));
                    QCOMPARE(QIcon(file).pixmap(QSize(12, 12), ratio).toImage(), drawn);
                }
            }
        }
    }

    void aCheckedBoxShowsItsTick() {
        QCheckBox box;
        box.setChecked(true);
        box.setStyleSheet(styleSheet(Theme::light()));
        const QImage ticked = box.grab().toImage();
        box.setStyleSheet(styleSheet(Theme::light()).replace(styleSheetIcon("tick-white"), "none"));
        QVERIFY(box.grab().toImage() != ticked);
    }

    void aDisabledIconIsPaler() {
        const QIcon icon = themedIcon("play", Theme::light());
        QCOMPARE(icon.pixmap(24).toImage().pixelColor(12, 12), Theme::light().color(Ink::Text));
        QCOMPARE(icon.pixmap(24, QIcon::Disabled).toImage().pixelColor(12, 12), Theme::light().color(Ink::LineStrong));
    }
};

QTEST_MAIN(TestIcons)
#include "tst_icons.moc"
