// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/challenges.h"

#include "engine/script/player/attempt_observer.h"
#include "ui/bridge/share_code.h"

namespace zab {

const std::vector<CourseChallenge>& courseChallenges() {
    static const std::vector<CourseChallenge> all = [] {
        std::vector<CourseChallenge> found;
        for (const ShippedScript& each : shippedScripts()) {
            if (!each.name.starts_with("challenges/")) continue;
            const int level = QString::fromStdString(each.text).section(QLatin1String("# Level: "), 1).left(1).toInt();
            found.push_back({static_cast<int>(found.size()) + 1, level,
                             QString::fromStdString(":/" + each.name + ".lab"), each.script});
        }
        return found;
    }();
    return all;
}

const CourseChallenge* courseChallengeOf(const Script& script) {
    for (const CourseChallenge& each : courseChallenges())
        if (each.script->title == script.title && isSameChallenge(*each.script, script)) return &each;
    return nullptr;
}

}  // namespace zab
