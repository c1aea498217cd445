// SPDX-License-Identifier: GPL-3.0-or-later
// The topics of a result and their answers, in the current language.
#pragma once

#include "engine/runs/playback/shown_result.h"

#include <QStringList>

namespace zab {

/// About this much fits in a caption. A Chinese character is wide and takes three bytes, so it suits both languages.
inline constexpr qsizetype kBytesOfCaption = 200;

QString topicTitle(ResultTopic topic);

/// Returns as many sentences about these lines as fit in a caption. Lines with equal fates share one.
QString topicAnswer(const std::vector<ChangeLine>& lines, const MyIds& ids);

/// Returns the lecturer's own answer, or that of the chosen topic or line, or the calls of a question about their
/// order. It is empty if there is none of these.
QString chosenAnswer(const ShownResult& result, const MyIds& ids);

/// Returns a paragraph for each topic with the sentences that `caption` lacks, such as "Locks: C1 still holds /l."
QStringList otherAnswers(const ShownResult& result, const QString& caption, const MyIds& ids);

}  // namespace zab
