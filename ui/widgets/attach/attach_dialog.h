// SPDX-License-Identifier: GPL-3.0-or-later
// Asks which hosts to watch.
#pragma once

#include "engine/real_ensemble/live/hosts.h"

#include <functional>

namespace zab {

class Shell;

/// The dialog stays open, and says why, until the text is a connect string.
void askForHosts(Shell& shell, const std::function<void(const real::live::Hosts&)>& then);

}  // namespace zab
