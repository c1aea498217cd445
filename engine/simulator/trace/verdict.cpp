// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/trace/verdict.h"

#include "engine/simulator/trace/call_record.h"
#include "engine/simulator/trace/read_record.h"
#include "engine/simulator/trace/trace.h"

namespace zab {
namespace {

std::size_t readsBefore(const auto& reads, EventId id) {
    return reads.partitionPoint([id](const auto& read) { return read->reply < id; });
}

}  // namespace

void Trace::markBeginning(const RunBeginning& beginning) {
    if (!newest({{EventKind::Say, EventKind::Ask}, {}, beginning.event})) m_beginning = beginning;
}

std::size_t Trace::verdictsBefore(EventId id) const {
    return m_verdicts.partitionPoint([id](const auto& verdict) { return verdict->event < id; });
}

void Trace::addVerdict(Verdict verdict) {
    const std::size_t place = verdictsBefore(verdict.event);
    if (place < m_verdicts.end() && *m_verdicts[place] == verdict) return;  // replayed after going back
    m_verdicts.truncate(place);
    m_verdicts.push_back(std::make_shared<const Verdict>(std::move(verdict)));
}

const Verdict* Trace::lastVerdict(EventId before) const {
    const std::size_t count = verdictsBefore(std::min(before, m_size));
    return count == 0 ? nullptr : m_verdicts[count - 1].get();
}

const Verdict* Trace::verdictAt(EventId id) const {
    const Verdict* verdict = lastVerdict(id + 1);
    return verdict && verdict->event == id ? verdict : nullptr;
}

std::size_t Trace::actionsBefore(EventId id) const {
    return m_actions.partitionPoint([id](const ActionMark& action) { return action.event < id; });
}

void Trace::addAction(const ActionMark& action) {
    if (actionsBefore(action.event) == m_actions.end()) m_actions.push_back(action);  // or else it is being replayed
}

CommandRole Trace::roleOf(EventId id) const {
    const std::size_t place = actionsBefore(id);
    return place < m_actions.end() && m_actions[place].event == id ? m_actions[place].role : CommandRole::None;
}

void Trace::addRead(ReadRecord read) {
    const std::size_t place = readsBefore(m_reads, read.reply);
    if (place < m_reads.end() && *m_reads[place] == read) return;  // replayed after going back
    m_reads.truncate(place);
    m_reads.push_back(std::make_shared<const ReadRecord>(std::move(read)));
    m_reads.keepNewest(m_reads.end() - readsBefore(m_reads, firstKept()));
}

const ReadRecord* Trace::readAt(EventId id) const {
    const std::size_t place = readsBefore(m_reads, id);
    return id < m_size && place < m_reads.end() && m_reads[place]->reply == id ? m_reads[place].get() : nullptr;
}

std::size_t Trace::callsBefore(EventId id) const {
    const std::size_t end = m_calls.end();
    if (end == m_calls.first() || m_calls[end - 1]->event < id) return end;  // This is the case while a run grows.
    return m_calls.partitionPoint([id](const auto& record) { return record->event < id; });
}

void Trace::addCall(CallRecord record) {
    const std::size_t place = callsBefore(record.event);
    if (place < m_calls.end() && m_calls[place]->event == record.event) return;  // It is replayed after going back.
    m_calls.truncate(place);
    m_calls.push_back(std::make_shared<const CallRecord>(std::move(record)));
    if (m_calls[m_calls.first()]->event < firstKept()) m_calls.keepNewest(m_calls.end() - callsBefore(firstKept()));
}

void Trace::forgetDerived(EventId first) {
    m_calls.truncate(callsBefore(first));
    m_reads.truncate(readsBefore(m_reads, first));
    m_verdicts.truncate(verdictsBefore(first));
    m_actions.truncate(actionsBefore(first));
    m_keyMoments.truncate(keyMomentsBefore(first));
}

std::size_t Trace::keyMomentsBefore(EventId id) const {
    return m_keyMoments.partitionPoint([id](EventId marked) { return marked < id; });
}

void Trace::markKeyMoment(EventId id) {
    if (keyMomentsBefore(id) == m_keyMoments.end()) m_keyMoments.push_back(id);  // or else it is being replayed
}

bool Trace::isKeyMoment(EventId id) const {
    const std::size_t place = keyMomentsBefore(id);
    return place < m_keyMoments.end() && m_keyMoments[place] == id;
}

}  // namespace zab
