// SPDX-License-Identifier: GPL-3.0-or-later
// A moment at which a lecturer might ask, drawn from one seed: an improvisation on any ensemble, often ended where it
// gets interesting.
#pragma once

#include "engine/script/player/played_run.h"
#include "engine/script/player/until.h"
#include "tests/engine/script_of.h"
#include "tests/engine/teaching/badges/improvisation.h"

#include <memory>

namespace zab::tests {

class QuizState {
public:
    explicit QuizState(std::uint64_t seed) : m_random(seed * 7919), m_lecturer(seed) {
        m_run = std::make_unique<PlayedRun>(scriptOf(m_random.below(3) == 0 ? ownOpening(seed) : m_lecturer.opening()));
        m_run->player.play();
        for (std::int64_t acts = m_random.below(5); acts > 0; --acts) {
            type(m_lecturer.act(leader()));
            wait(m_lecturer.pause());
        }
        ending();
        if (m_random.below(8) == 0) m_run->player.stepBack(StepSize::Event);
    }
    const PlayedRun& run() const { return *m_run; }

private:
    std::string pick(std::initializer_list<const char*> lines) {
        return lines.begin()[m_random.below(std::ssize(lines))];
    }
    ServerId leader() const { return script::leaderOf(m_run->lab.world()); }
    std::string anyServer() {
        return "S" + std::to_string(1 + m_random.below(m_run->lab.world().config().serverCount()));
    }

    std::string ownOpening(std::uint64_t seed) {
        const std::int64_t servers = 1 + m_random.below(m_random.below(3) == 0 ? kMaxServers : 6);
        std::string text = "servers " + std::to_string(servers) + "\nseed " + std::to_string(seed) + "\n";
        if (servers == 5)
            text += pick({"", "observers S5\n", "group 1 S1 S2 S3 S4 S5\nweights S1=3 S5=0\n",
                          "group 1 S1 S2\ngroup 2 S3 S4\ngroup 3 S5\n"});
        text += pick({"", "", "", "", "", "", "without vote-order\n", "without quorum-majority\n",
                      "without leader-needs-quorum\n", "as in 3.8.6\n"});
        if (servers >= 3)
            text += pick(
                {"",
                 "disk S1 accepted 2 current 2 log 1.1-1.2 2.1\ndisk S2 accepted 1 current 1 log 1.1-1.5\ndisk S3 accepted 1 current 1 log 1.1\n"});
        if (m_random.below(5) == 0) return text;
        return text + "start all\nrun 1s\n" +
               pick({"", "C1 connect\nC1 create /a\nrun 1s\nC1 watch /a persistent\n",
                     "C1-C4 connect\nrun 1s\nC2 lock /l\nrun 1s\nC4 lock /l\nrun 1s\nC1 lock /l\nC3 lock /l\n",
                     "C1-C4 connect\nC1-C4 lock /l naive\n"}) +
               "run 1s\n";
    }

    void ending() {
        const std::string first = leader() ? toString(leader()) : anyServer(), other = anyServer();
        const SimTime moment = usec(m_random.below(7000));
        switch (m_random.below(9)) {
            case 0: return type("crash " + first), wait(moment);
            case 1: return type("crash all"), type("start all"), wait(moment);
            case 2:
                return type(pick({"", "cut "}) + first), type("C1 set /a \"open\""), type("C2 create /open"),
                       wait(moment + msec(2));
            case 3: return type("crash " + pick({"S1", "S3", "S5"})), type("C1 create /missed"), wait(sec(1));
            case 4: return type("cut " + other), type("C1 set /a \"new\""), type("C2 create /b"), wait(msec(100));
            case 5:
                return type("cut " + first), type("C1 create /c"), type("C2 create /d"), type("C3 create /f"),
                       wait(sec(15));
            case 6: return type("crash " + first), wait(sec(1));
            default: return;
        }
    }

    /// A line that makes no sense here is left out.
    void type(const std::string& line) {
        const auto parsed = parseTyped(line, m_run->lab.scenario());
        if (const auto* statements = std::get_if<std::vector<Statement>>(&parsed))
            for (const Statement& statement : *statements) m_run->player.carryOutNow(statement);
    }
    void wait(SimTime time) { type("run " + std::to_string(time.us) + "us"); }

    Prng m_random;
    Improvisation m_lecturer;
    std::unique_ptr<PlayedRun> m_run;
};

}  // namespace zab::tests
