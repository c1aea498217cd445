// SPDX-License-Identifier: GPL-3.0-or-later
// Users store the numbers of a shipped lesson: slides in links, steps in command lines, and places in their progress.
// An aside moves all three, although it moves no caption's number.
#include "engine/script/player/caption_numbers.h"
#include "ui/bridge/share_code.h"
#include "ui/features/export/lecture.h"

#include <QtTest>

using namespace zab;

class TestLessonNumbers : public QObject {
    Q_OBJECT

    /// Returns a row for each slide of the lesson's web page, in the columns of the stored table.
    static QStringList rowsOf(const ShippedScript& lesson) {
        ExportedRun run(OpenDocument{1, documentOf(*lesson.script)});
        QStringList rows;
        for (const Chapter& chapter : lectureOf(run, {}, Prelude::InWords).chapters)
            for (const Stop& stop : chapter.stops) {
                const Progress& progress = stop.still.progress;
                const std::string caption =
                    isAtText(stop.still) ? numberOfCaption(*progress.branch.script, progress.beat) : "-";
                rows << QStringList{QString::fromStdString(lesson.name), QString::number(rows.size() + 1),
                                    QString::fromStdString(caption), QString::number(progress.beat),
                                    QString::number(stop.still.view->step)}
                            .join(u'\t');
            }
        return rows;
    }

private slots:
    void everyLessonKeepsItsSlidesPlacesAndSteps() {
        QFile table(ZAB_SOURCE_DIR "/tests/compat/lesson_numbers.tsv");
        QVERIFY(table.open(QIODevice::ReadOnly | QIODevice::Text));
        QStringList gone = QString::fromUtf8(table.readAll()).split(u'\n').filter(QRegularExpression("^lessons/"));
        QStringList unlisted;
        for (const ShippedScript& lesson : shippedScripts())
            for (const QString& row : lesson.name.starts_with("lessons/") ? rowsOf(lesson) : QStringList())
                if (!gone.removeOne(row)) unlisted << row;
        for (const QString& row : gone) qWarning("released: %s", qPrintable(row));
        for (const QString& row : unlisted) qWarning("now: %s", qPrintable(row));
        QVERIFY2(gone.isEmpty(), "A released number has moved. Change the lesson, and not the table.");
        QVERIFY2(unlisted.isEmpty(), "Add the new rows to tests/compat/lesson_numbers.tsv.");
    }
};

QTEST_GUILESS_MAIN(TestLessonNumbers)
#include "tst_lesson_numbers.moc"
