// SPDX-License-Identifier: GPL-3.0-or-later
// The real window for the tests of its flows, and what a user does to it.
#pragma once

#include "engine/core/platform/desktop.h"
#include "engine/runs/playback/keyframes.h"
#include "engine/runtime/host/animation_timer.h"
#include "tests/waiting.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/inspect/details_panel.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/widgets/window/main_window.h"

#include <QAbstractButton>
#include <QApplication>
#include <QMenu>
#include <QSettings>
#include <QtTest>

#include <memory>

namespace zab {

class WindowFixture : public QObject {
protected:
    WindowFixture() {
        platform::keepSettingsInFile();
        QCoreApplication::setOrganizationName(QStringLiteral("ZabLab"));  // QSettings reports an error without one
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
        QTest::setThrowOnFail(true);  // Otherwise, a failed check in a helper ends only the helper.
#endif
    }

    /// Shown and active, at the smallest size that the design is for, with nothing open. Motion is on, as users have
    /// it.
    void makeWindow(const QSize& size = {1366, 768}) {
        // Otherwise, each run would draw other problems.
        if (!QSettings().contains("practice/draw")) QSettings().setValue("practice/draw", 1);
        m_window = std::make_unique<MainWindow>(m_look);
        m_window->resize(size);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }
    void dropWindow() {
        m_window.reset();
        m_look.setProjector(false);
        m_look.setTextPercent(Appearance::kNormalText);
        m_look.setLanguage("en");
    }
    void playAtFullSpeed() {
        run().setReadingPauses(false);
        run().setPacing({.unlimited = true});
    }

    /// Waits for a condition, and drives the clock of Play and the animations ahead meanwhile.
    template <class Condition>
    [[nodiscard]] static bool fastForwardUntil(Condition isThere) {
        constexpr std::chrono::milliseconds kLongestFrame{100};  // Play does not make up for more
        const auto skipsOrEnds = [&] {
            if (isThere()) return true;
            AnimationTimer::skip(kLongestFrame);
            return false;
        };
        constexpr int kAfterFailureMs = 1000;  // What a failed case waits for will probably never come.
        return QTest::qWaitFor(skipsOrEnds, QTest::currentTestFailed() ? kAfterFailureMs : tests::kHangMs);
    }
    /// Waits until the engine has answered every request and is paused, and until the picture has come to rest there.
    void rest() {
        stopRunawayCase();
        const auto rests = [this] { return !m_window->feed().waits() && !progress().playing && !isMoving(); };
        // A motion is built, but not watched to its end.
        const auto hurries = [&] {
            if (isMoving()) AnimationTimer::skip(std::chrono::milliseconds(longestMotionMs(kMostKeyframes)));
            return rests();
        };
        do {
            QVERIFY(fastForwardUntil(hurries));
            tests::finishDeferredWork(*m_window);
        } while (!rests());
    }
    /// A key goes to the active window, as it does from a keyboard.
    void press(Qt::Key key, Qt::KeyboardModifiers with = {}) {
        QWidget* active = QApplication::activeWindow() ? QApplication::activeWindow() : m_window.get();
        QTest::keyClick(active->windowHandle(), key, with);
        rest();
    }
    /// The visible button with this object name. A button of an action has the action's id as its name.
    QAbstractButton* button(const QString& name, const QWidget* in = nullptr) const {
        for (QAbstractButton* found : (in ? in : m_window.get())->findChildren<QAbstractButton*>(name))
            if (found->isVisible()) return found;
        return nullptr;
    }
    void click(const QString& name, const QWidget* in = nullptr) {
        stopRunawayCase();
        QAbstractButton* found = button(name, in);
        if (!found) QFAIL(qPrintable("no visible button " + name));
        QTest::mouseClick(found, Qt::LeftButton);
        rest();
    }
    /// The visible button with this text, such as an offer of a message.
    void clickText(const QString& text) {
        for (QAbstractButton* found : m_window->findChildren<QAbstractButton*>()) {
            if (!found->isVisible() || found->text() != text) continue;
            QTest::mouseClick(found, Qt::LeftButton);
            return rest();
        }
        QFAIL(qPrintable("no visible button says " + text));
    }
    void clickPower(int server) {
        const ShapeGroup* power = stage().scene().find({HitKind::Power, ServerId{server}});
        if (!power) QFAIL("that server has no power button");
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, power->bounds.center().toPoint());
        rest();
    }
    /// Moves the pointer to that point of an open menu, and clicks. Qt 6.8 closes a menu at a click unless the pointer
    /// has moved seven times, or has left a known position, and Qt Test's clicks on widgets give it no position.
    static void clickInMenu(QMenu& menu, QPoint at) {
        for (int away = 7; away >= 0; --away) {
            const QPoint on = at - QPoint(away, 0);
            QMouseEvent move(QEvent::MouseMove, on, menu.mapToGlobal(on), Qt::NoButton, Qt::NoButton, {});
            QApplication::sendEvent(&menu, &move);
        }
        QTest::mouseClick(&menu, Qt::LeftButton, {}, at);
    }
    static void clickInMenu(QMenu& menu, QAction* entry) { clickInMenu(menu, menu.actionGeometry(entry).center()); }
    /// Does what the menu entry does.
    void trigger(const std::string& id) {
        stopRunawayCase();
        QVERIFY2(action(id).isEnabled(), id.c_str());
        action(id).trigger();
        rest();
    }

    Shell& shell() const { return m_window->shell(); }
    template <class Part>
    Part& part() const {
        return m_window->part<Part>();
    }
    QAction& action(const std::string& id) const {
        ZAB_CHECK(std::ranges::count(shell().actions.specs(), id, &ActionSpec::id) == 1);
        return shell().actions.action(id);
    }
    StageView& stage() const { return part<TwinStages>().stage(); }
    RunActions& run() const { return part<RunActions>(); }
    DetailsPanel& details() const { return part<DetailsPanel>(); }
    const Progress& progress() const { return m_window->feed().progress(); }
    const ClusterView& view() const { return *m_window->feed().view(); }
    QString caption() const { return part<CaptionBar>().caption(); }
    /// The text of that owner's message; empty if there is none.
    QString message(const std::string& owner) const {
        const UserMessage* found = shell().messages.find(owner);
        return found ? found->text : QString();
    }

    Appearance m_look;
    std::unique_ptr<MainWindow> m_window;

private:
    bool isMoving() const {
        const auto moves = [](const StageView* one) { return one->isMoving() || one->isBehind(); };
        return std::ranges::any_of(part<TwinStages>().findChildren<StageView*>(), moves);
    }
    /// Before Qt 6.8, a case goes on after a check in a helper has failed, and one of its loops may then never end.
    void stopRunawayCase() {
        constexpr int kMostSteps = 500;
        m_stepsAfterFailure = QTest::currentTestFailed() ? m_stepsAfterFailure + 1 : 0;
        if (m_stepsAfterFailure > kMostSteps) qFatal("This case does not end. See its first failure above.");
    }

    int m_stepsAfterFailure = 0;
};

}  // namespace zab
