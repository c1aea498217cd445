// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/hunt_client.h"

#include <utility>

namespace zab {

HuntClient::HuntClient(QObject* parent) : QObject(parent) { connect(&m_job, &Job::progressed, this, &HuntClient::take); }

bool HuntClient::begin(Hunt hunt) {
    if (isOn()) return false;
    m_work = std::make_shared<HuntWork>(std::move(hunt));
    const Job::Then end = [this] {
        take();
        emit ended();
    };
    m_job.start([work = m_work, end](Job::Control& control) { return work->advance(control) ? Job::Then() : end; },
                QThread::LowPriority);   // the run in the window goes on smoothly
    m_cancelling = false;
    m_report = {};
    m_seconds = m_shortening = 0;
    m_clock.start();
    emit changed();
    return true;
}

void HuntClient::cancel() {
    if (!isOn()) return;
    m_cancelling = true;
    m_job.stop();
    emit changed();
}

void HuntClient::take() {
    m_report = m_work->report();
    const bool searching = !m_report.shrinking && m_report.replays == 0;
    const double all = static_cast<double>(m_clock.nsecsElapsed()) / 1e9;
    if (searching || m_seconds == 0) m_seconds = all;
    else m_shortening = all - m_seconds;
    emit changed();
}

}  // namespace zab
