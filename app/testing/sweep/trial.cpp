// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/trial.h"

#include "app/testing/control/control_port.h"
#include "app/testing/sweep/ipv6_relay.h"
#include "app/testing/sweep/watch_probe.h"
#include "engine/core/base/phrases.h"
#include "engine/runtime/serve/serving.h"
#include "engine/script/language/fault_lines.h"
#include "ui/words/text/engine_text.h"

#include <QCoreApplication>
#include <QDir>
#include <QRegularExpression>
#include <QStringDecoder>

namespace zab {
namespace {

/// On Windows, Java and many other programs write to a pipe in the system's code page. Each line is decoded on its
/// own, because several processes may share the pipe.
QString decodedOutput(const QByteArray& bytes) {
    QStringList lines;
    for (const QByteArray& line : bytes.split('\n')) {
        QStringDecoder utf8(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless);
        const QString text = utf8(line);
        lines << (utf8.hasError() ? QString::fromLocal8Bit(line) : text);
    }
    return lines.join(u'\n');
}

/// What follows the first FAIL: that starts a line, apart from colors, indentation and progress dots. An indented
/// "FAIL: 0" is a count in a summary. _disarmed() in zab_grading.py must cover whatever matches here.
std::optional<QString> failReasonIn(const QByteArray& lines) {
    if (!lines.contains("FAIL")) return std::nullopt;
    static const QRegularExpression escape(QStringLiteral(R"(\x1b(\[[0-?]*[@-~]|\(B))"));
    static const QRegularExpression mark(QStringLiteral(R"((?m)^(?:[\h.]++(?!FAIL:\h*0\h*$))?FAIL:(.*))"));
    const QString text = decodedOutput(lines).remove(escape).replace(u'\r', u'\n');
    const QRegularExpressionMatch match = mark.match(text);
    if (!match.hasMatch()) return std::nullopt;
    return match.captured(1).trimmed();
}

constexpr const char* kUncaughtStart = "Exception i";
constexpr const char* kPythonThreadFrame = "in _bootstrap_inner";

/// Returns the offset of an uncaught exception, or -1. A program may print Python's heading itself, but a caught
/// exception lacks the thread's own frame.
qsizetype startOfUncaught(const QByteArray& lines) {
    for (const char* heading : {"Exception in thread \"", "Exception ignored in thread started by"})
        if (const qsizetype start = lines.indexOf(heading); start >= 0) return start;
    const qsizetype frame = lines.lastIndexOf(kPythonThreadFrame);
    return frame < 0 ? -1 : lines.lastIndexOf("Exception in thread ", frame);
}

/// Returns the last exception of the Python chain below a heading, because kazoo's own may precede the program's.
QString lastOfChain(const QString& text) {
    static const QRegularExpression chain(QStringLiteral(
        R"(\A.*\n(?:(?:\s*(?:During handling of|The above exception).*\s+)?Traceback .*\n(?:\h.*\n)++(.+)\n)+)"));
    return chain.match(text).captured(1).trimmed();
}

/// Java names the exception in its heading, and Python after the stack. Until then, the heading stands for it.
QString uncaughtExceptionIn(const QByteArray& lines) {
    constexpr qsizetype kLongest = 200, kMostRead = 16'000;
    const qsizetype start = startOfUncaught(lines);
    if (start < 0) return {};
    static const QRegularExpression exception(QStringLiteral(
        R"((?m)(?:^Exception in thread "[^"\n]*" |^)([\w.$]+(?:Exception|Error)\b.*|kazoo\.exceptions\..*))"));
    const QString text = decodedOutput(lines.mid(start, kMostRead));
    if (const QString last = lastOfChain(text); exception.match(last).hasMatch()) return last.left(kLongest);
    const QRegularExpressionMatch match = exception.match(text);
    return (match.hasMatch() ? match.captured(1) : text.section(u'\n', 0, 0)).trimmed().left(kLongest);
}

/// Empty until the line that names the exception is complete.
QString callbackExceptionIn(const QByteArray& output) {
    constexpr qsizetype kLongest = 200, kMostRead = 16'000;
    for (const char* heading : {"Exception in worker queue thread", "Error in connection state listener"}) {
        const qsizetype start = output.indexOf(heading);
        if (start < 0) continue;
        const QString last = lastOfChain(decodedOutput(output.mid(start, kMostRead)));
        if (!last.isEmpty()) return last.left(kLongest);
    }
    return {};
}

}  // namespace

Trial::Trial(const SweepOptions& options, const TrialResult& baseline, std::optional<RequestFault> fault,
             const QString& record, std::chrono::milliseconds timeout, std::function<void(TrialResult)> done)
    : m_options(options), m_baseline(baseline), m_done(std::move(done)) {
    m_result.log = RunLog(std::move(fault));
    m_result.record = record;
    m_timeout.setSingleShot(true);
    m_timeout.setInterval(timeout);
    connect(&m_timeout, &QTimer::timeout, this, &Trial::timeOut);
    connect(&m_looks, &QTimer::timeout, this, &Trial::look);
    QMetaObject::invokeMethod(this, &Trial::startEnsemble, Qt::QueuedConnection);
}

Trial::~Trial() { m_program.process().disconnect(this); }

void Trial::startEnsemble() {
    ServingOptions serving;
    serving.script.scenario = m_options.scenario;
    serving.script.scenario.ensemble.variants = {};  // a failure is then the program's bug, and none of ZooKeeper's
    serving.script.title = kTitle;
    serving.gateway.firstPort = m_options.clientPort;
    serving.skipsWaits = true;
    serving.record = m_result.record;
    serving.observer = [this](const Event& e, const Trace& trace) {
        m_result.log.observe(e, trace, m_serving->world(), m_serving->steps());
    };
    m_serving = std::make_unique<Serving>(std::move(serving));
    connect(m_serving.get(), &Serving::serves, this, &Trial::startProgram, Qt::QueuedConnection);
    connect(
        m_serving.get(), &Serving::fails, this,
        [this](const Phrase& why) { finish(engineSentence(m_options.scenario.ensemble.myIds.in(why))); },
        Qt::QueuedConnection);
    if (const QString why = openPorts(); !why.isEmpty()) finish(why);
}

QString Trial::openPorts() {
    const int first = m_options.clientPort, count = m_options.scenario.ensemble.serverCount();
    const auto refusal = [&](const QString& why) {
        return QCoreApplication::translate(
                   "Sweep",
                   "--client-port needs the ports %1 to %2 (%3). Stop any ZooKeeper or other test that uses them.")
            .arg(first)
            .arg(first + count - 1)
            .arg(why);
    };
    if (const Phrase why = m_serving->start(); !why.empty()) {
        const QString sentence = engineSentence(m_options.scenario.ensemble.myIds.in(why));
        return first != 0 && why.id == say::cannotListen("", "").id ? refusal(sentence) : sentence;
    }
    if (first != 0) {
        m_relay = std::make_unique<Ipv6Relay>();
        if (const QString taken = m_relay->open(first, count); !taken.isEmpty())
            return refusal(QCoreApplication::translate("Sweep", "%1 is in use").arg(taken));
    }
    m_control = std::make_unique<ControlPort>(*m_serving);
    return m_control->open(0);
}

void Trial::startProgram(const QString& hosts) {
    if (!m_done) return;
    if (const QString why = runSetup(m_options.setup, *m_serving); !why.isEmpty()) return finish(why);
    const std::optional<RequestFault>& fault = m_result.log.fault();
    if (const Phrase why = fault ? m_serving->execute(*fault) : Phrase(); !why.empty())
        return finish(engineSentence(m_options.scenario.ensemble.myIds.in(why)));
    QProcessEnvironment environment = m_options.environment;
    environment.insert(QStringLiteral("ZK_HOSTS"), hosts);
    environment.insert(QStringLiteral("ZAB_CONTROL"), m_control->url());
    environment.insert(QStringLiteral("ZAB_RECORD"), QDir::toNativeSeparators(m_result.record));
    environment.insert(QStringLiteral("ZAB"), QDir::toNativeSeparators(QCoreApplication::applicationFilePath()));
    environment.insert(QStringLiteral("ZAB_FAULT"), QString::fromStdString(fault ? script::faultText(*fault) : ""));
    // In a pipe, Python would buffer its output, which a kill then loses, and might use an encoding without Chinese.
    environment.insert(QStringLiteral("PYTHONUNBUFFERED"), QStringLiteral("1"));
    environment.insert(QStringLiteral("PYTHONIOENCODING"), QStringLiteral("utf-8:surrogateescape"));
    QProcess& process = m_program.process();
    process.setProcessEnvironment(environment);
    process.setProcessChannelMode(QProcess::MergedChannels);
    // A service may run until its input ends, so it gets a pipe that stays open.
    if (!m_options.isService) process.setStandardInputFile(QProcess::nullDevice());
    connect(&process, &QProcess::readyRead, this, &Trial::takeOutput);
    connect(
        &process, &QProcess::finished, this,
        [this](int code, QProcess::ExitStatus status) {
            if (!m_done) return;
            m_result.hasExited = true;
            m_result.hasPassed = code == 0 && status == QProcess::NormalExit;
            finish();
        },
        Qt::QueuedConnection);
    connect(
        &process, &QProcess::errorOccurred, this,
        [this](QProcess::ProcessError error) {
            if (error != QProcess::FailedToStart) return;
            finish(QCoreApplication::translate("Sweep", "Cannot start '%1'. Check that it exists and is executable.")
                       .arg(m_options.command.first()));
        },
        Qt::QueuedConnection);
    m_clock.start();
    m_timeout.start();
    if (m_options.readsTrace) m_looks.start(std::chrono::milliseconds(250));
    m_program.start(m_options.command.first(), m_options.command.mid(1));
}

// Only the end of the output is kept, so the reason has to be picked up as it passes.
void Trial::takeOutput() {
    constexpr qsizetype kKept = 64 * qsizetype{1024}, kLongestReason = 1000;
    const qsizetype lineStart = m_output.lastIndexOf('\n') + 1;
    m_output += m_program.process().readAll();
    QByteArray lines = m_hasFailLine ? QByteArray() : m_output.mid(lineStart);
    const qsizetype complete = lines.lastIndexOf('\n') + 1;
    if (m_done && lines.size() - complete <= kKept) lines.truncate(complete);  // the rest of the last line may follow
    if (const std::optional<QString> reason = failReasonIn(lines)) {
        m_hasFailLine = true;
        m_result.reason = reason->left(kLongestReason);
    }
    // The name of the exception may come with a later piece of the output.
    if (!m_result.uncaught.isEmpty() || lines.contains(kUncaughtStart) || lines.contains(kPythonThreadFrame))
        if (QString named = uncaughtExceptionIn(m_output.left(m_output.lastIndexOf('\n') + 1)); !named.isEmpty())
            m_result.uncaught = std::move(named);
    if (QString named = callbackExceptionIn(m_output); !named.isEmpty()) m_result.inCallback = std::move(named);
    if (m_output.size() > 2 * kKept) m_output = m_output.right(kKept);
}

void Trial::look() {
    const bool isFirstRun = m_baseline.record.isEmpty();
    const bool maySettle = m_options.isService && !m_baseline.hasExited;
    if (!isFirstRun && !maySettle) return;
    m_result.seconds = static_cast<double>(m_clock.elapsed()) / 1000;
    m_result.log.noteHoldings(m_serving->world());
    if (maySettle && hasSettled()) {
        m_result.hasPassed = true;
        return finish();
    }
    if (isFirstRun) giveNotice();
}

void Trial::giveNotice() {
    // Each look reads all requests so far, which would slow down a long run.
    if (!m_options.notice || (m_noticed.contains(Obstacle::Kind::NoExit) && !m_result.log.busyCall())) return;
    const std::optional<Obstacle> obstacle = obstacleOf(m_result, m_options, false);
    if (obstacle && m_noticed.insert(obstacle->kind).second) m_options.notice(obstacle->advice);
}

// A run without faults waits longer, to learn the program's pauses. So does a run that is about to fail, and one in
// which the program may be backing off.
bool Trial::hasSettled() {
    const RunLog& log = m_result.log;
    if (m_hasFailLine || log.busyCall()) return true;
    const std::chrono::milliseconds now(m_clock.elapsed()), settle = m_options.settleTime;
    // A retry is nothing new to the clock, but the program needs time to act on its result.
    const bool awaitedRetry = std::exchange(m_awaitsRetry, mayStillRetry(log));
    if (awaitedRetry && !m_awaitsRetry) m_quiet.restart(now);
    const std::chrono::milliseconds quiet = m_quiet.quietTime(log, now);
    const std::chrono::milliseconds usual = std::max(settle, m_baseline.longestPause + settle / 3);
    if (quiet < (log.fault() || m_hasProbed ? usual : 2 * settle)) return false;
    const std::optional<FaultHit>& hit = log.hit();
    if (!hit && !std::exchange(m_hasProbed, true)) {
        m_result.probed = probeWatches(log, *m_serving);
        if (!m_result.probed.empty()) m_quiet.restart(now);
        return false;
    }
    if (log.fault() && !hit && m_result.seconds < m_baseline.seconds) return false;
    if (quiet >= usual + 3 * settle) return true;
    if (log.isRepeatingFast() || m_awaitsRetry) return false;
    const bool staysConnected = log.fault() && log.fault()->kind == FaultKind::FailWithError;
    if (hit && !hit->reconnectedAt && hit->laterSessions.empty() && !staysConnected) return false;
    const std::vector<TraceFinding> findings = findingsOf(m_result, m_baseline, true);
    return findings.empty() || !findings.front().mayPass();
}

// A service that was only waiting out its extra time is judged as it is.
void Trial::timeOut() {
    const std::chrono::milliseconds now(m_clock.elapsed());
    m_result.hasPassed =
        m_options.isService && !m_baseline.hasExited && m_quiet.quietTime(m_result.log, now) >= m_options.settleTime;
    m_result.hasHung = !m_result.hasPassed;
    finish();
}

void Trial::judge() {
    m_result.log.noteHoldings(m_serving->world());
    m_result.longestPause = m_quiet.longestPause();
    m_result.findings = findingsOf(m_result, m_baseline, m_options.isService);
    // The other findings are only warnings about a program that has ended well, but an uncaught exception is certain.
    const auto exception = std::ranges::find(m_result.findings, BugCause::Kind::Exception, &TraceFinding::kind);
    const bool hasThrown = exception != m_result.findings.end();
    if (hasThrown && m_result.hasPassed && !m_options.isService)
        std::rotate(m_result.findings.begin(), exception, exception + 1);
    m_result.failsByFinding = m_result.hasPassed && (m_options.isService ? !m_result.findings.empty() : hasThrown);
    if (m_result.failsByFinding) m_result.hasPassed = false;
}

void Trial::finish(const QString& problem) {
    if (!m_done) return;
    const std::function<void(TrialResult)> done = std::exchange(m_done, {});
    m_timeout.stop();
    m_looks.stop();
    m_result.seconds = m_clock.isValid() ? static_cast<double>(m_clock.nsecsElapsed()) / 1e9 : 0;
    m_result.problem = problem;
    m_program.kill();
    if (problem.isEmpty()) {
        takeOutput();
        m_result.output = decodedOutput(m_output);
        m_result.hasPassed = m_result.hasPassed && !m_hasFailLine;
        if (m_options.readsTrace) judge();
        if (const Phrase why = m_serving->finish(); !why.empty())
            m_result.problem = engineSentence(m_options.scenario.ensemble.myIds.in(why));
        m_result.end = {m_serving->steps(), m_serving->world().now()};
    }
    m_relay.reset();
    m_control.reset();
    m_serving.reset();
    done(std::move(m_result));
}

}  // namespace zab
