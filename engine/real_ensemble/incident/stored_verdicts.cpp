// SPDX-License-Identifier: GPL-3.0-or-later
// A transaction log does not mark commits. They follow from who else has a transaction, and from what comes after it.
#include "engine/real_ensemble/incident/stored_verdicts.h"

#include <algorithm>

namespace zab::real::stored {
namespace {

void raiseCommitted(Verdicts& verdicts, Zxid zxid) {
    Zxid& known = verdicts.committedUpTo[zxid.epoch()];
    known = std::max(known, zxid);
}

/// Whether the directories that pass `test` are those of a majority. Without a list of members, the logs may mention
/// only some of the servers, so one server alone proves nothing.
bool isMajority(const std::vector<Directory>& directories, const Members& members, const Incident& incident,
                const std::function<bool(const Directory&)>& test) {
    std::set<MyId> voters = members.voters, passed;
    if (voters.empty())
        for (const ServerHistory& server : incident.servers)
            if (!server.isObserver) voters.insert(server.id);
    for (const Directory& directory : directories)
        if (voters.contains(directory.server) && test(directory)) passed.insert(directory.server);
    return 2 * passed.size() > voters.size() && (passed.size() > 1 || !members.voters.empty());
}

void addHeldTransactions(Verdicts& verdicts, const std::vector<Directory>& directories, const Members& members,
                         const Incident& incident) {
    for (const Directory& directory : directories) {
        for (const auto& range : directory.covered) {
            const Zxid last = range.second;
            const auto hasIt = [last](const Directory& other) { return other.holds(last); };
            // An observer is only told of commits, and a standalone server, with its epoch 0, is its own majority.
            if (members.observers.contains(directory.server) || last.epoch() == 0 ||
                isMajority(directories, members, incident, hasIt))
                raiseCommitted(verdicts, last);
        }
        // A snapshot has only what was committed, unless it was taken at a start, which replays the whole log.
        for (const File& snapshot : directory.snapshots)
            if (directory.holds(snapshot.name.next()) && snapshot.name.counter() > 0)
                raiseCommitted(verdicts, snapshot.name);
    }
}

/// What one server says about the end of the history when an epoch began.
struct Witness {
    Handover handover;
    bool isUnbroken = false;  ///< both sides are in one file, so no file can be missing between them
};

/// `before` is the preceding run in the order of the files, or nullptr. Its epoch need not be older than `epoch`.
std::optional<Witness> witnessOf(const Directory& directory, const Run* before, Epoch epoch, const LineRef& file) {
    if (before && (before->endsInDamage || before->last.epoch() >= epoch)) return std::nullopt;
    const File* snapshot = nullptr;
    for (const File& one : directory.snapshots)
        if (one.name <= Zxid::make(epoch, 0)) snapshot = &one;
    // After a SNAP, a server's log says nothing about the history before the snapshot.
    if (snapshot && (!before || snapshot->name > before->last)) {
        if (snapshot->name.counter() == 0 && snapshot->name.value != 0) return std::nullopt;
        return Witness{{snapshot->name, {Certainty::Inferred, {citeFile(snapshot->path)}}}, false};
    }
    if (!before) return std::nullopt;
    return Witness{{before->last, {Certainty::Inferred, {before->file}}}, before->file == file};
}

/// An unbroken log can only have extra transactions, left behind by a SNAP, so the earliest end is best. Any other log
/// may also lack a file, so the latest end is best.
bool isBetter(const Witness& a, const Witness& b) {
    if (a.isUnbroken != b.isUnbroken) return a.isUnbroken;
    return a.isUnbroken ? a.handover.end < b.handover.end : a.handover.end > b.handover.end;
}

void addHandovers(Verdicts& verdicts, const std::vector<Directory>& directories, const Members& members,
                  const Incident& incident) {
    std::map<Epoch, Witness> best;
    const auto hear = [&](Epoch epoch, const std::optional<Witness>& witness) {
        if (witness && (!best.contains(epoch) || isBetter(*witness, best[epoch]))) best[epoch] = *witness;
    };
    for (const Directory& directory : directories) {
        const Run* before = nullptr;
        for (const Run& run : directory.runs) {
            if (run.first.counter() == 1)
                hear(run.first.epoch(), witnessOf(directory, before, run.first.epoch(), run.file));
            before = &run;
        }
        // An epoch that has no write yet counts once a majority has entered it.
        const Epoch epoch = directory.currentEpoch;
        const auto hasEntered = [epoch](const Directory& other) { return other.currentEpoch == epoch; };
        if (before && isMajority(directories, members, incident, hasEntered))
            hear(epoch, witnessOf(directory, before, epoch, nullptr));
    }
    for (const auto& [epoch, witness] : best) verdicts.handovers[epoch] = witness.handover;
}

/// The election whose leader made that server drop the writes; nullptr if the logs do not show it.
const Election* electionThatDropped(const NeverCommitted& writes, std::span<const Election> elections) {
    for (const Election& election : elections)
        for (const LearnerSync& learner : election.learners)
            if (learner.server == writes.server && learner.had == writes.to && election.epoch > writes.to.epoch())
                return &election;
    return nullptr;
}

bool isBeforeWipe(const NeverCommitted& writes, const Incident& incident) {
    const std::span<const Election> since = electionsSinceWipe(incident);
    return since.size() < incident.elections.size() && !electionThatDropped(writes, since);
}

void addWhatLogsShow(Verdicts& verdicts, const Incident& incident) {
    for (const Election& election : electionsSinceWipe(incident))
        for (const LearnerSync& learner : election.learners)
            if (learner.servesFrom && learner.got && learner.got->counter() > 0 && election.established)
                raiseCommitted(verdicts, *learner.got);
    for (const NeverCommitted& writes : incident.neverCommitted) {
        if (isBeforeWipe(writes, incident) || writes.from.counter() < 2) continue;
        const Epoch next = writes.to.epoch() + 1;
        const auto known = verdicts.handovers.lower_bound(next);
        if (known == verdicts.handovers.end() || known->second.end.epoch() >= next)
            verdicts.handovers[next] = {writes.from.previous(), writes.evidence};
    }
}

/// Adds the dropped part of first..last, which are of one epoch, or merges it with what the logs told.
void addDropped(Incident& incident, const Verdicts& verdicts, NeverCommitted writes) {
    const Handover* handover = verdicts.droppedBy(writes.to);
    if (!handover || writes.to.counter() == 0) return;
    writes.from = std::max(writes.from, handover->end.next());
    const auto same = std::ranges::find_if(incident.neverCommitted, [&](const NeverCommitted& other) {
        return other.server == writes.server && other.from <= writes.to && writes.from <= other.to &&
               !isBeforeWipe(other, incident);
    });
    if (same != incident.neverCommitted.end()) {
        same->from = std::min(same->from, writes.from);
        same->to = std::max(same->to, writes.to);
        return;
    }
    std::vector<LineRef>& lines = writes.evidence.lines;
    lines.insert(lines.end(), handover->evidence.lines.begin(), handover->evidence.lines.end());
    incident.neverCommitted.push_back(std::move(writes));
}

LineRef fileThatHolds(const Directory& directory, Zxid zxid) {
    for (const Run& run : directory.runs)
        if (run.first <= zxid && zxid <= run.last) return run.file;
    return nullptr;
}

}  // namespace

bool Verdicts::isCommitted(Zxid zxid) const {
    const auto known = committedUpTo.find(zxid.epoch());
    return known != committedUpTo.end() && zxid <= known->second;
}

const Handover* Verdicts::droppedBy(Zxid zxid) const {
    const auto next = handovers.upper_bound(zxid.epoch());
    return next != handovers.end() && next->second.end < zxid && !isCommitted(zxid) ? &next->second : nullptr;
}

std::span<const Election> electionsSinceWipe(const Incident& incident) {
    std::size_t first = 0;
    Epoch newest = 0;
    for (std::size_t i = 0; i < incident.elections.size(); ++i) {
        const Election& election = incident.elections[i];
        if (!election.epoch || !election.established) continue;
        if (*election.epoch <= newest) first = i;
        newest = *election.epoch;
    }
    return std::span(incident.elections).subspan(first);
}

Verdicts judge(const std::vector<Directory>& directories, const Members& members, const Incident& incident) {
    Verdicts verdicts;
    addHeldTransactions(verdicts, directories, members, incident);
    addHandovers(verdicts, directories, members, incident);
    addWhatLogsShow(verdicts, incident);
    // A handover that passes over a committed transaction rests on files that are incomplete.
    std::erase_if(verdicts.handovers, [&](const auto& entry) {
        const auto later = verdicts.committedUpTo.lower_bound(entry.first);
        return later != verdicts.committedUpTo.begin() && std::prev(later)->second > entry.second.end;
    });
    for (const auto& [epoch, handover] : verdicts.handovers) raiseCommitted(verdicts, handover.end);
    return verdicts;
}

void refineNeverCommitted(Incident& incident, const std::vector<Directory>& directories, const Verdicts& verdicts) {
    std::erase_if(incident.neverCommitted, [&](const NeverCommitted& writes) {
        return writes.evidence.certainty != Certainty::Logged && !isBeforeWipe(writes, incident) &&
               verdicts.isCommitted(writes.to);
    });
    for (const Election& election : electionsSinceWipe(incident))
        for (const LearnerSync& learner : election.learners)
            if (learner.had)
                addDropped(incident, verdicts,
                           {learner.server,
                            Zxid::make(learner.had->epoch(), 1),
                            *learner.had,
                            std::nullopt,
                            {Certainty::Inferred, learner.evidence.lines}});
    for (const Directory& directory : directories) {
        if (directory.server == kNoServer) continue;
        for (const auto& [first, last] : directory.covered)
            addDropped(incident, verdicts, {directory.server, first, last, true, {Certainty::Inferred, {}}});
        for (NeverCommitted& writes : incident.neverCommitted) {
            if (writes.server != directory.server || directory.runs.empty()) continue;
            const LineRef file = isBeforeWipe(writes, incident) ? nullptr : fileThatHolds(directory, writes.from);
            if (file) {
                writes.stillOnDisk = true;
                std::vector<LineRef>& lines = writes.evidence.lines;
                lines.insert(lines.empty() || lines.front()->number > 0 ? lines.end() : lines.begin(), file);
            } else if (!writes.stillOnDisk && std::ranges::none_of(directory.runs, &Run::endsInDamage)) {
                writes.stillOnDisk = false;
            }
        }
    }
}

}  // namespace zab::real::stored
