// SPDX-License-Identifier: GPL-3.0-or-later
// The lines with which a lesson shows less, adds a caption without moving a link, and asks for a click.
#include "engine/script/player/caption_numbers.h"
#include "engine/simulator/lab/detail.h"
#include "engine/teaching/lesson_check/lesson_check.h"
#include "engine/teaching/worksheet/worksheet.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;
using zab::tests::scriptOf;

class TestLessonLines : public QObject {
    Q_OBJECT

    static QString errorOf(const std::string& text) {
        const auto parsed = parseScript(text, "t.lab");
        const auto* error = std::get_if<ScriptError>(&parsed);
        return error ? QString::fromStdString(error->text()) : QString();
    }
    static QString findingsOf(const std::string& text) {
        QStringList findings;
        for (const LessonCheck::Problem& problem : checkLesson(scriptOf(text), text, {}).findings)
            findings << QString::fromStdString(english(problem.text));
        return findings.join('\n');
    }

private slots:
    void aFileWithoutDetailsShowsEverything() {
        QVERIFY(ShownDetails(scriptOf("servers 3\nstart all\n"), 1).isEverything());
    }

    void detailsAddUpAndGoBackWithTheRun() {
        tests::OwnPlayer player(scriptOf("servers 3\ndetails zxids\nsay \"a\"\ndetails epochs power\nsay \"b\"\n"));
        player.nextBeat();
        const std::int64_t first = player.own.step();
        const ShownDetails early = player.shownDetails();
        QVERIFY(early.has(Detail::Zxids) && early.has(Detail::Servers));
        QVERIFY(!early.has(Detail::Epochs) && !early.has(Detail::Power));
        player.nextBeat();
        for (const Detail detail : {Detail::Zxids, Detail::Epochs, Detail::Power})
            QVERIFY(player.shownDetails().has(detail));
        player.seek(first);
        QVERIFY(player.shownDetails() == early);
    }

    void aBadLineSaysWhereAndWhy() {
        const QString unknown = errorOf("servers 3\ndetails zxid5\n");
        QVERIFY2(unknown.startsWith("t.lab:2:") && unknown.contains("zxids"), qPrintable(unknown));
        QVERIFY(errorOf("servers 3\ndetails\n").startsWith("t.lab:2:"));
        QVERIFY(
            errorOf("servers 3\nstart all\nsay \"a\"\ninvite\nrun 1s\n").contains("'invite' must come right before"));
        QCOMPARE(errorOf("servers 3\nstart all\nsay \"a\"\ninvite\ncrash S1\n"), QString());
    }

    void anAsideHasNoNumberOfItsOwn() {
        const Script script = scriptOf("servers 1\naside \"a\"\nsay \"b\"\naside \"c\"\naside \"d\"\nsay \"e\"\n");
        const std::vector<std::string> numbers = {"0.1", "1", "1.1", "1.2", "2"};
        for (int place = 1; const std::string& number : numbers) {
            QCOMPARE(numberOfCaption(script, place), number);
            QCOMPARE(placeOfCaption(script, number), std::optional(place++));
        }
        for (const char* none : {"3", "1.3", "2.1", "1.", "x", ""}) QVERIFY2(!placeOfCaption(script, none), none);
        QCOMPARE(numberedCaptions(script), 2);
    }

    void theCheckFindsACaptionAboutAHiddenDetail() {
        const std::string run = "servers 3\ndetails none\nstart all\nrun until quiet\n";
        QVERIFY(findingsOf(run + "say \"S3 leads in epoch 1.\"\n").contains("'details epochs'"));
        QVERIFY(findingsOf(run + "say \"S1 is FOLLOWING.\"\n").contains("'details states'"));
        QCOMPARE(findingsOf(run + "details states\nsay \"S1 is FOLLOWING.\"\n"), QString());
        QCOMPARE(findingsOf(run + "say \"NOT COMMITTED, and no SNAPSHOT.\"\n"), QString());
    }

    void aWorksheetHasNoBlanksForHiddenNumbers() {
        const auto elections = [](const std::string& details) {
            const Worksheet sheet = worksheetOf(scriptOf("servers 3\n" + details + "start all\nrun until quiet\n"));
            return std::ranges::count_if(sheet.items, [](const Worksheet::Item& item) {
                return std::holds_alternative<Worksheet::Election>(item);
            });
        };
        QCOMPARE(elections(""), 1);
        QCOMPARE(elections("details zxids epochs\n"), 1);
        QCOMPARE(elections("details none\n"), 0);
    }
};

QTEST_APPLESS_MAIN(TestLessonLines)
#include "tst_lesson_lines.moc"
