// SPDX-License-Identifier: GPL-3.0-or-later
// A log record that may show a problem. The record stays open until its stack trace ends, since any line may matter.
#pragma once

#include "engine/real_ensemble/logs/log_line.h"
#include "engine/real_ensemble/logs/log_patterns.h"
#include "engine/real_ensemble/logs/record_signs.h"

namespace zab::real {

class OpenRecord {
public:
    using Source = RecordSigns::Source;
    struct Part {
        std::string text, line;
        std::int64_t number = 0;
    };

    /// A quick test for a server's record, because nearly every line fails it.
    static bool isWorthALook(const LogLine& line) {
        return line.isWarning || !line.hasLevel || RecordSigns::beginsWithSign(line.message);
    }

    /// Starts a record at `line`, whose type need not be LogLine::Type::Record. `match` is null if no pattern fits.
    void begin(const LogLine& line, std::int64_t number, Source source, const LogMatch* match = nullptr);
    void addException(std::string_view exception, std::string_view wholeLine, std::int64_t number);
    void addFrame(std::string_view frame);
    /// The record's parts stay readable until the next begin().
    RecordSigns::Reading close();

    [[nodiscard]] bool isOpen() const { return m_isOpen; }
    [[nodiscard]] bool isTelling() const { return m_signs.isTelling(); }
    /// Whether this is the head of another stack trace.
    [[nodiscard]] bool isEndedBy(std::string_view exception) const;
    /// The message, its exception, and the exception's root cause.
    [[nodiscard]] std::span<const Part> parts() const { return std::span(m_parts).first(m_size); }
    [[nodiscard]] std::vector<std::string> quotes() const;
    [[nodiscard]] Evidence evidence(const std::string& file) const;

    Source source = Source::Bare;
    QuotedError::Severity severity = QuotedError::Severity::Warning;
    bool isWarning = false;        ///< the level is WARN or worse, or the record has an exception
    bool isFact = false;           ///< a pattern accounts for its message
    bool isOnlyException = false;  ///< the record starts with an exception instead of a message
    MyId id = kNoServer;           ///< set if the line names its server

private:
    void addPart(std::string_view text, std::string_view line, std::int64_t number);

    RecordSigns m_signs;
    std::array<Part, 3> m_parts;  ///< the strings are reused
    std::size_t m_size = 0;
    int m_frames = 0, m_scannedFrames = 0;
    bool m_isOpen = false, m_hasLevel = false;
};

}  // namespace zab::real
