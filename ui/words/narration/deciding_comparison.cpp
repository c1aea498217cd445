// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/narration/deciding_comparison.h"

#include "engine/simulator/lab/step_topics.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"

namespace zab {

const Event* comparisonWonBy(RuleId rule, const StepSubject& step, const Trace& trace) {
    if (step.topic != StepTopic::Compare || !trace.has(step.event)) return nullptr;
    const ServerId candidate = fields::Vote{trace.at(step.event)}.candidate();
    return trace.newest({.before = step.event + 1, .from = step.first},
                        [&](const Event& e) { return e.rule == rule && fields::VoteOrder{e}.winner() == candidate; });
}

const Event* decidingComparison(const StepSubject& step, const Trace& trace) {
    for (const RuleId rule : {RuleId::VoteHigherIdWins, RuleId::VoteNewerZxidWins, RuleId::VoteHigherEpochWins})
        if (const Event* won = comparisonWonBy(rule, step, trace)) return won;
    return nullptr;
}

}  // namespace zab
