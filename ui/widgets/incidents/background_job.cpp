// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/incidents/background_job.h"

#include "ui/widgets/shell/messages.h"

namespace zab {

BackgroundJob::BackgroundJob(Messages& messages, QObject* parent) : QObject(parent), m_messages(messages) {
    constexpr int kTickMs = 250;
    m_tick.setInterval(kTickMs);
    connect(&m_tick, &QTimer::timeout, this, &BackgroundJob::showProgress);
}

BackgroundJob::~BackgroundJob() {
    if (m_current) m_current->isCanceled = true;
    for (QThread* thread : findChildren<QThread*>()) thread->wait();
}

void BackgroundJob::start(const QString& doing, Work work) {
    cancel();
    m_doing = doing;
    const auto job = m_current = std::make_shared<Job>();
    job->thread = QThread::create([job, work = std::move(work)] {
        job->then = work([&job](std::int64_t done, std::int64_t total) {
            job->percent = total > 0 ? static_cast<int>(std::min(done, total) * 100 / total) : -1;
            return !job->isCanceled;
        });
    });
    job->thread->setParent(this);
    connect(job->thread, &QThread::finished, this, [this, job] {
        job->thread->deleteLater();
        finish(job);
    });
    job->thread->start();
    m_tick.start();
}

void BackgroundJob::cancel() {
    if (m_current) m_current->isCanceled = true;
    m_current.reset();
    m_tick.stop();
    m_messages.withdraw("incident");
}

void BackgroundJob::waitBriefly(int ms) {
    if (const std::shared_ptr<Job> job = m_current; job && job->thread->wait(ms)) finish(job);
}

void BackgroundJob::showProgress() {
    if (!m_current) return;
    m_messages.post({.owner = "incident",
                     .text = m_doing,
                     .offers = {{tr("Cancel"), [this] { cancel(); }}},
                     .percent = m_current->percent.load()});
}

void BackgroundJob::finish(const std::shared_ptr<Job>& job) {
    if (job != m_current) return;
    cancel();
    if (job->then) job->then();
}

}  // namespace zab
