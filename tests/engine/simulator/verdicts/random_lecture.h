// SPDX-License-Identifier: GPL-3.0-or-later
// A sandbox in which actions are drawn from one seed. Some overlap, and some play out.
#pragma once

#include "tests/engine/script_of.h"

#include <QString>

#include <functional>

namespace zab::tests {

struct RandomLecture : OwnPlayer {
    explicit RandomLecture(std::uint64_t seed) : OwnPlayer(scriptOf(opening(seed))), random(seed), m_seed(seed) {
        play();
    }

    QString place() const { return QString("ZAB_SEED=%1, %2 ms").arg(m_seed).arg(own.world().now().us / 1000); }

    /// Carries out one action, and returns its line.
    std::string act() {
        for (;;) {
            std::string line = draw();
            const auto parsed = parseLine(line, own.scenario());
            const auto* statement = std::get_if<Statement>(&parsed);
            if (statement && own.execute(std::get<Command>(statement->what), line).empty()) return line;
        }
    }

    /// Within a write, within an election, or within a timeout.
    SimTime pause() {
        constexpr std::int64_t kLongestMs[] = {15, 15, 400, 6000};
        return msec(random.below(kLongestMs[random.below(4)]));
    }

    Prng random;

private:
    static std::string opening(std::uint64_t seed) {
        return "servers " + std::to_string(3 + seed % 3) + "\nseed " + std::to_string(seed) +
               (seed % 6 == 1 ? "\nobservers S1" : "") +
               "\nstart all\nrun 1s\nC1 connect S1\nC2 connect S2\nC3 connect S3\nC1 create /a\nrun 1s\nC2 get /a watch\n" +
               (seed % 2 == 0 ? "C1 lock /l\nC2 lock /l\n" : "") + (seed % 10 == 5 ? "traffic on\n" : "") + "run 1s\n";
    }

    std::string draw() {
        switch (random.below(12)) {
            case 0:
                return pick(
                    {"crash S?", "crash S!", "crash S! drop-queued", "freeze S?", "freeze S!", "force timeout S?"});
            case 1:
                return pick({"cut S?", "cut S!", "cut S?-S?", "cut S?-S!", "cut S?-S! one-way", "cut S!-S? one-way",
                             partition(), drop()});
            case 2: return pick({"C? crash", "freeze C?", "cut C?", "cut C?-S?", "C? close", "expire C?"});
            case 3: return pick({"C? connect S?", "thaw C?"});
            case 4:
            case 5: return pick({"start S?", "start S?", "start S?", "heal all", "thaw S?", "thaw S?", "thaw C?"});
            case 6: return pick({"C? lock /l", "C? release /l", "C? use /l \"x\"", "C? elect /j", "C? join /g"});
            case 7:
                return pick({"C? get /a", "C? get /a watch", "C? sync /a", "C? children /a watch", "C? children /a",
                             "C? exists /e watch"});
            case 8:
                if (m_seed % 4 == 3)
                    return pick({"fsync S? 300ms", "fill S?", "free S?", "free S?", "link S?-S! latency 300ms"});
                [[fallthrough]];
            default:
                const std::string set = "C? set /a \"v" + std::to_string(own.step()) + '"';
                return pick({set, set, set, "C? create /e ephemeral", "C? create /e/x", "C? create /a/n sequential",
                             "C? delete /e"});
        }
    }

    std::string partition() {
        std::string sides[2];
        for (int i = 1; i <= own.world().config().serverCount(); ++i)
            sides[random.below(2)] += " S" + std::to_string(i);
        for (int i = 1; i <= 3; ++i) sides[random.below(2)] += " C" + std::to_string(i);
        return "partition" + sides[0] + " |" + sides[1];
    }

    std::string drop() const {
        const PendingInput* in =
            own.world().pending().find([](const PendingInput& p) { return p.kind == InputKind::Packet; });
        return "drop packet " + std::to_string(in ? in->sequence : 0);
    }

    /// S! is the leader, and ? any number.
    std::string pick(const std::vector<std::string>& lines) {
        std::string line = lines[static_cast<std::size_t>(random.below(std::ssize(lines)))];
        for (std::size_t i = 1; i < line.size(); ++i) {
            if (line[i] == '!') line[i] = static_cast<char>('0' + own.world().leader().value);
            if (line[i] == '?')
                line[i] =
                    static_cast<char>('1' + random.below(line[i - 1] == 'S' ? own.world().config().serverCount() : 3));
        }
        return line;
    }

    std::uint64_t m_seed;
};

}  // namespace zab::tests
