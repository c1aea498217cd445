// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/hit_run.h"

namespace zab {

bool deletesUnder(std::string_view parent, const RunLog& log) {
    return std::ranges::any_of(log.ephemerals(), [parent](const CreatedEphemeral& one) {
        return one.deletedBy && parentPath(one.path) == parent;
    });
}

bool isLike(const ProgramCall& call, OpCode op, const std::string& pattern) {
    return call.op == op && matchesPathPattern(pattern, call.path);
}

const ProgramCall* HitRun::interruptedCall() const {
    const std::vector<ProgramCall>& calls = log.calls();
    return hit.call < calls.size() && calls[hit.call].interruptedAt ? &calls[hit.call] : nullptr;
}

bool HitRun::hasHadTimeToRecover() const {
    return hit.reconnectedAt && (serves || log.holdings().time - *hit.reconnectedAt >= sec(2));
}

QString HitRun::faultSort() const {
    return hit.hasLearnedOfExpiry ? kAfterExpiry : interruptedCall() ? "error " : kAfterBreak;
}

QString HitRun::adviceOnExpiry() {
    return tr("An expired session never comes back. Open a new one, and restore your ephemeral znodes and watches.");
}

QString HitRun::adviceOnFault() const {
    if (hit.hasLearnedOfExpiry) return adviceOnExpiry();
    if (interruptedCall()) return tr("Retry the request when the connection is back.");
    return tr(
        "The session and its ephemeral znodes survive a disconnect, so wait for the connection to come back. Set your watches again only if your library drops them, as kazoo does.");
}

// In doubt, a session counts as the replacement if that clears a program which seems to work.
bool HitRun::mayReplaceSession(SessionId other) const {
    if (hasFailed) return hit.newSessions.contains(other);
    const bool keepsSession = hit.reconnectedAt && log.endOf(hit.session) == kNever;
    return !keepsSession && hit.laterSessions.contains(other);
}

}  // namespace zab
