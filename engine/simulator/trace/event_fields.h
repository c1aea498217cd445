// SPDX-License-Identifier: GPL-3.0-or-later
// The operands of events by name: fields::Call{e}.error() instead of e.args[3]. Each reader names the kinds or rules
// that it fits, and reading any other event fails a check. The order of the operands is that of eventSchema() and
// rules_list.h, as tst_event_fields checks.
#pragma once

#include "engine/core/base/certainty.h"
#include "engine/core/base/event.h"
#include "engine/zookeeper/wire/codes.h"
#include "engine/zookeeper/zab/rules.h"
#include "engine/zookeeper/zab/vote.h"

namespace zab::fields {

/// Returns all operands, for code that compares them or iterates over them together with their schema.
inline const auto& all(const Event& e) { return e.args; }

/// An observed event keeps its certainty in the last operand, which only packets and SyncPlanned need.
inline Certainty certainty(const Event& e) { return static_cast<Certainty>(e.args.back()); }
inline void setCertainty(Event& e, Certainty value) { e.args.back() = static_cast<std::int64_t>(value); }

using K = EventKind;
using R = RuleId;

/// Throws BrokenPromise, with the event's kind and rule.
[[gnu::cold]] void refuseToRead(const Event& e);

inline bool isOf(const Event& e, EventKind kind) { return e.kind == kind; }
inline bool isOf(const Event& e, RuleId rule) { return e.rule == rule; }

/// An operand of an event that has one of these kinds or rules.
template <auto... Fitting>
std::int64_t read(const Event& e, std::size_t index) {
    if (!(isOf(e, Fitting) || ...)) refuseToRead(e);
    return e.args.at(index);
}

template <auto... Fitting>
struct Reader {
    std::int64_t at(std::size_t index) const { return read<Fitting...>(e, index); }
    ServerId serverAt(std::size_t index) const { return {static_cast<std::int32_t>(at(index))}; }
    const Event& e;
};

/// Reads a packet event, whether or not it has a rule.
struct Packet : Reader<K::PacketSent, K::PacketDelivered, K::PacketLost, K::PacketRetransmitted> {
    std::int64_t number() const { return at(e.rule == R::None ? 1 : 0); }
    std::int64_t xid() const { return at(2); }  ///< only for a request or a reply whose event has no rule
};

struct Timer : Reader<K::TimerFired> {
    std::int64_t kind() const { return at(0); }  ///< a TimerKind
};

struct Call : Reader<K::ClientRequest, K::RequestReceived, K::RequestForwarded, K::ClientReply, K::ReplySent,
                     K::FaultInjected, K::ReplyCallbackStarted> {
    SessionId session() const { return {at(0)}; }
    std::int64_t xid() const { return at(1); }
    OpCode op() const { return static_cast<OpCode>(at(2)); }
    ErrorCode error() const {
        return static_cast<ErrorCode>(read<K::ClientReply, K::ReplySent, K::FaultInjected>(e, 3));
    }
    Zxid zxid() const { return {read<K::ClientReply, K::ReplySent>(e, 4)}; }
};

/// The error is the injected one, or that of the lost reply.
struct Injected : Call {
    std::int64_t fault() const { return read<K::FaultInjected>(e, 4); }  ///< a FaultKind
};

struct Write : Reader<K::ProposalMade, K::AckCounted, K::Committed, K::TxnApplied, K::LogAppended, K::TxnReplayed,
                      K::FsyncStarted, K::FsyncDone, K::LogTruncated, K::PacketSent, K::PacketDelivered,
                      R::AckAlreadyCommitted, R::WithoutFsyncBeforeAck> {
    Zxid zxid() const { return {at(0)}; }
};

struct Proposal : Write {
    std::uint64_t payload() const { return static_cast<std::uint64_t>(read<K::ProposalMade>(e, 1)); }  ///< Txn::digest
    SessionId session() const { return {read<K::ProposalMade>(e, 3)}; }
    std::int64_t xid() const { return read<K::ProposalMade>(e, 4); }  ///< 0 if no client requested it
};

struct Acks : Write {
    std::int64_t count() const { return read<K::AckCounted, K::Committed>(e, 1); }
    bool needsTwoQuorums() const { return e.rule == R::AcksOfTwoLists || e.rule == R::TwoQuorumsCommit; }
    std::int64_t needed() const { return read<K::AckCounted, K::Committed>(e, needsTwoQuorums() ? 3 : 2); }
    bool areEnough() const { return needsTwoQuorums() ? at(2) >= needed() && at(4) >= at(5) : count() >= needed(); }
};

/// The ACKs from the current configuration and from the other one.
struct TwoQuorums : Acks {
    std::int64_t current() const { return read<R::AcksOfTwoLists, R::TwoQuorumsCommit>(e, 2); }
    std::int64_t other() const { return read<R::AcksOfTwoLists, R::TwoQuorumsCommit>(e, 4); }
    std::int64_t otherNeeded() const { return read<R::AcksOfTwoLists, R::TwoQuorumsCommit>(e, 5); }
};

struct State : Reader<K::StateChanged> {
    ServerState state() const { return static_cast<ServerState>(at(0)); }
    ServerId leader() const { return serverAt(1); }
};

/// If the event is about a packet, that packet must be a NOTIFICATION.
struct Vote
    : Reader<K::VoteChanged, K::VoteRecorded, K::LeaderElected, K::PacketSent, K::PacketDelivered, R::RoundBegins> {
    ServerId candidate() const { return serverAt(place(0, 2, 1)); }
    Zxid zxid() const { return {at(place(1, 0, 2))}; }
    Epoch epoch() const { return at(place(2, 4, 3)); }
    Round round() const { return at(place(3, 3, 0)); }
    /// What compareVotes() looks at.
    zab::Vote value() const { return {candidate(), zxid(), epoch()}; }
    /// The sender's state, in a packet and in VoteRecorded.
    ServerState state() const { return static_cast<ServerState>(at(place(4, 5, 4))); }
    ServerId previous() const { return {static_cast<std::int32_t>(read<K::VoteChanged>(e, 4))}; }

private:
    std::size_t place(std::size_t usually, std::size_t inPacket, std::size_t inRoundBegins) const {
        if (e.rule == R::RoundBegins) return inRoundBegins;
        if (e.kind != K::PacketSent && e.kind != K::PacketDelivered) return usually;
        if (e.message != MessageType::Notification) refuseToRead(e);
        return inPacket;
    }
};

struct VoteOrder : Reader<R::VoteHigherEpochWins, R::VoteNewerZxidWins, R::VoteHigherIdWins, R::WithoutVoteOrder> {
    ServerId winner() const { return serverAt(0); }
    ServerId loser() const { return serverAt(1); }
    Epoch winnerEpoch() const { return at(2); }
    Zxid winnerZxid() const { return {read<R::VoteNewerZxidWins>(e, 3)}; }
    Zxid loserZxid() const { return {read<R::VoteNewerZxidWins>(e, 4)}; }
};

struct Tally : Reader<K::VoteTallied, K::QuorumLost, R::ElectionQuorumWaits> {
    ServerId candidate() const { return serverAt(0); }
    std::int64_t votes() const { return at(1); }
    std::int64_t needed() const { return at(2); }
};

struct NewRound : Reader<K::RoundStarted, K::RoundJumped> {
    Round round() const { return at(0); }
};

struct Established : Reader<K::LeaderEstablished, K::EpochDecided> {
    Epoch epoch() const { return at(0); }
    Zxid lastZxid() const { return {read<K::LeaderEstablished>(e, 1)}; }
};

struct Promise : Reader<R::WithoutEpochPromise> {
    Epoch acceptedEpoch() const { return at(0); }
};

struct Sync : Reader<K::SyncPlanned> {
    SyncMode mode() const { return static_cast<SyncMode>(at(0)); }
    Zxid zxid() const { return {at(1)}; }
    Zxid peerLast() const { return {at(2)}; }
    Zxid minCommitted() const { return {at(3)}; }
    Zxid maxCommitted() const { return {at(4)}; }
    Zxid lastProcessed() const { return {at(5)}; }
};

struct Session : Reader<K::SessionOpened, K::SessionClosed, K::SessionExpired, K::ClientConnecting, K::ClientConnected,
                        K::ClientRefused, K::ClientDisconnected, K::ClientSessionExpired, K::WatchSet, K::WatchFired,
                        K::ClientWatchEvent, K::ClientEventQueued, K::CallbackStarted, K::CallbackEnded,
                        K::RecipeCreated, R::SessionExpires, R::SessionUnknown> {
    SessionId session() const { return {at(0)}; }
};

struct Expiry : Session {
    SimTime timeout() const { return msec(read<K::SessionExpired>(e, 1)); }
};

/// The timeout is the one that the client asks for, and then the one that it was granted.
struct Connected : Session {
    SimTime timeout() const { return msec(read<K::ClientConnecting, K::ClientConnected>(e, 2)); }
};

struct Watch : Session {
    WatchEventType type() const {
        return static_cast<WatchEventType>(
            read<K::WatchFired, K::ClientWatchEvent, K::ClientEventQueued, K::CallbackStarted, K::CallbackEnded>(e, 1));
    }
};

/// The newest zxids that a client has seen and that the server has.
struct Ahead : Reader<R::ClientAheadRefused> {
    Zxid client() const { return {at(0)}; }
    Zxid server() const { return {at(1)}; }
};

struct EpochGap : Reader<R::SyncCannotTruncAcrossEpochs> {
    Zxid next() const { return {at(1)}; }
};

struct Silence : Reader<R::LeaderReadTimeout, R::ClientHeardNothing> {
    SimTime length() const { return usec(at(1)); }
};

struct Fencing : Reader<K::ResourceAnswered> {
    Zxid token() const { return {at(0)}; }
    Zxid highest() const { return {at(1)}; }
};

struct Acquired : Reader<K::RecipeAcquired> {
    bool isAgain() const { return at(4) != 0; }
};

struct Lookup
    : Reader<K::LookupStarted, K::LookupAnswered, K::LookupRefused, K::LookupJudged, K::InstanceCalled, K::LookupDone> {
    std::int64_t number() const { return at(0); }
    std::int64_t registry() const { return read<K::LookupStarted, K::LookupDone>(e, 1); }  ///< a Registry
    bool hasFound() const { return read<K::LookupDone>(e, 2) != 0; }
    std::int64_t failedCalls() const { return read<K::LookupDone>(e, 3); }
};

struct Membership : Reader<R::ListInForce> {
    Zxid version() const { return {at(0)}; }
};

struct StaleList : Reader<R::LookupStale> {
    std::int64_t gone() const { return at(2); }
    std::int64_t missing() const { return at(3); }
};

}  // namespace zab::fields
