// SPDX-License-Identifier: GPL-3.0-or-later
// The lines of a tutorial that are meant for a shell: zkServer.sh, and four-letter words through nc.
#pragma once

#include "engine/core/base/my_ids.h"

#include <optional>
#include <string>
#include <string_view>

namespace zab::zkcli {

struct ShellLine {
    enum class Kind : std::uint8_t { Usage, Start, Stop, Restart, Status, Word, Processes, Version };
    Kind kind = Kind::Usage;
    std::string text = {};      ///< the line without its prompt
    std::string argument = {};  ///< the four-letter word, or the zoo.cfg as it is written
    std::string filter = {};    ///< what follows "| grep"
    bool ignoresCase = false;
    /// What the line offers for its server: an id, or a client port. The most telling one is chosen.
    std::optional<std::int64_t> number = {};

    bool needsServer() const { return kind != Kind::Processes && kind != Kind::Version; }
};

constexpr int kFirstClientPort = 2181;

/// Returns nothing for any other line. O(length).
std::optional<ShellLine> parseShellLine(std::string_view line);
/// One of the first `servers`; 0 if the line does not say which.
ServerId serverOf(const ShellLine& line, const MyIds& ids, int servers);
/// The lines of a reply that pass the line's grep.
std::string filtered(const ShellLine& line, std::string_view reply);

}  // namespace zab::zkcli
