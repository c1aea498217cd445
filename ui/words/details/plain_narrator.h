// SPDX-License-Identifier: GPL-3.0-or-later
// The narrator for a newcomer. It speaks only of the details that the lesson's picture shows.
#pragma once

#include "engine/script/language/shown_details.h"
#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/trace/trace.h"

#include <QCoreApplication>

namespace zab {

struct Evidence;
struct Fact;

/// The trace and the view outlive it.
class PlainNarrator {
    Q_DECLARE_TR_FUNCTIONS(zab::PlainNarrator)

public:
    PlainNarrator(const Trace& trace, const ClusterView& view, ShownDetails details)
        : m_trace(trace), m_view(view), m_details(details) {}

    /// Whether the sentence names no detail that is left out.
    bool fits(const QString& sentence) const;
    /// Like Narrator::story(), but a side event that cannot be told without a hidden detail gets an empty sentence.
    QStringList story(const Evidence& evidence) const;
    /// Returns the explainer's sentence if it fits, or else a plainer one, or else an empty string.
    QString reason(const Fact& fact) const;
    QString action(const Event& command) const;
    /// Tells the action, and then the main things that have come of it and still hold.
    QString result(const Event& command) const;

private:
    /// These three return an empty string if the event has no plainer sentence than the usual one.
    QString ofWrite(const Event& event) const;
    QString ofReply(const Event& event) const;
    QString ofEvent(const Event& event) const;
    QString serversAfter(const Event& command) const;
    QStringList clientsAfter(const Event& command) const;
    QString staysLeader(ActorId leader) const;
    QString savingTakes(const std::vector<ActorId>& servers, SimTime time) const;
    QString name(ActorId actor) const;

    const Trace& m_trace;
    const ClusterView& m_view;
    ShownDetails m_details;
};

}  // namespace zab
