// SPDX-License-Identifier: GPL-3.0-or-later
// What the files of the inspection say with the same words.
#pragma once

#include "ui/words/text/event_text.h"

#include <QCoreApplication>

namespace zab {

/// The context is the one under which lupdate files a free tr(): its namespace.
inline QString tr(const char* text) { return QCoreApplication::translate("zab", text); }
inline QString zxidText(Zxid z) { return operandText(z.value, OperandType::Zxid); }

}  // namespace zab
