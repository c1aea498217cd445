// SPDX-License-Identifier: GPL-3.0-or-later
// zab: ZabLab on the command line.
#include "app/zab_chaos.h"
#include "app/zab_check.h"
#include "app/zab_dispatcher.h"
#include "app/zab_explore.h"
#include "app/zab_export.h"
#include "app/zab_memory.h"
#include "app/zab_options.h"
#include "app/zab_serve.h"
#include "app/zab_signals.h"
#include "app/zab_worksheet.h"
#include "engine/base/check.h"
#include "ui/text/language.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QGuiApplication>
#include <QTextStream>

#include <cstdio>
#include <filesystem>
#include <memory>
#include <new>
#include <system_error>

namespace zab {
namespace {

int printHelp() {
    QTextStream(stdout) << QCoreApplication::translate("zab",
        "zab plays ZabLab scenarios without a window.\n"
        "\n"
        "  zab run FILE [--trace OUT] [--digest] [--seed N] [--branch B] [--quiet]\n"
        "      plays a .lab file and narrates it (FILE '-': standard input)\n"
        "      --trace OUT   writes one JSON object per event to OUT ('-': standard output)\n"
        "      --digest      prints the digest of the run: same document, same digest\n"
        "      --seed N      plays it with another seed\n"
        "      --branch B    plays only this branch of the file (its name, or its number from 1)\n"
        "      --quiet       no narration\n"
        "  zab bench engine [--seconds S]\n"
        "      measures the engine and prints JSON\n"
        "  zab bench ui [--events N]\n"
        "      measures what the window waits for in a run of N events (1000000), without a display\n"
        "  zab --help, zab --version\n"
        "\n"
        "Exit code: 0 every expectation holds, 1 one fails, 2 bad input.\n"
        "The language of .lab files is described in resources/LANGUAGE.md.\n");
    QTextStream(stdout) << '\n' << serveHelp() << '\n' << checkHelp() << '\n' << worksheetHelp() << '\n' << exportHelp() << '\n' << chaosHelp() << '\n' << exploreHelp();
    return kAllGood;
}

int printHelp(const QString& ofOneCommand) {
    QTextStream(stdout) << ofOneCommand;
    return kAllGood;
}

bool asksForHelp(const QStringList& words) { return words.contains(QLatin1String("--help")) || words.contains(QLatin1String("-h")); }

int run(const QStringList& words) {
    if (asksForHelp(words)) return printHelp();
    QString problem;
    const RunOptions options = parseRunOptions(words, problem);
    return problem.isEmpty() ? runFile(options) : badInput(problem);
}

int hunt(const QStringList& words) {
    if (asksForHelp(words)) return printHelp();
    QString problem;
    const ChaosCommand command = parseChaosOptions(words, problem);
    return problem.isEmpty() ? chaos(command) : badInput(problem);
}

int explore(const QStringList& words) {
    if (asksForHelp(words)) return printHelp();
    QString problem;
    const ExploreWords read = parseExploreWords(words, problem);
    return problem.isEmpty() ? exploreFile(read) : badInput(problem);
}

int bench(const QStringList& words) {
    if (asksForHelp(words)) return printHelp();
    QString problem;
    if (!words.isEmpty() && words.first() == QLatin1String("ui")) {
        const EventId events = parseBenchEvents(words.mid(1), problem);
        return problem.isEmpty() ? benchUi(events) : badInput(problem);
    }
    if (words.isEmpty() || words.first() != QLatin1String("engine"))
        return badInput(QCoreApplication::translate("zab", "What is to be measured? zab bench engine, or zab bench ui."));
    const double seconds = parseBenchSeconds(words.mid(1), problem);
    return problem.isEmpty() ? benchEngine(seconds) : badInput(problem);
}

int dispatch(const QStringList& words, Language& texts) {
    if (words.isEmpty() || words.first() == QLatin1String("--help") || words.first() == QLatin1String("-h") ||
        words.first() == QLatin1String("help"))
        return printHelp();
    if (words.first() == QLatin1String("--version")) {
        QTextStream(stdout) << "zab " << QCoreApplication::applicationVersion() << '\n';
        return kAllGood;
    }
    if (words.first() == QLatin1String("run")) return run(words.mid(1));
    if (words.first() == QLatin1String("serve")) return asksForHelp(words) ? printHelp(serveHelp()) : serve(words.mid(1));
    if (words.first() == QLatin1String("check")) return asksForHelp(words) ? printHelp() : checkFiles(words.mid(1));
    if (words.first() == QLatin1String("worksheet")) return asksForHelp(words) ? printHelp() : writeWorksheetOfFile(words.mid(1), texts);
    if (words.first() == QLatin1String("export")) return asksForHelp(words) ? printHelp() : exportFile(words.mid(1), texts);
    if (words.first() == QLatin1String("chaos")) return hunt(words.mid(1));
    if (words.first() == QLatin1String("explore")) return explore(words.mid(1));
    if (words.first() == QLatin1String("bench")) return bench(words.mid(1));
    return badInput(QCoreApplication::translate("zab", "'%1' is not a command of zab; 'zab --help' lists them.").arg(words.first().left(40)));
}

/// What was printed must have arrived, and a run that is too big ends with a sentence as well.
int guarded(const QStringList& words, Language& texts) {
    int code = kBadInput;
    try {
        code = dispatch(words, texts);
    } catch (const std::bad_alloc&) {
        endOutOfMemory();
    } catch (const BrokenPromise& e) {
        return badInput(QCoreApplication::translate("zab", "The engine has broken a promise of its own: %1").arg(fromStd(e.what())));
    }
    const bool arrived = std::fflush(stdout) == 0 && !std::ferror(stdout);
    if (arrived || code == kBadInput) return code;   // one sentence is enough
    return badInput(QCoreApplication::translate("zab", "Standard output cannot be written."));
}

/// A picture needs fonts, and so Qt Gui, but no display. All else does without the time that fonts take to load.
std::unique_ptr<QCoreApplication> applicationFor(int& argc, char** argv) {
    if (argc > 1 && qstrcmp(argv[1], "serve") == 0) dispatchByEpoll(), endAtFailedAllocation();
    if (argc < 2 || (qstrcmp(argv[1], "worksheet") != 0 && qstrcmp(argv[1], "export") != 0)) return std::make_unique<MemoryGuarded<QCoreApplication>>(argc, argv);
#ifdef Q_OS_LINUX   // elsewhere there is always a display, and only its own platform knows the fonts
    qputenv("QT_QPA_PLATFORM", "offscreen");
    qunsetenv("QT_QPA_PLATFORMTHEME");
    qInstallMessageHandler([](QtMsgType, const QMessageLogContext&, const QString& text) {   // without a desktop Qt misses a folder that zab does not need
        if (!text.contains(QLatin1String("XDG_RUNTIME_DIR"))) QTextStream(stderr) << text << '\n';
    });
#endif
    return std::make_unique<MemoryGuarded<QGuiApplication>>(argc, argv);
}

}  // namespace

bool isLabFile(const QString& path) {
    const QString target = QFileInfo(path).canonicalFilePath();   // behind a link, too; empty if there is none
    return !target.isEmpty() && (path.endsWith(QLatin1String(".lab"), Qt::CaseInsensitive) || target.endsWith(QLatin1String(".lab"), Qt::CaseInsensitive));
}

bool isSameFile(const QString& a, const QString& b) {
    std::error_code missing;
    return std::filesystem::equivalent(QFile::encodeName(a).toStdString(), QFile::encodeName(b).toStdString(), missing);
}

int badInput(const QString& sentence) {
    QTextStream(stderr) << "zab: " << printable(sentence) << '\n';
    return kBadInput;
}

/// "--seed=2" is "--seed 2".
QStringList inWords(const QStringList& arguments) {
    QStringList words;
    for (const QString& a : arguments) {
        const qsizetype sign = a.startsWith(QLatin1String("--")) ? a.indexOf(QLatin1Char('=')) : -1;
        words << a.left(sign);
        if (sign > 0) words << a.mid(sign + 1);
    }
    return words;
}

}  // namespace zab

int main(int argc, char** argv) {
    zab::letWritesFail();
    zab::watchMemory();
    const std::unique_ptr<QCoreApplication> app = zab::applicationFor(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("zab"));
    QCoreApplication::setApplicationVersion(QStringLiteral(ZAB_VERSION));
    zab::Language texts;
    texts.use(zab::Language::ofSystem());
    zab::translateMemorySentence();
    return zab::guarded(zab::inWords(QCoreApplication::arguments().mid(1)), texts);
}
