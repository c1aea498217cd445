// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/step_ends.h"

#include "engine/core/base/event_traits.h"
#include "engine/simulator/lab/step_topics.h"
#include "engine/zookeeper/zab/rules.h"

#include <algorithm>

namespace zab {
namespace {

template <class Kind>
bool isAmong(Kind kind, std::initializer_list<Kind> kinds) {
    return std::ranges::find(kinds, kind) != kinds.end();
}

/// Every vote that a server counts or replies to. The votes that it discards during its last wait change no picture.
bool isHandledVote(const Event& e) {
    return e.kind == EventKind::VoteRecorded ||
           isAmong(e.rule, {RuleId::RoundOlderIgnored, RuleId::NotificationLookingAnswered});
}

/// What came of the newest vote that was handled with the subject's event or after it.
const Event* newestVoteOf(const StepSubject& subject, const Trace& trace) {
    constexpr EventId kRecentVotes = 2000;
    const EventId oldest = std::max({trace.firstKept(), trace.size() - kRecentVotes, subject.verdict});
    const Event* best = nullptr;
    bool isVote = false;
    for (EventId id = trace.size() - 1; id >= oldest; --id) {
        const Event& e = trace.at(id);
        isVote = isVote || isHandledVote(e);
        const bool saysNothing = e.rule == RuleId::VoteSameCandidate;
        if (!saysNothing && (!best || importance(e) > importance(*best))) best = &e;
        if (e.kind == EventKind::Command || isLessonText(e.kind)) break;
        if (e.kind != EventKind::PacketDelivered && e.kind != EventKind::TimerFired) continue;
        if (isVote) return best;
        if (id <= subject.event) break;
        best = nullptr;
    }
    return nullptr;
}

}  // namespace

bool stopsStep(StepSize size, const Event& e) {
    using enum EventKind;
    if (e.kind == Command) return true;
    switch (size) {
        case StepSize::Event: return !isNoise(e);
        case StepSize::Packet: return e.kind == PacketDelivered && !isNoise(e);
        case StepSize::VoteRound: return isAmong(e.kind, {VoteChanged, RoundStarted, RoundJumped, LeaderElected});
        case StepSize::Phase: return e.kind == PhaseChanged || e.kind == StateChanged;
        case StepSize::Commit: return e.kind == Committed;
        case StepSize::Vote: return isHandledVote(e);
        default: return false;
    }
}

int importance(const Event& event) {
    constexpr int kOfVariant = 95, kOfRule = 54;
    if (event.rule != RuleId::None && isSwitchedOff(ruleInfo(event.rule).group)) return kOfVariant;
    if (isNoise(event)) return 0;
    const int ofKind = traitsOf(event.kind).importance;
    return ofKind == trait::kOrdinary && event.rule != RuleId::None ? kOfRule : ofKind;
}

// A command begins a new instant even if the clock has not advanced.
const Event* latestEventOf(const Trace& trace) {
    constexpr EventId kNarrated = 20'000;
    const EventId first = std::max(trace.firstKept(), trace.size() - kNarrated);
    const Event* found = nullptr;
    int best = 0;
    for (EventId id = trace.size() - 1; id >= first && (!found || trace.at(id).time == found->time); --id) {
        const Event& e = trace.at(id);
        const int worth = importance(e);
        const bool isEarlierViolation = worth == best && e.kind == EventKind::Violation;
        if (worth > best || isEarlierViolation) found = &e, best = worth;
        if (e.kind == EventKind::Command) break;
    }
    return found;
}

StepSubject detailOf(StepSubject subject, StepSize size, const Trace& trace) {
    const Event* detail = size == StepSize::Vote ? newestVoteOf(subject, trace)
                          : isTracked(size)      ? nullptr
                                                 : latestEventOf(trace);
    if (!detail || isLessonText(trace.at(trace.size() - 1).kind)) return subject;
    if (size == StepSize::Vote && subject.election.stage < ElectionStage::Compare)
        subject.election.stage = ElectionStage::Compare;
    return {.event = detail->id,
            .actors = {detail->actor},
            .first = detail->id,
            .end = subject.end,
            .view = subject.view,
            .election = subject.election,
            .isDetail = true};
}

}  // namespace zab
