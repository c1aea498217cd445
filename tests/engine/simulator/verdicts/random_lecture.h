// SPDX-License-Identifier: GPL-3.0-or-later
// A sandbox in which actions are drawn from one seed. Some overlap, and some play out.
#pragma once

#include "tests/engine/script_of.h"
#include "tests/engine/simulator/verdicts/lecture_lines.h"

#include <QString>

#include <functional>

namespace zab::tests {

struct RandomLecture : OwnPlayer {
    /// The usual actions interact more often, so they are also half of what a lecture with everything draws.
    enum class Draws : bool { Usual, Everything };

    explicit RandomLecture(std::uint64_t seed, Draws draws = Draws::Usual)
        : OwnPlayer(scriptOf(opening(seed, draws))), random(seed), m_seed(seed), m_draws(draws) {
        ZAB_CHECK(play());
    }

    QString place() const { return QString("ZAB_SEED=%1, %2 ms").arg(m_seed).arg(own.world().now().us / 1000); }

    /// Carries out one action, and returns its line.
    std::string act() {
        for (;;) {
            std::string line =
                m_draws == Draws::Everything && random.below(2) == 0 ? pick(linesOfEveryCommand()) : draw();
            if (const std::optional<Command> command = commandOf(line); command && own.execute(*command, line).empty())
                return line;
        }
    }

    /// Within a write, within an election, or within a timeout.
    SimTime pause() {
        constexpr std::int64_t kLongestMs[] = {15, 15, 400, 6000};
        return msec(random.below(kLongestMs[random.below(4)]));
    }

    std::optional<Command> commandOf(const std::string& line) const {
        const auto parsed = parseLine(line, own.scenario());
        const auto* statement = std::get_if<Statement>(&parsed);
        return statement ? std::optional(std::get<Command>(statement->what)) : std::nullopt;
    }
    /// S! is the leader, S+ a new server, and ? any number. # is the number of a packet in flight, and @ its name.
    std::string pick(const Lines& lines) {
        std::string line = lines[static_cast<std::size_t>(random.below(std::ssize(lines)))];
        const int servers = own.world().config().serverCount();
        for (std::size_t i = 1; i < line.size(); ++i) {
            if (line[i] == '!') line[i] = static_cast<char>('0' + own.world().leader().value);
            if (line[i] == '+') line[i] = static_cast<char>('1' + servers);
            if (line[i] == '?') line[i] = static_cast<char>('1' + random.below(line[i - 1] == 'S' ? servers : 3));
        }
        const std::size_t mark = line.find_first_of("#@");
        const PendingInput* in =
            own.world().pending().find([](const PendingInput& p) { return p.kind == InputKind::Packet; });
        if (mark == std::string::npos || !in) return line;
        const std::string drop = formatCommand(DropInput{nameOf(*in)});
        return line.replace(mark, 1,
                            line[mark] == '#' ? std::to_string(in->sequence) : drop.substr(drop.find(' ') + 1));
    }

    Prng random;

private:
    static std::string opening(std::uint64_t seed, Draws draws) {
        if (draws == Draws::Everything) {
            std::string text = opening(seed, Draws::Usual);
            text.insert(
                text.find("start all"),
                "set maxServers 7\nset reconfigEnabled yes\nset superDigest \"super:D/InIHSb7yEEbrWz8b9l71RjZJU=\"\nset standaloneEnabled no\nset extendedTypesEnabled yes\n");
            return text + "C1 auth digest \"super:test\"\nC2 auth digest \"super:test\"\nrun 1s\n";
        }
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
                             partition(), "drop packet #"});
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

    std::uint64_t m_seed;
    Draws m_draws;
};

}  // namespace zab::tests
