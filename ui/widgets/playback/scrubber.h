// SPDX-License-Identifier: GPL-3.0-or-later
// The slider of the caption bar. Its stops are the captions of a lesson, or the key moments of any other run.
#pragma once

#include "engine/core/base/event.h"
#include "ui/drawing/theme/theme.h"

#include <QSlider>

#include <vector>

namespace zab {

class Shell;

/// The stops are evenly spaced, because an election takes milliseconds and a timeout takes seconds.
class Scrubber : public QSlider {
    Q_OBJECT
public:
    /// Of the slider's value, from one stop to the next.
    static constexpr int kPerStop = 100;

    explicit Scrubber(Shell& shell);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    bool event(QEvent* event) override;

private:
    struct Stop {
        SimTime time;
        Ink ink = Ink::TextSoft;
        EventId event = kNoEvent;
        QString ahead = {};  ///< names an action of the user that playing on will repeat
        bool operator==(const Stop&) const = default;
    };
    bool isByCaptions() const;
    void followRun();
    void listCaptions();
    void listMoments();
    void listActionsAhead();
    void paintActionsAhead(QPainter& painter) const;
    int valueAt(SimTime time) const;
    double xOf(int value) const;
    int valueAtX(double x) const;
    void seek(int value);

    Shell& m_shell;
    std::vector<Stop> m_stops;  ///< the first is the start and the last is the end
    const void* m_script = nullptr;
    int m_branch = -1;
    std::optional<int> m_wanted;  ///< asked for while the engine was still busy
};

}  // namespace zab
