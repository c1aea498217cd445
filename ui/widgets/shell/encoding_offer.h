// SPDX-License-Identifier: GPL-3.0-or-later
// A message about bytes that are no text lets the user name their encoding.
#pragma once

#include <QString>

#include <functional>

namespace zab {

class Shell;

void offerEncodings(Shell& shell, const QString& sentence, const std::function<void(const QString&)>& open);

}  // namespace zab
