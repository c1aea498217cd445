// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/difference_words.h"

#include "engine/runs/compare/difference.h"
#include "ui/words/text/eureka_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/markup.h"
#include "ui/words/text/recipe_words.h"

#include <QCoreApplication>
#include <QHash>

#include <algorithm>

namespace zab {
namespace {

/// What one branch has where the two differ.
class DifferenceText {
    Q_DECLARE_TR_FUNCTIONS(Difference)

public:
    DifferenceText(const Differences& all, const DifferenceKey& key, std::size_t side)
        : m_all(all), m_key(key), m_side(side), m_view(all.views[side]) {}

    /// The subject is without the actor.
    static DifferenceWords of(const Differences& all, const DifferenceKey& key) {
        const Said a = DifferenceText(all, key, 0).said(), b = DifferenceText(all, key, 1).said();
        const bool ofNobody = key.other != ActorId();
        return {a.field, a.value, a.value == b.value ? tr("%1 (details differ)").arg(b.value) : b.value,
                ofNobody ? ActorId() : key.actor};
    }
    static QString subject(const QStringList& actors, const QString& field) {
        if (actors.isEmpty()) return field;
        return field.isEmpty() ? few(actors) : tr("%1 at %2").arg(field, few(actors));
    }
    static QString line(const DifferenceWords& w, const MyIds& ids) {
        return tr("%1 differs: %2 in A, %3 in B")
            .arg(w.subject.isEmpty() ? actorText(w.actor, ids) : w.subject, w.a, w.b);
    }

private:
    struct Said {
        QString field, value;
    };
    static QString text(std::string_view s) { return QString::fromUtf8(s.data(), static_cast<qsizetype>(s.size())); }
    static QString zxid(Zxid z) { return text(toString(z)); }
    QString server(ServerId s) const { return s ? actorText(s, m_view.myIds) : tr("none"); }
    static QString beginning(std::string_view s) { return cutShort(text(s.substr(0, 200)).simplified(), 32); }
    static QString few(const QStringList& names, qsizetype most = 5) {
        if (names.isEmpty()) return tr("none");
        return names.size() > most ? listText(names.mid(0, most)) + QStringLiteral(" +%1").arg(names.size() - most)
                                   : listText(names);
    }
    template <class List, class F>
    static QString each(const List& list, F word) {
        QStringList words;
        for (const auto& element : list) words << word(element);
        return few(words);
    }
    QString servers(const std::vector<ServerId>& all) const {
        return each(all, [this](ServerId s) { return server(s); });
    }
    bool exists() const { return m_all.entries.at(m_key)[m_side] != 0; }

    Said said() const {
        switch (m_key.aspect) {
            case Aspect::Property: return {text(m_key.name), exists() ? tr("violated") : tr("holds")};
            case Aspect::Leader: return {tr("leader"), server(m_view.leader)};
            case Aspect::Epoch: return {tr("epoch"), QString::number(m_view.epoch)};
            case Aspect::Write: return {tr("write %1").arg(zxid(m_key.zxid)), write()};
            case Aspect::Holder:
            case Aspect::RecipePart:
            case Aspect::Resource: return ofRecipe();
            case Aspect::Eureka: return {QStringLiteral("Eureka"), eureka()};
            case Aspect::Cache:
                return {
                    tr("Eureka cache"),
                    exists()
                        ? each(std::ranges::find(m_view.cap.clients, m_key.actor.client(), &CapClientView::id)->cache,
                               text)
                        : tr("none")};
            case Aspect::Packet: return {tr("packets that differ"), packets()};
            case Aspect::Timing: return {tr("timing"), nextDue()};
            case Aspect::Inner:
                return {tr("hidden details"), tr("differ from %1").arg(QLatin1Char(m_side == 0 ? 'B' : 'A'))};
            default: break;
        }
        if (m_key.other.isServer())
            return {tr("link %1–%2").arg(actorText(m_key.actor, m_all.myIds()), actorText(m_key.other, m_all.myIds())),
                    link()};
        if (const ServerView* s = serverIn(m_view, m_key.actor)) return ofServer(*s);
        if (const ClientView* c = clientIn(m_view, m_key.actor)) return ofClient(*c);
        return {{}, tr("does not exist")};
    }

    QString write() const {
        const auto& fates = m_all.writes.at(m_key.zxid);
        const WriteFate &fate = fates[m_side], &other = fates[1 - m_side];
        if (fate.wasCommitted) return tr("committed earlier; servers that have it now: %1").arg(fate.count);
        if (fate.stage == WriteFate::Stage::Absent) return tr("not in any log");
        const QString stage = fate.stage == WriteFate::Stage::Committed ? tr("committed")
                              : fate.stage == WriteFate::Stage::Proposed
                                  ? tr("ACKs: %1 so far, %2 needed").arg(fate.count).arg(fate.needed)
                                  : tr("servers that have it: %1").arg(fate.count);
        return other.what.empty() || other.what == fate.what ? stage : listText({beginning(fate.what), stage});
    }

    static QString role(const ServerView& s) {
        switch (s.life) {
            case ServerLife::Up: return text(stateName(s.state));
            case ServerLife::Frozen: return listText({text(stateName(s.state)), tr("frozen")});
            case ServerLife::Refused: return tr("refuses to start");
            case ServerLife::Exited: return tr("has exited");
            default: return tr("down");
        }
    }

    QString cell(const ServerView& s) const {
        const auto found = std::ranges::find(s.log, m_key.zxid, &LogCell::zxid);
        if (found == s.log.end()) return exists() ? tr("in the log") : tr("not in the log");
        switch (found->look) {
            case LogLook::Queued: return tr("queued");
            case LogLook::Appended: return tr("not on disk yet");
            case LogLook::Fsynced: return tr("on disk");
            case LogLook::Committed: return tr("committed");
            default: return tr("applied");
        }
    }

    Said ofServer(const ServerView& s) const {
        switch (m_key.aspect) {
            case Aspect::Znode:
                return {shortNames(text(m_key.name)),
                        exists() ? QStringLiteral("\"%1\"").arg(beginning(s.tree.find(m_key.name)->data))
                                 : tr("does not exist")};
            case Aspect::Followed: return {tr("leader"), server(s.leader)};
            case Aspect::ServerEpoch:
                return {tr("epoch"), s.acceptedEpoch == s.currentEpoch
                                         ? QString::number(s.currentEpoch)
                                         : QStringLiteral("%1 → %2").arg(s.currentEpoch).arg(s.acceptedEpoch)};
            case Aspect::Phase:
                return {tr("phase"),
                        text(s.phase == Phase::Synchronization && s.sync != SyncMode::None ? syncName(s.sync)
                                                                                           : phaseName(s.phase))};
            case Aspect::Serving: return {tr("clients"), s.serving ? tr("being served") : tr("not being served")};
            case Aspect::Applied: return {QStringLiteral("zxid"), zxid(s.lastProcessed)};
            case Aspect::Committed: return {tr("last commit"), zxid(s.lastCommitted)};
            case Aspect::OnDisk: return {tr("last zxid on disk"), zxid(std::max(s.lastSynced, s.diskSnapshot))};
            case Aspect::LogCell: return {tr("write %1").arg(zxid(m_key.zxid)), cell(s)};
            case Aspect::Vote:
                return {tr("vote"), !s.vote.leader ? server(s.vote.leader)
                                                   : QStringLiteral("%1 · %2 · epoch %3")
                                                         .arg(server(s.vote.leader), zxid(s.vote.zxid))
                                                         .arg(s.vote.peerEpoch)};
            case Aspect::Round: return {tr("round"), QString::number(s.round)};
            case Aspect::Tally: return {tr("tally"), tr("votes: %1 so far, %2 needed").arg(s.tally).arg(s.needed)};
            case Aspect::Barriers:
                return {tr("learners"), tr("%1 reported, %2 promised, %3 synced")
                                            .arg(s.epochReported.size())
                                            .arg(s.epochAcked.size())
                                            .arg(s.newLeaderAcked.size())};
            case Aspect::Learners: return {tr("learners"), servers(s.synced)};
            case Aspect::Proposals:
                return {tr("ACKs"), each(s.outstanding, [this](const ProposalView& p) {
                            return QStringLiteral("%1 (%2)").arg(zxid(p.zxid), servers(p.acks));
                        })};
            case Aspect::Sessions: return {tr("connected clients"), QString::number(s.sessions)};
            case Aspect::Watches:
                return {tr("watches"), each(s.watches, [](const WatchView& w) { return shortNames(text(w.path)); })};
            case Aspect::Disk:
                return {tr("disk"), s.dataDirFull || s.dataLogDirFull
                                        ? tr("full")
                                        : QStringLiteral("fsync ") + durationText(s.fsyncLatency)};
            case Aspect::Tree: return {tr("znodes"), QString::number(s.tree.size())};
            default: return {{}, role(s)};
        }
    }

    static QString answer(const ClientView& c) {
        if (c.outstanding > 0) return tr("pending");
        if (c.answer.op == OpCode::None) return tr("none");
        const QString result = c.answer.value.empty() ? text(errorName(c.answer.error)) : beginning(c.answer.value);
        return QStringLiteral("%1 %2 → %3").arg(text(opName(c.answer.op)), shortNames(text(c.answer.path)), result);
    }

    Said ofClient(const ClientView& c) const {
        switch (m_key.aspect) {
            case Aspect::Answer: return {tr("reply"), answer(c)};
            case Aspect::Cut: return {tr("cut links"), servers(c.cutFrom)};
            case Aspect::Calls: return {tr("requests"), tr("%1 done, %2 pending").arg(c.done).arg(c.outstanding)};
            case Aspect::Seen: return {QStringLiteral("zxid"), zxid(c.lastZxid)};
            case Aspect::Callbacks: return {tr("callbacks"), QString::number(c.waitingSize + (c.calling ? 1 : 0))};
            case Aspect::ClientWatches:
                return {tr("watches"),
                        each(c.watches, [](const ClientWatchView& w) { return shortNames(text(w.path)); })};
            default: break;
        }
        if (c.frozen) return {{}, tr("frozen")};
        if (c.expired) return {{}, tr("session expired")};
        if (!c.alive) return {{}, c.state == ClientState::Dead ? tr("down") : text(clientStateName(c.state))};
        return {{}, c.connected ? tr("connected to %1").arg(server(c.server)) : tr("no connection")};
    }

    Said ofRecipe() const {
        const RecipeView none;
        const RecipeView* found = recipeIn(m_view, m_key.name);
        const RecipeView& r = found ? *found : none;
        const QString path = text(m_key.name);
        if (m_key.aspect == Aspect::Resource)
            return {tr("resource protected by %1").arg(path),
                    tr("%1 accepted, %2 rejected").arg(r.accepted).arg(r.rejected)};
        QStringList words;
        for (const RecipePartView& p : r.parts) {
            if (m_key.aspect == Aspect::Holder && p.state == RecipeState::Holding) words << actorText(p.client);
            if (m_key.actor != ActorId(p.client)) continue;
            words << (p.waitsFor ? tr("waiting for %1").arg(actorText(p.waitsFor)) : recipePartWord(r, p));
            if (p.number >= 0) words << tr("number %1").arg(p.number);
            for (const std::string& instance : p.instances) words << text(instance);
        }
        return {m_key.aspect == Aspect::Holder ? tr("holder of %1").arg(path) : path, few(words)};
    }

    QString eureka() const {
        const CapServerView* s = eurekaAt(m_view.cap, m_key.actor.server());
        if (!s || !s->eureka) return s ? tr("down") : tr("does not exist");
        const QString leases =
            s->leases.empty() ? leasesWord(0) : each(s->leases, [](const CapLeaseView& l) { return text(l.instance); });
        return s->selfPreserving ? listText({leases, tr("self-preservation")}) : leases;
    }

    QString link() const {
        const LinkView& l = *std::ranges::find_if(m_view.links, [this](const LinkView& x) {
            return x.a == m_key.actor.server() && x.b == m_key.other.server();
        });
        if (m_key.aspect == Aspect::Link)
            return tr("%1, loss %2%").arg(durationText(l.latency)).arg(static_cast<double>(l.lossPpm) / 1e4);
        if (l.cutAB == l.cutBA) return l.cutAB ? tr("cut") : tr("not cut");
        return tr("cut off from %1").arg(server(l.cutAB ? l.b : l.a));
    }

    /// All that differ, in one entry.
    QString packets() const {
        QStringList names;
        for (const PacketView& p : m_view.packets) {
            if (!m_all.has({Aspect::Packet, p.from, p.to, p.zxid, std::string(messageName(p.type))})) continue;
            names << (names.size() < 2 ? QStringLiteral("%1 %2→%3")
                                             .arg(messageText(p.type), actorText(p.from, m_all.myIds()),
                                                  actorText(p.to, m_all.myIds()))
                                       : QString());
        }
        return few(names, 2);
    }

    /// Of the first input that is not due at the same time in both.
    QString nextDue() const {
        const auto own = std::ranges::mismatch(m_view.pending, m_all.views[1 - m_side].pending, {}, &PendingView::due,
                                               &PendingView::due)
                             .in1;
        return own == m_view.pending.end()
                   ? tr("not in this view")
                   : tr("%1's next event is at %2")
                         .arg(actorText(own->actor, m_all.myIds()), timeText(own->due, kVirtualClock));
    }

    const Differences& m_all;
    const DifferenceKey& m_key;
    std::size_t m_side;
    const ClusterView& m_view;
};

/// Whether the difference is permanent or accidental: a server that one branch lacks, a client's choice of server, or
/// the UUID in a name.
bool isNoNews(const Differences& d, const DifferenceKey& key) {
    const auto isConnected = [&](const ClusterView& view) {
        return clientIn(view, key.actor) && clientIn(view, key.actor)->connected;
    };
    switch (key.aspect) {
        case Aspect::Role: return !serverIn(d.views[0], key.actor) || !serverIn(d.views[1], key.actor);
        case Aspect::Connection: return std::ranges::all_of(d.views, isConnected);
        case Aspect::Znode: return shortNames(QString::fromStdString(key.name)) != QString::fromStdString(key.name);
        default: return false;
    }
}

std::vector<const DifferenceKey*> byImportance(const Differences& differences) {
    std::vector<const DifferenceKey*> keys;
    keys.reserve(differences.entries.size());
    for (const auto& entry : differences.entries) keys.push_back(&entry.first);
    const auto fields =
        std::ranges::find_if(keys, [](const DifferenceKey* key) { return !isMajorAspect(key->aspect); });
    std::stable_partition(keys.begin(), fields, [&](const DifferenceKey* key) { return !isNoNews(differences, *key); });
    return keys;
}

}  // namespace

bool isMajorAspect(Aspect aspect) {
    switch (aspect) {
        case Aspect::Property:
        case Aspect::Leader:
        case Aspect::Epoch:
        case Aspect::Write:
        case Aspect::Role:
        case Aspect::Znode:
        case Aspect::Connection:
        case Aspect::Answer:
        case Aspect::Holder:
        case Aspect::Eureka:
        case Aspect::Cut: return true;
        default: return false;
    }
}

std::vector<DifferenceWords> differenceWords(const Differences& differences) {
    std::vector<DifferenceWords> all;
    std::vector<QStringList> actors;
    QHash<QStringList, std::size_t> places;
    bool packetsTold = false;
    for (const DifferenceKey* each : byImportance(differences)) {
        const DifferenceKey& key = *each;
        if (key.aspect == Aspect::Packet && std::exchange(packetsTold, true)) continue;
        const DifferenceWords words = DifferenceText::of(differences, key);
        const QStringList alike{QString::number(static_cast<int>(key.aspect)), words.subject, words.a, words.b};
        if (!places.contains(alike)) {
            places[alike] = all.size();
            all.push_back(words);
            actors.emplace_back();
        }
        if (words.actor != ActorId()) actors[places[alike]] << actorText(words.actor, differences.myIds());
    }
    for (std::size_t i = 0; i < all.size(); ++i) all[i].subject = DifferenceText::subject(actors[i], all[i].subject);
    return all;
}

QString differenceLines(const Differences& differences, ActorId actor) {
    QStringList lines;
    for (const auto& [key, prints] : differences.entries)
        if (key.actor == actor && key.other == ActorId())
            lines << DifferenceText::line(DifferenceText::of(differences, key), differences.myIds());
    return lines.join(QLatin1Char('\n'));
}

}  // namespace zab
