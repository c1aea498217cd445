// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/zab_worksheet.h"

#include "app/cli/common/zab_files.h"
#include "app/cli/common/zab_syntax.h"
#include "engine/core/platform/console.h"
#include "ui/drawing/theme/fonts.h"
#include "ui/features/worksheet/worksheet_file.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/language.h"

#include <QCoreApplication>

namespace zab {
namespace {

struct WorksheetWords {
    QString file, out, language;
    std::optional<QString> branch;
    SheetSide side = SheetSide::Blanks;
};

const Syntax<WorksheetWords>& worksheetSyntax() {
    static const Syntax<WorksheetWords> syntax{
        .usage = "zab worksheet FILE --out OUT [OPTION]...",
        .summary = QT_TRANSLATE_NOOP("zab",
                                     "Writes a worksheet for students: the steps of the run, blanks for votes,\n"
                                     "zxids, and ACKs, and the lesson's questions."),
        .options =
            {
                {"--out", "OUT", QT_TRANSLATE_NOOP("zab", "The file to write. Its name must end in .pdf or .html"),
                 [](auto& o, auto& in) { o.out = in.value(); }},
                {"--key", "", QT_TRANSLATE_NOOP("zab", "Write the answer key (the worksheet with answers filled in)"),
                 [](auto& o, auto&) { o.side = SheetSide::Key; }},
                {"--lang", "en|zh_CN", QT_TRANSLATE_NOOP("zab", "Output language (default: the system language)"),
                 [](auto& o, auto& in) { o.language = in.value(); }},
                {"--branch", "B",
                 QT_TRANSLATE_NOOP("zab", "Use this branch of the file (by name, or by number starting at 1)"),
                 [](auto& o, auto& in) { o.branch = in.value(); }},
            },
        .operand = [](auto& o, auto& in) { takeOnlyFile(o.file, in); },
    };
    return syntax;
}

WorksheetWords parseWorksheetWords(const QStringList& words, QString& problem) {
    WorksheetWords read;
    WordReader reader(words, problem);
    readWords(worksheetSyntax(), reader, read);
    if (read.file.isEmpty())
        reader.fail(QCoreApplication::translate("zab", "No file given. Usage: zab worksheet FILE --out OUT.pdf"));
    if (!isWorksheetName(read.out))
        reader.fail(QCoreApplication::translate("zab", "--out takes a file name ending in .pdf or .html."));
    reader.refuseOverwriting(read.out, read.file);
    if (!read.language.isEmpty() && !Language::exists(read.language))
        reader.fail(
            QCoreApplication::translate("zab", "--lang takes en or zh_CN, not '%1'.").arg(read.language.left(40)));
    return read;
}

}  // namespace

QString worksheetHelp() { return helpOf(worksheetSyntax()); }

int writeWorksheetOfFile(const QStringList& words, Language& texts) {
    QString problem;
    const WorksheetWords read = parseWorksheetWords(words, problem);
    std::optional<Script> script = problem.isEmpty() ? readOneScript(read.file, read.branch, problem) : std::nullopt;
    if (!script) return badInput(problem);
    const Worksheet sheet = worksheetOf(*script);
    const QString flaw = engineSentence(sheet.scenario.ensemble.myIds.in(sheet.problem));
    if (sheet.isBadInput) return badInput(flaw);

    if (!read.language.isEmpty()) texts.use(read.language);
    const QString reason = writeWorksheet(sheet, read.side, read.out);
    texts.use(Language::ofSystem());
    if (!reason.isEmpty())
        return badInput(
            QCoreApplication::translate("zab", "Cannot write the worksheet to '%1': %2.").arg(read.out, reason));
    if (read.out.endsWith(QLatin1String(".pdf"), Qt::CaseInsensitive)) {
        const MissingFont missing = missingFont(read.language.isEmpty() ? Language::ofSystem() : read.language);
        if (missing != MissingFont::None) platform::ConsoleStream(stderr) << missingFontAdvice(missing) << '\n';
    }
    if (flaw.isEmpty()) return kAllGood;
    platform::ConsoleStream(stderr) << printable(flaw) << '\n';
    return kExpectationFailed;
}

}  // namespace zab
