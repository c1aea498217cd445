// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/lecture_course.h"

#include "engine/runs/document/result_choices.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/verdict_words.h"

#include <QCoreApplication>

namespace zab {

std::optional<CourseStop> courseStopOf(const LectureOutline& outline, std::size_t index) {
    const std::string& id = outline.at(index).builtIn;
    return id.empty() ? QuestionStop{index} : builtInStop(QString::fromStdString(id));
}

QString titleOf(const CourseLesson& lesson) {
    const QString title = lessonText(lesson.title);
    if (lesson.number == 0) return QCoreApplication::translate("Course", "Lesson: %1").arg(title);
    return QCoreApplication::translate("Course", "Lesson %1: %2").arg(lesson.number).arg(title);
}

QString answerWordsOf(const OwnQuestion& question, const BranchInfo& run, const MyIds& myIds) {
    const Verdict* answer = question.lastAnswer();
    if (!answer) return {};
    const ResultChoice choice = choiceAt(placeOf(*answer), run.choices);
    return choice.hasOwnAnswer() ? QString::fromStdString(shownOwnText(choice.answer)) : verdictText(*answer, myIds);
}

QString titleOf(const LectureStop& stop) {
    if (stop.builtIn.empty()) return QString::fromStdString(stop.question.text).simplified();
    const QString id = QString::fromStdString(stop.builtIn);
    const std::optional<CourseStop> known = builtInStop(id);
    if (!known) return QCoreApplication::translate("Course", "Not in this version of ZabLab: %1").arg(id);
    if (const auto* lesson = std::get_if<const CourseLesson*>(&*known)) return titleOf(**lesson);
    const GuideEntry& entry = *std::get<const GuideEntry*>(*known);
    const QString words = guideWords(entry.question);
    return entry.grade ? QCoreApplication::translate("Course", "Claim: %1").arg(words) : words;
}

}  // namespace zab
