// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/screen_plan.h"

#include <QRegularExpression>

#include <algorithm>

namespace zab {
namespace {

bool isMirrored(const ScreenInfo& screen, const QList<ScreenInfo>& screens) {
    const auto overlaps = [&screen](const ScreenInfo& other) { return other.geometry.intersects(screen.geometry); };
    return std::ranges::count_if(screens, overlaps) > 1;
}

/// Linux names a screen after its connector, and macOS calls a laptop's screen "Built-in".
bool isBuiltIn(const ScreenInfo& screen) {
    static const QRegularExpression builtIn(QStringLiteral("^(eDP|LVDS|DSI|Built-in)"));
    return builtIn.match(screen.name).hasMatch();
}

/// Returns the separate screens, with the one that is most likely the lecturer's first.
QList<ScreenInfo> lecturersFirst(const QList<ScreenInfo>& screens) {
    QList<ScreenInfo> ranked = separateScreens(screens);
    std::ranges::stable_sort(ranked, {}, [&screens](const ScreenInfo& screen) {
        return std::pair(isMirrored(screen, screens), !isBuiltIn(screen));
    });
    return ranked;
}

}  // namespace

bool ScreenPlan::isPrivate(const QRect& area) const {
    return std::ranges::none_of(inPublic, [&area](const QRect& seen) { return seen.intersects(area); });
}

QList<ScreenInfo> separateScreens(const QList<ScreenInfo>& screens) {
    QList<ScreenInfo> separate;
    for (const ScreenInfo& screen : screens) {
        const auto overlaps = [&screen](const ScreenInfo& other) { return other.geometry.intersects(screen.geometry); };
        if (!screen.geometry.isEmpty() && std::ranges::none_of(separate, overlaps)) separate << screen;
    }
    return separate;
}

ScreenPlan planScreens(const QList<ScreenInfo>& screens, const ScreenChoice& choice) {
    using enum ScreenChoice::Kind;
    ScreenPlan plan{.kind = choice.kind};
    QList<ScreenInfo> ranked = lecturersFirst(screens);
    if (plan.kind == OtherScreen && ranked.size() < 2) plan.kind = ThisScreen;
    if (plan.kind == OtherScreen) {
        const auto named = std::ranges::find(ranked, choice.screen, &ScreenInfo::name);
        plan.ofClass = ranked.takeAt(named == ranked.end() ? ranked.size() - 1 : named - ranked.begin());
        plan.ofLecturer = ranked.first();
    }
    for (const ScreenInfo& screen : screens)
        if (plan.kind == ThisScreen || screen == plan.ofClass || isMirrored(screen, screens))
            plan.inPublic << screen.geometry;
    return plan;
}

}  // namespace zab
