// SPDX-License-Identifier: GPL-3.0-or-later
// What is told of a range of a run: one list, for the exports and for the terminal.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/trace/trace.h"

#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

namespace zab {

struct KeyMoment {
    /// The values rank the moments, from the least to the most important.
    enum class Weight : std::uint8_t {
        Gap = 0,         ///< it stands for moments that are not told
        Detail = 1,      ///< a step of the servers, as StepTracker marks them
        Call = 2,        ///< what a client does or learns
        Error = 3,       ///< the error that a client is told, or its expired session
        UserAction = 4,  ///< any other command
        Outcome = 5,     ///< a new or lost leader, a new list, a server that ends by itself, a violation
    };
    std::vector<EventId> events;  ///< one, or actions of one instant; of a gap its last event
    Weight weight = Weight::Detail;
    AnswerView answer = {};               ///< of a read, if somebody has looked it up: the trace holds no data
    std::size_t leftOut = 0, errors = 0;  ///< of a gap; none left out: the trace has forgotten how many
};

/// The commanded calls that have no answer yet. It is carried from range to range of one run.
struct OpenCalls {
    EventId before = 0;                                     ///< all events before this one have been seen
    std::set<std::pair<std::int32_t, std::int64_t>> calls;  ///< client and xid
};

/// What a registry has answered, whether that was true, and whether an instance was reached. Of a lookup that repeats
/// itself, only what has changed.
class LookupNews {
public:
    bool isNews(const Event& e, const Trace& trace);

private:
    using Asker = std::tuple<std::int32_t, std::int64_t, std::int32_t>;  ///< client, registry, path
    struct Told {
        std::pair<RuleId, std::int32_t> answer = {RuleId{}, -1};
        std::optional<RuleId> verdict = {};
        std::optional<bool> hasFound = {};
    };
    std::map<std::pair<std::int32_t, std::int64_t>, Asker> m_askers;  ///< by client and lookup; the newest ones
    std::map<Asker, Told> m_told;
};

/// It is shown the events of a run in order, and says which are key moments. Its memory does not grow with the run.
class KeyMomentFinder {
public:
    KeyMomentFinder(const Trace& trace, OpenCalls& open) : m_trace(trace), m_open(open) {}

    /// None if the event is no key moment.
    std::optional<KeyMoment::Weight> weigh(const Event& e);
    /// For an event before the range. True of a commanded call, and of its answer.
    bool followCalls(const Event& e);

private:
    /// Of an action, of what a client is told, and of an outcome.
    std::optional<KeyMoment::Weight> weighTurn(const Event& e);
    bool isOutcome(const Event& e);

    const Trace& m_trace;
    OpenCalls& m_open;
    LookupNews m_lookups;
    Zxid m_list;  ///< the version that came into force last
};

/// From event `first` on, in order: every command, every answer to a commanded call, and the steps between them.
/// O(events that `open` has not seen).
std::vector<KeyMoment> keyMomentsOf(const Trace& trace, EventId first, OpenCalls& open);

/// Of more than `most`, the first and the last quarter of `most` stay, and between them the weightiest kinds, each
/// whole or not at all. A gap stands for all others.
std::vector<KeyMoment> shortened(std::vector<KeyMoment> moments, std::size_t most);

/// Those `most` of `places` that deserve a picture, in order. Of the lightest weight that has any, they are spread
/// evenly.
std::vector<std::size_t> weightiest(const std::vector<KeyMoment>& moments, std::vector<std::size_t> places,
                                    std::size_t most);

}  // namespace zab
