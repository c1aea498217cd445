// SPDX-License-Identifier: GPL-3.0-or-later
// The two rules that tie a picture to its caption. They read both as a class does, and use nothing of ViewSubject.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/lab/log_entry.h"
#include "engine/teaching/questions/evidence.h"
#include "ui/drawing/scene/shapes.h"

#include <QRegularExpression>

namespace zab::tests {

class SubjectRules {
public:
    /// `needed` is what decides the question that is open, if one is.
    SubjectRules(const StageScene& scene, const ClusterView& view, QString caption, std::vector<Evidence::Spot> needed)
        : m_scene(scene), m_view(view), m_caption(std::move(caption)), m_needed(std::move(needed)) {}

    /// A caption may also name what is yet to come or long gone, which no picture of this moment can have.
    QStringList namedButNotDrawn() const {
        QStringList faults;
        for (const ActorId actor : namedActors())
            if (!cardOf(actor)) faults << "no card for " + nameOf(actor);
        for (const Zxid zxid : namedWrites())
            if (!says(nameOf(zxid) + R"((?!\d))")) faults << "no write " + nameOf(zxid);
        for (const QString& path : namedZnodes())
            if (!says(labelOf(path))) faults << "no znode " + path;
        return faults;
    }

    /// What is named comes first, then what is undecided, and then what is finished.
    QStringList roomGivenAway() const {
        QStringList faults;
        const std::vector<ActorId> named = namedActors();
        for (const ShapeGroup& other : m_scene.things) {
            const HitTarget& t = other.target;
            if (t.kind != HitKind::Client || std::ranges::count(named, ActorId(t.client)) > 0) continue;
            for (const ActorId actor : named)
                if (const ShapeGroup* card = actor.isClient() ? cardOf(actor) : nullptr;
                    card && isChip(*card) && !isChip(other) && shareColumn(other.bounds, card->bounds))
                    faults << nameOf(actor) + " is a chip below the row of " + nameOf(t.client);
        }
        for (const ServerView& leader : m_view.servers)
            if (const Zxid finished = finishedWriteInPlaceOfOpen(leader); finished != Zxid())
                faults << "the finished write " + nameOf(finished) + " has the column of an open one";
        return faults;
    }

private:
    QString nameOf(ActorId actor) const {
        return actor.isClient() ? QString("C%1").arg(actor.client().value)
                                : QString("S%1").arg(m_view.myIds.of(actor.server()));
    }
    static QString nameOf(Zxid zxid) { return QString("%1.%2").arg(zxid.epoch()).arg(zxid.counter()); }
    /// A picture may leave out the parents of a znode, and the zeros of its sequence number.
    static QString labelOf(const QString& path) {
        static const QRegularExpression numbered(R"(\d{10}$)");
        const QRegularExpressionMatch number = numbered.match(path);
        return number.hasMatch() ? QString(R"([#0]%1\b)").arg(number.captured().toLongLong())
                                 : QRegularExpression::escape(path.section('/', -1));
    }
    bool names(const QString& word) const {
        return m_caption.contains(QRegularExpression("(?<![A-Za-z0-9.])" + QRegularExpression::escape(word) +
                                                     R"((?![A-Za-z0-9/]|\.\d|\s?(s|ms|seconds)\b))"));
    }
    bool says(const QString& pattern) const {
        const QRegularExpression words(pattern);
        return std::ranges::any_of(m_scene.things, [&words](const ShapeGroup& thing) {
            return std::ranges::any_of(thing.shapes, [&words](const Shape& shape) {
                return shape.kind == ShapeKind::Label && shape.text.contains(words);
            });
        });
    }
    const ShapeGroup* cardOf(ActorId actor) const {
        const ShapeGroup* card =
            m_scene.find(actor.isClient() ? HitTarget{.kind = HitKind::Client, .client = actor.client()}
                                          : HitTarget{HitKind::Server, actor.server()});
        const auto isName = [&](const Shape& shape) { return shape.text.startsWith(nameOf(actor)) && !shape.elided; };
        return card && std::ranges::any_of(card->shapes, isName) ? card : nullptr;
    }
    /// Clients on two sides of a partition do not compete for room.
    static bool shareColumn(const QRectF& a, const QRectF& b) { return a.left() < b.right() && b.left() < a.right(); }
    bool isChip(const ShapeGroup& card) const { return card.bounds.width() < 4 * 16 * m_scene.scale; }

    std::vector<ActorId> namedActors() const {
        std::vector<ActorId> actors;
        actors.reserve(m_view.servers.size() + m_view.clients.size());
        for (const ServerView& server : m_view.servers) actors.emplace_back(server.id);
        for (const ClientView& client : m_view.clients)
            if (client.lastSession && (client.alive || !client.closes)) actors.emplace_back(client.id);
        std::erase_if(actors, [this](ActorId actor) {
            return !names(nameOf(actor)) && !findBy(m_needed, actor, &Evidence::Spot::actor);
        });
        return actors;
    }
    std::set<Zxid> namedWrites() const {
        std::set<Zxid> writes;
        for (const ServerView& server : m_view.servers)
            for (const LogCell& entry : server.log)
                if (!entry.voided && names(nameOf(entry.zxid))) writes.insert(entry.zxid);
        return writes;
    }
    QStringList namedZnodes() const {
        static const QRegularExpression paths(R"((?<![\w/])(?:/[A-Za-z0-9_-]+)+)");
        QStringList named;
        for (const QRegularExpressionMatch& match : paths.globalMatch(m_caption)) named << match.captured();
        for (const Evidence::Spot& spot : m_needed)
            if (!spot.path.empty()) named << QString::fromStdString(spot.path);
        named.removeDuplicates();
        named.removeIf([this](const QString& path) {
            return std::ranges::none_of(m_view.servers, [&path](const ServerView& server) {
                return isRunning(server) && server.tree.find(path.toStdString());
            });
        });
        return named;
    }

    /// Under traffic, the write that the picture follows stays until its last COMMIT has landed.
    Zxid finishedWriteInPlaceOfOpen(const ServerView& leader) const {
        std::set<Zxid> columns;
        for (const ShapeGroup& thing : m_scene.things)
            if (thing.target.kind == HitKind::Proposal && thing.target.server == leader.id)
                columns.insert(thing.target.zxid);
        const auto hasColumn = [&columns](const ProposalView& open) { return columns.contains(open.zxid); };
        if (m_view.traffic.isOn || std::ranges::all_of(leader.outstanding, hasColumn)) return {};
        for (const Zxid zxid : columns)
            if (zxid <= leader.lastCommitted && !names(nameOf(zxid))) return zxid;
        return {};
    }

    const StageScene& m_scene;
    const ClusterView& m_view;
    QString m_caption;
    std::vector<Evidence::Spot> m_needed;
};

}  // namespace zab::tests
