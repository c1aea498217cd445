// SPDX-License-Identifier: GPL-3.0-or-later
// Ranks what the cases have reported and what has changed, so that the first line answers the last action.
#include "engine/simulator/verdicts/broken_parts.h"
#include "engine/simulator/verdicts/experiment.h"

#include <algorithm>

namespace zab {
namespace {

ClientId clientOfLine(const Change& line) {
    for (const Clause::Value& value : line.clause.values)
        if (const auto* actor = std::get_if<ActorId>(&value); actor && actor->isClient()) return actor->client();
    return {};
}

std::string pathOfLine(const Change& line) {
    const std::span<const ValueType> types = valueTypesOf(line.clause.id);
    for (std::size_t i = 0; i < types.size(); ++i)
        if (types[i] == ValueType::Path) return std::get<std::string>(line.clause.values[i]);
    return line.item ? line.item->path : std::string();
}

Epoch workingEpochOf(const Reach& reach) { return reach.workingLeader ? reach.leading(reach.workingLeader)->epoch : 0; }

/// Returns a digest of everything that a sentence in the present tense depends on: who serves, and its client's state.
std::uint64_t circumstancesOf(const Change& line, const Reach& reach) {
    Digest digest;
    const auto add = [&digest](auto... values) { (digest.add(static_cast<std::uint64_t>(values)), ...); };
    if (line.clause.id == ClauseId::FaultIsArmed) return reach.world.clientFaults().armed.size();
    add(reach.workingLeader.value, workingEpochOf(reach));
    if (line.clause.id == ClauseId::TookOver || line.clause.id == ClauseId::ElectedAgain) return digest.value();
    const ClientId id = clientOfLine(line);
    if (!id || isAboutSetting(line.clause.id)) {
        add(reach.inService().bits(), reach.serving.bits(), reach.up.bits(), reach.world.nonmembers().bits());
        return digest.value();
    }
    const Client& client = reach.client(id);
    add(stateOfItem(sessionItemOf(client), reach).exists);
    if (line.clause.id == ClauseId::LearnedOfExpiry || line.topic == Verdict::Topic::Lookup) return digest.value();
    add(client.state(), client.server().value, client.session().value);
    if (const RecipePart* part = client.recipes().find(pathOfLine(line))) {
        add(part->state, stateOfItem({.path = part->znode.empty() ? part->path : part->znode}, reach).exists);
        digest.add(part->watches);
    }
    return digest.value();
}

/// A session is not its client, so an ending says "old session" once the client has a new one.
void nameOldSession(ResultLine& line, const Reach& reach) {
    for (const auto& [usual, ofOld] : kOldSessionWordings) {
        if (line.clause.id != usual) continue;
        const TrackedItem present = sessionItemOf(reach.client(clientOfLine(line)));
        if (line.item ? line.item != present : stateOfItem(present, reach).exists) line.clause.id = ofOld;
    }
}

/// What can be said of an action that has had no outcome yet.
std::optional<Clause> stateLeftBy(const CommandTraits& action, const Reach& reach) {
    if (std::optional<Clause> condition = conditionOf(action, reach)) return condition;
    if (!action.lastClient || action.lastClient.value > std::ssize(reach.world.clients())) return {};
    const Client& client = reach.client(action.lastClient);
    if (!client.isAlive() || client.isReal() || client.state() == Client::State::Idle) return {};
    if (reach.isFrozen(client.id())) return clauseOf(ClauseId::ClientIsFrozen, client.id());
    if (client.state() != Client::State::Connected) return clauseOf(ClauseId::IsConnecting, client.id());
    return client.outstanding() > 0 ? std::optional(clauseOf(ClauseId::IsWaiting, client.id())) : std::nullopt;
}

/// The second sentence of a result must not say the first in other words, or a success that the first has overtaken.
bool isNeedlessAfter(const ResultLine& lead, const ResultLine& line) {
    using enum ClauseId;
    const ClauseId first = lead.clause.id, second = line.clause.id;
    const bool isOfOtherClient =
        line.rank == Rank::Context && clientOfLine(line) && clientOfLine(line) != clientOfLine(lead);
    if (isOfOtherClient && (first == NoServer || first == NeverSent)) return true;
    if (second == FrozenButAlive) return clientOfLine(line) == clientOfLine(lead);
    if (lead.rank == Rank::Outcome && line.rank == Rank::Context) return second == TookOver || second == ElectedAgain;
    if (first == Undecided || first == TooLarge) return second == LeftInDoubt;
    if (first == Wrote) return second == Wrote && pathOfLine(line) == pathOfLine(lead);
    // The newest line comes first, so two reads would seem to go back in time.
    constexpr std::array kReads{Read, ReadEmpty, ReadChildren, ReadOldValue, SawZnode};
    if (std::ranges::count(kReads, first) > 0 && std::ranges::count(kReads, second) > 0)
        return clientOfLine(line) == clientOfLine(lead) && pathOfLine(line) == pathOfLine(lead);
    if (first == BackWithoutTurn) return second == LearnedOfExpiry || second == HasNewSession;
    if (first == StoppedLogging) return second == DiskFull || second == StoppedLogging;
    if (lead.rank == Rank::Ending && line.isOfRequest && line.topic == Verdict::Topic::Write) return true;
    if (first == LockTwoHolders || first == JobTwoHolders) return second == PassedOn || second == StillBelieves;
    if (first == GotNoList) return second == GotNoList || second == NoServer || second == KeepsQuorum;
    if (first == Holds || first == Elected) return second == PassedOn;
    return (first == ZnodeLost || first == ValueWentBack || first == ZnodeIsBack) && second == first;
}

/// The line says the same as `wider`, of only some of its servers.
bool isCoveredBy(const Clause& line, Clause wider) {
    auto* servers =
        line.id == wider.id && !wider.values.empty() ? std::get_if<ServerSet>(&wider.values.front()) : nullptr;
    if (!servers || line.isSameFact(wider) || any(std::get<ServerSet>(line.values.front()) - *servers)) return false;
    wider.values.front() = line.values.front();
    return line.isSameFact(wider);
}

}  // namespace

void Experiment::report(const Report& report, const Reach& reach) {
    constexpr std::size_t kMostOutcomes = 24;
    std::erase_if(m_outcomes, [&](const CaseLine& old) {
        const auto supersedes = [&old](const ResultLine& line) {
            return old.circumstances && line.clause.id == old.line.clause.id && !clientOfLine(line);
        };
        return old.source == report.source || std::ranges::any_of(report.lines, supersedes);
    });
    auto place = m_outcomes.begin();
    for (const ResultLine& line : report.lines) {
        CaseLine outcome{line, report.isFinal ? 0 : report.source, {}, m_last.part, workingEpochOf(reach)};
        if (report.isFinal && isPassing(line.clause.id)) outcome.circumstances = circumstancesOf(line, reach);
        place = m_outcomes.insert(place, std::move(outcome)) + 1;
    }
    // The oldest of the least important ones goes.
    while (m_outcomes.size() > kMostOutcomes) {
        const auto spare =
            std::max_element(m_outcomes.rbegin(), m_outcomes.rend(), [this](const CaseLine& a, const CaseLine& b) {
                return std::pair(a.line.since < m_outline.lastActions, a.line.rank) <
                       std::pair(b.line.since < m_outline.lastActions, b.line.rank);
            });
        m_outcomes.erase(std::next(spare).base());
    }
}

std::vector<ResultLine> Experiment::changes(const Reach& reach, const ServiceObserver& services) const {
    std::vector<Change> found = m_baseline.changes(reach);
    for (const ClientId consumer : regularConsumers(reach))
        if (std::optional<Clause> lookups = lookupsOf(consumer, services, m_lastFaultOrRepair))
            found.insert(found.begin(), {std::move(*lookups), Verdict::Topic::Lookup});
    std::vector<ResultLine> lines;
    for (Change& change : found) {
        const auto known = std::ranges::find_if(m_known, [&](const ResultLine& one) {
            return one.clause.isSameFact(change.clause) && one.item == change.item && one.cause == change.cause;
        });
        const Rank rank = change.clause.tail.empty()
                              ? rankOf(change.clause.id)
                              : std::min(rankOf(change.clause.id), rankOf(change.clause.tail.front().id));
        const EventId since = known == m_known.end() ? change.cause : known->since;
        lines.push_back({std::move(change), rank, since});
    }
    return lines;
}

bool Experiment::isOfParticipant(const Change& line) const {
    const std::string path = pathOfLine(line);
    const ClientId client = clientOfLine(line);
    const bool isAimedAt =
        !m_faults.empty() && client && m_faults.back().client <= client && client <= m_faults.back().lastClient;
    return isAimedAt ||
           (path.empty() ? !client || m_outline.participants.has(client) : m_outline.participants.has(path));
}

Rank Experiment::rankInExperiment(const ResultLine& line) const {
    const std::string path = pathOfLine(line);
    const ClientId client = clientOfLine(line);
    const bool hasSurvived = line.rank == Rank::Survival || line.rank == Rank::Session;
    const bool isBuiltIn =
        hasSurvived && line.item && line.item->kind == TrackedItem::Kind::Znode && line.clause.tail.empty() && !client;
    const bool wasNotAtRisk = line.clause.id == ClauseId::ZnodeStays && !m_outline.hasFault();
    const bool hasLeft = m_dismissed.contains(client) && (!line.isOfRequest || isPassing(line.clause.id));
    if (line.since < m_outline.first || isBuiltIn || wasNotAtRisk || hasLeft) return Rank::Hidden;

    const bool matters = isOfParticipant(line) || line.isOfRequest || line.rank == Rank::Loss;
    const bool isNews = line.since >= m_outline.lastActions;
    if (!matters && hasSurvived) return m_outline.hasFault() ? Rank::Bystander : Rank::Hidden;
    if (!matters) return isNews && line.rank < Rank::Outcome ? Rank::Aside : Rank::Listed;
    if (!isNews) {
        // An earlier reply would read as if it belonged to the last request.
        const ClauseId id = line.clause.id;
        if (line.rank == Rank::Reason || (line.isOfRequest && !outlastsItsRequest(id) && m_last.isPlainRequest()) ||
            id == ClauseId::WroteLast)
            return Rank::Hidden;
        // A request that ran is measured, so the forecast of its speed is over.
        if (isAboutSpeed(id) && m_last.isPlainRequest()) return Rank::Hidden;
        // A read asks what has become of its znode, or of a write whose client never got a reply.
        const bool isAskedFor = line.isOfRequest || (path == m_last.path && line.rank <= Rank::Survival);
        if (m_last.kind == CommandTraits::Kind::Probe && isAskedFor) return Rank::Effect;
        // A notification would read as if the last action had caused it.
        if (id == ClauseId::Notified || id == ClauseId::CallbackWaited) return Rank::Listed;
        if (line.isOfRequest || line.rank > Rank::Effect || m_last.role == CommandRole::Fault) return Rank::Listed;
        return m_last.role == CommandRole::Request || line.rank == Rank::Loss ? Rank::Context : Rank::Obvious;
    }
    const bool isOfEarlierAction = line.action != kNoEvent && line.action < m_outline.lastActions;
    if (!isOfEarlierAction || line.rank != Rank::Outcome) return line.rank;
    return line.isOfRequest ? rankOf(line.clause.id) : Rank::Effect;
}

// That a leader keeps leading is said only if there is nothing else to say.
void Experiment::demoteFiller(std::vector<ResultLine>& lines) const {
    const auto isFiller = [](const ResultLine& line) {
        return line.clause.id == ClauseId::KeepsQuorum || line.clause.id == ClauseId::NoElection;
    };
    const Participants& cast = m_outline.participants;
    bool hasNewsOfServers = false, hasOtherNews = false;
    for (const ResultLine& line : lines) {
        // Of the sessions that have merely survived, only that of the client who acted last is asked about.
        const bool isAskedAbout = line.rank == Rank::Session && !cast.paths.empty() && !cast.clients.empty() &&
                                  clientOfLine(line) == cast.clients.front();
        if (isFiller(line) || !line.isNews || line.rank == Rank::Aside || (line.rank > Rank::Detail && !isAskedAbout))
            continue;
        const bool isOfServers =
            !clientOfLine(line) && pathOfLine(line).empty() && m_last.kind != CommandTraits::Kind::Setting;
        (isOfServers ? hasNewsOfServers : hasOtherNews) = true;
    }
    for (ResultLine& line : lines) {
        if (!isFiller(line)) continue;
        // A class expects a returning server to take over only if it has a larger id.
        const ServerId leader = std::get<ActorId>(line.clause.values.front()).server();
        const bool hasRival =
            line.clause.id == ClauseId::NoElection &&
            any(serversWith(m_last.servers, [&](ServerId s) { return s > leader && !m_inService.has(s); }));
        if (hasOtherNews || (hasNewsOfServers && m_last.role != CommandRole::Fault && !hasRival))
            line.rank = Rank::Hidden;
        else if (hasNewsOfServers) line.rank = std::max(line.rank, Rank::Session);
    }
}

// The lines get sorted by rank. What an earlier result has told does not lead, and neither does a bystander
// or an old watch.
void Experiment::leadWithNews(std::vector<ResultLine>& lines, const Reach& reach) const {
    for (ResultLine& line : lines)
        if (line.isOfOldWatch) line.rank = std::max(line.rank, Rank::Context);
    std::ranges::stable_sort(lines, {}, &ResultLine::rank);
    auto lead = std::ranges::find_if(lines, [](const ResultLine& line) {
        return line.isNews && line.rank <= Rank::Obvious && line.rank != Rank::Aside && !line.isOfOldWatch &&
               line.clause.id != ClauseId::CommittedBy;
    });
    if (lead == lines.end()) {
        const std::optional<Clause> state = stateLeftBy(m_last, reach);
        if (!state) return;
        std::erase_if(lines, [&](const ResultLine& line) { return line.clause.isSameFact(*state); });
        lead = lines.insert(lines.end(), {{*state}, Rank::Obvious});
    }
    lead->rank = std::min(lead->rank, lines.front().rank);
    std::rotate(lines.begin(), lead, lead + 1);
}

// A fault of the servers puts everything at stake, and a client's fault only what takes part in the experiment.
Rank Experiment::rankOfStake(const Change& stake) const {
    using enum ClauseId;
    constexpr std::array kSurvivals{SessionIsAlive, SessionSurvived,   KeptSession,   ZnodeStays,
                                    ValueStays,     ZnodeCannotChange, WatchSurvived, WatchIsOpen,
                                    KeptTurn,       KeptPlace,         LineIsStuck};
    const ClauseId id = stake.clause.id;
    if (id == WatchLate && isOfParticipant(stake)) return Rank::Listed;
    if (!m_outline.hasFault() || m_dismissed.contains(clientOfLine(stake))) return Rank::Hidden;
    if (isOfParticipant(stake) && id != StillLeads) return Rank::Listed;
    if (std::ranges::all_of(m_faults, [](const CommandTraits& fault) { return static_cast<bool>(fault.client); }))
        return Rank::Hidden;
    return std::ranges::count(kSurvivals, id) > 0 ? Rank::Bystander : Rank::Listed;
}

// These lines never get into a result, so they move no boundary and no number.
void Experiment::addStakes(std::vector<ResultLine>& lines, const Reach& reach) const {
    const auto add = [&](const Change& stake) {
        ResultLine line{stake, rankOfStake(stake)};
        line.isNews = false;
        nameOldSession(line, reach);
        const auto same =
            std::ranges::find_if(lines, [&](const ResultLine& one) { return one.clause.isSameFact(line.clause); });
        if (same == lines.end()) lines.push_back(std::move(line));
        else same->rank = std::min(same->rank, line.rank);
    };
    std::ranges::for_each(m_baseline.changesOfOthers(reach), add);
    std::vector<Change> told;
    std::ranges::copy_if(lines, std::back_inserter(told),
                         [](const ResultLine& line) { return line.rank < Rank::Hidden; });
    for (const Change& stake : m_baseline.stakes(reach, told))
        if (rankOfStake(stake) < Rank::Hidden) add(stake);
}

std::vector<ResultLine> Experiment::lines(const Reach& reach, const ServiceObserver& services) const {
    if (!m_outline.exists()) return {};
    std::vector<ResultLine> all;
    const auto add = [&all](ResultLine line) {
        const auto same =
            std::ranges::find_if(all, [&](const ResultLine& one) { return one.clause.isSameFact(line.clause); });
        if (same == all.end()) return all.push_back(std::move(line));
        // A watch fires on the server first, and is news again when its client hears of it.
        if (!line.item) return;
        if (!same->item || line.since > same->since) same->item = line.item;
        same->since = std::max(same->since, line.since);
    };
    for (const CaseLine& outcome : m_outcomes) {
        if (outcome.circumstances && outcome.circumstances != circumstancesOf(outcome.line, reach)) continue;
        ResultLine line = outcome.line;
        // The length of an earlier outage would read as that of the latest one.
        if (isAboutOutage(line.clause.id) && outcome.epoch != workingEpochOf(reach)) line.since = kNoEvent;
        add(std::move(line));
    }
    std::ranges::for_each(changes(reach, services), add);

    // Whoever changes a speed asks about the speed of writes, unless that has cost the leader its role.
    const bool asksAboutSpeed =
        (m_last.part == CommandTraits::Part::DiskSpeed || m_last.part == CommandTraits::Part::LinkQuality) &&
        !m_last.client && std::ranges::none_of(all, [this](const ResultLine& line) {
            return line.topic == Verdict::Topic::Leadership && line.since >= m_outline.lastActions;
        });
    // Within a rank, the newest action comes first. For a loss, the line about the znode precedes the one about the
    // zxid.
    std::ranges::stable_sort(all, {}, [](const ResultLine& line) {
        return std::pair(line.rank, line.rank == Rank::Loss ? line.action : -line.action);
    });
    for (ResultLine& line : all) {
        const bool isAskedFor = asksAboutSpeed && isAboutSpeed(line.clause.id);
        line.isNews = isAskedFor || line.since >= m_outline.lastActions;
        line.rank = isAskedFor ? Rank::Ending : rankInExperiment(line);
        const auto covers = [&line](const ResultLine& other) { return isCoveredBy(line.clause, other.clause); };
        if (line.action == kNoEvent && std::ranges::any_of(all, covers)) line.rank = Rank::Hidden;
        nameOldSession(line, reach);
    }
    std::ranges::stable_sort(all, {}, &ResultLine::rank);
    demoteFiller(all);
    leadWithNews(all, reach);
    for (auto line = all.begin() + (all.empty() ? 0 : 1); line != all.end(); ++line) {
        const auto isPart = [line](const ResultLine& told) {
            return told.rank < Rank::Hidden && isCoveredBy(told.clause, line->clause);
        };
        if (isNeedlessAfter(all.front(), *line)) line->rank = std::max(line->rank, Rank::Listed);
        if (std::any_of(all.begin(), line, isPart)) line->rank = Rank::Hidden;
    }
    addStakes(all, reach);
    std::ranges::stable_sort(all, {}, &ResultLine::rank);
    return all;
}

bool Experiment::isRoutine(std::span<const ResultLine> result, const Reach& reach) const {
    // A setting only prepares what comes next.
    const ClauseId first = usualWordingOf(result.front().clause.id);
    if (isAboutSetting(first) || first == ClauseId::DiskReplaced) return true;
    // A server that is not a member is started in order to be added.
    if (first == ClauseId::RejoinedEmpty && usualWordingOf(result.back().clause.id) == ClauseId::NotMembers)
        return true;
    // A request that succeeds in spite of a fault is the answer to that fault.
    const bool onlyConnects = m_last.kind == CommandTraits::Kind::Connect || first == ClauseId::Connected;
    const bool defiesFault =
        m_last.isPlainRequest() && !onlyConnects &&
        std::ranges::any_of(m_faults, [&](const CommandTraits& fault) { return isInForce(fault, reach.world); });
    const bool mayBeRoutine = m_last.isPlainRequest() ? !defiesFault : m_isAftermath;
    return mayBeRoutine && std::ranges::all_of(result, [](const ResultLine& line) {
               return !line.isNews || isUneventful(line.clause.id);
           });
}

bool Experiment::areElectionsFailing() const {
    return std::ranges::any_of(m_outcomes, [](const CaseLine& one) {
        return one.line.clause.id == ClauseId::StillNoLeader || one.line.clause.id == ClauseId::WinnerCutOff;
    });
}

std::size_t Experiment::resultLength(const std::vector<ResultLine>& lines) {
    constexpr std::size_t kMostSentences = 2;
    std::size_t length = 0;
    while (length < std::min(kMostSentences, lines.size()) && lines[length].rank <= Rank::Obvious) ++length;
    return length;
}

// Every view shows the servers, so the picture can go to the znode or the lock that the second sentence is about.
Verdict::Topic Experiment::topicOf(std::span<const ResultLine> result) {
    using enum Verdict::Topic;
    const ResultLine &first = result.front(), &second = result.back();
    const bool isOfServers = first.topic == Ensemble || first.topic == Leadership;
    const bool isOfItem =
        second.isNews && second.rank != Rank::Aside && (second.topic == Znode || second.topic == Lock);
    // The cards beside the election already show a znode that has merely outlasted it.
    const bool hasOutlasted = std::ranges::any_of(second.clause.tail, [](const Clause& reason) {
        return reason.id == ClauseId::BecauseLeaderHadIt || reason.id == ClauseId::BecauseLeaderLoggedIt;
    });
    return isOfServers && isOfItem && !hasOutlasted ? second.topic : first.topic;
}

}  // namespace zab
