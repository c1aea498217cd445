// SPDX-License-Identifier: GPL-3.0-or-later
// What leaves the main window and comes back into it: documents, moments and exports.
#include "ui/bridge/moment_text.h"
#include "ui/lens/view_state.h"
#include "ui/text/engine_text.h"
#include "ui/widgets/authoring/lesson_recorder.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/message_bar.h"
#include "ui/widgets/controls/notice_bar.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/files/export_action.h"
#include "ui/widgets/playback/announcer.h"
#include "ui/widgets/playback/bookmark_actions.h"
#include "ui/widgets/playback/narration_strip.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/stage/stage_controller.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/widgets/timeline/timeline_view.h"
#include "ui/widgets/window/main_menu.h"
#include "ui/widgets/window/main_window.h"
#include "ui/widgets/window/teaching_tools.h"

#include <QClipboard>
#include <QDockWidget>
#include <QDragEnterEvent>
#include <QFileInfo>
#include <QGuiApplication>
#include <QMimeData>
#include <QStatusBar>

namespace zab {
namespace {

/// Empty if it is no file of this computer.
QString fileIn(const QMimeData& data) { return data.urls().value(0).toLocalFile(); }

}  // namespace

void MainWindow::addFileTools() {
    m_files = new DocumentActions(m_bench, *m_documents, *this);
    m_export = new ExportAction(m_bench, *m_documents, *this, *m_stages);
    auto* marks = new BookmarkActions(m_bench, *this);
    auto* column = static_cast<QVBoxLayout*>(centralWidget()->layout());
    for (QWidget* bar : {m_export->bar, m_files->recovery}) column->insertWidget(0, bar);
    column->insertWidget(column->indexOf(m_narration), marks->bar);
    m_menu->addFileTools(*m_files, m_export->action, marks->menu);
    connect(m_files, &DocumentActions::said, m_announcer, &Announcer::say);
    connect(m_export, &ExportAction::said, m_announcer, &Announcer::say);
    connect(marks, &BookmarkActions::said, this, &MainWindow::tell);
    connect(m_menu->copyMoment, &QAction::triggered, this, &MainWindow::copyMoment);
    connect(m_menu->pasteMoment, &QAction::triggered, this, [this] { openMoment(QGuiApplication::clipboard()->text()); });
    const LessonDraft* draft = &m_teaching->recorder->draft();
    connect(draft, &LessonDraft::changed, m_files, [this, draft] { m_files->noteDraft(draft->hasUnsavedWork() ? draft->text() : std::string()); });
    m_documents->setViewSource([this] { return formatView(viewState()); });
    connect(m_documents, &Documents::stateChanged, this, &MainWindow::showTitle);
    connect(m_documents, &Documents::opened, this, [this] { m_wantedView.reset(); });
    connect(m_documents, &Documents::viewWanted, this, [this](const std::string& view) { m_wantedView = view; });
    connect(&m_feed, &TraceFeed::batchArrived, this, [this] {
        if (!m_wantedView || m_feed.waits()) return;
        const std::string words = *m_wantedView;
        m_wantedView.reset();
        showViewState(parseView(words, static_cast<int>(m_feed.view()->servers.size())));
    });
}

void MainWindow::showTitle() {
    QStringList names{QFileInfo(m_documents->path()).fileName(), m_documents->title()};
    names.removeAll(QString());
    names.removeDuplicates();
    const QString shown = QLatin1String(m_documents->isModified() ? "*" : "") + names.join(QStringLiteral(" · "));
    setWindowTitle(shown.isEmpty() ? QStringLiteral("ZabLab") : tr("%1 – ZabLab").arg(shown).replace(QLatin1String("[*]"), QLatin1String("[*][*]")));
}

void MainWindow::tell(const QString& sentence) {
    statusBar()->showMessage(sentence, 8000);
    m_announcer->say(sentence);
}

ViewState MainWindow::viewState() const {
    ViewState view{m_lens.selection(), m_lens.treeServer(), m_stage->pingsVisible(), m_stage->openedClients(), m_stage->movedServers(), m_stageController->followed(), {}, {}};
    for (QDockWidget* dock : m_docks.all())
        if (dockWidgetArea(dock) == Qt::BottomDockWidgetArea && DockLayout::isInFront(dock)) view.panel = dock->objectName().chopped(4).toStdString();
    const TimelineOptions& line = findChild<TimelineView*>()->options();
    if (DockLayout::isInFront(m_timelineDock)) view.axis = ViewState::Axis{static_cast<int>(line.measure), qRound64(line.from), qRound64(line.span)};
    return view;
}

void MainWindow::showViewState(const ViewState& view) {
    m_menu->pings->setChecked(view.pings);
    m_stage->closeClients();
    for (const ClientId client : view.opened) m_stage->openClient(client);
    m_stage->setMovedServers(view.moved);
    emit m_stage->serversMoved();
    m_lens.setTreeServer(view.treeServer);
    m_lens.select(view.selection);
    m_stageController->follow(view.followed);
    auto* panel = findChild<QDockWidget*>(QString::fromStdString(view.panel) + QLatin1String("Dock"));
    if (panel && !m_appearance.projector()) panel->raise();  // one that is closed, or has no room, stays away
    if (view.axis) findChild<TimelineView*>()->showAxis(static_cast<AxisMeasure>(view.axis->measure), static_cast<double>(view.axis->from), static_cast<double>(view.axis->span));
}

void MainWindow::copyMoment() {
    const auto copy = [this, view = formatView(viewState())](SharedMoment moment) {
        moment.view = view;
        const QString text = momentText(moment);
        if (text.isEmpty()) return m_messages->say(tr("This run is too long to be copied as a text. Save it, and send the file."));
        QGuiApplication::clipboard()->setText(text);
        tell(tr("This moment is copied: %1 characters. Ctrl+V shows it in any ZabLab.").arg(text.size()));
    };
    m_client.post(FetchMoment{shippedScripts(), copy});
}

bool MainWindow::openMoment(const QString& text) {
    auto read = readMoment(text);
    auto* moment = std::get_if<SharedMoment>(&read);
    if (moment) m_documents->open(std::move(*moment));
    else emit m_documents->failed(hasMoment(text) ? engineSentence(std::get<Phrase>(read)) : tr("There is no moment in what was copied. A moment begins with “zab1:”; Ctrl+C copies one."));
    return moment != nullptr;
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
    if (!fileIn(*event->mimeData()).isEmpty() || hasMoment(event->mimeData()->text())) event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent* event) {
    event->acceptProposedAction();
    if (const QString path = fileIn(*event->mimeData()); !path.isEmpty()) openFile(path);
    else openMoment(event->mimeData()->text());
}

}  // namespace zab
