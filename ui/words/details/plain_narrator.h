// SPDX-License-Identifier: GPL-3.0-or-later
// Words results and reasons for a newcomer, with only the details that the lesson's picture shows. It decides nothing.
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

    /// Returns the clause in words that name no hidden detail, or an empty string if it has none.
    QString wordsOf(const Clause& clause) const;
    /// Like Narrator::story(), but a side event that cannot be told without a hidden detail gets an empty sentence.
    QStringList story(const Evidence& evidence) const;
    /// Returns the reasons that can be told without a hidden detail. If there are none, it returns the first one
    /// anyway.
    QStringList reasons(const std::vector<Fact>& facts) const;
    QString action(const Event& command) const;
    /// Tells the action, and then the clauses of its verdict.
    QString result(const Event& command, const std::vector<Clause>& verdict) const;

private:
    /// Whether the usual sentence of the event names no hidden detail.
    bool fits(const Event& event) const;
    QString reason(const Fact& fact) const;
    /// These three return an empty string if the event has no plainer sentence than the usual one.
    QString ofWrite(const Event& event) const;
    QString ofReply(const Event& event) const;
    QString ofEvent(const Event& event) const;
    QString name(ActorId actor) const;

    const Trace& m_trace;
    const ClusterView& m_view;
    ShownDetails m_details;
};

}  // namespace zab
