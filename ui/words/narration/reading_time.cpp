// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/narration/reading_time.h"

#include "engine/runs/playback/told_step.h"

#include <QRegularExpression>

#include <algorithm>

namespace zab {

int readingTimeMs(const QString& text) {
    // A Chinese sentence has about five characters for every three English words.
    constexpr int kWordMs = 200, kHanCharacterMs = 120;
    constexpr int kListedNameMs = 100;  // The eye takes in "S1, S2, S3" almost at once.
    static const QRegularExpression piece(
        QStringLiteral(R"(([\x{4e00}-\x{9fff}])|([SC]\d+[,\x{3001}])|[\p{L}\d][^\s\x{3001}-\x{9fff}]*)"));
    int ms = 0;
    for (const QRegularExpressionMatch& match : piece.globalMatch(text)) {
        if (match.capturedLength(1) > 0) ms += kHanCharacterMs;
        else ms += match.capturedLength(2) > 0 ? kListedNameMs : kWordMs;
    }
    return std::max(ms, static_cast<int>(kShortestCaptionUs / 1000));
}

}  // namespace zab
