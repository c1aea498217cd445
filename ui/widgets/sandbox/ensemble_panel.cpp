// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/ensemble_panel.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/sandbox/ensemble_form.h"
#include "ui/widgets/shell/documents.h"

#include <QAction>
#include <QScopedValueRollback>
#include <QStatusBar>

#include <algorithm>

namespace zab {
namespace {

QString ensembleSheet(const Theme& theme) {
    const auto ink = [&](Ink which) { return theme.color(which).name(); };
    return QStringLiteral(
               "QFrame#card { border: 2px solid %1; } QScrollArea, QScrollArea > QWidget, zab--EnsembleForm { background: transparent; }"
               "QLabel#heading { font-weight: 600; } QLabel#quorum { color: %6; }"
               "QPushButton { border: 2px solid %7; padding: 4px 0; } QPushButton:checked { background: %1; color: %2; border-color: %1; }"
               "QPushButton[picture=\"true\"] { text-align: bottom; } QPushButton[picture=\"true\"]:checked { background: %5; color: %3; }"
               "QPushButton#use { background: %3; color: %4; font-weight: 600; padding: 8px 0; }")
        .arg(ink(Ink::Accent), ink(Ink::OnAccent), ink(Ink::Text), ink(Ink::Surface), ink(Ink::Raised), ink(Ink::LeadingText), ink(Ink::Border));
}

}  // namespace

EnsemblePanel::EnsemblePanel(const Workbench& bench, Documents& documents, QMainWindow& window)
    : Card(&window), action(new QAction(this)), m_bench(bench), m_documents(documents), m_window(window), m_scroll(new QScrollArea) {
    hide();
    setAttribute(Qt::WA_NoMousePropagation);  // a separator of the docks may lie below
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    column()->addWidget(m_scroll);
    action->setShortcut(QKeySequence(Qt::CTRL | Qt::Key_N));
    window.addAction(action);
    connect(action, &QAction::triggered, this, &EnsemblePanel::begin);
    connect(&bench.feed, &TraceFeed::batchArrived, this, &EnsemblePanel::buildWhenFree);
    connect(&bench.appearance, &Appearance::themeChanged, this, &EnsemblePanel::place);
    connect(&bench.client, &LabClient::asked, this, [this] {
        if (!m_building) finish();
    });
    retranslate();
}

void EnsemblePanel::begin() {
    if (!isHidden()) return;
    m_plan = {};
    m_built.reset();
    makeForm();
    show();
    place();
    qApp->installEventFilter(this);
    buildWhenFree();
}

void EnsemblePanel::finish() {
    if (isHidden()) return;
    qApp->removeEventFilter(this);
    if (m_focusAfter && isAncestorOf(m_window.focusWidget())) m_focusAfter->setFocus();
    hide();
    m_window.centralWidget()->setContentsMargins({});
}

void EnsemblePanel::makeForm() {
    m_form = new EnsembleForm(m_plan, m_bench.appearance.theme());
    m_scroll->setWidget(m_form);
    connect(m_form, &EnsembleForm::edited, this, &EnsemblePanel::buildWhenFree);
    connect(m_form, &EnsembleForm::accepted, this, [this] {
        build();
        finish();
    });
    connect(m_form, &EnsembleForm::rejected, this, [this] {
        finish();
        if (m_built && m_before.script) m_documents.show(m_before, true);
    });
}

/// A key that is held down must not pile up ensembles in the engine's queue.
void EnsemblePanel::buildWhenFree() {
    if (!isHidden() && !m_bench.feed.waits()) build();
}

void EnsemblePanel::build() {
    if (m_built == m_plan) return;
    const QScopedValueRollback building(m_building, true);
    QWidget* focus = isAncestorOf(m_window.focusWidget()) ? m_window.focusWidget() : this;
    if (!m_built) m_before = m_bench.feed.progress().branch;
    m_documents.openBeside(m_plan.script(), m_built.has_value());
    m_bench.client.nextBeat();
    m_built = m_plan;
    m_focusAfter = m_window.focusWidget();  // where the window wants it in a new run
    focus->setFocus();
}

void EnsemblePanel::place() {
    if (isHidden()) return;
    constexpr int kAround = 8;
    setRoomFont(*this, m_bench.appearance.theme(), m_window, ensembleSheet(m_bench.appearance.theme()));
    QWidget* centre = m_window.centralWidget();
    const bool hasStatus = m_window.statusBar()->isVisible();
    const int edge = centre->x() + centre->width(), right = m_window.width() - (hasStatus ? 2 : kAround);  // over the buttons of the dock as well
    const int left = std::min(edge + kAround, right - std::max(m_form->minimumSizeHint().width(), 17 * m_form->fontInfo().pixelSize()) - 5 * kAround);
    const int top = centre->y() + (hasStatus ? 2 : kAround), bottom = hasStatus ? m_window.statusBar()->y() : m_window.height() - kAround;
    setGeometry(left, top, right - left, bottom - top);
    centre->setContentsMargins(0, 0, std::min(edge + kAround, m_window.width()) - left, 0);
    raise();
}

/// Its keys count wherever the focus is in the window, except in a text field.
bool EnsemblePanel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize && (watched == &m_window || watched == m_window.centralWidget())) QMetaObject::invokeMethod(this, &EnsemblePanel::place, Qt::QueuedConnection);
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress) return false;
    const auto* widget = qobject_cast<QWidget*>(watched);
    const QWidget* focus = m_window.focusWidget();
    if (!widget || widget->window() != &m_window || QApplication::activePopupWidget() || (focus && focus->testAttribute(Qt::WA_InputMethodEnabled))) return false;
    QPushButton* button = m_form->buttonFor(*static_cast<QKeyEvent*>(event));
    if (!button) return false;
    event->accept();
    if (event->type() == QEvent::KeyPress) button->click();
    return true;
}

/// Tab stays in the panel: the dock below it cannot be seen.
bool EnsemblePanel::focusNextPrevChild(bool next) {
    if (isHidden()) return Card::focusNextPrevChild(next);
    QList<QPushButton*> buttons = findChildren<QPushButton*>();
    buttons.removeIf([](const QPushButton* b) { return !b->isEnabled() && !b->hasFocus(); });
    if (!next) std::reverse(buttons.begin(), buttons.end());
    buttons[(buttons.indexOf(m_window.focusWidget()) + 1) % buttons.size()]->setFocus(Qt::TabFocusReason);
    return true;
}

void EnsemblePanel::retranslate() {
    action->setText(tr("New ensemble…"));
    action->setIconText(tr("New"));
    action->setStatusTip(tr("Builds an ensemble of your own. The lesson waits where it is (Ctrl+N)"));
    action->setToolTip(action->statusTip());
    setAccessibleName(tr("New ensemble"));
    if (!isHidden()) makeForm();
    place();
}

void EnsemblePanel::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    Card::changeEvent(event);
}

}  // namespace zab
