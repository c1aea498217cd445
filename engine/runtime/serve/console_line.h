// SPDX-License-Identifier: GPL-3.0-or-later
// The short commands that "zab serve" reads from standard input, translated to commands of the .lab language.
#pragma once

#include "engine/core/base/phrase.h"
#include "engine/simulator/world/command.h"

#include <QString>

#include <cstdint>
#include <vector>

namespace zab {

class Serving;

struct ConsoleLine {
    enum class Kind : std::uint8_t {
        Commands,
        Quit,
        Help,
        Status,
        Clients,
        Wait,        ///< the rest of `text` is not read yet
        NoLeader,    ///< it names the leader, and there is none
        NoCommand,   ///< it does not start like a command
        ScriptOnly,  ///< run, pass, expect and the like
        Invalid,     ///< see `error`
    };
    Kind kind = Kind::Commands;
    QString text;                   ///< the line with server names written out: "crash S2"
    std::vector<Command> commands;  ///< may be empty, as for "start all" while all servers are running
    Phrase error;
};

/// "crash 2" is "crash S2", and so is "crash leader" while S2 leads. "heal" is "heal all". "restart 2" crashes S2 if
/// it is running, then starts it. "crash all", "start all", "freeze all" and "thaw all" skip the servers that are
/// already in that state. `typed` is trimmed. Executes nothing.
ConsoleLine readConsoleLine(const QString& typed, const Serving& serving);

}  // namespace zab
