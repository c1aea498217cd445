// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/obstacle.h"

#include "app/testing/sweep/run_findings.h"
#include "app/testing/sweep/trial.h"

namespace zab {
namespace {

Obstacle obstacleFrom(Obstacle::Kind kind, const TraceFinding& finding) {
    QString text = SweepText::tr("%1. %2", "a finding and what to do").arg(finding.clause, finding.advice);
    text.front() = text.front().toUpper();
    return {kind, text};
}

QString adviceOnConnecting(int clientPort) {
    if (clientPort == 0)
        return SweepText::tr(
            "Nothing has connected. If the program has a fixed address such as 127.0.0.1:2181, "
            "add --client-port 2181. Otherwise, make it connect to the servers in ZK_HOSTS.");
    return SweepText::tr("Nothing has connected. Check that the program's connect string is 127.0.0.1:%1.")
        .arg(clientPort);
}

}  // namespace

std::optional<Obstacle> obstacleOf(const TrialResult& run, const SweepOptions& options, bool hasEnded) {
    using Kind = Obstacle::Kind;
    constexpr double kPatienceSeconds = 5, kLongRunSeconds = 15;
    const RunLog& log = run.log;
    if (const std::optional<TraceFinding> loop = findBusyLoop(log)) return obstacleFrom(Kind::BusyLoop, *loop);
    if (!hasEnded && run.seconds < kPatienceSeconds) return std::nullopt;
    if (!log.hasConnections()) return Obstacle{Kind::NoConnection, adviceOnConnecting(options.clientPort)};
    const bool isIdle = log.calls().empty() || log.holdings().time - log.calls().back().repliedAt >= sec(4);
    const bool isStuck = hasEnded || isIdle || run.seconds >= kLongRunSeconds;
    if (!isStuck) return std::nullopt;
    if (const std::optional<TraceFinding> missing = findMissingZnode(log, hasEnded || log.ephemerals().empty()))
        return obstacleFrom(Kind::MissingZnode, *missing);
    if (run.hasExited) return std::nullopt;
    if (log.calls().empty())
        return Obstacle{Kind::NoRequest, SweepText::tr("The program has connected, but has sent no request.")};
    if (options.isService) return std::nullopt;
    return Obstacle{
        Kind::NoExit,
        isIdle
            ? SweepText::tr("The program is idle, and has not exited. If it is meant to keep running, add --service.")
            : SweepText::tr("The program keeps sending requests, and has not exited. If it is meant to keep "
                            "running, add --service.")};
}

}  // namespace zab
