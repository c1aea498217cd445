// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/host/serving.h"

#include "engine/base/phrases.h"
#include "engine/lab/mark.h"
#include "engine/script/words.h"

#include <QDateTime>
#include <QDeadlineTimer>

#include <algorithm>

namespace zab {
namespace {

/// Sockets, input and signals get their turn whatever the lab has to do: a load of its own never ends.
constexpr std::chrono::milliseconds kLongestTurn{20};
/// So long after a command the record says how far the run has come: that of a killed process goes on behind its last request.
constexpr std::chrono::milliseconds kRecordLag{50};

bool beginsByStarting(const Script& script) {
    for (const Statement& statement : script.statements)
        if (const auto* command = std::get_if<Command>(&statement.what); command && !textOf(statement)) return std::holds_alternative<StartServers>(*command);
    return false;
}

}  // namespace

Serving::Serving(ServingOptions options)
    : m_options(std::move(options)), m_gateway(m_options.gateway, {[this]() -> const World& { return world(); }, [this](const Command& c) { m_lab->execute(c); }, [this] { settle(); }}), m_record(m_options.record), m_recordLock(m_options.record + QLatin1String(".lock")) {
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &Serving::pump);
    m_recordTimer.setSingleShot(true);
    connect(&m_recordTimer, &QTimer::timeout, this, &Serving::recordMoment);
    // Behind all sockets that have something now: their writes share an fsync.
    connect(&m_gateway, &Gateway::arrived, this, [this] {
        if (!std::exchange(m_isPumpDue, true)) QMetaObject::invokeMethod(this, &Serving::pump, Qt::QueuedConnection);
    });
    connect(&m_gateway, &Gateway::portLost, this, [this](int port) { emit warns(say::portIsLost(port)); });
}

Serving::~Serving() = default;

Phrase Serving::start() {
    Scenario& scenario = m_options.script.scenario;
    const int servers = scenario.ensemble.serverCount();
    if (Phrase why = m_gateway.open(servers); !why.empty()) return why;
    if (m_options.gateway.address == GatewayOptions().address) scenario.ensemble.clientPort = m_gateway.state().options.firstPort;
    if (!m_options.gateway.dataDir.empty()) m_dataDir = std::make_unique<DataDir>(QString::fromStdString(m_options.gateway.dataDir), m_options.forceSync);
    if (Phrase why = m_dataDir ? m_dataDir->open(scenario.ensemble, scenario.files) : Phrase(); !why.empty()) return why;
    if (!m_options.record.isEmpty() && !scenario.files.empty()) return say::recordNeedsEmptyFolder(m_options.gateway.dataDir);
    if (scenario.ensemble.clockStartMs == 0) scenario.ensemble.clockStartMs = QDateTime::currentMSecsSinceEpoch() - scenario.ensemble.finalizeWait.us / 1000;  // the first election is skipped
    if (Phrase why = m_options.record.isEmpty() ? Phrase() : beginRecord(scenario); !why.empty()) return why;
    for (const Phrase& warning : m_dataDir ? m_dataDir->warnings() : std::vector<Phrase>()) emit warns(warning);
    m_lab = std::make_unique<Lab>(scenario, false);
    m_lab->setTap([this](const PendingInput& packet) { m_gateway.deliver(packet); });
    m_waitsForLeader = !beginsByStarting(m_options.script);
    m_player = std::make_unique<ScriptPlayer>(std::move(m_options.script), *m_lab);
    m_clock.start();
    StartServers all;
    for (int i = 1; i <= servers; ++i) all.servers.push_back({i});
    if (m_waitsForLeader) m_lab->execute(all);
    m_timer.start(0);
    return {};
}

Phrase Serving::beginRecord(const Scenario& scenario) {
    const QByteArray mark = "# Recorded by zab serve.\n";
    m_recordLock.setStaleLockTime(0);
    if (!m_recordLock.tryLock() && m_recordLock.error() == QLockFile::LockFailedError) return say::recordIsInUse(m_options.record.toStdString());
    if (QFile old(m_options.record); old.size() > 0 && old.open(QIODevice::ReadOnly) && old.read(mark.size()) != mark) return say::isNoRecord(m_options.record.toStdString());
    if (!m_record.open(QIODevice::WriteOnly | QIODevice::Unbuffered)) return say::cannotUseFile(m_options.record.toStdString(), m_record.errorString().toStdString());
    return record(mark.toStdString() + formatScript(scenario, {}, m_options.script.title));
}

// Half a line would make the whole record unreadable.
Phrase Serving::record(const std::string& lines) {
    const qint64 before = m_record.pos();
    if (m_record.write(lines.data(), std::ssize(lines)) == std::ssize(lines)) return {};
    const QString why = m_record.error() != QFileDevice::NoError ? m_record.errorString() : qt_error_string();
    m_record.resize(before);
    m_record.close();
    return say::cannotUseFile(m_options.record.toStdString(), why.toStdString());
}

Phrase Serving::execute(const Command& command) {
    pump();
    Phrase why = m_lab->execute(command, formatCommand(command));
    pump();
    return why;
}

Phrase Serving::wouldRefuse(const std::vector<Command>& commands) const {
    World trial = world();
    trial.setTap({});
    Trace trace;
    for (const Command& command : commands)
        if (Phrase why = trial.apply(command, {}, trace); !why.empty()) return why;
    return {};
}

void Serving::fail(Phrase why) {
    if (!why.empty() && m_failure.empty()) emit fails(m_failure = std::move(why));
}

void Serving::pump() {
    m_isPumpDue = false;
    if (!m_failure.empty()) return;
    try {
        catchUp();
        m_gateway.feed();
        settle();
    } catch (const std::exception& broken) {
        fail(say::brokenPromiseEnds(broken.what()));
    }
    keepFiles();
    if (!m_failure.empty()) return;  // nobody is told of a write that is not on disk
    m_gateway.flush();
    if (!m_hasServed && isServing()) {
        m_hasServed = true, m_waitsForLeader = false;
        emit serves(QString::fromStdString(m_gateway.state().connectString));
    }
    const SimTime due = playsScript() ? m_player->nextDue() : m_lab->nextDue();
    if (due == kNever || (m_timer.isActive() && m_timerDue == due - m_ahead)) return;
    m_timerDue = due - m_ahead;
    m_timer.start(static_cast<int>(std::clamp<std::int64_t>(((due - wallTime()).us + 999) / 1000, 0, 60'000)));
}

ServerId Serving::leader() const {
    const Replica* newest = nullptr;
    for (const MemberConfig& m : world().config().members) {
        const Host& host = world().host(m.id);
        const Replica& replica = host.server.replica();
        const bool leads = (host.life == Life::Up || host.life == Life::Frozen) && replica.serving() && replica.state() == ServerState::Leading;
        if (leads && (!newest || replica.disk().currentEpoch > newest->disk().currentEpoch)) newest = &replica;
    }
    return newest ? newest->self() : ServerId();
}

bool Serving::isServing() const {
    const auto isOnItsWay = [this](const MemberConfig& m) { return world().host(m.id).life == Life::Up && !world().host(m.id).server.replica().serving(); };
    return leader() && (std::ranges::none_of(world().config().members, isOnItsWay) || world().now() > world().config().finalizeWait + sec(2));
}

/// Never a timer by which somebody is found silent: real clients need their time.
bool Serving::skipsNext() {
    const PendingInput* next = m_lab->peek();
    if (!next || (m_hasServed && !m_options.skipsWaits) || (playsScript() && m_player->nextDue() < next->due)) return false;
    if (!m_hasServed && !m_options.skipsWaits && isServing()) return false;
    if (!m_hasServed && m_waitsForLeader) return next->due < sec(2);
    const auto isWait = [this](const PendingInput& in) { return !world().isVoid(in) && (in.kind != InputKind::Timer || in.timer == TimerKind::FinalizeWait || in.timer == TimerKind::ConnectRetry || in.timer == TimerKind::Prepare || in.timer == TimerKind::Final); };
    return world().pending().find(isWait) != nullptr;
}

void Serving::catchUp() {
    const SimTime until = wallTime();
    const QDeadlineTimer turn(kLongestTurn);
    while (step(until) && m_failure.empty())
        if (turn.hasExpired()) return;
    m_lab->advanceTo(std::max(world().now(), playsScript() ? std::min(until, m_player->nextDue()) : until));
}

void Serving::settle() {
    for (const QDeadlineTimer turn(kLongestTurn); m_failure.empty() && !turn.hasExpired();) {
        if (step(world().now())) continue;
        if (!skipsNext()) return;
        const SimTime due = m_lab->nextDue();
        m_ahead += std::max(due - wallTime(), SimTime());
        m_lab->advanceTo(due);
    }
}

bool Serving::step(SimTime limit) {
    if (playsScript() && m_player->atEnd()) {
        m_player.reset();
        m_lab->setChecks(false);
        m_lab->stopTracing();
    }
    bool hasMoved = false;
    if (playsScript()) {
        const Unit unit = m_player->next(limit);
        if (unit == Unit::Failed) emit complains(m_player->problem());
        hasMoved = unit != Unit::Waiting && unit != Unit::Idle;
    } else {
        hasMoved = m_lab->stepInput(limit);
    }
    if (m_dataDir && m_dataDir->hasNewPromise(world())) fail(m_dataDir->keep(world()));
    return hasMoved;
}

void Serving::keepFiles() {
    std::string lines;
    for (const LoggedCommand& c : m_lab->takeCommands())
        if (m_record.isOpen()) lines.append(script::momentText(c.time, c.step, c.mark)).append(" ").append(formatCommand(c.command)).append("\n");
    if (!lines.empty()) fail(record(lines));
    if (!lines.empty() && !m_recordTimer.isActive()) m_recordTimer.start(kRecordLag);
    if (m_dataDir && m_failure.empty()) fail(m_dataDir->keep(world()));
}

void Serving::recordMoment() {
    pump();
    if (m_record.isOpen()) fail(record(script::momentText(world().now(), m_lab->step(), markOf(world())) + " run 0s\n"));
}

int Serving::uncheckedLine() const {
    if (!m_player) return 0;
    const std::vector<Statement>& statements = m_player->script().statements;
    const std::size_t next = m_player->beat();
    for (std::size_t i = next > 0 && !m_player->atEnd() ? next - 1 : next; i < statements.size(); ++i) {  // a `run until` that has begun is still open
        const auto* run = std::get_if<RunUntil>(&statements[i].what);
        if ((run && !run->goal.empty()) || (i >= next && std::holds_alternative<Expect>(statements[i].what))) return statements[i].line;
    }
    return 0;
}

Phrase Serving::finish() {
    recordMoment();
    m_timer.stop();
    return m_failure;
}

}  // namespace zab
