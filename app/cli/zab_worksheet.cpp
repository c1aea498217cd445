// SPDX-License-Identifier: GPL-3.0-or-later
// zab worksheet turns a lesson or a saved run into a worksheet or its answer key.
#include "app/cli/common/zab_files.h"
#include "app/cli/common/zab_syntax.h"
#include "app/cli/zab_commands.h"
#include "engine/core/platform/console.h"
#include "ui/drawing/theme/fonts.h"
#include "ui/features/course/skills.h"
#include "ui/features/export/problem_pages.h"
#include "ui/features/export/worksheet_pages.h"
#include "ui/features/files/whole_file.h"
#include "ui/features/worksheet/worksheet_file.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/language.h"

#include <QCoreApplication>

namespace zab {
namespace {

constexpr int kMostSheets = 500;
/// A student's own problems count up from 1, so a sheet does not begin there.
constexpr int kFirstSheet = 1001;

struct WorksheetWords {
    QString file, out, language;
    std::optional<QString> branch;
    SheetSide side = SheetSide::Blanks;
    std::vector<Skill> skills;
    std::optional<int> sheets, seed;
};

std::vector<Skill> readSkills(WordReader& reader) {
    const QString names = reader.value().toLower();
    if (names == u"all") return allSkills();
    std::vector<Skill> skills;
    for (const QString& name : names.split(u',')) {
        if (const std::optional<Skill> skill = skillNamed(name.trimmed().toStdString())) {
            if (std::ranges::count(skills, *skill) == 0) skills.push_back(*skill);
            continue;
        }
        QStringList known;
        for (const Skill skill : allSkills()) known << QString::fromUtf8(skillId(skill).data());
        reader.fail(QCoreApplication::translate("zab", "There is no skill '%1'. The skills are: %2.")
                        .arg(name.left(40), known.join(QLatin1String(", "))));
    }
    return skills;
}

const Syntax<WorksheetWords>& worksheetSyntax() {
    static const Syntax<WorksheetWords> syntax{
        .usage = "zab worksheet FILE --out OUT [OPTION]...",
        .summary = QT_TRANSLATE_NOOP("zab",
                                     "Writes a worksheet for students: the steps of the run, blanks for votes,\n"
                                     "zxids, and ACKs, and the lesson's questions. For a lecture, it has the\n"
                                     "lecture's questions instead, unless --branch is given."),
        .options =
            {
                {"--out", "OUT", QT_TRANSLATE_NOOP("zab", "The file to write. Its name must end in .pdf or .html"),
                 [](auto& o, auto& in) { o.out = in.value(); }},
                {"--key", "", QT_TRANSLATE_NOOP("zab", "Write the answer key (the worksheet with answers filled in)"),
                 [](auto& o, auto&) { o.side = SheetSide::Key; }},
                {"--lang", "en|zh_CN", kLanguageHelp, [](auto& o, auto& in) { o.language = in.value(); }},
                {"--branch", "B", kBranchHelp, [](auto& o, auto& in) { o.branch = in.value(); }},
                {"--problems", "SKILLS",
                 QT_TRANSLATE_NOOP(
                     "zab",
                     "Instead of FILE, generate a problem for each of these skills:\nall, or names separated by commas, such as election,catching-up"),
                 [](auto& o, auto& in) { o.skills = readSkills(in); }},
                {"--sheets", "N", QT_TRANSLATE_NOOP("zab", "Number of different sheets with problems (default: 1)"),
                 [](auto& o, auto& in) { o.sheets = in.integer(1, kMostSheets); }},
                {"--seed", "N", QT_TRANSLATE_NOOP("zab", "Seed of the first sheet (default: 1001)"),
                 [](auto& o, auto& in) { o.seed = in.integer(1, ProblemName::kMostSeed - kMostSheets); }},
            },
        .operand = [](auto& o, auto& in) { takeOnlyFile(o.file, in); },
    };
    return syntax;
}

WorksheetWords parseWorksheetWords(const QStringList& words, QString& problem) {
    WorksheetWords read;
    WordReader reader(words, problem);
    readWords(worksheetSyntax(), reader, read);
    const bool isPdf = read.out.endsWith(QLatin1String(".pdf"), Qt::CaseInsensitive);
    if (!read.skills.empty() && (!read.file.isEmpty() || read.branch || !isPdf))
        reader.fail(
            QCoreApplication::translate("zab", "--problems cannot be used with a FILE, and --out must end in .pdf."));
    if (read.skills.empty() && (read.sheets || read.seed))
        reader.fail(QCoreApplication::translate("zab", "--sheets and --seed need --problems."));
    if (read.file.isEmpty() && read.skills.empty())
        reader.fail(QCoreApplication::translate("zab", "No file given. Usage: zab worksheet FILE --out OUT.pdf"));
    if (!isWorksheetName(read.out))
        reader.fail(QCoreApplication::translate("zab", "--out takes a file name ending in .pdf or .html."));
    reader.refuseOverwriting(read.out, read.file);
    if (!read.language.isEmpty()) checkLanguage(read.language, reader);
    return read;
}

QString writeProblemSheets(const WorksheetWords& read) {
    const QPageSize paper(usualPaper());
    std::vector<Picture> pages;
    std::set<std::string> printed;
    for (int sheet = 0; sheet < read.sheets.value_or(1); ++sheet)
        std::ranges::move(problemPages(read.skills, read.seed.value_or(kFirstSheet) + sheet, read.side, paper, printed),
                          std::back_inserter(pages));
    return writeWholeFile(read.out, pdfOf(pages, paper));
}

}  // namespace

QString worksheetHelp() { return helpOf(worksheetSyntax()); }

int writeWorksheetOfFile(const QStringList& words, Language& texts) {
    QString problem;
    const WorksheetWords read = parseWorksheetWords(words, problem);
    const bool hasFile = problem.isEmpty() && read.skills.empty();
    const std::optional<Document> document = hasFile ? readDocument(read.file, problem) : std::nullopt;
    if (document && document->damage) problem = engineSentence(document->damage->phrase());
    const bool isLecture = document && !read.branch && !document->outline.empty();
    const bool isRun = document && !isLecture && problem.isEmpty();
    const std::optional<Script> script = isRun ? oneScriptOf(*document, read.branch, problem) : std::nullopt;
    if (!problem.isEmpty()) return badInput(problem);
    const Worksheet sheet = script ? worksheetOf(*script) : Worksheet();
    const QString flaw = engineSentence(sheet.scenario.ensemble.myIds.in(sheet.problem));
    if (sheet.isBadInput) return badInput(flaw);

    if (!read.language.isEmpty()) texts.use(read.language);
    QString reason;
    if (isLecture) reason = writeWorksheet(finishSlices(lectureSheetInSlices(*document)), read.side, read.out);
    else reason = script ? writeWorksheet(sheet, read.side, read.out) : writeProblemSheets(read);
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
