// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QSysInfo>

namespace zab::tests {

inline bool isWindows() { return QSysInfo::kernelType() == QLatin1String("winnt"); }
inline bool isLinux() { return QSysInfo::kernelType() == QLatin1String("linux"); }

}  // namespace zab::tests
