// SPDX-License-Identifier: GPL-3.0-or-later
// A lecture as a sequence of stops: each caption with its picture, and the key moments that lead to the next.
#pragma once

#include "engine/runs/playback/own_questions.h"
#include "ui/features/export/exported_run.h"

#include <QStringList>

#include <map>

namespace zab {

class Language;

/// A stop is a caption, a bookmark, a result or an end, with the key moments since the previous stop.
struct Stop : Panel {
    std::vector<KeyMoment> moments = {};
    /// These show the most important moments, by their index in `moments`.
    std::map<std::size_t, Batch> pictures = {};
};

/// A chapter covers one branch.
struct Chapter {
    std::vector<Stop> stops;
    bool isCut = false;             ///< Stops beyond ExportedRun::kMostStops were left out.
    bool isOfEarlierClass = false;  ///< The same lesson was given again later.
    bool hasAllResults = true;
    /// The branch has repeated the actions of this one, and is told in its place.
    std::optional<BranchInfo> original = {};
    std::vector<OwnQuestion> questions = {};
    ExportRange range = {};
    /// The servers of the lecturer's own example, before the first action. Other runs have none.
    std::shared_ptr<const ClusterView> startingState = {};

    const BranchInfo& branch() const { return stops.front().still.progress.branch; }
};

struct Lecture {
    /// At most this many pictures appear between two captions.
    static constexpr std::size_t kMostPictures = 40;
    /// Results get stops of their own until a branch has so many.
    static constexpr std::size_t kMostResults = 120;

    std::vector<Chapter> chapters;
    LectureOutline outline;              ///< This is empty if the lecture covers only a range.
    std::vector<BranchFailure> remarks;  ///< as ExportedRun::remarks

    /// Whether the lecture includes every key moment.
    bool isWhole() const;
    /// Returns the title in the current language. A lecture with a single lesson has that lesson's title.
    QString title() const;
    /// Returns the chapter's heading, or nothing if the lecture's title already names it.
    QString headingOf(const Chapter& chapter) const;
    /// Returns the notices for the end of the lecture, such as that it was cut short or that a line failed.
    QStringList closingWords() const;
};

/// How to show what happens before the first caption, which in a lesson is only setup.
enum class Prelude : bool { InWords, WithSteps };

/// Returns the lecture for that range of the shown branch. Without a range, it covers every lesson of the document, and
/// each branch that is shown, comes from the file, has a name or contains work. Lessons appear in the order in which
/// they were given, and an earlier class's answers to the same lesson come last.
Lecture lectureOf(ExportedRun& exportedRun, std::optional<ExportRange> range, Prelude prelude);

/// Returns the lecture in the current language: its captions, questions, answers, votes, notes and key moments.
QByteArray markdownOf(const Lecture& lecture);

struct PageOptions {
    QString language;       ///< The page opens in this language, and the app returns to it after the export.
    bool hasIndex = false;  ///< it is a page of the site
};

/// One HTML file that needs no other, in both languages and both themes. Pictures of steps, and never their words, are
/// left out until it is below kLargestPage, if that helps.
constexpr qsizetype kLargestPage = 1'900'000;
QByteArray lecturePage(const Lecture& lecture, const PageOptions& options, Language& texts, const Pulse& pulse);

/// Returns the site's files by name: index.html, and a page for each lesson and each run of the FAQ.
std::map<QString, QByteArray> lectureSite(const QString& language, Language& texts, const Pulse& pulse);

}  // namespace zab
