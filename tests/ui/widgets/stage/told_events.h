// SPDX-License-Identifier: GPL-3.0-or-later
// The caption on the screen may be that of an earlier batch, so this remembers which event each caption tells of.
#pragma once

#include "ui/bridge/trace_feed.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/engine_text.h"

#include <QHash>

namespace zab::tests {

class ToldEvents {
public:
    /// `shown` is the caption that is on the screen.
    void noteBatch(const TraceFeed& feed, StepSize size, const QString& shown) {
        const Trace& trace = feed.trace();
        const StepSubject& step = feed.progress().told ? *feed.progress().told : feed.view()->subject;
        const QString caption = stepCaptionOf(trace, *feed.view(), feed.progress(), size);
        EventId told = std::max(step.event, step.verdict);
        for (const EventKind kind : {EventKind::Say, EventKind::Ask})
            if (const Event* text = trace.lastMoment(kind, trace.size());
                text && lessonText(std::string(trace.text(text->text))) == caption)
                told = text->id;
        // A sentence that is still on the screen was true when it came on, even if a later step has the same one.
        const bool isNew = std::exchange(m_lastCaption, caption) != caption;
        if (isNew && caption != shown) m_toldBy[caption] = told;
        // No batch brings the translation of the sentence that is on the screen when the language changes.
        if (!m_toldBy.contains(caption)) m_toldBy[caption] = m_lastTold;
        m_lastTold = told;
    }
    /// Returns the newest event that the caption tells of, or nothing if no batch had that caption.
    std::optional<EventId> eventOf(const QString& caption) const {
        return m_toldBy.contains(caption) ? std::optional(m_toldBy[caption]) : std::nullopt;
    }

private:
    QHash<QString, EventId> m_toldBy;
    QString m_lastCaption;
    EventId m_lastTold = kNoEvent;
};

}  // namespace zab::tests
