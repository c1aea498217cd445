// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/clauses.h"

#include <algorithm>

namespace zab {
namespace {

struct ValueTypes {
    constexpr ValueTypes(std::initializer_list<ValueType> listed) : count(listed.size()) {
        std::ranges::copy(listed, types.begin());
    }
    std::array<ValueType, 5> types{};
    std::size_t count;
};

bool hasType(const Clause::Value& value, ValueType type) {
    switch (type) {
        case ValueType::Actor: return std::holds_alternative<ActorId>(value);
        case ValueType::Servers:
        case ValueType::AnyOf:
        case ValueType::Voters: return std::holds_alternative<ServerSet>(value);
        case ValueType::Zxid: return std::holds_alternative<Zxid>(value);
        case ValueType::Time:
        case ValueType::Setting: return std::holds_alternative<SimTime>(value);
        case ValueType::Number: return std::holds_alternative<int>(value);
        case ValueType::Error: return std::holds_alternative<ErrorCode>(value);
        case ValueType::Path:
        case ValueType::Text: return std::holds_alternative<std::string>(value);
        case ValueType::Message: return std::holds_alternative<MessageType>(value);
    }
    return false;
}

}  // namespace

std::span<const ValueType> valueTypesOf(ClauseId id) {
    using enum ValueType;
    static constexpr ValueTypes kRows[] = {
#define ZAB_LISTED(...) ValueTypes(std::initializer_list<ValueType>{__VA_ARGS__})
#define ZAB_CLAUSE(id, types, ...) ZAB_LISTED types,
#include "engine/simulator/verdicts/clauses_list.h"
#undef ZAB_CLAUSE
#undef ZAB_LISTED
    };
    const ValueTypes& row = kRows[static_cast<std::size_t>(id)];
    return std::span(row.types).first(row.count);
}

ClauseId usualWordingOf(ClauseId id) {
    using enum ClauseId;
    for (const auto& [usual, ofOld] : kOldSessionWordings)
        if (id == ofOld) return usual;
    switch (id) {
        case WhyNewSessionLives: return WhySessionLives;
        case BecauseEpochBegun: return BecauseNewer;
        case StoppedLongInSlowMotion: return StoppedSafely;
        case NotMemberYet: return NotMembers;
        case TooFewVotersWork: return TooFewWork;
        case HasOrphan: return HasNotLeft;
        case ServesAlone: return KeepsLeading;
        case GotEmptyList: return GotList;
        case FilesDeleted: return DiskReplaced;
        case StaysElected:
        case LeadsAgain: return KeptTurn;
        case IsElectedNow: return PassedOn;
        case HoldsRead: return Holds;
        case StaysOff: return WontServe;
        case DecidedToExpire: return NotHeard;
        case HasLostTurn: return BackWithoutTurn;
        case LostInHandover: return Lost;
        case SurvivedHandover: return Survived;
        case WhyUnsureOfTurn: return WhyNotItsTurn;
        case WaitsAtBarrier:
        case WaitsForElement:
        case WaitsForItself: return Waits;
        case Offered:
        case TookElement: return Finished;
        case DeletedSince: return ChangedSince;
        case WhyWatchEnded: return WhyNotNotified;
        case OnlyOnList: return PickedFromList;
        case ResumedSession: return TookSessionAlong;
        case TriesAgain: return TriesNext;
        case WriteClosesOld: return WriteCloses;
        case WatchFiredBelow: return WatchFiredAt;
        case WriteWouldClose: return WriteCloses;
        case LostInCrash: return Lost;
        case WentToBack: return LookedAgain;
        case DiscardedOfQuorum: return Discarded;
        case WatchedData: return WatchesData;
        case WatchedCreation: return WatchesCreation;
        case WatchedChildren: return WatchesChildren;
        case WhyNoWatchSet: return WhyNotNotified;
        default: return id;
    }
}

std::string_view publicNameOf(ClauseId id) {
    static constexpr const char* kNames[] = {
#define ZAB_CLAUSE(id, ...) #id,
#include "engine/simulator/verdicts/clauses_list.h"
#undef ZAB_CLAUSE
    };
    return kNames[static_cast<std::size_t>(usualWordingOf(id))];
}

bool isWellFormed(const Clause& clause) {
    return clause.id < ClauseId::Count_ && std::ranges::equal(clause.values, valueTypesOf(clause.id), hasType);
}

}  // namespace zab
