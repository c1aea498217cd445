// SPDX-License-Identifier: GPL-3.0-or-later
// zab incident: what happened in a real ensemble, from its logs and data directories.
#include "app/cli/common/zab_encoding.h"
#include "app/cli/common/zab_syntax.h"
#include "app/cli/zab_commands.h"
#include "engine/core/files/files.h"
#include "engine/core/platform/console.h"
#include "engine/core/platform/signals.h"
#include "engine/core/platform/standard_input.h"
#include "engine/real_ensemble/incident/incident_json.h"
#include "engine/script/language/words.h"
#include "engine/script/language/zoo_cfg.h"
#include "ui/words/incidents/recreation.h"
#include "ui/words/incidents/summary.h"
#include "ui/words/incidents/tree_listing.h"
#include "ui/words/text/language.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace zab {
namespace {

enum class IncidentFormat : std::uint8_t { Text, Json, Tree, Markdown, Html, Lab };

struct IncidentWords {
    QStringList paths;
    std::vector<std::pair<IncidentFormat, QString>> outputs;  ///< "-" is standard output
    std::optional<Zxid> treeAt;                               ///< none: the last transaction
    QString language;
};

/// "0x100000026" as ZooKeeper logs it, "1.38" as ZabLab shows it, or "last".
void takeTreeZxid(IncidentWords& words, WordReader& reader) {
    words.outputs.emplace_back(IncidentFormat::Tree, "-");
    const QString text = reader.value();
    if (text == QLatin1String("last")) return;
    const std::string typed = text.toStdString();
    const std::optional<std::int64_t> decimal = script::parseNumber(typed);
    words.treeAt = decimal ? Zxid{*decimal} : script::parseZxid(typed);
    if (words.treeAt) return;
    reader.fail(
        QCoreApplication::translate("zab", "--tree takes a zxid such as 0x100000026 or 1.38, or 'last', not '%1'.")
            .arg(text.left(40)));
}

const Syntax<IncidentWords>& incidentSyntax() {
    static const Syntax<IncidentWords> syntax{
        .usage = "zab incident PATH... [OPTION]...",
        .summary =
            QT_TRANSLATE_NOOP("zab",
                              "Reads the logs of ZooKeeper's servers or clients, and data directories, and tells\n"
                              "the likely cause and what happened. PATH is a file, a folder, a gzip, zip or tar\n"
                              "file, or '-' for standard input."),
        .options =
            {
                {"--json", "", QT_TRANSLATE_NOOP("zab", "Print all findings as JSON instead of the summary"),
                 [](auto& o, auto&) { o.outputs.emplace_back(IncidentFormat::Json, "-"); }},
                {"--markdown", "OUT", QT_TRANSLATE_NOOP("zab", "Write the summary as Markdown"),
                 [](auto& o, auto& in) { o.outputs.emplace_back(IncidentFormat::Markdown, in.value()); }},
                {"--html", "OUT", QT_TRANSLATE_NOOP("zab", "Write the summary as a web page, with the cited lines"),
                 [](auto& o, auto& in) { o.outputs.emplace_back(IncidentFormat::Html, in.value()); }},
                {"--lab", "OUT",
                 QT_TRANSLATE_NOOP("zab", "Write a script that recreates the incident in the simulator"),
                 [](auto& o, auto& in) { o.outputs.emplace_back(IncidentFormat::Lab, in.value()); }},
                {"--tree", "ZXID",
                 QT_TRANSLATE_NOOP("zab",
                                   "Print the tree after this transaction, such as 0x100000026 or last,\n"
                                   "instead of the summary (needs a data directory)"),
                 takeTreeZxid},
                {"--lang", "en|zh_CN", kLanguageHelp, [](auto& o, auto& in) { o.language = in.value(); }},
            },
        .operand = [](auto& o, auto& in) { o.paths << in.word(); },
        .notes = QT_TRANSLATE_NOOP("zab",
                                   "Use '-' as OUT for standard output. Exit code: 0 if the input was read, whatever\n"
                                   "it shows. See docs/incidents.md for more."),
    };
    return syntax;
}

/// A file in a folder that is read counts as input, unless it looks like an earlier result of this command.
bool isIncidentInput(const QString& out, const QString& path) {
    const QFileInfo file(out);
    if (!file.isFile()) return false;
    if (isSameFile(out, path == QLatin1String("-") ? QStringLiteral("/dev/stdin") : path)) return true;
    const QString folder = QFileInfo(path).canonicalFilePath(), target = file.canonicalFilePath();
    return !folder.isEmpty() && target.startsWith(folder.endsWith('/') ? folder : folder + '/') &&
           !QStringList{"md", "html", "lab"}.contains(QFileInfo(target).suffix());
}

/// The last line of a written file: a comment with a checksum of all that comes before it.
QByteArray sealOf(IncidentFormat format, QByteArrayView result) {
    const QByteArray words =
        "zab incident " + QCryptographicHash::hash(result, QCryptographicHash::Sha256).toHex().left(16);
    if (format == IncidentFormat::Lab) return "# " + words + '\n';
    return (format == IncidentFormat::Markdown ? "\n<!-- " : "<!-- ") + words + " -->\n";
}

/// Only an unchanged result of the same option may be overwritten. In `--html logs/*.log`, the shell makes the first
/// log OUT, and people also add their own notes to a result.
bool mayReplaceWith(IncidentFormat format, const QString& out) {
    constexpr qint64 kLargestResult = 16 << 20;
    const QFileInfo info(out);
    if (!info.isFile() || info.size() == 0) return true;
    QFile file(out);
    if (info.size() > kLargestResult || !file.open(QIODevice::ReadOnly)) return false;
    const QByteArray all = file.readAll();
    const qsizetype length = all.size() - sealOf(format, {}).size();
    return length > 0 && all.endsWith(sealOf(format, all.first(length)));
}

void checkIncidentOutputs(IncidentWords& read, WordReader& reader) {
    QStringList taken;
    for (const auto& [format, out] : read.outputs) {
        const bool isPrinted = out == QLatin1String("-");
        const QString place = isPrinted ? out : QFileInfo(out).absoluteFilePath();
        if (taken.contains(place)) {
            reader.fail(
                isPrinted
                    ? QCoreApplication::translate("zab", "Only one result can go to standard output.")
                    : QCoreApplication::translate("zab", "Two results cannot go to the same file, '%1'.").arg(out));
        }
        taken << place;
        if (isPrinted) continue;
        if (format != IncidentFormat::Lab) reader.refuseLabFile(out);
        for (const QString& path : read.paths)
            if (isIncidentInput(out, path)) reader.refuseOverwriting(out, out);
        if (mayReplaceWith(format, out)) continue;
        const QString sentence = QCoreApplication::translate(
            "zab", "Cannot overwrite '%1': it is not an unchanged result of this option. Give a new file name as OUT.");
        reader.fail(sentence.arg(out));
    }
    if (!taken.contains(QLatin1String("-"))) read.outputs.emplace_back(IncidentFormat::Text, "-");
}

IncidentWords parseIncidentWords(const QStringList& words, QString& problem) {
    IncidentWords read;
    WordReader reader(words, problem);
    readWords(incidentSyntax(), reader, read);
    if (read.paths.isEmpty() && platform::isTerminal(stdin))
        reader.fail(QCoreApplication::translate("zab", "No logs given. Usage: zab incident PATH..."));
    if (read.paths.isEmpty()) read.paths << QStringLiteral("-");
    read.paths = platform::expandWildcards(read.paths);
    if (!read.language.isEmpty()) checkLanguage(read.language, reader);
    checkIncidentOutputs(read, reader);
    return read;
}

/// Reading leaves nothing to clean up, so Ctrl+C keeps its default and also ends a wait for a silent pipe.
real::LoadedIncident loadWithProgress(const QStringList& paths) {
    std::vector<std::string> names;
    for (const QString& path : paths) names.push_back(path.toStdString());
    if (!platform::isTerminal(stderr)) return real::loadIncident(names, {}, inputEncoding());
    qsizetype width = 0;
    const auto showProgress = [&width](std::int64_t done, std::int64_t total) {
        constexpr std::int64_t kMegabyte = 1'000'000;
        if (done < kMegabyte) return true;
        const QString text = total >= done ? QCoreApplication::translate("zab", "Reading: %1 of %2 MB")
                                                 .arg(done / kMegabyte)
                                                 .arg(total / kMegabyte)
                                           : QCoreApplication::translate("zab", "Reading: %1 MB").arg(done / kMegabyte);
        width = std::max(width, text.toUtf8().size());
        platform::ConsoleStream(stderr) << '\r' << text;
        return true;
    };
    real::LoadedIncident loaded = real::loadIncident(names, showProgress, inputEncoding());
    if (width > 0) platform::ConsoleStream(stderr) << '\r' << QString(width, ' ') << '\r';
    return loaded;
}

bool isZooCfgFile(const QString& path) {
    constexpr qint64 kLargestConfiguration = 1 << 20;
    const QFileInfo info(path);
    QFile file(path);
    return info.isFile() && info.size() <= kLargestConfiguration && file.open(QIODevice::ReadOnly) &&
           script::isWholeZooCfg(file.readAll().toStdString(), path.toStdString());
}

QString whyNoIncident(const real::LoadedIncident& loaded, const QStringList& paths) {
    if (!loaded.warnings.empty()) return real::problemText(loaded.warnings.front());
    const auto configuration = std::ranges::find_if(paths, isZooCfgFile);
    if (configuration == paths.end()) return real::noContentText(loaded.incident);
    return QCoreApplication::translate(
               "zab", "'%1' is a configuration file, not a log. Use 'zab check' to check it, or 'zab run' to run it.")
        .arg(*configuration);
}

real::IncidentRemarks remarksOn(const real::LoadedIncident& loaded) {
    real::IncidentRemarks remarks;
    const real::Summary summary = real::summarize(loaded.incident);
    for (const real::SummaryLine& finding : summary.causes().findings)
        if (!finding.isDetail) remarks.causes.push_back({finding.text.toStdString(), finding.at, finding.evidence});
    if (summary.hasWarning) remarks.warnings.push_back(summary.sections.front().findings.front().text.toStdString());
    for (const real::ReadProblem& warning : loaded.warnings)
        remarks.warnings.push_back(real::problemText(warning).toStdString());
    return remarks;
}

std::string incidentAs(IncidentFormat format, const real::LoadedIncident& loaded, const IncidentWords& read,
                       QString& problem) {
    switch (format) {
        case IncidentFormat::Json: return real::incidentJson(loaded.incident, remarksOn(loaded));
        case IncidentFormat::Tree: return real::treeListing(loaded.incident, read.treeAt, problem).toStdString();
        case IncidentFormat::Markdown: return real::summaryAsMarkdown(real::summarize(loaded)).toStdString();
        case IncidentFormat::Html: return real::summaryAsHtml(real::summarize(loaded)).toStdString();
        case IncidentFormat::Text: return real::summaryAsText(real::summarize(loaded)).toStdString();
        case IncidentFormat::Lab: break;
    }
    const real::Recreation recreation = real::recreate(loaded.incident);
    if (recreation.script.isEmpty()) problem = recreation.problem;
    return recreation.script.toStdString();
}

/// Returns why the file could not be written, or an empty string on success.
QString writeIncidentFile(IncidentFormat format, const QString& out, const std::string& result) {
    const std::string bytes = result + sealOf(format, result).toStdString();
    const std::error_code error = files::writeFile(out.toStdString(), bytes, {.mayOverwriteInPlace = true});
    if (!error) return {};
    return QCoreApplication::translate("zab", "Cannot write '%1': %2.").arg(out, fromStd(error.message()));
}

}  // namespace

QString incidentHelp() { return helpOf(incidentSyntax()); }

int explainIncident(const QStringList& words, Language& texts) {
    QString problem;
    const IncidentWords read = parseIncidentWords(words, problem);
    if (!problem.isEmpty()) return badInput(problem);
    if (!read.language.isEmpty()) texts.use(read.language);

    // The process ends after this command, and freeing a large incident would take a twentieth of its time.
    static const real::LoadedIncident* volatile kept = nullptr;  // Leak checkers ignore memory that is still reachable.
    kept = new real::LoadedIncident(loadWithProgress(read.paths));
    const real::LoadedIncident& loaded = *kept;
    if (loaded.problem) return badInput(real::problemText(*loaded.problem));
    if (!loaded.hasContent()) return badInput(whyNoIncident(loaded, read.paths));

    // Nothing is written unless every result can be made.
    std::vector<std::string> results;
    WordReader guard(words, problem);
    for (const auto& [format, out] : read.outputs) {
        for (const std::string& file : loaded.incident.files)
            if (out != QLatin1String("-")) guard.refuseOverwriting(out, fromStd(file));
        if (problem.isEmpty()) results.push_back(incidentAs(format, loaded, read, problem));
        if (!problem.isEmpty()) return badInput(problem);
    }
    platform::deferSignals();
    std::string_view printed;
    for (std::size_t i = 0; i < results.size() && problem.isEmpty(); ++i) {
        if (read.outputs[i].second == QLatin1String("-")) printed = results[i];
        else problem = writeIncidentFile(read.outputs[i].first, read.outputs[i].second, results[i]);
        platform::endIfInterrupted();
    }
    if (!problem.isEmpty()) return badInput(problem);
    if (read.outputs.back().first != IncidentFormat::Text)  // The text summary already lists the warnings.
        for (const real::ReadProblem& warning : loaded.warnings) (void)badInput(real::problemText(warning));
    platform::print(stdout, printed);
    return kAllGood;
}

}  // namespace zab
