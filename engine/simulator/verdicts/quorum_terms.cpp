// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/quorum_terms.h"

// The engine has no Qt. The mark is only for lupdate.
#ifndef QT_TRANSLATE_NOOP
#define QT_TRANSLATE_NOOP(context, text) text
#endif

namespace zab {

const char* uncountedSentenceOf(ClauseId id) {
    using enum ClauseId;
    // clang-format off
    switch (id) {
        case KeepsQuorum: return QT_TRANSLATE_NOOP("Verdict", "%1 keeps leading, because it still has a quorum.");
        case TooFewRun: return QT_TRANSLATE_NOOP("Verdict", "No leader can be elected: the working voters are not a quorum.");
        case TooFewLinked: return QT_TRANSLATE_NOOP("Verdict", "No leader can be elected: even the largest side is not a quorum.");
        case LeadsTooFew: return QT_TRANSLATE_NOOP("Verdict", "%1 lacks a quorum, so it can commit no new write for now.");
        case SteppedDown: return QT_TRANSLATE_NOOP("Verdict", "%1 stepped down as the leader, because it had lost its quorum.");
        case InTouchWithOnly: return QT_TRANSLATE_NOOP("Verdict", "%2 can reach no voter but %1.");
        case InTouchWithNobody: return QT_TRANSLATE_NOOP("Verdict", "%1 can reach no other voter.");
        case VotesSoFar: return QT_TRANSLATE_NOOP("Verdict", "%1 is counting votes for %2, and has no quorum yet.");
        case OwnVotesSoFar: return QT_TRANSLATE_NOOP("Verdict", "%1 is counting votes for itself, and has no quorum yet.");
        case AwaitsEpochs: return QT_TRANSLATE_NOOP("Verdict", "%1 won the election, but must first learn the epochs of a quorum.");
        case AwaitsEpochAcks: return QT_TRANSLATE_NOOP("Verdict", "%1 won the election, but a quorum must first accept its new epoch.");
        case AwaitsHistoryAcks: return QT_TRANSLATE_NOOP("Verdict", "%1 won the election, but a quorum must first store its history.");
        case HadQuorum: return QT_TRANSLATE_NOOP("Verdict", "Write %2 was committed once %1 had acknowledged it.");
        case HasAcks: return QT_TRANSLATE_NOOP("Verdict", "Write %2 has been acknowledged only by %1.");
        case HasNoAcks: return QT_TRANSLATE_NOOP("Verdict", "Write %1 has no ACK yet, not even the leader's own.");
        case LacksAcks: return QT_TRANSLATE_NOOP("Verdict", "Write %1 is stuck: its ACKs are not a quorum.");
        case SessionLacksAcks: return QT_TRANSLATE_NOOP("Verdict", "%1 cannot connect yet: a new session is a write, and its ACKs are not a quorum.");
        default: return nullptr;
    }
    // clang-format on
}

bool hasQuorumTerms(const Clause& clause) {
    using enum ClauseId;
    if (clause.tail.empty()) return false;
    const ClauseId tail = clause.tail.front().id;
    return tail == NeedsGroups || tail == HasGroups || tail == HasWeight;
}

Clause inQuorumTerms(Clause clause, const EnsembleConfig& config, std::optional<ServerSet> counted) {
    using enum ClauseId;
    if (!hierarchical(config) || !uncountedSentenceOf(clause.id) || !clause.tail.empty()) return clause;
    const QuorumTerms terms = quorumTermsOf(config, counted.value_or(ServerSet()));
    if (terms.isByWeight)
        return counted ? continued(clause, HasWeight, terms.has, terms.needed, terms.all)
                       : continued(clause, NeedsGroups, 1, 1);
    std::string groups;
    for (const int group : terms.groups) groups += (groups.empty() ? "" : ", ") + std::to_string(group);
    return counted ? continued(clause, HasGroups, groups, terms.needed, terms.all)
                   : continued(clause, NeedsGroups, terms.needed, terms.all);
}

}  // namespace zab
