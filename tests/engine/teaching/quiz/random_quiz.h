// SPDX-License-Identifier: GPL-3.0-or-later
// A judge tries to refute the questions that the lab asks at random moments. ZAB_SHOW=1 prints every question.
#pragma once

#include "tests/engine/teaching/quiz/quiz_judge.h"
#include "tests/engine/teaching/quiz/quiz_states.h"
#include "tests/sample.h"

#include <QtTest>

namespace zab::tests {

/// With ZAB_ALL=1, one program would come close to its time limit. So each of three takes a third of the seeds. They do
/// not share out the kinds of questions, because the limits below are for the mix that a class gets.
class RandomQuiz {
public:
    static void verifyThird(std::ptrdiff_t third) {
        const std::vector<std::uint64_t> seeds = seedsOfThird(third);
        std::map<std::size_t, Tally> tallies;
        for (const std::uint64_t seed : seeds) {
            const QuizState state(seed);
            for (std::size_t kind = 0; kind < kKinds.size(); ++kind) judge(state.run(), seed, kind, tallies[kind]);
        }
        const bool reachesEveryKind = seeds.front() == 1 && seeds.back() >= 40;
        Tally sum;
        for (const auto& [kind, tally] : tallies) {
            const char* name = kKinds.at(kind);
            qInfo("%-12s asked %d, unclear %d, chance %d, refuted %d, overturned %d", name, tally.asked, tally.unclear,
                  tally.chance, tally.refuted, tally.overturned);
            const auto asKind = static_cast<QuizKind>(kind);
            if (asKind == QuizKind::Write || asKind == QuizKind::SlowDisks || asKind == QuizKind::Crashes) {
                qInfo("%-12s yes is right in %d", name, tally.firstIsRight);
                QVERIFY2(tally.asked < 100 || std::abs(tally.firstIsRight - tally.byChance) <= 0.1 * tally.asked, name);
            }
            sum.asked += tally.asked;
            sum.refuted += tally.refuted;
            sum.overturned += tally.overturned;
            sum.firstIsRight += tally.firstIsRight;
            sum.byChance += tally.byChance;
            QVERIFY2(tally.asked > 0 || !reachesEveryKind, name);
        }
        QCOMPARE(sum.refuted, 0);
        // Twenty seeds cannot see what happens once in a hundred branches.
        QVERIFY(sum.overturned * 200 <= sum.asked);
        QVERIFY(sum.asked < 200 || std::abs(sum.firstIsRight - sum.byChance) < 0.08 * sum.asked);
    }

private:
    struct Tally {
        int asked = 0, unclear = 0, chance = 0, refuted = 0, overturned = 0, firstIsRight = 0;
        double byChance = 0;  ///< The first option would be right this often if the order told nothing.
    };
    static constexpr int kFurtherSeeds = 5;
    static constexpr std::array kKinds{
        "election",  "openProposal", "staleRead", "start",        "write",     "newcomer",
        "sync",      "lockHeir",     "herd",      "leaderCrash",  "ephemeral", "watch",
        "partition", "slowDisks",    "nextZxid",  "readAfterCut", "crashes",   "applied",
    };
    static_assert(kKinds.size() == static_cast<std::size_t>(QuizKind::Count_));

    static std::vector<std::uint64_t> seedsOfThird(std::ptrdiff_t third) {
        std::vector<std::uint64_t> all = seedsToTry(15, 10000);
        const std::ptrdiff_t count = std::ssize(all);
        if (count < 3) return all;
        return {all.begin() + (count * (third - 1) / 3), all.begin() + (count * third / 3)};
    }

    static void judge(const PlayedRun& run, std::uint64_t seed, std::size_t kind, Tally& tally) {
        using Outcome = QuizAttempt::Outcome;
        const QuizAttempt attempt = quizOf(run, static_cast<QuizKind>(kind), (seed * kKinds.size()) + kind, english);
        tally.unclear += attempt.outcome == Outcome::Unclear ? 1 : 0;
        tally.chance += attempt.outcome == Outcome::Chance ? 1 : 0;
        if (attempt.outcome != Outcome::Asked) return;
        ++tally.asked;
        const QuizJudge judge(run, attempt.statements, static_cast<QuizKind>(kind));
        QString objection = judge.objection();
        if (!objection.isEmpty()) {
            ++tally.refuted;
        } else {
            tally.firstIsRight += judge.right() == 0 ? 1 : 0;
            tally.byChance += 1.0 / static_cast<double>(judge.options());
            if (judge.isOverturned(kFurtherSeeds)) {
                ++tally.overturned;
                objection = "a further seed overturns it";
            }
        }
        const char* name = kKinds.at(kind);
        if (!objection.isEmpty())
            qInfo("%s: %s. ZAB_SEED=%d ZAB_SHOW=1 %s", name, qPrintable(objection), static_cast<int>(seed),
                  QTest::currentAppName());
        if (qEnvironmentVariableIsSet("ZAB_SHOW"))
            std::printf("# %s %d\n%s", name, static_cast<int>(seed), formatStatements(attempt.statements).c_str());
    }
};

}  // namespace zab::tests
