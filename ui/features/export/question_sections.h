// SPDX-License-Identifier: GPL-3.0-or-later
// The handout gives each of the lecturer's own questions a picture for each answer. Other results get a line.
#pragma once

#include "ui/features/export/lecture.h"

namespace zab {

struct QuestionSection {
    struct Answer {
        const Panel* panel = nullptr;  ///< It lives as long as the chapter.
        QStringList before = {}, otherTopics = {};
    };

    QString question;                  ///< This is empty for a what-if, and after the last question was dismissed.
    std::vector<Answer> answers = {};  ///< A question that was left open has none.
    QStringList after = {};
    StopDetails details = {};
    std::optional<std::size_t> stop = {};  ///< This is its index in the outline. A what-if has none.
};

/// A question has no section if its results are omitted, or if another chapter tells them.
std::vector<QuestionSection> questionSectionsOf(const Chapter& chapter);
/// Whether the stop comes before the chapter's first question, and does not merely prepare it.
bool precedesQuestions(const Stop& stop, const Chapter& chapter);
/// Returns the note of the panel's bookmark without its question, unless that note is the panel's title.
QString privateNoteOf(const Panel& panel);

// These two differ from the lecture's own words only where it has questions.
QString handoutTitleOf(const Lecture& lecture);
QString handoutHeadingOf(const Chapter& chapter, const Lecture& lecture);

}  // namespace zab
