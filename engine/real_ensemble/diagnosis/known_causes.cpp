// SPDX-License-Identifier: GPL-3.0-or-later
// Ranks the known problems, which come from single records, among the causes inferred from the sequence of events.
#include "engine/real_ensemble/diagnosis/diagnosis_rules.h"

namespace zab::real {
namespace {

/// How much a cause from the course of events explains. The values rank the members: a lower one explains more.
enum class Reach : std::uint8_t { Reason = 0, OneSide = 1, Symptom = 2, Health = 3, Nothing = 4 };

Reach reachOf(Cause cause) {
    switch (cause) {
        case Cause::QuorumLost:
        case Cause::LeaderSilent:
        case Cause::LeaderHungUp:
        case Cause::LeaderResigned:
        case Cause::FailedElections:
        case Cause::ClientsSilent:
        case Cause::SessionsCutOff:
        case Cause::SlowDisk:
        case Cause::LearnerFrozen:
        case Cause::LearnerDown:
        case Cause::LearnerDropped:
        case Cause::LearnerFailed:
        case Cause::LearnerLost: return Reach::OneSide;
        case Cause::NoElection:
        case Cause::NotJoined:
        case Cause::LearnerAbsent: return Reach::Symptom;
        case Cause::ColdStart:
        case Cause::NothingWrong: return Reach::Health;
        case Cause::Unexplained:
        case Cause::OnlyQuotes:
        case Cause::ElectionOnly:
        case Cause::TooLittle: return Reach::Nothing;
        default: return Reach::Reason;
    }
}

bool servedAfter(const Incident& incident, const FoundProblem& found) {
    if (!found.to) return false;
    return std::ranges::any_of(incident.servers, [&](const ServerHistory& server) {
        return std::ranges::count(found.servers, server.id) > 0 &&
               std::ranges::any_of(server.intervals, [&](const Interval& one) { return one.servesFrom > found.to; });
    });
}

/// Whether the server finished an election afterward.
bool electedAfter(const Incident& incident, const FoundProblem& found) {
    if (!found.to) return false;
    const auto isElected = [&](const Interval& one) {
        return (one.role == Role::Leading || one.role == Role::Following) && one.from >= found.to;
    };
    return std::ranges::any_of(incident.servers, [&](const ServerHistory& server) {
        return std::ranges::count(found.servers, server.id) > 0 && std::ranges::any_of(server.intervals, isElected);
    });
}

/// `events` are the causes from the course of events.
bool isWorthTelling(const Incident& incident, const FoundProblem& found, const std::vector<Diagnosis>& events) {
    const KnownProblem& known = *found.known;
    const auto isBetter = [&](const FoundProblem& other) {
        if (other.known->harm == Harm::None) return known.harm == Harm::None && known.isVague && !other.known->isVague;
        if (known.harm == Harm::None || (known.harm == Harm::Follows && other.known->harm <= Harm::Blocks)) return true;
        return known.isVague && !other.known->isVague && other.known->harm <= known.harm;
    };
    if (std::ranges::any_of(incident.problems, isBetter)) return false;
    const auto has = [&](auto isWanted) { return std::ranges::any_of(events, isWanted); };
    if (has([&](const Diagnosis& one) { return one.problem == &found; })) return false;
    if (known.id == "client-ahead") return incident.refused.empty();  // the course of events says more
    if (known.harm < Harm::Follows) return true;
    if (found.isClients) return !has([](const Diagnosis& one) { return reachOf(one.cause) == Reach::Reason; });
    if (known.harm == Harm::Follows && servedAfter(incident, found)) return false;
    // Every start has failed connections, and these lines end before anything else can go wrong.
    const bool endsEarly = has([](const Diagnosis& one) { return one.cause == Cause::TooLittle; });
    if (known.harm == Harm::Follows && endsEarly && electedAfter(incident, found)) return false;
    return !has([&](const Diagnosis& one) {
        const Reach reach = reachOf(one.cause);
        return reach <= Reach::OneSide || (reach == Reach::Health && !one.clues.empty());
    });
}

/// Whether the records of the known problems already explain everything that `cause` says.
bool isCoveredBy(const std::vector<Diagnosis>& known, const Diagnosis& cause, const Incident& incident) {
    const auto isQuoted = [&](const QuotedError& quote) {
        const SourceLine& head = *quote.evidence.lines.front();
        return std::ranges::any_of(known, [&](const Diagnosis& one) {
            const SourceLine& own = *one.problem->evidence.lines.front();
            return own.file == head.file && own.number == head.number;
        });
    };
    if (cause.cause == Cause::OnlyQuotes) return std::ranges::all_of(incident.unexplained.quotes, isQuoted);
    const auto isFailureToJoin = [&](const IncidentEvent& clue) {
        const bool isLoss = clue.what == IncidentEventKind::LostLeader ||
                            clue.what == IncidentEventKind::TimedOutOnLeader ||
                            clue.what == IncidentEventKind::StoppedFollowing;
        return isLoss && std::ranges::any_of(known, [&](const Diagnosis& one) {
                   return one.problem->known->harm <= Harm::Blocks && !one.servers.empty() &&
                          involves(clue, one.servers.front()) && clue.at >= one.from - kSlackMs &&
                          clue.at <= one.to + kSlackMs;
               });
    };
    return reachOf(cause.cause) == Reach::OneSide && !cause.clues.empty() &&
           std::ranges::all_of(cause.clues, isFailureToJoin);
}

/// Whether a known problem of that harm goes before the cause.
bool outranks(Harm harm, const Diagnosis& other) {
    if (other.problem != nullptr) return harm < other.problem->known->harm;
    const Reach reach = reachOf(other.cause);
    switch (harm) {
        case Harm::Stops:
            return other.cause != Cause::DataLost &&
                   !(reach == Reach::Reason && other.outage != nullptr && other.outage->before != kNoServer);
        case Harm::Blocks: return reach > Reach::Reason;
        case Harm::Refuses: return reach > Reach::OneSide || (reach == Reach::OneSide && other.outage == nullptr);
        case Harm::Follows: return reach > Reach::OneSide;
        default: return reach > Reach::Health;
    }
}

}  // namespace

void addKnownCauses(const Incident& incident, std::vector<Diagnosis>& causes) {
    std::vector<Diagnosis> known;
    for (const FoundProblem& found : incident.problems) {
        if (!isWorthTelling(incident, found, causes)) continue;
        Diagnosis one{Cause::Known, found.servers, {}, 0, found.from.value_or(0), found.to.value_or(0)};
        one.problem = &found;
        one.hasPassed = servedAfter(incident, found);
        known.push_back(std::move(one));
    }
    if (known.empty()) return;
    const bool isFault = std::ranges::any_of(known, [](auto& one) { return one.problem->known->harm != Harm::None; });
    std::erase_if(causes, [isFault](const Diagnosis& one) {
        return isFault ? reachOf(one.cause) >= Reach::Health : one.cause == Cause::TooLittle;
    });
    std::erase_if(causes, [&](const Diagnosis& one) { return isCoveredBy(known, one, incident); });
    for (Diagnosis& one : causes) one.isExplained = isFault && reachOf(one.cause) == Reach::Symptom;
    for (Diagnosis& one : known) {
        // A problem that the server recovered from is less urgent than one that persists.
        const Harm harm = one.hasPassed ? std::max(one.problem->known->harm, Harm::Refuses) : one.problem->known->harm;
        const auto place =
            std::ranges::find_if(causes, [harm](const Diagnosis& other) { return outranks(harm, other); });
        causes.insert(place, std::move(one));
    }
}

}  // namespace zab::real
