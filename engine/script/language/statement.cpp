// SPDX-License-Identifier: GPL-3.0-or-later
// Commands: what a person can do to the world.
#include "engine/script/language/fault_lines.h"
#include "engine/script/language/line_reader.h"
#include "engine/script/language/request_lines.h"
#include "engine/script/language/words.h"

#include <algorithm>

namespace zab::script {
namespace {

constexpr std::int64_t kMostSequence = 999999999999999999;

std::uint64_t packet(LineReader& line) {
    line.expectWord("packet");
    return static_cast<std::uint64_t>(line.number(say::packetNumber, 0, kMostSequence));
}

Command parsePartition(LineReader& line) {
    Partition p;
    std::vector<ActorId> taken;
    do {
        const Token t = line.peek();
        std::vector<ServerId>& servers = p.sides.emplace_back();
        std::vector<ClientId>& clients = p.clients.emplace_back();
        const auto take = [&](auto actor, auto& side) {
            if (std::ranges::count(taken, ActorId(actor)) > 0) line.fail(t, say::isOnTwoSides(actor));
            taken.emplace_back(actor);
            side.push_back(actor);
        };
        do {
            if (line.isClient()) take(line.client(), clients);
            else for (const ServerId s : line.servers()) take(s, servers);
        } while (line.isClient() || (!clients.empty() && line.isServer()));
    } while (line.acceptSign('|'));
    if (std::ranges::none_of(taken, &ActorId::isClient)) p.clients.clear();
    if (p.sides.size() < 2) line.failExpected(say::theOtherSide);
    return p;
}

Command parseLink(LineReader& line) {
    SetLink link;
    line.link(link.a, link.b);
    const NetworkConfig& net = line.scenario().network;
    link.latency = net.latency;
    link.jitter = net.jitter;
    link.lossPpm = net.lossPpm;
    link.duplicatePpm = net.duplicatePpm;
    if (line.atEnd()) line.failExpected(say::oneOfWords("latency, jitter, loss", "duplicate"));
    while (!line.atEnd()) {
        if (line.acceptWord("latency")) link.latency = line.time(say::theLatency);
        else if (line.acceptWord("jitter")) link.jitter = line.time(say::theJitter);
        else if (line.acceptWord("loss")) link.lossPpm = line.percent();
        else if (line.acceptWord("duplicate")) link.duplicatePpm = line.percent();
        else line.failExpected(say::oneOfWords("latency, jitter, loss", "duplicate"));
    }
    return link;
}

DiskPart parseDiskPart(LineReader& line) {
    for (const DiskPart part : {DiskPart::DataDir, DiskPart::DataLogDir})
        if (line.acceptWord(diskPartName(part))) return part;
    return DiskPart::All;
}

Command parseFsync(LineReader& line) {
    SetFsync f;
    if (!line.acceptWord("all")) f.server = line.server();
    if (line.acceptWord("lies")) return SetLying{f.server, true};
    if (line.acceptWord("honest")) return SetLying{f.server, false};
    if (parseDiskPart(line) == DiskPart::DataDir) f.part = DiskPart::DataDir;
    f.latency = line.time(say::timeOfFsync);
    f.jitter = line.acceptWord("jitter") ? line.time(say::theJitter) : SimTime{};
    return f;
}

Command parseWipe(LineReader& line) {
    const ServerId server = line.server();
    return WipeDisk{server, parseDiskPart(line)};
}

Command parseFill(LineReader& line, bool full) {
    const ServerId server = line.server();
    return FillDisk{server, parseDiskPart(line), full};
}

Command parseRestore(LineReader& line) {
    const ServerId server = line.server();
    return RestoreDisk{server, line.acceptWord("from") ? line.server() : server};
}

/// "zoo.cfg S1 S2 voters S1 S2 S3 observers S4 tick 3s"
Command parseZooCfg(LineReader& line) {
    ChangeZooCfg c;
    c.servers = line.servers();
    const Phrase what = say::oneOfWords("voters, observers, tick, init-limit", "sync-limit");
    if (line.atEnd()) line.failExpected(what);
    while (!line.atEnd()) {
        if (line.acceptWord("voters")) c.voters = line.servers();
        else if (line.acceptWord("observers")) c.observers = line.servers();
        else if (!line.ticks(c.tick, c.initLimit, c.syncLimit)) line.failExpected(what);
    }
    return c;
}

Command parseHeal(LineReader& line) {
    if (line.acceptWord("all")) return HealAll{};
    HealLink h;
    line.line(h.a, h.b);
    return h;
}

Command parseCut(LineReader& line) {
    CutLink c;
    line.line(c.a, c.b);
    c.oneWay = line.acceptWord("one-way");
    return c;
}

Command parseCrash(LineReader& line) {
    CrashServer c;
    c.server = line.server();
    if (line.acceptWord("keep")) {
        c.keepUnsynced = line.atEnd() || line.isWord("drop-queued") || line.isWord("drop-acks");
        if (!c.keepUnsynced) c.keep = line.number(say::howManyRecords, 1, 1000000000);
    }
    c.torn = !c.keepUnsynced && line.acceptWord("torn");
    c.dropsQueued = line.acceptWord("drop-queued");
    c.dropsAcks = line.acceptWord("drop-acks");
    return c;
}

Command parseProcessor(LineReader& line) {
    const ServerId server = line.server();
    const std::string word = line.acceptOneOf({"prepare", "final"});
    if (word.empty()) line.failExpected(say::oneOfWords("prepare", "final"));
    return SetProcessorTime{server, word == "final" ? Processor::Final : Processor::Prepare, line.time(say::timeOfProcessor)};
}

Command parseClock(LineReader& line) {
    SetClock c{line.server(), 100};
    const Token where = line.peek();
    const std::int64_t ppm = line.percent();
    if (ppm < 10000 || ppm % 10000 != 0) line.fail(where, say::paceOfClock);
    c.percent = static_cast<int>(ppm / 10000);
    return c;
}

Command parseDemand(LineReader& line) {
    Demand d{line.servers(), {}};
    line.expectWord("within");
    d.within = line.time(say::howLongTheyHave, msec(1));
    return d;
}

Command parseFreeze(LineReader& line, bool frozen) {
    if (line.isClient()) return FreezeClient{line.client(), frozen};
    return FreezeServer{line.server(), frozen};
}

Command parseDelay(LineReader& line) {
    DelayPacket d{packet(line), {}};
    line.expectWord("by");
    d.by = line.time(say::aDelay, SimTime{1});
    return d;
}

Command parseLoad(LineReader& line, ClientId client) {
    const Token where = line.peek();
    ClientLoad load{client, 1, 100, 0};
    while (!line.atEnd()) {
        if (line.acceptWord("outstanding")) load.outstanding = static_cast<int>(line.number(say::requestsOnTheirWay, 1, 100000));
        else if (line.acceptWord("bytes")) load.bytes = static_cast<int>(line.number(say::bytesOfData, 0, 1048575));
        else if (line.acceptWord("total")) load.total = line.number(say::howManyRequests, 0, 1000000000000);
        else line.failExpected(say::oneOfWords("outstanding, bytes", "total"));
    }
    if (std::int64_t{load.outstanding} * load.bytes > kMostLoadBytes)
        line.fail(where, say::mostLoad(kMostLoadBytes));
    return load;
}

Command parseTraffic(LineReader& line) {
    const std::string word = line.acceptOneOf({"on", "off"});
    if (word.empty()) line.failExpected(say::oneOfWords("on", "off"));
    return SetTraffic{word == "on"};
}

Command parseClient(LineReader& line) {
    ClientId last;
    const Token who = line.peek();
    const ClientId client = line.clients(last);
    if (line.acceptWord("connect")) {
        ConnectClient c{client, {}, {}, last};
        if (line.isServer()) c.server = line.server();
        c.isOnly = c.server && line.acceptWord("only");
        c.sameSide = c.server && line.acceptWord("same-side");
        if (line.acceptWord("timeout")) c.timeout = line.time(say::sessionTimeout, msec(1));
        c.readOnly = line.acceptWord("read-only");
        c.tracksList = line.acceptWord("tracks-config");
        return c;
    }
    if (line.acceptWord("close")) return CloseClient{client, last};
    if (line.acceptWord("crash")) return CrashClient{client, last};
    if (Command recipe; parseRecipe(line, client, last, recipe)) return recipe;
    if (last) line.fail(who, say::notForSeveralClients);
    if (auto real = parseRealClient(line, client)) return *real;
    if (auto claim = parseClaim(line, client)) return *claim;
    if (line.acceptWord("callback")) return SetCallbackTime{client, line.time(say::timeOfCallback)};
    if (line.acceptWord("load")) return parseLoad(line, client);
    if (auto service = parseServiceCommand(line, client)) return *service;
    ClientCall call{client, parseRequest(line), {}};
    const bool leavesWatch = call.request.watch() || call.request.op() == OpCode::AddWatch;
    if (leavesWatch && line.atText()) call.manner.watcher = line.take().text;
    if (call.request.op() != OpCode::Auth) call.manner.async = line.acceptWord("async");
    return call;
}

StepBy parseStep(LineReader& line) {
    StepBy step;
    step.back = line.acceptWord("back");
    if (line.acceptWord("event")) step.size = StepSize::Event;
    else if (line.acceptWord("packet")) step.size = StepSize::Packet;
    else if (line.acceptWord("vote-round")) step.size = StepSize::VoteRound;
    else if (line.acceptWord("phase")) step.size = StepSize::Phase;
    else if (line.acceptWord("commit")) step.size = StepSize::Commit;
    else if (!line.atEnd()) line.failExpected(step.back ? say::oneOfWords("event, packet, vote-round, phase", "commit") : say::oneOfWords("back, event, packet, vote-round, phase", "commit"));
    if (!line.atEnd()) step.count = static_cast<int>(line.number(say::howManySteps, 1, 1000000));
    return step;
}

}  // namespace

Statement::What parseStatement(LineReader& line) {
    if (line.acceptWord("run")) return parseRun(line);
    if (line.acceptWord("expect")) return parseExpect(line);
    if (line.acceptWord("step")) return parseStep(line);
    if (std::optional<Statement::What> ofLesson = parseLessonLine(line)) return std::move(*ofLesson);
    if (std::optional<Cue> ofChallenge = parseChallengeLine(line)) return std::move(*ofChallenge);
    if (line.acceptWord("start"))
 return line.acceptWord("eureka") ? Command(StartEureka{}) : Command(StartServers{line.servers()});
    if (line.acceptWord("add")) return Command(AddServer{line.server()});
    if (line.acceptWord("crash")) return parseCrash(line);
    if (line.acceptWord("freeze")) return parseFreeze(line, true);
    if (line.acceptWord("thaw")) return parseFreeze(line, false);
    if (line.acceptWord("force")) {
        line.expectWord("timeout");
        return Command(ForceTimeout{line.server()});
    }
    if (line.acceptWord("fsync")) return parseFsync(line);
    if (line.acceptWord("wipe")) return parseWipe(line);
    if (line.acceptWord("fill")) return parseFill(line, true);
    if (line.acceptWord("free")) return parseFill(line, false);
    if (line.acceptWord("zoo.cfg")) return parseZooCfg(line);
    if (line.acceptWord("copy")) return Command(CopyDisk{line.server()});
    if (line.acceptWord("restore")) return parseRestore(line);
    if (line.acceptWord("clock")) return parseClock(line);
    if (line.acceptWord("processor")) return parseProcessor(line);
    if (line.acceptWord("traffic")) return parseTraffic(line);
    if (line.acceptWord("demand")) return parseDemand(line);
    if (line.acceptWord("cut")) return parseCut(line);
    if (line.acceptWord("heal")) return parseHeal(line);
    if (line.acceptWord("partition")) return parsePartition(line);
    if (line.acceptWord("link")) return parseLink(line);
    if (line.acceptWord("drop")) return line.isWord("packet") ? Command(DropPacket{packet(line)}) : Command(DropInput{parseInput(line, true)});
    if (line.acceptWord("duplicate")) return line.isWord("packet") ? Command(DuplicatePacket{packet(line)}) : Command(DuplicateInput{parseInput(line, true)});
    if (line.acceptWord("deliver")) return line.isWord("packet") ? Command(DeliverNext{packet(line)}) : Command(DeliverInput{parseInput(line, false)});
    if (std::optional<Command> fault = parseFaultLine(line)) return std::move(*fault);
    if (line.acceptWord("delay")) return parseDelay(line);
    if (line.acceptWord("pass")) return Command(PassTime{line.time(say::theWait, usec(1))});
    if (line.acceptWord("client") || line.isClient() || line.isClientRange()) return parseClient(line);
    if (line.peek().isKey) line.fail(line.peek(), say::unknownSetting(nameOf(line.peek())));
    line.failExpected(say::aCommandSuchAs);
}

}  // namespace zab::script
