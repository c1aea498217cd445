// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/serve/four_letters.h"

#include "engine/core/base/split.h"
#include "engine/core/platform/process.h"
#include "engine/simulator/world/world.h"

#include <QDateTime>
#include <QDir>
#include <QSysInfo>

#include <algorithm>
#include <sstream>

namespace zab {
namespace {

constexpr std::size_t kWordBytes = 4;
constexpr std::string_view kTelnetClose = "\xff\xf4\xff\xfd";  // what telnet sends for Ctrl+C
constexpr std::string_view kNotServing = "This ZooKeeper instance is not currently serving requests";

class FourLetters {
public:
    FourLetters(const World& world, const GatewayOptions& options, PortFacts& port,
                const std::vector<SocketFacts*>& sockets)
        : m_world(world),
          m_config(world.configOf(port.server)),
          m_server(world.host(port.server).server),
          m_options(options),
          m_port(port),
          m_sockets(sockets) {}

    struct Word {
        std::string_view name;
        void (FourLetters::*answer)();
        bool needsService = true;
    };
    static const Word* find(std::string_view name) {
        using F = FourLetters;
        static constexpr Word kWords[] = {
            {"conf", &F::conf},
            {"cons", &F::cons},
            {"crst", &F::crst},
            {"dirs", &F::dirs},
            {"dump", &F::dump},
            {"envi", &F::envi, false},
            {"gtmk", &F::gtmk, false},
            {"hash", &F::hash, false},
            {"isro", &F::isro, false},
            {"mntr", &F::mntr},
            {"ruok", &F::ruok, false},
            {"srst", &F::srst},
            {"srvr", &F::srvr},
            {"stat", &F::stat},
            {"stmk", &F::stmk, false},
            {"wchc", &F::wchc},
            {"wchp", &F::wchp},
            {"wchs", &F::wchs},
            {kTelnetClose, nullptr, false},
        };
        const Word* found = std::ranges::find(kWords, name, &Word::name);
        return found == std::end(kWords) ? nullptr : found;
    }
    std::string answer(const Word& word, std::string_view argument) {
        if (word.needsService && !m_server.serves()) return std::string(kNotServing) + '\n';
        m_argument = argument;
        if (word.answer) (this->*word.answer)();
        return std::move(m_out).str();
    }

private:
    /// As Java prints a double that is rounded to four places: 23.0, 9.5, 0.3333.
    static std::string average(const PortTraffic& t) {
        const double ms = t.replies == 0 ? 0.0 : static_cast<double>(t.sumMs) / static_cast<double>(t.replies);
        std::string text = QString::number(ms, 'f', 4).toStdString();
        text.resize(std::max(text.find_last_not_of('0'), text.find('.') + 1) + 1);
        return text;
    }
    static std::string date(std::int64_t ms) {
        return QDateTime::fromMSecsSinceEpoch(ms)
            .toUTC()
            .toString(QStringLiteral("ddd MMM dd HH:mm:ss t yyyy"))
            .toStdString();
    }
    std::string version() const { return versionText(m_config.variants.answersAsIn); }
    bool isInQuorum() const { return !m_config.standalone() && !m_server.isReadOnly(); }
    const Leading* leading() const {
        return m_config.standalone() ? nullptr : std::get_if<Leading>(&m_server.replica().role());
    }
    std::string_view mode() const {
        if (m_server.isReadOnly()) return "read-only";
        if (m_config.standalone()) return "standalone";
        if (leading()) return "leader";
        return m_server.replica().isObserver() ? "observer" : "follower";
    }
    std::size_t znodes() const { return m_server.tree().size() + 1; }  // ZooKeeper keeps the root under two names
    std::string folder() const {
        return m_options.dataDir.empty() ? std::string()
                                         : m_options.dataDir + "/" + m_config.myIds.name(m_port.server) + "/version-2";
    }
    /// Without real files a server has two simulated folders, which a script can fill and wipe separately.
    std::string folderName(std::string_view simulated) const {
        if (!folder().empty()) return QDir(QString::fromStdString(folder())).absolutePath().toStdString();
        return "memory:" + m_config.myIds.name(m_port.server).append("/").append(simulated);
    }
    /// Returns the sizes of dataDir and dataLogDir. Before 3.8.4, ZooKeeper swaps the two (ZOOKEEPER-4730).
    std::pair<std::int64_t, std::int64_t> shownSizes() const {
        // With real files, snapshots and logs share one folder.
        if (!folder().empty()) return {folderBytes(), folderBytes()};
        if (m_config.variants.answersAsBefore({3, 8, 4})) return {logBytes(), snapshotBytes()};
        return {snapshotBytes(), logBytes()};
    }
    std::int64_t folderBytes() const {
        std::int64_t bytes = 0;
        for (const QFileInfo& file : QDir(QString::fromStdString(folder())).entryInfoList(QDir::Files))
            bytes += file.size();
        return bytes;
    }
    std::int64_t snapshotBytes() const {
        std::int64_t bytes = 0;
        for (const SnapshotFile& file : m_server.replica().disk().snapshots) bytes += file.content->sizeBytes();
        return bytes;
    }
    std::int64_t logBytes() const {
        std::int64_t bytes = 0;
        for (const LogFile& file : m_server.replica().disk().log.files()) bytes += file.bytes;
        return bytes;
    }
    static std::size_t count(const WatchTable::Table& table) {
        std::size_t watches = 0;
        for (const auto& [path, sessions] : table) watches += sessions.size();
        return watches;
    }
    /// The four-letter words that list watches report only data watches.
    std::map<SessionId, std::vector<std::string_view>> watchesBySession() const {
        std::map<SessionId, std::vector<std::string_view>> all;
        for (const auto& [path, sessions] : m_server.watches().dataWatches())
            for (const auto& [session, left] : sessions) all[session].push_back(path);
        return all;
    }
    /// Returns the abbreviation that FinalRequestProcessor records as a connection's last operation.
    static std::string_view shortName(OpCode op) {
        using enum OpCode;
        static const std::map<OpCode, std::string_view> names{{CreateSession, "SESS"}, {CloseSession, "CLOS"},
                                                              {Delete, "DELE"},        {Exists, "EXIS"},
                                                              {GetData, "GETD"},       {SetData, "SETD"},
                                                              {GetAcl, "GETA"},        {SetAcl, "SETA"},
                                                              {GetChildren, "GETC"},   {GetChildren2, "GETC"},
                                                              {Sync, "SYNC"},          {Ping, "PING"},
                                                              {Multi, "MULT"},         {MultiRead, "MLTR"},
                                                              {Reconfig, "RECO"},      {CheckWatches, "CHKW"},
                                                              {RemoveWatches, "REMW"}, {SetWatches, "SETW"},
                                                              {SetWatches2, "STW2"},   {AddWatch, "ADDW"},
                                                              {GetEphemerals, "GETE"}, {GetAllChildrenNumber, "GETACN"},
                                                              {WhoAmI, "HOMI"}};
        const auto found = names.find(op);
        if (found != names.end()) return found->second;
        return isCreate(op) ? "CREA" : "NA";
    }
    void connections(bool inFull) {
        for (const SocketFacts* s : m_sockets) {
            const PortTraffic& t = s->traffic;
            m_out << " /" << s->address << "[" << (s->isRead ? 1 : 0) << "](queued=" << s->queued
                  << ",recved=" << t.received << ",sent=" << t.sent;
            if (inFull && s->session) {
                m_out << ",sid=" << hexLiteral(s->session.value)
                      << ",lop=" << (s->lastOp ? shortName(*s->lastOp) : "null") << ",est=" << s->establishedMs
                      << ",to=" << s->timeoutMs;
                if (s->lastXid >= 0) m_out << ",lcxid=" << hexLiteral(s->lastXid);
                const std::int64_t leastMs = s->wasReset ? t.leastMs : 0;  // ZooKeeper's minimum begins at 0 until crst
                m_out << ",lzxid=" << hexLiteral(s->lastZxid.value) << ",lresp=" << s->repliedMs << ",llat=" << t.lastMs
                      << ",minlat=" << leastMs << ",avglat=" << t.sumMs / std::max<std::int64_t>(t.replies, 1)
                      << ",maxlat=" << t.mostMs;
            }
            m_out << ")\n";
        }
        m_out << '\n';
    }
    void status(bool withClients) {
        const PortTraffic& t = m_port.stats.traffic;
        m_out << "Zookeeper version: " << version() << '\n';
        if (m_server.isReadOnly()) m_out << "READ-ONLY mode; serving only read-only clients\n";
        if (withClients) m_out << "Clients:\n", connections(false);
        m_out << "Latency min/avg/max: " << t.leastMs << '/' << average(t) << '/' << t.mostMs
              << "\nReceived: " << t.received << "\nSent: " << t.sent << "\nConnections: " << m_sockets.size();
        m_out << "\nOutstanding: " << m_server.inProcess() << "\nZxid: " << hexLiteral(m_server.applied().value)
              << "\nMode: " << mode() << "\nNode count: " << znodes() << '\n';
        if (!leading()) return;
        const auto [last, least, most] = m_port.stats.proposals;
        m_out << "Proposal sizes last/min/max: " << last << '/' << least << '/' << most << '\n';
    }

    void ruok() { m_out << "imok"; }
    void isro() { m_out << (m_server.replica().serving() ? "rw" : (m_server.isReadOnly() ? "ro" : "null")); }
    void srvr() { status(false); }
    void stat() { status(true); }
    void cons() { connections(true); }
    void dirs() {
        const auto [data, log] = shownSizes();
        m_out << "datadir_size: " << data << "\nlogdir_size: " << log << '\n';
    }
    void gtmk() { m_out << m_port.traceMask; }
    /// The mask must arrive together with the word. If not, ZooKeeper closes without a reply.
    void stmk() {
        JuteReader in(m_argument);
        std::int64_t mask = 0;
        in(mask);
        if (in.isGood()) m_out << (m_port.traceMask = mask);
    }
    void hash() {
        if (!m_server.serves()) return void(m_out << kNotServing);  // Only `hash` omits the newline after this message.
        for (const auto& [zxid, digest] : m_port.digests)
            m_out << hexText(zxid.value) << ": " << static_cast<std::int64_t>(digest) << '\n';
    }
    void srst() {
        m_port.stats = {};
        m_out << "Server stats reset.\n";
    }
    void crst() {
        for (SocketFacts* s : m_sockets) {
            s->traffic = {}, s->lastOp = OpCode::None, s->lastXid = -1, s->lastZxid = {-1}, s->repliedMs = 0;
            s->wasReset = true;
        }
        m_out << "Connection stats reset.\n";
    }
    /// Most values are <NA>, because there is no JVM, and details about the user must not leak through the port.
    void envi() {
        m_out << "Environment:\nzookeeper.version=" << version() << "\nhost.name=localhost\n";
        for (const char* key : {"java.version", "java.vendor", "java.home", "java.class.path", "java.library.path",
                                "java.io.tmpdir", "java.compiler"})
            m_out << key << "=<NA>\n";
        m_out << "os.name=" << QSysInfo::kernelType().toStdString()
              << "\nos.arch=" << QSysInfo::currentCpuArchitecture().toStdString() << '\n';
        for (const char* key :
             {"os.version", "user.name", "user.home", "user.dir", "os.memory.free", "os.memory.max", "os.memory.total"})
            m_out << key << "=<NA>\n";
    }
    void conf() {
        const std::int64_t self = m_config.standalone() ? 0 : m_config.myIds.of(m_port.server);
        const auto [dataBytes, dataLogBytes] = shownSizes();
        m_out << "clientPort=" << m_port.port << "\nsecureClientPort=-1\ndataDir=" << folderName("dataDir");
        m_out << "\ndataDirSize=" << dataBytes << "\ndataLogDir=" << folderName("dataLogDir")
              << "\ndataLogSize=" << dataLogBytes;
        m_out << "\ntickTime=" << m_config.tickTime.us / 1000 << "\nmaxClientCnxns=" << m_options.maxClientCnxns
              << "\nminSessionTimeout=" << m_config.minSession().us / 1000;
        m_out << "\nmaxSessionTimeout=" << m_config.maxSession().us / 1000
              << "\nclientPortListenBacklog=-1\nserverId=" << self << '\n';
        if (m_config.standalone()) return;
        const Membership list = membership();
        const MemberLine line =
            list.members.contains(self) ? list.members.at(self) : Membership::usualLine(m_config, m_port.server, false);
        m_out << "initLimit=" << m_config.initLimit << "\nsyncLimit=" << m_config.syncLimit << "\nelectionAlg=3";
        m_out << "\nelectionPort=" << line.electionPort << "\nquorumPort=" << line.quorumPort;
        m_out << "\npeerType=" << m_server.replica().isObserver() << '\n';
        if (isInQuorum()) m_out << "membership: \n" << m_server.tree().find(kConfigPath)->data;
    }
    Membership membership() const {
        const MembershipRef& active = m_server.replica().disk().activeList;
        return active ? *active : Membership::of(m_config);
    }
    void wchs() {
        m_out << watchesBySession().size() << " connections watching " << m_server.watches().dataWatches().size()
              << " paths\nTotal watches:" << count(m_server.watches().dataWatches()) << '\n';
    }
    void wchc() {
        for (const auto& [session, paths] : watchesBySession()) {
            m_out << hexLiteral(session.value) << '\n';
            for (const std::string_view path : paths) m_out << '\t' << path << '\n';
        }
        m_out << '\n';
    }
    void wchp() {
        for (const auto& [path, sessions] : m_server.watches().dataWatches()) {
            m_out << path << '\n';
            for (const auto& [session, left] : sessions) m_out << '\t' << hexLiteral(session.value) << '\n';
        }
        m_out << '\n';
    }
    void tracker() {
        std::map<SimTime, std::vector<SessionId>> buckets;
        const auto expiries = m_server.expiries();
        for (const auto& [session, at] : expiries) buckets[at].push_back(session);
        m_out << "Session Sets (" << buckets.size() << ")/(" << expiries.size() << "):\n";
        for (const auto& [at, sessions] : buckets) {
            m_out << sessions.size() << " expire at " << date(m_config.clockStartMs + at.us / 1000) << ":\n";
            for (const SessionId session : sessions) m_out << '\t' << hexLiteral(session.value) << '\n';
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
            if (!tracks) m_out << hexLiteral(session.value) << '\t' << timeoutMs << "ms\n";
            if (std::vector<std::string> paths = m_server.tree().ephemeralsOf(session); !paths.empty())
                owned[session] = std::move(paths);
        }
        m_out << "ephemeral nodes dump:\nSessions with Ephemerals (" << owned.size() << "):\n";
        for (const auto& [session, paths] : owned) {
            m_out << hexLiteral(session.value) << ":\n";
            for (const std::string& path : paths) m_out << '\t' << path << '\n';
        }
        connectionExpiries();
    }
    /// Lists when each connection would be closed if it stayed silent: after its session timeout, rounded up to 10 s.
    void connectionExpiries() {
        constexpr std::int64_t kStepMs = 10'000;
        std::map<std::int64_t, std::vector<const SocketFacts*>> buckets;
        for (const SocketFacts* s : m_sockets)
            buckets[((s->usedMs + (s->session ? s->timeoutMs : kStepMs)) / kStepMs + 1) * kStepMs].push_back(s);
        m_out << "Connections dump:\nConnections Sets (" << buckets.size() << ")/(" << m_sockets.size() << "):\n";
        for (const auto& [ms, sockets] : buckets) {
            m_out << sockets.size() << " expire at " << date(ms) << ":\n";
            for (const SocketFacts* s : sockets)
                m_out << "\tip: /" << s->address << " sessionId: " << hexLiteral(s->session.value) << '\n';
        }
    }
    void figure(const char* key, const auto& value) { m_out << "zk_" << key << '\t' << value << '\n'; }
    void sizeFigures(const std::string& of, const Sizes& sizes) {
        for (const auto& [key, bytes] : {std::pair{"last_", sizes.last}, {"min_", sizes.least}, {"max_", sizes.most}})
            figure((key + of + "_size").c_str(), bytes);
    }
    /// Without a chosen release, mntr also has keys that older tools ask for and that 3.8 does not have.
    bool hasExtraFigures() const { return !m_config.variants.answersAsIn; }
    void mntr() {
        const PortTraffic& t = m_port.stats.traffic;
        const DataTree& tree = m_server.tree();
        figure("version", version());
        figure("server_state", mode());
        if (isInQuorum())
            figure("peer_state", lowered(stateName(m_server.replica().state())) + " - " +
                                     lowered(phaseName(m_server.replica().phase())));
        if (isInQuorum() && m_server.replica().isObserver())
            figure("observer_master_id", m_config.myIds.of(m_server.replica().leader()));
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
        figure("local_sessions", hasExtraFigures() ? localSessions() : 0);
        sizeFigures("client_response", m_port.stats.responses);
        figure("connection_request_count", m_port.stats.connectRequests);
        figure("connection_revalidate_count", m_port.stats.revalidations);
        figure("connection_rejected", m_port.stats.rejectedConnections);
        if (isInQuorum())
            figure("quorum_size",
                   std::ranges::count_if(membership().members, [](const auto& m) { return !m.second.observer; }));
        if (hasExtraFigures())
            figure("digest", tree.digest()), figure("fsync_threshold_exceed_count", m_port.stats.slowFsyncs);
        if (const std::optional<platform::DescriptorUse> use = platform::descriptorUse())
            figure("open_file_descriptor_count", use->open), figure("max_file_descriptor_count", use->limit);
        if (const Leading* l = leading()) leaderFigures(*l);
    }
    /// Counts the sessions that a read-only server has opened without a quorum.
    std::int64_t localSessions() const {
        const auto isLocal = [this](const SocketFacts* s) {
            return s->session && !m_server.tree().sessionTimeout(s->session);
        };
        return m_server.isReadOnly() ? std::ranges::count_if(m_sockets, isLocal) : 0;
    }
    void leaderFigures(const Leading& l) {
        const auto synced = [&l](bool observers) {
            return std::ranges::count_if(
                l.learners, [observers](const Learner& one) { return one.forwarding && one.observer == observers; });
        };
        const auto isNonVoting = [this, list = membership()](const Learner& one) {
            return one.forwarding && !one.observer && !list.isVoter(m_config.myIds.of(one.id));
        };
        figure("learners", l.learners.size());
        if (hasExtraFigures()) figure("followers", l.learners.size());  // its name before 3.6
        figure("synced_followers", synced(false));
        figure("synced_non_voting_followers", std::ranges::count_if(l.learners, isNonVoting));
        figure("synced_observers", synced(true));
        figure("pending_syncs", l.parkedSyncs.size());
        figure("leader_uptime", (m_world.now() - l.since).us / 1000);
        sizeFigures("proposal", m_port.stats.proposals);
    }

    const World& m_world;
    const EnsembleConfig& m_config;
    const Server& m_server;
    const GatewayOptions& m_options;
    PortFacts& m_port;
    const std::vector<SocketFacts*>& m_sockets;
    std::string_view m_argument;
    std::ostringstream m_out;
};

}  // namespace

bool beginsWithWord(std::string_view input) { return FourLetters::find(input.substr(0, kWordBytes)) != nullptr; }

std::string answerFourLetters(std::string_view input, const World& world, const GatewayOptions& options,
                              PortFacts& port, const std::vector<SocketFacts*>& sockets) {
    const FourLetters::Word& word = *FourLetters::find(input.substr(0, kWordBytes));
    const std::string_view name = word.name == kTelnetClose ? "telnet close" : word.name;
    const bool isAlwaysOn = name == "srvr" || (name == "isro" && world.config().readOnlyMode);
    const auto allows = [name](const std::string& listed) { return listed == name || listed == "*"; };
    if (!isAlwaysOn && std::ranges::none_of(options.words, allows))
        return std::string(name) + " is not executed because it is not in the whitelist.\n";
    return FourLetters(world, options, port, sockets).answer(word, input.substr(kWordBytes));
}

}  // namespace zab
