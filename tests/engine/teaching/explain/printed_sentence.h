// SPDX-License-Identifier: GPL-3.0-or-later
// One thing that ZabLab has said, with what its check needs to know about its place.
#pragma once

#include "tests/engine/simulator/verdicts/clause_check.h"
#include "tests/engine/teaching/explain/fact_check.h"
#include "tests/engine/teaching/explain/forecast_check.h"
#include "tests/engine/teaching/explain/hindsight_check.h"
#include "tests/engine/teaching/explain/lookup_check.h"
#include "tests/engine/teaching/explain/past_check.h"
#include "tests/engine/teaching/explain/promise_check.h"
#include "tests/engine/teaching/explain/repair_check.h"

namespace zab::tests {

struct PrintedSentence {
    enum class Role : std::uint8_t { Result, Reason, Forecast, Promise, Label };

    Role role = Role::Reason;
    /// The event is the one that a reason cites, the action of a result, or the one at which a forecast was made.
    Fact fact;
    Clause question = {};
    LookupShare lookups = {};
    std::vector<Command> commands = {};  ///< A label is on the button that gives these.

    /// Returns the sentence without its tails, and then with each tail alone.
    std::vector<PrintedSentence> parts() const {
        std::vector<PrintedSentence> all{*this};
        all.front().fact.clause.tail.clear();
        for (const Clause* part = &fact.clause; !part->tail.empty(); part = &part->tail.front())
            all.emplace_back(*this).fact.clause.tail = {{part->tail.front().id, part->tail.front().values}};
        return all;
    }
    /// A part with a tail claims only that tail.
    Clause& claim() { return fact.clause.tail.empty() ? fact.clause : fact.clause.tail.front(); }
    const Clause& claim() const { return fact.clause.tail.empty() ? fact.clause : fact.clause.tail.front(); }

    /// Checks one of parts(). It is false if it has no check, or speaks of something that the run does not have.
    bool holds(const Lab& lab, const ClusterView& view) const {
        try {
            return fact.clause.tail.empty() ? isHeadTrue(lab, view) : isTailTrue(lab, view);
        } catch (const std::exception&) {
            return false;
        }
    }

private:
    bool isHeadTrue(const Lab& lab, const ClusterView& view) const {
        const Clause& clause = fact.clause;
        switch (role) {
            case Role::Result: return ClauseCheck(lab, fact.event, clause).isTrue();
            case Role::Forecast: return ForecastCheck(lab, view, clause, fact.event).isTrue();
            case Role::Promise: return PromiseCheck(lab, view, clause).isTrue();
            case Role::Label: return RepairCheck(lab, view, clause, commands).isTrue();
            case Role::Reason: break;
        }
        if (const std::optional<bool> result = ErrorCheck(lab, view, clause, question).isTrue()) return *result;
        if (const std::optional<bool> result = LookupCheck(lab, view, clause, lookups).isTrue()) return *result;
        if (const std::optional<bool> result = PastCheck(lab, view, fact).isTrue()) return *result;
        return fact.event < view.events && FactCheck(lab, view, fact).isTrue();
    }

    bool isTailTrue(const Lab& lab, const ClusterView& view) const {
        if (const std::optional<bool> result = HindsightCheck(lab, view, fact).isTailTrue(claim(), question))
            return *result;
        return ClauseCheck(lab, role == Role::Result ? fact.event : 0, fact.clause).isTailTrue();
    }
};

}  // namespace zab::tests
