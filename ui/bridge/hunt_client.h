// SPDX-License-Identifier: GPL-3.0-or-later
// A hunt as the window sees it: begins, tells how far it is, ends. Lives in the window's thread; nothing here waits.
#pragma once

#include "engine/runtime/host/hunt_work.h"

#include <QElapsedTimer>
#include <QObject>

namespace zab {

class HuntClient : public QObject {
    Q_OBJECT

public:
    explicit HuntClient(QObject* parent = nullptr);

    bool isOn() const { return m_job.isRunning(); }
    /// False if one is on.
    bool begin(Hunt hunt);
    void cancel();
    /// It ends with the run or the batch of states that it is at.
    bool isCancelling() const { return isOn() && m_cancelling; }
    const HuntReport& report() const { return m_report; }
    /// Of wall time that the search has taken; making what was found shorter does not count.
    double seconds() const { return m_seconds; }
    /// And how long what was found has been made shorter.
    double shortening() const { return m_shortening; }

signals:
    void changed();
    void ended();

private:
    void take();

    Job m_job;
    std::shared_ptr<HuntWork> m_work;
    HuntReport m_report;
    QElapsedTimer m_clock;
    double m_seconds = 0, m_shortening = 0;
    bool m_cancelling = false;
};

}  // namespace zab
