// SPDX-License-Identifier: GPL-3.0-or-later
// One run of a program against a fresh ensemble, with at most one fault.
#pragma once

#include "app/testing/sweep/run_log.h"
#include "app/testing/sweep/sweep.h"
#include "engine/core/platform/child_process.h"

#include <QElapsedTimer>
#include <QTimer>

#include <memory>

namespace zab {

class ControlPort;
class Serving;

struct TrialResult {
    QString problem;  ///< why the program could not be run; then nothing else counts
    RunLog log;
    bool hasPassed = false, hasHung = false;
    double seconds = 0;
    QString output, reason;  ///< as in SweepFailure
    QString record;
    RunPlace end;
};

/// Destroying it ends the program and its children.
class Trial : public QObject {
public:
    static constexpr const char* kTitle = "zab test";  ///< of its record

    /// Calls `done` once, from the event loop. Do not destroy the trial in that call.
    Trial(const SweepOptions& options, std::optional<RequestFault> fault, const QString& record,
          std::chrono::milliseconds timeout, std::function<void(TrialResult)> done);
    ~Trial() override;

private:
    void startEnsemble();
    void startProgram(const QString& hosts);
    void takeOutput();
    void finish(const QString& problem = {});

    const SweepOptions& m_options;
    std::function<void(TrialResult)> m_done;
    TrialResult m_result;
    QByteArray m_output;
    bool m_hasFailLine = false;
    QTimer m_timeout;
    QElapsedTimer m_clock;
    std::unique_ptr<Serving> m_serving;
    std::unique_ptr<ControlPort> m_control;
    platform::ProcessTree m_program;
};

}  // namespace zab
