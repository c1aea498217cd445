// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/ensemble_panel.h"

#include "engine/teaching/situation/stored_situation.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/row_folding.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/sandbox/ensemble_form.h"
#include "ui/widgets/sandbox/ensemble_members.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/shell/shell.h"

#include <QApplication>
#include <QScopedValueRollback>

#include <algorithm>

namespace zab {
namespace {

QString ensembleSheet(const Theme& theme) {
    const auto ink = [&](Ink which) { return theme.color(which).name(); };
    return QStringLiteral(
               "QScrollArea, QScrollArea > QWidget, zab--EnsembleForm { background: transparent; }"
               "QLabel#heading { font-weight: 600; } QLabel#quorum { color: %6; } QLabel#problem { color: %5; }"
               "QLabel#heading[isFaulty=true] { color: %5; } QLineEdit[isFaulty=true] { border-color: %5; }"
               "QLineEdit, QComboBox { padding: 2px 6px; } QLineEdit:enabled { background: %4; }"
               "QLineEdit:enabled:!focus[isFaulty=false] { border-color: %3; } QLineEdit:disabled { background: transparent; }"
               "QPushButton { border: 1px solid %7; padding: 4px 0; } QPushButton:checked { background: %1; color: %2; border-color: %1; }"
               "QPushButton#use:enabled { background: %3; color: %4; font-weight: 600; } QPushButton#use, QPushButton#back { padding: 6px 0; }")
        .arg(ink(Ink::Accent), ink(Ink::OnAccent), ink(Ink::Text), ink(Ink::Surface), ink(Ink::DownText),
             ink(Ink::LeadingText), ink(Ink::Border));
}

/// Input that the panel ignores is passed on to its parents, so the receiver does not tell where it was aimed.
bool isInputBeside(const QWidget& panel, const QWidget* receiver, const QEvent& event) {
    switch (event.type()) {
        case QEvent::Shortcut: return true;
        case QEvent::KeyPress: return receiver && !panel.isAncestorOf(panel.window()->focusWidget());
        case QEvent::MouseButtonPress:
        case QEvent::MouseButtonDblClick:
        case QEvent::ContextMenu:
        case QEvent::Wheel: return receiver && !panel.isAncestorOf(receiver) && !receiver->isAncestorOf(&panel);
        default: return false;
    }
}

}  // namespace

QString invitationAtStartingState(const TraceFeed& feed) {
    const Progress& progress = feed.progress();
    const Trace& trace = feed.trace();
    const bool isThere = trace.beginning().followsHistory() && trace.size() == trace.beginning().event + 1;
    if (!isThere || !progress.actions || !progress.actions->empty() || progress.branch.tells) return {};
    return progress.actsLater ? EnsemblePanel::tr("Click Next to start the servers.")
                              : EnsemblePanel::tr("Click a power button, or send a request.");
}

EnsemblePanel::EnsemblePanel(Shell& shell)
    : m_bench(shell.bench), m_shell(shell), m_window(shell.window), m_scroll(scrollingArea()) {
    const Workbench& bench = shell.bench;
    column()->addWidget(m_scroll);
    connect(&bench.feed, &TraceFeed::batchArrived, this, &EnsemblePanel::buildWhenFree);
    connect(&bench.appearance, &Appearance::themeChanged, this, &EnsemblePanel::applyTheme);
    connect(&bench.client, &LabClient::asked, this, [this] {
        if (!m_building) finish();
    });
    connect(&shell.mode, &WindowMode::changed, this, [this] {
        if (!m_building && !m_shell.isShown("ensemble")) finish();
        if (m_isOpen) applyTheme();
    });
    connect(&shell, &Shell::panelEntered, this, [this](const QWidget* panel) {
        if (panel == this) begin();
    });
    new EnsembleMembers(shell, [this](int EnsemblePlan::* number, bool mustBeNew) {
        const bool isNew = mustBeNew || m_isOpen || m_shell.mode.layout().home;
        if (isNew) beginWithOneMore(number);
        return isNew;
    });
}

void EnsemblePanel::beginWithOneMore(int EnsemblePlan::* number) {
    EnsemblePlan plan = m_isOpen ? m_plan : EnsemblePlan();
    if (!m_isOpen && !m_shell.mode.layout().home) {
        const std::vector<ServerView>& servers = m_bench.feed.view()->servers;
        plan.observers = static_cast<int>(std::ranges::count_if(servers, &ServerView::observer));
        plan.voters = static_cast<int>(std::ranges::count_if(servers, &ServerView::votes));
    }
    if (number) ++(plan.*number);
    begin();
    m_form->setPlan(plan.bounded());
}

void EnsemblePanel::reopenTable() {
    const std::optional<Situation> stored = situationAtStartOf(*m_bench.feed.progress().branch.script);
    begin();
    if (stored) m_form->setPlan(ensemblePlanOf(*stored));
}

void EnsemblePanel::begin() {
    if (m_isOpen) return;
    if (m_plan != EnsemblePlan()) m_previous = m_plan;
    m_plan = {};
    m_built.reset();
    m_shell.mode.set(&WindowState::chosenView, {});  // The starting state knows which view shows it.
    m_shell.show("ensemble");
    m_isOpen = true;
    makeForm();
    qApp->installEventFilter(this);
    buildWhenFree();
}

void EnsemblePanel::finish() {
    if (!std::exchange(m_isOpen, false)) return;
    qApp->removeEventFilter(this);
    m_shell.part<CaptionBar>().setPrompt({});
    m_shell.messages.withdraw("ensemble");
    m_shell.hide("ensemble");
}

void EnsemblePanel::makeForm() {
    if (m_form) delete m_form->footer();
    m_form = new EnsembleForm(m_plan, m_previous, (m_built ? m_before : m_bench.feed.progress().branch).script);
    m_scroll->setWidget(m_form);
    column()->addWidget(m_form->footer());
    setAccessibleName(tr("New ensemble"));
    applyTheme();
    const auto showRemark = [this] { m_shell.part<CaptionBar>().setPrompt(m_form->remark()); };
    showRemark();
    connect(m_form, &EnsembleForm::edited, this, showRemark);
    connect(m_form, &EnsembleForm::edited, this, &EnsemblePanel::buildWhenFree);
    connect(m_form, &EnsembleForm::attentionMoved, this,
            [this](QWidget* cell) { m_scroll->ensureWidgetVisible(cell); });
    connect(m_form, &EnsembleForm::accepted, this, [this] {
        build();
        finish();
        // A table that was typed is work, so it is journaled, and quitting asks about it.
        const bool isExample = std::ranges::count(textbookExamples(), m_plan, &EnsembleExample::plan) > 0;
        if (m_plan.hasZxids() && !isExample) m_bench.client.post(KeepBranch{BranchInfo::kNone, {}, {}});
    });
    connect(m_form, &EnsembleForm::rejected, this, &EnsemblePanel::cancel);
}

void EnsemblePanel::cancel() {
    finish();
    if (m_built && m_before.script) m_shell.documents.show(m_before, true);
}

/// A key that is held down must not pile up ensembles in the engine's queue.
void EnsemblePanel::buildWhenFree() {
    if (!m_isOpen || m_bench.feed.waits()) return;
    // The next preview would replace this one, and with it a question or a bookmark that was added to it.
    if (m_built && m_bench.feed.progress().branch.hasWork()) finish();
    else build();
}

void EnsemblePanel::build() {
    const EnsemblePlan plan = m_form->planToShow();
    if (m_built == plan) return;
    const QScopedValueRollback building(m_building, true);
    QWidget* focus = isAncestorOf(m_window.focusWidget()) ? m_window.focusWidget() : this;
    if (!m_built) m_before = m_bench.feed.progress().branch;
    if (auto empty = m_built ? nullptr : m_shell.documents.dropUnusedTour()) m_before.script = std::move(empty);
    m_shell.documents.openBeside(ensembleScriptOf(std::get<StartingState>(plan.outcome()), plan), m_built.has_value());
    m_bench.client.post(MarkStart{});
    m_built = plan;
    focus->setFocus();
}

void EnsemblePanel::applyTheme() {
    // The whole form fits, even where the text of the other drawers is larger.
    const WindowLayout& layout = m_shell.mode.layout();
    const int pixels = layout.isPresenting() ? std::max(14, m_window.height() / 48) : layout.textPixels;
    const QString sheet =
        ensembleSheet(m_bench.appearance.theme()) +
        QStringLiteral("* { font-size: %1px; } QLabel#title { font-size: %2px; }").arg(pixels).arg(pixels * 4 / 3);
    if (sheet != styleSheet()) setStyleSheet(sheet);
}

/// The form's keys work wherever the focus is in the window. While the table is refused, the view shows another state
/// than the one that was typed, so the rest of the window takes no input.
bool EnsemblePanel::eventFilter(QObject* watched, QEvent* event) {
    const auto* widget = qobject_cast<QWidget*>(watched);
    const bool isHere = widget ? widget->window() == &m_window : m_window.isActiveWindow();
    if (!isHere || QApplication::activePopupWidget()) return false;
    const bool isKey = widget && (event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress);
    if (const auto act = isKey ? m_form->actionFor(*static_cast<QKeyEvent*>(event)) : nullptr) {
        event->accept();
        if (event->type() == QEvent::KeyPress) act();
        return true;
    }
    if (m_form->state() || !isInputBeside(*this, widget, *event) || watched == &m_shell.actions.action("quit"))
        return false;
    m_shell.messages.post({"ensemble", tr("Correct the table first, or click Cancel."), UserMessage::Level::Hint,
                           UserMessage::Until::Timeout});
    event->accept();
    return true;
}

void EnsemblePanel::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange && m_isOpen) makeForm();
    Card::changeEvent(event);
}

}  // namespace zab
