// SPDX-License-Identifier: GPL-3.0-or-later
// Neutral shapes: what the stage shows, as plain values. Built by pure functions, painted by one page, tested without a screen.
#pragma once

#include "engine/core/base/types.h"
#include "ui/drawing/theme/theme.h"

#include <QColor>
#include <QLineF>
#include <QPointF>
#include <QPolygonF>
#include <QRectF>
#include <QString>

#include <memory>
#include <string>
#include <vector>

namespace zab {

struct Command;

enum class ShapeKind { Rect, Ellipse, Polyline, Label, Icon };

/// One thing to paint. All lengths in device-independent pixels of the stage; alpha stands in the colours.
struct Shape {
    ShapeKind kind = ShapeKind::Rect;
    QRectF rect;                   ///< Rect, Ellipse, Icon: extent; Label: the box the text must stay in
    double radius = 0;             ///< Rect: corner
    QPolygonF points;              ///< Polyline
    bool closed = false;           ///< Polyline: filled and closed
    QColor fill, stroke;           ///< invalid = none
    double strokeWidth = 1;
    QVector<qreal> dash;           ///< in stroke widths; empty = solid
    QColor hatch;                  ///< Rect: diagonal lines of this colour over the fill; invalid = none
    double hatchStep = 7;
    QString text;                  ///< Label: already elided; Icon: the icon's name
    FontRole font = FontRole::Body;
    double fontPixels = 13;
    Qt::Alignment align = Qt::AlignLeft | Qt::AlignVCenter;
    QColor color;                  ///< Label and Icon
    QColor on;                     ///< Label: what it stands on (for the contrast test)
    bool elided = false;           ///< Label: letters are missing
    bool important = false;        ///< Label: id or state, which must never be elided

    bool operator==(const Shape&) const = default;
    /// All that it paints, with its pen.
    QRectF extent() const;
};

enum class HitKind {
    None, Stage, Server, Link, Packet, LogCell, HeardLamp, Tally, AckLamp, Proposal, Client, Decision,
    ClientPile,   ///< clients for which there is no room: "+15"
    Eureka, ///< the Eureka server beside a ZooKeeper server
    Snapshot,   ///< in a server's log
    Badge,   ///< the standing condition; `client`: whom it is about, if it is about one; `sequence` 1: about its last reply
    Lookups,   ///< a part of a registry's bar; `sequence` is a packed LookupShare
    Property, Variant,   ///< a violated property; a rule that is switched off, or a defect
    Value,   ///< what a server holds at a znode
    Watch,   ///< the band of a client's watch on a znode
    Answer,  ///< what a client was told
    ElectionStage,  ///< goes to the stage whose number is `sequence`
    StepBy,  ///< Next steps by exchange (`sequence` 0) or by vote (1)
    Power,   ///< the power button of a server or a client
    Menu,   ///< a click opens the menu that its `path` names
    AllPower,   ///< the power button of all servers
    Moment,  ///< goes to the step of `event`
    Scroll,  ///< lets the Sequence view begin at `event`; `sequence` is 1 for a later one
    Chart,   ///< goes to the time under the pointer
    Outage,  ///< goes to the time `sequence`, in microseconds, and explains why nothing commits
    Scissors,   ///< cut or heal a link
    Toggle,  ///< folds or unfolds something: a click toggles its `path` in StageOptions::toggled
    ViewLink,   ///< opens the view that its `path` names
    Term,    ///< a heading that the glossary explains; `path` is the term's id
    Button,  ///< any other thing that acts when it is clicked
    // An opened client
    ClientThread, ClientCall, ClientEvent, ClientCallback, WatchStep,
    // A recipe
    RecipePart, RecipeZnode, RecipeArrow, RecipeResource, RecipeTitle
};

/// What one would click. Unused fields stay zero; comparable, so it also names a selection.
struct HitTarget {
    HitKind kind = HitKind::None;
    ServerId server{};             ///< Server and everything in its card; Link: the smaller id
    ServerId other{};              ///< Link: the larger id; HeardLamp, AckLamp: whose
    std::uint64_t sequence = 0;    ///< Packet; ClientCall: xid; ClientThread: 1 sends, 2 calls back; WatchStep: 1, 2 or 3
    Zxid zxid{};                   ///< LogCell, Proposal, AckLamp
    ClientId client{};
    EventId event = kNoEvent;      ///< Decision; Packet: its PacketSent event; Proposal: the last decision about it; WatchStep: what happened
    std::string path{};            ///< WatchStep: kind and path of the watch; Property, Variant: its name; Value, Watch: the znode
    bool operator==(const HitTarget&) const = default;
    explicit operator bool() const { return kind != HitKind::None; }
};

/// Shapes that are one thing to a person: one click target with a name and a state.
struct ShapeGroup {
    HitTarget target;
    QRectF bounds;                 ///< where it can be clicked
    QPolygonF path;                ///< links: clicked near this line instead
    QString name;                  ///< for screen readers: "Server S3"
    QString state;                 ///< "LEADING, zxid 2.8, 7 sessions"
    QString tip;                   ///< tooltip; empty = name and state
    std::vector<Shape> shapes;
    QString key = {};              ///< the same thing in another scene has the same key; see Motion
    QString parent = {};           ///< the key of the thing that it is drawn on, and moves with
    QPolygonF route = {};          ///< of a message: its lane, from the sender to the receiver
    int queue = 0;                 ///< neighbors with the same number are cells of one queue, the first out first
    bool isBackdrop = false;       ///< no step dims it
    bool givesWay = false;         ///< It is a remark on a lane, and hides while a message passes.
    bool isFocus = false;          ///< the step is about it
    double opacity = 1;            ///< less only while it fades
    std::shared_ptr<const Command> command = {};   ///< what a click carries out

    QRectF extent() const;
    QPointF middle() const;
    void translate(QPointF by);
};

/// The picture of one moment, from back to front.
struct StageScene {
    QSizeF size;
    double scale = 1;                  ///< its em, in 16 pixels
    std::vector<ShapeGroup> things;

    /// The topmost thing at that place; nullptr = empty stage.
    const ShapeGroup* at(QPointF p) const;
    const ShapeGroup* find(const HitTarget& target) const;
};

}  // namespace zab
