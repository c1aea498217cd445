// SPDX-License-Identifier: GPL-3.0-or-later
// Runs long work without blocking the window: in a thread, or in slices between the window's events.
#pragma once

#include <QThread>
#include <QTimer>

#include <atomic>
#include <functional>
#include <memory>
#include <vector>

namespace zab {

/// Work is only ever asked to stop. Work that ignores this, such as a save, completes even if its job is destroyed.
class Job : public QObject {
    Q_OBJECT
public:
    struct Control {
        std::atomic<bool> shouldStop = false;
        std::atomic<int> percent = -1;  ///< set by the work; -1 if unknown
    };
    /// Delivers the result, in the thread that started the job.
    using Then = std::function<void()>;
    /// Does one slice, and is called again until it returns a Then. It must not throw or touch the window.
    using Work = std::function<Then(Control&)>;

    /// Applies to all work that starts from now on.
    static inline bool usesThreads = QT_CONFIG(thread);

    explicit Job(QObject* parent = nullptr);
    /// Cancels, and waits for all work to end.
    ~Job() override;

    /// Cancels the previous work, and returns at once.
    void start(Work work, QThread::Priority priority = QThread::InheritPriority);
    /// Asks the work to end early. Its result is still delivered.
    void stop();
    /// Asks the work to end early, and discards its result.
    void cancel();
    /// Blocks, and delivers the result if the work ends in time (-1: no limit). Use it only while no window is shown.
    void wait(int ms);
    [[nodiscard]] bool isRunning() const { return m_current != nullptr; }

signals:
    /// Emitted ten times a second while the job is running.
    void progressed(int percent);

private:
    struct Run;
    void runSlices();
    void finish(const std::shared_ptr<Run>& run);

    std::shared_ptr<Run> m_current;
    std::vector<std::shared_ptr<Run>> m_runs;  ///< includes canceled work that has not ended yet
    QTimer m_progressTimer, m_sliceTimer;
};

}  // namespace zab
