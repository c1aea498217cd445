// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/observed_client.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/words/text/observation_words.h"

namespace zab {

ObservedClient::ObservedClient(LabClient& client, TraceFeed& feed, QObject* parent)
    : QObject(parent), m_client(client), m_feed(feed) {
    constexpr int kGatherMs = 16;
    m_soon.setSingleShot(true);
    m_soon.setInterval(kGatherMs);
    // One update at a time, or the window would never stop waiting for a busy ensemble.
    connect(&m_soon, &QTimer::timeout, this, [this] { m_feed.waits() ? m_soon.start() : update(); });
    connect(&client, &LabClient::scriptChanged, this, &ObservedClient::close);
}

void ObservedClient::open(real::ObservedInput input, const QString& title, std::optional<real::WallTime> startAt) {
    close();
    if (m_feed.progress().branch.script) m_left = m_feed.progress().branch;
    const real::ObservedRun& run = m_run.emplace(
        std::move(input), [](const real::Observation& seen) { return real::observationSentence(seen).toStdString(); });
    m_grows = run.source() == ViewSource::Live && !startAt;
    m_client.openObserved({.seen = std::make_shared<const real::ObservedRun>(run),
                           .grows = m_grows,
                           .title = title.toStdString(),
                           .start = startAt ? msec(*startAt - run.zero()) : kNever});
    emit opened(title);
}

void ObservedClient::close() {
    if (!m_run) return;
    m_run.reset();
    m_grows = false;
    emit closed();
}

void ObservedClient::grow(std::vector<real::Observation> observations) {
    if (!m_run) return;
    for (real::Observation& seen : observations) m_run->append(std::move(seen));
    if (!m_soon.isActive()) m_soon.start();
}

void ObservedClient::endGrowth() {
    m_grows = false;
    update();
}

void ObservedClient::seek(real::WallTime time) {
    if (m_run) m_client.post(SeekToTime{msec(time - m_run->zero())});
}

void ObservedClient::retranslate() {
    if (!m_run) return;
    m_run->redescribe();
    m_client.reopenObserved({.seen = std::make_shared<const real::ObservedRun>(*m_run), .grows = m_grows});
}

void ObservedClient::update() {
    if (m_run)
        m_client.post(UpdateObserved{m_client.run(), std::make_shared<const real::ObservedRun>(*m_run), m_grows});
}

}  // namespace zab
