// SPDX-License-Identifier: GPL-3.0-or-later
// zab: ZabLab on the command line.
#include "app/cli/common/zab_encoding.h"
#include "app/cli/zab_assignment.h"
#include "app/cli/zab_chaos.h"
#include "app/cli/zab_commands.h"
#include "app/cli/zab_explore.h"
#include "app/cli/zab_export.h"
#include "app/cli/common/zab_memory.h"
#include "app/cli/common/zab_options.h"
#include "app/cli/zab_run.h"
#include "app/cli/zab_serve.h"
#include "app/cli/zab_test.h"
#include "app/desktop/build_notice.h"
#include "engine/core/base/check.h"
#include "engine/core/files/files.h"
#include "engine/core/platform/console.h"
#include "engine/core/platform/desktop.h"
#include "engine/core/platform/event_loop.h"
#include "engine/core/platform/signals.h"
#include "ui/words/text/language.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QGuiApplication>

#include <cstdio>
#include <memory>
#include <new>

namespace zab {
namespace {

template <auto parse, auto execute>
int parseThen(const QStringList& words, Language&) {
    QString problem;
    const auto options = parse(words, problem);
    return problem.isEmpty() ? execute(options) : badInput(problem);
}

struct Subcommand {
    const char* name;
    QString (*help)();
    int (*run)(const QStringList& words, Language& texts);   ///< takes the words after the name
    bool printsOnlyOwnHelp = false;
};

/// In the order of the help.
constexpr Subcommand kSubcommands[] = {
    {"run", runHelp, parseThen<parseRunOptions, runFile>},
    {"explain", explainHelp, explainFile, true},
    {"serve", serveHelp, [](const QStringList& words, Language&) { return serve(words); }, true},
    {"test", testHelp, testProgram, true},
    {"incident", incidentHelp, explainIncident, true},
    {"check", checkHelp, [](const QStringList& words, Language&) { return checkFiles(words); }},
    {"worksheet", worksheetHelp, writeWorksheetOfFile},
    {"assignment", assignmentHelp, runAssignmentCommand, true},
    {"export", exportHelp, exportFile},
    {"chaos", chaosHelp, parseThen<parseChaosOptions, chaos>},
    {"explore", exploreHelp, parseThen<parseExploreWords, exploreFile>},
    {"bench", benchHelp, [](const QStringList& words, Language&) { return runBench(words); }},
};

QString wholeHelp() {
    QString help = QCoreApplication::translate("zab", "zab runs ZabLab scenarios from the command line.") + "\n\n";
    for (const Subcommand& command : kSubcommands) help += command.help() + '\n';
    help += "  zab COMMAND [OPTION]...\n" + encodingHelp() + "\n  zab --help, zab --version\n\n";
    help += QCoreApplication::translate("zab",
        "Exit code: 0 if every expectation holds, 1 if any fails, 2 for invalid input.\n"
        "The .lab language is described in docs/language.md.");
    return help + '\n';
}

int printHelp(const QString& help) {
    platform::ConsoleStream(stdout) << help;
    return kAllGood;
}

/// What follows "--" belongs to another program.
QStringList ownWords(const QStringList& words) { return words.mid(0, words.indexOf(QLatin1String("--"))); }

bool asksForHelp(const QStringList& words) { return words.contains(QLatin1String("--help")) || words.contains(QLatin1String("-h")); }

/// Wildcards count only where a command takes files to read. In an option's value, they could pick a file to overwrite.
QStringList withInputFiles(const QStringList& words) {
    const qsizetype end = words.value(0) == QLatin1String("check") ? words.size() : 2;
    return platform::expandWildcards(words.mid(0, end)) + words.mid(end);
}

int dispatch(const QStringList& words, Language& texts) {
    if (words.isEmpty() || words.first() == QLatin1String("--help") || words.first() == QLatin1String("-h") ||
        words.first() == QLatin1String("help"))
        return printHelp(wholeHelp());
    if (words.first() == QLatin1String("--version")) {
        platform::ConsoleStream(stdout) << "zab " << QCoreApplication::applicationVersion() << '\n';
        warnIfNotOptimized();
        return kAllGood;
    }
    for (const Subcommand& command : kSubcommands) {
        if (words.first() != QLatin1String(command.name)) continue;
        if (asksForHelp(ownWords(words))) return printHelp(command.printsOnlyOwnHelp ? command.help() + encodingHelp() : wholeHelp());
        QStringList rest = words.mid(1);
        const QString problem = takeEncodingOption(rest);
        return problem.isEmpty() ? command.run(rest, texts) : badInput(problem);
    }
    return badInput(QCoreApplication::translate("zab", "'%1' is not a zab command. See 'zab --help'.").arg(words.first().left(40)));
}

/// What was printed must have arrived, and a run that is too big ends with a sentence as well.
int guarded(const QStringList& words, Language& texts) {
    int code = kBadInput;
    try {
        code = dispatch(words, texts);
    } catch (const std::bad_alloc&) {
        endOutOfMemory();
    } catch (const BrokenPromise& e) {
        return badInput(QCoreApplication::translate("zab", "Internal engine error: %1").arg(fromStd(e.what())));
    }
    const bool arrived = std::fflush(stdout) == 0 && !std::ferror(stdout);
    if (arrived || code == kBadInput) return code;   // one sentence is enough
    return badInput(QCoreApplication::translate("zab", "Cannot write to standard output."));
}

/// A picture needs fonts, and so Qt Gui, but no display. All else does without the time that fonts take to load.
std::unique_ptr<QCoreApplication> applicationFor(int& argc, char** argv) {
    if (argc > 1 && qstrcmp(argv[1], "serve") == 0) platform::prepareEventLoopForManySockets(), endAtFailedAllocation();
    if (argc < 2 || (qstrcmp(argv[1], "worksheet") != 0 && qstrcmp(argv[1], "export") != 0)) return std::make_unique<MemoryGuarded<QCoreApplication>>(argc, argv);
    platform::drawWithoutDisplay();
    return std::make_unique<MemoryGuarded<QGuiApplication>>(argc, argv);
}

}  // namespace

bool isLabFile(const QString& path) {
    const QString target = QFileInfo(path).canonicalFilePath();   // behind a link, too; empty if there is none
    return !target.isEmpty() && (path.endsWith(QLatin1String(".lab"), Qt::CaseInsensitive) || target.endsWith(QLatin1String(".lab"), Qt::CaseInsensitive));
}

bool isSameFile(const QString& a, const QString& b) { return files::isSameFile(a.toStdString(), b.toStdString()); }

int badInput(const QString& sentence) {
    platform::ConsoleStream(stderr) << "zab: " << printable(sentence) << '\n';
    return kBadInput;
}

/// "--seed=2" is "--seed 2".
QStringList inWords(const QStringList& arguments) {
    const QStringList own = ownWords(arguments);
    QStringList words;
    for (const QString& a : own) {
        const qsizetype sign = a.startsWith(QLatin1String("--")) ? a.indexOf(QLatin1Char('=')) : -1;
        words << a.left(sign);
        if (sign > 0) words << a.mid(sign + 1);
    }
    return words + arguments.mid(own.size());
}

}  // namespace zab

int main(int argc, char** argv) {
    zab::platform::openConsole();
    zab::platform::letWritesFail();
    zab::watchMemory();
    const std::unique_ptr<QCoreApplication> app = zab::applicationFor(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("zab"));
    QCoreApplication::setApplicationVersion(QStringLiteral(ZAB_VERSION));
    zab::Language texts;
    texts.use(zab::Language::ofSystem());
    zab::translateMemorySentence();
    return zab::guarded(zab::inWords(zab::withInputFiles(QCoreApplication::arguments().mid(1))), texts);
}
