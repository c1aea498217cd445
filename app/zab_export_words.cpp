// SPDX-License-Identifier: GPL-3.0-or-later
// What stands behind "zab export".
#include "app/zab_export.h"
#include "app/zab_options.h"
#include "ui/bridge/moment_text.h"
#include "ui/text/language.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace zab {
namespace {

const QStringList& exportFormats() {
    static const QStringList formats = QStringLiteral("--svg --png --pdf --html --gif --webm --mermaid --shiviz --markdown").split(QLatin1Char(' '));
    return formats;
}

QSize takeExportSize(WordReader& reader) {
    constexpr int kLeast = 200, kMost = 4096;
    static const QRegularExpression written(QStringLiteral("^(\\d{1,5})[x×](\\d{1,5})$"), QRegularExpression::CaseInsensitiveOption);
    const QString word = reader.value(QStringLiteral("--size"));
    const QRegularExpressionMatch match = written.match(word);
    const QSize size(match.captured(1).toInt(), match.captured(2).toInt());
    if (size.expandedTo({kLeast, kLeast}).boundedTo({kMost, kMost}) != size)
        reader.fail(QCoreApplication::translate("zab", "--size takes width and height from %1 to %2, such as 1280x720, not '%3'.").arg(kLeast).arg(kMost).arg(word.left(40)));
    return size;
}

void takeExportWord(const QString& word, WordReader& reader, ExportWords& read) {
    if (exportFormats().contains(word)) {
        if (!read.format.isEmpty()) reader.fail(QCoreApplication::translate("zab", "zab export writes one file at a time, and %1 would be the second.").arg(word));
        read.format = word.mid(2), read.out = reader.value(word);
    } else if (word == QLatin1String("--theme")) {
        const QString theme = reader.value(word);
        read.dark = theme == QLatin1String("dark");
        if (!read.dark && theme != QLatin1String("light")) reader.fail(QCoreApplication::translate("zab", "--theme takes light or dark, not '%1'.").arg(theme.left(40)));
    } else if (word == QLatin1String("--projector")) {
        read.projector = true;
    } else if (word == QLatin1String("--screen")) {
        read.screenHeight = static_cast<int>(reader.number(word, 200, 8192));
    } else if (word == QLatin1String("--at")) {
        read.at << reader.value(word);
    } else if (word == QLatin1String("--branch")) {
        read.branch = reader.value(word);
    } else if (word == QLatin1String("--lang")) {
        read.language = reader.value(word);
    } else if (word == QLatin1String("--size")) {
        read.size = takeExportSize(reader);
    } else if (word == QLatin1String("--scale")) {
        read.scale = static_cast<int>(reader.number(word, 1, 4));
    } else if (word == QLatin1String("--all")) {
        read.all = true;
    } else if (word == QLatin1String("--timeline")) {
        read.timeline = true;
    } else if (word == QLatin1String("--progress")) {
        read.progress = true;
    } else if (word.startsWith(QLatin1Char('-')) && word.size() > 1) {
        reader.unknown(word);
    } else if (!std::exchange(read.file, word).isEmpty()) {
        reader.fail(QCoreApplication::translate("zab", "zab plays one file at a time, and '%1' would be the second.").arg(word));
    }
}

}  // namespace

ExportWords parseExportWords(const QStringList& words, QString& problem) {
    ExportWords read;
    WordReader reader(words, problem);
    while (reader.hasMore()) takeExportWord(reader.take(), reader, read);
    if (isSameFile(read.out, read.file)) reader.fail(QCoreApplication::translate("zab", "'%1' would be overwritten: it is the file to be played.").arg(read.out));
    if (isLabFile(read.out)) reader.fail(QCoreApplication::translate("zab", "'%1' is a .lab file, and this command does not write over one. Give another name.").arg(read.out));
    if (read.at.size() == 1 && hasMoment(read.at.front())) read.file = read.at.takeFirst();  // it has its run in it
    if (read.format.isEmpty()) reader.fail(QCoreApplication::translate("zab", "In which format? Give one of %1, and the name of the file to be written.").arg(exportFormats().join(QStringLiteral(", "))));
    if (read.all && (!read.file.isEmpty() || read.format != QLatin1String("html") || !read.at.isEmpty() || read.branch))
        reader.fail(QCoreApplication::translate("zab", "--all goes with nothing but --html FOLDER."));
    if (!read.all && read.file.isEmpty()) reader.fail(QCoreApplication::translate("zab", "Which file? zab export FILE --svg OUT.svg draws its stage."));
    if (read.timeline && !read.isPicture()) reader.fail(QCoreApplication::translate("zab", "--timeline goes with --svg, --png or --pdf."));
    if (read.at.size() > 1 && (!read.isPicture() || read.timeline)) reader.fail(QCoreApplication::translate("zab", "Several --at make a strip of stages. A passage is written --at FROM..TO."));
    if (!read.language.isEmpty() && !Language::exists(read.language)) reader.fail(QCoreApplication::translate("zab", "--lang takes en or zh_CN, not '%1'.").arg(read.language.left(40)));
    return read;
}

QString exportHelp() {
    return QCoreApplication::translate("zab",
                                       "  zab export FILE [--at MOMENT] --svg|--png|--pdf|--html|--gif|--webm|--mermaid|--shiviz|--markdown OUT\n"
                                       "      writes a picture, the lecture as a web page, a film, the messages or the narration (OUT '-': standard output)\n"
                                       "      --at MOMENT   start, end, here, text3, mark2, step839, 4.2s, or a moment copied in the window, which needs no FILE\n"
                                       "      --at A..B     a passage; as a picture a strip of its texts and marks. Several --at make a strip, too\n"
                                       "      --timeline    the time line instead of the stage\n"
                                       "      --branch B    of this future (its name, or its number from 1)\n"
                                       "      --size WxH    of the stage (1280x720; in a strip or a film 960x540); --scale 1 to 4 multiplies the pixels of a PNG\n"
                                       "      --theme light|dark, --lang en|zh_CN\n"
                                       "      --projector   large letters, a fortieth of the height that --screen N gives (that of the stage)\n"
                                       "      --progress    prints how far it is, in percent, to standard error\n"
                                       "  zab export --all --html FOLDER\n"
                                       "      writes all lessons and the questions that people ask as a web site\n");
}

}  // namespace zab
