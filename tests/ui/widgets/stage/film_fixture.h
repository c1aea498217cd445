// SPDX-License-Identifier: GPL-3.0-or-later
// The real window on a held clock, one frame after the other, with the picture and the caption that a class would see.
#pragma once

#include "engine/runtime/host/job.h"
#include "engine/runtime/host/lab_host.h"
#include "tests/engine/script_of.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/widgets/stage/stage_private.h"

namespace zab {

class FilmFixture : public WindowFixture {
protected:
    static constexpr int kFrameMs = 40;

    /// The engine takes turns with the window, as in a browser, so the same actions always give the same frames.
    void makeFilmedWindow() {
        Job::usesThreads = false;
        AnimationTimer::hold();
        qApp->installEventFilter(this);
        makeWindow();
        qApp->removeEventFilter(this);
        m_window->setUpdatesEnabled(false);  // Painting would take most of the time.
    }
    void open(const std::string& script) {
        m_window->documents().open(tests::scriptOf(script));
        catchUp();
    }
    /// Plays the script at once, and leaves the picture at rest.
    void openPlayed(const std::string& script) {
        open(script);
        m_window->client().playScript();
        catchUp();
        AnimationTimer::skip(std::chrono::minutes(1));
        nextFrame();
    }
    void give(const std::string& line) {
        const auto parsed = parseLine(line, m_window->client().scenario());
        if (const auto* statement = std::get_if<Statement>(&parsed)) m_window->client().runAtOnce(*statement);
    }
    const StageScene& picture() const { return StageViewAccess::of(stage()).shownScene(); }
    QString captionOfClass() const { return part<CaptionBar>().forClass().caption; }

    void nextFrame() {
        catchUp();
        AnimationTimer::skip(std::chrono::milliseconds(kFrameMs));
        m_nowMs += kFrameMs;
        tick(StageViewAccess::of(stage()).frame);
        catchUp();
        tick(*m_host->findChild<QTimer*>());
        catchUp();
        picture();  // Nothing is painted, and a motion starts only from a picture that has been built.
    }
    /// Calls `look` for each frame, until the run has paused and its picture rests, or until the time is up.
    void film(int limitMs, const std::function<void()>& look) {
        for (int ms = 0; ms < limitMs; ms += kFrameMs) {
            nextFrame();
            look();
            if (!progress().playing && !StageViewAccess::of(stage()).frame.isActive()) return;
        }
    }

    /// No widget owns the engine, so it is noticed when it is made.
    bool eventFilter(QObject* watched, QEvent*) override {
        if (auto* host = qobject_cast<LabHost*>(watched)) m_host = host;
        return false;
    }

    int m_nowMs = 0;

private:
    static void tick(QTimer& timer) {
        if (!timer.isActive()) return;
        if (timer.isSingleShot()) timer.stop();
        QMetaObject::invokeMethod(&timer, "timeout");
    }
    void catchUp() const {
        do {
            QCoreApplication::processEvents();
            tick(*m_window->feed().findChild<QTimer*>(QString(), Qt::FindDirectChildrenOnly));
        } while (m_window->feed().waits());
        tick(*shell().bench.lens.findChild<QTimer*>());  // Its news would otherwise come in any later frame.
    }

    LabHost* m_host = nullptr;
};

}  // namespace zab
