// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/host/four_letters.h"

#include "engine/base/split.h"
#include "engine/wire/file_records.h"
#include "engine/world/world.h"

#include <QDateTime>
#include <QDir>
#include <QSysInfo>

#include <algorithm>
#include <sstream>

#ifdef Q_OS_UNIX
#include <sys/resource.h>
#endif

namespace zab {
namespace {

// Clients and tools choose what they ask by this number.
constexpr std::string_view kZooKeeperVersion = "3.8.0-zablab, built on 2022-02-25 08:49 UTC";

class FourLetters {
public:
    FourLetters(const World& world, const GatewayOptions& options, PortFacts& port, const std::vector<SocketFacts*>& sockets)
        : m_world(world), m_config(world.configOf(port.server)), m_server(world.host(port.server).server), m_options(options), m_port(port), m_sockets(sockets) {}

    struct Word {
        std::string_view name;
        void (FourLetters::*answer)();
        bool needsService = true;
    };
    static const Word* find(std::string_view name) {
        using F = FourLetters;
        static constexpr Word kWords[] = {{"ruok", &F::ruok, false}, {"envi", &F::envi, false}, {"isro", &F::isro, false}, {"srvr", &F::srvr}, {"stat", &F::stat}, {"mntr", &F::mntr}, {"conf", &F::conf}, {"cons", &F::cons}, {"dump", &F::dump}, {"wchs", &F::wchs}, {"wchc", &F::wchc}, {"wchp", &F::wchp}, {"crst", &F::crst}, {"srst", &F::srst}, {"dirs", &F::dirs}};
        const Word* found = std::ranges::find(kWords, name, &Word::name);
        return found == std::end(kWords) ? nullptr : found;
    }
    std::string answer(const Word& word) {
        if (word.needsService && !m_server.serves()) return "This ZooKeeper instance is not currently serving requests\n";
        (this->*word.answer)();
        return m_out.str();
    }

private:
    static std::string hex(std::int64_t value) { return "0x" + hexText(value); }
    static std::string average(const Traffic& t) { return QString::number(t.replies == 0 ? 0.0 : static_cast<double>(t.sumMs) / static_cast<double>(t.replies), 'f', 4).toStdString(); }
    const Leading* leading() const { return m_config.standalone() ? nullptr : std::get_if<Leading>(&m_server.replica().role()); }
    std::string_view mode() const {
        if (m_server.isReadOnly()) return "read-only";
        if (m_config.standalone()) return "standalone";
        if (leading()) return "leader";
        return m_server.replica().isObserver() ? "observer" : "follower";
    }
    std::size_t znodes() const { return m_server.tree().size() + 1; }  // ZooKeeper keeps the root under two names
    std::string folder() const { return m_options.dataDir.empty() ? std::string() : m_options.dataDir + "/" + toString(m_port.server) + "/version-2"; }
    std::int64_t folderBytes() const {
        std::int64_t bytes = 0;
        for (const QFileInfo& file : QDir(QString::fromStdString(folder())).entryInfoList(QDir::Files)) bytes += file.size();
        return bytes;
    }
    // With real files, both are one folder.
    std::int64_t snapshotBytes() const {
        if (!folder().empty()) return folderBytes();
        std::int64_t bytes = 0;
        for (const SnapshotFile& file : m_server.replica().disk().snapshots) bytes += file.content->sizeBytes();
        return bytes;
    }
    std::int64_t logBytes() const {
        if (!folder().empty()) return folderBytes();
        std::int64_t bytes = 0;
        for (const LogFile& file : m_server.replica().disk().log.files()) bytes += file.bytes;
        return bytes;
    }
    static std::size_t count(const WatchTable::Table& table) {
        std::size_t watches = 0;
        for (const auto& [path, sessions] : table) watches += sessions.size();
        return watches;
    }
    /// These words know of data watches only.
    std::map<SessionId, std::vector<std::string_view>> watchesBySession() const {
        std::map<SessionId, std::vector<std::string_view>> all;
        for (const auto& [path, sessions] : m_server.watches().dataWatches())
            for (const auto& [session, left] : sessions) all[session].push_back(path);
        return all;
    }
    /// As FinalRequestProcessor calls the last operation.
    static std::string_view shortName(OpCode op) {
        using enum OpCode;
        static const std::map<OpCode, std::string_view> names{{CreateSession, "SESS"}, {CloseSession, "CLOS"}, {Delete, "DELE"}, {Exists, "EXIS"}, {GetData, "GETD"}, {SetData, "SETD"}, {GetAcl, "GETA"}, {SetAcl, "SETA"}, {GetChildren, "GETC"}, {GetChildren2, "GETC"}, {Sync, "SYNC"}, {Ping, "PING"}, {Multi, "MULT"}, {MultiRead, "MLTR"}, {Reconfig, "RECO"}, {CheckWatches, "CHKW"}, {RemoveWatches, "REMW"}, {SetWatches, "SETW"}, {SetWatches2, "STW2"}, {AddWatch, "ADDW"}, {GetEphemerals, "GETE"}, {GetAllChildrenNumber, "GETACN"}, {WhoAmI, "HOMI"}};
        const auto found = names.find(op);
        if (found != names.end()) return found->second;
        return isCreate(op) ? "CREA" : "NA";
    }
    void connections(bool inFull) {
        for (const SocketFacts* s : m_sockets) {
            const Traffic& t = s->traffic;
            m_out << " /" << s->address << "[" << (s->session ? 1 : 0) << "](queued=" << s->queued << ",recved=" << t.received << ",sent=" << t.sent;
            if (inFull && s->session) {
                m_out << ",sid=" << hex(s->session.value) << ",lop=" << shortName(s->lastOp) << ",est=" << s->establishedMs << ",to=" << s->timeoutMs;
                if (s->lastXid >= 0) m_out << ",lcxid=" << hex(s->lastXid);
                m_out << ",lzxid=" << hex(s->lastZxid.value) << ",lresp=" << s->repliedMs << ",llat=" << t.lastMs << ",minlat=" << t.leastMs << ",avglat=" << t.sumMs / std::max<std::int64_t>(t.replies, 1) << ",maxlat=" << t.mostMs;
            }
            m_out << ")\n";
        }
        m_out << '\n';
    }
    void status(bool withClients) {
        const Traffic& t = m_port.traffic;
        m_out << "Zookeeper version: " << kZooKeeperVersion << '\n';
        if (m_server.isReadOnly()) m_out << "READ-ONLY mode; serving only read-only clients\n";
        if (withClients) m_out << "Clients:\n", connections(false);
        m_out << "Latency min/avg/max: " << t.leastMs << '/' << average(t) << '/' << t.mostMs << "\nReceived: " << t.received << "\nSent: " << t.sent << "\nConnections: " << m_sockets.size();
        m_out << "\nOutstanding: " << m_server.inProcess() << "\nZxid: " << hex(m_server.applied().value) << "\nMode: " << mode() << "\nNode count: " << znodes() << '\n';
        if (!leading()) return;
        const auto [last, least, most] = m_port.proposalBytes;
        m_out << "Proposal sizes last/min/max: " << last << '/' << least << '/' << most << '\n';
    }

    void ruok() { m_out << "imok"; }
    void isro() { m_out << (m_server.replica().serving() ? "rw" : (m_server.isReadOnly() ? "ro" : "null")); }
    void srvr() { status(false); }
    void stat() { status(true); }
    void cons() { connections(true); }
    void dirs() { m_out << "datadir_size: " << snapshotBytes() << "\nlogdir_size: " << logBytes() << '\n'; }
    void srst() {
        m_port.traffic = {};
        m_port.proposalBytes = PortFacts().proposalBytes;
        m_out << "Server stats reset.\n";
    }
    void crst() {
        for (SocketFacts* s : m_sockets) s->traffic = {}, s->lastOp = OpCode::None, s->lastXid = -1, s->lastZxid = {-1}, s->repliedMs = 0;
        m_out << "Connection stats reset.\n";
    }
    /// There is no JVM, and who runs the lab is no business of whoever reaches its port.
    void envi() {
        m_out << "Environment:\nzookeeper.version=" << kZooKeeperVersion << "\nhost.name=localhost\n";
        for (const char* key : {"java.version", "java.vendor", "java.home", "java.class.path", "java.library.path", "java.io.tmpdir", "java.compiler"}) m_out << key << "=<NA>\n";
        m_out << "os.name=" << QSysInfo::kernelType().toStdString() << "\nos.arch=" << QSysInfo::currentCpuArchitecture().toStdString() << '\n';
        for (const char* key : {"os.version", "user.name", "user.home", "user.dir", "os.memory.free", "os.memory.max", "os.memory.total"}) m_out << key << "=<NA>\n";
    }
    void conf() {
        const int self = m_port.server.value;
        m_out << "clientPort=" << m_port.port << "\nsecureClientPort=-1\ndataDir=" << folder() << "\ndataDirSize=" << snapshotBytes() << "\ndataLogDir=" << folder() << "\ndataLogSize=" << logBytes();
        m_out << "\ntickTime=" << m_config.tickTime.us / 1000 << "\nmaxClientCnxns=" << m_options.maxClientCnxns << "\nminSessionTimeout=" << m_config.minSession().us / 1000;
        m_out << "\nmaxSessionTimeout=" << m_config.maxSession().us / 1000 << "\nclientPortListenBacklog=-1\nserverId=" << self << '\n';
        if (m_config.standalone()) return;
        m_out << "initLimit=" << m_config.initLimit << "\nsyncLimit=" << m_config.syncLimit << "\nelectionAlg=3\nelectionPort=" << 3887 + self << "\nquorumPort=" << 2887 + self;
        m_out << "\npeerType=" << m_server.replica().isObserver() << "\nmembership: \n"
              << m_server.tree().find(kConfigPath)->data;
    }
    void wchs() { m_out << watchesBySession().size() << " connections watching " << m_server.watches().dataWatches().size() << " paths\nTotal watches:" << count(m_server.watches().dataWatches()) << '\n'; }
    void wchc() {
        for (const auto& [session, paths] : watchesBySession()) {
            m_out << hex(session.value) << '\n';
            for (const std::string_view path : paths) m_out << '\t' << path << '\n';
        }
        m_out << '\n';
    }
    void wchp() {
        for (const auto& [path, sessions] : m_server.watches().dataWatches()) {
            m_out << path << '\n';
            for (const auto& [session, left] : sessions) m_out << '\t' << hex(session.value) << '\n';
        }
        m_out << '\n';
    }
    void tracker() {
        std::map<SimTime, std::vector<SessionId>> buckets;
        const auto expiries = m_server.expiries();
        for (const auto& [session, at] : expiries) buckets[at].push_back(session);
        m_out << "Session Sets (" << buckets.size() << ")/(" << expiries.size() << "):\n";
        for (const auto& [at, sessions] : buckets) {
            m_out << sessions.size() << " expire at " << QDateTime::fromMSecsSinceEpoch(m_config.clockStartMs + at.us / 1000).toUTC().toString(QStringLiteral("ddd MMM dd HH:mm:ss t yyyy")).toStdString() << ":\n";
            for (const SessionId session : sessions) m_out << '\t' << hex(session.value) << '\n';
        }
    }
    void dump() {
        const auto sessions = m_server.tree().sessions();
        m_out << "SessionTracker dump:\n";
        const bool tracks = std::holds_alternative<Leading>(m_server.replica().role());
        if (tracks) tracker();
        else m_out << "Global Sessions(" << sessions.size() << "):\n";
        std::map<SessionId, std::vector<std::string>> owned;
        for (const auto& [session, timeoutMs] : sessions) {
            if (!tracks) m_out << hex(session.value) << '\t' << timeoutMs << "ms\n";
            if (std::vector<std::string> paths = m_server.tree().ephemeralsOf(session); !paths.empty()) owned[session] = std::move(paths);
        }
        m_out << "ephemeral nodes dump:\nSessions with Ephemerals (" << owned.size() << "):\n";
        for (const auto& [session, paths] : owned) {
            m_out << hex(session.value) << ":\n";
            for (const std::string& path : paths) m_out << '\t' << path << '\n';
        }
        m_out << "Connections dump:\nConnections Sets (1)/(" << m_sockets.size() << "):\n";
        for (const SocketFacts* s : m_sockets) m_out << "\tip: /" << s->address << " sessionId: " << hex(s->session.value) << '\n';
    }
    void figure(const char* key, const auto& value) { m_out << "zk_" << key << '\t' << value << '\n'; }
    void mntr() {
        const Traffic& t = m_port.traffic;
        const DataTree& tree = m_server.tree();
        figure("version", kZooKeeperVersion);
        figure("server_state", mode());
        if (!m_config.standalone()) figure("peer_state", (QString::fromUtf8(stateName(m_server.replica().state()).data()) + " - " + QString::fromUtf8(phaseName(m_server.replica().phase()).data())).toLower().toStdString());
        figure("avg_latency", average(t));
        figure("max_latency", t.mostMs);
        figure("min_latency", t.leastMs);
        figure("packets_received", t.received);
        figure("packets_sent", t.sent);
        figure("num_alive_connections", m_sockets.size());
        figure("outstanding_requests", m_server.inProcess());
        figure("uptime", (m_world.now() - m_port.since).us / 1000);
        figure("znode_count", znodes());
        figure("watch_count", count(m_server.watches().dataWatches()) + count(m_server.watches().childWatches()));
        figure("ephemerals_count", tree.ephemeralCount());
        figure("approximate_data_size", tree.contentBytes());
        figure("global_sessions", tree.sessions().size());
        figure("digest", tree.digest());
#ifdef Q_OS_UNIX
        rlimit files{};
        getrlimit(RLIMIT_NOFILE, &files);
        figure("open_file_descriptor_count", QDir(QStringLiteral("/dev/fd"), {}, QDir::NoSort, QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot).count());
        figure("max_file_descriptor_count", files.rlim_cur);
#endif
        if (const Leading* l = leading()) leaderFigures(*l);
    }
    void leaderFigures(const Leading& l) {
        const auto synced = [&l](bool observers) { return std::ranges::count_if(l.learners, [observers](const Learner& one) { return one.forwarding && one.observer == observers; }); };
        const auto [last, least, most] = m_port.proposalBytes;
        figure("learners", l.learners.size());
        figure("synced_followers", synced(false));
        figure("synced_observers", synced(true));
        figure("pending_syncs", l.parkedSyncs.size());
        figure("leader_uptime", (m_world.now() - l.since).us / 1000);
        figure("last_proposal_size", last);
        figure("min_proposal_size", least);
        figure("max_proposal_size", most);
    }

    const World& m_world;
    const EnsembleConfig& m_config;
    const Server& m_server;
    const GatewayOptions& m_options;
    PortFacts& m_port;
    const std::vector<SocketFacts*>& m_sockets;
    std::ostringstream m_out;
};

}  // namespace

void Traffic::addLatency(std::int64_t ms) {
    leastMs = ++replies == 1 ? ms : std::min(leastMs, ms);
    mostMs = std::max(mostMs, ms);
    sumMs += lastMs = ms;
}

void PortFacts::noteProposals(const Replica& replica) {
    if (replica.state() != ServerState::Leading) proposalBytes = PortFacts().proposalBytes;
    if (replica.state() != ServerState::Leading || replica.lastCommitted() == newestProposal) return;
    const CommittedLog& log = replica.committedLog();
    std::size_t first = log.size();
    while (first > 0 && log[first - 1]->zxid > newestProposal && log[first - 1]->zxid.epoch() == replica.lastCommitted().epoch()) --first;
    for (std::size_t i = first; i < log.size(); ++i) {
        const auto bytes = log[i]->payload->sizeBytes() - static_cast<std::int64_t>(juteSize(LogRecord()));
        proposalBytes = {bytes, proposalBytes[1] < 0 ? bytes : std::min(proposalBytes[1], bytes), std::max(proposalBytes[2], bytes)};
    }
    newestProposal = replica.lastCommitted();
}

bool isFourLetterWord(std::string_view word) { return FourLetters::find(word) != nullptr; }

std::string answerFourLetters(std::string_view word, const World& world, const GatewayOptions& options, PortFacts& port, const std::vector<SocketFacts*>& sockets) {
    const bool isAlwaysOn = word == "srvr" || (word == "isro" && world.config().readOnlyMode);
    if (!isAlwaysOn && std::ranges::none_of(options.words, [word](const std::string& listed) { return listed == word || listed == "*"; })) return std::string(word) + " is not executed because it is not in the whitelist.\n";
    return FourLetters(world, options, port, sockets).answer(*FourLetters::find(word));
}

}  // namespace zab
