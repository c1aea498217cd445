// SPDX-License-Identifier: GPL-3.0-or-later
// The widget that shows the views. It plays each step as motion, and turns clicks, drags and keys into signals.
#pragma once

#include "engine/runs/playback/movement.h"
#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/lab/view_kind.h"
#include "engine/simulator/trace/trace.h"
#include "engine/simulator/world/command.h"
#include "ui/drawing/scene/stage_options.h"
#include "ui/drawing/theme/theme.h"

#include <QWidget>

#include <functional>
#include <memory>
#include <vector>

class QMenu;

namespace zab {

class FramePainter;

class StageView : public QWidget {
    Q_OBJECT

public:
    explicit StageView(QWidget* parent = nullptr);
    ~StageView() override;

    /// Shows one point in the run. `differences` says how it differs from the compared branch.
    void setView(std::shared_ptr<const ClusterView> view, const Trace& trace = Trace(),
                 std::shared_ptr<const Differences> differences = {}, const Movement& movement = {});
    /// Forgets all that belongs to the shown run: its pictures, its motion, and the options that name its events.
    void endRun();
    std::shared_ptr<const ClusterView> view() const;
    /// One view, or two or four of the same moment.
    void setKinds(std::vector<ViewKind> kinds);
    const std::vector<ViewKind>& kinds() const;
    void setTheme(const Theme& theme);

    const StageOptions& options() const;
    template <class Field>
    void set(Field StageOptions::* field, std::type_identity_t<Field> value) {
        if (options().*field != value) changeOptions().*field = std::move(value);
    }
    /// The Tree view shows the threads and watches of the client that was opened last.
    void openClient(ClientId client);
    /// Off: every step is shown at once.
    void setAnimated(bool on);
    bool isAnimated() const;
    bool isMoving() const;
    /// The picture is still on its way to the step that the run has made. It ends with caughtUp().
    bool isBehind() const;
    /// Ends the motion of the last step.
    void settle();
    /// What the rest of the window has selected; emits nothing.
    void setSelection(const HitTarget& target);
    HitTarget selection() const;
    /// `answer` gets each click on a thing that has no command. If it returns true, the click does nothing else.
    void setAnswerTaker(std::function<bool(const HitTarget&)> answer);
    /// The next drag draws a partition line, wherever it starts, and a click moves a card to the other side.
    void setPartitionMode(bool on);
    bool partitionMode() const;
    /// Partition mode for the keyboard. A minority is picked at first.
    void pickSides();
    /// Nothing until the picked cards make two sides.
    std::optional<Partition> pickedSides() const;
    void splitPicked();

    /// Lays the picture out for an area of a screen with so many lines, and paints it to scale. With an empty size, the
    /// picture fills this widget again.
    void setProjection(QSize size, int screenHeight);
    bool isProjected() const;
    /// Returns the height of the screen or window that the picture is laid out for.
    int screenHeight() const;
    /// Maps the scene's coordinates to this widget's.
    QTransform sceneTransform() const;
    QPointF toScene(QPointF point) const { return sceneTransform().inverted().map(point); }
    /// Paints the present frame in the scene's coordinates. Each caller has its own `frames`, which caches one scale.
    void paintScene(QPainter& painter, FramePainter& frames) const;

    /// The picture after the motion, with the names and states of its things.
    const StageScene& scene() const;
    /// The menu that a right click or Enter on that thing opens; the caller owns it. nullptr if there is nothing to do.
    QMenu* menuFor(const HitTarget& target);

    QSize sizeHint() const override { return {1060, 690}; }
    QSize minimumSizeHint() const override { return {300, 32}; }

public slots:
    void resetLayout();

signals:
    /// paintScene() would now paint something else.
    void frameChanged();
    void caughtUp();
    /// The picture of this step has come to rest.
    void motionEnded(std::int64_t step);
    void screenHeightChanged();
    void commandRequested(const zab::Command& command);
    void inspectRequested(const zab::HitTarget& target);
    /// The user wants to see the part of a recipe that `target` belongs to.
    void recipeRequested(const zab::HitTarget& target);
    /// The mouse, the keyboard or a menu has chosen this thing; none for a click on the background.
    void targetClicked(const zab::HitTarget& target);
    /// A button that has no command for the engine.
    void buttonPressed(const zab::HitTarget& target);
    /// See StageOptions::picksSenders.
    void senderPicked(const zab::HitTarget& target);
    void targetDoubleClicked(const zab::HitTarget& target);
    void partitionModeChanged(bool on);
    void sidesPicked();
    void clientDropped(zab::ClientId client, zab::ServerId server);
    /// The pointer is over this thing now; none when it leaves.
    void pointedAt(const zab::HitTarget& target);
    /// The menu of a server, a client or the background is still empty, so what is added now comes first.
    void menuBegun(QMenu* menu, zab::ActorId of);
    /// The same for a znode or a part of a recipe, whose entries other features know.
    void partMenuBegun(QMenu* menu, const zab::HitTarget& target);
    /// The user wants to see the client that was just opened.
    void threadsRequested();
    void serversMoved();
    /// The user has dragged a server to another place. serversMoved() follows.
    void serverDropped();
    void openedClientsChanged();

protected:
    bool event(QEvent* e) override;
    void paintEvent(QPaintEvent* e) override;
    void resizeEvent(QResizeEvent* e) override;
    void mousePressEvent(QMouseEvent* e) override;
    void mouseMoveEvent(QMouseEvent* e) override;
    void mouseReleaseEvent(QMouseEvent* e) override;
    void mouseDoubleClickEvent(QMouseEvent* e) override;
    void wheelEvent(QWheelEvent* e) override;
    void leaveEvent(QEvent* e) override;
    void keyPressEvent(QKeyEvent* e) override;
    void focusInEvent(QFocusEvent* e) override;
    void focusOutEvent(QFocusEvent* e) override;
    void contextMenuEvent(QContextMenuEvent* e) override;
    void changeEvent(QEvent* e) override;
    bool focusNextPrevChild(bool next) override;

private:
    StageOptions& changeOptions();

    struct Private;
    std::unique_ptr<Private> d;
    friend struct StageViewAccess;  // the accessibility tree reads the same things
};

}  // namespace zab
