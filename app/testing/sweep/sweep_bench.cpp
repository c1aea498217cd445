// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/sweep_bench.h"

#include "app/testing/sweep/sweep.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QProcess>

#include <cmath>

namespace zab {

QJsonObject benchSweep(int runs, QString& problem) {
    SweepOptions options;
    options.command = {QCoreApplication::applicationFilePath(), QStringLiteral("--version")};
    options.only = RequestFault();
    QElapsedTimer clock;
    std::int64_t done = 0, sweptNs = 0, aloneNs = 0;
    while (done < runs && problem.isEmpty()) {  // The two measurements alternate, so that both see the same load.
        clock.start();
        const SweepResult result = runSweep(options);
        sweptNs += clock.nsecsElapsed();
        problem = result.failures.empty() ? result.problem : result.failures.front().sentence;
        clock.start();
        for (std::size_t i = 0; i < result.cases.size(); ++i, ++done) {
            QProcess alone;
            alone.start(options.command.first(), options.command.mid(1));
            alone.waitForFinished();
        }
        aloneNs += clock.nsecsElapsed();
    }
    const auto perRun = [done](std::int64_t ns) {
        return std::round(static_cast<double>(ns) / 1e4 / static_cast<double>(std::max<std::int64_t>(done, 1))) / 100;
    };
    return {{"runs", static_cast<qint64>(done)},
            {"msPerRunAlone", perRun(aloneNs)},
            {"msPerRunInSweep", perRun(sweptNs)},
            {"overheadMsPerRun", perRun(sweptNs - aloneNs)}};
}

}  // namespace zab
