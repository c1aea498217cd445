// SPDX-License-Identifier: GPL-3.0-or-later
// What the parts of StageView share: the picture, and what the mouse and the keyboard are doing.
#pragma once

#include "ui/drawing/paint/frame_painter.h"
#include "ui/features/plans/side_plan.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/step_motion.h"

#include <QLineF>
#include <QTimer>

namespace zab {

struct StageView::Private {
    explicit Private(StageView* view) : q(view) {}

    StageView* q;
    Theme theme = Theme::light();
    StageOptions options;
    std::vector<ViewKind> kinds{ViewKind::Overview};
    std::shared_ptr<const ClusterView> view;
    Trace trace;

    StageScene scene;
    /// All that is kept of earlier pictures, so that a motion can start from them. It is of one run.
    struct Stills {
        Keyframe pointOfScene;                        ///< It lags behind `view` until the scene is built again.
        StageOptions optionsOfScene, optionsAtStart;  ///< The second are those of the scene where the motion has begun.
        StepMotion motion;
        QSizeF sizeOfMotion;
        bool wereShown = false;
        bool isBehind = false;  ///< See StageView::isBehind().
    } stills;
    /// The values rank how much of the scene has been built, and each level includes those below it.
    enum class Built : std::uint8_t { No = 0, Picture = 1, Words = 2 } built = Built::No;
    FramePainter painter;
    bool isAnimated = true;
    bool timeFlows = false;  ///< See Movement::flows.
    AnimationTimer restWithoutMotion;
    double speedOfRest = 1;
    QTimer frame;
    std::optional<StageScene> movingScene;  ///< Both windows paint the same instant of a motion.
    QSize projectedSize;
    int projectedScreenHeight = 0;

    enum class Drag : std::uint8_t { None, Pressed, Server, Client, Line, Pan } drag = Drag::None;
    bool partitioning = false;  ///< the next drag draws a partition line
    SplitOff picked;            ///< the cards that have been clicked while partitioning
    HitTarget pressed;
    QPointF pressAt, grabOffset;
    QLineF cut;
    QPolygonF stroke;       ///< where the pointer has been since it was pressed
    int wheelTurn = 0;      ///< less than a notch
    bool keyboard = false;  ///< the selection was made with keys, so it has a frame and keeps the arrow keys

    /// Builds the scene only up to `wanted`, because the descriptions cost as much as the picture and are rarely read.
    void build(Built wanted);
    void changed();
    /// Asks for a new frame, here and in the class window.
    void redraw();
    QSize sceneSize() const { return projectedSize.isEmpty() ? q->size() : projectedSize; }
    const StageScene& shownScene();
    const StageScene& frameOfMotion();
    void forgetStills();
    void startMotion(const Movement& how);
    void advanceMotion();
    void catchUp();
    bool flows() const { return isAnimated && timeFlows; }
    void paintMargins(QPainter& painter) const;
    void paintFocus(QPainter& painter) const;

    const ServerView* server(ServerId id) const;
    const PacketView* packet(std::uint64_t sequence) const;
    /// Which of `kinds` is at that point, and where it is.
    std::size_t paneAt(QPointF point) const;
    QRectF paneOf(std::size_t pane) const;
    void hover(QPointF at);
    /// Whether a click on this kind of target goes to the window instead of selecting anything.
    static bool isButton(HitKind kind);
    void scrollSequence(EventId start);
    /// Does what a click on the thing does.
    void press(ShapeGroup thing);
    std::function<bool(const HitTarget&)> takesAnswer = [](const HitTarget&) { return false; };
    /// Selects the target for the whole window.
    void choose(const HitTarget& target);
    void panTree(QPointF pan);

    // Dragging a client, and choosing the sides of a partition (stage_gestures.cpp)
    /// The cards of the servers and clients in the view at that point.
    std::map<ActorId, QRectF> cards(QPointF point) const;
    ActorId cardAt(QPointF point) const;
    bool canDragClient() const;
    void dropClient(QPointF at);
    SplitOff sidesOfLine() const;
    void finishLine();
    void switchSide(ActorId actor);
    void paintDraggedClient(QPainter& painter) const;
    void paintSides(QPainter& painter) const;

    /// What Tab walks through.
    std::vector<const ShapeGroup*> stops() const;
    void putFrameOn(const ShapeGroup& group);
    bool moveFocus(bool next);
    void moveFocus(QPointF direction);
    bool escape();

    void fillServerMenu(QMenu* menu, const ServerView& server);
    void fillFilesMenu(QMenu* menu, const ServerView& server);
    void fillZooCfgMenu(QMenu* menu, const ServerView& server);
    void fillLinkMenu(QMenu* menu, const LinkView& link);
    void fillPacketMenu(QMenu* menu, const PacketView& packet);
    void fillClientMenu(QMenu* menu, ClientId client);
    void fillStageMenu(QMenu* menu);
    QAction* add(QMenu* menu, const char* icon, const QString& text, const Command& command);
    /// Adds a checkable entry that sends `command`.
    QAction* addTick(QMenu* menu, const QString& text, const Command& command, bool ticked);
    void addInspect(QMenu* menu, const HitTarget& target);

    // The entries for all links of one server (server_link_menu.cpp)
    void addIsolation(QMenu* menu, ServerId server);
    void addLatencies(QMenu* menu, ServerId server);
};

/// Lets the accessibility tree read the picture.
struct StageViewAccess {
    static StageView::Private& of(StageView& view) { return *view.d; }
};

/// Once per program: makes StageView readable for screen readers.
void installStageAccess();
/// Tells screen readers that the object with the keyboard's frame has changed.
void tellStageFocus(StageView& view, const HitTarget& target);

}  // namespace zab
