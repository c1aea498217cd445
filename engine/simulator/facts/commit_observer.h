// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the CommitHistory of a run. The observer is part of each checkpoint, so the history is correct after a seek.
#pragma once

#include "engine/core/base/event.h"
#include "engine/core/base/fifo.h"
#include "engine/simulator/facts/commit_history.h"

namespace zab {

class World;

class CommitObserver {
public:
    /// `world` is the state at the end of the step that produced the event.
    void observe(const Event& e, const World& world) {
        switch (e.kind) {
            case EventKind::ProposalMade: return proposed(e);
            case EventKind::Committed: return committed(e, world);
            case EventKind::Command:
            case EventKind::ConnectionClosed:
            case EventKind::LeaderEstablished:
            case EventKind::PhaseChanged:
            case EventKind::QuorumLost:
            case EventKind::ServerExited:
            case EventKind::ServerServing:
            case EventKind::StateChanged: return checkQuorum(e, world);
            default: return;
        }
    }
    const CommitHistory& history() const { return m_history; }

private:
    struct Proposed {
        Zxid zxid;
        SimTime time;
    };
    void proposed(const Event& e);
    void committed(const Event& e, const World& world);
    void checkQuorum(const Event& e, const World& world);
    bool isOut() const { return !m_history.outages.empty() && !m_history.outages.back().isOver(); }

    CommitHistory m_history;
    Fifo<Proposed> m_open;      ///< the uncommitted proposals, in zxid order
    ServerId m_leader;          ///< the leader that can commit, or 0
    bool m_isUnproven = false;  ///< A repair has ended the last outage, and there has been no commit or action since.
};

}  // namespace zab
