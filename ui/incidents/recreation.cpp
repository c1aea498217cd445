// SPDX-License-Identifier: GPL-3.0-or-later
// Writes the script of a recreated incident, with a caption for each step and for each difference.
#include "ui/incidents/recreation.h"

#include "engine/recreation/recreated.h"
#include "engine/script/lexer.h"
#include "ui/incidents/summary_words.h"
#include "ui/text/real_words.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace zab::real {
namespace {

class RecreationWords {
    Q_DECLARE_TR_FUNCTIONS(Recreation)

public:
    static QString problem(RecreatedRun::Problem problem);
    static QString title(const RecreatedRun& run);
    static QStringList remarks(const Incident& incident, const RecreatedRun& run);
    static QString caption(const Incident& incident, const RecreatedStep& step);
    static QString difference(const RecreatedDifference& difference);
    static QStringList closing(const QStringList& differences);

private:
    static QString fault(const RecreatedStep& step);
    static QString load(const RecreatedStep& step);
    static QString leaders(const std::vector<MyId>& servers);
};

QString RecreationWords::problem(RecreatedRun::Problem problem) {
    switch (problem) {
        case RecreatedRun::Problem::None: break;
        case RecreatedRun::Problem::NoLogs: return tr("Only logs show the faults. Open the servers' logs as well.");
        case RecreatedRun::Problem::TooFewServers:
            return tr("The logs mention fewer than two voting servers, so there is no ensemble to recreate.");
        case RecreatedRun::Problem::TooManyServers:
            return tr("The simulator cannot run more than %1 servers.").arg(kMaxServers);
        case RecreatedRun::Problem::NothingHappens: return tr("The logs show no fault and no election to recreate.");
        case RecreatedRun::Problem::Unplayable:
            return tr("This incident is too large for the simulator. Open a shorter part of the logs.");
    }
    return {};
}

QString RecreationWords::title(const RecreatedRun& run) {
    return tr("The incident of %1, recreated").arg(dateText(run.from));
}

QStringList RecreationWords::remarks(const Incident& incident, const RecreatedRun& run) {
    QStringList all{
        tr("This is a simulation with the faults that the logs suggest. It is not a record of what happened.")};
    if (run.isExcerpt)
        all << tr("The logs have too many faults for one run, so this covers only the time from %1 to %2.")
                   .arg(momentText(incident, run.from), momentText(incident, run.to));
    if (run.shortenedTo > 0)
        all << tr("Long stretches without a new fault are shortened to %1, also in the comparison at the end.")
                   .arg(spanText(run.shortenedTo));
    if (run.assumesTicks)
        all << tr("The logs do not show all of tickTime, initLimit and syncLimit, so usual values are assumed.");
    if (!run.release.empty())
        all << tr("The servers ran ZooKeeper %1, so they have those of its bugs that ZabLab simulates.")
                   .arg(QString::fromStdString(run.release));
    if (run.snapCount > 0)
        all << tr("The snapshots in the data directories suggest a snapCount of about %1.").arg(run.snapCount);
    if (run.hasFewerWrites)
        all << tr("The script sends fewer writes than the real clients did, so its zxids are smaller.");
    if (run.hasFewerSessions) all << tr("Some of the sessions that expired are left out.");
    return all;
}

QString RecreationWords::fault(const RecreatedStep& step) {
    using Kind = RecreatedStep::Kind;
    const QString server = serverText(step.servers.front()), other = serverText(step.servers.back());
    const QString span = spanText(step.number);
    switch (step.kind) {
        case Kind::Start: return tr("%1 has started, and looks for a leader.").arg(server);
        case Kind::Wipe: return tr("%1 is wiped: the real server came back without data.").arg(server);
        case Kind::Crash: return tr("%1 crashes or is stopped.").arg(server);
        case Kind::Freeze: return tr("%1 freezes for %2.").arg(server, span);
        case Kind::Thaw: return tr("%1 runs again.").arg(server);
        case Kind::SlowDisk: return tr("An fsync on %1 takes %2.").arg(server, span);
        case Kind::SlowEpochFile:
            return tr("Epoch files on %1 take %2 too: it needed that long to begin leading.").arg(server, span);
        case Kind::DiskRecovers: return tr("The next fsync on %1 is fast again.").arg(server);
        case Kind::EpochFileRecovers: return tr("The next epoch file on %1 is fast again.").arg(server);
        case Kind::Cut:
            return tr("The link between %1 and %2 is cut, to explain a timeout in the logs.").arg(server, other);
        case Kind::Heal: return tr("%1 and %2 reach each other again.").arg(server, other);
        case Kind::Led:
            return step.number > 0
                       ? tr("In the real ensemble, %1 leads epoch %2 from here on.").arg(server).arg(step.number)
                       : tr("In the real ensemble, %1 leads from here on.").arg(server);
        default: return {};
    }
}

QString RecreationWords::load(const RecreatedStep& step) {
    using Kind = RecreatedStep::Kind;
    const QString client = QStringLiteral("C%1").arg(step.client);
    const auto count = static_cast<int>(step.number);
    switch (step.kind) {
        case Kind::Session:
            return tr("%1 opens session %2 with a timeout of %3.")
                .arg(client, hexText(step.session.value), spanText(step.number));
        case Kind::Silence: return tr("%1 goes silent: the real session expired.").arg(client);
        case Kind::Writes:
            return tr("%n writes stand in for the real ones up to zxid %1.", nullptr, count)
                .arg(hexText(step.zxid.value));
        case Kind::LateWrites:
            return tr("%1 gets %n writes that the real ensemble never committed.", nullptr, count)
                .arg(serverText(step.servers.front()));
        default: return fault(step);
    }
}

QString RecreationWords::caption(const Incident& incident, const RecreatedStep& step) {
    if (step.kind == RecreatedStep::Kind::Prelude)
        return step.servers.empty() ? tr("These servers were already running, so the script starts them first.")
                                    : tr("%1 was already the leader, so the script first sets that up.")
                                          .arg(serverText(step.servers.front()));
    // The logs tell how far the zxids got, but not when a client wrote.
    const bool isLoad = step.kind == RecreatedStep::Kind::Writes || step.kind == RecreatedStep::Kind::LateWrites;
    QString source = certaintyWord(step.evidence.certainty == Certainty::Logged && !isLoad ? Certainty::Logged
                                                                                           : Certainty::Inferred);
    if (!step.evidence.lines.empty() && step.evidence.lines.front()) {
        SourceLine line = *step.evidence.lines.front();
        line.file = QFileInfo(inputText(line.file, 1000)).fileName().toStdString();  // a script is passed on to others
        source = tr("%1, %2").arg(source, citationOf(line));
    }
    return tr("%1: %2 (%3)").arg(momentText(incident, step.at), load(step), source);
}

QString RecreationWords::leaders(const std::vector<MyId>& servers) {
    constexpr qsizetype kMostNamed = 12;
    QStringList names;
    for (const MyId server : servers) names << serverText(server);
    if (names.size() > kMostNamed) names = names.first(kMostNamed) << QStringLiteral("…");
    return names.isEmpty() ? tr("no server") : names.join(QStringLiteral(" → "));
}

QString RecreationWords::difference(const RecreatedDifference& difference) {
    using Kind = RecreatedDifference::Kind;
    const QString leader = serverText(difference.leader), server = serverText(difference.server);
    const QString real = QString::number(difference.real), simulated = QString::number(difference.simulated);
    const auto mode = [](std::int64_t number) {
        return QString::fromStdString(std::string(syncName(static_cast<SyncMode>(number))));
    };
    switch (difference.kind) {
        case Kind::Leaders:
            return tr("Leaders in the logs: %1. In the simulator: %2.")
                .arg(leaders(difference.realLeaders), leaders(difference.simulatedLeaders));
        case Kind::Epoch:
            return tr("The epoch that %1 led is %2 in the logs, but %3 in the simulator.").arg(leader, real, simulated);
        case Kind::Sync:
            if (static_cast<SyncMode>(difference.simulated) == SyncMode::None)
                return tr("%1 got a %2 from %3 in the logs, but that synchronization does not happen in the simulator.")
                    .arg(server, mode(difference.real), leader);
            if (difference.hadNoData)
                return tr("%1 got a %2 in the logs, but gets a %3 in the simulator. With no data yet, that depends only on timing.")
                    .arg(server, mode(difference.real), mode(difference.simulated));
            return tr("%1 got a %2 from %3 in the logs, but gets a %4 in the simulator (epoch %5).")
                .arg(server, mode(difference.real), leader, mode(difference.simulated),
                     QString::number(difference.epoch));
        case Kind::Outage:
            if (difference.leader == kNoServer)
                return tr("There was no leader for %1 in the logs, but there is none for %2 in the simulator.")
                    .arg(spanText(difference.real), spanText(difference.simulated));
            return tr("Before %1 took over, there was no leader for %2 in the logs. In the simulator, that takes %3.")
                .arg(leader, spanText(difference.real), spanText(difference.simulated));
        case Kind::Expiries:
            return tr("Sessions that expire: %1 in the logs, but %2 in the simulator.").arg(real, simulated);
        case Kind::VoidExpiries:
            return tr("Sessions that an old leader expires without effect: %1 in the logs, but %2 in the simulator.")
                .arg(real, simulated);
        case Kind::LostWrites:
            return tr("Writes that are never committed: %1 in the logs, but %2 in the simulator.").arg(real, simulated);
        case Kind::NoRefusal:
            return tr("The real servers refused a client that had seen a newer zxid. The simulated ones refuse none.");
    }
    return {};
}

QStringList RecreationWords::closing(const QStringList& differences) {
    QStringList all;
    if (differences.isEmpty())
        all << tr(
            "The run matches what the logs show: leaders, epochs, syncs, time without a leader, expiries and lost writes.");
    else
        all << tr("The run differs from the logs in %n ways.", nullptr, static_cast<int>(differences.size()))
            << differences;
    return all << tr("To ask \"what if\", go back to any step and do something else. That starts a branch.");
}

QString captionLine(const char* keyword, const QString& text) {
    return QString::fromStdString(keyword + (" " + script::quoted(text.toStdString())) + "\n");
}

QString commandLines(const std::vector<std::string>& lines) {
    QString text;
    for (const std::string& line : lines) text += QString::fromStdString(line) + u'\n';
    return text;
}

}  // namespace

Recreation recreate(const Incident& incident) {
    const RecreatedRun run = recreateRun(incident);
    Recreation recreation;
    recreation.problem = RecreationWords::problem(run.problem);
    if (!recreation.problem.isEmpty()) return recreation;
    for (const RecreatedDifference& difference : run.differences)
        recreation.differences << RecreationWords::difference(difference);

    QString& script = recreation.script;
    script = captionLine("title", RecreationWords::title(run)) + commandLines(run.setup) + u'\n';
    for (const QString& remark : RecreationWords::remarks(incident, run)) script += captionLine("say", remark);
    for (const RecreatedStep& step : run.steps)
        script += u'\n' + commandLines(step.lines) + captionLine("say", RecreationWords::caption(incident, step));
    script += u'\n' + commandLines({run.lastLine});
    for (const QString& line : RecreationWords::closing(recreation.differences)) script += captionLine("say", line);
    return recreation;
}

}  // namespace zab::real
