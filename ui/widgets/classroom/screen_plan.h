// SPDX-License-Identifier: GPL-3.0-or-later
// Decides which screen the class sees, and which one is the lecturer's.
#pragma once

#include <QList>
#include <QRect>
#include <QString>

#include <cstdint>

namespace zab {

struct ScreenInfo {
    QString name;
    QRect geometry;
    bool operator==(const ScreenInfo&) const = default;
};

struct ScreenChoice {
    enum class Kind : std::uint8_t {
        OtherScreen,
        ThisScreen,
        Window,
    };
    Kind kind = Kind::OtherScreen;
    QString screen = {};  ///< The class gets the screen with this name, whenever it is connected.
    bool operator==(const ScreenChoice&) const = default;
};

struct ScreenPlan {
    ScreenChoice::Kind kind = ScreenChoice::Kind::ThisScreen;
    ScreenInfo ofClass = {}, ofLecturer = {};  ///< These are set only for OtherScreen.
    QList<QRect> inPublic = {};                ///< The class can see whatever reaches into one of these areas.

    bool isPrivate(const QRect& area) const;
    bool operator==(const ScreenPlan&) const = default;
};

/// Returns one screen for each group of screens that overlap, as a mirrored projector does with the laptop's screen.
QList<ScreenInfo> separateScreens(const QList<ScreenInfo>& screens);

/// The primary screen comes first in `screens`.
ScreenPlan planScreens(const QList<ScreenInfo>& screens, const ScreenChoice& choice);

}  // namespace zab
