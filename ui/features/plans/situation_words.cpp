// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/plans/situation_words.h"

#include "ui/features/plans/table_notation.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/verdict_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <set>

namespace zab {
namespace {

struct SituationText {
    Q_DECLARE_TR_FUNCTIONS(SituationText)
};

QString rowName(ServerId server) { return QString::fromStdString(toString(server)); }

/// Returns an empty text if the problem is not one of the entry's form or size.
QString badEntrySentence(const SituationProblem& problem) {
    using enum SituationProblem::Kind;
    const QString server = rowName(problem.server), count = QString::number(problem.count);
    switch (problem.kind) {
        case Unreadable: return SituationText::tr("%1's last zxid must look like 9, 2.9 or 0x200000009.").arg(server);
        case UnreadableApplied:
            return SituationText::tr("%1's last applied write must be one zxid, such as 9 or 2.9.").arg(server);
        case EpochsOutOfOrder:
            return SituationText::tr("For %1, type one zxid, or the last zxid of each epoch in order, such as 5.2 6.2.")
                .arg(server);
        case EpochZero:
            return SituationText::tr(
                       "%1 cannot have %2, because an ensemble's first writes are in epoch 1. Add 1 to every epoch.")
                .arg(server, zxidWord(problem.zxid));
        case ShortHex:
            return SituationText::
                tr("%1's zxid reads as epoch 0 and counter %2, because the counter has eight hex digits. Did you mean %3?")
                    .arg(server, QString::number(problem.zxid.counter()), zxidWord(problem.otherZxid));
        case EpochTooLarge: return SituationText::tr("%1's epoch can be at most %2.").arg(server, count);
        case TooManyOnDisk: return SituationText::tr("%1's disk can begin with at most %2 writes.").arg(server, count);
        case TooManyOfLeader:
            return SituationText::tr(
                       "%1's counter can be at most %2, because ZabLab has to simulate each of the leader's writes.")
                .arg(server, count);
        case TooManyUnapplied:
            return SituationText::tr("%1's last applied write can be at most %2 writes behind the leader's last zxid.")
                .arg(server, count);
        case TooManyBeforeFirst:
            return SituationText::tr("%1 can have at most %2 writes of its epoch while it has applied none of them.")
                .arg(server, count);
        case TooManyClients:
            return SituationText::tr("%1's epoch has room for %n clients, because each session takes a zxid.", nullptr,
                                     static_cast<int>(problem.count))
                .arg(server);
        case SecondLeader:
            return SituationText::tr("%1 cannot lead here, because %2 already does.")
                .arg(server, rowName(problem.other));
        case AppliedWhileStopped:
            return SituationText::tr("%1 is not running, so it has applied nothing. Leave Applied blank.").arg(server);
        default: return {};
    }
}

/// Names all servers that are in a later epoch than their rows say.
QString joinedEpochSentence(const TableNotation& notation, const StartingState& state) {
    std::vector<ActorId> servers;
    Epoch epoch = 0;
    for (const ServerId id : state.ids()) {
        const StartingState::Server& server = state.server(id);
        const std::vector<Zxid> typed = notation.logOf(id).value_or(std::vector<Zxid>());
        const Epoch stated = std::max(server.last().epoch(), typed.empty() ? 0 : typed.back().epoch());
        if (state.isInHistory(id) || server.epoch <= stated || (epoch > 0 && server.epoch != epoch)) continue;
        epoch = server.epoch;
        servers.emplace_back(id);
    }
    if (servers.empty()) return {};
    return filled(SituationText::tr("ZabLab assumes that %1 joined epoch %2, because that epoch needed a quorum."),
                  {actorsText(servers, {}, kMaxServers), QString::number(epoch)});
}

/// Books often mean that the last write of an old epoch is discarded, but their last zxids alone do not say so.
QString keptWriteSentence(const TableNotation& notation, const StartingState& state) {
    for (const ServerId id : state.ids()) {
        const std::vector<Zxid> typed = notation.logOf(id).value_or(std::vector<Zxid>());
        const std::vector<Zxid>& log = state.server(id).log;
        if (typed.size() != 1 || log.size() < 2) continue;
        const Zxid kept = log.rbegin()[1];
        const auto statesIt = [&](ServerId other) {
            const std::vector<Zxid> row = notation.logOf(other).value_or(std::vector<Zxid>());
            return row.size() > 1 && row.back() > kept && std::ranges::count(row, kept) > 0;
        };
        if (std::ranges::any_of(state.ids(), statesIt)) continue;
        return SituationText::tr("ZabLab assumes that %1 has %2 too. To leave that out, type %3 %4.")
            .arg(rowName(id), zxidWord(kept), zxidWord(kept.previous()), zxidWord(log.back()));
    }
    return {};
}

}  // namespace

QString problemSentence(const SituationProblem& problem, const EnsemblePlan& plan) {
    using enum SituationProblem::Kind;
    const bool showsOnlyCounters = TableNotation(plan).namesNoEpoch();
    const auto number = [showsOnlyCounters](Zxid zxid) {
        return showsOnlyCounters ? QString::number(zxid.counter()) : zxidWord(zxid);
    };
    const QString server = rowName(problem.server), other = rowName(problem.other);
    const QString zxid = number(problem.zxid), otherZxid = number(problem.otherZxid);
    const QString share = SituationText::tr("%1 of %2 voters").arg(problem.count).arg(plan.voters);
    switch (problem.kind) {
        case ObserverLeads: return SituationText::tr("%1 cannot lead, because it is an observer.").arg(server);
        case NoLeaderToFollow: return SituationText::tr("%1 cannot follow, because no server leads.").arg(server);
        case LeaderWithoutQuorum:
            return SituationText::tr("%1 cannot keep leading with only %2 running.").arg(server, share);
        case AheadOfLeader:
            return SituationText::
                tr("%1 cannot be a follower with zxid %2, because its leader, %3, is only at %4. Let %1 lead, or set it to “starts”.")
                    .arg(server, zxid, other, otherZxid);
        case HistoriesDiffer:
            return SituationText::
                tr("%1 cannot leave an epoch at %2 if %3 leaves it at %4, because later epochs build on the same history.")
                    .arg(server, zxid, other, otherZxid);
        case NotSynchronized:
            return SituationText::
                tr("%1 cannot be a follower with zxid %2, because a newer epoch began after %3, and each follower got that history when it joined.")
                    .arg(server, zxid, otherZxid);
        case EpochWithoutQuorum:
            return SituationText::tr("%1 cannot be in epoch %2, because no quorum has the history that it began with.")
                .arg(server)
                .arg(problem.zxid.epoch());
        case SameWrites:
            return SituationText::
                tr("ZabLab cannot make %1 newer than %3, because %2 only marks the start of an epoch. Give both the same zxid, or add a write.")
                    .arg(server, zxid, other);
        case ObserverAhead:
            return SituationText::tr("%1 cannot have %2, because an observer gets only committed writes.")
                .arg(server, zxid);
        case AppliedBeyondLog:
            return SituationText::tr("%1 cannot have applied %2, because its log ends at %3.")
                .arg(server, zxid, otherZxid);
        case AppliedBeforeEpoch:
            return SituationText::tr(
                       "%1's last applied write cannot be %2, because it applied its log up to %3 when it joined.")
                .arg(server, zxid, otherZxid);
        case AppliesAtOnce:
            return SituationText::tr("%1 must have applied %2, because it waits for no COMMIT.").arg(server, zxid);
        case AppliedWithoutQuorum:
            return SituationText::tr("%1 cannot have applied %2, because that write has reached only %3.")
                .arg(server, zxid, share);
        case AppliedBeforeLeader:
            return SituationText::tr(
                       "%1 cannot have applied %2 here, because its leader, %3, applies as it commits, and is at %4.")
                .arg(server, zxid, other, otherZxid);
        case QueueOrder:
            return SituationText::tr(
                       "%1 cannot have applied %2 without having %4, because %3 got PROPOSAL %4 before "
                       "COMMIT %2, and all FIFO queues have the same order.")
                .arg(server, zxid, other, otherZxid);
        default: return badEntrySentence(problem);
    }
}

QStringList notationSentences(const EnsemblePlan& plan, const StartingState& state) {
    const TableNotation notation(plan);
    std::set<std::pair<QString, bool>> told;
    QStringList sentences;
    for (const ServerId id : state.ids()) {
        const std::vector<Zxid> log = notation.logOf(id).value_or(std::vector<Zxid>());
        if (log.size() != 1) continue;
        const QString entry = notation.lastOf(id), typed = plainEntry(plan.row(id).last);
        const Zxid read = log.front(), shown = read.counter() == 0 ? read : state.server(id).last();
        const QString zxid = zxidWord(shown);
        QString pattern = SituationText::tr("ZabLab shows your %1 as %2: epoch %3, counter %4.");
        if (notation.isVote(id))
            pattern = SituationText::tr(
                "ZabLab reads your %1 as a vote, with a myid and the zxid %2. For an epoch and a counter, type 2.9.");
        else if (read.counter() == 0 && read.epoch() > 0)
            pattern = SituationText::tr("Your %1 marks the start of epoch %3, and is not a write.");
        else if (read.counter() == 0 || typed == zxid) continue;
        else if (read.epoch() != shown.epoch() && !isPlainNumber(entry))
            pattern = SituationText::tr("ZabLab shows your %1 as %2, because an ensemble has no writes in epoch 0.");
        else if (isHexEntry(entry))
            pattern = SituationText::tr(
                "ZabLab shows your %1 as %2: the epoch is in the high 32 bits, and the counter in the low 32.");
        // A plain number and a pair share a sentence, but the user must hear of both.
        if (told.emplace(pattern, isPlainNumber(entry) && !notation.isVote(id)).second)
            sentences << filled(pattern,
                                {typed, zxid, QString::number(shown.epoch()), QString::number(shown.counter())});
    }
    return sentences;
}

QString epochChoiceSentence(const EnsemblePlan& plan, const StartingState& state) {
    const auto isAhead = [&state](const StartingState::Server& one) {
        return one.last() > state.server(state.leader).last();
    };
    if (state.leader && std::ranges::any_of(state.servers, isAhead))
        return SituationText::
            tr("A stopped server has writes that the leader lacks, so ZabLab assumes that %1 has just begun epoch %2.")
                .arg(rowName(state.leader))
                .arg(state.epoch);
    const QString joined = joinedEpochSentence(TableNotation(plan), state);
    return joined.isEmpty() ? keptWriteSentence(TableNotation(plan), state) : joined;
}

}  // namespace zab
