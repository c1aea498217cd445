// SPDX-License-Identifier: GPL-3.0-or-later
// Each screen of the two hours on a laptop, a phone and a projector. If ZAB_SCREENS names a folder, they are saved
// there.
#include "tests/ui/widgets/questions/path_window.h"

using namespace zab;

class TestPathPictures : public PathWindow {
    Q_OBJECT

private slots:
    void init() { useFreshSettings(); }
    void cleanup() { dropWindow(); }

    void everyPictureIsLegibleAndNothingMovesIt_data() {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QString>("language");
        QTest::addColumn<bool>("presents");
        QTest::addColumn<QString>("stop");
        for (const QString& stop : stopsOf(firstHour()) + stopsOf(secondHour())) {
            const auto row = [&](const char* name) -> QTestData& {
                return QTest::addRow("%s-%s", qPrintable(stop), name);
            };
            row("laptop") << QSize(1366, 768) << "en" << false << stop;
            row("phone") << QSize(390, 780) << "en" << false << stop;
            row("Chinese-phone") << QSize(390, 780) << "zh_CN" << false << stop;
            row("Present") << QSize(1366, 768) << "en" << true << stop;
            row("Chinese-Present") << QSize(1920, 1080) << "zh_CN" << true << stop;
        }
    }
    void everyPictureIsLegibleAndNothingMovesIt() {
        const QFETCH(QSize, size);
        const QFETCH(QString, language);
        const QFETCH(bool, presents);
        const QFETCH(QString, stop);
        m_look.setLanguage(language);
        beginAt(stop, size);
        playAtFullSpeed();
        if (presents) {
            trigger("present");
            m_window->showNormal();  // The test's screen is smaller than a projector's.
            m_window->resize(size);
            rest();
        }
        const QPoint corner = stage().mapTo(m_window.get(), QPoint());
        const QString folder = qEnvironmentVariable("ZAB_SCREENS");
        QStringList faults;
        walk([&] {
            const QString where = QStringLiteral("%1, caption %2: ").arg(lesson()).arg(progress().beat);
            for (const QString& fault : tests::faultsOf(stage().scene(), m_look.theme())) faults << where + fault;
            if (stage().mapTo(m_window.get(), QPoint()) != corner) faults << where + "the picture has moved";
            if (!folder.isEmpty())
                m_window->grab().save(folder +
                                      QString::asprintf("/%s-%02d.png", QTest::currentDataTag(), progress().beat));
        });
        QVERIFY(state().isPathEnd || (state().isOnPath && lesson() != stop));
        expectNone(faults);
    }
};

QTEST_MAIN(TestPathPictures)
#include "tst_path_pictures.moc"
