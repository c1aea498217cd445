// SPDX-License-Identifier: GPL-3.0-or-later
// What is known of a real ensemble after some observations, in the form that the views draw.
#pragma once

#include "engine/real_ensemble/observed/observed_input.h"

namespace zab::real {

/// How well the state that follows from the observation is known.
Certainty certaintyOfState(const Observation& seen);

class ObservedState {
public:
    ObservedState(ViewSource source, const std::vector<ObservedServer>& servers);

    void take(const Observation& seen);
    /// The returned view has no time or position. `treeAt` may be empty.
    [[nodiscard]] ClusterView view(const std::function<std::optional<DataTree>(Zxid)>& treeAt) const;

    [[nodiscard]] const MyIds& myIds() const { return m_view.myIds; }
    /// None for a server that the views do not show.
    [[nodiscard]] ServerId rankOf(MyId id) const;
    [[nodiscard]] const ServerView* find(MyId id) const;

private:
    ServerView* serverOf(MyId id);
    void takeAt(ServerView& server, const Observation& seen);
    void takeRole(ServerView& server, const Observation& seen);
    void takeServing(ServerView& server, const Observation& seen);
    void takeVote(ServerView& server, const Observation& seen);
    void takeSync(ServerView& server, const Observation& seen);
    void takeTransaction(const Observation& seen);
    void commitUpTo(ServerView& server, Zxid zxid);

    ClusterView m_view;
    std::shared_ptr<const SeenTree> m_tree;
};

}  // namespace zab::real
