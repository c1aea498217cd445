// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/live/watcher.h"

#include <QCoreApplication>
#include <QDateTime>

namespace zab::real::live {
namespace {

constexpr Millis kTickMs = 50, kLongestStartMs = 1000, kPollsPerMntr = 10, kHostsPerPoll = 5, kPollsPerTlsPort = 30;

std::int64_t estimatedBytes(const Observation& o) {
    constexpr std::int64_t kPerObservation = 1000, kPerZnode = 1000;
    std::int64_t bytes = kPerObservation;
    if (!o.tree) return bytes;
    for (const std::string& path : o.tree->changed) {
        const SeenZnode* znode = o.tree->find(path);
        bytes += kPerZnode + 2 * std::ssize(path) + (znode ? std::ssize(znode->data) : 0);
    }
    return bytes;
}

}  // namespace

Watcher::Watcher(Hosts hosts, WatchOptions options, QObject* parent)
    : QObject(parent),
      m_hosts(std::move(hosts)),
      m_options(options),
      m_limiter(options.requestsPerSecond),
      m_roles(m_hosts.addresses.size()),
      m_roster(m_hosts.addresses),
      m_polls(m_hosts.addresses.size()),
      m_beganAt(QDateTime::currentMSecsSinceEpoch()) {
    for (std::size_t host = 0; host < m_polls.size(); ++host)
        m_polls[host].probe = std::make_unique<WordProbe>(m_hosts.addresses[host], options.timeoutMs,
                                                          [this, host](const WordReply& r) { onReply(host, r); });
    m_reader = std::make_unique<TreeReader>(
        m_hosts, TreeReader::Surroundings{
                     m_limiter, m_clock, options.timeoutMs, m_roles,
                     [this](Observation o) { noteOwnPause(), keep(std::move(o)); },
                     [this](const WordReply& config) { m_isRenamed = m_roster.takeMembers(config) || m_isRenamed; }});
    m_clock.start();
    connect(&m_tick, &QTimer::timeout, this, &Watcher::tick);
    m_tick.start(kTickMs);
}

void Watcher::stop() {
    m_tick.stop();
    m_polls.clear();
    m_reader.reset();
}

void Watcher::want(const std::string& path) {
    if (m_reader) m_reader->want(path);
}

/// Signals are emitted only from here, so that a slot may stop the watcher.
void Watcher::tick() {
    const Millis now = m_clock.elapsed();
    noteOwnPause();
    for (std::size_t host = 0; host < m_polls.size(); ++host) poll(host, now);
    const auto isKnown = [](const Poll& p) { return p.hasReplied && !p.needsConf && !p.probe->isBusy(); };
    if (!m_hasBegun && now < kLongestStartMs && !std::ranges::all_of(m_polls, isKnown)) return;
    if (!m_hasBegun) begin();
    m_reader->advance();
    const std::size_t told = std::exchange(m_told, m_history.size());
    if (std::exchange(m_isRenamed, false)) {
        emit began();
    } else if (told < m_told) {
        std::vector<Observation> news;
        for (std::size_t i = told; i < m_told; ++i) news.push_back(named(m_history[i]));
        emit grew(news);
    }
    if (m_bytes < m_options.mostBytes || !isWatching()) return;
    stop();
    emit filled();
}

/// Uses the wall clock, because the monotonic clock stops while the computer sleeps.
void Watcher::noteOwnPause() {
    const WallTime now = QDateTime::currentMSecsSinceEpoch(), last = std::exchange(m_tickedAt, now);
    if (!m_hasBegun || now - last <= m_options.timeoutMs) return;
    for (Observation& o : m_roles.loseSight()) keep(std::move(o), last);
}

void Watcher::poll(std::size_t host, Millis now) {
    Poll& p = m_polls[host];
    if (p.probe->isBusy() || !m_limiter.allows(now)) return;
    const Millis interval = m_options.pollMs * std::max(kHostsPerPoll, Millis{std::ssize(m_polls)}) / kHostsPerPoll;
    const auto ask = [&](FourLetterWord word) { m_limiter.spend(now), p.probe->ask(word); };
    if (std::exchange(p.needsConf, false)) return ask(FourLetterWord::Conf);
    // Only a leader's metrics are used. The others are asked once, so that all refusals are known from the start.
    const bool needsMntr = p.mntrAt == 0 ? m_roles.serves(host) : now >= p.mntrAt && m_roles.leads(host);
    if (needsMntr && !m_roles.forbids(host, FourLetterWord::Mntr)) {
        p.mntrAt = now + kPollsPerMntr * interval;
        return ask(FourLetterWord::Mntr);
    }
    if (now < p.srvrAt) return;
    // All hosts are asked at the same moments, so that their zxids can be compared.
    // A TLS port logs an error for each attempt.
    const Millis polls = m_roles.mayNeedTls(host)                      ? kPollsPerTlsPort
                         : m_roles.forbids(host, FourLetterWord::Srvr) ? kPollsPerMntr
                                                                       : 1;
    p.srvrAt = (now / interval + polls) * interval;
    ask(FourLetterWord::Srvr);
}

void Watcher::onReply(std::size_t host, const WordReply& reply) {
    noteOwnPause();
    m_isRenamed = m_roster.take(host, reply) || m_isRenamed;
    if (!std::exchange(m_polls[host].hasReplied, true))
        m_polls[host].needsConf = !reply.value("Mode:").isEmpty() || reply.outcome == WordReply::Status::NotWhitelisted;
    if (m_hasBegun) digest(host, reply);
    else m_firstReplies.emplace_back(host, reply);
}

void Watcher::digest(std::size_t host, const WordReply& reply) {
    const bool served = m_roles.serves(host);
    for (Observation& o : m_roles.take(host, reply)) keep(std::move(o));
    for (Observation& o : m_roles.inferLeader(m_roster.hasHostForEachVoter())) keep(std::move(o));
    m_hasReached = m_hasReached || m_roles.isReachable(host);
    if (served || !m_roles.serves(host) || !m_hasBegun) return;
    // Only a server that serves tells its id, and a restart may have changed its configuration.
    m_polls[host].needsConf = true;
    m_reader->retrySoon();
}

void Watcher::begin() {
    std::stable_partition(m_firstReplies.begin(), m_firstReplies.end(),
                          [](const auto& item) { return item.second.value("Mode:") == QLatin1String("leader"); });
    for (const auto& [host, reply] : std::exchange(m_firstReplies, {})) digest(host, reply);
    m_hasBegun = true;
}

void Watcher::keep(Observation observation, std::optional<WallTime> at) {
    observation.at =
        std::max(at.value_or(QDateTime::currentMSecsSinceEpoch()), m_history.empty() ? m_beganAt : m_history.back().at);
    m_bytes += estimatedBytes(observation);
    m_history.push_back(std::move(observation));
}

Observation Watcher::named(Observation observation) const {
    for (MyId* id : {&observation.server, &observation.peer})
        if (*id != kNoServer) *id = m_roster.idOf(static_cast<std::size_t>(*id));
    return observation;
}

ObservedInput Watcher::seen() const {
    ObservedInput input{ViewSource::Live, m_roster.servers(), m_roster.introductions()};
    input.knowsVoters = m_roster.knowsVoters();
    for (Observation& o : input.observations) o.at = m_beganAt;
    for (std::size_t i = 0; i < m_told; ++i) input.observations.push_back(named(m_history[i]));
    return input;
}

QStringList Watcher::warnings() const {
    const auto hostsThat = [this](const auto& fits) {
        QStringList names;
        for (std::size_t host = 0; host < m_hosts.addresses.size(); ++host)
            if (fits(host)) names << m_hosts.addresses[host].text();
        const bool isAll = names.size() > 1 && names.size() == std::ssize(m_hosts.addresses);
        return isAll ? QCoreApplication::translate("Live", "these hosts") : names.join(QLatin1String(", "));
    };
    QStringList all;
    if (const QString names = hostsThat([this](std::size_t host) { return m_roles.mayNeedTls(host); });
        !names.isEmpty())
        all << QCoreApplication::translate(
                   "Live",
                   "Connections to %1 are accepted, but nothing replies. The server may be frozen, or the port may require TLS, which ZabLab cannot use.")
                   .arg(names);
    if (hostsThat([this](std::size_t host) { return m_roles.isReachable(host); }).isEmpty()) {
        all.prepend(QCoreApplication::translate("Live", "No ZooKeeper server replies at %1. ZabLab keeps trying.")
                        .arg(m_hosts.text()));
        return all;
    }
    if (m_roles.mayHideLeader())
        all << QCoreApplication::translate(
            "Live",
            "No host says that it leads, although some serve clients. With leaderServes=no, a leader replies that it is not serving.");
    for (const FourLetterWord word : {FourLetterWord::Srvr, FourLetterWord::Conf, FourLetterWord::Mntr})
        if (const QString names = hostsThat([&](std::size_t host) { return m_roles.forbids(host, word); });
            !names.isEmpty())
            all << notWhitelistedSentence(word, names);
    all << m_roster.warnings();
    return m_reader ? all + m_reader->warnings() : all;
}

}  // namespace zab::real::live
