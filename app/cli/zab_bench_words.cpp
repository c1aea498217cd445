// SPDX-License-Identifier: GPL-3.0-or-later
// zab bench: its options and its output. The measurements are in app/bench.
#include "app/bench/zab_bench.h"
#include "app/cli/common/zab_syntax.h"
#include "app/cli/zab_commands.h"
#include "app/desktop/bench_figures.h"
#include "app/desktop/build_notice.h"
#include "app/testing/sweep/sweep_bench.h"
#include "engine/core/platform/console.h"

#include <QCoreApplication>
#include <QJsonDocument>

namespace zab {
namespace {

struct BenchWords {
    double seconds = 1.0;
    EventId events = 1'000'000;
    int runs = 200;
};

void takeBenchSeconds(BenchWords& read, WordReader& reader) {
    const QString value = reader.value();
    bool good = false;
    read.seconds = value.toDouble(&good);
    if (good && read.seconds > 0 && read.seconds <= 60) return;
    reader.fail(
        QCoreApplication::translate("zab", "The number of seconds must be greater than 0 and at most 60, not '%1'.")
            .arg(value.left(40)));
}

const Syntax<BenchWords>& engineBenchSyntax() {
    static const Syntax<BenchWords> syntax{
        .usage = "zab bench engine [OPTION]...",
        .summary = QT_TRANSLATE_NOOP("zab", "Measures the engine's speed and prints JSON."),
        .options =
            {
                {"--seconds", "S", QT_TRANSLATE_NOOP("zab", "Seconds for each measurement (default: 1)"),
                 takeBenchSeconds},
            },
    };
    return syntax;
}

const Syntax<BenchWords>& uiBenchSyntax() {
    static const Syntax<BenchWords> syntax{
        .usage = "zab bench ui [OPTION]...",
        .summary = QT_TRANSLATE_NOOP("zab", "Measures UI latency in a long run and prints JSON. Needs no display."),
        .options =
            {
                {"--events", "N", QT_TRANSLATE_NOOP("zab", "Number of events in the run (default: 1000000)"),
                 [](auto& o, auto& in) { o.events = in.integer(kLeastBenchEvents, kMostBenchEvents); }},
            },
    };
    return syntax;
}

const Syntax<BenchWords>& sweepBenchSyntax() {
    static const Syntax<BenchWords> syntax{
        .usage = "zab bench test [OPTION]...",
        .summary = QT_TRANSLATE_NOOP("zab", "Measures the time that zab test adds to each run and prints JSON."),
        .options =
            {
                {"--runs", "N", QT_TRANSLATE_NOOP("zab", "Number of runs (default: 200)"),
                 [](auto& o, auto& in) { o.runs = in.integer(2, 100'000); }},
            },
    };
    return syntax;
}

void printFigures(const QJsonObject& figures) {
    platform::ConsoleStream(stdout) << QString::fromUtf8(QJsonDocument(figures).toJson(QJsonDocument::Indented));
}

}  // namespace

QString benchHelp() {
    return helpOf(engineBenchSyntax()) + u'\n' + helpOf(uiBenchSyntax()) + u'\n' + helpOf(sweepBenchSyntax());
}

int runBench(const QStringList& words) {
    const bool isUi = words.value(0) == QLatin1String("ui"), isSweep = words.value(0) == QLatin1String("test");
    if (!isUi && !isSweep && words.value(0) != QLatin1String("engine")) {
        return badInput(QCoreApplication::translate(
            "zab", "Specify what to measure: 'zab bench engine', 'zab bench ui', or 'zab bench test'."));
    }
    const QStringList options = words.mid(1);
    QString problem;
    WordReader reader(options, problem);
    BenchWords read;
    readWords(isUi ? uiBenchSyntax() : (isSweep ? sweepBenchSyntax() : engineBenchSyntax()), reader, read);
    if (!problem.isEmpty()) return badInput(problem);
    warnIfNotOptimized();
    if (!isUi) {
        const QJsonObject figures = isSweep ? benchSweep(read.runs, problem) : benchEngine(read.seconds);
        if (!problem.isEmpty()) return badInput(problem);
        printFigures(figures);
        return kAllGood;
    }
    const UiBench result = benchUi(read.events);
    if (!result.problem.isEmpty()) return badInput(result.problem);
    printFigures(result.figures);
    return result.isSameState ? kAllGood : kExpectationFailed;
}

}  // namespace zab
