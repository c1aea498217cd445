// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/server_conditions.h"

#include "engine/real_ensemble/observed/live_roles.h"
#include "engine/simulator/lab/view_voting.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

ServerCondition listCondition(const ServerView& server, const MyIds& ids) {
    QStringList names;
    for (const ServerId voter : voterListOf(server)) names << serverWord(voter, ids);
    return {ViewText::tr("list: %1").arg(names.join(QLatin1Char(' '))), Ink::Looking,
            ViewText::tr("%1 in list").arg(names.size())};
}

int writesBehind(const ClusterView& cluster, const ServerView& server) {
    if (cluster.committed.epoch() != server.lastProcessed.epoch()) return 0;
    return static_cast<int>(std::min<std::int64_t>(INT32_MAX, cluster.committed.value - server.lastProcessed.value));
}

/// The port if all servers are on one machine, and otherwise the first part of the name.
QString shortHostWord(const ClusterView& cluster, const QString& host) {
    const QString name = host.section(':', 0, -2);
    const auto isThere = [&name](const ServerView& one) {
        return one.known.host.empty() || QString::fromStdString(one.known.host).section(':', 0, -2) == name;
    };
    if (name.isEmpty() || std::ranges::all_of(cluster.servers, isThere)) return host.mid(name.size());
    return name.front().isLetter() ? name.section('.', 0, 0) : name;
}

}  // namespace

std::vector<ServerCondition> conditionsOf(const ViewInput& in, const ServerView& server, bool listsDiffer) {
    std::vector<ServerCondition> conditions;
    const auto add = [&conditions](const QString& text, Ink ink, const QString& shortText = {},
                                   const char* icon = nullptr) {
        if (!text.isEmpty() && std::ranges::count(conditions, text, &ServerCondition::text) == 0)
            conditions.push_back({text, ink, shortText, icon});
    };
    if (real::servesReadOnly(in.cluster, server)) add(ViewText::tr("read-only"), Ink::Down, {}, "warning");
    const bool onlyLeads = real::leadsWithoutClients(in.cluster, server);
    if (onlyLeads) add(ViewText::tr("serves no clients"), Ink::LineStrong);
    const bool isAsked = in.cluster.source == ViewSource::Live && server.serving;
    if (const int behind = isAsked ? writesBehind(in.cluster, server) : 0; behind > 0)
        add(ViewText::tr("%n writes behind", nullptr, behind), Ink::Looking);
    const QString host = QString::fromStdString(server.known.host);
    add(host, Ink::LineStrong, shortHostWord(in.cluster, host));
    if (isAsked) add(ViewText::tr("%n connections", nullptr, server.sessions), Ink::LineStrong);
    if (!isRunning(server)) add(refusalWord(server.refusal), Ink::Down, {}, "warning");
    if (server.life == ServerLife::Frozen && !in.cluster.isReal())
        add(ViewText::tr("frozen while %1").arg(QLatin1String(stateName(server.state).data())), Ink::LineStrong,
            StageText::tr("frozen"));
    if (server.dataDirFull || server.dataLogDirFull) add(StageText::tr("disk full"), Ink::Down, {}, "disk");
    if (!server.member) add(ViewText::tr("not a member"), Ink::LineStrong);
    else if (listsDiffer) conditions.push_back(listCondition(server, in.cluster.myIds));
    if (in.shows(Detail::Sync)) add(obstacleWord(in.cluster, server), Ink::Down, {}, "warning");
    if (server.slowDisk.us > 0) {
        // If all disks are slow, only their times tell them apart.
        const bool areAllSlow =
            std::ranges::all_of(in.cluster.servers, [](const ServerView& one) { return one.slowDisk.us > 0; });
        const QString time = durationText(server.slowDisk);
        add(ViewText::tr("slow disk: %1").arg(time), Ink::Looking, areAllSlow ? time : ViewText::tr("slow disk"),
            "disk");
    }
    const bool isBetweenRoles =
        server.life == ServerLife::Up && server.state != ServerState::Looking && !server.serving;
    if (isBetweenRoles && !onlyLeads && in.shows(Detail::Sync))
        add(server.resigning ? ViewText::tr("stepping down") : ViewText::tr("not serving yet"), Ink::Looking);
    if (server.pipeline.prepare.size + server.pipeline.final.size + server.pipeline.throttled > 0)
        for (const QString& queue : queueWords(server)) add(queue, Ink::Looking);
    if (server.observer && (server.life != ServerLife::Up || server.state != ServerState::Observing))
        add(StageText::tr("observer"), Ink::Observing);
    if (server.group != 0) add(ViewText::tr("group %1").arg(server.group), Ink::LineStrong);
    if (server.weight != 1) add(ViewText::tr("weight %1").arg(server.weight), Ink::LineStrong);
    return conditions;
}

bool voterListsDiffer(const ClusterView& cluster) {
    const auto first = std::ranges::find_if(cluster.servers, &ServerView::member);
    return std::any_of(first, cluster.servers.end(), [first](const ServerView& server) {
        return server.member && voterListOf(server) != voterListOf(*first);
    });
}

}  // namespace zab
