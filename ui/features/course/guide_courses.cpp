// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/guide_courses.h"

#include <algorithm>

namespace zab {

Course courseOfNote(std::optional<GuideTopic> section, const GuideEntry* first) {
    Course course{Course::Kind::Note};
    for (const GuideEntry* claim : claimsOfNote(section)) {
        if (claim == first) course.place = course.stops.size();
        course.stops.emplace_back(claim);
    }
    return course;
}

Course courseOfFaultyClaims() {
    Course course{Course::Kind::Note};
    for (const GuideEntry* claim : claimsOfNote({}))
        if (claim->needsCorrecting()) course.stops.emplace_back(claim);
    return course;
}

Course selfTestFrom(const GuideEntry& first) {
    Course course{Course::Kind::SelfTest, {&first}};
    if (!first.grade) return course;
    std::vector<const GuideEntry*> claims = claimsOfNote({});
    std::ranges::rotate(claims, std::ranges::find(claims, &first));
    for (const GuideEntry* claim : claims)
        if (claim != &first && !StudyRecord::judgmentOf(*claim)) course.stops.emplace_back(claim);
    return course;
}

std::optional<Course> courseOfMissedClaims() {
    Course course{Course::Kind::Retry};
    for (const GuideEntry* claim : claimsOfNote({}))
        if (StudyRecord::resultOf(*claim) == StudyRecord::Result::Wrong || StudyRecord::isDue(*claim))
            course.stops.emplace_back(claim);
    return course.stops.empty() ? std::nullopt : std::optional(std::move(course));
}

std::optional<GuideTopic> sectionOf(const Course& course) {
    const auto* first = std::get_if<const GuideEntry*>(&course.stops.front());
    const auto* last = std::get_if<const GuideEntry*>(&course.stops.back());
    const bool isOne = course.kind == Course::Kind::Note && first && last && (*first)->topic == (*last)->topic;
    return isOne ? std::optional((*first)->topic) : std::nullopt;
}

}  // namespace zab
