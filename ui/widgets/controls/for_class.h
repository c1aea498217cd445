// SPDX-License-Identifier: GPL-3.0-or-later
// Dialogs and pages stay with the lecturer, unless they mark a part that is meant for the class.
#pragma once

#include <QVariant>
#include <QWidget>

namespace zab {

/// While `part` is on the lecturer's screen, it fills the class window. It must hold no note and no file name.
inline void showToClass(QWidget& part) { part.setProperty("forClass", true); }

inline bool isForClass(const QObject& part) { return part.property("forClass").toBool(); }

}  // namespace zab
