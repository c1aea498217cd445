// SPDX-License-Identifier: GPL-3.0-or-later
// A key moment in the words of a first lecture, for large type.
#pragma once

#include "engine/trace/trace.h"

#include <QStringList>

namespace zab {

/// It tells what has happened, not what is, so it stays true while the run goes on. Where there is no shorter sentence,
/// that of narrate().
QString milestoneSentence(const Event& event, const Trace& trace);

/// Commands, told in one go: crashes in a row are one sentence. Of more sentences than kMostDeedsTold the middle is
/// left out.
constexpr std::size_t kMostDeedsTold = 20;  // more than an ensemble has servers
QString deedSentences(const std::vector<EventId>& deeds, const Trace& trace);

/// One sentence for each of these events, up to the first that the trace does not have. A decision is told with its
/// reason.
QStringList storySentences(const std::vector<EventId>& story, const Trace& trace);

}  // namespace zab
