// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/trace/trace.h"

#include "engine/core/base/check.h"

#include <algorithm>
#include <limits>
#include <ranges>
#include <string>

namespace zab {
namespace {

constexpr EventId kPlace = EventChunk::kSize - 1;   // of an event in its chunk
constexpr std::size_t kRecent = 12288;  // what a trace that does not keep its events still holds

// One multiplication per word, independent of each other, and one dependent step per event: append is the hottest call of all.
constexpr std::uint64_t fold(std::uint64_t word, std::uint64_t key) { return (word ^ (word >> 32) ^ key) * (key | 1); }

std::uint64_t fingerprint(const Event& e, SimTime time, EventId cause, std::uint64_t text) {
    const auto u = [](auto v) { return static_cast<std::uint64_t>(v); };
    const std::uint64_t kinds = u(e.kind) | (u(e.message) << 8) | (u(e.rule) << 16);
    const std::uint64_t actors = u(static_cast<std::uint32_t>(e.actor.value)) | (u(static_cast<std::uint32_t>(e.peer.value)) << 32);
    std::uint64_t h = fold(u(cause), 0x9e3779b97f4a7c15U) ^ (fold(u(time.us), 0xbf58476d1ce4e5b9U) >> 1);
    h += fold(kinds, 0x94d049bb133111ebU) ^ (fold(actors, 0xd6e8feb86659fd93U) >> 3);
    h ^= fold(u(e.args[0]), 0xa0761d6478bd642fU) + (fold(u(e.args[1]), 0xe7037ed1a0b428dbU) >> 5);
    h += fold(u(e.args[2]), 0x8ebc6af09c88c6e3U) ^ (fold(u(e.args[3]), 0x589965cc75374cc3U) >> 7);
    const auto rest = [h](std::uint64_t fifth, std::uint64_t sixth, std::uint64_t ofText) {
        return (h ^ (fold(fifth, 0x1d8e4e27c47d124fU) + (fold(sixth, 0xeb44accab455d165U) >> 9))) + fold(ofText, 0x2127599bf4325c37U);
    };
    return (u(e.args[4]) | u(e.args[5]) | text) == 0 ? rest(0, 0, 0) : rest(u(e.args[4]), u(e.args[5]), text);   // usually a constant
}

}  // namespace

Trace::Trace(bool keep, MyIds myIds) : m_keep(keep), m_most(keep ? std::numeric_limits<std::size_t>::max() / 2 : kRecent), m_myIds(std::move(myIds)) {}

[[gnu::noinline]] EventId Trace::append(const Event& e, SimTime time, EventId cause) {
    if (m_isMute) return kNoEvent;
    const EventId id = m_size++;
    m_digest.add(fingerprint(e, time, cause, e.text < 0 ? 0 : m_texts[static_cast<std::size_t>(e.text)].digest));
    if (static_cast<std::size_t>(id) < m_events.end() && comesAgain(e, id, time, cause)) [[unlikely]] return id;
    Event& stored = m_events.extend();
    stored = e;
    stored.id = id;
    stored.time = time;
    stored.cause = cause;
    if (isMoment(e.kind)) [[unlikely]] addMoment(stored);
    if ((id & kPlace) == kPlace && m_events.end() - m_events.first() > m_most + m_most / 8) m_events.keepNewest(m_most);
    return id;
}

// After going back: is this the event that was here before? If not, the run has taken another course, and the old one is dropped.
[[gnu::noinline]] bool Trace::comesAgain(const Event& event, EventId id, SimTime time, EventId cause) {
    Event e = event;
    e.id = id;
    e.time = time;
    e.cause = cause;
    if (at(id) == e) return true;
    m_events.truncate(static_cast<std::size_t>(id));
    return false;
}

std::int32_t Trace::addText(std::string_view text) {
    if (m_isMute) return -1;
    if (m_lastText >= 0 && this->text(m_lastText) == text) return m_lastText;   // several events tell of the same
    Digest d;
    d.add(text);
    std::uint64_t key = d.value();
    const std::int32_t* known = m_textIndex.find(key);
    for (; known && m_texts[static_cast<std::size_t>(*known)].text != text; known = m_textIndex.find(++key)) {}   // another text of the same digest
    if (known) return m_lastText = *known;
    const std::int32_t index = textCount();
    m_texts.push_back({std::string(text), d.value()});
    m_textIndex.insertOrAssign(key, index);
    return m_lastText = index;
}

const std::string& Trace::text(std::int32_t index) const {
    static const std::string none;
    return index < 0 || index >= textCount() ? none : m_texts[static_cast<std::size_t>(index)].text;
}

const Command* Trace::command(const Event& e) const {
    const auto* known = e.kind == EventKind::Command ? m_commands.find(e.text) : nullptr;
    return known ? known->get() : nullptr;
}

[[gnu::noinline]] void Trace::addMoment(const Event& e) {
    const std::size_t place = momentsBefore(e.id);
    if (place < m_moments.end() && m_moments[place] == e) return;   // it comes again
    m_moments.truncate(place);
    m_moments.push_back(e);
}

void Trace::forgetUndone(EventId first) {
    m_events.truncate(static_cast<std::size_t>(m_size));
    m_moments.truncate(momentsBefore(first));
    forgetDerived(first);
    if (m_beginning.event >= first) m_beginning = {};
    for (EventId id = std::max(first, firstKept()); id < m_size; ++id)
        if (isMoment(at(id).kind)) m_moments.push_back(at(id));
}

std::size_t Trace::momentsBefore(EventId id) const {
    std::size_t n = m_moments.end();
    if (n == 0 || m_moments[n - 1].id < id) return n;   // nearly always
    return m_moments.partitionPoint([id](const Event& e) { return e.id < id; });
}

const Event* Trace::find(EventId id) const {
    if (has(id)) return &at(id);
    const std::size_t place = momentsBefore(id);
    return id < m_size && place < m_moments.end() && m_moments[place].id == id ? &m_moments[place] : nullptr;
}

const Event* Trace::lastMoment(EventKind kind, EventId before) const {
    for (std::size_t i = momentsBefore(std::min(before, m_size)); i-- > 0;)
        if (m_moments[i].kind == kind) return &m_moments[i];
    return nullptr;
}

SimTime Trace::timeOfViolation(EventId decisive) const {
    if (has(decisive)) return at(decisive).time;
    const std::size_t next = momentsBefore(decisive);   // the violation, or another moment of the same step
    return next < m_moments.end() ? m_moments[next].time : SimTime{};
}

void Trace::moveTo(EventId size, Digest digest) {
    ZAB_CHECK(size >= 0);
    if (const auto at = static_cast<std::size_t>(size); at < m_events.first() || at > m_events.end()) m_events.beginAt(at);
    m_size = size;
    m_digest = digest;
}

std::vector<EventId> Trace::effects(EventId id, std::size_t most) const {
    std::vector<EventId> found;
    if (id < 0) return found;
    const auto take = [&](EventId at) {
        if (at > id && has(at) && found.size() < most) found.push_back(at);
    };
    for (EventId first = std::max(id, firstKept()) & ~kPlace; first < m_size && found.size() < most; first += kPlace + 1) {
        if (isFull(first)) {
            for (const std::uint16_t place : m_events.chunkOf(static_cast<std::size_t>(first)).causedBy(id)) take(first + place);
        } else {
            for (EventId at = std::max(first, firstKept()); at < m_size; ++at)
                if (this->at(at).cause == id) take(at);
        }
    }
    return found;
}

EventId Trace::lastOf(ActorId actor, EventId before) const {
    for (EventId end = std::min(before, m_size); end > firstKept();) {
        const EventId first = (end - 1) & ~kPlace;
        if (isFull(first) && first >= firstKept()) {
            const auto places = m_events.chunkOf(static_cast<std::size_t>(first)).ofActor(actor);
            const auto behind = std::ranges::lower_bound(places, end - first, {}, [](std::uint16_t place) { return EventId{place}; });
            if (behind != places.begin()) return first + *(behind - 1);
        } else {
            for (EventId at = end; at-- > std::max(first, firstKept());)
                if (this->at(at).actor == actor) return at;
        }
        end = first;
    }
    return kNoEvent;
}

const Event* Trace::newest(const Search& search, const std::function<bool(const Event&)>& fits) const {
    if (search.kinds.empty()) {
        for (EventId id = std::min(search.before, m_size); id-- > std::max(search.from, firstKept());)
            if ((search.actor == ActorId() || at(id).actor == search.actor) && (!fits || fits(at(id)))) return &at(id);
        return nullptr;
    }
    std::array<bool, static_cast<std::size_t>(EventKind::Count_)> isWanted{};
    for (const EventKind kind : search.kinds) isWanted[static_cast<std::size_t>(kind)] = true;
    const auto isIt = [&](const Event& e) {
        return isWanted[static_cast<std::size_t>(e.kind)] && (search.actor == ActorId() || e.actor == search.actor) && (!fits || fits(e));
    };
    EventId end = std::min(search.before, m_size);
    const EventId oldest = std::ranges::all_of(search.kinds, isMoment) ? end : std::max(search.from, firstKept());
    while (end > oldest) {
        const EventId start = (end - 1) & ~kPlace, first = std::max(start, oldest);
        const auto mayHave = [&](EventKind kind) { return m_events.chunkOf(static_cast<std::size_t>(start)).mayHave(kind, search.actor); };
        if (!isFull(start) || start < firstKept() || std::ranges::any_of(search.kinds, mayHave))
            for (EventId id = end; id-- > first;)
                if (isIt(at(id))) return &at(id);
        end = first;
    }
    for (std::size_t i = momentsBefore(end); i-- > 0 && m_moments[i].id >= search.from;)
        if (isIt(m_moments[i])) return &m_moments[i];
    return nullptr;
}

std::vector<EventId> Trace::causes(EventId id) const {
    std::vector<EventId> chain;
    while (has(id)) {
        chain.push_back(id);
        const EventId cause = at(id).cause;
        if (cause >= id) break;  // a cause is always older
        id = cause;
    }
    std::reverse(chain.begin(), chain.end());
    return chain;
}

}  // namespace zab
