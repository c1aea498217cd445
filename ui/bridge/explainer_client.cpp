// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/explainer_client.h"

#include "engine/teaching/explain/deciding_actions.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/sliced_job.h"
#include "ui/bridge/trace_feed.h"

namespace zab {

ExplainerClient::ExplainerClient(LabClient& client, const TraceFeed& feed, QObject* parent)
    : QObject(parent), m_client(client), m_feed(feed) {}

void ExplainerClient::setActive(bool isActive) {
    if (std::exchange(m_isActive, isActive) != isActive) m_client.post(SendCopies{isActive});
    if (!isActive) lookAhead(nullptr);
}

bool ExplainerClient::hasRun() const { return m_feed.copyOfRun() != nullptr; }

std::vector<Answer> ExplainerClient::explain(const Subject& subject) const {
    return hasRun() ? zab::explain(*m_feed.copyOfRun(), subject) : std::vector<Answer>();
}

Explanation ExplainerClient::explanationOf(const Subject& subject) const {
    return hasRun() ? zab::explanationOf(*m_feed.copyOfRun(), subject) : Explanation();
}

Answer ExplainerClient::withDecidingActions(const Subject& subject, const Answer& answer) {
    const ClusterView& view = *m_feed.view();
    Asked asked{answer, view.run, view.step, view.now};
    if (m_tried == asked) return m_corrected.value_or(answer);
    m_trialJob.cancel();
    m_tried.reset();
    m_corrected.reset();
    if (view.playing) return answer;
    m_tried = std::move(asked);
    startSlices(m_trialJob, zab::withDecidingActions(*m_feed.copyOfRun(), subject, answer), answer,
                [this](const Answer& found) {
                    m_corrected = found;
                    if (found != m_tried->answer) emit decidingActionsArrived();
                });
    return answer;
}

void ExplainerClient::lookAhead(const Answer* answer) {
    if (!answer || !hasRun()) {
        m_job.cancel();
        m_asked.reset();
        return m_outlook.reset();
    }
    const ClusterView& view = *m_feed.view();
    Asked asked{*answer, view.run, view.step, view.now};
    if (m_asked == asked) return;
    // During play, the last outlook stays until the next one is there, so that the text does not flicker.
    const bool goesOn =
        view.playing && m_asked && m_asked->run == asked.run && m_asked->answer.question == answer->question;
    if (goesOn && m_job.isRunning()) return;
    if (!goesOn) m_outlook.reset();
    m_asked = std::move(asked);
    startSlices(m_job, outlookOf(*m_feed.copyOfRun(), *answer), Outlook(), [this](const Outlook& found) {
        m_outlook = found;
        emit outlookArrived();
    });
}

}  // namespace zab
