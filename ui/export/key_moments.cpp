// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/export/key_moments.h"

#include "engine/lab/milestone.h"
#include "ui/text/milestone_words.h"

#include <algorithm>
#include <set>

namespace zab {
namespace {

using Weight = KeyMoment::Weight;

/// Not a request of a recipe's, whose errors are a part of its way.
bool isCommandedCall(const Trace& trace, EventId id) {
    const Event* cause = trace.has(id) && trace.at(id).kind == EventKind::ClientRequest ? trace.find(trace.at(id).cause) : nullptr;
    return cause && (cause->kind == EventKind::Command || cause->kind == EventKind::ClientThawed);
}

class KeyMomentFinder {
public:
    explicit KeyMomentFinder(const Trace& trace) : m_trace(trace) {}

    void noteCall(const Event& e) {
        if (isCommandedCall(m_trace, e.id)) m_calls.emplace(e.actor.value, e.args[1]);
    }
    void see(const Event& e) {
        using enum EventKind;
        noteCall(e);
        const bool isAnswer = e.kind == ClientReply && m_calls.erase({e.actor.value, e.args[1]}) > 0, fails = e.kind == ClientReply && e.args[3] != 0;
        if (e.kind == Command) addCommand(e);
        else if (e.kind == LeaderEstablished || e.kind == QuorumLost || e.kind == SessionExpired || e.kind == Violation) addOutcome(e);
        else if ((isAnswer && fails) || (m_trace.has(e.id) && isMilestone(m_trace, e.id))) found.push_back({{e.id}, fails ? Weight::FailedCall : Weight::Detail});
    }

    std::vector<KeyMoment> found;

private:
    void addCommand(const Event& e) {
        const Weight weight = isCommandedCall(m_trace, e.id + 1) ? Weight::Call : Weight::Deed;
        const bool goesOn = weight == Weight::Deed && !found.empty() && found.back().weight == weight && m_trace.find(found.back().events.back())->time == e.time;
        if (goesOn) found.back().events.push_back(e.id);
        else found.push_back({{e.id}, weight});
    }
    /// The last two deeds before it weigh as much: what has broken the ensemble, and what has mended it.
    void addOutcome(const Event& e) {
        int wanted = 2;
        for (auto m = found.rbegin(); m != found.rend() && m->weight != Weight::Outcome && wanted > 0; ++m)
            if (m->weight == Weight::Deed) m->weight = Weight::Outcome, --wanted;
        found.push_back({{e.id}, Weight::Outcome});
    }

    const Trace& m_trace;
    std::set<std::pair<std::int32_t, std::int64_t>> m_calls;  ///< client and xid
};

}  // namespace

std::vector<KeyMoment> keyMomentsOf(const Trace& trace, EventId first) {
    constexpr EventId kOldestCall = 20'000;  // events before the passage in which one of its replies may have been asked for
    KeyMomentFinder finder(trace);
    for (std::size_t i = trace.moments().first(); i < trace.moments().end() && trace.moments()[i].id < trace.firstKept(); ++i)
        if (trace.moments()[i].id >= first) finder.see(trace.moments()[i]);
    for (EventId id = std::max(first - kOldestCall, trace.firstKept()); id < trace.size(); ++id) {
        if (id < first) finder.noteCall(trace.at(id));
        else finder.see(trace.at(id));
    }
    return std::move(finder.found);
}

void thin(std::vector<KeyMoment>& moments, std::size_t most) {
    while (moments.size() > most) {
        const Weight lightest = std::ranges::min_element(moments, {}, &KeyMoment::weight)->weight;
        const auto there = static_cast<std::size_t>(std::ranges::count(moments, lightest, &KeyMoment::weight));
        const std::size_t staying = lightest == Weight::Call ? 0 : there - std::min(there, moments.size() - most);
        const auto stays = [&](std::size_t i) { return lightest == Weight::Detail ? (i + 1) * staying / there > i * staying / there : i < staying / 2 || i >= there - (staying + 1) / 2; };
        std::vector<KeyMoment> kept;
        std::size_t seen = 0;
        for (KeyMoment& moment : moments)
            if (moment.weight != lightest || stays(seen++)) kept.push_back(std::move(moment));
        moments = std::move(kept);
    }
}

QString sentenceOf(const KeyMoment& moment, const Trace& trace) {
    return moment.events.size() > 1 ? deedSentences(moment.events, trace) : milestoneSentence(*trace.find(moment.events.front()), trace);
}

}  // namespace zab
