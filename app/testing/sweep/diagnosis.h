// SPDX-License-Identifier: GPL-3.0-or-later
// Says in one sentence why a run failed, and which failed runs have the same cause.
#pragma once

#include "app/testing/sweep/trial.h"

namespace zab {

struct Diagnosis {
    QString sentence;
    QString cause;  ///< equal for the runs that one fix would probably cure; not for display
};

/// `baseline` is the run without faults. The sentence states only what the trace shows or the program says.
/// For `ownFaultsFailure`, see SweepOptions.
Diagnosis diagnose(const TrialResult& failed, const RunLog& baseline, const QString& ownFaultsFailure);

/// "the reply to its second create of /jobs/a- is lost"
QString faultClause(const RequestFault& fault);
/// The line that most likely tells why a program ended: the last one that names an error, or else the last one.
QString lastWordsOf(const QString& output);

}  // namespace zab
