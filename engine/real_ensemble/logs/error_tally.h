// SPDX-License-Identifier: GPL-3.0-or-later
// Collects the exit reasons, errors and warnings that nothing explains, so that a summary can quote them.
#pragma once

#include "engine/real_ensemble/logs/open_record.h"

#include <map>

namespace zab::real {

class ErrorTally {
public:
    /// The limit applies per severity, so that a flood of warnings cannot push out an exit reason.
    static constexpr std::size_t kMostQuotes = 100;

    /// Whether a line that belongs to no record is the way in which a program or its host reports an exit.
    static bool isBareExitReason(std::string_view line);

    /// Counts a closed record if it needs quoting. An exit reason always does.
    void add(const OpenRecord& record, bool isExplained, const std::string& file);
    UnexplainedErrors finish();

private:
    UnexplainedErrors m_errors;
    std::array<std::map<std::string, std::size_t>, 3> m_places;  ///< of the quotes, by severity and wording
    std::string m_wording;
};

}  // namespace zab::real
