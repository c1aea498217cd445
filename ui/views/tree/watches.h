// SPDX-License-Identifier: GPL-3.0-or-later
// The watches on a znode: one band for each kind, a legend that says which write fires which kind, and their tables.
#pragma once

#include "ui/views/kit/parts.h"

#include <map>
#include <set>

namespace zab {

inline constexpr double kWatchBandHeight = 1.55, kWatchLegendPitch = 1.6;

struct Watchers {
    std::vector<std::pair<ClientId, ServerId>> first;  ///< by id, each with the server that has its watch
    int count = 0;
};
using WatchesOnZnode = std::map<WatchBand, Watchers>;

/// By path: the clients whose watch has fired lately, and who have not set it again.
using SpentWatches = std::map<std::string, Watchers>;
SpentWatches spentWatchesOf(const ViewInput& in);

/// Collects the watches from all running servers, because a watch exists only on the server that its client uses.
WatchesOnZnode watchesOn(const ClusterView& cluster, const SpentWatches& spent, const std::string& path);

/// "data watch"
QString watchBandName(WatchBand band);
const char* watchBandIcon(WatchBand band);
/// A line for each band, such as "data watch: C2 on S2".
QStringList watchLines(const WatchesOnZnode& watches, const MyIds& ids);

/// The bands fill `box`.
void drawWatchBands(Canvas& canvas, const std::string& path, const WatchesOnZnode& watches, const QRectF& box,
                    const ViewInput& in, ServerId shown);
void drawWatchLegend(Canvas& canvas, const std::set<WatchBand>& bands, const QRectF& room);

/// The tables of a client's watches: its server's and its own. Their height is 0 if it has never asked for a watch.
double watchTablesHeightOf(const ViewInput& in, const ClientView& client, double width);
void drawWatchTables(Canvas& canvas, const ViewInput& in, const ClientView& client, const QRectF& room);

}  // namespace zab
