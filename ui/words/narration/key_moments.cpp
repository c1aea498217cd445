// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/narration/key_moments.h"

#include "engine/core/base/event_traits.h"
#include "engine/core/base/one_of.h"
#include "engine/real_ensemble/observed/observed_events.h"
#include "engine/simulator/lab/step_topics.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/command.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/words/narration/narrator.h"

#include <algorithm>
#include <array>
#include <utility>

namespace zab {
namespace {

using Weight = KeyMoment::Weight;

/// Who is behind a command, which decides how much weight a narration gives it.
enum class CommandSource : std::uint8_t {
    Lecturer,  ///< a fault, its repair, the end of a client
    Caller,    ///< a client makes one call
    Client,    ///< a client connects, plays a recipe or a load
};

/// The lecturer, if the trace does not know the command.
CommandSource sourceOfCommand(const Command* command) {
    if (!command || isOneOf<CrashClient, CloseClient, FreezeClient, StandAt, DelayClient, RequestFault>(*command))
        return CommandSource::Lecturer;
    if (std::holds_alternative<ClientCall>(*command)) return CommandSource::Caller;
    const bool hasClient = std::visit([](const auto& c) { return requires { c.client; }; }, *command);
    return hasClient ? CommandSource::Client : CommandSource::Lecturer;
}

/// Not a request of a recipe's, whose errors are a part of its way, nor one of a load.
bool isCommandedCall(const Trace& trace, const Event& e) {
    if (e.kind != EventKind::ClientRequest) return false;
    if (isRealClient(e.actor.client())) return isRealCall(e);
    const Event* cause = trace.find(e.cause);
    return cause &&
           (cause->kind == EventKind::ClientThawed || sourceOfCommand(trace.command(*cause)) == CommandSource::Caller);
}

bool isRefusal(const Event& e) {
    using enum RuleId;
    return hasTrait(e.kind, trait::Refusal) || e.rule == ClientAuthFails || e.rule == AuthRefused ||
           e.rule == FencingRejects || e.rule == RecipeHoldsNothing;
}

/// The window rests at the first of these and shows the others. A reader would take the first for the only one.
bool isNewsForEachClient(const Event& e) {
    using enum EventKind;
    // What a recipe decides is told unless it is known to be routine: so no end of one passes in silence.
    constexpr std::array kRoutine{RuleId::LockReadsAgain, RuleId::RecipeReadsAgain, RuleId::RecipeMakesContainers,
                                  RuleId::RecipeMakesParents, RuleId::CacheReadsZnode};
    const bool isDecision = (e.kind == Decided || e.kind == Ignored) && e.rule != RuleId::None &&
                            ruleInfo(e.rule).group == RuleGroup::Recipes;
    return isDecision ? std::ranges::count(kRoutine, e.rule) == 0 : hasTrait(e.kind, trait::PerClient);
}

}  // namespace

bool LookupNews::isNews(const Event& e, const Trace& trace) {
    using enum EventKind;
    constexpr std::int64_t kMostOpen = 1000;  // lookups of one client
    if (!hasTrait(e.kind, trait::Lookup)) return false;
    const fields::Lookup lookup{e};
    if (e.kind == LookupStarted) {
        const Asker asker = m_askers[{e.actor.value, lookup.number()}] = {e.actor.value, lookup.registry(), e.text};
        m_askers.erase({e.actor.value, lookup.number() - kMostOpen});
        if (const Event* cause = trace.find(e.cause); cause && (cause->kind == Command || cause->kind == ClientThawed))
            m_told.erase(asker);
        return false;
    }
    const auto asker = m_askers.find({e.actor.value, lookup.number()});
    if (asker == m_askers.end()) return true;  // it has begun before the range
    Told& told = m_told[asker->second];
    if (e.kind == LookupDone) return std::exchange(told.hasFound, lookup.hasFound()) != lookup.hasFound();
    if (e.kind == LookupJudged) return std::exchange(told.verdict, e.rule).value_or(RuleId::LookupFresh) != e.rule;
    const std::pair answer(e.rule, e.text);
    if (told.answer == answer) return false;
    told = {answer};
    return true;
}

bool KeyMomentFinder::followCalls(const Event& e) {
    if (e.kind == EventKind::ClientReply) return m_open.calls.erase({e.actor.value, fields::Call{e}.xid()}) > 0;
    if (!isCommandedCall(m_trace, e)) return false;
    m_open.calls.emplace(e.actor.value, fields::Call{e}.xid());
    return true;
}

std::optional<Weight> KeyMomentFinder::weigh(const Event& e) {
    if (const std::optional<Weight> turn = weighTurn(e)) return turn;
    if (isNewsForEachClient(e)) return Weight::Call;
    const bool isStep = m_trace.observedSince() ? real::endsStep(StepSize::Normal, e) : m_trace.isKeyMoment(e.id);
    const bool isWeighedAbove = e.kind == EventKind::ClientReply || hasTrait(e.kind, trait::Lookup);
    return isStep && !isWeighedAbove ? std::optional(Weight::Detail) : std::nullopt;
}

std::optional<Weight> KeyMomentFinder::weighTurn(const Event& e) {
    if (followCalls(e) && e.kind == EventKind::ClientReply)
        return fields::Call{e}.error() == ErrorCode::Ok ? Weight::Call : Weight::Error;
    if (isRealCall(e) || m_lookups.isNews(e, m_trace)) return Weight::Call;
    if (e.kind == EventKind::Command)
        return sourceOfCommand(m_trace.command(e)) == CommandSource::Lecturer ? Weight::UserAction : Weight::Call;
    if (isOutcome(e)) return Weight::Outcome;
    return isRefusal(e) ? std::optional(Weight::Error) : std::nullopt;
}

bool KeyMomentFinder::isOutcome(const Event& e) {
    if (e.rule == RuleId::ListInForce) {  // at the first server
        const Zxid version = fields::Membership{e}.version();
        return std::exchange(m_list, version) != version;
    }
    return e.rule == RuleId::LeaderHandsOver || e.rule == RuleId::ReadOnlyServes || hasTrait(e.kind, trait::Outcome);
}

std::vector<KeyMoment> keyMomentsOf(const Trace& trace, EventId first, OpenCalls& open) {
    if (open.before > first) open = {};
    KeyMomentFinder finder(trace, open);
    std::vector<KeyMoment> found;
    const auto see = [&](const Event& e) {
        const std::optional<Weight> weight = finder.weigh(e);
        if (!weight) return;
        KeyMoment* last = found.empty() ? nullptr : &found.back();
        if (weight == Weight::UserAction && last && last->weight == weight && last->events.size() < kMostActionsTold &&
            trace.find(last->events.back())->time == e.time)
            last->events.push_back(e.id);
        else found.push_back({{e.id}, *weight});
    };
    for (std::size_t i = trace.moments().first();
         i < trace.moments().end() && trace.moments()[i].id < trace.firstKept(); ++i)
        if (trace.moments()[i].id >= first) see(trace.moments()[i]);
    if (first < trace.firstKept()) found.push_back({{trace.firstKept()}, Weight::Gap});
    for (EventId id = std::max(std::exchange(open.before, trace.size()), trace.firstKept()); id < trace.size(); ++id) {
        if (id < first) finder.followCalls(trace.at(id));
        else see(trace.at(id));
    }
    return found;
}

std::vector<KeyMoment> shortened(std::vector<KeyMoment> moments, std::size_t most) {
    if (moments.size() <= most) return moments;
    const std::span middle = std::span(moments).subspan(most / 4, moments.size() - most / 4 * 2);
    std::optional<Weight> lightest;
    for (const Weight weight : {Weight::Outcome, Weight::UserAction, Weight::Error})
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
