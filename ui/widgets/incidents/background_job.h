// SPDX-License-Identifier: GPL-3.0-or-later
// One long job at a time in a thread of its own, with a progress message and a Cancel button.
#pragma once

#include "engine/real_ensemble/logs/log_reader.h"

#include <QObject>
#include <QThread>
#include <QTimer>

#include <atomic>

namespace zab {

class Messages;

class BackgroundJob : public QObject {
    Q_OBJECT
public:
    /// Runs in the job's thread. What it returns is called in the window's thread, unless the job was canceled.
    using Work = std::function<std::function<void()>(const real::ReadProgress&)>;

    BackgroundJob(Messages& messages, QObject* parent);
    ~BackgroundJob() override;

    /// Cancels the job before it.
    void start(const QString& doing, Work work);
    void cancel();
    /// Finishes the job here if it ends within that time. Only for a window that is not shown yet.
    void waitBriefly(int ms);
    [[nodiscard]] bool isRunning() const { return m_current != nullptr; }

private:
    struct Job {
        QThread* thread = nullptr;
        std::atomic<bool> isCanceled = false;
        std::atomic<int> percent = -1;
        std::function<void()> then;
    };
    void showProgress();
    void finish(const std::shared_ptr<Job>& job);

    Messages& m_messages;
    std::shared_ptr<Job> m_current;
    QString m_doing;
    QTimer m_tick;
};

}  // namespace zab
