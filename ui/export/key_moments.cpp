// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/export/key_moments.h"

#include "engine/lab/milestone.h"
#include "engine/zab/rules.h"
#include "ui/text/command_words.h"
#include "ui/text/milestone_words.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace zab {
namespace {

using Weight = KeyMoment::Weight;

/// Not a request of a recipe's, whose errors are a part of its way, nor one of a load.
bool isCommandedCall(const Trace& trace, const Event& e) {
    if (e.kind != EventKind::ClientRequest) return false;
    if (isRealClient(e.actor.client())) return e.args[1] >= 0;
    const Event* cause = trace.find(e.cause);
    return cause && (cause->kind == EventKind::ClientThawed ||
                     (cause->kind == EventKind::Command && doerOf(trace.text(cause->text)) == Doer::Caller));
}

bool isRefusal(const Event& e) {
    using enum RuleId;
    return e.kind == EventKind::SessionExpired || e.rule == ClientAuthFails || e.rule == AuthRefused ||
           e.rule == FencingRejects || e.rule == RecipeHoldsNothing;
}

/// The window rests at the first of these and shows the others. A reader would take the first for the only one.
bool isNewsForEachClient(const Event& e) {
    using enum EventKind;
    constexpr std::array kKinds{ClientConnected, ClientDisconnected, ClientSessionExpired, ClientWatchEvent,
                                RecipeWaits,     RecipeAcquired,     RecipeUnsure,         RecipeLost,
                                RecipeLearned,   ResourceAnswered};
    // What a recipe decides is told unless it is known to be routine: so no end of one passes in silence.
    constexpr std::array kRoutine{RuleId::LockReadsAgain, RuleId::RecipeReadsAgain, RuleId::RecipeMakesContainers,
                                  RuleId::RecipeMakesParents, RuleId::CacheReadsZnode};
    const bool isDecision = (e.kind == Decided || e.kind == Ignored) && e.rule != RuleId::None &&
                            ruleInfo(e.rule).group == RuleGroup::Recipes;
    return isDecision ? std::ranges::count(kRoutine, e.rule) == 0 : std::ranges::count(kKinds, e.kind) > 0;
}

/// What a registry has answered, whether that was true, and whether an instance was reached. Of a lookup that repeats
/// itself, only what has changed.
class LookupNews {
public:
    bool isNews(const Event& e, const Trace& trace) {
        using enum EventKind;
        if (e.kind != LookupStarted && e.kind != LookupAnswered && e.kind != LookupRefused && e.kind != LookupJudged &&
            e.kind != LookupDone)
            return false;
        if (e.kind == LookupStarted) {
            const Asker asker = m_askers[{e.actor.value, e.args[0]}] = {e.actor.value, e.args[1], e.text};
            if (const Event* cause = trace.find(e.cause);
                cause && (cause->kind == Command || cause->kind == ClientThawed))
                m_told.erase(asker);
            return false;
        }
        const auto asker = m_askers.find({e.actor.value, e.args[0]});
        if (asker == m_askers.end()) return true;  // it has begun before the passage
        Told& told = m_told[asker->second];
        if (e.kind == LookupDone) return std::exchange(told.found, e.args[2]) != e.args[2];
        if (e.kind == LookupJudged) return std::exchange(told.verdict, e.rule) != e.rule;
        const std::pair answer(e.rule, e.text);
        if (told.answer == answer) return false;
        told = {answer};
        return true;
    }

private:
    using Asker = std::tuple<std::int32_t, std::int64_t, std::int32_t>;  ///< client, registry, path
    struct Told {
        std::pair<RuleId, std::int32_t> answer = {RuleId::None, -1};
        RuleId verdict = RuleId::LookupFresh;
        std::int64_t found = -1;
    };
    std::map<std::pair<std::int32_t, std::int64_t>, Asker> m_askers;  ///< by client and lookup
    std::map<Asker, Told> m_told;
};

class KeyMomentFinder {
public:
    KeyMomentFinder(const Trace& trace, OpenCalls& open) : m_trace(trace), m_open(open) {}

    /// True of a commanded call, and of its answer.
    bool followCalls(const Event& e) {
        if (e.kind == EventKind::ClientReply) return m_open.calls.erase({e.actor.value, e.args[1]}) > 0;
        if (!isCommandedCall(m_trace, e)) return false;
        m_open.calls.emplace(e.actor.value, e.args[1]);
        return true;
    }

    void see(const Event& e) {
        const bool isOfCall = followCalls(e);
        if (isOfCall && e.kind == EventKind::ClientReply) add(e, e.args[3] != 0 ? Weight::Error : Weight::Call);
        else if ((isOfCall && isRealClient(e.actor.client())) || m_lookups.isNews(e, m_trace))
            add(e, Weight::Call);  // a real call has no command
        else if (e.kind == EventKind::Command) addCommand(e);
        else if (isOutcome(e)) add(e, Weight::Outcome);
        else if (isRefusal(e)) add(e, Weight::Error);
        else if (isNewsForEachClient(e)) found.push_back({{e.id}, Weight::Call});
        else if (e.kind != EventKind::ClientReply && m_trace.has(e.id) && isMilestone(m_trace, e.id) &&
                 !repeatsEarlierChunk(e))
            found.push_back({{e.id}, Weight::Detail});
    }

    std::vector<KeyMoment> found;

private:
    void add(const Event& e, Weight weight) {
        found.push_back({{e.id}, weight});
        m_details.clear();
    }
    bool isOutcome(const Event& e) {
        using enum EventKind;
        if (e.rule == RuleId::ListInForce) return std::exchange(m_list, e.args[0]) != e.args[0];  // at the first server
        return e.rule == RuleId::LeaderHandsOver || e.rule == RuleId::ReadOnlyServes || e.kind == LeaderEstablished ||
               e.kind == QuorumLost || e.kind == ServerExited || e.kind == ServerRefused || e.kind == Violation;
    }
    void addCommand(const Event& e) {
        const Weight weight = doerOf(m_trace.text(e.text)) == Doer::Lecturer ? Weight::Deed : Weight::Call;
        KeyMoment* last = found.empty() ? nullptr : &found.back();
        if (weight == Weight::Deed && last && last->weight == weight && last->events.size() < kMostDeedsTold &&
            m_trace.find(last->events.back())->time == e.time)
            last->events.push_back(e.id);
        else add(e, weight);
    }
    /// A milestone is news again with each chunk, so that a step has an end. A reader needs no commit of a load twice.
    bool repeatsEarlierChunk(const Event& e) {
        const EventId chunk = e.id / static_cast<EventId>(EventChunk::kSize);
        return m_details.try_emplace({e.kind, e.rule, e.actor.value}, chunk).first->second != chunk;
    }

    const Trace& m_trace;
    OpenCalls& m_open;
    LookupNews m_lookups;
    std::int64_t m_list = 0;  ///< the version that came into force last
    std::map<std::tuple<EventKind, RuleId, std::int32_t>, EventId>
        m_details;  ///< since the last moment that is none, each with its chunk
};

}  // namespace

std::vector<KeyMoment> keyMomentsOf(const Trace& trace, EventId first, OpenCalls& open) {
    if (open.before > first) open = {};
    KeyMomentFinder finder(trace, open);
    for (std::size_t i = trace.moments().first();
         i < trace.moments().end() && trace.moments()[i].id < trace.firstKept(); ++i)
        if (trace.moments()[i].id >= first) finder.see(trace.moments()[i]);
    if (first < trace.firstKept()) finder.found.push_back({{trace.firstKept()}, Weight::Gap});
    for (EventId id = std::max(std::exchange(open.before, trace.size()), trace.firstKept()); id < trace.size(); ++id) {
        if (id < first) finder.followCalls(trace.at(id));
        else finder.see(trace.at(id));
    }
    return std::move(finder.found);
}

std::vector<KeyMoment> shortened(std::vector<KeyMoment> moments, std::size_t most) {
    if (moments.size() <= most) return moments;
    const std::span middle = std::span(moments).subspan(most / 4, moments.size() - most / 4 * 2);
    std::optional<Weight> lightest;
    for (const Weight weight : {Weight::Outcome, Weight::Deed, Weight::Error})
        if (std::cmp_less_equal(std::ranges::count_if(middle, [=](const KeyMoment& m) { return m.weight >= weight; }),
                                most / 2))
            lightest = weight;
    std::vector<KeyMoment> kept;
    for (KeyMoment& moment : moments) {
        const bool isInMiddle = &moment >= &middle.front() && &moment <= &middle.back();
        if (!isInMiddle || moment.weight == Weight::Gap || (lightest && moment.weight >= *lightest)) {
            kept.push_back(std::move(moment));
            continue;
        }
        if (kept.empty() || kept.back().leftOut == 0) kept.push_back({{}, Weight::Gap});
        kept.back().events = {moment.events.back()};
        ++kept.back().leftOut;
        kept.back().errors += moment.weight == Weight::Error;
    }
    return kept;
}

std::vector<std::size_t> weightiest(const std::vector<KeyMoment>& moments, std::vector<std::size_t> places,
                                    std::size_t most) {
    const auto weightAt = [&](std::size_t place) { return moments[place].weight; };
    std::erase_if(places, [&](std::size_t place) { return weightAt(place) == Weight::Gap; });
    while (places.size() > most) {
        const Weight lightest = weightAt(std::ranges::min(places, {}, weightAt));
        const auto there = static_cast<std::size_t>(std::ranges::count(places, lightest, weightAt));
        const std::size_t staying = there - std::min(there, places.size() - most);
        std::vector<std::size_t> kept;
        for (std::size_t seen = 0; const std::size_t place : places) {
            seen += weightAt(place) == lightest;
            if (weightAt(place) != lightest || seen * staying / there > (seen - 1) * staying / there)
                kept.push_back(place);
        }
        places = std::move(kept);
    }
    return places;
}

}  // namespace zab
