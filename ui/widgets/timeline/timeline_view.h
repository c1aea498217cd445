// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of the timeline, and the hands on it. Its cursor is the moment of the stage: whichever is moved, the
// other follows.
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

    /// Up to date while the view is seen: behind a tab it costs nothing.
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
    /// Closer by that factor; what is at `x` stays there.
    void zoom(double factor, double x);
    void pan(double pixels);
    void showWhole();
    /// As TimelineOptions has them.
    void showAxis(AxisMeasure measure, double from, double span);
    /// As a click on it: the inspector explains it, and everything shows its moment.
    void choose(const HitTarget& thing);
    [[nodiscard]] bool showsReal() const { return m_showsReal; }

signals:
    /// The user has clicked a band, a mark or a packet.
    void eventChosen();
    void changed();
    /// For a screen reader.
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
    /// On a projector the window is the screen.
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
    bool m_behind = true;  ///< a batch has come since it was last seen
    std::optional<RunSpot>
        m_wanted;  ///< where the cursor was dragged while the engine was busy: only the newest counts
    Drag m_drag = Drag::None;
    QPointF m_pressedAt;
    HitTarget m_pressed;
};

}  // namespace zab
