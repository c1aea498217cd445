// SPDX-License-Identifier: GPL-3.0-or-later
// Commands and whole documents as .lab lines: what the parser reads back as the same.
#include "engine/core/base/split.h"
#include "engine/script/language/fault_lines.h"
#include "engine/script/language/lexer.h"
#include "engine/script/language/request_lines.h"
#include "engine/script/language/script.h"
#include "engine/script/language/words.h"

#include <algorithm>

namespace zab {
namespace {

using script::factorText;
using script::pathText;
using script::percentText;
using script::quoted;
using script::secondsText;
using script::timeText;

std::string name(ActorId a) { return toString(a); }

std::string list(const std::vector<ServerId>& servers) {
    return joinEach(servers, " ", [](ServerId s) { return name(s); });
}

std::string linkName(ActorId a, ActorId b) { return b != ActorId() ? name(a) + "-" + name(b) : name(a); }

std::string clientsName(ClientId first, ClientId last) { return name(first) + (last.value > first.value ? "-" + name(last) : ""); }

std::string recipeText(const RecipeOptions& o) {
    const RecipeVerb& verb = recipeVerb(o.kind, o.role);
    const bool locks = isChain(o.kind);
    std::string out = std::string(verb.word) + " " + pathText(o.path);
    if (verb.operand == RecipeOperand::Count) out += " count " + std::to_string(o.count);
    if (verb.operand == RecipeOperand::Item || (verb.mayHaveText() && !o.data.empty())) out += " " + quoted(o.data);
    if (locks && o.role != RecipeRole::None) out += " " + std::string(recipeRoleName(o.role));
    if (locks && o.naive) out += " naive";
    if ((locks || verb.takesLibrary) && o.like == RecipeLibrary::Kazoo) out += " like kazoo";
    if (locks && !o.isProtected) out += " unprotected";
    if (locks && o.hold.us > 0) out += " hold " + timeText(o.hold);
    if ((locks || verb.takesTimes) && o.times > 1) out += " times " + std::to_string(o.times);
    return out;
}

std::string partText(ServerId server, DiskPart part) { return name(server) + (part == DiskPart::All ? "" : " " + std::string(diskPartName(part))); }

std::string packetText(const char* verb, std::uint64_t sequence) { return std::string(verb) + " packet " + std::to_string(sequence); }

struct Formatter {
    std::string operator()(const StartServers& c) const { return "start " + list(c.servers); }
    std::string operator()(const AddServer& c) const { return "add " + name(c.server); }
    std::string operator()(const CrashServer& c) const { return "crash " + name(c.server) + (c.keepUnsynced ? " keep" : "") + (c.keep > 0 ? " keep " + std::to_string(c.keep) : "") + (c.torn ? " torn" : "") + (c.dropsQueued ? " drop-queued" : "") + (c.dropsAcks ? " drop-acks" : ""); }
    std::string operator()(const SetLying& c) const { return "fsync " + (c.server ? name(c.server) : std::string("all")) + (c.lies ? " lies" : " honest"); }
    std::string operator()(const WipeDisk& c) const { return "wipe " + partText(c.server, c.part); }
    std::string operator()(const FillDisk& c) const { return (c.full ? "fill " : "free ") + partText(c.server, c.part); }
    std::string operator()(const CopyDisk& c) const { return "copy " + name(c.server); }
    std::string operator()(const RestoreDisk& c) const { return "restore " + name(c.server) + (c.from == c.server ? "" : " from " + name(c.from)); }
    std::string operator()(const ChangeZooCfg& c) const {
        return "zoo.cfg " + list(c.servers) + (c.voters.empty() ? "" : " voters " + list(c.voters)) + (c.observers.empty() ? "" : " observers " + list(c.observers)) +
               (c.tick.us ? " tick " + timeText(c.tick) : "") + (c.initLimit ? " init-limit " + std::to_string(c.initLimit) : "") +
               (c.syncLimit ? " sync-limit " + std::to_string(c.syncLimit) : "");
    }
    std::string operator()(const SetProcessorTime& c) const { return "processor " + name(c.server) + " " + std::string(processorName(c.processor)) + " " + timeText(c.time); }
    std::string operator()(const SetClock& c) const { return "clock " + name(c.server) + " " + std::to_string(c.percent) + "%"; }
    std::string operator()(const Demand& c) const { return "demand " + list(c.servers) + " within " + timeText(c.within); }
    std::string operator()(const FreezeServer& c) const { return (c.frozen ? "freeze " : "thaw ") + name(c.server); }
    std::string operator()(const ForceTimeout& c) const { return "force timeout " + name(c.server); }
    std::string operator()(const SetFsync& c) const {
        return "fsync " + (c.server ? name(c.server) : std::string("all")) + (c.part == DiskPart::DataDir ? " dataDir " : " ") + timeText(c.latency) + " jitter " + timeText(c.jitter);
    }
    std::string operator()(const CutLink& c) const { return "cut " + linkName(c.a, c.b) + (c.oneWay ? " one-way" : ""); }
    std::string operator()(const HealLink& c) const { return "heal " + linkName(c.a, c.b); }
    std::string operator()(const Partition& c) const {
        std::string out = "partition";
        for (std::size_t i = 0; i < c.sides.size(); ++i) {
            if (i > 0) out += " |";
            if (!c.sides[i].empty()) out += " " + list(c.sides[i]);
            for (const ClientId client : c.clientsOn(i)) out += " " + name(client);
        }
        return out;
    }
    std::string operator()(const HealAll&) const { return "heal all"; }
    std::string operator()(const SetLink& c) const {
        return "link " + linkName(c.a, c.b) + " latency " + timeText(c.latency) + " jitter " + timeText(c.jitter) + " loss " +
               percentText(c.lossPpm) + " duplicate " + percentText(c.duplicatePpm);
    }
    std::string operator()(const DropPacket& c) const { return packetText("drop", c.sequence); }
    std::string operator()(const DuplicatePacket& c) const { return packetText("duplicate", c.sequence); }
    std::string operator()(const DeliverNext& c) const { return packetText("deliver", c.sequence); }
    std::string operator()(const DelayPacket& c) const { return packetText("delay", c.sequence) + " by " + timeText(c.by); }
    std::string operator()(const DeliverInput& c) const { return "deliver " + toString(c.input); }
    std::string operator()(const DropInput& c) const { return "drop " + toString(c.input); }
    std::string operator()(const DuplicateInput& c) const { return "duplicate " + toString(c.input); }
    std::string operator()(const PassTime& c) const { return "pass " + timeText(c.time); }
    std::string operator()(const ConnectClient& c) const {
        return clientsName(c.client, c.last) + " connect" + (c.server ? " " + name(c.server) + (c.isOnly ? " only" : "") + (c.sameSide ? " same-side" : "") : "") + (c.timeout.us ? " timeout " + timeText(c.timeout) : "") + (c.readOnly ? " read-only" : "") + (c.tracksList ? " tracks-config" : "");
    }
    std::string operator()(const ClientCall& c) const {
        return name(c.client) + " " + script::requestText(c.request) + (c.manner.watcher.empty() ? "" : " " + quoted(c.manner.watcher)) + (c.manner.async ? " async" : "");
    }
    std::string operator()(const CloseClient& c) const { return clientsName(c.client, c.last) + " close"; }
    std::string operator()(const CrashClient& c) const { return clientsName(c.client, c.last) + " crash"; }
    std::string operator()(const SetTraffic& c) const { return c.isOn ? "traffic on" : "traffic off"; }
    std::string operator()(const ClientLoad& c) const {
        return name(c.client) + " load outstanding " + std::to_string(c.outstanding) + " bytes " + std::to_string(c.bytes) + " total " +
               std::to_string(c.total);
    }
    std::string operator()(const SetCallbackTime& c) const { return name(c.client) + " callback " + timeText(c.takes); }
    std::string operator()(const FreezeClient& c) const { return (c.frozen ? "freeze " : "thaw ") + name(c.client); }
    std::string operator()(const StartRecipe& c) const { return clientsName(c.client, c.last) + " " + recipeText(c.options); }
    std::string operator()(const LeaveRecipe& c) const {
        return clientsName(c.client, c.last) + " " + std::string(recipeEndWord(c.end)) + " " + pathText(c.path);
    }
    std::string operator()(const UseResource& c) const {
        return clientsName(c.client, c.last) + " use " + pathText(c.path) + (c.data.empty() ? "" : " " + quoted(c.data)) + (c.fenced ? "" : " unfenced") +
               (c.careless ? " careless" : "");
    }
    std::string operator()(const StartEureka&) const { return "start eureka"; }
    std::string operator()(const StandAt& c) const { return name(c.client) + " at " + (c.server ? name(c.server) : "nowhere"); }
    std::string operator()(const LookupService& c) const {
        return name(c.client) + " lookup " + pathText(c.path) + (c.every.us < 0 ? "" : " every " + timeText(c.every));
    }
    std::string operator()(const RealOpen& c) const { return script::realClientText(c); }
    std::string operator()(const RealSend& c) const { return script::realClientText(c); }
    std::string operator()(const RealHangUp& c) const { return name(c.client) + " hangs up"; }
    std::string operator()(const ExpireSession& c) const { return "expire " + toString(c.who); }
    std::string operator()(const DisconnectSession& c) const { return "disconnect " + toString(c.who); }
    std::string operator()(const RefuseConnections& c) const { return (c.refuses ? "refuse " : "accept ") + list(c.servers); }
    std::string operator()(const DelayClient& c) const { return "delay " + name(c.client) + " by " + timeText(c.by); }
    std::string operator()(const RequestFault& c) const { return script::faultText(c); }
    std::string operator()(const ClaimLock& c) const { return name(c.client) + (c.holds ? " claims " : " yields ") + pathText(c.path); }
    std::string operator()(const Say& c) const {
        if (c.isAside) return "aside " + quoted(c.text);
        return (c.asks() ? "ask " : c.kind == Say::Kind::Reveal ? "reveal " : "say ") + quoted(c.text);
    }
};

/// "1.1-1.5 1.7": runs of consecutive transactions.
std::string rangesText(const std::vector<Zxid>& txns) {
    std::string out;
    for (std::size_t i = 0; i < txns.size();) {
        std::size_t j = i;
        while (j + 1 < txns.size() && txns[j + 1] == txns[j].next() && txns[j + 1].epoch() == txns[j].epoch()) ++j;
        out += (out.empty() ? "" : " ") + toString(txns[i]) + (j > i ? "-" + toString(txns[j]) : "");
        i = j + 1;
    }
    return out;
}

std::string diskText(const DiskImage& d) {
    std::string out;
    if (d.brandNew) return " new";
    if (d.acceptedEpoch) out += " accepted " + std::to_string(*d.acceptedEpoch);
    if (d.currentEpoch) out += " current " + std::to_string(*d.currentEpoch);
    if (d.currentEpochTmp) out += " current-tmp " + std::to_string(*d.currentEpochTmp);
    for (std::size_t i = 0; i < d.log.size(); ++i) out += (i ? " | " : " log ") + rangesText(d.log[i]);
    for (const DiskImage::Snapshot& s : d.snapshots)
        out += " snapshot " + toString(s.zxid) + (s.txns.empty() ? "" : " (" + rangesText(s.txns) + ")") + (s.broken ? " broken" : "");
    if (!d.emptySnapshot && d.snapshots.empty()) out += " no-snapshot";
    if (d.torn) out += " torn";
    if (d.damaged) out += " damaged " + toString(*d.damaged);
    return out;
}

std::string budgetsText(const ExploreBudgets& b) {
    const ExploreBudgets usual;
    std::string out;
    for (const auto& [name, value] : kExploreBudgets)
        if (b.*value != usual.*value) out += std::string(" ") + name + " " + std::to_string(b.*value);
    return out;
}

class SetupWriter {
public:
    std::string write(const Scenario& s, const std::string& title) {
        if (!title.empty()) line("title " + quoted(title));
        ensemble(s.ensemble);
        line("seed " + std::to_string(s.seed));
        network(s.network);
        line("fsync " + timeText(s.disk.fsync) + " jitter " + timeText(s.disk.jitter));
        line("session-timeout " + timeText(s.clientTimeout));
        if (s.maxServers > 0) line("set maxServers " + std::to_string(s.maxServers));
        services(s);
        for (const auto& [server, disk] : s.disks)
            if (const std::string text = diskText(disk); !text.empty()) line("disk S" + std::to_string(server) + text);
        std::string shown;
        for (const std::string& path : s.shown.paths) shown += " " + pathText(path);
        for (const ClientId client : s.shown.clients) shown += " " + name(client);
        if (!shown.empty()) line("show" + shown);
        if (s.explore) line("explore" + budgetsText(*s.explore));
        return s.ensemble.myIds.inLines(m_out);
    }

private:
    void line(const std::string& text) { m_out += text + "\n"; }

    void ensemble(const EnsembleConfig& c) {
        const EnsembleConfig usual;
        std::string all, observers, spares, weights;
        std::map<int, std::string> groups;
        for (const MemberConfig& m : c.members) {
            all += " " + name(m.id);
            if (m.observer) observers += " " + name(m.id);
            if (!m.listed) spares += " " + name(m.id);
            if (m.weight != 1) weights += " " + name(m.id) + "=" + std::to_string(m.weight);
            if (m.group != 0) groups[m.group] += " " + name(m.id);
        }
        line("servers" + (c.myIds.areRanks() ? " " + std::to_string(c.members.size()) : all));
        if (!observers.empty()) line("observers" + observers);
        if (!spares.empty()) line("spare" + spares);
        for (const auto& [group, members] : groups) line("group " + std::to_string(group) + members);
        if (!weights.empty()) line("weights" + weights);
        line("tick " + timeText(c.tickTime));
        line("init-limit " + std::to_string(c.initLimit));
        line("sync-limit " + std::to_string(c.syncLimit));
        setting("minSessionTimeout", c.minSessionTimeout, usual.minSessionTimeout, timeText);
        setting("maxSessionTimeout", c.maxSessionTimeout, usual.maxSessionTimeout, timeText);
        setting("minNotificationInterval", c.minNotificationInterval, usual.minNotificationInterval, timeText);
        setting("maxNotificationInterval", c.maxNotificationInterval, usual.maxNotificationInterval, timeText);
        setting("finalizeWait", c.finalizeWait, usual.finalizeWait, timeText);
        setting("maxTimeToWaitForEpoch", c.maxTimeToWaitForEpoch, usual.maxTimeToWaitForEpoch, timeText);
        const auto number = [](auto v) { return std::to_string(v); };
        setting("commitLogCount", c.commitLogCount, usual.commitLogCount, number);
        setting("snapCount", c.snapCount, usual.snapCount, number);
        setting("snapshotSizeFactor", c.snapshotSizeFactor, usual.snapshotSizeFactor, factorText);
        setting("preAllocSize", c.preAllocSize, usual.preAllocSize, number);
        setting("containerCheckInterval", c.containerCheckInterval, usual.containerCheckInterval, timeText);
        setting("containersPerMinute", c.containersPerMinute, usual.containersPerMinute, number);
        setting("globalOutstandingLimit", c.globalOutstandingLimit, usual.globalOutstandingLimit, number);
        setting("counterLimit", c.counterLimit, usual.counterLimit, number);
        setting("jute.maxbuffer", c.maxBuffer, usual.maxBuffer, number);
        setting("snapRetainCount", c.snapRetainCount, usual.snapRetainCount, number);
        setting("firstClientPort", c.clientPort, usual.clientPort, number);
        setting("clockStart", c.clockStartMs, usual.clockStartMs, number);
        setting("superDigest", c.superDigest, usual.superDigest, [](const std::string& v) { return quoted(v); });
        const auto yesNo = [](bool v) { return std::string(v ? "yes" : "no"); };
        setting("forceSnapshotSync", c.forceSnapshotSync, usual.forceSnapshotSync, yesNo);
        setting("standaloneEnabled", c.standaloneEnabled, usual.standaloneEnabled, yesNo);
        setting("dbAutocreate", c.dbAutocreate, usual.dbAutocreate, yesNo);
        setting("extendedTypesEnabled", c.extendedTypes, usual.extendedTypes, yesNo);
        setting("reconfigEnabled", c.reconfigEnabled, usual.reconfigEnabled, yesNo);
        setting("enforceQuota", c.enforceQuota, usual.enforceQuota, yesNo);
        setting("readonlymode.enabled", c.readOnlyMode, usual.readOnlyMode, yesNo);
        variants(c.variants);
    }

    void variants(const Variants& v) {
        std::string broken, defects;
        for (int i = 0; i < static_cast<int>(Seal::Count_); ++i)
            if (!v.holds(static_cast<Seal>(i))) broken += " " + std::string(sealInfo(static_cast<Seal>(i)).id);
        for (int i = 0; i < static_cast<int>(Defect::Count_); ++i)
            if (v.has(static_cast<Defect>(i)) && v.release && hasDefect(*v.release, static_cast<Defect>(i))) defects += " " + toString(static_cast<Defect>(i));
        if (!broken.empty()) line("without" + broken);
        if (!defects.empty()) line("as in " + toString(*v.release) + defects);
        if (v.hasRecoveryOfItsOwn()) line("set curedRecovery no");
        if (v.answersAsIn) line("set answersAsIn " + toString(*v.answersAsIn));
    }

    void services(const Scenario& s) {
        const EurekaConfig &e = s.eureka, usual;
        const LookupConfig usualLookup;
        const auto number = [](auto v) { return std::to_string(v); };
        if (e.on) line("eureka");
        setting("eurekaRenewal", e.renewal, usual.renewal, timeText);
        setting("eurekaExpectedRenewal", e.expectedRenewal, usual.expectedRenewal, timeText);
        setting("eurekaLease", e.lease, usual.lease, timeText);
        setting("eurekaEviction", e.eviction, usual.eviction, timeText);
        setting("eurekaFetch", e.fetch, usual.fetch, timeText);
        setting("eurekaCache", e.cache, usual.cache, timeText);
        setting("eurekaTimeout", e.timeout, usual.timeout, timeText);
        setting("eurekaReadTimeout", e.readTimeout, usual.readTimeout, timeText);
        setting("eurekaThresholdUpdate", e.thresholdUpdate, usual.thresholdUpdate, timeText);
        setting("eurekaRenewalPercent", e.renewalPercent, usual.renewalPercent, number);
        setting("eurekaExpectedClients", e.expectedClients, usual.expectedClients, number);
        setting("eurekaSyncRetries", e.syncRetries, usual.syncRetries, number);
        setting("eurekaSelfPreservation", e.selfPreservation, usual.selfPreservation, [](bool v) { return std::string(v ? "yes" : "no"); });
        setting("lookupTimeout", s.lookup.timeout, usualLookup.timeout, timeText);
        setting("callTimeout", s.lookup.callTimeout, usualLookup.callTimeout, timeText);
    }

    template <class T, class ToText>
    void setting(const char* key, const T& value, const T& usual, ToText text) {
        if (value != usual) line(std::string("set ") + key + " " + text(value));
    }

    void network(const NetworkConfig& n) {
        line("latency " + timeText(n.latency) + " jitter " + timeText(n.jitter));
        line("packet-time " + timeText(n.packetTime));
        if (n.lossPpm) line("loss " + percentText(n.lossPpm));
        if (n.duplicatePpm) line("duplicate " + percentText(n.duplicatePpm));
        line("retransmit " + timeText(n.retransmit));
    }

    std::string m_out;
};

}  // namespace

const RunUntil* script::momentOf(const Statement& statement) {
    const auto* until = std::get_if<RunUntil>(&statement.what);
    return until && until->what == RunUntil::What::Time && until->count != 0 ? until : nullptr;
}

std::string formatStatements(const std::vector<Statement>& statements) {
    std::string out;
    for (std::size_t i = 0; i < statements.size(); ++i) {
        const RunUntil* moment = script::momentOf(statements[i]);
        const bool joins = moment && i + 1 < statements.size() && !script::momentOf(statements[i + 1]);   // it stands before what happens then
        out += joins ? statements[i].source + " " : (moment ? "run to " + script::secondsText(moment->time) : statements[i].source) + "\n";
    }
    return out;
}

std::string formatCommand(const Command& command, const MyIds& myIds) { return myIds.inLines(std::visit(Formatter{}, command)); }

std::string withoutDefaults(const std::string& script) {
    const std::string usual = "\n" + formatScript(Scenario(), {}, {});
    std::string out;
    for (std::size_t at = 0, end = 0; (end = script.find('\n', at)) != std::string::npos; at = end + 1) {
        const std::string line = script.substr(at, end + 1 - at);
        if (line.starts_with("version ") || line.starts_with("servers ") || usual.find("\n" + line) == std::string::npos) out += line;
    }
    return out;
}

bool isSameScript(const Script& a, const Script& b) {
    return &a == &b || (a.title == b.title && a.branch == b.branch && a.scenario == b.scenario && std::ranges::equal(a.statements, b.statements, {}, &Statement::source, &Statement::source));
}

std::string formatScript(const Scenario& scenario, const std::vector<LoggedCommand>& commands, const std::string& title, const std::vector<KeptLine>& kept) {
    std::string out = "version " + std::to_string(script::kRunVersion) + "\n" + SetupWriter().write(scenario, title) + "\n";
    auto line = kept.begin();
    const auto keptUpTo = [&](std::int64_t step) {
        for (; line != kept.end() && line->step <= step; ++line) out += (line->step == KeptLine::kLast ? "" : script::momentText(line->time, line->step, 0) + " ") + line->text + "\n";
    };
    std::int64_t marked = 0;
    for (const LoggedCommand& c : commands) {
        keptUpTo(c.step);
        const bool marks = c.step != marked;   // where several come at once, the first has it
        out += script::momentText(c.time, c.step, marks ? c.mark : 0) + " " + formatCommand(c.command, scenario.ensemble.myIds) + "\n";
        marked = c.step + 1;
    }
    keptUpTo(INT64_MAX);
    return out;
}

}  // namespace zab
