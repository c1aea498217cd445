// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/trial.h"

#include "app/testing/control/control_port.h"
#include "engine/runtime/serve/serving.h"
#include "engine/script/language/fault_lines.h"
#include "ui/text/engine_text.h"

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

}  // namespace

Trial::Trial(const SweepOptions& options, std::optional<RequestFault> fault, const QString& record,
             std::chrono::milliseconds timeout, std::function<void(TrialResult)> done)
    : m_options(options), m_done(std::move(done)) {
    m_result.log = RunLog(std::move(fault));
    m_result.record = record;
    m_timeout.setSingleShot(true);
    m_timeout.setInterval(timeout);
    connect(&m_timeout, &QTimer::timeout, this, [this] { m_result.hasHung = true, finish(); });
    QMetaObject::invokeMethod(this, &Trial::startEnsemble, Qt::QueuedConnection);
}

Trial::~Trial() { m_program.process().disconnect(this); }

void Trial::startEnsemble() {
    ServingOptions serving;
    serving.script.scenario = m_options.scenario;
    serving.script.scenario.ensemble.variants = {};  // a failure is then the program's bug, and none of ZooKeeper's
    serving.script.title = kTitle;
    serving.gateway.firstPort = 0;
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
    if (const Phrase why = m_serving->start(); !why.empty())
        return finish(engineSentence(m_options.scenario.ensemble.myIds.in(why)));
    m_control = std::make_unique<ControlPort>(*m_serving);
    if (const QString why = m_control->open(0); !why.isEmpty()) finish(why);
}

void Trial::startProgram(const QString& hosts) {
    if (!m_done) return;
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
    process.setStandardInputFile(QProcess::nullDevice());
    connect(&process, &QProcess::readyRead, this, &Trial::takeOutput);
    connect(
        &process, &QProcess::finished, this,
        [this](int code, QProcess::ExitStatus status) {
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
    if (m_output.size() > 2 * kKept) m_output = m_output.right(kKept);
}

void Trial::finish(const QString& problem) {
    if (!m_done) return;
    const std::function<void(TrialResult)> done = std::exchange(m_done, {});
    m_timeout.stop();
    m_result.seconds = m_clock.isValid() ? static_cast<double>(m_clock.nsecsElapsed()) / 1e9 : 0;
    m_result.problem = problem;
    m_program.kill();
    if (problem.isEmpty()) {
        takeOutput();
        m_result.output = decodedOutput(m_output);
        m_result.hasPassed = m_result.hasPassed && !m_hasFailLine;
        if (const Phrase why = m_serving->finish(); !why.empty())
            m_result.problem = engineSentence(m_options.scenario.ensemble.myIds.in(why));
        m_result.end = {m_serving->steps(), m_serving->world().now()};
    }
    m_control.reset();
    m_serving.reset();
    done(std::move(m_result));
}

}  // namespace zab
