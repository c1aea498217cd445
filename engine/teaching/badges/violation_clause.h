// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/simulator/check/safety.h"
#include "engine/simulator/verdicts/clauses.h"

namespace zab {

/// The sentence that says how the property was violated. It has no values.
constexpr ClauseId violationOf(Property property) {
    switch (property) {
        case Property::Leadership1: return ClauseId::ViolatesLeadership1;
        case Property::Leadership2: return ClauseId::ViolatesLeadership2;
        case Property::PrefixConsistency: return ClauseId::ViolatesPrefixConsistency;
        case Property::Integrity: return ClauseId::ViolatesIntegrity;
        case Property::Agreement: return ClauseId::ViolatesAgreement;
        case Property::TotalOrder: return ClauseId::ViolatesTotalOrder;
        case Property::LocalPrimaryOrder: return ClauseId::ViolatesLocalPrimaryOrder;
        case Property::GlobalPrimaryOrder: return ClauseId::ViolatesGlobalPrimaryOrder;
        case Property::PrimaryIntegrity: return ClauseId::ViolatesPrimaryIntegrity;
        case Property::ProcessConsistency: return ClauseId::ViolatesProcessConsistency;
        case Property::MonotonicRead: return ClauseId::ViolatesMonotonicRead;
        case Property::LeaderLogCompleteness: return ClauseId::ViolatesLeaderLogCompleteness;
        case Property::CommittedLogDurability: return ClauseId::ViolatesCommittedLogDurability;
        case Property::LockOneHolder: return ClauseId::ViolatesLockOneHolder;
        case Property::FencingTokensAscend: return ClauseId::ViolatesFencingTokensAscend;
        case Property::FencedResource: return ClauseId::ViolatesFencedResource;
        case Property::LinearizableWrites: return ClauseId::ViolatesLinearizableWrites;
        case Property::SessionOrder: return ClauseId::ViolatesSessionOrder;
        case Property::SessionMonotonicReads: return ClauseId::ViolatesSessionMonotonicReads;
        case Property::WatchBeforeRead: return ClauseId::ViolatesWatchBeforeRead;
        case Property::OneShotWatch: return ClauseId::ViolatesOneShotWatch;
        case Property::SessionsEndByCommit: return ClauseId::ViolatesSessionsEndByCommit;
        case Property::SameHistorySameTree: return ClauseId::ViolatesSameHistorySameTree;
        case Property::LeaderElected: return ClauseId::ViolatesLeaderElected;
        case Property::Progress: return ClauseId::ViolatesProgress;
        case Property::TreesConverge: return ClauseId::ViolatesTreesConverge;
        case Property::Count_: break;
    }
    return {};
}

}  // namespace zab
