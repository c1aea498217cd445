// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/assignments/grade_table.h"

#include <QRegularExpression>

namespace zab {
namespace {

/// Even in quotes, a spreadsheet drops leading zeros, shows twelve digits as 2.02E+11, and takes 3-12 for a date.
bool wouldChangeAsNumber(const QString& cell) {
    static const QRegularExpression number(QStringLiteral(R"(\A(0\d+|\d{12,}|\d+([-./:eE]\d+)+)\z)"));
    return number.match(cell).hasMatch();
}

QByteArray csvRow(QStringList cells) {
    for (QString& cell : cells) {
        cell = guardedForSpreadsheet(cell);
        cell = u'"' + cell.replace(u'"', QLatin1String("\"\"")) + u'"';
    }
    return cells.join(u',').toUtf8() + "\r\n";
}

}  // namespace

// Students control file names and error messages. Chinese Excel also starts a formula at a full-width equals sign.
QString guardedForSpreadsheet(const QString& cell) {
    const QString start = cell.trimmed().left(1).normalized(QString::NormalizationForm_KC);
    const bool isFormula = !start.isEmpty() && QLatin1String("=+-@").contains(start.front());
    return isFormula || wouldChangeAsNumber(cell) ? u'\'' + cell : cell;
}

QString verdictWord(Grade::Status verdict) {
    switch (verdict) {
        case Grade::Status::Passed: return Assignment::tr("passed");
        case Grade::Status::Sampled: return Assignment::tr("incomplete");
        case Grade::Status::Failed: return Assignment::tr("failed");
        case Grade::Status::Missing: return Assignment::tr("no solution file");
        case Grade::Status::NotGraded: return Assignment::tr("not graded");
    }
    return {};
}

QByteArray gradeTable(const std::vector<Grade>& grades, QString (*printable)(const QString&)) {
    const auto lines = [printable](QStringList texts) {
        for (QString& text : texts) text = printable(text);
        return texts.join(u'\n');
    };
    QByteArray table = "\xEF\xBB\xBF";
    table += csvRow({Assignment::tr("Student"), Assignment::tr("Result"), Assignment::tr("Runs passed"),
                     Assignment::tr("Runs"), Assignment::tr("Not tried"), Assignment::tr("Causes"),
                     Assignment::tr("Records"), Assignment::tr("File"), Assignment::tr("Other files")});
    for (const Grade& grade : grades) {
        QStringList causes, records;
        if (!grade.sweep.problem.isEmpty()) causes << grade.sweep.problem;
        for (const SweepFailure& failure : grade.sweep.failures) {
            causes << failure.sentence;
            records << failure.record;
        }
        if (const QString note = grade.timingNote(); !note.isEmpty()) causes << note;
        table += csvRow({printable(grade.submission.student), verdictWord(grade.verdict),
                         QString::number(grade.passedRuns()), QString::number(grade.runs()),
                         QString::number(grade.sweep.skipped), lines(causes), lines(records),
                         printable(grade.submission.origin), lines(grade.submission.otherFiles)});
    }
    return table;
}

}  // namespace zab
