// SPDX-License-Identifier: GPL-3.0-or-later
// The slider of the caption bar. Its stops are the captions of a lesson, the key moments of a real ensemble, or the
// experiments of any other run.
#pragma once

#include "engine/core/base/event.h"
#include "ui/drawing/theme/theme.h"
#include "ui/widgets/playback/stretches.h"

#include <QSlider>

#include <vector>

namespace zab {

class Shell;

/// The stops are evenly spaced, because an election takes milliseconds and a timeout takes seconds.
class Scrubber : public QSlider {
    Q_OBJECT
public:
    /// The slider's value grows by this much from one stop to the next.
    static constexpr int kPerStop = 100;

    explicit Scrubber(Shell& shell);

    /// Empty in a lesson and for a real ensemble.
    const Stretches& stretches() const { return m_stretches; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    bool event(QEvent* event) override;

private:
    struct Stop {
        std::int64_t at = 0;  ///< microseconds for a real ensemble, and a number of events between experiments
        Ink ink = Ink::TextSoft;
        EventId event = kNoEvent;
        bool operator==(const Stop&) const = default;
    };
    bool isByCaptions() const;
    void followRun();
    void listCaptions();
    void listMoments();
    void listExperiments();
    void arrangeStretches();
    void describe();
    QString warningOfNextAction() const;
    QString tipAt(int x) const;
    QFont labelFont() const;
    double trackY() const;
    void paintDots(QPainter& painter) const;
    void paintStretches(QPainter& painter) const;
    void paintLabels(QPainter& painter) const;
    void paintActionsAhead(QPainter& painter) const;
    int presentValue() const;
    int valueAt(std::int64_t at) const;
    double xOf(int value) const;
    int valueAtX(double x) const;
    void seek(int value);

    Shell& m_shell;
    std::vector<Stop> m_stops;  ///< the first is the start and the last is the end
    Stretches m_stretches;
    std::optional<QPoint> m_click;  ///< where the button went down, until that turns into a drag
    int m_branch = -1;
    SimTime m_end;                ///< The run ended at this time when its experiments were listed.
    std::optional<int> m_wanted;  ///< asked for while the engine was still busy
};

}  // namespace zab
