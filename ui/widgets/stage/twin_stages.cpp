// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/stage/twin_stages.h"

#include "ui/bridge/trace_feed.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/shell/actions.h"
#include "ui/widgets/stage/stage_controller.h"
#include "ui/widgets/stage/stage_frame.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/words/comparison/comparison_words.h"

#include <QAction>
#include <QMouseEvent>

namespace zab {

TwinStages::TwinStages(const Workbench& bench, Actions& actions)
    : m_bench(bench),
      m_actions(actions),
      m_shown(new StageFrame(bench.feed, actions, true)),
      m_beside(new StageFrame(bench.feed.beside(), actions, false)),
      m_row(new QHBoxLayout(this)) {
    m_row->setContentsMargins({});
    m_row->setSpacing(8);
    m_row->addWidget(m_shown, 1);
    m_row->addWidget(m_beside, 1);
    StageView& other = m_beside->stage();
    m_besideController =
        new StageController({bench.client, bench.feed.beside(), m_besideLens, bench.appearance}, other, &other);
    m_controller = new StageController(bench, stage(), this);
    m_controller->pairWith(*m_besideController);
    setFocusProxy(&stage());
    other.setFocusPolicy(Qt::NoFocus);
    other.installEventFilter(this);
    m_beside->installEventFilter(this);
    connect(&bench.feed, &TraceFeed::batchArrived, this, &TwinStages::refresh);
    for (const StageFrame* frame : {m_shown, m_beside})
        connect(&frame->stage(), &StageView::caughtUp, this, &TwinStages::refresh);
    connect(&bench.appearance, &Appearance::themeChanged, this, &TwinStages::measureAnew);
    connect(&bench.appearance, &Appearance::languageChanged, this, &TwinStages::measureAnew);
    for (StageController* controller : {m_controller, m_besideController})
        connect(&bench.appearance, &Appearance::languageChanged, controller, &StageController::retranslate);
    refresh();
}

TwinStages::~TwinStages() { delete m_beside; }  // The second frame must be destroyed before its lens.

StageView& TwinStages::stage() const { return m_shown->stage(); }

void TwinStages::setPingsVisible(bool visible) const {
    for (const StageFrame* frame : {m_shown, m_beside}) frame->stage().set(&StageOptions::hidePings, !visible);
}

void TwinStages::setLostWidth(int pixels) const {
    const double each = m_beside->isHidden() ? pixels : pixels / 2.0;
    for (const StageFrame* frame : {m_shown, m_beside}) frame->stage().set(&StageOptions::lostWidth, each);
}

void TwinStages::setKinds(const std::vector<ViewKind>& kinds) const {
    for (const StageFrame* frame : {m_shown, m_beside}) frame->stage().setKinds(kinds);
}

void TwinStages::setAnimated(bool on) const {
    for (const StageFrame* frame : {m_shown, m_beside}) frame->stage().setAnimated(on);
}

void TwinStages::measureAnew() {
    m_measured = {};
    refresh();
}

void TwinStages::refresh() {
    const Theme& theme = m_bench.appearance.theme();
    const bool compares = m_bench.feed.progress().comparison.has_value();
    const auto lessonOf = [](const TraceFeed& feed) {
        return feed.progress().branch.tells ? feed.progress().branch.script : nullptr;
    };
    const std::array lessons{lessonOf(m_bench.feed), lessonOf(m_bench.feed.beside())};
    if (compares && (std::exchange(m_measured, lessons) != lessons || (!lessons[0] && !lessons[1]))) {
        const int half = (width() - m_row->spacing()) / 2;
        m_wordsHeight = std::max(m_shown->heightForWords(theme, half), m_beside->heightForWords(theme, half));
    }
    // The view takes the focus, because the focused widget may be about to disappear.
    if (m_beside->isHidden() == compares && isVisible()) m_shown->stage().setFocus();
    m_beside->setVisible(compares);
    m_row->setDirection(comparisonSideOf(m_bench.feed) == 0 ? QBoxLayout::LeftToRight : QBoxLayout::RightToLeft);
    m_row->activate();
    for (StageFrame* frame : {m_shown, m_beside})
        frame->refresh(theme, m_wordsHeight, m_bench.feed.progress().asks || m_bench.feed.beside().progress().asks);
    if (!compares) m_gesture.clear();
    // The gesture is forwarded later, once every receiver has seen the batch.
    if (!m_gesture.empty()) QTimer::singleShot(0, this, &TwinStages::passOn);
}

void TwinStages::passOn() {
    if (!m_actions.action("compare.swap").isEnabled()) return;  // they have not changed places yet
    StageView& stage = m_shown->stage();
    for (const std::unique_ptr<QEvent>& event : std::exchange(m_gesture, {})) {
        if (event->type() == QEvent::ContextMenu) {
            QCoreApplication::sendEvent(&stage, event.get());
            continue;
        }
        const auto& was = static_cast<const QMouseEvent&>(*event);
        QMouseEvent here(was.type(), stage.mapFromGlobal(was.globalPosition()), was.globalPosition(), was.button(),
                         was.buttons(), was.modifiers());
        QCoreApplication::sendEvent(&stage, &here);
    }
}

bool TwinStages::eventFilter(QObject* watched, QEvent* event) {
    switch (event->type()) {
        case QEvent::MouseButtonPress:
        case QEvent::MouseButtonDblClick:
            if (static_cast<QMouseEvent*>(event)->buttons() != Qt::LeftButton) return true;
            [[fallthrough]];
        case QEvent::ContextMenu:
            m_shown->stage().setFocus();
            m_actions.action("compare.swap").trigger();
            break;
        case QEvent::MouseMove:
            if (static_cast<QMouseEvent*>(event)->buttons() != Qt::LeftButton) return false;
            break;
        case QEvent::MouseButtonRelease: break;
        default: return false;
    }
    if (watched != m_beside) m_gesture.emplace_back(event->clone());
    passOn();
    event->accept();
    return true;
}

void TwinStages::resizeEvent(QResizeEvent*) {
    if (!m_beside->isHidden()) QTimer::singleShot(0, this, &TwinStages::measureAnew);
}

}  // namespace zab
