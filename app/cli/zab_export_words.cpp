// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the arguments of "zab export".
#include "app/cli/common/zab_syntax.h"
#include "app/cli/zab_export.h"
#include "ui/bridge/share_code.h"
#include "ui/views/views.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace zab {
namespace {

QSize takeExportSize(WordReader& reader) {
    constexpr int kLeast = 200, kMost = 4096;
    static const QRegularExpression written(QStringLiteral("^(\\d{1,5})[x×](\\d{1,5})$"),
                                            QRegularExpression::CaseInsensitiveOption);
    const QString word = reader.value();
    const QRegularExpressionMatch match = written.match(word);
    const QSize size(match.captured(1).toInt(), match.captured(2).toInt());
    if (size.expandedTo({kLeast, kLeast}).boundedTo({kMost, kMost}) != size)
        reader.fail(QCoreApplication::translate(
                        "zab", "--size takes a width and height from %1 to %2, such as 1280x720, not '%3'.")
                        .arg(kLeast)
                        .arg(kMost)
                        .arg(word.left(40)));
    return size;
}

void takeExportFormat(ExportWords& read, WordReader& reader) {
    if (!read.format.isEmpty()) {
        const QString sentence =
            QCoreApplication::translate("zab", "Unexpected option %1: zab export writes one file at a time.");
        reader.fail(sentence.arg(reader.word()));
    }
    read.format = reader.word().mid(2);
    read.out = reader.value();
}

void takeExportTheme(ExportWords& read, WordReader& reader) {
    const QString theme = reader.value();
    read.dark = theme == QLatin1String("dark");
    if (read.dark || theme == QLatin1String("light")) return;
    reader.fail(QCoreApplication::translate("zab", "--theme takes light or dark, not '%1'.").arg(theme.left(40)));
}

void takeExportPaper(ExportWords& read, WordReader& reader) {
    const QString name = reader.value(), paper = name.toLower();
    read.paper = paper == QLatin1String("letter") ? QPageSize::Letter : QPageSize::A4;
    if (read.paper == QPageSize::Letter || paper == QLatin1String("a4")) return;
    reader.fail(QCoreApplication::translate("zab", "--paper takes a4 or letter, not '%1'.").arg(name.left(40)));
}

void takeOmittedResults(ExportWords& read, WordReader& reader) {
    static const QRegularExpression separator(QStringLiteral("[,\\s]+"));
    read.omitted
        << reader.value().normalized(QString::NormalizationForm_KC).toLower().split(separator, Qt::SkipEmptyParts);
}

void takeExportView(ExportWords& read, WordReader& reader) {
    const QString name = reader.value();
    read.view = viewNamed(name.toStdString());
    if (read.view) return;
    reader.fail(QCoreApplication::translate("zab", "--view takes %1, not '%2'.").arg(viewChoices(), name.left(40)));
}

const Syntax<ExportWords>& exportSyntax() {
    static const Syntax<ExportWords> syntax{
        .usage = "zab export FILE --FORMAT OUT [OPTION]...\nzab export --all --html FOLDER",
        .summary =
            QT_TRANSLATE_NOOP("zab", "Exports a run in one of these formats. Use '-' as OUT for standard output."),
        .options =
            {
                {"--svg", "OUT", QT_TRANSLATE_NOOP("zab", "An SVG image"), takeExportFormat},
                {"--png", "OUT", QT_TRANSLATE_NOOP("zab", "A PNG image"), takeExportFormat},
                {"--pdf", "OUT", QT_TRANSLATE_NOOP("zab", "A PDF file"), takeExportFormat},
                {"--html", "OUT", QT_TRANSLATE_NOOP("zab", "The lecture as a web page"), takeExportFormat},
                {"--handout", "OUT", QT_TRANSLATE_NOOP("zab", "The lecture as a PDF to print"), takeExportFormat},
                {"--gif", "OUT", QT_TRANSLATE_NOOP("zab", "An animated GIF"), takeExportFormat},
                {"--webm", "OUT", QT_TRANSLATE_NOOP("zab", "A WebM video (needs ffmpeg)"), takeExportFormat},
                {"--mermaid", "OUT", QT_TRANSLATE_NOOP("zab", "The packets as a Mermaid sequence diagram"),
                 takeExportFormat},
                {"--shiviz", "OUT", QT_TRANSLATE_NOOP("zab", "The events as a ShiViz log"), takeExportFormat},
                {"--markdown", "OUT", QT_TRANSLATE_NOOP("zab", "The narration as Markdown"), takeExportFormat},
                {"--at", "POINT|A..B",
                 QT_TRANSLATE_NOOP("zab",
                                   "A point in the run: start, end, here, text3, mark2, step839, 4.2s,\n"
                                   "or a share code from the app (then FILE is not needed).\n"
                                   "A..B is a range; as an image, it becomes a storyboard of its\n"
                                   "captions, results and bookmarks. Repeating --at also makes one"),
                 [](auto& o, auto& in) { o.at << in.value(); }},
                {"--view", "NAME",
                 QT_TRANSLATE_NOOP("zab",
                                   "%1 (default: the\n"
                                   "lesson's choice, or the view that best shows what is happening)"),
                 takeExportView},
                {"--omit", "RESULTS",
                 QT_TRANSLATE_NOOP("zab", "Leave these results out, by the numbers in their titles: 3,4b"),
                 takeOmittedResults},
                {"--paper", "a4|letter",
                 QT_TRANSLATE_NOOP("zab", "Paper size of a handout (default: the usual one in your region)"),
                 takeExportPaper},
                {"--timeline", "", QT_TRANSLATE_NOOP("zab", "Draw the timeline instead of the cluster view"),
                 [](auto& o, auto&) { o.timeline = true; }},
                {"--branch", "B", kBranchHelp, [](auto& o, auto& in) { o.branch = in.value(); }},
                {"--size", "WxH",
                 QT_TRANSLATE_NOOP("zab",
                                   "Size of the cluster view\n"
                                   "(default: 1280x720, or 960x540 in a storyboard or a video)"),
                 [](auto& o, auto& in) { o.size = takeExportSize(in); }},
                {"--scale", "N", QT_TRANSLATE_NOOP("zab", "Scale a PNG by a factor of 1 to 4 (default: 1)"),
                 [](auto& o, auto& in) { o.scale = in.integer(1, 4); }},
                {"--theme", "light|dark", QT_TRANSLATE_NOOP("zab", "Color theme (default: light)"), takeExportTheme},
                {"--lang", "en|zh_CN", kLanguageHelp, [](auto& o, auto& in) { o.language = in.value(); }},
                {"--everything", "", QT_TRANSLATE_NOOP("zab", "Also show the details that a lesson leaves out"),
                 [](auto& o, auto&) { o.everything = true; }},
                {"--projector", "", QT_TRANSLATE_NOOP("zab", "Use large text (1/40 of the screen height)"),
                 [](auto& o, auto&) { o.projector = true; }},
                {"--screen", "N",
                 QT_TRANSLATE_NOOP("zab", "Screen height for --projector (default: the cluster view's height)"),
                 [](auto& o, auto& in) { o.screenHeight = in.integer(200, 8192); }},
                {"--progress", "", QT_TRANSLATE_NOOP("zab", "Print progress as a percentage to standard error"),
                 [](auto& o, auto&) { o.progress = true; }},
                {"--all", "", QT_TRANSLATE_NOOP("zab", "Write all lessons and the study guide as a website"),
                 [](auto& o, auto&) { o.all = true; }},
            },
        .operand = [](auto& o, auto& in) { takeOnlyFile(o.file, in); },
    };
    return syntax;
}

QStringList exportFormats() {
    QStringList flags;
    for (const auto& row : exportSyntax().options)
        if (row.set == takeExportFormat) flags << QLatin1String(row.flag);
    return flags;
}

}  // namespace

ExportWords parseExportWords(const QStringList& words, QString& problem) {
    ExportWords read;
    WordReader reader(words, problem);
    readWords(exportSyntax(), reader, read);
    reader.refuseOverwriting(read.out, read.file);
    reader.refuseLabFile(read.out);
    // A share code contains its run, so it replaces the file.
    if (read.at.size() == 1 && hasMoment(read.at.front())) read.file = read.at.takeFirst();
    if (read.format.isEmpty())
        reader.fail(
            QCoreApplication::translate("zab", "No format given. Specify one of %1, followed by the output file name.")
                .arg(exportFormats().join(QStringLiteral(", "))));
    if (read.all && (!read.file.isEmpty() || read.format != QLatin1String("html") || !read.at.isEmpty() || read.branch))
        reader.fail(QCoreApplication::translate("zab", "--all can only be used with --html FOLDER."));
    if (!read.all && read.file.isEmpty())
        reader.fail(QCoreApplication::translate("zab", "No file given. Usage: zab export FILE --svg OUT.svg"));
    if (read.timeline && !read.isPicture())
        reader.fail(QCoreApplication::translate("zab", "--timeline requires --svg, --png, or --pdf."));
    if (read.at.size() > 1 && (!read.isPicture() || read.timeline))
        reader.fail(QCoreApplication::translate(
            "zab", "Multiple --at options work only for a storyboard. For a range, use --at FROM..TO."));
    if (!read.language.isEmpty()) checkLanguage(read.language, reader);
    return read;
}

QString exportHelp() { return helpOf(exportSyntax()).arg(viewChoices()); }

}  // namespace zab
