// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/export/key_moments.h"

#include "engine/lab/milestone.h"
#include "engine/zab/rules.h"
#include "ui/text/milestone_words.h"

#include <QRegularExpression>

#include <algorithm>
#include <set>
#include <utility>

namespace zab {
namespace {

using Weight = KeyMoment::Weight;

/// Not a request of a recipe's, whose errors are a part of its way.
bool isCommandedCall(const Trace& trace, EventId id) {
    if (!trace.has(id) || trace.at(id).kind != EventKind::ClientRequest) return false;
    if (isRealClient(trace.at(id).actor.client())) return trace.at(id).args[1] >= 0;
    const Event* cause = trace.find(trace.at(id).cause);
    return cause && (cause->kind == EventKind::Command || cause->kind == EventKind::ClientThawed);
}

class KeyMomentFinder {
public:
    explicit KeyMomentFinder(const Trace& trace) : m_trace(trace) {}

    void noteCall(const Event& e) {
        if (isCommandedCall(m_trace, e.id)) m_calls.emplace(e.actor.value, e.args[1]);
    }
    void see(const Event& e) {
        noteCall(e);
        if (e.kind == EventKind::Command) addCommand(e);
        else if (isOutcome(e)) addOutcome(e);
        else if (isFailure(e)) found.push_back({{e.id}, Weight::FailedCall});
        else if (isRealClient(e.actor.client()) && isCommandedCall(m_trace, e.id)) found.push_back({{e.id}, Weight::Call});
        else if (m_trace.has(e.id) && isMilestone(m_trace, e.id)) found.push_back({{e.id}, Weight::Detail});
    }

    std::vector<KeyMoment> found;

private:
    /// Of a call that somebody has commanded, or of a session.
    bool isFailure(const Event& e) {
        if (e.kind == EventKind::ClientReply) return m_calls.erase({e.actor.value, e.args[1]}) > 0 && e.args[3] != 0;
        return e.kind == EventKind::SessionExpired || e.rule == RuleId::ClientAuthFails || e.rule == RuleId::AuthRefused || e.rule == RuleId::FencingRejects;
    }
    bool isOutcome(const Event& e) {
        using enum EventKind;
        if (e.rule == RuleId::ListInForce) return std::exchange(m_list, e.args[0]) != e.args[0];  // at the first server
        return e.rule == RuleId::LeaderHandsOver || e.rule == RuleId::ReadOnlyServes || e.kind == LeaderEstablished || e.kind == QuorumLost || e.kind == ServerExited || e.kind == ServerRefused || e.kind == Violation;
    }
    void addCommand(const Event& e) {
        static const QRegularExpression ofClient(QStringLiteral(R"(^(client )?C[-C\d]+ (?!crash|close|at ))"), QRegularExpression::CaseInsensitiveOption);
        const Weight weight = ofClient.match(QString::fromStdString(m_trace.text(e.text))).hasMatch() ? Weight::Call : Weight::Deed;
        const bool goesOn = weight == Weight::Deed && !found.empty() && found.back().weight == weight && m_trace.find(found.back().events.back())->time == e.time;
        if (goesOn) found.back().events.push_back(e.id);
        else found.push_back({{e.id}, weight});
    }
    /// The last two deeds before it weigh as much: what has broken the ensemble, and what has mended it.
    void addOutcome(const Event& e) {
        int wanted = 2;
        for (auto m = found.rbegin(); m != found.rend() && m->weight != Weight::Outcome && wanted > 0; ++m)
            if (m->weight == Weight::Deed) m->weight = Weight::Outcome, --wanted;
        found.push_back({{e.id}, Weight::Outcome});
    }

    const Trace& m_trace;
    std::int64_t m_list = 0;                                  ///< the version that came into force last
    std::set<std::pair<std::int32_t, std::int64_t>> m_calls;  ///< client and xid
};

}  // namespace

std::vector<KeyMoment> keyMomentsOf(const Trace& trace, EventId first) {
    constexpr EventId kOldestCall = 20'000;  // events before the passage in which one of its replies may have been asked for
    KeyMomentFinder finder(trace);
    for (std::size_t i = trace.moments().first(); i < trace.moments().end() && trace.moments()[i].id < trace.firstKept(); ++i)
        if (trace.moments()[i].id >= first) finder.see(trace.moments()[i]);
    for (EventId id = std::max(first - kOldestCall, trace.firstKept()); id < trace.size(); ++id) {
        if (id < first) finder.noteCall(trace.at(id));
        else finder.see(trace.at(id));
    }
    return std::move(finder.found);
}

void thin(std::vector<KeyMoment>& moments, std::size_t most) {
    while (moments.size() > most) {
        const Weight lightest = std::ranges::min_element(moments, {}, &KeyMoment::weight)->weight;
        const auto there = static_cast<std::size_t>(std::ranges::count(moments, lightest, &KeyMoment::weight));
        const std::size_t staying = lightest == Weight::Call ? 0 : there - std::min(there, moments.size() - most);
        const auto stays = [&](std::size_t i) { return lightest == Weight::Detail ? (i + 1) * staying / there > i * staying / there : i < staying / 2 || i >= there - (staying + 1) / 2; };
        std::vector<KeyMoment> kept;
        std::size_t seen = 0;
        for (KeyMoment& moment : moments)
            if (moment.weight != lightest || stays(seen++)) kept.push_back(std::move(moment));
        moments = std::move(kept);
    }
}

QString sentenceOf(const KeyMoment& moment, const Trace& trace) {
    return moment.events.size() > 1 ? deedSentences(moment.events, trace) : milestoneSentence(*trace.find(moment.events.front()), trace);
}

}  // namespace zab
