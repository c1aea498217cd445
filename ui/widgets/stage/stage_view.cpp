// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/stage/stage_view.h"

#include "ui/bridge/safety_net.h"
#include "ui/views/views.h"
#include "ui/widgets/stage/stage_private.h"

#include <QEvent>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>

#include <cmath>
#include <utility>

namespace zab {
namespace {

/// One of the two goes on from the other, so an event has the same id in both.
bool haveSamePast(const Trace& one, const Trace& other) {
    const EventId last = std::min(one.size(), other.size()) - 1;
    return !one.has(last) || !other.has(last) || one.at(last) == other.at(last);
}

/// Whatever is not listed here belongs to a run.
StageOptions optionsForNextRun(const StageOptions& old) {
    StageOptions kept;
    kept.hidePings = old.hidePings;
    kept.powerButtons = old.powerButtons;
    kept.isQuiet = old.isQuiet;
    kept.stepByVote = old.stepByVote;
    kept.lostWidth = old.lostWidth;
    kept.moved = old.moved;
    kept.opened = old.opened;
    kept.cleared = old.cleared;
    kept.treeServer = old.treeServer;
    kept.treePan = old.treePan;
    kept.treeZoom = old.treeZoom;
    kept.toggled = old.toggled;
    return kept;
}

}  // namespace

StageView::StageView(QWidget* parent) : QWidget(parent), d(std::make_unique<Private>(this)) {
    installStageAccess();  // first, because a name makes Qt ask what this widget is, and Qt keeps the answer
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setAttribute(Qt::WA_OpaquePaintEvent);
    setAccessibleName(tr("View"));
    d->options.powerButtons = true;
    d->frame.setTimerType(Qt::PreciseTimer);
    d->frame.setInterval(16);
    connect(&d->frame, &QTimer::timeout, this, [this] { d->advanceMotion(); });
}

StageView::~StageView() = default;

void StageView::setView(std::shared_ptr<const ClusterView> view, const Trace& trace,
                        std::shared_ptr<const Differences> differences, const Movement& movement) {
    if (!view) return;
    const std::shared_ptr<const ClusterView> before = std::exchange(d->view, std::move(view));
    d->trace = trace;
    // An action in the past replaces what followed it, although the run goes on.
    if (!haveSamePast(d->stills.pointOfScene.trace, trace)) d->forgetStills();
    d->options.differences = std::move(differences);
    const bool hasStopped = std::exchange(d->timeFlows, movement.flows) && !movement.flows;
    const bool hasStepped = !before || before->step != d->view->step;
    if (hasStepped) d->options.sequenceStart.reset();
    const std::shared_ptr<const ClusterView> seen = d->stills.pointOfScene.view;
    if (hasStepped || hasStopped) d->startMotion(movement);
    // The words of a step that was never drawn come on with the next, so no motion may set out from before that step.
    const bool skipsStep = hasStepped && movement.isStep && before && seen && seen->step != before->step;
    if (skipsStep) d->stills.motion.stop();
    if (skipsStep || movement.flows) d->stills.isBehind = false;
    d->changed();
}

void StageView::endRun() {
    d->options = optionsForNextRun(d->options);
    d->keyboard = false;
    d->pressed = {};
    d->drag = Private::Drag::None;
    d->view.reset();
    d->trace = Trace();
    d->forgetStills();
}

void StageView::Private::forgetStills() {
    stills = Stills();
    scene = {};
    changed();
}

std::shared_ptr<const ClusterView> StageView::view() const { return d->view; }

void StageView::setKinds(std::vector<ViewKind> kinds) {
    if (d->kinds == kinds) return;
    d->kinds = std::move(kinds);
    // Those who wait for a step that this motion replaces must still hear caughtUp(), which the next frame emits.
    const bool wasBehind = d->stills.isBehind;
    d->startMotion({});
    d->stills.isBehind = d->stills.isBehind || wasBehind;
    d->stills.motion.changeView();
    d->changed();
}

const std::vector<ViewKind>& StageView::kinds() const { return d->kinds; }

void StageView::setTheme(const Theme& theme) {
    d->theme = theme;
    d->painter.clear();
    d->stills.motion.stop();
    d->changed();
}

const StageOptions& StageView::options() const { return d->options; }

StageOptions& StageView::changeOptions() {
    d->changed();
    return d->options;
}

void StageView::openClient(ClientId client) {
    std::erase(changeOptions().opened, client);
    d->options.opened.push_back(client);
    emit openedClientsChanged();
}

void StageView::setAnimated(bool on) {
    d->isAnimated = on;
    if (!on) settle();
}

bool StageView::isAnimated() const { return d->isAnimated; }

bool StageView::isMoving() const { return d->stills.motion.isRunning(); }

bool StageView::isBehind() const { return d->stills.isBehind; }

void StageView::settle() {
    d->stills.motion.stop();
    d->redraw();
    d->catchUp();
}

void StageView::setSelection(const HitTarget& target) {
    d->keyboard = d->keyboard && d->options.selected == target;
    set(&StageOptions::selected, target);
}

HitTarget StageView::selection() const { return d->options.selected; }

void StageView::setPartitionMode(bool on) {
    if (d->partitioning == on) return;
    d->partitioning = on;
    d->picked.clear();
    d->pressAt = {};
    if (!on && std::exchange(d->keyboard, false)) d->choose({});  // the arrow keys step again
    if (!on && d->drag == Private::Drag::Line) d->drag = Private::Drag::None;
    setCursor(on ? Qt::CrossCursor : Qt::ArrowCursor);
    d->redraw();
    emit partitionModeChanged(on);
}

bool StageView::partitionMode() const { return d->partitioning; }

void StageView::resetLayout() {
    set(&StageOptions::moved, {});
    set(&StageOptions::treePan, {});
    set(&StageOptions::treeZoom, 0);
    emit serversMoved();
}

const StageScene& StageView::scene() const {
    d->build(Private::Built::Words);
    return d->scene;
}

// --- The picture -----------------------------------------------------------------------------------------------------

void StageView::Private::changed() {
    built = Built::No;
    stills.motion.retarget();
    redraw();
}

void StageView::Private::redraw() {
    movingScene.reset();
    q->update();
    emit q->frameChanged();
}

void StageView::Private::build(Built wanted) {
    if (built >= wanted || !view) return;
    options.words = wanted == Built::Words;
    if (!SafetyNet::run([this] { scene = buildSplit(kinds, *view, trace, options, theme, sceneSize()); }))
        scene = {sceneSize(), 1, {}};
    stills.pointOfScene = {view, trace};
    stills.optionsOfScene = options;
    built = wanted;
}

void StageView::setProjection(QSize size, int screenHeight) {
    const bool isOtherScreen = std::exchange(d->projectedScreenHeight, screenHeight) != screenHeight;
    if (std::exchange(d->projectedSize, size) == size && !isOtherScreen) return;
    d->changed();
    if (isOtherScreen) emit screenHeightChanged();
}

bool StageView::isProjected() const { return !d->projectedSize.isEmpty(); }

int StageView::screenHeight() const { return isProjected() ? d->projectedScreenHeight : window()->height(); }

QTransform StageView::sceneTransform() const {
    if (!isProjected() || size().isEmpty()) return {};
    const QSizeF shown = QSizeF(d->projectedSize).scaled(size(), Qt::KeepAspectRatio);
    const double scale = shown.width() / d->projectedSize.width();
    return {scale, 0, 0, scale, std::floor((width() - shown.width()) / 2), std::floor((height() - shown.height()) / 2)};
}

void StageView::paintScene(QPainter& painter, FramePainter& frames) const {
    const QColor& ground = d->theme.color(Ink::Surface);
    if (d->view) frames.paint(painter, d->shownScene(), ground);
    else painter.fillRect(QRect({}, d->sceneSize()), ground);
    painter.setRenderHint(QPainter::Antialiasing);
    d->paintSides(painter);
    d->paintDraggedClient(painter);
    d->paintFocus(painter);
}

// A line marks the edge of what the class sees. The margins reach under the picture, whose edge may split a pixel.
void StageView::Private::paintMargins(QPainter& p) const {
    const QRect picture = q->sceneTransform().mapRect(QRect({}, sceneSize()));
    for (const QRect& margin : QRegion(q->rect()) - picture.adjusted(0, 0, -1, -1))
        p.fillRect(margin, theme.color(Ink::Surface));
    p.setPen(QPen(theme.color(Ink::Border), 1, Qt::DashLine));
    p.drawRect(picture.adjusted(-2, -2, 1, 1));
}

void StageView::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    if (isProjected()) d->paintMargins(painter);
    painter.setTransform(sceneTransform());
    paintScene(painter, d->painter);
}

void StageView::Private::paintFocus(QPainter& p) const {
    if (!keyboard || !q->hasFocus()) return;
    const ShapeGroup* group = scene.find(options.selected);
    if (!group) return;
    QRectF frame = group->bounds.adjusted(-6, -6, 6, 6);
    if (!group->path.isEmpty()) {
        frame = QRectF(0, 0, 26, 26);
        frame.moveCenter(group->middle());
    }
    p.setBrush(Qt::NoBrush);
    p.setPen(QPen(theme.color(Ink::Accent), 2.5, Qt::DashLine));
    p.drawRoundedRect(frame, 9, 9);
}

void StageView::resizeEvent(QResizeEvent* e) {
    if (!isProjected()) d->changed();
    QWidget::resizeEvent(e);
}

void StageView::changeEvent(QEvent* e) {
    if (e->type() == QEvent::LanguageChange || e->type() == QEvent::FontChange) {
        setAccessibleName(tr("View"));
        d->painter.clear();
        d->changed();
    }
    QWidget::changeEvent(e);
}

bool StageView::event(QEvent* e) {
    if (e->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(e);
        const ShapeGroup* group = scene().at(toScene(help->pos()));
        if (!group || group->name.isEmpty()) {
            QToolTip::hideText();
            return true;
        }
        const QString text =
            group->tip.isEmpty() ? (group->name + QLatin1Char('\n') + group->state).trimmed() : group->tip;
        QToolTip::showText(help->globalPos(), text, this,
                           group->path.isEmpty() ? sceneTransform().mapRect(group->bounds).toAlignedRect() : QRect());
        return true;
    }
    if (e->type() == QEvent::ShortcutOverride && d->keyboard) {
        // While the frame is on an object, arrows and Enter belong to it and not to the run.
        const int k = static_cast<QKeyEvent*>(e)->key();
        if (k == Qt::Key_Left || k == Qt::Key_Right || k == Qt::Key_Up || k == Qt::Key_Down || k == Qt::Key_Return ||
            k == Qt::Key_Enter || k == Qt::Key_Escape || (k == Qt::Key_Space && d->partitioning)) {
            e->accept();
            return true;
        }
    }
    return QWidget::event(e);
}

}  // namespace zab
