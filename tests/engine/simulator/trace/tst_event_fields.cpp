// SPDX-License-Identifier: GPL-3.0-or-later
// Each reader of event_fields.h returns the operand that the schema or the rule lists under the expected name.
#include "engine/simulator/trace/event_fields.h"

#include <QtTest>

using namespace zab;

class TestEventFields : public QObject {
    Q_OBJECT
    using K = EventKind;
    using R = RuleId;

    static Event of(K kind, MessageType message = MessageType::None) {
        Event e;
        e.kind = kind;
        e.message = message;
        return e;
    }
    static Event of(R rule, K kind = K::Decided) {
        Event e;
        e.kind = kind;
        e.rule = rule;
        return e;
    }
    /// The names of the operands that the readers depend on, found by setting one operand at a time.
    template <class Fields, class... Readers>
    static QString names(const Event& blank, Readers... readers) {
        const auto operands = blank.rule == R::None ? operandsOf(blank) : ruleInfo(blank.rule).operands;
        QStringList found;
        const auto probe = [&](auto reader) {
            for (std::size_t i = 0; i < operands.size(); ++i) {
                auto values = fields::all(blank);
                values.at(i) = 1;
                Event e = blank;
                e.args = values;
                if ((Fields{e}.*reader)() != (Fields{blank}.*reader)())
                    found << QString::fromStdString(std::string(operands[i].name));
            }
        };
        (probe(readers), ...);
        return found.join(QLatin1Char(' '));
    }

private slots:
    void aReconfigurationNeedsBothQuorums() {
        const auto areEnough = [](std::int64_t current, std::int64_t other) {
            Event e = of(R::AcksOfTwoLists, K::AckCounted);
            e.args = std::array<std::int64_t, 6>{1, 3, current, 2, other, 3};
            return fields::Acks{e}.areEnough();
        };
        QVERIFY(areEnough(2, 3) && !areEnough(3, 2) && !areEnough(1, 3));
    }

    void explanations() {
        using fields::EpochGap, fields::Expiry, fields::Proposal, fields::Silence, fields::Sync, fields::Tally;
        QCOMPARE(names<Proposal>(of(K::ProposalMade), &Proposal::payload), "payload");
        QCOMPARE(names<Sync>(of(K::SyncPlanned), &Sync::minCommitted), "minCommitted");
        QCOMPARE(names<EpochGap>(of(R::SyncCannotTruncAcrossEpochs), &EpochGap::next), "next");
        QCOMPARE(names<Silence>(of(R::LeaderReadTimeout), &Silence::length), "limit");
        QCOMPARE(names<Silence>(of(R::ClientHeardNothing), &Silence::length), "silence");
        QCOMPARE(names<Expiry>(of(K::SessionExpired), &Expiry::timeout), "timeoutMs");
        QCOMPARE(names<Tally>(of(K::QuorumLost), &Tally::votes, &Tally::needed), "votes needed");
    }

    void elections() {
        using fields::Vote, fields::VoteOrder, fields::NewRound, fields::State;
        for (const Event& e : {of(K::VoteChanged), of(K::VoteRecorded), of(K::LeaderElected), of(R::RoundBegins),
                               of(K::PacketDelivered, MessageType::Notification)})
            QCOMPARE(names<Vote>(e, &Vote::candidate, &Vote::zxid, &Vote::epoch, &Vote::round),
                     "leader zxid epoch round");
        for (const Event& e : {of(K::VoteRecorded), of(K::PacketDelivered, MessageType::Notification)})
            QCOMPARE(names<Vote>(e, &Vote::state), "state");
        QCOMPARE(names<Vote>(of(K::VoteChanged), &Vote::previous), "previous");
        for (const Event& e : {of(R::VoteHigherIdWins), of(R::WithoutVoteOrder)})
            QCOMPARE(names<VoteOrder>(e, &VoteOrder::winner), "winner");
        QCOMPARE(names<VoteOrder>(of(R::VoteHigherEpochWins), &VoteOrder::winner, &VoteOrder::winnerEpoch),
                 "winner winnerEpoch");
        QCOMPARE(names<VoteOrder>(of(R::VoteNewerZxidWins), &VoteOrder::winner, &VoteOrder::winnerZxid,
                                  &VoteOrder::loserZxid),
                 "winner winnerZxid loserZxid");
        for (const Event& e : {of(K::RoundStarted), of(K::RoundJumped)})
            QCOMPARE(names<NewRound>(e, &NewRound::round), "round");
        QCOMPARE(names<State>(of(K::StateChanged), &State::state, &State::leader), "state leader");
    }

    void recovery() {
        using fields::Established, fields::Promise, fields::Sync;
        QCOMPARE(names<Established>(of(K::LeaderEstablished), &Established::epoch, &Established::lastZxid),
                 "epoch lastZxid");
        QCOMPARE(names<Established>(of(K::EpochDecided), &Established::epoch), "epoch");
        QCOMPARE(names<Promise>(of(R::WithoutEpochPromise), &Promise::acceptedEpoch), "acceptedEpoch");
        QCOMPARE(names<Sync>(of(K::SyncPlanned), &Sync::mode, &Sync::zxid, &Sync::peerLast, &Sync::maxCommitted,
                             &Sync::lastProcessed),
                 "mode zxid peerLast maxCommitted lastProcessed");
    }

    void writes() {
        using fields::Write, fields::Proposal, fields::Acks, fields::TwoQuorums, fields::Membership;
        for (const Event& e : {of(K::LogAppended), of(K::FsyncDone), of(K::TxnApplied), of(K::TxnReplayed),
                               of(R::WithoutFsyncBeforeAck), of(K::PacketSent, MessageType::Ack)})
            QCOMPARE(names<Write>(e, &Write::zxid), "zxid");
        QCOMPARE(names<Proposal>(of(K::ProposalMade), &Proposal::zxid, &Proposal::session, &Proposal::xid),
                 "zxid session xid");
        for (const Event& e : {of(K::AckCounted), of(K::Committed), of(R::AcksOfTwoLists, K::AckCounted),
                               of(R::TwoQuorumsCommit, K::Committed)})
            QCOMPARE(names<Acks>(e, &Acks::zxid, &Acks::count, &Acks::needed), "zxid acks needed");
        QCOMPARE(names<TwoQuorums>(of(R::TwoQuorumsCommit, K::Committed), &TwoQuorums::current, &TwoQuorums::other,
                                   &TwoQuorums::otherNeeded),
                 "current other otherNeeded");
        QCOMPARE(names<Membership>(of(R::ListInForce), &Membership::version), "version");
    }

    void clients() {
        using fields::Call, fields::Injected, fields::Session, fields::Connected, fields::Watch, fields::Acquired;
        for (const Event& e : {of(K::ClientRequest), of(K::RequestReceived), of(K::RequestForwarded)})
            QCOMPARE(names<Call>(e, &Call::session, &Call::xid, &Call::op), "session xid op");
        for (const Event& e : {of(K::ClientReply), of(K::ReplySent)})
            QCOMPARE(names<Call>(e, &Call::session, &Call::xid, &Call::op, &Call::error, &Call::zxid),
                     "session xid op error zxid");
        QCOMPARE(names<Injected>(of(K::FaultInjected), &Injected::session, &Injected::xid, &Injected::op,
                                 &Injected::error, &Injected::fault),
                 "session xid op error fault");
        for (const Event& e : {of(K::SessionOpened), of(K::SessionClosed), of(K::SessionExpired), of(K::RecipeCreated),
                               of(R::SessionExpires)})
            QCOMPARE(names<Session>(e, &Session::session), "session");
        QCOMPARE(names<Connected>(of(K::ClientConnected), &Connected::session, &Connected::timeout),
                 "session timeoutMs");
        for (const Event& e :
             {of(K::WatchFired), of(K::ClientWatchEvent), of(K::CallbackStarted), of(K::CallbackEnded)})
            QCOMPARE(names<Watch>(e, &Watch::session, &Watch::type), "session type");
        QCOMPARE(names<Acquired>(of(K::RecipeAcquired), &Acquired::isAgain), "again");
        using fields::Fencing;
        QCOMPARE(names<Fencing>(of(R::FencingRejects, K::ResourceAnswered), &Fencing::token, &Fencing::highest),
                 "token highest");
    }

    void lookups() {
        using fields::Lookup, fields::StaleList;
        QCOMPARE(names<Lookup>(of(K::LookupStarted), &Lookup::number, &Lookup::registry), "lookup registry");
        QCOMPARE(names<Lookup>(of(K::LookupDone), &Lookup::number, &Lookup::registry, &Lookup::hasFound),
                 "lookup registry found");
        for (const Event& e : {of(R::LookupFromServer, K::LookupAnswered), of(R::LookupTimeout, K::LookupRefused),
                               of(R::LookupStale, K::LookupJudged), of(R::InstanceGone, K::InstanceCalled)})
            QCOMPARE(names<Lookup>(e, &Lookup::number), "lookup");
        QCOMPARE(names<StaleList>(of(R::LookupStale, K::LookupJudged), &StaleList::gone, &StaleList::missing),
                 "wrong missing");
    }

    void packetsAndTimers() {
        using fields::Packet, fields::Timer;
        for (const Event& e : {of(K::PacketSent), of(K::PacketDelivered, MessageType::Notification),
                               of(R::PacketDropped, K::PacketLost), of(R::PacketSenderGone, K::PacketLost)})
            QCOMPARE(names<Packet>(e, &Packet::number), "packet");
        QCOMPARE(names<Packet>(of(K::PacketSent, MessageType::ClientRequest), &Packet::xid), "xid");
        QCOMPARE(names<Timer>(of(K::TimerFired), &Timer::kind), "timer");
    }
};

QTEST_APPLESS_MAIN(TestEventFields)
#include "tst_event_fields.moc"
