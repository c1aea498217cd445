// SPDX-License-Identifier: GPL-3.0-or-later
// The explainer's answers in the current language, for the details drawer and for zab explain.
#pragma once

#include "engine/runtime/host/batch.h"
#include "engine/teaching/explain/subject_explanation.h"

#include <QCoreApplication>

namespace zab {

/// All texts are plain: a path in them is a user's.
struct AnswerWords {
    /// A question, a forecast, or a repair's label.
    static QString of(const Clause& clause, const Trace& trace);
    static QString of(const Fact& fact, const Trace& trace);

    /// "Write 1.4", "C2", "/a" or "Servers".
    static QString nameOf(const Subject& subject, const Trace& trace);

    /// The one line that all bystanders share if they merely survived. Empty if there are none.
    static QString bystandersLine(const std::vector<ChangeLine>& changes, const Trace& trace);
    static QString storyHeading(const Subject& subject, const Trace& trace);
    /// "+310 ms"
    static QString timeOf(const StoryLine& line);
    static QString of(const StoryLine& line, const Trace& trace);

    static QString changesHeading() { return tr("What changed?"); }
    static QString forecastHeading() { return tr("If you do nothing"); }
    static QString repairsHeading() { return tr("What would change that"); }
    static QString actionsAheadNote() { return tr("This leaves out the actions that come later in this run."); }
    static QString questionAheadNote() { return tr("Forecasts are hidden while the lesson has a question ahead."); }
    static QString openQuestionNote() { return tr("Explanations are hidden until the open question is answered."); }

    Q_DECLARE_TR_FUNCTIONS(zab::AnswerWords)
};

/// Such a clause has no words of its own. It tells the event of its Fact.
bool quotesItsEvent(ClauseId id);
/// The number of the lesson that teaches what the answer is about; 0 if there is none.
int lessonBehind(const Answer& answer);

}  // namespace zab
