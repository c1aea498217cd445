// SPDX-License-Identifier: GPL-3.0-or-later
// Writes the plan as .lab lines and plays each at once, so that every command is known to be possible where it is.
#include "engine/core/base/split.h"
#include "engine/real_ensemble/recreation/recreation_plan.h"
#include "engine/script/language/script.h"
#include "engine/script/player/carry_out.h"
#include "engine/simulator/lab/lab.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"

#include <algorithm>
#include <set>

namespace zab::real::recreation {
namespace {

constexpr EventId kMostPlayedEvents = 1'500'000;

std::int64_t msSince(std::optional<SimTime> then, SimTime now) { return then ? (now - *then).us / 1000 : 0; }

/// Reads the outcome from the events of the run.
class OutcomeReader {
public:
    void see(const Event& event, const MyIds& ids) {
        if (event.actor.isServer()) seeServer(event, ids.of(event.actor.server()), ids);
        if (event.kind == EventKind::ClientConnected)
            m_connected[event.actor.client().value] = ids.of(event.peer.server());
        if (event.kind == EventKind::ClientDisconnected) m_connected.erase(event.actor.client().value);
        if (event.kind == EventKind::ClientConnected && event.actor.client().value <= sessions)
            m_sessions.insert(fields::Session{event}.session().value);
        if (event.rule == RuleId::ClientAheadRefused) m_outcome.refusesClient = true;
    }

    [[nodiscard]] MyId leader() const {
        return m_lostAt || m_outcome.terms.empty() ? kNoServer : m_outcome.terms.back().leader;
    }
    [[nodiscard]] std::size_t terms() const { return m_outcome.terms.size(); }
    [[nodiscard]] std::int64_t counter() const { return m_counter; }
    [[nodiscard]] MyId serverOf(int client) const {
        return m_connected.contains(client) ? m_connected.at(client) : kNoServer;
    }

    PlayedHistory finish(const World& world) {
        m_outcome.openOutageMs = msSince(m_lostAt, world.now());
        for (int rank = 1; rank <= world.config().serverCount(); ++rank)
            if (keepsLostWrite(world.host(ServerId{rank}).server.replica().disk()))
                m_outcome.keepers.push_back(world.config().myIds.of(ServerId{rank}));
        for (const std::int64_t session : m_expired)
            if (m_sessions.contains(session))
                ++(m_closed.contains(session) ? m_outcome.expiries : m_outcome.voidExpiries);
        return m_outcome;
    }

    int sessions = 0;  ///< the clients up to this number stand for real sessions

private:
    /// A server that has not joined a newer epoch yet has had no chance to drop a lost write.
    [[nodiscard]] bool keepsLostWrite(const Durable& disk) const {
        for (const LogFile& file : disk.log.files())
            for (std::size_t i = 0; i < file.readable(); ++i)
                if (const Zxid zxid = file.records[i]->zxid; m_lost.contains(zxid) && disk.currentEpoch > zxid.epoch())
                    return true;
        return false;
    }

    void lose(Zxid zxid) {
        if (m_lost.insert(zxid).second) ++m_outcome.lostWrites;
    }

    void seeServer(const Event& event, MyId server, const MyIds& ids) {
        const bool isLeader = !m_outcome.terms.empty() && m_outcome.terms.back().leader == server;
        switch (event.kind) {
            case EventKind::LeaderEstablished: beginTerm(event, server); break;
            case EventKind::ServerCrashed:
            case EventKind::ServerExited:
            case EventKind::StateChanged: m_isLeading = m_isLeading && !isLeader; [[fallthrough]];
            case EventKind::ServerFrozen:
                if (isLeader && !m_lostAt) m_lostAt = event.time;
                break;
            case EventKind::Committed:  // a leader that was only frozen for a moment goes on
                if (isLeader && m_isLeading) m_lostAt.reset();
                break;
            case EventKind::ServerThawed:
                if (isLeader && m_isLeading && !m_wasLeft) m_lostAt.reset();
                break;
            case EventKind::LinkCut:
            case EventKind::LinkHealed:
                if (isLeader || (event.peer.isServer() && ids.of(event.peer.server()) == leader()))
                    m_cutAt = event.kind == EventKind::LinkCut ? std::optional(event.time) : std::nullopt;
                break;
            case EventKind::RoundStarted: m_wasLeft = true; break;
            case EventKind::SyncPlanned: m_planned[ids.of(event.peer.server())] = fields::Sync{event}.mode(); break;
            case EventKind::ServerServing:
                if (!m_outcome.terms.empty()) m_outcome.terms.back().syncs[server].push_back(m_planned[server]);
                break;
            case EventKind::ProposalMade:
                m_proposers[fields::Write{event}.zxid()] = server;
                if (isLeader) m_counter = fields::Write{event}.zxid().counter();
                break;
            case EventKind::LogAppended: seeLogged(fields::Write{event}.zxid(), server); break;
            case EventKind::SessionExpired: m_expired.insert(fields::Session{event}.session().value); break;
            case EventKind::SessionClosed: m_closed.insert(fields::Session{event}.session().value); break;
            default: break;
        }
        if (event.kind == EventKind::ServerFrozen && isLeader) m_wasLeft = false;
    }

    void beginTerm(const Event& event, MyId server) {
        const Epoch epoch = fields::Established{event}.epoch();
        if (!m_outcome.terms.empty() && epoch > m_outcome.terms.back().epoch) {
            for (const Zxid zxid : m_logged)
                if (zxid > fields::Established{event}.lastZxid()) lose(zxid);
        } else {
            m_lost.clear();  // the epochs begin again, so their zxids will be used again
        }
        m_logged.clear();
        m_outcome.terms.push_back({server, epoch, msSince(m_lostAt, event.time), msSince(m_cutAt, event.time)});
        m_lostAt = m_cutAt = std::nullopt;
        m_isLeading = true;
        m_counter = 0;
    }

    void seeLogged(Zxid zxid, MyId server) {
        const auto proposer = m_proposers.find(zxid);
        if (proposer == m_proposers.end() || proposer->second != server || m_outcome.terms.empty()) return;
        m_proposers.erase(proposer);
        if (zxid.epoch() < m_outcome.terms.back().epoch) lose(zxid);
        else m_logged.insert(zxid);
    }

    PlayedHistory m_outcome;
    std::optional<SimTime> m_lostAt, m_cutAt;
    bool m_isLeading = false;
    bool m_wasLeft = false;  ///< an election has begun since the leader froze
    std::int64_t m_counter = 0;
    std::map<MyId, SyncMode> m_planned;
    std::map<Zxid, MyId> m_proposers;  ///< each entry stays until the proposer has logged the write
    std::set<Zxid> m_logged;           ///< the writes that this term's leader has logged
    std::set<Zxid> m_lost;             ///< the writes that are not in the next leader's history
    std::map<int, MyId> m_connected;
    std::set<std::int64_t> m_sessions, m_expired, m_closed;
};

std::string secondsWord(std::int64_t ms) { return decimalText(ms, 1000) + "s"; }

class DryRun {
public:
    DryRun(const Plan& plan, const Scenario& scenario, RecreatedRun& run) : m_plan(plan), m_lab(scenario), m_run(run) {
        m_lab.setChecks(false);
        m_onlooker.sessions = m_lastClient =
            static_cast<int>(std::ranges::count(plan.steps, Kind::Session, &Step::kind));
    }

    /// Stops earlier if the run gets too long.
    Slices<> runTo(std::int64_t ms) {
        while (m_nowMs < ms && !isFull()) {
            m_nowMs = std::min(ms, m_nowMs + m_plan.tickMs);
            const auto parsed = parseLine(runLine(), m_lab.scenario());
            bool failed = false;
            if (const auto* statement = std::get_if<Statement>(&parsed))
                co_await carryOutInSlices(*statement, m_lab, failed);
            look();
        }
    }
    [[nodiscard]] bool isFull() const { return m_lab.trace().size() > kMostPlayedEvents; }
    [[nodiscard]] std::string runLine() const { return "run to " + secondsWord(m_nowMs); }
    PlayedHistory finish() { return m_onlooker.finish(m_lab.world()); }

    /// Leaves out a step that is impossible or needless in this run.
    void add(Step step) {
        m_lines.clear();
        if (m_nowMs > m_writtenMs) m_lines.push_back(runLine());
        if (!act(step)) return;
        if (m_hasLateWrites && step.kind != Kind::LateWrites) dismissWriter();
        m_hasLateWrites = step.kind == Kind::LateWrites;
        m_writtenMs = m_nowMs;
        step.lines = m_lines;
        m_run.steps.push_back(std::move(step));
    }

private:
    bool perform(const std::string& line) {
        const auto parsed = parseTyped(line, m_lab.scenario());
        const auto* statements = std::get_if<std::vector<Statement>>(&parsed);
        bool failed = false;
        const bool isDone = statements && std::ranges::all_of(*statements, [&](const Statement& statement) {
                                return carryOut(statement, m_lab, failed).empty();
                            });
        look();
        return isDone;
    }

    void look() {
        for (; m_seen < m_lab.trace().size(); ++m_seen)
            m_onlooker.see(m_lab.trace().at(m_seen), m_lab.scenario().ensemble.myIds);
    }

    bool command(const std::string& line) {
        if (!perform(line)) return false;
        m_lines.push_back(line);
        return true;
    }

    bool act(Step& step) {
        const std::string servers = serverWords(step.servers), time = secondsWord(step.number);
        const std::string client = "C" + std::to_string(step.client);
        const auto link = [&] { return serverWords({step.servers[0]}) + "-S" + std::to_string(step.servers[1]); };
        switch (step.kind) {
            case Kind::Prelude: return command("start" + serverWords(m_plan.running));
            case Kind::Start: return command("start" + servers);
            case Kind::Wipe: return wipe(servers);
            case Kind::Crash: return command("crash" + servers + " keep");
            case Kind::Freeze: return command("freeze" + servers);
            case Kind::Thaw: return command("thaw" + servers);
            case Kind::SlowDisk: return slowDown(step, servers);
            case Kind::SlowEpochFile: return command("fsync" + servers + " dataDir " + time);
            // With 0s, the write that is under way would end at once.
            case Kind::EpochFileRecovers: return command("fsync" + servers + " dataDir 5ms");
            case Kind::DiskRecovers: return command("fsync" + servers + " 5ms jitter 1ms");
            case Kind::Cut: return command("cut" + link());
            case Kind::Heal: return command("heal" + link());
            case Kind::Session: return command(client + " connect" + servers + " timeout " + time);
            case Kind::Silence: return command("freeze " + client);
            case Kind::Writes: return writeUpTo(step);
            case Kind::LateWrites: return write(step.servers.front(), step.number);
            case Kind::Led: break;
        }
        return true;
    }

    /// Crashes the writing client, which would otherwise resend lost writes or be ahead of wiped servers. The client
    /// stays only if a real client was refused.
    void dismissWriter() {
        if (m_writer != 0 && !m_plan.refusesClient) command("C" + std::to_string(m_writer) + " crash");
        m_writer = 0;
    }

    bool wipe(const std::string& servers) {
        if (!command("wipe" + servers)) return false;
        dismissWriter();
        return true;
    }

    /// An fsync needs something to write. One write serves all disks that get slow at about the same time.
    bool slowDown(const Step& step, const std::string& servers) {
        const std::int64_t due = std::ranges::count_if(m_plan.steps, [&](const Step& other) {
            return other.kind == Kind::SlowDisk && other.at <= step.at + kSameMomentMs;
        });
        ++m_slowDisks;
        if (!command("fsync" + servers + " " + secondsWord(step.number))) return false;
        if (due <= m_slowDisks) write(m_onlooker.leader(), 1);
        return true;
    }

    /// Before the step is played, its number says how many of the writes come with the next fault.
    bool writeUpTo(Step& step) {
        constexpr std::int64_t kMostInBurst = 6000, kMostInAll = 10'000;
        constexpr std::int64_t kInsteadOfMany = 600;  // more than a leader keeps in memory for a DIFF
        constexpr std::int64_t kInsteadOfPast = 20;
        const MyId leader = m_onlooker.leader();
        if (leader == kNoServer) return false;
        const auto [skipped, isFirst] = m_skipped.try_emplace(m_onlooker.terms(), 0);
        const std::int64_t opening = m_onlooker.serverOf(m_writer) == kNoServer ? 1 : 0;
        const std::int64_t wanted =
            step.zxid.counter() - step.number - skipped->second - m_onlooker.counter() - opening;
        const bool isPast = isFirst && m_plan.beginsWithLeader && m_onlooker.terms() == 1;
        step.number = wanted;
        if (wanted > std::min(kMostInBurst, kMostInAll - m_written))
            step.number = std::min(wanted, isPast || m_written > kMostInAll ? kInsteadOfPast : kInsteadOfMany);
        skipped->second += wanted - step.number;
        m_run.hasFewerWrites = m_run.hasFewerWrites || step.number < wanted;
        return step.number > 0 && write(leader, step.number);
    }

    bool write(MyId leader, std::int64_t count) {
        constexpr std::int64_t kMostInFlight = 100, kMostSpelledOut = 3;
        if (leader == kNoServer) return false;
        const MyId server = m_onlooker.serverOf(m_writer);
        if (server == kNoServer) m_writer = ++m_lastClient;
        const std::string client = "C" + std::to_string(m_writer);
        const std::string timeout = server == kNoServer ? " timeout " + secondsWord(20 * m_plan.tickMs) : "";
        if (server != leader && !command(client + " connect" + serverWords({leader}) + timeout)) return false;
        m_written += count;
        if (server == leader && count <= kMostSpelledOut) {
            for (std::int64_t i = 0; i < count; ++i)
                command(client + " set /load-" + std::to_string(m_writer) + " \"y\"");
        } else {
            command(client + " load outstanding " + std::to_string(std::min(count + 1, kMostInFlight)) + " total " +
                    std::to_string(count));
        }
        return true;
    }

    const Plan& m_plan;
    Lab m_lab;
    RecreatedRun& m_run;
    OutcomeReader m_onlooker;
    EventId m_seen = 0;
    std::int64_t m_nowMs = 0, m_writtenMs = 0, m_written = 0, m_slowDisks = 0;
    std::vector<std::string> m_lines;
    int m_writer = 0, m_lastClient = 0;
    bool m_hasLateWrites = false;

    std::map<std::size_t, std::int64_t> m_skipped;  ///< writes left out, by the simulated term
};

}  // namespace

Slices<PlayedHistory> play(const Plan& plan, const TimeMap& times, RecreatedRun& run) {
    std::string setup;
    for (const std::string& line : run.setup) setup += line + "\n";
    const auto parsed = parseScript(setup, "recreation.lab");
    const auto* script = std::get_if<Script>(&parsed);
    if (!script) {
        run.problem = RecreatedRun::Problem::Unplayable;
        co_return {};
    }
    DryRun dryRun(plan, script->scenario, run);
    if (!plan.running.empty()) {
        Step prelude{Kind::Prelude, plan.from};
        if (plan.beginsWithLeader) prelude.servers = {plan.terms.front().leader};
        dryRun.add(prelude);
    }
    for (const Step& step : plan.steps) {
        co_await dryRun.runTo(times(step.at));
        if (dryRun.isFull()) break;
        dryRun.add(step);
    }
    // A healed link needs a retransmission before it works, and the logs may end right after the last recovery.
    const auto isLateHeal = [&plan](const Step& step) {
        return step.kind == Kind::Heal && step.at > plan.to - plan.syncMs();
    };
    const std::int64_t endMs = times(plan.to) + (std::ranges::any_of(plan.steps, isLateHeal) ? plan.quietMs() / 2 : 0);
    co_await dryRun.runTo(endMs);
    if (dryRun.isFull()) run.problem = RecreatedRun::Problem::Unplayable;
    run.lastLine = dryRun.runLine();
    co_return dryRun.finish();
}

}  // namespace zab::real::recreation
