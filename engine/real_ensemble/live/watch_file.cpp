// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/live/watch_file.h"

#include "engine/core/files/files.h"
#include "engine/core/platform/error_text.h"
#include "engine/real_ensemble/live/tree_walk.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <span>

namespace zab::real::live {
namespace {

constexpr int kWatchFormat = 1;
constexpr const char* kWatchMagic = R"({"format":"zabwatch")";
constexpr qint64 kLongestWatchLine = 64 << 20, kLargestWatchFile = 1 << 30;
constexpr WallTime kLatestTime = WallTime{1} << 43;  // the year 2248

template <class Value>
using Names = std::span<const std::pair<Value, const char*>>;

/// Only these kinds come from a live ensemble.
constexpr std::pair<Observed, const char*> kKindNames[] = {
    {Observed::Started, "started"},   {Observed::Down, "down"},       {Observed::OutOfSight, "outOfSight"},
    {Observed::Role, "role"},         {Observed::Serving, "serving"}, {Observed::NotServing, "notServing"},
    {Observed::Position, "position"}, {Observed::Tree, "tree"},       {Observed::Note, "note"},
};
constexpr std::pair<ServerState, const char*> kStateNames[] = {{ServerState::Looking, "looking"},
                                                               {ServerState::Following, "following"},
                                                               {ServerState::Leading, "leading"},
                                                               {ServerState::Observing, "observing"}};
constexpr std::pair<Certainty, const char*> kCertaintyNames[] = {
    {Certainty::Logged, "logged"}, {Certainty::Inferred, "inferred"}, {Certainty::Unknown, "unknown"}};
constexpr std::pair<SeenZnode::Known, const char*> kKnownNames[] = {
    {SeenZnode::Known::Name, "name"}, {SeenZnode::Known::Read, "read"}, {SeenZnode::Known::Denied, "denied"}};

/// Writes the fields of a record. FieldsIn has the same functions, so that each record names its fields once.
struct FieldsOut {
    QJsonObject json;

    static bool has(const char* /*key*/) { return true; }
    void number(const char* key, std::int64_t value, std::int64_t /*least*/ = 0, std::int64_t /*most*/ = 0) {
        json[QLatin1String(key)] = qint64{value};
    }
    void hex(const char* key, std::int64_t value) {
        json[QLatin1String(key)] = "0x" + QString::number(static_cast<quint64>(value), 16);
    }
    void text(const char* key, const std::string& value) { json[QLatin1String(key)] = QString::fromStdString(value); }
    void bytes(const char* key, const std::string& value) {
        json[QLatin1String(key)] = QString::fromLatin1(QByteArray::fromStdString(value).toBase64());
    }
    void flag(const char* key, bool value) { json[QLatin1String(key)] = value; }
    template <class Value>
    void word(const char* key, Value value, std::type_identity_t<Names<Value>> names) {
        for (const auto& [one, name] : names)
            if (one == value) json[QLatin1String(key)] = QLatin1String(name);
    }
};

struct FieldsIn {
    QJsonObject json;
    const char*& badKey;  ///< the first field that is missing or wrong

    void require(const char* key, bool isGood) const {
        if (!isGood && !badKey) badKey = key;
    }
    bool has(const char* key) const { return json.contains(QLatin1String(key)); }
    QJsonValue at(const char* key) const { return json.value(QLatin1String(key)); }
    template <class Number>
    void number(const char* key, Number& value, std::int64_t least = std::numeric_limits<Number>::min(),
                std::int64_t most = std::numeric_limits<Number>::max()) const {
        const std::int64_t read = at(key).toInteger(0);
        require(key, read == at(key).toInteger(1) && read >= least && read <= most);
        value = static_cast<Number>(read);
    }
    void hex(const char* key, std::int64_t& value) const {
        bool isGood = false;
        value = static_cast<std::int64_t>(at(key).toString().toULongLong(&isGood, 16));
        require(key, isGood);
    }
    void text(const char* key, std::string& value) const {
        require(key, at(key).isString());
        value = at(key).toString().toStdString();
    }
    void bytes(const char* key, std::string& value) const {
        const auto decoded =
            QByteArray::fromBase64Encoding(at(key).toString().toLatin1(), QByteArray::AbortOnBase64DecodingErrors);
        require(key, at(key).isString() && decoded);
        value = decoded.decoded.toStdString();
    }
    void flag(const char* key, bool& value) const {
        require(key, at(key).isBool());
        value = at(key).toBool();
    }
    template <class Value>
    void word(const char* key, Value& value, std::type_identity_t<Names<Value>> names) const {
        const QString read = at(key).toString();
        const auto found =
            std::ranges::find_if(names, [&read](const auto& n) { return read == QLatin1String(n.second); });
        require(key, found != names.end());
        if (found != names.end()) value = found->first;
    }
    std::vector<FieldsIn> list(const char* key) const {
        require(key, at(key).isArray());
        std::vector<FieldsIn> all;
        for (const auto& item : at(key).toArray()) all.push_back({item.toObject(), badKey});
        return all;
    }
};

void serverFields(auto& server, auto& io) {
    io.number("id", server.id, 0, INT64_MAX);
    io.flag("observer", server.isObserver);
    if (io.has("idKnown")) io.flag("idKnown", server.hasId);
    if (io.has("host")) io.text("host", server.host);
}

void lineFields(auto& line, auto& io) {
    io.text("from", line.file);
    io.number("number", line.number);
    io.text("text", line.text);
}

void znodeFields(auto& znode, auto& io) {
    io.word("known", znode.known, kKnownNames);
    if (znode.known != SeenZnode::Known::Read) return;
    auto& stat = znode.stat;
    io.hex("czxid", stat.czxid.value), io.hex("mzxid", stat.mzxid.value), io.hex("pzxid", stat.pzxid.value);
    io.number("ctime", stat.ctime), io.number("mtime", stat.mtime);
    io.number("version", stat.version), io.number("cversion", stat.cversion), io.number("aversion", stat.aversion);
    io.hex("ephemeralOwner", stat.ephemeralOwner.value);
    io.number("dataLength", stat.dataLength), io.number("numChildren", stat.numChildren, 0, INT32_MAX);
    io.bytes("data", znode.data);
    io.flag("lock", znode.isLock);
    if (isSession(stat.ephemeralOwner)) io.number("client", znode.owner.value, kMostOwnClients + 1, INT32_MAX);
}

void observationFields(auto& o, auto& io) {
    io.number("at", o.at, 0, kLatestTime);
    io.word("what", o.what, kKindNames);
    io.number("server", o.server);
    io.word("certainty", o.evidence.certainty, kCertaintyNames);
    if (o.what == Observed::Role || o.what == Observed::Serving) {
        io.word("state", o.state, kStateNames);
        io.number("leader", o.peer);
        io.number("epoch", o.epoch, INT32_MIN, INT32_MAX);
    }
    if (o.what == Observed::Position) io.number("clients", o.number, -1, INT32_MAX);
    if (o.what == Observed::Note || o.what == Observed::OutOfSight) io.text("text", o.text);
}

std::string jsonLine(const QJsonObject& json) {
    return QJsonDocument(json).toJson(QJsonDocument::Compact).toStdString() + '\n';
}

/// Qt sorts the keys, so the line begins with kWatchMagic.
std::string headerLine(const SavedWatch& watch) {
    QJsonArray servers;
    for (const ObservedServer& server : watch.seen.servers) {
        FieldsOut out;
        serverFields(server, out);
        servers.append(out.json);
    }
    return jsonLine({{"format", kWatchFileEnding},
                     {"version", kWatchFormat},
                     {"hosts", watch.hosts},
                     {"observations", static_cast<qint64>(watch.seen.observations.size())},
                     {"servers", servers},
                     {"votersKnown", watch.seen.knowsVoters}});
}

std::string observationLine(const Observation& o) {
    FieldsOut out;
    observationFields(o, out);
    if (o.zxid) out.hex("zxid", o.zxid->value);
    QJsonArray lines, znodes;
    for (const LineRef& line : o.evidence.lines) {
        FieldsOut one;
        lineFields(*line, one);
        lines.append(one.json);
    }
    out.json["lines"] = lines;
    if (!o.tree) return jsonLine(out.json);
    for (const std::string& path : o.tree->changed) {
        FieldsOut one;
        one.text("path", path);
        if (const SeenZnode* znode = o.tree->find(path)) znodeFields(*znode, one);
        else one.flag("removed", true);
        znodes.append(one.json);
    }
    out.json["znodes"] = znodes;
    return jsonLine(out.json);
}

class WatchReader {
public:
    /// Returns the key of the first bad field, or nullptr.
    const char* takeHeader(const QJsonObject& json) {
        const FieldsIn in{json, m_badKey};
        in.require("version", in.at("version").toInt() == kWatchFormat);
        in.number("observations", m_expected, 1, INT32_MAX);
        m_watch.hosts = in.at("hosts").toString();
        m_watch.seen.source = ViewSource::Live;
        m_watch.seen.knowsVoters = in.at("votersKnown").toBool();
        std::vector<ObservedServer>& servers = m_watch.seen.servers;
        for (const FieldsIn& one : in.list("servers")) {
            ObservedServer server;
            serverFields(server, one);
            in.require("id", servers.empty() || servers.back().id < server.id);
            servers.push_back(server);
        }
        in.require("servers", !servers.empty());
        return m_badKey;
    }

    const char* takeObservation(const QJsonObject& json) {
        const FieldsIn in{json, m_badKey};
        std::vector<Observation>& all = m_watch.seen.observations;
        Observation o;
        observationFields(o, in);
        in.require("at", all.empty() || all.back().at <= o.at);
        in.require("server", isServer(o.server));
        in.require("leader", o.peer == kNoServer || isServer(o.peer));
        if (o.what == Observed::Position) in.hex("zxid", o.zxid.emplace().value);
        for (const FieldsIn& one : in.list("lines")) {
            SourceLine line;
            lineFields(line, one);
            o.evidence.lines.push_back(std::make_shared<const SourceLine>(std::move(line)));
        }
        if (o.what == Observed::Tree) o.tree = takeTree(in);
        all.push_back(std::move(o));
        return m_badKey;
    }

    bool isWhole() const { return std::ssize(m_watch.seen.observations) >= m_expected; }
    bool isEmpty() const { return m_watch.seen.observations.empty(); }
    SavedWatch take() { return std::move(m_watch); }

private:
    bool isServer(MyId id) const {
        return std::ranges::binary_search(m_watch.seen.servers, id, {}, &ObservedServer::id);
    }

    std::shared_ptr<const SeenTree> takeTree(const FieldsIn& in) {
        m_tree.changed.clear();
        for (const FieldsIn& one : in.list("znodes")) {
            std::string path;
            one.text("path", path);
            one.require("path", isValidPath(path));
            std::optional<SeenZnode> znode;
            if (!one.at("removed").toBool()) znodeFields(znode.emplace(), one);
            m_tree.set(path, znode);
        }
        in.require("znodes", m_tree.znodes.size() <= TreeWalk::kMostZnodes);
        return std::make_shared<const SeenTree>(m_tree);
    }

    SavedWatch m_watch;
    SeenTree m_tree;
    std::int64_t m_expected = 1;
    const char* m_badKey = nullptr;
};

}  // namespace

QString writeWatchFile(const QString& path, const SavedWatch& watch) {
    const std::error_code error = files::writeFile(path.toStdString(), [&watch](const files::Sink& sink) {
        constexpr std::size_t kPiece = 1 << 16;
        std::string lines = headerLine(watch);
        for (const Observation& o : watch.seen.observations) {
            lines += observationLine(o);
            if (lines.size() >= kPiece) sink(std::exchange(lines, {}));
        }
        sink(lines);
    });
    if (!error) return {};
    return QCoreApplication::translate("Live", "Cannot save %1: %2.")
        .arg(path, platform::asReason(QString::fromLocal8Bit(error.message().c_str())));
}

bool isWatchFile(const QString& path) {
    if (QFileInfo(path).suffix() == QLatin1String(kWatchFileEnding)) return true;
    QFile file(path);  // reading from a pipe would take its bytes away
    return QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) && file.read(64).startsWith(kWatchMagic);
}

std::optional<SavedWatch> readWatchFile(const QString& path, QString& problem) {
    const auto refuse = [&problem](const QString& sentence) { return problem = sentence, std::nullopt; };
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return refuse(QCoreApplication::translate("Live", "Cannot read %1: %2.")
                          .arg(path, platform::asReason(file.errorString())));
    const QJsonObject header = QJsonDocument::fromJson(file.readLine(kLongestWatchLine)).object();
    if (header["format"] != QLatin1String(kWatchFileEnding) || file.size() > kLargestWatchFile)
        return refuse(QCoreApplication::translate("Live", "%1 is not a saved watch of an ensemble.").arg(path));
    if (const int version = header["version"].toInt(); version > kWatchFormat)
        return refuse(QCoreApplication::translate("Live", "%1 has format %2, which needs a newer release of ZabLab.")
                          .arg(path, QString::number(version)));
    WatchReader reader;
    std::int64_t number = 1;
    const char* badKey = reader.takeHeader(header);
    while (!badKey && !reader.isWhole()) {
        const QJsonDocument line = QJsonDocument::fromJson(file.readLine());
        ++number;
        if (!line.isObject() && file.atEnd() && !reader.isEmpty()) {
            problem = QCoreApplication::translate("Live", "%1:%2: The file is cut off here, so the replay ends early.")
                          .arg(path, QString::number(number));
            break;
        }
        if (!line.isObject())
            return refuse(QCoreApplication::translate("Live", "%1:%2: The line is missing, cut off or not JSON.")
                              .arg(path, QString::number(number)));
        badKey = reader.takeObservation(line.object());
    }
    if (!badKey) return reader.take();
    return refuse(QCoreApplication::translate("Live", "%1:%2: The field '%3' is missing or has an impossible value.")
                      .arg(path, QString::number(number), QLatin1String(badKey)));
}

}  // namespace zab::real::live
