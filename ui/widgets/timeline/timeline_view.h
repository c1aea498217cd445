// SPDX-License-Identifier: GPL-3.0-or-later
// This widget draws the timeline and handles its input. Its cursor and the cluster view always show the same point in
// the run.
#pragma once

#include "ui/drawing/paint/stage_painter.h"
#include "ui/views/timeline/timeline_scene.h"
#include "ui/widgets/shell/workbench.h"

#include <QWidget>

namespace zab {

class TimelineView : public QWidget {
    Q_OBJECT

public:
    explicit TimelineView(const Workbench& bench, QWidget* parent = nullptr);

    /// The timeline is updated only while the view is visible, so that a hidden tab costs nothing.
    const Timeline& line() const { return m_line; }
    const TimelineOptions& options() const { return m_options; }
    TimelineFrame frame() const;
    /// Valid until something changes; with `words` its things have names.
    const StageScene& scene(bool words = true) const;
    double xOf(RunSpot spot) const { return frame().xOf(placeOf(spot)); }
    /// How long the run is, or the chosen range.
    QString summary() const;
    HitTarget selected() const;

    /// The same stretch of the run stays in the picture.
    void setMeasure(AxisMeasure measure);
    void setShown(TrafficKind kind, bool shown);
    void setFirstLane(int lane);
    /// Zooms in by `factor`, and keeps the point at `x` in place.
    void zoom(double factor, double x);
    void pan(double pixels);
    void showWhole();
    /// Sets the axis. The arguments mean the same as the fields of TimelineOptions.
    void showAxis(AxisMeasure measure, double from, double span);
    /// Acts like a click on `thing`: selects it, and moves the run to its event.
    void choose(const HitTarget& thing);
    [[nodiscard]] bool showsReal() const { return m_showsReal; }

signals:
    /// The user has clicked a band, a mark or a packet.
    void eventChosen();
    void changed();
    /// Carries text for a screen reader to announce.
    void said(const QString& sentence);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    /// Click: on a thing, and the pointer has not moved yet.
    enum class Drag : std::uint8_t { None, Click, Cursor, Range, Picture, Overview };

    // timeline_view.cpp
    /// Scales the theme to the window's height, because the window fills the screen on a projector.
    Theme theme() const;
    void onBatch();
    void catchUp();
    void refresh();
    void lookAt(double from, double span);
    void showStretch(RunSpot a, RunSpot b);
    void reveal(RunSpot spot);
    void seek(RunSpot spot);
    double placeOf(RunSpot spot) const { return m_line.placeOf(spot, m_options.measure); }
    static Selection selectionOf(const HitTarget& thing);

    // timeline_input.cpp
    void makeActions();
    void nameActions();
    QAction* actionFor(const QKeyEvent& key) const;
    RunSpot spotAt(double x) const;
    double overviewPlaceAt(double x) const;
    HitTarget thingAt(QPointF point) const;
    void dragTo(QPointF point);
    void walk(bool forward);
    void setRangeEnd(bool first);
    void showTip(const QPoint& point);

    Workbench m_bench;
    Timeline m_line;
    TimelineOptions m_options;
    mutable std::optional<StageScene> m_scene;
    mutable bool m_hasWords = false;
    StagePainter m_painter;
    int m_branch = 0;
    bool m_showsReal = false, m_isNewRun = true;
    bool m_behind = true;  ///< A batch has arrived since the timeline was last updated.
    std::optional<RunSpot>
        m_wanted;  ///< where the cursor was dragged while the engine was busy: only the newest counts
    Drag m_drag = Drag::None;
    QPointF m_pressedAt;
    HitTarget m_pressed;
};

}  // namespace zab
