// SPDX-License-Identifier: GPL-3.0-or-later
// Asks the explainer about the shown run. Reasons come at once, and the outlook from a job.
#pragma once

#include "engine/runtime/host/job.h"
#include "engine/teaching/explain/outlook.h"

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
    /// Empty until the first copy has arrived.
    std::vector<Answer> explain(const Subject& subject) const;
    /// Starts on the outlook of that answer, unless it is known or being computed. nullptr: none is wanted.
    void lookAhead(const Answer* answer);
    /// Nothing while it is being computed. During play, it is that of a few frames ago.
    const std::optional<Outlook>& outlook() const { return m_outlook; }

signals:
    void outlookArrived();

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
    std::optional<Asked> m_asked;
    std::optional<Outlook> m_outlook;
    Job m_job{this};
};

}  // namespace zab
