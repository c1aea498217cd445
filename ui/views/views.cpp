// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/views.h"

#include "ui/models/narration.h"
#include "ui/scene/stage_scene.h"
#include "ui/views/election/election_view.h"
#include "ui/views/kit/alerts.h"
#include "ui/views/kit/marks.h"
#include "ui/views/writes/writes_view.h"

namespace zab {
namespace {

using DrawView = void (*)(Canvas&, const ViewInput&, const QRectF&);

DrawView drawerOf(ViewKind kind) {
    switch (kind) {
        case ViewKind::Overview: return nullptr;

        case ViewKind::Election: return drawElection;

        case ViewKind::Writes: return drawWrites;

        case ViewKind::Logs: return nullptr;

        case ViewKind::Tree: return nullptr;

        case ViewKind::Locks: return nullptr;

        case ViewKind::Cap: return nullptr;
    }
    return nullptr;
}

StageScene oldStage(const ClusterView& cluster, const StageOptions& options, Theme theme, QSizeF size) {
    const StageLayout layout = layoutFitting(cluster, theme, size, options, qRound(size.height() * 1.3));
    StageScene scene = buildStill(cluster, layout, theme, cluster.now, options);
    for (auto* layer : {&scene.packets, &scene.bubbles})
        std::ranges::move(std::exchange(*layer, {}), std::back_inserter(scene.still));
    return scene;
}

}  // namespace

StageScene buildView(ViewKind kind, const ClusterView& cluster, const Trace& trace, const StageOptions& options,
                     const Theme& theme, QSizeF size) {
    if (!drawerOf(kind)) return oldStage(cluster, options, theme, size);
    const MyIdsScope names(cluster.myIds);
    const ViewInput in{cluster, trace, options, focusOf(trace, stepSizeOf(kind))};
    Canvas canvas(theme, size, options.words);
    const QRectF area = QRectF({}, canvas.size()).adjusted(1, 0.6, -1, -0.8);
    if (!cluster.servers.empty()) drawerOf(kind)(canvas, in, drawAlerts(canvas, in, area));
    StageScene scene = canvas.finish();
    addMarks(scene, in, theme);
    return scene;
}

}  // namespace zab
