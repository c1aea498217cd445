// SPDX-License-Identifier: GPL-3.0-or-later
// The choices for an ensemble of one's own, as they are typed, and the script that builds it.
#pragma once

#include "engine/script/language/script.h"
#include "engine/teaching/situation/starting_state.h"

#include <QString>

namespace zab {

struct EnsemblePlan {
    using State = Situation::State;
    struct Row {
        QString last = {}, applied = {};
        State state = State::Follows;
        bool operator==(const Row&) const = default;
    };

    int voters = 5, observers = 0;
    std::optional<int> clients = {};
    bool startsInTurn = false;
    /// Each kind has its own rows, so that another voter does not take over an observer's.
    std::vector<Row> voterRows = {{}, {}, {}, {}, {.state = State::Leads}}, observerRows = {};

    /// The nearest plan within the limits, with a row for each server. All other functions need such a plan.
    EnsemblePlan bounded() const;
    int servers() const { return voters + observers; }
    const Row& row(ServerId server) const;
    Row& row(ServerId server);
    bool hasLeader() const;
    bool hasZxids() const;

    /// The other servers keep a state that fits: there is at most one leader, and followers only while there is one.
    void setState(ServerId server, State state);
    /// Lets the voter with the newest zxid lead and all others follow, or lets all servers start with the next step.
    void setRunning(bool isRunning);

    std::variant<StartingState, SituationProblem> outcome() const;
    bool operator==(const EnsemblePlan&) const = default;
};

/// Returns the table that asks for this situation.
EnsemblePlan ensemblePlanOf(const Situation& situation);
/// If the plan has a zxid in hexadecimal, the script shows how to read one.
Script ensembleScriptOf(const StartingState& state, const EnsemblePlan& plan = {});

}  // namespace zab
