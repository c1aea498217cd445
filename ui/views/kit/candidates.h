// SPDX-License-Identifier: GPL-3.0-or-later
// A candidate has the same color wherever a vote for it appears.
#pragma once

#include "ui/views/kit/canvas.h"

namespace zab {

Tone candidateTone(const Canvas& canvas, ServerId candidate);
double candidateWidth(const Canvas& canvas, ServerId candidate, const MyIds& ids);
/// Draws a pill with the candidate's id at the left end of `line`, as part of the current thing. Returns its width.
double drawCandidate(Canvas& canvas, const QRectF& line, ServerId candidate, const MyIds& ids);

}  // namespace zab
