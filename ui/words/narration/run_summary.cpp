// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/narration/run_summary.h"

#include "engine/core/base/event_traits.h"
#include "engine/simulator/trace/event_fields.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>

namespace zab {
namespace {

constexpr qsizetype kMostLeadersListed = 8, kMostClientsListed = 20, kMostFaultsListed = 12;

struct SummaryText {
    Q_DECLARE_TR_FUNCTIONS(Summary)

public:
    static QString listOrNone(const QStringList& entries) { return entries.isEmpty() ? tr("none") : listText(entries); }
    static QString counted(const QString& what, const QString& number) { return tr("%1 (%2)").arg(what, number); }
};

}  // namespace

void RunSummary::take(const Event& e, bool passes) {
    if (e.kind == EventKind::LeaderEstablished) addLeader(e);
    countFault(e);
    if (e.kind == EventKind::Violation) m_violations.try_emplace(m_trace.text(e.text), e.time);
    if (passes && e.kind == EventKind::ClientRequest) ++m_requests[e.actor.client()].sent;
    if (passes && e.kind == EventKind::ClientReply && fields::Call{e}.error() != ErrorCode::Ok)
        ++m_requests[e.actor.client()].failed;
}

void RunSummary::addLeader(const Event& e) {
    m_firstLeader = m_firstLeader.value_or(e.time);
    if (++m_elections > kMostLeadersListed) return;
    m_leaders << SummaryText::tr("%1 (epoch %2, from %3)")
                     .arg(actorText(e.actor, m_trace), QString::number(fields::Established{e}.epoch()),
                          timeText(e.time, m_trace));
}

void RunSummary::countFault(const Event& e) {
    if (hasTrait(e.kind, trait::Fault)) {
        ++m_faults[e.kind];
        const auto action = std::exchange(m_lastFaultAction, std::nullopt);
        if (action && action->first == e.time && --m_faultActions[action->second] == 0)
            m_faultActions.erase(action->second);
    }
    const Command* command = m_trace.command(e);
    if (!command) return;
    m_lastFaultAction.reset();
    // A fault that is set for a request is counted when it strikes.
    if (m_trace.roleOf(e.id) != CommandRole::Fault || std::holds_alternative<RequestFault>(*command)) return;
    QString label = commandWords(*command, m_trace.myIds());
    if (std::ssize(m_faultActions) >= kMostFaultsListed && !m_faultActions.contains(label)) label.clear();
    ++m_faultActions[label];
    m_lastFaultAction.emplace(e.time, label);
}

QStringList RunSummary::faultList() const {
    QStringList faults;
    for (const auto& [kind, count] : m_faults) faults << SummaryText::counted(kindName(kind), QString::number(count));
    for (const auto& [label, count] : m_faultActions)
        if (!label.isEmpty()) faults << SummaryText::counted(label, QString::number(count));
    if (const auto others = m_faultActions.find({}); others != m_faultActions.end())
        faults << SummaryText::tr("and %1 more").arg(others->second);
    return faults;
}

QStringList RunSummary::requestLines() const {
    if (m_requests.empty()) return {SummaryText::tr("Requests: none")};
    QStringList lines;
    Requests others;
    for (const auto& [client, requests] : m_requests) {
        if (lines.size() < kMostClientsListed)
            lines << SummaryText::tr("Requests from %1: %2 sent, %3 failed")
                         .arg(actorText(client))
                         .arg(requests.sent)
                         .arg(requests.failed);
        else others = {others.sent + requests.sent, others.failed + requests.failed};
    }
    if (std::ssize(m_requests) > kMostClientsListed)
        lines << SummaryText::tr("Requests from the other clients: %1 sent, %2 failed")
                     .arg(others.sent)
                     .arg(others.failed);
    return lines;
}

QStringList RunSummary::lines(SimTime end, const CommitHistory& commits) const {
    QStringList leaders = m_leaders, violations;
    if (m_elections > leaders.size()) leaders << SummaryText::tr("and %1 more").arg(m_elections - leaders.size());
    for (const auto& [property, time] : m_violations)
        violations << SummaryText::tr("%1 (at %2)").arg(QString::fromStdString(property), timeText(time, m_trace));
    const QString without = durationText(m_firstLeader.value_or(end) + commits.outagesSince({}, end).length);
    return QStringList{SummaryText::tr("Duration: %1").arg(durationText(end)),
                       SummaryText::tr("Leaders: %1").arg(SummaryText::listOrNone(leaders)),
                       SummaryText::tr("Faults: %1").arg(SummaryText::listOrNone(faultList())),
                       m_firstLeader ? SummaryText::tr("Time without a working leader: %1, including %2 at startup")
                                           .arg(without, durationText(*m_firstLeader))
                                     : SummaryText::tr("Time without a working leader: %1").arg(without)} +
           requestLines() + QStringList(SummaryText::tr("Violations: %1").arg(SummaryText::listOrNone(violations)));
}

}  // namespace zab
