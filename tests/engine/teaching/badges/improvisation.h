// SPDX-License-Identifier: GPL-3.0-or-later
// What a lecturer might do to an ensemble, drawn from one seed, as lines of the .lab language. Some lines make no sense
// when their turn comes.
#pragma once

#include "engine/core/base/prng.h"
#include "engine/core/base/types.h"
#include "engine/zookeeper/zab/variants.h"

#include <initializer_list>
#include <string>
#include <string_view>

namespace zab::tests {

class Improvisation {
public:
    explicit Improvisation(std::uint64_t seed) : Improvisation(seed, 3 + static_cast<int>(seed % 3)) {}
    Improvisation(std::uint64_t seed, int servers) : m_random(seed), m_seed(seed), m_servers(servers) {}

    /// The set-up, and a beginning that cannot fail.
    std::string opening() {
        std::string text =
            "servers " + std::to_string(m_servers) + "\nseed " + std::to_string(m_seed) + "\nsession-timeout 6s\n";
        if (m_servers > 3) text += pick({"", "", "", "observers S1\n"});
        text += pick({"", "sync-limit 2\n"});
        if (m_seed % 7 == 0)
            text += "without " +
                    std::string(sealInfo(static_cast<Seal>(m_random.below(static_cast<int>(Seal::Count_)))).id) + "\n";
        if (m_seed % 10 == 9) text += "eureka\nset eurekaFetch 2s\nset eurekaCache 2s\n";
        text += pick(
            {"start all\nrun 1s\nC1 connect S?\nC2 connect S?\nC3 at S2\nC3 connect S2\nC1 create /a\nrun 1s\nC2 get /a watch\n"});
        if (m_seed % 10 == 9) return text + "C1 provide /s \"a:80\"\nC3 lookup /s every 2s\nrun 6s\n";
        return text + pick({"", "C1 lock /l\nC2 lock /l\nrun 1s\n"});
    }

    /// S! stands for that server.
    std::string act(ServerId leader) {
        m_leader = leader;
        switch (m_random.below(10)) {
            case 0:
                return pick({"crash S?", "crash S!", "crash S! keep", "freeze S?", "freeze S!", "force timeout S?"});
            case 1: return pick({"cut S?", "cut S!", "cut S!", "cut S?-S?", "cut S?-S!", "cut S?-S? one-way"});
            case 2:
                return pick({"fsync S? 1s", "fsync S! 1s", "fsync all 5ms", "link S?-S! latency 300ms",
                             "link S?-S? loss 20%", "C? callback 3s"});
            case 3:
                return pick({"C? crash", "freeze C?", "thaw C?", "cut C?", "cut C?-S?", "C? connect S?",
                             "C? connect S?", "C? close"});
            case 4:
            case 5: return pick({"start all", "start all", "heal all", "heal all", "thaw S?", "thaw S?"});
            case 6:
                if (m_seed % 4 == 0)
                    return pick({"fill S?", "free S?", "fsync S? lies", "fsync all lies", "wipe S?", "wipe S? dataDir",
                                 "crash S?", "zoo.cfg S3 voters S2 S3"});
                [[fallthrough]];
            default:
                return pick({"C? set /a \"x\"", "C? set /a \"y\" async", "C? create /e ephemeral",
                             "C? create /n sequential", "C? get /a watch", "C? lock /l"});
        }
    }

    /// Within a write, within an election, or beyond all timeouts.
    SimTime pause() {
        constexpr std::int64_t kLongestMs[] = {10, 10, 400, 400, 2000, 12000};
        return msec(m_random.below(kLongestMs[m_random.below(6)]));
    }

private:
    std::string pick(std::initializer_list<std::string_view> lines) {
        std::string line(lines.begin()[m_random.below(static_cast<std::int64_t>(lines.size()))]);
        for (std::size_t i = 1; i < line.size(); ++i) {
            if (line[i] == '!') line.replace(i, 1, m_leader ? std::to_string(m_leader.value) : "?");
            if (line[i] == '?')
                line.replace(i, 1, std::to_string(1 + m_random.below(line[i - 1] == 'S' ? m_servers : 3)));
        }
        return line;
    }

    Prng m_random;
    std::uint64_t m_seed;
    int m_servers;
    ServerId m_leader;
};

}  // namespace zab::tests
