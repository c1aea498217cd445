// SPDX-License-Identifier: GPL-3.0-or-later
// What the user has put into a document, as texts that stay the same when it is saved and opened again.
#pragma once

#include "engine/runs/document/outline.h"

#include <QStringList>

#include <map>
#include <set>

namespace zab::tests {

struct Work {
    /// The run of one ensemble through which the clicker leads.
    struct Example {
        BranchInfo run;
        int ensemble = 0;
        QStringList questions = {};
    };
    struct Votes {
        std::string lesson;
        std::int64_t step = 0;
        std::vector<int> counts;
        auto operator<=>(const Votes&) const = default;
    };

    std::set<QString> texts;  ///< These are the questions, answers and notes that the user has typed.
    std::set<QString> marks;  ///< These are the bookmarks and the edited results, with their places.
    std::set<Votes> votes;
    std::vector<Example> lecture;
    QStringList stops;     ///< This has a line for each stop of the outline, with its options and its note.
    QStringList branches;  ///< This has a line for each branch that would be worth saving.
    /// These lines are sorted. They leave out what Undo does not take back: pins, and the view that a result has kept.
    QStringList contents;
    QStringList tree;  ///< This says of each branch where it comes from.

    static Work of(const std::vector<BranchInfo>& all, const LectureOutline& outline,
                   const std::string& claimVotes = {});
    /// The lecture of a file is known only once its runs have been played. A journal has its view in another file.
    static QStringList branchesIn(const QByteArray& text, const std::optional<std::string>& view = {});

    /// Returns the examples in their order, with their questions and the actions that answer them.
    QString lectureText() const;
    /// Undo and Redo of an edit must restore this.
    QString editedText() const;
    /// A file must keep this.
    QString savedText() const;
};

}  // namespace zab::tests
