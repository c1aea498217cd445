// SPDX-License-Identifier: GPL-3.0-or-later
// A text as a QR code.
#pragma once

#include <QImage>
#include <QString>

namespace zab {

/// One pixel for each module, black on white, with the quiet zone of four modules. Null if the text is empty or too
/// long for a code.
QImage qrCodeOf(const QString& text);

}  // namespace zab
