// SPDX-License-Identifier: GPL-3.0-or-later
// The real window on a lesson with one question, and what tests do to it.
#pragma once

#include "tests/engine/script_of.h"
#include "tests/ui/widgets/shown_window.h"
#include "ui/course/poll.h"
#include "ui/widgets/playback/narration_strip.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/questions/option_tile.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/window/teaching_tools.h"

namespace zab {

class QuestionWindow : public QObject {
protected:
    /// The second option is right.
    static constexpr const char* kLesson = R"(servers 3
start all
run until quiet
C1 connect S1
run until quiet
say "Three serve."
ask "Next S3 crashes. Who leads then?"
option "The first" believes "Small ids win." holds leader S1
try "S2 is behind" crash S2
try C1 create /a
try run 50ms
try start S2
option "The second" holds leader S2
option "<b>Nobody</b>" believes "All must vote." holds no leader
hint "Compare the logs."
note "Wait a minute."
crash S3
run 15s
reveal "Equal logs, larger id."
because S2 logged 1.1 and leader S2
run 1s
say "The end."
)";

    void makeWindow() {
        m_window = shownWindow(m_look);
        QVERIFY(m_window && QTest::qWaitForWindowActive(m_window.get()));
        m_window->runActions().readingPauses->setChecked(false);
        m_window->runActions().setSpeed(RunActions::kSpeedSteps);
    }
    void dropWindow() {
        m_window.reset();
        m_look.setProjector(false);
        m_look.setLanguage("en");
    }
    void toTheQuestion() {
        m_window->documents().open(tests::scriptOf(kLesson));
        press(Qt::Key_Space);
        QVERIFY(poll().takesVotes());
    }
    void rest() { QTRY_VERIFY_WITH_TIMEOUT(!m_window->feed().waits() && !m_window->feed().progress().playing, 60000); }
    void press(Qt::Key key, Qt::KeyboardModifiers with = {}) {
        QTest::keyClick(QApplication::activeWindow()->windowHandle(), key, with);
        rest();
    }
    void click(const QString& name, const QWidget* in = nullptr) {
        auto* button = (in ? in : m_window.get())->findChild<QAbstractButton*>(name);
        QVERIFY2(button && button->isVisible(), qPrintable(name));
        QTest::mouseClick(button, Qt::LeftButton);
        rest();
    }
    Poll& poll() const { return *m_window->teaching().poll; }
    OptionTile& tile(int number) const { return *m_window->findChild<OptionTile*>(QStringLiteral("option%1").arg(number)); }
    QString headline() const { return m_window->narration().headline(); }
    const ClusterView& view() const { return *m_window->feed().view(); }

    Appearance m_look;
    std::unique_ptr<MainWindow> m_window;
};

}  // namespace zab
