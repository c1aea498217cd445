// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/sweep.h"

#include "app/testing/sweep/diagnosis.h"
#include "app/testing/sweep/failure_document.h"
#include "app/testing/sweep/fault_plan.h"
#include "engine/core/platform/signals.h"
#include "ui/features/files/whole_file.h"

#include <QCoreApplication>
#include <QDir>
#include <QEventLoop>
#include <QTemporaryDir>

#include <ranges>

namespace zab {
namespace {

using namespace std::chrono_literals;

/// A grader's own session prepares a znode before the solution starts. Unlike the solution's clients, it never has an
/// ephemeral znode or a watch. If they have neither, they are those that write.
bool hitsPreparation(const RunLog& log, const RunLog& baseline) {
    const std::optional<FaultHit>& hit = log.hit();
    if (!hit || hit->call != 0 || log.calls().empty() || baseline.calls().empty()) return false;
    const ProgramCall& first = baseline.calls().front();
    std::set<SessionId> participants;
    for (const CreatedEphemeral& znode : baseline.ephemerals()) participants.insert(znode.session);
    for (const ProgramCall& call : baseline.calls())
        if (call.asksWatch) participants.insert(call.session);
    if (participants.empty())
        for (const ProgramCall& call : baseline.calls() | std::views::drop(1))
            if (isWrite(call.op) && getsFaults(call)) participants.insert(call.session);
    return first.op == OpCode::Create && first.path == log.calls().front().path && !participants.empty() &&
           !participants.contains(first.session);
}

/// A fault at the preparation reaches no other client, unless it crashes the leader.
bool hitsOnlyPreparation(const RunLog& log, const RunLog& baseline) {
    const std::optional<RequestFault>& fault = log.fault();
    return fault && fault->kind != FaultKind::CrashBeforeCommit && fault->kind != FaultKind::CrashAfterCommit &&
           hitsPreparation(log, baseline);
}

/// A client is known by the server that opened its session, because the rest of the id differs from run to run.
bool differsBeforeFault(const RunLog& log, const RunLog& baseline) {
    const auto writesOf = [](const RunLog& run, std::size_t calls) {
        std::vector<std::pair<std::int64_t, OpCode>> writes;
        for (const ProgramCall& call : run.calls() | std::views::take(calls))
            if (isWrite(call.op) && getsFaults(call)) writes.emplace_back(call.session.value >> 56, call.op);
        return writes;
    };
    const std::optional<FaultHit>& hit = log.hit();
    const auto own = writesOf(log, hit ? hit->call + 1 : log.calls().size());
    const auto first = writesOf(baseline, baseline.calls().size());
    const auto [inOwn, inFirst] = std::ranges::mismatch(own, first);
    return inOwn != own.end() && inFirst != first.end();
}

class Sweeper : public QObject {
    Q_DECLARE_TR_FUNCTIONS(Sweep)
public:
    Sweeper(const SweepOptions& options, const std::function<void(const SweepProgress&)>& progress)
        : m_options(options), m_progress(progress) {}

    SweepResult run() && {
        if (!m_records.isValid())
            return {.problem = tr("Cannot create a temporary folder in '%1'.").arg(QDir::tempPath())};
        QTimer signalLook;
        connect(&signalLook, &QTimer::timeout, this, [this] {
            if (platform::isInterrupted()) stop(tr("The test was interrupted."));
        });
        signalLook.start(100ms);
        m_clock.start();
        start({}, {});
        m_loop.exec();
        noteSkipped();
        m_running.clear();
        mergeGroups();
        if (m_options.confirms && m_plan && !m_groups.empty() && !m_groups.contains(BugCause())) confirm();
        collect();
        return std::move(m_result);
    }

private:
    /// The run without faults has no site, so it sorts first.
    using Place = std::optional<FaultPlan::Site>;
    /// Groups the runs that fail or warn for the same cause. The first run by rankOf() represents the group.
    struct Group {
        Place place;
        TrialResult trial;
        Diagnosis diagnosis;
        std::vector<Place> members;
        bool isSporadic = false;
    };
    using Groups = std::map<BugCause, Group>;

    std::chrono::milliseconds timeout() const {
        if (m_options.timeout) return *m_options.timeout;
        if (m_cases.empty()) return 10min;
        return 15s + std::chrono::milliseconds(static_cast<std::int64_t>(3000 * m_cases.begin()->second.seconds));
    }

    void noteSkipped() {
        constexpr std::size_t kMostNamed = 1000;
        m_result.skipped = std::ssize(m_running) + (m_plan ? m_plan->remaining() : 0);
        if (!m_plan) return;
        for (const auto& run : m_running)
            if (const Place& place = run.first) m_plan->putBack(*place);
        while (m_plan->remaining() > 0 && m_result.firstSkipped.size() < kMostNamed)
            m_result.firstSkipped.push_back(m_plan->faultAt(m_plan->take()));
    }

    QString nextRecord() { return m_records.filePath(QStringLiteral("%1.lab").arg(m_started++)); }

    /// Nothing if the sweep has been stopped.
    std::optional<TrialResult> runAlone(const std::optional<RequestFault>& fault) {
        std::optional<TrialResult> result;
        if (!m_result.problem.isEmpty()) return result;
        const Trial trial(m_options, m_baseline, fault, nextRecord(), timeout(), [this, &result](TrialResult done) {
            stop(done.problem);
            if (done.problem.isEmpty()) result = std::move(done);
        });
        m_loop.exec();
        return result;
    }

    void mergeGroups() {
        for (auto narrow = m_groups.begin(); narrow != m_groups.end();) {
            const std::optional<BugCause> cause = broaderCauseOf(narrow->first);
            const auto broad = cause ? m_groups.find(*cause) : m_groups.end();
            if (broad == m_groups.end()) {
                ++narrow;
                continue;
            }
            std::ranges::copy(narrow->second.members, std::back_inserter(broad->second.members));
            narrow = m_groups.erase(narrow);
        }
    }

    // A program that leaves a file behind may fail in every run but the first. No fault is to blame for that.
    void confirm() {
        if (std::optional<TrialResult> again = runAlone({}); again && !again->hasPassed) {
            m_result.hasRace = m_options.looksForRace;
            m_groups.clear();
            m_warnings.clear();
            m_cases.erase(std::next(m_cases.begin()), m_cases.end());
            m_cases[FaultPlan::Site()] = {{}, SweepCase::Status::Failed, again->seconds};
            return addFailure(FaultPlan::Site(), std::move(*again));
        }
        for (auto& [cause, group] : m_groups) {
            if (group.trial.hasHung) continue;  // Repeating a hang would cost a whole timeout.
            const std::optional<TrialResult> again = runAlone(group.trial.log.fault());
            group.isSporadic = again && again->hasPassed;
        }
    }

    void start(const Place& place, std::optional<RequestFault> fault) {
        m_running[place] = std::make_unique<Trial>(m_options, m_baseline, std::move(fault), nextRecord(), timeout(),
                                                   [this, place](TrialResult trial) {
                                                       m_running.extract(place).mapped().release()->deleteLater();
                                                       if (!trial.problem.isEmpty()) return stop(trial.problem);
                                                       take(place, std::move(trial));
                                                       startMore();
                                                   });
    }

    void startMore() {
        const auto hasBudget = [this] {
            return std::ssize(m_cases) + std::ssize(m_running) <= m_options.mostRuns &&
                   m_clock.elapsed() < m_options.mostTime.count();
        };
        const bool mayGoOn = m_plan && m_result.problem.isEmpty() && !m_groups.contains(BugCause());
        const int jobs = m_options.clientPort == 0 ? m_options.jobs : 1;
        while (mayGoOn && m_plan->remaining() > 0 && std::ssize(m_running) < jobs && hasBudget()) {
            const FaultPlan::Site site = m_plan->take();
            start(site, m_plan->faultAt(site));
        }
        const std::int64_t done = std::ssize(m_cases) - 1;
        if (m_progress && m_plan) m_progress({done, done + std::ssize(m_running) + m_plan->remaining(), m_failed});
        if (m_running.empty()) m_loop.quit();
    }

    void stop(const QString& problem) {
        if (m_result.problem.isEmpty()) m_result.problem = problem;
        m_loop.quit();
    }

    void take(const Place& place, TrialResult trial) {
        using Status = SweepCase::Status;
        const bool isPlaced = !place || trial.log.hit();
        if (m_result.inCallback.isEmpty()) m_result.inCallback = trial.inCallback;
        if (m_options.looksForRace && place && differsBeforeFault(trial.log, m_baseline.log)) m_result.hasRace = true;
        if (!trial.hasPassed) {
            m_cases[place] = {trial.log.fault(), trial.hasHung ? Status::Hung : Status::Failed, trial.seconds};
            if (!place) countRequests(trial.log);
            return addFailure(place, std::move(trial));
        }
        if (!isPlaced || trial.findings.empty()) QFile::remove(trial.record);
        if (!isPlaced && m_plan) {
            m_plan->learnRandomNames(trial.log.calls());
            // A request that depends on a race gets a second chance.
            if (m_plan->faultAt(*place) != trial.log.fault() || m_missed.insert(*place).second)
                return m_plan->putBack(*place);
        }
        m_cases[place] = {trial.log.fault(), isPlaced ? Status::Passed : Status::NotPlaced, trial.seconds};
        if (isPlaced) addWarnings(place, trial);
        if (place) {
            m_cases[place].endsBeforeExpiry = endsBeforeExpiry(trial.log);
            return;
        }
        m_baseline = std::move(trial);
        const RunLog& log = m_baseline.log;
        countRequests(log);
        m_result.hasSettled = !m_baseline.hasExited;
        for (const HeldWatch& watch : m_baseline.probed) m_result.renewedWatches += log.isWatching(watch) ? 1 : 0;
        if (m_options.only) start(FaultPlan::Site(), m_options.only);
        else m_plan.emplace(log.calls(), m_options.kinds, m_options.seed);
    }

    void countRequests(const RunLog& log) {
        m_result.requests = std::ranges::count_if(log.calls(), getsFaults);
        m_result.hasSentAnything = !log.calls().empty();
    }

    static bool endsBeforeExpiry(const RunLog& log) {
        const std::optional<RequestFault>& fault = log.fault();
        const std::optional<FaultHit>& hit = log.hit();
        return fault && hit && fault->kind == FaultKind::ExpireAfter && !hit->hasLearnedOfExpiry;
    }

    void addFailure(const Place& place, TrialResult trial) {
        ++m_failed;
        if (!m_options.ownFaultsFailure.isEmpty() && hitsOnlyPreparation(trial.log, m_baseline.log))
            trial.log.forgetHit();
        Diagnosis diagnosis = diagnose(trial, m_baseline, m_options);
        join(m_groups, place, std::move(trial), std::move(diagnosis));
    }

    // The first run reports all its findings. A later one reports its most specific new one, since the rest follow from
    // that.
    void addWarnings(const Place& place, const TrialResult& trial) {
        for (const TraceFinding& finding : trial.findings) {
            const auto isSame = [&finding](const TraceFinding& known) { return known.cause() == finding.cause(); };
            if (std::ranges::any_of(m_baseline.findings, isSame)) continue;
            join(m_warnings, place, trial, warningOf(finding, trial.log));
            if (place) return;
        }
        if (place) QFile::remove(trial.record);
    }

    /// Earlier places come first, except for the preparation. A crash of the leader there reaches the solution only if
    /// that starts before its client has reconnected, so the failure may not come again when it is repeated.
    std::pair<bool, Place> rankOf(const Place& place, const TrialResult& trial) const {
        return {!m_options.ownFaultsFailure.isEmpty() && hitsPreparation(trial.log, m_baseline.log), place};
    }

    /// Removes the record that is no longer needed, if any.
    void join(Groups& groups, const Place& place, TrialResult trial, Diagnosis diagnosis) {
        Group& group = groups[diagnosis.cause];
        group.members.push_back(place);
        m_cases[place].sentence = diagnosis.sentence;
        if (group.members.size() == 1 || rankOf(place, trial) < rankOf(group.place, group.trial)) {
            std::swap(group.trial, trial);
            group.place = place;
            group.diagnosis = std::move(diagnosis);
        }
        if (!trial.record.isEmpty()) QFile::remove(trial.record);
    }

    void collect() {
        m_result.failures = saveAll(m_groups, "failure", &SweepCase::failure);
        m_result.warnings = saveAll(m_warnings, "warning", &SweepCase::warning);
        for (const auto& [place, one] : m_cases) m_result.cases.push_back(one);
    }

    std::vector<SweepFailure> saveAll(const Groups& byCause, const QString& name, int SweepCase::* index) {
        std::vector<const Group*> groups;
        for (const auto& [cause, group] : byCause) groups.push_back(&group);
        std::ranges::stable_sort(groups, {}, [this](const Group* g) {
            return std::pair(g->trial.log.hit().has_value(), rankOf(g->place, g->trial));
        });
        std::vector<SweepFailure> saved;
        for (const Group* group : groups) {
            for (const Place& member : group->members) m_cases[member].*index = static_cast<int>(saved.size());
            const TrialResult& trial = group->trial;
            SweepFailure failure{.fault = trial.log.hit() ? trial.log.fault() : std::nullopt,
                                 .sentence = group->diagnosis.sentence,
                                 .reason = trial.reason,
                                 .output = trial.output,
                                 .record = {},
                                 .isSporadic = group->isSporadic,
                                 .advice = group->diagnosis.advice};
            const QString why = save(trial, pathOf(name, saved.size() + 1), failure);
            if (m_result.problem.isEmpty()) m_result.problem = why;
            saved.push_back(std::move(failure));
        }
        if (!m_options.only && !m_cases.empty()) removeOlder(name, saved.size() + 1);
        return saved;
    }

    QString pathOf(const QString& sort, std::size_t number) const {
        QString name = sort + u'-' + QString::number(number);
        if (m_options.only) name = sort == u"failure" ? QStringLiteral("repeated") : "repeated-" + name;
        return QDir::toNativeSeparators(QDir(m_options.outFolder).filePath(name));
    }

    /// Returns why the files could not be saved, or an empty string on success.
    QString save(const TrialResult& trial, const QString& path, SweepFailure& failure) const {
        if (!QDir().mkpath(m_options.outFolder)) return tr("Cannot create the folder '%1'.").arg(m_options.outFolder);
        if (QString why = writeFailureDocument(trial, failure.sentence, path + ".lab"); !why.isEmpty()) return why;
        failure.record = path + ".lab";
        const QString why = writeWholeFile(path + ".txt", (failure.sentence + "\n\n" + trial.output).toUtf8());
        if (!why.isEmpty()) return tr("Cannot write '%1': %2.").arg(path + ".txt", why);
        failure.outputFile = path + ".txt";
        return {};
    }

    // Files left by an earlier sweep would be mistaken for results of this one.
    void removeOlder(const QString& sort, std::size_t from) const {
        for (std::size_t number = from; isFailureDocument(pathOf(sort, number) + ".lab"); ++number)
            for (const char* suffix : {".lab", ".txt"}) QFile::remove(pathOf(sort, number) + QLatin1String(suffix));
    }

    const SweepOptions& m_options;
    const std::function<void(const SweepProgress&)>& m_progress;
    QTemporaryDir m_records;
    QEventLoop m_loop;
    QElapsedTimer m_clock;
    TrialResult m_baseline;
    std::optional<FaultPlan> m_plan;
    std::map<Place, std::unique_ptr<Trial>> m_running;
    std::map<Place, SweepCase> m_cases;
    std::set<FaultPlan::Site> m_missed;
    Groups m_groups;
    Groups m_warnings;
    std::int64_t m_started = 0, m_failed = 0;
    SweepResult m_result;
};

}  // namespace

SweepResult runSweep(const SweepOptions& options, const std::function<void(const SweepProgress&)>& progress) {
    return Sweeper(options, progress).run();
}

}  // namespace zab
