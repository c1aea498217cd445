// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the texts of facts in one buffer, and makes whole facts of them.
#include "engine/real_ensemble/logs/fact_drafts.h"

#include "engine/real_ensemble/logs/log_piece.h"

#include <cstring>
#include <utility>

namespace zab::real {

const FactDraft& FactDrafts::add(const FactValues& fact, const FactTexts& texts) {
    const std::size_t start = m_buffer.size();
    appendQuotable(m_buffer, texts.line.text);
    const std::size_t lineSize = m_buffer.size() - start;
    if (texts.before.number != 0) appendQuotable(m_buffer, texts.before.text);
    const std::size_t beforeSize = m_buffer.size() - start - lineSize;
    const std::string_view servers(reinterpret_cast<const char*>(texts.servers.data()), texts.servers.size_bytes());
    for (const std::string_view part : {texts.thread, servers, texts.text})
        if (!part.empty()) m_buffer.append(part);
    // Texts are cut after about kLongestQuote bytes, and a list has at most 255 servers.
    const auto narrow = [](std::size_t size) { return static_cast<std::uint16_t>(size); };
    m_drafts.push_back({fact, texts.line.number, texts.before.number, start, narrow(lineSize), narrow(beforeSize),
                        narrow(texts.thread.size()), narrow(servers.size()), narrow(texts.text.size())});
    return m_drafts.back();
}

std::size_t FactDrafts::extendLastText(std::string_view text) {
    FactDraft& draft = m_drafts.back();
    const std::size_t end = m_buffer.size();
    if (draft.textSize > 0) m_buffer.append(": ");
    appendQuotable(m_buffer, text);
    draft.textSize += static_cast<std::uint16_t>(m_buffer.size() - end);
    return m_buffer.size() - end;
}

std::string_view FactDrafts::lineOf(const FactDraft& draft) const { return {&m_buffer[draft.start], draft.lineSize}; }

std::string_view FactDrafts::threadOf(const FactDraft& draft) const {
    return {&m_buffer[draft.start + draft.lineSize + draft.beforeSize], draft.threadSize};
}

std::string_view FactDrafts::textOf(const FactDraft& draft) const {
    return {&m_buffer[draft.start + draft.size() - draft.textSize], draft.textSize};
}

void FactDrafts::cutTo(std::size_t drafts, std::size_t bytes) {
    m_drafts.resize(drafts);
    m_buffer.resize(bytes);
    // The budget ignores spare capacity, so a large excess is freed. A smaller one stays for reuse.
    constexpr std::size_t kMostSlack = 5;
    if (m_drafts.capacity() > kMostSlack * drafts) m_drafts.shrink_to_fit();
    if (m_buffer.capacity() > kMostSlack * bytes) m_buffer.shrink_to_fit();
}

std::vector<LogFact> FactDrafts::finish(const std::string& file) {
    std::vector<LogFact> facts;
    facts.reserve(m_drafts.size());
    LineRef reason;
    for (const FactDraft& draft : m_drafts) {
        const char* next = &m_buffer[draft.start];
        const auto take = [&](std::size_t size) { return std::string(std::exchange(next, next + size), size); };
        const auto takeQuote = [&](std::int64_t number, std::size_t size) {
            return std::make_shared<SourceLine>(SourceLine{file, number, take(size)});
        };
        LogFact& fact = facts.emplace_back(LogFact{draft.fact});
        fact.line = takeQuote(draft.lineNumber, draft.lineSize);
        if (draft.beforeNumber != 0) fact.before = takeQuote(draft.beforeNumber, draft.beforeSize);
        fact.thread = take(draft.threadSize);
        fact.servers.resize(draft.serversSize / sizeof(MyId));
        for (MyId& id : fact.servers) std::memcpy(&id, std::exchange(next, next + sizeof id), sizeof id);
        fact.text = take(draft.textSize);
        // One line may be the reason for several losses, and evidence tells its lines apart by their addresses.
        if (fact.kind != FactKind::LostLearner || !fact.before) continue;
        if (reason && reason->number == fact.before->number) fact.before = reason;
        reason = fact.before;
    }
    cutTo(0, 0);
    return facts;
}

}  // namespace zab::real
