// SPDX-License-Identifier: GPL-3.0-or-later
// One axis of time with a track for each of two branches. Its cursor moves both.
#pragma once

#include "ui/drawing/paint/stage_painter.h"
#include "ui/views/comparison/comparison_scene.h"
#include "ui/widgets/shell/workbench.h"

#include <QWidget>

#include <memory>
#include <span>

namespace zab {

struct Script;

class ComparisonAxis : public QWidget {
    Q_OBJECT

public:
    explicit ComparisonAxis(const Workbench& bench);

    /// Takes in what the feeds have now.
    void refresh();
    const ComparisonScale& scale() const { return m_scale; }
    const std::vector<ShapeGroup>& scene() const { return m_scene; }
    QSize sizeHint() const override;

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void draw();
    /// A drag must not pile up requests: only the newest waits.
    void seek(SimTime time);
    const ShapeGroup* groupAt(QPointF at) const;
    std::span<const Event> marksOf(const ShapeGroup* group) const;

    Workbench m_bench;
    std::array<BranchTrack, 2> m_whole;
    ComparisonTracks m_tracks;  ///< what is shown of them
    std::array<std::pair<int, std::shared_ptr<const Script>>, 2>
        m_whose;  ///< the branches that the tracks were read from
    ComparisonScale m_scale;
    std::vector<ShapeGroup> m_scene;
    StagePainter m_painter;
    std::optional<SimTime> m_wanted;
    bool m_dragged = false;  ///< The scale is frozen during a drag.
};

}  // namespace zab
