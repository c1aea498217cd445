// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/base/one_of.h"
#include "engine/simulator/calls/call_history.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/command_traits.h"
#include "engine/simulator/world/scenario.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/ballot_box.h"
#include "ui/views/kit/parts.h"
#include "ui/views/roster/roster.h"
#include "ui/views/sequence/sequence_reader.h"
#include "ui/views/timeline/timeline_strokes.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/fault_words.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/verdict_words.h"

namespace zab {
namespace {

/// A frame reads no more than this, which is minutes of an experiment, or half a minute of traffic.
constexpr EventId kSequenceEvents = 16'000;

/// The few events before `first` that tell what was done, and what the lanes are then. The oldest comes first.
std::vector<const Event*> landmarksBefore(const ViewInput& in, const Roster* roster, EventId first) {
    constexpr std::size_t kMostMoments = 512;
    std::vector<const Event*> events;
    const auto& moments = in.trace.moments();
    const std::size_t end = moments.partitionPoint([first](const Event& e) { return e.id < first; });
    for (std::size_t i = std::max(moments.first(), end - std::min(end, kMostMoments)); i < end; ++i)
        events.push_back(&moments[i]);
    const auto addNewest = [&](ActorId actor, std::vector<EventKind> kinds) {
        if (const Event* e = in.trace.newest({std::move(kinds), actor, first})) events.push_back(e);
    };
    for (const ServerView& server : in.cluster.servers) {
        addNewest(server.id, {EventKind::StateChanged});
        addNewest(server.id, {EventKind::ServerFrozen, EventKind::ServerThawed});
    }
    for (const ClientView& client : in.cluster.clients)
        if (!roster || roster->hasRow(client.id))
            addNewest(client.id,
                      {EventKind::ClientConnected, EventKind::ClientDisconnected, EventKind::ClientSessionExpired});
    std::ranges::sort(events, {}, &Event::id);
    const auto areOne = [](const Event* a, const Event* b) { return a->id == b->id; };
    events.erase(std::unique(events.begin(), events.end(), areOne), events.end());
    return events;
}

/// The faults that no repair had followed by `start`. A lane's band already shows that it is down or cut off.
std::vector<SequenceColumn> earlierFaultsOf(const ViewInput& in, EventId start) {
    using Part = CommandTraits::Part;
    constexpr std::size_t kMostActions = 512;
    Scenario ensemble;  // Only its size matters, because the trace has the roles.
    ensemble.ensemble.members.resize(in.cluster.servers.size());
    std::map<std::pair<Part, ActorId>, const Event*> faults;
    const std::size_t end = in.trace.actionsBefore(start);
    for (std::size_t i = end - std::min(end, kMostActions); i < end; ++i) {
        const ActionMark& action = in.trace.actions()[i];
        const Event* e = action.role == CommandRole::Request ? nullptr : in.trace.find(action.event);
        const Command* command = e ? in.trace.command(*e) : nullptr;
        const CommandTraits traits = command ? traitsOf(*command, ensemble) : CommandTraits();
        if (traits.part == Part::Nothing || traits.part == Part::Process || traits.part == Part::Links) continue;
        const auto note = [&](ActorId lane) {
            faults[{traits.part, lane}] = action.role == CommandRole::Fault ? e : nullptr;
        };
        traits.servers.forEach(note);
        if (in.cluster.experiment.participants.has(traits.client)) note(traits.client);
    }
    std::vector<SequenceColumn> columns;
    for (const auto& [place, e] : faults) {
        if (!e) continue;
        auto column = std::ranges::find(columns, e->id, &SequenceColumn::first);
        if (column == columns.end())
            column = columns.insert(
                column,
                {.role = SequenceColumn::Role::EarlierFault,
                 .label = ViewText::tr("earlier: %1").arg(commandWords(*in.trace.command(*e), in.cluster.myIds)),
                 .values = {e->id},
                 .icon = "warning",
                 .kind = SequenceColumn::Kind::Mark,
                 .first = e->id,
                 .last = e->id});
        column->marks.push_back({place.second, e->id});
    }
    std::ranges::sort(columns, {}, &SequenceColumn::first);
    return columns;
}

/// The diagram covers its experiment, and also the span of the clients' history if that belongs with it.
EventId startOfSequence(const ViewInput& in) {
    const EventId question = in.cluster.question.first, experiment = in.cluster.experiment.first;
    const EventId calls = in.options.isUnfolded ? callHistoryOf(in.trace, question).first : question;
    return calls == kNoEvent ? experiment : std::min(experiment, calls);
}

/// Whether the column has something that must stay before whatever that actor does next. A server's inbox does not
/// count, or no broadcast would stay in one piece.
bool hasStepOf(const SequenceColumn& column, ActorId actor) {
    return std::ranges::count(column.marks, actor, &SequenceMark::lane) > 0 ||
           std::ranges::count(column.arrows, actor, &SequenceArrow::from) > 0 ||
           (actor.isClient() && std::ranges::count(column.arrows, actor, &SequenceArrow::to) > 0);
}

}  // namespace

std::vector<ActorId> SequenceColumn::lanes() const {
    std::vector<ActorId> all;
    all.reserve(marks.size() + 2 * arrows.size());
    for (const SequenceMark& mark : marks) all.push_back(mark.lane);
    for (const SequenceArrow& arrow : arrows) all.insert(all.end(), {arrow.from, arrow.to});
    std::sort(all.begin(), all.end());
    all.erase(std::unique(all.begin(), all.end()), all.end());
    return all;
}

SequenceReader::SequenceReader(const ViewInput& in, const Roster* roster)
    : m_in(in), m_roster(roster), m_start(std::max(in.trace.beginning().event, startOfSequence(in))) {
    m_story.together = std::max(msec(60), in.cluster.traffic.delay * 3);
    for (const ClientView& client : in.cluster.clients) m_owners[client.lastSession] = client.id;
}

// Events before the experiment are read too, because they tell who owns what. A long experiment loses its middle.
SequenceStory SequenceReader::read() {
    constexpr EventId kBefore = kSequenceEvents / 8, kAfter = kSequenceEvents / 4;
    const Trace& trace = m_in.trace;
    const EventId main = std::max(m_start, m_in.cluster.experiment.firstFault);
    EventId done = 0, tail = std::max(trace.firstShown(), trace.size() - kSequenceEvents);
    if (main < tail && trace.has(main)) {
        const EventId head = std::max(trace.firstShown(), main - kBefore);
        done = main + kAfter;
        tail += kBefore + kAfter;
        skimStretch(0, head);
        readStretch(head, done);
    }
    skimStretch(done, tail);
    readStretch(tail, trace.size());
    finish();
    return std::move(m_story);
}

void SequenceReader::skimStretch(EventId first, EventId end) {
    if (first == end) return;
    // Nothing more is known of what was under way.
    for (const auto& [number, drawn] : std::exchange(m_packets, {}))
        if (Fate& fate = m_story.columns[drawn.column].arrows[drawn.arrow].fate; fate == Fate::Held)
            fate = Fate::InFlight;
    m_calls.clear();
    m_writes.clear();
    m_ephemerals.clear();
    m_recoveries.clear();
    m_firstRead = end;
    m_columnsBehind = {-1};
    for (const Event* e : landmarksBefore(m_in, m_roster, end)) {
        if (e->id < first) continue;
        m_story.bands.take(*e, m_in.trace, static_cast<int>(m_in.cluster.servers.size()));
        if (e->id >= m_start && isMoment(e->kind)) take(*e);
    }
    if (end > m_start)
        columnFor({.label = ViewText::tr("steps left out"), .values = {end}, .kind = Column::Kind::Repeat},
                  m_in.trace.at(end), {});
}

void SequenceReader::readStretch(EventId first, EventId end) {
    m_firstRead = first;
    m_columnsBehind.clear();
    for (EventId id = first; id < end; ++id) {
        const Event& e = m_in.trace.at(id);
        m_columnsBehind.push_back(columnBehind(e.cause));
        if (e.message == MessageType::Ping || e.message == MessageType::ClientPing) continue;
        m_story.bands.take(e, m_in.trace, static_cast<int>(m_in.cluster.servers.size()));
        take(e);
        m_previous = &e;
    }
}

// --- Columns ---------------------------------------------------------------------------------------------------------

int SequenceReader::columnBehind(EventId event) const {
    return event < m_firstRead ? -1 : m_columnsBehind[static_cast<std::size_t>(event - m_firstRead)];
}

// To join a column is to move left. Nothing moves past its cause, an action, or an earlier step of its own actor.
std::size_t SequenceReader::columnFor(Column like, const Event& e, SimTime within) {
    constexpr int kMostPassed = 12;
    std::vector<Column>& columns = m_story.columns;
    like.source = {e.kind, e.message};
    const bool isAlone = like.call != kNoEvent;
    const int end = static_cast<int>(columns.size()), limit = std::max(end - 1 - kMostPassed, columnBehind(e.cause));
    for (int i = end - 1; i > limit && !isAlone; --i) {
        Column& column = columns[static_cast<std::size_t>(i)];
        if (column.first < m_start && e.id >= m_start) break;
        if (column.saysTheSameAs(like) && e.time - column.from <= within) {
            column.last = e.id;
            column.to = std::max(column.to, e.time);
            m_columnsBehind.back() = std::max(m_columnsBehind.back(), i);
            return static_cast<std::size_t>(i);
        }
        if (column.isAction() || like.isAction() || hasStepOf(column, e.actor)) break;
    }
    like.first = like.last = e.id;
    like.from = like.to = e.time;
    columns.push_back(std::move(like));
    m_columnsBehind.back() = end;
    return columns.size() - 1;
}

std::size_t SequenceReader::addArrow(Column like, const Event& e, SequenceArrow arrow) {
    const std::size_t column = columnFor(std::move(like), e, m_story.together);
    arrow.event = e.id;
    m_story.columns[column].arrows.push_back(arrow);
    return column;
}

std::size_t SequenceReader::addPacket(Column like, const Event& e) {
    like.messageInk = e.message == MessageType::Proposal ? entryInk(m_in, like.write) : trafficInk(trafficOf(e));
    const std::size_t column = addArrow(std::move(like), e, {e.actor, e.peer, Fate::Held});
    m_packets[fields::Packet{e}.number()] = {column, m_story.columns[column].arrows.size() - 1, e.time};
    return column;
}

void SequenceReader::addMark(Column like, const Event& e, ActorId lane, SimTime within) {
    if (like.kind == Column::Kind::Fan) like.kind = Column::Kind::Mark;
    std::vector<SequenceMark>& marks = m_story.columns[columnFor(std::move(like), e, within)].marks;
    if (!findBy(marks, lane, &SequenceMark::lane)) marks.push_back({lane, e.id});
}

void SequenceReader::addLine(Column like, const Event& e) {
    like.kind = Column::Kind::Line;
    like.values = {e.text};
    columnFor(std::move(like), e, {});
}

// A packet that was held up gets a second arrow where it arrives, so that no effect comes before its cause.
void SequenceReader::takeFate(const Event& e) {
    const auto found = m_packets.find(fields::Packet{e}.number());
    m_arrived.reset();
    if (found == m_packets.end()) return;
    const Drawn drawn = found->second;
    m_arrived = drawn.column;
    Column& column = m_story.columns[drawn.column];
    SequenceArrow& arrow = column.arrows[drawn.arrow];
    if (e.kind == EventKind::PacketLost) {
        arrow.fate = Fate::Lost;
        return;
    }
    m_packets.erase(found);
    if (e.time - drawn.sent <= m_story.together * 2) {
        arrow.fate = Fate::Arrived;
        column.last = std::max(column.last, e.id);
        column.to = std::max(column.to, e.time);
        return;
    }
    const Event* next = m_in.trace.find(e.id + 1);
    const bool isDiscarded = next && next->rule == RuleId::StaleConnection;
    arrow.fate = isDiscarded ? Fate::Lost : Fate::Held;
    if (isDiscarded || column.first < m_start) return;
    addArrow({.role = column.role,
              .chapter = column.chapter,
              .label = ViewText::tr("%1, late").arg(column.label),
              .values = column.values,
              .messageInk = column.messageInk,
              .write = column.write,
              .call = column.call},
             e, {arrow.from, arrow.to});
}

void SequenceReader::take(const Event& e) {
    if (e.kind == EventKind::PacketDelivered) m_arrival = &e;
    switch (e.kind) {
        case EventKind::TimerFired: return;
        case EventKind::PacketDelivered: return takeFate(e);
        case EventKind::PacketLost: takeFate(e); return takeRule(e);
        case EventKind::Command: return takeAction(e);
        case EventKind::PacketSent:
            if (e.actor.isClient() || e.peer.isClient()) return takeClientPacket(e);
            takeWritePacket(e);
            return takeRecoveryPacket(e);
        default: break;
    }
    takeLife(e);
    takeRule(e);
    takeElection(e);
    takeCall(e);
    takeWrite(e);
    takeSession(e);
    takeRecipe(e);
    takeLookup(e);
}

// --- Faults ----------------------------------------------------------------------------------------------------------

void SequenceReader::takeAction(const Event& e) {
    const Command* command = m_in.trace.command(e);
    const CommandRole role = m_in.trace.roleOf(e.id);
    if (role != CommandRole::None) m_told.clear();
    if (std::get_if<SetTraffic>(command)) m_hasCallInTraffic = false;
    if (!command || isOneOf<CrashServer, StartServers, FreezeServer, FreezeClient>(*command)) return;
    if (const auto* crash = std::get_if<CrashClient>(command)) {
        for (ClientId client = crash->client; client <= std::max(crash->client, crash->last); ++client.value)
            addMark({.role = Role::Fault, .label = ViewText::tr("crashed"), .values = {-1}, .icon = "close"}, e,
                    client);
        return;
    }
    const auto line = [&](Role as) {
        addLine({.role = as, .label = sequenceActionWords(*command, m_in.cluster.myIds)}, e);
    };
    if (role == CommandRole::Fault) line(Role::Fault);
    else if (role == CommandRole::Repair) line(Role::Repair);
    // Other requests are drawn as the packets or the decisions that they lead to.
    else if (isOneOf<SetTraffic, StartEureka, CopyDisk, ClientLoad>(*command)) line(Role::OtherAction);
}

void SequenceReader::takeLife(const Event& e) {
    const auto mark = [&](Role role, const QString& label, const char* icon, std::int64_t value = 0) {
        addMark({.role = role, .label = label, .values = {value}, .icon = icon}, e, e.actor);
    };
    const auto markEnd = [&](const QString& label) {
        const QString why = refusalWord(e.rule);
        mark(Role::Loss, why.isEmpty() ? label : ViewText::tr("%1: %2").arg(label, why), "warning",
             static_cast<std::int64_t>(e.rule));
    };
    switch (e.kind) {
        case EventKind::ServerCrashed: return mark(Role::Fault, ViewText::tr("crashed"), "close");
        case EventKind::ServerStarted: return mark(Role::Repair, ViewText::tr("started"), "power");
        case EventKind::ServerFrozen:
        case EventKind::ClientFrozen: return mark(Role::Fault, ViewText::tr("frozen"), "freeze");
        case EventKind::ServerThawed:
        case EventKind::ClientThawed: return mark(Role::Repair, ViewText::tr("thawed"), "thaw");
        case EventKind::ServerRefused: return markEnd(ViewText::tr("refuses to start"));
        case EventKind::ServerExited: return markEnd(ViewText::tr("exits"));
        case EventKind::FaultInjected:
            return mark(Role::Fault, faultLabel(e), "scissors", fields::Injected{{e}}.fault());
        case EventKind::Violation:
            if (const std::optional<Property> property = propertyByName(m_in.trace.text(e.text)))
                addLine({.role = Role::Loss, .label = violationText(*property)}, e);
            return;
        default: return;
    }
}

// --- Elections -------------------------------------------------------------------------------------------------------

// Of the votes that a server switches to in one round, only the last one is drawn.
void SequenceReader::takeVote(const Event& e) {
    const bool hasArrived = m_arrival && m_arrival->message == MessageType::Notification &&
                            m_arrival->actor == e.actor && m_arrival->time == e.time;
    const VoteView vote = voteOfEvent(e);
    if (!hasArrived || !vote.leader || ActorId(vote.leader) == e.actor) return;
    const QString name = serverWord(vote.leader, m_in.cluster.myIds);
    Column like{.role = Role::Vote,
                .chapter = Chapter::Election,
                .values = {vote.leader.value, vote.zxid.value},
                .depth = Depth::Brief,
                .candidate = vote.leader};
    if (e.kind == EventKind::LeaderElected) like.label = ViewText::tr("says %1 leads").arg(name);
    else like.label = StageText::tr("vote %1").arg(name) + QStringLiteral(" · ") + zxidWord(vote.zxid);
    if (const auto earlier = m_lastVote.find(e.actor.server()); earlier != m_lastVote.end()) {
        Column& column = m_story.columns[earlier->second];
        if (e.time - column.from <= m_story.together * 2)
            std::erase_if(column.arrows, [&e](const SequenceArrow& arrow) { return arrow.to == e.actor; });
    }
    m_lastVote[e.actor.server()] = addArrow(like, e, {m_arrival->peer, e.actor});
}

void SequenceReader::takeElection(const Event& e) {
    const ServerId server = e.actor.server();
    if (e.kind == EventKind::RoundStarted) {
        m_lastVote.erase(server);
        m_stalled.erase(server);
        m_recoveries.erase(server);
        for (auto& [zxid, write] : m_writes) write.receivers.erase(server);
    } else if (e.rule == RuleId::NotificationTimeout || e.rule == RuleId::NotificationNotDelivered) {
        if (m_stalled.insert(server).second)
            addMark({Role::Wait, Chapter::Election, ViewText::tr("too few votes"), {}, Depth::Brief, "timeout"}, e,
                    server, sec(1));
    } else if (e.kind == EventKind::VoteChanged) {
        takeVote(e);
    } else if (e.kind == EventKind::LeaderElected) {
        if (fields::Vote{e}.candidate() == server)
            addMark({Role::Gain, Chapter::Election, ViewText::tr("elected"), {}, Depth::Brief, "crown"}, e, server);
        else if (!m_previous || m_previous->rule != RuleId::ElectionDecided) takeVote(e);
    } else if (e.kind == EventKind::SyncPlanned) {
        const fields::Sync sync{e};
        Column& column = m_recoveries[e.peer.server()];
        column = {Role::Message, Chapter::Synchronization, QString::fromUtf8(syncName(sync.mode()))};
        const bool isEmpty = sync.mode() == SyncMode::Diff && sync.peerLast() >= sync.maxCommitted();
        if (sync.mode() == SyncMode::Trunc) column.label = ViewText::tr("TRUNC to %1").arg(zxidWord(sync.zxid()));
        if (sync.mode() == SyncMode::Diff)
            column.label =
                isEmpty ? ViewText::tr("empty DIFF") : ViewText::tr("DIFF up to %1").arg(zxidWord(sync.maxCommitted()));
        const Zxid named = sync.mode() == SyncMode::Trunc ? sync.zxid() : sync.maxCommitted();
        column.values = {static_cast<std::int64_t>(sync.mode()), isEmpty ? -1 : named.value};
        if (isEmpty) column.depth = Depth::Brief;
    } else if (e.kind == EventKind::LeaderEstablished) {
        // Even a summary shows the vote that has won.
        for (const auto& [voter, column] : m_lastVote)
            if (m_story.columns[column].candidate == server) m_story.columns[column].depth = Depth::Summary;
        const QString words = ViewText::tr("leads epoch %1").arg(fields::Established{e}.epoch()) + decideWrites(e);
        addMark({Role::Established, Chapter::Synchronization, words, {e.id}, Depth::Outline, "check"}, e, server);
    }
}

// One arrow stands for all that a leader sends to synchronize a learner, and it is that of the last packet.
void SequenceReader::takeRecoveryPacket(const Event& e) {
    if (e.message == MessageType::NewLeader) {
        const auto planned = m_recoveries.find(e.peer.server());
        if (planned == m_recoveries.end()) return;
        addPacket(planned->second, e);
        m_recoveries.erase(planned);
        m_owesAck.insert(e.peer.server());
    } else if (e.message == MessageType::Ack && fields::Write{e}.zxid().counter() == 0 &&
               m_owesAck.erase(e.actor.server()) > 0) {
        addPacket({Role::Message, Chapter::Synchronization, QStringLiteral("ACK NEWLEADER"), {}, Depth::Full}, e);
    }
}

void SequenceReader::finish() {
    for (const PacketView& packet : m_in.cluster.packets)
        if (const auto drawn = m_packets.find(static_cast<std::int64_t>(packet.sequence)); drawn != m_packets.end())
            m_story.columns[drawn->second.column].arrows[drawn->second.arrow].fate =
                packet.held || m_in.cluster.now - drawn->second.sent > sec(1) ? Fate::Held : Fate::InFlight;
    const bool isLongAgo = !m_story.columns.empty() && m_in.cluster.now - m_story.columns.back().to > sec(1);
    m_story.isDecided = m_in.cluster.subject.verdict != kNoEvent || isLongAgo;
    const ExperimentOutline& experiment = m_in.cluster.experiment;
    m_story.hasFault = experiment.hasFault();
    const EventId main = std::max(m_start, m_story.hasFault ? experiment.firstFault : experiment.lastActions);
    m_story.setUpEnd = main;
    std::map<QString, std::vector<std::pair<ActorId, const Call*>>> unsent;  // Equal requests share a column.
    for (const auto& [key, call] : m_calls) {
        if (call.made < m_start) continue;
        if (call.answered == kNoEvent || call.answered > main) m_story.setUpEnd = std::min(m_story.setUpEnd, call.made);
        if (call.wasSent || call.answered != kNoEvent) continue;
        unsent[call.words].emplace_back(key.first, &call);
    }
    for (const auto& [words, calls] : unsent) {
        const Event& newest = m_in.trace.at(m_in.trace.size() - 1);
        const Call& first = *calls.front().second;
        const Column like{Role::Wait,   first.chapter,  ViewText::tr("%1: not sent yet").arg(words),
                          first.values, Depth::Outline, "timeout"};
        addMark(like, newest, calls.front().first);
        std::vector<SequenceMark>& marks = m_story.columns.back().marks;
        for (const auto& [client, call] : calls)
            if (!findBy(marks, client, &SequenceMark::lane)) marks.push_back({client, newest.id});
    }
    std::vector<Column>& columns = m_story.columns;
    std::erase_if(columns, [this](const Column& column) {
        return column.first < m_start || (column.kind == Column::Kind::Fan && column.arrows.empty());
    });
    std::vector<Column> earlier = earlierFaultsOf(m_in, m_start);
    for (Column& column : earlier) column.from = column.to = columns.empty() ? m_in.cluster.now : columns.front().from;
    columns.insert(columns.begin(), earlier.begin(), earlier.end());
}

QString sequenceActionWords(const Command& command, const MyIds& ids) {
    const auto* partition = std::get_if<Partition>(&command);
    return partition ? ViewText::tr("partition: %1").arg(partitionWords(*partition, ids)) : commandWords(command, ids);
}

SequenceStory sequenceStoryOf(const ViewInput& in, const Roster* roster) { return SequenceReader(in, roster).read(); }

}  // namespace zab
