// SPDX-License-Identifier: GPL-3.0-or-later
// The words on each screen of the two hours: no term comes before its meaning, and no screen says too much.
#include "tests/ui/widgets/questions/path_window.h"

using namespace zab;

class TestPathWords : public PathWindow {
    Q_OBJECT

    static QStringList allStops() { return stopsOf(firstHour()) + stopsOf(secondHour()); }
    static qsizetype medianPicture(const QList<Screen>& screens) {
        return medianWords(screens, [](const Screen& s) { return s.picture.join(' '); });
    }
    static qsizetype medianCaption(const QList<Screen>& screens) {
        return medianWords(screens, [](const Screen& s) { return s.caption; });
    }
    QList<Screen> screensOf(const QString& stop, const QString& language = "en") {
        QList<Screen>& screens = m_seen[stop + language];
        if (!screens.isEmpty()) return screens;
        dropWindow();
        useFreshSettings();
        m_look.setLanguage(language);
        beginAt(stop);
        return screens = walk();
    }
    QList<Screen> screensOf(const QStringList& stops) {
        QList<Screen> all;
        for (const QString& stop : stops) all << screensOf(stop);
        return all;
    }

    QMap<QString, QList<Screen>> m_seen;

private slots:
    void init() { useFreshSettings(); }
    void cleanup() { dropWindow(); }

    void noTermComesBeforeItsIntroduction_data() {
        QTest::addColumn<QString>("stop");
        QTest::addColumn<QString>("language");
        for (const QString& stop : allStops())
            for (const char* language : {"en", "zh_CN"})
                QTest::addRow("%s-%s", qPrintable(stop), language) << stop << language;
    }
    void noTermComesBeforeItsIntroduction() {
        const QFETCH(QString, stop);
        const QFETCH(QString, language);
        const QList<Screen> english = screensOf(stop), screens = screensOf(stop, language);
        QCOMPARE(screens.size(), english.size());
        if (language == u"en")
            qInfo("%lld screens; median picture %lld words; median caption %lld words", qlonglong{english.size()},
                  qlonglong{medianPicture(english)}, qlonglong{medianCaption(english)});
        const tests::Introduced introduced = tests::introducedOn(english, allStops().first(allStops().indexOf(stop)));
        QStringList faults = tests::faultsOfOrder(screens, introduced);
        for (const tests::Introduction& one : tests::introductions())
            if (one.stop == stop && !introduced.contains(one.term)) faults << "No caption introduces " + one.term;
        for (const Screen& each : screens)
            if (each.controls.size() > 12) faults << each.where + " has too many controls: " + each.controls.join(", ");
        expectNone(faults);
    }

    void theMedianScreenIsShort() {
        const QList<Screen> first = screensOf(stopsOf(firstHour())), second = screensOf(stopsOf(secondHour()));
        const QList<Screen> stories = screensOf(stopsOf(secondHour()).filter("story-"));
        qInfo("second hour: %lld screens; median picture %lld words; median caption of its stories %lld words",
              qlonglong{second.size()}, qlonglong{medianPicture(second)}, qlonglong{medianCaption(stories)});
        QVERIFY(medianPicture(first) <= 50);
        QVERIFY(medianCaption(first) <= 16);
        QVERIFY(medianPicture(second) <= 60);
        QVERIFY(medianCaption(stories) <= 18);
    }

    void theSameJudgeFailsTheTour() {
        makeWindow();
        QVERIFY(m_window->documents().open(courseTour().path));
        rest();
        const QList<Screen> first{screen({})};
        const QString faults = tests::faultsOfOrder(first, tests::introducedOn(first)).join('\n');
        for (const char* term : {"'zxid'", "'epoch'", "'leader'"}) QVERIFY2(faults.contains(term), term);
        QVERIFY(first.front().controls.size() > 12);
    }
};

QTEST_MAIN(TestPathWords)
#include "tst_path_words.moc"
