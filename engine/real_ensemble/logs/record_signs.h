// SPDX-License-Identifier: GPL-3.0-or-later
// Which phrases of the table of known problems a log record has, and which row they fit.
#pragma once

#include "engine/real_ensemble/problems/known_problem.h"

#include <bitset>

namespace zab::real {

class RecordSigns {
public:
    /// What the layout says about the writer. It outweighs the phrases.
    enum class Source : std::uint8_t { Server, OtherLog, Bare };

    /// A quick test for messages that are neither warnings nor errors.
    static bool beginsWithSign(std::string_view message);

    void clear();
    void scan(std::string_view text);
    /// Whether a phrase was found that some row asks for, and not only one of a context.
    [[nodiscard]] bool isTelling() const { return !m_rows.empty(); }
    [[nodiscard]] bool empty() const { return m_seen.none(); }
    [[nodiscard]] std::size_t size() const { return m_seen.count(); }

    struct Reading {
        const KnownProblem* problem = nullptr;
        bool isServers = false, isClients = false;
    };
    Reading read(Source source, bool isOnlyInfo);

private:
    friend class SignIndex;
    static constexpr std::size_t kMostSigns = 1280;

    struct Scanned {
        std::string text;
        std::vector<std::uint16_t> signs;
    };

    const Scanned& scanned(std::string_view text);

    std::vector<Scanned> m_recent;  ///< by the hash of the text, because errors repeat, and their frames even more
    std::bitset<kMostSigns> m_seen;
    /// The last result is cached, because consecutive records in a flood have the same signs.
    struct {
        std::bitset<kMostSigns> seen;
        bool isOnlyInfo = false;
        Reading reading;
    } m_lastRead;
    std::vector<std::uint16_t> m_rows;  ///< whose first group has a phrase that was seen
};

}  // namespace zab::real
