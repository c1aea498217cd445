// SPDX-License-Identifier: GPL-3.0-or-later
// What is around the real window: the program's start and end, the window manager, the display, and the order in which
// the engine and the jobs get their turns.
#pragma once

#include "engine/core/base/prng.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/window/main_window.h"

#include <QPointer>

#include <chrono>
#include <map>

namespace zab {
class StageView;
}

namespace zab::tests {

class Computer : public QObject {
public:
    static constexpr int kFrameMs = 40;

    /// The user's files and settings are in the current folder.
    Computer();
    ~Computer() override;

    /// Starts ZabLab as `zablab ARGUMENT` does. A running one is killed first, and leaves its journal behind.
    void launch(const QString& argument);
    /// See Gesture::luck.
    void drawLuck(std::uint64_t luck);
    /// Lets the time pass, delivers what is due, and builds the frame.
    void pass(int ms);
    /// The user works in this window now: a menu, a dialog or the main window.
    QWidget& front() const;

    bool runs() const { return m_window != nullptr; }
    MainWindow& window() const { return *m_window; }
    Shell& shell() const { return m_window->shell(); }
    const TraceFeed& feed() const { return m_window->feed(); }
    const Progress& progress() const { return feed().progress(); }
    StageView& stage() const { return *m_stages.front(); }
    /// The engine has answered all requests, and the window has heard of it.
    bool isAnswered() const { return !feed().waits() && !shell().isOpening(); }
    /// Nothing plays or moves either.
    bool isAtRest() const;
    /// Returns the document as the journal has it now.
    QByteArray journal() const;
    std::string journalView() const;
    /// Returns how many programs have a journal, killed ones included.
    static qsizetype journalCount();
    /// Paints what has asked for it, and returns whether the screen then shows the picture as it is now.
    bool showsPicture();

    /// It is called for each new window, before that opens anything.
    std::function<void()> onLaunch;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void customEvent(QEvent* event) override;

private:
    void kill();
    bool giveTurn(QTimer& work, QEvent& event);
    void deliverEvents();
    void paint();

    Appearance m_look;
    std::unique_ptr<MainWindow> m_window;
    std::vector<StageView*> m_stages;
    QString m_journalPath;
    Prng m_luck;
    bool m_isPrompt = true, m_isEarly = true, m_hasDelivered = false, m_paints = false;
    struct Turns {
        std::chrono::milliseconds first;
        std::chrono::microseconds timePerLook;
    };
    std::map<const QTimer*, Turns> m_turns;  ///< These are drawn again for each gesture.
    QPointer<QTimer> m_engineTurn;
    QList<QPointer<QWidget>> m_unpainted;
};

}  // namespace zab::tests
