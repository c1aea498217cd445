// SPDX-License-Identifier: GPL-3.0-or-later
// Tells a screen reader what the eye would catch, wherever the focus is: a violation, a new text, a decision, a
// refusal.
#pragma once

#include "engine/core/base/types.h"
#include "ui/widgets/shell/workbench.h"

#include <QWidget>

#include <optional>

namespace zab {

class CaptionBar;
class Shell;

/// Takes no room. To a screen reader it is a notification whose name is what was said last.
class Announcer : public QWidget {
    Q_OBJECT

public:
    /// Also speaks every message.
    Announcer(Shell& shell, const CaptionBar& captions);

    void say(const QString& words);
    /// The rule of that event, as soon as the run has come to it.
    void explain(EventId event);

private:
    void tellNews();
    QStringList newViolations() const;
    QString newDecision() const;

    Workbench m_bench;
    const CaptionBar& m_captions;
    EventId m_heard = 0;  ///< events before this one are no news
    std::optional<EventId> m_unexplained;
    int m_text = 0;  ///< of the lesson's texts so many were told
    QStringList m_headlines;
    bool m_hasBatch = false;
};

}  // namespace zab
