// SPDX-License-Identifier: GPL-3.0-or-later
// Says in one sentence why a run failed, and which failed runs have the same cause.
#pragma once

#include "app/testing/sweep/trial.h"

namespace zab {

struct Diagnosis {
    QString sentence;
    BugCause cause;
    QString advice{};
};

/// `baseline` is the run without faults. The sentence states only what the trace shows or the program says.
Diagnosis diagnose(const TrialResult& failed, const TrialResult& baseline, const SweepOptions& options);
/// Words a finding as a warning, for a run that has passed.
Diagnosis warningOf(const TraceFinding& finding, const RunLog& log);

/// "the reply to its second create of /jobs/a- is lost"
QString faultClause(const RequestFault& fault);
/// The line that most likely tells why a program ended: the last one that names an error, or else the last one.
/// The banners of Java and its loggers never count.
QString lastWordsOf(const QString& output);
bool namesConnectionError(const QString& message);
/// Removes the numbers and paths in which two messages about the same bug differ.
QString gistOf(QString message);

}  // namespace zab
