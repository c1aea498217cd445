// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/course.h"

#include "ui/words/text/text_ids.h"

#include <QCoreApplication>

#include <algorithm>

namespace zab {
namespace {

struct StopIds {
    QString operator()(const CourseLesson* lesson) const { return TextIds::idOfScript(lesson->path); }
    QString operator()(const GuideEntry* entry) const { return QStringLiteral("guide/") + QLatin1String(entry->id); }
    QString operator()(const ProblemStop& stop) const {
        return QStringLiteral("skills/") + QString::fromUtf8(skillId(stop.exercise.skill));
    }
    QString operator()(QuestionStop stop) const { return QStringLiteral("question/%1").arg(stop.index); }
    QString operator()(const StudyRecord::Item& item) const {
        const QString script = (*this)(item.lesson) + u'/';
        const QStringList ids = TextIds::shipped().idsOf(QString::fromStdString(item.question->text));
        const auto own = std::ranges::find_if(ids, [&script](const QString& id) { return id.startsWith(script); });
        return own == ids.end() ? QString() : *own;
    }
};

CourseMove goForward(Course course, const RunAtStop& run, bool isSingleStep) {
    using enum CourseRequest;
    if (run.isWhatIf) {
        const bool hasEnded = run.returnsFromWhatIf && !isSingleStep && !run.isPlaying && !run.awaitsResult;
        return {std::move(course), hasEnded ? OpenStop : OrdinaryStep};
    }
    if (run.isAnswered) return afterLeavingStop(std::move(course));
    if (isSingleStep || !run.playsToAnswer) return {std::move(course), OrdinaryStep};
    return {std::move(course), run.isPlaying ? SkipToAnswer : PlayToAnswer};
}

CourseMove goBackward(Course course, const RunAtStop& run, bool isSingleStep) {
    using enum CourseRequest;
    if (!run.isAtQuestion) return {std::move(course), isSingleStep ? OrdinaryStep : BackToQuestion};
    return afterGoingBack(std::move(course));
}

}  // namespace

QString idOf(const CourseStop& stop) { return std::visit(StopIds(), stop); }

std::optional<CourseStop> builtInStop(const QString& id) {
    if (id.startsWith(u"guide/")) {
        const GuideEntry* entry = guideEntryNamed(id.section(u'/', 1));
        return entry ? std::optional<CourseStop>(entry) : std::nullopt;
    }
    std::vector<const CourseLesson*> lessons = storiesAndLessons();
    lessons.push_back(&courseTour());
    const auto lesson = std::ranges::find(lessons, id, StopIds());
    return lesson == lessons.end() ? std::nullopt : std::optional<CourseStop>(*lesson);
}

CourseMove afterKey(Course course, const RunAtStop& run, CourseKey key) {
    const bool goesBack = key == CourseKey::Back || key == CourseKey::StepBack;
    const bool isSingleStep = key == CourseKey::Step || key == CourseKey::StepBack;
    course.waitingKey.reset();
    const bool staysInRun = run.isWhatIf || (!run.playsToAnswer && !run.isAtQuestion);
    if (goesBack && staysInRun && (isSingleStep || !run.isLate))
        return {std::move(course), CourseRequest::OrdinaryStep};
    if (run.isLate) {
        course.waitingKey = key;
        return {std::move(course), CourseRequest::Nothing};
    }
    return (goesBack ? goBackward : goForward)(std::move(course), run, isSingleStep);
}

CourseMove afterLeavingStop(Course course) {
    course.isOver = course.place + 1 == course.stops.size();
    if (!course.isOver) ++course.place;
    const CourseRequest request = course.isOver ? CourseRequest::End : CourseRequest::OpenStop;
    return {std::move(course), request};
}

CourseMove afterGoingBack(Course course) {
    if (course.place == 0) return {std::move(course), CourseRequest::Nothing};
    --course.place;
    course.isOver = false;
    return {std::move(course), CourseRequest::OpenAtAnswer};
}

QString placeText(const Course& course) {
    const auto counted = [](auto place, auto all) {
        return QCoreApplication::translate("Course", "%1 of %2").arg(place + 1).arg(all);
    };
    if (!course.outlastsSideTrips() || (course.stops.size() == 1 && course.kind != Course::Kind::Round)) return {};
    const auto* entry = course.stopAs<const GuideEntry*>();
    if (!entry || course.kind != Course::Kind::Note) return counted(course.place, course.stops.size());
    const auto isOfSection = [topic = (*entry)->topic](const CourseStop& stop) {
        const auto* other = std::get_if<const GuideEntry*>(&stop);
        return other && (*other)->topic == topic;
    };
    const auto before = std::ranges::count_if(std::span(course.stops).first(course.place), isOfSection);
    return guideTopicTitle((*entry)->topic) + QStringLiteral(" · ") +
           counted(before, std::ranges::count_if(course.stops, isOfSection));
}

}  // namespace zab
