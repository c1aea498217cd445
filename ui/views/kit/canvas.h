// SPDX-License-Identifier: GPL-3.0-or-later
// What a view draws on. All lengths are in em, the height of ordinary text, so a view grows with its window and no
// text is ever too small: a view drops detail when it has too few em.
#pragma once

#include "ui/drawing/scene/shapes.h"

#include <initializer_list>

namespace zab {

/// The colors of one kind of thing.
struct Tone {
    QColor fill, edge, text;
    QColor stripes = {};
    bool isDashed = false;  ///< The outline is dashed, whichever Edge is used.
};

enum class TextSize : std::uint8_t {
    Small,
    Body,
    Large,
    Huge,
    Giant,
};

struct Type {
    TextSize size = TextSize::Body;
    FontRole font = FontRole::Body;  ///< Body, Strong, Mono or MonoStrong. A projector makes all text strong.
    Qt::Alignment align = Qt::AlignLeft;
    /// By default, text takes the color that goes with the current thing's last box, or the ordinary text color.
    QColor color = {};
};

enum class Edge : std::uint8_t {
    Thin,
    Normal,
    Bold,  ///< the focus of the step
    Dashed,
};

/// How the em follows the size of the view.
enum class Scaling : std::uint8_t {
    Screen,  ///< a large window shows more, and a phone keeps its text readable with fewer em
    Wide,    ///< the same, for a view that has no layout for a phone
    Slide,   ///< every size shows the same picture
};

QColor mixed(const QColor& from, const QColor& to, double share);

class Canvas {
public:
    static constexpr int kSmallestPixels = 14;
    /// Every view has to work in this many em. In a smaller area the em shrinks below the smallest text size.
    static constexpr QSizeF kSmallestArea{44, 19};
    /// On a phone it shrinks only to this size, and the view has to work in as few as kNarrowestWidth em.
    static constexpr int kPhonePixels = 12;
    static constexpr double kNarrowestWidth = 29;

    /// If `hasWords` is set, things get their accessible names, which take as long to build as the picture.
    /// StageOptions explains `lostWidth`. A `zoom` below 1 makes everything smaller, even the smallest text.
    Canvas(const Theme& theme, QSizeF pixels, bool hasWords, double lostWidth = 0, double zoom = 1,
           Scaling scaling = Scaling::Screen);

    /// 84 x 34 in a window of 1366x768, 115 x 52 at 2560x1440, and 31 x 29 on a phone.
    QSizeF size() const { return m_scene.size / m_em; }
    bool isNarrow() const { return size().width() < kSmallestArea.width(); }
    /// The width that the view has while no drawer is open.
    double fullWidth() const { return m_fullWidth / m_em; }
    QPointF toEm(QPointF pixels) const { return pixels / m_em; }
    bool hasWords() const { return m_hasWords; }

    const QColor& color(Ink ink) const { return m_theme.color(ink); }
    Tone plain() const;          ///< on the surface, with a gray edge
    Tone tinted(Ink ink) const;  ///< a light fill and an edge in that color
    Tone solid(Ink ink, Ink text) const;
    Tone crashed() const;  ///< gray and dashed
    Tone frozen() const;   ///< striped like ice
    bool isProjected() const { return m_theme.projector(); }
    bool isDark() const { return m_theme.isDark(); }

    /// Starts a thing, which is a ShapeGroup that receives all shapes drawn next. Things with the same `key` in two
    /// scenes move from one to the other, and a thing with a new key fades in. A thing with a target can be clicked
    /// inside `bounds`.
    void begin(const QString& key, const HitTarget& target = {}, const QRectF& bounds = {});
    /// All that was begun after the thing with that key is drawn on it, and moves with it.
    void endParent(const QString& key);
    /// See ShapeGroup::parent.
    void belongsTo(const QString& key);
    /// For screen readers and tooltips. Check hasWords() first if the words are costly.
    void describe(const QString& name, const QString& state = {});
    /// The step is about this thing: it gets a halo, and all others are dimmed. Edge::Bold implies this.
    void focus();
    /// Makes the current thing part of the background, which is never dimmed.
    void backdrop();
    /// The thing has not happened yet, so it is pale.
    void fade();
    /// A click on the thing carries out this command.
    void onClick(Command command);
    /// The thing comes from the start of this route when it appears, and goes to its end when it disappears.
    void travels(const QPolygonF& route);
    void travels(QPointF from, QPointF to) { travels(QPolygonF{from, to}); }
    /// See ShapeGroup::givesWay.
    void givesWay();
    /// Makes the current thing a cell of `queue`. In an animation, it never passes the cell that was drawn before it.
    void queuesIn(int queue);
    /// Makes the current thing respond to clicks near `path`.
    void follows(const QPolygonF& path);

    void box(const QRectF& rect, const Tone& tone, Edge edge = Edge::Normal, double radius = 0.55);
    void circle(QPointF center, double radius, const Tone& tone, Edge edge = Edge::Normal);
    void line(const QPolygonF& points, const QColor& color, Edge edge = Edge::Normal);
    void polygon(const QPolygonF& corners, const QColor& fill);
    void arrow(QPointF from, QPointF to, const QColor& color, Edge edge = Edge::Normal);
    void icon(QPointF center, double side, const char* name, const QColor& color);

    /// Writes the first wording that fits the width of `box`, on one line in its vertical middle, and returns its
    /// width. End the list with {} if the text may be left out; otherwise the tests fail when none fits.
    double text(const QRectF& box, std::initializer_list<QString> wordings, const Type& type = {});
    /// A path or a value, which can have any length, so it may be shortened. See shortenedToFit().
    double userText(const QRectF& box, const QString& text, const Type& type = {});
    /// Up to as many lines as `box` has room for, from its top. Returns their height.
    double paragraph(const QRectF& box, const QString& text, const Type& type = {});
    double heightOfParagraph(double width, const QString& text, const Type& type = {}) const;
    double widthOf(const QString& text, const Type& type = {}) const;

    /// The text that was written last, if any, is a heading that the glossary explains under this id. Files leave it
    /// unmarked.
    void explainAs(const char* term);

    /// Whether nothing has been drawn in `rect` so far.
    bool isBlank(const QRectF& rect) const;
    /// The same, but the large box that `rect` lies in, such as the frame of a side, does not count.
    bool isBlankInFrame(const QRectF& rect) const { return !blankPlaceInFrame(rect, rect.width()).isNull(); }
    /// Returns the rightmost such part of `line` that has this width, or a null rectangle if there is none.
    QRectF blankPlaceInFrame(const QRectF& line, double width) const;
    bool has(const HitTarget& target) const { return m_scene.find(target) != nullptr; }
    bool hasKey(const QString& key) const;
    /// Whether any text so far contains these words.
    bool hasLabel(const QString& words) const;
    /// It is empty if nothing has that target.
    QRectF boundsOf(const HitTarget& target) const;
    StageScene finish();

private:
    QRectF toPixels(const QRectF& rect) const { return {rect.topLeft() * m_em, rect.size() * m_em}; }
    int pixelsOf(TextSize size) const;
    Shape& add(ShapeKind kind, Edge edge);
    Shape& write(const QRectF& box, const QString& text, const Type& type);

    const Theme& m_theme;
    int m_smallest;
    double m_fullWidth, m_em;
    bool m_hasWords, m_isFile;
    StageScene m_scene;
    std::vector<ShapeGroup> m_terms;  ///< They are added last, so that a heading's own thing can go on.
};

}  // namespace zab
