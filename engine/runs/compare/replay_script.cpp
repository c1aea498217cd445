// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/compare/replay_script.h"

#include "engine/script/language/words.h"
#include "engine/script/player/lenient.h"

namespace zab {
namespace {

/// Goes through a run that was played to its end, from its beginning.
class ScriptRebuilder {
public:
    explicit ScriptRebuilder(const PlayedRun& whole) : m_whole(whole), m_lab(whole.lab) { m_lab.reset(); }

    ReplayScript tell(std::int64_t present) {
        ReplayScript told;
        for (const LoggedCommand& logged : m_whole.lab.commands()) {
            if (logged.step >= m_whole.player.frontier()) break;  // the script has taken it back
            addGoals(logged.step, logged.time);
            if (std::holds_alternative<Say>(logged.command)) continue;
            addCommand(logged);
            if (logged.step < present) told.past = m_statements.size();
        }
        addGoals(m_whole.player.frontier(), m_whole.player.frontierTime());
        moveTo(m_whole.player.frontier(), m_whole.player.frontierTime());
        addWait();
        m_whole.lab.anyEvent(0, [&](const Event& e) {
            if (e.kind == EventKind::LeaderEstablished) told.firstLeader = e.actor.server();
            return e.kind == EventKind::LeaderEstablished;
        });
        told.statements = std::move(m_statements);
        return told;
    }

private:
    void moveTo(std::int64_t step, SimTime time) {
        m_lab.seek(step);
        m_lab.advanceTo(time);
    }

    void addWait() {
        const Instant now = m_lab.instant();
        if (now == m_told) return;
        const PendingInput* next = m_lab.peek();
        const bool isAmid = next && next->due <= now.time;
        m_statements.push_back(waitFor(now.time - m_told.time, !isAmid ? 0 : now.steps > 0 ? now.steps : -1));
    }

    void addCommand(const LoggedCommand& logged) {
        moveTo(logged.step, logged.time);
        addWait();
        Statement statement{0, formatCommand(logged.command, m_lab.scenario().ensemble.myIds), logged.command};
        if (const std::uint64_t* number = script::packetNumberOf(std::get<Command>(statement.what)))
            if (const PendingInput* in =
                    m_lab.world().pending().find([number](const PendingInput& p) { return p.sequence == *number; }))
                statement.packet = nameOf(*in);
        m_statements.push_back(std::move(statement));
        m_lab.stepInput();
        m_told = m_lab.instant();
    }

    /// Those that were reached up to there. Where a person has acted on the way to one, time tells when.
    void addGoals(std::int64_t lastStep, SimTime lastTime) {
        const ScriptPlayer& player = m_whole.player;
        for (; m_beat < player.beat() && player.begunAt(m_beat) <= std::pair(lastStep, lastTime); ++m_beat) {
            const Statement& statement = player.script().statements[m_beat];
            const auto* goal = std::get_if<RunUntil>(&statement.what);
            const auto [step, time] = player.begunAt(m_beat);
            if (!goal || goal->goal.empty() || step < m_lab.step() || time < m_lab.world().now() || time > lastTime)
                continue;
            moveTo(step, time);
            script::Until until(*goal, m_lab);
            Lab ahead = m_lab;
            while (!until.reached(ahead) && ahead.step() < lastStep && ahead.stepInput(until.limit())) {}
            if (!until.reached(ahead)) continue;
            addWait();
            std::get<RunUntil>(m_statements.emplace_back(statement).what).time = ahead.world().now() - time;
            m_lab = std::move(ahead);
            m_told = m_lab.instant();
        }
    }

    const PlayedRun& m_whole;
    Lab m_lab;
    std::vector<Statement> m_statements;
    Instant m_told;  ///< where they end
    std::size_t m_beat = 0;
};

}  // namespace

Statement waitFor(SimTime time, std::int64_t steps) {
    RunUntil wait;
    wait.time = time;
    wait.count = steps;
    return {0, "run " + script::timeText(time), wait};
}

std::optional<ReplayScript> replayScript(const PlayedRun& run) {
    constexpr std::int64_t kMostSteps = 2'000'000;
    PlayedRun whole(run);
    whole.player.dropGoal();
    whole.player.seek(whole.player.frontier());
    while (!whole.player.atEnd()) {
        if (whole.lab.step() > run.player.frontier() + kMostSteps) return {};
        whole.player.next();
    }
    return ScriptRebuilder(whole).tell(run.lab.step());
}

}  // namespace zab
