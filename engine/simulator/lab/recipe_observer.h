// SPDX-License-Identifier: GPL-3.0-or-later
// Counts what recipes cost (§10): turns, notifications, reads and packets per release. Computed from the trace alone.
#pragma once

#include "engine/simulator/lab/recipe_view.h"
#include "engine/simulator/trace/trace.h"

#include <map>

namespace zab {

/// A regular value, copied into checkpoints. Every event once, in order; nothing but a comparison where no recipe runs.
class RecipeObserver {
public:
    /// What happened at one path.
    struct Turn {
        RecipeTurnView view;
        std::int64_t number = -1;   ///< of the znode that was given back
    };
    struct Member {
        SimTime asked, acquired;
        bool holds = false;
        bool isInLine = false;
        std::string deleted;        ///< see RecipePartView
        std::int64_t number = -1;
        std::int64_t turn = -1;     ///< what it does now comes from the end of that turn; counted from 0 over the whole run
        EventId reason = kNoEvent, created = kNoEvent;
    };
    struct Tally {
        std::string path;
        RecipeKind kind = RecipeKind::Lock;
        std::int64_t acquired = 0, turnCount = 0, notifications = 0, reads = 0, packets = 0;
        std::vector<Turn> turns;    ///< the newest
        std::map<ClientId, Member> members;
        EventId lastEvent = kNoEvent;
        RecipeWake wake;
        bool isHandover = false;    ///< `wake` is one
        RecipeHandover handover;
        ResourceUse lastUse;
    };

    void observe(const Event& e, const Trace& trace) {
        if (e.kind == EventKind::WatchFired && !m_tallies.empty()) return fired(e, trace);
        if (!e.actor.isClient()) return;
        if (e.kind >= EventKind::RecipeAsked && e.kind <= EventKind::RecipeLearned) return recipe(e, trace);
        if (m_tallies.empty()) return;
        if (e.kind == EventKind::ClientWatchEvent || e.kind == EventKind::ClientRequest || e.kind == EventKind::ClientReply) return traffic(e, trace);
        if (e.kind == EventKind::ResourceAnswered) used(e);
        if (e.rule != RuleId{} && e.text >= 0) decision(e);
    }
    /// nullptr if nobody has taken part there.
    const Tally* find(const std::string& path) const;

private:
    void recipe(const Event& e, const Trace& trace);
    void traffic(const Event& e, const Trace& trace);
    void fired(const Event& e, const Trace& trace);
    void used(const Event& e);
    Tally* tallyOf(ClientId client, const std::string& path);
    void decision(const Event& e);
    void endTurn(Tally& t, ClientId client, Member& m, SimTime now);

    std::map<std::int32_t, Tally> m_tallies;   ///< by the text of the path
};

}  // namespace zab
