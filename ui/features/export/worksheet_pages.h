// SPDX-License-Identifier: GPL-3.0-or-later
// The worksheet of a lecture asks its questions over their starting pictures, and its key answers them.
#pragma once

#include "engine/core/base/slices.h"
#include "engine/runs/document/document.h"
#include "ui/features/export/still_pictures.h"
#include "ui/features/worksheet/worksheet_html.h"

namespace zab {

/// It has no words of ZabLab's yet, so it can be made in another thread.
struct LectureSheet {
    struct Item {
        LectureStop stop;
        std::optional<Batch> start = {}, answer = {};  ///< A claim has no pictures.
        std::shared_ptr<const Question> ofLesson = {};
    };
    std::vector<Item> items;
};

/// Each slice plays one stop.
Slices<LectureSheet> lectureSheetInSlices(Document document);

/// Writes the sheet in the current language, as a PDF or else as a web page. Returns the reason if that fails.
QString writeWorksheet(const LectureSheet& sheet, SheetSide side, const QString& path);

}  // namespace zab
