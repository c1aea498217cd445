// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/candidates.h"

#include "ui/drawing/theme/server_colors.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr Type kCandidatePillType{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};

}  // namespace

Tone candidateTone(const Canvas& canvas, ServerId candidate) {
    if (!candidate) return canvas.plain();
    const QColor color = candidateColor(candidate, canvas.isDark());
    return {color, color, canvas.color(Ink::Surface)};
}

double candidateWidth(const Canvas& canvas, ServerId candidate, const MyIds& ids) {
    return std::max(2.4, canvas.widthOf(serverWord(candidate, ids), kCandidatePillType) + 1);
}

double drawCandidate(Canvas& canvas, const QRectF& line, ServerId candidate, const MyIds& ids) {
    const double height = std::min(1.5, line.height() - 0.1);
    const QRectF pill(line.left(), line.center().y() - height / 2,
                      std::min(line.width(), candidateWidth(canvas, candidate, ids)), height);
    canvas.box(pill, candidateTone(canvas, candidate), Edge::Thin, height / 2);
    canvas.text(pill, {serverWord(candidate, ids), shortIdWord(candidate, ids), {}}, kCandidatePillType);
    return pill.width();
}

}  // namespace zab
