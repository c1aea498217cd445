// SPDX-License-Identifier: GPL-3.0-or-later
// Collects the exit reasons, errors and warnings that the facts leave out, so that a summary can quote them.
#pragma once

#include "engine/real_ensemble/logs/log_line.h"
#include "engine/real_ensemble/logs/log_patterns.h"

#include <map>

namespace zab::real {

/// A record that may need quoting. Only the end of its stack trace decides that.
class SuspectRecord {
public:
    /// A quick test, because nearly every line fails it. ZooKeeper logs refused clients at INFO.
    static bool isWorthALook(const LogLine& line) { return line.isWarning || line.message.starts_with("Refusing "); }
    /// `match` is null if no pattern fits. Only a record that is attributed to a server leaves facts.
    void begin(const LogLine& line, std::int64_t number, const LogMatch* match, bool isAttributed);
    /// Also for an exception below a harmless record, which is where the JVM prints uncaught ones.
    void addException(std::string_view exception, std::string_view wholeLine, std::int64_t number, bool isAttributed);
    bool isOpen() const { return m_size > 0; }

private:
    friend class ErrorTally;

    enum class Verdict : std::uint8_t { Routine, DependsOnException, Unexplained, KnownTrouble };
    struct Part {
        std::string text, line;
        std::int64_t number = 0;
    };

    void addPart(std::string_view text, std::string_view line, std::int64_t number);

    std::array<Part, 3> m_parts;  ///< as in QuotedError; the strings are reused
    std::size_t m_size = 0;
    Verdict m_verdict = Verdict::Routine;
    QuotedError::Severity m_severity = QuotedError::Severity::Warning;
};

class ErrorTally {
public:
    /// For each severity, so that a flood of warnings cannot push out an exit reason.
    static constexpr std::size_t kMostQuotes = 100;

    /// Counts an open record if it needs quoting.
    void close(SuspectRecord& record, const std::string& file);
    /// Counts a line that belongs to no record if it is an exit reason.
    void addBareLine(std::string_view line, std::int64_t number, const std::string& file);
    UnexplainedErrors finish();

private:
    UnexplainedErrors m_errors;
    std::array<std::map<std::string, std::size_t>, 3> m_places;  ///< of the quotes, by severity and wording
    std::string m_wording;
};

}  // namespace zab::real
