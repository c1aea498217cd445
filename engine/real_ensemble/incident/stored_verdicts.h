// SPDX-License-Identifier: GPL-3.0-or-later
// Decides which of the logged transactions were committed, which were dropped, and of which that is unknown.
#pragma once

#include "engine/real_ensemble/incident/stored_files.h"

#include <span>

namespace zab::real::stored {

/// The history went on from `end` to the first transaction of a later epoch, and has nothing in between.
struct Handover {
    Zxid end;
    Evidence evidence;
};

struct Verdicts {
    std::map<Epoch, Handover> handovers;  ///< by the later epoch
    std::map<Epoch, Zxid> committedUpTo;

    [[nodiscard]] bool isCommitted(Zxid zxid) const;
    /// Returns the handover that skipped `zxid`, or nullptr if the transaction was not dropped.
    [[nodiscard]] const Handover* droppedBy(Zxid zxid) const;
};

/// The elections since the epochs last began again, as they do when all data is lost.
std::span<const Election> electionsSinceWipe(const Incident& incident);

Verdicts judge(const std::vector<Directory>& directories, const Members& members, const Incident& incident);
/// Corrects and completes Incident::neverCommitted.
void refineNeverCommitted(Incident& incident, const std::vector<Directory>& directories, const Verdicts& verdicts);

}  // namespace zab::real::stored
