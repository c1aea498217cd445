// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/zab_worksheet.h"

#include "app/zab_files.h"
#include "ui/text/engine_text.h"
#include "ui/text/language.h"
#include "ui/text/worksheet_file.h"

#include <QCoreApplication>
#include <QTextStream>

namespace zab {
namespace {

struct WorksheetWords {
    QString file, out, language;
    std::optional<QString> branch;
    SheetSide side = SheetSide::Blanks;
};

WorksheetWords parseWorksheetWords(const QStringList& words, QString& problem) {
    WorksheetWords read;
    WordReader reader(words, problem);
    while (reader.hasMore()) {
        const QString word = reader.take();
        if (word == QLatin1String("--key")) read.side = SheetSide::Key;
        else if (word == QLatin1String("--out")) read.out = reader.value(word);
        else if (word == QLatin1String("--lang")) read.language = reader.value(word);
        else if (word == QLatin1String("--branch")) read.branch = reader.value(word);
        else if (word.startsWith(QLatin1Char('-')) && word.size() > 1) reader.unknown(word);
        else if (read.file.isEmpty()) read.file = word;
        else reader.fail(QCoreApplication::translate("zab", "zab plays one file at a time, and '%1' would be the second.").arg(word));
    }
    if (read.file.isEmpty()) reader.fail(QCoreApplication::translate("zab", "Which file? zab worksheet FILE --out OUT.pdf makes a worksheet of it."));
    if (!isWorksheetName(read.out)) reader.fail(QCoreApplication::translate("zab", "--out takes the name of a file that ends in .pdf or .html."));
    if (isSameFile(read.out, read.file)) reader.fail(QCoreApplication::translate("zab", "'%1' would be overwritten: it is the file to be played.").arg(read.out));
    if (!read.language.isEmpty() && !Language::exists(read.language)) reader.fail(QCoreApplication::translate("zab", "--lang takes en or zh_CN, not '%1'.").arg(read.language.left(40)));
    return read;
}

}  // namespace

QString worksheetHelp() {
    return QCoreApplication::translate("zab",
                                       "  zab worksheet FILE --out OUT.pdf|OUT.html [--key] [--lang en|zh_CN] [--branch B]\n"
                                       "      writes a page for students: the steps of the run, blanks for votes, zxids and ACKs, and the questions of a lesson\n"
                                       "      --key         the same page with the answers\n"
                                       "      --lang L      its language (that of the system)\n"
                                       "      --branch B    of this branch of the file (its name, or its number from 1)\n");
}

int writeWorksheetOfFile(const QStringList& words, Language& texts) {
    QString problem;
    const WorksheetWords read = parseWorksheetWords(words, problem);
    std::optional<Script> script = problem.isEmpty() ? readOneScript(read.file, read.branch, problem) : std::nullopt;
    if (!script) return badInput(problem);
    const Worksheet sheet = worksheetOf(*script);
    const QString flaw = engineSentence(sheet.problem);
    if (sheet.isBadInput) return badInput(flaw);

    if (!read.language.isEmpty()) texts.use(read.language);
    const QString reason = writeWorksheet(sheet, read.side, read.out);
    texts.use(Language::ofSystem());
    if (!reason.isEmpty()) return badInput(QCoreApplication::translate("zab", "The worksheet cannot be written to '%1': %2.").arg(read.out, reason));
    if (flaw.isEmpty()) return kAllGood;
    QTextStream(stderr) << printable(flaw) << '\n';
    return kExpectationFailed;
}

}  // namespace zab
