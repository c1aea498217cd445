// SPDX-License-Identifier: GPL-3.0-or-later
// Scripts in which three clients call at random, among slow links, lost replies, expiries and failovers.
#pragma once

#include "engine/core/base/prng.h"

#include <array>
#include <string>

namespace zab::tests {

class RandomCalls {
public:
    explicit RandomCalls(std::uint64_t seed, bool hasReads = true) : m_random(seed), m_hasReads(hasReads) {}

    /// Some lines may be refused, such as a call of a client that has crashed.
    std::string script(int calls) {
        std::string text = "servers 3\nseed " + number(1000) + "\nstart all\nrun 1s\n";
        text += "C1 connect S3\nC2 connect S1\nC3 connect S2\nrun 100ms\n";
        if (m_random.below(4) > 0)
            text +=
                "C1 create /a \"0\"\nC1 create /d\nC3 create /d/e ephemeral\nrun 100ms\n"
                "say \"This is the starting state.\"\n";
        if (m_random.below(16) > 0) text += "link S1-S3 latency " + pick<3>({"150ms", "400ms", "900ms"}) + "\n";
        for (int i = 0; i < calls; ++i) {
            if (m_random.below(9) == 0) text += fault() + "\n";
            const bool reads = m_hasReads && m_random.below(6) < (i % 4 == 0 ? 1 : 4);
            text += (reads ? pick<4>({"C2 ", "C2 ", "C2 ", "C3 "}) + read()
                           : pick<8>({"C1 ", "C1 ", "C1 ", "C1 ", "C1 ", "C2 ", "C3 ", "C3 "}) + write());
            text += "\nrun " + pick<7>({"0s", "3ms", "30ms", "30ms", "30ms", "30ms", "200ms"}) + "\n";
        }
        return text + "run " + pick<3>({"10ms", "1s", "5s"}) + "\n";
    }

private:
    template <std::size_t Count>
    std::string pick(const std::array<const char*, Count>& choices) {
        return choices.at(static_cast<std::size_t>(m_random.below(Count)));
    }
    std::string number(int below) { return std::to_string(m_random.below(below)); }

    std::string read() {
        return pick<11>({"get /a", "get /a", "get /a", "get /a watch", "exists /a", "exists /d/e", "children /d",
                         "children /d", "children /", "sync /a", "multiread get /a | children /d"});
    }
    std::string write() {
        const std::string value = " \"" + number(4) + "\"";
        switch (m_random.below(9)) {
            case 0: return "set /a" + value + " version " + number(3);
            case 1: return pick<3>({"create /a", "create /d/e", "create /d"}) + value;
            case 2: return "create /d/n-" + pick<2>({" sequential", " ephemeral sequential"});
            case 3:
                return pick<5>(
                    {"delete /a", "delete /a version 1", "delete /d/e", "delete /d", "delete /d/n-0000000001"});
            case 4: return "multi create /d/m | check /a version " + number(2) + " | set /a" + value;
            default: return "set /a" + value;
        }
    }
    std::string fault() {
        switch (m_random.below(9)) {
            case 0: return "on C1 setData lose reply";
            case 1: return "on C1 setData lose request";
            case 2: return "expire C3";
            case 3: return "on C1 setData crash leader after commit";
            case 4: return "crash S3\nrun 3s\nstart S3\nrun " + pick<2>({"10ms", "3s"});
            case 5: return "partition S3 | S1 S2\nrun " + pick<2>({"10ms", "10500ms"});
            case 6: return pick<3>({"C3 close", "C3 crash", "C3 connect"});
            case 7: return "on C1 setData fail with BADVERSION";
            default: return "heal all";
        }
    }

    Prng m_random;
    bool m_hasReads;
};

}  // namespace zab::tests
