// SPDX-License-Identifier: GPL-3.0-or-later
// Looks for words in the znodes and events of one moment, a little at a time: there may be millions.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/trace/trace.h"
#include "ui/features/search/search_words.h"
#include "ui/models/lens/lens.h"

#include <QDeadlineTimer>
#include <QHash>

#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace zab {

class RunSearch {
public:
    static constexpr int kMost = 50;  ///< The limit applies separately to znodes and to events (newest first).
    struct Hit {
        Selection what;
        QString text;
    };

    /// A znode is found on the server whose tree `lens` shows, else on any other; pings and timers only if it shows
    /// them.
    RunSearch(SearchWords words, Trace trace, std::shared_ptr<const ClusterView> view, const Lens& lens);

    /// Continues the search until the deadline, and returns the new hits.
    std::vector<Hit> goOn(QDeadlineTimer until);
    bool isDone() const { return m_paths.empty() && (m_before == 0 || m_events == kMost); }
    /// Whether the search has reached kMost, so that some matches may be missing.
    bool isCut() const { return m_events == kMost || m_znodes.size() == kMost; }

private:
    void nextZnode(std::vector<Hit>& hits);
    void nextEvent(std::vector<Hit>& hits);
    QString wordsOf(const Event& event) const;

    SearchWords m_words, m_plainWords;
    Trace m_trace;
    std::shared_ptr<const ClusterView> m_view;
    bool m_hideNoise;
    std::vector<std::pair<const ServerView*, std::string>> m_paths;  ///< still to be visited, from the back
    std::set<std::string> m_znodes;                                  ///< found
    EventId m_before;                                                ///< events before this one are still to be read
    std::size_t m_moments;  ///< likewise of the moments, which outlive the other events
    int m_events = 0;
    QHash<std::uint64_t, bool> m_forms;  ///< events that differ only in their numbers are put into words once
};

}  // namespace zab
