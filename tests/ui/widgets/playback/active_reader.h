// SPDX-License-Identifier: GPL-3.0-or-later
// Qt sends no accessibility event until the platform says that a screen reader is listening.
#pragma once

#include <QtGui/qtguiglobal.h>

// Qt exports these two functions, but declares them only in its private headers, which the build does not need
// otherwise.
class QPlatformAccessibility {
public:
    Q_GUI_EXPORT void setActive(bool active);
};

class QPlatformIntegration {
public:
    /// All integrations that do not override this function share one result, and the offscreen one is among them.
    Q_GUI_EXPORT QPlatformAccessibility* accessibility() const;
};

namespace zab::tests {

inline void pretendThatAReaderListens() { QPlatformIntegration().accessibility()->setActive(true); }

}  // namespace zab::tests
