// SPDX-License-Identifier: GPL-3.0-or-later
// Everything that a person, a script or a random run can do to a world. A run is version + scenario + these.
#pragma once

#include "engine/core/base/out_of_line.h"
#include "engine/core/base/types.h"
#include "engine/simulator/world/input_name.h"
#include "engine/simulator/world/request_fault.h"
#include "engine/zookeeper/client/call_manner.h"
#include "engine/zookeeper/client/recipes/recipe_options.h"
#include "engine/zookeeper/ops/request.h"
#include "engine/zookeeper/server/processor.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace zab {

// Servers
struct StartServers { std::vector<ServerId> servers; bool operator==(const StartServers&) const = default; };  ///< all at once
/// A new machine, whose server starts with the newest configuration and is not in it. See Scenario::maxServers.
struct AddServer { ServerId server; bool operator==(const AddServer&) const = default; };
/// Of what was not fsynced nothing is lost (keepUnsynced), or all but its first `keep` records; torn: half of the next one stays.
/// dropsQueued: a leader also loses its FIFO queues, which is all that it has sent to its learners and that has not arrived.
/// dropsAcks: a learner also loses its ACKs, with all else that it has sent to its leader and that has not arrived.
struct CrashServer { ServerId server; bool keepUnsynced = false; std::int64_t keep = 0; bool torn = false, dropsQueued = false, dropsAcks = false; bool operator==(const CrashServer&) const = default; };
/// What a server's power button does.
inline CrashServer powerOff(ServerId server) { return {.server = server, .dropsQueued = true}; }
struct FreezeServer { ServerId server; bool frozen = true; bool operator==(const FreezeServer&) const = default; };
struct ForceTimeout { ServerId server; bool operator==(const ForceTimeout&) const = default; };
/// The directories of a server's files, as zoo.cfg calls them: dataDir has the snapshots and the epoch files, dataLogDir the log.
enum class DiskPart : std::uint8_t { All, DataDir, DataLogDir };
std::string_view diskPartName(DiskPart part);   ///< "dataDir"; "" for all
struct SetFsync { ServerId server; SimTime latency; SimTime jitter; DiskPart part = DiskPart::DataLogDir; bool operator==(const SetFsync&) const = default; };
/// Its disk reports every fsync as done and writes nothing until it is honest again; server 0 = all.
struct SetLying { ServerId server; bool lies = true; bool operator==(const SetLying&) const = default; };
struct WipeDisk { ServerId server; DiskPart part = DiskPart::All; bool operator==(const WipeDisk&) const = default; };
struct CopyDisk { ServerId server; bool operator==(const CopyDisk&) const = default; };   ///< one copy is kept for each server, the newest
struct FillDisk { ServerId server; DiskPart part = DiskPart::All; bool full = true; bool operator==(const FillDisk&) const = default; };   ///< no room, or room again
struct RestoreDisk { ServerId server; ServerId from; bool operator==(const RestoreDisk&) const = default; };   ///< `from`: whose copy
struct SetClock { ServerId server; int percent = 100; bool operator==(const SetClock&) const = default; };   ///< how fast its clock goes
struct SetProcessorTime { ServerId server; Processor processor{}; SimTime time; bool operator==(const SetProcessorTime&) const = default; };   ///< for each write
/// The file that each of these servers reads when it starts next. Empty lists and 0: as it was.
struct ChangeZooCfg {
    std::vector<ServerId> servers, voters, observers;
    SimTime tick{};
    int initLimit = 0, syncLimit = 0;
    bool operator==(const ChangeZooCfg&) const = default;
};
// Links (b may be 0 = all others of a). One of the two may be a client: a line of its own network.
struct CutLink { ActorId a, b; bool oneWay = false; bool operator==(const CutLink&) const = default; };
struct HealLink { ActorId a, b; bool operator==(const HealLink&) const = default; };
struct Partition {
    std::vector<std::vector<ServerId>> sides;
    /// Empty, or one list for each side. They stay there until it is healed. On a side without servers, they reach nobody.
    std::vector<std::vector<ClientId>> clients = {};
    std::vector<ClientId> clientsOn(std::size_t side) const { return side < clients.size() ? clients[side] : std::vector<ClientId>(); }
    bool operator==(const Partition&) const = default;
};
struct HealAll { bool operator==(const HealAll&) const = default; };
struct SetLink { ServerId a, b; SimTime latency; SimTime jitter; std::int64_t lossPpm = 0; std::int64_t duplicatePpm = 0; bool operator==(const SetLink&) const = default; };
// Packets by their sequence number in the pending list, and any input by what it is
struct DropPacket { std::uint64_t sequence; bool operator==(const DropPacket&) const = default; };
struct DuplicatePacket { std::uint64_t sequence; bool operator==(const DuplicatePacket&) const = default; };
struct DeliverNext { std::uint64_t sequence; bool operator==(const DeliverNext&) const = default; };
/// Any pending input that may come next, by its description: it fires now, the clock moves to its due time unless that has passed;
/// what should have come before it comes late.
struct DeliverInput { InputName input; bool operator==(const DeliverInput&) const = default; };
/// A packet, by its description: lost as DropPacket has it.
struct DropInput { InputName input; bool operator==(const DropInput&) const = default; };
/// A packet that is not on a connection, by its description: it comes once more.
struct DuplicateInput { InputName input; bool operator==(const DuplicateInput&) const = default; };
/// Time passes, and nothing comes: what falls due meanwhile comes late.
struct PassTime { SimTime time; bool operator==(const PassTime&) const = default; };
struct DelayPacket { std::uint64_t sequence; SimTime by; bool operator==(const DelayPacket&) const = default; };
// Clients. Where there is a `last`, it is for all from `client` to it (0: for this one alone).
/// sameSide: the client first moves to that server's side of a partition. isOnly: its connection string has no other server.
struct ConnectClient { ClientId client; ServerId server; SimTime timeout; ClientId last{}; bool readOnly = false, tracksList = false, sameSide = false, isOnly = false; bool operator==(const ConnectClient&) const = default; };  ///< server 0 = any; moves it if it is connected
struct ClientCall { ClientId client; Request request; CallManner manner = {}; bool operator==(const ClientCall&) const = default; };
struct CloseClient { ClientId client; ClientId last{}; bool operator==(const CloseClient&) const = default; };       ///< closes the session
struct CrashClient { ClientId client; ClientId last{}; bool operator==(const CrashClient&) const = default; };       ///< its process dies, and its connection with it; not its session
/// A client that keeps `outstanding` writes of `bytes` bytes to `path` on their way until `total` are done (0 = for ever).
struct ClientLoad { ClientId client; int outstanding = 1; int bytes = 100; std::int64_t total = 0; bool operator==(const ClientLoad&) const = default; };
struct SetTraffic { bool isOn = true; bool operator==(const SetTraffic&) const = default; };   ///< see traffic.h
struct SetCallbackTime { ClientId client; SimTime takes; bool operator==(const SetCallbackTime&) const = default; };   ///< of every callback that begins from now on
/// Its whole process stands still, as in a long pause of the garbage collector. What it is told meanwhile it does first when it goes on.
struct FreezeClient { ClientId client; bool frozen = true; bool operator==(const FreezeClient&) const = default; };
// Real clients: what a program outside has done to its socket.
struct RealOpen {
    ClientId client;
    ServerId server;
    std::string address;   ///< "127.0.0.1:50412"
    std::int32_t timeoutMs = 0;
    SessionId session{};
    Zxid seen{};
    bool wrongPassword = false, readOnly = false;
    bool isStrict = false;   ///< See Variants::repliesAsIn(). The gateway always asks for it.
    bool operator==(const RealOpen&) const = default;
};
struct RealSend { ClientId client; std::int32_t xid = 0; Request request; bool operator==(const RealSend&) const = default; };
struct RealHangUp { ClientId client; bool operator==(const RealHangUp&) const = default; };
// Tests of a client program. A RequestFault is a command too.
/// A session by its client, or else by its id.
struct SessionName { ClientId client{}; SessionId session{}; bool operator==(const SessionName&) const = default; };
std::string toString(const SessionName& name);   ///< "C201" or "0x100000a1b2c0000"
struct ExpireSession { SessionName who; bool operator==(const ExpireSession&) const = default; };
struct DisconnectSession { SessionName who; bool operator==(const DisconnectSession&) const = default; };
/// New connections of clients only. Those that are open stay.
struct RefuseConnections { std::vector<ServerId> servers; bool refuses = true; bool operator==(const RefuseConnections&) const = default; };
/// Each packet from the client and to it takes that much longer; 0 ends it.
struct DelayClient { ClientId client; SimTime by; bool operator==(const DelayClient&) const = default; };
/// A real program says that it now holds the lock or the leadership at `path`, or that it no longer does.
struct ClaimLock { ClientId client; std::string path; bool holds = true; bool operator==(const ClaimLock&) const = default; };
// Recipes (§10)
struct StartRecipe { ClientId client; RecipeOptions options; ClientId last{}; bool operator==(const StartRecipe&) const = default; };
/// Gives back, resigns, leaves, stops: the word for it depends on the recipe.
struct LeaveRecipe { ClientId client; RecipeEnd end{}; std::string path; ClientId last{}; bool operator==(const LeaveRecipe&) const = default; };
/// A write to the resource that a lock protects, with the fencing token of the client's lock; unfenced: the resource does not look at it;
/// careless: the program does not listen to the state of its connection.
struct UseResource { ClientId client; std::string path, data; bool fenced = true, careless = false; ClientId last{}; bool operator==(const UseResource&) const = default; };
// Services: who provides one plays a recipe, and registers with Eureka as well
/// Starts a Eureka server beside each running server, in a run that has none. Providers register with it.
struct StartEureka { bool operator==(const StartEureka&) const = default; };
struct StandAt { ClientId client; ServerId server; bool operator==(const StandAt&) const = default; };   ///< beside it: cut off with it; 0 = nowhere
/// One lookup now (every = -1), or one each time that long has passed (0 ends it).
struct LookupService { ClientId client; std::string path; SimTime every{-1}; bool operator==(const LookupService&) const = default; };
/// From now on these servers, which are healed, have to elect a leader, commit what is written and hold equal trees within that time.
struct Demand { std::vector<ServerId> servers; SimTime within; bool operator==(const Demand&) const = default; };
// The lesson
struct Say {
    enum class Kind : std::uint8_t { Sentence, Question, Reveal };   ///< Reveal: the sentence at which the question before it is answered
    std::string text;
    Kind kind = Kind::Sentence;
    bool isAside = false;   ///< A sentence without a number; see caption_numbers.h.
    bool isRewordedStart = false;   ///< It ends a history in other words, as its document tells; see history_end.h.
    bool asks() const { return kind == Kind::Question; }
    bool operator==(const Say&) const = default;
};

using AnyCommand = std::variant<StartServers, CrashServer, FreezeServer, ForceTimeout, SetFsync, SetLying, WipeDisk, CopyDisk, RestoreDisk, FillDisk, ChangeZooCfg, SetClock, CutLink, HealLink, Partition, HealAll,
                                SetLink, DropPacket, DuplicatePacket, DeliverNext, DelayPacket, DeliverInput, DropInput, DuplicateInput, PassTime, ConnectClient,
                                ClientCall, CloseClient, CrashClient, ClientLoad, SetCallbackTime, FreezeClient, StartRecipe, LeaveRecipe, UseResource, StandAt,
                                LookupService, Demand, Say, RealOpen, RealSend, RealHangUp, SetProcessorTime, ExpireSession, DisconnectSession, RefuseConnections,
                                DelayClient, RequestFault, ClaimLock, SetTraffic, StartEureka, AddServer>;

/// Any of them. To copy, to compare and to destroy one is compiled once, in command.cpp: it is a third of what a test would have to compile.
struct Command : AnyCommand {
    using AnyCommand::AnyCommand;
    Command();
    ZAB_DECLARE_OUT_OF_LINE(Command);
    /// Nobody in the lab has done it: it is an input, and no deed.
    bool isOfRealClient() const { return std::holds_alternative<RealSend>(*this) || std::holds_alternative<RealOpen>(*this) || std::holds_alternative<RealHangUp>(*this) || std::holds_alternative<ClaimLock>(*this); }
    friend bool operator==(const Command& a, const Command& b);
    friend bool operator<(const Command& a, const Command& b) = delete;   // std::variant pretends to have an order where its types have none
};

/// One line of the document. Steps count everything that was carried out, inputs and commands alike; `step` is its place.
struct LoggedCommand {
    std::int64_t step = 0;
    Command command;
    SimTime time;       ///< the virtual time at which it was given
    std::string line;   ///< its text in the trace
    std::uint32_t mark = 0;   ///< markOf the world that it found; 0: not known
};

}  // namespace zab
