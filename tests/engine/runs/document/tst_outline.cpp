// SPDX-License-Identifier: GPL-3.0-or-later
// The outline of a document: its migration, its place among what-ifs, and damaged lines.
#include "engine/runs/branches/branches.h"

#include <QFile>
#include <QRegularExpression>
#include <QTest>

using namespace zab;

class TestOutline : public QObject {
    Q_OBJECT

    static constexpr const char *kFirst = "S5 fails. Who leads?", *kSecond = "And after S4?";

    static QString sample() {
        QFile file(ZAB_SOURCE_DIR "/tests/compat/lecture-format-6.lab");
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
    static Document read(const QString& text) { return std::get<Document>(parseDocument(text.toStdString(), "x.lab")); }
    static QStringList stopsOf(const Document& document) {
        QStringList stops;
        for (const LectureStop& stop : document.outline)
            stops << QStringLiteral("%1 %2 %3")
                         .arg(QString::fromStdString(stop.builtIn + stop.question.text))
                         .arg(stop.run)
                         .arg(stop.details.options.size());
        return stops;
    }
    static QStringList stored() {
        return {kSecond + QString(" 1 2"), "lessons/zxid -1 0", kFirst + QString(" 1 3"), "guide/vote-order -1 0"};
    }

private slots:
    void theSampleOfFormat6OpensWhole() {
        const Document document = read(sample());
        QVERIFY(!document.damage);
        QCOMPARE(stopsOf(document), stored());
        QVERIFY(document.outline.at(2).details == StopDetails({{"S1", "S4", "Nobody"}, 1, "Mention the myid."}));
        QVERIFY(read(QString::fromStdString(formatDocument(document))).outline == document.outline);
    }

    void anOlderDocumentGetsItsQuestionsInTheOrderOfTheRun() {
        const QString plain = sample().remove(QRegularExpression("\n(stop|  option|  note) .*"));
        for (const char* version : {"version 3", "version 4", "version 5"})
            QCOMPARE(stopsOf(read(QString(plain).replace("version 6", version))),
                     QStringList({kFirst + QString(" 1 0"), kSecond + QString(" 1 0")}));
    }

    void aWhatIfWithMoreQuestionsReplacesNoAnswer() {
        const QString whatIf = QStringLiteral(R"(
future 3 of 2
  deed 79 "crash S1"
  bookmark 0.5s after 79 "[question] %1"
  bookmark 0.6s after 149 "[question] Two?"
  bookmark 0.7s after 150 "[question] Three?"
servers 5
end
)")
                                   .arg(kFirst);
        QCOMPARE(stopsOf(read(sample().replace("\nend\n", whatIf))), stored() << "Two? 2 0" << "Three? 2 0");
    }

    void theLateExamplesOfALongLectureArePlayedWhenTheyAreShown() {
        QString text = sample().remove(QRegularExpression("\n(stop|  option|  note) .*")).remove("\nend\n");
        const QString example = text.mid(text.indexOf("\nfuture 2"));
        constexpr int kLast = Branches::kPlayedAtOnce + 3;
        for (int number = 3; number <= kLast; ++number)
            text += QString(example).replace("future 2", QStringLiteral("future %1").arg(number));
        text.replace(text.lastIndexOf("played 0.942077s after 200"), 26, "played 0.942077s after 201");
        const Document document = read(text + "\nend\n");
        Branches branches;
        branches.load(document);
        branches.playSaved(document, {});
        const int early = branches.infos().at(1).id, late = branches.infos().at(kLast - 2).id;
        QVERIFY(branches.takeNotices().empty() && branches.run(late).lab.step() < branches.run(early).lab.step());
        const std::string saved = formatDocument(branches.document());
        QCOMPARE(stopsOf(read(QString::fromStdString(saved))), stopsOf(document));

        branches.show(late, false);
        QCOMPARE(branches.shown().lab.trace().digest(), branches.run(early).lab.trace().digest());
        QCOMPARE(branches.actions()->size(), 2U);
        branches.show(early, false);
        QVERIFY(formatDocument(branches.document()) == saved && branches.takeNotices().empty());
        branches.show(branches.infos().back().id, false);
        QVERIFY(!branches.takeNotices().empty());  // It ends at another step than the file says.
    }

    void aDamagedStopIsReportedAndLeavesTheOthersAlone_data() {
        QTest::addColumn<QString>("whole");
        QTest::addColumn<QString>("damaged");
        QTest::newRow("a quote is missing") << "79 \"S5 fails. Who leads?\"" << "79 \"S5 fails";
        QTest::newRow("a word is misspelled") << "stop 2 bookmark 0.5" << "stpo 2 bookmark 0.5";
        QTest::newRow("its question is gone") << "2 bookmark 0.500000s after 79" << "1 bookmark 0s after 0";
        QTest::newRow("no option is right") << "\"S4\" right" << "\"S4\"";
    }
    void aDamagedStopIsReportedAndLeavesTheOthersAlone() {
        const QFETCH(QString, whole);
        const QFETCH(QString, damaged);
        const Document document = read(sample().replace(whole, damaged));
        QVERIFY(document.damage.has_value());
        QStringList expected = stored(), found = stopsOf(document);
        expected[2] = kFirst + QString(" 1 0");
        expected.sort();
        found.sort();
        QCOMPARE(found, expected);
    }
};

QTEST_GUILESS_MAIN(TestOutline)
#include "tst_outline.moc"
