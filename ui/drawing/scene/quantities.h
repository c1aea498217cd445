// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a number on the same line as its unit, as in "3.2 s" and "495 毫秒". The texts themselves have plain spaces.
#pragma once

#include <QString>

namespace zab {

/// Returns the text for Qt to wrap. It has no place for a break within a quantity, and 0x stays 0x.
QString withUnbrokenQuantities(QString text);
/// Returns the positions at which a line may end, in order. The last one is the end of the text.
QList<qsizetype> lineBreaksIn(const QString& text);

}  // namespace zab
