// SPDX-License-Identifier: GPL-3.0-or-later
// A lecture as a row of slides: every text with its stage, and the steps that lead from one to the next.
#pragma once

#include "ui/export/reel.h"

namespace zab {

class Language;

struct Slide {
    Batch still;
    bool isStep = false;  ///< on the way to the next text, bookmark or end
    /// Of a step, the one that it is there for, if it was chosen so; else those since the slide before that is no step.
    std::vector<KeyMoment> moments = {};

    QString sentence() const { return isStep && !moments.empty() ? sentenceOf(moments.front(), still.trace) : sentenceOf(still); }
};

/// One future.
struct Chapter {
    std::vector<Slide> slides;
    bool isOfEarlierClass = false;  ///< the same lesson was given once more after it

    const BranchInfo& branch() const { return slides.front().still.progress.branch; }
};

struct Lecture {
    /// Between two texts.
    static constexpr std::size_t kMostSteps = 40;

    std::vector<Chapter> chapters;
    bool isWhole = true;  ///< it has every key moment

    /// In the present language: that of its lesson, if it has only one.
    QString title() const;
    /// Empty where the title says it.
    QString headingOf(const Chapter& chapter) const;
};

/// What happens before the first text. In a lesson it only sets the stage.
enum class Prelude : bool { LeftOut,
                            Told };

/// Of that passage of the shown future. Without one: every lesson of the document, and each future that is shown, has a name or has work in it, from where it begins.
/// Lessons stand in the order in which they were given; what an earlier class has answered in the same lesson stands last.
Lecture lectureOf(Reel& reel, std::optional<Passage> passage, Prelude prelude);

/// Texts, questions with their answers and votes, notes, and the key moments between them, in the present language.
QByteArray markdownOf(const Lecture& lecture);

struct PageOptions {
    QString language;       ///< in which it opens, and which is in use again afterwards
    bool hasIndex = false;  ///< it is a page of the site
};

/// One HTML file that needs no other, in both languages and both themes. Steps are left out until it is below kLargestPage, if that helps; then `isWhole` becomes false.
constexpr qsizetype kLargestPage = 1'900'000;
QByteArray lecturePage(const Lecture& lecture, const PageOptions& options, Language& texts, const Pulse& pulse, bool& isWhole);

/// By their names: index.html, and a page for each lesson and for each run that answers a question that people ask.
std::map<QString, QByteArray> lectureSite(const QString& language, Language& texts, const Pulse& pulse);

}  // namespace zab
