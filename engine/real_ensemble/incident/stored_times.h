// SPDX-License-Identifier: GPL-3.0-or-later
// Puts the transactions on the incident's clock, and corrects the times that the logs could only estimate.
#pragma once

#include "engine/real_ensemble/incident/stored_verdicts.h"

namespace zab::real::stored {

/// What a createSession or closeSession transaction says besides its StoredTransaction.
struct SessionDetail {
    std::int64_t timeoutMs = 0;
    bool isByServer = false;  ///< the session was closed without a request from the client
};

/// `transactions` come with their leaders' times.
void refineTimes(Incident& incident, std::vector<StoredTransaction>& transactions,
                 const std::map<Zxid, SessionDetail>& details);

}  // namespace zab::real::stored
