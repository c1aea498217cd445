// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace zab::platform {

/// The system's error message as the end of one of our sentences. Windows adds a period and a line break of its own.
inline QString asReason(const QString& message) {
    QString reason = message.simplified();
    if (reason.endsWith(u'.') || reason.endsWith(u'\u3002')) reason.chop(1);
    return reason;
}

}  // namespace zab::platform
