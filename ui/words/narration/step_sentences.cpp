// SPDX-License-Identifier: GPL-3.0-or-later
// One caption for a whole step: several servers or clients that did the same thing are named together.
#include "engine/simulator/lab/step_topics.h"
#include "engine/simulator/trace/event_fields.h"
#include "ui/words/narration/deciding_comparison.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/narration/rule_words.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/verdict_words.h"

#include <QCoreApplication>

namespace zab {
namespace {

/// Each function returns nothing where the event's own headline says it all.
class StepText {
    Q_DECLARE_TR_FUNCTIONS(StepText)

public:
    StepText(const StepSubject& step, const Trace& trace)
        : m_step(step),
          m_trace(trace),
          m_event(trace.at(step.event)),
          m_who(actorsText(step.actors, trace.myIds())),
          m_candidate(actorText(step.election.candidate, trace)) {}

    QString ofElection() const;
    QString ofWrite() const;
    QString ofClients(const Naming& naming) const;

private:
    QString ofNotice() const;
    QString ofComparison() const;
    QString ofSynchronization() const;
    QString ofService() const;
    QString name(ActorId actor) const { return actorText(actor, m_trace); }
    /// It leaves the places after these names for arg().
    template <class... Names>
    static QString say(const QString& sentence, const Names&... names) {
        QStringList all{names...};
        while (all.size() < 3) all << QStringLiteral("%") + QString::number(all.size() + 1);
        return sentenceWith(sentence, all);
    }
    bool isOfOne() const { return m_step.actors.size() == 1; }
    static QString zxid(Zxid value) { return operandText(value.value, OperandType::Zxid); }

    /// The newest event that fits, from the step's own event back to `first`.
    const Event* newest(EventId first, const std::function<bool(const Event&)>& fits) const {
        constexpr EventId kInSight = 8192;
        return m_trace.newest({.before = m_event.id + 1, .from = std::max(first, m_event.id + 1 - kInSight)}, fits);
    }

    const StepSubject& m_step;
    const Trace& m_trace;
    const Event& m_event;
    QString m_who, m_candidate;
};

QString StepText::ofNotice() const {
    using enum RuleId;
    const Event* why = newest(0, [this](const Event& e) {
        constexpr std::array kReasons{LeaderConnectionLost, LeaderReadTimeout, ConnectGivenUp, JoinTimeout,
                                      QuorumLostStepsDown};
        const bool beganRole = e.kind == EventKind::StateChanged && e.id != m_event.id;
        return e.actor == m_event.actor && (beganRole || std::ranges::count(kReasons, e.rule) > 0);
    });
    if (!why) return {};
    switch (why->rule) {
        case LeaderConnectionLost:
            return say(tr("%1's connection to %2 closed, so it started looking."), m_who, name(why->peer));
        case LeaderReadTimeout:
            return say(tr("%1 had not heard from %2 in time, so it started looking for a leader."), m_who,
                       name(why->peer));
        case ConnectGivenUp: {
            const Event* role = m_trace.newest({{EventKind::StateChanged}, why->peer, why->id});
            if (!role || fields::State{*role}.state() != ServerState::Looking) return ruleWords(*why, m_trace, {});
            return say(tr("%1 chose %2, but %2 was not ready to lead, so %1 started looking again."), m_who,
                       name(why->peer));
        }
        case JoinTimeout: return say(tr("%1 was elected, but no quorum joined it in time, so it gave up."), m_who);
        case QuorumLostStepsDown: return say(tr("%1 lost its quorum and stepped down."), m_who);
        default: return {};
    }
}

// The field that decides is the last one that any server had to look at.
QString StepText::ofComparison() const {
    const fields::Vote vote{m_event};
    const Event* deciding = decidingComparison(m_step, m_trace);
    const auto hasDecided = [deciding](RuleId rule) { return deciding && deciding->rule == rule; };
    // One server may switch on a single vote, while the picture shows better candidates that it has not heard of.
    if (isOfOne() && hasDecided(RuleId::VoteHigherIdWins))
        return say(tr("%1 switched to %2, the best candidate it has seen: same history, larger id."), m_who,
                   m_candidate);
    if (comparisonWonBy(RuleId::WithoutVoteOrder, m_step, m_trace))
        return say(tr("%2 has the largest id, and only ids count here, so %1 switched to %2."), m_who, m_candidate);
    if (hasDecided(RuleId::VoteHigherIdWins))
        return say(tr("%1 switched to %2: newest history so far, then largest id."), m_who, m_candidate);
    if (hasDecided(RuleId::VoteNewerZxidWins) && vote.zxid().counter() == 0 && vote.zxid().epoch() > 0)
        return say(tr("%2's zxid, %3, marks the start of its epoch and is the highest so far, so %1 switched to %2."),
                   m_who, m_candidate, zxid(vote.zxid()));
    if (hasDecided(RuleId::VoteNewerZxidWins) && comparisonWonBy(RuleId::VoteHigherEpochWins, m_step, m_trace))
        return say(tr("%2 has the newest history so far, by epoch and then by zxid, so %1 switched to %2."), m_who,
                   m_candidate);
    if (hasDecided(RuleId::VoteNewerZxidWins))
        return say(tr("%2's zxid, %3, is the highest so far, so %1 switched to %2."), m_who, m_candidate,
                   zxid(vote.zxid()));
    if (hasDecided(RuleId::VoteHigherEpochWins))
        return say(tr("%2's epoch, %3, is the highest so far, so %1 switched to %2."), m_who, m_candidate)
            .arg(vote.epoch());
    return say(tr("%1 switched to %2."), m_who, m_candidate);
}

QString StepText::ofSynchronization() const {
    if (!lacksWrites(m_event)) return say(tr("%2 lacked nothing, so %1 sent an empty DIFF."), m_candidate, m_who);
    std::array<std::vector<ActorId>, 4> byMode;
    for (const ActorId learner : m_step.actors) {
        const Event* plan =
            newest(m_step.first, [learner](const Event& e) { return e.peer == learner && lacksWrites(e); });
        if (plan) byMode.at(static_cast<std::size_t>(fields::Sync{*plan}.mode())).push_back(learner);
    }
    QStringList sentences;
    const auto tell = [&](SyncMode mode, const QString& sentence) {
        const std::vector<ActorId>& learners = byMode.at(static_cast<std::size_t>(mode));
        if (!learners.empty()) sentences << say(sentence, m_candidate, actorsText(learners, m_trace.myIds()));
    };
    tell(SyncMode::Diff, tr("%1 sent the missing writes to %2 (DIFF)."));
    tell(SyncMode::Trunc, tr("%1 told %2 to discard writes that are not in the leader's history (TRUNC)."));
    tell(SyncMode::Snap, tr("%1 sent a snapshot of its whole tree to %2 (SNAP)."));
    return paragraphText(sentences);
}

QString StepText::ofService() const {
    if (m_event.kind != EventKind::LeaderEstablished)
        return say(tr("%1 caught up with %2 and started serving clients."), m_who, m_candidate);
    return say(tr("A quorum has %1's history, so %1 leads epoch %3. %2 started serving."), m_candidate, m_who)
        .arg(fields::Established{m_event}.epoch());
}

QString StepText::ofElection() const {
    switch (m_step.topic) {
        case StepTopic::Notice: return ofNotice();
        case StepTopic::VoteForSelf:
            return say((isOfOne() ? tr("%1 started a new election round and voted for itself.")
                                  : tr("%1 started a new round. Each voted for itself.")),
                       m_who);
        case StepTopic::NewRound:
            return say(tr("%1 heard of round %2, which is newer, and started counting again."), m_who)
                .arg(fields::NewRound{m_event}.round());
        case StepTopic::Compare: return ofComparison();
        case StepTopic::Stall:
            return say(tr("%1 waited for more votes, but none came. %2 has no quorum so far."), m_who, m_candidate);
        case StepTopic::Quorum:
            return say(isOfOne() ? tr("%1 counted a quorum for %2 and began a short wait.")
                                 : tr("%1 counted a quorum for %2 and began a short wait.", "several servers"),
                       m_who, m_candidate);
        case StepTopic::Join:
            return say(tr("%1 heard from a quorum that %2 is already the leader, and stopped looking."), m_who,
                       m_candidate);
        case StepTopic::Wait: return say(tr("No better vote arrived, so %1 chose %2."), m_who, m_candidate);
        case StepTopic::NewEpoch:
            return say(tr("%1 picked epoch %2, one higher than any in its quorum."), m_who)
                .arg(fields::Established{m_event}.epoch());
        case StepTopic::Synchronize: return ofSynchronization();
        case StepTopic::CatchUp:
            if (m_event.kind == EventKind::SnapshotLoaded)
                return say(tr("%1 loaded the snapshot from %2."), m_who, name(m_event.peer));
            return say((m_event.kind == EventKind::LogTruncated ? tr("%1 discarded the writes after %2.")
                                                                : tr("%1 received the missing writes, up to %2.")),
                       m_who, zxid(fields::Write{m_event}.zxid()));
        default: return ofService();
    }
}

bool comesAfterProposal(StepTopic topic) {
    switch (topic) {
        case StepTopic::FirstReceived:
        case StepTopic::Received:
        case StepTopic::Acked:
        case StepTopic::Counted:
        case StepTopic::Applied:
        case StepTopic::Countdown: return true;
        default: return false;
    }
}

/// Whether StepText::ofWrite() has the sentence for this topic.
bool isWordedAsWrite(StepTopic topic) {
    return topic == StepTopic::Read || topic == StepTopic::Forwarded || topic == StepTopic::Proposed ||
           comesAfterProposal(topic);
}

QString StepText::ofWrite() const {
    const fields::Acks acks{{m_event}};
    const QString write = comesAfterProposal(m_step.topic) ? zxid(acks.zxid()) : QString();
    switch (m_step.topic) {
        case StepTopic::Forwarded:
            return say(tr("%1 forwarded the request to the leader, %2."), m_who, name(m_event.peer));
        case StepTopic::Read: {
            const Event* request =
                newest(m_step.first, [](const Event& e) { return e.message == MessageType::ClientRequest; });
            if (!request || m_event.rule != RuleId::ReadLocal) return {};
            return say(tr("%1 replied to %2 from its own tree, asking nobody."), m_who, name(request->peer));
        }
        case StepTopic::Proposed:
            if (m_event.rule != RuleId::RequestFails) return {};
            return say(tr("%1 rejected the request. Even so, the request gets a zxid and is logged."), m_who);
        case StepTopic::FirstReceived:
            return say(tr("%1 was the first follower to receive PROPOSAL %2."), m_who, write);
        case StepTopic::Received: return say(tr("%1 received PROPOSAL %2, too."), m_who, write);
        case StepTopic::Acked: return say(tr("%1 logged %2 and sent an ACK."), m_who, write);
        case StepTopic::Counted:
            if (acks.needsTwoQuorums()) return {};
            return tr("%1 counted the ACKs for %2: %3 so far, %4 needed.")
                .arg(name(m_event.actor), write)
                .arg(acks.count())
                .arg(acks.needed());
        case StepTopic::Applied: return say(tr("%1 applied write %2."), m_who, write);
        default: return {};
    }
}

QString StepText::ofClients(const Naming& naming) const {
    const QString path = spokenPath(m_trace.text(m_event.text));
    const auto notification = [&] {
        const auto type = static_cast<std::int64_t>(fields::Watch{{m_event}}.type());
        return (operandText(type, OperandType::Watch) + QLatin1Char(' ') + path).trimmed();
    };
    if (m_event.kind == EventKind::SessionClosed) {
        const bool isOld = Narrator(m_trace).ageOfSession(m_event) != Narrator::SessionAge::Present;
        return say(isOld ? tr("%1's old session ended, and any ephemeral znodes that it owned were deleted.")
                         : tr("%1's session ended, and any ephemeral znodes that it owned were deleted."),
                   naming.session(fields::Session{m_event}.session()));
    }
    if (m_event.kind == EventKind::RecipeCreated) return say(tr("%1 created a znode under %2."), m_who, path);
    if (isOfOne()) return {};
    switch (m_event.kind) {
        case EventKind::WatchFired: return say(tr("Watches fired for %1: %2."), m_who, notification());
        case EventKind::ClientWatchEvent: return say(tr("%1 got a watch notification: %2."), m_who, notification());
        case EventKind::ClientConnected: return say(tr("%1 connected."), m_who);
        case EventKind::ClientDisconnected: return say(tr("%1 lost their connections."), m_who);
        case EventKind::RecipeWaits: return say(tr("%1 started waiting on %2."), m_who, path);
        case EventKind::ClientReply: return say(tr("%1 got CONNECTIONLOSS instead of a reply."), m_who);
        default: return {};
    }
}

/// The servers that have crashed one after the other in the moment of that crash. Empty for any other event.
std::vector<ServerId> crashedAlongWith(const Event& event, const Trace& trace) {
    std::vector<ServerId> crashed;
    if (event.kind != EventKind::ServerCrashed && event.kind != EventKind::Command) return crashed;
    for (const Event* deed = trace.lastMoment(EventKind::Command, event.id + 1);
         deed && deed->time == event.time && trace.has(deed->id);
         deed = trace.lastMoment(EventKind::Command, deed->id)) {
        const auto* crash = std::get_if<CrashServer>(trace.command(*deed));
        if (!crash || crash->keepUnsynced) break;
        crashed.insert(crashed.begin(), crash->server);
    }
    return crashed;
}

}  // namespace

QString Narrator::stepSentence(const StepSubject& step) const {
    const Event* event = m_trace.find(step.event);
    if (!event) return {};
    const Naming naming = namingAt(step.event, true);
    if (const fields::Tally tally{*event}; step.isDetail && event->kind == EventKind::VoteTallied)
        return StepText::tr("%1 counted the votes for %2: %3 so far, %4 needed.")
            .arg(actorText(event->actor, m_trace), actorText(tally.candidate(), m_trace))
            .arg(tally.votes())
            .arg(tally.needed());
    if (const std::vector<ServerId> crashed = crashedAlongWith(*event, m_trace); crashed.size() > 1)
        return crashSentence(crashed, m_trace.myIds());
    const auto* start = std::get_if<StartServers>(m_trace.command(*event));
    if (start && start->servers.size() > 1 && step.election.stage == ElectionStage::VoteForSelf)
        return paragraphText({headline(*event, naming), StepText::tr("Each voter first votes for itself.")});
    QString own;
    if (!step.isDetail && m_trace.has(step.event)) {
        const StepText text(step, m_trace);
        if (step.isOfElection) own = text.ofElection();
        else if (isWordedAsWrite(step.topic)) own = text.ofWrite();
        else own = text.ofClients(naming);
    }
    return own.isEmpty() ? headline(*event, naming) : own;
}

}  // namespace zab
