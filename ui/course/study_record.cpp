// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/course/study_record.h"

#include <QCryptographicHash>
#include <QSettings>

namespace zab {
namespace {

QString studyKey(const QString& name) { return QStringLiteral("answers/") + name; }

QString studyKeyOf(const std::string& question, const char* field) {
    return studyKey(QStringLiteral("%1/%2").arg(
        QLatin1String(
            QCryptographicHash::hash(QByteArray::fromStdString(question), QCryptographicHash::Sha1).left(6).toHex()),
        QLatin1String(field)));
}

QString finishedKeyOf(const CourseLesson& lesson) { return studyKey(QStringLiteral("finished/%1").arg(lesson.number)); }

int answersSoFar(const QSettings& settings) { return settings.value(studyKey(QStringLiteral("count"))).toInt(); }

}  // namespace

void StudyRecord::note(const std::string& question, bool right, QDate today) {
    QSettings settings;
    const int number = answersSoFar(settings) + 1;
    settings.setValue(studyKey(QStringLiteral("count")), number);
    settings.setValue(studyKeyOf(question, "right"), right);
    settings.setValue(studyKeyOf(question, "number"), number);
    settings.setValue(studyKeyOf(question, "day"), today.toString(Qt::ISODate));
}

StudyRecord::Result StudyRecord::resultOf(const std::string& question) {
    const QVariant right = QSettings().value(studyKeyOf(question, "right"));
    if (!right.isValid()) return Result::NotAsked;
    return right.toBool() ? Result::Right : Result::Wrong;
}

int StudyRecord::count(const CourseLesson& lesson, Result result) {
    return static_cast<int>(std::ranges::count_if(
        lesson.questions, [result](const CourseLesson::Asked& q) { return resultOf(q.text) == result; }));
}

std::vector<StudyRecord::Item> StudyRecord::wrong(QDate dueBy) {
    const QSettings settings;
    const auto isDue = [&](const std::string& question) {
        return answersSoFar(settings) - settings.value(studyKeyOf(question, "number")).toInt() >= kAnswersBetween ||
               QDate::fromString(settings.value(studyKeyOf(question, "day")).toString(), Qt::ISODate) < dueBy;
    };
    std::vector<Item> items;
    for (const CourseLesson& lesson : courseLessons())
        for (const CourseLesson::Asked& question : lesson.questions)
            if (resultOf(question.text) == Result::Wrong && (!dueBy.isValid() || isDue(question.text)))
                items.push_back({&lesson, &question});
    return items;
}

void StudyRecord::noteFinished(const CourseLesson& lesson) { QSettings().setValue(finishedKeyOf(lesson), true); }

bool StudyRecord::isFinished(const CourseLesson& lesson) {
    return QSettings().value(finishedKeyOf(lesson)).toBool() || count(lesson, Result::NotAsked) == 0;
}

bool StudyRecord::isEmpty() {
    QSettings settings;
    settings.beginGroup(studyKey({}));
    return settings.allKeys().isEmpty();
}

void StudyRecord::erase() { QSettings().remove(studyKey({})); }

}  // namespace zab
