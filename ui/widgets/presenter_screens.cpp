// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/presenter_screens.h"

#include "ui/widgets/appearance.h"
#include "ui/widgets/main_window.h"
#include "ui/widgets/presenter_window.h"

#include <QGuiApplication>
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

void PresenterScreens::arrange() {
    constexpr int kStripLines = 11;
    if (!on->isChecked()) return;
    const QList<QScreen*> screens = QGuiApplication::screens();  // the primary one first
    const bool two = screens.size() > 1;
    QScreen& own = *screens.at(two && m_swapped ? 1 : 0);
    QRect place = own.availableGeometry();
    swap->setEnabled(two);
    m_presenter->setFolded(!two);
    m_presenter->setWindowFlag(Qt::WindowStaysOnTopHint, !two);
    if (two) {
        sendClassTo(*screens.at(m_swapped ? 0 : 1));
        placeOn(*m_presenter, own, place.marginsRemoved(QMargins(1, 1, 1, 1) * 40));
        m_presenter->showMaximized();
    } else {
        bringClassBack();
        place.setTop(place.bottom() - kStripLines * m_presenter->fontMetrics().height());  // over the panels below the stage
        placeOn(*m_presenter, own, place);
        m_presenter->show();
    }
    m_presenter->activateWindow();
}

void PresenterScreens::retranslate() {
    on->setText(tr("Lecturer's screen"));
    on->setStatusTip(tr("A window of your own beside the projector: notes, right answer, votes and clock (F7)"));
    swap->setText(tr("Swap the two screens"));
}

}  // namespace zab
