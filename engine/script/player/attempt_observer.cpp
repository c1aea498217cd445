// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/player/attempt_observer.h"

#include "engine/core/base/phrases.h"
#include "engine/script/player/played_run.h"
#include "engine/script/player/until.h"
#include "engine/script/player/win_reasons.h"
#include "engine/simulator/lab/goal_observer.h"

#include <algorithm>

namespace zab {
namespace {

class AttemptObserver : public GoalObserver {
public:
    AttemptObserver(std::shared_ptr<const Challenge> challenge, const Lab& lab)
        : m_attempt{std::move(challenge), lab.step(), lab.world().now(), lastClientIn(lab)} {
        for (const GoalLine::Way& way : m_attempt.challenge->goal.ways) {
            RunUntil until;
            until.what = RunUntil::What::Expected;
            until.expect = way.holds;
            m_ways.push_back({&way, script::Until(std::move(until), lab)});
        }
    }

    const Attempt& attempt() const { return m_attempt; }
    Phrase missing(const Lab& lab) const { return m_ways.front().until.missing(lab); }

    std::shared_ptr<GoalObserver> clone() const override { return std::make_shared<AttemptObserver>(*this); }
    bool isReachedAt(std::int64_t step) const override { return m_attempt.win && m_attempt.win->step == step; }
    bool hasBeenReached() const override { return m_attempt.win != nullptr; }

    void observe(const Lab& lab, const Command* command) override {
        if (m_attempt.win || !m_attempt.foul.empty()) return;
        if (command) {
            m_attempt.foul = m_attempt.refusal(*command);
            m_attempt.moves += movesIn(*command);
            m_attempt.lastClient = lastClientIn(lab);
            if (!m_attempt.foul.empty()) return;
        }
        const SimTime now = lab.world().now();
        for (auto& [way, until, since] : m_ways) {
            since = until.comes(lab) ? std::min(since, now) : kNever;
            if (since != kNever && now - since >= way->lasts) return win(lab, way->holds, until.start());
        }
    }

private:
    struct FollowedWay {
        const GoalLine::Way* way;
        script::Until until;
        SimTime since = kNever;
    };

    static ClientId lastClientIn(const Lab& lab) { return {static_cast<std::int32_t>(lab.world().clients().size())}; }

    void win(const Lab& lab, const Expect& reached, EventId start) {
        Win won{lab.step()};
        for (const LoggedCommand& logged : lab.commands())
            if (logged.step >= m_attempt.startStep && logged.step < lab.step() && movesIn(logged.command) > 0)
                won.moves.push_back(logged.command);
        addReasons(won, reached, lab, start);
        m_attempt.win = std::make_shared<const Win>(std::move(won));
    }

    Attempt m_attempt;
    std::vector<FollowedWay> m_ways;
};

const AttemptObserver* observerOf(const Lab& lab) { return dynamic_cast<const AttemptObserver*>(lab.goal()); }

}  // namespace

bool isSameChallenge(const Script& shipped, const Script& own) {
    const std::shared_ptr<const Challenge> a = challengeOf(shipped), b = challengeOf(own);
    if (!a || !b) return a == b;
    const auto setupOf = [](const Script& script) {
        PlayedRun run(script);
        run.player.playSetup();
        return run.lab.trace().digest();
    };
    Script withOwnRules = shipped;
    withOwnRules.scenario.ensemble.variants = own.scenario.ensemble.variants;
    return a->goal == b->goal && a->allowed == b->allowed && a->mostMoves == b->mostMoves &&
           setupOf(withOwnRules) == setupOf(own);
}

void beginAttempt(std::shared_ptr<const Challenge> challenge, Lab& lab) {
    lab.setGoal(std::make_shared<AttemptObserver>(std::move(challenge), lab));
}

const Attempt* attemptOf(const Lab& lab) {
    const AttemptObserver* observer = observerOf(lab);
    return observer ? &observer->attempt() : nullptr;
}

Phrase refusalOfMove(const Lab& lab, const Command& command) {
    const Attempt* attempt = attemptOf(lab);
    if (!attempt) return {};
    const bool isInSetup = lab.step() < attempt->startStep || lab.world().now() < attempt->startTime;
    return isInSetup ? say::beforeChallenge : attempt->refusal(command);
}

Phrase whyNotWon(const Lab& lab) {
    const Phrase missing = dynamic_cast<const AttemptObserver&>(*lab.goal()).missing(lab);
    return missing.empty() ? say::goalHeldTooBriefly : missing;
}

}  // namespace zab
