// SPDX-License-Identifier: GPL-3.0-or-later
// Writes the script of a recreated incident, with a caption for each step and for each difference.
// The user will edit the script, so no caption may say what the present run does: each is about the logs, about an
// assumption, or about the original script.
#include "ui/words/incidents/recreation.h"

#include "engine/real_ensemble/recreation/recreated.h"
#include "engine/script/language/lexer.h"
#include "ui/words/incidents/summary_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/real_words.h"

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
    static QStringList closing(const RecreatedRun& run, const QStringList& differences);
    static QString agreement(const RecreatedRun& run);
    static QString releaseHint(const RecreatedRun& run);

private:
    static QString fault(const RecreatedStep& step);
    static QString assumption(const RecreatedStep& step);
    static QString aspect(RecreatedComparison::Aspect aspect);
    static QString aspects(const RecreatedRun& run);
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
        all << tr("ZabLab shortened long stretches without a new fault to %1, also in the comparison at the end.")
                   .arg(spanText(run.shortenedTo));
    if (run.assumesTicks)
        all << tr("The logs do not show all of tickTime, initLimit and syncLimit, so ZabLab assumed usual values.");
    const QString release = QString::fromStdString(run.release);
    if (run.bugs == RecreatedRun::Bugs::Needed)
        all << tr("In the logs, the servers run ZooKeeper %1. The original script turns on its known bugs, because they change the outcome.")
                   .arg(release);
    if (run.bugs == RecreatedRun::Bugs::FitWorse)
        all << tr("In the logs, the servers run ZooKeeper %1. The original script leaves out its known bugs, because it fits the logs better without them.")
                   .arg(release);
    if (run.snapCount > 0)
        all << tr("The snapshots in the data directories suggest a snapCount of about %1.").arg(run.snapCount);
    if (run.hasFewerWrites)
        all << tr("The original script sends fewer writes than the real clients did, so its zxids are smaller.");
    if (run.hasFewerSessions) all << tr("The original script leaves out some of the sessions that expired.");
    return all;
}

QString RecreationWords::releaseHint(const RecreatedRun& run) {
    return tr("To simulate the known bugs of ZooKeeper %1, which the servers ran, remove the # from the next line.")
        .arg(QString::fromStdString(run.release));
}

/// Empty for a step that the logs show.
QString RecreationWords::assumption(const RecreatedStep& step) {
    using Kind = RecreatedStep::Kind;
    if (step.kind == Kind::Silence)
        return tr("Assumption: the client of session %1 went silent here. In the logs, that session expires.")
            .arg(hexText(step.session.value));
    if (step.servers.empty()) return {};
    const QString server = serverText(step.servers.front()), other = serverText(step.servers.back());
    switch (step.kind) {
        case Kind::SlowEpochFile:
            return tr("Assumption: epoch files on %1 took %2 too. The logs do not say why it needed so long to begin leading.")
                .arg(server, spanText(step.number));
        case Kind::DiskRecovers: return tr("Assumption: the next fsync on %1 was fast again.").arg(server);
        case Kind::EpochFileRecovers: return tr("Assumption: the next epoch file on %1 was fast again.").arg(server);
        case Kind::Cut:
            return tr("Assumption: the link between %1 and %2 was cut. That would explain a lost connection in the logs.")
                .arg(server, other);
        case Kind::Heal:
            return tr("Assumption: the link between %1 and %2 worked again from here on.").arg(server, other);
        default: return {};
    }
}

QString RecreationWords::fault(const RecreatedStep& step) {
    using Kind = RecreatedStep::Kind;
    const QString server = serverText(step.servers.front()), span = spanText(step.number);
    switch (step.kind) {
        case Kind::Start: return tr("In the logs, %1 has started.").arg(server);
        case Kind::Wipe: return tr("The logs suggest that %1 comes back without data.").arg(server);
        case Kind::Crash: return tr("The logs suggest that %1 crashes or is stopped.").arg(server);
        case Kind::Freeze: return tr("The logs suggest that %1 freezes for %2.").arg(server, span);
        case Kind::Thaw: return tr("In the logs, %1 runs again.").arg(server);
        case Kind::SlowDisk: return tr("In the logs, an fsync on %1 takes %2.").arg(server, span);
        case Kind::Led:
            return step.number > 0 ? tr("In the logs, %1 leads epoch %2 from here on.").arg(server).arg(step.number)
                                   : tr("In the logs, %1 leads from here on.").arg(server);
        default: return {};
    }
}

QString RecreationWords::load(const RecreatedStep& step) {
    using Kind = RecreatedStep::Kind;
    switch (step.kind) {
        case Kind::Session:
            return tr("In the logs, a client has session %1. %2 simulates that client.")
                .arg(hexText(step.session.value), QStringLiteral("C%1").arg(step.client));
        case Kind::Writes:
            return tr("In the logs, the writes reach zxid %1. These writes simulate them.")
                .arg(hexText(step.zxid.value));
        case Kind::LateWrites:
            return tr("In the logs, the last writes of %1, up to zxid %2, are never committed. These writes simulate them.")
                .arg(serverText(step.servers.front()), hexText(step.zxid.value));
        default: return fault(step);
    }
}

QString RecreationWords::caption(const Incident& incident, const RecreatedStep& step) {
    if (step.kind == RecreatedStep::Kind::Prelude)
        return step.servers.empty()
                   ? tr("In the logs, these servers are already running, so the script starts them first.")
                   : tr("In the logs, %1 is already the leader. The original script first sets that up.")
                         .arg(serverText(step.servers.front()));
    // The logs tell how far the zxids got, but not when a client wrote.
    const bool isLoad = step.kind == RecreatedStep::Kind::Writes || step.kind == RecreatedStep::Kind::LateWrites;
    QString source = certaintyWord(step.evidence.certainty == Certainty::Logged && !isLoad ? Certainty::Logged
                                                                                           : Certainty::Inferred);
    const QString assumed = assumption(step);
    if (!assumed.isEmpty()) source = tr("not logged");
    if (!step.evidence.lines.empty() && step.evidence.lines.front()) {
        SourceLine line = *step.evidence.lines.front();
        line.file = QFileInfo(inputText(line.file, 1000)).fileName().toStdString();  // a script is passed on to others
        source = assumed.isEmpty() ? tr("%1, %2").arg(source, citationOf(line)) : tr("see %1").arg(citationOf(line));
    }
    return tr("%1: %2 (%3)").arg(momentText(incident, step.at), assumed.isEmpty() ? load(step) : assumed, source);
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
            return tr("Leaders in the logs: %1. With the original script: %2.")
                .arg(leaders(difference.realLeaders), leaders(difference.simulatedLeaders));
        case Kind::Epoch:
            return tr("In the logs, %1 leads epoch %2. With the original script, that was epoch %3.")
                .arg(leader, real, simulated);
        case Kind::Sync:
            if (static_cast<SyncMode>(difference.simulated) == SyncMode::None)
                return tr("In the logs, %1 gets a %2 from %3. With the original script, that synchronization did not happen.")
                    .arg(server, mode(difference.real), leader);
            return tr("In the logs, %1 gets a %2 from %3. With the original script, it got a %4 (epoch %5).")
                .arg(server, mode(difference.real), leader, mode(difference.simulated),
                     QString::number(difference.epoch));
        case Kind::Outage:
            if (difference.leader == kNoServer)
                return tr("In the logs, there is no leader for %1. With the original script, there was none for %2.")
                    .arg(spanText(difference.real), spanText(difference.simulated));
            return tr("In the logs, there is no leader for %2 before %1 takes over. With the original script, that took %3.")
                .arg(leader, spanText(difference.real), spanText(difference.simulated));
        case Kind::Expiries:
            return tr("Sessions that expire: %1 in the logs, but %2 with the original script.").arg(real, simulated);
        case Kind::VoidExpiries:
            return tr("Sessions that an old leader expires without effect: %1 in the logs, but %2 with the original script.")
                .arg(real, simulated);
        case Kind::LostWrites:
            return tr("Writes that are never committed: %1 in the logs, but %2 with the original script.")
                .arg(real, simulated);
        case Kind::KeptWrites: {
            QStringList keepers;
            for (const MyId keeper : difference.keepers) keepers << serverText(keeper);
            return tr("With the original script, writes that were never committed stayed on disk on %1. The logs do not show that.")
                .arg(listText(keepers));
        }
        case Kind::NoRefusal:
            return tr(
                "In the logs, servers refuse a client that has seen a newer zxid. With the original script, they refused none.");
    }
    return {};
}

QString RecreationWords::aspect(RecreatedComparison::Aspect aspect) {
    using Aspect = RecreatedComparison::Aspect;
    switch (aspect) {
        case Aspect::Leaders: return tr("the order of leaders");
        case Aspect::Epochs: return tr("their epochs");
        case Aspect::Syncs: return tr("how servers with data synchronized");
        case Aspect::Outages: return tr("the approximate time without a leader");
        case Aspect::Expiries: return tr("the number of expired sessions");
        case Aspect::LostWrites: return tr("the number of writes that were never committed");
        case Aspect::Refusals: return tr("whether a client was refused");
    }
    return {};
}

QString RecreationWords::aspects(const RecreatedRun& run) {
    QStringList all;
    for (const RecreatedComparison::Aspect compared : run.comparison.aspects) all << aspect(compared);
    return listText(all);
}

QString RecreationWords::agreement(const RecreatedRun& run) {
    return tr("This simulation matches the logs in %1.").arg(aspects(run));
}

QStringList RecreationWords::closing(const RecreatedRun& run, const QStringList& differences) {
    QStringList all{
        tr("The next notes are about the original script, as ZabLab wrote it. They do not change when you edit it or start a branch."),
        tr("ZabLab compared only these with the logs: %1.").arg(aspects(run))};
    if (differences.isEmpty()) all << tr("The original script matched the logs on all these points.");
    else
        all << tr("The original script differed from the logs in %n ways.", nullptr,
                  static_cast<int>(differences.size()))
            << differences;
    return all << tr("To ask \"what if\", go back to any step and do something else. That starts a branch.");
}

bool isFault(const RecreatedStep& step) {
    using enum RecreatedStep::Kind;
    const RecreatedStep::Kind kind = step.kind;
    return kind == Crash || kind == Freeze || kind == SlowDisk || kind == Cut || kind == Silence;
}

QString captionLine(const char* keyword, const QString& text) {
    return QString::fromStdString(keyword + (" " + script::quoted(text.toStdString())) + "\n");
}

QString commandLines(const std::vector<std::string>& lines) {
    QString text;
    for (const std::string& line : lines) text += QString::fromStdString(line) + u'\n';
    return text;
}

Recreation wordedRecreation(const Incident& incident, const RecreatedRun& run) {
    Recreation recreation;
    recreation.problem = RecreationWords::problem(run.problem);
    if (!recreation.problem.isEmpty()) return recreation;
    for (const RecreatedDifference& difference : run.comparison.differences)
        recreation.differences << RecreationWords::difference(difference);

    recreation.verdict = recreation.differences.isEmpty() ? RecreationWords::agreement(run)
                                                          : recreation.differences.mid(0, 3).join('\n');

    QString& script = recreation.script;
    script = captionLine("title", RecreationWords::title(run)) + commandLines(run.setup);
    if (!run.release.empty() && run.bugs != RecreatedRun::Bugs::Needed)
        script += commandLines({"# " + RecreationWords::releaseHint(run).toStdString(), "# as in " + run.release});
    script += u'\n';
    const QStringList remarks = RecreationWords::remarks(incident, run);
    for (const QString& remark : remarks) script += captionLine("say", remark);
    const auto fault = std::ranges::find_if(run.steps, isFault);
    recreation.captionOfFault =
        fault == run.steps.end() ? 1 : static_cast<int>(remarks.size() + (fault - run.steps.begin()) + 1);
    for (const RecreatedStep& step : run.steps)
        script += u'\n' + commandLines(step.lines) + captionLine("say", RecreationWords::caption(incident, step));
    script += u'\n' + commandLines({run.lastLine});
    for (const QString& line : RecreationWords::closing(run, recreation.differences))
        script += captionLine("say", line);
    return recreation;
}

}  // namespace

Slices<Recreation> recreateInSlices(const Incident& incident) {
    const RecreatedRun run = co_await recreateRun(incident);
    co_return wordedRecreation(incident, run);
}

Recreation recreate(const Incident& incident) { return finishSlices(recreateInSlices(incident)); }

}  // namespace zab::real
