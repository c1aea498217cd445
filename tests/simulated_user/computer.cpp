// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/simulated_user/computer.h"

#include "engine/runtime/host/job.h"
#include "engine/runtime/host/lab_host.h"
#include "tests/simulated_user/clock.h"
#include "tests/simulated_user/gesture.h"
#include "ui/widgets/classroom/class_window.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/stage/stage_frame.h"
#include "ui/widgets/stage/stage_private.h"
#include "ui/widgets/stage/twin_stages.h"

#include <QApplication>
#include <QDir>
#include <QScopedValueRollback>
#include <QScreen>

namespace zab::tests {
namespace {

using namespace std::chrono_literals;

/// These reach other programs or the network, which no seed controls. Their own tests cover them.
constexpr std::array kLeftOut{"attach", "phones", "gateway", "show.gateway", "file.export", "hunt"};

QDir journalFolder() { return {"journal"}; }

/// A shipped or stored file is opened as a copy, because the user may save over it.
QString ownCopyOf(const QString& argument) {
    const QFileInfo source(QDir(ZAB_SOURCE_DIR), argument);
    if (argument.isEmpty() || !source.exists()) return argument;
    if (source.isDir()) return source.filePath();
    QFile::copy(source.filePath(), source.fileName());
    QFile::setPermissions(source.fileName(), QFile::ReadOwner | QFile::WriteOwner);
    return source.fileName();
}

}  // namespace

Computer::Computer() {
    Job::usesThreads = false;
    m_look.setLanguage("en");
    qApp->installEventFilter(this);
}

Computer::~Computer() { qApp->removeEventFilter(this); }

// A window that is destroyed removes its journal, which a killed program has no time for.
void Computer::kill() {
    std::map<QString, QByteArray> left;
    for (const QFileInfo& info : journalFolder().entryInfoList({QFileInfo(m_journalPath).baseName() + ".*"}))
        if (QFile file(info.filePath()); m_window->isVisible() && file.open(QIODevice::ReadOnly))
            left[info.filePath()] = file.readAll();
    m_window.reset();
    if (QFile::exists(m_journalPath)) reportFault("A program that has quit leaves its journal");
    m_look.setProjector(false);
    journalFolder().removeRecursively();
    QDir().mkdir(journalFolder().path());
    for (const auto& [path, bytes] : left)
        if (QFile file(path); file.open(QIODevice::WriteOnly)) file.write(bytes);
}

void Computer::launch(const QString& argument) {
    const QSize size = m_window && !m_window->isFullScreen() ? m_window->size() : QSize(1366, 768);
    if (m_window) kill();
    m_window = std::make_unique<MainWindow>(m_look);
    m_stages = {&m_window->part<TwinStages>().stage()};
    for (StageView* stage : m_window->part<TwinStages>().findChildren<StageView*>())
        if (stage != m_stages.front()) m_stages.push_back(stage);
    for (const char* id : kLeftOut) {
        QAction& action = shell().actions.action(id);
        action.disconnect(&shell().actions);
        disconnect(&action, &QAction::toggled, nullptr, nullptr);
        // Qt has toggled its check mark, although nothing happens.
        connect(&action, &QAction::triggered, this, [this, &action] {
            action.setChecked(false);
            shell().refresh();
        });
    }
    connect(&m_window->client(), &LabClient::asked, this, [this] {
        if (m_isEarly) QCoreApplication::postEvent(this, new QEvent(QEvent::User), Qt::HighEventPriority);
    });
    onLaunch();
    if (!m_window->start(ownCopyOf(argument), true)) giveUp("ZabLab does not start", argument);
    emit shell().restoringSettings();
    const QStringList earlier = journalFolder().entryList({"*.lock"});
    m_window->part<DocumentActions>().keepJournal(journalFolder().absolutePath());
    for (const QString& lock : journalFolder().entryList({"*.lock"}))
        if (!earlier.contains(lock)) m_journalPath = journalFolder().filePath(QFileInfo(lock).baseName() + ".lab");
    m_window->resize(size);
    m_window->show();
}

QByteArray Computer::journal() const {
    QFile file(m_journalPath);
    if (!file.open(QIODevice::ReadOnly)) return {};
    file.readLine();
    return file.readAll();
}

std::string Computer::journalView() const {
    QFile file(m_journalPath.left(m_journalPath.lastIndexOf(u'.')) + ".view");
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
}

qsizetype Computer::journalCount() { return journalFolder().entryList({"*.lab"}).size(); }

bool Computer::showsPicture() {
    paint();
    const QRect area(stage().mapTo(m_window.get(), QPoint()), stage().size());
    const auto screen = [&] { return m_window->screen()->grabWindow(m_window->winId()).toImage().copy(area); };
    const QImage before = screen();
    stage().update();
    deliverEvents();
    paint();
    return screen() == before;
}

bool Computer::isAtRest() const {
    return isAnswered() && !progress().playing && !StageViewAccess::of(stage()).frame.isActive() &&
           !m_window->part<TwinStages>().beside().stage().isMoving();
}

QWidget& Computer::front() const {
    for (QWidget* top : {QApplication::activePopupWidget(), QApplication::activeModalWidget()})
        if (top) return *top;
    QWidget* active = QApplication::activeWindow();
    return active && active->isVisible() && !qobject_cast<ClassWindow*>(active) ? *active : *m_window;
}

void Computer::drawLuck(std::uint64_t luck) {
    m_luck = Prng(luck);
    m_isPrompt = luck == 0 || m_luck.below(3) > 0;
    m_isEarly = luck == 0 || (m_isPrompt && m_luck.below(2) == 0);
    m_turns.clear();
}

// An engine with a thread of its own often answers before the window has laid out what the gesture has changed.
void Computer::customEvent(QEvent* /*event*/) {
    if (!m_engineTurn || !m_engineTurn->isActive()) return;
    QTimerEvent turn(m_engineTurn->timerId());
    giveTurn(*m_engineTurn, turn);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall);
}

// A turn ends after 40 ms, so a slow engine answers one request in each, and interrupts a long one.
bool Computer::giveTurn(QTimer& work, QEvent& event) {
    if (!m_turns.contains(&work)) {
        const bool isLate = !m_isPrompt && m_luck.below(2) == 0, isSlow = !m_isPrompt && m_luck.below(2) == 0;
        m_turns[&work] = {clock::elapsed() + (isLate ? 1ms * m_luck.below(400) : 0ms),
                          isSlow ? 1ms * (1 + m_luck.below(40)) : 400us};
    }
    const Turns turns = m_turns[&work];
    if (clock::elapsed() < turns.first) return true;
    m_hasDelivered = true;
    clock::setTimePerLook(turns.timePerLook);
    work.event(&event);
    clock::setTimePerLook({});
    return true;
}

bool Computer::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::UpdateRequest && watched->isWidgetType() && !m_paints) {
        if (!m_unpainted.contains(watched)) m_unpainted << static_cast<QWidget*>(watched);
        return true;
    }
    if (auto* timer = type == QEvent::Timer ? qobject_cast<QTimer*>(watched) : nullptr) {
        const bool worksInSlices = timer->interval() == 0 && !timer->isSingleShot();
        if (worksInSlices && !m_engineTurn) m_engineTurn = timer;  // Opening a run is the first work of a window.
        if (worksInSlices || qobject_cast<LabHost*>(timer->parent())) return giveTurn(*timer, *event);
    }
    if (type == QEvent::Timer || type == QEvent::MetaCall || type == QEvent::LayoutRequest) m_hasDelivered = true;
    return false;
}

// A long job always has another slice, and must not hold up the frame.
void Computer::deliverEvents() {
    constexpr int kMostRounds = 6;
    m_hasDelivered = true;
    for (int round = 0; round < kMostRounds && std::exchange(m_hasDelivered, false); ++round) {
        QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
}

void Computer::paint() {
    const QScopedValueRollback paints(m_paints, true);
    for (const QPointer<QWidget>& widget : std::exchange(m_unpainted, {}))
        if (QEvent request(QEvent::UpdateRequest); widget) QCoreApplication::sendEvent(widget, &request);
}

void Computer::pass(int ms) {
    constexpr int kFramesPerPainting = 50;
    clock::advance(1ms * ms);
    deliverEvents();
    if (QWidget& wanted = front(); !wanted.isActiveWindow() && wanted.windowType() != Qt::Popup) {
        wanted.activateWindow();
        deliverEvents();
    }
    if (ms == 0) return;
    for (StageView* stage : m_stages)
        if (stage->isVisible() && stage->view()) StageViewAccess::of(*stage).shownScene();
    if (m_luck.below(kFramesPerPainting) == 0) paint();
}

}  // namespace zab::tests
