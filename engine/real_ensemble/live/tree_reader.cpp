// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/live/tree_reader.h"

#include "engine/core/base/split.h"

#include <QCoreApplication>

namespace zab::real::live {
namespace {

constexpr Millis kPingMs = 500, kPublishMs = 1000, kFirstRetryMs = 250, kMembersMs = 10'000;
constexpr std::size_t kMostOpenReads = 8;
constexpr int kMostDeniedNotes = 20, kFailuresToTell = 4, kMostRetryDoublings = 7;

QString sessionText(SessionId session) { return "0x" + QString::fromStdString(zab::hexText(session.value)); }

QString sentenceOf(const TreeWalk::Obstacle& obstacle, const std::string& chroot) {
    const QString path = QString::fromStdString(obstacle.path), number = QString::number(obstacle.number);
    switch (obstacle.kind) {
        case TreeWalk::Obstacle::Kind::Denied:
            return QCoreApplication::translate("Live", "An ACL denies reading %1.").arg(path);
        case TreeWalk::Obstacle::Kind::TooManyChildren:
            return QCoreApplication::translate("Live",
                                               "%1 has %2 children, too many to list without stalling a server.")
                .arg(path, number);
        case TreeWalk::Obstacle::Kind::NoRoot:
            return QCoreApplication::translate("Live", "The chroot %1 does not exist.")
                .arg(QString::fromStdString(chroot));
        case TreeWalk::Obstacle::Kind::Failed: break;
    }
    constexpr int kAuthenticationRequired = -124;
    if (obstacle.number == kAuthenticationRequired)
        return QCoreApplication::translate("Live", "The ensemble requires authentication, so no znode can be read.");
    if (obstacle.number == static_cast<int>(ErrorCode::MarshallingError))
        return QCoreApplication::translate("Live", "The reply about %1 is too large to read.").arg(path);
    return QCoreApplication::translate("Live", "Reading %1 failed with error %2.").arg(path, number);
}

QString noSessionSentence() {
    return QCoreApplication::translate("Live", "No server keeps a session open for ZabLab, so no znode can be read.");
}

QString readOnlySentence(const QString& host) {
    return QCoreApplication::translate("Live",
                                       "%1 is read-only and has no quorum, so its znodes and locks may be outdated.")
        .arg(host);
}

}  // namespace

TreeReader::TreeReader(const Hosts& hosts, Surroundings surroundings)
    : m_hosts(hosts),
      m_around(std::move(surroundings)),
      m_session(hosts, {[this](bool isNew) { onConnected(isNew); }, [this](const ZnodeReply& r) { onReply(r); },
                        [this] { onDisconnected(); },
                        [this](SessionId session) {
                            note(QCoreApplication::translate("Live", "ZabLab's own session has expired."),
                                 QStringLiteral("connect"), sessionText(session) + QLatin1String(": SESSIONEXPIRED"));
                        }}) {}

void TreeReader::advance() {
    const Millis now = m_around.clock.elapsed();
    const bool waits = !m_session.isIdle() && (!m_session.isConnected() || m_session.openRequests() > 0);
    if (std::exchange(m_bytesHeard, m_session.bytesReceived()) != m_session.bytesReceived() || !waits) m_heardAt = now;
    if (now - m_heardAt > m_around.timeoutMs) m_session.disconnect();
    if (m_session.isConnected() && m_session.isReadOnly() && m_around.roles.anyMayHaveQuorum(m_session.host()))
        leaveReadOnlyServer();
    if (m_session.isIdle()) connect(now);
    ask(now);
    publish(now);
}

void TreeReader::connect(Millis now) {
    if (now < m_connectAt || !m_around.limiter.allows(now)) return;
    for (std::size_t tried = 0; tried < m_hosts.addresses.size(); ++tried) {
        const std::size_t host = m_nextHost++ % m_hosts.addresses.size();
        const bool isReadOnly = m_around.roles.isReadOnly(host);
        if (isReadOnly ? m_around.roles.anyMayHaveQuorum(host) : !m_around.roles.mayHaveQuorum(host)) continue;
        m_around.limiter.spend(now);
        m_heardAt = now;
        return m_session.connectTo(host, isReadOnly);
    }
}

void TreeReader::leaveReadOnlyServer() {
    m_connectedAt.reset();  // a deliberate disconnect must not count as a lost connection
    m_session.disconnect();
    retrySoon();
}

/// A chroot is only a prefix that the client adds, so the list of members can be read in spite of it.
std::optional<ZnodeRead> TreeReader::nextRead(Millis now) {
    if (m_hosts.chroot.empty() || now < m_membersAt || m_membersZxid == m_session.zxid())
        return m_walk.next(now, m_session.zxid());
    m_membersAt = now + kMembersMs;
    return ZnodeRead{.path = std::string(kConfigPath), .ignoresChroot = true};
}

void TreeReader::ask(Millis now) {
    while (m_session.isConnected() && m_session.openRequests() < kMostOpenReads && m_around.limiter.allowsRead(now)) {
        const std::optional<ZnodeRead> read = nextRead(now);
        if (!read) break;
        m_around.limiter.spend(now), m_sentAt = now;
        m_session.read(*read);
    }
    // The reply to a ping also tells whether anything has been written.
    if (m_session.isConnected() && m_session.openRequests() == 0 &&
        now - m_sentAt >= std::min(kPingMs, m_session.pingInterval()) && m_around.limiter.allows(now)) {
        m_around.limiter.spend(now), m_sentAt = now;
        m_session.ping();
    }
}

void TreeReader::publish(Millis now) {
    const Millis waited = now - m_publishedAt;
    if (!m_walk.hasChanged() || waited < kPublishMs || (waited < 2 * kPublishMs && m_walk.awaitsOwners())) return;
    constexpr std::size_t kMostCited = 3;
    m_publishedAt = now;
    Observation o;
    o.what = Observed::Tree, o.server = static_cast<MyId>(m_session.host()), o.tree = m_walk.takeTree();
    o.evidence.certainty = Certainty::Logged;
    for (const std::string& path : o.tree->changed) {
        const SeenZnode* znode = o.tree->find(path);
        if (!znode || znode->known != SeenZnode::Known::Read || o.evidence.lines.size() == kMostCited) continue;
        o.evidence.lines.push_back(std::make_shared<const SourceLine>(
            SourceLine{hostText().toStdString() + " getData", 0,
                       path + ": mZxid = 0x" + zab::hexText(znode->stat.mzxid.value) +
                           ", numChildren = " + std::to_string(znode->stat.numChildren)}));
    }
    if (!o.tree->changed.empty()) m_around.tell(std::move(o));
}

void TreeReader::onConnected(bool isNewSession) {
    m_connectedAt = m_around.clock.elapsed();
    const QString text = isNewSession
                             ? QCoreApplication::translate("Live", "ZabLab reads znodes from %1, in a new session.")
                             : QCoreApplication::translate("Live", "ZabLab reads znodes from %1, in the same session.");
    note(text.arg(hostText()), QStringLiteral("connect"), sessionText(m_session.id()));
    m_membersAt = 0, m_membersZxid.reset();
    if (std::exchange(m_wasReadOnly, m_session.isReadOnly()) || m_session.isReadOnly()) m_walk.forgetZxids();
    if (m_session.isReadOnly())
        note(readOnlySentence(hostText()), QStringLiteral("connect"), QStringLiteral("CONNECTEDREADONLY"));
}

void TreeReader::onReply(const ZnodeReply& reply) {
    const Millis now = m_around.clock.elapsed();
    const ErrorCode error = reply.reply.error;
    if (error == ErrorCode::Ok || error == ErrorCode::NoNode || error == ErrorCode::NoAuth) m_failures = 0;
    m_around.limiter.noteReply(reply.bytes, now);
    if (reply.read.ignoresChroot) return takeMembers(reply.reply);
    if (reply.read.path == kConfigPath && m_hosts.chroot.empty()) takeMembers(reply.reply);
    m_walk.take(reply, now);
    std::erase_if(m_obstacles, [this](const auto& item) { return !m_walk.hasObstacleAt(item.second.path); });
    for (const TreeWalk::Obstacle& obstacle : m_walk.takeObstacles()) tell(obstacle, reply);
    // The znodes of a busy lock are deleted quickly, so they are read now instead of at the next tick.
    if (reply.read.what == ZnodeRead::What::Children) ask(now);
}

void TreeReader::takeMembers(const Reply& reply) {
    m_membersZxid = reply.zxid;
    if (reply.data.empty()) return;
    WordReply config = WordReply::ofBytes(hostText(), FourLetterWord::Conf, QByteArray::fromStdString(reply.data));
    config.request = QLatin1String("getData /zookeeper/config");
    m_around.tellMembers(config);
}

/// Each new session costs the ensemble a transaction, so the reader backs off after failed attempts.
void TreeReader::onDisconnected() {
    m_walk.forgetOpenReads();
    const Millis now = m_around.clock.elapsed();
    if (m_connectedAt && now - *m_connectedAt > 2 * m_around.timeoutMs) m_failures = 0;
    m_connectAt = now + (kFirstRetryMs << std::min(m_failures++, kMostRetryDoublings));
    if (std::exchange(m_connectedAt, std::nullopt))
        note(QCoreApplication::translate("Live", "ZabLab has lost its connection to %1. The znodes may be outdated.")
                 .arg(hostText()),
             QStringLiteral("connect"), QStringLiteral("CONNECTIONLOSS"));
    if (m_failures == kFailuresToTell)
        note(noSessionSentence(), QStringLiteral("connect"), QStringLiteral("CONNECTIONLOSS"));
}

void TreeReader::tell(const TreeWalk::Obstacle& obstacle, const ZnodeReply& reply) {
    // A few notes are enough, because the tree marks every znode whose ACL denies reading.
    if (obstacle.kind == TreeWalk::Obstacle::Kind::Denied && m_deniedCount++ >= kMostDeniedNotes) return;
    const QString sentence = sentenceOf(obstacle, m_hosts.chroot);
    m_obstacles.try_emplace(obstacle.kind, obstacle);
    const std::string result = reply.reply.error == ErrorCode::Ok ? "numChildren = " + std::to_string(obstacle.number)
                                                                  : std::string(errorName(reply.reply.error));
    note(sentence, QLatin1String(reply.read.what == ZnodeRead::What::Data ? "getData" : "getChildren2"),
         QString::fromStdString(obstacle.path + ": " + result));
}

void TreeReader::note(const QString& text, const QString& request, const QString& reply) {
    Observation o;
    o.server = static_cast<MyId>(m_session.host()), o.text = text.toStdString();
    o.evidence = {Certainty::Logged,
                  {std::make_shared<const SourceLine>(
                      SourceLine{(hostText() + ' ' + request).toStdString(), 0, reply.toStdString()})}};
    m_around.tell(std::move(o));
}

QStringList TreeReader::warnings() const {
    QStringList all;
    if (m_session.isConnected() && m_session.isReadOnly()) all << readOnlySentence(hostText());
    for (const auto& [kind, obstacle] : m_obstacles) all << sentenceOf(obstacle, m_hosts.chroot);
    if (m_failures >= kFailuresToTell && !m_session.isConnected()) all << noSessionSentence();
    else if (m_session.isIdle() && m_sentAt > 0 && m_around.clock.elapsed() - m_sentAt > 2 * m_around.timeoutMs)
        all << QCoreApplication::translate("Live", "No server takes clients, so the znodes and locks may be outdated.");
    return all;
}

}  // namespace zab::real::live
