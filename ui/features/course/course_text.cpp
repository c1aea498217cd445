// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/course_text.h"

#include "engine/simulator/verdicts/clauses.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>

namespace zab {
namespace {

constexpr int kCourseFormat = 1;
/// These are in the order of Course::Kind.
constexpr std::array kCourseKinds{"note", "self-test", "retry", "round", "drill", "lessons", "lecture"};

QString jsonText(std::string_view text) { return QString::fromUtf8(text); }
std::string textOfJson(const QJsonValue& value) { return value.toString().toStdString(); }

QJsonObject jsonOfAsked(const Problem::Asked& asked) {
    QJsonArray rebuttals;
    for (const std::string& rebuttal : asked.rebuttals) rebuttals << jsonText(rebuttal);
    const Subject& subject = asked.subject;
    return {{"text", jsonText(asked.text)},
            {"right", static_cast<int>(asked.right)},
            {"rebuttals", rebuttals},
            {"why", asked.why ? jsonText(publicNameOf(*asked.why)) : QString()},
            {"subject", QJsonArray{static_cast<int>(subject.kind), subject.actor.value, subject.other.value,
                                   qint64{subject.zxid.value}, jsonText(subject.path)}}};
}

Problem::Asked askedOfJson(const QJsonValue& json) {
    Problem::Asked asked;
    asked.text = textOfJson(json[u"text"]);
    asked.right = static_cast<std::size_t>(json[u"right"].toInt());
    for (const auto& rebuttal : json[u"rebuttals"].toArray()) asked.rebuttals.push_back(textOfJson(rebuttal));
    for (int id = 0; id < static_cast<int>(ClauseId::Count_) && !asked.why; ++id)
        if (jsonText(publicNameOf(static_cast<ClauseId>(id))) == json[u"why"].toString())
            asked.why = static_cast<ClauseId>(id);
    const QJsonValue subject = json[u"subject"];
    asked.subject.kind =
        static_cast<Subject::Kind>(std::clamp(subject[0].toInt(), 0, static_cast<int>(Subject::Kind::Event)));
    asked.subject.actor.value = subject[1].toInt();
    asked.subject.other = ServerId{subject[2].toInt()};
    asked.subject.zxid = Zxid{subject[3].toInteger()};
    asked.subject.path = textOfJson(subject[4]);
    return asked;
}

// The script is not here, because the journal has it.
QJsonObject jsonOfStop(const CourseStop& stop, bool isPresent) {
    QJsonObject json{{"id", idOf(stop)}};
    const auto* task = std::get_if<ProblemStop>(&stop);
    if (!task) return json;
    json[u"basic"] = task->exercise.isBasic;
    if (!task->problem) return json;
    json[u"before"] = task->casesBefore;
    json[u"seed"] = qint64{task->problem->name.seed};
    json[u"case"] = task->problem->caseIndex;
    QJsonArray questions;
    for (const Problem::Asked& asked : task->problem->questions) questions << jsonOfAsked(asked);
    if (isPresent) json[u"questions"] = questions;
    return json;
}

ProblemStop problemStopOfJson(Skill skill, const QJsonValue& json) {
    ProblemStop stop{.exercise = {skill, json[u"basic"].toBool()}, .casesBefore = json[u"before"].toInt()};
    if (json[u"seed"].isUndefined()) return stop;
    Problem& problem = stop.problem.emplace();
    problem.name = {skill, std::clamp<std::int64_t>(json[u"seed"].toInteger(), 1, ProblemName::kMostSeed)};
    problem.caseIndex = std::clamp(json[u"case"].toInt(), 0, casesOf(skill) - 1);
    for (const auto& asked : json[u"questions"].toArray()) problem.questions.push_back(askedOfJson(asked));
    return stop;
}

std::optional<CourseStop> stopOfJson(const QJsonValue& json) {
    const QString id = json[u"id"].toString(), name = id.section(u'/', 1);
    if (std::optional<CourseStop> builtIn = builtInStop(id)) return builtIn;
    if (id.startsWith(u"question/")) return QuestionStop{name.toUInt()};
    if (const std::optional<Skill> skill = skillNamed(name.toStdString()); skill && id.startsWith(u"skills/"))
        return problemStopOfJson(*skill, json);
    std::vector<const CourseLesson*> lessons = storiesAndLessons();
    lessons.push_back(&courseTour());
    for (const CourseLesson* lesson : lessons) {
        for (const CourseLesson::Asked& question : lesson->questions)
            if (const StudyRecord::Item item{lesson, &question}; idOf(item) == id) return item;
    }
    return std::nullopt;
}

QJsonObject jsonOfCourse(const Course& course) {
    QJsonArray stops;
    for (const CourseStop& stop : course.stops) stops << jsonOfStop(stop, &stop == &course.stop());
    return {{"kind", kCourseKinds.at(static_cast<std::size_t>(course.kind))},
            {"stops", stops},
            {"place", static_cast<int>(course.place)},
            {"path", course.path ? course.path->pathId : ""},
            {"over", course.isOver}};
}

std::optional<Course> courseOfJson(const QJsonValue& json) {
    const auto* kind = std::ranges::find(kCourseKinds, textOfJson(json[u"kind"]));
    if (kind == kCourseKinds.end()) return std::nullopt;
    Course course{.kind = static_cast<Course::Kind>(kind - kCourseKinds.begin()), .isOver = json[u"over"].toBool()};
    bool hasPlace = false;
    for (int index = 0; const auto& stored : json[u"stops"].toArray()) {
        const bool isPresent = index++ == json[u"place"].toInt();
        std::optional<CourseStop> stop = stopOfJson(stored);
        if (!stop) continue;
        if (isPresent) course.place = course.stops.size();
        hasPlace = hasPlace || isPresent;
        course.stops.push_back(std::move(*stop));
    }
    for (const Plan& path : coursePaths())
        if (json[u"path"].toString() == QLatin1String(path.pathId)) course.path = &path;
    return hasPlace ? std::optional(std::move(course)) : std::nullopt;
}

}  // namespace

QByteArray textOfCourses(const std::vector<Course>& courses) {
    QJsonArray all;
    for (const Course& course : courses) all << jsonOfCourse(course);
    return QJsonDocument(QJsonObject{{"format", kCourseFormat}, {"courses", all}}).toJson(QJsonDocument::Compact);
}

std::vector<Course> coursesOfText(const QByteArray& text) {
    const QJsonDocument json = QJsonDocument::fromJson(text);
    if (json[u"format"].toInt() != kCourseFormat) return {};
    std::vector<Course> courses;
    for (const auto& stored : json[u"courses"].toArray())
        if (std::optional<Course> course = courseOfJson(stored)) courses.push_back(std::move(*course));
    return courses;
}

std::string textOfVotes(const ClaimVotes& votes) {
    QJsonObject all;
    for (const auto& [id, given] : votes) {
        QJsonArray counts;
        for (const int count : given.counts) counts << count;
        if (std::ranges::any_of(given.counts, std::identity())) all[id] = counts;
    }
    return all.isEmpty() ? std::string() : QJsonDocument(all).toJson(QJsonDocument::Compact).toStdString();
}

ClaimVotes votesOfText(const std::string& text) {
    const QJsonObject all = QJsonDocument::fromJson(QByteArray::fromStdString(text)).object();
    ClaimVotes votes;
    for (const QString& id : all.keys())
        for (const auto& count : all[id].toArray()) votes[id].counts.push_back(count.toInt());
    return votes;
}

}  // namespace zab
