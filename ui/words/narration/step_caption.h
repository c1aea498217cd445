// SPDX-License-Identifier: GPL-3.0-or-later
// The caption says what the last step did. It words ClusterView::subject, so a step back tells what was told
// before. A standing condition, such as "S5 is cut off", is a badge in the view and never takes the caption's place.
#pragma once

#include "engine/simulator/lab/step.h"
#include "engine/simulator/trace/trace.h"
#include "engine/teaching/badges/badge.h"

#include <QStringList>

#include <optional>

namespace zab {

struct ClusterView;
struct Progress;

/// Each is nullptr where there is none, and valid as long as the trace stays as it is.
struct Narration {
    const Event* text = nullptr;      ///< what the lesson has said or asked, as long as nothing has happened since
    const Event* question = nullptr;  ///< the lesson's last text, if it is a question: its answer is being played
};

/// Looks at no more than the newest 20,000 events.
Narration narrationOf(const Trace& trace);

/// A question can go on in lines that are numbered from "1. ". The picture lists those, and the caption has the rest.
QStringList stepsOfQuestion(const QString& question);
QString withoutSteps(const QString& question);

/// What is said of that run in large type: a text of the lesson, or else the last step or its verdict.
QString headlineOf(const Narration& n, const Trace& trace, const ClusterView& view, const Progress& progress);

/// Returns what a caption says of this moment: the lesson's text, or else the last step or its verdict. The views read
/// only the names in it, so the lesson's text is not translated.
QString wordsOfMoment(const Trace& trace, const ClusterView& view);
/// Returns the result that the caption tells instead of the last step, or an empty text if there is none.
QString resultInsteadOfStep(const Progress& progress, const MyIds& ids);

/// The event that the caption names and the view emphasizes; nullptr if there is none to emphasize.
const Event* focusOf(const ClusterView& view, const Trace& trace, ViewKind kind);

/// The headline, or the words for one event if the run is paused after a small step.
QString stepCaptionOf(const Trace& trace, const ClusterView& view, const Progress& progress, StepSize size);

/// The standing condition, as a view shows it.
struct ConditionBadge {
    bool hasRow = false;  ///< kept free between two conditions, so that the picture does not jump
    std::optional<Badge> condition = {};
    bool operator==(const ConditionBadge&) const = default;
};

/// A lesson that speaks has none, and neither has a healthy ensemble.
/// `isAsked`: this run or the one beside it is at a question, whose answer a condition
/// could give away.
ConditionBadge badgeOf(const Progress& progress, bool isAsked);

}  // namespace zab
