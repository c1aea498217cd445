// SPDX-License-Identifier: GPL-3.0-or-later
// Facts as text, so that two readings can be compared.
#pragma once

#include "engine/real_ensemble/logs/log_facts.h"

#include <sstream>

namespace zab::tests {

/// What the fact says, without its place in the log.
inline std::string textOfFact(const real::LogFact& fact) {
    std::ostringstream out;
    out << fact.stamp << " kind " << static_cast<int>(fact.kind) << ' ' << stateName(fact.state) << ' '
        << stateName(fact.myState) << ' ' << phaseName(fact.phase) << ' ' << syncName(fact.sync) << " peer "
        << fact.peer << " candidate " << fact.candidate << " number " << fact.number << " times " << fact.repeats
        << std::hex << " zxid " << fact.zxid.value_or(Zxid{-1}).value << " had " << fact.had.value_or(Zxid{-1}).value
        << " epoch " << fact.epoch << " round " << fact.round << " session " << fact.session.value << ' ' << fact.text;
    for (const real::MyId id : fact.servers) out << ' ' << id;
    return out.str();
}

inline std::string textOfFacts(const real::LogFacts& facts) {
    std::string text;
    for (const real::ServerLog& server : facts.servers) {
        text += "server " + std::to_string(server.id) + "\n";
        for (const real::LogFact& fact : server.facts) text += textOfFact(fact) + "\n";
    }
    return text;
}

}  // namespace zab::tests
