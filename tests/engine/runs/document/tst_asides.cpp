// SPDX-License-Identifier: GPL-3.0-or-later
// The lessons have gained asides since 1.0.0. Its links and share codes must still reach the same point.
#include "engine/runs/document/moment.h"
#include "engine/script/player/caption_numbers.h"
#include "engine/script/player/played_run.h"
#include "engine/simulator/lab/mark.h"
#include "engine/simulator/trace/aside.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;

/// A bare list as a column would hand a std::function to Qt, which the preset libcxx cannot link.
struct CaptionEvents {
    QList<int> ids;
};

class TestAsides : public QObject {
    Q_OBJECT

    static QString textOfLesson(const QString& name) {
        QFile file(ZAB_SOURCE_DIR "/resources/lessons/" + name + ".lab");
        if (!file.open(QIODevice::ReadOnly)) qFatal("There is no lesson %s.", qPrintable(name));
        return QString::fromUtf8(file.readAll());
    }
    static std::vector<ShippedScript> shipped(const QString& name, const QString& text) {
        const auto script = std::make_shared<const Script>(tests::scriptOf(text.toStdString()));
        return {{"lessons/" + name.toStdString(), text.toStdString(), script}};
    }
    /// Writes a code of every caption with the first text, and opens it with the second.
    static void expectCodesOpen(const QString& name, const QString& written, const QString& read) {
        const std::vector<ShippedScript> writer = shipped(name, written), reader = shipped(name, read);
        PlayedRun original(*writer.front().script);
        for (original.player.nextBeat(); original.player.narrates();) {
            const std::string code = packed({{toldRun(original, writer)}, 0, {}});
            const ToldRun told = std::get<SharedMoment>(unpacked(code, reader)).runs.front();
            QVERIFY(!told.shipped.empty());
            PlayedRun opened(told.script());
            QVERIFY(follow(opened, told.cursor, [] { return false; }));
            QCOMPARE(markOf(opened.lab.world()), markOf(original.lab.world()));
            QCOMPARE(fingerprintOf(opened), told.fingerprint);
            if (written == read) QCOMPARE(opened.lab.step(), original.lab.step());
            original.player.nextBeat();
        }
    }
    /// The ids that `zab run --trace` of 1.0.0 printed for the captions.
    static void addLessons() {
        QTest::addColumn<CaptionEvents>("captions");
        QTest::newRow("01-largest-id") << CaptionEvents{{20, 21, 117, 118, 201, 362, 363}};
        QTest::newRow("04-zxid") << CaptionEvents{{398, 528, 529, 566, 567, 696, 710}};
        QTest::newRow("05-majority-of-disks") << CaptionEvents{{222, 223, 225, 268, 293, 295, 322, 364}};
        QTest::newRow("06-one-queue-each") << CaptionEvents{{215, 216, 249, 262, 263, 366, 423}};
        QTest::newRow("08-committed-survives") << CaptionEvents{{250, 251, 380, 381, 382, 492}};
        QTest::newRow("11-old-reads") << CaptionEvents{{385, 386, 397, 398, 399, 465, 466}};
        QTest::newRow("14-watch-once") << CaptionEvents{{331, 332, 333, 388, 389, 437, 504, 517, 518}};
        QTest::newRow("16-lock-chain") << CaptionEvents{{774, 775, 838, 839, 840, 1034, 1272}};
    }

private slots:
    void aNumberReachesTheCaptionThatItReachedBefore_data() { addLessons(); }
    void aNumberReachesTheCaptionThatItReachedBefore() {
        const QFETCH(CaptionEvents, captions);
        const Script script = tests::scriptOf(textOfLesson(QTest::currentDataTag()).toStdString());
        QCOMPARE(numberedCaptions(script), captions.ids.size());
        PlayedRun run(script);
        for (int number = 1; const int event : captions.ids) {
            const int place = placeOfCaption(script, std::to_string(number++)).value_or(0);
            while (run.player.saysDone() < place) run.player.nextBeat();
            int events = 0;
            for (EventId id = 0; id < run.lab.trace().size(); ++id) events += isAside(run.lab.trace().at(id)) ? 0 : 1;
            QCOMPARE(events - 1, event);
        }
    }

    void aShareCodeOpensAtTheSamePointWithOrWithoutAsides_data() { addLessons(); }
    void aShareCodeOpensAtTheSamePointWithOrWithoutAsides() {
        const QString name = QTest::currentDataTag(), text = textOfLesson(name);
        const QString without = QString(text).remove(QRegularExpression(QStringLiteral("(?m)^aside .*\n")));
        expectCodesOpen(name, without, text);
        expectCodesOpen(name, text, text);
    }
};

QTEST_APPLESS_MAIN(TestAsides)
#include "tst_asides.moc"
