// SPDX-License-Identifier: GPL-3.0-or-later
// How somebody who studies alone has answered. It is kept in the settings of this computer, and nowhere else.
#pragma once

#include "engine/teaching/practice/problem.h"
#include "ui/features/course/answer_history.h"
#include "ui/features/course/challenges.h"
#include "ui/features/course/curriculum.h"
#include "ui/features/course/guide.h"

#include <QObject>

namespace zab {

/// Tells the window whether a change of the record has reached the disk.
class StudyRecordSignals : public QObject {
    Q_OBJECT
public:
    static StudyRecordSignals& shared();

signals:
    void stored(bool hasWorked);
};

class StudyRecord {
public:
    enum class Result : std::uint8_t {
        NotAsked,
        Wrong,
        Right,
    };
    struct Item {
        const CourseLesson* lesson = nullptr;
        const CourseLesson::Asked* question = nullptr;
    };
    /// Where the student is on a path.
    struct Place {
        std::size_t stop = 0;  ///< from 0; the number of stops once all are done
        int caption = 1;       ///< among the stop's captions, from 1
        auto operator<=>(const Place&) const = default;
    };

    /// Records an answer, where only the first choice of a day counts, unless the student has asked to retry the
    /// question. A shipped question is stored by its id, whatever its wording, and any other question by its text.
    static void note(const std::string& question, bool right, bool isRetry = false);
    static Result resultOf(const std::string& question);
    static int count(const CourseLesson& lesson, Result result);
    /// These two return the questions in the order of the course.
    static std::vector<Item> wrong();
    static std::vector<Item> due();
    /// Records the answer to the problem's question with that index, unless the question has one already.
    static void noteProblem(const Problem& problem, int question, bool right);
    static bool isAnswered(const ProblemName& name);
    /// All of the problem's questions were answered right.
    static bool isSolved(const ProblemName& name);
    static AnswerHistory historyOf(Skill skill);
    static void noteFinished(const CourseLesson& lesson);
    /// It was played to its end, or all of its questions were answered.
    static bool isFinished(const CourseLesson& lesson);
    static void notePlace(const Plan& path, Place place);
    /// None if the student has not begun.
    static std::optional<Place> place(const Plan& path);
    static bool isFinished(const Plan& path);
    /// The path with which the student should go on: the latest that is under way, or else the first unfinished one.
    static const Plan& currentPath();
    /// The win with the fewest moves is kept.
    static void noteWon(const CourseChallenge& challenge, int moves, const QString& shareCode);
    /// Empty if it has not been won.
    static QString codeOfWin(const CourseChallenge& challenge);
    /// 0 if it has not been won.
    static int fewestMoves(const CourseChallenge& challenge);
    static int challengesWon();
    /// What the student has said about a claim of the study guide. It counts by the same rule as note().
    static void noteJudged(const GuideEntry& claim, Truth guess, bool isRetry = false);
    /// Whether the student knew the answer to an interview question, as they say themselves.
    static void noteRecalled(const GuideEntry& question, bool hasKnownIt);
    static std::optional<Truth> judgmentOf(const GuideEntry& claim);
    /// What the student said before the claim was changed. It stays stored, but no longer counts.
    static std::optional<Truth> earlierJudgmentOf(const GuideEntry& claim);
    static Result resultOf(const GuideEntry& claim);
    static int countClaims(Result result);
    static bool isDue(const GuideEntry& claim);

    /// The record as a .zabprogress file.
    static QByteArray toFile();
    /// Merges a file into the record, keeping all answers, the shorter win and the further place. Returns an empty
    /// string, or why nothing was added.
    static QString addFile(const QByteArray& json);

    static QDate today();
    /// Replaces the system's date, so that a test can go through the weeks. An invalid date brings it back.
    static void setToday(QDate day);

    static bool isEmpty();
    static void erase();
    /// From now on, this process stores no progress. A lesson that plays by itself was not studied.
    static void stopRecording();
};

}  // namespace zab
