// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a trace into columns. sequence_story.cpp has the mechanics, the actions and the elections. sequence_clients.cpp
// has calls, writes and sessions, and sequence_decisions.cpp has recipes, lookups and single rules.
#pragma once

#include "ui/views/kit/parts.h"
#include "ui/views/sequence/sequence_story.h"

namespace zab {

class SequenceReader {
public:
    SequenceReader(const ViewInput& in, const Roster* roster);
    SequenceStory read();

private:
    using Column = SequenceColumn;
    using Chapter = Column::Chapter;
    using Role = Column::Role;
    using Depth = SequenceDepth;
    using Fate = SequenceArrow::Fate;

    /// Where a packet is drawn.
    struct Drawn {
        std::size_t column = 0, arrow = 0;
        SimTime sent = {};
    };
    /// A call that the user has made.
    struct Call {
        QString words;
        Column::Values values;
        Chapter chapter = Chapter::Write;
        EventId made = kNoEvent, answered = kNoEvent;
        bool wasSent = false;
        std::optional<std::size_t> reply = {};  ///< its column
        bool makesEphemeral = false;            ///< of a real client: it may, because the trace lacks its flags
        EventId action = kNoEvent;
    };
    struct Write {
        std::set<ServerId> receivers = {};  ///< of its PROPOSAL, and its leader
        std::set<ServerId> writing = {};    ///< they have appended it, and wait for their disks
        bool isDecided = false;
    };

    void readStretch(EventId first, EventId end);
    /// Takes only the actions, and what the lanes are at the end.
    void skimStretch(EventId first, EventId end);

    /// The newest column that has this event or one of its causes; -1 if there is none.
    int columnBehind(EventId event) const;
    /// The column that `e` is a part of: a recent one like `like`, or a new one.
    std::size_t columnFor(Column like, const Event& e, SimTime within);
    std::size_t addArrow(Column like, const Event& e, SequenceArrow arrow);
    /// For a PacketSent. What becomes of the packet is filled in later.
    std::size_t addPacket(Column like, const Event& e);
    void addMark(Column like, const Event& e, ActorId lane, SimTime within = {});
    void addLine(Column like, const Event& e);

    void take(const Event& e);
    void takeFate(const Event& e);
    void takeAction(const Event& e);
    void takeLife(const Event& e);
    void takeElection(const Event& e);
    void takeVote(const Event& e);
    void takeRecoveryPacket(const Event& e);
    void finish();

    void takeCall(const Event& e);
    void takeRequest(const Event& e);
    void takeReply(const Event& e);
    void takeWrite(const Event& e);
    void takeWritePacket(const Event& e);
    void takeClientPacket(const Event& e);
    void takeSession(const Event& e);
    void takeSessionEnd(const Event& e, SessionId session);
    void takeConnection(const Event& e);
    /// nullptr if there was none, and for the crowd, where each search would slow the frame down.
    const Event* connectionBefore(ActorId client, const Event& e) const;
    /// ", with 1.3": what a new leader's history means for the writes that were undecided.
    QString decideWrites(const Event& established);
    Call* callOf(ActorId client, std::int64_t xid);
    bool isOfTraffic(ActorId client) const;
    /// One of so many clients without a lane that they are told of together.
    bool isOfCrowd(ActorId client) const;
    bool isParticipant(ActorId client) const { return m_in.cluster.experiment.participants.has(client.client()); }
    /// Whether the znode that the event names is in the cast.
    bool isAboutParticipants(const Event& e) const {
        return m_in.cluster.experiment.participants.has(m_in.trace.text(e.text));
    }

    void takeRule(const Event& e);
    void takeRecipe(const Event& e);
    void takeLookup(const Event& e);

    const ViewInput& m_in;
    const Roster* m_roster;   ///< null: every client has a lane
    const EventId m_start;    ///< of the experiment
    EventId m_firstRead = 0;  ///< of the stretch that is being read
    SequenceStory m_story;
    std::vector<int> m_columnsBehind;         ///< by event, from the first that is read
    std::map<std::int64_t, Drawn> m_packets;  ///< by number, until they arrive
    const Event *m_arrival = nullptr, *m_previous = nullptr;
    std::optional<std::size_t> m_arrived;  ///< the column of that arrival

    std::map<ServerId, std::size_t> m_lastVote;  ///< the column of the vote that it has switched to in this round
    std::set<ServerId> m_stalled;
    std::map<ServerId, Column> m_recoveries;  ///< by learner, until its NEWLEADER is sent
    std::set<ServerId> m_owesAck;             ///< for NEWLEADER

    std::map<std::pair<ClientId, std::int64_t>, Call> m_calls;
    std::set<std::pair<SessionId, std::int64_t>> m_received;  ///< those calls, as the servers know them
    std::map<Zxid, Write> m_writes;
    ActorId m_forwarder;
    std::map<SessionId, bool> m_ending;             ///< true if it expires, and false if its client closes it
    std::map<std::string, SessionId> m_ephemerals;  ///< that the user has created, with their owners
    std::map<SessionId, ClientId> m_owners;

    std::set<std::tuple<RuleId, ActorId, ActorId>> m_told;                ///< since the last action
    std::map<std::pair<std::int32_t, std::int64_t>, ActorId> m_places;    ///< by a recipe's path and a sequence number
    std::map<std::pair<ActorId, std::int64_t>, const Event*> m_lookups;   ///< their starts, by client and number
    std::map<std::pair<ActorId, std::int64_t>, Column::Values> m_listed;  ///< the last outcome, by client and registry
};

}  // namespace zab
