// SPDX-License-Identifier: GPL-3.0-or-later
// Tells a screen reader what the eye would catch, wherever the focus is: a violation, a new text, a decision, a
// refusal.
#pragma once

#include "engine/core/base/types.h"
#include "ui/widgets/shell/workbench.h"

#include <QTimer>
#include <QWidget>

#include <optional>

namespace zab {

class CaptionBar;
class Shell;

/// The announcer takes no room. A screen reader sees it as a notification named after the last announcement.
class Announcer : public QWidget {
    Q_OBJECT

public:
    /// Also speaks every message.
    Announcer(Shell& shell, const CaptionBar& captions);

    /// Words that follow each other closely become one announcement, in which no line is repeated.
    void say(const QString& words);
    /// Announces the event's rule as soon as the run reaches that event.
    void explain(EventId event);

private:
    void speak();
    void tellNews();
    QStringList newViolations() const;
    QString newDecision() const;

    Workbench m_bench;
    const CaptionBar& m_captions;
    QTimer m_pause;
    QStringList m_unspoken;
    EventId m_heard = 0;  ///< Events before this one are not announced again.
    std::optional<EventId> m_unexplained;
    int m_text = 0;  ///< This many of the lesson's captions have been announced.
    QStringList m_headlines;
    bool m_hasBatch = false;
};

}  // namespace zab
