// SPDX-License-Identifier: GPL-3.0-or-later
// Asks the explainer about the shown run. Reasons come at once. Whatever needs copies of the run to be played
// comes from a job.
#pragma once

#include "engine/runtime/host/job.h"
#include "engine/teaching/explain/outlook.h"
#include "engine/teaching/explain/subject_explanation.h"

namespace zab {

class LabClient;
class TraceFeed;

class ExplainerClient : public QObject {
    Q_OBJECT
public:
    ExplainerClient(LabClient& client, const TraceFeed& feed, QObject* parent = nullptr);

    /// The engine sends copies of the run only while this is on, starting with its next batch.
    void setActive(bool isActive);
    bool hasRun() const;
    /// Both are empty until the first copy has arrived.
    std::vector<Answer> explain(const Subject& subject) const;
    Explanation explanationOf(const Subject& subject) const;
    /// The answer with its deciding actions, once they have been found. Until then, and during play, it is unchanged.
    Answer withDecidingActions(const Subject& subject, const Answer& answer);
    /// Of those that withDecidingActions() was last asked for.
    bool seeksDecidingActions() const { return m_trialJob.isRunning(); }
    /// Starts on the outlook of that answer, unless it is known or being computed. nullptr: none is wanted.
    void lookAhead(const Answer* answer);
    /// Nothing while it is being computed. During play, it is that of a few frames ago.
    const std::optional<Outlook>& outlook() const { return m_outlook; }

signals:
    void outlookArrived();
    void decidingActionsArrived();

private:
    struct Asked {
        Answer answer;
        std::uint64_t run = 0;
        std::int64_t step = 0;
        SimTime now;
        bool operator==(const Asked&) const = default;
    };

    LabClient& m_client;
    const TraceFeed& m_feed;
    bool m_isActive = false;
    std::optional<Asked> m_asked, m_tried;
    std::optional<Outlook> m_outlook;
    std::optional<Answer> m_corrected;  ///< m_tried's answer, with its deciding actions
    Job m_job{this}, m_trialJob{this};
};

}  // namespace zab
