// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/class_screens.h"

#include "engine/core/platform/browser.h"
#include "ui/widgets/classroom/class_window.h"
#include "ui/widgets/controls/wayland.h"
#include "ui/widgets/shell/shell.h"

#include <QGuiApplication>
#include <QScreen>
#include <QSettings>
#include <QTimer>
#include <QWindow>

namespace zab {
namespace {

constexpr QLatin1String kPresentOnKey("window/presentOn"), kClassScreenKey("window/classScreen");

ScreenChoice storedScreenChoice() {
    const int kind =
        std::clamp(QSettings().value(kPresentOnKey).toInt(), 0, int{qToUnderlying(ScreenChoice::Kind::Window)});
    return {static_cast<ScreenChoice::Kind>(kind), QSettings().value(kClassScreenKey).toString()};
}

}  // namespace

ClassScreens::ClassScreens(Shell& shell) : QObject(&shell), m_shell(shell) {
    addActions();
    if constexpr (platform::kIsBrowser) return;  // A page has only one window.
    for (QScreen* screen : QGuiApplication::screens()) watch(screen);
    connect(qGuiApp, &QGuiApplication::screenAdded, this, &ClassScreens::watch);
    for (const auto signal :
         {&QGuiApplication::screenAdded, &QGuiApplication::screenRemoved, &QGuiApplication::primaryScreenChanged})
        connect(qGuiApp, signal, this, &ClassScreens::plan);
    connect(&shell, &Shell::restoringSettings, this, [this] { choose(storedScreenChoice()); });
    connect(&shell.mode, &WindowMode::changed, this, [this] {  // The frame follows the mode only after the features.
        if (m_window) m_window->holdPicture();
    });
    connect(&shell, &Shell::refreshed, this, &ClassScreens::followMode);
    shell.window.installEventFilter(this);
    if constexpr (platform::kMayHaveX11)
        if (QGuiApplication::platformName() == QLatin1String("xcb"))
            platform::watchX11Monitors(*this, [this](const platform::X11Monitors& monitors) {
                m_monitors = monitors;
                plan();
            });
    plan();
}

ClassScreens::~ClassScreens() = default;

// Qt scales a screen's size, but not its position.
ScreenInfo ClassScreens::infoOf(const QScreen& screen) const {
    const QRect real = m_monitors.value(screen.name());
    if (real.isEmpty()) return {screen.name(), screen.geometry()};
    return {screen.name(), {real.topLeft(), real.size() / screen.devicePixelRatio()}};
}

QList<ScreenInfo> ClassScreens::connectedScreens() const {
    QList<ScreenInfo> screens;
    for (const QScreen* screen : QGuiApplication::screens()) screens << infoOf(*screen);
    return screens;
}

QScreen* ClassScreens::findScreen(const ScreenInfo& wanted) const {
    for (QScreen* screen : QGuiApplication::screens())
        if (infoOf(*screen) == wanted) return screen;
    return nullptr;
}

void ClassScreens::addActions() {
    using enum ScreenChoice::Kind;
    Actions& actions = m_shell.actions;
    actions.add({.id = "presenter.swap",
                 .label = QT_TRANSLATE_NOOP("Shell", "Swap screens"),
                 .keys = "Shift+F7",
                 .menu = unlisted("tools", 2),
                 .isEnabled = [this] { return m_window && m_plan.kind == OtherScreen; }},
                [this] { chooseAndStore({OtherScreen, m_plan.ofLecturer.name}); });
    if constexpr (platform::kIsBrowser) return;
    actions.addMenu(
        {"present.on", QT_TRANSLATE_NOOP("Shell", "Present on"), {"tools", 0}, [this] { return screenEntries(); }});
    const auto addChoice = [this, &actions](const char* id, Text label, Text tip, ScreenChoice::Kind kind) {
        const auto isChosen = [this, kind] {
            const bool isOnNamedScreen = !m_choice.screen.isEmpty() && m_plan.ofClass.name == m_choice.screen;
            return m_choice.kind == kind && !isOnNamedScreen;
        };
        actions.add(
            {.id = id, .label = std::move(label), .tip = std::move(tip), .menu = {"present.on"}, .isChecked = isChosen},
            [this, kind] { chooseAndStore({kind}); });
    };
    addChoice("present.elsewhere", QT_TRANSLATE_NOOP("Shell", "Another screen, if there is one"),
              QT_TRANSLATE_NOOP("Shell", "The class gets the projector, and you keep this window"), OtherScreen);
    addChoice("present.here", QT_TRANSLATE_NOOP("Shell", "This screen only"),
              QT_TRANSLATE_NOOP("Shell", "This window fills its screen, and the class sees all of it"), ThisScreen);
    addChoice("present.inWindow", QT_TRANSLATE_NOOP("Shell", "In a window"),
              QT_TRANSLATE_NOOP("Shell", "The class gets its own window, which you can share in a video call"), Window);
}

std::vector<MenuEntry> ClassScreens::screenEntries() {
    const QList<ScreenInfo> screens = separateScreens(connectedScreens());
    std::vector<MenuEntry> entries;
    if (screens.size() < 2) return entries;
    for (const ScreenInfo& screen : screens) {
        const ScreenChoice choice{ScreenChoice::Kind::OtherScreen, screen.name};
        entries.push_back({tr("%1 (%2×%3)").arg(screen.name).arg(screen.geometry.width()).arg(screen.geometry.height()),
                           [this, choice] { chooseAndStore(choice); }, m_choice == choice});
    }
    return entries;
}

void ClassScreens::chooseAndStore(const ScreenChoice& choice) {
    QSettings().setValue(kPresentOnKey, int{qToUnderlying(choice.kind)});
    QSettings().setValue(kClassScreenKey, choice.screen);
    choose(choice);
}

void ClassScreens::choose(const ScreenChoice& choice) {
    m_choice = choice;
    m_staysHere = false;
    plan();
}

void ClassScreens::presentHere() {
    m_shell.mode.set(&WindowState::classSize, {});
    m_shell.mode.set(&WindowState::presents, true);
    m_staysHere = true;
    plan();
}

void ClassScreens::watch(QScreen* screen) { connect(screen, &QScreen::geometryChanged, this, &ClassScreens::plan); }

// The state holds the class's size even before presenting begins, so that F5 never passes through full screen.
void ClassScreens::plan() {
    using enum ScreenChoice::Kind;
    m_plan = planScreens(connectedScreens(), m_staysHere ? ScreenChoice{ThisScreen} : m_choice);
    checkPrivacy();
    m_shell.mode.set(&WindowState::classSize, m_plan.kind == Window ? m_windowSize : m_plan.ofClass.geometry.size());
    m_shell.refresh();
}

// The notes depend on where the main window really is, because the user or the desktop may have moved it.
void ClassScreens::checkPrivacy() {
    const QWidget& main = m_shell.window;
    const QRect area = isWayland() ? main.screen()->geometry() : main.geometry();
    m_shell.mode.set(&WindowState::isScreenPrivate, m_plan.isPrivate(area));
}

bool ClassScreens::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    if (watched == m_window.get()) {
        if (type == QEvent::Resize && m_plan.kind == ScreenChoice::Kind::Window && m_placed == m_plan) {
            m_windowSize = m_window->size();
            m_shell.mode.set(&WindowState::classSize, m_windowSize);
        }
        return false;
    }
    if (type == QEvent::Show)
        connect(m_shell.window.windowHandle(), &QWindow::screenChanged, this, &ClassScreens::checkPrivacy,
                Qt::UniqueConnection);
    if (type == QEvent::Move || type == QEvent::Resize) checkPrivacy();
    return false;
}

void ClassScreens::followMode() {
    const WindowState& state = m_shell.mode.state();
    if (m_staysHere && (!state.presents || state.hasPresenterView)) return choose(m_choice);
    const bool isWanted = state.hasClassWindow() && m_plan.kind != ScreenChoice::Kind::ThisScreen;
    const std::optional<ScreenPlan> wanted = isWanted ? std::optional(m_plan) : std::nullopt;
    if (std::exchange(m_placed, wanted) == wanted) return;
    if (wanted) return openClassWindow();
    m_window->putAway();
    m_closed = std::move(m_window);  // It may still be passing on the key that has ended the presentation.
    QTimer::singleShot(0, this, [this] { m_closed.reset(); });
    const std::optional<Qt::WindowStates> atDesk = std::exchange(m_stateAtDesk, std::nullopt);
    if (atDesk && !m_shell.mode.layout().fullScreen) leaveFullScreen(m_shell.window, *atDesk);
    m_shell.window.activateWindow();
}

// On another screen, the window covers none of the lecturer's controls.
QScreen& ClassScreens::screenForWindow() const {
    QScreen& own = *m_shell.window.screen();
    for (QScreen* screen : QGuiApplication::screens())
        if (!infoOf(*screen).geometry.intersects(infoOf(own).geometry)) return *screen;
    return own;
}

void ClassScreens::openClassWindow() {
    if (!m_window) {
        m_window = std::make_unique<ClassWindow>(m_shell);
        m_window->installEventFilter(this);
        emit opened();
    }
    if (m_plan.kind == ScreenChoice::Kind::Window) m_window->showAsWindow(screenForWindow(), m_windowSize);
    if (QScreen* screen = findScreen(m_plan.ofClass)) m_window->fill(*screen, m_plan.ofClass.geometry);
    if (QScreen* screen = findScreen(m_plan.ofLecturer); screen && !m_shell.mode.state().isScreenPrivate)
        moveMainWindowTo(*screen);
}

// A window manager keeps a maximized window on its screen, so the window is hidden while it moves.
void ClassScreens::moveMainWindowTo(QScreen& screen) {
    QWidget& main = m_shell.window;
    if (!main.isVisible()) return;
    if (isWayland() && !m_stateAtDesk) m_stateAtDesk = main.windowState() & ~Qt::WindowFullScreen;
    main.hide();
    main.setWindowState(Qt::WindowNoState);
    main.setScreen(&screen);
    constexpr QMargins kForFrame(20, 40, 20, 20);
    main.setGeometry(infoOf(screen).geometry - kForFrame);
    if (isWayland()) main.showFullScreen();
    else main.showMaximized();
}

}  // namespace zab
