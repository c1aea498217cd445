// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/presenter_screens.h"

#include "ui/widgets/classroom/presenter_window.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/window/main_window.h"

#include <QGuiApplication>
#include <QLayout>
#include <QScreen>

namespace zab {
namespace {

void placeOn(QWidget& window, QScreen& screen, const QRect& place) {
    window.setWindowState(Qt::WindowNoState);
    window.setScreen(&screen);
    window.setGeometry(place);
}

}  // namespace

PresenterScreens::PresenterScreens(MainWindow& window, std::function<std::unique_ptr<PresenterWindow>()> make)
    : QObject(&window), on(new QAction(this)), swap(new QAction(this)), m_window(window), m_make(std::move(make)) {
    on->setCheckable(true);
    on->setShortcut(Qt::Key_F7);
    on->setAutoRepeat(false);
    swap->setShortcut(QKeySequence(Qt::SHIFT | Qt::Key_F7));
    swap->setEnabled(false);
    window.addActions({on, swap});
    connect(on, &QAction::toggled, this, &PresenterScreens::setOn);
    connect(swap, &QAction::triggered, this, [this] { m_swapped = !m_swapped, arrange(); });
    for (const auto signal : {&QGuiApplication::screenAdded, &QGuiApplication::screenRemoved}) connect(qGuiApp, signal, this, [this] { QTimer::singleShot(0, this, &PresenterScreens::arrange); });
    connect(&window.bench().appearance, &Appearance::languageChanged, this, &PresenterScreens::retranslate);
    retranslate();
}

PresenterScreens::~PresenterScreens() = default;

void PresenterScreens::setOn(bool wanted) {
    if (!m_presenter) {
        m_presenter = m_make();
        connect(m_presenter.get(), &PresenterWindow::closed, on, [this] { on->setChecked(false); });
    }
    if (wanted) return arrange();
    m_presenter->hide();
    swap->setEnabled(false);
    bringClassBack();
    emit stripChanged();
    m_window.activateWindow();
}

void PresenterScreens::sendClassTo(QScreen& projector) {
    if (m_desk.isEmpty()) m_wasProjector = m_window.bench().appearance.projector();
    m_window.setProjector(false);
    if (m_desk.isEmpty()) m_desk = m_window.saveGeometry();
    placeOn(m_window, projector, projector.availableGeometry());
    m_window.setProjector(true);
}

void PresenterScreens::bringClassBack() {
    if (m_desk.isEmpty()) return;
    m_window.setProjector(false);
    m_window.restoreGeometry(std::exchange(m_desk, {}));
    m_window.setProjector(m_wasProjector);
}

bool PresenterScreens::hasStrip() const { return on->isChecked() && m_presenter && m_presenter->isFolded(); }

void PresenterScreens::arrange() {
    if (!on->isChecked()) return;
    const QList<QScreen*> screens = QGuiApplication::screens();  // the primary one first
    const bool two = screens.size() > 1;
    swap->setEnabled(two);
    m_presenter->setFolded(!two);
    if (!two) {
        bringClassBack();
        emit stripChanged();
        m_presenter->setParent(m_window.centralWidget(), Qt::Widget);
        m_window.centralWidget()->layout()->addWidget(m_presenter.get());
        m_presenter->show();
        return m_window.activateWindow();
    }
    if (!m_presenter->isWindow()) m_presenter->setParent(nullptr);
    emit stripChanged();
    QScreen& own = *screens.at(m_swapped ? 1 : 0);
    sendClassTo(*screens.at(m_swapped ? 0 : 1));
    placeOn(*m_presenter, own, own.availableGeometry().marginsRemoved(QMargins(1, 1, 1, 1) * 40));
    m_presenter->showMaximized();
    m_presenter->activateWindow();
    m_presenter->setFocus();
}

void PresenterScreens::retranslate() {
    on->setText(tr("Lecturer's screen"));
    on->setStatusTip(tr("A window of your own beside the projector: notes, right answer, votes and clock (F7)"));
    swap->setText(tr("Swap the two screens"));
}

}  // namespace zab
