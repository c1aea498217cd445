// SPDX-License-Identifier: GPL-3.0-or-later
// Which leader the views show, and the words for who leads. Both are decided here, so that the views agree.
#pragma once

#include "engine/simulator/lab/view_voting.h"
#include "ui/views/kit/view_input.h"

namespace zab {

/// Returns the newest write of an earlier epoch that the leader has committed by taking over, or zero. That is news
/// only until the leader's first own write.
Zxid inheritedWriteOf(const ViewInput& in);

bool isLeading(const ServerView& server);

/// Returns the leader that the Writes and Logs views are drawn around, or nullptr if no running server is LEADING.
/// If several are, the first of these rules that applies decides:
/// 1. The leader with the newest epoch, while it is synchronizing a learner.
/// 2. The leader that the last request went to, even if it has been replaced.
/// 3. ClusterView::leader.
/// 4. The leader with the newest epoch.
const ServerView* shownLeader(const ViewInput& in);

/// "S3 leads", "Leader S4 is frozen", "2 leaders", "No leader".
QString leadersTitle(const ClusterView& cluster);
/// Describes an old leader that leadersTitle() does not count. The text is empty if there is none.
QString replacedLeaderWords(const ClusterView& cluster);

/// Returns the newest write that the server has, whether or not it is applied.
Zxid newestWriteOf(const ServerView& server);

/// Returns the zxid that the server would vote with, which is the one on its card. In an epoch without writes, that of
/// the leader and of its snapshots is in no log, such as 2.0.
Zxid historyZxidOf(const ClusterView& cluster, const ServerView& server);

int unknownServers(const ClusterView& cluster);
bool hasInferredState(const ServerView* server);
QString markedIfInferred(bool isInferred, const QString& words);

/// Whether a lesson tells of ZAB as textbooks do, in two modes and four phases.
bool showsTextbookPhases(const ViewInput& in);
/// Returns the phase of the leader that has come furthest, or nothing if no server is up.
std::optional<Phase> phaseOfEnsemble(const ClusterView& cluster);

}  // namespace zab
