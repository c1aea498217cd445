// SPDX-License-Identifier: GPL-3.0-or-later
// What the files that draw the timeline share.
#pragma once

#include "ui/drawing/scene/shape_builder.h"
#include "ui/views/timeline/timeline_scene.h"

#include <QCoreApplication>
#include <QLineF>

#include <functional>

namespace zab {

// Signs that the legend shows too. A tick and a mark set the bounds of their group.
Shape& addArrowHead(ShapeGroup& g, const ShapeBuilder& b, const QLineF& way, double length, const QColor& color);
void addLossCross(ShapeGroup& g, const ShapeBuilder& b, QPointF at, double width);
void addLaneTick(ShapeGroup& g, const ShapeBuilder& b, QPointF at, TrafficKind kind);
void addLaneMark(ShapeGroup& g, const ShapeBuilder& b, const QRectF& box, const QString& icon);

class TimelinePen {
    Q_DECLARE_TR_FUNCTIONS(zab::TimelinePen)

public:
    TimelinePen(const Timeline& line, const TimelineOptions& options, const Theme& theme);
    StageScene draw();

    static QString eventsText(EventId count);
    static QString lengthText(SimTime length);

private:
    /// The strokes that begin between two events.
    struct Column {
        std::array<std::size_t, kTrafficKinds> first{}, end{};
        std::size_t packets = 0, most = 0;  ///< The number of packets, and their most frequent kind.
        EventId events = 0;                 ///< The number of events of all kinds.
        bool dense = false;                 ///< The column is drawn as part of a filled area instead of as lines.
    };
    struct Silence {
        QRectF area;
        SimTime length;
    };

    // timeline_scene.cpp
    void drawRuler();
    void drawFlags();
    void drawBookmarks();
    void drawCursor();
    void drawCursorTime();
    void drawRange();
    void drawOverview();
    void drawOverviewMarks(const OverviewScale& scale);
    /// Draws a colored label in `row`, starting at `x`. Draws nothing and returns false if another label is in the way.
    bool tag(ShapeGroup& g, const QRectF& row, double x, const QString& text, Ink fill, Ink ink);
    bool claim(const QRectF& box);
    /// Draws a label in the middle of `area`, over whatever is there, if it fits.
    void note(const QRectF& area, const QString& text);
    void hatch(const QRectF& area, const QString& text);

    // timeline_lanes.cpp
    void drawLane(int lane);
    void drawBand(int lane, const LaneBand& band, double left, double right);
    void findSilences();
    void drawSilences();
    void drawTraffic();
    /// Marks the columns with more than `few` packets as dense, and also narrow gaps between them, because stripes
    /// flicker and cost twice as much as a filled area.
    static void findDense(std::vector<Column>& columns, std::size_t few);
    void drawSurface(const std::vector<Column>& columns);
    QRectF surfaceOf(LaneReach reach, double left, double right) const;
    static QString packetsText(std::size_t count);
    void drawTicks(const std::vector<Column>& columns);
    void drawStroke(const Stroke& stroke, bool head, bool lit);
    void drawMarks();
    void drawLit(EventId event);
    /// Divides the strokes into `count` columns. `edge` gives the place where each column begins.
    std::vector<Column> columnsOf(int count, const std::function<double(int)>& edge) const;

    ShapeGroup& group() { return m_scene.things.emplace_back(); }
    ShapeGroup& thing(HitKind kind, const Event& e);
    void write(ShapeGroup& g, const QRectF& box, const QString& text, Ink ink, Ink on,
               FontRole role = FontRole::SmallStrong) const;
    double widthOf(const QString& text) const;
    double xOf(RunSpot spot) const { return m_frame.xOf(m_line.placeOf(spot, m_options.measure)); }
    double xOf(const Event& e) const { return xOf(RunSpot::after(e)); }
    double inLanes(double x) const { return std::clamp(x, m_frame.lanes.left(), m_frame.lanes.right()); }
    QColor faint(Ink ink, int alpha) const;
    /// Returns the marks in the visible range.
    std::span<const Timeline::Mark> marks() const;

    const Timeline& m_line;
    const TimelineOptions& m_options;
    TimelineFrame m_frame;
    ShapeBuilder m_b;
    RunSpot m_horizon;            ///< Nothing after this moment is drawn.
    RunSpot m_from, m_to;         ///< at the edges of the picture
    std::vector<QRectF> m_taken;  ///< The areas that labels already occupy.
    std::vector<Silence> m_silences;
    ShapeGroup m_bandWords;  ///< The labels of the bands, which are drawn over the lines.
    StageScene m_scene;
};

}  // namespace zab
