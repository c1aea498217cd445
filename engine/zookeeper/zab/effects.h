// SPDX-License-Identifier: GPL-3.0-or-later
// What a step asks the world to do: an ordered list, never coalesced (architecture: "The protocol is a pure function").
#pragma once

#include "engine/core/base/event.h"
#include "engine/zookeeper/zab/message.h"
#include "engine/zookeeper/zab/output.h"
#include "engine/zookeeper/zab/rules.h"

#include <string>
#include <variant>
#include <vector>

namespace zab {

enum class TimerKind : std::uint8_t { Notification, FinalizeWait, JoinLimit, ConnectRetry, ReadTimeout, LeaderTick, SessionTick, ContainerCheck, ObserverSleep, ReadOnlyStart, ClientWake, ClientCallback, ClientRecipe, EurekaTask, EurekaWake, LookupWake, Prepare, Final, Count_ };
std::string_view timerName(TimerKind t);

/// A packet on its way out. A send that must wait for a write is made by the step that hears of the finished write.
struct Send {
    Send(ActorId receiver, ConnectionId on, Message&& m) : to(receiver), connection(on), message(std::move(m)) {}
    ActorId to;
    ConnectionId connection = 0;
    Message message;
};
/// fsync of everything appended so far; the world answers with FsyncDone.
struct StartFsync { std::size_t records = 0; Zxid last; };
/// A fuzzy snapshot begins: `name` now, the content when the world answers with SnapshotDone.
struct StartSnapshot { Zxid name; };
/// A file is written by a thread that stands until it is on disk; the world answers with FileWritten.
struct WriteFile {};
/// One timer of each kind; kNever cancels. A later setting replaces an earlier one.
/// `spread`: it fires up to that much later, drawn by the world.
struct SetTimer { TimerKind kind{}; SimTime at; SimTime spread; };
/// A fact for the trace. Facts with a rule become the cause of what follows in the same step.
struct Note {
    template <class... Text>
    Note(EventKind kind, ActorId actor, ActorId peer, RuleId rule, const std::array<std::int64_t, 6>& args, bool startsChain, Text... words)
        : event{kNoEvent, kNoEvent, {}, kind, MessageType::None, rule, actor, peer, -1, args}, text(words...), fromInput(startsChain) {}
    Event event;
    std::string text;
    bool fromInput;   ///< its cause is the input, not the fact before it
};
/// The process ends by itself (§3.7) or refuses to start (§1.3).
struct Exit { bool refused = false; RuleId rule{}; std::array<std::int64_t, 6> operands{}; };

/// An Output never leaves the server.
using Effect = std::variant<Send, StartFsync, StartSnapshot, WriteFile, SetTimer, Note, Exit, Output>;

/// The list that a step fills; reused from step to step.
class Effects {
public:
    explicit Effects(ActorId self = {}) : m_self(self) {}
    void begin(ActorId self) { m_self = self; m_fromInput = false; m_list.clear(); }
    std::vector<Effect>& list() { return m_list; }

    void send(ActorId to, ConnectionId connection, Message&& m);
    void timer(TimerKind kind, SimTime at, SimTime spread = {});
    void fsync(std::size_t records, Zxid last);
    void snapshot(Zxid name);
    void writeFile();
    void hand(Output&& output);
    void exit(bool refused, RuleId rule, std::array<std::int64_t, 6> operands);
    /// A fact of this kind here; `peer` is the other side.
    void note(EventKind kind, const std::array<std::int64_t, 6>& args = {}, ActorId peer = {}, RuleId rule = RuleId::None);
    /// The next fact starts a new chain of causes at the input.
    void fromInput() { m_fromInput = true; }
    void noteText(EventKind kind, std::string_view text, const std::array<std::int64_t, 6>& args = {}, ActorId peer = {});
    /// The text of the fact noted last.
    void text(std::string t);
    void decided(RuleId rule, const std::array<std::int64_t, 6>& operands, ActorId peer = {}) { note(EventKind::Decided, operands, peer, rule); }
    void ignored(RuleId rule, const std::array<std::int64_t, 6>& operands, ActorId peer = {}) { note(EventKind::Ignored, operands, peer, rule); }

private:
    ActorId m_self;
    bool m_fromInput = false;
    std::vector<Effect> m_list;
};

}  // namespace zab
