// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/serve/serving.h"

#include "engine/core/base/phrases.h"
#include "engine/runs/document/passwords.h"
#include "engine/runs/document/torn_line.h"
#include "engine/script/language/words.h"
#include "engine/script/player/expectation.h"
#include "engine/simulator/lab/mark.h"
#include "engine/zookeeper/zab/rules.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QScopedValueRollback>

#include <algorithm>
#include <new>
#include <tuple>

namespace zab {
namespace {

/// A turn is limited so that sockets, input, and signals are handled even under an endless simulated load.
constexpr std::chrono::milliseconds kLongestTurn{20};
/// The record notes the run's progress this long after a command, so that a killed process leaves a record that
/// continues past its last request.
constexpr std::chrono::milliseconds kRecordLag{50};

bool beginsByStarting(const Script& script) {
    for (const Statement& statement : script.statements)
        if (const auto* command = std::get_if<Command>(&statement.what); command && !textOf(statement))
            return std::holds_alternative<StartServers>(*command);
    return false;
}

}  // namespace

Serving::Serving(ServingOptions options)
    : m_options(std::move(options)),
      m_gateway(m_options.gateway,
                {[this]() -> const World& { return world(); },
                 [this](const Command& c) { m_lab->execute(c), tellObserver(); }, [this] { return settle(); }}) {
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &Serving::pump);
    m_recordTimer.setSingleShot(true);
    connect(&m_recordTimer, &QTimer::timeout, this, &Serving::recordMoment);
    // pump() is queued until all ready sockets have been read, so that their writes share one fsync.
    connect(&m_gateway, &Gateway::arrived, this, [this] {
        if (!std::exchange(m_isPumpDue, true)) QMetaObject::invokeMethod(this, &Serving::pump, Qt::QueuedConnection);
    });
    connect(&m_gateway, &Gateway::portLost, this, [this](int port) { warn(say::portIsLost(port)); });
}

Serving::~Serving() = default;

Phrase Serving::start() {
    Scenario& scenario = m_options.script.scenario;
    scenario.maxServers = 0;  // No server can be added later, because ports and folders are opened only once.
    const int servers = scenario.ensemble.serverCount();
    if (Phrase why = m_gateway.open(servers); !why.empty()) return why;
    if (m_options.gateway.address == GatewayOptions().address)
        scenario.ensemble.clientPort = m_gateway.state().options.firstPort;
    const DataDir::Options storing{m_options.forceSync, m_options.trustsEmptySnapshot};
    if (!m_options.gateway.dataDir.empty()) m_dataDir = std::make_unique<DataDir>(m_options.gateway.dataDir, storing);
    if (Phrase why = m_dataDir ? m_dataDir->open(scenario.ensemble, scenario.files) : Phrase(); !why.empty())
        return why;
    if (!m_options.record.isEmpty() && !scenario.files.empty())
        return say::recordNeedsEmptyFolder(m_options.gateway.dataDir);
    if (scenario.ensemble.clockStartMs == 0)
        scenario.ensemble.clockStartMs = QDateTime::currentMSecsSinceEpoch() -
                                         scenario.ensemble.finalizeWait.us / 1000;  // the first election is skipped
    if (Phrase why = m_options.record.isEmpty() ? Phrase() : beginRecord(scenario); !why.empty()) return why;
    for (const Phrase& warning : m_dataDir ? m_dataDir->warnings() : std::vector<Phrase>()) warn(warning);
    m_lab = std::make_unique<Lab>(scenario, false);
    m_lab->setTap([this](const PendingInput& packet) { m_gateway.deliver(packet); });
    m_waitsForLeader = !beginsByStarting(m_options.script);
    m_player = std::make_unique<ScriptPlayer>(std::move(m_options.script), *m_lab);
    m_clock.start();
    if (m_waitsForLeader) startServers();
    checkRefusals();
    m_timer.start(0);
    return m_failure;
}

bool Serving::isQuorumOfAny(ServerSet servers) const {
    const EnsembleConfig& config = world().config();
    bool hasQuorum = false;
    servers.forEach([&](ServerId server) {
        const MembershipRef& list = world().host(server).server.replica().disk().activeList;
        hasQuorum = hasQuorum || isQuorum(list ? list->in(config) : config, servers);
    });
    return hasQuorum;
}

// Any quorum has every acknowledged write. Without an intact one, damaged servers start too, as in ZooKeeper.
void Serving::startServers() {
    const ServerSet damaged = m_dataDir ? m_dataDir->serversLackingWrites() : ServerSet();
    ServerSet intact;
    for (const MemberConfig& m : world().config().members)
        if (!damaged.has(m.id)) intact.add(m.id);
    const bool canSpareDamaged = isQuorumOfAny(intact);
    StartServers start;
    for (const MemberConfig& m : world().config().members) {
        if (intact.has(m.id) || !canSpareDamaged) {
            start.servers.push_back(m.id);
        } else {
            m_refusers.add(m.id);
            warn(say::serverStaysDown(m.id));
        }
    }
    m_lab->execute(start);
}

Phrase Serving::refusalOf(ServerId server) const {
    const Host& host = world().host(server);
    const Durable& disk = host.server.replica().disk();
    Phrase why = ruleInfo(host.refusal).id;
    if (host.refusal == RuleId::StartCurrentEpochBehind)
        why = say::currentEpochIsBehind(disk.currentEpoch.value_or(0), disk.last().epoch());
    if (host.refusal == RuleId::StartAcceptedEpochBehind)
        why = say::acceptedEpochIsBehind(disk.acceptedEpoch.value_or(0), disk.currentEpoch.value_or(0));
    if (!m_dataDir) return say::serverRefusesToStart(server, why);
    return say::serverRefusesFolder(server, m_dataDir->sourceOf(server), why);
}

// Until the first leader serves, nothing else would tell of a server that refuses its files. A script that starts the
// servers itself may expect a refusal, and may repair the files.
void Serving::checkRefusals() {
    if (m_hasServed || !(m_waitsForLeader || (m_dataDir && !m_player))) return;
    ServerSet willing;
    std::vector<ServerId> newRefusers;
    for (const MemberConfig& m : world().config().members) {
        if (m_refusers.has(m.id)) continue;
        if (world().host(m.id).life == Life::Refused) newRefusers.push_back(m.id);
        else willing.add(m.id);
    }
    if (newRefusers.empty()) return;
    if (!isQuorumOfAny(willing)) return fail(refusalOf(newRefusers.front()));
    for (const ServerId server : newRefusers) {
        m_refusers.add(server);
        warn(refusalOf(server));
    }
}

Phrase Serving::beginRecord(const Scenario& scenario) {
    const std::string mark = std::string(kRecordHeading) + "\n", path = m_options.record.toStdString();
    std::error_code error = m_record.open(path);
    // On a file system without locks the record is written all the same.
    if (!error && files::isLockTaken(m_record.lock())) return say::recordIsInUse(path);
    if (!error && m_record.size() > 0) {
        files::InputFile old;
        std::string first;
        error = old.open(path);
        if (!error) error = old.read(first, mark.size());
        if (!error && first != mark) return say::isNoRecord(path);
    }
    if (!error) error = m_record.truncate(0);
    if (error) return say::cannotUseFile(path, error.message());
    return record(mark + formatScript(scenario, {}, m_options.script.title));
}

// A record with a hole would replay another run, so it ends at the first failure.
Phrase Serving::record(const std::string& lines) {
    const std::error_code error = m_record.append(lines);
    if (!error) return {};
    std::ignore = m_record.close();
    return say::cannotUseFile(m_options.record.toStdString(), error.message());
}

void Serving::recordCommands(const std::vector<std::string>& lines) {
    std::string fitting;
    bool isFull = false;
    for (const std::string& line : lines) {
        const std::int64_t bytes = m_record.size() + std::ssize(fitting) + std::ssize(line);
        isFull = bytes > m_options.mostRecordBytes || ++m_recordedCommands > m_options.mostRecordCommands;
        if (isFull) break;
        fitting += line;
    }
    fail(record(fitting));
    if (!isFull || !m_failure.empty()) return;
    endRecord();
    warn(say::recordIsFull);
}

void Serving::endRecord() {
    if (const std::error_code error = m_record.close())
        fail(say::cannotUseFile(m_options.record.toStdString(), error.message()));
}

Phrase Serving::execute(const Command& command, Phrase* warning) {
    const QScopedValueRollback<Phrase*> redirected(m_warning, warning);
    pump();
    if (!m_failure.empty()) return m_failure;
    if (Phrase why = m_gateway.refusal(command); !why.empty()) return why;
    Phrase why = m_lab->execute(command, formatCommand(command, world().config().myIds));
    tellObserver();
    pump();
    return why.empty() ? m_failure : why;
}

Phrase Serving::wouldRefuse(const std::vector<Command>& commands) const {
    World trial = world();
    trial.setTap({});
    Trace trace;
    for (const Command& command : commands)
        if (Phrase why = trial.apply(command, {}, trace); !why.empty()) return why;
    return {};
}

Phrase Serving::check(const Expect& expect) const { return script::check(expect, *m_lab); }

void Serving::warn(const Phrase& what) {
    if (m_warning) *m_warning = what;
    else emit warns(what);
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
        checkRefusals();
    } catch (const std::bad_alloc&) {
        throw;  // Running out of memory is not an engine bug, so the program reports it.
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
    emit advanced();
    const SimTime due = playsScript() ? m_player->nextDue() : m_lab->nextDue();
    if (due == kNever || (m_timer.isActive() && m_timerDue == due - m_ahead)) return;
    m_timerDue = due - m_ahead;
    m_timer.start(static_cast<int>(std::clamp<std::int64_t>(((due - wallTime()).us + 999) / 1000, 0, 60'000)));
}

bool Serving::isServing() const {
    const auto isOnItsWay = [this](const MemberConfig& m) {
        return world().host(m.id).life == Life::Up && !world().host(m.id).server.replica().serving();
    };
    return leader() && (std::ranges::none_of(world().config().members, isOnItsWay) ||
                        world().now() > world().config().finalizeWait + sec(2));
}

/// Returns whether to skip the wait for the next input. Timeouts are no reason to skip, because real clients need that
/// time, and neither is a delay that a test asked for.
bool Serving::skipsNext() {
    const PendingInput* next = m_lab->peek();
    if (!next || (m_hasServed && !m_options.skipsWaits) || (playsScript() && m_player->nextDue() < next->due))
        return false;
    if (!m_hasServed && !m_options.skipsWaits && isServing()) return false;
    if (!m_hasServed && m_waitsForLeader) return next->due < sec(2);
    const auto isWait = [this](const PendingInput& in) {
        const bool isDelayed = world().clientFaults().delayBetween(in.from, in.to).us > 0;
        return !world().isVoid(in) && !isDelayed &&
               (in.kind != InputKind::Timer || in.timer == TimerKind::FinalizeWait ||
                in.timer == TimerKind::ConnectRetry || in.timer == TimerKind::Prepare || in.timer == TimerKind::Final);
    };
    return world().pending().find(isWait) != nullptr;
}

void Serving::catchUp() {
    const SimTime until = wallTime();
    const QDeadlineTimer turn(kLongestTurn);
    while (step(until) && m_failure.empty())
        if (turn.hasExpired()) return;
    m_lab->advanceTo(std::max(world().now(), playsScript() ? std::min(until, m_player->nextDue()) : until));
}

bool Serving::settle() {
    for (const QDeadlineTimer turn(kLongestTurn); m_failure.empty() && !turn.hasExpired();) {
        if (step(world().now())) continue;
        if (!skipsNext()) return true;
        const SimTime due = m_lab->nextDue();
        m_ahead += std::max(due - wallTime(), SimTime());
        m_lab->advanceTo(due);
    }
    return false;
}

bool Serving::step(SimTime limit) {
    if (playsScript() && m_player->atEnd()) {
        m_player.reset();
        m_lab->setChecks(false);
        if (!m_options.observer) m_lab->stopTracing();
    }
    bool hasMoved = false;
    if (playsScript()) {
        const Unit unit = m_player->next(limit);
        if (unit == Unit::Failed) emit complains(m_player->problem());
        hasMoved = unit != Unit::Waiting && unit != Unit::Idle;
    } else {
        hasMoved = m_lab->stepInput(limit);
    }
    tellObserver();
    if (m_dataDir && m_dataDir->hasNewPromise(world())) fail(m_dataDir->keep(world()));
    return hasMoved;
}

void Serving::tellObserver() {
    if (!m_options.observer) return;
    const Trace& trace = m_lab->trace();
    for (m_observed = std::max(m_observed, trace.firstKept()); m_observed < trace.size(); ++m_observed)
        m_options.observer(trace.at(m_observed), trace);
}

void Serving::keepFiles() {
    std::vector<std::string> lines;
    for (const LoggedCommand& c : m_lab->takeCommands()) {
        if (!m_record.isOpen()) break;
        if (holdsPassword(c.command)) m_record.makePrivate();
        lines.push_back(script::momentText(c.time, c.step, c.mark));
        lines.back().append(" ").append(formatCommand(c.command, world().config().myIds)).append("\n");
    }
    if (!lines.empty()) recordCommands(lines);
    if (!lines.empty() && !m_recordTimer.isActive()) m_recordTimer.start(kRecordLag);
    if (m_dataDir && m_failure.empty()) fail(m_dataDir->keep(world()));
}

void Serving::recordMoment() {
    pump();
    if (m_record.isOpen())
        recordCommands({script::momentText(world().now(), m_lab->step(), markOf(world())) + " run 0s\n"});
}

int Serving::uncheckedLine() const {
    if (!m_player) return 0;
    const std::vector<Statement>& statements = m_player->script().statements;
    const std::size_t next = m_player->beat();
    for (std::size_t i = next > 0 && !m_player->atEnd() ? next - 1 : next; i < statements.size();
         ++i) {  // a `run until` that has begun is still open
        const auto* run = std::get_if<RunUntil>(&statements[i].what);
        if ((run && !run->goal.empty()) || (i >= next && std::holds_alternative<Expect>(statements[i].what)))
            return statements[i].line;
    }
    return 0;
}

Phrase Serving::finish() {
    recordMoment();
    m_timer.stop();
    endRecord();
    if (m_dataDir && m_failure.empty()) fail(m_dataDir->close());
    return m_failure;
}

}  // namespace zab
