// SPDX-License-Identifier: GPL-3.0-or-later
// The facts of a piece while the input is being read. In a huge input most of them will be dropped, so a draft owns no
// memory: its texts wait in one buffer, and only the drafts that are left at the end become Facts.
#pragma once

#include "engine/real_ensemble/logs/log_facts.h"

#include <algorithm>
#include <cstring>
#include <span>
#include <string_view>

namespace zab::real {

/// A line as it was read. Number 0 stands for none.
struct NumberedLine {
    std::int64_t number = 0;
    std::string_view text = {};
};

/// What a LogFact has beyond its values. `text` and `thread` must be quotable already.
struct FactTexts {
    NumberedLine line, before = {};
    std::string_view text = {}, thread = {};
    std::span<const MyId> servers = {};
};

struct FactDraft {
    FactValues fact;
    std::int64_t lineNumber = 0, beforeNumber = 0;
    std::size_t start = 0;  ///< in the buffer, where its parts follow each other in the order below
    std::uint16_t lineSize = 0, beforeSize = 0, threadSize = 0, serversSize = 0, textSize = 0;

    std::size_t size() const { return std::size_t{lineSize} + beforeSize + threadSize + serversSize + textSize; }
};

class FactDrafts {
public:
    const FactDraft& add(const FactValues& fact, const FactTexts& texts);
    /// Adds to the text of the last draft, behind a colon if it has one already. Returns how many bytes that took.
    std::size_t extendLastText(std::string_view text);

    std::span<const FactDraft> all() const { return m_drafts; }
    std::span<FactDraft> all() { return m_drafts; }
    std::span<FactDraft> last(std::size_t most) { return all().last(std::min(most, m_drafts.size())); }
    std::string_view lineOf(const FactDraft& draft) const;
    std::string_view threadOf(const FactDraft& draft) const;
    std::string_view textOf(const FactDraft& draft) const;

    /// Returns how many were dropped.
    template <typename Predicate>
    std::size_t dropIf(Predicate goes) {
        std::size_t kept = 0, end = 0;
        for (const FactDraft& draft : m_drafts) {
            if (goes(draft)) continue;
            const std::size_t size = draft.size();
            if (draft.start != end) std::memmove(&m_buffer[end], &m_buffer[draft.start], size);
            m_drafts[kept] = draft;
            m_drafts[kept++].start = end;
            end += size;
        }
        const std::size_t dropped = m_drafts.size() - kept;
        cutTo(kept, end);
        return dropped;
    }

    /// Turns all drafts into facts, and leaves this object empty.
    std::vector<LogFact> finish(const std::string& file);

private:
    void cutTo(std::size_t drafts, std::size_t bytes);

    std::vector<FactDraft> m_drafts;
    std::string m_buffer;
};

}  // namespace zab::real
